import ClusterPrimitives

extension DurationSketch {
    /// Classes for each doubling, as a power of two: their width is a sixteenth of their values.
    private static let stepsLog2: UInt64 = 4

    package init(_ length: TimeSpan) {
        let milliseconds = UInt64(max(0, length.milliseconds))
        count = 1
        sum = milliseconds
        classes = [SizeClass(number: Self.number(of: milliseconds), count: 1)]
    }

    /// Integers alone: a logarithm may differ from one machine to the next.
    private static func number(of value: UInt64) -> UInt64 {
        let steps = UInt64(1) << stepsLog2
        guard value >= steps else { return value }
        let shift = UInt64(63 - value.leadingZeroBitCount) - stepsLog2
        return (shift + 1) * steps + (value >> shift) - steps
    }

    /// The middle of a class.
    private static func value(of number: UInt64) -> UInt64 {
        let steps = UInt64(1) << stepsLog2
        guard number >= steps else { return number }
        let shift = number / steps - 1
        return (number % steps + steps) << shift + (UInt64(1) << shift) / 2
    }

    /// Adds another sketch's lengths.
    package mutating func add(_ other: DurationSketch) {
        count += other.count
        sum += other.sum
        for item in other.classes {
            let place = classes.firstIndex { $0.number >= item.number } ?? classes.count
            if place < classes.count, classes[place].number == item.number {
                classes[place].count += item.count
            } else {
                classes.insert(item, at: place)
            }
        }
    }

    /// The average; nil without any length.
    package var average: TimeSpan? {
        count == 0 ? nil : TimeSpan(milliseconds: Int64(sum / count))
    }

    /// The length that `percent` of all do not exceed; nil without any.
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

    /// Adds another one, or takes it away.
    package mutating func add(_ other: Backlog, times: Int64 = 1) {
        waiting += other.waiting * times
        open += other.open * times
        pending += other.pending * times
    }
}

extension CaseFigures {
    package mutating func add(_ other: CaseFigures) {
        created += other.created
        resolved += other.resolved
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

/// For whom and when something is counted.
package struct FigureKey: Hashable, Comparable, Sendable {
    /// Milliseconds of one quarter of an hour: every zone's days begin with one.
    package static let quarterMilliseconds: Int64 = 900_000
    /// Later than every quarter: where the sum of all changes of the backlog stands.
    package static let now = Int64.max

    /// Quarters of an hour since 1970.
    package var quarter: Int64
    /// Where the case was.
    package var queue: QueueID
    /// The queue's team.
    package var team: TeamID
    /// Who did it, or owned the case; nil where nobody of staff did.
    package var agent: PrincipalID?
    /// How the case began.
    package var channel: Channel

    package init(
        quarter: Int64,
        queue: QueueID,
        team: TeamID,
        agent: PrincipalID?,
        channel: Channel
    ) {
        self.quarter = quarter
        self.queue = queue
        self.team = team
        self.agent = agent
        self.channel = channel
    }

    init(_ record: CaseRecord, agent: PrincipalID?, at: Timestamp) {
        self.init(
            quarter: at.rawValue / Self.quarterMilliseconds,
            queue: record.queue,
            team: record.team,
            agent: agent,
            channel: record.channel
        )
    }

    /// By quarter, then by the bytes of the names.
    package static func < (left: FigureKey, right: FigureKey) -> Bool {
        guard left.quarter == right.quarter else { return left.quarter < right.quarter }
        for (one, other) in zip(left.names, right.names) where !one.hasSameBytes(as: other) {
            return one.precedesByBytes(other)
        }
        return left.channel.rawValue < right.channel.rawValue
    }

    private var names: [String] { [queue.rawValue, team.rawValue, agent?.rawValue ?? ""] }
}

extension CaseStep {
    /// What the step adds to the figures, given the case before it.
    package func figures(after before: CaseRecord?, by actor: Actor) -> [FigureKey: CaseFigures] {
        // Most commands only add words to a case that was answered before, and no promise runs.
        if audit.action == .comment, audit.before == nil, events.count == 1, record.answers != 1,
            before?.hasClocks == false
        {
            return [:]
        }
        var found: [FigureKey: CaseFigures] = [:]
        func count(_ agent: PrincipalID?, _ change: (inout CaseFigures) -> Void) {
            let key = FigureKey(record, agent: agent, at: record.updatedAt)
            change(&found[key, default: CaseFigures()])
        }
        let age = DurationSketch(record.updatedAt - record.createdAt)
        if before == nil { count(nil) { $0.created += 1 } }
        if before?.answers ?? 0 == 0, record.answers > 0 {
            count(actor.id) { $0.firstAnswer.add(age) }
        }
        let isThanks = audit.action == .thanks
        if isThanks { count(actor.id) { $0.thanks += 1 } }
        // Nothing is solved or closed anew by coming out of the bin.
        let status = before?.standing
        let isEnd = record.status == .resolved || record.status == .closed
        // Customers' answers to a solution bring no new one, unless staff answered them.
        let isSameSolution =
            before?.answeredSolution != nil && record.reopenCount == before?.reopenCount
        let isSolution = isEnd && !isThanks && !isSameSolution && status?.isLive == true
        if isSolution, record.status == .resolved || record.isAnswered {
            count(record.owner) {
                $0.resolved += 1
                $0.solution.add(age)
            }
        }
        if isThanks, record.status == .closed {
            // It was never a case.
            let began = FigureKey(record, agent: nil, at: record.createdAt)
            found[began, default: CaseFigures()].created -= 1
        } else if record.status == .closed, status != .closed {
            count(record.owner) {
                $0.closed += 1
                if record.wasSolvedAtOnce { $0.solvedAtOnce += 1 }
            }
        }
        if record.reopenCount > before?.reopenCount ?? 0 {
            count(before?.owner) { $0.reopened += 1 }
        }
        // A machine's answer keeps no promise, and breaks none.
        let isAnswer = actor.role.isPerson && events.contains(where: \.isPublic)
        for (goal, isKept) in [(ServiceGoal.answer, isAnswer), (.solution, isSolution)] {
            // A late promise was counted when the case was marked.
            guard let clock = before?.clock(goal), clock.stage != .late else { continue }
            if isKept {
                count(actor.role.isStaff ? actor.id : record.owner) {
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
                var key = FigureKey(record, agent: record.owner, at: self.record.updatedAt)
                for quarter in [key.quarter, FigureKey.now] {
                    key.quarter = quarter
                    found[key, default: CaseFigures()].backlog.add(
                        Backlog(record.status, count: change)
                    )
                }
            }
        }
        return found
    }
}

extension CaseEvent {
    fileprivate var isPublic: Bool {
        if case .commentAdded(_, byThirdParty: false) = self { true } else { false }
    }
}

extension CaseRecord {
    fileprivate var hasClocks: Bool { answerClock != nil || solutionClock != nil }

    fileprivate func isInSameBacklog(as other: CaseRecord?) -> Bool {
        status == other?.status && owner == other?.owner && queue == other?.queue
            && team == other?.team
    }

    /// A call that ended its case is an answer; one that did not is how the question came.
    fileprivate var wasSolvedAtOnce: Bool {
        reopenCount == 0 && !wasHandedOn && !hasAskedTwice
            && (answers == 1 || answers == 0 && hasSpoken)
    }
}
