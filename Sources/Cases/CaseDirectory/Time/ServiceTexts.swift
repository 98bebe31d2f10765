import CaseAPI
import CaseModel
import Primitives

// Parses and formats SLA targets and business hours.

extension ServiceLevel {
    /// Parses a target such as `urgent first_response 30m`. Returns nil if the text is invalid.
    package init?(_ text: String) {
        guard let target = SLATarget(text: text) else { return nil }
        self.init(target)
    }

    /// Returns nil if the target has no metric, or its time is invalid.
    package init?(_ target: SLATarget) {
        guard let metric = target.metric, let within = TimeSpan(target.within),
            SystemLimits.slaTargetBounds.contains(within)
        else { return nil }
        self.init(metric, target.priority, within: within)
    }

    /// The target in the format that `init` parses.
    package var text: String {
        SLATarget.with { ($0.metric, $0.priority, $0.within) = (metric, priority, "\(within)") }
            .text
    }
}

extension OpeningHours {
    /// The number of years for which the time zone's UTC offsets are precomputed.
    private static let years: Int64 = 20
    private static let weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]

    /// Parses business hours such as `mon-fri 08:00-12:00 13:00-17:00, sat 10:00-14:00`.
    /// - Parameters:
    ///   - text: the weekly hours, or empty for always open.
    ///   - holidays: the closed days, such as `2026-12-25`.
    ///   - zone: the time zone's name, for display.
    ///   - rules: the time zone's rules.
    ///   - now: the current time, which determines the range of precomputed UTC offsets.
    /// - Throws: a refusal that names the invalid part.
    package init(
        _ text: String,
        holidays: [String],
        zone: String,
        _ rules: ZoneRules,
        now: Timestamp
    ) throws(SystemRefusal) {
        var week = [[Opening]](repeating: [], count: 7)
        for part in text.split(separator: ",") {
            let words = part.split(separator: " ").map(String.init)
            guard let days = words.first.flatMap(Self.days), words.count > 1 else {
                throw Self.unreadable(part)
            }
            for word in words.dropFirst() {
                let minutes = word.split(separator: "-").map { Self.minute(String($0)) }
                guard minutes.count == 2, let from = minutes[0], let to = minutes[1] else {
                    throw Self.unreadable(part)
                }
                guard from < to else {
                    throw Self.wrong("'\(word)' ends before it begins; midnight is 24:00")
                }
                guard days.allSatisfy({ week[$0].last.map { $0.to < from } ?? true }) else {
                    throw Self.wrong("'\(word)' must begin after the day's earlier hours end")
                }
                for day in days { week[day].append(Opening(from: from, to: to)) }
            }
        }
        guard week.allSatisfy({ $0.count <= SystemLimits.openingsMax }) else {
            throw Self.wrong("a day has \(SystemLimits.openingsMax) stretches at most")
        }
        var closed: Set<Int64> = []
        for (position, holiday) in holidays.enumerated() {
            guard let day = CivilDay(holiday) else {
                throw .invalid(
                    field: "queue.holidays[\(position)]",
                    reason: "is no day, as 2026-12-25"
                )
            }
            closed.insert(day.number)
        }
        self.init(
            text: text,
            timeZone: zone,
            week: week.allSatisfy(\.isEmpty) ? [] : week.map { Day($0) },
            holidays: closed.sorted(),
            offsets: Self.offsets(rules, from: now)
        )
        complete()
    }

    /// Makes hours, holidays and offsets fit together, since each may be set on its own.
    mutating func complete() {
        if week.isEmpty, !holidays.isEmpty {
            week = Self.weekdays.map { _ in Day([Opening(from: 0, to: 1_440)]) }
        }
        if week.isEmpty {
            offsets = []
        } else if offsets.isEmpty {
            offsets = [Offset(from: .zero, ahead: .seconds(0))]
        }
    }

    /// The holidays in the format that `init` parses.
    package var holidayTexts: [String] {
        holidays.map { String((Timestamp.zero + .days($0)).description.prefix(10)) }
    }

    private static func unreadable(_ part: Substring) -> SystemRefusal {
        wrong("'\(part)' can't be read: write mon-fri 08:00-12:00 13:00-17:00, sat 10:00-14:00")
    }

    private static func wrong(_ reason: String) -> SystemRefusal {
        .invalid(field: "queue.business_hours", reason: reason)
    }

    /// Parses a weekday (`mon`) or a range of weekdays (`mon-fri`).
    private static func days(_ text: String) -> [Int]? {
        let ends = text.lowercased().split(separator: "-").map { name in
            weekdays.firstIndex { $0 == name }
        }
        guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2,
            first <= last
        else { return nil }
        return Array(first...last)
    }

    /// Parses a time such as `08:00`, up to `24:00`, into minutes after midnight.
    private static func minute(_ text: String) -> UInt16? {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[1].count == 2, let hour = UInt16(parts[0]), hour <= 24,
            let minute = UInt16(parts[1]), minute < 60, hour < 24 || minute == 0
        else { return nil }
        return hour * 60 + minute
    }

    static func offsets(_ rules: ZoneRules, from now: Timestamp) -> [Offset] {
        // Start one year in the past, because SLA deadlines may still be computed for
        // year-old cases.
        var seconds = now.rawValue / 1_000 - 366 * CivilDay.seconds
        let end = seconds + years * 366 * CivilDay.seconds
        var found = [Offset(from: .zero, ahead: .seconds(rules.offset(at: seconds)))]
        while let change = rules.nextChange(after: seconds), change.at < end {
            seconds = change.at
            found.append(
                Offset(
                    from: Timestamp(millisecondsSince1970: change.at * 1_000),
                    ahead: .seconds(change.offset)
                )
            )
        }
        return found
    }
}

extension CivilDay {
    /// Parses a date such as `2026-12-25`. Returns nil for other formats and for dates that don't
    /// exist.
    package init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.map(\.count) == [4, 2, 2], let year = Int64(parts[0]),
            let month = Int64(parts[1]), (1...12).contains(month), let day = Int64(parts[2])
        else { return nil }
        self.init(year: year, month: month, day: day)
        let next = CivilDay(year: month == 12 ? year + 1 : year, month: month % 12 + 1, day: 1)
        guard day >= 1, number < next.number else { return nil }
    }
}
