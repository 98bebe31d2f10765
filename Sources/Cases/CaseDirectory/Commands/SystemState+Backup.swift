import CaseModel
import Primitives

// Commands that configure the backup and record its drills (test restores).
extension SystemState {
    mutating func put(_ plan: BackupPlan) -> String {
        var record = BackupRecord(plan: plan)
        if let backup, backup.plan.begunAt == plan.begunAt {
            (record.drill, record.verifiedAt) = (backup.drill, backup.verifiedAt)
        }
        store(.backup(record))
        return ""
    }

    mutating func stopBackup() -> String {
        if let backup { erase(.backup(backup)) }
        return ""
    }

    mutating func report(_ problem: BackupProblem) throws(SystemRefusal) -> String {
        try changeBackup { record in
            record.problems.removeAll { $0.nodeID == problem.nodeID }
            if !problem.reason.isEmpty { record.problems.append(problem) }
            record.problems.sort { $0.nodeID < $1.nodeID }
        }
    }

    mutating func requestDrill() throws(SystemRefusal) -> String {
        try changeBackup { [now] in $0.drillRequestedAt = now }
    }

    mutating func report(_ drill: BackupDrill) throws(SystemRefusal) -> String {
        try changeBackup { record in
            // Ignore an outdated report: this drill (test restore) started before the latest
            // recorded drill, or before the current backup was configured.
            guard drill.startedAt >= max(record.drill.startedAt, record.plan.requestedAt) else {
                return
            }
            record.drill = drill
            if drill.finishedAt > .zero, drill.error.isEmpty {
                record.verifiedAt = drill.finishedAt
            }
        }
    }

    private mutating func changeBackup(
        _ change: (inout BackupRecord) -> Void
    ) throws(SystemRefusal) -> String {
        guard var record = backup else {
            throw .notFound(field: "backup", id: "target: run casectl backup create")
        }
        change(&record)
        store(.backup(record))
        return ""
    }
}

// Commands that restore a cluster from a backup and then resume its normal operation.
extension SystemState {
    /// Overdue cases are not closed automatically for this long after a restored cluster resumes
    /// service. This gives users time to redo the changes that the restore lost.
    private static let graceAfterRestore = TimeSpan.days(1)

    /// True if the cluster was restored and an admin has not yet opened it for normal operation.
    package var isClosed: Bool { restoration != nil && restoration?.openedAt == nil }

    /// True while timers and outgoing email are paused after a restore.
    ///
    /// The pause lasts until an admin opens the cluster and the mailboxes have been read again, to
    /// recover lost customer replies. Mailboxes that report an error are not waited for.
    package var isOnHold: Bool {
        guard restoration != nil else { return false }
        return isClosed || mailboxTable.count { $0.needsRereading && $0.error.isEmpty } > 0
    }

    /// Returns when an admin opened the restored cluster, or nil unless that was less than
    /// `graceAfterRestore` ago. During that grace period, overdue cases are not yet closed or
    /// erased.
    package func recentOpening(at now: Timestamp) -> Timestamp? {
        restoration?.openedAt.flatMap { now < $0 + Self.graceAfterRestore ? $0 : nil }
    }

    /// Returns true if an email written at `time` must not be sent after a restore, because the
    /// original cluster may have sent it already.
    package func withholdsMail(writtenAt time: Timestamp) -> Bool {
        restoration.map { time <= $0.latest && !$0.sendsWaiting } ?? false
    }

    mutating func restore(
        _ restoration: Restoration,
        as id: [UInt8],
        _ founders: [Member],
        keepsTokens: Bool
    ) throws(SystemRefusal) -> String {
        guard var identity = cluster else { throw .notInitialized }
        identity.id = id
        store(.cluster(identity))
        _ = try begin(incarnation: identity.incarnation + 1)
        store(.restoration(restoration))
        // Stop backing up. The original cluster may still be running and writing to the same backup
        // location.
        _ = stopBackup()
        // The damage was that of the former nodes, whose ids the new ones may have.
        if verification != Verification() { erase(.verification(verification)) }

        for record in members { erase(.member(record)) }
        place(founders: founders, of: identity)
        for var mailbox in mailboxes {
            (mailbox.needsRereading, mailbox.error) = (true, "")
            store(.mailbox(mailbox))
        }
        if !keepsTokens {
            // Revoke all tokens except customers'. Otherwise a token that was revoked after the
            // restore point would become valid again.
            for entry in users where entry.role != .requester { endTokens(of: entry.id) }
            // Set all agents offline, so that no cases are assigned to them. Their tokens were just
            // revoked, so they can't sign in.
            for record in presences { erase(.presence(record)) }
        }
        meta.directoryVersion += 1
        meta.mapVersion += 1
        return Hex.encode(id)
    }

    mutating func open(sendsWaiting: Bool) throws(SystemRefusal) -> String {
        guard var record = restoration, isClosed else { return "" }
        guard !record.isReadOnly else {
            throw .invalid(field: "cluster", reason: "is a read-only copy")
        }
        (record.openedAt, record.sendsWaiting) = (now, sendsWaiting)
        store(.restoration(record))
        return ""
    }
}
