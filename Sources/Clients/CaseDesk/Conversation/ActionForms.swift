import CaseClient
import CaseModel
import Foundation
import Translations
import WebPages

/// Renders the button of a case action. An action that takes input opens a small form.
struct ActionForms {
    /// The maximum number of recent incoming messages that the "Forward" form offers.
    private static let forwardChoicesMax = 10
    /// The forms are small, and every case's page has them, so keys and typing do the formatting.
    private static let editor = RichText(hasToolbar: false)
    private static let noteFormID = "resolve-with-note"

    let t: Language
    let content: Desk.Content
    let record: Case
    let client: CaseClient
    let rejection: DeskPage.RejectedForm?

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

    // MARK: Choices

    /// True if the cluster allows the action, and its form has something to choose from.
    func offers(_ button: ActionButton) -> Bool {
        if button.fields.contains(.queue) { return !transferChoices.isEmpty }
        return record.allows(slug: button.action)
            && (button.action != "assign-to-me" || mayTake)
            && (!button.fields.contains(.agent) || !agents.isEmpty)
    }

    /// True if no colleague has accepted the case, or if its assignee is offline or an AI agent.
    private var mayTake: Bool {
        guard record.status != .assigned,
            let assignee = content.colleagues.first(where: { $0.name == record.assignee })
        else {
            return true
        }
        return assignee.role == .aiAgent || assignee.presence == .offline
    }

    /// The queues that the case can be transferred to. Queues whose team has no members are
    /// excluded.
    var queues: [Queue] {
        guard record.allows(.transferToQueue) else { return [] }
        let served = Set(content.colleagues.flatMap(\.teams))
        return content.allQueues.filter { $0.name != record.queue && served.contains($0.team) }
    }

    private var agents: [User] {
        content.colleagues.filter {
            $0.name != record.assignee && ($0.role == .agent || $0.role == .supervisor)
        }
    }

    /// The other queues, and the teammates of the case's team. See `ActionRequest`.
    private var transferChoices: [Field.Option] {
        // A supervisor assigns a case without an assignee, so that it counts as no transfer.
        let kind = record.assignee.isEmpty && record.allows(.reassign) ? "assign" : "agent"
        let teammates =
            record.allows(.transferToAgent)
            ? agents.filter { $0.teams.contains(record.team) } : []
        return queues.map { ("queue.\($0.name)", t("Queue: \($0.title)")) }
            + teammates.map { ("\(kind).\($0.name)", $0.title) }
    }

    // MARK: Buttons

    func isRefused(_ button: ActionButton) -> Bool { rejection?.form["part"] == id(of: button) }

    var isNoteRefused: Bool { rejection?.form["part"] == Self.noteFormID }

    private func id(of button: ActionButton) -> String { "do-\(button.action)" }

    /// The menu's second way to resolve a case, which takes a resolution note.
    var resolveWithNote: [HTML] {
        guard var button = ActionButton.named(ActionName.resolve.slug), offers(button)
        else { return [] }
        (button.label, button.key, button.fields) = (Phrase("Resolve with a note"), "", [.note])
        return [html(button, id: Self.noteFormID, path: "\(ActionName.resolve.slug)?note")]
    }

    /// `isNext` highlights the button as the usual next step.
    func html(_ button: ActionButton, isNext: Bool = false) -> HTML {
        let path = button.fields.contains(.queue) ? "transfer" : button.action
        return html(button, id: id(of: button), path: path, isNext: isNext)
    }

    private func html(
        _ button: ActionButton,
        id: String,
        path: String,
        isNext: Bool = false
    ) -> HTML {
        let title = t(button.label)
        let form = CaseForm(id, t, values: ["time": ParkTime.morning], rejection: rejection)
        let key: HTML? = button.key.isEmpty ? nil : #"<kbd aria-hidden="true">\#(button.key)</kbd>"#
        let label: HTML = "\(button.icon.html())<span>\(title)</span>\(key)"
        let shortcut: HTML? = key.map { _ in
            #" data-key="\#(button.key)" title="\#(title) (\#(button.key))""#
        }
        let hints: HTML = #"data-command="\#(title)"\#(shortcut)\#(isNext ? " data-usual" : "")"#
        func wrapped(_ fields: HTML) -> HTML {
            form.html(
                action: "/cases/\(record.id)/\(path)",
                attributes: button.opensNextCase ? " data-next" : .nothing,
                "\(Self.frame(record, content.view, client))\(fields)"
            )
        }
        guard !button.actsAtOnce, !button.fields.isEmpty else {
            let resolves = button.action == ActionName.resolve.slug ? " data-resolve" : ""
            return wrapped(
                "\(Frame.hidden("from", record.assignee))<button \(hints)\(resolves)>\(label)</button>"
            )
        }
        let files = button.fields.contains(.text) ? MessageBody.filePicker(t) : nil
        let fields: HTML = """
            \(button.fields.map { field($0, of: button, form) })<button class="primary">\(title)</button>\(files)
            """
        return """
            <details class="move" name="move"\(form.isRefused ? " open" : "")><summary \(hints)>\(label)</summary>\
            \(wrapped(fields))</details>
            """
    }

    // MARK: Fields

    private func field(
        _ input: ActionButton.Input,
        of button: ActionButton,
        _ form: CaseForm
    ) -> HTML {
        let name = input.rawValue
        switch input {
        case .note where button.action == "close":
            let hint = t("Only staff see them. A closed case can't be reopened.")
            return form.field(name, t("Close notes"), .paragraphs, hint: hint, isRequired: true)
        case .note:
            return form.field(
                name,
                t("Resolution note"),
                .richText(Self.editor),
                hint: t("Only staff see it.")
            )
        case .reason: return form.field(name, t("Reason (optional)"))
        case .party:
            let hint = t("With an email address here, their reply opens the case again.")
            return form.field(name, t("Third party"), hint: hint, isRequired: true)
        case .to: return form.field(name, t("Email address"), .line("email"), isRequired: true)
        case .text:
            let hint = t("The customer does not see it.")
            return form.field(
                name,
                t("Message"),
                .richText(Self.editor),
                hint: hint,
                isRequired: true
            )
        case .entry: return menu(name, t("Message to forward"), forwardChoices, form)
        case .rating:
            let ratings = (1...5).reversed().map { ("\($0)", "\($0) / 5") }
            return form.field(name, t("Rating"), .select(ratings))
        case .comment: return form.field(name, t("Remarks"), .paragraphs)
        case .sure:
            let label = t("Erase all messages and customer details. This can't be undone.")
            return form.field(name, label, .checkbox, isRequired: true)
        case .agent:
            return menu(name, t("Assign to"), agents.map { ($0.name, $0.title) }, form)
        case .queue: return menu("to", t("Transfer to"), transferChoices, form)
        case .target:
            let teams = Set(content.allQueues.map(\.team)).sorted().map {
                ($0, t("Team: \(content.allQueues.title(ofTeam: $0))"))
            }
            return form.field(name, t("Escalate to"), .select([("", t("A supervisor"))] + teams))
        case .until: return until(form)
        }
    }

    /// A select whose options no update holds. The script fetches them when its form opens.
    private func menu(
        _ name: String,
        _ label: String,
        _ options: [Field.Option],
        _ form: CaseForm
    ) -> HTML {
        let attributes: HTML = "data-menu\(Frame.keep(if: content.isUpdate))"
        return form.field(
            name,
            label,
            .select(content.isUpdate ? [] : options),
            attributes: attributes
        )
    }

    private var forwardChoices: [Field.Option] {
        let incoming =
            content.opened?.entries.filter {
                $0.kind == .created && !$0.isByStaff && !$0.internal
                    || $0.kind == .reply && ($0.role == .requester || $0.author.type == .thirdParty)
            } ?? []
        return incoming.suffix(Self.forwardChoicesMax).reversed().map {
            ("\($0.number)", String($0.shownText.prefix(40)))
        } + [("0", t("No message"))]
    }

    /// The presets park at once. The unseen button comes first, so that Enter in a field does not
    /// choose a preset.
    private func until(_ form: CaseForm) -> HTML {
        let presets = ParkTime.allCases.map { preset -> HTML in
            let label =
                switch preset {
                case .later: t("In \(ParkTime.laterHours) hours")
                case .tomorrow: t("Tomorrow at \(ParkTime.morningHour):00")
                case .monday: t("Next Monday at \(ParkTime.morningHour):00")
                }
            return """
                <button name="preset" value="\(preset.rawValue)" data-command="\(t("Park: \(label)"))">\(Icon.clock.html())\(label)</button>
                """
        }
        let hint = t("Without a date, the case comes back after the queue's waiting time.")
        return """
            <button class="unseen" tabindex="-1" aria-hidden="true"></button><div class="choices">\(presets)</div>\
            <div class="when">\(form.field("until", t("Until another day"), .line("date")))\
            \(form.field("time", t("Time"), .line("time")))</div><small>\(hint)</small>\
            <small class="without-script">\(t("Times are in UTC."))</small>\(Frame.hidden("zone", ""))
            """
    }
}

extension [Queue] {
    /// The display name of a queue, or its name if it has been removed.
    func title(of queue: String) -> String { first { $0.name == queue }?.title ?? queue }

    /// The desk loads no teams. A team is usually named as its queue, whose display name serves.
    func title(ofTeam team: String) -> String {
        first { $0.name == team && $0.team == team }?.title ?? team
    }
}
