import ReplicaDriver
import ReplicationLog

/// Determines how much of the replication log a node keeps. The limits depend on each other, so
/// they are all derived here.
///
/// The log must keep all entries that are not yet durable in a store. Beyond those, it keeps the
/// entries that a lagging follower needs, within one budget for all groups. A group whose entries
/// exceed the budget compacts its on-disk log up to its checkpoint (`ReplicaHost.releaseLog`).
package struct LogRetention: Sendable {
    /// A group starts a checkpoint after applying this many payload bytes, which bounds its
    /// in-memory log. An entry count alone would not, because one entry can hold megabytes.
    static let checkpointBytes = 32 << 20
    /// The same for the system group. Its whole state is in memory, so the log of an import would
    /// hold everything a second time.
    static let systemCheckpointBytes = 1 << 20

    /// Whether the entries since the last checkpoint look like files or raw mails: at least 16 KiB
    /// on average and 2 MiB in total. Such entries are checkpointed early to free their memory.
    /// Waiting would save no I/O, because unlike small entries they do not rewrite the same
    /// database pages.
    static func areFiles(entries: Int, bytes: Int) -> Bool {
        bytes >= max(2 << 20, entries * (16 << 10))
    }

    /// The minimum segment size at which the log can store the largest allowed mail, chat or call.
    private static let largeSegmentBytes = 32 << 20

    /// The configuration for `ReplicationLog`.
    package let log: LogConfiguration

    /// - Parameters:
    ///   - segmentBytes: The size of one segment.
    ///   - retainedBytes: The budget for the log on disk, for all groups together.
    package init(segmentBytes: Int, retainedBytes: Int) {
        // A record must fit the largest command: a 4 MiB raw message plus its text. The small
        // segments used in tests have a lower limit and refuse larger commands.
        var log =
            segmentBytes >= Self.largeSegmentBytes
            ? LogConfiguration(
                segmentBytes: segmentBytes,
                batchBytesMax: 8 << 20,
                recordBytesMax: 6 << 20
            )
            : .small(segmentBytes: segmentBytes)
        log.retainedBytesMax = min(retainedBytes, Self.segmentsLimit * segmentBytes)
        self.log = log
    }

    /// The cap on the number of segments, regardless of their size, because each uses a file
    /// descriptor.
    private static let segmentsLimit = 256
    /// The memory in which all groups together cache entries for lagging followers.
    private static let cachedBytesMax = 128 << 20

    /// Returns the driver limits for one replica on a node with `groups` groups.
    package func limits(groups: Int, inFlightMax: Int) -> DriverLimits {
        var limits = DriverLimits()
        limits.proposalsMax = inFlightMax
        limits.payloadBytesMax = log.recordBytesMax
        let cached = min(Self.cachedBytesMax, log.retainedBytesMax)
        limits.cachedBytesMax = min(limits.cachedBytesMax, cached / groups)
        limits.cachedForSnapshotBytesMax = min(limits.cachedForSnapshotBytesMax, 4 * cached)
        precondition(limits.payloadBytesMax <= limits.proposalBytesMax)
        return limits
    }
}
