import CaseModel
import Primitives
import ReplicaStore

// A restored shard takes over these facts from after the restored time.
extension ShardStore {
    /// Applies `CaseMachine.limit` to each case that the shard has.
    /// - Parameters:
    ///   - later: The people who could open the cases in the backup's latest state.
    ///   - keepsCustomers: Leaves each case its customer.
    ///   - note: Returns the text of the internal note.
    ///   - salt: Returns `CaseLimits.saltBytes` secret bytes for a case's change.
    /// - Returns: The numbers of the cases that have lost their customer, and of those whose chat alone has ended.
    /// - Throws: the same errors as `apply`.
    package func limit(
        by later: [(caseID: CaseID, access: CustomerAccess)],
        keepsCustomers: Bool,
        note: (CustomerAccess.Loss) -> String,
        salt: () -> [UInt8]
    ) throws(StoreError) -> (withoutCustomer: [CaseNumber], endedChats: [CaseNumber]) {
        try amend { writer throws(StoreError) in
            var (withoutCustomer, endedChats, feed) = ([CaseNumber](), [CaseNumber](), [FeedItem]())
            for (id, access) in later {
                guard let stored = try writer.load(id) else { continue }
                let command = CaseCommand(
                    actor: Actor(id: UserID(StoreLimits.systemName), role: .supervisor),
                    target: id,
                    action: .update(FieldUpdate()),
                    salt: salt()
                )
                let step = CaseMachine.limit(
                    stored.record,
                    by: access,
                    keepsCustomer: keepsCustomers,
                    note: note,
                    command,
                    at: writer.memory.state.shardTime,
                    facts: ShardContext(service: writer.memory.state.service)
                )
                guard let step else { continue }
                try writer.write(step, command, over: stored, &feed)
                if step.names.former != nil {
                    withoutCustomer.append(step.record.number)
                } else if stored.record.isLiveChat, !step.record.isLiveChat {
                    endedChats.append(step.record.number)
                }
            }
            return (withoutCustomer, endedChats)
        }
    }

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
