import Primitives
import RaftCore
import ReplicaDriver

/// Wraps the loop state in a class, so that it can be mutated in place. Copying the struct for
/// each change would retain and release all its arrays. Access is never reentrant, because new
/// inputs wait in the inbox.
package final class ReplicaLoopCell {
    package var state: ReplicaLoopState

    package init(_ state: ReplicaLoopState) { self.state = state }
}

/// State that is confined to the event loop.
package struct ReplicaLoopState {
    package var driver: ReplicaDriver
    package var waiting: [ReplicaRequest] = []
    var waitingTicks = 0
    /// The number of the last tick that the driver got, and the monotonic millisecond from which
    /// the next ones count.
    var tick = 0
    var tickedAt: Int64 = 0
    /// See `ReplicaHost.updateRest`.
    var isResting = false
    /// Whether the last tick came with `ReplicaTicker.idlePause`.
    var isIdle = false
    package var ticksFull = 0
    /// The group's preferred leader.
    var preferred: NodeID?
    /// Ticks since startup without a message from a leader.
    var ticksAlone = 0
    /// The term in which `ticksAlone` started counting.
    var termAlone: Term?
    var lastStamp: Timestamp
    package var isReady = false
    package var isStopped = false
    /// True while the node is shutting down. The replica transfers leadership away and does not
    /// campaign.
    var isResigning = false
    /// True once the node has left the group. The replica no longer writes, sends or applies
    /// anything.
    var isRetired = false
    var sinceCheckpoint: UInt64
    var bytesSinceCheckpoint = 0
    var ticksSinceCheckpoint: Int64 = 0
    var lastCheckpointIndex: LogIndex
    /// The index up to which this group's on-disk log is compacted.
    var compactedIndex: LogIndex
    /// The driver's `neededAfter` at the last compaction.
    var neededAfter = LogIndex.zero
    /// The index of the last erase command after which this replica asked for the on-disk log
    /// to be purged. A restart resets it to zero, so a purge that the restart interrupted is
    /// requested again.
    var erasedIndex = LogIndex.zero
    var checkpointRuns = false
    /// True if the last checkpoint could not finish. The next one then waits for the retry
    /// delay, even if it is requested earlier.
    var isCheckpointPaused = false
}
