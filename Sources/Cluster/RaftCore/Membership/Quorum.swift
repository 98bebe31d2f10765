import Primitives

/// The result of an election, given the votes received so far.
package enum VoteResult: Sendable {
    /// The missing votes can still decide the election either way.
    case pending
    /// A majority is impossible, even with the missing votes.
    case lost
    /// A majority granted the vote.
    case won
}

/// A set of voters that decides by majority.
///
/// An empty set treats every index as committed and every election as won. A `JointQuorum` relies
/// on this: if one of its two sets is empty, the other set decides alone.
package struct MajorityQuorum: Hashable, Sendable {
    /// The voter IDs, sorted and unique. This is not a Set, because the iteration order must be
    /// deterministic.
    package private(set) var voters: [NodeID]

    /// Creates a quorum from voter IDs in any order. Duplicates are ignored.
    package init(_ ids: some Sequence<NodeID> = []) {
        voters = []
        for id in ids { insert(id) }
    }

    /// How many voters make a majority.
    package var majority: Int { voters.count / 2 + 1 }

    /// Whether `id` is a voter in this quorum.
    package func contains(_ id: NodeID) -> Bool { voters.contains(id) }

    /// Makes `id` a voter.
    mutating func insert(_ id: NodeID) { voters.insertSorted(id) }

    /// Removes `id` from the voters.
    mutating func remove(_ id: NodeID) { voters.removeAll { $0 == id } }

    /// Returns the highest index that a majority has acknowledged.
    ///
    /// The indexes are sorted on every call, because a cached sorted list could become stale and
    /// commit too much.
    /// - Parameter acknowledged: Returns a voter's last durable index, or nil if it is unknown.
    /// - Returns: Zero if no majority has acknowledged any entry.
    package func committedIndex(_ acknowledged: (NodeID) -> LogIndex?) -> LogIndex {
        guard !voters.isEmpty else { return .unbounded }
        let ascending = voters.map { acknowledged($0) ?? .zero }.sorted()
        assert(majority <= ascending.count, "a majority is never more than all")
        #if CASECLUSTER_FAULTS
        if DeliberateFault.commitsOneVoterShort.isOn, ascending.count > 1 {
            return ascending[ascending.count - majority + 1]
        }
        #endif
        return ascending[ascending.count - majority]
    }

    /// Tallies an election. `vote` returns whether a voter granted its vote, or nil if the voter
    /// has not responded.
    package func voteResult(_ vote: (NodeID) -> Bool?) -> VoteResult {
        guard !voters.isEmpty else { return .won }
        var granted = 0
        var missing = 0
        for voter in voters {
            switch vote(voter) {
            case true?: granted += 1
            case false?: break
            case nil: missing += 1
            }
        }
        if granted >= majority { return .won }
        return granted + missing >= majority ? .pending : .lost
    }
}

/// A quorum for Raft's joint consensus. During a membership change, it requires a majority of both
/// the new (incoming) and the old (outgoing) voters. At other times only the incoming voters count.
package struct JointQuorum: Hashable, Sendable {
    /// The voters after the change.
    package internal(set) var incoming: MajorityQuorum
    /// The voters before the change. Empty unless a joint change is in progress.
    package internal(set) var outgoing: MajorityQuorum

    package init(incoming: MajorityQuorum, outgoing: MajorityQuorum = MajorityQuorum()) {
        self.incoming = incoming
        self.outgoing = outgoing
    }

    /// The union of the incoming and outgoing voters, sorted by ID.
    package var voters: [NodeID] {
        MajorityQuorum(incoming.voters + outgoing.voters).voters
    }

    /// Whether `id` is an incoming or outgoing voter.
    package func contains(_ id: NodeID) -> Bool {
        incoming.contains(id) || outgoing.contains(id)
    }

    /// The highest index acknowledged by both a majority of the incoming voters and a majority of
    /// the outgoing voters.
    package func committedIndex(_ acknowledged: (NodeID) -> LogIndex?) -> LogIndex {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.countsOneHalfOfJoint.isOn {
            return incoming.committedIndex(acknowledged)
        }
        #endif
        return min(incoming.committedIndex(acknowledged), outgoing.committedIndex(acknowledged))
    }

    /// Tallies an election. The candidate must win in both voter sets, and loses if it loses in
    /// either.
    package func voteResult(_ vote: (NodeID) -> Bool?) -> VoteResult {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.countsOneHalfOfJoint.isOn { return incoming.voteResult(vote) }
        #endif
        return switch (incoming.voteResult(vote), outgoing.voteResult(vote)) {
        case (.won, .won): .won
        case (.lost, _), (_, .lost): .lost
        default: .pending
        }
    }
}

extension LogIndex {
    /// A value above every real index. An empty set of voters reports it as its commit index, so
    /// that the set never holds back a commit.
    static let unbounded = LogIndex(UInt64.max)
}

extension [NodeID] {
    /// Inserts `id` into a sorted list, unless it is already present.
    mutating func insertSorted(_ id: NodeID) {
        let slot = firstIndex { $0 >= id } ?? endIndex
        if slot < endIndex, self[slot] == id { return }
        insert(id, at: slot)
    }
}
