import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import ShardRuntime
import Synchronization

/// Sends the webhooks' events while this node is the coordinator.
///
/// A position is saved only after its event has arrived, so a new coordinator repeats about a second
/// of events and loses none.
actor WebhookJob: ShardListener {
    private static let tick = Duration.milliseconds(500)
    private static let saveInterval = Duration.seconds(1)
    /// All shards are read this often, because a replica that lags or moves reports no changes.
    private static let rereadInterval = Duration.seconds(10)

    /// One webhook in one term as coordinator. Steps of an earlier term end in their own run.
    private final class Run {
        var schedule: WebhookSchedule
        var client: WebhookClient
        var webhook: WebhookRecord
        let claims = WebhookSender.Claims()

        init(_ webhook: WebhookRecord, _ client: WebhookClient) {
            (schedule, self.client, self.webhook) = (
                WebhookSchedule(webhook.progress), client, webhook
            )
        }
    }

    private let accounts: MailAccounts
    private let log: RateLimitedLogger
    private let elsewhere: RemoteFeeds
    private let isSending = Atomic(false)
    private let changedShards = Mutex<Set<Int>>([])
    private let alarms = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    private var runs: [TextKey: Run] = [:]
    private var steps: [UInt64: Task<Void, Never>] = [:]
    private var stepCount: UInt64 = 0
    private var rereadAt = ContinuousClock.now

    private nonisolated var context: ServiceContext { accounts.context }

    init(accounts: MailAccounts, log: RateLimitedLogger) {
        (self.accounts, self.log) = (accounts, log)
        elsewhere = RemoteFeeds(context: accounts.context)
    }

    nonisolated var isWatching: Bool { isSending.load(ordering: .relaxed) }

    nonisolated func shardChanged(_ shard: ShardID) {
        guard isWatching else { return }
        changedShards.withLock { _ = $0.insert(Int(shard.rawValue)) }
        alarms.continuation.yield()
    }

    /// Runs until its task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { [alarms] in while await pause(Self.tick) { alarms.continuation.yield() }
            }
            group.addTask { while await pause(Self.saveInterval) { await self.save() } }
            for await _ in alarms.stream { beginSteps() }
        }
        isSending.store(false, ordering: .relaxed)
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
        isSending.store(!runs.isEmpty, ordering: .relaxed)
        guard !runs.isEmpty else { return }
        elsewhere.poll(while: { self.isWatching }, changed: { self.shardChanged($0) })
        let changed = changedShards.withLock { exchange(&$0, with: []) }
        let rereads = rereadAt <= .now
        if rereads { rereadAt = .now + Self.rereadInterval }
        for webhook in webhooks {
            guard let run = runs[TextKey(webhook.name)] else { continue }
            update(run, to: webhook, state)
            run.schedule.changed(changed)
            if rereads { run.schedule.reread() }
            guard !webhook.isPaused, let reader = state.reader(of: webhook) else { continue }
            let sender = WebhookSender(
                webhook: webhook,
                reader: reader,
                client: run.client,
                claims: run.claims
            )
            for step in run.schedule.begin(saved: webhook.progress, now: .now) {
                stepCount += 1
                steps[stepCount] = Task { [number = stepCount] in
                    let outcome = await perform(step, with: sender)
                    run.schedule.end(step, outcome, now: .now)
                    steps[number] = nil
                    alarms.continuation.yield()
                }
            }
        }
    }

    /// Ends the pauses after anything that may have repaired the webhook.
    private func update(_ run: Run, to webhook: WebhookRecord, _ state: SystemState) {
        if run.client.allowsPrivate != state.settings.allowsPrivateWebhooks {
            run.client = WebhookClient(accounts)
            run.schedule.retryAtOnce()
        }
        let test = webhook.progress.latest.first { $0.source == nil && $0.error.isEmpty }
        let isTested = test.map { !run.webhook.progress.latest.contains($0) } ?? false
        let hasRoom = webhook.progress.setAside.count < run.webhook.progress.setAside.count
        run.webhook.progress = webhook.progress
        if isTested || hasRoom || run.webhook != webhook { run.schedule.retryAtOnce() }
        run.webhook = webhook
    }

    private nonisolated func perform(
        _ step: WebhookSchedule.Step,
        with sender: WebhookSender
    ) async -> WebhookSchedule.Outcome {
        do {
            return try await sender.perform(step)
        } catch is WebhookSender.Busy {
            return .unreadable
        } catch {
            log.notice("failed to read a webhook's next event", metadata: ["reason": "\(error)"])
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
                    ? runs[TextKey(webhook.name)]?.schedule.report(saved: webhook.progress)
                    : try await context.endsOfFeeds()
                if let progress {
                    try await context.proposeSystem(.advanceWebhook(webhook.name, progress))
                }
            }
            // Every node gets the keys now, because the node that made them may be the next to fail.
            let sealed = state.webhooks.flatMap { [$0.secret, $0.headerValue] }
            if sealed.contains(where: { context.secretKeys.open($0) == nil }) {
                try await accounts.fetchKeys()
            }
        } catch {
            log.notice("failed to save a webhook's progress", metadata: ["reason": "\(error)"])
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
