import CaseClient
import CaseLabels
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
                "There are no triggers yet. One could make every case that says “stolen” urgent."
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
        return """
            <li class="\(trigger.disabled ? "off" : "")"><div>\
            <a class="link" id="trigger-\(position)" href="\(data.url(of: .triggers, named: name))" translate="no">\(name)</a>\
            <dl><dt>\(t("When", context: "trigger"))</dt><dd>\(all(conditions(of: trigger)))</dd>\
            <dt>\(t("Then"))</dt><dd>\(joined(actions(of: trigger), ", "))</dd></dl></div>\
            <form method="post" action="\(data.url("\(data.section.path)/change", ["name": name]))" data-plain>\
            <button name="step" value="\(trigger.disabled ? "on" : "off")" role="switch" \
            aria-checked="\(trigger.disabled ? "false" : "true")" aria-labelledby="trigger-\(position)"\(focus)>\
            <span aria-hidden="true">\(trigger.disabled ? t("Off") : t("On"))</span></button>\
            \(arrow("up", to: position - 1, t("Move up"), isOff: position == 1))\
            \(arrow("down", to: position + 1, t("Move down"), isOff: isLast))</form></li>
            """
    }

    private func conditions(of trigger: Trigger) -> [HTML?] {
        let header = any([trigger.header])
        return [
            any(trigger.from).map { t.markup("the sender is \($0)") },
            any(trigger.to.map(QueuePages.plain)).map { t.markup("it was sent to \($0)") },
            any(trigger.channels.map { t.word(for: $0) }).map { t.markup("the channel is \($0)") },
            any(trigger.words).map { t.markup("the subject or message contains \($0)") },
            header.map { header in
                any([trigger.headerValue]).map { t.markup("the header \(header) contains \($0)") }
                    ?? t.markup("the email has the header \(header)")
            },
            any(trigger.companies).map { t.markup("the customer's company is \($0)") },
            trigger.outsideHours ? t.markup("it arrives outside business hours") : nil,
        ]
    }

    private func actions(of trigger: Trigger) -> [HTML?] {
        let queue = trigger.queue.isEmpty ? "" : data.queues.title(of: trigger.queue)
        let fields = trigger.fields.map { field -> HTML? in
            let title = data.fields.first { $0.name == field.name }?.title ?? field.name
            return t.markup("set \(bold(title)) to \(bold(field.value))")
        }
        return [
            trigger.trash ? t.markup("move it to the Trash as spam") : nil,
            any([queue]).map { t.markup("put it in the queue \($0)") },
            trigger.priority.map { t.markup("set the priority to \(bold(t.word(for: $0)))") },
            list(trigger.addTags, ", ").map { t.markup("tag it \($0)") },
        ] + fields + [
            any([trigger.acknowledgement]).map { t.markup("acknowledge it with \($0)") },
            trigger.noAcknowledgement ? t.markup("send no acknowledgement") : nil,
            trigger.noAIAgent ? t.markup("skip the AI agent") : nil,
        ]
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
