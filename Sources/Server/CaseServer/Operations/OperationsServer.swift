import HTTP1Transport
import HTTP2Server
import HTTP2Transport
import Hummingbird
import Logging
import NIOCore
import NIOPosix
import ShardRuntime

/// Serves `/livez`, `/readyz` and `/metrics` over HTTP/1.1. It has its own port and event loop, so
/// it can still report when one of the node's loops stalls.
final class OperationsServer: Sendable {
    /// The idle timeout for connections. It can be short, because health probes do not reuse
    /// connections.
    static let idleTimeouts = ConnectionTable.IdleTimeouts(
        anonymous: .seconds(10),
        known: .seconds(10)
    )

    /// A text response.
    struct Page: Sendable {
        let isFine: Bool
        let contentType: String
        let text: String

        /// Creates a plain text page with one line per fault, or with the text `fine` if there are
        /// no failures.
        init(_ failures: [String], fine: String) {
            isFine = failures.isEmpty
            contentType = "text/plain; charset=utf-8"
            text = (failures.isEmpty ? [fine] : failures).map { $0 + "\n" }.joined()
        }

        /// Creates the metrics page. `metrics` is nil while metrics are unavailable.
        init(metrics: String?) {
            isFine = metrics != nil
            contentType = MetricPage.contentType
            text = metrics ?? ""
        }
    }

    /// This group is never shut down, because the HTTP library still schedules work on it shortly
    /// after the listener closes.
    private static let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    var port: Int { server.port }
    private let server: HTTP1Server

    /// Starts listening.
    /// - Throws: if the address can't be bound.
    static func start(
        host: String,
        port: Int,
        connections: ConnectionTable,
        health: NodeHealth,
        logger: Logger
    ) async throws -> OperationsServer {
        let configuration = HTTP1Server.Configuration(
            host: host,
            port: port,
            connections: connections,
            group: group
        )
        return OperationsServer(
            try await HTTP1Server.start(configuration, router: router(health), logger: logger)
        )
    }

    private init(_ server: HTTP1Server) { self.server = server }

    private static func router(_ health: NodeHealth) -> Router<BasicRequestContext> {
        let router = Router()
        router.get("livez") { _, _ in response(Page(try await health.failures(), fine: "alive")) }
        router.get("readyz") { _, _ in response(Page(health.notReadyReasons, fine: "ready")) }
        router.get("metrics") { _, _ in response(Page(metrics: try await health.metrics())) }
        return router
    }

    private static func response(_ page: Page) -> Response {
        Response(
            status: page.isFine ? .ok : .serviceUnavailable,
            headers: [.contentType: page.contentType, .cacheControl: "no-store"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: page.text))
        )
    }

    /// The event loop that handles the server's connections.
    var eventLoop: any EventLoop { Self.group.next() }

    /// Stops listening.
    func stop() async { await server.stop() }
}
