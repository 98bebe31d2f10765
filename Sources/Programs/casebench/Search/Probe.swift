import CaseClient

/// A kind of read, such as an agent's own cases, with all its variants and its time limit.
struct Probe: Sendable {
    struct Variant: Sendable {
        let name: String
        /// Makes the call. Returns false if the response is wrong.
        let call: @Sendable () async throws -> Bool
    }

    /// The times of a probe's calls, in milliseconds.
    struct Result: Codable, Sendable {
        let name: String
        let calls: UInt64
        let limitMs: Double?
        let p50Ms: Double
        let p99Ms: Double
        /// The variant with the highest median. One slow variant among hundreds escapes the p99.
        let slowest: String
        let slowestMs: Double
        /// The variants whose response was wrong.
        let wrong: [String]

        var line: String {
            func text(_ ms: Double) -> String { "\((ms * 10).rounded() / 10) ms" }
            let verdict = limitMs.map { max(p99Ms, slowestMs) > $0 ? "; MISSES \(Int($0)) ms" : "" }
            return "\(name): \(calls) calls, p50 \(text(p50Ms)), p99 \(text(p99Ms)); "
                + "slowest \(text(slowestMs)) (\(slowest))\(verdict ?? "")"
        }
    }

    let name: String
    /// The limit of the p99 and of each variant's median. Nil if none is promised.
    let limitMs: Double?
    let variants: [Variant]

    /// Calls each variant `repeats` times, one call after the other.
    func measure(repeats: Int) async throws -> Result {
        var (all, wrong) = (LatencyHistogram(), [String]())
        var slowest: (name: String, nanoseconds: UInt64) = ("", 0)
        for variant in variants {
            var (times, isRight) = ([UInt64](), true)
            for _ in 0..<repeats {
                let begun = ContinuousClock.now
                isRight = try await variant.call() && isRight
                times.append(Meter.nanoseconds(.now - begun))
            }
            for time in times { all.record(time) }
            let median = times.sorted()[times.count / 2]
            if median > slowest.nanoseconds { slowest = (variant.name, median) }
            if !isRight { wrong.append(variant.name) }
        }
        return Result(
            name: name,
            calls: all.count,
            limitMs: limitMs,
            p50Ms: Double(all.quantile(0.5)) / 1e6,
            p99Ms: Double(all.quantile(0.99)) / 1e6,
            slowest: slowest.name,
            slowestMs: Double(slowest.nanoseconds) / 1e6,
            wrong: wrong
        )
    }
}
