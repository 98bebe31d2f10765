import Synchronization

/// A counter that only increases. It is a relaxed atomic, so an update is thread-safe and takes a
/// few nanoseconds.
package final class Counter: Sendable {
    private let count = Atomic<UInt64>(0)

    package init() {}

    package var value: UInt64 { count.load(ordering: .relaxed) }

    package func add(_ number: UInt64 = 1) { count.add(number, ordering: .relaxed) }
}

/// A histogram of durations. Its lock is rarely contended, because only one or two threads write to
/// each histogram.
package final class Histogram: Sendable {
    /// The buckets' upper bounds, in ascending order. A final bucket is unbounded. They range from
    /// 0.1 ms, below which differences do not matter, to 10 s, by which every caller has timed out.
    package static let boundsNanoseconds: [UInt64] = [
        100_000, 250_000, 500_000, 1_000_000, 2_500_000, 5_000_000, 10_000_000, 25_000_000,
        50_000_000, 100_000_000, 250_000_000, 500_000_000, 1_000_000_000, 2_500_000_000,
        5_000_000_000, 10_000_000_000,
    ]

    package struct Counts: Equatable, Sendable {
        /// The count per bucket, including the final unbounded bucket.
        package var buckets = [UInt64](repeating: 0, count: boundsNanoseconds.count + 1)
        package var nanoseconds: UInt64 = 0

        package var count: UInt64 { buckets.reduce(0, +) }
    }

    private let counts = Mutex(Counts())

    package init() {}

    package var value: Counts { counts.withLock { $0 } }

    /// Records `times` observations of the given duration.
    package func observe(nanoseconds: UInt64, times: UInt64 = 1) {
        let bucket =
            Self.boundsNanoseconds.firstIndex { nanoseconds <= $0 } ?? Self.boundsNanoseconds.count
        counts.withLock { counts in
            counts.buckets[bucket] += times
            counts.nanoseconds &+= nanoseconds &* times
        }
    }
}
