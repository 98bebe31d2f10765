import Primitives

/// Counts by bucket, for up to 1,024 buckets. Each item is a count times 1,024 plus its bucket's
/// number. Items are in the order of their buckets, and no count is 0.
package typealias Histogram = [Int64]

extension Histogram {
    private static let bucketBits: Int64 = 10
    private static let bucketMask: Int64 = 1 << bucketBits - 1

    package static func item(bucket: Int64, count: Int64) -> Int64 { count << bucketBits | bucket }

    package var bucketCounts: [(bucket: Int64, count: Int64)] {
        map { ($0 & Self.bucketMask, $0 >> Self.bucketBits) }
    }

    /// Adds the counts of `other`, multiplied by `times`.
    package mutating func addCounts(_ other: Histogram, times: Int64 = 1) {
        var index = 0
        for item in other {
            let bucket = item & Self.bucketMask
            let change = (item - bucket) * times
            while index < count, self[index] & Self.bucketMask < bucket { index += 1 }
            if index == count || self[index] & Self.bucketMask != bucket {
                insert(change | bucket, at: index)
            } else if self[index] + change == bucket {
                remove(at: index)
            } else {
                self[index] += change
            }
        }
    }
}

extension DurationSketch {
    /// Each range from a power of two to the next is split into 2^`stepsLog2` histogram buckets.
    /// With 16 buckets, a bucket's width is at most 1/16 of the values in it.
    private static let stepsLog2: UInt64 = 4

    package init(_ length: TimeSpan) {
        let milliseconds = UInt64(max(0, length.milliseconds))
        let item = Histogram.item(bucket: Int64(Self.number(of: milliseconds)), count: 1)
        self.init(count: 1, sum: milliseconds, buckets: [item])
    }

    /// Returns the bucket number for `value`. Uses only integers, because a floating-point
    /// logarithm can differ between machines.
    private static func number(of value: UInt64) -> UInt64 {
        let steps = UInt64(1) << stepsLog2
        guard value >= steps else { return value }
        let shift = UInt64(63 - value.leadingZeroBitCount) - stepsLog2
        return (shift + 1) * steps + (value >> shift) - steps
    }

    /// Returns the midpoint of a bucket.
    private static func value(of number: UInt64) -> UInt64 {
        let steps = UInt64(1) << stepsLog2
        guard number >= steps else { return number }
        let shift = number / steps - 1
        return (number % steps + steps) << shift + (UInt64(1) << shift) / 2
    }

    /// Adds the durations of `other`, multiplied by `times`. Pass -1 to subtract.
    package mutating func add(_ other: DurationSketch, times: Int64 = 1) {
        count &+= other.count &* UInt64(bitPattern: times)
        sum &+= other.sum &* UInt64(bitPattern: times)
        buckets.addCounts(other.buckets, times: times)
    }

    /// The average duration, or nil if no durations were recorded.
    package var average: TimeSpan? {
        count == 0 ? nil : TimeSpan(milliseconds: Int64(sum / count))
    }

    /// Returns the approximate duration at the given percentile, or nil if no durations were
    /// recorded.
    package func percentile(_ percent: UInt64) -> TimeSpan? {
        guard count > 0 else { return nil }
        let rank = max(1, (count * percent + 99) / 100)
        var seen: UInt64 = 0
        for (bucket, count) in buckets.bucketCounts {
            seen += UInt64(clamping: count)
            if seen >= rank { return TimeSpan(milliseconds: Int64(Self.value(of: UInt64(bucket)))) }
        }
        return nil
    }
}
