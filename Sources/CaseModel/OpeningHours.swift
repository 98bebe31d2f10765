import ClusterPrimitives

extension OpeningHours {
    /// Days, and changes of the clocks, that are looked at for one answer: some eight years.
    private static let stepsMax = 3_000

    private static let day = TimeSpan.days(1).milliseconds

    package var brokenInvariant: String? {
        guard week.isEmpty || week.count == 7 else { return "a week has seven days" }
        let fit = week.allSatisfy { $0.openings.allSatisfy { $0.from < $0.to && $0.to <= 1_440 } }
        return fit ? nil : "an opening is no stretch of a day"
    }

    /// When so much opening time will be over; the far end of time where that is years away.
    package func adding(_ span: TimeSpan, to start: Timestamp) -> Timestamp {
        guard !week.isEmpty else { return start + span }
        var left = span.milliseconds
        var steps = Self.stepsMax
        var time = start.rawValue
        while let opening = next(after: time, &steps) {
            let length = opening.upperBound - opening.lowerBound
            if left <= length { return Timestamp(rawValue: opening.lowerBound + left) }
            left -= length
            time = opening.upperBound
        }
        return .distantFuture
    }

    /// When so many of the span's whole days have gone by, of those on which people work, and then so much opening time as
    /// the rest. Never outside opening time.
    package func addingDays(of span: TimeSpan, to start: Timestamp) -> Timestamp {
        guard !week.isEmpty else { return start + span }
        let local = start.rawValue + ahead(at: start.rawValue)
        var number = Self.dayNumber(of: local)
        var left = span.milliseconds / Self.day
        var steps = Self.stepsMax
        while left > 0 {
            guard steps > 0 else { return .distantFuture }
            steps -= 1
            number += 1
            if !openings(on: number).isEmpty { left -= 1 }
        }
        let end = number * Self.day + local - Self.dayNumber(of: local) * Self.day
        // As the clocks go then.
        let instant = end - ahead(at: end - ahead(at: start.rawValue))
        let rest = TimeSpan(milliseconds: span.milliseconds % Self.day)
        return adding(rest, to: Timestamp(rawValue: instant))
    }

    /// How far local clocks are ahead of UTC, in milliseconds.
    private func ahead(at time: Int64) -> Int64 {
        let later = offsets.firstIndex { $0.from.rawValue > time } ?? offsets.count
        return offsets.isEmpty ? 0 : offsets[max(0, later - 1)].ahead.milliseconds
    }

    private static func dayNumber(of local: Int64) -> Int64 {
        local / day - (local % day < 0 ? 1 : 0)
    }

    /// Of a day since 1970.
    private func openings(on number: Int64) -> [Opening] {
        // Day 0 was a Thursday.
        holidays.contains(number) ? [] : week[Int(((number + 3) % 7 + 7) % 7)].openings
    }

    /// The opening time between two instants.
    package func time(from start: Timestamp, to end: Timestamp) -> TimeSpan {
        guard !week.isEmpty else { return end - start }
        var sum: Int64 = 0
        var steps = Self.stepsMax
        var time = start.rawValue
        while let opening = next(after: time, &steps), opening.lowerBound < end.rawValue {
            sum += min(opening.upperBound, end.rawValue) - opening.lowerBound
            time = opening.upperBound
        }
        return TimeSpan(milliseconds: sum)
    }

    /// The next stretch of opening, cut where the clocks change; nil after too many steps.
    private func next(after start: Int64, _ steps: inout Int) -> Range<Int64>? {
        var time = start
        while steps > 0 {
            steps -= 1
            let later = offsets.firstIndex { $0.from.rawValue > time } ?? offsets.count
            let ahead = ahead(at: time)
            let change = later < offsets.count ? offsets[later].from.rawValue : .max
            let local = time + ahead
            let number = Self.dayNumber(of: local)
            let midnight = number * Self.day - ahead
            let opening = openings(on: number).first { midnight + Int64($0.to) * 60_000 > time }
            let from = opening.map { max(time, midnight + Int64($0.from) * 60_000) }
            guard let opening, let from, from < change else {
                time = min(opening == nil ? midnight + Self.day : change, change)
                continue
            }
            return from..<min(midnight + Int64(opening.to) * 60_000, change)
        }
        return nil
    }
}
