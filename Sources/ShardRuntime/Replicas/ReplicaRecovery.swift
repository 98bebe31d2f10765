import CaseStore
import ClusterPrimitives
import RaftCore
import ReplicaDriver
import ReplicationLog

/// The log and a store are inconsistent, which means that synced data was lost. The node must not
/// start.
package enum RecoveryError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The store has applied entries that are missing from the log, although every entry is logged
    /// first.
    case storeAheadOfLog(group: String, applied: UInt64, lastIndex: UInt64)
    /// The log no longer has entries that the store still has to apply.
    case logStartsAfterStore(group: String, applied: UInt64, firstIndex: UInt64)

    private static let advice =
        "The node must not start again: put a new one in its place (casectl node replace), or, where "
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

    package init(
        node: NodeID,
        log: LogWriter,
        files: any StoreFiles = SystemFiles()
    ) {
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
    /// `membership` is the store's membership at `applied`, and is empty before the first change.
    /// `founding` is the initial membership for a new group. It is written as the group's first log
    /// record, so a different value on a later start has no effect.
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
        let memory = try tail(found, try configuration(found, membership))
        let hasChanged = !membership.isEmpty
        return (
            memory.asRecovered(applied: applied.index, hasChanged: hasChanged),
            found.hardState
        )
    }

    /// Returns the membership at the store's applied index. Uses the store's membership, or
    /// otherwise the initial membership in the log. Logs in the first format have neither, and
    /// always belong to a single-node cluster.
    private func configuration(
        _ found: RecoveredGroup,
        _ membership: [UInt8]
    ) throws(DecodingFault) -> Configuration {
        if let kept = try Configuration(stored: membership) { return kept }
        if let founding = try Configuration(stored: found.configuration ?? []) { return founding }
        return Configuration(voters: [node])
    }

    private func tail(
        _ found: RecoveredGroup,
        _ configuration: Configuration
    ) throws -> MemoryLog {
        let group = found.group
        var memory = MemoryLog(base: found.base, configuration: configuration)
        var next = found.base.index.next
        while next <= found.last.index {
            let from = next
            // Read on the log's thread, because other groups' replicas may already be running.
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
