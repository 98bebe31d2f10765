import BinaryCoding
import Primitives

/// The voters and learners of a group. This is Raft's only source of truth for membership.
///
/// Invariants (`isValid`): a learner is not a voter. Each node in `learnersNext` is still an
/// outgoing voter. Outside a joint configuration, the outgoing voters and `learnersNext` are empty
/// and `autoLeave` is false.
package struct Configuration: Hashable, Sendable {
    /// The voters. A joint configuration has an incoming and an outgoing set.
    package internal(set) var voters: JointQuorum
    /// Members that receive the log but do not count for commits or elections. Sorted by ID.
    package internal(set) var learners: [NodeID]
    /// Outgoing voters that become learners when the group leaves the joint configuration. Sorted
    /// by ID.
    package internal(set) var learnersNext: [NodeID]
    /// If true, the leader automatically ends the joint-consensus phase once the joint
    /// configuration is applied.
    package internal(set) var autoLeave: Bool

    /// Creates a configuration. The lists do not need to be sorted.
    package init(
        voters: some Sequence<NodeID> = [],
        votersOutgoing: some Sequence<NodeID> = [],
        learners: some Sequence<NodeID> = [],
        learnersNext: some Sequence<NodeID> = [],
        autoLeave: Bool = false
    ) {
        self.voters = JointQuorum(
            incoming: MajorityQuorum(voters),
            outgoing: MajorityQuorum(votersOutgoing)
        )
        self.learners = MajorityQuorum(learners).voters
        self.learnersNext = MajorityQuorum(learnersNext).voters
        self.autoLeave = autoLeave
    }

    /// Whether a joint-consensus membership change is in progress.
    package var isJoint: Bool { !voters.outgoing.voters.isEmpty }

    /// All voters and learners, sorted by ID.
    package var members: [NodeID] { MajorityQuorum(voters.voters + learners).voters }

    /// Whether `id` is a voter or a learner.
    package func contains(_ id: NodeID) -> Bool { voters.contains(id) || learners.contains(id) }

    /// Whether the group has exactly one voter and is not in a joint configuration.
    package var isSingleVoter: Bool { voters.incoming.voters.count == 1 && !isJoint }

    /// Whether the invariants documented on this type hold. Configurations received from peers are
    /// checked with this.
    package var isValid: Bool {
        guard !members.contains(.none) else { return false }
        guard learners.allSatisfy({ !voters.contains($0) }) else { return false }
        guard learnersNext.allSatisfy({ voters.outgoing.contains($0) }) else { return false }
        guard learnersNext.allSatisfy({ !voters.incoming.contains($0) }) else { return false }
        return isJoint || (learnersNext.isEmpty && !autoLeave)
    }
}

extension Configuration: CustomStringConvertible {
    /// A summary such as `voters=(1 2)&&(1) learners=(3) autoleave`.
    package var description: String {
        func list(_ ids: [NodeID]) -> String {
            "(" + ids.map(\.description).joined(separator: " ") + ")"
        }
        var text = "voters=" + list(voters.incoming.voters)
        if isJoint { text += "&&" + list(voters.outgoing.voters) }
        if !learners.isEmpty { text += " learners=" + list(learners) }
        if !learnersNext.isEmpty { text += " learners_next=" + list(learnersNext) }
        if autoLeave { text += " autoleave" }
        return text
    }
}

extension Configuration: BinaryCodable {
    /// Writes the four ID lists, then `autoLeave`.
    package func encode(to writer: inout ByteWriter) {
        for ids in [voters.incoming.voters, voters.outgoing.voters, learners, learnersNext] {
            writer.write(array: ids)
        }
        writer.write(autoLeave)
    }

    /// Decodes a configuration. Throws if it violates the invariants.
    package init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(
            voters: try reader.array(),
            votersOutgoing: try reader.array(),
            learners: try reader.array(),
            learnersNext: try reader.array(),
            autoLeave: try reader.bool()
        )
        guard isValid else { throw reader.malformed("a configuration contradicts itself") }
    }
}
