import CaseModel
import Primitives
import ReplicaStore

extension ShardWriter {
    /// Removes one message or attachment from a case's rows, files and outbox. The state machine
    /// must have accepted the command, so that only a supervisor can cause this walk.
    func redact(
        _ entry: UInt64,
        _ attachment: UInt32,
        _ command: CaseCommand,
        on stored: StoredCase,
        _ facts: ShardFacts,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> Result<CaseReceipt, CaseRefusal> {
        let (id, time) = (stored.record.id, memory.state.shardTime)
        var found: DecodedRow?
        try history.forEachRow(of: id) { _, row in if row.holds(entry) { found = row } }
        var plan: RedactionPlan
        do throws(CaseRefusal) {
            plan = try RedactionPlan(
                entry: entry,
                attachment: attachment,
                in: found,
                of: stored.record,
                salt: command.salt
            )
        } catch { return .failure(error) }
        var rows: [(position: UInt64, row: ChangeRow)] = []
        try history.forEachRow(of: id) { position, row in
            if let new = plan.rewrite(row) { rows.append((position, new)) }
        }
        let unsent = attachment == 0 ? try deliveries.find(id, entry, copy: 0) : nil
        plan.redaction.cancelsReply = unsent?.isAwaited == true
        var facts = facts
        facts.redaction = plan.redaction
        let result = CaseMachine.step(stored.record, command, at: time, facts: facts)
        guard case .success(let step) = result else { return result.map(\.receipt) }

        for (position, row) in rows { try history.rewrite(row, at: position) }
        for raw in plan.unusedRaws { try history.eraseRaw(raw, of: id) }
        for file in plan.files { try files.erase(file, of: id) }
        if attachment == 0 { try deliveries.removeAll(of: id, entry: entry) }
        memory.state.nextDeliveryAt = try deliveries.first()
        try write(step, command, over: stored, &changes)
        let values: [any SQLValue] = [
            memory.state.feedPosition, time, id, entry, attachment, found?.head.at ?? time,
        ]
        try sql.run("INSERT INTO redactions VALUES (?, ?, ?, ?, ?, ?)", with: values)
        // As after an erasure, the file is rewritten and the replication log is purged.
        memory.hasErased = true
        memory.state.erasedIndex = memory.state.appliedIndex
        return .success(step.receipt)
    }
}

extension ShardReader {
    /// Returns the redactions that were made at or after `start`, oldest first.
    package func redactions(since start: Timestamp) throws(StoreError) -> [PastRedaction] {
        let select = """
            SELECT case_id, number, attachment, written_at FROM redactions
            WHERE at >= ? ORDER BY position
            """
        return try sql.all(select, start) {
            PastRedaction(
                caseID: try $0.caseID(0),
                entry: $0.bits(1),
                attachment: UInt32(clamping: $0.integer(2)),
                writtenAt: $0.instant(3)
            )
        }
    }

    /// Whether a restored shard still has the message or attachment that was redacted later.
    package func isUndone(_ past: PastRedaction) throws(StoreError) -> Bool {
        let found = try entries(
            of: past.caseID,
            after: past.entry - 1,
            limit: 1,
            includeStaff: true
        )
        guard let entry = found.first, entry.number == past.entry, entry.at == past.writtenAt
        else { return false }
        guard past.attachment > 0 else { return !entry.isRedacted }
        let files = entry.event.interaction?.attachments ?? []
        return files.dropFirst(Int(past.attachment) - 1).first?.isRedacted == false
    }

    /// Returns, by version, the digests that redactions have recorded for a case's rows. They come
    /// from the events, which the audit chain covers.
    func rewrittenRows(of id: CaseID) throws(StoreError) -> [UInt64: SHA256Digest] {
        let select = """
            SELECT staff FROM redactions JOIN changes USING (position, case_id)
            WHERE redactions.case_id = ? ORDER BY position
            """
        let contents: [ChangeContents] = try sql.all(select, id) { try $0.value(0) }
        var digests: [UInt64: SHA256Digest] = [:]
        for case .redacted(let redaction) in contents.flatMap(\.items).map(\.event) {
            for row in redaction.rows { digests[row.version] = row.digest }
        }
        return digests
    }
}
