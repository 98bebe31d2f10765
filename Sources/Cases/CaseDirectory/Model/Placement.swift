import Primitives

/// Spreads replicas over nodes.
package enum Placement {
    /// Places each shard on up to `SystemLimits.replicasTarget` nodes. Shard `s` starts at node `s`
    /// modulo the node count, which spreads replicas and preferred leaders evenly.
    package static func spread(shardCount: Int, over nodes: [NodeID]) -> [ShardTarget] {
        let sorted = nodes.sorted()
        guard !sorted.isEmpty else { return [] }
        let copies = min(sorted.count, SystemLimits.replicasTarget)
        return (0..<shardCount).map { shard in
            let chosen = (0..<copies).map { sorted[(shard + $0) % sorted.count] }
            assert(Set(chosen).count == copies)
            return ShardTarget(shard: ShardID(UInt16(shard)), nodes: chosen)
        }
    }

    /// Chooses the system group's voters: an odd number of nodes up to
    /// `SystemLimits.systemVotersMax`, preferring current voters. All other nodes are learners.
    ///
    /// An even number adds no fault tolerance. With two voters, losing either one stops the group.
    package static func systemVoters(_ state: SystemState, voting: [NodeID]) -> [NodeID] {
        let eligible = state.nodesForReplicas
        guard !eligible.isEmpty else { return voting }
        let most = min(eligible.count, SystemLimits.systemVotersMax)
        let count = most.isMultiple(of: 2) ? most - 1 : most
        let stay = eligible.filter { voting.contains($0) }
        let others = eligible.filter { !voting.contains($0) }
        return (stay + others).prefix(count).sorted()
    }

    /// Returns a new target (the planned list of nodes) for each shard that should move. Empty if
    /// no move is needed.
    ///
    /// A node that is being replaced is swapped for its successor immediately. Any other change
    /// waits until the shard has finished its previous move. Otherwise a node could be a member of
    /// the shard without appearing in the shard map, either as a target or as a reported member.
    package static func changes(_ state: SystemState) -> [ShardTarget] {
        let eligible = state.nodesForReplicas
        guard !eligible.isEmpty else { return [] }
        var targets = state.shardMap.map { succeeded($0.target, state) }
        var loads = ReplicaCounts(eligible, targets)
        let isGrown = eligible.count >= SystemLimits.replicasTarget
        for (position, placement) in state.shardMap.enumerated() where isGrown {
            guard targets[position].count < SystemLimits.replicasTarget,
                placement.hasArrived || targets[position].count < placement.target.count
            else { continue }
            targets[position] = loads.fill(targets[position], from: position)
        }
        for (position, placement) in state.shardMap.enumerated() where eligible.count == 2 {
            // If only two of a shard's planned voters remain, plan for one instead: with two, the
            // shard stops if either fails. This happens if a third node joins and is removed again
            // before the shard has moved.
            guard targets[position].count == 2, placement.target.count > 2 else { continue }
            let stays = placement.voters.first { targets[position].contains($0) }
            targets[position] = [stays ?? targets[position][0]]
        }
        loads.level(&targets) { state.shardMap[$0].hasArrived }
        if zip(state.shardMap, targets).allSatisfy({ $0.hasArrived && $0.target == $1 }) {
            while moveLeader(&targets, among: eligible) {}
        }
        return zip(state.shardMap, targets).compactMap { placement, nodes in
            nodes == placement.target || nodes.isEmpty
                ? nil : ShardTarget(shard: placement.shard, nodes: nodes)
        }
    }

    /// Moves one preferred leadership to a node that has at least two fewer, and returns false if
    /// none can move. Only a replica can lead, so it may pass through nodes in between, each of
    /// which takes one shard and gives another.
    private static func moveLeader(_ targets: inout [[NodeID]], among nodes: [NodeID]) -> Bool {
        let led = Dictionary(grouping: targets.indices) { targets[$0].first }
        func count(_ node: NodeID) -> Int { led[node]?.count ?? 0 }
        let least = nodes.map(count).min() ?? 0
        for giver in nodes where count(giver) > least + 1 {
            var paths: [(node: NodeID, steps: [(shard: Int, slot: Int)])] = [(giver, [])]
            var next = 0
            while next < paths.count {
                let (node, steps) = paths[next]
                if count(node) + 1 < count(giver) {
                    for step in steps { targets[step.shard].swapAt(0, step.slot) }
                    return true
                }
                for shard in led[node] ?? [] {
                    for (slot, other) in targets[shard].enumerated()
                    where !paths.contains(where: { $0.node == other }) {
                        paths.append((other, steps + [(shard, slot)]))
                    }
                }
                next += 1
            }
        }
        return false
    }

    /// Updates a shard's planned nodes (`target`). Each node that is leaving the cluster is
    /// replaced by its successor, or dropped if it has none.
    private static func succeeded(_ target: [NodeID], _ state: SystemState) -> [NodeID] {
        var nodes: [NodeID] = []
        for node in target {
            guard let heir = state.heir(of: node), !nodes.contains(heir) else { continue }
            nodes.append(heir)
        }
        return nodes
    }
}

/// The planned number of replicas per node.
private struct ReplicaCounts {
    private let nodes: [NodeID]
    private var counts: [Int]

    init(_ nodes: [NodeID], _ targets: [[NodeID]]) {
        self.nodes = nodes
        counts = nodes.map { node in targets.count { $0.contains(node) } }
    }

    /// Adds the least loaded nodes to `target`, a shard's planned nodes, until it has enough
    /// replicas.
    ///
    /// The node list is first rotated to begin at index `start`. That order breaks ties between
    /// equally loaded nodes, and the result keeps it. The result's first node is the preferred
    /// leader, so different `start` values spread the leaders across nodes.
    mutating func fill(_ target: [NodeID], from start: Int) -> [NodeID] {
        let turned = nodes.indices.map { ($0 + start) % nodes.count }
        var chosen = Set(target)
        while chosen.count < SystemLimits.replicasTarget {
            let free = turned.filter { !chosen.contains(nodes[$0]) }
            guard let next = free.min(by: { counts[$0] < counts[$1] }) else { break }
            counts[next] += 1
            chosen.insert(nodes[next])
        }
        return turned.map { nodes[$0] }.filter { chosen.contains($0) }
    }

    /// Moves replicas from the most loaded node to the least loaded, until their loads differ by at
    /// most one or no permitted move helps.
    mutating func level(_ targets: inout [[NodeID]], mayMove: (Int) -> Bool) {
        var moved = Set<Int>()
        while let most = counts.indices.max(by: { counts[$0] < counts[$1] }),
            let least = counts.indices.min(by: { counts[$0] < counts[$1] }),
            counts[most] - counts[least] > 1,
            let shard = targets.indices.first(where: {
                !moved.contains($0) && mayMove($0) && targets[$0].contains(nodes[most])
                    && !targets[$0].contains(nodes[least])
                    && targets[$0].count >= SystemLimits.replicasTarget
            }),
            let slot = targets[shard].firstIndex(of: nodes[most])
        {
            targets[shard][slot] = nodes[least]
            counts[most] -= 1
            counts[least] += 1
            moved.insert(shard)
        }
    }
}

extension SystemState {
    /// The members that may hold replicas, sorted by id.
    package var nodesForReplicas: [NodeID] {
        members.filter(\.mayHoldReplicas).map(\.member.id)
    }

    /// The members that bootstrapped the cluster, sorted by id. Their join time equals the
    /// cluster's creation time.
    package var founders: [NodeID] {
        members.filter { $0.joinedAt == cluster?.createdAt }.map(\.member.id)
    }

    /// Returns the voters that a shard had when the cluster was created. Nodes use this list to
    /// bootstrap the shard's replicas.
    package func firstVoters(of shard: ShardID) -> [NodeID] {
        let first = Placement.spread(shardCount: shardCount, over: founders)
        return Int(shard.rawValue) < first.count ? first[Int(shard.rawValue)].nodes : []
    }

    /// Follows the chain of replacements from `node` and returns the last node. Nil if that node
    /// may not hold replicas.
    package func heir(of node: NodeID) -> NodeID? {
        var next = node
        // The loop ends because no command closes a circle of successors.
        while let record = member(next), let successor = record.successor { next = successor }
        return member(next)?.mayHoldReplicas == true ? next : nil
    }

    /// Returns the nodes that should be learners of a shard.
    ///
    /// While the cluster has fewer than `SystemLimits.replicasTarget` nodes, every non-voter is a
    /// learner. It then already has the data when the cluster grows and it becomes a voter.
    package func learnersWanted(of placement: ShardPlacement) -> [NodeID] {
        let eligible = nodesForReplicas
        guard eligible.count < SystemLimits.replicasTarget else { return [] }
        return eligible.filter { !placement.target.contains($0) }
    }

    /// Returns true if the voters and learners last reported by the shard's leader match the
    /// desired membership.
    package func isInPlace(_ placement: ShardPlacement) -> Bool {
        Set(placement.voters) == Set(placement.target)
            && Set(placement.learners) == Set(learnersWanted(of: placement))
    }

    /// The nodes that are leaving but are still members of at least one shard.
    package var nodesLeaving: [NodeID] {
        members.filter { record in
            record.isLeaving
                && shardMap.contains { belongs(record.member.id, to: $0) }
        }.map(\.member.id)
    }

    /// Whether a node holds, or should hold, a replica of a shard.
    package func belongs(_ node: NodeID, to placement: ShardPlacement) -> Bool {
        placement.voters.contains(node) || placement.learners.contains(node)
            || placement.target.contains(node) || learnersWanted(of: placement).contains(node)
    }
}
