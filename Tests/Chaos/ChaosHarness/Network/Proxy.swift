import NIOCore
import NIOPosix
import ProcessSupport

/// Proxies all traffic. It has a listener for each of a node's ports, and
/// identifies callers by their source address.
final class Proxy: Sendable {
    /// An address and a port.
    struct Address: Hashable, Sendable {
        var host: String
        var port: Int
    }

    private let fabric: Fabric
    private let group: any EventLoopGroup
    /// Maps source addresses to callers.
    private let parties = Locked<[String: Party]>([:])
    private let listeners = Locked<[any Channel]>([])

    init(fabric: Fabric, group: any EventLoopGroup) {
        self.fabric = fabric
        self.group = group
    }

    /// Registers `host` as the source address of `party`. Unregistered addresses count as clients.
    func know(_ party: Party, at host: String) { parties.withLock { $0[host] = party } }

    /// Starts accepting connections for a node.
    func listen(for node: Int, at address: Address, to target: Address) async throws {
        let bootstrap = ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: 256)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.autoRead, value: false)
            .childChannelOption(.socketOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { [self] channel in
                channel.eventLoop.makeCompletedFuture {
                    try take(channel, for: .node(node), to: target)
                }
            }
        let channel = try await bootstrap.bind(host: address.host, port: address.port).get()
        listeners.withLock { $0.append(channel) }
    }

    private func take(_ caller: any Channel, for callee: Party, to target: Address) throws {
        let host = caller.remoteAddress?.ipAddress ?? ""
        let party = parties.withLock { $0[host] } ?? .clients
        guard let there = fabric.link(party, callee), let back = fabric.link(callee, party)
        else {
            caller.close(promise: nil)
            return
        }
        let forth = Pump(there)
        try caller.pipeline.syncOperations.addHandler(forth)
        let connected = ClientBootstrap(group: caller.eventLoop)
            .channelOption(.autoRead, value: false)
            .channelOption(.socketOption(.tcp_nodelay), value: 1)
            .connect(host: target.host, port: target.port)
        // Both channels and their `Pump` handlers run on the same event loop, so `assumeIsolated`
        // is safe.
        connected.assumeIsolated().whenComplete { result in
            switch result {
            case .failure:
                // The target is not listening, so close the caller's connection.
                caller.close(promise: nil)
            case .success(let called):
                do {
                    let pump = Pump(back)
                    try called.pipeline.syncOperations.addHandler(pump)
                    pump.connect(to: caller)
                    forth.connect(to: called)
                    for channel in [caller, called] {
                        channel.setOption(.autoRead, value: true).whenFailure { _ in
                            // Ignore the error: the channel has already closed, and its `Pump`
                            // handler closes the other side.
                        }
                    }
                } catch {
                    caller.close(promise: nil)
                    called.close(promise: nil)
                }
            }
        }
    }

    /// Closes all listeners.
    func close() async throws {
        let channels = listeners.withLock { listeners in
            defer { listeners = [] }
            return listeners
        }
        for channel in channels { try await channel.close() }
    }
}
