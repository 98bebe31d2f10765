import CaseClient
import CaseLabels
import Primitives
import Translations
import WebPages

/// The triggers in their order, each in plain words, with buttons that move it and turn it on or off.
struct TriggerList: Component {
    /// A sentence names this many items of a list.
    private static let itemsMax = 5

    let data: TriggerPages

    private var t: Language { data.t }

    var html: HTML {
        guard !data.triggers.isEmpty else {
            let text = t(
                "There are no triggers yet. Add one, or begin with a template."
            )
            return #"<p class="soft">\#(text)</p>"#
        }
        return #"<ol class="triggers">\#(zip(1..., data.triggers).map { row($1, at: $0) })</ol>"#
    }

    private func row(_ trigger: Trigger, at position: Int) -> HTML {
        let (name, isLast) = (trigger.name, position == data.triggers.count)
        // The pressed button keeps the focus, so that a keyboard can move a trigger several steps.
        let pressed = data.query["changed"] == name ? data.query["step"] : ""
        func arrow(_ step: String, to place: Int, _ label: String, isOff: Bool) -> HTML {
            let state: HTML? = isOff ? " disabled" : pressed == step ? " autofocus" : nil
            return """
                <button class="icon bare \(step)" name="step" value="\(step) \(place)" aria-label="\(label)" \
                title="\(label)" aria-describedby="trigger-\(position)"\(state)>\(Icon.up.html())</button>
                """
        }
        let isAtEnd = pressed == "up" && position == 1 || pressed == "down" && isLast
        let focus: HTML? = isAtEnd || ["on", "off"].contains(pressed) ? " autofocus" : nil
        let parts = conditions(of: trigger).compactMap(\.self)
        let tests: HTML? =
            parts.isEmpty ? nil : "<dt>\(t("If", context: "trigger"))</dt><dd>\(all(parts))</dd>"
        return """
            <li class="\(trigger.disabled ? "off" : "")"><div>\
            <a class="link" id="trigger-\(position)" href="\(data.url(of: .triggers, named: name))" translate="no">\(name)</a>\
            <dl><dt>\(t("When", context: "trigger"))</dt><dd>\(moment(of: trigger))</dd>\(tests)\
            <dt>\(t("Then"))</dt><dd>\(joined(actions(of: trigger), ", "))</dd></dl></div>\
            <form method="post" action="\(data.url("\(data.section.path)/change", ["name": name]))" data-plain>\
            <button name="step" value="\(trigger.disabled ? "on" : "off")" role="switch" \
            aria-checked="\(trigger.disabled ? "false" : "true")" aria-labelledby="trigger-\(position)"\(focus)>\
            <span aria-hidden="true">\(trigger.disabled ? t("Off") : t("On"))</span></button>\
            \(arrow("up", to: position - 1, t("Move up"), isOff: position == 1))\
            \(arrow("down", to: position + 1, t("Move down"), isOff: isLast))</form></li>
            """
    }

    private func moment(of trigger: Trigger) -> HTML {
        switch trigger.runsOn {
        case .created: return t.markup("a case is created")
        case .customerReplied: return t.markup("the customer replies")
        case .agentReplied: return t.markup("an agent replies")
        case .rated: return t.markup("the customer rates a case")
        case .overdue: return t.markup("a case becomes overdue")
        case .updated:
            let changes = trigger.changes.map { change -> HTML? in "\(words(for: change))" }
            return joined(changes, " " + t("or", context: "trigger") + " ")
        case .timeInStatus:
            let count = Int(trigger.hours)
            var length = t("\(count) hour", "\(count) hours", count: count)
            if trigger.businessHours {
                length = t("\(count) business hour", "\(count) business hours", count: count)
            } else if count > 24, count % 24 == 0 {
                length = t("\(count / 24) day", "\(count / 24) days", count: count / 24)
            }
            let time = bold(length)
            guard let status = any(trigger.statuses.map { t.word(for: $0) }) else {
                return t.markup("a case has had its status for \(time)")
            }
            return t.markup("a case has been \(status) for \(time)")
        }
    }

    private func words(for change: ChangedValue) -> String {
        switch change {
        case .status: t("the status changes")
        case .queue: t("the queue changes")
        case .assignee: t("the assignee changes")
        case .priority: t("the priority changes")
        case .tags: t("the tags change")
        case .fields: t("a custom field changes")
        }
    }

    private func conditions(of trigger: Trigger) -> [HTML?] {
        let words = any(trigger.words).map { words -> HTML in
            switch trigger.runsOn {
            case .created: t.markup("the subject or message contains \(words)")
            default: t.markup("the message contains \(words)")
            }
        }
        let header = any([trigger.header]).map { header -> HTML in
            any([trigger.headerValue]).map { t.markup("the header \(header) contains \($0)") }
                ?? t.markup("the email has the header \(header)")
        }
        let parts: [HTML?] = [
            any(trigger.from).map { t.markup("the sender is \($0)") },
            any(trigger.to.map(QueuePages.plain)).map { t.markup("it was sent to \($0)") },
            any(trigger.channels.map { t.word(for: $0) }).map { t.markup("the channel is \($0)") },
            words,
            header,
            any(trigger.tags).map { t.markup("it has the tag \($0)") },
            any(trigger.notTags).map { t.markup("it does not have the tag \($0)") },
            trigger.outsideHours ? t.markup("it is outside business hours") : nil,
        ]
        return valueConditions(of: trigger) + parts
    }

    private func valueConditions(of trigger: Trigger) -> [HTML?] {
        func test<Value>(
            _ subject: HTML,
            _ wanted: [Value],
            _ unwanted: [Value],
            word: (Value) -> String
        ) -> HTML? {
            if let values = any(wanted.map(word)) { return t.markup("\(subject) is \(values)") }
            return any(unwanted.map(word)).map { t.markup("\(subject) is not \($0)") }
        }
        func value(_ field: NamedValue) -> String {
            field.value.isEmpty ? t("Not set") : field.value
        }
        // A wait's own sentence has its statuses.
        let statuses = trigger.runsOn == .timeInStatus ? [] : trigger.statuses
        let assignee = test(
            t.markup("the assignee"),
            trigger.assignees,
            trigger.notAssignees,
            word: person
        )
        var parts: [HTML?] = [
            test(t.markup("the status"), statuses, trigger.notStatuses) { t.word(for: $0) },
            test(t.markup("the priority"), trigger.priorities, trigger.notPriorities) {
                t.word(for: $0)
            },
            test(t.markup("the queue"), trigger.queues, trigger.notQueues) {
                data.queues.title(of: $0)
            },
            trigger.notAssignees == [Trigger.unassigned]
                ? t.markup("it has an assignee") : assignee,
            test(t.markup("the rating"), trigger.ratings, trigger.notRatings) {
                t.ratingWords[Int($0) - 1]
            },
            test(t.markup("the customer's company"), trigger.companies, trigger.notCompanies) {
                $0
            },
        ]
        parts += trigger.fieldValues.map { test(title(of: $0), [$0], [], word: value) }
        parts += trigger.notFieldValues.map { test(title(of: $0), [], [$0], word: value) }
        return parts
    }

    private func actions(of trigger: Trigger) -> [HTML?] {
        let queue = trigger.queue.isEmpty ? "" : data.queues.title(of: trigger.queue)
        let assignee = trigger.assignee.isEmpty ? "" : person(trigger.assignee)
        let values: [HTML?] = [
            trigger.trash ? t.markup("move it to the Trash as spam") : nil,
            any([queue]).map { t.markup("put it in the queue \($0)") },
            any([assignee]).map { t.markup("assign it to \($0)") },
            trigger.priority.map { t.markup("set the priority to \(bold(t.word(for: $0)))") },
            list(trigger.addTags, ", ").map { t.markup("tag it \($0)") },
            list(trigger.removeTags, ", ").map { t.markup("remove the tag \($0)") },
        ]
        let fields = trigger.fields.map { field -> HTML? in
            t.markup("set \(title(of: field)) to \(bold(field.value))")
        }
        let messages: [HTML?] = [
            trigger.note.isEmpty ? nil : t.markup("add an internal note"),
            trigger.alertSupervisors ? t.markup("alert supervisors") : nil,
            any([trigger.savedReply]).map { t.markup("email \($0) to the customer") },
            any([trigger.webhook]).map { t.markup("notify \($0)") },
            trigger.noAcknowledgement ? t.markup("send no acknowledgement") : nil,
            trigger.noAIAgent ? t.markup("skip the AI agent") : nil,
        ]
        return values + fields + messages
    }

    private func title(of field: NamedValue) -> HTML {
        bold(data.fields.first { $0.name == field.name }?.title ?? field.name)
    }

    private func person(_ name: String) -> String {
        guard name != Trigger.unassigned else { return t("nobody") }
        guard name != UserID.assistant.rawValue else { return t("AI agent") }
        return data.staff.first { $0.name == name }?.title ?? t("\(name) (removed)")
    }

    private func any(_ items: [String]) -> HTML? {
        list(items, " " + t("or", context: "trigger") + " ")
    }

    private func all(_ parts: [HTML?]) -> HTML {
        joined(parts, " " + t("and", context: "trigger") + " ")
    }

    /// Nil if there is no item.
    private func list(_ items: [String], _ separator: String) -> HTML? {
        let items = items.filter { !$0.isEmpty }
        guard !items.isEmpty else { return nil }
        let rest = items.count - Self.itemsMax
        let more: HTML? = rest > 0 ? "\(t("\(rest) more"))" : nil
        return joined(items.prefix(Self.itemsMax).map(bold) + [more], separator)
    }

    private func joined(_ parts: [HTML?], _ separator: String) -> HTML {
        "\(parts.compactMap(\.self).enumerated().map { "\($0 == 0 ? "" : separator)\($1)" as HTML })"
    }

    private func bold(_ text: String) -> HTML { #"<b translate="no">\#(text)</b>"# }
}
