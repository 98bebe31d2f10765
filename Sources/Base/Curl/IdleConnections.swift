import Synchronization

/// Keeps connections open between requests, which saves a TLS handshake.
///
/// The most recently used one is taken first. Those that only a burst needed thus stay unused, and
/// a later request releases them: each holds three descriptors and libcurl's buffers.
package final class IdleConnections<Connection: Sendable>: Sendable {
    /// How long an unused connection is kept while others are in use.
    package static var idleTimeMax: Duration { .seconds(10) }

    private let idle = Mutex<[(connection: Connection, since: ContinuousClock.Instant)]>([])

    package init() {}

    /// Removes a connection, if there is one.
    package func take() -> Connection? { idle.withLock { $0.popLast()?.connection } }

    /// Keeps `connection` for the next request.
    package func put(_ connection: Connection, now: ContinuousClock.Instant = .now) {
        // Closing may block, so the old list is released outside the lock.
        _ = idle.withLock { idle in
            let kept = idle.filter { $0.since + Self.idleTimeMax > now }
            return exchange(&idle, with: kept + [(connection, now)])
        }
    }
}
