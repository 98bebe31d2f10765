import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime
import Synchronization

/// Runs the time triggers while this node is the coordinator.
///
/// Each minute it asks each shard for the cases whose wait has ended since the last scan, and for
/// those that have changed since, because they may match now. An idle cluster therefore reads no
/// case. The job stores nothing: a new coordinator begins with all waits that have ended.
final class TriggerWaitJob: Sendable {
    static let interval = TimeSpan.seconds(60)
    /// The pause after a failure, and for an email that waits for a working mailbox.
    private static let retryPause = TimeSpan.seconds(5)
    /// All ended waits are read again this often, if one asks for a company, because a
    /// change of that changes no case.
    private static let wholeScanInterval = TimeSpan.seconds(3_600)
    /// Scans overlap by this, because a shard's clock may be behind this node's.
    private static let overlap = TimeSpan.seconds(10)
    private static let roundPause = Duration.milliseconds(500)
    /// The most cases of one shard that get another look in one scan.
    private static let retriesMax = 1_000

    /// How far this coordinator has read the mailboxes.
    struct Mailboxes: Sendable {
        let reads: [MailboxRead]
        /// The time at which it began.
        let since: Timestamp
    }

    /// Everything in the directory that decides when a wait ends, and whether it matters.
    private struct Plan: Equatable {
        var triggers: [Trigger] = []
        var hours: Set<OpeningHours> = []
    }

    /// One shard's progress.
    private struct Scan: Sendable {
        /// The start of the last complete scan.
        var last: Timestamp?
        /// Nil while a scan runs.
        var nextAt: Timestamp? = .zero
        /// The cases with a trigger that is due but must wait, each with the time for another look.
        var held: [CaseID: Timestamp] = [:]
    }

    private let context: ServiceContext
    private let mailboxes: any MailboxProgress
    private let log: RateLimitedLogger
    /// `round` grows when all shards begin anew, which ends the scans from before then.
    private let progress = Mutex((round: 0, scans: [Scan]()))

    init(context: ServiceContext, mailboxes: any MailboxProgress, log: RateLimitedLogger) {
        (self.context, self.mailboxes, self.log) = (context, mailboxes, log)
    }

    /// Runs until its task is cancelled. Each scan has a task of its own, so a slow shard delays no other.
    func run() async {
        await withDiscardingTaskGroup { group in
            var (plan, version, wholeScanAt) = (Plan(), UInt64.max, Timestamp.zero)
            var leadsSince: Timestamp?
            let alarm = JobAlarm()
            while await context.wait(for: alarm, after: Self.roundPause) {
                let (state, now) = (context.system.machine.state, context.clock.now())
                let set = context.compiledTriggers.current(in: state)
                guard !set.waits.isEmpty, context.system.isLeader, !state.isOnHold,
                    !context.isReadOnly
                else {
                    (wholeScanAt, leadsSince) = (.zero, nil)
                    continue
                }
                if version != state.directoryVersion {
                    let current = Plan(
                        triggers: set.triggers.filter { $0.runsOn == .timeInStatus },
                        hours: Set(state.queues.map { state.rules(of: $0).service.hours })
                    )
                    if current != plan { wholeScanAt = .zero }
                    (plan, version) = (current, state.directoryVersion)
                }
                if wholeScanAt <= now {
                    let scans = context.shards.map { _ in Scan() }
                    progress.withLock { $0 = ($0.round + 1, scans) }
                    wholeScanAt =
                        plan.triggers.needCompany ? now + Self.wholeScanInterval : .distantFuture
                }
                let start = leadsSince ?? now
                leadsSince = start
                let (round, scans) = progress.withLock { $0 }
                var ranges: [Timestamp?: [ReadDueCases.Stays]] = [:]
                for (shard, before) in scans.enumerated()
                where (before.nextAt ?? .distantFuture) <= now {
                    let since = before.last.map { $0 - Self.overlap }
                    let stays =
                        ranges[since] ?? set.stays(endedFrom: since, through: now, plan.hours)
                    ranges[since] = stays
                    let query = ReadDueCases(ranges: stays, updatedSince: since)
                    progress.withLock { $0.scans[shard].nextAt = nil }
                    group.addTask { [self] in
                        let mail = Mailboxes(reads: mailboxes.reads, since: start)
                        let next = await scan(shard, before, query, mail, round: round, at: now)
                        progress.withLock { if $0.round == round { $0.scans[shard] = next } }
                        alarm.ring()
                    }
                }
                let times = progress.withLock { $0.scans.compactMap(\.nextAt) }
                alarm.ring(at: times.reduce(wholeScanAt, min))
            }
        }
    }

    private func scan(
        _ shard: Int,
        _ before: Scan,
        _ ended: ReadDueCases,
        _ mail: Mailboxes,
        round: Int,
        at now: Timestamp
    ) async -> Scan {
        var (query, scan) = (ended, Scan(last: now, nextAt: now + Self.interval, held: before.held))
        query.ids = before.held.filter { $0.value <= now }.prefix(Self.retriesMax).map(\.key)
        for id in query.ids { scan.held[id] = nil }
        do {
            try await context.forEachDue(query, in: context.shards[shard]) { records in
                guard progress.withLock({ $0.round }) == round else { throw CancellationError() }
                for (id, time) in try await runWaits(on: records, mail, at: now) {
                    scan.held[id] = time
                }
            }
            guard scan.held.values.contains(where: { $0 <= now }) else { return scan }
            mailboxes.readNow()
        } catch is CancellationError {
            scan = before
        } catch {
            log.notice("failed to run the time triggers", metadata: ["reason": "\(error)"])
            scan = before
        }
        scan.nextAt = now + Self.retryPause
        return scan
    }

    /// Returns the cases that need another look, each with its time.
    private func runWaits(
        on records: [CaseRecord],
        _ mail: Mailboxes,
        at now: Timestamp
    ) async throws -> [CaseID: Timestamp] {
        let (state, runner) = (context.system.machine.state, TriggerRunner(context: context))
        let set = context.compiledTriggers.current(in: state)
        return try await withThrowingTaskGroup(
            of: (CaseID, Timestamp?).self,
            returning: [CaseID: Timestamp].self
        ) { group in
            var seen = Set<CaseID>()
            for record in records where record.runsTriggers && seen.insert(record.id).inserted {
                let ran = record.triggerMarks?.waits ?? []
                let due = set.due(record, since: record.statusSince, ran: ran, at: now, state)
                guard !due.isEmpty else { continue }
                group.addTask {
                    (
                        record.id,
                        try await runner.runWaits(on: record, due: due, set, mail: mail, at: now)
                    )
                }
            }
            var held: [CaseID: Timestamp] = [:]
            for try await (id, time) in group { held[id] = time }
            return held
        }
    }
}

extension TriggerSet {
    /// Returns the stays whose wait has ended between two times, in a queue with any of these hours.
    /// Ranges that overlap are joined.
    func stays(
        endedFrom start: Timestamp?,
        through end: Timestamp,
        _ businessHours: Set<OpeningHours>
    ) -> [ReadDueCases.Stays] {
        var all: [ReadDueCases.Stays] = []
        for wait in waits {
            let first = max(start ?? .zero, wait.activeSince)
            let calendars: Set<OpeningHours> = wait.isBusiness ? businessHours : [OpeningHours()]
            for hours in calendars {
                let from =
                    first == .zero
                    ? first : hours.latestStart(of: wait.span, endingBy: first - .seconds(1))
                let through = hours.latestStart(of: wait.span, endingBy: end)
                all += wait.statuses.map {
                    ReadDueCases.Stays(status: $0, from: from, through: through)
                }
            }
        }
        all.sort { ($0.status.rawValue, $0.from) < ($1.status.rawValue, $1.from) }
        var joined: [ReadDueCases.Stays] = []
        for range in all where range.from <= range.through {
            if let last = joined.last, last.status == range.status, range.from <= last.through {
                joined[joined.count - 1].through = max(last.through, range.through)
            } else {
                joined.append(range)
            }
        }
        return joined
    }
}

extension ReadDueCases: ShardQuery {
    private static let pageMax = 128

    func read(_ shard: ShardReader) throws -> Answer {
        var (rest, records) = (self, [CaseRecord]())
        while let range = rest.ranges.first {
            records += try shard.cases(
                in: range.status,
                from: range.from,
                after: rest.afterID,
                through: range.through,
                limit: Self.pageMax - records.count
            )
            if records.count == Self.pageMax, let last = records.last {
                (rest.ranges[0].from, rest.afterID) = (last.statusSince, last.id.rawValue)
                return Answer(records: records, rest: rest)
            }
            rest.ranges.removeFirst()
            rest.afterID = 0
        }
        if let since = rest.updatedSince {
            let limit = Self.pageMax - records.count
            records += try shard.cases(updatedFrom: since, after: rest.afterID, limit: limit)
            if records.count == Self.pageMax, let last = records.last {
                (rest.updatedSince, rest.afterID) = (last.updatedAt, last.id.rawValue)
                return Answer(records: records, rest: rest)
            }
            rest.updatedSince = nil
        }
        while records.count < Self.pageMax, let id = rest.ids.popLast() {
            if let record = try shard.record(id) { records.append(record) }
        }
        return Answer(records: records, rest: rest.ids.isEmpty ? nil : rest)
    }
}

extension ServiceContext {
    /// Calls `body` with each page of a shard's cases that `query` names.
    func forEachDue(
        _ query: ReadDueCases,
        in shard: GroupRoute<ShardMachine>,
        _ body: ([CaseRecord]) async throws -> Void
    ) async throws {
        var next: ReadDueCases? = query
        while let page = next {
            try Task.checkCancellation()
            let answer = try await self.query(page, of: shard)
            try await body(answer.records)
            next = answer.rest
        }
    }
}
