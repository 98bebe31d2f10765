import Primitives

/// Identifies the cluster and node that own a log. It is written into every log file, so that a
/// wrong volume is rejected.
package struct LogIdentity: Hashable, Sendable {
    /// The cluster's id: exactly `clusterBytes` bytes.
    package let cluster: [UInt8]
    package let node: NodeID

    /// The size of a cluster ID, which is the size of a UUID.
    package static let clusterBytes = 16

    package init(cluster: [UInt8], node: NodeID) {
        self.cluster = cluster
        self.node = node
    }
}

/// Specifies whether opening a log may create it.
package enum LogOpening: Hashable, Sendable {
    /// Creates the log if it does not exist. Used on a node's first start.
    case createIfMissing
    /// Throws `LogError.missing` if the log does not exist, because a voter must not lose its
    /// state. Used on every restart.
    case existing
}

/// The log's limits.
package struct LogConfiguration: Hashable, Sendable {
    /// The size of one segment file: a multiple of 4,096, at most 1 GiB. The default of 64 MiB is a
    /// trade-off: starting a segment costs four syncs, but space is reclaimed only in whole
    /// segments. Existing segments of another size stay readable.
    package var segmentBytes: Int
    /// The maximum size of a batch, including its header. The default is 4 MiB. It bounds both the
    /// unsynced data and the space wasted at the end of a segment.
    package var batchBytesMax: Int
    /// The maximum payload size of an entry or configuration. The default of 2 MiB exceeds the 1
    /// MiB limit for commands. Header and payload must fit in one batch.
    package var recordBytesMax: Int
    /// The number of spare segment files reserved for when the disk is full. New entries cannot use
    /// them, so the node can still record terms, votes and compactions. The default is 1, and 0
    /// disables the reserve.
    package var reserveSegments: Int
    /// The maximum number of bytes per group that are copied to the end of the log in order to free
    /// the oldest segment (default: 1 MiB). They must fit in one batch, so that the copy is atomic.
    package var moveGroupBytesMax: Int
    /// The maximum number of bytes that the log copies out of its oldest segment in order to free
    /// it, for all groups together. The default of 16 MiB is a quarter of a segment, so copying
    /// always frees more space than it uses.
    package var moveBytesMax: Int
    /// Once a busy log has this many segments, including the open one, it frees the oldest segment.
    /// To do so, it copies the records that are still needed to the end of the log. The default is
    /// 3. A lower value would copy records that compaction is about to discard anyway.
    package var moveSegmentsMin = 3
    /// The log's budget. `compactionWanted` lists the groups whose first entry lies more than this
    /// many bytes before the end of the log. The default is 1 GiB.
    package var retainedBytesMax = 1 << 30

    /// Creates a configuration. The defaults suit a server.
    package init(
        segmentBytes: Int = 64 << 20,
        batchBytesMax: Int = 4 << 20,
        recordBytesMax: Int = 2 << 20,
        reserveSegments: Int = 1,
        moveGroupBytesMax: Int = 1 << 20,
        moveBytesMax: Int = 16 << 20
    ) {
        self.segmentBytes = segmentBytes
        self.batchBytesMax = batchBytesMax
        self.recordBytesMax = recordBytesMax
        self.reserveSegments = reserveSegments
        self.moveGroupBytesMax = moveGroupBytesMax
        self.moveBytesMax = moveBytesMax
    }

    /// Returns limits scaled to a small segment, for tests and demos. A batch is an eighth of a
    /// segment, and a record is a quarter of a batch.
    package static func small(segmentBytes: Int) -> LogConfiguration {
        LogConfiguration(
            segmentBytes: segmentBytes,
            batchBytesMax: segmentBytes / 8,
            recordBytesMax: segmentBytes / 32,
            moveGroupBytesMax: segmentBytes / 32,
            moveBytesMax: segmentBytes / 4
        )
    }

    /// The maximum segment size. It keeps offsets well within the 32 bits that the index uses.
    static let segmentBytesMax = 1 << 30

    func validate() throws(LogError) {
        func require(_ holds: Bool, _ reason: String) throws(LogError) {
            guard holds else { throw .invalidConfiguration(reason: reason) }
        }
        try require(segmentBytes % 4096 == 0, "segmentBytes is not a multiple of 4096")
        try require(segmentBytes <= Self.segmentBytesMax, "segmentBytes is above 1 GiB")
        try require(
            batchBytesMax % LogFormat.alignment == 0,
            "batchBytesMax is not a multiple of 8"
        )
        let overhead =
            LogFormat.batchHeaderBytes + LogFormat.recordBytesOverheadMax + LogFormat.alignment
        try require(recordBytesMax >= 1, "recordBytesMax is below 1")
        try require(
            recordBytesMax + overhead <= batchBytesMax,
            "recordBytesMax and \(overhead) bytes of headers do not fit in batchBytesMax"
        )
        try require(
            LogFormat.segmentHeaderBytes + 2 * batchBytesMax <= segmentBytes,
            "segmentBytes does not hold a header and two batches"
        )
        try require((0...8).contains(reserveSegments), "reserveSegments is not in 0...8")
        try require(moveGroupBytesMax >= 0, "moveGroupBytesMax is negative")
        try require(
            (0...segmentBytes / 2).contains(moveBytesMax),
            "moveBytesMax is not in 0...segmentBytes / 2"
        )
        try require(moveSegmentsMin >= 2, "moveSegmentsMin is below 2")
        try require(retainedBytesMax >= 0, "retainedBytesMax is negative")
    }
}
