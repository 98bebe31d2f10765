import CaseDirectory
import CaseModel
import Primitives

/// A state machine whose commands and results can be sent between nodes. A command is sent in the
/// log's encoding without a timestamp, which the leader adds.
package protocol RoutedMachine: StateMachine where Answer: ProtoMessage {
    /// Decodes a command written by `encode` and discards its timestamp.
    static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> Command

    /// Encodes a command without a timestamp, in the format that `decode` reads.
    static func encode(unstamped command: Command) -> [UInt8]
}

extension ShardMachine: RoutedMachine {
    package static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> ShardCommand {
        try StampedShardCommand(decoding: bytes).command
    }

    package static func encode(unstamped command: ShardCommand) -> [UInt8] {
        StampedShardCommand(at: .zero, command: command).encodedBytes
    }
}

extension SystemMachine: RoutedMachine {
    package static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> StampedSystemCommand
    {
        try StampedSystemCommand(decoding: bytes)
    }

    package static func encode(unstamped command: StampedSystemCommand) -> [UInt8] {
        var command = command
        command.at = .zero
        return command.encodedBytes
    }
}
