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
        context.serveAdmin(&router, ClusterMethods.drainNode, drain)
        context.serveAdmin(&router, ClusterMethods.decommissionNode, decommission)
        context.serveAdmin(&router, ClusterMethods.readmitNode, readmit)
    }

    private func member(_ id: UInt64) throws(WireError) -> Member {
        let node = NodeID(id)
        guard let record = context.system.machine.state.member(node) else {
            throw .noNode(node, "is not a member of this cluster")
        }
        guard record.isActive else { throw .noNode(node, "was removed from this cluster") }
        return record.member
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

    /// Collects each group's replication status from its leader. Leaders that do not respond are
    /// skipped.
    private func led(except skipped: NodeID?) async -> [UInt32: LedGroup] {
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

extension WireError {
    fileprivate static func isNeeded(_ node: NodeID, _ reason: String) -> WireError {
        WireError(
            code: Code.failedPrecondition,
            kind: .inUse,
            field: "node_id",
            message: "node \(node) can't be drained, because \(reason)"
        )
    }

    fileprivate static func noNode(_ node: NodeID, _ reason: String) -> WireError {
        WireError(
            code: Code.notFound,
            kind: .notFound,
            field: "node_id",
            message: "node \(node) \(reason)"
        )
    }
}
