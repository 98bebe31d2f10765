// A raw message can be several megabytes and is read far less often than its entry, so the store
// keeps it separately. Search reads only the text.

extension CaseEvent {
    /// The mail, chat or call attached to the event, if any.
    package var interaction: Interaction? {
        switch self {
        case .created(let new): new.firstMessage.interaction
        case .commentAdded(let message, _): message.interaction
        case .noteAdded(_, let interaction): interaction
        case .interactionAttached(let interaction, _): interaction
        default: nil
        }
    }

    /// The event's raw message. Empty if there is none.
    package var raw: [UInt8] { interaction?.raw ?? [] }

    /// The event without its raw message.
    package var withoutRaw: CaseEvent {
        switch self {
        case .created(var new):
            new.firstMessage.interaction?.raw = []
            return .created(new)
        case .commentAdded(var message, let byThirdParty):
            message.interaction?.raw = []
            return .commentAdded(message, byThirdParty: byThirdParty)
        case .noteAdded(let text, var interaction):
            interaction?.raw = []
            return .noteAdded(text: text, interaction: interaction)
        case .interactionAttached(var interaction, let text):
            interaction.raw = []
            return .interactionAttached(interaction, text: text)
        default:
            return self
        }
    }
}
