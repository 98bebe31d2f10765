import Primitives

extension DurationSketch {
    /// Each range from a power of two to the next is split into 2^`stepsLog2` histogram buckets.
    /// With 16 buckets, a bucket's width is at most 1/16 of the values in it.
    private static let stepsLog2: UInt64 = 4

    package init(_ length: TimeSpan) {
        let milliseconds = UInt64(max(0, length.milliseconds))
        count = 1
        sum = milliseconds
        classes = [SizeClass(number: Self.number(of: milliseconds), count: 1)]
    }

    /// Returns the bucket number for `value`. Uses only integers, because a floating-point
    /// logarithm can differ between machines.
    private static func number(of value: UInt64) -> UInt64 {
        let steps = UInt64(1) << stepsLog2
        guard value >= steps else { return value }
        let shift = UInt64(63 - value.leadingZeroBitCount) - stepsLog2
        return (shift + 1) * steps + (value >> shift) - steps
    }

    /// Returns the midpoint of a bucket.
    private static func value(of number: UInt64) -> UInt64 {
        let steps = UInt64(1) << stepsLog2
        guard number >= steps else { return number }
        let shift = number / steps - 1
        return (number % steps + steps) << shift + (UInt64(1) << shift) / 2
    }

    /// Adds the durations recorded in `other` to this histogram.
    package mutating func add(_ other: DurationSketch) {
        count += other.count
        sum += other.sum
        for item in other.classes {
            let index = classes.firstIndex { $0.number >= item.number } ?? classes.count
            if index < classes.count, classes[index].number == item.number {
                classes[index].count += item.count
            } else {
                classes.insert(item, at: index)
            }
        }
    }

    /// The average duration, or nil if no durations were recorded.
    package var average: TimeSpan? {
        count == 0 ? nil : TimeSpan(milliseconds: Int64(sum / count))
    }

    /// Returns the approximate duration at the given percentile, or nil if no durations were
    /// recorded.
    package func percentile(_ percent: UInt64) -> TimeSpan? {
        guard count > 0 else { return nil }
        let rank = max(1, (count * percent + 99) / 100)
        var seen: UInt64 = 0
        for item in classes {
            seen += item.count
            if seen >= rank { return TimeSpan(milliseconds: Int64(Self.value(of: item.number))) }
        }
        return nil
    }
}

extension Backlog {
    init(_ status: CaseStatus, count: Int64) {
        self.init()
        switch status {
        case .new, .escalated: waiting = count
        case .assigned, .open: open = count
        case .parked, .pending: pending = count
        case .resolved, .closed, .archived, .deleted: break
        }
    }

    /// Adds `other` multiplied by `times`. Pass -1 to subtract.
    package mutating func add(_ other: Backlog, times: Int64 = 1) {
        waiting += other.waiting * times
        open += other.open * times
        pending += other.pending * times
    }
}

extension CaseStatistics {
    package mutating func add(_ other: CaseStatistics) {
        created += other.created
        resolved += other.resolved
        resolvedByAI += other.resolvedByAI
        closed += other.closed
        reopened += other.reopened
        solvedAtOnce += other.solvedAtOnce
        thanks += other.thanks
        surveys += other.surveys
        ratings += other.ratings
        promised += other.promised
        inTime += other.inTime
        firstAnswer.add(other.firstAnswer)
        solution.add(other.solution)
        backlog.add(other.backlog)
    }
}

/// The key of a statistics row: time interval, queue, team, agent and channel.
package struct StatisticsKey: Hashable, Comparable, Sendable {
    /// The length of one interval, 15 minutes. Midnight in every time zone falls on such a
    /// boundary.
    package static let quarterMilliseconds: Int64 = 900_000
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
    package var agent: PrincipalID?
    /// The channel through which the case was created.
    package var channel: CaseChannel
}

extension StatisticsKey {
    init(_ record: CaseRecord, agent: PrincipalID?, at: Timestamp) {
        self.init(
            quarter: at.rawValue / Self.quarterMilliseconds,
            queue: record.queue,
            team: record.team,
            agent: agent,
            channel: record.channel
        )
    }

    /// Orders by time interval, then by queue, team and agent (compared as bytes), then by channel.
    package static func < (left: StatisticsKey, right: StatisticsKey) -> Bool {
        guard left.quarter == right.quarter else { return left.quarter < right.quarter }
        for (one, other) in zip(left.names, right.names) where !one.hasSameBytes(as: other) {
            return one.precedesByBytes(other)
        }
        return left.channel.rawValue < right.channel.rawValue
    }

    private var names: [String] { [queue.rawValue, team.rawValue, agent?.rawValue ?? ""] }
}

extension CaseStep {
    /// Returns how this command changes the statistics. `before` is the case before the command.
    package func statistics(
        after before: CaseRecord?,
        by actor: Actor
    ) -> [StatisticsKey: CaseStatistics] {
        // A sample leaves no trace in the statistics, which erasing it would not correct.
        if record.isSample { return [:] }
        // Fast path for the most common command, which changes no statistics: a plain comment on an
        // already answered case with no running deadline.
        if audit.action == .comment, audit.before == nil, events.count == 1, record.answers != 1,
            before?.hasClocks == false
        {
            return [:]
        }
        var found: [StatisticsKey: CaseStatistics] = [:]
        func count(_ agent: PrincipalID?, _ change: (inout CaseStatistics) -> Void) {
            let key = StatisticsKey(record, agent: agent, at: record.updatedAt)
            change(&found[key, default: CaseStatistics()])
        }
        let age = DurationSketch(record.updatedAt - record.createdAt)
        if before == nil { count(nil) { $0.created += 1 } }
        // An answered phone call is an answer of the agent who spoke, not of the phone system.
        let hasSpoken = actor.role == .intake && record.answers > before?.answers ?? 0
        let speaker = hasSpoken ? events.lazy.compactMap(\.callAgent).first : nil
        if before?.answers ?? 0 == 0, record.answers > 0 {
            count(hasSpoken ? speaker : actor.id) { $0.firstAnswer.add(age) }
        }
        let isThanks = audit.action == .thanks
        if isThanks { count(actor.id) { $0.thanks += 1 } }
        // Use the status before deletion, so that a restored case is not counted as solved or
        // closed again.
        let status = before?.statusOutsideTrash
        let isEnd = record.status == .resolved || record.status == .closed
        // Avoid counting a solution twice. If a customer's reply reopened the case and staff
        // resolve it again without answering, it is still the same solution.
        let isSameSolution =
            before?.answeredSolution != nil && record.reopenCount == before?.reopenCount
        let isMerge = audit.action == .merge
        let isSolution = isEnd && !isThanks && !isMerge && !isSameSolution && status?.isLive == true
        let isByAIAgent = record.assistance?.outcome == .resolved
        if isSolution, isByAIAgent {
            count(record.owner) { $0.resolvedByAI += 1 }
        } else if isSolution, record.status == .resolved || record.isAnswered {
            count(record.owner) {
                $0.resolved += 1
                $0.solution.add(age)
            }
        }
        let isNoCase = isThanks && record.status == .closed || isMerge
        if isNoCase || audit.action == .undoMerge && record.status.isLive {
            // A follow-up that was only a thank-you, or a case that is merged, was no matter of its
            // own. Subtract it from the number of created cases, until a merge is undone.
            let began = StatisticsKey(record, agent: nil, at: record.createdAt)
            found[began, default: CaseStatistics()].created += isNoCase ? -1 : 1
        } else if record.status == .closed, status != .closed {
            count(record.owner) {
                $0.closed += 1
                if record.wasSolvedAtOnce, !isByAIAgent { $0.solvedAtOnce += 1 }
            }
        }
        if record.reopenCount > before?.reopenCount ?? 0 {
            count(before?.owner) { $0.reopened += 1 }
        }
        // Only a person's reply counts for the service levels. Automatic and AI replies are
        // ignored.
        let isAnswer = hasSpoken || actor.role.isPerson && events.contains(where: \.isPublicText)
        for (goal, isKept) in [(ServiceGoal.answer, isAnswer), (.solution, isSolution)] {
            // A missed deadline was already counted when the case was marked late.
            guard let clock = before?.clock(goal), clock.stage != .late else { continue }
            if isKept {
                count(actor.role.isStaff ? actor.id : speaker ?? record.owner) {
                    $0.promised += 1
                    if record.updatedAt <= clock.dueAt { $0.inTime += 1 }
                }
            } else if record.clock(goal)?.stage == .late {
                count(record.owner) { $0.promised += 1 }
            }
        }
        if let survey = record.survey, before?.survey == nil {
            count(record.owner) {
                $0.surveys += 1
                $0.ratings += UInt64(survey.rating)
            }
        }
        if !record.isInSameBacklog(as: before) {
            for (record, change) in [(before, Int64(-1)), (record, 1)] {
                guard let record, record.status.isLive else { continue }
                var key = StatisticsKey(record, agent: record.owner, at: self.record.updatedAt)
                for quarter in [key.quarter, StatisticsKey.now] {
                    key.quarter = quarter
                    found[key, default: CaseStatistics()].backlog.add(
                        Backlog(record.status, count: change)
                    )
                }
            }
        }
        return found
    }
}

extension CaseEvent {
    fileprivate var callAgent: PrincipalID? {
        if case .callChanged(let change) = self { change.call.agent } else { nil }
    }
}

extension CaseRecord {
    fileprivate var hasClocks: Bool { answerClock != nil || solutionClock != nil }

    fileprivate func isInSameBacklog(as other: CaseRecord?) -> Bool {
        status == other?.status && owner == other?.owner && queue == other?.queue
            && team == other?.team
    }

    /// True if the case was solved on first contact. Staff must have sent exactly one written
    /// reply, or have spoken with the customer and sent none.
    fileprivate var wasSolvedAtOnce: Bool {
        reopenCount == 0 && !wasHandedOn && !hasAskedTwice
            && (answers == 1 || answers == 0 && hasSpoken)
    }
}
