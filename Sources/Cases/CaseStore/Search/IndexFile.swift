import CaseModel
import GRDB
import Glibc
import Primitives
import ReplicaStore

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

    /// Without positions (`detail=none`), the file is a quarter smaller. Phrases are checked in the
    /// row's text instead.
    static let format = FileFormat(
        applicationID: 0x4361_4978,
        version: 1,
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

    private let file: DatabaseFile
    private let inodes: [UInt64?]

    /// Opens or creates the file.
    init(at location: StoreLocation, pagesMax: Int?) throws(StoreError) {
        var configuration = StoreConfiguration()
        (configuration.readersMax, configuration.writerCacheKiB) = (1, 512)
        configuration.pagesMax = pagesMax
        file = try DatabaseFile(location, format: Self.format, configuration: configuration)
        // No log depends on this file, so SQLite may checkpoint it by itself. Overwriting freed
        // pages is needless, because an erasure replaces the whole file.
        try file.onWriter { db throws(StoreError) in
            try translating {
                try db.execute(
                    sql: """
                        PRAGMA wal_autocheckpoint = 1000; PRAGMA journal_size_limit = 0;
                        PRAGMA secure_delete = OFF
                        """
                )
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

    /// True if the write-ahead log is large enough to be worth the two syncs of a checkpoint.
    var hasLargeLog: Bool { Self.status(of: file.location.walPath)?.st_size ?? 0 > 128 << 10 }

    /// The size of the file with its write-ahead log; 0 if there is none.
    static func bytes(at location: StoreLocation) -> Int64 {
        [location.path, location.walPath].reduce(0) { $0 + Int64(status(of: $1)?.st_size ?? 0) }
    }

    static func remove(at location: StoreLocation) throws(StoreError) {
        for suffix in suffixes { try SystemFiles().remove(location.path + suffix) }
    }

    func close() throws(StoreError) { try file.close() }

    /// Moves the write-ahead log into the file, and so frees its space.
    func checkpoint() throws(StoreError) {
        try file.onWriter { db throws(StoreError) in
            try translating { _ = try db.checkpoint(.truncate) }
        }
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

    private static func id(_ row: PreparedStatement, in shard: ShardID) throws(StoreError) -> CaseID
    {
        guard let id = CaseID(indexRow: row.integer(0), in: shard) else {
            throw .corrupt(detail: "a row of the search index is no case's")
        }
        return id
    }

    // MARK: Searching

    /// The maximum number of words that a prefix stands for. FTS5's own prefix queries read all
    /// their hits before they return the first.
    static let expansionsMax = 32

    /// Returns the query in FTS5's syntax; empty if every row matches.
    func expression(for query: TextQuery) throws(StoreError) -> String {
        func anyOf(_ words: [String]) -> String {
            "(\(words.map(Self.quoted).joined(separator: " OR ")))"
        }
        var parts = query.labels.map { anyOf($0.map(\.word)) }
        for term in query.allTerms {
            guard let last = term.words.last else { continue }
            let end =
                if term.endsInCharacter {
                    Self.quoted(last) + "*"
                } else {
                    anyOf(term.endsInPrefix ? try expansions(of: last) : [last])
                }
            let all = (term.words.dropLast().map(Self.quoted) + [end]).joined(separator: " AND ")
            parts.append(term.number.isEmpty ? all : "(\(all) OR \(Self.quoted(term.number)))")
        }
        return parts.joined(separator: " AND ")
    }

    /// Keeps only the bytes that the tokenizer takes for one word, so no text can be syntax.
    private static func quoted(_ word: String) -> String {
        let kept = word.utf8.filter {
            $0 >= 0x80 || $0 == 0x5F || $0 &- 0x61 < 26 || $0 &- 0x30 < 10
        }
        return "\"\(String(decoding: kept, as: UTF8.self))\""
    }

    /// Returns the prefix and the first indexed words that begin with it. Each is found by a seek.
    private func expansions(of prefix: String) throws(StoreError) -> [String] {
        try file.read { db throws(StoreError) in
            var words = [prefix]
            let select = "SELECT term FROM vocabulary WHERE term >= ? LIMIT 1"
            while words.count < Self.expansionsMax, let last = words.last,
                let next = try SQLConnection(db).first(
                    select,
                    last + "\u{1}",
                    read: { $0.text(0) }
                ),
                next.utf8.starts(with: prefix.utf8)
            {
                words.append(next)
            }
            return words
        }
    }

    /// Returns the newest `limit` cases in `rows` that match `expression`, each with whether it has
    /// the words of every term in their order.
    func candidates(
        _ expression: String,
        _ terms: [SearchTerm],
        among rows: Range<Int64>,
        in shard: ShardID,
        limit: Int
    ) throws(StoreError) -> [(id: CaseID, hasPhrases: Bool)] {
        let phrases = terms.filter { $0.words.count > 1 }.map { term in
            let words = " " + term.words.joined(separator: " ") + (term.endsInPrefix ? "" : " ")
            return (words: words, number: term.number.isEmpty ? nil : " \(term.number) ")
        }
        return try file.read { db throws(StoreError) in
            let sql = SQLConnection(db)
            let select = """
                SELECT rowid FROM words WHERE \(expression.isEmpty ? "? = ''" : "words MATCH ?")
                AND rowid >= ? AND rowid < ? ORDER BY rowid DESC LIMIT ?
                """
            let check = "SELECT instr(text, ?) OR instr(text, ?) FROM words WHERE rowid = ?"
            return try sql.all(select, expression, rows.lowerBound, rows.upperBound, limit) { row in
                let id = try Self.id(row, in: shard)
                let hasPhrases = try phrases.allSatisfy { phrase in
                    try sql.first(check, phrase.words, phrase.number, id.indexRow) { $0.integer(0) }
                        == 1
                }
                return (id, hasPhrases)
            }
        }
    }
}
