import Logging
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import RaftCore
import Synchronization

/// The server side of peer links (`casecluster.v1.Peer`). It authenticates the caller and delivers
/// its messages to the replicas.
///
/// A request is read only if the caller is a current member. The router's gate enforces this for
/// every method, and a long-lived call repeats the check for each message.
package final class PeerService: Sendable {
    private let handshake: PeerHandshake
    private let receivers: ReceiverTable
    private let snapshots: SnapshotIntake
    private let knows: @Sendable (NodeID) -> Bool
    private let isRemoved: @Sendable (NodeID) -> Bool
    private let belongs: @Sendable (NodeID, GroupID) -> Bool
    private let logger: RateLimitedLogger
    /// The total number of received messages that were not delivered to a replica.
    private let strays = Atomic<UInt64>(0)
    /// The newest incoming link of each member.
    private let incoming = Mutex<[NodeID: RPCWriter]>([:])

    /// `knows` returns whether a node is a current member, and `isRemoved` whether it is a former
    /// member. `belongs` returns whether a node has, or is assigned, a replica of a group.
    package init(
        handshake: PeerHandshake,
        receivers: ReceiverTable,
        files: NIOThreadPool,
        logger: Logger,
        knows: @escaping @Sendable (NodeID) -> Bool,
        isRemoved: @escaping @Sendable (NodeID) -> Bool = { _ in false },
        belongs: @escaping @Sendable (NodeID, GroupID) -> Bool = { _, _ in true }
    ) {
        self.handshake = handshake
        self.receivers = receivers
        snapshots = SnapshotIntake(receivers: receivers, files: files)
        self.logger = RateLimitedLogger(logger)
        self.knows = knows
        self.isRemoved = isRemoved
        self.belongs = belongs
    }

    /// Returns the router for peer calls, with the membership check and this service's streaming
    /// methods.
    package func router() -> RPCRouter {
        var router = RPCRouter()
        router.gate = { [self] call in admit(call) }
        router.stream(PeerMethods.link.path) { [self] call in link(call) }
        router.stream(PeerMethods.snapshot.path) { [self] call in
            snapshots.take(call) { [self] hello, group throws(RPCStatus) in
                let from = try check(hello, call.context)
                guard belongs(from, group) else {
                    throw RPCStatus(.permissionDenied, "node \(from) has no part in \(group)")
                }
                return from
            }
        }
        return router
    }

    private func admit(_ call: RPCContext) -> RPCRouter.Admission {
        do throws(RPCStatus) {
            try requireMember(try handshake.caller(of: call))
            return .granted(.staff)
        } catch {
            logger.notice(
                "rejected a peer call from a non-member",
                metadata: ["from": "\(call.peer.address)", "reason": "\(error.message)"]
            )
            return .refused(error)
        }
    }

    /// Validates a caller's hello and rechecks its membership, because it may have been removed
    /// since the call began.
    package func check(_ hello: PeerHello, _ context: RPCContext) throws(RPCStatus) -> NodeID {
        let from = try handshake.check(caller: hello, context)
        try requireMember(from)
        return from
    }

    /// Ends the links of nodes that are no longer members. Call it when the membership has changed.
    /// A removed learner sends nothing by itself, so it would never be told otherwise.
    package func endLinksOfFormerMembers() {
        for (node, writer) in incoming.withLock({ $0 }) {
            do { try requireMember(node) } catch {
                incoming.withLock { if $0[node] === writer { $0[node] = nil } }
                writer.finish(error)
            }
        }
    }

    private func requireMember(_ node: NodeID) throws(RPCStatus) {
        guard !knows(node) else { return }
        guard !isRemoved(node) else {
            throw RPCStatus(Self.removedCode, "node \(node) was removed from this cluster")
        }
        throw RPCStatus(.permissionDenied, "node \(node) is no member of this cluster")
    }

    /// The status code that tells a node that it was permanently removed from the cluster.
    static let removedCode = RPCStatusCode.notFound

    /// The total number of received messages that were dropped. A message is dropped if its group
    /// is unknown, its sender or recipient is forged, or its kind is not allowed on a peer link.
    var strayMessages: UInt64 { strays.load(ordering: .relaxed) }

    private func link(_ call: StreamCall) {
        let sender = Mutex<NodeID?>(nil)
        // Handle messages on the connection's event loop without a Task, because every heartbeat
        // and entry takes this path.
        call.messages.receive { [self] inbound in
            switch inbound {
            case .message(let bytes):
                do throws(RPCStatus) {
                    if let from = sender.withLock({ $0 }) {
                        try deliver(bytes, from: from)
                    } else {
                        let from = try greet(bytes, call)
                        sender.withLock { $0 = from }
                    }
                } catch {
                    logger.notice("rejected a peer connection", metadata: ["reason": "\(error)"])
                    call.writer.finish(error)
                }
            case .end: call.writer.finish()
            case .failed(let status): call.writer.finish(status)
            }
        }
    }

    private func greet(_ bytes: [UInt8], _ call: StreamCall) throws(RPCStatus) -> NodeID {
        let hello = try PeerFrame(request: bytes).hello
        let from = try check(hello, call.context)
        incoming.withLock { $0[from] = call.writer }
        // The node may have been removed between the check and the line above.
        try requireMember(from)
        let answer = PeerFrame.with { $0.hello = handshake.hello(to: from) }
        call.writer.write(answer.encodedBytes)
        return from
    }

    private func deliver(_ bytes: [UInt8], from: NodeID) throws(RPCStatus) {
        try requireMember(from)
        let frame = try PeerFrame(request: bytes)
        let items: [PeerBatch.Item]
        do {
            items = try PeerBatch.decode([UInt8](frame.messages))
        } catch {
            throw RPCStatus(.invalidArgument, "messages: \(error)")
        }
        for item in items {
            guard Self.travels(item.message.kind), item.message.from == from,
                item.message.to == handshake.node,
                belongs(from, item.group), let receiver = receivers.receiver(of: item.group)
            else {
                strays.add(1, ordering: .relaxed)
                continue
            }
            receiver.receive(item.message)
        }
    }

    /// Whether peers may send this kind of message on their Raft message stream. Snapshots use a
    /// separate RPC. Proposals, leadership transfer requests and reads are never forwarded as Raft
    /// messages.
    private static func travels(_ kind: ReplicaMessage.Kind) -> Bool {
        switch kind {
        case .append, .appendResponse, .heartbeat, .heartbeatResponse, .preVote,
            .preVoteResponse, .vote, .voteResponse, .timeoutNow:
            true
        case .snapshot, .proposal, .transferLeadership, .readIndex, .readIndexResponse: false
        }
    }
}
