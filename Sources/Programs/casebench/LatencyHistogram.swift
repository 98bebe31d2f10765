/// A histogram of latencies in nanoseconds, with a relative error of at most 1/128 (0.8 %).
///
/// Below 128 ns each value has its own bucket. Above that, each power of two is divided into 128
/// buckets. A quantile is reported as the upper bound of its bucket, so it is never below the true
/// value and at most 0.8 % above it.
struct LatencyHistogram: Sendable {
    /// Each power of two is divided into 2^`precisionBits` buckets.
    private static let precisionBits = 7
    /// Longer latencies are clamped to this value: 2^42 ns, which is more than an hour.
    static let nanosecondsMax: UInt64 = (1 << 42) - 1

    private var counts = [UInt64](repeating: 0, count: Self.bucket(of: Self.nanosecondsMax) + 1)
    private(set) var count: UInt64 = 0
    private(set) var nanosecondsLargest: UInt64 = 0
    private var sum: UInt64 = 0

    /// Counts one latency.
    mutating func record(_ nanoseconds: UInt64) {
        let value = min(nanoseconds, Self.nanosecondsMax)
        counts[Self.bucket(of: value)] += 1
        count += 1
        sum &+= value
        nanosecondsLargest = max(nanosecondsLargest, value)
    }

    /// Adds another histogram's counts to this histogram.
    mutating func merge(_ other: LatencyHistogram) {
        for index in counts.indices { counts[index] += other.counts[index] }
        count += other.count
        sum &+= other.sum
        nanosecondsLargest = max(nanosecondsLargest, other.nanosecondsLargest)
    }

    /// Returns the latency that the fraction `share` of all samples did not exceed, or 0 if there
    /// are no samples.
    /// - Precondition: `share` is in 0...1.
    func quantile(_ share: Double) -> UInt64 {
        precondition((0.0...1.0).contains(share))
        guard count > 0 else { return 0 }
        let rank = max(1, UInt64((share * Double(count)).rounded(.up)))
        var seen: UInt64 = 0
        for index in counts.indices {
            seen += counts[index]
            if seen >= rank { return min(Self.upperEnd(of: index), nanosecondsLargest) }
        }
        return nanosecondsLargest
    }

    /// The mean latency, or 0 if there are no samples.
    var mean: UInt64 { count == 0 ? 0 : sum / count }

    static func bucket(of value: UInt64) -> Int {
        let fine = UInt64(1) << precisionBits
        guard value >= fine else { return Int(value) }
        let shift = 63 - value.leadingZeroBitCount - precisionBits
        return (shift + 1) << precisionBits + Int(value >> UInt64(shift) - fine)
    }

    static func upperEnd(of bucket: Int) -> UInt64 {
        let fine = 1 << precisionBits
        guard bucket >= fine else { return UInt64(bucket) }
        let shift = bucket >> precisionBits - 1
        let lower = UInt64(fine + bucket & (fine - 1)) << UInt64(shift)
        return lower + (UInt64(1) << UInt64(shift)) - 1
    }
}
