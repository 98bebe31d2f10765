import CaseDirectory
import CaseModel
import Primitives

/// Runs the archive run, in which every shard archives its closed cases and erases cases past their
/// retention period.
///
/// The system group records which shards have finished, so a new coordinator can resume an
/// unfinished run. If a shard's completion was not recorded, the shard runs again and finds nothing
/// to archive.
struct ArchiveRunPlanner: Sendable {
    /// The part of the system state that the planner needs.
    struct View: Sendable {
        var schedule: ArchiveSchedule
        var zone: ZoneRules
        /// The cutoff time of the last archive run, which archived the cases closed before it.
        /// Before the first run, this is the cluster's creation time.
        var behind: Timestamp
        var nextNumber: UInt64
        var running: NightRecord?
        /// See `SystemState.erasureCutoff`.
        var erasureCutoff: Timestamp?
        var shardCount: Int
    }

    /// A step of the archive run that must be recorded in the system group.
    private enum Record: Hashable, Comparable, Sendable {
        case plan
        case done(ShardID)
        case finish
    }

    private let epoch: Epoch
    private var night: (number: UInt64, boundary: Timestamp)?
    /// For the current run, `begun` holds the shards that have started and `archived` the shards
    /// that have finished.
    private var begun: Table<ShardID, Bool> = Table()
    private var archived: Table<ShardID, Bool> = Table()
    private var shards = RetryQueue<ShardID>(limit: PlannerLimits.nightShardsInFlightMax)
    private var records = RetryQueue<Record>(limit: PlannerLimits.proposalsInFlightMax)
    /// The shards that have finished erasing cases past their retention period in the current
    /// archive run.
    private var erased: Table<ShardID, Bool> = Table()
    private var erasures = RetryQueue<ShardID>(limit: 1)
    private var eraseRestTicks = 0

    init(epoch: Epoch) { self.epoch = epoch }

    var isIdle: Bool { night == nil && records.isEmpty }

    /// Starts the remaining steps of the archive run, based on the local state in `view`. `now` is
    /// the node's current time, which may go backwards.
    mutating func tick(
        now: Timestamp,
        _ view: View,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        shards.tick()
        records.tick()
        erasures.tick()
        eraseRestTicks = max(0, eraseRestTicks - 1)
        adopt(view.running)
        var boundary: Timestamp?
        if let running = view.running {
            let missing = running.shardsDone.missing(of: view.shardCount)
            for shard in missing {
                if archived[shard] == nil {
                    shards.want(shard)
                } else if view.erasureCutoff != nil, erased[shard] == nil {
                    erasures.want(shard)
                } else {
                    records.want(.done(shard))
                }
            }
            if missing.isEmpty { records.want(.finish) }
            records.retain { record in
                switch record {
                case .plan: false
                case .done(let shard): !running.shardsDone.contains(shard)
                case .finish: missing.isEmpty
                }
            }
        } else {
            boundary = view.schedule.last(after: view.behind, through: now, in: view.zone)
            if boundary != nil { records.want(.plan) }
            records.retain { $0 == .plan && boundary != nil }
        }
        let proposals = records.start(&attempts).compactMap { record, attempt in
            command(record, number: view.nextNumber, boundary: boundary).map {
                CoordinatorEffect.propose(
                    $0,
                    AttemptID(epoch: epoch, planner: .nightRecord, attempt: attempt)
                )
            }
        }
        return proposals + startShards(&attempts) + startErasure(view.erasureCutoff, &attempts)
    }

    mutating func answered(
        _ attempt: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        if let shard = erasures.key(of: attempt) {
            if case .page(let count, let more, _) = answer {
                if !more { erased[shard] = true }
                if count == 0 { eraseRestTicks = 0 }
                _ = erasures.finish(attempt)
            } else {
                _ = erasures.fail(attempt)
            }
            return []
        }
        guard let shard = shards.key(of: attempt) else { return [] }
        guard case .page(let count, let more, _) = answer else {
            // Send `beginNight` again. The shard may have missed it, and repeating it is harmless.
            begun[shard] = nil
            _ = shards.fail(attempt)
            return startShards(&attempts)
        }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.skipsArchiving.isOn {
            archived[shard] = true
            _ = shards.finish(attempt)
            return startShards(&attempts)
        }
        #endif
        if begun[shard] == nil {
            begun[shard] = true
        } else if !more {
            archived[shard] = true
            _ = shards.finish(attempt)
            return startShards(&attempts)
        } else if count == 0 {
            _ = shards.fail(attempt)
            return startShards(&attempts)
        }
        shards.pause(attempt)
        return startShards(&attempts)
    }

    mutating func recorded(_ attempt: UInt64, _ answer: ProposalAnswer) {
        _ = answer == .applied ? records.finish(attempt) : records.fail(attempt)
    }

    /// Resets the planner's progress when the current archive run changes.
    private mutating func adopt(_ running: NightRecord?) {
        guard night?.number != running?.number else { return }
        night = running.map { ($0.number, $0.boundary) }
        begun = Table()
        archived = Table()
        erased = Table()
        erasures.clear()
        shards.clear()
        records.clear()
    }

    private func command(
        _ record: Record,
        number: UInt64,
        boundary: Timestamp?
    ) -> SystemCommand? {
        switch record {
        case .plan:
            boundary.map { .planNight(number: number, boundary: $0, epoch: epoch) }
        case .done(let shard):
            night.map { .nightShardDone(number: $0.number, shard: shard, epoch: epoch) }
        case .finish:
            night.map { .nightFinished(number: $0.number, epoch: epoch) }
        }
    }

    private mutating func startShards(_ attempts: inout UInt64) -> [CoordinatorEffect] {
        shards.start(&attempts).compactMap { notify($0.key, $0.attempt) }
    }

    private mutating func startErasure(
        _ cutoff: Timestamp?,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let cutoff, eraseRestTicks == 0, let next = erasures.start(&attempts).first else {
            return []
        }
        eraseRestTicks = PlannerLimits.eraseRestTicks
        let command = ShardCommand.erasePage(
            epoch: epoch,
            closedBefore: cutoff,
            limit: PlannerLimits.erasePageCases
        )
        return [
            .send(
                next.key,
                command,
                AttemptID(epoch: epoch, planner: .night, attempt: next.attempt)
            )
        ]
    }

    private func notify(_ shard: ShardID, _ attempt: UInt64) -> CoordinatorEffect? {
        guard let night else { return nil }
        let command =
            begun[shard] == nil
            ? ShardCommand.beginNight(
                epoch: epoch,
                night: night.number,
                boundary: night.boundary
            )
            : ShardCommand.archivePage(
                epoch: epoch,
                night: night.number,
                boundary: night.boundary,
                limit: PlannerLimits.page(shards: PlannerLimits.nightShardsInFlightMax)
            )
        return .send(
            shard,
            command,
            AttemptID(epoch: epoch, planner: .night, attempt: attempt)
        )
    }
}
