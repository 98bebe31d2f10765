/// The samples of a run, grouped into time buckets of equal length.
struct Timeline: Sendable {
    struct Bucket: Hashable, Sendable {
        var done = 0
        var refused = 0
        var unknown = 0
        var failed = 0
        /// The median latency of answered calls, in microseconds. Nil if no call was answered.
        var middle: Int64?
        /// The 99th percentile latency, in microseconds.
        var slow: Int64?

        var answered: Int { done + refused }
    }

    /// The maximum number of buckets: about one per two pixels of the chart.
    static let bucketsMax = 480
    /// The minimum length of a bucket, in microseconds.
    static let bucketMin: Int64 = 250_000

    let bucketMicroseconds: Int64
    let buckets: [Bucket]

    init(_ samples: [Journal.Sample], until end: Int64) {
        let wanted = end / Int64(Self.bucketsMax)
        // Round up to a multiple of 250 ms, so that rates are easy to read.
        let size = max(
            Self.bucketMin,
            (wanted + Self.bucketMin - 1) / Self.bucketMin * Self.bucketMin
        )
        bucketMicroseconds = size
        var buckets = [Bucket](repeating: Bucket(), count: Int(end / size) + 1)
        var latencies = [[Int64]](repeating: [], count: buckets.count)
        for sample in samples {
            let position = min(buckets.count - 1, Int(sample.at / size))
            switch sample.ending {
            case .done: buckets[position].done += 1
            case .refused: buckets[position].refused += 1
            case .unknown: buckets[position].unknown += 1
            case .failed: buckets[position].failed += 1
            }
            if sample.ending == .done || sample.ending == .refused {
                latencies[position].append(sample.latency)
            }
        }
        for position in buckets.indices where !latencies[position].isEmpty {
            let sorted = latencies[position].sorted()
            buckets[position].middle = sorted[sorted.count / 2]
            buckets[position].slow = sorted[min(sorted.count - 1, sorted.count * 99 / 100)]
        }
        self.buckets = buckets
    }

    /// Converts the number of calls in one bucket to calls per second.
    func rate(_ count: Int) -> Double {
        Double(count) * 1_000_000 / Double(bucketMicroseconds)
    }
}
