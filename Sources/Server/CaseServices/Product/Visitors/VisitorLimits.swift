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
///
/// Many addresses can use the widget's limit up. Further cases are therefore suspended instead of
/// refused, as far as their budget goes.
final class VisitorLimits: Sendable {
    /// The second half of the budget for suspended cases is for small messages, and an address gets
    /// only this many in a day. The addresses that have filled the first half can't fill it too.
    private static let reservedCasesOfNetwork: Int64 = 3
    /// The age up to which the shards' sum of suspended cases is used.
    private static let suspendedAgeMillisecondsMax: Int64 = 1_000

    private struct Windows {
        /// By network address, and by signed-in user.
        var visitors = SlidingWindow(span: .seconds(600))
        var widgets = SlidingWindow(span: .seconds(3_600))
        /// By network address.
        var suspended = SlidingWindow(span: .days(1))
        /// The shards' last sum of suspended cases, and those that this node has admitted since.
        var suspendedSize: UInt64 = 0
        var suspendedReadAt: Int64?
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

    /// Counts a new case, or throws the refusal.
    /// - Parameters:
    ///   - id: identifies the case, so that a retry is counted once.
    ///   - network: the visitor's network address.
    ///   - widget: the widget's name.
    ///   - signedAs: the site's id of a signed-in user, or empty. Such a user has a limit of their
    ///     own instead of the widget's, so that strangers cannot lock customers out.
    ///   - size: the case's `CaseLimits.suspendedSize`.
    ///   - isHoneypot: true if a program has given itself away. Those cases have a limit of the
    ///     widget's size to themselves, so that they suspend no others.
    ///   - isPermit: true if only uploads are permitted so far. The widget does not count that,
    ///     or strangers could close it without a case that staff would see.
    ///   - settings: has the limits.
    /// - Returns: the reason if the case must begin in the trash.
    /// - Throws: `visitor-limit`, with the setting as its field.
    func admitCase(
        _ id: SHA256Digest,
        from network: String,
        widget: String,
        signedAs: String,
        size: UInt64 = 1,
        isHoneypot: Bool = false,
        isPermit: Bool = false,
        _ settings: ClusterSettings
    ) throws(WireError) -> SpamReason? {
        let now = milliseconds()
        let names = signedAs.isEmpty ? [network] : [network, "\(widget) \(signedAs)"]
        let shared = isHoneypot ? "\(widget) honeypot" : widget
        return try windows.withLock { windows throws(WireError) -> SpamReason? in
            for name in names {
                if let wait = windows.visitors.wait(for: id, of: name, settings.visitorCases, now) {
                    throw .visitorCases(wait)
                }
            }
            var reason: SpamReason? = isHoneypot ? .honeypot : nil
            if signedAs.isEmpty {
                if let wait = windows.widgets.wait(for: id, of: shared, settings.widgetCases, now) {
                    guard !isHoneypot else {
                        throw .limit("widget-cases", "this widget has too many new cases", wait)
                    }
                    let isRepeat = windows.suspended.has(id, of: network)
                    guard isRepeat || Self.hasRoom(size, from: network, &windows, settings, now)
                    else {
                        let words = "the message was not taken: too many wait for review"
                        throw .limit("suspended-cases", words, wait)
                    }
                    if !isPermit, !isRepeat {
                        windows.suspended.count(id, of: network, now)
                        windows.suspendedSize += size
                    }
                    reason = .suspended
                } else if !isPermit {
                    windows.widgets.count(id, of: shared, now)
                }
            }
            for name in names { windows.visitors.count(id, of: name, now) }
            return reason
        }
    }

    private static func hasRoom(
        _ size: UInt64,
        from network: String,
        _ windows: inout Windows,
        _ settings: ClusterSettings,
        _ now: Int64
    ) -> Bool {
        let (needed, budget) = (windows.suspendedSize + size, UInt64(settings.suspendedCases))
        let wait = windows.suspended.wait(for: .zero, of: network, reservedCasesOfNetwork, now)
        return needed <= budget / 2 || (needed <= budget && size == 1 && wait == nil)
    }

    /// True if an unsigned visitor's next case in this widget would be above its limit.
    func isUsedUp(widget: String, _ settings: ClusterSettings) -> Bool {
        let now = milliseconds()
        return windows.withLock {
            $0.widgets.wait(for: .zero, of: widget, settings.widgetCases, now) != nil
        }
    }

    /// Replaces the sum of suspended cases with the result of `read`, unless it is recent. Other
    /// nodes add to that sum, and reviews lower it.
    func refreshSuspendedSize(_ read: () async throws -> UInt64) async rethrows {
        let now = milliseconds()
        let isDue = windows.withLock { windows in
            if let last = windows.suspendedReadAt, now - last < Self.suspendedAgeMillisecondsMax {
                return false
            }
            windows.suspendedReadAt = now
            return true
        }
        guard isDue else { return }
        let size = try await read()
        windows.withLock { $0.suspendedSize = size }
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
    /// The visitor's chat waits for review. Its token works once the case is restored.
    static var chatIsSuspended: WireError {
        limit("widget-cases", "this chat came above the limit, and waits for review", 30_000)
    }

    /// The error for a caller who may not see the case. Only the case's own visitor learns why.
    init(hiding record: CaseRecord, _ caller: Actor) {
        let isVisitor = caller.isVisitor && caller.onlyCase == record.id
        if isVisitor, record.chat?.isEndedByVisitor == true {
            let message = "the visitor has ended this chat"
            self.init(code: Code.notFound, kind: .notFound, field: "ended", message: message)
        } else if isVisitor, record.chat?.wasGuests == true, caller.aliases.isEmpty {
            let message = "this chat belongs to a signed-in customer now"
            self.init(code: Code.notFound, kind: .notFound, field: "ended", message: message)
        } else if isVisitor, record.isSuspended {
            // A visitor forgets a chat that is not found, but this one may yet be restored.
            self = .chatIsSuspended
        } else if isVisitor, record.status != .deleted, record.mailAddress != nil {
            let message = "this conversation continues by email"
            self.init(code: Code.notFound, kind: .notFound, field: "email", message: message)
        } else {
            self = .notFound
        }
    }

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
