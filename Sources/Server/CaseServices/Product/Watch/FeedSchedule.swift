import CaseAPI
import CaseDirectory

/// Decides which shards a follower of the feeds, such as a webhook, reads next.
/// It holds no event, so a backlog takes no memory.
///
/// A shard has one step at a time, which keeps each case's order. A refused event is set aside only
/// when the receiver takes another case's event right after refusing it.
struct FeedSchedule {
    /// The pause after a failure doubles from a second up to this.
    private static let pauseMax = Duration.seconds(60)
    private static let unreadablePause = Duration.milliseconds(200)

    struct Step: Equatable {
        let shard: Int
        let after: UInt64
        /// The last attempt, if the event after that position has failed.
        var failure: WebhookDelivery?
        var overtake: WebhookOvertake?
        var maySetAside = true
    }

    /// The search for an event of another case than the refused one, and the attempt to send it.
    struct Probe {
        /// The ID of the refused event's case or profile.
        let subject: String
        /// The last position that was read.
        var through: UInt64
        /// Of the event at `through`. Nil if there is no such event yet.
        var delivery: WebhookDelivery?
    }

    enum Outcome {
        case unreadable
        /// The feed was read through `position`. `delivery` is of the event there, if it is wanted.
        case read(position: UInt64, hasMore: Bool, delivery: WebhookDelivery?, probe: Probe? = nil)
    }

    private struct Shard {
        var position: UInt64
        var mayHaveNews = true
        var isRunning = false
        var failure: WebhookDelivery?
        var notBefore: ContinuousClock.Instant?
        var overtake: WebhookOvertake?
        /// True if the feed has grown since the last step began.
        var hasGrown = false
        /// From this time on, growth ends the pause: it may bring the event that a probe lacked.
        var probeAt: ContinuousClock.Instant?

        /// Goes on after `position`, without a failure.
        mutating func move(to position: UInt64) {
            (self.position, failure, notBefore, probeAt) = (position, nil, nil, nil)
            if overtake?.through ?? 0 <= position { overtake = nil }
        }
    }

    private let incarnation: UInt64
    private var shards: [Shard]
    /// Shards take turns from here, because not all may run at once.
    private var next = 0
    /// The deliveries since the last report, newest first.
    private var unreported: [WebhookDelivery] = []
    /// The events that are set aside. Each is in every report until its position has been saved.
    private var unsaved: [WebhookDelivery] = []
    private var savedSetAsideCount = 0

    private var maySetAside: Bool {
        savedSetAsideCount + unsaved.count < WebhookProgress.setAsideMax
    }

    init(_ saved: WebhookProgress) {
        incarnation = saved.incarnation
        shards = saved.positions.map { Shard(position: $0) }
        for failure in saved.failing {
            if let shard = saved.shard(heldBy: failure) { shards[shard].failure = failure }
        }
        for overtake in saved.overtakes where shards.indices.contains(overtake.shard) {
            shards[overtake.shard].overtake = overtake
        }
    }

    mutating func changed(_ changed: some Sequence<Int>) {
        for shard in changed { (shards[shard].mayHaveNews, shards[shard].hasGrown) = (true, true) }
    }

    /// Has these shards read again, without ending a pause.
    mutating func reread(_ stale: [Int]) {
        for shard in stale { shards[shard].mayHaveNews = true }
    }

    /// True if a step will begin when its pause ends.
    var isPaused: Bool {
        shards.contains { $0.mayHaveNews && !$0.isRunning && $0.notBefore != nil }
    }

    mutating func retryAtOnce() {
        for shard in shards.indices {
            (shards[shard].notBefore, shards[shard].probeAt) = (nil, nil)
        }
    }

    /// Returns the steps to begin. `saved` is ahead where an admin has skipped an event.
    mutating func begin(saved: WebhookProgress, now: ContinuousClock.Instant) -> [Step] {
        unsaved.removeAll { saved.hasPassed($0) }
        savedSetAsideCount = saved.setAside.count
        var steps: [Step] = []
        let (free, first) = (WebhookClient.requestsMax - shards.count(where: \.isRunning), next)
        for turn in shards.indices where steps.count < free {
            let index = (first + turn) % shards.count
            guard !shards[index].isRunning else { continue }
            if saved.positions[index] > shards[index].position {
                shards[index].move(to: saved.positions[index])
                shards[index].mayHaveNews = true
            }
            let shard = shards[index]
            let startAt = (shard.hasGrown ? shard.probeAt : nil) ?? shard.notBefore ?? now
            guard shard.mayHaveNews, startAt <= now else { continue }
            (shards[index].mayHaveNews, shards[index].hasGrown) = (false, false)
            (shards[index].isRunning, next) = (true, index + 1)
            steps.append(
                Step(
                    shard: index,
                    after: shard.position,
                    failure: shard.failure,
                    overtake: shard.overtake,
                    maySetAside: maySetAside
                )
            )
        }
        return steps
    }

    mutating func end(_ step: Step, _ outcome: Outcome, now: ContinuousClock.Instant) {
        var shard = shards[step.shard]
        defer { shards[step.shard] = shard }
        (shard.isRunning, shard.probeAt) = (false, nil)
        guard case .read(let position, let hasMore, let delivery, let probe) = outcome else {
            return (shard.mayHaveNews, shard.notBefore) = (true, now + Self.unreadablePause)
        }
        let attempts = [probe?.delivery, delivery].compactMap { $0 }
        unreported = Array((attempts + unreported).prefix(WebhookProgress.latestMax))
        guard let delivery, !delivery.error.isEmpty else {
            shard.move(to: position)
            shard.mayHaveNews = shard.mayHaveNews || hasMore
            return
        }
        shard.mayHaveNews = true
        if let probe {
            let hasFailed = probe.delivery?.error.isEmpty == false
            shard.overtake = WebhookOvertake(
                shard: step.shard,
                subject: probe.subject,
                through: hasFailed ? probe.through - 1 : probe.through
            )
            if probe.delivery != nil, !hasFailed, maySetAside {
                unsaved.append(delivery)
                return shard.move(to: position)
            }
        }
        shard.move(to: position - 1)
        shard.failure = delivery
        shard.notBefore = now + min(Self.pauseMax, .seconds(1 << min(delivery.attempt - 1, 16)))
        if let probe, probe.delivery == nil { shard.probeAt = now + .seconds(1) }
    }

    /// Returns what must be saved, or nil if `saved` has it all.
    mutating func report(saved: WebhookProgress) -> WebhookProgress? {
        var progress = WebhookProgress(
            incarnation: incarnation,
            positions: zip(shards, saved.positions).map { max($0.position, $1) },
            latest: unreported
        )
        let failing = shards.compactMap(\.failure).filter { progress.shard(heldBy: $0) != nil }
        progress.failing = Array(
            failing.sorted { $0.attempt > $1.attempt }.prefix(WebhookProgress.failingMax)
        )
        progress.setAside = unsaved.filter { !saved.hasPassed($0) }
        progress.overtakes = shards.compactMap(\.overtake)
        unreported = []
        let isNews =
            progress.positions != saved.positions || progress.failing != saved.failing
            || progress.overtakes != saved.overtakes || !progress.latest.isEmpty
        return isNews ? progress : nil
    }
}
