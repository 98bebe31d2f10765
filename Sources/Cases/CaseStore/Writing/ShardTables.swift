import Primitives
import ReplicaStore

/// The tables of one cluster version, on the write connection. Use them only on its queue.
final class ShardTables {
    /// Writes rows. It may run long after its command, so it must not use the writer's memory.
    typealias Write = (ShardTables) throws(StoreError) -> Void

    let sql: SQLConnection
    let cases: CaseTable
    let keys: KeyTable
    let contactKeys: KeyTable
    let files: FileTable?
    var timers: TimerTable { TimerTable(sql: sql) }
    var deliveries: DeliveryTable { DeliveryTable(sql: sql) }
    var history: ChangeTable { ChangeTable(sql: sql) }

    init(_ sql: SQLConnection, version: ClusterVersion) {
        self.sql = sql
        cases = CaseTable(sql, version: version)
        keys = KeyTable(sql, name: "keys")
        contactKeys = KeyTable(sql, name: "contact_keys")
        let uploads = version >= 5 ? UploadTable(sql: sql) : nil
        files = version >= 3 ? FileTable(sql: sql, uploads: uploads) : nil
    }
}
