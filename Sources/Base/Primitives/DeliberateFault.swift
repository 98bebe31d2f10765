#if CASECLUSTER_FAULTS
/// Bugs that are injected on purpose, one at a time, to check that the simulator detects them.
///
/// This enum and the code that checks `isOn` are compiled only with `CASECLUSTER_FAULTS`. The
/// package manifest takes that flag from the environment, and only `Deploy/Scripts/simulate --faults` sets
/// it.
public enum DeliberateFault: String, CaseIterable, Sendable {
    // Bugs in the Raft core.
    /// A leader commits an entry from an older term just because a quorum has stored it, which Raft
    /// forbids.
    case commitsOldTermByCount
    /// A leader commits an entry with one acknowledgement fewer than a quorum.
    case commitsOneVoterShort
    /// A heartbeat carries the leader's full commit index, also to a follower whose entries may
    /// not match the leader's.
    case heartbeatCommitsUnmatched
    /// A follower goes on although a heartbeat shows that it has lost acknowledged entries.
    case ignoresLostEntries
    /// A replica votes for several candidates in one term.
    case votesTwice
    /// A replica votes for a candidate whose log is behind its own.
    case votesForShorterLog
    /// A replica forgets its vote on restart.
    case forgetsVoteOnRestart
    /// Votes and acknowledgements are sent before they are durable.
    case acknowledgesBeforeDurable
    /// Entries are applied before they are locally durable.
    case appliesBeforeDurable
    /// A leader serves a read without confirming its leadership with a quorum.
    case readsBeforeRound
    /// A follower keeps entries that conflict with the leader's log.
    case ignoresConflict
    /// In a joint configuration, only the incoming voters count toward a quorum.
    case countsOneHalfOfJoint

    // Bugs in the replica driver.
    /// A proposal keeps waiting after its leader is deposed. It then gets the result of a different
    /// command that was committed at the same log index.
    case answersOtherTerm
    /// A read relies on a leadership check (read-index round) that started before the read arrived.
    case readsJoinRunningRound
    /// A granted read does not wait until the store has applied the read index.
    case readsBeforeApplied
    /// The log is compacted up to the applied index before a checkpoint has made the store durable.
    case compactsAheadOfCheckpoint

    // Bugs in the runtime.
    /// A replica tells readers that entries are applied before it has committed the SQLite
    /// transaction that holds them.
    case reportsUncommitted
    /// A node whose clock is wrong remains leader.
    case ignoresWrongClock
    /// After a pause, a process treats old queued messages as proof that its stores are up to date.
    case believesOldWords
    /// While a shard moves to another node, the old node deletes its replica before it has left the
    /// shard's Raft group.
    case letsGoBeforeItsGroup
    /// A node does not remember how far its peers' logs reached, so it can't expose a rollback.
    case forgetsLogPositions

    // Bugs in the replication log.
    /// A batch of log writes is not synced to disk.
    case skipsLogSync
    /// A small batch, such as a vote, is not synced.
    case skipsVoteSync
    /// A vote is not written.
    case dropsVoteFromLog
    /// A segment's directory entry is not synced.
    case skipsDirectorySync
    /// A log segment is discarded while it still holds records that are needed.
    case retiresWithoutMoving
    /// A batch's checksum is not verified.
    case acceptsDamagedBatches

    // Bugs in the store.
    /// After applying a batch, the store saves the old applied index instead of the new one.
    case storesAppliedIndexLate
    /// A read of a busy case returns its row, although the memory has a newer state.
    case readIgnoresMemory
    /// A row of a command that was answered from memory is never written.
    case losesUnwrittenRow
    /// A shard accepts commands from a deposed coordinator, because it does not check the epoch.
    case forgetsEpoch
    /// An idempotency key returns its stored result even for a different request.
    case ignoresRequestHash
    /// Idempotency keys are not looked up.
    case forgetsKeys
    /// A timer closes a case one second early.
    case closesEarly
    /// A snapshot has no idempotency keys.
    case dropsKeysFromSnapshot
    /// A checkpoint does not sync.
    case checkpointsWithoutSync
    /// A received snapshot is not synced before it is renamed.
    case preparesSnapshotWithoutSync
    /// The old write-ahead log is not removed when a snapshot is installed.
    case leavesOldWriteAheadLog

    /// A mail that the relay temporarily rejects is not retried.
    case forgetsPostponedMail
    /// A replica changes to a newer cluster version before its log says so.
    case upgradesEarly

    // Bugs in the coordinator.
    /// A shard reports when its next timer is due, but the coordinator forgets that time.
    case forgetsDueTimes
    /// A shard's nightly run counts as finished as soon as it has begun.
    case skipsArchiving
    /// An assignment in flight does not count toward the agent's load.
    case forgetsReservations
    /// The capacity reserved for assigning a case to an agent is freed too early, before the case
    /// counts toward the agent's load.
    case freesReservationsEarly
    /// A new coordinator assigns cases before it has read all shards.
    case givesBeforeItKnows

    /// The enabled bug, if any. The simulation's only thread sets it before the simulation starts.
    nonisolated(unsafe) public static var active: DeliberateFault?

    /// True if this bug is enabled.
    public var isOn: Bool { Self.active == self }
}
#endif
