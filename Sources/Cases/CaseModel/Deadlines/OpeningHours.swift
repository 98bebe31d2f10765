import Primitives

extension OpeningHours {
    /// The maximum number of days and UTC offset changes to scan in one calculation, about eight
    /// years.
    private static let stepsMax = 3_000

    private static let day = TimeSpan.days(1).milliseconds

    package var brokenInvariant: String? {
        guard week.isEmpty || week.count == 7 else { return "a week has seven days" }
        let fit = week.allSatisfy { $0.openings.allSatisfy { $0.from < $0.to && $0.to <= 1_440 } }
        return fit ? nil : "an opening is no stretch of a day"
    }

    /// Adds `span` to `start`, counting only business hours. Returns `.distantFuture` if the result
    /// is years away.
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

    /// Returns the latest start from which `span` has passed by `end`, counting only business hours.
    /// It is the inverse of `adding`. Returns `.zero` if that is years ago.
    package func latestStart(of span: TimeSpan, endingBy end: Timestamp) -> Timestamp {
        guard !week.isEmpty else { return end - span }
        var back = max(span.milliseconds, Self.day)
        while back < Int64(Self.stepsMax) * Self.day {
            let early = end - TimeSpan(milliseconds: back)
            let spare = time(from: early, to: end).milliseconds - span.milliseconds
            if spare >= 0 {
                // All starts in the closed hours before an opening end at the same time.
                let start = adding(TimeSpan(milliseconds: spare), to: early)
                return nextOpening(from: start) ?? start
            }
            back *= 2
        }
        return .zero
    }

    /// Returns the first instant from `start` on at which the help desk is open. Nil if that is
    /// years away.
    package func nextOpening(from start: Timestamp) -> Timestamp? {
        guard !week.isEmpty else { return start }
        var steps = Self.stepsMax
        return next(after: start.rawValue, &steps).map { Timestamp(rawValue: $0.lowerBound) }
    }

    /// Returns `start` plus `span`, skipping closed times. Each 24 hours of `span` advances one
    /// working day. The remainder elapses only during business hours. The result is always within
    /// business hours.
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
        // Convert the local time `end` to UTC. Use the UTC offset on the end date, which may differ
        // from the offset at `start`.
        let instant = end - ahead(at: end - ahead(at: start.rawValue))
        let rest = TimeSpan(milliseconds: span.milliseconds % Self.day)
        return adding(rest, to: Timestamp(rawValue: instant))
    }

    /// Returns the UTC offset at `time`, in milliseconds.
    private func ahead(at time: Int64) -> Int64 {
        let later = offsets.firstIndex { $0.from.rawValue > time } ?? offsets.count
        return offsets.isEmpty ? 0 : offsets[max(0, later - 1)].ahead.milliseconds
    }

    private static func dayNumber(of local: Int64) -> Int64 {
        local / day - (local % day < 0 ? 1 : 0)
    }

    /// Returns the opening intervals of a day, given as days since 1970.
    private func openings(on number: Int64) -> [Opening] {
        // Day 0 (1970-01-01) was a Thursday.
        holidays.contains(number) ? [] : week[Int(((number + 3) % 7 + 7) % 7)].openings
    }

    /// Returns the time between two instants, counting only business hours.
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

    /// Returns the next period in which the help desk is open. The period is cut short if the UTC
    /// offset changes during it. `steps` limits the search; returns nil when it reaches zero.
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
