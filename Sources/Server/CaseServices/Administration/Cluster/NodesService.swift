import CaseAPI
import CaseDirectory
import CaseModel
import NIOCore
import Primitives
import RPC
import RPCServer
import ShardRuntime

/// Implements the membership methods of `casecluster.v1.Cluster`.
struct NodesService: Sendable {
    /// The timeout for asking a peer about the groups that it leads. After that, the response omits
    /// the peer's data.
    static let askMilliseconds: Int64 = 1_000
    /// The timeout and polling interval for checking that every Raft group has a quorum without the
    /// node being drained. A single check could fail wrongly, because a leader periodically resets
    /// all its followers to inactive.
    private static let quorumTime = Duration.seconds(1)
    private static let quorumPause = Duration.milliseconds(100)

    let context: ServiceContext
    /// The client for calls to other nodes. Nil if this node cannot have peers.
    let calls: RPCPeerClient?

    func register(in router: inout RPCRouter) {
        context.serveAdmin(&router, ClusterMethods.addNode, add)
        context.serveAdmin(&router, ClusterMethods.setNode, correct)
        context.serveAdmin(&router, ClusterMethods.removeNode, remove)
        context.serveAdmin(&router, ClusterMethods.drainNode, drain)
        context.serveAdmin(&router, ClusterMethods.nodeProgress, progress)
        context.serveAdmin(&router, ClusterMethods.decommissionNode, since: 5, decommission)
        context.serveAdmin(&router, ClusterMethods.readmitNode, since: 5, readmit)
    }

    // MARK: Joining

    @Sendable
    private func add(_ request: AddNodeRequest, _ actor: Actor) async throws -> AddNodeResponse {
        guard calls != nil else { throw WireError.noPeers }
        let (member, lost) = try read(request)
        let known = context.system.machine.state.member(member.id)
        // Compare only the peer address, because the node may have reported a new client
        // address since it joined.
        let isKnown =
            known?.isActive == true && known?.member.peerAddress == member.peerAddress
        if let lost {
            let record = context.system.machine.state.member(lost)
            if record?.successor != member.id {
                let joining = isKnown ? known?.member ?? member : member
                try await context.proposeSystem(.replaceMember(lost, with: joining), by: actor)
            }
        } else if !isKnown {
            if let known {
                guard known.isActive else {
                    let next = context.system.machine.state.nextNodeID
                    throw WireError.wasRemoved(member.id, next: next)
                }
                throw WireError.joinsElsewhere(known.member)
            }
            try await context.proposeSystem(.addMember(member), by: actor)
        }
        return response()
    }

    private func read(
        _ request: AddNodeRequest
    ) throws(WireError) -> (member: Member, lost: NodeID?) {
        guard request.nodeID > 0 else { throw WireError.invalid("node_id", "is required") }
        let lost = request.replaces == 0 ? nil : NodeID(request.replaces)
        let target = try target(request.peerAddress, of: NodeID(request.nodeID))
        let others = context.system.machine.state.activeMembers.filter {
            $0.id != lost && $0.id != NodeID(request.nodeID)
        }
        if !target.isEachMachinesOwn, let near = others.first(where: \.isForItsMachineAlone) {
            throw .listensForItsMachineAlone(near)
        }
        let address = target.description
        let member = Member(
            id: NodeID(request.nodeID),
            peerAddress: address,
            clientAddress: address,
            versionKnown: context.system.machine.state.clusterVersion
        )
        return (member, lost)
    }

    /// Parses a peer address. Rejects an address that other nodes could not use to reach this peer,
    /// such as `0.0.0.0`.
    private func target(_ text: String, of node: NodeID) throws(WireError) -> RPCTarget {
        guard let target = RPCTarget(text) else {
            throw WireError.invalid("peer_address", "is not HOST:PORT")
        }
        guard !target.isEverywhere else {
            throw WireError.invalid(
                "peer_address",
                """
                \(target.host) is not a reachable address: use the host name of the node's \
                machine, such as case\(node).example.com:\(target.port)
                """
            )
        }
        let far = context.system.machine.state.activeMembers.first {
            $0.id != node && !$0.isForItsMachineAlone
        }
        if target.isEachMachinesOwn, let far {
            throw WireError.invalid(
                "peer_address",
                """
                \(target.host) is a loopback address, but node \(far.id) is at \(far.peerAddress): \
                use the host name of node \(node)'s machine, such as \
                case\(node).example.com:\(target.port)
                """
            )
        }
        return target
    }

    private func response() -> AddNodeResponse {
        AddNodeResponse.with {
            $0.clusterID = Hex.encode(context.system.machine.state.cluster?.id ?? [])
            $0.nodes = nodes
        }
    }

    private var nodes: [NodeStatus] {
        context.system.machine.state.activeMembers.map(context.status)
    }

    // MARK: Correcting

    private func member(_ id: UInt64) throws(WireError) -> Member {
        let node = NodeID(id)
        guard let record = context.system.machine.state.member(node) else {
            throw .noNode(node, "is not a member of this cluster")
        }
        guard record.isActive else { throw .noNode(node, "was removed from this cluster") }
        return record.member
    }

    @Sendable
    private func correct(
        _ request: SetNodeRequest,
        _ actor: Actor
    ) async throws -> SetNodeResponse {
        var member = try member(request.nodeID)
        let address = try target(request.peerAddress, of: member.id).description
        let state = context.system.machine.state
        let takesPart = state.hasTakenPart(member.id)
        let other = state.activeMembers.first {
            $0.id != member.id && $0.peerAddress == address
                || $0.clientAddress == address
                    && (takesPart || $0.id != member.id)
        }
        if let other {
            throw WireError.invalid(
                "peer_address",
                "\(address) is already used by node \(other.id)"
            )
        }
        // A member that has never connected has not reported a client address, so use the peer
        // address.
        if !takesPart { member.clientAddress = address }
        member.peerAddress = address
        try await context.proposeSystem(.updateMember(member), by: actor)
        return SetNodeResponse.with { $0.node = context.status(of: member) }
    }

    @Sendable
    private func remove(
        _ request: RemoveNodeRequest,
        _ actor: Actor
    ) async throws -> RemoveNodeResponse {
        let state = context.system.machine.state
        let node = NodeID(request.nodeID)
        if state.member(node)?.isActive != false {
            let member = try member(request.nodeID)
            if let shard = state.shardNeeding(member.id) { throw WireError.votes(member.id, shard) }
            try await context.proposeSystem(.removeMember(member.id), by: actor)
        }
        return RemoveNodeResponse.with { $0.nodes = nodes }
    }

    // MARK: Draining

    @Sendable
    private func drain(
        _ request: DrainNodeRequest,
        _ actor: Actor
    ) async throws -> DrainNodeResponse {
        let node = try member(request.nodeID).id
        if request.undo {
            try await context.proposeSystem(.drainMember(node, isDrained: false), by: actor)
            return DrainNodeResponse()
        }
        switch context.system.machine.state.drainedNode {
        case .some(node): break
        case .some(let other):
            throw WireError.isNeeded(
                node,
                "node \(other) is drained: first casectl node undrain \(other)"
            )
        case nil:
            let count = await groupsNeeding(node, mayLead: true)
            guard count == 0 else {
                throw WireError.isNeeded(
                    node,
                    "\(count) groups have no quorum without it: see casectl cluster status"
                )
            }
            try await context.proposeSystem(.drainMember(node, isDrained: true), by: actor)
        }
        let count = await groupsNeeding(node, mayLead: false)
        return DrainNodeResponse.with { $0.groupsNeeding = UInt32(count) }
    }

    /// Counts the Raft groups that still need `node`. A group needs it until the leader confirms
    /// that the other up-to-date voters form a quorum. If `mayLead` is false, groups that `node`
    /// leads are counted too.
    private func groupsNeeding(_ node: NodeID, mayLead: Bool) async -> Int {
        var needing = Set([GroupID.system.rawValue] + context.shards.map(\.group.rawValue))
        let end = ContinuousClock.now + Self.quorumTime
        while true {
            for (id, group) in await led(except: mayLead ? nil : node) {
                let voters = group.members.filter(\.votes)
                let others = voters.filter(\.caughtUp).map { NodeID($0.node) }.filter {
                    $0 != node && context.isAlive($0)
                }
                if others.count > voters.count / 2 { needing.remove(id) }
            }
            guard !needing.isEmpty, ContinuousClock.now < end else { return needing.count }
            do { try await Task.sleep(for: Self.quorumPause) } catch { return needing.count }
        }
    }

    // MARK: Progress

    @Sendable
    private func progress(
        _ request: NodeProgressRequest,
        _ actor: Actor
    ) async throws -> NodeProgressResponse {
        let node = try member(request.nodeID).id
        let state = context.system.machine.state
        let led = await led()
        return NodeProgress(node: node, state: state, led: led)
            .response(isAlive: context.isAlive(node))
    }

    /// Collects each group's replication status from its leader. Leaders that do not respond are
    /// skipped.
    private func led(except skipped: NodeID? = nil) async -> [UInt32: LedGroup] {
        var groups: [UInt32: LedGroup] = [:]
        var own: [LedGroup] = []
        if let system = await context.system.led() { own.append(system) }
        for shard in context.shards {
            if let group = await shard.led() { own.append(group) }
        }
        for group in own where context.node != skipped { groups[group.group] = group }
        guard let calls else { return groups }
        await withTaskGroup(of: [LedGroup].self) { tasks in
            for peer in calls.links.peers where context.isAlive(peer) && peer != skipped {
                tasks.addTask {
                    await calls.led(at: peer, within: .milliseconds(Self.askMilliseconds))
                }
            }
            for await answer in tasks {
                for group in answer { groups[group.group] = group }
            }
        }
        return groups
    }
}

/// Computes a joining node's progress from the shard map and the leaders' reports.
private struct NodeProgress {
    let node: NodeID
    let state: SystemState
    let led: [UInt32: LedGroup]

    func response(isAlive: Bool) -> NodeProgressResponse {
        var groups = [group(.system, wanted: systemRole)]
        groups += state.shardMap.map { placement in
            group(GroupID(shard: placement.shard), wanted: role(in: placement))
        }
        let replacing = state.members.first { $0.isActive && $0.successor == node }
        let isPlanned = Placement.changes(state).isEmpty
        return NodeProgressResponse.with {
            $0.alive = isAlive
            $0.groups = groups.filter {
                $0.wanted != .nothing || $0.role == .learner || $0.role == .voter
            }
            $0.replacing = replacing?.member.id.rawValue ?? 0
            $0.waitsForThird = state.nodesForReplicas.count == 2
            $0.done =
                isAlive && isPlanned && replacing == nil
                && $0.groups.allSatisfy {
                    $0.role == $0.wanted && ($0.role != .learner || $0.caughtUp)
                }
        }
    }

    private func group(_ id: GroupID, wanted: ReplicaRole) -> GroupProgress {
        GroupProgress.with {
            $0.group = id.rawValue
            $0.wanted = wanted
            guard let group = led[id.rawValue] else { return }
            guard let member = group.members.first(where: { $0.node == node.rawValue }) else {
                $0.role = .nothing
                $0.lag = group.commit
                return
            }
            $0.role = member.votes ? .voter : .learner
            $0.lag = group.commit - min(member.match, group.commit)
            $0.caughtUp = member.caughtUp
        }
    }

    private var systemRole: ReplicaRole {
        let members = led[GroupID.system.rawValue]?.members ?? []
        let voting = members.filter(\.votes).map { NodeID($0.node) }
        guard state.nodesForReplicas.contains(node) else { return .nothing }
        return Placement.systemVoters(state, voting: voting).contains(node) ? .voter : .learner
    }

    private func role(in placement: ShardPlacement) -> ReplicaRole {
        if placement.target.contains(node) { return .voter }
        return state.learnersWanted(of: placement).contains(node) ? .learner : .nothing
    }
}

extension ServiceContext {
    func status(of member: Member) -> NodeStatus {
        NodeStatus.with {
            $0.nodeID = member.id.rawValue
            $0.address = clientAddress(of: member.id) ?? ""
            $0.peerAddress = member.peerAddress
            $0.alive = isAlive(member.id)
            $0.drained = system.machine.state.drainedNode == member.id
            $0.leaving = system.machine.state.member(member.id)?.isLeaving == true
        }
    }
}

extension Member {
    /// True if the registered peer address is a loopback or wildcard address, which other machines
    /// cannot reach.
    fileprivate var isForItsMachineAlone: Bool {
        RPCTarget(peerAddress).map { $0.isEachMachinesOwn || $0.isEverywhere } ?? false
    }
}

extension WireError {
    /// Returns the error for a member whose registered address cannot be reached from other
    /// machines.
    fileprivate static func listensForItsMachineAlone(_ member: Member) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .noPeers,
            message:
                """
                other machines can't reach node \(member.id), which is on record at \
                \(member.peerAddress). Restart it with --listen-host 0.0.0.0 --advertise \
                NAME:7400, where NAME is its machine's host name, and join again
                """
        )
    }

    /// The ID belongs to a removed node and cannot be reused. To Raft, the new node would look like
    /// the old member, but without the record of how it voted.
    fileprivate static func wasRemoved(_ node: NodeID, next: NodeID) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .idUsed,
            field: "node_id",
            message:
                "node \(node) was removed, and no id is used twice: the next free one is \(next)"
        )
    }

    /// The node ID is already registered with a different address.
    fileprivate static func joinsElsewhere(_ member: Member) -> WireError {
        WireError(
            code: Code.alreadyExists,
            kind: .exists,
            field: "node_id",
            message:
                """
                node \(member.id) is on record at \(member.peerAddress): casectl node set corrects \
                that, and casectl node remove undoes the join
                """
        )
    }

    /// The node is a voter in `shard`, so removing it could lose the quorum.
    fileprivate static func votes(_ node: NodeID, _ shard: ShardID) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .inUse,
            field: "node_id",
            message:
                """
                node \(node) votes in shard \(shard): replace it with casectl node replace --lost \
                \(node), or run casectl node decommission \(node)
                """
        )
    }

    fileprivate static func isNeeded(_ node: NodeID, _ reason: String) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .inUse,
            field: "node_id",
            message: "node \(node) can't be drained, because \(reason)"
        )
    }

    /// This node was started without the TLS material that it needs for peers.
    static let noPeers = WireError(
        code: Code.failedPrecondition,
        kind: .noPeers,
        message:
            "this node does not listen for other nodes: the key of the authority that it had made, "
            + "tls/ca.key, is gone. Restart it with --peer-certificate, --peer-key and --peer-roots (casectl tls node)"
    )

    fileprivate static func noNode(_ node: NodeID, _ reason: String) -> WireError {
        WireError(
            code: Code.notFound,
            kind: .notFound,
            field: "node_id",
            message: "node \(node) \(reason)"
        )
    }
}
