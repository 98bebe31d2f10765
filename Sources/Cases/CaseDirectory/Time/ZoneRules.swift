import Primitives

/// A time zone's UTC offsets and transitions, parsed from a zone file that the caller has read.
///
/// The platform's time zone API is not used, because the time of an archive run must not depend on a
/// machine's libraries. That time is computed once from these rules and then replicated.
package struct ZoneRules: Hashable, Sendable {
    /// From `at` on, local time is `offset` ahead of UTC.
    package struct Change: Hashable, Sendable {
        /// Seconds since 1970-01-01 UTC.
        package var at: Int64
        /// Seconds east of UTC.
        package var offset: Int64
    }

    /// The valid range of UTC offsets in seconds (RFC 8536, 3.2).
    static let offsets: ClosedRange<Int64> = -89_999...93_599

    /// The UTC offset before the first transition.
    let initialOffset: Int64
    /// The transitions in strictly increasing order of time.
    let changes: [Change]
    /// The rule that applies after the last transition. Nil if the last offset is permanent.
    let rule: PosixZone?

    package static let utc = ZoneRules(initialOffset: 0, changes: [], rule: nil)

    init(initialOffset: Int64, changes: [Change], rule: PosixZone?) {
        assert(zip(changes, changes.dropFirst()).allSatisfy { $0.at < $1.at })
        assert(changes.allSatisfy { Self.offsets.contains($0.offset) })
        self.initialOffset = initialOffset
        self.changes = changes
        self.rule = rule
    }

    /// Creates rules from an explicit list of transitions. The last offset is permanent.
    /// - Returns: nil unless the transitions are in order and all offsets are within `offsets`.
    package init?(initialOffset: Int64, changes: [Change]) {
        guard zip(changes, changes.dropFirst()).allSatisfy({ $0.at < $1.at }),
            Self.offsets.contains(initialOffset),
            changes.allSatisfy({ Self.offsets.contains($0.offset) })
        else { return nil }
        self.init(initialOffset: initialOffset, changes: changes, rule: nil)
    }

    /// Returns the offset in seconds east of UTC at the given Unix time.
    package func offset(at seconds: Int64) -> Int64 {
        let position = firstChange(after: seconds)
        if position == changes.count, let rule {
            let year = CivilDay(localSeconds: seconds + rule.offset).year
            let past = rule.changes(around: year).last { $0.at <= seconds }
            return past?.offset ?? rule.offset
        }
        return position == 0 ? initialOffset : changes[position - 1].offset
    }

    /// Returns the first transition after the given Unix time, or nil if there is none.
    package func nextChange(after seconds: Int64) -> Change? {
        let position = firstChange(after: seconds)
        if position < changes.count { return changes[position] }
        guard let rule else { return nil }
        let year = CivilDay(localSeconds: seconds + rule.offset).year
        return rule.changes(around: year).first { $0.at > seconds }
            ?? rule.changes(around: year + 1).first { $0.at > seconds }
    }

    private func firstChange(after seconds: Int64) -> Int {
        var low = 0
        var high = changes.count
        while low < high {
            let middle = (low + high) / 2
            if changes[middle].at <= seconds { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// Returns the first instant at which local clocks show `localSeconds` or later.
    ///
    /// A skipped local time maps to the end of the gap. A repeated local time maps to its first
    /// occurrence.
    func firstInstant(atOrAfterLocal localSeconds: Int64) -> Int64 {
        // Start the search at an instant when the local time is before `localSeconds` for every
        // possible UTC offset.
        var start = localSeconds - Self.offsets.upperBound - 1
        var offset = offset(at: start)
        while true {
            let candidate = max(start, localSeconds - offset)
            guard let change = nextChange(after: start), change.at <= candidate else {
                return candidate
            }
            start = change.at
            offset = change.offset
        }
    }

    /// Returns the first instant at which the local time on `day` is `minute` minutes after
    /// midnight. If the clocks jump over that time, as when daylight saving starts, returns the
    /// instant of the jump. Nil if they jump over the whole day.
    func instant(of day: CivilDay, minute: Int) -> Timestamp? {
        let begin = firstInstant(atOrAfterLocal: day.localSeconds)
        guard begin + self.offset(at: begin) < day.next.localSeconds else { return nil }
        let found = firstInstant(atOrAfterLocal: day.localSeconds + Int64(minute) * 60)
        assert(found >= begin)
        return Timestamp(millisecondsSince1970: found * 1_000)
    }

    /// Returns the instants of a local day. They are none if the clocks jump over it.
    package func times(of day: CivilDay) -> Range<Timestamp> {
        func start(_ day: CivilDay) -> Timestamp {
            Timestamp(millisecondsSince1970: firstInstant(atOrAfterLocal: day.localSeconds) * 1_000)
        }
        return start(day)..<start(day.next)
    }

    /// Returns the local day at the given time.
    package func day(at time: Timestamp) -> CivilDay {
        let seconds = floorDivide(time.rawValue, 1_000)
        return CivilDay(localSeconds: seconds + offset(at: seconds))
    }
}
