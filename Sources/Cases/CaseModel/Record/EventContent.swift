// The store keeps a raw message separately from its history entry, because it can be several
// megabytes and is rarely read. Search reads only the entry's text.

extension CaseEvent {
    /// The email, chat or call attached to the event, if any.
    package var interaction: Interaction? {
        switch self {
        case .created(let new): new.firstMessage.interaction
        case .commentAdded(let message, _): message.interaction
        case .noteAdded(_, let interaction): interaction
        case .interactionAttached(let interaction, _): interaction
        case .callChanged(let change): change.interaction
        case .replyScheduled(let message): message.interaction
        default: nil
        }
    }

    /// The event's message if it is Markdown, given its author's role. The help desk's own replies
    /// and notes are. A customer's words, an incoming email and a transcript never are.
    package func markdown(by role: Role) -> String? {
        if let interaction, !interaction.has(.markdown) {
            let isOwn = interaction.channel == .api || !interaction.sentTo.isEmpty
            guard isOwn, !interaction.has(.plain) else { return nil }
        }
        switch self {
        case .created(let new): return role.isPerson ? new.firstMessage.text : nil
        case .commentAdded(let message, false):
            let isAcknowledgement = role == .intake && outgoingMail != nil
            return role.speaksForCompany || role == .system || isAcknowledgement
                ? message.text : nil
        case .noteAdded(let text, _), .drafted(let text):
            return role.speaksForCompany || role == .system ? text : nil
        case .replyScheduled(let message): return message.text
        default: return nil
        }
    }

    /// The event's raw message. Empty if there is none.
    package var raw: [UInt8] { interaction?.raw ?? [] }

    /// The event without its raw message.
    package var withoutRaw: CaseEvent {
        changingInteraction {
            $0?.raw = []
            $0?.movedRaw = nil
        }
    }

    func changingInteraction(_ change: (inout Interaction?) -> Void) -> CaseEvent {
        var changed = interaction
        change(&changed)
        switch self {
        case .created(var new):
            new.firstMessage.interaction = changed
            return .created(new)
        case .commentAdded(var message, let byThirdParty):
            message.interaction = changed
            return .commentAdded(message, byThirdParty: byThirdParty)
        case .noteAdded(let text, _): return .noteAdded(text: text, interaction: changed)
        case .interactionAttached(let old, let text):
            return .interactionAttached(changed ?? old, text: text)
        case .callChanged(var change):
            change.interaction = changed
            return .callChanged(change)
        case .replyScheduled(var message):
            message.interaction = changed
            return .replyScheduled(message)
        default: return self
        }
    }
}

extension CaseCommand {
    /// Attaches the command's files to the last event that has text. For a solution, this is the
    /// message to the customer, not the internal note.
    func attachingFiles(to events: [CaseEvent]) throws(CaseRefusal) -> [CaseEvent] {
        // Leave the events unchanged if one already lists attachments, as the event of an incoming
        // email does.
        guard !attachments.isEmpty,
            events.allSatisfy({ $0.interaction?.attachments.isEmpty ?? true })
        else { return events }
        let last = events.lastIndex {
            switch $0 {
            case .created, .commentAdded, .noteAdded, .replyScheduled: true
            default: false
            }
        }
        guard let last else {
            throw .invalid(field: "attachments", reason: "need a text to go with")
        }
        var events = events
        events[last] = events[last].changingInteraction {
            $0 = $0 ?? Interaction(channel: .api)
            $0?.attachments = attachments
        }
        return events
    }
}

extension Attachment {
    /// The number of chunks in which the file is stored; an empty file has one.
    package var chunkCount: Int {
        max(1, (Int(size) + CaseLimits.chunkBytes - 1) / CaseLimits.chunkBytes)
    }
}
