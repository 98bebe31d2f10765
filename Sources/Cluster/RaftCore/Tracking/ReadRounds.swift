import BinaryCoding
import Primitives

/// Tracks a leader's pending linearizable reads. Before serving them, the leader confirms its
/// leadership with a numbered round of heartbeats.
///
/// A round covers only the reads that arrived before it was sent, because its responses do not
/// prove leadership at a later time. A quorum's response to one round also confirms all earlier
/// rounds, so a lost heartbeat only delays the reads.
struct ReadRounds: Sendable {
    /// The sequence number of a round of heartbeats. Numbering starts at 1 each time the replica
    /// becomes leader.
    struct Round: Comparable, Sendable {
        let number: UInt64

        /// The round number, encoded as a heartbeat's context.
        var context: [UInt8] {
            var writer = ByteWriter()
            writer.write(fixed: number)
            return writer.bytes
        }

        static func < (left: Round, right: Round) -> Bool { left.number < right.number }
    }

    struct Read: Sendable {
        var from: NodeID
        var context: [UInt8]
        /// The commit index when the read arrived.
        var index: LogIndex
    }

    /// Reads that arrived before the leader committed an entry in its term. Their read index is not
    /// known yet.
    private var postponed: [Read] = []
    /// Reads that wait for the next round of heartbeats, because they arrived after the latest
    /// round was sent.
    private var waiting: [Read] = []
    private var underWay: [(round: Round, reads: [Read])] = []
    private var newest = Round(number: 0)
    /// The newest heartbeat round that each member has acknowledged. The dictionary is never
    /// iterated, so its order does not affect determinism.
    private var answered: [NodeID: UInt64] = [:]

    /// The total number of pending reads.
    var count: Int {
        postponed.count + waiting.count + underWay.reduce(0) { $0 + $1.reads.count }
    }

    /// The newest round of leadership confirmation, whose number heartbeats must carry. Nil if no
    /// round is in flight.
    var latestRound: Round? { underWay.isEmpty ? nil : newest }

    mutating func postpone(_ read: Read) { postponed.append(read) }

    mutating func takePostponed() -> [Read] {
        defer { postponed = [] }
        return postponed
    }

    mutating func add(_ read: Read) { waiting.append(read) }

    /// Starts a new heartbeat round to confirm leadership for the waiting reads. Returns nil if no
    /// read is waiting.
    mutating func startRound() -> Round? {
        guard !waiting.isEmpty else { return nil }
        newest = Round(number: newest.number + 1)
        underWay.append((newest, waiting))
        waiting = []
        return newest
    }

    /// Records a heartbeat response and returns the reads that it confirms. The leader, `own`,
    /// counts as having acknowledged every round.
    mutating func answer(
        from peer: NodeID,
        context: [UInt8],
        quorum: JointQuorum,
        own: NodeID
    ) -> [Read] {
        guard let number = Self.number(in: context), number <= newest.number else { return [] }
        answered[peer] = max(answered[peer] ?? 0, number)
        let newest = self.newest.number
        let confirmed = quorum.committedIndex { voter in
            LogIndex(voter == own ? newest : answered[voter] ?? 0)
        }
        let done = underWay.prefix { $0.round.number <= confirmed.rawValue }
        underWay.removeFirst(done.count)
        return done.flatMap(\.reads)
    }

    private static func number(in context: [UInt8]) -> UInt64? {
        guard context.count == 8 else { return nil }
        return context.reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
}
