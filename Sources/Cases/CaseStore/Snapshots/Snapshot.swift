import GRDB
import Primitives

/// A snapshot's metadata. The snapshot holds the state up to and including one log entry.
package struct SnapshotInfo: Hashable, Sendable {
    /// The index of the last entry in the snapshot.
    package let index: LogIndex
    /// The term of the last entry in the snapshot.
    package let term: Term
    /// The group's membership in the snapshot, as encoded by the replica. Empty before the first
    /// membership change.
    package let configuration: [UInt8]

    package init(index: LogIndex, term: Term, configuration: [UInt8] = []) {
        self.index = index
        self.term = term
        self.configuration = configuration
    }

    init(_ state: ShardState) {
        self.init(
            index: state.appliedIndex,
            term: state.appliedTerm,
            configuration: state.configuration
        )
    }

    init(_ state: SystemStoreState) {
        self.init(
            index: state.appliedIndex,
            term: state.appliedTerm,
            configuration: state.configuration
        )
    }
}

extension ShardStore {
    /// Copies a consistent snapshot of the shard to `destination`, which must not exist.
    ///
    /// `apply` can continue meanwhile, but the WAL can't be reset until the copy is done. The
    /// result is a single, closed, durable file without a WAL.
    /// - Throws: `.diskFull`, after which the caller must remove the partial copy, or an I/O error.
    package func snapshot(to destination: StoreLocation) throws(StoreError) -> SnapshotInfo {
        let shard = self.shard
        return try file.copy(to: destination) { db throws(StoreError) in
            guard let (found, state) = try StateTable(sql: SQLConnection(db)).load(), found == shard
            else {
                throw .corrupt(detail: "a copy holds something else than its shard")
            }
            #if CASECLUSTER_FAULTS
            if DeliberateFault.dropsKeysFromSnapshot.isOn {
                try translating { try db.execute(sql: "DELETE FROM keys") }
            }
            #endif
            return SnapshotInfo(state)
        }
    }
}

/// The kind of store that a snapshot file is expected to contain.
package enum StoreKind: Hashable, Sendable {
    case system
    case shard(ShardID)

    var format: FileFormat {
        switch self {
        case .system: SystemStore.format
        case .shard: ShardSchema.format
        }
    }

    /// Reads a snapshot file's metadata. Throws if the file is of another kind or is corrupt.
    func inspect(_ location: StoreLocation) throws(StoreError) -> SnapshotInfo {
        var settings = Configuration()
        settings.readonly = true
        settings.foreignKeysEnabled = false
        settings.label = "CaseStore.inspect"
        let format = self.format
        settings.prepareDatabase { db in
            try DatabaseFile.checkFormat(db, format, path: location.path)
        }
        let uri = location.uri
        return try translating {
            let queue = try DatabaseQueue(path: uri, configuration: settings)
            let info = try queue.read { db in
                guard try PreparedStatement.firstText(db, "PRAGMA quick_check(1)") == "ok" else {
                    throw StoreError.corrupt(detail: "a received snapshot fails SQLite's check")
                }
                return try contents(of: db)
            }
            try queue.close()
            return info
        }
    }

    private func contents(of db: Database) throws(StoreError) -> SnapshotInfo {
        switch self {
        case .system:
            return SnapshotInfo(try SystemStore.loadState(db))
        case .shard(let shard):
            guard let (found, state) = try StateTable(sql: SQLConnection(db)).load() else {
                throw .corrupt(detail: "a received snapshot is empty")
            }
            guard found == shard else { throw .wrongShard(expected: shard, found: found) }
            return SnapshotInfo(state)
        }
    }
}
