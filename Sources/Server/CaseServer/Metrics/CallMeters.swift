import RPC
import ShardRuntime
import Synchronization

/// Metrics of client calls, per RPC method. Only methods known to the router are counted, so there
/// are few entries.
final class CallMeters: RPCCallObserver {
    /// The metrics of one RPC method.
    final class Method: Sendable {
        let began = Counter()
        let ended = Histogram()
        /// One counter for each of the 17 gRPC status codes.
        let codes: [Counter] = (0..<17).map { _ in Counter() }
    }

    private let methods = Mutex<[String: Method]>([:])
    /// Counts connections that were closed because the client misbehaved or the connection limit
    /// was reached.
    let connectionsCut = Counter()
    private let log: RateLimitedLogger?

    init(log: RateLimitedLogger?) { self.log = log }

    func connectionCut(_ reason: String, address: String) {
        connectionsCut.add()
        log?.notice("cut a client's connection: \(reason)", metadata: ["from": "\(address)"])
    }

    /// The metrics of all methods, sorted by path.
    var all: [(path: String, method: Method)] {
        methods.withLock { $0 }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// The number of calls in flight.
    var open: UInt64 {
        all.reduce(0) { sum, entry in
            let ended = entry.method.ended.value.count
            return sum + (entry.method.began.value - min(ended, entry.method.began.value))
        }
    }

    func callBegan(_ path: String) { method(path).began.add() }

    func callEnded(_ path: String, _ code: RPCStatusCode, nanoseconds: UInt64) {
        let method = method(path)
        method.ended.observe(nanoseconds: nanoseconds)
        // Count an unrecognized status code, as from a newer gRPC version, as UNKNOWN (2).
        let known = method.codes.indices.contains(code.rawValue) ? code.rawValue : 2
        method.codes[known].add()
    }

    private func method(_ path: String) -> Method {
        methods.withLock { methods in
            if let known = methods[path] { return known }
            let new = Method()
            methods[path] = new
            return new
        }
    }
}
