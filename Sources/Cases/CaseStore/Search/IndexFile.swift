import CaseModel
import GRDB
import Glibc
import Primitives
import ReplicaStore
import Synchronization

/// The SQLite file of a shard's search index. `Protocol/Specs/store.md` specifies it.
///
/// All methods block. After an error of damage, the caller removes the file.
final class IndexFile: Sendable {
    /// The part of the store that the file covers. It is written with the rows.
    struct Progress: Equatable {
        /// All changes up to this position in the feed are indexed.
        var position: UInt64 = 0
        /// The digest of the change at `position`, which tells one history from another.
        var anchor: [UInt8] = []
        /// The cases below this id still await the rebuild. Nil once it is complete.
        var rebuiltTo: CaseID?
        /// The time of the oldest erasure whose words may still be somewhere in the file.
        var erasedAt: Timestamp?
    }

    private struct Waste {
        /// The size of the rows that were replaced since the last merge of all segments began.
        var bytes: Int64 = 0
        var isMerging = false
    }

    /// The number of pages that one call of `tidy` merges or frees.
    private static let tidyPagesMax = 128
    /// The write-ahead log's length at which it is moved into the file. Each shard has one.
    private static let walBytesMax = 256 << 10

    /// Without positions (`detail=none`), the file is a quarter smaller. Phrases are checked in the
    /// row's text instead.
    static let format = FileFormat(
        applicationID: 0x4361_4978,
        version: 2,
        schema: """
            CREATE TABLE progress (
                id INTEGER PRIMARY KEY CHECK (id = 1), position INTEGER NOT NULL,
                anchor BLOB NOT NULL, rebuilt_to INTEGER, erased_at INTEGER
            );
            CREATE VIRTUAL TABLE words USING fts5(
                text, tokenize = "ascii tokenchars '_'", detail = none, columnsize = 0
            );
            CREATE VIRTUAL TABLE vocabulary USING fts5vocab(words, instance)
            """
    )
    private static let suffixes = ["-wal", "-shm", "-journal", ""]

    let file: DatabaseFile
    private let inodes: [UInt64?]
    private let waste = Mutex(Waste())

    /// Opens or creates the file.
    init(at location: StoreLocation, pagesMax: Int?) throws(StoreError) {
        var configuration = StoreConfiguration()
        (configuration.readersMax, configuration.writerCacheKiB) = (1, 512)
        configuration.pagesMax = pagesMax
        file = try DatabaseFile(location, format: Self.format, configuration: configuration)
        // Overwriting freed pages is needless, because an erasure replaces the whole file. The short
        // timeout keeps a long search from holding up a checkpoint, and with it the indexer.
        try file.onWriter { db throws(StoreError) in
            try translating {
                try db.execute(sql: "PRAGMA secure_delete = OFF; PRAGMA busy_timeout = 100")
                // A file that has tables takes this setting only by a VACUUM. A new one is tiny.
                if try Int.fetchOne(db, sql: "PRAGMA auto_vacuum") == 0 {
                    try db.execute(sql: "PRAGMA auto_vacuum = INCREMENTAL; VACUUM")
                }
            }
        }
        inodes = Self.inodes(at: location)
    }

    private static func status(of path: String) -> stat? {
        var status = stat()
        return stat(path, &status) == 0 ? status : nil
    }

    private static func inodes(at location: StoreLocation) -> [UInt64?] {
        [location.path, location.walPath].map { status(of: $0).map { UInt64($0.st_ino) } }
    }

    /// True if the file was deleted or replaced. SQLite would go on using it unawares.
    var isGone: Bool { Self.inodes(at: file.location) != inodes }

    /// The size of the file with its write-ahead log; 0 if there is none.
    static func bytes(at location: StoreLocation) -> Int64 {
        [location.path, location.walPath].reduce(0) { $0 + Int64(status(of: $1)?.st_size ?? 0) }
    }

    static func remove(at location: StoreLocation) throws(StoreError) {
        for suffix in suffixes { try SystemFiles().remove(location.path + suffix) }
    }

    func close() throws(StoreError) { try file.close() }

    /// Moves the write-ahead log into the file, and so frees its space. If a search is still
    /// reading the log after the busy timeout, the rest stays for the next call.
    func checkpoint() throws(StoreError) {
        try file.onWriter { db throws(StoreError) in
            try translating { try db.execute(sql: "PRAGMA wal_checkpoint(TRUNCATE)") }
        }
        try file.releaseCache()
    }

    private var walBytes: Int { Self.status(of: file.location.walPath)?.st_size ?? 0 }

    // MARK: Tidying

    /// True if `tidy` would gain enough space to be worth its syncs.
    var isUntidy: Bool {
        waste.withLock { $0.isMerging } || needsMerge || walBytes > Self.walBytesMax / 2
    }

    /// A replaced row stays in FTS5's segments, and so does its deletion, until both are merged.
    private var needsMerge: Bool {
        let size = Int64(Self.status(of: file.location.path)?.st_size ?? 0)
        return waste.withLock { $0.bytes } > max(size / 16, 32 << 10)
    }

    /// Takes one step of merging the segments, returning free pages, and emptying the write-ahead
    /// log. Returns true if more steps must follow.
    func tidy() throws(StoreError) -> Bool {
        let continues = waste.withLock { $0.isMerging }
        let merges = continues || needsMerge
        let hasMore = try file.write { db throws(StoreError) in
            let sql = SQLConnection(db)
            guard merges else {
                try translating {
                    try db.execute(sql: "PRAGMA incremental_vacuum(\(Self.tidyPagesMax))")
                }
                return try sql.first("PRAGMA freelist_count") { $0.integer(0) } != 0
            }
            // A negative number begins a merge of all segments. It has ended when a call writes nothing.
            let (pages, before) = (
                continues ? Self.tidyPagesMax : -Self.tidyPagesMax, db.totalChangesCount
            )
            try sql.run("INSERT INTO words (words, rank) VALUES ('merge', ?)", pages)
            let isMerging = db.totalChangesCount &- before >= 2
            waste.withLock { $0 = Waste(bytes: continues ? $0.bytes : 0, isMerging: isMerging) }
            return true
        }
        if !hasMore || walBytes > Self.walBytesMax { try checkpoint() }
        return hasMore
    }

    // MARK: Writing

    /// Returns nil if nothing was written yet.
    func progress() throws(StoreError) -> Progress? {
        try file.onWriter { db throws(StoreError) in
            let select = "SELECT position, anchor, rebuilt_to, erased_at FROM progress"
            return try SQLConnection(db).first(select) {
                Progress(
                    position: $0.bits(0),
                    anchor: $0.bytes(1),
                    rebuiltTo: $0.isNull(2) ? nil : try $0.caseID(2),
                    erasedAt: $0.isNull(3) ? nil : $0.instant(3)
                )
            }
        }
    }

    /// Replaces the rows and the progress in one transaction.
    func write(_ rows: [IndexRow], _ progress: Progress) throws(StoreError) {
        try file.write { db throws(StoreError) in
            let sql = SQLConnection(db)
            // FTS5 begins a new segment whenever a row number is lower than the one before.
            for row in rows.sorted(by: { $0.id < $1.id }) {
                let number = row.id.indexRow
                let old = try sql.first("SELECT text FROM words WHERE rowid = ?", number) {
                    $0.bytes(0)
                }
                guard old ?? [] != Array(row.text.utf8) else { continue }
                waste.withLock { $0.bytes += Int64(old?.count ?? 0) }
                if row.text.isEmpty {
                    try sql.run("DELETE FROM words WHERE rowid = ?", number)
                } else {
                    try sql.run("REPLACE INTO words (rowid, text) VALUES (?, ?)", number, row.text)
                }
            }
            try sql.run(
                "REPLACE INTO progress VALUES (1, ?, ?, ?, ?)",
                progress.position,
                progress.anchor,
                progress.rebuiltTo,
                progress.erasedAt
            )
        }
        if walBytes > Self.walBytesMax { try checkpoint() }
    }

    /// Returns the next rows in ascending order, until their texts reach `bytesMax`.
    func rows(after id: CaseID?, in shard: ShardID, bytesMax: Int) throws(StoreError) -> [IndexRow]
    {
        try file.onWriter { db throws(StoreError) in
            let select = try SQLConnection(db).statement(
                "SELECT rowid, text FROM words WHERE rowid > ? ORDER BY rowid",
                [id?.indexRow ?? -1]
            )
            defer { select.reset() }
            var (rows, bytes): ([IndexRow], Int) = ([], 0)
            while bytes < bytesMax, try select.step() {
                rows.append(IndexRow(id: try Self.id(select, in: shard), text: select.text(1)))
                bytes += select.byteCount(1)
            }
            return rows
        }
    }

    static func id(_ row: PreparedStatement, in shard: ShardID) throws(StoreError) -> CaseID {
        guard let id = CaseID(indexRow: row.integer(0), in: shard) else {
            throw .corrupt(detail: "a row of the search index is no case's")
        }
        return id
    }
}
