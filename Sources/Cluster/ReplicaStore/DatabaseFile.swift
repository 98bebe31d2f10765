import CSQLiteSettings
import GRDB
import GRDBSQLite
import Primitives
import Synchronization

/// The identification and schema of one kind of database file.
package struct FileFormat: Sendable {
    /// The value of `PRAGMA application_id`, which identifies the kind of file.
    package let applicationID: Int64
    /// The schema version, stored as `PRAGMA user_version`. This program supports no other version.
    package let version: Int64
    /// The SQL that creates the tables in an empty file.
    package let schema: String

    package init(applicationID: Int64, version: Int64, schema: String) {
        self.applicationID = applicationID
        self.version = version
        self.schema = schema
    }
}

/// The connections to one SQLite file: a writer, readers and a checkpoint connection. Applies the
/// settings that the store's guarantees depend on, and knows nothing about the tables.
///
/// Invariants: the file uses WAL mode, `synchronous = NORMAL` and no automatic checkpoints, all
/// verified after opening. Nothing is written after a fatal failure.
package final class DatabaseFile: Sendable {
    package let location: StoreLocation
    package let configuration: StoreConfiguration
    private let pool: DatabasePool
    private let checkpointer: Mutex<DatabaseQueue?>
    private let failed = Mutex(false)
    private let gate = UseGate()
    /// True if the WAL may hold erased content, so the next checkpoint must truncate it. Initially
    /// true, because an earlier run may have left such content.
    package let wantsEmptyLog = Mutex(true)
    /// True while a checkpoint needs the write lock.
    package let wantsTurn = Atomic(false)

    /// Opens or creates the file.
    /// - Throws: `.foreignFile` or `.otherFormat`, leaving the file unchanged, or an I/O error.
    package init(
        _ location: StoreLocation,
        format: FileFormat,
        configuration: StoreConfiguration
    ) throws(StoreError) {
        _ = Self.libraryIsPrepared
        self.location = location
        self.configuration = configuration
        let settings = Self.settings(location, format, configuration)
        do {
            pool = try translating { try DatabasePool(path: location.uri, configuration: settings) }
        } catch .foreignFile {
            throw .foreignFile(path: location.path)
        }
        checkpointer = Mutex(nil)
        try translating {
            try pool.writeWithoutTransaction { db in try Self.prepareWriter(db, format) }
        }
    }

    /// Configures SQLite once per process, before its first use. The value is false if SQLite was
    /// already in use and could not be configured.
    ///
    /// Memory statistics are turned off, because they lock a mutex on every allocation. Storing one
    /// comment takes 26 allocations on each replica.
    private static let libraryIsPrepared =
        casecluster_sqlite_without_memory_count() == SQLITE_OK
        && casecluster_sqlite_waits_for_descriptors() == SQLITE_OK

    /// Returns the settings applied to every connection before its first use.
    private static func settings(
        _ location: StoreLocation,
        _ format: FileFormat,
        _ configuration: StoreConfiguration
    ) -> Configuration {
        var settings = Configuration()
        settings.foreignKeysEnabled = false
        settings.maximumReaderCount = configuration.readersMax
        settings.busyMode = .timeout(configuration.busySecondsMax)
        settings.label = "ReplicaStore"
        // Allow a transaction to stay open between calls, because `extend` applies several batches
        // in one transaction.
        settings.allowsUnsafeTransactions = true
        settings.prepareDatabase { db in
            // Check the format first, so that another application's file is not switched to WAL
            // mode.
            try Self.checkFormat(db, format, path: location.path)
            let cacheKiB =
                db.configuration.readonly
                ? configuration.readerCacheKiB : configuration.writerCacheKiB
            // Disable mmap: with it, a disk failure would raise SIGBUS instead of a typed error.
            try db.execute(
                sql: """
                    PRAGMA page_size = 4096;
                    PRAGMA cache_size = -\(cacheKiB);
                    PRAGMA mmap_size = 0;
                    PRAGMA temp_store = MEMORY;
                    PRAGMA secure_delete = ON;
                    PRAGMA wal_autocheckpoint = 0;
                    PRAGMA cell_size_check = ON;
                    PRAGMA trusted_schema = OFF;
                    """
            )
            if !db.configuration.readonly { try Self.allowShrinking(db) }
            if let pages = configuration.pagesMax, !db.configuration.readonly {
                try db.execute(sql: "PRAGMA max_page_count = \(pages)")
            }
        }
        return settings
    }

    /// Lets a new file return free pages to the disk with `PRAGMA incremental_vacuum`. SQLite takes
    /// this setting only before the first page is written.
    package static func allowShrinking(_ db: Database) throws {
        guard try pragma(db, "page_count") == 0 else { return }
        try db.execute(sql: "PRAGMA auto_vacuum = INCREMENTAL")
    }

    /// Throws unless the file is empty or has the given format.
    static func checkFormat(_ db: Database, _ format: FileFormat, path: String) throws {
        let application = try pragma(db, "application_id")
        let version = try pragma(db, "user_version")
        if application == 0, version == 0 {
            guard try Int.fetchOne(db, sql: "SELECT 1 FROM sqlite_schema") == nil else {
                throw StoreError.foreignFile(path: path)
            }
            return  // The file is empty and can be initialized.
        }
        guard application == format.applicationID else {
            throw StoreError.foreignFile(path: path)
        }
        guard version == format.version else {
            throw StoreError.otherFormat(found: Int(version), known: Int(format.version))
        }
    }

    /// Verifies the connection's settings, which GRDB may have overridden. Creates the schema if
    /// the file is empty.
    private static func prepareWriter(_ db: Database, _ format: FileFormat) throws {
        try db.execute(sql: "PRAGMA synchronous = NORMAL")
        guard try pragma(db, "synchronous") == 1,
            try pragma(db, "wal_autocheckpoint") == 0,
            try pragma(db, "secure_delete") == 1,
            try String.fetchOne(db, sql: "PRAGMA journal_mode") == "wal"
        else {
            throw StoreError.sqlite(code: SQLITE_MISUSE, message: "a setting did not hold")
        }
        guard try pragma(db, "application_id") == 0 else { return }
        // Write the schema and its version in one transaction, so that a crash leaves the file
        // either empty or complete.
        try db.inTransaction(.immediate) {
            try db.execute(sql: format.schema)
            try db.execute(sql: "PRAGMA application_id = \(format.applicationID)")
            try db.execute(sql: "PRAGMA user_version = \(format.version)")
            return .commit
        }
    }

    private static func pragma(_ db: Database, _ name: String) throws(StoreError) -> Int64 {
        try translating { try Int64.fetchOne(db, sql: "PRAGMA \(name)") } ?? 0
    }

    /// Runs `body` in one immediate transaction on the writer connection, without retries. After a
    /// rollback, `undo` runs on the writer's queue. A fatal failure blocks all further writes.
    package func write<Value>(
        undo: () -> Void = {},
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try requireSound()
        do {
            return try using {
                try pool.writeWithoutTransaction { db in
                    var value: Value?
                    do {
                        try db.inTransaction(.immediate) {
                            value = try body(db)
                            return .commit
                        }
                    } catch {
                        undo()
                        throw error
                    }
                    guard let value else { throw StoreError.stopped }
                    return value
                }
            }
        } catch {
            noteFailure(error)
            throw error
        }
    }

    /// Runs `body` in the writer's open transaction, and begins one if needed. The transaction
    /// stays open until `commit`. A failure rolls back the whole transaction, including earlier
    /// calls, and runs `undo` on the writer's queue.
    package func extend<Value>(
        undo: () -> Void,
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try requireSound()
        return try onOpenTransaction(undo: undo) { db throws(StoreError) in
            if !db.isInsideTransaction { try translating { try db.beginTransaction(.immediate) } }
            return try body(db)
        }
    }

    /// Runs `body`, then commits the transaction opened by `extend`, if any. A failure rolls it
    /// back and runs `undo`.
    package func commit<Value>(
        undo: () -> Void,
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try requireSound()
        return try onOpenTransaction(undo: undo) { db throws(StoreError) in
            let value = try body(db)
            if db.isInsideTransaction { try translating { try db.commit() } }
            return value
        }
    }

    private func onOpenTransaction<Value>(
        undo: () -> Void,
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        do {
            return try using {
                try pool.writeWithoutTransaction { db in
                    do {
                        return try body(db)
                    } catch {
                        undo()
                        // If the disk is full, SQLite may have rolled back already.
                        if db.isInsideTransaction { try db.rollback() }
                        throw error
                    }
                }
            }
        } catch {
            noteFailure(error)
            throw error
        }
    }

    /// Runs `body` on the writer's connection without a transaction.
    package func onWriter<Value>(
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try using { try pool.writeWithoutTransaction { db in try body(db) } }
    }

    /// Runs VACUUM to remove leftover copies of deleted rows, unless the file is larger than
    /// `bytesMax`. SQLite leaves such copies when it splits or merges pages, and DELETE does not
    /// overwrite them. Call this on the apply thread with no transaction open.
    package func rewrite(bytesMax: Int64) throws(StoreError) {
        do {
            try onWriter { db throws(StoreError) in
                let bytes = try Self.pragma(db, "page_count") * Self.pragma(db, "page_size")
                guard bytes <= bytesMax else { return }
                // VACUUM's temporary copy stays in memory: see `temp_store` above.
                try translating { try db.execute(sql: "VACUUM") }
            }
        } catch .diskFull, .busy {
            // The file is unchanged. The next erasure retries the VACUUM.
        } catch {
            noteFailure(error)
            throw error
        }
    }

    /// Keeps the connections from being closed while `body` runs. All access after opening must go
    /// through here: see `UseGate`.
    private func using<Value>(_ body: () throws -> Value) throws(StoreError) -> Value {
        try gate.use { () throws(StoreError) in try translating(body) }
    }

    /// Runs `body` in one read transaction, and interrupts it after `ageMax`.
    package func read<Value>(
        ageMax: Duration? = nil,
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        let deadline = ReadDeadline(after: ageMax ?? configuration.readerAgeMax)
        return try using {
            try pool.read { db in
                deadline.watch(db)
                defer { deadline.release(db) }
                return try body(db)
            }
        }
    }

    /// Runs `body` on the connection that checkpoints use, opened on first use.
    package func onCheckpointer<Value>(
        _ body: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try requireSound()
        do {
            return try using {
                let queue = try checkpointer.withLock { queue throws(StoreError) -> DatabaseQueue in
                    if let queue { return queue }
                    let opened = try openCheckpointer()
                    queue = opened
                    return opened
                }
                return try queue.writeWithoutTransaction { db in try body(db) }
            }
        } catch {
            noteFailure(error)
            throw error
        }
    }

    private func openCheckpointer() throws(StoreError) -> DatabaseQueue {
        var settings = Configuration()
        settings.foreignKeysEnabled = false
        settings.label = "ReplicaStore.checkpoint"
        settings.prepareDatabase { db in
            // With `synchronous = NORMAL`, a checkpoint first syncs the WAL, then copies its pages
            // to the database file, and then syncs that file.
            try db.execute(
                sql: """
                    PRAGMA synchronous = NORMAL; PRAGMA mmap_size = 0;
                    PRAGMA wal_autocheckpoint = 0; PRAGMA cache_size = -64;
                    """
            )
        }
        let uri = location.uri
        let queue = try translating { try DatabaseQueue(path: uri, configuration: settings) }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.checkpointsWithoutSync.isOn {
            try translating {
                try queue.writeWithoutTransaction { db in
                    try db.execute(sql: "PRAGMA synchronous = OFF")
                }
            }
            return queue
        }
        #endif
        let isSynced = try translating {
            try queue.writeWithoutTransaction { db in try Self.pragma(db, "synchronous") == 1 }
        }
        guard isSynced else {
            throw .sqlite(code: SQLITE_MISUSE, message: "a checkpoint would not sync")
        }
        return queue
    }

    /// Copies a consistent snapshot of the database to a new, self-contained file. Returns the
    /// result of running `inspect` on the copy.
    package func copy<Value>(
        to destination: StoreLocation,
        inspect: (Database) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        var settings = Configuration()
        settings.foreignKeysEnabled = false
        settings.label = "ReplicaStore.copy"
        let uri = destination.uri
        return try using {
            let target = try DatabaseQueue(path: uri, configuration: settings)
            // No explicit sync is needed after `backup(to:)`, because `target` uses SQLite's
            // default `synchronous = FULL`.
            try pool.backup(to: target)
            // Leave WAL mode so that the copy is a single file.
            let value = try target.writeWithoutTransaction { db in
                let mode = try String.fetchOne(db, sql: "PRAGMA journal_mode = DELETE")
                guard mode == "delete" else { throw StoreError.busy }
                return try inspect(db)
            }
            try target.close()
            return value
        }
    }

    /// Waits for running operations, then closes all connections. Later calls throw `.stopped`. The
    /// caller must release all prepared statements first.
    package func close() throws(StoreError) {
        failed.withLock { $0 = true }
        gate.close()
        let queue = checkpointer.withLock { queue in
            let opened = queue
            queue = nil
            return opened
        }
        try translating {
            try queue?.close()
            try pool.close()
        }
    }

    private func requireSound() throws(StoreError) {
        guard !failed.withLock({ $0 }) else { throw .stopped }
    }

    /// Blocks further writes if the error leaves the file's state uncertain.
    func noteFailure(_ error: StoreError) {
        if error.isFatal { failed.withLock { $0 = true } }
    }
}

/// Interrupts a read that takes too long, using SQLite's progress handler.
///
/// An open read transaction prevents the WAL from being reset, so one stuck reader could let the
/// WAL fill the disk.
private final class ReadDeadline: Sendable {
    private let end: ContinuousClock.Instant
    /// The number of SQLite VM steps between deadline checks (about 10 µs). With a higher value,
    /// short queries could finish without any check, so a loop of them might never time out.
    private static let stepsPerCheck: Int32 = 200

    init(after age: Duration) { end = ContinuousClock.now + age }

    /// Installs the SQLite progress handler that enforces this deadline on `db`. Keep this object
    /// alive until `release(_:)` is called.
    func watch(_ db: Database) {
        sqlite3_progress_handler(
            db.sqliteConnection,
            Self.stepsPerCheck,
            { context in
                guard let context else { return 0 }
                let deadline = Unmanaged<ReadDeadline>.fromOpaque(context).takeUnretainedValue()
                return ContinuousClock.now > deadline.end ? 1 : 0
            },
            Unmanaged.passUnretained(self).toOpaque()
        )
    }

    func release(_ db: Database) { sqlite3_progress_handler(db.sqliteConnection, 0, nil, nil) }
}
