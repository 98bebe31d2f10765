import Primitives
import ShardRuntime
import Synchronization

/// The machine's clock, which a test can move forward. To the node, the machine was suspended.
final class MovableClock: MachineClock {
    private let skipped = Atomic<Int64>(0)

    func advance(milliseconds: Int64) { skipped.add(milliseconds, ordering: .relaxed) }

    func wall() -> Timestamp {
        SystemClock.wall() + TimeSpan(milliseconds: skipped.load(ordering: .relaxed))
    }

    func monotonicMilliseconds() -> Int64 { SystemClock.monotonicMilliseconds() }

    func sinceBootMilliseconds() -> Int64 {
        monotonicMilliseconds() + skipped.load(ordering: .relaxed)
    }
}
