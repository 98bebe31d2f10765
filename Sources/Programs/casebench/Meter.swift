import CaseClient

/// One worker's measurements for one round.
struct Meter: Sendable {
    private(set) var latencies = LatencyHistogram()
    private(set) var operations: UInt64 = 0
    private(set) var errors: [String: UInt64] = [:]
    /// The number of completed workload iterations. For the lifecycle workload this is the number
    /// of finished cases.
    var rounds: UInt64 = 0

    /// Runs and times one operation. A failure counts only as an error, and its latency is not
    /// recorded.
    mutating func time<Result>(
        _ operation: () async throws(CaseClientError) -> Result
    ) async throws(CaseClientError) -> Result {
        let begun = ContinuousClock.now
        do {
            let result = try await operation()
            record(ContinuousClock.now - begun)
            return result
        } catch {
            errors[error.kindName.isEmpty ? "\(error.code)" : error.kindName, default: 0] += 1
            throw error
        }
    }

    /// Counts a successful operation that the caller has timed.
    mutating func record(_ time: Duration) {
        latencies.record(Self.nanoseconds(time))
        operations += 1
    }

    mutating func merge(_ other: Meter) {
        latencies.merge(other.latencies)
        operations += other.operations
        rounds += other.rounds
        errors.merge(other.errors, uniquingKeysWith: +)
    }

    static func nanoseconds(_ duration: Duration) -> UInt64 {
        let (seconds, attoseconds) = duration.components
        guard seconds >= 0 else { return 0 }
        return UInt64(seconds) * 1_000_000_000 + UInt64(attoseconds / 1_000_000_000)
    }
}
