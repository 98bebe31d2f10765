import CaseDirectory
import CaseRuntime
import CaseServices
import Glibc
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import ShardRuntime
import Synchronization

/// The node's networking with other nodes: the peer listener and the outgoing links.
final class PeerNetwork: Sendable {
    /// The time limit for asking a peer whether it knows this node.
    private static let probeTime = TimeAmount.milliseconds(500)

    let links: PeerLinks
    let routes: PeerGroupService
    private let node: NodeID
    private let addresses: [NodeID: String]
    private let listening: RPCServer.Configuration
    private let service: PeerService
    private let group: MultiThreadedEventLoopGroup
    private let server = Mutex<RPCServer?>(nil)
    private let mapVersion = Mutex<UInt64>(0)

    /// - Returns: nil for a single node without `--peers`.
    static func make(_ parts: NodeAssembly) throws -> PeerNetwork? {
        guard parts.configuration.peers.isEmpty else { return try PeerNetwork(parts) }
        let directory = parts.directory
        let isAdmitted = access(directory.path + "/admission", F_OK) == 0
        guard parts.knownMembers.isEmpty ? !isAdmitted : parts.knownMembers.count == 1 else {
            throw ConfigurationError(
                option: "peers",
                reason: "is required, because \(directory.path) belongs to a member of a cluster"
            )
        }
        // The rescue file holds the authority, and the node needs it to grow into a cluster.
        try NodeTLS.makeIfMissing(directory.tlsPath, hosts: parts.hosts)
        return nil
    }

    private init(_ parts: NodeAssembly) throws {
        let (configuration, folder) = (parts.configuration, parts.directory.tlsPath)
        let certificate = PEMSource.file(folder + "/peer.pem")
        let key = PEMSource.file(folder + "/peer.key")
        let roots = PEMSource.file(folder + "/ca.pem")
        let tls = try TLSContext(.client(roots: roots, certificate: certificate, key: key))
        var listening = RPCServer.Configuration(
            host: configuration.peerHostListened,
            port: configuration.listenPort + SidePort.peerOffset,
            tls: try TLSContext(
                .server(certificate: certificate, key: key, clientRoots: roots, clients: .required)
            )
        )
        listening.http2 = PeerLimits.http2(on: parts.directory.nodeID)
        listening.rpc = PeerLimits.rpc
        listening.connections = parts.listenerLimits.peers
        parts.certificates.add(listening.tls)
        parts.certificates.add(tls)
        self.listening = listening
        node = parts.directory.nodeID
        group = parts.group
        // The admission names the members until the system group's state has arrived.
        let admitted = configuration.admission?.members ?? []
        let configured = Dictionary(admitted.map { ($0.id, $0.peerAddress) }) { $1 }
        addresses = configured.merging(parts.knownMembers.map { ($0.id, $0.peerAddress) }) { $1 }
        let handshake = PeerHandshake(cluster: parts.directory.clusterID, node: node) {
            [system = parts.systemMachine] id in
            let member = system.version.state.member(id)?.member ?? admitted.first { $0.id == id }
            return member?.publicKey ?? []
        }
        let links = PeerLinks(
            handshake: handshake,
            configured: configured,
            tls: tls,
            group: parts.group,
            files: parts.readers,
            logger: parts.logger
        )
        // A single event loop sends its heartbeats together anyway.
        if configuration.loopThreads > 1 {
            parts.ticker.holdHeartbeats.set { [weak links] in links?.holdHeartbeats() ?? {} }
        }
        service = PeerService(
            handshake: handshake,
            receivers: parts.receivers,
            files: parts.readers,
            logger: parts.logger,
            knows: { [weak links] in links?.knows($0) ?? false },
            isRemoved: { [system = parts.systemMachine] in
                system.version.state.member($0)?.isActive == false
            },
            belongs: { [system = parts.systemMachine] node, group in
                // Every member has a replica of the system group.
                guard let shard = group.shard else { return true }
                let version = system.version
                let (map, position) = (version.state.shardMap, Int(shard.rawValue))
                guard position < map.count else { return false }
                // Every message is checked, and the whole rule costs a copy of the state.
                return map[position].voters.contains(node)
                    || version.state.belongs(node, to: map[position])
            }
        )
        self.links = links
        routes = PeerGroupService(
            peers: service,
            system: parts.systemMachine,
            links: links,
            log: parts.log,
            rollbackWatch: parts.rollbackWatch
        )
    }

    /// Starts serving peers' requests for this node's groups.
    func serve(_ context: ServiceContext) {
        for shard in context.shards { routes.add(shard, shard.group) }
        routes.add(context.system, .system)
        routes.answer { [weak context] shard, question, reply throws(ProtoDecodingError) in
            guard let context else { return reply(.failure(.stopping)) }
            try context.answer(question, of: shard, reply: reply)
        }
    }

    /// Stops peers from transferring leadership to this node.
    func leadsNoMore() { routes.leadsNoMore() }

    /// Starts listening for peers and connecting to them.
    func start() async throws {
        var router = service.router()
        routes.register(in: &router)
        let started = try await RPCServer.start(listening, router: router, group: group)
        server.withLock { $0 = started }
        links.update(addresses)
    }

    /// Detects data loss before the node takes part in Raft. A node without data asks its peers
    /// whether it has been an active member before.
    /// - Throws: `.lost` if a peer remembers this node.
    func assertNothingLost(_ parts: NodeAssembly) async throws {
        guard access(parts.directory.foundedPath, F_OK) != 0 else { return }
        let calls = RPCPeerClient(links: links)
        // Predecessors had this node's address, so they can never answer.
        let peers = links.peers.filter { addresses[$0] != parts.peerAddress }
        // A node without peers skips the data-loss check, because no other node can depend on data
        // that it has lost.
        while !peers.isEmpty {
            guard !links.isRemoved else { throw NodeRemoved(node: node) }
            var answers = 0
            for peer in peers {
                let knows = await withCheckedContinuation { continuation in
                    calls.probe(at: peer, within: Self.probeTime) { look in
                        continuation.resume(returning: look?.knowsCaller)
                    }
                }
                if knows == true {
                    throw DataDirectoryError.lost(path: parts.directory.path, node: node)
                }
                if knows == false { answers += 1 }
            }
            // Stop asking once this node and the peers that responded form a quorum. Waiting for
            // that costs nothing, because the cluster cannot work without a quorum.
            if answers + 1 > (peers.count + 1) / 2 { return }
            try await Task.sleep(for: .milliseconds(ClusterBootstrap.pauseMilliseconds))
        }
    }

    /// True if a peer is alive and could take over leadership.
    var hasCompany: Bool { links.peers.contains { links.isAlive($0) } }

    /// Keeps the peer links in sync with the recorded membership from now on.
    func follow(_ machine: SystemMachine) {
        machine.listen { [weak self] state in self?.update(state) }
        update(machine.state)
    }

    private func update(_ state: SystemState) {
        let isNewer = mapVersion.withLock { known in
            guard state.mapVersion > known else { return false }
            known = state.mapVersion
            return true
        }
        guard isNewer else { return }
        var addresses: [NodeID: String] = [:]
        for member in state.activeMembers { addresses[member.id] = member.peerAddress }
        links.update(addresses)
        service.endLinksOfFormerMembers()
        if state.member(node)?.isActive == false { links.removed() }
    }

    /// Closes all links, then stops listening.
    func stop() async {
        // The server stops first. Without the links, it would tell its peers that they are no members.
        await server.withLock { $0.take() }?.drain(within: .zero)
        await links.stop()
    }
}
