import CaseModel
import Primitives

// Commands that record the comparison of replicas, and the damage that nodes have found.
extension SystemState {
    mutating func requestVerification() -> String {
        changeVerification { $0.requests += 1 }
    }

    mutating func report(_ found: [ReplicaDamage], in group: UInt32, _ checked: [NodeID]) -> String
    {
        var next = damage.filter { $0.group != group || !checked.contains($0.node) }
        next += found.filter { $0.group == group && checked.contains($0.node) }
        next.sort { ($0.group, $0.node) < ($1.group, $1.node) }
        return changeVerification { $0.damage = next }
    }

    mutating func finishVerification(_ run: VerificationRun) -> String {
        changeVerification { record in
            // A former coordinator's report may arrive late.
            guard run.request >= record.last.request, run.night >= record.last.night else { return }
            record.last = run
        }
    }

    private mutating func changeVerification(_ change: (inout Verification) -> Void) -> String {
        var record = verification
        change(&record)
        if record != verification { store(.verification(record)) }
        return ""
    }

    /// The run that the coordinator owes, after an archive run or an admin's request. Nil if none.
    package var dueVerification: VerificationRun? {
        let night = archiveRuns.last { $0.finishedAt != nil }?.number ?? 0
        let last = verification.last
        guard night > last.night || verification.requests > last.request else { return nil }
        return VerificationRun(request: verification.requests, night: max(night, last.night))
    }

    /// Returns the nodes that serve a group's data: all members, or a shard's voters.
    package func holders(of group: GroupID) -> [NodeID] {
        guard let shard = group.shard else { return activeMembers.map(\.id) }
        return placement(of: shard)?.voters ?? []
    }

    /// The recorded damage, except that of replicas that have been removed since.
    package var damage: [ReplicaDamage] {
        verification.damage.filter { found in
            let group = GroupID(rawValue: found.group)
            let learners = group.shard.flatMap { placement(of: $0) }?.learners ?? []
            return found.node == NodeID.none || holders(of: group).contains(found.node)
                || learners.contains(found.node)
        }
    }

    /// One problem for each node with damage. It gives the reason of the first group.
    package var damageProblems: [Problem] {
        let all = damage
        return Set(all.map(\.node)).sorted().map { node in
            let own = all.filter { $0.node == node }
            let groups = own.map { GroupID(rawValue: $0.group).description }
            return Problem(
                .damagedData,
                of: groups.joined(separator: ", "),
                on: node,
                "\(own[0].reason). See Deploy/Guide/runbooks/corrupted-file.md"
            )
        }
    }
}

extension ReplicaDamage {
    /// Makes a record from untrusted words, which are shortened as those of a problem are.
    package init(of group: GroupID, on node: NodeID, _ words: String, isLostFile: Bool = false) {
        let reason = Problem(.damagedData, words).reason
        self.init(group: group.rawValue, node: node, reason: reason, isLostFile: isLostFile)
    }
}
