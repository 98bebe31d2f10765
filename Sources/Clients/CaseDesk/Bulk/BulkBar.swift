import CaseClient
import Translations
import WebPages

/// The buttons below a list for its selected cases. The style sheet shows them while one is ticked.
struct BulkBar: Component {
    /// The number of buttons that stand outside the menu.
    private static let buttonsShown = 2

    let session: Session
    /// The list's address, to which a browser without scripts returns.
    let path: String
    var isTrash = false

    private var t: Language { session.t }

    /// A row's checkbox. Live updates render a row once for all roles, so the style sheet hides it
    /// from a list without a bar.
    static func checkbox(_ record: Case, _ t: Language) -> HTML {
        """
        <label class="tick"><input type="checkbox" form="bulk" name="case.\(record.id)" value="\(record.version)" \
        aria-label="\(t("Select “\(record.title)”"))" autocomplete="off"></label>
        """
    }

    /// The checkbox for the whole page.
    var selectAll: HTML {
        guard session.ownsCases else { return .nothing }
        let label = t("Select all on this page")
        return """
            <label class="tick" title="\(label)"><input type="checkbox" id="select-all" aria-label="\(label)" autocomplete="off" data-command></label>
            """
    }

    var html: HTML {
        guard session.ownsCases else { return .nothing }
        let kinds = isTrash ? [.restore, .spam] : BulkKind.allCases.filter { $0 != .restore }
        let buttons = kinds.map { kind -> HTML in
            let key: HTML? = kind.key.isEmpty ? nil : #" data-key="\#(kind.key)""#
            return
                #"<button formaction="/bulk/\#(kind.rawValue)" data-command\#(key)>\#(kind.label(t))</button>"#
        }
        let more = Menu(
            label: t("More bulk actions"),
            icon: .more,
            items: Array(buttons.dropFirst(Self.buttonsShown))
        )
        return """
            <form id="bulk" method="post" action="/bulk/\(kinds[0].rawValue)" aria-label="\(t("Selected cases"))" \
            data-commands="\(t("Selected cases"))">\(Frame.hidden("back", path))\
            <b role="status" data-words="\(t("\("{}") selected"))"></b>\(Array(buttons.prefix(Self.buttonsShown)))\(more)\
            <div class="stock"><button type="button" data-select="none" data-command>\(t("Clear selection"))</button></div></form>\
            <div class="stock"><button type="button" data-select="one" data-key="X">\(t("Select the case"))</button></div>
            """
    }
}
