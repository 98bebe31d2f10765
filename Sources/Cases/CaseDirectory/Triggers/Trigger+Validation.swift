import CaseAPI
import CaseModel
import Primitives

extension TriggerWhen {
    /// The statuses that a case can have at this moment.
    package var statuses: [CaseStatus] {
        switch self {
        case .created: [.new, .assigned, .open]
        case .customerReplied: [.new, .escalated, .assigned, .open]
        case .agentReplied: CaseStatus.allCases.filter(\.hasAssignee)
        case .updated: CaseStatus.allCases.filter(\.isLive) + [.resolved, .closed]
        case .rated: [.resolved, .closed, .archived]
        case .overdue: CaseStatus.allCases.filter(\.isLive)
        case .timeInStatus: CaseStatus.allCases.filter(\.isLive) + [.resolved]
        }
    }

    /// The moments at which a field of a trigger may be set, by the field's name in the API. A field
    /// that is not listed goes with all.
    package static let fitting: [String: [TriggerWhen]] = [
        "changes": [.updated], "hours": [.timeInStatus], "business_hours": [.timeInStatus],
        "include_due": [.timeInStatus],
        "words": [.created, .customerReplied, .agentReplied, .rated],
        "header": [.created], "header_value": [.created],
        "outside_hours": allCases.filter { $0 != .timeInStatus },
        "ratings": allCases.filter { $0 != .created },
        "not_ratings": allCases.filter { $0 != .created },
        "queue": allCases.filter { $0 != .rated }, "no_acknowledgement": [.created],
        "no_ai_agent": [.created], "trash": [.created],
    ]
}

// These checks run in apply, so they compare bytes.
extension Trigger {
    /// A year.
    package static let hoursMax = 8_760

    /// The statuses in which the trigger can act.
    package var possibleStatuses: [CaseStatus] {
        runsOn.statuses.filter { Self.holds(statuses, notStatuses, for: $0) }
    }

    /// Checks the moment and the conditions, and puts them into canonical form.
    package mutating func validateConditions(in state: SystemState) throws(SystemRefusal) {
        when = runsOn
        try checkFit([
            "changes": !changes.isEmpty, "hours": hours != 0, "business_hours": businessHours,
            "include_due": includeDue, "words": !words.isEmpty, "header": !header.isEmpty,
            "outside_hours": outsideHours, "ratings": !ratings.isEmpty,
            "not_ratings": !notRatings.isEmpty,
        ])
        changes = ChangedValue.allCases.filter(changes.contains)
        guard runsOn != .updated || !changes.isEmpty else {
            throw Self.invalid("changes", "needs at least one, to say what must have changed")
        }
        guard runsOn != .timeInStatus || (1...Self.hoursMax).contains(Int(hours)) else {
            throw Self.invalid("hours", "takes 1 to \(Self.hoursMax)")
        }
        try validateMessageConditions()
        try validateValueConditions(in: state)
        try checkThatConditionsCanHold()
        // Any other moment is a condition in itself.
        guard hasCondition || runsOn != .created else {
            throw Self.invalid("conditions", "needs at least one")
        }
    }

    private mutating func validateMessageConditions() throws(SystemRefusal) {
        from = try Self.parties(from, field: "trigger.from")
        to = try Self.parties(to, field: "trigger.to")
        channels = CaseChannel.allCases.filter(channels.contains)
        for text in words { try Self.checkText(text, field: "trigger.words") }
        guard header.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != 0x3A }) else {
            throw Self.invalid("header", "takes a name such as X-Spam-Flag")
        }
        guard !headerValue.isEmpty else { return }
        try Self.checkText(headerValue, field: "trigger.header_value")
        guard !header.isEmpty else { throw Self.invalid("header", "is required with a value") }
    }

    private mutating func validateValueConditions(in state: SystemState) throws(SystemRefusal) {
        let texts = [
            ("companies", companies), ("not_companies", notCompanies), ("tags", tags),
            ("not_tags", notTags),
        ]
        for (field, list) in texts {
            for text in list { try Self.checkText(text, field: "trigger.\(field)") }
        }
        (tags, notTags) = (tags.sortedOnce, notTags.sortedOnce)
        statuses = CaseStatus.allCases.filter(statuses.contains)
        notStatuses = CaseStatus.allCases.filter(notStatuses.contains)
        priorities = Priority.allCases.filter(priorities.contains)
        notPriorities = Priority.allCases.filter(notPriorities.contains)
        queues = try state.references(queues, to: WorkQueue.self, field: "trigger.queues")
        notQueues = try state.references(notQueues, to: WorkQueue.self, field: "trigger.not_queues")
        assignees = try checked(assignees: assignees, "assignees", state)
        notAssignees = try checked(assignees: notAssignees, "not_assignees", state)
        ratings = try Self.checked(ratings: ratings, "ratings")
        notRatings = try Self.checked(ratings: notRatings, "not_ratings")
        try Self.check(fields: fieldValues, "field_values", state)
        try Self.check(fields: notFieldValues, "not_field_values", state)
    }

    private func checkThatConditionsCanHold() throws(SystemRefusal) {
        let pairs: [(String, any Collection, any Collection)] = [
            ("statuses", statuses, notStatuses), ("queues", queues, notQueues),
            ("assignees", assignees, notAssignees), ("priorities", priorities, notPriorities),
            ("companies", companies, notCompanies), ("ratings", ratings, notRatings),
        ]
        for (field, wanted, unwanted) in pairs where !wanted.isEmpty && !unwanted.isEmpty {
            throw Self.invalid("not_\(field)", "does not go with \(field): keep one of them")
        }
        guard !Self.overlap(tags, notTags) else {
            throw Self.invalid("not_tags", "has a tag that is also in tags")
        }
        guard !Self.overlap(fieldValues.map(\.name), notFieldValues.map(\.name)) else {
            throw Self.invalid("not_field_values", "has a field that is also in field_values")
        }
        guard notPriorities.count < Priority.allCases.count else {
            throw Self.invalid("not_priorities", "can never hold: every case has a priority")
        }
        let (possible, usual) = (possibleStatuses, runsOn.statuses)
        guard !possible.isEmpty, statuses.allSatisfy(usual.contains) else {
            let labels = usual.map(\.label).joined(separator: ", ")
            throw Self.invalid(
                statuses.isEmpty ? "not_statuses" : "statuses",
                "can never hold: with \(runsOn.label), the status is one of \(labels)"
            )
        }
        let (nobody, field) = (Self.unassigned, assignees.isEmpty ? "not_assignees" : "assignees")
        if assignees == [nobody], possible.allSatisfy(\.hasAssignee) {
            throw Self.invalid(field, "can never hold: a case in that status has an assignee")
        }
        if !Self.holds(assignees, notAssignees, for: nobody),
            possible.allSatisfy({ $0 == .new || $0 == .escalated })
        {
            throw Self.invalid(field, "can never hold: a case in that status has no assignee")
        }
    }

    mutating func validateActions(in state: SystemState) throws(SystemRefusal) {
        guard hasAction else { throw Self.invalid("actions", "needs at least one") }
        try checkFit([
            "queue": !queue.isEmpty, "no_acknowledgement": noAcknowledgement,
            "no_ai_agent": noAIAgent, "trash": trash,
        ])
        if !queue.isEmpty {
            _ = try state.references([queue], to: WorkQueue.self, field: "trigger.queue")
            guard possibleStatuses.contains(where: \.isLive) else {
                throw Self.invalid("queue", "can't be changed once a case is resolved")
            }
        }
        for tag in addTags { try Self.checkText(tag, field: "trigger.add_tags") }
        for tag in removeTags { try Self.checkText(tag, field: "trigger.remove_tags") }
        (addTags, removeTags) = (addTags.sortedOnce, removeTags.sortedOnce)
        guard !Self.overlap(addTags, removeTags) else {
            throw Self.invalid("remove_tags", "has a tag that is also added")
        }
        try Self.check(fields: fields, "fields", state)
        for field in fields { try Self.checkText(field.value, field: "trigger.fields") }
        if !assignee.isEmpty, !isSaved(user: assignee, in: state),
            state.user(UserID(assignee))?.role.isPerson != true
        {
            throw .unknown("agent or supervisor", field: "trigger.assignee")
        }
        guard note.isEmpty || !note.isBlank else { throw Self.invalid("note", "has only spaces") }
        guard webhook.isEmpty || state.webhook(webhook) != nil else {
            throw .unknown("webhook", field: "trigger.webhook")
        }
        guard state.webhook(webhook)?.takesTriggers != false else {
            throw Self.invalid("webhook", "takes a webhook whose events include case.triggered")
        }
        guard !trash || assignee.isEmpty && !alertSupervisors else {
            throw Self.invalid("trash", "does not go with an assignee or a supervisor alert")
        }
        guard !savedReply.isEmpty else { return }
        guard !noAcknowledgement else {
            throw Self.invalid("saved_reply", "can't be both sent and withheld")
        }
        guard let reply = state.item(SavedReply.self, named: savedReply) else {
            throw .unknown("saved reply", field: "trigger.saved_reply")
        }
        guard !reply.text.isEmpty else {
            throw Self.invalid("saved_reply", "takes a saved reply that has a text")
        }
    }

    /// Refuses a field that is set, and makes no sense at the trigger's moment.
    private func checkFit(_ fields: KeyValuePairs<String, Bool>) throws(SystemRefusal) {
        for (field, isSet) in fields where isSet {
            guard let moments = TriggerWhen.fitting[field], !moments.contains(runsOn) else {
                continue
            }
            let labels = moments.map(\.label).joined(separator: ", ")
            throw Self.invalid(field, "does not go with \(runsOn.label), only with \(labels)")
        }
    }

    /// True if the stored trigger names the user. A person can be removed at any time, and the
    /// trigger can then still be moved or switched off.
    private func isSaved(user: String, in state: SystemState) -> Bool {
        guard let known = state.item(Self.self, named: name) else { return false }
        let users = [known.assignee] + known.assignees + known.notAssignees
        return user != Self.unassigned && users.contains(where: user.hasSameBytes)
    }

    private func checked(
        assignees: [String],
        _ field: String,
        _ state: SystemState
    ) throws(SystemRefusal) -> [String] {
        for user in assignees where user != Self.unassigned && UserID(user) != .assistant {
            guard state.user(UserID(user))?.role.mayOwn == true || isSaved(user: user, in: state)
            else { throw .unknown("agent or supervisor", field: "trigger.\(field)") }
        }
        return assignees.sortedOnce
    }

    private static func checked(
        ratings: [UInt32],
        _ field: String
    ) throws(SystemRefusal)
        -> [UInt32]
    {
        let scale: ClosedRange<UInt32> = 1...5
        guard ratings.allSatisfy({ scale.contains($0) }) else {
            throw invalid(field, "takes 1 to 5")
        }
        return scale.filter { ratings.contains($0) }
    }

    private static func check(
        fields: [NamedValue],
        _ field: String,
        _ state: SystemState
    ) throws(SystemRefusal) {
        let path = "trigger.\(field)"
        let names = try state.references(fields.map(\.name), to: CustomField.self, field: path)
        guard names.count == fields.count else { throw invalid(field, "names one twice") }
        for pair in fields { try IDText.checkTitle(pair.value, field: path) }
    }

    private static func overlap(_ one: [String], _ other: [String]) -> Bool {
        !Set(one.map(TextKey.init)).isDisjoint(with: other.map(TextKey.init))
    }

    private static func invalid(_ field: String, _ reason: String) -> SystemRefusal {
        .invalid(field: "trigger.\(field)", reason: reason)
    }

    static func checkText(_ text: String, field: String) throws(SystemRefusal) {
        guard text.utf8.contains(where: { $0 != 0x20 }) else {
            throw .invalid(field: field, reason: "is empty")
        }
        try IDText.checkTitle(text, field: field)
    }

    /// Returns addresses, domains, numbers and widgets in the spelling of `TriggerInput`.
    private static func parties(_ texts: [String], field: String) throws(SystemRefusal) -> [String]
    {
        try texts.map { text throws(SystemRefusal) in
            // A wildcard is a valid part of an address, but would never match what its author means.
            if !text.utf8.contains(0x2A), let uri = ContactURI.normalized(text) {
                return TriggerInput.party(uri)
            }
            let domain = String(decoding: text.utf8.drop { $0 == 0x40 }, as: UTF8.self)
            guard domain.utf8.contains(0x2E),
                !domain.utf8.contains(where: "@*,:/ ".utf8.contains),
                let uri = ContactURI.mail("a@" + domain)
            else {
                throw .invalid(
                    field: field,
                    reason:
                        "takes email addresses, domains, numbers as +4681234567, and widget:name"
                )
            }
            return String(decoding: TriggerInput.party(uri).utf8.dropFirst(2), as: UTF8.self)
        }.sortedOnce
    }
}
