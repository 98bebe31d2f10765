import CaseBackup
import ClusterPrimitives
import CoordinatorCore
import Foundation
import ShardRuntime
import Synchronization

/// Runs this node's part of the backup: it ships entries and copies stores where it leads, and
/// runs drills while it coordinates.
package final class BackupJobs: Sendable {
    private enum Job: CaseIterable {
        case entries, copies, drill
    }

    /// How often each job looks for work. A look reads only memory.
    private static let lookInterval = Duration.milliseconds(250)
    /// Rounds follow each other at once for this long after `backup create`, while an admin waits.
    private static let eagerTime = TimeSpan.seconds(30)
    /// The pause after a failed copy, which has cost a snapshot.
    private static let copyRetry = Duration.seconds(30)
    /// How long a stopping node waits for its last round.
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
    private let scratchPath: String
    private let log: SparseLog
    private let state = Mutex(State())
    var context: ServiceContext { accounts.context }
    private var record: BackupRecord? { context.system.machine.version.state.backup }
    private var replicas: [any BackupSource] {
        [context.system.replica] + context.shards.compactMap { $0.local }
    }

    /// Call this before the shards start, so that they keep the entries that a crash left unshipped.
    init(accounts: MailAccounts, scratchPath: String, log: SparseLog) {
        (self.accounts, self.scratchPath, self.log) = (accounts, scratchPath, log)
        keepUnshipped()
    }

    /// The progress of all nodes, as this node last read it from the target.
    var head: BackupHead? { shipper?.head }

    /// The seconds since the latest time that this node knows to be restorable. Nil without a backup.
    package var ageSeconds: Int64? {
        record.map {
            max(
                0,
                (context.clock.now() - (head?.restorable?.upperBound ?? $0.plan.requestedAt))
                    .milliseconds / 1_000
            )
        }
    }

    private var shipper: Shipper? {
        let plan = record?.plan
        return state.withLock { $0.shipper?.plan == plan ? $0.shipper : nil }
    }

    /// Runs until its task is cancelled.
    func run() async {
        do { try Scratch.remove(scratchPath) } catch {
            log.notice("an interrupted copy was not removed", metadata: ["reason": "\(error)"])
        }
        await withDiscardingTaskGroup { group in
            for job in Job.allCases {
                group.addTask { [self] in
                    while await pause(Self.lookInterval) { await look(for: job) }
                }
            }
            // This has a task of its own, because a round hangs as long as its target does.
            while await pause(BackupLimits.interval) { keepUnshipped() }
            state.withLock { $0.isStopped = true }
        }
    }

    /// Ships the last entries of a node that stops while it leads.
    package func finish() async {
        guard shipper != nil, replicas.contains(where: \.leads) else { return }
        await withTaskGroup { group in
            group.addTask { [self] in await attempt(.entries, ship) }
            group.addTask { _ = await pause(Self.lastRoundTime) }
            await group.next()
            group.cancelAll()
        }
    }

    private func keepUnshipped() {
        let isKeeping = record != nil
        let wasKeeping = state.withLock { exchange(&$0.isKeeping, with: isKeeping) }
        if isKeeping {
            Shipper.keepUnshipped(in: replicas, head, at: context.clock.now())
        } else if wasKeeping {
            for replica in replicas { replica.keep(nil) }
        }
    }

    private func look(for job: Job) async {
        guard let record else { return }
        let isDue = state.withLock { $0.notBefore[job].map { $0 <= .now } ?? true }
        let isEager =
            context.clock.now() < record.plan.requestedAt + Self.eagerTime
            && head?.groupsCopied(since: record.plan.requestedAt) != context.shards.count + 1
        switch (job, shipper) {
        case (.entries, _) where isDue || isEager:
            state.withLock { $0.notBefore[job] = .now + BackupLimits.interval }
            keepUnshipped()
            await attempt(job, ship)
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
            // The node stops, or the plan has changed.
        } catch {
            log.notice(
                "the backup has a problem",
                metadata: ["job": "\(job)", "reason": "\(error)"]
            )
            state.withLock { $0.problems[job] = "\(error)" }
        }
    }

    /// Records a changed problem in the system group, since the target may be out of reach.
    private func reportProblem() async {
        let reason = state.withLock { $0.problems[.entries] ?? $0.problems[.copies] ?? "" }
        guard let record,
            reason != record.problems.first(where: { $0.node == context.node })?.reason ?? ""
        else { return }
        do {
            try await context.proposeSystem(
                .reportBackup(BackupProblem(node: context.node, reason: reason))
            )
        } catch {
            log.notice("the backup's state was not recorded", metadata: ["reason": "\(error)"])
        }
    }

    private func ship() async throws {
        if shipper == nil, let plan = record?.plan {
            let repository = try await Repository(
                plan.target,
                secret: accounts.open(plan.secret),
                key: accounts.open(plan.key)
            )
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
        try await onThread { [replicas] in try shipper.ship(replicas, members: members) }
    }

    /// Copies the groups that are due. A group that fails does not hold up the others.
    private func copy(_ shipper: Shipper) async {
        let due = shipper.copiesDue(replicas)
        await attempt(.copies) {
            var failure: (any Error)?
            for replica in due where isWanted(shipper) && !Task.isCancelled {
                do {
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
        // The group's time may be ahead of this clock, and an earlier drill would not count.
        var drill = BackupDrill(
            startedAt: max(
                context.clock.now(),
                record.drillRequestedAt,
                record.plan.requestedAt,
                record.drill.startedAt
            )
        )
        try await context.proposeSystem(.reportDrill(drill))
        var shards = onThread(of: UInt64.self) { [self] report in
            try Scratch.with(scratchPath + "/drill-\(UUID())") {
                try Drill(of: shipper).run(scratch: $0, verified: report)
            }
        }.makeAsyncIterator()
        while drill.finishedAt == .zero, context.system.isLeader {
            do {
                if let cases = try await shards.next() {
                    (drill.shards, drill.cases) = (drill.shards + 1, drill.cases + cases)
                } else {
                    drill.finishedAt = context.clock.now()
                }
            } catch {
                (drill.finishedAt, drill.problem) = (context.clock.now(), "\(error)")
                drill.foundDamage = error is Damage
                log.notice("the backup failed its drill", metadata: ["reason": "\(error)"])
            }
            // Cancellation also ends the stream, and must not count as a passed drill.
            try Task.checkCancellation()
            try await context.proposeSystem(.reportDrill(drill))
        }
    }

    private func isWanted(_ shipper: Shipper) -> Bool {
        self.shipper === shipper && !state.withLock { $0.isStopped }
    }
}

extension BackupRecord {
    /// A drill is due on request, once a week, and if a former coordinator left one unfinished.
    /// The week is measured by the backup's own `end`, so that it can catch up after a long stop.
    fileprivate func needsDrill(at end: Timestamp) -> Bool {
        drillRequestedAt > drill.startedAt || drill.startedAt > .zero && drill.finishedAt == .zero
            || max(drill.startedAt, plan.begunAt) + BackupLimits.drillInterval <= end
    }
}

/// Runs `body` on a new thread, and streams the values that it reports. A cancelled caller does not
/// wait for the thread, so a hanging target can't keep a node from stopping.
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

/// Like the other `onThread`, for work that reports nothing.
private func onThread(_ body: @escaping @Sendable () throws -> Void) async throws {
    for try await _ in onThread(of: Void.self, { _ in try body() }) {}
    try Task.checkCancellation()
}
