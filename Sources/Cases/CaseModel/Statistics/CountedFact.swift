import Primitives

/// One thing that a count of the statistics has counted, and one line of that count's list.
package struct CountedFact: Hashable, Sendable {
    package var milestone: Milestone
    package var id: CaseID
    /// Tells apart the facts of one case, kind and time.
    package var serial: UInt64
    package var channel: CaseChannel
    /// The start of a stay in a backlog. Zero for other kinds.
    package var since: Timestamp

    package init(
        _ milestone: Milestone,
        id: CaseID,
        serial: UInt64,
        channel: CaseChannel,
        since: Timestamp
    ) {
        (self.milestone, self.id, self.serial) = (milestone, id, serial)
        (self.channel, self.since) = (channel, since)
    }

    init(_ milestone: Milestone, of record: CaseRecord, serial: UInt64) {
        self.init(milestone, id: record.id, serial: serial, channel: record.channel, since: .zero)
    }

    /// The number of parts of a `sortKey`.
    package static let sortKeyLength = 4

    /// The time, the case, the kind and the serial number. Lists descend by it. A stay has only its
    /// case, so that it keeps its place when it ends between two pages.
    package var sortKey: [Int64] {
        let number = Int64(id.rawValue)
        guard milestone.kind != .stay else { return [0, number, 0, 0] }
        let kind = Int64(milestone.kind.rawValue)
        return [milestone.at.rawValue, number, kind, Int64(clamping: serial)]
    }
}

extension ReportCount {
    /// The kinds of the facts that make up the count.
    package var kinds: [Milestone.Kind] {
        switch self {
        case .created: [.created]
        case .resolved, .firstContact: [.resolved]
        case .closed: [.closed]
        case .reopened: [.reopened]
        case .resolvedByAI: [.resolvedByAIAgent]
        case .firstResponses: [.firstResponse]
        case .noReplyNeeded: [.thanked]
        case .slaTargets, .slaMet, .slaMissed:
            [.firstResponseTarget, .nextResponseTarget, .resolutionTarget]
        case .ratings, .satisfied, .dissatisfied: [.rated]
        case .replies: [.replied]
        case .missedCalls: [.missedCall]
        case .reviews: [.reviewed]
        case .unassigned, .open, .pending, .backlog: [.stay]
        }
    }

    /// The values that those facts have.
    package var values: ClosedRange<UInt8> {
        switch self {
        case .firstContact, .slaMet: 1...1
        case .slaMissed: 0...0
        case .satisfied: CaseStatistics.satisfiedRatingMin...UInt8.max
        case .dissatisfied: 0...(CaseStatistics.satisfiedRatingMin - 1)
        case .unassigned: CaseStatus.new.rawValue...CaseStatus.escalated.rawValue
        case .open: CaseStatus.assigned.rawValue...CaseStatus.open.rawValue
        case .pending: CaseStatus.parked.rawValue...CaseStatus.pending.rawValue
        case .backlog: CaseStatus.new.rawValue...CaseStatus.pending.rawValue
        default: 0...UInt8.max
        }
    }

    package var isBacklog: Bool { kinds == [.stay] }
}

extension CaseStatistics {
    /// Returns one of the counts. That of a backlog is whatever `backlog` holds: a size or a change.
    package subscript(count: ReportCount) -> UInt64 {
        switch count {
        case .created: UInt64(clamping: created)
        case .resolved: resolved
        case .closed: closed
        case .reopened: reopened
        case .resolvedByAI: resolvedByAI
        case .firstContact: firstContactResolutions
        case .firstResponses: firstResponseTime.count
        case .noReplyNeeded: noReplyNeeded
        case .slaTargets: slaTargets
        case .slaMet: self.slaMet
        case .slaMissed: slaTargets &- self.slaMet
        case .ratings: ratingCount
        case .satisfied: satisfied
        case .dissatisfied: dissatisfied
        case .replies: replies
        case .missedCalls: missedCalls
        case .reviews: reviews
        case .unassigned: UInt64(clamping: backlog.unassigned)
        case .open: UInt64(clamping: backlog.open)
        case .pending: UInt64(clamping: backlog.pending)
        case .backlog: UInt64(clamping: backlog.unassigned + backlog.open + backlog.pending)
        }
    }
}
