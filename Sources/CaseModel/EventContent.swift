// A raw message may have megabytes, and is read far less often than the entry that it belongs to: a store
// keeps it apart. Search reads the words alone.

extension CaseEvent {
    /// The contact that it carries.
    package var interaction: Interaction? {
        switch self {
        case .created(let new): new.firstMessage.interaction
        case .commentAdded(let message, _): message.interaction
        case .noteAdded(_, let interaction): interaction
        case .interactionAttached(let interaction, _): interaction
        default: nil
        }
    }

    /// The raw message that came with it; empty for none.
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
