import CaseDirectory
import Primitives

/// Supports simulations in which an admin adds and replaces nodes, and the cluster moves its
/// replicas automatically.
extension World {
    /// The maximum number of nodes created during a simulation.
    static var nodesMax: Int { 7 }

    /// Adds a node or replaces a running node.
    func changeMembers() {
        guard let directory, directory.cluster != nil else { return }
        dropRemoved(directory)
        guard !options.admitsNodes else { return changeMachines(directory) }
        guard let new = newcomer(directory) else {
            if nodes.count < Self.nodesMax { addNode() }
            return
        }
        let old = directory.members.filter { $0.isActive && $0.successor == nil }.map(\.member.id)
        // Prefer adding nodes until there are five, so that shards get spread over different nodes.
        if !old.isEmpty, old.count > 4 || chance(30) {
            replace(pick(old), by: new)
        } else {
            change(.addMember(member(new))) {}
        }
    }

    /// After fault injection has stopped, replaces each lost node with a new one.
    func replaceLost() {
        guard let directory else { return }
        dropRemoved(directory)
        let lost = directory.members.first {
            $0.isActive && $0.successor == nil && node($0.member.id)?.state == .lost
        }
        guard let lost, !options.admitsNodes else { return }
        if let new = newcomer(directory) { replace(lost.member.id, by: new) } else { addNode() }
    }

    private func replace(_ old: NodeID, by new: NodeID) {
        let isLost = node(old)?.state == .lost
        change(.replaceMember(old, with: member(new))) { [unowned self] in
            coverage[isLost ? .lostNodeReplaced : .memberReplaced] += 1
        }
    }

    private func newcomer(_ directory: SystemState) -> NodeID? {
        nodes.first { $0.state != .lost && directory.member($0.id) == nil }?.id
    }

    /// Stops removed nodes, as a real node exits when its peers reject it.
    private func dropRemoved(_ directory: SystemState) {
        for node in nodes
        where node.state != .lost && directory.member(node.id)?.isActive == false {
            killed(node)
            node.state = .lost
            checks.forget(node.id)
        }
    }

    func member(_ id: NodeID) -> Member {
        Member(
            id: id,
            peerAddress: "n\(id):1",
            clientAddress: "n\(id):2"
        )
    }

    /// Describes a pending replica move. Nil if placement is complete.
    var unfinishedPlacement: String? {
        guard let directory else { return "nobody has the map" }
        if isChangingMachines { return "an admission or a decommission is unanswered" }
        for record in directory.members where record.isActive {
            let id = record.member.id
            if let successor = record.successor {
                let holds = directory.shardMap.filter { directory.belongs(id, to: $0) }
                let system = leader(of: .system)?.view.configuration
                return "node \(id) is being replaced by \(successor), and has part in "
                    + "\(holds.map { "\($0)" }), \(system.map { "\($0)" } ?? "")"
            }
            if record.isDecommissioned { return "node \(id) is being decommissioned" }
            if node(id)?.state == .lost { return "the lost node \(id) is a member" }
        }
        if let move = Placement.changes(directory).first { return "shard \(move.shard) is to move" }
        for placement in directory.shardMap {
            let group = GroupID(shard: placement.shard)
            let voters = leader(of: group)?.view.configuration.voters.voters ?? []
            if Set(voters) != Set(placement.target) || Set(placement.voters) != Set(voters) {
                return "\(group) is at \(voters), and is to be at \(placement.target)"
            }
        }
        return nil
    }
}
