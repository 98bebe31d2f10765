import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import RaftCore
import Synchronization

/// This node's links to all its peers.
package final class PeerLinks: PeerTransport {
    private struct State {
        var links: [NodeID: PeerLink] = [:]
        var isStopped = false
        var isRemoved = false
        var onRemoved: (@Sendable () -> Void)?
    }

    package let handshake: PeerHandshake
    /// Called on a link's event loop whenever it breaks or fails to connect.
    package let onLinkFailure = Callback<@Sendable () -> Void>()
    private let configured: Mutex<[NodeID: String]>
    private let tls: TLSContext
    private let group: any EventLoopGroup
    private let logger: Logger
    private let snapshots: SnapshotSender
    private let state = Mutex(State())

    /// `configured` holds the peer addresses from this node's admission, which are tried in addition
    /// to the registered ones. `files` is the thread pool that reads snapshots.
    package init(
        handshake: PeerHandshake,
        configured: [NodeID: String] = [:],
        tls: TLSContext,
        group: any EventLoopGroup,
        files: NIOThreadPool,
        logger: Logger
    ) {
        self.handshake = handshake
        self.configured = Mutex(configured)
        self.tls = tls
        self.group = group
        self.logger = logger
        snapshots = SnapshotSender(handshake: handshake, tls: tls, group: group, files: files)
    }

    /// Sets the peers' addresses. Opens links to new peers, reconnects those whose address changed,
    /// and closes links to removed peers.
    package func update(_ addresses: [NodeID: String]) {
        relink(addresses, reopening: nil)
    }

    /// Also tries `address` for a peer that may have moved there.
    package func found(_ node: NodeID, at address: String) {
        guard link(node)?.address != address,
            configured.withLock({ $0.updateValue(address, forKey: node) }) != address
        else { return }
        relink(nil, reopening: node)
    }

    private func relink(_ addresses: [NodeID: String]?, reopening: NodeID?) {
        let (started, ended) = state.withLock { state -> ([PeerLink], [PeerLink]) in
            guard !state.isStopped else { return ([], []) }
            var wanted = addresses ?? state.links.mapValues(\.address)
            wanted[handshake.node] = nil
            var ended: [PeerLink] = []
            for (node, link) in state.links where wanted[node] != link.address || node == reopening
            {
                ended.append(link)
                state.links[node] = nil
            }
            var started: [PeerLink] = []
            for (node, address) in wanted where state.links[node] == nil {
                let targets = targets(node, address)
                guard !targets.isEmpty else { continue }
                let link = PeerLink(
                    to: node,
                    address: address,
                    targets: targets,
                    handshake: handshake,
                    tls: tls,
                    eventLoop: group.next(),
                    logger: logger,
                    onRemoved: { [weak self] in self?.removed() },
                    onFailure: { [onLinkFailure] in onLinkFailure.value?() }
                )
                state.links[node] = link
                started.append(link)
            }
            return (started, ended)
        }
        for link in started { link.start() }
        for link in ended { Task { await link.stop() } }
    }

    /// Calls `action` once when a peer reports that this node was removed from the cluster.
    package func whenRemoved(_ action: @escaping @Sendable () -> Void) {
        let isRemoved = state.withLock { state in
            if !state.isRemoved { state.onRemoved = action }
            return state.isRemoved
        }
        if isRemoved { action() }
    }

    /// Whether a peer has reported that this node was removed from the cluster.
    package var isRemoved: Bool { state.withLock { $0.isRemoved } }

    /// Records that this node was removed from the cluster, and runs the `whenRemoved` action.
    package func removed() {
        let action = state.withLock { state in
            defer { state.onRemoved = nil }
            state.isRemoved = true
            return state.onRemoved
        }
        action?()
    }

    private func targets(_ node: NodeID, _ address: String) -> [RPCTarget] {
        let other = configured.withLock { $0[node] }.flatMap { $0 == address ? nil : $0 }
        return [address, other].compactMap { $0 }.compactMap { address in
            guard let target = RPCTarget(address) else {
                logger.error("invalid peer address", metadata: ["node": "\(node)"])
                return nil
            }
            return RPCTarget(
                host: target.host,
                port: target.port,
                // Verify the node's name, so that another host that reuses its old address is not
                // mistaken for it.
                serverName: PeerName.of(node)
            )
        }
    }

    private func link(_ node: NodeID) -> PeerLink? { state.withLock { $0.links[node] } }

    /// The IDs of all peers, connected or not, in ascending order.
    package var peers: [NodeID] { state.withLock { $0.links.keys.sorted() } }

    /// The peers that have responded within the keepalive time, sorted by ID.
    package var alive: [NodeID] {
        state.withLock { $0.links }.filter { $0.value.isOpen }.keys.sorted()
    }

    /// Whether `node` is a known peer, whose messages are accepted.
    package func knows(_ node: NodeID) -> Bool { link(node) != nil }

    /// Whether a node was heard from within the transport's keepalive time.
    package func isAlive(_ node: NodeID) -> Bool {
        node == handshake.node || link(node)?.isOpen == true
    }

    /// The metrics of each link, sorted by peer.
    package var statistics:
        [(node: NodeID, sentBytes: UInt64, opened: UInt64, dropped: UInt64, isOpen: Bool)]
    {
        state.withLock { $0.links }.sorted { $0.key < $1.key }.map { node, link in
            let statistics = link.statistics
            return (
                node, statistics.sentBytes, statistics.opened, statistics.dropped, statistics.isOpen
            )
        }
    }

    /// Makes a unary call to a node. `reply` is called once, on any thread. Fails with `.notSent`
    /// if the node is unknown or disconnected.
    package func call(
        _ node: NodeID,
        _ method: String,
        _ message: [UInt8],
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], PeerCallFailure>) -> Void
    ) {
        guard let link = link(node), link.isOpen else { return reply(.failure(.notSent)) }
        link.call(method, message, within: time) { result in
            reply(result.mapError { $0.isNeverSent ? .notSent : .answered($0) })
        }
    }

    /// Keeps heartbeats and their responses queued, so that they share a frame.
    /// - Returns: The function that sends them. Call it once.
    package func holdHeartbeats() -> @Sendable () -> Void {
        let links = state.withLock { $0.links.values }
        for link in links { link.holdHeartbeats() }
        return { for link in links { link.releaseHeartbeats() } }
    }

    package func stop() async {
        let links = state.withLock { state in
            state.isStopped = true
            defer { state.links = [:] }
            return Array(state.links.values)
        }
        await snapshots.stop()
        for link in links { await link.stop() }
    }

    // MARK: PeerTransport

    package func send(_ messages: [Message], group: GroupID) {
        for message in messages {
            guard let link = link(message.to) else { continue }
            let isBulk = message.entries.contains { !$0.payload.isEmpty }
            link.send(
                PeerBatch.encode(message, group: group),
                isBulk: isBulk,
                mayWait: message.isPlainHeartbeat
            )
        }
    }

    package func sendSnapshot(
        _ message: Message,
        group: GroupID,
        path: String,
        reply: @escaping @Sendable (Bool) -> Void
    ) {
        guard let link = link(message.to), link.isOpen else { return reply(false) }
        let targets = targets(message.to, link.address)
        snapshots.send(message, group: group, path: path, to: targets) {
            [logger] failure in
            if let failure {
                logger.notice(
                    "snapshot transfer failed",
                    metadata: [
                        "group": "\(group)", "peer": "\(message.to)", "reason": "\(failure)",
                    ]
                )
            }
            reply(failure == nil)
        }
    }
}

/// The reason why a call to a peer failed.
package enum PeerCallFailure: Error, Equatable {
    /// The peer definitely did not receive the request.
    case notSent
    /// The call ended with this error status. Either the peer refused the request, or it is unknown
    /// whether the request took effect.
    case answered(RPCStatus)
}
