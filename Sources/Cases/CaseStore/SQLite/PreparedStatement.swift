import GRDB
import GRDBSQLite
import Primitives
import ReplicaStore

/// A prepared statement that is executed directly through SQLite's C API.
///
/// GRDB's execution wraps each argument and column in a `DatabaseValue`, which costs more than the
/// statement itself (see "Speed" in the module's documentation). GRDB still compiles, caches and
/// finalises the statement.
///
/// Use a statement only on its connection's queue. Reset it after every use, because an unfinished
/// statement keeps a read transaction open.
struct PreparedStatement {
    private let statement: Statement
    private let handle: OpaquePointer

    /// Compiles `sql`, or takes it from the connection's cache.
    init(_ db: Database, _ sql: String) throws(StoreError) {
        statement = try translating { try db.cachedStatement(sql: sql) }
        handle = statement.sqliteStatement
    }

    /// Compiles `sql` without caching it. Use this for SQL that varies.
    init(uncached sql: String, in db: Database) throws(StoreError) {
        statement = try translating { try db.makeStatement(sql: sql) }
        handle = statement.sqliteStatement
    }

    // SQLite copies the bytes before the call returns.
    private static var transient: sqlite3_destructor_type {
        unsafeBitCast(-1, to: sqlite3_destructor_type.self)
    }

    /// Binds an integer; nil is NULL. Positions count from 1.
    func bind(_ position: Int32, _ value: Int64?) {
        let code =
            value.map { sqlite3_bind_int64(handle, position, $0) }
            ?? sqlite3_bind_null(handle, position)
        assert(code == SQLITE_OK, "no parameter \(position)")
    }

    /// Binds the bit pattern as a signed integer. Values below 2^63 keep their numeric value.
    func bind(_ position: Int32, _ value: UInt64) { bind(position, Int64(bitPattern: value)) }

    /// Binds a timestamp, or NULL for nil.
    func bind(_ position: Int32, _ value: Timestamp?) { bind(position, value?.rawValue) }

    /// Binds a case's id.
    func bind(_ position: Int32, _ value: CaseID) { bind(position, value.rawValue) }

    /// Binds a blob. An empty array binds an empty blob, not NULL.
    func bind(_ position: Int32, _ value: [UInt8]) {
        let code = value.withUnsafeBytes { bytes in
            bytes.isEmpty
                ? sqlite3_bind_zeroblob(handle, position, 0)
                : sqlite3_bind_blob64(
                    handle,
                    position,
                    bytes.baseAddress,
                    UInt64(bytes.count),
                    Self.transient
                )
        }
        assert(code == SQLITE_OK, "no parameter \(position)")
    }

    /// Binds a string, or NULL for nil. Passes the length so that an embedded NUL does not truncate
    /// the string.
    func bind(_ position: Int32, _ value: String?) {
        guard var value else { return bind(position, Int64?.none) }
        // Bind a literal, because an empty string's pointer may be nil, which would bind NULL.
        guard !value.isEmpty else {
            sqlite3_bind_text(handle, position, "", 0, Self.transient)
            return
        }
        let code = value.withUTF8 { bytes in
            bytes.withMemoryRebound(to: CChar.self) { characters in
                sqlite3_bind_text(
                    handle,
                    position,
                    characters.baseAddress,
                    Int32(characters.count),
                    Self.transient
                )
            }
        }
        assert(code == SQLITE_OK, "no parameter \(position)")
    }

    /// Advances to the next row. After the last row, resets the statement and returns false.
    func step() throws(StoreError) -> Bool {
        switch sqlite3_step(handle) {
        case SQLITE_ROW: return true
        case SQLITE_DONE:
            reset()
            return false
        default:
            let connection = sqlite3_db_handle(handle)
            let code = sqlite3_extended_errcode(connection)
            let message = sqlite3_errmsg(connection).map { String(cString: $0) } ?? "no message"
            reset()
            throw StoreError(code: code, message: message)
        }
    }

    /// Runs a statement that returns no rows.
    func run() throws(StoreError) {
        let hasRow = try step()
        assert(!hasRow, "a writing statement gave a row")
        if hasRow { reset() }
    }

    /// Frees the bound values. A cached statement would keep its copy of a large one until its next use.
    func clear() { sqlite3_clear_bindings(handle) }

    /// Resets the statement for reuse. The result code is ignored, because `step` has already
    /// thrown any error.
    func reset() { sqlite3_reset(handle) }

    var columnCount: Int32 { sqlite3_column_count(handle) }

    /// Returns the column's SQLite type code, such as `SQLITE_INTEGER`.
    func type(_ column: Int32) -> Int32 { sqlite3_column_type(handle, column) }

    /// The column's integer. Positions count from 0.
    func integer(_ column: Int32) -> Int64 { sqlite3_column_int64(handle, column) }

    /// Returns the column's integer, reinterpreted as unsigned.
    func bits(_ column: Int32) -> UInt64 { UInt64(bitPattern: integer(column)) }

    /// Returns the column as a timestamp.
    func instant(_ column: Int32) -> Timestamp { Timestamp(rawValue: integer(column)) }

    func isNull(_ column: Int32) -> Bool {
        sqlite3_column_type(handle, column) == SQLITE_NULL
    }

    /// Returns the column's bytes, or an empty array for NULL.
    func bytes(_ column: Int32) -> [UInt8] {
        guard let start = sqlite3_column_blob(handle, column) else { return [] }
        let count = Int(sqlite3_column_bytes(handle, column))
        return [UInt8](UnsafeRawBufferPointer(start: start, count: count))
    }

    /// Returns the column's size in bytes.
    func byteCount(_ column: Int32) -> Int { Int(sqlite3_column_bytes(handle, column)) }

    /// Returns the column's text, or an empty string for NULL.
    func text(_ column: Int32) -> String { String(decoding: bytes(column), as: UTF8.self) }

    /// The column's case id.
    func caseID(_ column: Int32) throws(StoreError) -> CaseID {
        guard let id = CaseID(rawValue: bits(column)) else {
            throw .corrupt(detail: "a case id needs more than 60 bits")
        }
        return id
    }

    /// Decodes the column as a canonical Protobuf message.
    func value<Value: ProtoMessage>(
        _ column: Int32,
        as type: Value.Type = Value.self
    ) throws(StoreError) -> Value {
        do {
            return try Value(decoding: bytes(column))
        } catch {
            throw .corrupt(detail: "a stored \(type) can't be read back: \(error)")
        }
    }
}
