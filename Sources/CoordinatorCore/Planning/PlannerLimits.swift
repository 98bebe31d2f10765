/// The limits of the coordinator's planners. Their unit of waiting is the tick: what a shell's
/// timer gives them, so that a clock that steps moves no retry.
package enum PlannerLimits {
    /// Milliseconds between two ticks, at most: work must begin within 1 s of being due, and this
    /// leaves room for nine lost tries.
    package static let tickMillisecondsMax: Int64 = 100
    /// Ticks that a page, or a proposal, may take before it counts as lost: about four round trips
    /// through a busy shard; a repeat does no harm.
    package static let timeoutTicks: UInt64 = 20
    /// Milliseconds after which a shard's command must not be proposed any more: the deadline that
    /// the shell gives it, on whichever node. Half of what a try may take, so that a leaving that
    /// was given up can't arrive after the return that was sent next (what was proposed before, a
    /// log keeps in order).
    package static let tellMillisecondsMax: Int64 = 1_000
    /// Ticks of rest after a failed try: doubled from one with each further failure, up to this; a
    /// shard that has a leader again is asked within half a second.
    package static let restTicksMax: UInt64 = 5
    /// Sweeps in flight at a time: enough to keep a few nodes busy, few enough to leave the log to
    /// the clients.
    package static let sweepsInFlightMax = 32
    /// Shards that archive at a time: the night is in no hurry.
    package static let nightShardsInFlightMax = 8
    /// Shards that are told of a leaving or a return at a time.
    package static let noticesInFlightMax = 8
    /// Proposals of one planner in flight at a time.
    package static let proposalsInFlightMax = 16
    /// Ticks after which a place with an agent is taken back that nobody spoke of again: five seconds, more than a
    /// command takes that finds its shard's leader.
    package static let placeTicksMax: UInt64 = 50
    /// Ticks after which a shard's cases are read although it announced nothing: ten seconds, for which a case may lie
    /// whose announcement was lost with a leader.
    package static let dispatchRecheckTicks: UInt64 = 100
    /// Ticks for which a case is offered to others than who declined it: a minute.
    package static let declineTicks: UInt64 = 600
    /// Cases at the head of a line that are looked at for an agent: behind so many that all who are free declined, others
    /// wait too.
    package static let laneCasesMax = 100
    /// Cases in one page, or in the pages of all shards that work at the same time: what two cores do in a third of a
    /// tick. The rest is for whoever else writes (`RetryQueue.pause`).
    package static let pageCasesMax: UInt32 = 250

    /// One shard's part of them, where so many shards work at a time.
    static func page(shards: Int) -> UInt32 {
        assert((1...sweepsInFlightMax).contains(shards), "each shard's page has some cases")
        return pageCasesMax / UInt32(shards)
    }

    /// Milliseconds that a shard's clock is believed to lie behind the coordinator's, at most: ten minutes,
    /// more than any two clocks differ without an alarm.
    package static let lagMillisecondsMax: Int64 = 600_000
    /// Ticks after which a shard is asked for its next due time although it announced none: a
    /// minute. A net under announcements that were lost with a leader.
    package static let recheckTicks: UInt64 = 600
}
