import CaseModel
import ClusterPrimitives
import CoordinatorCore

/// A state machine whose commands and answers travel between nodes. A command travels in the log's form with
/// no time in it: the leader stamps it.
package protocol RoutedMachine: StateMachine where Answer: ProtoMessage {
    /// Reads what `encode` wrote, without its stamp.
    static func decode(_ bytes: [UInt8]) throws(DecodingFault) -> Command

    /// What `decode` reads.
    static func encode(unstamped command: Command) -> [UInt8]
}

extension ShardMachine: RoutedMachine {
    package static func decode(_ bytes: [UInt8]) throws(DecodingFault) -> ShardCommand {
        try StampedShardCommand(decoding: bytes).command
    }

    package static func encode(unstamped command: ShardCommand) -> [UInt8] {
        StampedShardCommand(at: .zero, command: command).encodedBytes
    }
}

extension SystemMachine: RoutedMachine {
    package static func decode(_ bytes: [UInt8]) throws(DecodingFault) -> StampedSystemCommand {
        try StampedSystemCommand(decoding: bytes)
    }

    package static func encode(unstamped command: StampedSystemCommand) -> [UInt8] {
        var command = command
        command.at = .zero
        return command.encodedBytes
    }
}
