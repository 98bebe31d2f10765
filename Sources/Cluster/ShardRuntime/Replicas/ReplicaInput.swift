import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore

/// A command and the callback for its result.
final class CommandCall<Machine: StateMachine>: PendingCommand {
    let command: Machine.Command
    let reply: ReplicaHost<Machine>.CommandReply

    init(_ command: Machine.Command, reply: @escaping ReplicaHost<Machine>.CommandReply) {
        (self.command, self.reply) = (command, reply)
    }

    /// Restores the type of a call. A replica sees only calls that its own `propose` has made.
    static func of(_ call: any PendingCommand) -> CommandCall { unsafeDowncast(call, to: self) }

    func fail(_ failure: ReplicaFailure) { reply(.failure(failure)) }
}

/// A request that only a leader can serve.
package enum ReplicaRequest: Sendable {
    case command(any PendingCommand, by: NIODeadline?)
    case read(ReadReply, MemoryRead? = nil)
    case readIndex(IndexReply)
    case change(ConfigurationChange, ChangeReply)

    /// Fails a request that was definitely not proposed.
    package func fail(_ failure: ReplicaFailure) {
        switch self {
        case .command(let call, _): call.fail(failure)
        case .read(let reply, _): reply(failure)
        case .readIndex(let reply): reply(.failure(failure))
        case .change(_, let reply): reply(.failure(failure))
        }
    }
}

/// Something that a replica handles on its event loop.
package enum ReplicaInput: Sendable {
    case request(ReplicaRequest)
    case whenApplied(LogIndex, ReadReply)
    case persisted(StorageReceipt)
    case applied(through: LogIndex, tickets: Int, bytes: Int)
    case checkpointed(MachineCheckpoint)
    case message(Message)
    /// A message that has waited for a resting replica since that monotonic millisecond.
    case postponed(Message, at: Int64)
    case snapshotReceived(Message, @Sendable (Bool) -> Void)
    case installed(SnapshotID, StorageReceipt)
    case snapshotMade(SnapshotInfo?)
    case loaded([LogEntry], for: NodeID)
    case snapshotSent(SnapshotID, NodeID, arrived: Bool)
    case unreachable(NodeID)
    case transfer(NodeID, ReadReply)
    case handOver
    case prefer(NodeID?)
    case resign
    /// The next ticks are late by `pause` milliseconds, because the node is idle.
    case tick(Int, pause: Int64)
    case status(@Sendable (RaftStatus) -> Void)
    case keep((after: LogIndex, bytesMax: Int)?)
    case inspect(@Sendable (MemoryLog) -> Void)
    case retire(@Sendable () -> Void)
    case stop
}

package struct ReplicaInbox {
    package var inputs: [ReplicaInput] = []
    /// The number of requests in `inputs`.
    var requests = 0
    /// The number of peer messages in `inputs`.
    package var messages = 0
    var isScheduled = false
    /// The replica's term and last index while it rests.
    var restingAt: SnapshotID?
}
