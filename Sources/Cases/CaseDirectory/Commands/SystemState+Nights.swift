import CaseModel
import Primitives

extension SystemState {
    package var nextNightNumber: UInt64 { (lastArchiveRun?.number ?? 0) + 1 }

    /// The cutoff time of the last archive run, or the cluster's creation time if there has been no
    /// run. The next run's cutoff must be later than this time.
    package var nightsBehind: Timestamp { lastArchiveRun?.boundary ?? cluster?.createdAt ?? .zero }

    /// Automatic erasure of old cases is delayed by this many archive runs. This gives an admin a
    /// week to notice a wrong retention setting or a wrong clock before data is lost.
    package static let erasureDelayNights = 7

    /// The latest archive run erases the cases that were closed before this time. Nil if it erases
    /// no cases.
    ///
    /// To avoid erasing too early, the calculation starts from the run `erasureDelayNights` before
    /// the latest. It subtracts the longest retention period that was configured in that run or
    /// since.
    package var erasureCutoff: Timestamp? {
        let runs = archiveRuns.suffix(Self.erasureDelayNights + 1)
        let periods = runs.map(\.eraseAfterYears) + [settings.eraseAfterYears]
        guard runs.count > Self.erasureDelayNights, !periods.contains(0), let first = runs.first,
            let longest = periods.max()
        else { return nil }
        let years = Int64(longest)
        let leapDaysMax = (years + 3) / 4
        return first.boundary + TimeSpan.days(-(365 * years + leapDaysMax))
    }

    mutating func plan(
        _ number: UInt64,
        boundary: Timestamp,
        epoch: Epoch
    ) throws(SystemRefusal) -> String {
        if let last = lastArchiveRun, last.number == number, last.boundary == boundary {
            return "\(number)"  // This is a retry after a lost response.
        }
        if let running = activeArchiveRun { throw .nightRunning(number: running.number) }
        guard number == nextNightNumber else { throw .wrongNight(expected: nextNightNumber) }
        guard boundary > nightsBehind else {
            throw .invalid(field: "boundary", reason: "is not after the last one")
        }
        guard boundary <= meta.now else { throw .notDue(boundary: boundary) }
        store(
            .night(
                NightRecord(
                    number: number,
                    boundary: boundary,
                    plannedAt: meta.now,
                    epoch: epoch,
                    shardsDone: ShardSet(),
                    eraseAfterYears: settings.eraseAfterYears
                )
            )
        )
        if archiveRuns.count > SystemLimits.archiveRunsKept { erase(.night(archiveRuns[0])) }
        dropEndedSessions()
        forgetExpiredCustomerSessions()
        assert(activeArchiveRun?.number == number)
        return "\(number)"
    }

    /// Returns the archive run with this number if it is in progress. Returns nil if the run has
    /// finished, which means that the current command is a duplicate.
    private func open(_ number: UInt64) throws(SystemRefusal) -> NightRecord? {
        guard number > 0, number < nextNightNumber else {
            throw .wrongNight(expected: lastArchiveRun?.number ?? 0)
        }
        return activeArchiveRun.flatMap { $0.number == number ? $0 : nil }
    }

    mutating func nightDone(_ number: UInt64, shard: ShardID) throws(SystemRefusal) -> String {
        guard placement(of: shard) != nil else {
            throw .notFound(field: "shard", id: "\(shard)")
        }
        let night = try open(number)
        if var night, !night.shardsDone.contains(shard) {
            night.shardsDone.insert(shard)
            store(.night(night))
        }
        return "\(number)"
    }

    mutating func finish(_ number: UInt64) throws(SystemRefusal) -> String {
        let night = try open(number)
        if let night, night.shardsDone.count < shardCount {
            throw .nightIncomplete(shardsMissing: UInt32(shardCount - night.shardsDone.count))
        }
        if var night {
            night.finishedAt = meta.now
            store(.night(night))
        }
        return "\(number)"
    }
}
