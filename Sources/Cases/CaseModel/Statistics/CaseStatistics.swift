import Primitives

extension Backlog {
    init(_ status: CaseStatus, count: Int64) {
        self.init()
        switch status {
        case .new, .escalated: unassigned = count
        case .assigned, .open: open = count
        case .parked, .pending: pending = count
        case .resolved, .closed, .archived, .deleted: break
        }
    }

    /// Adds `other` multiplied by `times`. Pass -1 to subtract.
    package mutating func add(_ other: Backlog, times: Int64 = 1) {
        unassigned += other.unassigned * times
        open += other.open * times
        pending += other.pending * times
    }
}

extension CaseStatistics {
    /// The lowest rating of a satisfied customer.
    static let satisfiedRatingMin: UInt8 = 4

    /// Adds `other` multiplied by `times`. Pass -1 to subtract.
    package mutating func add(_ other: CaseStatistics, times: Int64 = 1) {
        let factor = UInt64(bitPattern: times)
        created += other.created * times
        resolved &+= other.resolved &* factor
        resolvedByAI &+= other.resolvedByAI &* factor
        closed &+= other.closed &* factor
        reopened &+= other.reopened &* factor
        firstContactResolutions &+= other.firstContactResolutions &* factor
        noReplyNeeded &+= other.noReplyNeeded &* factor
        ratingCount &+= other.ratingCount &* factor
        ratingSum &+= other.ratingSum &* factor
        satisfied &+= other.satisfied &* factor
        dissatisfied &+= other.dissatisfied &* factor
        slaTargets &+= other.slaTargets &* factor
        slaMet &+= other.slaMet &* factor
        replies &+= other.replies &* factor
        missedCalls &+= other.missedCalls &* factor
        reviews &+= other.reviews &* factor
        reviewRatingSum &+= other.reviewRatingSum &* factor
        firstResponseBusinessTime.add(other.firstResponseBusinessTime, times: times)
        resolutionBusinessTime.add(other.resolutionBusinessTime, times: times)
        firstResponseTime.add(other.firstResponseTime, times: times)
        resolutionTime.add(other.resolutionTime, times: times)
        backlog.add(other.backlog, times: times)
        arrivals.addCounts(other.arrivals, times: times)
    }

    mutating func add(rating: UInt8) {
        ratingCount += 1
        ratingSum += UInt64(rating)
        if rating >= Self.satisfiedRatingMin { satisfied += 1 } else { dissatisfied += 1 }
    }

    /// Sets `arrivals` in the row of one quarter, which does not store them.
    package mutating func addArrivals(quarter: Int64) {
        guard created != 0 else { return }
        arrivals = [Histogram.item(bucket: quarter % StatisticsKey.quartersOfWeek, count: created)]
    }
}

/// The key of a statistics row: time interval, queue, team, agent, channel and tag.
package struct StatisticsKey: Hashable, Comparable, Sendable {
    /// The length of one interval, 15 minutes. Midnight in every time zone falls on such a
    /// boundary.
    package static let quarterMilliseconds: Int64 = 900_000
    package static let quartersOfWeek: Int64 = 672
    /// A special value of `quarter` that sorts after all real time intervals. The row with this
    /// value holds the current backlog, which is the sum of all backlog changes.
    package static let now = Int64.max

    /// The number of 15-minute intervals since 1970.
    package var quarter: Int64
    /// The queue that the case was in when the counted event happened.
    package var queue: QueueID
    /// The queue's team.
    package var team: TeamID
    /// The staff member who acted or who owned the case, if any.
    package var agent: UserID?
    /// The channel through which the case was created.
    package var channel: CaseChannel
    /// One of the case's tags, as bytes. Empty in the row that counts the case whatever its tags.
    package var tag: [UInt8]

    package init(
        quarter: Int64,
        queue: QueueID,
        team: TeamID,
        agent: UserID?,
        channel: CaseChannel,
        tag: [UInt8] = []
    ) {
        (self.quarter, self.queue, self.team) = (quarter, queue, team)
        (self.agent, self.channel, self.tag) = (agent, channel, tag)
    }
}

extension StatisticsKey {
    /// The row in which a milestone of a case counts, whatever its tags.
    init(_ milestone: Milestone, channel: CaseChannel) {
        self.init(
            quarter: milestone.at.rawValue / Self.quarterMilliseconds,
            queue: milestone.queue,
            team: milestone.team,
            agent: milestone.agent,
            channel: channel
        )
    }

    init(_ record: CaseRecord, agent: UserID?, at: Timestamp) {
        self.init(
            quarter: at.rawValue / Self.quarterMilliseconds,
            queue: record.queue,
            team: record.team,
            agent: agent,
            channel: record.channel
        )
    }

    /// Orders by time interval, then by queue, team and agent (compared as bytes), then by channel
    /// and tag.
    package static func < (left: StatisticsKey, right: StatisticsKey) -> Bool {
        guard left.quarter == right.quarter else { return left.quarter < right.quarter }
        for (one, other) in zip(left.names, right.names) where !one.hasSameBytes(as: other) {
            return one.precedesByBytes(other)
        }
        if left.channel == right.channel { return left.tag.lexicographicallyPrecedes(right.tag) }
        return left.channel.rawValue < right.channel.rawValue
    }

    private var names: [String] { [queue.rawValue, team.rawValue, agent?.rawValue ?? ""] }
}
