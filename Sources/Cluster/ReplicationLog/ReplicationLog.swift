import Primitives
@_spi(StableStorage) import RaftCore

/// One change to one group's part of the log.
package enum LogWrite: Hashable, Sendable {
    /// Appends entries. If the first index is already in the log, the existing entries from that
    /// index onward are replaced.
    case entries(GroupID, [LogEntry])
    /// Stores the term, vote and commit index. The commit index must not exceed the last entry, so
    /// write entries first.
    case hardState(GroupID, HardState)
    /// Records a snapshot, which replaces all entries up to its index. Later entries are kept only
    /// if the log has an entry with the snapshot's index and term.
    case snapshot(GroupID, SnapshotID)
    /// Drops all entries up to and including `through`. Repeating it has no effect.
    case compact(GroupID, through: LogIndex)
    /// Sets the group's membership at the start of the log. The log does not interpret the bytes.
    case configuration(GroupID, [UInt8])
    /// Removes the group from the log.
    case removeGroup(GroupID)
}

/// The write-ahead log shared by all replication groups of a node. It is segmented, checksummed and
/// uses group commit.
///
/// The API is synchronous and not thread-safe. `append` buffers records in memory. `sync` makes
/// them durable with one write and one fdatasync, and returns the receipts that Raft needs before
/// it sends dependent messages. The module documentation describes failure recovery.
///
/// Invariants: at most one batch is not durable. Segment generations are consecutive. Retired
/// segments hold no live records. Nothing is written after an operating system error.
package final class ReplicationLog {
    package let configuration: LogConfiguration
    let fileSystem: any LogFileSystem
    let directory: String
    let identity: LogIdentity
    let observer: LogPhaseObserver?
    let metadata: MetadataFile
    let free: FreeFiles
    let batch: BatchBuffer
    let lock: any LogFile
    let scratch = RawBuffer(count: LogFormat.segmentHeaderBytes)
    /// The live segments, sorted by generation. The last one is open for writing.
    var segments: [Segment]
    var current: Segment
    var groups: [GroupID: GroupIndex]
    /// The groups written since the last sync. Each gets a receipt at the next sync.
    var touched: [GroupIndex] = []
    /// Whether to check if the oldest segment can be retired.
    var retirementIsDue = true
    /// The newest segment that may hold erased data. It and all older segments must be deleted
    /// rather than reused.
    var erasedGeneration: UInt64?
    /// True while there are spare files that were previously used as segments and may still contain
    /// erased data. These files must be replaced with new ones.
    var replacesUsedFiles = false
    /// The first error that stopped the log.
    var poison: LogError?
    private(set) lazy var readBuffer = RawBuffer(count: Self.readBytesMax)

    /// The maximum size of one segment read. 256 KiB is roughly the size of the batches sent to a
    /// lagging peer.
    static let readBytesMax = 256 << 10

    /// Opens or creates the log in `directory`.
    ///
    /// - Parameters:
    ///   - directory: A directory used only by the log.
    ///   - fileSystem: `POSIXFileSystem()`, or a simulated file system.
    ///   - configuration: The log's limits.
    ///   - identity: The cluster and node that the log must belong to.
    ///   - opening: Whether a missing log may be created.
    ///   - phaseObserver: A hook for crash tests.
    /// - Returns: The log and its recovered state.
    /// - Throws: `.corrupted`, with file and offset, if durable data is damaged or missing. Nothing
    ///   is truncated in that case. Also `.missing`, `.locked`, `.foreign`, `.newerFormat`,
    ///   `.diskFull` and `.io`.
    package static func open(
        directory: String,
        fileSystem: any LogFileSystem,
        configuration: LogConfiguration,
        identity: LogIdentity,
        opening: LogOpening = .createIfMissing,
        phaseObserver: LogPhaseObserver? = nil
    ) throws(LogError) -> (log: ReplicationLog, recovered: RecoveredLog) {
        try configuration.validate()
        guard identity.cluster.count == LogIdentity.clusterBytes else {
            throw .invalidConfiguration(
                reason: "a cluster's id has \(LogIdentity.clusterBytes) bytes"
            )
        }
        let recovery = LogRecovery(
            fileSystem: fileSystem,
            directory: directory,
            configuration: configuration,
            identity: identity,
            observer: phaseObserver
        )
        let parts = try recovery.run(opening)
        guard let current = parts.segments.last else { throw .missing(directory: directory) }
        let recovered = RecoveredLog(
            groups: parts.groups.values.sorted { $0.group < $1.group }.map(\.recovered),
            report: parts.report
        )
        let log = ReplicationLog(recovery, parts, current)
        return (log, recovered)
    }

    private init(_ recovery: LogRecovery, _ parts: LogRecovery.Parts, _ current: Segment) {
        configuration = recovery.configuration
        fileSystem = recovery.fileSystem
        directory = recovery.directory
        identity = recovery.identity
        observer = recovery.observer
        metadata = parts.metadata
        free = parts.free
        lock = parts.lock
        segments = parts.segments
        self.current = current
        groups = parts.groups
        batch = BatchBuffer(bytesMax: recovery.configuration.batchBytesMax)
    }

    /// Closes the files and releases the lock. Unsynced records are lost. The log cannot be used
    /// afterwards.
    package func close() {
        poison = poison ?? .closed(directory: directory)
        for segment in segments { segment.file.close() }
        metadata.close()
        free.close()
        lock.close()
    }

    package var durableEnd: LogPosition {
        LogPosition(generation: current.generation, offset: current.end)
    }

    /// The number of segments in use, including the open one.
    package var segmentCount: Int { segments.count }

    /// Bytes that the open batch holds, headers included; 0 if nothing waits for `sync`.
    package var pendingBytes: Int { batch.isEmpty ? 0 : batch.count }

    /// Whether entries are refused until disk space is freed. Terms, votes and compactions are
    /// still accepted.
    package var isShortOfSpace: Bool { free.files.count < configuration.reserveSegments }

    /// The error that stopped the log, or nil if the log is still writable.
    package var stoppedBy: LogError? { poison }

    func observe(_ phase: LogPhase, _ edge: LogPhaseEdge) { observer?(phase, edge) }

    /// Runs a write operation, unless the log has stopped. A fatal error from `body` stops the log.
    func writing<Result>(
        _ body: () throws(LogError) -> Result
    ) throws(LogError) -> Result {
        if let poison { throw .poisoned(by: poison) }
        do {
            return try body()
        } catch {
            if error.stopsTheLog { poison = error }
            throw error
        }
    }
}
