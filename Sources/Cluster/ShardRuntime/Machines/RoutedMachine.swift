import Primitives

/// A state machine whose commands and results can be sent between nodes. A command is sent in the
/// log's encoding without a timestamp, which the leader adds.
package protocol RoutedMachine: StateMachine where Answer: ProtoMessage {
    /// Decodes a command written by `encode` and discards its timestamp.
    static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> Command

    /// Encodes a command without a timestamp, in the format that `decode` reads.
    static func encode(unstamped command: Command) -> [UInt8]
}
