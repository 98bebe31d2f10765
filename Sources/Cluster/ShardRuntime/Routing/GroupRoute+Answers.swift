import NIOCore
import Primitives
import RaftCore
import ReplicaDriver

extension GroupRoute {
    /// Replies with the status of the local replica, or nil if this node has no replica.
    package func status(_ reply: @escaping @Sendable (RaftStatus?) -> Void) {
        guard let local else { return reply(nil) }
        local.status { reply($0) }
    }

    /// Returns whether the local replica now contains every write that was acknowledged before this
    /// call.
    package func isCurrent() async -> Bool {
        await withCheckedContinuation { waiter in
            read { waiter.resume(returning: $0 == nil) }
        }
    }
}

// Handlers for requests that other nodes send to the local replica.
extension GroupRoute {
    /// Proposes the command on the local replica, or replies that this node is not the leader.
    /// Never forwards the command.
    package func answerPropose(
        _ command: [UInt8],
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) throws(ProtoDecodingError) {
        let command = try Machine.decode(command)
        guard let local else { return reply(.failure(.notLeader(leader: leader))) }
        local.propose(command, by: eventLoop.now + time) { outcome in
            reply(
                outcome.map {
                    RemoteAnswer(bytes: $0.encodedBytes, applied: local.machine.applied.index)
                }
            )
        }
    }

    /// Replies with the read index, after a quorum has confirmed that the local replica still
    /// leads.
    package func answerReadIndex(
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    ) {
        guard let local else { return reply(.failure(.notLeader(leader: leader))) }
        local.readIndex(reply)
    }
}
