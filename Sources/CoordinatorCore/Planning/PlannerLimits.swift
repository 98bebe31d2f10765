/// The limits of the coordinator's planners. Delays are counted in timer ticks, so that clock jumps
/// do not affect retries.
package enum PlannerLimits {
    /// The maximum tick interval in milliseconds. Work must start within 1 s of being due, so this
    /// allows nine lost attempts.
    package static let tickMillisecondsMax: Int64 = 100
    /// The timeout of a shard command or proposal, in ticks. It allows about four round trips
    /// through a busy shard. Retrying is harmless.
    package static let timeoutTicks: UInt64 = 20
    /// The deadline for proposing a shard command on any node, in milliseconds. It is half of an
    /// attempt's timeout, so a timed-out `ownerGone` can't overtake the `ownerBack` sent after it.
    /// Once commands are proposed, the log keeps their order.
    package static let tellMillisecondsMax: Int64 = 1_000
    /// The maximum retry backoff in ticks. The backoff starts at one tick and doubles with each
    /// failure. A shard that regains a leader is retried within half a second.
    package static let restTicksMax: UInt64 = 5
    /// The maximum number of concurrent sweeps. It keeps a few nodes busy but leaves log capacity
    /// for clients.
    package static let sweepsInFlightMax = 32
    /// The maximum number of shards that archive concurrently. The nightly run is not urgent.
    package static let nightShardsInFlightMax = 8
    /// The maximum number of `ownerGone` and `ownerBack` commands in flight.
    package static let noticesInFlightMax = 8
    /// The maximum number of proposals in flight per planner.
    package static let proposalsInFlightMax = 16
    /// Ticks after which an unused reservation is voided. Five seconds is longer than a command
    /// takes if its shard has a leader.
    package static let placeTicksMax: UInt64 = 50
    /// The interval in ticks for polling a shard that has announced no change (ten seconds). It
    /// bounds a case's delay if an announcement is lost in a leader change.
    package static let dispatchRecheckTicks: UInt64 = 100
    /// Ticks before a case can be offered again to an agent who declined it (one minute).
    package static let declineTicks: UInt64 = 600
    /// The maximum number of cases examined at the head of a lane. If all free agents have declined
    /// these, later cases wait too.
    package static let laneCasesMax = 100
    /// The maximum number of cases in one page, or in all concurrent pages together. Two cores
    /// process them in a third of a tick, which leaves time for other writers (`RetryQueue.pause`).
    package static let pageCasesMax: UInt32 = 250

    /// Returns one shard's share of `pageCasesMax` when `shards` shards work concurrently.
    static func page(shards: Int) -> UInt32 {
        assert((1...sweepsInFlightMax).contains(shards), "each shard's page has some cases")
        return pageCasesMax / UInt32(shards)
    }

    /// The upper bound for a shard's estimated clock lag behind the coordinator, in milliseconds.
    /// Ten minutes is more than clocks can differ without an alarm.
    package static let lagMillisecondsMax: Int64 = 600_000
    /// The interval in ticks for polling a shard's next due time (one minute). It covers
    /// announcements that are lost in a leader change.
    package static let recheckTicks: UInt64 = 600
}
