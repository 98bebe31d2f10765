import Primitives

/// The next step of a node without data.
package enum JoinStep: Equatable, Sendable {
    /// Found a cluster with these members. This node is the first of them.
    case found([Member])
    /// Ask the members at these addresses for admission.
    case ask([String])
    /// Wait, and tell the operator why.
    case wait(String)

    /// Decides from the answers of the other nodes.
    ///
    /// Only the first of the named peers founds, and only if all of them are empty and name the
    /// same peers. A founder is known by its key, so a disk takes part in at most one cluster.
    package init(_ own: Introduction, answers: [Introduction]) {
        let members = answers.filter { !$0.cluster.isEmpty }
        let named = own.peers.compactMap { peer in ([own] + answers).first { $0.address == peer } }
        let silent = own.peers.filter { peer in !named.contains { $0.address == peer } }
        if let refusal = answers.lazy.compactMap(\.formatRefusal).first {
            self = .wait(refusal)
        } else if let other = members.first(where: { $0.cluster != members[0].cluster }) {
            self = .wait(
                "\(members[0].address) and \(other.address) belong to different clusters: stop the wrong one, and move its data aside"
            )
        } else if !members.isEmpty {
            self = .ask(members.map(\.address))
        } else if !silent.isEmpty {
            self = .wait(
                "no member answers, and no cluster is founded without \(silent.joined(separator: ", ")). If disks were lost, see \(AdmissionDecision.runbook)"
            )
        } else if !named.contains(where: \.mayBootstrap) {
            self = .wait(
                "all peers are empty. If this is a new cluster, start them once with --bootstrap. If their disks were lost, restore a backup: see Deploy/Guide/operations/backup.md"
            )
        } else if let other = named.first(where: { $0.peers != own.peers }) {
            self = .wait("\(other.address) was started with other --peers")
        } else if own.address != own.peers.first || answers.contains(where: \.isJoining) {
            self = .wait("\(own.peers.first ?? "") is about to found the cluster")
        } else {
            let count = named.count < SystemLimits.replicasTarget ? 1 : SystemLimits.replicasTarget
            self = .found(zip(UInt64(1)..., named.prefix(count)).map { $1.member(NodeID($0)) })
        }
    }
}

/// A member's decision on an empty node that asks for admission.
package enum AdmissionDecision: Equatable, Sendable {
    case admitted(AdmissionRecord)
    /// Propose this command, and decide again.
    case propose(SystemCommand)
    case wait(String)

    package static let runbook = "the runbook Deploy/Guide/runbooks/lost-quorum.md"

    /// `own` is the deciding member's admission, and `state` is nil until its cluster runs. A stale
    /// state is safe, because the system group checks the command again.
    package init(
        on candidate: Introduction,
        own: AdmissionRecord?,
        _ state: SystemState?,
        isAlive: (NodeID) -> Bool
    ) {
        if let refusal = candidate.formatRefusal {
            self = .wait(refusal)
        } else if let decision = state?.decide(on: candidate, isAlive) {
            self = decision
        } else if var own, own.isFounder, let founder = own.members.first(where: candidate.matches)
        {
            own.node = founder.id
            self = .admitted(own)
        } else {
            self = .wait(
                "the cluster has not started yet. If two founders have lost their disks before it ever ran, empty all nodes, and start them with --bootstrap again"
            )
        }
    }
}

extension SystemState {
    fileprivate func decide(
        on candidate: Introduction,
        _ isAlive: (NodeID) -> Bool
    ) -> AdmissionDecision? {
        guard let cluster else { return nil }
        guard !isDecommissioned(candidate.address) else {
            return .wait(
                "this name was decommissioned. To let it back in, run: casectl node readmit \(candidate.address)"
            )
        }
        let newcomer = candidate.member(nextNodeID)
        let named = members.last {
            $0.mayHoldReplicas && $0.member.peerAddress == candidate.address
        }
        guard let holder = named?.member else { return .propose(.addMember(newcomer)) }
        if candidate.matches(holder), !hasTakenPart(holder.id) {
            let isFounder = founders.contains(holder.id)
            let fellows = isFounder ? founders : activeMembers.map(\.id)
            return .admitted(
                AdmissionRecord(
                    cluster: cluster.id,
                    node: holder.id,
                    members: fellows.compactMap { member($0)?.member },
                    isFounder: isFounder
                )
            )
        }
        guard !isAlive(holder.id) else {
            return .wait("node \(holder.id) has this name and still answers, so it is not replaced")
        }
        // Without a quorum no replica can move, and only the predecessor's disk could help.
        let stuck = shardMap.count { placement in
            placement.voters.contains(holder.id)
                && placement.voters.count(where: isAlive) <= placement.voters.count / 2
        }
        guard stuck == 0 else {
            return .wait(
                "\(stuck) shards have no quorum without node \(holder.id), which had this name. Start the other nodes. If their disks are lost too, see \(AdmissionDecision.runbook)"
            )
        }
        return .propose(.replaceMember(holder.id, with: newcomer))
    }
}

extension Introduction {
    /// Nil unless the node's program is too old to share a cluster with this one.
    fileprivate var formatRefusal: String? {
        versionKnown < .first ? "\(address) runs a casenode with an older data format" : nil
    }

    /// This node as a member that has not started yet.
    fileprivate func member(_ id: NodeID) -> Member {
        Member(
            id: id,
            peerAddress: address,
            clientAddress: address,
            versionKnown: versionKnown,
            publicKey: publicKey
        )
    }

    fileprivate func matches(_ member: Member) -> Bool {
        member.peerAddress == address && member.publicKey == publicKey
    }
}

extension AdmissionRecord {
    package var brokenInvariant: String? {
        cluster.count == ClusterFounding.idBytes && node != .none
            ? nil : "names no cluster or no node"
    }
}
