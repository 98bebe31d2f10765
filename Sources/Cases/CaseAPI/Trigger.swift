extension Trigger {
    /// In `assignees` and `notAssignees`, the name that stands for an unassigned case.
    public static let unassigned = "none"

    /// The moment at which the trigger runs, also if `when` is not set.
    public var runsOn: TriggerWhen { when ?? .created }

    /// True if the trigger has at least one condition.
    public var hasCondition: Bool {
        let lists: [any Collection] = [
            from, to, channels, words, header, companies, notCompanies, statuses, notStatuses,
            queues, notQueues, assignees, notAssignees, priorities, notPriorities, tags, notTags,
            fieldValues, notFieldValues, ratings, notRatings,
        ]
        return outsideHours || lists.contains { !$0.isEmpty }
    }

    /// True if the trigger has at least one action.
    public var hasAction: Bool {
        let lists: [any Collection] = [
            queue, addTags, removeTags, fields, savedReply, assignee, note, webhook,
        ]
        let flags = [priority != nil, noAcknowledgement, noAIAgent, trash, alertSupervisors]
        return flags.contains(true) || lists.contains { !$0.isEmpty }
    }
}

extension Entry {
    /// The names of the triggers that acted on the new case, in order. Nil for any other entry.
    public var triggerNames: [String]? {
        guard kind == .field, field == "triggers" else { return nil }
        return text.unicodeScalars.split(separator: "\n").map(String.init)
    }
}
