import Primitives

extension ArchiveSchedule {
    /// The number of days searched around a given time: that day, both neighbours, and one more in
    /// case the time zone skipped a day.
    private static let daysAround: Int64 = 4

    /// Returns the last scheduled run time in the interval (`after`, `through`], or nil if there is
    /// none.
    ///
    /// If several runs were missed, only the last one is needed. It archives all cases that the
    /// earlier runs would have archived.
    package func last(
        after: Timestamp,
        through: Timestamp,
        in zone: ZoneRules
    ) -> Timestamp? {
        guard after < through else { return nil }
        switch self {
        case .every(let seconds):
            let period = seconds * 1_000
            let found = floorDivide(through.rawValue, period) * period
            return found > after.rawValue ? Timestamp(rawValue: found) : nil
        case .daily(let minute):
            // Search backwards, starting with the day after `through`. That day's run time may
            // already have passed if clocks were set back across midnight.
            var day = zone.day(at: through).next
            for _ in 0..<Self.daysAround {
                if let found = zone.instant(of: day, minute: minute), found <= through {
                    return found > after ? found : nil
                }
                day = day.previous
            }
            return nil
        }
    }

    /// Returns the first scheduled run time after the given time.
    package func next(after: Timestamp, in zone: ZoneRules) -> Timestamp {
        switch self {
        case .every(let seconds):
            let period = seconds * 1_000
            return Timestamp(rawValue: (floorDivide(after.rawValue, period) + 1) * period)
        case .daily(let minute):
            var day = zone.day(at: after).previous
            while true {
                if let found = zone.instant(of: day, minute: minute), found > after { return found }
                day = day.next
            }
        }
    }
}
