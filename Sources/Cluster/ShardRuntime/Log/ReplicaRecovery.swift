import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog

/// The log and a store are inconsistent, which means that synced data was lost. The node must not
/// start.
package enum RecoveryError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The store has applied entries that are missing from the log. Entries are logged before they
    /// are applied, so the log has lost data.
    case storeAheadOfLog(group: String, applied: UInt64, lastIndex: UInt64)
    /// The log no longer has entries that the store still has to apply.
    case logStartsAfterStore(group: String, applied: UInt64, firstIndex: UInt64)

    private static let advice =
        "The node must not start with this data: move its data directory aside, and it joins as a new node, or, where "
        + "it was the only one, restore a backup"

    package var description: String {
        switch self {
        case .storeAheadOfLog(let group, let applied, let last):
            "\(group): the store has applied entry \(applied), but the log ends at \(last): "
                + "the log has lost what it had synced. \(Self.advice)"
        case .logStartsAfterStore(let group, let applied, let first):
            "\(group): the store has applied entry \(applied), but the log begins at \(first): "
                + "the store has lost what it had synced. \(Self.advice)"
        }
    }
}

/// Recovers the initial state of replicas from the log and the stores, and completes operations
/// that a crash interrupted.
package struct ReplicaRecovery: Sendable {
    package let node: NodeID
    package let log: LogWriter
    /// The file system of the stores.
    package let files: any StoreFiles
    /// A group with a larger log starts with its applied entries evicted, so that a long absence of
    /// a follower costs no memory.
    private let loadedBytesMax: UInt64
    /// Nothing is evicted while the whole log is within this multiple of `loadedBytesMax` (160 MiB).
    /// Entries that the backup has not shipped outlast an erasure only in memory.
    private static let wholeLogFactor: UInt64 = 40

    package init(
        node: NodeID,
        log: LogWriter,
        files: any StoreFiles = SystemFiles(),
        loadedBytesMax: UInt64 = 4 << 20
    ) {
        self.loadedBytesMax = loadedBytesMax
        self.node = node
        self.log = log
        self.files = files
    }

    /// The maximum bytes per read from the log.
    private static let pageBytes = 4 << 20

    /// Returns the group's state in the log, or nil if the log has no records for the group.
    package func found(_ group: GroupID) throws -> RecoveredGroup? {
        try log.withLog { $0.state(of: group) }
    }

    /// Completes or rolls back an interrupted snapshot installation. Call it before opening the
    /// group's store.
    /// - Returns: Whether an installation was completed.
    @discardableResult
    package func finishInstallation(
        of group: GroupID,
        at location: StoreLocation,
        _ kind: StoreKind
    ) throws -> Bool {
        let named = try found(group)?.snapshot.map {
            SnapshotInfo(index: $0.index, term: $0.term)
        }
        return try SnapshotInstaller(location: location, kind: kind, files: files)
            .recover(named: named)
    }

    /// Loads a group's log into memory and checks that it is consistent with the store.
    ///
    /// `membership` is the store's membership at `applied`, or empty if the membership has never
    /// changed. `founding` lists the initial members. It is written to the log for a new group, and
    /// ignored on later starts.
    package func start(
        of id: GroupID,
        applied: SnapshotID,
        membership: [UInt8],
        founding: Configuration
    ) throws -> (log: MemoryLog, hardState: HardState) {
        guard let found = try found(id) else {
            guard applied.index == .zero else {
                throw RecoveryError.storeAheadOfLog(
                    group: "\(id)",
                    applied: applied.index.rawValue,
                    lastIndex: 0
                )
            }
            log.submit(LogWriter.Job(founding: founding, of: id))
            return (MemoryLog(configuration: founding), HardState())
        }
        guard applied.index <= found.last.index else {
            throw RecoveryError.storeAheadOfLog(
                group: "\(id)",
                applied: applied.index.rawValue,
                lastIndex: found.last.index.rawValue
            )
        }
        guard found.base.index <= applied.index else {
            throw RecoveryError.logStartsAfterStore(
                group: "\(id)",
                applied: applied.index.rawValue,
                firstIndex: found.base.index.next.rawValue
            )
        }
        let memory = try tail(found, applied: applied.index, try configuration(found, membership))
        let hasChanged = !membership.isEmpty
        return (
            memory.asRecovered(applied: applied.index, hasChanged: hasChanged),
            found.hardState
        )
    }

    /// Returns the Raft membership at the store's applied index. If the store has none, uses the
    /// initial membership in the log. If the log has none either, it is in the oldest file format,
    /// which only single-node clusters used.
    private func configuration(
        _ found: RecoveredGroup,
        _ membership: [UInt8]
    ) throws(ProtoDecodingError) -> Configuration {
        if let kept = try Configuration(stored: membership) { return kept }
        if let founding = try Configuration(stored: found.configuration ?? []) { return founding }
        return Configuration(voters: [node])
    }

    private func tail(
        _ found: RecoveredGroup,
        applied: LogIndex,
        _ configuration: Configuration
    ) throws -> MemoryLog {
        let group = found.group
        let evicted = try log.withLog { [loadedBytesMax] log in
            let total = log.groupIDs.reduce(0) { $0 + log.entryBytes($1) }
            let isLarge =
                log.entryBytes(group) > loadedBytesMax
                && total > Self.wholeLogFactor * loadedBytesMax
            return isLarge ? log.termEnds(group, through: applied) : []
        }
        var memory = MemoryLog(base: found.base, evicted: evicted, configuration: configuration)
        var next = memory.lastIndex.next
        while next <= found.last.index {
            let from = next
            // Read on the log's thread. The log is not thread-safe, and the replicas of other
            // groups may already be writing to it.
            let page = try log.withLog { log in
                try log.entries(
                    group,
                    from: from,
                    through: found.last.index,
                    bytesMax: Self.pageBytes
                )
            }
            guard let last = page.last else { break }
            memory.append(page)
            next = last.index.next
        }
        precondition(memory.last == found.last, "the log gives all entries that it names")
        return memory
    }
}
