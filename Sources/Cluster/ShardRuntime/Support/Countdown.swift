import Synchronization

/// Tells which of several concurrent jobs ends last.
final class Countdown: Sendable {
    private let waiting: Atomic<Int>

    init(_ count: Int) { waiting = Atomic(count) }

    /// Counts one job as ended, and returns whether it was the last.
    func isLast() -> Bool { waiting.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 }
}
