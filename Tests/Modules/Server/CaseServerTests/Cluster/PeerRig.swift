import HTTP2Server
import HTTP2Transport
import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import RaftCore
import Synchronization
import TestSupport

@testable import CaseServer
@testable import ShardRuntime

/// A fake replica that records the messages and snapshots it receives.
final class RecordingReceiver: ReplicaReceiver {
    private struct State {
        var snapshotPath: String?
        var isBusy = false
        var snapshots: [Message] = []
        var abandoned = 0
    }

    let messages: AsyncStream<Message>
    private let sink: AsyncStream<Message>.Continuation
    private let state: Mutex<State>

    init(snapshotPath: String? = nil) {
        (messages, sink) = AsyncStream.makeStream()
        state = Mutex(State(snapshotPath: snapshotPath))
    }

    var snapshots: [Message] { state.withLock { $0.snapshots } }
    var abandoned: Int { state.withLock { $0.abandoned } }

    func receive(_ message: Message) { sink.yield(message) }

    func beginSnapshot() -> String? {
        state.withLock { state in
            guard !state.isBusy else { return nil }
            state.isBusy = true
            return state.snapshotPath
        }
    }

    func receivedSnapshot(_ message: Message, reply: @escaping @Sendable (Bool) -> Void) {
        state.withLock { state in
            state.isBusy = false
            state.snapshots.append(message)
        }
        reply(true)
    }

    func abandonSnapshot() {
        state.withLock { state in
            state.isBusy = false
            state.abandoned += 1
        }
    }
}

/// The peer-facing parts of one node: its peer service and its outgoing links.
struct PeerRig: Sendable {
    struct Identity: Sendable {
        var node: UInt64
        var cluster: UInt8 = 7
        let server: TLSContext
        let client: TLSContext
    }

    let links: PeerLinks
    let receiver: RecordingReceiver
    let service: PeerService
    let server: RPCServer
    let identity: Identity

    var address: String { "127.0.0.1:\(server.port)" }

    static func start(
        _ identity: Identity,
        port: Int = 0,
        snapshotPath: String? = nil,
        removes: Bool = false,
        knows: @escaping @Sendable (NodeID) -> Bool = { _ in true },
        belongs: @escaping @Sendable (NodeID, GroupID) -> Bool = { _, _ in true }
    ) async throws -> PeerRig {
        let handshake = PeerHandshake(
            cluster: Array(repeating: identity.cluster, count: 16),
            node: NodeID(identity.node),
            publicKey: { _ in [] }
        )
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let receivers = ReceiverTable()
        let receiver = RecordingReceiver(snapshotPath: snapshotPath)
        receivers.add(receiver, group: .system)
        let group = NIOSingletons.posixEventLoopGroup
        let files = NIOSingletons.posixBlockingThreadPool
        let service = PeerService(
            handshake: handshake,
            receivers: receivers,
            files: files,
            logger: logger,
            knows: knows,
            isRemoved: { !knows($0) && removes },
            belongs: belongs
        )
        var listening = RPCServer.Configuration(
            host: "127.0.0.1",
            port: port,
            tls: identity.server
        )
        listening.http2 = PeerLimits.http2
        listening.rpc = PeerLimits.rpc
        let server = try await RPCServer.start(
            listening,
            router: service.router(),
            group: group
        )
        let links = PeerLinks(
            handshake: handshake,
            tls: identity.client,
            group: group,
            files: files,
            logger: logger
        )
        return PeerRig(
            links: links,
            receiver: receiver,
            service: service,
            server: server,
            identity: identity
        )
    }

    /// Sends one heartbeat to a peer. Callers repeat it until it arrives, because a link takes a
    /// moment to connect.
    func send(to peer: UInt64, commit: UInt64) {
        var message = Message(
            .heartbeat,
            from: NodeID(identity.node),
            to: NodeID(peer),
            term: Term(1)
        )
        message.commit = LogIndex(commit)
        links.send([message], group: .system)
    }

    /// Sends a file to node 2 as a snapshot. Returns the Raft message if node 2 accepted the
    /// snapshot, otherwise nil.
    func sendSnapshot(_ path: String) async -> Message? {
        let (from, to) = (NodeID(identity.node), NodeID(2))
        let id = SnapshotID(index: LogIndex(5), term: Term(1))
        let snapshot = Snapshot(id: id, configuration: Configuration(voters: [from, to].sorted()))
        let message = Message(.snapshot, from: from, to: to, term: Term(1), snapshot: snapshot)
        let isTaken = await awaitCallback {
            links.sendSnapshot(message, group: .system, path: path, reply: $0)
        }
        return isTaken ? message : nil
    }

    func stop() async {
        await links.stop()
        await server.drain(within: .zero)
    }
}

/// A CA that issues node certificates as a cluster does.
struct PeerAuthority {
    let authority: CertificateAuthority

    init() throws { authority = try CertificateAuthority.make(commonName: "test", days: 1) }

    func identity(_ node: UInt64, named name: String? = nil) throws -> PeerRig.Identity {
        let issued = try authority.issue(peer: name ?? PeerName.of(NodeID(node)))
        let roots = PEMSource.bytes(authority.certificatePEM)
        let (certificate, key) = (
            PEMSource.bytes(issued.certificatePEM), PEMSource.bytes(issued.keyPEM)
        )
        return PeerRig.Identity(
            node: node,
            server: try TLSContext(
                .server(
                    certificate: certificate,
                    key: key,
                    clientRoots: roots,
                    clients: .required
                )
            ),
            client: try TLSContext(.client(roots: roots, certificate: certificate, key: key))
        )
    }
}

extension CertificateAuthority {
    /// Issues a certificate that has this peer name.
    func issue(peer name: String) throws -> IssuedCertificate {
        try issue(.init(commonName: "casenode", dnsNames: [name], usage: .both, days: 1))
    }
}
