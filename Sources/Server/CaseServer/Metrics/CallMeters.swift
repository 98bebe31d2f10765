import RPC
import RPCServer
import ShardRuntime
import Synchronization

/// Metrics of client calls, per RPC method. Only methods known to the router are counted, so there
/// are few entries.
final class CallMeters: RPCCallObserver, Meter {
    private struct Method {
        var open: UInt64 = 0
        var durations = Histogram.Counts()
        /// One count for each of the 17 gRPC status codes.
        var codes = [UInt64](repeating: 0, count: 17)
    }

    private let methods = Mutex<[String: Method]>([:])
    private let connectionsCut = Counter(
        "casecluster_connections_cut_total",
        "Connections of clients that were cut for what they did, or to make room for others; the log says why."
    )
    private let log: RateLimitedLogger

    init(_ metrics: MetricRegistry, log: RateLimitedLogger) {
        self.log = log
        metrics.register(self, connectionsCut)
    }

    /// The number of calls in flight.
    var open: UInt64 { methods.withLock { $0.values.reduce(0) { $0 + $1.open } } }

    var ended: UInt64 { methods.withLock { $0.values.reduce(0) { $0 + $1.durations.count } } }

    func connectionCut(_ reason: String, address: String) {
        connectionsCut.add()
        log.notice("closed a client connection: \(reason)", metadata: ["from": "\(address)"])
    }

    func callBegan(_ path: String) { methods.withLock { $0[path, default: Method()].open += 1 } }

    func callEnded(_ path: String, _ code: RPCStatusCode, nanoseconds: UInt64) {
        func count(in method: inout Method) {
            method.open -= min(1, method.open)
            method.durations.observe(nanoseconds: nanoseconds)
            // Count an unrecognized status code, as from a newer gRPC version, as UNKNOWN (2).
            method.codes[method.codes.indices.contains(code.rawValue) ? code.rawValue : 2] += 1
        }
        methods.withLock { count(in: &$0[path, default: Method()]) }
    }

    func write(to page: inout MetricPage) {
        // A gRPC method's name is its path without the leading slash.
        let all = methods.withLock { $0 }.sorted { $0.key < $1.key }
            .map { (name: String($0.key.dropFirst()), method: $0.value) }
        let codes = all.flatMap { name, method in
            method.codes.enumerated().filter { $0.element > 0 }
                .map { (labels: [name, "\(RPCStatusCode(rawValue: $0))"], count: $1) }
        }
        page.counter(
            "casecluster_calls_total",
            "Calls of clients that have ended, by gRPC method and status code.",
            Series(codes, by: "method", "code", values: \.labels)
        ) { $0.count }
        page.histogram(
            "casecluster_call_seconds",
            "Seconds from a call's head to its end. Watches last as long as their client likes.",
            Series(all, by: "method") { [$0.name] }
        ) { $0.method.durations }
        page.gauge(
            "casecluster_calls_open",
            "Calls of clients that have begun and not ended, watches among them.",
            open
        )
    }
}
