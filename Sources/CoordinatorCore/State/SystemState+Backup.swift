import CaseModel
import ClusterPrimitives

// The backup's plan and drills.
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
            record.problems.removeAll { $0.node == problem.node }
            if !problem.reason.isEmpty { record.problems.append(problem) }
            record.problems.sort { $0.node < $1.node }
        }
    }

    mutating func requestDrill() throws(SystemRefusal) -> String {
        try changeBackup { [now] in $0.drillRequestedAt = now }
    }

    mutating func report(_ drill: BackupDrill) throws(SystemRefusal) -> String {
        try changeBackup { record in
            // Ignore a former coordinator's drill, and a drill of a former target.
            guard drill.startedAt >= max(record.drill.startedAt, record.plan.requestedAt) else {
                return
            }
            record.drill = drill
            if drill.finishedAt > .zero, drill.problem.isEmpty {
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

// The steps from a restored state to an open cluster.
extension SystemState {
    /// The first version whose clusters can wait to be opened. A restore raises older data to it.
    package static let restoreVersion: ClusterVersion = 4
    /// How long overdue closings wait after the opening, so that people can repeat lost changes.
    private static let graceAfterRestore = TimeSpan.days(1)

    /// True from a restore until an admin opens the cluster.
    package var isClosed: Bool { restoration != nil && restoration?.openedAt == nil }

    /// True while no timer may fire and no mail may leave. After the opening, customers' lost
    /// replies are read first. A mailbox that can't be read holds nothing up.
    package var isOnHold: Bool {
        guard restoration != nil else { return false }
        return isClosed || mailboxTable.count { $0.needsRereading && $0.problem.isEmpty } > 0
    }

    /// Returns the time of the opening while overdue closings and erasures still wait, else nil.
    package func recentOpening(at now: Timestamp) -> Timestamp? {
        restoration?.openedAt.flatMap { now < $0 + Self.graceAfterRestore ? $0 : nil }
    }

    /// Whether a mail written at `time` must stay unsent, since the former cluster may have sent it.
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
        identity.version = max(identity.version, Self.restoreVersion)
        store(.cluster(identity))
        _ = try begin(incarnation: identity.incarnation + 1)
        store(.restoration(restoration))
        // The target belongs to the former cluster, which may still be running.
        _ = stopBackup()

        for record in members { erase(.member(record)) }
        place(founders: founders, of: identity)
        for var mailbox in mailboxes {
            (mailbox.needsRereading, mailbox.problem) = (true, "")
            store(.mailbox(mailbox))
        }
        if !keepsTokens {
            // A token that was revoked after the restored time would be valid again.
            for entry in principals where entry.role != .requester { endTokens(of: entry.id) }
            // Agents can't sign in yet, so they must not be given cases.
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
