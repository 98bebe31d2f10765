import Primitives

/// One sample of a peer's clock. This type never reads a clock itself: the caller supplies all
/// times.
package struct ClockReading: Hashable, Sendable {
    /// The node whose clock was sampled.
    package var node: NodeID
    /// How far the peer's clock is ahead of the local clock, estimated at the midpoint of the round
    /// trip.
    package var offset: TimeSpan
    /// The maximum error of `offset`, which is half the round-trip time.
    package var uncertaintyMilliseconds: Int64
    /// The local monotonic time at which the response arrived, in milliseconds.
    package var takenAt: Int64
    /// The local wall-clock time at `takenAt`.
    package var wall: Timestamp
    /// The first sample taken after the peer's clock last jumped, or after sampling began.
    /// `ClockSkewCheck` carries this field and `watchedSince` over from one reading to the next.
    private var steadyFrom: Course
    /// The local monotonic time, in milliseconds, since which the peer's clock has been sampled
    /// without a gap.
    private var watchedSince: Int64

    /// Offsets are clamped to this value, so that arithmetic cannot overflow whatever time a peer
    /// reports.
    static let offsetMaxMilliseconds: Int64 = 1 << 52

    /// The time that a clock showed at a given local monotonic time.
    private struct Course: Hashable {
        var shown: Timestamp
        var at: Int64
        var uncertaintyMilliseconds: Int64
    }

    /// Creates a reading from one request and response. `peerWall` is the time that the peer
    /// reported, and `wall` is the local time when the response arrived. `sentAt` and `receivedAt`
    /// are local monotonic times in milliseconds.
    package init(
        node: NodeID,
        peerWall: Timestamp,
        wall: Timestamp,
        sentAt: Int64,
        receivedAt: Int64
    ) {
        let roundTrip = max(0, receivedAt - sentAt)
        let limit = Self.offsetMaxMilliseconds
        self.node = node
        uncertaintyMilliseconds = (roundTrip + 1) / 2
        let difference = min(limit, max(-limit, (peerWall - wall).milliseconds))
        offset = TimeSpan(milliseconds: difference + uncertaintyMilliseconds)
        takenAt = receivedAt
        self.wall = wall
        steadyFrom = Course(
            shown: wall + offset,
            at: receivedAt,
            uncertaintyMilliseconds: uncertaintyMilliseconds
        )
        watchedSince = receivedAt
    }

    /// Creates a reading of the local clock.
    fileprivate init(own wall: Timestamp, at monotonic: Int64) {
        self.init(
            node: NodeID(0),
            peerWall: wall,
            wall: wall,
            sentAt: monotonic,
            receivedAt: monotonic
        )
    }

    /// Returns how many milliseconds the peer's clock is ahead at the given local wall and
    /// monotonic times. It corrects for any jump or drift of the local wall clock since the
    /// reading, and assumes that the peer's clock ran steadily.
    func offset(wall: Timestamp, monotonic: Int64) -> Int64 {
        let gained = (wall - self.wall).milliseconds - (monotonic - takenAt)
        return offset.milliseconds - gained
    }

    /// Copies `watchedSince` from an earlier reading of the same clock. Also copies `steadyFrom`,
    /// unless the clock has jumped.
    fileprivate mutating func follow(_ earlier: ClockReading) {
        watchedSince = earlier.watchedSince
        if goesOn(from: earlier) { steadyFrom = earlier.steadyFrom }
    }

    /// Whether the sampled clock has kept pace with the local monotonic clock, within tolerance.
    /// The comparison covers the whole period since `earlier.steadyFrom`. Between just two
    /// consecutive readings, even a stopped clock could stay within tolerance.
    fileprivate func goesOn(from earlier: ClockReading) -> Bool {
        let start = earlier.steadyFrom
        let gained = (wall + offset - start.shown).milliseconds - (takenAt - start.at)
        let uncertainty = uncertaintyMilliseconds + start.uncertaintyMilliseconds
        return abs(gained) - uncertainty <= TimeKeeper.jumpToleranceMilliseconds
    }

    /// How long the clock has run without a jump.
    fileprivate var steadyMilliseconds: Int64 { takenAt - steadyFrom.at }
    /// How long the clock has been sampled without a gap.
    fileprivate var watchedMilliseconds: Int64 { takenAt - watchedSince }
}

/// The result of comparing the local clock with the clocks of a group's voters.
package enum ClockSkewResult: Hashable, Sendable {
    /// There are too few recent readings to decide.
    case unknown
    /// A majority of the voters responded, but their clocks disagree. Without the unreachable
    /// voters, it is unclear which clock is wrong. The node continues from its last known time,
    /// using its monotonic clock.
    ///
    /// `clocks` holds the sampled clocks' offsets in ascending order. It omits clocks that jumped
    /// recently, because the jump may be a brief glitch. It is empty until every clock has been
    /// sampled for long enough.
    case unsettled(clocks: [TimeSpan])
    /// The local clock is close enough to the median of the voters' clocks. `median` is the offset
    /// to add to the local time to get the agreed time.
    case sound(median: TimeSpan)
    /// The local clock is too far from the voters' median, so this node should not lead. `median`
    /// is how far the other clocks are ahead.
    case off(median: TimeSpan)

    /// Picks the most conclusive clock verdict among several Raft groups. Returns the first `sound`
    /// or `off` verdict without evaluating the rest. Otherwise returns the first `unsettled`
    /// verdict, preferring one with non-empty `clocks`.
    package static func best(of verdicts: some Sequence<ClockSkewResult>) -> ClockSkewResult {
        var best = ClockSkewResult.unknown
        for verdict in verdicts {
            switch verdict {
            case .sound, .off: return verdict
            case .unsettled:
                if best == .unknown || best == .unsettled(clocks: []) { best = verdict }
            case .unknown: break
            }
        }
        return best
    }
}

/// Checks the local clock against the median of the voters' clocks.
///
/// While most clocks are correct, the median lies between two correct clocks. A single wrong clock,
/// local or remote, therefore cannot move it far.
package struct ClockSkewCheck: Sendable {
    /// The maximum difference between a leader's clock and the median of the voters' clocks. One
    /// second is ten times the error of a poor NTP sync, yet too small to matter for deadlines
    /// measured in days.
    package static let boundMilliseconds: Int64 = 1_000
    /// Clock readings older than this are ignored. A reading gets this old only if several probes
    /// in a row were lost.
    package static let ageMaxMilliseconds: Int64 = 10_000
    /// A clock reading whose uncertainty exceeds this limit is used only if there is no recent,
    /// more precise reading of the same node.
    package static let uncertaintyMaxMilliseconds: Int64 = 250
    /// If a clock keeps jumping for this long, it is ignored and only the other clocks are used.
    package static let jumpingMaxMilliseconds: Int64 = 6_000

    private var readings: [ClockReading] = []
    /// This node's own clock, as of the last reading.
    private var own: ClockReading?

    package init() {}

    /// Records a reading. For each node, the newest sufficiently precise reading is kept.
    package mutating func take(_ reading: ClockReading) {
        var reading = reading
        takeOwn(at: reading)
        let isUncertain = reading.uncertaintyMilliseconds > Self.uncertaintyMaxMilliseconds
        let hasBetter = readings.contains {
            $0.node == reading.node && isYoung($0, at: reading.takenAt)
                && $0.uncertaintyMilliseconds < reading.uncertaintyMilliseconds
        }
        guard !isUncertain || !hasBetter else { return }
        if let last = readings.first(where: { $0.node == reading.node }),
            isYoung(last, at: reading.takenAt)
        {
            reading.follow(last)
        }
        readings.removeAll { $0.node == reading.node }
        readings.append(reading)
    }

    private mutating func takeOwn(at reading: ClockReading) {
        var now = ClockReading(own: reading.wall, at: reading.takenAt)
        if let own { now.follow(own) }
        own = now
    }

    /// Returns the sorted offsets of the voters' steady clocks. A clock is steady if it has not
    /// jumped for `TimeKeeper.jumpConfirmMilliseconds`.
    ///
    /// While a clock still jumps, the result is empty, for at most `jumpingMaxMilliseconds`. After
    /// that, the jumping clock is left out. If all clocks jump, all are returned.
    private func steadyClocks(
        of voters: [NodeID],
        own id: NodeID,
        _ now: ClockReading
    ) -> [TimeSpan] {
        var (steady, jumping): ([ClockReading], [ClockReading]) = ([], [])
        for voter in voters {
            guard var found = voter == id ? own : readings.first(where: { $0.node == voter }),
                isYoung(found, at: now.takenAt)
            else { continue }
            if voter == id {
                var last = now
                last.follow(found)
                found = last
            }
            if found.steadyMilliseconds >= TimeKeeper.jumpConfirmMilliseconds {
                steady.append(found)
            } else if found.watchedMilliseconds >= Self.jumpingMaxMilliseconds {
                jumping.append(found)
            } else {
                return []
            }
        }
        return (steady.isEmpty ? jumping : steady)
            .map { $0.offset(wall: now.wall, monotonic: now.takenAt) }
            .sorted().map { TimeSpan(milliseconds: $0) }
    }

    private func isYoung(_ reading: ClockReading, at monotonic: Int64) -> Bool {
        monotonic - reading.takenAt <= Self.ageMaxMilliseconds
    }

    /// Compares the local clock with the median clock of `voters`. `wall` and `monotonic` (in
    /// milliseconds) are the current local times. The median includes the local clock if this node
    /// is a voter. A verdict needs readings from a majority.
    ///
    /// With an even number of clocks, the earlier of the two middle ones is used, so that nothing
    /// expires early. A clock is reported as off only if the measurement uncertainty cannot explain
    /// the difference, so a slow link does not look like a wrong clock.
    package func verdict(
        own: NodeID,
        voters: [NodeID],
        wall: Timestamp,
        monotonic: Int64
    ) -> ClockSkewResult {
        var clocks: [(offset: Int64, uncertainty: Int64)] = []
        for voter in voters {
            if voter == own {
                clocks.append((0, 0))
            } else if let reading = readings.first(where: { $0.node == voter }),
                isYoung(reading, at: monotonic)
            {
                let offset = reading.offset(wall: wall, monotonic: monotonic)
                clocks.append((offset, reading.uncertaintyMilliseconds))
            }
        }
        guard !voters.isEmpty, clocks.count > voters.count / 2 else { return .unknown }
        clocks.sort(by: <)
        let median = clocks[(clocks.count - 1) / 2]
        let agreeing = clocks.count { clock in
            let uncertainty = clock.uncertainty + median.uncertainty
            return abs(clock.offset - median.offset) - uncertainty <= Self.boundMilliseconds
        }
        guard agreeing > voters.count / 2 else {
            let now = ClockReading(own: wall, at: monotonic)
            return .unsettled(clocks: steadyClocks(of: voters, own: own, now))
        }
        let span = TimeSpan(milliseconds: median.offset)
        return abs(median.offset) - median.uncertainty > Self.boundMilliseconds
            ? .off(median: span) : .sound(median: span)
    }

    /// Chooses a clock when no majority agrees and no earlier time is known. `clocks` holds offsets
    /// from `wall` in ascending order. Returns nil if `clocks` is empty.
    ///
    /// `floor` is a timestamp from the log, so the real time should not be earlier. The result is
    /// the earliest clock that is not behind `floor`. If all clocks are behind, it is the latest
    /// clock. The comparison has a tolerance of `boundMilliseconds`, because correct clocks may
    /// differ by that much.
    package static func guess(
        among clocks: [TimeSpan],
        wall: Timestamp,
        floor: Timestamp
    ) -> TimeSpan? {
        let floor = floor + TimeSpan(milliseconds: -boundMilliseconds)
        return clocks.first { wall + $0 >= floor } ?? clocks.last
    }

    /// Returns the nodes whose clocks are certainly within `boundMilliseconds` of the median. These
    /// nodes may receive leadership. `median` is an offset from the local clock. The other
    /// arguments are the same as for `verdict`.
    package func agreeing(
        with median: TimeSpan,
        wall: Timestamp,
        monotonic: Int64
    ) -> Set<NodeID> {
        let right = readings.filter { reading in
            let offset = reading.offset(wall: wall, monotonic: monotonic) - median.milliseconds
            return isYoung(reading, at: monotonic)
                && abs(offset) + reading.uncertaintyMilliseconds <= Self.boundMilliseconds
        }
        return Set(right.map(\.node))
    }
}
