import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import Synchronization

/// Says whether the local replica can serve a linearizable read.
package enum ReadGrant: Sendable {
    /// The local store is up to date and can serve the read.
    case here
    /// The local store did not catch up with the leader in time. Another replica must serve the
    /// read.
    case behind
    case refused(ReplicaFailure)

    package init(_ failure: ReplicaFailure?) { self = failure.map { .refused($0) } ?? .here }

    /// The reason why the local store can't serve the read, or nil if it can.
    package var failure: ReplicaFailure? {
        switch self {
        case .here: nil
        case .behind: .notLeader(leader: nil)
        case .refused(let failure): failure
        }
    }
}

/// Reads from a group, served by the local replica or by a replica on another node.
extension GroupRoute {
    /// Replies with nil once the local store can serve a linearizable read. Fails if this node has
    /// no replica.
    package func read(reply: @escaping @Sendable (ReplicaFailure?) -> Void) {
        grantRead { reply($0.failure) }
    }

    /// Decides where a linearizable read can be served: from the local store or by another replica.
    /// On the leader, `fromMemory` is tried first, on the event loop; see `MemoryRead`.
    package func grantRead(
        fromMemory: MemoryRead? = nil,
        _ reply: @escaping @Sendable (ReadGrant) -> Void
    ) {
        guard let local else { return reply(.refused(.notLeader(leader: leader))) }
        let deadline = eventLoop.now + .milliseconds(Self.readMilliseconds)
        local.read(fromMemory: fromMemory) { [self] failure in
            guard case .notLeader(let leader) = failure, leader != node else {
                return reply(ReadGrant(failure))
            }
            // A nil leader means that leadership changed while the read waited, and the new leader
            // is not known yet.
            guard leader != nil || deadline > eventLoop.now else {
                return reply(ReadGrant(failure))
            }
            gather(reply)
        }
    }

    /// Batches waiting reads into one read index request. A read never joins a request that was
    /// already sent, because that request's index could miss recent writes.
    private func gather(_ reply: @escaping @Sendable (ReadGrant) -> Void) {
        let (asks, isFull) = reads.withLock { reads -> (Bool, Bool) in
            guard reads.waiting.count < Self.readsMax else { return (false, true) }
            reads.waiting.append(reply)
            defer { reads.isAsking = true }
            return (!reads.isAsking, false)
        }
        if isFull {
            return reply(.refused(.overloaded(inFlight: Self.readsMax, limit: Self.readsMax)))
        }
        if asks { ask() }
    }

    private func ask() {
        let batch = reads.withLock { reads in
            defer { reads.waiting = [] }
            reads.isAsking = !reads.waiting.isEmpty
            return reads.waiting
        }
        guard !batch.isEmpty else { return }
        question(by: eventLoop.now + .milliseconds(Self.readMilliseconds)) { [self] grant in
            for reply in batch { reply(grant) }
            ask()
        }
    }

    /// Requests the read index from the leader. Retries until the deadline while no leader is
    /// available.
    private func question(
        by deadline: NIODeadline,
        _ reply: @escaping @Sendable (ReadGrant) -> Void
    ) {
        guard let local else { return reply(.refused(.notLeader(leader: nil))) }
        local.read { [self] failure in
            guard case .notLeader(let leader) = failure, leader != node else {
                return reply(ReadGrant(failure))
            }
            guard let leader else {
                guard deadline > eventLoop.now else { return reply(ReadGrant(failure)) }
                eventLoop.scheduleTask(in: .milliseconds(Self.parkMilliseconds)) { [self] in
                    question(by: deadline, reply)
                }
                return
            }
            let time = TimeAmount.milliseconds(Self.readMilliseconds)
            peers.readIndex(group: group, at: leader, within: time) { [self] result in
                switch result {
                case .success(let index): catchUp(to: index, reply)
                case .failure(.notLeader) where deadline > eventLoop.now:
                    eventLoop.scheduleTask(in: .milliseconds(Self.parkMilliseconds)) { [self] in
                        question(by: deadline, reply)
                    }
                case .failure(let failure): reply(.refused(failure))
                }
            }
        }
    }

    /// Sends the query to another replica because the local replica is missing or stale. Retries
    /// until the deadline. Prefers the leader, since a follower would have to contact the leader
    /// first.
    package func ask(
        _ question: [UInt8],
        by deadline: NIODeadline,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        let leader = local?.leadership.leader
        ask(question, at: leader == node ? nil : leader, by: deadline, reply: reply)
    }

    private func ask(
        _ question: [UInt8],
        at leader: NodeID?,
        by deadline: NIODeadline,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        let rest = deadline - eventLoop.now
        guard rest > .zero else { return reply(.failure(.notLeader(leader: self.leader))) }
        guard let node = leader ?? otherVoter() else {
            return askLater(question, by: deadline, reply: reply)
        }
        // Limit each attempt, so that a stalled node leaves time to try another node.
        let time = min(rest, .milliseconds(Self.askMilliseconds))
        peers.read(question, group: group, at: node, within: time) { [self] result in
            switch result {
            case .failure(.notLeader(let hint)):
                noteLeader(hint == node ? nil : hint)
                askLater(question, by: deadline, reply: reply)
            case .failure, .success: reply(result)
            }
        }
    }

    private func askLater(
        _ question: [UInt8],
        by deadline: NIODeadline,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        eventLoop.scheduleTask(in: .milliseconds(Self.parkMilliseconds)) { [self] in
            ask(question, at: nil, by: deadline, reply: reply)
        }
    }

    /// Waits until the local replica has applied `index`, for at most `catchUpTime`.
    package func catchUp(
        to index: LogIndex,
        _ reply: @escaping @Sendable (ReadGrant) -> Void
    ) {
        guard let local else { return reply(.refused(.notLeader(leader: nil))) }
        let once = Callback(reply)
        let timer = eventLoop.scheduleTask(in: catchUpTime) { once.take()?(.behind) }
        local.whenApplied(index) { failure in
            timer.cancel()
            switch failure {
            case nil: once.take()?(.here)
            case .stopping?: once.take()?(.refused(.stopping))
            // Too many reads are waiting, or the local replica was removed. Another replica can
            // serve the read.
            default: once.take()?(.behind)
            }
        }
    }

    /// How long a read waits for the local replica to catch up. The timeout is shorter for a shard,
    /// because another node can serve the read instead. The system group is always read locally.
    private var catchUpTime: TimeAmount {
        .milliseconds(group == .system ? Self.readMilliseconds : Self.catchUpMilliseconds)
    }
}
