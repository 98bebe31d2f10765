import GRDB

/// Records every row that is written to a store, for `casenode debug apply`. It adds triggers to the file: use it on a copy.
package struct RowTrace {
    private let database: DatabaseQueue

    package init(at location: StoreLocation) throws {
        database = try DatabaseQueue(path: location.path)
        try database.write { db in
            let tables = try String.fetchAll(
                db,
                sql:
                    "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
            )
            try db.execute(sql: "CREATE TABLE trace (line TEXT)")
            // Skip the `meta` table, because every log entry rewrites it.
            for table in tables where table != "meta" {
                for (operation, row) in [("insert", "new"), ("update", "new"), ("delete", "old")] {
                    let values = try db.columns(in: table).map { column in
                        let value = "\(row).\"\(column.name)\""
                        return
                            "' \(column.name)=' || iif(typeof(\(value)) = 'blob', '<' || length(\(value)) || ' bytes>', quote(\(value)))"
                    }
                    try db.execute(
                        sql: """
                            CREATE TRIGGER \(operation)_\(table) AFTER \(operation) ON \(table) BEGIN
                            INSERT INTO trace VALUES ('\(operation) \(table):' || \(values.joined(separator: " || ")));
                            END
                            """
                    )
                }
            }
        }
    }

    /// The rows that were committed since the last call, one line each.
    package func take() throws -> [String] {
        try database.write { db in
            let lines = try String.fetchAll(db, sql: "SELECT line FROM trace ORDER BY rowid")
            try db.execute(sql: "DELETE FROM trace")
            return lines
        }
    }
}
