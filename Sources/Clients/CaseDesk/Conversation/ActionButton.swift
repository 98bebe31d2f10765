import Translations

/// A button for a case action other than writing a message, with a small form if the action takes
/// input.
///
/// The cluster reports the available actions of each case (`Case.actions`). This type
/// defines only their appearance.
struct ActionButton: Sendable {
    enum Input: String, Sendable {
        case reason, note, party
        case to, entry, text
        case agent, queue, target, until, rating, comment
        /// A checkbox that confirms an irreversible action.
        case sure
    }

    // These properties are documented at `Action.Button` in options.proto.
    let action: String
    var label: Phrase
    let icon: Icon
    var key: String
    var fields: [Input]
    let isNext: Bool
    let opensNextCase: Bool
    let actsAtOnce: Bool

    static func named(_ action: String) -> ActionButton? { all.first { $0.action == action } }
}
