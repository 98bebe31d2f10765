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
    /// The delay between attempts to register this node's client address, in milliseconds.
    static let registrationMilliseconds: Int64 = 500

    let links: PeerLinks
    let routes: PeerGroupService
    private let node: NodeID
    private let addresses: PeerAddresses
    private let listening: RPCServer.Configuration
    private let service: PeerService
    private let group: MultiThreadedEventLoopGroup
    private let join: (members: [InitialMember], path: String)
    private let logger: Logger
    private let server = Mutex<RPCServer?>(nil)
    private let mapVersion = Mutex<UInt64>(0)

    /// - Returns: nil for a single-node cluster that has no peer credentials.
    /// - Throws: an error that names the option, if a certificate or an address is missing or
    ///   invalid.
    static func make(_ parts: NodeAssembly) throws -> PeerNetwork? {
        let addresses = try PeerAddresses(parts)
        let protection = try PeerCertificates.find(
            parts.configuration,
            parts.directory,
            hosts: parts.hosts,
            isAlone: addresses.isAlone
        )
        guard let protection else {
            guard addresses.isAlone else {
                throw ConfigurationError(
                    option: "peer-certificate",
                    reason: "this node has peers and needs a certificate to connect to them"
                )
            }
            return nil
        }
        let (secret, tls) = try contexts(protection)
        parts.certificates.add(tls?.server)
        parts.certificates.add(tls?.client)
        var listening = RPCServer.Configuration(
            host: addresses.listenHost,
            port: addresses.listenPort,
            tls: tls?.server
        )
        listening.http2 = PeerLimits.http2
        listening.rpc = PeerLimits.rpc
        listening.connections = parts.listenerLimits.peers
        return PeerNetwork(parts, addresses, listening, tls?.client, secret)
    }

    private static func contexts(
        _ protection: PeerCertificates.Protection
    ) throws -> (secret: SHA256Digest?, tls: (server: TLSContext, client: TLSContext)?) {
        switch protection {
        case .secret(let secret): return (secret, nil)
        case .certificates(let certificate, let key, let roots):
            let server = try TLSContext(
                .server(
                    certificate: certificate,
                    key: key,
                    clientRoots: roots,
                    clients: .required
                )
            )
            let client = try TLSContext(.client(roots: roots, certificate: certificate, key: key))
            return (nil, (server, client))
        }
    }

    private init(
        _ parts: NodeAssembly,
        _ addresses: PeerAddresses,
        _ listening: RPCServer.Configuration,
        _ tls: TLSContext?,
        _ secret: SHA256Digest?
    ) {
        node = parts.directory.nodeID
        self.addresses = addresses
        self.listening = listening
        group = parts.group
        join = (
            parts.configuration.peers.isEmpty ? parts.configuration.join : [],
            parts.directory.joinPath
        )
        logger = parts.logger
        let handshake = PeerHandshake(
            cluster: parts.directory.clusterID,
            node: node,
            token: parts.configuration.clusterToken,
            secret: secret,
            publicKey: { [system = parts.systemMachine, isOwn = !parts.configuration.hasPeerTLS] in
                isOwn ? system.version.state.member($0)?.member.publicKey ?? [] : []
            }
        )
        let links = PeerLinks(
            handshake: handshake,
            configured: addresses.configured,
            tls: tls,
            group: parts.group,
            files: parts.readers,
            logger: parts.logger
        )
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
                guard let placement = version.state.placement(of: shard) else { return false }
                return version.state.belongs(node, to: placement)
            }
        )
        self.links = links
        routes = PeerGroupService(
            peers: service,
            system: parts.systemMachine,
            links: links,
            log: parts.log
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
        let started = try await listen(router)
        server.withLock { $0 = started }
        links.update(addresses.others)
    }

    private func listen(_ router: RPCRouter) async throws -> RPCServer {
        do {
            return try await RPCServer.start(listening, router: router, group: group)
        } catch {
            // Listening failed. A single node can fall back to any free port, because no peer knows
            // its port yet.
            guard addresses.mayTakeAnotherPort else { throw error }
            var listening = listening
            listening.port = 0
            return try await RPCServer.start(listening, router: router, group: group)
        }
    }

    /// The address at which peers reach this node. Valid after `start()`.
    var ownAddress: String {
        let port = addresses.isAlone ? server.withLock { $0?.port } : nil
        return RPCTarget(host: addresses.own.host, port: port ?? addresses.own.port).description
    }

    /// Detects data loss before the node takes part in Raft. A node without data asks its peers
    /// whether it has been an active member before.
    /// - Throws: `.lost` if a peer remembers this node.
    func assertNothingLost(_ parts: NodeAssembly) async throws {
        guard access(parts.directory.foundedPath, F_OK) != 0 else { return }
        let calls = RPCPeerClient(links: links)
        let time = TimeAmount.milliseconds(Self.registrationMilliseconds)
        // A node without peers skips the data-loss check, because no other node can depend on data
        // that it has lost.
        while !links.peers.isEmpty {
            guard !links.isRemoved else { throw NodeRemoved(node: node) }
            var answers = 0
            for peer in links.peers {
                let knows = await withCheckedContinuation { continuation in
                    calls.probe(at: peer, within: time) { look in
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
            if answers + 1 > (links.peers.count + 1) / 2 { return }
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

    /// Registers this node's client and peer addresses with the cluster, and retries until they are
    /// recorded.
    func register(
        _ context: ServiceContext,
        clientAddress: String,
        publicKey: [UInt8]
    ) -> Task<Void, Never> {
        let (node, own) = (node, addresses.needsRecording ? ownAddress : nil)
        return Task {
            while !Task.isCancelled {
                guard let known = context.system.machine.state.member(node)?.member else { return }
                var wanted = known
                wanted.clientAddress = clientAddress
                if let own { wanted.peerAddress = own }
                wanted.versionKnown = context.system.machine.versionKnown
                if context.system.machine.state.clusterVersion >= 5, !publicKey.isEmpty {
                    wanted.publicKey = publicKey
                }
                guard wanted != known else { return rememberJoin() }
                let command = StampedSystemCommand(at: .zero, command: .updateMember(wanted))
                let isDone = await withCheckedContinuation { continuation in
                    context.system.propose(command) { outcome in
                        // Retry after a refusal too. The address may still be recorded for another
                        // member, which can change.
                        if case .success(.accepted) = outcome {
                            continuation.resume(returning: true)
                        } else {
                            continuation.resume(returning: false)
                        }
                    }
                }
                if isDone { return rememberJoin() }
                do {
                    try await Task.sleep(for: .milliseconds(Self.registrationMilliseconds))
                } catch {
                    return  // The node is stopping.
                }
            }
        }
    }

    /// Saves the `--join` value, so that a later start can tell whether it has changed. If it has
    /// not, the node keeps the address that the cluster has recorded for it.
    private func rememberJoin() {
        guard !join.members.isEmpty else { return }
        do {
            let text = InitialMembers.render(join.members)
            try DataDirectory.writeDurably(Array(text.utf8), to: join.path, mode: 0o644)
        } catch {
            logger.error(
                "failed to record the join; the next start registers the address in --join again",
                metadata: ["reason": "\(error)"]
            )
        }
    }

    /// Closes all links, then stops listening.
    func stop() async {
        await links.stop()
        let running = server.withLock { server in
            defer { server = nil }
            return server
        }
        await running?.drain(within: .zero)
    }
}
