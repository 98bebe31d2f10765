import CaseCoordinator
import CaseDirectory
import CaseModel
import Primitives
import ReplicaStore

/// The reads that the dispatcher needs to assign cases. The dispatcher first scans all cases that
/// are waiting or in progress, then follows the change feed.
extension ShardReader {
    /// The maximum number of cases or feed items per page.
    private static let dispatchPageMax = 500

    /// Returns the page after the given cursor.
    package func dispatch(from cursor: DispatchCursor) throws(StoreError) -> DispatchPage {
        var page =
            switch cursor {
            case .start: try dispatch(after: nil, feed: try state().feedPosition)
            case .cases(let id, let position): try dispatch(after: id, feed: position)
            case .feed(let position): try dispatch(afterItem: position)
            }
        page.dueAt = try nextDueAt()
        return page
    }

    private func dispatch(after id: CaseID?, feed: UInt64) throws(StoreError) -> DispatchPage {
        let records = try dispatchable(after: id, limit: Self.dispatchPageMax)
        let cases = records.map { DispatchCase($0) }
        guard records.count == Self.dispatchPageMax, let last = records.last else {
            // The scan is complete. Continue with the change feed, to pick up changes made during
            // the scan.
            let isLast = try state().feedPosition == feed
            return DispatchPage(cases: cases, next: .feed(through: feed), isLast: isLast)
        }
        let next = DispatchCursor.cases(through: last.id, feed: feed)
        return DispatchPage(cases: cases, next: next, isLast: false)
    }

    private func dispatch(afterItem position: UInt64) throws(StoreError) -> DispatchPage {
        let state = try state()
        guard (state.feedFloor...state.feedPosition).contains(position) else {
            return DispatchPage(next: .start)
        }
        let end = min(position + UInt64(Self.dispatchPageMax), state.feedPosition)
        let select =
            "SELECT head FROM changes WHERE position > ? AND position <= ? AND moves = 1 ORDER BY position"
        let cases = try sql.all(select, position, end) {
            DispatchCase(try $0.value(0, as: AuditEntry.self))
        }
        return DispatchPage(
            cases: cases,
            next: .feed(through: end),
            isLast: end - position < Self.dispatchPageMax
        )
    }

    /// Returns up to `limit` chats that wait for the built-in AI agent, the most pressing first. A
    /// chat whose visitor `hasLeft` waits for it too.
    package func awaitingAssistant(
        at now: Timestamp,
        limit: Int,
        hasLeft: (CaseID) -> Bool
    ) throws(StoreError) -> [CaseRecord] {
        let select = try sql.statement(
            """
            SELECT record FROM timers CROSS JOIN cases ON cases.id = timers.case_id
            WHERE timers.at <= ? AND timers.kind = ? ORDER BY timers.at
            """,
            [CaseRecord.assistantHorizon(at: now), CaseTimer.Kind.assistant.rawValue]
        )
        defer { select.reset() }
        var found: [CaseRecord] = []
        while found.count < limit, try select.step() {
            let record: CaseRecord = try select.value(0)
            if record.awaitsAssistant || record.assignee == .assistant && hasLeft(record.id) {
                found.append(record)
            }
        }
        return found
    }

    private func dispatchable(after: CaseID?, limit: Int) throws(StoreError) -> [CaseRecord] {
        let select = "SELECT record FROM cases WHERE id > ? AND status <= 4 ORDER BY id LIMIT ?"
        let last = after.map { Int64($0.rawValue) } ?? -1
        return try sql.all(select, last, Self.page(limit)) { try $0.value(0) }
    }
}

extension FeedItem {
    /// True if the case was created, or changed in a way that affects its assignment.
    package var movesCase: Bool { before != nil || version == 1 }
}

extension DispatchCase {
    fileprivate init(_ record: CaseRecord) {
        self.init(
            id: record.id,
            status: CaseOutline(record).dispatchStatus,
            assignee: record.assignee,
            queue: record.queue,
            team: record.team,
            priority: record.priority,
            queuedAt: record.queuedAt,
            returnedFrom: record.returnedFrom,
            hasAlert: record.alertedSince != nil,
            isRinging: record.isRinging,
            escalationTarget: record.escalation?.target,
            declinedBy: record.declinedBy,
            ringsUntil: record.ringsUntil,
            isChat: record.isLiveChat || record.isExternalChat
        )
    }

    fileprivate init(_ item: AuditEntry) {
        self.init(
            id: item.caseID,
            status: item.after.dispatchStatus,
            assignee: item.after.assignee,
            queue: item.after.queue,
            team: item.after.team,
            priority: item.after.priority,
            queuedAt: item.after.queuedAt,
            returnedFrom: item.after.returnedFrom,
            hasAlert: item.after.alertedSince != nil,
            isRinging: item.after.isRinging,
            escalationTarget: item.after.escalationTarget,
            declinedBy: item.action == .decline ? item.before?.assignee : nil,
            ringsUntil: item.after.ringsUntil,
            isChat: item.after.isLiveChat || item.after.isExternalChat
        )
    }
}
