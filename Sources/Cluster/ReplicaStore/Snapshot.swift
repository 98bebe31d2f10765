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
}

/// The kind of store that a snapshot file is expected to contain. A state machine's store defines
/// it, because only the store knows its tables.
package struct StoreKind: Sendable {
    package let format: FileFormat
    private let contents: @Sendable (Database) throws(StoreError) -> SnapshotInfo

    /// `contents` reads the applied entry from a file of this format. It throws if the file belongs
    /// to another group.
    package init(
        format: FileFormat,
        contents: @escaping @Sendable (Database) throws(StoreError) -> SnapshotInfo
    ) {
        self.format = format
        self.contents = contents
    }

    /// Reads a snapshot file's metadata. Throws if the file is of another kind or is corrupt.
    func inspect(_ location: StoreLocation) throws(StoreError) -> SnapshotInfo {
        var settings = Configuration()
        settings.readonly = true
        settings.foreignKeysEnabled = false
        settings.label = "ReplicaStore.inspect"
        let format = self.format
        settings.prepareDatabase { db in
            try DatabaseFile.checkFormat(db, format, path: location.path)
        }
        let uri = location.uri
        return try translating {
            let queue = try DatabaseQueue(path: uri, configuration: settings)
            let info = try queue.read { db in
                guard try String.fetchOne(db, sql: "PRAGMA quick_check(1)") == "ok" else {
                    throw StoreError.corrupt(detail: "a received snapshot fails SQLite's check")
                }
                return try contents(db)
            }
            try queue.close()
            return info
        }
    }
}
