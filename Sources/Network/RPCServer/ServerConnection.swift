import HTTP2Server
import HTTP2Transport
import NIOCore
import RPC

/// The server side of one connection. Use it only on the connection's event loop.
final class ServerConnection: HTTP2ConnectionDelegate {
    let router: RPCRouter
    let limits: RPCLimits
    let eventLoop: any EventLoop
    let observer: (any RPCCallObserver)?
    private(set) var batcher: LoopBatcher
    private(set) var peer: RPCPeer
    private let registry: ConnectionRegistry
    private let connections: ConnectionTable
    private let isEncrypted: Bool
    private let handle: HandlerBox
    private var id: Int?
    private(set) var caller = ConnectionTable.Caller.anonymous
    private var lastActivity: NIODeadline

    init(
        router: RPCRouter,
        limits: RPCLimits,
        isEncrypted: Bool,
        registry: ConnectionRegistry,
        connections: ConnectionTable,
        observer: (any RPCCallObserver)?,
        eventLoop: any EventLoop
    ) {
        self.observer = observer
        self.router = router
        self.limits = limits
        self.isEncrypted = isEncrypted
        self.registry = registry
        self.connections = connections
        self.eventLoop = eventLoop
        lastActivity = eventLoop.now
        let handle = HandlerBox()
        self.handle = handle
        batcher = LoopBatcher(eventLoop: eventLoop) { jobs in handle.run(jobs) }
        peer = RPCPeer(identity: nil, address: nil, isEncrypted: isEncrypted)
        id = registry.add(batcher, handle: NIOLoopBound(handle, eventLoop: eventLoop))
    }

    /// Records which kind of caller uses this connection, such as customer or staff. If several
    /// callers share the connection, the most privileged kind is kept.
    func callerIsKnown(as known: ConnectionTable.Caller) {
        guard known.rawValue > caller.rawValue, let channel = handle.handler?.channel else {
            return
        }
        caller = known
        handle.handler?.isAnonymous = false
        connections.isKnown(channel, as: known)
    }

    deinit {
        // If pipeline setup failed, no close event follows, so the registry entry is removed here.
        if let id { registry.remove(id) }
    }

    func connectionMade(_ connection: HTTP2Handler) {
        handle.handler = connection
        if handle.isDraining { connection.drain() }
        connection.isAnonymous = true
    }

    func connectionStarted(_ connection: HTTP2Handler, peer identity: PeerIdentity?) {
        peer = RPCPeer(
            identity: identity,
            address: connection.remoteAddress,
            isEncrypted: isEncrypted
        )
        // Without a gate, the TLS handshake is the only check.
        if !router.hasGate { callerIsKnown(as: .staff) }
    }

    func streamOpened(
        _ stream: HTTP2Stream,
        on connection: HTTP2Handler
    ) -> any HTTP2StreamDelegate {
        // Report activity at most once per second. That is precise enough to find the longest-idle
        // connection.
        if let channel = connection.channel, eventLoop.now - lastActivity > .seconds(1) {
            lastActivity = eventLoop.now
            connections.touch(channel)
        }
        return ServerStream(server: self)
    }

    func capacityChanged(_ connection: HTTP2Handler) {}

    func connectionClosed(_ connection: HTTP2Handler, error: TransportError?) {
        handle.handler = nil
        if let reason = error?.peerViolation {
            observer?.connectionCut(reason, address: peer.address)
        }
        if let id { registry.remove(id) }
        id = nil
    }
}
