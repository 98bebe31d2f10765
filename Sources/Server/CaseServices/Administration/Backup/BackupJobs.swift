import CaseAPI
import CaseBackup
import CaseDirectory
import Foundation
import Primitives
import ShardRuntime
import Synchronization

/// Runs this node's backup jobs. The node uploads log entries and full store copies for the Raft
/// groups that it leads. If it is the coordinator, it also runs drills (test restores).
package final class BackupJobs: Sendable {
    private enum Job {
        case entries, copies, drill
    }

    /// The shortest time between two rounds of a job.
    private static let roundPause = Duration.milliseconds(250)
    /// The shortest time between two measurements of the logs that are kept for the backup.
    private static let keepPause = Duration.seconds(1)
    /// For up to this long after `backup create`, uploads run without the usual pause, because an
    /// admin is waiting for the first backup.
    private static let eagerTime = TimeSpan.seconds(30)
    /// The delay before retrying a failed copy of a store. Each attempt is expensive, because it
    /// takes a snapshot.
    private static let copyRetry = Duration.seconds(30)
    /// How long a node waits for its final backup upload during shutdown.
    private static let lastRoundTime = Duration.seconds(5)

    private struct State {
        var shipper: Shipper?
        var problems: [Job: String] = [:]
        var notBefore: [Job: ContinuousClock.Instant] = [:]
        /// True at first, because the system group starts by keeping its entries.
        var isKeeping = true
        var isStopped = false
    }

    private let accounts: MailAccounts
    private let files: FileRepairs
    let rescue: RescueFileWriter
    private let backlog = Backlog()
    private let scratchPath: String
    private let log: RateLimitedLogger
    private let state = Mutex(State())
    var context: ServiceContext { accounts.context }
    private var rescueAlarm: JobAlarm { context.secretKeys.alarm }
    private var record: BackupRecord? { context.system.machine.version.state.backup }
    private var replicas: [any BackupSource] {
        [context.system.replica] + context.shards.compactMap { $0.local }
    }

    /// Create this object before the shards start. Otherwise they could discard log entries that
    /// were not yet backed up when the node crashed.
    init(
        accounts: MailAccounts,
        files: FileRepairs,
        scratchPath: String,
        rescue: RescueStorage,
        log: RateLimitedLogger
    ) {
        self.rescue = RescueFileWriter(accounts: accounts, storage: rescue)
        (self.accounts, self.scratchPath, self.log) = (accounts, scratchPath, log)
        self.files = files
        keepUnshipped()
    }

    /// The backup progress of all nodes, as last read from the backup storage.
    var head: BackupHead? { shipper?.head }

    /// The seconds since the backup was last known to have every change. Nil if there is no backup.
    package var ageSeconds: Int64? {
        record.map {
            let age = context.clock.now() - (shipper?.completeUntil ?? $0.plan.requestedAt)
            return max(0, age.milliseconds / 1_000)
        }
    }

    private var shipper: Shipper? {
        let plan = record?.plan
        return state.withLock { $0.shipper?.plan == plan ? $0.shipper : nil }
    }

    /// Runs until its task is cancelled.
    func run() async {
        do { try Scratch.remove(scratchPath) } catch {
            log.notice(
                "failed to remove an interrupted backup copy",
                metadata: ["reason": "\(error)"]
            )
        }
        await withDiscardingTaskGroup { group in
            // The progress that a round of entries publishes decides when the other jobs are due.
            let others = [Job.copies: JobAlarm(), .drill: JobAlarm()]
            let keeping = JobAlarm()
            for (job, alarm) in others {
                group.addTask { [self] in
                    while await context.wait(for: alarm, after: Self.roundPause) {
                        await poll(for: job)
                    }
                }
            }
            group.addTask { [self] in
                let alarm = JobAlarm()
                while await context.wait(for: alarm, after: Self.roundPause, atMost: timeToShip) {
                    await poll(for: .entries)
                    for other in others.values { other.ring() }
                    keeping.ring()
                }
            }
            group.addTask { [self] in
                repeat {
                    await refreshRescueFile()
                } while await context.wait(for: rescueAlarm, after: BackupLimits.interval)
            }
            // Call `keepUnshipped` in its own loop. It must keep running even while the jobs above
            // hang on unresponsive backup storage.
            var limit: Duration? { record == nil ? nil : BackupLimits.interval }
            while await context.wait(for: keeping, after: Self.keepPause, atMost: limit) {
                keepUnshipped()
            }
            state.withLock { $0.isStopped = true }
        }
    }

    /// Uploads the remaining log entries during shutdown, if this node still leads any Raft group.
    package func finish() async {
        guard shipper != nil, replicas.contains(where: \.leads) else { return }
        await withTaskGroup { group in
            group.addTask { [self] in await attempt(.entries) { try await ship(isLast: true) } }
            group.addTask { _ = await pause(Self.lastRoundTime) }
            await group.next()
            group.cancelAll()
        }
    }

    private func refreshRescueFile() async {
        do { try await rescue.refresh() } catch {
            log.notice("failed to write rescue.json", metadata: ["reason": "\(error)"])
            rescueAlarm.ring()
        }
    }

    private func keepUnshipped() {
        let isKeeping = record != nil
        let wasKeeping = state.withLock { exchange(&$0.isKeeping, with: isKeeping) }
        if isKeeping {
            backlog.keepUnshipped(in: replicas, head)
        } else if wasKeeping {
            for replica in replicas { replica.keep(nil) }
        }
    }

    /// True while an admin waits for the first backup.
    private var isEager: Bool {
        guard let start = record?.plan.requestedAt else { return false }
        return context.clock.now() < start + Self.eagerTime
            && head?.groupsCopied(since: start) != context.shards.count + 1
    }

    /// The time from the end of `roundPause` to the next round of entries. Nil without a backup.
    private var timeToShip: Duration? {
        guard record != nil else { return nil }
        guard !isEager, let due = state.withLock({ $0.notBefore[.entries] }) else { return .zero }
        return due - .now - Self.roundPause
    }

    private func poll(for job: Job) async {
        guard let record else { return }
        let isDue = state.withLock { $0.notBefore[job].map { $0 <= .now } ?? true }
        switch (job, shipper) {
        case (.entries, _) where isDue || isEager:
            state.withLock { $0.notBefore[job] = .now + BackupLimits.interval }
            if shipper == nil { keepUnshipped() }
            await attempt(job) { try await ship() }
            await reportProblem()
        case (.copies, let shipper?) where isDue: await copy(shipper)
        case (.drill, let shipper?)
        where context.system.isLeader
            && record.needsDrill(at: head?.restorable?.upperBound ?? .zero):
            await attempt(job) { try await drill(shipper, after: record) }
        default: break
        }
    }

    private func attempt(_ job: Job, _ body: () async throws -> Void) async {
        do {
            try await body()
            state.withLock { $0.problems[job] = nil }
        } catch is CancellationError {
            // This is not a failure: the node is stopping, or the backup configuration has changed.
        } catch {
            log.notice(
                "backup job failed",
                metadata: ["job": "\(job)", "reason": "\(error)"]
            )
            state.withLock { $0.problems[job] = "\(error)" }
        }
    }

    /// Publishes this node's backup error whenever it changes. The error is stored in the system
    /// group, because the backup storage itself may be unreachable.
    private func reportProblem() async {
        let reason = state.withLock { $0.problems[.entries] ?? $0.problems[.copies] ?? "" }
        guard let record,
            reason != record.problems.first(where: { $0.nodeID == context.node })?.reason ?? ""
        else { return }
        do {
            try await context.proposeSystem(
                .reportBackup(BackupProblem(nodeID: context.node, reason: reason))
            )
        } catch {
            log.notice("failed to record the backup's status", metadata: ["reason": "\(error)"])
        }
    }

    private func ship(isLast: Bool = false) async throws {
        if shipper == nil, let plan = record?.plan {
            try await accounts.fetchKeys()
            let repository = try await Repository(rescue.open(plan))
            // The operator copies the file as soon as `backup create` returns.
            await refreshRescueFile()
            let next = Shipper(
                plan,
                repository,
                node: context.node,
                shardCount: context.shards.count,
                clock: context.clock
            )
            state.withLock { ($0.shipper, $0.problems, $0.notBefore[.copies]) = (next, [:], nil) }
        }
        guard let shipper else { return }
        let members = context.system.machine.state.activeMembers.map(\.id)
        try await onThread { [replicas] in
            try shipper.ship(replicas, members: members, isLast: isLast)
        }
    }

    /// Uploads a full copy of each store that is due for one. If one copy fails, the others still
    /// run.
    private func copy(_ shipper: Shipper) async {
        let due = shipper.copiesDue(replicas)
        await attempt(.copies) {
            var failure: (any Error)?
            for replica in due where isWanted(shipper) && !Task.isCancelled {
                do {
                    // A file without a good copy is saved as it is, and fails the drill.
                    if let shard = replica.group.shard { try await files.check(shard) }
                    try await onThread { [self] in
                        try Scratch.with(scratchPath + "/copy") {
                            try shipper.copy(replica, scratch: $0) { isWanted(shipper) }
                        }
                    }
                } catch { failure = error }
            }
            if shipper.isExpiryDue, isWanted(shipper) {
                do { try await onThread(shipper.expire) } catch { failure = error }
            }
            guard let failure, isWanted(shipper) else { return }
            state.withLock { $0.notBefore[.copies] = .now + Self.copyRetry }
            throw failure
        }
    }

    private func drill(_ shipper: Shipper, after record: BackupRecord) async throws {
        // A drill (test restore) counts only if its start time is not before the request for it.
        // This node's clock may be behind, so use the latest of these times as the start.
        var drill = BackupDrill(
            startedAt: max(
                context.clock.now(),
                record.drillRequestedAt,
                record.plan.requestedAt,
                record.drill.startedAt
            )
        )
        try await context.proposeSystem(.reportDrill(drill))
        let start = ContinuousClock.now
        let run = Drill(of: shipper, objects: await accounts.objectCheck())
        var shards = onThread(of: UInt64.self) { [self] report in
            try Scratch.with(scratchPath + "/drill-\(UUID())") {
                try run.run(scratch: $0, verified: report)
            }
        }.makeAsyncIterator()
        while drill.finishedAt == .zero, context.system.isLeader {
            do {
                if let cases = try await shards.next() {
                    (drill.shards, drill.cases) = (drill.shards + 1, drill.cases + cases)
                } else {
                    drill.finishedAt = context.clock.now()
                    context.objects.forgetLoss(before: start)
                }
            } catch {
                (drill.finishedAt, drill.error) = (context.clock.now(), "\(error)")
                drill.foundDamage = error is Damage
                // The names of files are customers' data, which stays out of the log.
                let reason = error is DamagedFiles ? "a stored file is damaged" : "\(error)"
                log.notice("backup restore drill failed", metadata: ["reason": "\(reason)"])
            }
            drill.objects = run.objects.verified
            if drill.finishedAt > .zero {
                drill.completed = run.completed.take().joined(separator: "; ")
            }
            // Cancellation also ends the `shards` stream. Check for it, so that a cancelled test
            // restore is not reported as successful.
            try Task.checkCancellation()
            try await context.proposeSystem(.reportDrill(drill))
        }
    }

    private func isWanted(_ shipper: Shipper) -> Bool {
        self.shipper === shipper && !state.withLock { $0.isStopped }
    }
}

extension BackupRecord {
    /// Returns whether a drill (test restore) is due: one was requested, the last one never
    /// finished, or a week has passed.
    ///
    /// The week is measured up to `end`, the latest restorable time, instead of up to now. After a
    /// long outage, the drill therefore waits for the backup to catch up.
    fileprivate func needsDrill(at end: Timestamp) -> Bool {
        drillRequestedAt > drill.startedAt || drill.startedAt > .zero && drill.finishedAt == .zero
            || max(drill.startedAt, plan.begunAt) + BackupLimits.drillInterval <= end
    }
}

/// Runs `body` on a new thread, and streams the values that it reports. A cancelled caller does not
/// wait for the thread, so unresponsive backup storage can't block the node's shutdown.
private func onThread<Value: Sendable>(
    of _: Value.Type,
    _ body: @escaping @Sendable (_ report: (Value) throws -> Void) throws -> Void
) -> AsyncThrowingStream<Value, any Error> {
    AsyncThrowingStream { stream in
        Thread.detachNewThread {
            do {
                try body { if case .terminated = stream.yield($0) { throw CancellationError() } }
                stream.finish()
            } catch { stream.finish(throwing: error) }
        }
    }
}

/// Runs `body` on a new thread and waits for it to finish.
private func onThread(_ body: @escaping @Sendable () throws -> Void) async throws {
    for try await _ in onThread(of: Void.self, { _ in try body() }) {}
    try Task.checkCancellation()
}
