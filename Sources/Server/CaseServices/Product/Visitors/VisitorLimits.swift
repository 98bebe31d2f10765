import CaseAPI
import CaseDirectory
import CaseModel
import Primitives
import ShardRuntime
import Synchronization

/// Counts visitors' new cases and lines on this node, against the limits in the settings.
///
/// Only admitted calls count. A flood from one address therefore takes no more of the widget's
/// limit than that address may have, and fills no memory.
final class VisitorLimits: Sendable {
    private struct Windows {
        /// By network address, and by signed-in user.
        var visitors = SlidingWindow(span: .seconds(600))
        var widgets = SlidingWindow(span: .seconds(3_600))
        /// By chat.
        var lines = SlidingWindow(span: .seconds(60))
    }

    private let windows = Mutex(Windows())
    private let milliseconds: @Sendable () -> Int64

    /// - Parameter milliseconds: returns the time on a monotonic clock.
    init(
        milliseconds: @escaping @Sendable () -> Int64 = {
            Int64(SystemClock.monotonicNanoseconds() / 1_000_000)
        }
    ) {
        self.milliseconds = milliseconds
    }

    /// Counts a new case, unless a limit refuses it.
    /// - Parameters:
    ///   - id: identifies the case, so that a retry is counted once.
    ///   - network: the visitor's network address.
    ///   - widget: the widget's name.
    ///   - signedAs: the site's id of a signed-in user, or empty. Such a user has a limit of their
    ///     own instead of the widget's, so that strangers cannot lock customers out.
    ///   - isPermit: true if only uploads are permitted so far. The widget does not count that,
    ///     or strangers could close it without a case that staff would see.
    ///   - settings: has the limits.
    /// - Returns: nil if the case is admitted.
    func admitCase(
        _ id: SHA256Digest,
        from network: String,
        widget: String,
        signedAs: String,
        isPermit: Bool = false,
        _ settings: ClusterSettings
    ) -> WireError? {
        let now = milliseconds()
        let names = signedAs.isEmpty ? [network] : [network, "\(widget) \(signedAs)"]
        return windows.withLock { windows in
            for name in names {
                if let wait = windows.visitors.wait(for: id, of: name, settings.visitorCases, now) {
                    return .visitorCases(wait)
                }
            }
            if signedAs.isEmpty {
                if let wait = windows.widgets.wait(for: id, of: widget, settings.widgetCases, now) {
                    return .limit("widget-cases", "this widget has too many new cases", wait)
                }
                if !isPermit { windows.widgets.count(id, of: widget, now) }
            }
            for name in names { windows.visitors.count(id, of: name, now) }
            return nil
        }
    }

    /// Returns the refusal that a new case from this address would get for the address's sake.
    func refusal(for network: String, _ settings: ClusterSettings) -> WireError? {
        let now = milliseconds()
        return windows.withLock {
            $0.visitors.wait(for: .zero, of: network, settings.visitorCases, now)
        }
        .map(WireError.visitorCases)
    }

    /// Counts a visitor's line, or throws the refusal.
    /// - Returns: true if the line with this `id` has been counted before, and so is not again.
    func admitLine(
        _ id: SHA256Digest,
        of visitor: Actor,
        _ settings: ClusterSettings
    ) throws(WireError) -> Bool {
        let (now, chat) = (milliseconds(), visitor.id.rawValue)
        return try windows.withLock { windows throws(WireError) in
            if let wait = windows.lines.wait(for: id, of: chat, settings.visitorLines, now) {
                throw .limit("visitor-lines", "too many messages in a minute", wait)
            }
            let isRepeat = windows.lines.has(id, of: chat)
            windows.lines.count(id, of: chat, now)
            return isRepeat
        }
    }
}

/// The events of the last `span`, by name. Unlike a token bucket, it admits no more than the limit
/// in any such period. Times are milliseconds.
private struct SlidingWindow {
    /// The maximum number of names. Only as many admitted cases or chats can reach it.
    private static let namesMax = 65_536

    let span: TimeSpan
    /// Oldest first.
    private var events: [String: [(id: UInt64, endsAt: Int64)]] = [:]

    init(span: TimeSpan) { self.span = span }

    /// Returns the time until `name` may have the event, or nil if it may now.
    mutating func wait(
        for id: SHA256Digest,
        of name: String,
        _ limit: Int64,
        _ now: Int64
    ) -> Int64? {
        events[name]?.trimPrefix { $0.endsAt <= now }
        guard let recent = events[name], recent.count >= limit, !has(id, of: name) else {
            return nil
        }
        return recent[recent.count - Int(limit)].endsAt - now
    }

    mutating func count(_ id: SHA256Digest, of name: String, _ now: Int64) {
        guard !has(id, of: name) else { return }
        if events.count >= Self.namesMax, events[name] == nil {
            events = events.filter { $0.value.last?.endsAt ?? now > now }
            // Free half, or each new name would filter the whole table again.
            if events.count > Self.namesMax / 2 { events.removeAll() }
        }
        events[name, default: []].append((id.prefix64, now + span.milliseconds))
    }

    func has(_ id: SHA256Digest, of name: String) -> Bool {
        let prefix = id.prefix64
        return events[name]?.contains { $0.id == prefix } == true
    }
}

extension WireError {
    fileprivate static func visitorCases(_ wait: Int64) -> WireError {
        limit("visitor-cases", "too many new cases from this address or user", wait)
    }

    /// Clients don't retry this code, so the visitor learns of the refusal at once.
    fileprivate static func limit(_ setting: String, _ reason: String, _ wait: Int64) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .visitorLimit,
            field: setting,
            message: "\(reason) (setting \(setting)): try again in \(wait / 1_000 + 1) s",
            retryAfterMilliseconds: UInt32(clamping: wait)
        )
    }
}
