import NIOCore
import Synchronization

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Runs the DNS lookups of the whole process.
///
/// It replaces NIO's resolver, which looks up one name at a time per event loop. There, one
/// unanswered query, for example for a removed container, delays connections to all other hosts by
/// tens of seconds.
///
/// Lookups cannot be cancelled. To keep them from piling up, callers for the same host share a
/// recently started lookup. If that lookup is slow, the next caller starts another, because the
/// host may be back by now. The first successful result goes to all callers.
final class HostLookups: Sendable {
    /// The addresses of a host, in the system's order.
    struct Addresses: Sendable {
        var v4: [SocketAddress] = []
        var v6: [SocketAddress] = []
    }

    /// A blocking function that queries the system resolver.
    typealias Lookup = @Sendable (_ host: String, _ port: Int) -> Result<Addresses, any Error>
    typealias Reply = @Sendable (Result<Addresses, any Error>) -> Void

    /// If a DNS lookup has run for this long, the next caller starts another one in parallel. This
    /// time doubles with each running lookup. A healthy lookup takes a few milliseconds.
    static let freshMillisecondsMin: Int64 = 500
    /// The longest time that a DNS lookup may run before another one is started in parallel. A host
    /// that comes back is therefore found within this time.
    static let freshMillisecondsMax: Int64 = 4_000
    /// The maximum number of in-flight DNS lookups per host. Each blocks a thread. A hanging
    /// lookup lasts 40 s, and a new one starts every 4 s, so ten can hang at once.
    static let perHostMax = 16

    static let shared = HostLookups()

    private struct Host {
        var running = 0
        var latest: NIODeadline
        /// The waiting callers by request ID, each with the ID of the lookup that it waits for.
        var waiters: [UInt64: (lookup: UInt64, reply: Reply)] = [:]

        /// Whether the latest DNS lookup has taken so long that another one should start in
        /// parallel.
        func isStale(at time: NIODeadline) -> Bool {
            guard running < HostLookups.perHostMax else { return false }
            let doublings = min(running - 1, 8)
            let fresh = min(
                HostLookups.freshMillisecondsMax,
                HostLookups.freshMillisecondsMin << Int64(doublings)
            )
            return time >= latest + .milliseconds(fresh)
        }
    }

    private struct State {
        var hosts: [String: Host] = [:]
        var last: UInt64 = 0
    }

    private let state = Mutex(State())
    private let lookup: Lookup
    private let now: @Sendable () -> NIODeadline
    private let start: @Sendable (@escaping @Sendable () -> Void) -> Void

    /// Tests can replace the system's resolver, clock and threads.
    init(
        lookup: @escaping Lookup = systemLookup,
        now: @escaping @Sendable () -> NIODeadline = { .now() },
        start: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void = HostLookups.onThread
    ) {
        self.lookup = lookup
        self.now = now
        self.start = start
    }

    /// Resolves a host. `reply` is called once, on any thread, unless the request is cancelled.
    /// - Returns: The request ID to pass to `cancel`.
    func ask(_ host: String, port: Int, reply: @escaping Reply) -> UInt64 {
        let key = "\(host):\(port)"
        let time = now()
        let (id, mustStart) = state.withLock { state in
            state.last += 1
            let id = state.last
            var entry = state.hosts[key] ?? Host(latest: time)
            let begins = entry.running == 0 || entry.isStale(at: time)
            if begins {
                entry.running += 1
                entry.latest = time
            }
            // Choose the DNS lookup that this caller waits for: the new one if this call starts
            // one, or else the newest one in progress.
            let lookup = begins ? id : entry.waiters.values.map(\.lookup).max() ?? id
            entry.waiters[id] = (lookup, reply)
            state.hosts[key] = entry
            return (id, begins)
        }
        if mustStart {
            start { [self] in
                let result = lookup(host, port)
                finish(key, id, result)
            }
        }
        return id
    }

    /// Cancels a request, so that its reply callback is not called.
    func cancel(_ id: UInt64, _ host: String, port: Int) {
        state.withLock { _ = $0.hosts["\(host):\(port)"]?.waiters.removeValue(forKey: id) }
    }

    private func finish(_ key: String, _ lookup: UInt64, _ result: Result<Addresses, any Error>) {
        let replies = state.withLock { state -> [Reply] in
            guard var host = state.hosts[key] else { return [] }
            host.running -= 1
            let isFound = if case .success = result { true } else { false }
            // A success goes to all waiting callers. A failure goes only to those waiting for this
            // lookup or an older one, because a newer lookup may still succeed. If no lookup is
            // left running, it goes to all.
            let done = host.waiters.filter {
                isFound || host.running == 0 || $0.value.lookup <= lookup
            }
            for id in done.keys { host.waiters[id] = nil }
            state.hosts[key] = host.running == 0 ? nil : host
            return done.values.map(\.reply)
        }
        for reply in replies { reply(result) }
    }

    /// Runs `body` on a dedicated thread, because a lookup may block for a long time and must not
    /// delay other work.
    static func onThread(_ body: @escaping @Sendable () -> Void) {
        let box = Unmanaged.passRetained(ThreadBody(body))
        #if canImport(Glibc)
        var thread = pthread_t()
        #else
        var thread: pthread_t?
        #endif
        let code = pthread_create(
            &thread,
            nil,
            { raw in
                pthread_detach(pthread_self())
                guard let raw = raw as UnsafeMutableRawPointer? else { return nil }
                Unmanaged<ThreadBody>.fromOpaque(raw).takeRetainedValue().body()
                return nil
            },
            box.toOpaque()
        )
        if code != 0 {
            // No thread could be created, so run on the caller's thread.
            box.takeRetainedValue().body()
        }
    }

    private final class ThreadBody: Sendable {
        let body: @Sendable () -> Void
        init(_ body: @escaping @Sendable () -> Void) { self.body = body }
    }
}
