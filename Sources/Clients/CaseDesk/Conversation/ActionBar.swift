import CaseClient
import CaseModel
import Translations
import WebPages

/// The line of buttons above a case: the next step, Resolve, Park, Transfer, and a menu with the
/// other actions that the cluster allows the user.
///
/// The three in the middle keep their places. One that is unavailable is grey, and says why when
/// it is pressed.
struct ActionBar: Component {
    private static let fixed = [ActionName.resolve.slug, "park", "transfer-to-queue"]

    let forms: ActionForms
    /// True for the roles that work on cases. Others see only the buttons that they can press.
    let hasFixedButtons: Bool

    private var t: Language { forms.t }
    private var record: Case { forms.record }

    var html: HTML {
        let offered = ActionButton.all.filter(forms.offers)
        // A supervisor may review any case, but that is their next step only once it is done.
        let isAtWork = hasFixedButtons && record.stage != .done
        let next = offered.first { $0.isNext && ($0.action != "review" || !isAtWork) }
        let fixed = Self.fixed.compactMap(ActionButton.named).map { button -> HTML in
            if offered.contains(where: { $0.action == button.action }) { return forms.html(button) }
            guard hasFixedButtons else { return .nothing }
            return """
                <details class="move unavailable" name="move"><summary data-key="\(button.key)">\(button.icon.html())\
                <span>\(t(button.label))</span></summary><div>\(obstacle(to: button))</div></details>
                """
        }
        let rest = offered.filter { $0.action != next?.action && !Self.fixed.contains($0.action) }
        let more = Menu(
            label: t("More actions"),
            icon: .more,
            key: ".",
            isOpen: rest.contains(where: forms.isRefused) || forms.isNoteRefused,
            items: forms.resolveWithNote + rest.map { forms.html($0) } + mergeLink + redactLinks
        )
        return
            #"<div class="moves">\#(next.map { forms.html($0, isNext: true) })\#(fixed)\#(more)</div>"#
    }

    private var mergeLink: [HTML] {
        guard record.allows(.merge) else { return [] }
        let title = t("Merge with another case")
        return [
            """
            <a class="button" href="\(MergePage.path(record.id, forms.content.view))" data-command="\(title)">\
            \(Icon.merge.html())<span>\(title)</span></a>
            """
        ]
    }

    private var redactLinks: [HTML] {
        guard record.allows(.redact) else { return [] }
        let view = forms.content.view
        let pages = [
            (t("Redact words"), RedactWordsPage.path(record.id, view)),
            (t("Redact a message"), RedactPage.path(record.id, view)),
        ]
        return pages.map { title, path -> HTML in
            """
            <a class="button" href="\(path)" data-command="\(title)">\
            \(Icon.bin.html())<span>\(title)</span></a>
            """
        }
    }

    /// Says why a button is unavailable.
    private func obstacle(to button: ActionButton) -> String {
        let isTransfer = button.action == "transfer-to-queue"
        if isTransfer, record.allows(slug: button.action) {
            return t("There is no other queue or teammate to transfer it to.")
        }
        let isLive = record.stage != .done
        guard isLive, button.action != "park" || record.status != .parked else {
            return t.words(for: .wrongStatus)
        }
        if record.allows(.resolve) { return t.words(for: .notAssignee) }
        return t.words(for: record.allows(.note) ? .needsSupervisor : .wrongTeam)
    }
}
