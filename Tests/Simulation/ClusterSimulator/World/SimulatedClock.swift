import Primitives

/// A node's wall clock and monotonic clock, including injected errors. The wall clock can jump and
/// drift. The monotonic clock only drifts.
struct SimulatedClock {
    /// The wall time at which the simulation starts.
    static let start = Timestamp(millisecondsSince1970: 1_790_000_000_000)

    /// The drift of both clocks, in seconds gained per second.
    var drift: Double
    /// The wall clock's offset caused by jumps, in microseconds.
    var offset: Int64 = 0
    /// A large, brief forward jump of the wall clock, in microseconds. It is reset before the node
    /// starts, because a starting node cannot detect a wrong clock.
    var glitch: Int64 = 0

    func wall(at now: Int64) -> Timestamp {
        Self.start + TimeSpan(milliseconds: (local(now) + offset + glitch) / 1_000)
    }

    /// The monotonic clock, in milliseconds.
    func monotonicMilliseconds(at now: Int64) -> Int64 { local(now) / 1_000 }

    private func local(_ now: Int64) -> Int64 { now + Int64(Double(now) * drift) }
}
