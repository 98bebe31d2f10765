import Primitives

/// The intervals and sizes of a backup.
package enum BackupLimits {
    /// The interval between uploads of new log entries. It keeps the backup at most ten seconds
    /// behind, even if a leader election causes one upload to be missed.
    package static let interval = Duration.seconds(4)
    /// The longest interval between an idle node's heads, which then only move the latest restorable
    /// time. It must stay below `lagMax`.
    static let idleInterval = TimeSpan.seconds(240)
    /// Heads are written in every round for this long after a change, so that each group's mark passes
    /// the change even if the nodes' clocks differ.
    static let settleTime = TimeSpan.seconds(6)
    package static let keepDefault = TimeSpan.days(30)
    /// The allowed range of the backup's retention period. The minimum is this short so that tests
    /// can use it.
    package static let keepBounds = TimeSpan.seconds(10)...TimeSpan.days(3_660)
    /// The interval between automatic test restores.
    package static let drillInterval = TimeSpan.days(7)
    /// A test restore fails if the latest restorable time is older than this.
    static let lagMax = TimeSpan.seconds(300)

    /// A new snapshot of a Raft group is backed up after this time or this many log entries. This
    /// limits how many entries a restore must replay.
    static let copyInterval = TimeSpan.days(1)
    static let copyEntriesMax: UInt64 = 250_000
    /// A batch of log entries (a segment) is uploaded once it has this many bytes.
    static let segmentBytes = 4 << 20
    /// The maximum size of a backup object that can be read. It is enough for the object that lists
    /// all data blocks of a 400 GB shard.
    static let objectBytesMax = 64 << 20
    /// The margin for clock differences between nodes. It is used when log segments are selected by
    /// the timestamps in their names.
    static let clockSlack = TimeSpan.seconds(300)
    /// The longest time that a snapshot is expected to take. Log segments up to this much older
    /// than the oldest snapshot are kept, because a restore needs the entries written while the
    /// snapshot was taken.
    static let snapshotTimeMax = TimeSpan.seconds(3_600)
    /// The maximum time range that one query searches for erased cases. It keeps each query short
    /// when the backup catches up after an outage.
    static let erasureWindow = TimeSpan.seconds(3_600)

    /// How many bytes of log entries a node keeps for later upload while the backup storage is
    /// unreachable. All of the node's Raft groups share this limit.
    static let nodeBacklogBytes = 256 << 20
    /// How long the backup waits for a replica to respond, in seconds. After that, the current
    /// upload skips the replica.
    static let replicaSecondsMax = 2.0

    /// The number of objects that are fetched at the same time.
    package static let fetchesMax = 8
}

/// The reason why a backup can't be written or restored. The message never contains secret keys or
/// case content.
package struct BackupError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }

    static func noBackup(in location: String) -> Self {
        Self("\(location) holds no backup, or is not mounted on this machine")
    }
}
