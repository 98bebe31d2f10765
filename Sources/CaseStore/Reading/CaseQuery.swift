import CaseModel
import ClusterPrimitives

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
        case .due: parts = [record.promisedAt?.rawValue ?? .max, id]
        case .liveFirst: self = CaseSortKey(endedAt: record.closedAt, record.id)
        case .queue:
            parts = [
                -Int64(record.priority.rawValue), -Int64(record.turn),
                record.queuedAt.rawValue, id,
            ]
        }
    }

    /// Creates a key for the `liveFirst` order. `endedAt` is nil for a case that has not ended.
    init(endedAt: Timestamp?, _ id: CaseID) {
        let id = Int64(id.rawValue)
        parts = endedAt.map { [1, -$0.rawValue, -id] } ?? [0, -id]
    }

    /// True if this `liveFirst` key belongs to a case that has ended.
    var isEnded: Bool { parts.first == 1 }

    /// How far a `liveFirst` list has been read at this key. If `hasEnded` is false, it covers the
    /// live cases created since `since`. If true, it covers all live cases and the cases that ended
    /// since `since`.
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
    /// Returns whether a case matches the query, checking only the fields that an outline has.
    package func admits(_ outline: CaseOutline) -> Bool {
        (statuses.isEmpty || statuses.contains(outline.status))
            && (priorities.isEmpty || priorities.contains(outline.priority))
            && (requesters.isEmpty || requesters.contains(outline.requester))
            && (queue == nil || queue == outline.queue) && (team == nil || team == outline.team)
            && (owner == nil || owner == outline.owner)
            && (needsHelpIn.map {
                outline.needsHelpSince != nil && $0.queues.contains(outline.queue)
            }
                ?? true)
    }

    /// True if the search scans the index of all case texts. A search within one customer's few
    /// cases reads their records instead.
    var looksThroughTexts: Bool {
        words != nil && sort == .liveFirst && requesters.isEmpty && scope?.role != .requester
    }

    /// True if SQL columns alone decide whether a case matches. The exceptions are cases shared
    /// with or escalated to other teams, and cases withdrawn by their requesters.
    package var isByColumns: Bool {
        tag == nil && words == nil && !mayBeOver && scope?.onlyCase == nil
            && scope?.role != .requester
    }
}
