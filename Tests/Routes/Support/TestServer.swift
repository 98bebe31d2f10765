import HTTP1Transport
import HTTP2Server
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import NIOPosix

/// Another system's web server, to which a node posts. Releasing it stops it.
final class TestServer: Sendable {
    let url: String
    private let server: HTTP1Server

    init(
        _ respond: @escaping @Sendable (_ request: Request, _ body: String) async throws -> Response
    ) async throws {
        let router = Router()
        router.post("**") { request, _ in
            try await respond(request, String(buffer: request.body.collect(upTo: 16 << 20)))
        }
        let configuration = HTTP1Server.Configuration(
            host: "127.0.0.1",
            port: 0,
            connections: ConnectionTable(descriptorsMax: 256),
            group: MultiThreadedEventLoopGroup.singleton
        )
        server = try await HTTP1Server.start(
            configuration,
            router: router,
            logger: Logger(label: "test")
        )
        url = "http://127.0.0.1:\(server.port)"
    }

    deinit { Task { [server] in await server.stop() } }
}
