import Glibc
import ProcessSupport

/// Kills a node at a chosen step of a snapshot installation, detected by watching the store's
/// directory.
final class SnapshotAim: Sendable {
    enum Step: String, CaseIterable {
        case transfer = "while it came in"
        case prepared = "when it had been checked"
        case swap = "when the old store's log had been removed"
        case installed = "when it was in the store's place"

        /// Part of the name of the file that is left behind if the node is killed during this step.
        /// Nil if the step is too short to reliably leave such a file.
        var leaves: String? {
            switch self {
            case .transfer: ".incoming."
            case .prepared: ".snapshot-"
            case .swap, .installed: nil
            }
        }

        fileprivate func begins(with event: DirectoryWatch.Event) -> Bool {
            let name = event.name
            return switch self {
            case .transfer: event.kind == .created && name.hasSuffix(".incoming.sqlite")
            case .prepared: event.kind == .movedHere && name.contains(".snapshot-")
            case .swap: event.kind == .removed && Self.isStore(name, suffix: ".sqlite-wal")
            case .installed: event.kind == .movedHere && Self.isStore(name, suffix: ".sqlite")
            }
        }

        /// Returns whether the file belongs to a shard's live store rather than a copy.
        private static func isStore(_ name: String, suffix: String) -> Bool {
            guard name.hasPrefix("shard-"), name.hasSuffix(suffix) else { return false }
            return !name.dropLast(suffix.count).contains(".")
        }
    }

    private struct State {
        var target: (node: NodeProcess, step: Step, pieces: Int)?
        var isComingIn = false
        var installed = 0
    }

    private let state = Locked(State())

    /// The number of snapshots installed so far.
    var installed: Int { state.withLock { $0.installed } }

    /// Kills the node as soon as `step` begins. For the transfer step, first waits for `pieces`
    /// chunks.
    func shoot(_ node: NodeProcess, at step: Step, pieces: Int = 0) {
        state.withLock { state in
            state.target = (node, step, pieces)
            state.isComingIn = false
        }
    }

    /// Handles an event in the store's directory.
    func saw(_ event: DirectoryWatch.Event) {
        state.withLock { state in
            if Step.installed.begins(with: event) { state.installed += 1 }
            guard let target = state.target else { return }
            if target.step.begins(with: event) {
                state.isComingIn = true
            } else if state.isComingIn, event.kind == .written,
                event.name.hasSuffix(".incoming.sqlite")
            {
                state.target?.pieces -= 1
            }
            guard state.isComingIn, state.target?.pieces ?? 0 <= 0 else { return }
            target.node.signal(SIGKILL)
            state.target = nil
        }
    }
}
