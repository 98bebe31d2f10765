extension Trigger {
    /// True if the trigger has at least one condition.
    public var hasCondition: Bool {
        ![from, to, words, companies].allSatisfy(\.isEmpty) || !channels.isEmpty || !header.isEmpty
            || outsideHours
    }

    /// True if the trigger has at least one action.
    public var hasAction: Bool {
        !queue.isEmpty || priority != nil || !addTags.isEmpty || !fields.isEmpty
            || !acknowledgement.isEmpty || noAcknowledgement || noAIAgent || trash
    }
}

extension Entry {
    /// The names of the triggers that acted on the new case, in order. Nil for any other entry.
    public var triggerNames: [String]? {
        guard kind == .field, field == "triggers" else { return nil }
        return text.unicodeScalars.split(separator: "\n").map(String.init)
    }
}
