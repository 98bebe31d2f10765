import ReplicaDriver
import ReplicationLog

/// Determines how much of the replication log a node keeps. The limits depend on each other, so
/// they are all derived here.
///
/// The log must keep all entries that are not yet durable in a store. It also keeps extra entries
/// for lagging followers. These are kept in memory, and on disk to survive a restart.
///
/// If a group's old entries keep more than `segmentsMax` segments in use, its on-disk log is
/// compacted up to its checkpoint (`ReplicaHost.releaseLog`).
package struct LogRetention: Sendable {
    /// A group starts a checkpoint after applying this many payload bytes, which bounds its
    /// in-memory log. An entry count alone would not, because one entry can hold megabytes.
    static let checkpointBytes = 32 << 20

    /// Whether the entries since a checkpoint are mostly files and raw mails. Entries stay in memory until the next checkpoint.
    /// Waiting pays only for small ones, which rewrite the same pages, so files get a checkpoint every 2 MiB.
    static func areFiles(entries: Int, bytes: Int) -> Bool {
        bytes >= max(2 << 20, entries * (16 << 10))
    }

    /// The log has enough capacity for this many groups to hold `checkpointBytes` of entries each
    /// between checkpoints. Usually the load is spread over more groups, each with less data.
    static let groupsBehindMax = 8
    /// The minimum segment size at which the log can store the largest allowed mail, chat or call.
    private static let largeSegmentBytes = 32 << 20

    /// The configuration for `ReplicationLog`.
    package let log: LogConfiguration
    private let retainedBytes: Int

    /// - Parameters:
    ///   - segmentBytes: The size of one segment.
    ///   - retainedBytes: The total bytes that all groups keep for lagging followers.
    package init(segmentBytes: Int, retainedBytes: Int) {
        self.retainedBytes = retainedBytes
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
        func segments(_ bytes: Int) -> Int { (bytes + segmentBytes - 1) / segmentBytes }
        // An idle log needs the open segment plus the retained bytes. A busy log also needs the
        // previous segment and the entries that await checkpoints.
        log.segmentsIdleMax = min(max(2, 1 + segments(retainedBytes)), Self.segmentsLimit)
        log.segmentsMax = min(
            1 + log.segmentsIdleMax + segments(Self.groupsBehindMax * Self.checkpointBytes),
            Self.segmentsLimit
        )
        self.log = log
    }

    /// The cap on the number of segments, regardless of their size, because each uses a file
    /// descriptor.
    private static let segmentsLimit = 256

    /// Returns the driver limits for one replica on a node with `groups` groups.
    package func limits(groups: Int, inFlightMax: Int) -> DriverLimits {
        var limits = DriverLimits()
        limits.proposalsMax = inFlightMax
        limits.payloadBytesMax = log.recordBytesMax
        limits.retainedBytes = min(limits.retainedBytes, retainedBytes / groups)
        // In the worst case, every group has an active follower far behind, and the node keeps four
        // times `retainedBytes`.
        limits.heldBytesMax = 4 * limits.retainedBytes
        limits.heldForSnapshotBytesMax = max(4 * retainedBytes, limits.heldBytesMax)
        precondition(limits.retainedBytes <= limits.heldBytesMax)
        precondition(limits.payloadBytesMax <= limits.proposalBytesMax)
        return limits
    }
}
