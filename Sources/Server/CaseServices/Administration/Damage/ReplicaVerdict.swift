import CaseDirectory
import CaseStore
import Primitives

/// The conclusion from the checks of one group's replicas.
///
/// A replica with a damaged file has no vote, because a snapshot may have given the same damage to a
/// majority. The others are compared only at equal applied indexes.
struct ReplicaVerdict {
    /// The nodes about which the checks are conclusive. `.none` stands for the group as a whole.
    private(set) var checked: [NodeID] = []
    /// At most one for each of `checked`, ordered by node.
    private(set) var damage: [ReplicaDamage] = []
    /// True if every replica took part.
    private(set) var isComplete = false

    init(of group: GroupID, _ answers: [NodeID: CheckReplica.Answer], holderCount: Int) {
        var sound: [LogIndex: [NodeID]] = [:]
        for (node, answer) in answers.sorted(by: { $0.key < $1.key }) {
            let lost = answer.files.filter { file in
                answers.values.allSatisfy { other in other.files.contains { $0.part == file.part } }
            }
            if !answer.failure.isEmpty {
                damage.append(ReplicaDamage(of: group, on: node, answer.failure))
            } else if !answer.files.isEmpty {
                let files = lost.isEmpty ? answer.files : lost
                damage.append(ReplicaDamage(files, of: group, on: node, areLost: !lost.isEmpty))
            } else {
                sound[answer.index, default: []].append(node)
            }
        }
        checked = damage.map(\.node)
        let level: [NodeID] = sound.values.max { $0.count < $1.count } ?? []
        isComplete = answers.count == holderCount && sound.count <= 1
        let camps = Dictionary(grouping: level) { answers[$0]?.checksum }
        if let majority = camps.values.first(where: { $0.count * 2 > level.count }) {
            // A replica that was compared with no other is not thereby sound.
            if level.count > 1 || isComplete { checked += level }
            for node in level where !majority.contains(node) {
                let words = "its rows differ from those of nodes \(Self.list(majority))"
                damage.append(ReplicaDamage(of: group, on: node, words))
            }
        } else if !level.isEmpty {
            let words = "nodes \(Self.list(level)) differ, and no majority shows which is right"
            damage.append(ReplicaDamage(of: group, on: NodeID.none, words))
        }
        if isComplete || damage.contains(where: { $0.node == NodeID.none }) {
            checked.append(NodeID.none)
        }
        damage.sort { $0.node < $1.node }
    }

    private static func list(_ nodes: [NodeID]) -> String {
        nodes.map { "\($0)" }.joined(separator: " and ")
    }
}
