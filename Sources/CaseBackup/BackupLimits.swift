import ClusterPrimitives

/// The intervals and sizes of a backup.
package enum BackupLimits {
    /// The time between two rounds of shipping. Two rounds and an election fit into ten seconds.
    package static let interval = Duration.seconds(4)
    package static let keepDefault = TimeSpan.days(30)
    /// The lower bound is meant for tests.
    package static let keepBounds = TimeSpan.seconds(10)...TimeSpan.days(3_660)
    /// The time between two automatic drills.
    package static let drillInterval = TimeSpan.days(7)
    /// A drill fails if the backup is further behind.
    static let lagMax = TimeSpan.seconds(300)

    /// A group gets a new copy after this time or this many entries, so that a restore replays little.
    static let copyInterval = TimeSpan.days(1)
    static let copyEntriesMax: UInt64 = 250_000
    /// A segment is sent once it has this many bytes.
    static let segmentBytes = 4 << 20
    /// The largest object that is read. It fits the list of blocks of a 400 GB shard.
    static let objectBytesMax = 64 << 20
    /// Allows for different clocks when segments are selected by the time in their names.
    static let clockSlack = TimeSpan.seconds(300)
    /// Segments outlive a copy by this time, since entries are shipped while its snapshot is taken.
    static let snapshotTimeMax = TimeSpan.seconds(3_600)
    /// The period that one query searches for erasures. It keeps queries short after an outage.
    static let erasureWindow = TimeSpan.seconds(3_600)

    /// The unshipped bytes that a group keeps while the backup is up to date. They fit the largest mail.
    static let groupBacklogBytes = 64 << 20
    /// A group counts as up to date while it is at most this far behind.
    static let currentLagMax = TimeSpan.seconds(60)
    /// The unshipped bytes that all groups of a node keep together while the target is away.
    static let nodeBacklogBytes = 256 << 20
    /// How long a round waits for a replica before it goes on without it.
    static let replicaSecondsMax = 2.0

    /// The number of objects that are fetched at the same time.
    package static let fetchesMax = 8
}

/// The reason why a backup can't be written or restored. It contains no key and no case's content.
package struct BackupError: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
