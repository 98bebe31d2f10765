import HTTP2Transport
import NIOCore

extension HTTP2Bootstrap {
    /// Starts listening. Each connection's delegate is created on that connection's event loop.
    /// Port 0 selects any free port.
    ///
    /// Throws the system's error if the address can't be bound.
    package static func listen(
        host: String,
        port: Int,
        tls: TLSContext?,
        limits: HTTP2Limits,
        group: any EventLoopGroup,
        connections: ConnectionTable,
        makeDelegate: @escaping @Sendable (any EventLoop) -> any HTTP2ConnectionDelegate
    ) async throws -> any Channel {
        try await Listener.bind(host: host, port: port, group: group, connections: connections) {
            try addHandlers(
                $0,
                role: .server,
                tls: tls,
                serverName: nil,
                limits: limits,
                makeDelegate: makeDelegate
            )
        }
    }
}
