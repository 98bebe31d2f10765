import CaseClient
import CaseLabels
import Primitives
import Translations

// Output formats for history entries.

extension Entry {

    /// The name of the entry's action, or the entry's kind if it has no action.
    var title: String {
        (action.isEmpty ? kind.label : action) + (self.internal ? " (internal)" : "")
    }

    /// The entry's message, formatted with its time and sender. Empty if the entry is neither a
    /// message nor an AI agent's hand-over.
    var conversation: String {
        if let triggerRun {
            let line = "\n\(Times.text(createdAtMs))  triggers: \(triggerRun)\n"
            return printable(line, keepLines: true)
        }
        guard [.created, .reply, .note, .draft, .interaction].contains(kind) || handOver != nil
        else { return "" }
        if let call {
            let words = [call.isOutbound ? "outgoing call:" : "call:", field, call.agent]
            let parts = words.filter { !$0.isEmpty } + attachments.map { "[\($0.fileName)]" }
            return printable(
                "\(Times.text(createdAtMs))  \(parts.joined(separator: " "))\n",
                keepLines: true
            )
        }
        let sender = ([handOver != nil ? "escalation" : writer] + doubts).joined(separator: ", ")
        let relay = via.isEmpty ? "" : " via \(viaName)"
        let mark = kind == .draft ? " (draft)" : self.internal ? " (internal)" : ""
        var text = "\n\(Times.text(createdAtMs))  \(sender)\(relay)\(mark)\(fate)\n"
        for line in shownText.split(separator: "\n", omittingEmptySubsequences: false) {
            text += line.isEmpty ? "\n" : "    \(line)\n"
        }
        if let offered = articles?.offered, !offered.isEmpty {
            text += "    [articles: \(offered.map(\.slug).joined(separator: ", "))]\n"
        }
        if !attachments.isEmpty {
            text += "    [\(attachments.map(\.fileName).joined(separator: ", "))]\n"
        }
        return printable(text, keepLines: true)
    }

    /// The triggers that acted, and what they did not do. Nil for other entries.
    private var triggerRun: String? {
        if field == "triggers_stopped" { return "stopped after 20 runs in a day" }
        guard let names = triggerNames else { return nil }
        let refused = refusedActions.map { "[\($0.sentence(.english))]" }
        return ([names.joined(separator: ", ")] + refused).joined(separator: "  ")
    }

    /// The author's ID, or else their address, name or type.
    var authorText: String {
        [author.id, author.email, author.name].first { !$0.isEmpty } ?? author.type.label
    }

    /// The sender of a message. An email shows the address that it came from.
    private var writer: String {
        if author.byLink { return "by the link sent to \(author.email)" }
        if author.isExternal, channel != nil, !author.email.isEmpty { return author.email }
        return detail("from") ?? authorText
    }

    /// Says what has become of a reply in a live chat. Empty for other entries.
    private var fate: String {
        switch replyState {
        case nil: ""
        case .sent: " (not seen yet)"
        case .seen: " (seen)"
        case .emailed: " (emailed)"
        case .noEmail: " (not seen, no address)"
        }
    }

    /// Reasons to doubt that an email comes from its claimed sender.
    private var doubts: [String] {
        var facts = detail("sent_via").map { ["through \($0)"] } ?? []
        if detail("sender_warning") != nil { facts.append("unverified sender") }
        if isReply == false { facts.append("not a reply to one of our emails") }
        return isUnverified && !facts.contains("unverified sender") ? ["Unverified"] + facts : facts
    }

    /// A one-line summary of the entry.
    var summary: String {
        if let triggerRun { return "triggers  \(triggerRun)" }
        var parts: [String] = []
        if !field.isEmpty { parts.append(field) }
        if entry > 0 { parts.append("entry \(entry)") }
        if attachment > 0 { parts.append("attachment \(attachment)") }
        if kind == .delivery { parts += to }
        if !oldValue.isEmpty || !newValue.isEmpty {
            // The nodes write the times of these changes as text, in UTC.
            let hasTimes = ["parked", "resolved", "scheduled", "offer"].contains(field)
            let values = [oldValue, newValue].map { value in
                (hasTimes ? Times.calendarTime(value) : nil).map(Times.text)
                    ?? (value.isEmpty ? "-" : value)
            }
            parts.append(values.joined(separator: " → "))
            if otherNumber != .zero { parts.append(otherNumber.description) }
        }
        if !text.isEmpty { parts.append(shownText) }
        if !doubts.isEmpty { parts.append("[\(doubts.joined(separator: ", "))]") }
        for (name, addresses) in [("cc", cc), ("bcc", bcc)] where !addresses.isEmpty {
            parts.append("[\(name) \(addresses.joined(separator: ", "))]")
        }
        if let folded = detail("quoted_lines") {
            parts.append("[\(folded) lines folded]")
        }
        if !attachments.isEmpty {
            parts.append("[\(attachments.map(\.fileName).joined(separator: ", "))]")
        }
        return parts.joined(separator: "  ")
    }
}
