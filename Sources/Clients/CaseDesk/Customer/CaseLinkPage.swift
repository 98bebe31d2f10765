import Translations
import WebPages

/// The page through which a link in an email passes on its way to the case.
///
/// The token is in the URL's fragment, so it reaches no log, cache or Referer. `case-link.js` posts it
/// at once. Only a browser without scripts, or a link that has lost its fragment, shows the form.
struct CaseLinkPage: Component {
    let frame: CustomerFrame
    let path: String
    let form: Form

    var html: HTML {
        let t = frame.t
        let pasted = form.field(
            "token",
            t("Paste the link from our email"),
            isRequired: true,
            attributes: #"autocomplete="off""#
        )
        return frame.page(
            title: t("Your case"),
            """
            <h1>\(t("Your case"))</h1><p id="opening" class="soft" role="status">\(t("Opening your case…"))</p>\
            <form class="form" method="post" action="\(path)" id="case-link" novalidate>\(pasted)\
            <footer><button class="primary">\(t("View your case"))</button>\
            <a class="link" href="/my/signin">\(t("See all your cases"))</a></footer></form>
            """
        )
    }
}
