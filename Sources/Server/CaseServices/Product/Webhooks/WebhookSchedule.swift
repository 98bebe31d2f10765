import CaseAPI
import CaseDirectory

/// Decides which shards one webhook reads next. It holds no event, so a backlog takes no memory.
///
/// A shard has one step at a time, which keeps each case's order.
struct WebhookSchedule {
    /// The pause after a failure doubles from a second up to this.
    private static let pauseMax = Duration.seconds(60)
    private static let unreadablePause = Duration.milliseconds(200)

    struct Step: Equatable {
        let shard: Int
        let after: UInt64
        /// The last attempt, if the event after that position has failed.
        var failure: WebhookDelivery?
    }

    enum Outcome {
        case unreadable
        /// The feed was read through `position`. `delivery` is of the event there, if it is wanted.
        case read(position: UInt64, hasMore: Bool, delivery: WebhookDelivery?)
    }

    private struct Shard {
        var position: UInt64
        var mayHaveNews = true
        var isRunning = false
        var failure: WebhookDelivery?
        var notBefore: ContinuousClock.Instant?
    }

    private let incarnation: UInt64
    private var shards: [Shard]
    /// Shards take turns from here, because not all may run at once.
    private var next = 0
    /// The deliveries since the last report, newest first.
    private var unreported: [WebhookDelivery] = []

    init(_ saved: WebhookProgress) {
        incarnation = saved.incarnation
        shards = saved.positions.map { Shard(position: $0) }
        for failure in saved.failing {
            if let shard = saved.shard(heldBy: failure) { shards[shard].failure = failure }
        }
    }

    mutating func changed(_ changed: some Sequence<Int>) {
        for shard in changed { shards[shard].mayHaveNews = true }
    }

    mutating func retryAtOnce() {
        for shard in shards.indices { shards[shard].notBefore = nil }
    }

    /// Returns the steps to begin. `saved` is ahead where an admin has skipped an event.
    mutating func begin(saved: WebhookProgress, now: ContinuousClock.Instant) -> [Step] {
        var steps: [Step] = []
        let (free, first) = (WebhookClient.requestsMax - shards.count(where: \.isRunning), next)
        for turn in shards.indices where steps.count < free {
            let index = (first + turn) % shards.count
            guard !shards[index].isRunning else { continue }
            if saved.positions[index] > shards[index].position {
                shards[index] = Shard(position: saved.positions[index])
            }
            guard shards[index].mayHaveNews, shards[index].notBefore ?? now <= now else { continue }
            (shards[index].mayHaveNews, shards[index].isRunning, next) = (false, true, index + 1)
            steps.append(
                Step(shard: index, after: shards[index].position, failure: shards[index].failure)
            )
        }
        return steps
    }

    mutating func end(_ step: Step, _ outcome: Outcome, now: ContinuousClock.Instant) {
        var shard = shards[step.shard]
        defer { shards[step.shard] = shard }
        shard.isRunning = false
        guard case .read(let position, let hasMore, let delivery) = outcome else {
            return (shard.mayHaveNews, shard.notBefore) = (true, now + Self.unreadablePause)
        }
        if let delivery {
            unreported = [delivery] + unreported.prefix(WebhookProgress.latestMax - 1)
        }
        if let delivery, !delivery.problem.isEmpty {
            let pause = min(Self.pauseMax, .seconds(1 << min(delivery.attempt - 1, 16)))
            shard = Shard(position: position - 1, failure: delivery, notBefore: now + pause)
        } else {
            shard = Shard(position: position, mayHaveNews: shard.mayHaveNews || hasMore)
        }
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
        unreported = []
        let isNews =
            progress.positions != saved.positions || progress.failing != saved.failing
            || !progress.latest.isEmpty
        return isNews ? progress : nil
    }
}
