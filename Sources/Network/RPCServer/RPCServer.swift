import HTTP2Server
import HTTP2Transport
import NIOCore
import RPC
import Synchronization

/// A gRPC server that listens on one address.
package final class RPCServer: Sendable {
    package struct Configuration: Sendable {
        /// The local host name or IP address to listen on.
        package var host: String
        /// The port to listen on, or 0 for any free port.
        package var port: Int
        /// The TLS context, or nil for unencrypted connections.
        package var tls: TLSContext?
        /// The limits for each connection.
        package var http2 = HTTP2Limits()
        /// The limits for calls.
        package var rpc = RPCLimits()
        /// The table that tracks and limits open connections.
        package var connections = ConnectionTable(descriptorsMax: 4_096)
        /// An optional observer that is notified of every call to a registered method.
        package var observer: (any RPCCallObserver)?

        package init(host: String, port: Int, tls: TLSContext? = nil) {
            self.host = host
            self.port = port
            self.tls = tls
        }
    }

    private let channel: any Channel
    private let registry: ConnectionRegistry

    /// The port that the server listens on.
    package let port: Int

    private init(channel: any Channel, registry: ConnectionRegistry) {
        self.channel = channel
        self.registry = registry
        port = channel.localAddress?.port ?? 0
    }

    /// Starts listening and serving calls.
    ///
    /// - Throws: UNAVAILABLE if the address cannot be bound.
    package static func start(
        _ configuration: Configuration,
        router: RPCRouter,
        group: any EventLoopGroup
    ) async throws(RPCStatus) -> RPCServer {
        let limits = configuration.rpc
        let (isEncrypted, observer) = (configuration.tls != nil, configuration.observer)
        let connections = configuration.connections
        let registry = ConnectionRegistry()
        do {
            let channel = try await HTTP2Bootstrap.listen(
                host: configuration.host,
                port: configuration.port,
                tls: configuration.tls,
                limits: configuration.http2,
                group: group,
                connections: connections,
                makeDelegate: { eventLoop in
                    ServerConnection(
                        router: router,
                        limits: limits,
                        isEncrypted: isEncrypted,
                        registry: registry,
                        connections: connections,
                        observer: observer,
                        eventLoop: eventLoop
                    )
                }
            )
            return RPCServer(channel: channel, registry: registry)
        } catch {
            throw RPCStatus(
                .unavailable,
                "can't listen on \(configuration.host):\(configuration.port): "
                    + TransportError.systemWords(error)
            )
        }
    }

    /// The number of open connections.
    package var connections: Int { registry.count }

    /// Shuts down gracefully. Stops accepting connections, sends GOAWAY twice on each open
    /// connection and waits for its calls. Aborts the connections that are still open after `time`.
    /// The port is free when it returns.
    package func drain(within time: TimeAmount) async {
        // It is harmless if the listener is already closed.
        channel.close(promise: nil)
        registry.drain()
        let timer = channel.eventLoop.scheduleTask(in: time) { [registry] in registry.abort() }
        await registry.emptied()
        timer.cancel()
        await withCheckedContinuation { continuation in
            channel.closeFuture.whenComplete { _ in continuation.resume() }
        }
    }
}

/// Tracks a server's connections, so that it can count, drain and abort them.
final class ConnectionRegistry: Sendable {
    private struct Entry {
        let batcher: LoopBatcher
        let handle: NIOLoopBound<HandlerBox>
    }

    private struct State {
        var nextID = 0
        var entries: [Int: Entry] = [:]
        var isDraining = false
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let state = Mutex(State())

    var count: Int { state.withLock { $0.entries.count } }

    func add(_ batcher: LoopBatcher, handle: NIOLoopBound<HandlerBox>) -> Int {
        let (id, isDraining) = state.withLock { state in
            state.nextID += 1
            state.entries[state.nextID] = Entry(batcher: batcher, handle: handle)
            return (state.nextID, state.isDraining)
        }
        if isDraining { handle.value.isDraining = true }
        return id
    }

    func remove(_ id: Int) {
        let waiters = state.withLock { state -> [CheckedContinuation<Void, Never>] in
            state.entries[id] = nil
            guard state.entries.isEmpty else { return [] }
            defer { state.waiters = [] }
            return state.waiters
        }
        for waiter in waiters { waiter.resume() }
    }

    func drain() {
        let entries = state.withLock { state in
            state.isDraining = true
            return Array(state.entries.values)
        }
        for entry in entries { entry.batcher.enqueue { entry.handle.value.drain() } }
    }

    func abort() {
        let entries = state.withLock { Array($0.entries.values) }
        for entry in entries { entry.batcher.enqueue { entry.handle.value.handler?.abort() } }
    }

    func emptied() async {
        await withCheckedContinuation { continuation in
            let isEmpty = state.withLock { state in
                if state.entries.isEmpty { return true }
                state.waiters.append(continuation)
                return false
            }
            if isEmpty { continuation.resume() }
        }
    }
}
