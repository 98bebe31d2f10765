import WebPages

/// A button that opens a list of links, buttons or forms below it. It needs no script.
///
/// The list is placed by the nearest positioned ancestor, so that it never leaves the window. On a
/// phone it is a sheet at the bottom.
struct Menu: Component {
    let label: String
    /// If set, the button shows this icon in place of its label.
    var icon: Icon?
    /// The key that opens the menu.
    var key = ""
    var isOpen = false
    let items: [HTML]

    var html: HTML {
        guard !items.isEmpty else { return .nothing }
        let shortcut: HTML? = key.isEmpty ? nil : #" data-key="\#(key)""#
        let button: HTML =
            icon.map {
                #"<summary aria-label="\#(label)" title="\#(label)"\#(shortcut)>\#($0.html())</summary>"#
            }
            ?? "<summary\(shortcut)>\(label)\(Icon.down.html())</summary>"
        return
            #"<details class="move more"\#(isOpen ? " open" : "")>\#(button)<div>\#(items)</div></details>"#
    }
}
