import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import Primitives
import ShardRuntime

/// Runs the time triggers while this node is the coordinator.
///
/// Each minute it asks each shard for the cases whose wait has ended since the last scan, and for
/// those that have changed since, because they may match now. An idle cluster therefore reads no
/// case. The job stores nothing: a new coordinator begins with all waits that have ended.
struct TriggerWaitJob: Sendable {
    static let interval = TimeSpan.seconds(60)
    /// The pause after a failure, and for an email that waits for a working mailbox.
    private static let retryPause = TimeSpan.seconds(5)
    /// All ended waits are read again this often, because a customer's company changes no case.
    private static let wholeScanInterval = TimeSpan.seconds(3_600)
    /// Scans overlap by this, because a shard's clock may be behind this node's.
    private static let overlap = TimeSpan.seconds(10)
    private static let tick = Duration.milliseconds(500)

    /// Everything in the directory that decides when a wait ends, and whether it matters.
    private struct Plan: Equatable {
        var triggers: [Trigger] = []
        var hours: Set<OpeningHours> = []
    }

    /// One shard's progress.
    private struct Scan: Sendable {
        /// The start of the last complete scan.
        var last: Timestamp?
        var nextAt = Timestamp.zero
        /// The cases with a trigger that is due but must wait, each with the time for another look.
        var held: [CaseID: Timestamp] = [:]
    }

    let context: ServiceContext
    let mailboxes: any MailboxProgress
    let log: RateLimitedLogger

    /// Runs until its task is cancelled.
    func run() async {
        var (plan, version) = (Plan(), UInt64.max)
        var (scans, wholeScanAt) = ([Scan](), Timestamp.zero)
        while await pause(Self.tick) {
            let (state, now) = (context.system.machine.state, context.clock.now())
            let set = context.compiledTriggers.current(in: state)
            guard !set.waits.isEmpty, context.system.isLeader, !state.isOnHold, !context.isReadOnly
            else {
                wholeScanAt = .zero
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
                (scans, wholeScanAt) = (
                    context.shards.map { _ in Scan() }, now + Self.wholeScanInterval
                )
            }
            scans = await advance(scans, set, plan.hours, at: now)
        }
    }

    /// Scans the shards whose time has come, side by side.
    private func advance(
        _ scans: [Scan],
        _ set: TriggerSet,
        _ hours: Set<OpeningHours>,
        at now: Timestamp
    ) async -> [Scan] {
        var ranges: [Timestamp?: [ReadDueCases.Stays]] = [:]
        var queries: [Int: ReadDueCases] = [:]
        for (shard, scan) in scans.enumerated() where scan.nextAt <= now {
            let since = scan.last.map { $0 - Self.overlap }
            let stays = ranges[since] ?? set.stays(endedFrom: since, through: now, hours)
            ranges[since] = stays
            let ids = scan.held.filter { $0.value <= now }.map(\.key)
            queries[shard] = ReadDueCases(ranges: stays, updatedSince: since, ids: ids)
        }
        guard !queries.isEmpty else { return scans }
        let reads = mailboxes.reads
        return await withTaskGroup(of: (Int, Scan).self, returning: [Scan].self) { group in
            for (shard, query) in queries {
                group.addTask {
                    (shard, await self.scan(shard, scans[shard], query, set, reads, at: now))
                }
            }
            var next = scans
            for await (shard, scan) in group { next[shard] = scan }
            return next
        }
    }

    private func scan(
        _ shard: Int,
        _ before: Scan,
        _ query: ReadDueCases,
        _ set: TriggerSet,
        _ reads: [MailboxRead],
        at now: Timestamp
    ) async -> Scan {
        var scan = Scan(last: now, nextAt: now + Self.interval)
        scan.held = before.held.filter { $0.value > now }
        do {
            try await context.forEachDue(query, in: context.shards[shard]) { records in
                for (id, time) in try await runWaits(on: records, set, reads, at: now) {
                    scan.held[id] = time
                }
            }
            guard scan.held.values.contains(where: { $0 <= now }) else { return scan }
            mailboxes.readNow()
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
        _ set: TriggerSet,
        _ reads: [MailboxRead],
        at now: Timestamp
    ) async throws -> [CaseID: Timestamp] {
        let (state, runner) = (context.system.machine.state, TriggerRunner(context: context))
        // A long scan must not go on with a trigger that has been switched off since.
        let current = Set(context.compiledTriggers.current(in: state).waits.map(\.id))
        return try await withThrowingTaskGroup(
            of: (CaseID, Timestamp?).self,
            returning: [CaseID: Timestamp].self
        ) { group in
            var seen = Set<CaseID>()
            for record in records where record.runsTriggers && seen.insert(record.id).inserted {
                let ran = record.triggerMarks?.waits ?? []
                let due = set.due(record, since: record.statusSince, ran: ran, at: now, state)
                    .filter { current.contains($0.id) }
                guard !due.isEmpty else { continue }
                group.addTask {
                    let time = try await runner.runWaits(
                        on: record,
                        due: due,
                        set,
                        reads: reads,
                        at: now
                    )
                    return (record.id, time)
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
