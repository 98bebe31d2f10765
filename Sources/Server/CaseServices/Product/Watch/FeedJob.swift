import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import ShardRuntime
import Synchronization

/// Follows the shards' feeds while this node is the coordinator: it sends the webhooks' events, and
/// runs the triggers on changes.
///
/// A position is saved only after its change has been handled, so a new coordinator repeats about a
/// second of changes and loses none.
actor FeedJob: ShardListener {
    /// The pause between checks for changed settings, and for the end of a failed step's pause.
    private static let roundPause = Duration.milliseconds(500)
    private static let saveInterval = Duration.seconds(1)
    /// A shard is read this often while its local replica lags, and so reports no changes.
    private static let rereadInterval = Duration.seconds(10)

    /// One follower of the feeds in one term as coordinator. Steps of an earlier term end in their own.
    private final class Follower {
        var schedule: FeedSchedule

        init(_ saved: WebhookProgress) { schedule = FeedSchedule(saved) }
    }

    /// One webhook in one term as coordinator.
    private final class Run {
        let follower: Follower
        var client: WebhookClient
        var webhook: WebhookRecord
        let claims = WebhookSender.Claims()

        init(_ webhook: WebhookRecord, _ client: WebhookClient) {
            (follower, self.client, self.webhook) = (Follower(webhook.progress), client, webhook)
        }
    }

    private let accounts: MailAccounts
    private let log: RateLimitedLogger
    private let elsewhere: RemoteFeeds
    private let isFollowing = Atomic(false)
    private let changedShards = Mutex<Set<Int>>([])
    /// Begins steps without a pause.
    private let wakes = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    private let roundAlarm = JobAlarm()
    private let saveAlarm = JobAlarm()
    private var runs: [TextKey: Run] = [:]
    private var triggers: Follower?
    private var steps: [UInt64: Task<Void, Never>] = [:]
    private var stepCount: UInt64 = 0
    private var rereadAt = ContinuousClock.now

    private nonisolated var context: ServiceContext { accounts.context }

    init(accounts: MailAccounts, log: RateLimitedLogger) {
        (self.accounts, self.log) = (accounts, log)
        elsewhere = RemoteFeeds(context: accounts.context)
    }

    nonisolated var isWatching: Bool { isFollowing.load(ordering: .relaxed) }

    nonisolated func shardChanged(_ shard: ShardID) {
        guard isWatching else { return }
        changedShards.withLock { _ = $0.insert(Int(shard.rawValue)) }
        wakes.continuation.yield()
    }

    /// Runs until its task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { [wakes, context, roundAlarm] in
                while await context.wait(
                    for: roundAlarm,
                    after: Self.roundPause,
                    atMost: Self.rereadInterval
                ) {
                    wakes.continuation.yield()
                }
            }
            group.addTask { [context, saveAlarm] in
                while await context.wait(for: saveAlarm, after: Self.saveInterval) {
                    await self.save()
                }
            }
            for await _ in wakes.stream { beginSteps() }
        }
        isFollowing.store(false, ordering: .relaxed)
        for step in steps.values { step.cancel() }
        for step in steps.values { await step.value }
    }

    private func beginSteps() {
        let state = context.system.machine.state
        let webhooks = (context.system.isLeader && !state.isClosed ? state.webhooks : [])
            .filter { $0.progress.incarnation == state.cluster?.incarnation }
        runs = Dictionary(
            uniqueKeysWithValues: webhooks.map {
                (TextKey($0.name), runs[TextKey($0.name)] ?? Run($0, WebhookClient(accounts)))
            }
        )
        let runsTriggers =
            context.system.isLeader && context.compiledTriggers.current(in: state).followsChanges
            && !state.isOnHold && !context.isReadOnly
            && state.triggerProgress.incarnation == state.cluster?.incarnation
        triggers = runsTriggers ? triggers ?? Follower(state.triggerProgress) : nil
        isFollowing.store(!runs.isEmpty || runsTriggers, ordering: .relaxed)
        guard isWatching else { return }
        elsewhere.poll(while: { self.isWatching }, changed: { self.shardChanged($0) })
        let changed = changedShards.withLock { exchange(&$0, with: []) }
        var stale: [Int] = []
        if rereadAt <= .now {
            rereadAt = .now + Self.rereadInterval
            stale = context.shards.indices.filter { context.shards[$0].currentIndex == nil }
        }
        for follower in runs.values.map(\.follower) + [triggers].compactMap({ $0 }) {
            follower.schedule.changed(changed)
            follower.schedule.reread(stale)
        }
        if let triggers {
            let runner = TriggerRunner(context: context)
            begin(triggers, from: state.triggerProgress) { try await runner.perform($0) }
        }
        for webhook in webhooks {
            guard let run = runs[TextKey(webhook.name)] else { continue }
            update(run, to: webhook, state)
            guard !webhook.isPaused, let reader = state.reader(of: webhook) else { continue }
            let sender = WebhookSender(
                webhook: webhook,
                reader: reader,
                client: run.client,
                claims: run.claims
            )
            begin(run.follower, from: webhook.progress) { try await sender.perform($0) }
        }
    }

    private typealias Work =
        @Sendable (FeedSchedule.Step) async throws -> FeedSchedule.Outcome

    private func begin(_ follower: Follower, from saved: WebhookProgress, _ work: @escaping Work) {
        for step in follower.schedule.begin(saved: saved, now: .now) {
            stepCount += 1
            steps[stepCount] = Task { [number = stepCount] in
                let outcome = await perform(step, with: work)
                follower.schedule.end(step, outcome, now: .now)
                steps[number] = nil
                wakes.continuation.yield()
                saveAlarm.ring()
            }
        }
        if follower.schedule.isPaused { roundAlarm.ring() }
    }

    /// Ends the pauses after anything that may have repaired the webhook.
    private func update(_ run: Run, to webhook: WebhookRecord, _ state: SystemState) {
        if run.client.allowsPrivate != state.settings.allowsPrivateWebhooks {
            run.client = WebhookClient(accounts)
            run.follower.schedule.retryAtOnce()
        }
        let test = webhook.progress.latest.first { $0.source == nil && $0.error.isEmpty }
        let isTested = test.map { !run.webhook.progress.latest.contains($0) } ?? false
        let hasRoom = webhook.progress.setAside.count < run.webhook.progress.setAside.count
        run.webhook.progress = webhook.progress
        if isTested || hasRoom || run.webhook != webhook { run.follower.schedule.retryAtOnce() }
        run.webhook = webhook
    }

    private nonisolated func perform(
        _ step: FeedSchedule.Step,
        with work: Work
    ) async -> FeedSchedule.Outcome {
        do {
            return try await work(step)
        } catch is WebhookSender.Busy {
            return .unreadable
        } catch {
            log.notice("failed to handle a feed's next change", metadata: ["reason": "\(error)"])
            return .unreadable
        }
    }

    private func save() async {
        let state = context.system.machine.state
        do {
            for webhook in state.webhooks where context.system.isLeader && !context.isReadOnly {
                // After a restore, a position may lie beyond the end of its feed.
                let progress =
                    webhook.progress.incarnation == state.cluster?.incarnation
                    ? runs[TextKey(webhook.name)]?.follower.schedule.report(saved: webhook.progress)
                    : try await context.endsOfFeeds()
                if let progress {
                    try await context.proposeSystem(.advanceWebhook(webhook.name, progress))
                }
            }
            if context.system.isLeader, !context.isReadOnly, state.cluster != nil {
                let saved = state.triggerProgress
                let progress =
                    saved.incarnation == state.cluster?.incarnation
                    ? triggers?.schedule.report(saved: saved) : try await context.endsOfFeeds()
                if let progress { try await context.proposeSystem(.advanceTriggers(progress)) }
            }
            // Every node gets the keys now, because the node that made them may be the next to fail.
            let sealed =
                state.webhooks.flatMap { [$0.secret, $0.headerValue] } + [
                    state.identityProvider?.secret ?? []
                ]
            if sealed.contains(where: { context.secretKeys.open($0) == nil }) {
                saveAlarm.ring()
                try await accounts.fetchKeys()
            }
        } catch {
            saveAlarm.ring()
            log.notice("failed to save the feeds' positions", metadata: ["reason": "\(error)"])
        }
    }
}

extension ServiceContext {
    /// The progress of a webhook that has nothing to send.
    func endsOfFeeds() async throws -> WebhookProgress {
        WebhookProgress(
            incarnation: system.machine.state.cluster?.incarnation ?? 0,
            positions: try await queryAll(ReadFeedBounds()).map(\.last)
        )
    }
}
