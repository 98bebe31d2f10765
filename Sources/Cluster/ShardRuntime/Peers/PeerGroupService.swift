import NIOCore
import Primitives
import RPC
import RPCServer
import RaftCore
import ReplicaDriver
import Synchronization

/// Handles other nodes' requests for one group.
package protocol GroupAnswering: Sendable {
    /// Proposes a command locally, or replies that this node is not the leader. It never forwards
    /// the command.
    func answerPropose(
        _ command: [UInt8],
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) throws(ProtoDecodingError)

    /// Replies with a read index, after a quorum has confirmed again that this node is the leader.
    func answerReadIndex(
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    )

    /// Returns the members' replication progress, or nil if this node does not lead the group.
    func led() async -> LedGroup?
}

extension GroupRoute: GroupAnswering {
    /// Returns the members' replication progress, or nil if this node does not lead the group.
    package func led() async -> LedGroup? {
        guard isLeader else { return nil }
        let status: RaftStatus? = await withCheckedContinuation { waiter in
            self.status { waiter.resume(returning: $0) }
        }
        guard let status, status.role == .leader else { return nil }
        return LedGroup.with {
            $0.group = group.rawValue
            $0.members = status.progress.map { member in
                MemberProgress.with {
                    $0.node = member.id.rawValue
                    $0.votes = !member.progress.isLearner
                    $0.caughtUp = member.id == node || MembershipMove.mayVote(member.id, status)
                }
            }
        }
    }
}

/// Handles other nodes' calls to the coordinator, the application's code on the system group's
/// leader.
package protocol CoordinatorEndpoint: Sendable {
    func receive(_ shard: ShardID, _ change: ShardChange)

    func answer(
        encoded question: [UInt8],
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) throws(ProtoDecodingError)
}

/// Implements the unary methods of `casecluster.v1.Peer`, through which other nodes call this
/// node's groups.
package final class PeerGroupService: Sendable {
    private let peers: PeerService
    private let groups = Mutex<[GroupID: any GroupAnswering]>([:])
    private let system: any SystemGroupMachine
    private let reading = Callback<ShardAnswering>()
    private let coordinator = Mutex<(any CoordinatorEndpoint)?>(nil)

    private let links: PeerLinks
    private let log: LogWriter
    private let rollbackWatch: RollbackWatch
    private let isLeaving = Atomic(false)

    package init(
        peers: PeerService,
        system: any SystemGroupMachine,
        links: PeerLinks,
        log: LogWriter,
        rollbackWatch: RollbackWatch
    ) {
        self.peers = peers
        self.system = system
        self.links = links
        self.log = log
        self.rollbackWatch = rollbackWatch
    }

    /// Reports to polling peers that this node no longer accepts leadership, because it is shutting
    /// down.
    package func leadsNoMore() { isLeaving.store(true, ordering: .relaxed) }

    /// Runs another node's query on a shard's store.
    package typealias ShardAnswering =
        @Sendable (
            _ shard: ShardID,
            _ question: [UInt8],
            _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
        ) throws(ProtoDecodingError) -> Void

    /// Sets the handler for shard queries.
    package func answer(_ reading: @escaping ShardAnswering) {
        self.reading.set(reading)
    }

    /// Sets the local coordinator, to which other nodes' queries and shard change notifications are
    /// passed.
    package func forward(to coordinator: any CoordinatorEndpoint) {
        self.coordinator.withLock { $0 = coordinator }
    }

    /// Registers a group, so that other nodes can call it.
    package func add(_ group: any GroupAnswering, _ id: GroupID) {
        groups.withLock { $0[id] = group }
    }

    package func register(in router: inout RPCRouter) {
        unary(&router, PeerMethods.propose, \.hello, propose)
        unary(&router, PeerMethods.readIndex, \.hello, readIndex)
        unary(&router, PeerMethods.look, \.hello, probe)
        unary(&router, PeerMethods.read, \.hello, read)
        unary(&router, PeerMethods.announce, \.hello, announce)
        unary(&router, PeerMethods.led, \.hello, led)
    }

    /// Registers a unary method that only cluster members may call.
    private func unary<Request, Response>(
        _ router: inout RPCRouter,
        _ method: ProtocolMethod<Request, Response>,
        _ hello: KeyPath<Request, PeerHello> & Sendable,
        _ handle: @escaping @Sendable (Request, MessageReply<Response>) -> Void
    ) {
        router.unary(method) { [peers] request, reply in
            do throws(RPCStatus) {
                _ = try peers.check(request[keyPath: hello], reply.context)
                handle(request, reply)
            } catch {
                reply.fail(error)
            }
        }
    }

    @Sendable
    private func led(_ request: LedRequest, _ reply: MessageReply<LedResponse>) {
        let asked = groups.withLock { $0 }
        Task {
            var response = LedResponse()
            for id in asked.keys.sorted() {
                if let group = await asked[id]?.led() { response.groups.append(group) }
            }
            reply.complete(response)
        }
    }

    @Sendable
    private func probe(_ request: LookRequest, _ reply: MessageReply<LookResponse>) {
        let positions = rollbackWatch.positions(for: NodeID(request.hello.from))
        reply.complete(
            LookResponse.with {
                $0.wallMs = SystemClock.wall().rawValue
                $0.knowsCaller = system.state.hasTakenPart(NodeID(request.hello.from))
                $0.hears = links.alive.map(\.rawValue)
                $0.takesLeadership = !isLeaving.load(ordering: .relaxed) && !log.lacksSpace
                $0.logPosition = positions.responder
                $0.callerLogPosition = positions.caller
            }
        )
    }

    private func group(_ number: UInt32) -> (any GroupAnswering)? {
        groups.withLock { $0[GroupID(rawValue: number)] }
    }

    @Sendable
    private func propose(_ request: ProposeRequest, _ reply: MessageReply<ProposeResponse>) {
        // The node is still starting, so it does not lead the group.
        guard let group = group(request.group) else {
            return reply.complete(.with { $0.failure = ReplicaFailure.notLeader(leader: nil).wire })
        }
        do throws(ProtoDecodingError) {
            try group.answerPropose(
                [UInt8](request.command),
                within: .milliseconds(Int64(request.withinMs))
            ) { result in
                reply.complete(
                    ProposeResponse.with {
                        switch result {
                        case .success(let answer):
                            $0.answer = .init(answer.bytes)
                            $0.appliedIndex = answer.applied.rawValue
                        case .failure(let failure): $0.failure = failure.wire
                        }
                    }
                )
            }
        } catch {
            // This node cannot decode the command, which must come from a newer version. It was
            // definitely not proposed.
            reply.fail(RPCStatus(.failedPrecondition, "command: \(error)"))
        }
    }

    @Sendable
    private func announce(
        _ request: AnnounceRequest,
        _ reply: MessageReply<AnnounceResponse>
    ) {
        if let shard = GroupID(rawValue: request.group).shard {
            let due = request.dueAt == 0 ? nil : Timestamp(rawValue: request.dueAt)
            let change = ShardChange(due: due, needsDispatch: request.movesCases)
            coordinator.withLock { $0 }?.receive(shard, change)
        }
        reply.complete(AnnounceResponse())
    }

    @Sendable
    private func read(_ request: ReadRequest, _ reply: MessageReply<ReadResponse>) {
        if request.group == GroupID.system.rawValue {
            return ask([UInt8](request.question), reply)
        }
        guard let reading = reading.value,
            let shard = GroupID(rawValue: request.group).shard
        else {
            return reply.complete(.with { $0.failure = ReplicaFailure.notLeader(leader: nil).wire })
        }
        do throws(ProtoDecodingError) {
            try reading(shard, [UInt8](request.question)) { reply.complete(ReadResponse($0)) }
        } catch {
            reply.fail(RPCStatus(.invalidArgument, "question: \(error)"))
        }
    }

    /// Handles a query for the coordinator.
    private func ask(_ question: [UInt8], _ reply: MessageReply<ReadResponse>) {
        guard let coordinator = coordinator.withLock({ $0 }) else {
            return reply.complete(ReadResponse(.failure(.notLeader(leader: nil))))
        }
        do throws(ProtoDecodingError) {
            try coordinator.answer(encoded: question) { reply.complete(.init($0)) }
        } catch {
            reply.fail(RPCStatus(.invalidArgument, "question: \(error)"))
        }
    }

    @Sendable
    private func readIndex(
        _ request: ReadIndexRequest,
        _ reply: MessageReply<ReadIndexResponse>
    ) {
        guard let group = group(request.group) else {
            return reply.complete(.with { $0.failure = ReplicaFailure.notLeader(leader: nil).wire })
        }
        group.answerReadIndex { result in
            reply.complete(
                ReadIndexResponse.with {
                    switch result {
                    case .success(let index): $0.index = index.rawValue
                    case .failure(let failure): $0.failure = failure.wire
                    }
                }
            )
        }
    }
}

extension ReadResponse {
    fileprivate init(_ result: Result<[UInt8], ReplicaFailure>) {
        self.init()
        switch result {
        case .success(let answer): self.answer = .init(answer)
        case .failure(let failure): self.failure = failure.wire
        }
    }
}
