/// One fault of a plan: its kind, start time, duration and target nodes.
package struct PlannedFault: Hashable, Codable, Sendable {
    /// The fault's zero-based index in the plan.
    package var number: Int
    package var kind: FaultKind
    /// The start time, in milliseconds since fault injection began.
    package var startsAt: Int
    /// The duration, in milliseconds.
    package var lasts: Int
    /// The zero-based positions of the affected nodes in the test cluster. A replacement node takes
    /// the position of the node that it replaces.
    package var slots: [Int]
    /// The fault's magnitude: milliseconds for delays, slow syncs and clocks, a percentage for
    /// losses, and otherwise 0.
    package var strength: Int

    /// The end time, in milliseconds since fault injection began.
    package var endsAt: Int { startsAt + lasts }

    /// Returns true if one of the two faults suspends a node, and the other may take a node down at
    /// about the same time. Suspending a node is a useful test only if the other nodes keep
    /// working. A rollback is kept apart from all other faults: with a second one, it can lose a
    /// write.
    func disturbs(_ other: PlannedFault) -> Bool {
        let isApart =
            kind == .suspend && other.kind.mayEndNode
            || other.kind == .suspend && kind.mayEndNode
            || kind == .rollback || other.kind == .rollback
        return isApart && startsAt <= other.endsAt + FaultPlan.recovery
            && endsAt + FaultPlan.recovery >= other.startsAt
    }

    /// A one-line, human-readable description.
    package var summary: String {
        let nodes = slots.map { "node \($0 + 1)" }.joined(separator: ", ")
        let force =
            switch kind {
            case .loss: " \(strength) %"
            case .delay, .jitter, .diskSlow, .clockJump: " \(strength) ms"
            case .clockDrift: " \(strength) ms/s"
            default: ""
            }
        return "\(kind.rawValue)\(force): \(nodes)"
    }
}
