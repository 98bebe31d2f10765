import GRDB
import GRDBSQLite
import Primitives

/// The result of a checkpoint.
package struct CheckpointOutcome: Hashable, Sendable {
    /// True if every WAL frame was copied to the database file and synced. Only then may the
    /// replicated log be compacted.
    package let isComplete: Bool
    /// True if erased content may remain in the WAL. The next checkpoint tries again to remove it.
    package let leavesErased: Bool
    /// The index of the last log entry that the store had committed when the checkpoint began. It
    /// is durable if `isComplete` is true.
    package let durableIndex: LogIndex
    /// Frames (pages) that the write-ahead log held when the checkpoint began.
    package let walFrames: Int
    /// The number of WAL frames copied to the database file.
    package let copiedFrames: Int
}

extension DatabaseFile {
    /// Copies the write-ahead log (WAL) into the database file and syncs both.
    ///
    /// A PASSIVE checkpoint does most of the work without waiting for the writer or readers, but it
    /// can't reset the WAL under continuous writes. So a TRUNCATE checkpoint follows if the WAL
    /// exceeds `walBytesMax` or may hold erased content. TRUNCATE holds the write lock while it
    /// copies the newest frames, and waits at most 100 ms for readers. If it times out, the next
    /// checkpoint tries again.
    ///
    /// `durableIndex` is the applied index committed before this call.
    package func checkpoint(durableIndex: LogIndex) throws(StoreError) -> CheckpointOutcome {
        let walBytesMax = configuration.walBytesMax
        let frameBytes = 4_096 + 24
        try releaseCache()
        return try onCheckpointer { db throws(StoreError) in
            guard let passive = try Self.checkpoint(db, SQLITE_CHECKPOINT_PASSIVE) else {
                // This checkpoint could not start because another connection is running one. Report
                // it as incomplete.
                return CheckpointOutcome(
                    isComplete: false,
                    leavesErased: wantsEmptyLog.withLock { $0 },
                    durableIndex: durableIndex,
                    walFrames: 0,
                    copiedFrames: 0
                )
            }
            let isTooLong = passive.walFrames * frameBytes > walBytesMax
            let wasEmptied =
                isTooLong || wantsEmptyLog.withLock { $0 } ? try emptyLog(db) : false
            return CheckpointOutcome(
                isComplete: wasEmptied || passive.walFrames == passive.copiedFrames,
                leavesErased: wantsEmptyLog.withLock { $0 },
                durableIndex: durableIndex,
                walFrames: passive.walFrames,
                copiedFrames: wasEmptied ? passive.walFrames : passive.copiedFrames
            )
        }
    }

    /// Frees the writer's page cache, apart from the changes of an open transaction. Every
    /// checkpoint does so. Otherwise each store would slowly fill its cache with pages that it wrote
    /// once, and a quiet node would take as much memory as a busy one.
    package func releaseCache() throws(StoreError) {
        try onWriter { db throws(StoreError) in _ = sqlite3_db_release_memory(db.sqliteConnection) }
    }

    /// Copies the rest of SQLite's WAL into the database file and truncates the WAL. Returns false
    /// if readers or the writer did not finish in time.
    private func emptyLog(_ db: Database) throws(StoreError) -> Bool {
        // Clear the flag first, so that a concurrent erasure can set it again.
        let wasWanted = wantsEmptyLog.withLock { wanted in
            defer { wanted = false }
            return wanted
        }
        wantsTurn.store(true, ordering: .relaxed)
        defer { wantsTurn.store(false, ordering: .relaxed) }
        sqlite3_busy_timeout(db.sqliteConnection, 100)
        let result = try Self.checkpoint(db, SQLITE_CHECKPOINT_TRUNCATE)
        let wasEmptied = result.map { $0 == (0, 0) } ?? false
        if wasWanted, !wasEmptied { wantsEmptyLog.withLock { $0 = true } }
        return wasEmptied
    }

    /// Runs one SQLite checkpoint. Returns nil if it could not start because another connection
    /// holds a conflicting lock.
    private static func checkpoint(
        _ db: Database,
        _ mode: Int32
    ) throws(StoreError) -> (walFrames: Int, copiedFrames: Int)? {
        var walFrames: Int32 = -1
        var copiedFrames: Int32 = -1
        let code = sqlite3_wal_checkpoint_v2(
            db.sqliteConnection,
            "main",
            mode,
            &walFrames,
            &copiedFrames
        )
        switch code & 0xFF {
        case SQLITE_OK, SQLITE_BUSY:
            // On SQLITE_BUSY, counts of -1 mean that the checkpoint could not get its lock. Valid
            // counts mean that it ran, but readers kept it from copying all frames.
            guard walFrames >= 0, copiedFrames >= 0 else { return nil }
            return (Int(walFrames), Int(copiedFrames))
        default:
            let message = sqlite3_errmsg(db.sqliteConnection).map { String(cString: $0) }
            throw StoreError(code: code, message: message ?? "checkpoint failed")
        }
    }
}
