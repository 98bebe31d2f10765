import NIOCore
import Primitives
import Synchronization

/// Repeats an action on an event loop, at multiples of an interval that the action chooses.
///
/// An idle node spends most of its processor time on waking up. A node's timers therefore share
/// their deadlines: one wake-up serves all whose interval divides that moment.
package final class AlignedTimer: Sendable {
    /// Returns the next interval in milliseconds, or nil to wait for `fire`.
    package typealias Action = @Sendable () -> Int64?

    private struct State {
        var action: Action?
        var deadline: NIODeadline?
    }

    /// Shifts each node's deadlines, so that followers on one machine do not campaign at the same
    /// instant.
    static func shift(of node: NodeID) -> TimeAmount {
        .milliseconds(33 * Int64(node.rawValue % 1_000))
    }

    private let eventLoop: any EventLoop
    private let shift: UInt64
    private let state = Mutex(State())

    package init(on eventLoop: any EventLoop, node: NodeID) {
        self.eventLoop = eventLoop
        shift = UInt64(Self.shift(of: node).nanoseconds)
    }

    /// Runs `action` at once, and then as often as it asks.
    package func start(_ action: @escaping Action) {
        state.withLock { $0.action = action }
        schedule(eventLoop.now)
    }

    /// Runs the action at the next multiple of `milliseconds`, unless it is due sooner. Thread-safe.
    package func fire(within milliseconds: Int64) {
        let (now, interval) = (eventLoop.now.uptimeNanoseconds, UInt64(milliseconds) * 1_000_000)
        schedule(.uptimeNanoseconds(now + interval - (now + shift) % interval))
    }

    /// Stops the timer. An action that has begun still finishes.
    package func stop() { state.withLock { $0 = State() } }

    private func schedule(_ deadline: NIODeadline) {
        let isSooner = state.withLock { state in
            guard state.action != nil, deadline < state.deadline ?? .distantFuture else {
                return false
            }
            state.deadline = deadline
            return true
        }
        guard isSooner else { return }
        eventLoop.scheduleTask(deadline: deadline) { [self] in
            let action = state.withLock { state -> Action? in
                guard state.deadline == deadline else { return nil }  // A sooner one replaced it.
                state.deadline = nil
                return state.action
            }
            if let milliseconds = action?() { fire(within: milliseconds) }
        }
    }
}
