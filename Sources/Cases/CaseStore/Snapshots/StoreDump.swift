import BinaryCoding
import GRDB
import GRDBSQLite
import Primitives
import ReplicaStore

// Dumps a store as blocks of rows, and loads it again.
//
// Block boundaries depend on the rows' content (content-defined chunking). Unchanged rows therefore
// produce identical blocks in every dump and on every replica, so a backup stores them only once.
// SQLite pages could not be deduplicated like this: they differ between replicas, and index updates
// change pages throughout the file.
extension StoreDump {
    /// The average size of a block. Smaller blocks need more upload requests. With larger blocks,
    /// more unchanged rows are uploaded again when one row changes.
    private static let blockBytes = 512 << 10
    /// The size limit of a block. The row that brings a block to this size is its last row.
    private static let blockBytesMax = 4 << 20
    /// The number of bytes at the start of a row that determine whether the block ends after that
    /// row. These bytes include the row's key.
    private static let keyBytes = 64
    /// A chunk of an attached file of at least this size is a block by itself, so that the block's
    /// loss costs one file.
    private static let fileBlockBytesMin = 256 << 10
    /// The table with the attached files.
    package static let chunks = "chunks"

    /// Stores a block and returns its name. `isFile` is true for a part of one large file.
    package typealias Save = (RowBlock, _ isFile: Bool) throws -> String

    /// The names of all blocks.
    package var blocks: [String] { tables.flatMap(\.blocks) + chunkKeys }

    /// Splits the rows of a snapshot file into blocks.
    package init(of location: StoreLocation, save: Save) throws {
        self.init()
        let queue = try DatabaseQueue(path: location.uri)
        try queue.read { db in
            let schema =
                "SELECT type, name, sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY name"
            for row in try Row.fetchAll(db, sql: schema) {
                let (type, name, sql): (String, String, String) = (row[0], row[1], row[2])
                if type == "table" {
                    tables.append(
                        Table(name: name, sql: sql, blocks: try Self.blocks(of: name, db, save))
                    )
                } else {
                    indexes.append(sql)
                }
            }
            if try db.tableExists(Self.chunks) {
                let columns = "file, number, digest, at, x''"
                chunkKeys = try Self.blocks(of: Self.chunks, columns: columns, db, save)
            }
        }
        try queue.close()
    }

    private static func blocks(
        of table: String,
        columns: String = "*",
        _ db: Database,
        _ save: Save
    ) throws -> [String] {
        let select = try PreparedStatement(
            db,
            "SELECT \(columns) FROM \(table.quotedDatabaseIdentifier) NOT INDEXED"
        )
        defer { select.reset() }
        var (names, block, bytes) = ([String](), RowBlock(), 0)
        while try select.step() {
            let row = RowBlock.Row(values: try (0..<select.columnCount).map(select.storedValue))
            let encoded = row.encodedBytes
            if table == chunks, encoded.count >= fileBlockBytesMin {
                names.append(try save(RowBlock(rows: [row]), true))
                continue
            }
            block.rows.append(row)
            bytes += encoded.count
            let draw = Int(CRC32C.checksum(encoded.prefix(keyBytes))) % blockBytes
            guard draw < encoded.count || bytes >= blockBytesMax else { continue }
            names.append(try save(block, false))
            (block, bytes) = (RowBlock(), 0)
        }
        return block.rows.isEmpty ? names : names + [try save(block, false)]
    }

    /// Creates a store's file from the dump. The file must not exist yet. `fetch` returns the block
    /// with the given name, or nil if it is lost and `isDispensable`. Lost chunks become empty ones,
    /// so that later commands find their files: see `ShardStore.dropLostFiles`.
    package func load(
        as kind: StoreKind,
        at location: StoreLocation,
        fetch: (String, _ isDispensable: Bool) throws -> RowBlock?
    ) throws {
        let queue = try DatabaseQueue(path: location.uri)
        try queue.writeWithoutTransaction { try DatabaseFile.allowShrinking($0) }
        try queue.write { db in
            try db.execute(
                sql:
                    "PRAGMA application_id = \(kind.format.applicationID); PRAGMA user_version = \(kind.format.version)"
            )
            for table in tables {
                try Self.create(table.sql, db)
                var isComplete = true
                for name in table.blocks {
                    let block = try fetch(name, table.name == Self.chunks)
                    isComplete = isComplete && block != nil
                    try Self.run("INSERT", block, into: table.name, db)
                }
                for name in chunkKeys where !isComplete {
                    try Self.run("INSERT OR IGNORE", fetch(name, false), into: table.name, db)
                }
            }
            for index in indexes { try Self.create(index, db) }
        }
        try queue.close()
    }

    private static func run(
        _ verb: String,
        _ block: RowBlock?,
        into table: String,
        _ db: Database
    ) throws {
        let columns = try db.columns(in: table).count
        let insert = try PreparedStatement(
            db,
            "\(verb) INTO \(table.quotedDatabaseIdentifier) VALUES (\(databaseQuestionMarks(count: columns)))"
        )
        for row in block?.rows ?? [] {
            guard row.values.count == columns else {
                throw StoreError.corrupt(detail: "a block does not fit the table \(table)")
            }
            for (position, value) in zip(Int32(1)..., row.values) { insert.bind(position, value) }
            try insert.run()
        }
    }

    /// Runs one CREATE statement from a dump. Other statements are rejected, because a forged dump
    /// could use them to write to any file.
    private static func create(_ sql: String, _ db: Database) throws {
        guard sql.hasPrefix("CREATE ") else {
            throw StoreError.corrupt(detail: "a dump has a foreign statement")
        }
        try db.makeStatement(sql: sql).execute()
    }
}

extension ShardStore {
    /// Removes the files of which `StoreDump.load` has lost a chunk. The same file, if it is sent
    /// again, comes back in all its cases.
    /// - Returns: each use of such a file by a case.
    package func dropLostFiles() throws(StoreError) -> [(caseID: CaseID, file: [UInt8])] {
        let lost =
            "file IN (SELECT file FROM chunks WHERE length(bytes) = 0 AND file <> x'\(SHA256Digest(hashing: []))')"
        let uses = try read { reader throws(StoreError) in
            try reader.sql.all(
                "SELECT case_id, file FROM file_uses WHERE case_id > 0 AND \(lost) ORDER BY 1, 2"
            ) {
                (caseID: try $0.caseID(0), file: $0.bytes(1))
            }
        }
        try file.write { db throws(StoreError) in
            let images = "file_uses WHERE case_id = \(AttachmentTable.imageHolder) AND \(lost)"
            try translating { try db.execute(sql: "DELETE FROM \(images)") }
            try translating { try db.execute(sql: "DELETE FROM chunks WHERE \(lost)") }
        }
        return uses
    }
}

extension PreparedStatement {
    fileprivate func storedValue(_ column: Int32) throws(StoreError) -> StoredValue {
        switch type(column) {
        case SQLITE_NULL: .null
        case SQLITE_INTEGER: .integer(integer(column))
        case SQLITE_TEXT: .text(text(column))
        case SQLITE_BLOB: .blob(bytes(column))
        default: throw .corrupt(detail: "a column holds a floating-point number")
        }
    }

    fileprivate func bind(_ position: Int32, _ value: StoredValue) {
        switch value {
        case .null: bind(position, Int64?.none)
        case .integer(let number): bind(position, number)
        case .text(let text): bind(position, text)
        case .blob(let bytes): bind(position, bytes)
        }
    }
}
