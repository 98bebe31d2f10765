#if CASECLUSTER_FAULTS
import Primitives

/// Process-level bugs that are injected one at a time, to check that the chaos harness detects
/// them. `DeliberateFault` has the lower-level bugs, which the simulator can detect too.
package enum DeliberateNodeFault: String, CaseIterable, Sendable {
    /// Leaks staff-only entries into the history that a requester sees.
    case showsNotes

    /// The environment variable that selects a `DeliberateNodeFault` or `DeliberateFault` at
    /// start-up.
    package static let variable = "CASECLUSTER_FAULT"

    /// The injected bug, if any. It is set before any other code runs.
    package nonisolated(unsafe) static var active: DeliberateNodeFault?

    var isOn: Bool { Self.active == self }

    /// Activates the `DeliberateNodeFault` or `DeliberateFault` called `name`. Returns false if
    /// there is none.
    package static func putIn(_ name: String) -> Bool {
        active = DeliberateNodeFault(rawValue: name)
        DeliberateFault.active = DeliberateFault(rawValue: name)
        return active != nil || DeliberateFault.active != nil
    }
}
#endif
