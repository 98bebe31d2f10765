import CaseModel
import CaseRuntime
import Primitives
import Synchronization

/// Caches authenticated callers by `authorization` header until their token expires. Any directory
/// change clears the cache, so that revoked tokens stop working.
///
/// Without the cache, authentication took 10% of the time between receiving a call and proposing
/// its command. Cached tokens are in memory as plain text, just like the tokens of running calls.
final class CallerCache: Sendable {
    /// The maximum number of cached callers, enough for thousands of web UI sessions on one node.
    /// The cache is cleared when it overflows.
    static let callersMax = 8_192

    /// A header compared by bytes, because strings that are equivalent in Unicode can be different
    /// tokens.
    private struct Header: Hashable {
        let text: String

        static func == (left: Header, right: Header) -> Bool {
            left.text.hasSameBytes(as: right.text)
        }

        func hash(into hasher: inout Hasher) { text.hashBytes(into: &hasher) }
    }

    private struct Known {
        var actor: Actor
        /// Nil for a token that never expires.
        var expiresAt: Timestamp?
    }

    private struct Table {
        /// The directory version that the cached entries belong to. Versions are compared with
        /// `===`, so this reference keeps the object alive to prevent reuse of its address.
        var version: SystemMachine.Version?
        var callers: [Header: Known] = [:]
    }

    private let table = Mutex(Table())

    /// Returns the cached caller, or nil on a cache miss.
    func find(_ header: String, _ version: SystemMachine.Version, at now: Timestamp) -> Actor? {
        table.withLock { table in
            guard table.version === version, let known = table.callers[Header(text: header)],
                known.expiresAt.map({ $0 > max(now, version.state.now) }) ?? true
            else { return nil }
            return known.actor
        }
    }

    /// Caches the result of a directory lookup.
    func remember(
        _ header: String,
        _ version: SystemMachine.Version,
        _ actor: Actor,
        until expiresAt: Timestamp?
    ) {
        table.withLock { table in
            if table.version !== version || table.callers.count >= Self.callersMax {
                table.callers.removeAll(keepingCapacity: true)
                table.version = version
            }
            table.callers[Header(text: header)] = Known(actor: actor, expiresAt: expiresAt)
        }
    }
}
