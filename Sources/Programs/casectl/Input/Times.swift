import Foundation
import Primitives

/// Formats and parses timestamps. The output is ISO 8601 in UTC.
enum Times {
    /// Formats a timestamp like `2025-01-31T12:00:00.000Z`. Returns an empty string for 0, which
    /// means "not set".
    static func text(_ milliseconds: Int64) -> String {
        milliseconds == 0 ? "" : Timestamp(millisecondsSince1970: milliseconds).description
    }

    /// Formats a timestamp as a JSON string. Returns null for 0, which means "not set".
    static func json(_ milliseconds: Int64) -> JSONValue { .optional(text(milliseconds)) }

    /// Parses a timestamp with a time zone (`2025-01-31T12:00Z` or more precise), or a duration
    /// such as `2h`. A duration is added to `now`, or subtracted if `isPast` is true.
    static func instant(
        _ text: String,
        now: Timestamp,
        isPast: Bool = false
    ) throws(Failure) -> Int64 {
        if let span = TimeSpan(text)?.milliseconds {
            return (now + TimeSpan(milliseconds: isPast ? -span : span)).rawValue
        }
        for style in styles {
            do {
                let date = try style.parse(text)
                return Int64((date.timeIntervalSince1970 * 1_000).rounded())
            } catch {
                continue  // Try the next format.
            }
        }
        throw Failure(
            .badInput,
            """
            '\(text)' is not a time: write 2025-01-31T12:00:00Z, with the zone, or a duration such \
            as 2h
            """
        )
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

    /// Formats a deadline relative to now, such as `in 3 h` or `5 min late`. Returns an empty
    /// string for 0, which means "not set".
    static func distance(to milliseconds: Int64) -> String {
        guard milliseconds != 0 else { return "" }
        let left = milliseconds - now.rawValue
        return left < 0 ? "\(length(left.magnitude)) late" : "in \(length(left.magnitude))"
    }

    /// The current wall-clock time.
    static var now: Timestamp {
        Timestamp(millisecondsSince1970: Int64(Date().timeIntervalSince1970 * 1_000))
    }

    private static var styles: [Date.ISO8601FormatStyle] {
        [
            Date.ISO8601FormatStyle(),
            Date.ISO8601FormatStyle(includingFractionalSeconds: true),
        ]
    }
}
