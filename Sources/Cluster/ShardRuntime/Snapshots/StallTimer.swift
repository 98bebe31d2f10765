import NIOCore
import Synchronization

/// Detects a transfer that has stopped making progress. Thread-safe.
package final class StallTimer: Sendable {
    private let loop: any EventLoop
    private let timeout: TimeAmount
    /// The time at which the transfer counts as stalled. Nil once the timer is stopped.
    private let deadline: Mutex<NIODeadline?>

    package init(on loop: any EventLoop, timeout: TimeAmount) {
        (self.loop, self.timeout) = (loop, timeout)
        deadline = Mutex(loop.now + timeout)
    }

    /// Calls `action` on the event loop if `timeout` passes without a call to `progressed` or `stop`.
    package func onStall(_ action: @escaping @Sendable () -> Void) {
        guard let deadline = deadline.withLock({ $0 }) else { return }
        loop.scheduleTask(deadline: deadline) { [self] in
            if self.deadline.withLock({ $0 }) == deadline { action() } else { onStall(action) }
        }
    }

    package func progressed() { deadline.withLock { $0? = loop.now + timeout } }

    package func stop() { deadline.withLock { $0 = nil } }
}
