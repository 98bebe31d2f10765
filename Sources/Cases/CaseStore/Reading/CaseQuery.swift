import CaseModel
import Primitives

extension CaseSortKey: Comparable {
    /// Creates a record's sort key for the given order.
    package init(of record: CaseRecord, in sort: CaseSort) {
        let id = Int64(record.id.rawValue)
        let updatedAt = record.updatedAt.rawValue
        switch sort {
        case .created: parts = [id]
        case .createdDescending: parts = [-id]
        case .updated: parts = [updatedAt, id]
        case .updatedDescending: parts = [-updatedAt, -id]
        case .due: parts = [record.slaDueAt?.rawValue ?? .max, id]
        case .activeFirst: self = CaseSortKey(endedAt: record.closedAt, record.id)
        case .work: self = CaseSortKey(of: record, at: record.stage)
        case .queue:
            parts = [
                -Int64(record.priority.rawValue), -Int64(record.turn),
                record.queuedAt.rawValue, id,
            ]
        }
    }

    /// Creates the key that a record would have in the `work` order if it were at `stage`.
    init(of record: CaseRecord, at stage: WorkStage) {
        let (id, first) = (Int64(record.id.rawValue), Int64(stage.rawValue) * 2)
        parts =
            stage == .done
            ? [first, -record.updatedAt.rawValue, -id]
            : [
                first + (record.priority == .urgent ? 0 : 1), record.rankedAt?.rawValue ?? .max,
                -Int64(record.priority.rawValue), id,
            ]
    }

    /// The raw value of the key's `WorkStage`. Applies only to the `work` order.
    var stageNumber: Int64 { (parts.first ?? 0) / 2 }

    /// Creates a key for the `activeFirst` order. `endedAt` is nil for a case that has not ended.
    init(endedAt: Timestamp?, _ id: CaseID) {
        let id = Int64(id.rawValue)
        parts = endedAt.map { [1, -$0.rawValue, -id] } ?? [0, -id]
    }

    /// True if this sort key belongs to a case that has ended. Applies only to the `activeFirst`
    /// order.
    var isEnded: Bool { parts.first == 1 }

    /// Describes how far a paginated `activeFirst` list has progressed at this key. Such a list
    /// returns active cases before ended ones.
    ///
    /// If `hasEnded` is false, the list has covered the active cases created at or after `since`.
    /// If true, it has covered all active cases, plus the cases that ended at or after `since`.
    package var reach: (hasEnded: Bool, since: Timestamp) {
        guard !isEnded else { return (true, Timestamp(rawValue: -parts[1])) }
        let id = parts.count > 1 ? CaseID(rawValue: UInt64(bitPattern: -parts[1])) : nil
        return (false, id?.madeAt ?? .zero)
    }

    package var brokenInvariant: String? {
        (1...4).contains(parts.count) ? nil : "a sort key has 1 to 4 parts"
    }

    /// Compares `parts` lexicographically.
    package static func < (left: CaseSortKey, right: CaseSortKey) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }
}

extension CaseQuery {
    /// Returns whether a case matches the query, checking only the fields available in
    /// `CaseOutline`.
    package func admits(_ outline: CaseOutline) -> Bool {
        (statuses.isEmpty || statuses.contains(outline.status))
            && (priorities.isEmpty || priorities.contains(outline.priority))
            && (requesters.isEmpty || requesters.contains(outline.requester))
            && (queue == nil || queue == outline.queue) && (team == nil || team == outline.team)
            && (assignee == nil || assignee == outline.assignee) && (!isInCall || outline.isInCall)
            && (alertedIn.map {
                outline.alertedSince != nil && $0.queues.contains(outline.queue)
            }
                ?? true)
    }

    /// True if the query's filters use only SQL columns, so that most case records need not be
    /// decoded. The exceptions are cases that were shared with another team, escalated to another
    /// team, or withdrawn by their requester.
    package var isByColumns: Bool { tag == nil && isByIndexes }

    /// Like `isByColumns`, but allows a tag, which has an index.
    package var isByIndexes: Bool {
        scope?.onlyCase == nil && scope?.role != .requester
    }

    /// True if the query names a customer, or a customer asks.
    var isOfRequester: Bool { !requesters.isEmpty || scope?.role == .requester }
}
