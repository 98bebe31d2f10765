import Primitives

/// The reason why a change cannot be applied to the current configuration. Every replica gets the
/// same error.
package enum ConfigurationChangeError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The configuration is already joint. Leave it before entering another joint configuration.
    case alreadyJoint
    /// A single-step change is not allowed in a joint configuration. Leave the joint configuration
    /// first.
    case simpleInJoint
    /// There is no joint configuration to leave.
    case notJoint
    /// A group without voters can't vote for a change.
    case noVoters
    /// The change would leave the group without voters.
    case removesAllVoters
    /// Changing more than one voter requires joint consensus, because the old and new majorities
    /// might not overlap.
    case moreThanOneVoter

    package var description: String {
        switch self {
        case .alreadyJoint: "config is already joint"
        case .simpleInJoint: "can't apply simple config change in joint config"
        case .notJoint: "can't leave a non-joint config"
        case .noVoters: "can't make a zero-voter config joint"
        case .removesAllVoters: "removed all voters"
        case .moreThanOneVoter: "more than one voter changed without entering joint config"
        }
    }
}

/// Computes the result of a membership change: the new configuration, and the replication progress
/// of each member.
///
/// It works on copies, so an error leaves the replica's state unchanged.
struct ConfigurationChanger {
    private var configuration: Configuration
    private var progress: ProgressTable
    private let lastIndex: LogIndex

    /// Starts from the current configuration. The leader begins probing new members at `lastIndex`.
    init(configuration: Configuration, progress: ProgressTable, lastIndex: LogIndex) {
        self.configuration = configuration
        self.progress = progress
        self.lastIndex = lastIndex
    }

    typealias Outcome = (configuration: Configuration, progress: ProgressTable)

    /// Applies a membership change. Depending on `change`, this leaves joint consensus, enters it,
    /// or changes the members directly.
    consuming func apply(
        _ change: ConfigurationChange
    ) throws(ConfigurationChangeError) -> Outcome {
        if change.leavesJoint { return try leaveJoint() }
        let (joint, autoLeave) = change.entersJoint
        if joint { return try enterJoint(change.steps, autoLeave: autoLeave) }
        return try simple(change.steps)
    }

    /// Applies a change that affects at most one voter. The old and new majorities then always
    /// overlap, so joint consensus is not needed.
    consuming func simple(
        _ steps: [ConfigurationChange.Step]
    ) throws(ConfigurationChangeError) -> Outcome {
        guard !configuration.isJoint else { throw .simpleInJoint }
        let before = configuration.voters.incoming
        try take(steps)
        let after = configuration.voters.incoming
        let changed =
            before.voters.count { !after.contains($0) }
            + after.voters.count { !before.contains($0) }
        guard changed <= 1 else { throw .moreThanOneVoter }
        return checked()
    }

    /// Enters a joint configuration. The previous voters become the outgoing set, and decisions
    /// need a majority of both sets.
    consuming func enterJoint(
        _ steps: [ConfigurationChange.Step],
        autoLeave: Bool
    ) throws(ConfigurationChangeError) -> Outcome {
        guard !configuration.isJoint else { throw .alreadyJoint }
        guard !configuration.voters.incoming.voters.isEmpty else { throw .noVoters }
        configuration.voters.outgoing = configuration.voters.incoming
        try take(steps)
        configuration.autoLeave = autoLeave
        return checked()
    }

    /// Leaves the joint configuration. Applies pending demotions and drops the nodes that are no
    /// longer members.
    consuming func leaveJoint() throws(ConfigurationChangeError) -> Outcome {
        guard configuration.isJoint else { throw .notJoint }
        for id in configuration.learnersNext {
            configuration.learners.insertSorted(id)
            progress[id]?.isLearner = true
        }
        configuration.learnersNext = []
        let outgoing = configuration.voters.outgoing.voters
        configuration.voters.outgoing = MajorityQuorum()
        configuration.autoLeave = false
        for id in outgoing where !configuration.contains(id) { progress[id] = nil }
        return checked()
    }

    private mutating func take(
        _ steps: [ConfigurationChange.Step]
    ) throws(ConfigurationChangeError) {
        for step in steps where step.node != .none {
            switch step.action {
            case .addVoter: makeVoter(step.node)
            case .addLearner: makeLearner(step.node)
            case .remove: remove(step.node)
            case .update: break
            }
        }
        guard !configuration.voters.incoming.voters.isEmpty else { throw .removesAllVoters }
    }

    private mutating func makeVoter(_ id: NodeID) {
        admit(id, isLearner: false)
        progress[id]?.isLearner = false
        configuration.learners.removeAll { $0 == id }
        configuration.learnersNext.removeAll { $0 == id }
        configuration.voters.incoming.insert(id)
    }

    /// Makes a node a learner. If the node still votes in the old half of a joint configuration, it
    /// is kept in `learnersNext` until the joint phase ends.
    private mutating func makeLearner(_ id: NodeID) {
        guard let known = progress[id] else {
            admit(id, isLearner: true)
            configuration.learners.insertSorted(id)
            return
        }
        guard !known.isLearner else { return }
        remove(id)
        progress[id] = known
        if configuration.voters.outgoing.contains(id) {
            configuration.learnersNext.insertSorted(id)
        } else {
            progress[id]?.isLearner = true
            configuration.learners.insertSorted(id)
        }
    }

    private mutating func remove(_ id: NodeID) {
        guard progress[id] != nil else { return }
        configuration.voters.incoming.remove(id)
        configuration.learners.removeAll { $0 == id }
        configuration.learnersNext.removeAll { $0 == id }
        if !configuration.voters.outgoing.contains(id) { progress[id] = nil }
    }

    /// Starts tracking a new member. It counts as recently active, so that the leader does not step
    /// down before the member has had time to respond.
    private mutating func admit(_ id: NodeID, isLearner: Bool) {
        guard progress[id] == nil else { return }
        progress[id] = progress.newcomer(
            next: max(lastIndex, LogIndex(1)),
            isLearner: isLearner,
            recentActive: true
        )
    }

    private func checked() -> Outcome {
        precondition(
            configuration.isValid,
            "a change led to a configuration that contradicts itself"
        )
        precondition(
            progress.ids == configuration.members,
            "progress is kept for the members and for nobody else"
        )
        return (configuration, progress)
    }
}
