import Primitives

/// A Raft message between two replicas of the same group.
package struct Message: Hashable, Sendable {
    /// The message type. The raw values are part of the wire format and must never change.
    package enum Kind: UInt8, Sendable, CaseIterable {
        /// Carries new log entries and the leader's commit index. `index` and `logTerm` identify
        /// the entry just before the new ones.
        case append = 1
        /// Acknowledges or rejects an append.
        case appendResponse = 2
        /// A leader's heartbeat.
        ///
        /// `commit` is the commit index, capped at the last entry that the receiver has. `context`
        /// identifies the pending reads for which the leader is confirming its leadership. `index`
        /// may carry the uncapped commit index, which tells a follower how stale its data is.
        /// `rejectHint` may carry the index after which a member still needs the log. The Raft core
        /// ignores both.
        case heartbeat = 3
        /// Acknowledges a heartbeat and echoes its `context`.
        case heartbeatResponse = 4
        /// Carries a snapshot in place of compacted entries.
        case snapshot = 5
        /// Asks whether the receiver would vote for the sender in `term`. It does not change the
        /// receiver's state.
        case preVote = 6
        /// Grants or rejects a pre-vote.
        case preVoteResponse = 7
        /// Requests a vote for the sender in `term`.
        case vote = 8
        /// Grants or rejects a vote.
        case voteResponse = 9
        /// Tells the target of a leadership transfer to start an election immediately.
        case timeoutNow = 10
        /// Forwards proposed payloads to the leader.
        case proposal = 11
        /// Asks the leader to transfer leadership. The message's `from` field names the new leader.
        case transferLeadership = 12
        /// Requests a read index from the leader.
        case readIndex = 13
        /// The leader's response to `readIndex`. The message's `index` is the read index, and its
        /// `context` identifies the read.
        case readIndexResponse = 14

        /// Whether this is a response, which only group members should send.
        var isResponse: Bool {
            switch self {
            case .appendResponse, .heartbeatResponse, .preVoteResponse, .voteResponse,
                .readIndexResponse:
                true
            default: false
            }
        }

        /// Whether only a leader sends this kind of message.
        var isFromLeader: Bool {
            self == .append || self == .heartbeat || self == .snapshot
        }

        /// Whether this kind of message is sent without a Raft term. This is true of client
        /// requests that a follower forwards to the leader.
        var isTermless: Bool { self == .proposal || self == .readIndex }
    }

    package var kind: Kind
    /// The sender. In a leadership transfer request, this is the transfer target instead.
    package var from: NodeID
    /// The recipient.
    package var to: NodeID
    /// The sender's term. A pre-vote carries the next term, and a message forwarded for a client
    /// carries zero.
    package var term: Term
    /// The term of the entry at `index`. In a heartbeat or a response to a candidate, the term of
    /// the entry at `commit`, or zero if the message does not carry it.
    package var logTerm: Term
    /// The index that precedes `entries`. In a response, the last acknowledged index or the
    /// rejected index.
    package var index: LogIndex
    /// The sender's commit index, or zero if the message does not carry it.
    package var commit: LogIndex
    /// The entries to append or propose.
    package var entries: [LogEntry]
    /// The payload of a `.snapshot` message.
    package var snapshot: Snapshot?
    /// Whether this response rejects the request.
    package var reject: Bool
    /// In an append rejection, the highest index at which the two logs may match.
    package var rejectHint: LogIndex
    /// Extra data that depends on the message kind: the sequence number of a batch of reads, the ID
    /// of one read, or the reason for an election.
    package var context: [UInt8]

    package init(
        _ kind: Kind,
        from: NodeID = .none,
        to: NodeID,
        term: Term = .zero,
        logTerm: Term = .zero,
        index: LogIndex = .zero,
        commit: LogIndex = .zero,
        entries: [LogEntry] = [],
        snapshot: Snapshot? = nil,
        reject: Bool = false,
        rejectHint: LogIndex = .zero,
        context: [UInt8] = []
    ) {
        self.kind = kind
        self.from = from
        self.to = to
        self.term = term
        self.logTerm = logTerm
        self.index = index
        self.commit = commit
        self.entries = entries
        self.snapshot = snapshot
        self.reject = reject
        self.rejectHint = rejectHint
        self.context = context
    }
}

extension Message {
    /// Whether the fields are consistent. A malformed message is dropped, because a bug in the
    /// sender must not crash the receiver.
    var isWellFormed: Bool {
        guard from != .none, kind.isTermless || term > .zero else { return false }
        guard [term, logTerm].allSatisfy({ $0.rawValue <= Self.numberMax }),
            [index, commit, rejectHint].allSatisfy({ $0.rawValue <= Self.numberMax })
        else { return false }
        switch kind {
        case .append:
            var before = SnapshotID(index: index, term: logTerm)
            for entry in entries {
                guard entry.index == before.index.next, entry.term >= before.term,
                    entry.term <= term
                else { return false }
                before = SnapshotID(index: entry.index, term: entry.term)
            }
            return true
        case .snapshot:
            guard let snapshot else { return true }
            return snapshot.configuration.isValid && snapshot.id.index.rawValue <= Self.numberMax
                && snapshot.id.term <= term
        case .proposal: return !entries.isEmpty
        default: return true
        }
    }

    /// The highest term or index accepted from a peer, so that arithmetic on them cannot overflow.
    /// No real log reaches it: that would take 146,000 years at a million entries per second.
    private static let numberMax = UInt64(1) << 62
}
