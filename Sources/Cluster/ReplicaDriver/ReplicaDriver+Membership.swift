import Primitives
import RaftCore

/// Membership changes and leadership transfers.
extension ReplicaDriver {
    /// Proposes a membership change immediately. As with any proposal, the caller gets its result
    /// when the store applies the change. If the change enters a joint configuration, Raft exits
    /// that configuration automatically.
    package mutating func propose(_ change: ConfigurationChange, ticket: Ticket) {
        guard !isStopped else { return ports.failed(ticket, .stopping) }
        let inFlight = proposalsInFlight
        guard inFlight < limits.proposalsMax else {
            let failure = ReplicaFailure.overloaded(inFlight: inFlight, limit: limits.proposalsMax)
            return ports.failed(ticket, failure)
        }
        proposeGathered()  // Keep earlier proposals ahead of the change.
        if let refusal = raft.step(.proposeConfigurationChange(change)) {
            return ports.failed(ticket, failure(for: refusal))
        }
        let now = raft.brief
        pending.append(Pending(index: now.lastIndex, term: now.term, ticket: ticket))
    }

    /// Starts transferring leadership to `node`.
    /// - Returns: Nil if the transfer has started. Watch for a leader change to see whether it
    ///   succeeds.
    package mutating func transferLeadership(to node: NodeID) -> ReplicaFailure? {
        guard !isStopped else { return .stopping }
        guard leads else {
            return .notLeader(leader: leadership.leader)
        }
        switch beginTransfer(to: node) {
        case nil: return nil
        case .foreignPeer: return .unfitChange("node \(node) has no vote in \(group)")
        case let refusal?: return failure(for: refusal)
        }
    }

    /// Starts transferring leadership to a recently active voter. Does nothing unless this replica
    /// is the leader.
    ///
    /// Prefers voters that have caught up, then those with the most entries. The choice rotates, so
    /// that different groups pick different nodes and a retry picks a new target.
    /// - Returns: False if no voter is marked as active. Retry on the next tick: the leader clears
    ///   these marks at each quorum check, and responses soon set them again.
    @discardableResult
    package mutating func handOver() -> Bool {
        let status = raft.status
        guard status.role == .leader, status.transferee == .none else { return true }
        let active = status.progress.filter {
            $0.id != id && !$0.progress.isLearner && $0.progress.recentActive
        }
        let ready = active.filter { status.isCaughtUp($0.id) == true }
        let candidates =
            ready.isEmpty ? active.sorted { $0.progress.match > $1.progress.match } : ready
        guard !candidates.isEmpty else { return false }
        let turn = ready.isEmpty ? handOvers : UInt64(group.rawValue) &+ handOvers
        handOvers &+= 1
        beginTransfer(to: candidates[Int(turn % UInt64(candidates.count))].id)
        return true
    }

    /// Returns leadership to the preferred leader once it has been healthy long enough. See
    /// `PreferredLeader`.
    mutating func giveBackIfFit() {
        let peerStatus = statusOfPreferred()
        guard leaderPreference.tick(peerStatus), let preferredLeader else { return }
        leaderReturns += 1
        beginTransfer(to: preferredLeader)
    }

    /// Returns whether the preferred leader already leads or is healthy enough to lead. Nil if this
    /// replica could not hand leadership to it anyway, for example because a third node leads.
    private mutating func statusOfPreferred() -> PreferredLeader.PeerStatus? {
        guard let node = preferredLeader, node != id, !isStopped else { return nil }
        guard leads else { return raft.brief.lead == node ? .leads : nil }
        guard !isHandingOver else { return nil }
        let status = raft.status
        defer { committedBefore = (committedBefore.1, status.commit) }
        // The member must have every entry that was committed two ticks ago. Otherwise its disk or
        // network is slow, and it would be a poor leader.
        guard !status.configuration.isJoint,
            let member = status.progress.first(where: { $0.id == node })?.progress,
            !member.isLearner, member.state == .replicate, member.match > .zero,
            member.match >= committedBefore.0
        else { return .unfit }
        return member.recentActive ? .fit : .silent
    }

    /// Starts a leadership transfer. Batched proposals are submitted first, because the core
    /// refuses them during a transfer.
    @discardableResult
    private mutating func beginTransfer(to node: NodeID) -> Refusal? {
        proposeGathered()
        return raft.step(.transferLeadership(to: node))
    }

    /// Removes the first log entry once the membership has changed. This forces new replicas to
    /// start from a snapshot.
    ///
    /// A new member cannot replay the log from the start, because it does not know the initial
    /// membership to which the logged changes apply. Until the first change, all members know that
    /// membership and need no snapshot.
    mutating func forgetFirstEntry() {
        guard raft.storage.base.index == .zero, applied >= LogIndex(1) else { return }
        raft.storage.compact(through: LogIndex(1))
    }
}

extension RaftStatus {
    /// The number of entries by which a member may lag and still count as caught up. About this
    /// many entries are written during one round trip.
    package static let caughtUpEntriesMax: UInt64 = 1_000

    /// Whether a member, usually a learner, has nearly all committed entries, so that it would not
    /// delay commits as a voter. Nil if the node is not a member or this replica is not the leader.
    package func isCaughtUp(_ node: NodeID) -> Bool? {
        guard let member = progress.first(where: { $0.id == node }) else { return nil }
        let isLogEnough = member.progress.state != .snapshot
        return isLogEnough
            && member.progress.match.rawValue + Self.caughtUpEntriesMax >= commit.rawValue
            && member.progress.match > .zero
    }
}

extension MemoryLog {
    /// Returns the log to start a replica with. If the membership has ever changed, the first entry
    /// is removed, which forces new replicas to start from a snapshot. See
    /// `ReplicaDriver.forgetFirstEntry`.
    package func asRecovered(applied: LogIndex, hasChanged: Bool) -> MemoryLog {
        guard hasChanged, base.index == .zero, applied >= LogIndex(1) else { return self }
        var log = self
        log.compact(through: LogIndex(1))
        return log
    }
}
