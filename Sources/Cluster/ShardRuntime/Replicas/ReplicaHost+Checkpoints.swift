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
        compactLog(&state)
    }

    /// Compacts the log up to the last checkpoint. See `ReplicaDriver.compact`.
    func compactLog(_ state: inout ReplicaLoopState, releasing: Bool = false) {
        let end = state.driver.compact(through: state.lastCheckpointIndex, releasing: releasing)
        state.neededAfter = state.driver.neededAfter
        guard end > state.compactedIndex else { return }
        state.compactedIndex = end
        log.submit(LogWriter.Job(compact: (group, end)))
    }

    /// Compacts the on-disk log up to the last checkpoint. All groups share the log's segments, so
    /// even an idle group can prevent old segments from being freed. A follower that lacks these
    /// entries needs a snapshot, unless they are all in memory.
    func releaseLog(_ state: inout ReplicaLoopState) {
        hastenCheckpoint(&state)
        if state.lastCheckpointIndex > state.compactedIndex { compactLog(&state, releasing: true) }
    }

    /// Makes the next checkpoint due now, unless the last one could not finish.
    func hastenCheckpoint(_ state: inout ReplicaLoopState) {
        guard state.sinceCheckpoint > 0, !state.isCheckpointPaused else { return }
        state.ticksSinceCheckpoint = max(state.ticksSinceCheckpoint, checkpointTicks)
    }

    /// Removes erased data from the on-disk log, after a checkpoint has removed it from the store
    /// and its WAL. The purge makes each group release its log (`LogWriter.isHeld`). This group
    /// must do so first, or the purge could copy its entries.
    func eraseFromLog(_ outcome: MachineCheckpoint, _ state: inout ReplicaLoopState) {
        let erased = machine.erasedIndex
        guard !outcome.isUnfinished, erased > state.erasedIndex, erased <= state.lastCheckpointIndex
        else { return }
        state.erasedIndex = erased
        if erased > state.compactedIndex { releaseLog(&state) }
        log.overwrite(group, through: erased)
    }
}
