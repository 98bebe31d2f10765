import Synchronization

/// A metric that is updated as events happen. The type that sees the events declares it as a
/// property, and adds it to the node's ``MetricRegistry``.
package protocol Meter: Sendable {
    func write(to page: inout MetricPage)
}

/// The meters of one node. It is not global, because tests run several nodes in one process.
package final class MetricRegistry: Meter {
    private let meters = Mutex<[any Meter]>([])

    package init() {}

    package func register(_ new: any Meter...) { meters.withLock { $0 += new } }

    package func write(to page: inout MetricPage) {
        for meter in meters.withLock({ $0 }) { meter.write(to: &page) }
    }
}

/// A counter that only increases. It is a relaxed atomic, so an update is thread-safe and takes a
/// few nanoseconds.
package final class Counter: Meter {
    private let name: String, help: String
    private let count = Atomic<UInt64>(0)

    package init(_ name: String, _ help: String) { (self.name, self.help) = (name, help) }

    package var value: UInt64 { count.load(ordering: .relaxed) }

    package func add(_ number: UInt64 = 1) { count.add(number, ordering: .relaxed) }

    package func write(to page: inout MetricPage) { page.counter(name, help, value) }
}

/// A counter with one label, whose values are the cases of an enumeration. All are exported from
/// the start, so that a rate sees the first event.
package final class LabeledCounter<Label>: Meter
where Label: CaseIterable & Hashable & RawRepresentable<String> & Sendable {
    private let name: String, help: String, label: String
    private let counts = Mutex<[Label: UInt64]>([:])

    package init(_ name: String, _ help: String, by label: String) {
        (self.name, self.help, self.label) = (name, help, label)
    }

    package subscript(label: Label) -> UInt64 { counts.withLock { $0[label] ?? 0 } }

    package func add(_ label: Label) { counts.withLock { $0[label, default: 0] += 1 } }

    package func write(to page: inout MetricPage) {
        let series = Series(Label.allCases, by: label) { [$0.rawValue] }
        page.counter(name, help, series) { self[$0] }
    }
}

/// A histogram of durations. Its lock is rarely contended, because only one or two threads write to
/// each histogram.
package final class Histogram: Meter {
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

        package init() {}

        package var count: UInt64 { buckets.reduce(0, +) }

        package mutating func observe(nanoseconds: UInt64) {
            let bucket = boundsNanoseconds.firstIndex { nanoseconds <= $0 }
            buckets[bucket ?? boundsNanoseconds.count] += 1
            self.nanoseconds &+= nanoseconds
        }
    }

    private let name: String, help: String
    private let counts = Mutex(Counts())

    package init(_ name: String, _ help: String) { (self.name, self.help) = (name, help) }

    package var value: Counts { counts.withLock { $0 } }

    package func observe(nanoseconds: UInt64) {
        counts.withLock { $0.observe(nanoseconds: nanoseconds) }
    }

    package func write(to page: inout MetricPage) {
        page.histogram(name, help, Series(value)) { $0 }
    }
}
