// What a requester may read. The rule: notes, close notes, reasons and hand-over summaries stay inside,
// and so does whatever staff write for each other (tags, custom fields) or others wrote to staff (a third
// party's message, a recording's notes). What is known of a call is our side's: the agent's summary, the recording and
// its address. In doubt an event is hidden: showing too little costs a question, showing too much can't be taken back.

extension CaseEvent {

    /// What of it the requester may read; nil for nothing.
    package func redactedForRequester() -> CaseEvent? {
        switch self {
        case .noteAdded, .drafted, .escalated, .parked, .declined, .assignedFrom, .tagChanged,
            .deliveryEnded, .serviceLevel, .calledForHelp, .helped, .senderMarked, .reviewed:
            return nil
        case .queueChanged(let from, let to) where from == to.id:
            return nil  // Only the team changed.
        case .created(let new):
            return .created(new.redactedForRequester())
        case .statusChanged(let from, let to, let action, _):
            return .statusChanged(from: from, to: to, action: action, reason: "")
        case .commentAdded(let message, let byThirdParty):
            return byThirdParty
                ? nil
                : .commentAdded(message.redactedForRequester(), byThirdParty: byThirdParty)
        case .waiting(.external, _):
            return .waiting(.external(party: "", reason: ""))
        case .fieldChanged(let name, _, _):
            // Whose case it was before staff corrected that is not for who has it now.
            let isInside =
                name.hasPrefix(FieldName.customPrefix) || name.hasPrefix(FieldName.requester)
                || name == FieldName.unread
            return isInside ? nil : self
        case .linked(let link):
            return link.kind == .relatedTo ? nil : self
        case .interactionAttached(let interaction, _):
            let shown = Interaction(channel: interaction.channel, sentAt: interaction.sentAt)
            return .interactionAttached(shown, text: "")
        case .erased:
            return .erased(reason: "")
        case .ownerChanged, .queueChanged, .waiting, .resolved, .reopened, .surveySubmitted:
            return self
        }
    }
}

extension NewCase {
    /// Without what staff may have added for each other.
    fileprivate func redactedForRequester() -> NewCase {
        var shown = customerFields
        shown.links.removeAll { $0.kind == .relatedTo }
        if channel == .call { shown.channelInfo = channelInfo.ofCallForRequester }
        shown.firstMessage = firstMessage.redactedForRequester()
        return shown
    }
}

extension CaseMessage {
    /// What was said in a call is known by what staff noted of it.
    fileprivate func redactedForRequester() -> CaseMessage {
        guard let interaction, interaction.channel == .call else { return self }
        var shown = self
        shown.text = ""
        shown.interaction = Interaction(
            channel: .call,
            externalKey: interaction.externalKey,
            sentAt: interaction.sentAt,
            info: interaction.info.ofCallForRequester,
            attachments: [],
            raw: []
        )
        return shown
    }
}

extension [NamedValue] {
    /// Of a call's details those that the caller knows: named one by one, so that a new one is hidden at first.
    fileprivate var ofCallForRequester: [NamedValue] {
        let known: Set<String> = [
            "from", "to", "direction", "startedAt", "endedAt", "durationSeconds",
        ]
        return filter { known.contains($0.name) }
    }
}

extension CaseRecord {
    /// The case as its requester may read it.
    package func redactedForRequester() -> CaseRecord {
        var shown = customerFields
        shown.links.removeAll { $0.kind == .relatedTo }
        if channel == .call { shown.channelInfo = channelInfo.ofCallForRequester }
        // Only the end of the reopen window concerns the customer.
        if status != .resolved { shown.dueAt = nil }
        return shown
    }
}

extension CaseEvent {
    /// Whether the raw message is the requester's to read: of what was said to them or by them, and of no call, whose
    /// record is our side's.
    var showsRawToRequester: Bool {
        switch self {
        case .created(let new): new.firstMessage.interaction?.channel != .call
        case .commentAdded(let message, _): message.interaction?.channel != .call
        default: false
        }
    }
}
