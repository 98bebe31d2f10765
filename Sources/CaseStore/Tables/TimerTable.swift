import CaseModel
import ClusterPrimitives
import GRDB

/// Stores the case timers, one row per timer, ordered by due time. The coordinator requests that
/// they be fired when they are due.
struct TimerTable {
    /// Selects timers that must not fire yet. A timer is skipped if its kind is in `kinds` and it
    /// is due at or before `through`.
    struct Hold: Equatable {
        let kinds: [CaseTimer.Kind]
        let through: Timestamp

        static let nothing = Hold(kinds: [], through: .zero)
        static let beforeMail = Hold(kinds: [.close, .remind, .silence], through: .distantFuture)

        static func afterRestore(through time: Timestamp) -> Hold {
            Hold(kinds: beforeMail.kinds + [.erase], through: time)
        }

        var mask: Int64 { kinds.reduce(0) { $0 | 1 << $1.rawValue } }
    }

    static let firstSQL = "SELECT min(at) FROM timers"
    private let insert: PreparedStatement
    private let delete: PreparedStatement
    private let selectDue: PreparedStatement
    private let selectFirst: PreparedStatement

    init(_ db: Database) throws(StoreError) {
        insert = try PreparedStatement(
            db,
            "INSERT OR IGNORE INTO timers (at, case_id, kind) VALUES (?, ?, ?)"
        )
        delete = try PreparedStatement(
            db,
            "DELETE FROM timers WHERE at = ? AND case_id = ? AND kind = ?"
        )
        selectDue = try PreparedStatement(
            db,
            """
            SELECT at, case_id, kind FROM timers WHERE at <= ?1 AND (at > ?4 OR (1 << kind) & ?3 = 0)
            ORDER BY at, case_id, kind LIMIT ?2
            """
        )
        selectFirst = try PreparedStatement(db, Self.firstSQL)
    }

    /// Replaces a case's timers.
    func replace(
        _ old: [CaseTimer],
        with new: [CaseTimer],
        of id: CaseID
    ) throws(StoreError) {
        guard old != new else { return }
        for timer in old { try remove(timer, of: id) }
        for timer in new { try add(timer, of: id) }
    }

    func add(_ timer: CaseTimer, of id: CaseID) throws(StoreError) { try run(insert, timer, id) }

    func remove(_ timer: CaseTimer, of id: CaseID) throws(StoreError) { try run(delete, timer, id) }

    private func run(
        _ statement: PreparedStatement,
        _ timer: CaseTimer,
        _ id: CaseID
    ) throws(StoreError) {
        statement.bind(1, timer.at)
        statement.bind(2, id)
        statement.bind(3, UInt64(timer.kind.rawValue))
        try statement.run()
    }

    /// Returns up to `limit` timers that are due, earliest first.
    func due(
        asOf instant: Timestamp,
        limit: Int,
        hold: Hold
    ) throws(StoreError) -> [(timer: CaseTimer, id: CaseID)] {
        selectDue.bind(1, instant)
        selectDue.bind(2, Int64(limit))
        // Skip the timers selected by `hold`. They assume that the customer has not replied, but a
        // reply may still be unread in a mailbox.
        selectDue.bind(3, hold.mask)
        selectDue.bind(4, hold.through)
        var found: [(timer: CaseTimer, id: CaseID)] = []
        while try selectDue.step() {
            guard let kind = CaseTimer.Kind(rawValue: UInt8(clamping: selectDue.integer(2))) else {
                throw .corrupt(detail: "a timer of an unknown kind")
            }
            let timer = CaseTimer(at: selectDue.instant(0), kind: kind)
            found.append((timer, try selectDue.caseID(1)))
        }
        return found
    }

    /// Returns the due time of the earliest timer.
    func first() throws(StoreError) -> Timestamp? {
        defer { selectFirst.reset() }
        guard try selectFirst.step(), !selectFirst.isNull(0) else { return nil }
        return selectFirst.instant(0)
    }
}
