import CaseModel
import Primitives
import ReplicaStore

/// The index of unread mentions: one row for each item of `CaseRecord.mentions`.
struct MentionTable {
    let sql: SQLConnection

    /// Updates a case's rows. `old` must be the state from which they were written.
    func update(_ stored: StoredCase, over old: StoredCase) throws(StoreError) {
        if stored.record.mentions.isEmpty, old.record.mentions.isEmpty { return }
        let id = stored.record.id
        for mention in old.record.mentions where stored.record.mention(of: mention.name) == nil {
            let delete = "DELETE FROM mentions WHERE user = ? AND case_id = ?"
            try sql.run(delete, mention.name.rawValue, id)
        }
        for mention in stored.record.mentions where old.record.mention(of: mention.name) == nil {
            try sql.run("INSERT INTO mentions VALUES (?, ?)", mention.name.rawValue, id)
        }
    }
}
