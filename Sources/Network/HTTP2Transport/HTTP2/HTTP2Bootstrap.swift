import NIOCore
import NIOPosix

/// Creates channels with TLS and HTTP/2 handlers.
package enum HTTP2Bootstrap {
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

    package static func addHandlers(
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
