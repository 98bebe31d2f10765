import BinaryCoding
import Primitives

/// A membership change. It is the payload of a `.configurationChange` entry.
package struct ConfigurationChange: Hashable, Sendable {
    /// The change to one node's membership.
    package enum Action: UInt8, Sendable {
        /// Makes the node a voter.
        case addVoter = 0
        /// Removes the node from the group.
        case remove = 1
        /// Leaves the membership unchanged. It only serves to carry `context`.
        case update = 2
        /// Makes the node a learner, which receives the log but does not vote. A voter is demoted.
        case addLearner = 3
    }

    /// One step of a change.
    package struct Step: Hashable, Sendable {
        package var action: Action
        /// The node to change. A step for `NodeID.none` is skipped.
        package var node: NodeID

        package init(_ action: Action, _ node: NodeID) {
            self.action = action
            self.node = node
        }
    }

    /// Selects whether and how the change uses joint consensus.
    package enum Transition: UInt8, Sendable {
        /// Uses joint consensus only if the change has more than one step. The leader then ends the
        /// joint phase automatically.
        case automatic = 0
        /// Uses joint consensus. The leader ends the joint phase automatically once the change is
        /// applied.
        case jointAutoLeave = 1
        /// Uses joint consensus. The caller must end the joint phase later by proposing a change
        /// without steps.
        case jointExplicitLeave = 2
        /// Changes the membership without joint consensus. The change must have exactly one step.
        case single = 3
    }

    package var transition: Transition
    /// The steps, in the order to apply them. An empty list with the `.automatic` transition ends
    /// the joint-consensus phase.
    package var steps: [Step]
    /// Application data that the Raft core does not interpret.
    package var context: [UInt8]

    package init(transition: Transition = .automatic, steps: [Step] = [], context: [UInt8] = []) {
        self.transition = transition
        self.steps = steps
        self.context = context
    }

    /// The change that ends the joint-consensus phase.
    package static let leaveJoint = ConfigurationChange()

    /// The maximum number of steps in a change. It far exceeds any group's size, yet keeps the log
    /// entry small.
    package static let stepsMax = 64

    /// Whether this change ends the joint-consensus phase.
    package var leavesJoint: Bool { transition == .automatic && steps.isEmpty }

    /// Whether this change starts a joint-consensus phase, and whether that phase ends
    /// automatically.
    package var entersJoint: (Bool, autoLeave: Bool) {
        switch transition {
        case .single: (false, false)
        case .automatic: (steps.count > 1, true)
        case .jointAutoLeave: (true, true)
        case .jointExplicitLeave: (true, false)
        }
    }
}

extension ConfigurationChange.Transition: BinaryCodable {}
extension ConfigurationChange.Action: BinaryCodable {}

extension ConfigurationChange.Step: BinaryCodable {
    package func encode(to writer: inout ByteWriter) {
        writer.write(action)
        writer.write(node)
    }

    package init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        self.init(try reader.value(), try reader.value())
    }
}

extension ConfigurationChange: BinaryCodable {
    /// Encodes the change. `leaveJoint` is encoded as zero bytes, so the leader's limit on
    /// uncommitted bytes never rejects it. A leader must always be able to end a joint-consensus
    /// phase.
    package func encode(to writer: inout ByteWriter) {
        if leavesJoint, context.isEmpty { return }
        writer.write(transition)
        writer.write(array: steps)
        writer.write(context)
    }

    /// Decodes a change. Empty input means `leaveJoint`.
    package init(from reader: inout ByteReader) throws(ProtoDecodingError) {
        guard reader.remaining > 0 else {
            self = .leaveJoint
            return
        }
        let transition = try reader.value(Transition.self)
        let steps = try reader.array(of: Step.self)
        guard steps.count <= Self.stepsMax else {
            throw reader.malformed("more than \(Self.stepsMax) steps")
        }
        guard transition != .single || steps.count == 1 else {
            throw reader.malformed("a single change without exactly one step")
        }
        self.init(transition: transition, steps: steps, context: try reader.data())
    }
}
