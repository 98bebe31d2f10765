import CaseModel
import Primitives
import ReplicaStore

extension ShardWriter {
    /// Applies a case's scheduled reply in place of `command`, which the state machine has accepted.
    /// The reply also ends the schedule, so it is sent once. A timer's reply that can't be sent
    /// becomes a draft, and a person gets the refusal instead.
    func sendScheduledReply(
        of record: CaseRecord,
        _ command: CaseCommand,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> Result<CaseReceipt, CaseRefusal> {
        let select =
            "SELECT salt FROM changes WHERE case_id = ? AND last_entry >= ? ORDER BY last_entry LIMIT 1"
        guard let entry = try ShardReader(db: sql.db).scheduledEntry(of: record),
            case .replyScheduled(let message) = entry.event,
            let scheduler: SaltedActor = try sql.first(
                select,
                record.id,
                entry.number,
                read: { try $0.value(0) as SaltedActor }
            )
        else { throw .corrupt(detail: "a scheduled reply without its entry") }
        let reply = command.reply(
            scheduled: message,
            on: record,
            scheduler: scheduler,
            incarnation: memory.state.epoch.incarnation
        )
        guard command.actor.role == .system else { return try execute(reply, &changes) }
        let isGone = memory.gone.contains(reply.actor.id)
        if !isGone, case .success(let receipt) = try execute(reply, &changes) {
            return .success(receipt)
        }
        var hold = command
        hold.action = .holdReply(isGone ? .authorRemoved : .refused)
        return try execute(hold, &changes)
    }
}

extension ShardReader {
    /// Returns the history entry that holds the case's scheduled reply, if it has one.
    package func scheduledEntry(of record: CaseRecord) throws(StoreError) -> HistoryEntry? {
        guard let number = record.schedule?.entry else { return nil }
        return try entries(of: record.id, after: number - 1, limit: 1, includeStaff: true).first
    }
}
