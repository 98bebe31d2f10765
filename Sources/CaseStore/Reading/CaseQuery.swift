import CaseModel
import ClusterPrimitives

extension CaseSortKey: Comparable {
    /// A record's place in a list of an order.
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

    /// The place of a case that ended then, or has not ended, in a list with what has not ended first.
    init(endedAt: Timestamp?, _ id: CaseID) {
        let id = Int64(id.rawValue)
        parts = endedAt.map { [1, -$0.rawValue, -id] } ?? [0, -id]
    }

    /// In a list with what has not ended first: the place of a case that has.
    var isEnded: Bool { parts.first == 1 }

    /// In such a list: whether all that has not ended stands before this place, and since when cases were made, or have ended,
    /// that do.
    package var reach: (hasEnded: Bool, since: Timestamp) {
        guard !isEnded else { return (true, Timestamp(rawValue: -parts[1])) }
        let id = parts.count > 1 ? CaseID(rawValue: UInt64(bitPattern: -parts[1])) : nil
        return (false, id?.madeAt ?? .zero)
    }

    package var brokenInvariant: String? {
        (1...4).contains(parts.count) ? nil : "a sort key has 1 to 4 parts"
    }

    /// By the parts.
    package static func < (left: CaseSortKey, right: CaseSortKey) -> Bool {
        left.parts.lexicographicallyPrecedes(right.parts)
    }
}

extension CaseQuery {
    /// Whether a case that stands so belongs to the list, as far as an outline can tell.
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

    /// Its words are looked for in an index of all texts. A customer's few cases are read instead.
    var looksThroughTexts: Bool {
        words != nil && sort == .liveFirst && requesters.isEmpty && scope?.role != .requester
    }

    /// Columns say of every case whether it belongs to the list, but for what was sent or handed up to other teams, and for
    /// what requesters have withdrawn.
    package var isByColumns: Bool {
        tag == nil && words == nil && !mayBeOver && scope?.onlyCase == nil
            && scope?.role != .requester
    }
}
