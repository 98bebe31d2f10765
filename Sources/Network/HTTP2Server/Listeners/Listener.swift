import Glibc
import NIOCore
import NIOPosix

/// A listening socket that keeps accepting connections even at capacity. See `ConnectionTable`.
package enum Listener {
    /// The size of the kernel's accept queue. It is large so that a connection flood does not cause
    /// a legitimate client's first packet to be dropped, which would delay that client by a second.
    /// It equals the default system limit (`somaxconn`).
    private static let backlog: Int32 = 4_096
    /// The maximum number of connections accepted in one batch.
    private static let acceptsMax: UInt = 8

    /// Listens on an address. Port 0 selects any free port. `prepare` runs on each connection's
    /// event loop.
    ///
    /// Throws the system error if the address cannot be bound.
    package static func bind(
        host: String,
        port: Int,
        group: any EventLoopGroup,
        connections: ConnectionTable,
        prepare: @escaping @Sendable (any Channel) throws -> Void
    ) async throws -> any Channel {
        try await ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: backlog)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.maxMessagesPerRead, value: acceptsMax)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(AcceptHandler(connections))
                }
            }
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try prepare(channel) }
            }
            .bind(host: host, port: port)
            .get()
    }
}

/// Adds accepted connections to the `ConnectionTable`. Confined to the listening socket's event
/// loop.
private final class AcceptHandler: ChannelInboundHandler {
    typealias InboundIn = any Channel
    typealias InboundOut = any Channel

    /// The delay before retrying `accept` after running out of descriptors. An evicted connection
    /// closes within this time.
    private static let pause = TimeAmount.milliseconds(5)
    /// The shortest time between two checks of the idle timeouts.
    private static let sweepInterval = TimeAmount.milliseconds(500)

    private let connections: ConnectionTable
    private var isPaused = false
    private var sweep: Scheduled<Void>?

    init(_ connections: ConnectionTable) { self.connections = connections }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let connection = unwrapInboundIn(data)
        connections.admit(connection)
        if sweep == nil { sweepLater(context.channel) }
        let server = NIOLoopBound((self, context.channel), eventLoop: context.eventLoop)
        let loop = context.eventLoop
        connection.closeFuture.whenComplete { [connections] _ in
            guard connections.closed(connection) else { return }
            loop.execute { server.value.0.resume(server.value.1) }
        }
        if !connections.mayAccept() { pause(context.channel) }
        context.fireChannelRead(data)
    }

    /// Handles a failed `accept`. Without a pause, NIO would retry in a busy loop while no
    /// descriptor is free.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let code = (error as? IOError)?.errnoCode,
            [EMFILE, ENFILE, ENOBUFS, ENOMEM].contains(code)
        else { return context.fireErrorCaught(error) }
        connections.giveWay()
        pause(context.channel)
        let channel = context.channel
        context.eventLoop.assumeIsolated().scheduleTask(in: Self.pause) { self.resume(channel) }
    }

    private func sweepLater(_ channel: any Channel) {
        sweep = nil
        guard channel.isActive, let due = connections.nextSweep(after: .now()) else { return }
        let deadline = max(due, .now() + Self.sweepInterval)
        sweep = channel.eventLoop.assumeIsolated().scheduleTask(deadline: deadline) {
            self.connections.sweep(now: .now())
            self.sweepLater(channel)
        }
    }

    func handlerRemoved(context: ChannelHandlerContext) { sweep.take()?.cancel() }

    private func pause(_ channel: any Channel) {
        guard !isPaused else { return }
        isPaused = true
        setReads(channel, false)
    }

    private func resume(_ channel: any Channel) {
        guard isPaused, connections.mayAccept() else { return }
        isPaused = false
        setReads(channel, true)
    }

    private func setReads(_ channel: any Channel, _ isOn: Bool) {
        do {
            try channel.syncOptions?.setOption(.autoRead, value: isOn)
        } catch {
            // Ignore the error, which means that the listener has closed.
        }
    }
}
