import GRDB
import Primitives
import ReplicaStore

/// Runs SQL on one connection: each call takes a cached statement, binds its parameters in order,
/// steps through it and resets it.
///
/// Use it only on the connection's queue, and only for a bounded set of texts, because the caches
/// never evict. All methods throw SQLite's errors as `StoreError`.
struct SQLConnection {
    let db: Database
    private let recent: StatementCache?

    /// `isLongLived` is true for the writer, which then finds its statements without hashing their
    /// texts. That value must be released before the connection is closed.
    init(_ db: Database, isLongLived: Bool = false) {
        self.db = db
        recent = isLongLived ? StatementCache() : nil
    }

    /// Returns the statement with its parameters bound. The caller must reset it.
    func statement(
        _ sql: String,
        _ values: [any SQLValue] = []
    ) throws(StoreError) -> PreparedStatement {
        let statement =
            if let recent { try recent.statement(sql, in: db) } else {
                try PreparedStatement(db, sql)
            }
        for (position, value) in zip(Int32(1)..., values) { value.bind(position, of: statement) }
        return statement
    }

    /// Runs a statement that returns no rows.
    func run(_ sql: String, _ values: any SQLValue...) throws(StoreError) {
        try run(sql, with: values)
    }

    func run(_ sql: String, with values: [any SQLValue]) throws(StoreError) {
        let statement = try statement(sql, values)
        defer { statement.clear() }
        try statement.run()
    }

    /// Returns the first result of `read` that is not nil, and reads no further row.
    func first<Value>(
        _ sql: String,
        _ values: any SQLValue...,
        read: (PreparedStatement) throws -> Value?
    ) throws(StoreError) -> Value? {
        let row = try statement(sql, values)
        defer { row.reset() }
        while try row.step() {
            if let value = try translating({ try read(row) }) { return value }
        }
        return nil
    }

    /// Returns the result of `read` for every row.
    func all<Value>(
        _ sql: String,
        _ values: any SQLValue...,
        read: (PreparedStatement) throws -> Value
    ) throws(StoreError) -> [Value] {
        let row = try statement(sql, values)
        defer { row.reset() }
        var found: [Value] = []
        while try row.step() { found.append(try translating { try read(row) }) }
        return found
    }
}

/// Finds statements by the length of their text, because GRDB's cache hashes the whole text. A
/// string that is used again compares equal without its bytes being read.
private final class StatementCache {
    private var byLength: [[(sql: String, statement: PreparedStatement)]] =
        Array(repeating: [], count: 256)

    func statement(_ sql: String, in db: Database) throws(StoreError) -> PreparedStatement {
        let slot = sql.utf8.count % byLength.count
        for known in byLength[slot] where known.sql == sql { return known.statement }
        let statement = try PreparedStatement(db, sql)
        byLength[slot].append((sql, statement))
        return statement
    }
}

/// A value that can be a statement's parameter.
protocol SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement)
}

extension SQLValue where Self: FixedWidthInteger {
    /// Binds the bit pattern as a signed integer. Values below 2^63 keep their numeric value.
    func bind(_ position: Int32, of statement: PreparedStatement) {
        statement.bind(position, Int64(truncatingIfNeeded: self))
    }
}

extension Int: SQLValue {}
extension Int64: SQLValue {}
extension UInt8: SQLValue {}
extension UInt16: SQLValue {}
extension UInt32: SQLValue {}
extension UInt64: SQLValue {}

extension Bool: SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement) {
        statement.bind(position, Int64(self ? 1 : 0))
    }
}

extension String: SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement) { statement.bind(position, self) }
}

extension [UInt8]: SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement) { statement.bind(position, self) }
}

extension Timestamp: SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement) { statement.bind(position, self) }
}

extension CaseID: SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement) {
        statement.bind(position, rawValue)
    }
}

extension Optional: SQLValue where Wrapped: SQLValue {
    func bind(_ position: Int32, of statement: PreparedStatement) {
        guard let self else { return statement.bind(position, Int64?.none) }
        self.bind(position, of: statement)
    }
}
