import CaseClient
import ClusterPrimitives
import Foundation

/// Instants as people and programs read them: UTC, ISO 8601.
enum Times {
    /// `2025-01-31T12:00:00.000Z`; empty for "not set".
    static func text(_ milliseconds: Int64) -> String {
        milliseconds == 0 ? "" : Timestamp(millisecondsSince1970: milliseconds).description
    }

    /// The same in JSON, null for "not set".
    static func json(_ milliseconds: Int64) -> JSONValue { .optional(text(milliseconds)) }

    /// Reads an instant (`2025-01-31T12:00Z` and finer, always with its zone), or a span (`2h`): from
    /// now on, or up to now.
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
                continue  // Another spelling.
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

    /// An option's time or span from now, in milliseconds since 1970; 0 if the option is absent.
    static func future(_ text: String?) throws(Failure) -> Int64 {
        guard let text else { return 0 }
        return try instant(text, now: now)
    }

    /// A length of time in whole units, as people say it: `12 s`, `3 min`, `5 h`, `2 d`.
    static func length(_ milliseconds: UInt64) -> String {
        let minutes = milliseconds / 60_000
        switch minutes {
        case 0: return "\(milliseconds / 1_000) s"
        case 1..<120: return "\(minutes) min"
        case 120..<2_880: return "\(minutes / 60) h"
        default: return "\(minutes / 1_440) d"
        }
    }

    /// How far away an instant is: `in 3 h`, `5 min late`; empty for "not set".
    static func distance(to milliseconds: Int64) -> String {
        guard milliseconds != 0 else { return "" }
        let left = milliseconds - now.rawValue
        return left < 0 ? "\(length(left.magnitude)) late" : "in \(length(left.magnitude))"
    }

    /// The wall clock.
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
