import Primitives

/// The schedule of the nightly job that archives closed cases.
package enum ArchiveSchedule: Hashable, Sendable, CustomStringConvertible {
    /// Once a day at a local time, in minutes after midnight (0...1439), in the cluster's zone.
    case daily(minute: Int)
    /// At a fixed interval, counted from 1970 so that all nodes agree. Meant for tests and demos.
    case every(seconds: Int64)

    /// The longest period of `every`: a week.
    static let everySecondsMax: Int64 = 7 * 86_400

    /// Reads `02:00` or `every 5s`; nil for anything else.
    package init?(_ text: String) {
        let bytes = Array(text.utf8)
        if bytes.count == 5, bytes[2] == UInt8(ascii: ":") {
            let digits = [bytes[0], bytes[1], bytes[3], bytes[4]].map { Int($0) - 48 }
            guard digits.allSatisfy({ (0...9).contains($0) }) else { return nil }
            let hour = digits[0] * 10 + digits[1]
            let minute = digits[2] * 10 + digits[3]
            guard hour < 24, minute < 60 else { return nil }
            self = .daily(minute: hour * 60 + minute)
            return
        }
        guard text.utf8.starts(with: "every ".utf8), let span = TimeSpan(String(text.dropFirst(6))),
            span.milliseconds % 1_000 == 0,
            (1...Self.everySecondsMax).contains(span.milliseconds / 1_000)
        else { return nil }
        self = .every(seconds: span.milliseconds / 1_000)
    }

    /// The schedule in the format that `init` parses.
    package var description: String {
        switch self {
        case .daily(let minute):
            let hour = minute / 60
            let rest = minute % 60
            return "\(hour < 10 ? "0" : "")\(hour):\(rest < 10 ? "0" : "")\(rest)"
        case .every(let seconds):
            return "every \(TimeSpan.seconds(seconds))"
        }
    }
}
