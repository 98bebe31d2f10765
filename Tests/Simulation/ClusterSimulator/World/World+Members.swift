import Primitives
import RaftCore

/// Adds nodes, replaces members and transfers leadership. The simulator acts as the operator. It
/// also decides which nodes hold each shard, which is normally the coordinator's job.
extension World {
    /// The interval between repair steps, in microseconds.
    private static let repairTime: Int64 = 400_000

    var groups: [GroupID] {
        [.system] + (0..<options.shards).map { GroupID(shard: ShardID(UInt16($0))) }
    }

    /// Returns the group's leader with the highest term.
    func leader(of group: GroupID) -> (any ReplicaEndpoint)? {
        nodes.compactMap { $0.process?.replica(of: group) }
            .filter { $0.view.role == .leader }
            .max { $0.view.term < $1.view.term }
    }

    /// Creates and starts a node with no data.
    func addNode() {
        let node = SimulatedNode(
            NodeID(UInt64(nodes.count) + 1),
            machine: machineName(nodes.count + 1),
            clock: SimulatedClock(drift: 0),
            isFounder: false
        )
        add(node)
        start(node)
    }

    /// Makes a random membership change or leadership transfer.
    func changeSomething() {
        if options.placesReplicas, chance(80) { return changeMembers() }
        let group = options.movesCoordinator ? .system : pick(groups)
        guard let leader = leader(of: group) else { return }
        let configuration = leader.view.configuration
        guard !configuration.isJoint else { return }
        let voters = configuration.voters.incoming.voters
        if options.movesCoordinator || options.placesReplicas || chance(30) {
            coverage[.leadershipTransferred] += 1
            return leader.transfer(to: pick(voters))
        }
        let learners = configuration.learners
        if !learners.isEmpty, learners.count > 1 || chance(options.cutsAlongChanges ? 10 : 60) {
            let others = voters.filter { $0 != leader.view.id }
            guard others.count >= learners.count else { return }
            // Half of the time, partition the network while the voters are being replaced.
            if !options.cutsAlongChanges, chance(50) {
                plan(after: draw(0...30_000)) { [unowned self] in partition() }
            }
            return replace(Array(others.suffix(learners.count)), by: learners, leader)
        }
        let outside = nodes.filter { $0.state != .lost && !configuration.contains($0.id) }
        guard !outside.isEmpty else { return }
        leader.change(ConfigurationChange(steps: [.init(.addLearner, pick(outside).id)])) { _ in }
    }

    private func replace(_ old: [NodeID], by new: [NodeID], _ leader: any ReplicaEndpoint) {
        let change = ConfigurationChange(
            transition: .jointAutoLeave,
            steps: new.map { .init(.addVoter, $0) } + old.map { .init(.remove, $0) }
        )
        let isLost = old.contains { node($0)?.state == .lost }
        leader.change(change) { [unowned self] failure in
            guard failure == nil else { return }
            coverage[.memberReplaced] += 1
            if isLost { coverage[.lostNodeReplaced] += 1 }
        }
    }

    /// Cuts the network between departing and new members. This happens right after the leader
    /// enters a joint configuration, before most nodes know of the change.
    func jointBegan(_ configuration: Configuration) {
        guard options.cutsAlongChanges, !isHealing, chance(75) else { return }
        let (old, new) = (configuration.voters.outgoing, configuration.voters.incoming)
        let going = old.voters.filter { !new.contains($0) }
        guard !going.isEmpty else { return }
        coverage[.cutAlongChange] += 1
        // Put each node that is in both the old and the new configuration on a random side of the
        // partition.
        let side = going + old.voters.filter { new.contains($0) && chance(25) }
        for left in nodes.map(\.id) {
            for right in nodes.map(\.id) where side.contains(left) != side.contains(right) {
                network.cutLink(left.rawValue, right.rawValue, [.replicas])
            }
        }
        plan(after: draw(1_000_000...4_000_000)) { [unowned self] in network.openAll() }
    }

    /// After fault injection has stopped, replaces lost nodes and completes pending membership
    /// changes.
    func repair() {
        if options.placesReplicas {
            replaceLost()
            return plan(after: Self.repairTime) { [unowned self] in repair() }
        }
        let lost = nodes.filter { $0.state == .lost }.map(\.id)
        for group in groups {
            guard let leader = leader(of: group) else { continue }
            let configuration = leader.view.configuration
            guard !configuration.isJoint else { continue }
            let gone = configuration.voters.incoming.voters.first { lost.contains($0) }
            switch (gone, configuration.learners.first) {
            case (let gone?, let learner?) where !lost.contains(learner):
                replace([gone], by: [learner], leader)
            case (_, let learner?):
                leader.change(ConfigurationChange(steps: [.init(.remove, learner)])) { _ in }
            case (.some, nil):
                let outside = nodes.first { $0.state == .up && !configuration.contains($0.id) }
                guard let outside else { continue }
                leader.change(ConfigurationChange(steps: [.init(.addLearner, outside.id)])) { _ in }
            case (nil, nil): continue
            }
        }
        plan(after: Self.repairTime) { [unowned self] in repair() }
    }

    /// Describes a group whose membership has not settled. Nil if all have settled.
    var unfinishedMembership: String? {
        if options.placesReplicas { return unfinishedPlacement }
        for group in groups {
            guard let configuration = leader(of: group)?.view.configuration else { continue }
            if configuration.isJoint || !configuration.learners.isEmpty {
                return "\(group) has \(configuration)"
            }
            for node in nodes where node.state == .lost && configuration.contains(node.id) {
                return "\(group) has the lost node \(node.id)"
            }
        }
        return nil
    }
}
