import CaseClient
import Primitives

// Output formats for history entries.

extension CaseEntry {

    /// The name of the entry's action, or the entry's kind if it has no action.
    var title: String {
        (action.isEmpty ? kind.label : action) + (staffOnly ? " (internal)" : "")
    }

    /// The entry's message, formatted with its time and sender. Empty if the entry is neither a
    /// message nor an AI agent's hand-over.
    var conversation: String {
        if let names = triggerNames {
            let line = "\n\(Times.text(atMs))  triggers: \(names.joined(separator: ", "))\n"
            return printable(line, keepLines: true)
        }
        guard [.created, .comment, .note, .draft, .interaction].contains(kind) || handOver != nil
        else { return "" }
        if let call {
            let words = [call.isOutbound ? "outgoing call:" : "call:", field, call.agent]
            let parts = words.filter { !$0.isEmpty } + attachments.map { "[\($0.fileName)]" }
            return printable(
                "\(Times.text(atMs))  \(parts.joined(separator: " "))\n",
                keepLines: true
            )
        }
        let writer = linkSentTo.isEmpty ? actor : "by the link sent to \(linkSentTo)"
        let named =
            handOver != nil
            ? "escalation" : interaction.first { $0.name == "from" }?.value ?? writer
        let sender = ([from.isEmpty ? named : from] + doubts).joined(separator: ", ")
        let mark = kind == .draft ? " (draft)" : staffOnly ? " (internal)" : ""
        var text = "\n\(Times.text(atMs))  \(sender)\(mark)\(fate)\n"
        for line in shownText.split(separator: "\n", omittingEmptySubsequences: false) {
            text += line.isEmpty ? "\n" : "    \(line)\n"
        }
        if let offered = articles?.offered, !offered.isEmpty {
            text += "    [articles: \(offered.map(\.id).joined(separator: ", "))]\n"
        }
        if !attachments.isEmpty {
            text += "    [\(attachments.map(\.fileName).joined(separator: ", "))]\n"
        }
        return printable(text, keepLines: true)
    }

    /// Says what has become of a reply in a live chat. Empty for other entries.
    private var fate: String {
        switch replyState {
        case nil: ""
        case .sent: " (not seen yet)"
        case .seen: " (seen)"
        case .emailed: " (emailed)"
        case .noAddress: " (not seen, no address)"
        }
    }

    /// Reasons to doubt that a mail comes from its claimed sender.
    private var doubts: [String] {
        let facts = interaction.compactMap { fact -> String? in
            switch (fact.name, fact.value) {
            case ("through", let address): "through \(address)"
            case ("sender", "forged"), ("sender", "own-address"): "unverified sender"
            case ("answers-our-mail", "no"): "answers none of our emails"
            default: nil
            }
        }
        return isUnverified && !facts.contains("unverified sender") ? ["Unverified"] + facts : facts
    }

    /// A one-line summary of the entry.
    var summary: String {
        if let names = triggerNames { return "triggers  \(names.joined(separator: ", "))" }
        var parts: [String] = []
        if !field.isEmpty { parts.append(field) }
        if !from.isEmpty || !to.isEmpty {
            // The nodes write the times of these changes as text, in UTC.
            let hasTimes = ["parked", "resolved", "scheduled"].contains(field)
            let values = [from, to].map { value in
                (hasTimes ? Times.calendarTime(value) : nil).map(Times.text)
                    ?? (value.isEmpty ? "-" : value)
            }
            parts.append(values.joined(separator: " → "))
            if otherNumber != .zero { parts.append(otherNumber.description) }
        }
        if !text.isEmpty { parts.append(shownText) }
        if !doubts.isEmpty { parts.append("[\(doubts.joined(separator: ", "))]") }
        for name in ["cc", "bcc"] {
            let addresses = interaction.filter { $0.name == name }.map(\.value)
            if !addresses.isEmpty { parts.append("[\(name) \(addresses.joined(separator: ", "))]") }
        }
        if let folded = interaction.first(where: { $0.name == "folded" })?.value {
            parts.append("[\(folded) lines folded]")
        }
        if !attachments.isEmpty {
            parts.append("[\(attachments.map(\.fileName).joined(separator: ", "))]")
        }
        return parts.joined(separator: "  ")
    }
}
