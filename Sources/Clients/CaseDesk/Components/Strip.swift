import WebPages

/// The dark strip below the list: it says what a step did, and offers the opposite step.
///
/// A page renders it anywhere. `strip.js` moves it out of the page's panes, so that it stays while
/// the next case opens, and removes it after ten seconds.
struct Strip: Component {
    /// A form that posts `fields` to `action`. Its key is Z.
    struct Button {
        let label: String
        let action: String
        let fields: HTML
    }

    let text: HTML
    var button: Button?

    var html: HTML {
        let form = button.map { button -> HTML in
            """
            <form method="post" action="\(button.action)" data-live>\(button.fields)\
            <button data-key="Z" title="\(button.label) (Z)">\(button.label)</button></form>
            """
        }
        return #"<div class="strip" id="strip" role="status"><span>\#(text)</span>\#(form)</div>"#
    }
}
