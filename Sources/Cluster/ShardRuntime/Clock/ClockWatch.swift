import Primitives
import ReplicaDriver
import Synchronization

/// A thread-safe wrapper around `ClockSkewCheck`.
package final class ClockWatch: Sendable {
    private let judge = Mutex(ClockSkewCheck())

    /// Records a sample of a peer's clock.
    package func take(_ reading: ClockReading) { judge.withLock { $0.take(reading) } }

    /// Checks the local clock against the voters' clocks. See `ClockSkewCheck.verdict`.
    package func verdict(
        own: NodeID,
        voters: [NodeID],
        wall: Timestamp,
        monotonic: Int64
    ) -> ClockSkewResult {
        judge.withLock { $0.verdict(own: own, voters: voters, wall: wall, monotonic: monotonic) }
    }

    /// Returns the nodes whose clocks agree with the median. See `ClockSkewCheck.agreeing`.
    func agreeing(with median: TimeSpan, wall: Timestamp, monotonic: Int64) -> Set<NodeID> {
        judge.withLock { $0.agreeing(with: median, wall: wall, monotonic: monotonic) }
    }
}
