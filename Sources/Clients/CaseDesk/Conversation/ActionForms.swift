import CaseClient
import Foundation
import Translations

/// The buttons for the actions that the cluster currently allows the caller on a case. An action
/// that needs input opens a small form.
struct ActionForms {
    /// The number of buttons shown directly. The rest are in the "More" menu.
    private static let shown = 4
    /// The maximum number of recent incoming messages that the "Forward" form offers.
    private static let forwardChoicesMax = 10

    let t: Language
    let content: Desk.Content
    let record: Case
    let client: CaseClient
    let rejection: DeskPage.RejectedForm?

    var html: HTML {
        let buttons = ActionButton.all.filter { spec in
            record.actions.contains(spec.action) && (spec.action != "assign-to-me" || mayTake)
                && (!spec.fields.contains(.agent) || !agents(for: spec).isEmpty)
                && (!spec.fields.contains(.queue) || !queues.isEmpty)
        }
        let rest = buttons.dropFirst(Self.shown)
        let isOpen = rest.contains { $0.action == rejection?.action }
        let more: HTML =
            rest.isEmpty
            ? .nothing
            : """
            <details class="move more"\(isOpen ? " open" as HTML : .nothing)><summary title="\(t("More"))" aria-label="\(t("More"))">\
            \(Icon.more.html())</summary><div>\(rest.map { button($0) })</div></details>
            """
        return "\(buttons.prefix(Self.shown).map { button($0) })\(more)"
    }

    /// True if no colleague owns the case, or if its owner is offline or an AI agent.
    private var mayTake: Bool {
        guard let owner = content.colleagues.first(where: { $0.name == record.owner }) else {
            return true
        }
        return owner.role == .aiAgent || owner.presence == .offline
    }

    /// Renders the hidden fields of a case's forms, including the idempotency key that makes
    /// resubmitting safe.
    ///
    /// A form that sends a message also includes the case version (`hasVersion`), to detect
    /// concurrent changes. A form that edits a property omits the version, so it succeeds even if
    /// the case has changed.
    static func frame(
        _ record: Case,
        _ view: DeskView,
        _ client: CaseClient,
        hasVersion: Bool = true
    ) -> HTML {
        """
        \(Frame.hidden("key", client.makeKey()))\(Frame.hidden("view", view.address))\
        \(hasVersion ? Frame.hidden("version", "\(record.version)") : .nothing)
        """
    }

    /// Renders an action's fields and button for use elsewhere on the page. Returns nil if the
    /// action is not available.
    func fields(of action: String) -> HTML? {
        guard record.actions.contains(action),
            let spec = ActionButton.named(action),
            !spec.fields.contains(.queue) || !queues.isEmpty
        else { return nil }
        let title = spec.title(t)
        return
            #"\#(spec.fields.map { field($0, of: spec, nil) })<button class="primary">\#(title)</button>"#
    }

    /// The queues that the case can be transferred to. Queues whose team has no members are
    /// excluded.
    private var queues: [Queue] {
        let served = Set(content.colleagues.flatMap(\.teams))
        return content.allQueues.filter { $0.name != record.queue && served.contains($0.team) }
    }

    /// The colleagues who can receive the case. Supervisors may choose from all teams, agents only
    /// from their own.
    private func agents(for spec: ActionButton) -> [Principal] {
        content.colleagues.filter { colleague in
            colleague.name != record.owner
                && (colleague.role == .agent || colleague.role == .supervisor)
                && (spec.action == "reassign" || colleague.teams.contains(record.team))
        }
    }

    private func button(_ spec: ActionButton) -> HTML {
        let key: HTML = spec.key.isEmpty ? .nothing : " <kbd>\(spec.key)</kbd>"
        let title = spec.title(t)
        let label: HTML = "\(spec.icon.html())<span>\(title)</span>\(key)"
        let cssClass = !spec.isNext ? "" : spec.fields.isEmpty ? "next primary" : "next"
        let hint: HTML = #"class="\#(cssClass)" data-key="\#(spec.key)" title="\#(title)""#
        let target = "/cases/\(record.id)/\(spec.action)"
        let frame = Self.frame(record, content.view, client)
        guard !spec.fields.isEmpty else {
            return """
                <form method="post" action="\(target)" data-live>\(frame)\(Frame.hidden("from", record.owner))
                <button \(hint)>\(label)</button></form>
                """
        }
        let isRefused = rejection?.action == spec.action
        // The script resolves an answered case with one click, unless the agent has typed something.
        let atOnce: HTML =
            spec.action == "propose-solution" && record.messageIsOptional
            ? " data-at-once" : .nothing
        return """
            <details class="move" name="move"\(isRefused ? " open" : "" as HTML)><summary \(hint)\(atOnce)>\(label)</summary>
            <form method="post" action="\(target)" id="do-\(spec.action)" data-live>\(frame)
            \(spec.fields.map { field($0, of: spec, isRefused ? rejection?.form : nil) })
            <button class="primary">\(title)</button>\(spec.fields.contains(.message) || spec.fields.contains(.text) ? MessageBody.filePicker(t) : .nothing)</form></details>
            """
    }

    private func field(
        _ field: ActionButton.Field,
        of spec: ActionButton,
        _ typed: FormValues?
    ) -> HTML {
        let value = typed?[field.rawValue] ?? ""
        func select(_ title: String, _ options: [(value: String, text: String)]) -> HTML {
            let rows = options.map { option -> HTML in
                let mark: HTML = option.value == value ? " selected" : .nothing
                return #"<option value="\#(option.value)"\#(mark)>\#(option.text)</option>"#
            }
            return #"<label>\#(title)<select name="\#(field.rawValue)">\#(rows)</select></label>"#
        }
        func area(_ title: String, isRequired: Bool) -> HTML {
            let mark: HTML = isRequired ? " required" : .nothing
            return
                #"<label>\#(title)<textarea name="\#(field.rawValue)"\#(mark)>\#(value)</textarea></label>"#
        }
        switch field {
        case .message:
            let people = Recipients(
                t: t,
                record: record,
                view: content.view,
                client: client,
                typed: typed
            )
            let text = area(t("Message to the customer"), isRequired: !record.messageIsOptional)
            return record.noWay
                ? .nothing : "\(text)\(people.html(id: .nothing))"
        case .note:
            guard spec.fields.contains(.message) else {
                return area(t("Close notes (internal)"), isRequired: true)
            }
            return area(t("Resolution note (internal, optional)"), isRequired: false)
        case .reason, .party:
            let title = field == .party ? t("To whom") : t("Reason")
            return
                #"<label>\#(title)<input name="\#(field.rawValue)" value="\#(value)" required></label>"#
        case .to:
            return
                #"<label>\#(t("Mail address"))<input name="to" type="email" value="\#(value)" required></label>"#
        case .text:
            return area(
                t("Your text; the customer does not see it"),
                isRequired: true
            )
        case .entry:
            let incoming =
                content.opened?.entries.filter {
                    $0.kind == .created && !$0.isByStaff && !$0.staffOnly
                        || $0.kind == .comment && ($0.role == .requester || !$0.from.isEmpty)
                } ?? []
            let choices = incoming.suffix(Self.forwardChoicesMax).reversed().map {
                ("\($0.number)", String($0.text.prefix(40)))
            }
            return select(
                t("With this message and its files"),
                choices + [("0", t("None"))]
            )
        case .mark:
            return select(t("Mark"), (1...5).reversed().map { ("\($0)", "\($0) / 5") })
        case .remarks:
            return area(t("Remarks"), isRequired: false)
        case .sure:
            return #"<label><input type="checkbox" required> \#(t("There is no way back"))</label>"#
        case .agent:
            return select(t("To whom"), agents(for: spec).map { ($0.name, $0.title) })
        case .queue:
            return select(t("Queue"), queues.map { ($0.name, $0.title) })
        case .target:
            let teams = Set(content.allQueues.map(\.team)).sorted()
            return select(t("To whom"), [("", t("a supervisor"))] + teams.map { ($0, $0) })
        case .until:
            let spans =
                [1, 4, 24].map { ("\($0)", "\($0) \(t("h"))") }
                + [3, 7].map { ("\($0 * 24)", "\($0) \(t("days"))") }
            return select(t("Until"), [("", t("until I take it up"))] + spans)
        }
    }
}
