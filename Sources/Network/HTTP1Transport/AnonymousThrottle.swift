import NIOCore
import Synchronization

/// Throttles new connections that have no known session, so that a flood of them leaves CPU time
/// for signed-in users. The newest connection goes first, so a user who signs in during a flood
/// does not wait behind the backlog.
final class AnonymousThrottle: Sendable {
    /// The delay between admitting two connections. It allows 1,000 connections per second, which
    /// use a tenth of a CPU core. That is enough even when all staff sign in at the start of the
    /// day.
    private static let pause = TimeAmount.milliseconds(1)
    /// Closed connections are purged from the waiting queue only once it has at least this many
    /// entries.
    private static let tidyMin = 1_024

    private struct Waiting {
        let channel: any Channel
        let begin: @Sendable () -> Void
    }

    /// The maximum number of remembered session cookies, whose connections skip the throttling. At
    /// this limit all are forgotten, so each session's next connection is throttled.
    private static let sessionsMax = 16_384

    private struct State {
        var sessions: Set<Int> = []
        var waiting: [Waiting] = []
        var isTimed = false
        var tidyAt = AnonymousThrottle.tidyMin
    }

    private let state = Mutex(State())

    /// Returns true if a request with this cookie was recently authenticated. Merely having a
    /// cookie proves nothing.
    func knows(_ cookie: some Sequence<UInt8>) -> Bool {
        let hash = Self.hash(cookie)
        return state.withLock { $0.sessions.contains(hash) }
    }

    /// Records that a request with this cookie was authenticated.
    func remember(_ cookie: String) {
        let hash = Self.hash(cookie.utf8)
        state.withLock { state in
            if state.sessions.count >= Self.sessionsMax { state.sessions = [] }
            state.sessions.insert(hash)
        }
    }

    /// Hashes a cookie with a random per-process seed.
    private static func hash(_ cookie: some Sequence<UInt8>) -> Int {
        var hasher = Hasher()
        for byte in cookie { hasher.combine(byte) }
        return hasher.finalize()
    }

    /// Adds a connection to the throttling queue. Calls `begin` on the connection's event loop when
    /// it may proceed, unless it has closed by then.
    func wait(_ channel: any Channel, begin: @escaping @Sendable () -> Void) {
        let isFirst = state.withLock { state in
            state.waiting.append(Waiting(channel: channel, begin: begin))
            if state.waiting.count >= state.tidyAt {
                state.waiting.removeAll { !$0.channel.isActive }
                state.tidyAt = max(Self.tidyMin, 2 * state.waiting.count)
            }
            defer { state.isTimed = true }
            return !state.isTimed
        }
        if isFirst { schedule(channel.eventLoop) }
    }

    private func schedule(_ loop: any EventLoop) {
        loop.scheduleTask(in: Self.pause) { self.turn(loop) }
    }

    private func turn(_ loop: any EventLoop) {
        let (next, isMore) = state.withLock { state in
            var next = state.waiting.popLast()
            while let found = next, !found.channel.isActive { next = state.waiting.popLast() }
            state.isTimed = !state.waiting.isEmpty
            return (next, state.isTimed)
        }
        if let next { next.channel.eventLoop.execute(next.begin) }
        if isMore { schedule(loop) }
    }
}
