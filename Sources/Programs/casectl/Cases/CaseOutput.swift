import CaseClient

// Output formats for cases, entries and receipts.

extension Session {
    /// Prints a command's receipt on one line.
    func show(_ receipt: Receipt) throws {
        let owner = receipt.owner.isEmpty ? "nobody" : receipt.owner
        let line =
            "\(receipt.caseID)  \(label(receipt.status))  version \(receipt.version)  "
            + "owner \(owner)\n"
        try show(receipt.json, printable(line, keepLines: true))
    }

    /// Formats a whole case with one field per line. Unset fields are omitted.
    func text(_ record: Case) -> String {
        var lines = FieldLines()
        lines.add("id", record.id)
        lines.add("title", record.title)
        lines.add("status", label(record.status))
        lines.add("version", "\(record.version)")
        lines.add("owner", record.owner)
        lines.add("queue", record.queue)
        lines.add("team", record.team)
        lines.add("priority", label(record.priority))
        lines.add("requester", Self.people(record.requester))
        lines.add("cc", record.copies.joined(separator: ", "))
        lines.add("channel", label(record.channel))
        for fact in record.channelInfo { lines.add("  \(fact.name)", fact.value) }
        lines.add("tags", record.tags.joined(separator: ", "))
        for field in record.fields { lines.add("field \(field.name)", field.value) }
        for link in record.links { lines.add(link.kind.words, link.caseID) }
        if let escalation = record.escalation {
            lines.add("escalated by", escalation.by.rawValue)
            lines.add("escalated to", escalation.target.text)
            lines.add("escalated for", escalation.reason)
        }
        for call in record.helpCalls {
            lines.add("supervisor alert", "\(call.reason.label) since \(Times.text(call.since))")
        }
        lines.add("parked for", record.parkedReason)
        if let externalWait = record.externalWait {
            lines.add("waits for", "\(externalWait.party): \(externalWait.reason)")
        }
        lines.add("created", Times.text(record.createdAt))
        lines.add("updated", Times.text(record.updatedAt))
        lines.add("first response", Times.text(record.firstResponseAt))
        lines.add("resolved", Times.text(record.resolvedAt))
        lines.add("due", Times.text(record.dueAt))
        lines.add("response SLA target", Times.text(record.answerDue))
        lines.add("resolution SLA target", Times.text(record.solutionDue))
        lines.add("closed", Times.text(record.closedAt))
        lines.add("archived", Times.text(record.archivedAt))
        for delivery in record.deliveries { lines.add("sending", delivery.text) }
        if let draft = record.draft { lines.add("draft by \(draft.by)", draft.text) }
        if record.reopenCount > 0 { lines.add("reopened", "\(record.reopenCount) times") }
        for sender in record.senders {
            lines.add("sender", "\(sender.address): \(sender.kind.label)")
        }
        if let review = record.review {
            lines.add("review", "\(review.mark) \(review.remarks)")
        }
        if let survey = record.survey { lines.add("survey", "\(survey.rating) \(survey.text)") }
        if record.unread { lines.add("unread", "the customer's last words") }
        lines.add("entries", "\(record.entryCount)")
        return lines.text
    }

    static func people(_ requester: Requester) -> String {
        [requester.name, requester.address, requester.phone, requester.principal.rawValue]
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

extension PendingDelivery: ListRow {
    /// The delivery as text, such as `entry 4 by email; tried 2 times, again at …: 451 try later`.
    var text: String {
        var text = "entry \(number) by email\(copy > 0 ? ", copy \(copy)" : "")"
        if tries > 0 { text += "; tried \(tries) times, again at \(Times.text(nextAt))" }
        return problem.isEmpty ? text : "\(text): \(problem)"
    }

    var json: JSONValue {
        .object([
            .init("case_id", .string(caseID)),
            .init("entry", .unsigned(number)),
            .init("copy", .unsigned(UInt64(copy))),
            .init("since", Times.json(since)),
            .init("tries", .unsigned(UInt64(tries))),
            .init("next_at", Times.json(nextAt)),
            .init("problem", .optional(problem)),
        ])
    }
}

extension RefusedMail: ListRow {
    var json: JSONValue {
        .object([
            .init("at", Times.json(at)), .init("from", .optional(from)),
            .init("reason", .string(reason)),
        ])
    }
}

extension Draft {
    var json: JSONValue {
        .object([
            .init("text", .string(text)), .init("by", .string(by)), .init("at", Times.json(at)),
        ])
    }
}

extension Receipt {
    var json: JSONValue {
        .object([
            .init("id", .string(caseID)),
            .init("version", .unsigned(version)),
            .init("status", .string(status.label)),
            .init("owner", .optional(owner)),
            .init("at", Times.json(at)),
            .init("key", .optional(idempotencyKey)),
        ])
    }
}

extension Case {
    /// The earlier of the promised reply and solution deadlines, or 0 if the case has neither.
    var promisedAt: Int64 { [answerDue, solutionDue].filter { $0 > 0 }.min() ?? 0 }

    /// The JSON for a case of another team, limited to the fields that the caller may see.
    private var outline: JSONValue {
        .object([
            .init("id", .string(id)), .init("is_outline", .bool(true)),
            .init("title", .string(title)), .init("requester", requester.json),
            .init("created_at", Times.json(createdAt)), .init("closed_at", Times.json(closedAt)),
        ])
    }

    var json: JSONValue {
        guard !isOutline else { return outline }
        return .object([
            .init("id", .string(id)),
            .init("version", .unsigned(version)),
            .init("status", .string(status.label)),
            .init("title", .string(title)),
            .init("requester", requester.json),
            .init("answers_to", .optional(answersTo)),
            .init("copies", .array(copies.map { .string($0) })),
            .init("channel", .string(channel.label)),
            .init("channel_info", NamedValues.pairs(channelInfo)),
            .init("created_at", Times.json(createdAt)),
            .init("updated_at", Times.json(updatedAt)),
            .init("owner", .optional(owner)),
            .init("queue", .optional(queue)),
            .init("team", .optional(team)),
            .init("priority", .string(priority.label)),
            .init("tags", .array(tags.map { .string($0) })),
            .init("fields", NamedValues.json(fields)),
            .init("links", .array(links.map(\.json))),
            .init("escalation", escalationJSON),
            .init("help_calls", .array(helpCalls.map(\.json))),
            .init("parked_reason", .optional(parkedReason)),
            .init("external_wait", externalWaitJSON),
            .init("resolved_at", Times.json(resolvedAt)),
            .init("due_at", Times.json(dueAt)),
            .init("silence_solves", .bool(silenceSolves)),
            .init("no_answer", .bool(noAnswer)),
            .init("answer_due", Times.json(answerDue)),
            .init("solution_due", Times.json(solutionDue)),
            .init("closed_at", Times.json(closedAt)),
            .init("archived_at", Times.json(archivedAt)),
            .init("reopen_count", .unsigned(UInt64(reopenCount))),
            .init("survey", survey?.json ?? .null),
            .init("review", reviewJSON),
            .init("senders", sendersJSON),
            .init("unread", .bool(unread)),
            .init("entry_count", .unsigned(entryCount)),
            .init("first_response_at", Times.json(firstResponseAt)),
            .init("deliveries", .array(deliveries.map(\.json))),
            .init("draft", draft?.json ?? .null),
            .init("actions", .array(actions.map { .string($0) })),
        ])
    }

    private var escalationJSON: JSONValue {
        guard let escalation else { return .null }
        return .object([
            .init("by", .string(escalation.by.rawValue)),
            .init("reason", .string(escalation.reason)),
            .init("target", .optional(escalation.target.text)),
        ])
    }

    private var externalWaitJSON: JSONValue {
        guard let externalWait else { return .null }
        return .object([
            .init("party", .string(externalWait.party)),
            .init("reason", .string(externalWait.reason)),
        ])
    }
}

extension SupervisorAlert {
    var json: JSONValue {
        .object([.init("reason", .string(reason.label)), .init("since", Times.json(since))])
    }
}

extension Requester {
    var json: JSONValue {
        .object([
            .init("principal", .optional(principal.rawValue)),
            .init("name", .optional(name)),
            .init("address", .optional(address)),
            .init("phone", .optional(phone)),
        ])
    }
}

extension Case {
    fileprivate var reviewJSON: JSONValue {
        guard let review else { return .null }
        return .object([
            .init("mark", .unsigned(UInt64(review.mark))),
            .init("remarks", .string(review.remarks)),
        ])
    }

    fileprivate var sendersJSON: JSONValue {
        .array(
            senders.map {
                .object([
                    .init("address", .string($0.address)), .init("kind", .string($0.kind.label)),
                ])
            }
        )
    }
}

extension CaseLink {
    var json: JSONValue {
        .object([.init("kind", .string(kind.label)), .init("id", .string(caseID))])
    }
}

extension Survey {
    var json: JSONValue {
        .object([.init("rating", .unsigned(UInt64(rating))), .init("text", .string(text))])
    }
}

extension NamedValues {
    /// Returns an array of name-value pairs in the given order. Names may repeat, for example for
    /// the recipients of a mail.
    static func pairs(_ values: [NamedValue]) -> JSONValue {
        .array(
            values.map {
                .object([.init("name", .string($0.name)), .init("value", .string($0.value))])
            }
        )
    }

    /// Returns a JSON object with members in the given order. Used for a case's custom fields,
    /// whose names are unique.
    static func json(_ values: [NamedValue]) -> JSONValue {
        .object(values.map { .init($0.name, .string($0.value)) })
    }
}
