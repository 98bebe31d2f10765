import CaseClient
import CommonMark

// Output formats for cases, entries and receipts.

extension Session {
    /// Prints a command's receipt on one line.
    func show(_ receipt: Receipt) throws {
        let assignee = receipt.assignee.isEmpty ? "nobody" : receipt.assignee
        let line =
            "\(receipt.id)  \(label(receipt.statusIfKnown))  version \(receipt.version)  "
            + "assignee \(assignee)  \(receipt.number)\n"
            + receipt.notMentioned.map { "\($0) may not read this case, and was not notified\n" }
            .joined()
            + (receipt.unblockedSender.isEmpty ? "" : "unblocked \(receipt.unblockedSender)\n")
            + (receipt.blockedSender.isEmpty ? "" : "\(receipt.blockedSender) is blocked\n")
        try show(receipt.json, printable(line, keepLines: true))
    }

    /// Formats a whole case with one field per line. Unset fields are omitted.
    func text(_ record: Case) -> String {
        var lines = FieldLines()
        lines.add("id", record.idText)
        lines.add("number", record.number.description)
        lines.add("external id", record.externalID)
        lines.add("title", record.title)
        lines.add("status", label(record.statusIfKnown))
        if let spam = record.spam { lines.add("spam", "\(spam.reason.label) \(spam.source)") }
        lines.add("version", "\(record.version)")
        lines.add("assignee", record.assignee)
        lines.add("mentions", record.mentions.map(\.name).joined(separator: ", "))
        lines.add("queue", record.queue)
        lines.add("team", record.team)
        lines.add("priority", label(record.priority))
        lines.add("requester", record.marking(Self.people(record.requester)))
        lines.add("cc", record.cc.joined(separator: ", "))
        lines.add("channel", label(record.channel))
        for fact in record.channelInfo { lines.add("  \(fact.name)", fact.value) }
        lines.add("tags", record.tags.joined(separator: ", "))
        for field in record.fields { lines.add("field \(field.name)", field.value) }
        for link in record.links {
            let number = link.number == .zero ? "" : "  \(link.number)"
            lines.add(link.kind.words, link.idText + number)
        }
        if let escalation = record.escalation {
            lines.add("escalated by", escalation.author.rawValue)
            lines.add("escalated to", escalation.target.text)
            lines.add("escalated for", escalation.reason)
        }
        for call in record.alerts {
            lines.add("supervisor alert", "\(call.reason.label) since \(Times.text(call.sinceMs))")
        }
        lines.add("parked for", record.parkedReason)
        if let externalWait = record.thirdPartyWait {
            lines.add("waits for", "\(externalWait.party): \(externalWait.reason)")
        }
        lines.add("created", Times.text(record.createdAtMs))
        lines.add("updated", Times.text(record.updatedAtMs))
        lines.add("first response", Times.text(record.firstResponseAtMs))
        lines.add("resolved", Times.text(record.resolvedAtMs))
        lines.add(
            record.status == .parked ? "parked until" : "due",
            Times.text(record.nextTimerAtMs)
        )
        lines.add("response SLA target", Times.text(record.responseDueAtMs))
        lines.add("resolution SLA target", Times.text(record.resolutionDueAtMs))
        lines.add("closed", Times.text(record.closedAtMs))
        lines.add("archived", Times.text(record.archivedAtMs))
        for delivery in record.deliveries { lines.add("sending", delivery.text) }
        if let draft = record.draft {
            lines.add("draft by \(draft.author)", Markdown(message: draft.text).plainText())
        }
        if let reply = record.scheduledReply {
            let state = reply.isDraft ? ", now a draft: \(reply.holdReason.label)" : ""
            let then = reply.resolves ? ", resolves" : reply.keepOpen ? ", keeps open" : ""
            let time = Times.text(reply.sendAtMs)
            lines.add("scheduled reply", "\(time) by \(reply.author)\(then)\(state)")
            lines.add("  text", reply.message?.shownText ?? "")
            let files = reply.message?.attachments.map(\.fileName) ?? []
            lines.add("  attachments", files.joined(separator: ", "))
            for address in reply.message?.cc ?? [] { lines.add("  cc", address) }
            for address in reply.message?.bcc ?? [] { lines.add("  bcc", address) }
        }
        if record.reopenCount > 0 { lines.add("reopened", "\(record.reopenCount) times") }
        for sender in record.senders {
            lines.add("sender", "\(sender.email): \(sender.kind.label)")
        }
        if let review = record.review {
            lines.add("review", "\(review.rating) \(review.comment)")
        }
        if let survey = record.satisfactionRating {
            lines.add("rating", "\(survey.rating) \(survey.text)")
        }
        if let call = record.call {
            let parts = [
                call.isOutbound ? "outgoing" : "", call.state.label, call.agent,
                call.hasVoicemail ? "voicemail" : "",
                record.callCount > 1 ? "\(record.callCount) calls" : "",
            ]
            lines.add("call", parts.filter { !$0.isEmpty }.joined(separator: ", "))
        }
        if record.hasUnreadFeedback { lines.add("unread", "the customer's feedback") }
        lines.add("entries", "\(record.entryCount)")
        return lines.text
    }

    static func people(_ requester: Requester) -> String {
        let identity = requester.identity.rawValue
        let contacts = ["mailto:\(requester.email.lowercased())", "tel:\(requester.phone)"]
        let other = contacts.contains(identity) ? "" : identity
        return [requester.name, requester.email, requester.phone, other]
            .filter { !$0.isEmpty }
            .joined(separator: ", ")
    }
}

/// `name  value` lines with the values in one column.
struct FieldLines {
    private var lines: [(name: String, value: String)] = []

    mutating func add(_ name: String, _ value: String) {
        guard !value.isEmpty else { return }
        lines.append((printable(name, keepLines: false), printable(value, keepLines: false)))
    }

    var text: String {
        let width = lines.map(\.name.count).max() ?? 0
        return lines.map { line in
            line.name + String(repeating: " ", count: width - line.name.count + 2) + line.value
                + "\n"
        }.joined()
    }
}

extension EscalationTarget {
    /// The escalation target as text, such as `queue support`, `team second-line` or `supervisor`.
    var text: String {
        switch self {
        case .queue(let name): "queue \(name)"
        case .team(let name): "team \(name)"
        case .supervisor: "supervisor"
        }
    }
}

extension Delivery {
    /// The delivery as text, such as `entry 4 by email; tried 2 times, again at …: 451 try later`.
    var text: String {
        var text = "entry \(entry) by email\(recipient > 0 ? ", copy \(recipient)" : "")"
        if attempts > 0 { text += "; tried \(attempts) times, again at \(Times.text(nextAtMs))" }
        return error.isEmpty ? text : "\(text): \(error)"
    }
}

extension Case {
    /// Adds the mark of an unverified customer to a text about the case.
    func marking(_ text: String) -> String { isUnverified ? "\(text) (Unverified)" : text }

    /// The earlier of the SLA targets for a response and a resolution, or 0 if the case has neither.
    var slaTargetAt: Int64 { [responseDueAtMs, resolutionDueAtMs].filter { $0 > 0 }.min() ?? 0 }
}
