import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import Synchronization

/// Store checkpoints and the log compaction that follows them.
extension ReplicaHost {
    func startCheckpointIfDue(_ state: inout ReplicaLoopState) {
        let bytes = state.bytesSinceCheckpoint
        let hasFiles =
            LogRetention.areFiles(entries: Int(state.sinceCheckpoint), bytes: bytes)
            || group == .system && bytes >= LogRetention.systemCheckpointBytes
        let isDue =
            state.sinceCheckpoint >= checkpointEntries
            || hasFiles || state.bytesSinceCheckpoint >= LogRetention.checkpointBytes
            || state.sinceCheckpoint > 0 && state.ticksSinceCheckpoint >= checkpointTicks
        guard isDue, !state.checkpointRuns, !state.isStopped else { return }
        state.checkpointRuns = true
        state.sinceCheckpoint = 0
        state.bytesSinceCheckpoint = 0
        state.ticksSinceCheckpoint = 0
        checkpointLane.submit { [self] in
            do {
                onCheckpoint?(.begin)
                let outcome = try machine.checkpoint()
                onCheckpoint?(.end)
                submit(.checkpointed(outcome))
                if hasFiles { releaseFreeMemory() }
            } catch StoreError.diskFull, StoreError.busy {
                // No data is lost. Pages that were not copied stay in the store's WAL until a later
                // checkpoint succeeds.
                onCheckpoint?(.end)
                submit(.checkpointed(MachineCheckpoint(isUnfinished: true)))
            } catch {
                onFailure(error)
            }
        }
    }

    /// Records the time at which the first entry after the last checkpoint was applied.
    func noteUncovered() {
        uncoveredSince.withLock { since in
            if since == nil { since = monotonic }
        }
    }

    /// Handles the result of a checkpoint. Compacts the log up to the store's durable index, except
    /// for entries that followers may need.
    func finishCheckpoint(_ outcome: MachineCheckpoint, _ state: inout ReplicaLoopState) {
        state.checkpointRuns = false
        state.isCheckpointPaused = outcome.isUnfinished
        if outcome.isUnfinished {
            // Force a retry even if no more entries are applied. Otherwise the checkpoint would
            // never finish.
            state.sinceCheckpoint = max(1, state.sinceCheckpoint)
            state.ticksSinceCheckpoint = max(0, checkpointTicks - Self.checkpointRetryTicks)
        }
        defer { eraseFromLog(outcome, &state) }
        guard let index = outcome.durable, index > state.lastCheckpointIndex else { return }
        state.lastCheckpointIndex = index
        checkpointIndexCell.withLock { $0 = index }
        let isCovered = index == state.driver.appliedIndex
        uncoveredSince.withLock { $0 = isCovered ? nil : monotonic }
        let end = state.driver.compact(through: index)
        if end > .zero { log.submit(LogWriter.Job(compact: (group, end))) }
    }

    /// Compacts the on-disk log up to the last checkpoint. All groups share the log's segments, so
    /// even an idle group can prevent old segments from being freed. Lagging followers are still
    /// served from the in-memory log.
    func releaseLog(_ state: inout ReplicaLoopState) {
        hastenCheckpoint(&state)
        guard state.lastCheckpointIndex > state.releasedIndex else { return }
        state.releasedIndex = state.lastCheckpointIndex
        log.submit(LogWriter.Job(compact: (group, state.lastCheckpointIndex)))
    }

    /// Makes the next checkpoint due now, unless the last one could not finish.
    func hastenCheckpoint(_ state: inout ReplicaLoopState) {
        guard state.sinceCheckpoint > 0, !state.isCheckpointPaused else { return }
        state.ticksSinceCheckpoint = max(state.ticksSinceCheckpoint, checkpointTicks)
    }

    /// Removes erased data from the on-disk log, after a checkpoint has removed it from the store
    /// and its WAL. The in-memory log is not changed, so lagging followers can still catch up from
    /// it. They then apply the erase command too.
    func eraseFromLog(_ outcome: MachineCheckpoint, _ state: inout ReplicaLoopState) {
        let erased = machine.erasedIndex
        guard !outcome.isUnfinished, erased > state.erasedIndex, erased <= state.lastCheckpointIndex
        else { return }
        state.erasedIndex = erased
        releaseLog(&state)
        log.overwrite()
    }
}
