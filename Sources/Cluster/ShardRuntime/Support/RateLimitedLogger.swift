import Logging
import Synchronization

/// A rate-limited log for events that unauthenticated callers can trigger at will. It logs each
/// message at most once in ten seconds, with the number of occurrences.
package final class RateLimitedLogger: Sendable {
    /// The minimum interval between two log lines with the same text, in milliseconds.
    package static let milliseconds: Int64 = 10_000
    /// The maximum number of distinct messages tracked. The table is cleared when it is full.
    static let textsMax = 256

    private struct Entry {
        var saidAt: Int64
        var since: UInt64
    }

    private let logger: Logger
    private let entries = Mutex<[String: Entry]>([:])

    package init(_ logger: Logger) { self.logger = logger }

    /// - Parameters:
    ///   - text: the message to log.
    ///   - metadata: the metadata of this occurrence. The metadata of suppressed occurrences is not
    ///     logged.
    package func notice(_ text: String, metadata: Logger.Metadata = [:]) {
        let now = SystemClock.monotonicMilliseconds()
        let count = entries.withLock { entries -> UInt64? in
            if let known = entries[text], now - known.saidAt < Self.milliseconds {
                entries[text]?.since += 1
                return nil
            }
            if entries.count >= Self.textsMax { entries.removeAll() }
            defer { entries[text] = Entry(saidAt: now, since: 0) }
            return (entries[text]?.since ?? 0) + 1
        }
        guard let count else { return }
        logger.notice("\(text)", metadata: metadata.merging(["times": "\(count)"]) { $1 })
    }
}
