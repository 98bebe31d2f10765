import Translations

/// The unit of a metric. It decides how a value is rounded, for people and for spreadsheets.
package enum MetricUnit: Sendable {
    case count, seconds, percent
    /// A satisfaction rating from 1 to 5.
    case rating
    /// An average number of cases.
    case average

    /// Stands for a number that nothing has been measured for.
    package static let unmeasured = "–"

    /// Formats a value for people, such as `2 h 5 min` or `94%`.
    package func text(_ value: Double?, _ t: Language) -> String {
        guard let value else { return Self.unmeasured }
        switch self {
        case .count: return "\(Self.whole(value))"
        case .seconds: return Self.duration(seconds: Self.whole(value), t)
        case .percent:
            // Rounding must not turn "nearly all" into "all", or "a few" into "none".
            let isBetween = value > 0 && value < 100
            return t("\(Self.whole(isBetween ? min(99, max(1, value)) : value))%")
        case .rating:
            let tenths = Self.whole(value * 10)
            return t("\(tenths / 10).\(tenths % 10) of 5")
        case .average:
            let tenths = Self.whole(value * 10)
            return tenths % 10 == 0 ? "\(tenths / 10)" : t("\(tenths / 10).\(tenths % 10)")
        }
    }

    /// Rounds a value for programs: counts and seconds to whole numbers, the others to two decimals.
    package func rounded(_ value: Double) -> Double {
        self == .count || self == .seconds ? value.rounded() : (value * 100).rounded() / 100
    }

    /// Formats a value as a bare number with a decimal point. Empty if nothing was measured.
    package func plain(_ value: Double?) -> String {
        guard let value = value.map(rounded) else { return "" }
        return value == value.rounded() ? "\(Self.whole(value))" : "\(value)"
    }

    private static func whole(_ value: Double) -> Int64 { Int64(min(value, 1e18).rounded()) }

    /// Uses two units, because "1 h" would hide the difference between 61 and 119 minutes.
    private static func duration(seconds: Int64, _ t: Language) -> String {
        let (minutes, hours) = ((seconds + 30) / 60, (seconds + 1_800) / 3_600)
        if seconds < 60 { return t("\(seconds) s") }
        if minutes < 60 { return t("\(minutes) min") }
        if minutes < 1_440 {
            let rest = minutes % 60
            return rest == 0 ? t("\(minutes / 60) h") : t("\(minutes / 60) h \(rest) min")
        }
        return hours % 24 == 0 ? t("\(hours / 24) d") : t("\(hours / 24) d \(hours % 24) h")
    }
}
