import CaseModel
import Primitives
import ReplicaStore

/// Stores the case timers, one row per timer, ordered by due time. The coordinator requests that
/// they be fired when they are due.
struct TimerTable {
    /// The timers that a customer's reply cancels.
    private static let awaitingReply: [CaseTimer.Kind] = [.close, .remind, .noReply]
    /// The timers that wait after a restore, with one bit for each kind.
    static let heldMask: Int64 = (awaitingReply + [.erase]).reduce(0) {
        $0 | 1 << $1.rawValue
    }

    /// Holds the closings, reminders and scheduled replies that fell due after their queue's
    /// mailboxes were last read.
    struct UnreadMail {
        private let reads: [MailboxRead]
        private let now: Timestamp
        /// The time to look at the skipped timers again. Nil if none was skipped.
        private(set) var retryAt: Timestamp?

        init(_ reads: [MailboxRead], now: Timestamp) { (self.reads, self.now) = (reads, now) }

        fileprivate func mayHold(_ timer: CaseTimer) -> Bool {
            !reads.isEmpty && timer.at <= now && timer.at + MailboxRead.waitMax > now
                && (timer.kind == .sendReply || TimerTable.awaitingReply.contains(timer.kind))
        }

        /// Returns the time up to which all email that could stop the timer has been read.
        func readAt(for timer: CaseTimer, in queue: String) -> Timestamp {
            reads.readAt(for: queue, orAnyWorking: timer.kind == .sendReply, at: now)
        }

        fileprivate mutating func holds(_ timer: CaseTimer, in queue: String) -> Bool {
            let readAt = readAt(for: timer, in: queue)
            guard readAt < timer.at else { return false }
            let works = readAt + MailboxRead.workingAge > now
            // A reply's time is exact, also under a new coordinator that has read no mailbox yet.
            let isUrgent = timer.kind == .sendReply && timer.at + MailboxRead.workingAge > now
            let next = now + TimeSpan(milliseconds: isUrgent ? 50 : works ? 400 : 5_000)
            retryAt = min(retryAt ?? next, next)
            return true
        }
    }

    let sql: SQLConnection

    /// Replaces a case's timers.
    func replace(
        _ old: [CaseTimer],
        with new: [CaseTimer],
        of id: CaseID
    ) throws(StoreError) {
        for timer in old { try remove(timer, of: id) }
        for timer in new { try add(timer, of: id) }
    }

    func add(_ timer: CaseTimer, of id: CaseID) throws(StoreError) {
        let insert = "INSERT OR IGNORE INTO timers (at, case_id, kind) VALUES (?, ?, ?)"
        try sql.run(insert, timer.at, id, timer.kind.rawValue)
    }

    func remove(_ timer: CaseTimer, of id: CaseID) throws(StoreError) {
        let delete = "DELETE FROM timers WHERE at = ? AND case_id = ? AND kind = ?"
        try sql.run(delete, timer.at, id, timer.kind.rawValue)
    }

    /// Returns up to `limit` timers that are due, earliest first.
    func due(
        asOf instant: Timestamp,
        limit: Int,
        heldThrough: Timestamp,
        unread: inout UnreadMail
    ) throws(StoreError) -> [(timer: CaseTimer, id: CaseID)] {
        let row = try sql.statement(
            """
            SELECT at, case_id, kind FROM timers WHERE at <= ?1 AND (at > ?3 OR (1 << kind) & ?2 = 0)
            ORDER BY at, case_id, kind
            """,
            [instant, Self.heldMask, heldThrough]
        )
        defer { row.reset() }
        var found: [(timer: CaseTimer, id: CaseID)] = []
        while found.count < limit, try row.step() {
            guard let kind = CaseTimer.Kind(rawValue: UInt8(clamping: row.integer(2))) else {
                throw .corrupt(detail: "a timer of an unknown kind")
            }
            let timer = CaseTimer(at: row.instant(0), kind: kind)
            let id = try row.caseID(1)
            if unread.mayHold(timer), unread.holds(timer, in: try queue(of: id)) { continue }
            found.append((timer, id))
        }
        return found
    }

    private func queue(of id: CaseID) throws(StoreError) -> String {
        try sql.first("SELECT queue FROM cases WHERE id = ?", id) { $0.text(0) } ?? ""
    }

    /// Returns the due time of the earliest timer.
    func first() throws(StoreError) -> Timestamp? {
        try sql.first("SELECT min(at) FROM timers") { $0.isNull(0) ? nil : $0.instant(0) }
    }
}
