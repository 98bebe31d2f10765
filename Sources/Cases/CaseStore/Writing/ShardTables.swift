import Primitives
import ReplicaStore

/// A shard's tables, on the write connection. Use them only on its queue.
final class ShardTables {
    /// Writes rows. It may run long after its command, so it must not use the writer's memory.
    typealias Write = (ShardTables) throws(StoreError) -> Void

    let sql: SQLConnection
    let cases: CaseTable
    let keys: KeyTable
    let contactKeys: KeyTable
    var files: AttachmentTable { AttachmentTable(sql: sql) }
    var timers: TimerTable { TimerTable(sql: sql) }
    var deliveries: DeliveryTable { DeliveryTable(sql: sql) }
    var history: ChangeTable { ChangeTable(sql: sql) }

    init(_ sql: SQLConnection) {
        self.sql = sql
        cases = CaseTable(sql)
        keys = KeyTable(sql, name: "keys")
        contactKeys = KeyTable(sql, name: "contact_keys")
    }
}
