/// The limits of the coordinator's planners. Delays are counted in timer ticks, so that clock jumps
/// do not affect retries.
package enum PlannerLimits {
    /// The part of an agent's case limit that only live chats may fill, in a team with a widget.
    /// Otherwise a backlog of email would leave no capacity for a visitor.
    static let casesKeptForChats = 2
    /// The number of unaccepted cases at which an agent is given only chats that ring. Otherwise the
    /// first agent of the morning would get all the email of the night.
    static let unacceptedMax = 3
    /// The maximum tick interval in milliseconds. Work must start within 1 s of being due, and ten
    /// ticks per second allow up to ten attempts in that time.
    package static let tickMillisecondsMax: Int64 = 100
    /// An idle coordinator needs only every eighth tick. Work that no event announces, as after a
    /// jump of the clock, then still starts within 1 s.
    package static let idleTicks: Int64 = 8
    /// The timeout of a shard command or proposal, in ticks. It allows about four round trips
    /// through a busy shard. Retrying is harmless.
    package static let timeoutTicks: UInt64 = 20
    /// The time limit for proposing a shard command on any node, in milliseconds.
    ///
    /// It is half of the coordinator's timeout, so a command cannot be proposed after the
    /// coordinator has given up on it. Otherwise commands could be reordered: a delayed "agent
    /// removed" could be applied after a later "agent restored".
    package static let sendMillisecondsMax: Int64 = 1_000
    /// The maximum retry backoff in ticks. The backoff starts at one tick and doubles with each
    /// failure. A shard that regains a leader is retried within half a second.
    package static let restTicksMax: UInt64 = 5
    /// The maximum number of sweeps (commands that fire a shard's due timers) in flight. This many
    /// use a small cluster fully, and still leave room in the log for clients' commands.
    package static let sweepsInFlightMax = 32
    /// A cluster with many shards has more sweeps in flight, with smaller pages, so that each shard
    /// has its turn within this many round trips.
    static let sweepRoundsMax = 2
    /// The maximum number of shards that archive concurrently. The archive run is not urgent.
    package static let nightShardsInFlightMax = 8
    /// The maximum number of `assigneeGone` and `assigneeBack` commands in flight.
    package static let noticesInFlightMax = 8
    /// The maximum number of proposals in flight per planner.
    package static let proposalsInFlightMax = 16
    /// The number of ticks (five seconds) after which an unused reservation of an agent's capacity
    /// is cancelled. An assignment takes less time than this if its shard has a leader.
    package static let reservationTicksMax: UInt64 = 50
    /// The interval in ticks (ten seconds) for polling a shard for changed cases. Shards also
    /// announce their changes, but an announcement can be lost when the leader changes.
    package static let dispatchRecheckTicks: UInt64 = 100
    /// Ticks before a case can be offered again to an agent who declined it (one minute).
    package static let declineTicks: UInt64 = 600
    /// The maximum number of cases that the dispatcher examines at the front of each list of
    /// waiting cases. If all free agents have declined these cases, the cases behind them must wait
    /// too.
    package static let laneCasesMax = 100
    /// The maximum number of cases that the coordinator's batch commands process at once, across
    /// all shards. On two cores, processing this many takes a third of a tick, which leaves time
    /// for other writes (see `RetryQueue.pause`).
    package static let pageCasesMax: UInt32 = 250
    /// The archive run erases `erasePageCases` cases of one shard, then pauses for
    /// `eraseRestTicks`. The pause is needed because a small shard rewrites its database file after
    /// each batch, which can block the shard for half a second.
    static let erasePageCases: UInt32 = 100
    static let eraseRestTicks = 20

    /// Returns one shard's share of `pageCasesMax` when `shards` shards work concurrently.
    static func page(shards: Int) -> UInt32 {
        max(1, pageCasesMax / UInt32(shards))
    }

    /// Caps the estimate of how far a shard's clock is behind the coordinator's, in milliseconds.
    /// Lags above ten minutes need no handling, because a clock alarm is raised before that.
    package static let lagMillisecondsMax: Int64 = 600_000
    /// The interval in ticks (one minute) for reading an idle shard. A due time from a read causes
    /// no more than one sweep in that time, because sweeps skip some timers, as after a restore.
    package static let recheckTicks: UInt64 = 600
}
