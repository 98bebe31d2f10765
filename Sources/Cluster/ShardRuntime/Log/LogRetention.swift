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

    /// The log has room for this many Raft groups to each accumulate `checkpointBytes` of entries
    /// between checkpoints. The same room also serves more groups with less data each, which is the
    /// usual case.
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
        // An idle log needs space for the segment being written and for the entries kept for
        // lagging followers. A busy log also needs the previous segment and the entries that no
        // checkpoint covers yet.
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
        // While a follower is responding but far behind, a group may keep four times its normal
        // amount of log. If all groups do so, the node keeps four times `retainedBytes`.
        limits.heldBytesMax = 4 * limits.retainedBytes
        limits.heldForSnapshotBytesMax = max(4 * retainedBytes, limits.heldBytesMax)
        precondition(limits.retainedBytes <= limits.heldBytesMax)
        precondition(limits.payloadBytesMax <= limits.proposalBytesMax)
        return limits
    }
}
