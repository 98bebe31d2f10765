import CaseAPI
import Translations

/// The new cases in each hour of the week, on average over a report's period.
///
/// Sums would mislead: 30 days have five of two weekdays, and four of the others.
package struct BusiestHours: Sendable {
    /// Seven days from Monday on, each with 24 hours. Nil for a day that the period lacks.
    package let averages: [[Double?]]

    package init(_ report: CaseReport) {
        var occurrences = [Double](repeating: 0, count: 7)
        if let days = report.days, report.busiestHours.count == 7 * 24 {
            for back in 0..<days.length { occurrences[(days.upperBound - back).weekday] += 1 }
        }
        averages = occurrences.enumerated().map { day, count in
            (0..<24).map { count == 0 ? nil : Double(report.busiestHours[day * 24 + $0]) / count }
        }
    }

    /// The earliest of the hours with the most cases. Nil if no case was created.
    package var peak: (weekday: Int, hour: Int, average: Double)? {
        let all = averages.joined().map { $0 ?? 0 }
        guard let most = all.max(), most > 0, let index = all.firstIndex(of: most) else {
            return nil
        }
        return (index / 24, index % 24, most)
    }

    package func sentence(_ t: Language) -> String? {
        peak.map {
            t("The team is busiest on \(t.weekday($0.weekday)), \(Self.span(ofHour: $0.hour)).")
        }
    }

    /// Formats an hour of the day like `09:00`.
    package static func clock(_ hour: Int) -> String { "\(hour < 10 ? "0" : "")\(hour):00" }

    package static func span(ofHour hour: Int) -> String { "\(clock(hour))–\(clock(hour + 1))" }
}

extension Language {
    /// Names a day of the week. 0 is Monday.
    package func weekday(_ number: Int) -> String {
        switch number {
        case 0: self("Monday")
        case 1: self("Tuesday")
        case 2: self("Wednesday")
        case 3: self("Thursday")
        case 4: self("Friday")
        case 5: self("Saturday")
        default: self("Sunday")
        }
    }
}
