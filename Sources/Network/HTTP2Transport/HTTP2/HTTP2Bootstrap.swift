import NIOCore
import NIOPosix

/// Creates server and client channels with TLS and HTTP/2 handlers.
package enum HTTP2Bootstrap {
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

    /// Connects to a server. The delegate is notified when the connection starts or closes.
    package static func connect(
        host: String,
        port: Int,
        tls: TLSContext?,
        serverName: String?,
        limits: HTTP2Limits,
        connectTime: TimeAmount,
        eventLoop: any EventLoop,
        makeDelegate: @escaping @Sendable (any EventLoop) -> any HTTP2ConnectionDelegate
    ) -> EventLoopFuture<any Channel> {
        ClientBootstrap(group: eventLoop)
            .resolver(HostResolver(loop: eventLoop))
            .connectTimeout(connectTime)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try addHandlers(
                        channel,
                        role: .client,
                        tls: tls,
                        serverName: serverName ?? host,
                        limits: limits,
                        makeDelegate: makeDelegate
                    )
                }
            }
            .connect(host: host, port: port)
    }

    private static func addHandlers(
        _ channel: any Channel,
        role: HTTP2Handler.Role,
        tls: TLSContext?,
        serverName: String?,
        limits: HTTP2Limits,
        makeDelegate: (any EventLoop) -> any HTTP2ConnectionDelegate
    ) throws {
        let pipeline = channel.pipeline.syncOperations
        if let tls {
            try pipeline.addHandler(
                TLSHandler(
                    context: tls,
                    serverName: role == .client ? serverName : nil,
                    handshakeTime: limits.handshakeTime
                )
            )
        }
        try pipeline.addHandler(
            HTTP2Handler(
                role: role,
                limits: limits,
                eventLoop: channel.eventLoop,
                delegate: makeDelegate(channel.eventLoop)
            )
        )
    }
}
