import FoundationEssentials
import Glibc
import Primitives

/// Formats and parses times. People read and write local times; JSON has ISO 8601 in UTC.
enum Times {
    /// Formats a time in the local zone, like `2025-01-31 13:00:00`. Returns an empty string for 0,
    /// which means "not set".
    static func text(_ milliseconds: Int64) -> String {
        var (seconds, parts) = (time_t(milliseconds / 1_000), tm())
        guard milliseconds != 0, localtime_r(&seconds, &parts) != nil else { return "" }
        var bytes = [UInt8](repeating: 0, count: 32)
        let count = strftime(&bytes, bytes.count, "%F %T", &parts)
        return String(decoding: bytes[..<count], as: UTF8.self)
    }

    /// Formats a time like `2025-01-31T12:00:00.000Z`, for programs. Returns an empty string for 0.
    static func utc(_ milliseconds: Int64) -> String {
        milliseconds == 0 ? "" : Timestamp(millisecondsSince1970: milliseconds).description
    }

    static func json(_ milliseconds: Int64) -> JSONValue {
        milliseconds == 0 ? .null : .time(milliseconds)
    }

    /// Parses a date, a date with a time, or a duration such as `2h`. A date alone means its first
    /// moment, and a time without a zone is local. A duration is added to `now`, or subtracted if
    /// `isPast` is true.
    static func instant(
        _ text: String,
        now: Timestamp,
        isPast: Bool = false
    ) throws(Failure) -> Int64 {
        if let span = TimeSpan(text)?.milliseconds {
            return (now + TimeSpan(milliseconds: isPast ? -span : span)).rawValue
        }
        if let time = calendarTime(text) { return time }
        throw Failure(
            .badInput,
            "'\(text)' is not a time",
            hints: [
                "write 2030-01-31, '2030-01-31 14:00', 2030-01-31T13:00:00Z or a duration such as 2h"
            ]
        )
    }

    static func calendarTime(_ text: String) -> Int64? {
        let date = /([0-9]{4})-([0-9]{2})-([0-9]{2})/
        let clock = /[T ]([01][0-9]|2[0-3]):([0-5][0-9])(?::([0-5][0-9])(?:\.([0-9]+))?)?/
        let zone = /Z|([-+])([01][0-9]):?([0-5][0-9])?/
        guard let day = text.prefixMatch(of: date) else { return nil }
        let time = text[day.range.upperBound...].prefixMatch(of: clock)
        let rest = text[(time?.range ?? day.range).upperBound...]
        let offset = time == nil ? nil : rest.wholeMatch(of: zone)
        guard rest.isEmpty || offset != nil else { return nil }
        func number(_ digits: Substring?) -> Int32 { digits.flatMap { Int32($0) } ?? 0 }
        var parts = tm()
        (parts.tm_year, parts.tm_mon, parts.tm_mday) = (
            number(day.1) - 1_900, number(day.2) - 1, number(day.3)
        )
        (parts.tm_hour, parts.tm_min, parts.tm_sec) = (
            number(time?.1), number(time?.2), number(time?.3)
        )
        parts.tm_isdst = -1
        let seconds = offset == nil ? mktime(&parts) : timegm(&parts)
        // Both functions move a day that doesn't exist into another month.
        guard parts.tm_mon == number(day.2) - 1 else { return nil }
        let ahead = (number(offset?.2) * 60 + number(offset?.3)) * (offset?.1 == "-" ? -60 : 60)
        let milliseconds = number(((time?.4 ?? "") + "000").prefix(3))
        return (Int64(seconds) - Int64(ahead)) * 1_000 + Int64(milliseconds)
    }

    /// Parses an option that holds a timestamp or a duration from now. Returns milliseconds since
    /// 1970, or 0 if the option is absent.
    static func future(_ text: String?) throws(Failure) -> Int64 {
        guard let text else { return 0 }
        return try instant(text, now: now)
    }

    /// Formats a duration in whole units, such as `12 s`, `3 min`, `5 h` or `2 d`.
    static func length(_ milliseconds: UInt64) -> String {
        let minutes = milliseconds / 60_000
        switch minutes {
        case 0: return "\(milliseconds / 1_000) s"
        case 1..<120: return "\(minutes) min"
        case 120..<2_880: return "\(minutes / 60) h"
        default: return "\(minutes / 1_440) d"
        }
    }

    /// Formats a deadline relative to now, such as `in 3 h` or `5 min overdue`. Returns an empty
    /// string for 0, which means "not set".
    static func distance(to milliseconds: Int64) -> String {
        guard milliseconds != 0 else { return "" }
        let left = milliseconds - now.rawValue
        return left < 0 ? "\(length(left.magnitude)) overdue" : "in \(length(left.magnitude))"
    }

    /// The current wall-clock time.
    static var now: Timestamp {
        Timestamp(millisecondsSince1970: Int64(Date().timeIntervalSince1970 * 1_000))
    }

}
