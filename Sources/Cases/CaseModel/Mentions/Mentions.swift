import Primitives

// A mention grants nothing: it only puts a case that somebody may read into their list.

extension CaseLimits {
    /// The maximum number of people whom one note names.
    package static let mentionsPerNoteMax = 20
    /// The maximum number of unread mentions of a case. A further one ends the oldest.
    package static let mentionsMax = 100
}

extension Interaction {
    /// The `info` key for each person whom a note mentions.
    package static let mentioned = "mentioned"
    /// The `info` key for each person whom a note names, but who may not read the case.
    package static let notMentioned = "not-mentioned"
}

extension CommandContext {
    /// Returns the event of a note, which says whom of the named people it mentions.
    func noteWithMentions(_ text: String) throws(CaseRefusal) -> CaseEvent {
        guard !command.named.isEmpty else { return .noteAdded(text: text, interaction: nil) }
        guard command.named.count <= CaseLimits.mentionsPerNoteMax else {
            throw .invalid(
                field: "text",
                reason: "mentions more than \(CaseLimits.mentionsPerNoteMax) people"
            )
        }
        var facts = Interaction(channel: .api)
        facts.info = command.named.map { person in
            let mayRead = CaseMachine.maySee(person, record)
            return NamedValue(
                mayRead ? Interaction.mentioned : Interaction.notMentioned,
                person.id.rawValue
            )
        }
        return .noteAdded(text: text, interaction: facts)
    }
}

extension [CaseEvent] {
    /// Returns the names under one of the two `info` keys. The events must be those of a `note`.
    func names(_ key: String) -> [String] {
        first?.interaction?.info.filter { $0.name == key }.map(\.value) ?? []
    }
}

extension CaseRecord {
    /// Returns a person's unread mention, if there is one.
    package func mention(of person: UserID) -> MentionRecord? {
        mentions.first { $0.name == person }
    }

    /// Returns the case after a person has read the entries up to `number`, or nil if that ends no
    /// mention. The version stays the same.
    package func readingMention(by person: UserID, through number: UInt64) -> CaseRecord? {
        guard let mention = mention(of: person), mention.entry <= number else { return nil }
        var read = self
        read.mentions.removeAll { $0.name == person }
        return read
    }

    /// Adds a note's mentions, and ends those that the command makes pointless. It must run before
    /// `entryCount` grows.
    mutating func trackMentions(
        _ events: [CaseEvent],
        by actor: Actor,
        action: ActionName,
        at: Timestamp
    ) {
        guard action == .note || !mentions.isEmpty else { return }
        switch (action, events.first) {
        case (.archive, _): mentions = []
        case (_, .redacted(let redaction)?) where redaction.attachment == 0:
            mentions.removeAll { $0.entry == redaction.entry }
        case (.note, _), (.reply, _):
            // A person who writes in a case has read it.
            mentions.removeAll { $0.name == actor.id }
        default: break
        }
        guard action == .note else { return }
        let people = events.names(Interaction.mentioned).map { UserID($0) }
        let entry = entryCount + 1
        let all =
            mentions.filter { !people.contains($0.name) }
            + people.map { MentionRecord(name: $0, author: actor.id, entry: entry, createdAt: at) }
        mentions = all.suffix(CaseLimits.mentionsMax)
    }
}
