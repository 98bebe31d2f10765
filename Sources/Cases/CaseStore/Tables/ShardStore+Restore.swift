import CaseModel
import ReplicaStore

extension ShardStore {
    /// Records the objects to which a restored shard's files moved after the restored time. The next
    /// move then reuses them, and an erasure deletes them. Objects of other files are ignored.
    package func adopt(_ objects: [StoredObject]) throws(StoreError) {
        try file.write { db throws(StoreError) in
            let sql = ShardReader(db: db).sql
            let table = ObjectTable(sql: sql)
            for object in objects where try table.find(object.part) == nil {
                let isUsed: Bool?
                switch object.part {
                case .chunk(let file, _):
                    let select = "SELECT 1 FROM file_uses WHERE file = ? AND case_id > 0"
                    isUsed = try sql.first(select, file.bytes) { _ in true }
                case .original(let id, let digest):
                    let select = "SELECT 1 FROM raw WHERE case_id = ? AND digest = ?"
                    isUsed = try sql.first(select, id, digest.bytes) { _ in true }
                }
                if isUsed == true { try table.insert(object, for: object.part) }
            }
        }
    }
}
