import Primitives

// A case keeps the few facts by which it is counted, so that each can be replaced or withdrawn later.
// `Protocol/Specs/statistics.md` states these rules in words.

extension [Milestone] {
    package subscript(kind: Milestone.Kind) -> Milestone? { first { $0.kind == kind } }
}

extension CaseRecord {
    /// The most missed calls that count for one case, so that a caller can't make its record grow.
    private static let missedCallsMax = 32

    var hasClocks: Bool { answerClock != nil || solutionClock != nil }

    /// Updates `milestones` after a command's events have been applied to `before`.
    mutating func recordMilestones(
        _ events: [CaseEvent],
        since before: CaseRecord,
        _ action: ActionName,
        by actor: Actor,
        service: [QueueID: QueueService]
    ) {
        // The most common command reaches no milestone: a plain reply on an answered case.
        if action == .reply, events.count == 1, before.answers > 1, channel != .chat,
            !before.hasClocks
        {
            return
        }
        if before.version == 0, !isSample { reach(.created, by: nil) }
        if imported != nil, milestones.isEmpty, !isErased {
            // Only work that is done here counts, and the source has had the first contact.
            if isOnlyImported { trackBacklog(since: before) } else { mark(as: .furtherContact) }
        }
        guard !milestones.isEmpty else { return }
        // An answered phone call is an answer of the agent who spoke, not of the phone system.
        let responder = actor.role.isStaff ? actor.id : events.lazy.compactMap(\.callAgent).first
        let hours = service[queue]?.hours
        if before.answers == 0, answers > 0 {
            reach(.firstResponse, by: responder, closedTime: closedTime(hours))
        }
        if milestones[.furtherContact] == nil,
            isFurtherContact(events, since: before, action, by: actor)
        {
            mark(as: .furtherContact)
        }
        if reopenCount > before.reopenCount { reach(.reopened, by: before.assignee) }
        let isSilent = action == .resolve && !events.contains(where: \.isPublicText)
        // "No reply needed": the case has had neither a reply nor a call, or its resolution stands.
        let isSetAside = isSilent && !isAnswered && calls == nil
        if isSetAside || isSilent && milestones[.resolved] != nil, milestones[.thanked] == nil {
            reach(.thanked, by: actor.id)
        }
        if let rating = satisfactionRating?.rating, rating != before.satisfactionRating?.rating {
            reach(.rated, by: assignee, rating)
        }
        if action == .review, let mark = review?.rating {
            reach(.reviewed, by: assignee, UInt8(clamping: mark))
        }
        if calls != nil { recordMissedCalls(events, since: before) }
        recordStatus(since: before, action, isSetAside: isSetAside)
        let isResolution = recordResolution(since: before, action, hours)
        let target: Milestone.Kind =
            before.answers == 0 ? .firstResponseTarget : .nextResponseTarget
        record(target, of: .answer, isDone: answers > before.answers, by: responder, since: before)
        record(.resolutionTarget, of: .solution, isDone: isResolution, by: assignee, since: before)
        // A paused clock has no deadline, and one that resumes in closed hours is due at the next
        // opening. Yet its time may be used up, as after a transfer to a queue with a shorter target.
        if isResolution, milestones[.resolutionTarget]?.value == 1,
            let limit = service[before.queue]?.time(for: .resolution, before.priority),
            workTime.milliseconds > limit.milliseconds
        {
            reach(.resolutionTarget, by: assignee, 0)
        }
    }

    /// The start of the case's durations in reports: its creation, or its import.
    var countedSince: Timestamp { imported?.at ?? createdAt }

    /// Returns how long the queue has been closed since `countedSince`.
    private func closedTime(_ hours: OpeningHours?) -> TimeSpan {
        guard let open = hours?.time(from: countedSince, to: updatedAt) else { return .seconds(0) }
        return TimeSpan(milliseconds: (updatedAt - countedSince).milliseconds - open.milliseconds)
    }

    /// Counts the calls that have become missed. An answer that is reported late withdraws one.
    private mutating func recordMissedCalls(_ events: [CaseEvent], since before: CaseRecord) {
        for case .callChanged(let change) in events {
            let wasMissed = before.calls?[change.call.id]?.isMissed == true
            guard change.call.isMissed != wasMissed else { continue }
            let count = milestones.count { $0.kind == .missedCall }
            if wasMissed {
                milestones.removeAll { $0.kind == .missedCall && Int($0.value) == count - 1 }
            } else if count < Self.missedCallsMax {
                milestones.append(milestone(.missedCall, by: nil, UInt8(count)))
            }
        }
    }

    /// True if the command shows that one question and one answer did not settle the case.
    private func isFurtherContact(
        _ events: [CaseEvent],
        since before: CaseRecord,
        _ action: ActionName,
        by actor: Actor
    ) -> Bool {
        // All lines of a chat are one question and one answer.
        let isChat = channel == .chat
        switch action {
        case .requestInfo where actor.role.isPerson: return true
        case .close: return actor.role == .requester || before.status == .pending
        case .noReply: return before.status == .pending && answers > 0
        case .reply where actor.role == .requester:
            return isChat ? events.contains { $0.interaction?.channel == .email } : answers == 0
        case .reportCall:
            let isSecondCall = calls?.count ?? 0 > max(1, before.calls?.count ?? 0)
            return before.answers == 0 ? isSecondCall : answers > before.answers
        default: return before.answers > 0 && answers > before.answers && !isChat
        }
    }

    private mutating func trackBacklog(since before: CaseRecord) {
        guard !isInSameBacklog(as: before) else { return }
        backlogSince = status.isLive && before.version > 0 ? updatedAt : nil
    }

    private mutating func recordStatus(
        since before: CaseRecord,
        _ action: ActionName,
        isSetAside: Bool
    ) {
        trackBacklog(since: before)
        if status.isLive {
            withdraw(.leftBacklog)
            withdraw(.setAside)
            return
        }
        if before.version > 0, before.status.isLive {
            reach(.leftBacklog, by: assignee, before.status.rawValue)
        }
        if action == .merge || isSetAside {
            mark(as: .setAside, action == .merge ? 1 : 0)
        } else if status == .closed, before.statusOutsideTrash != .closed {
            reach(.closed, by: assignee)
        }
    }

    /// Withdraws a resolution that no longer stands. Returns true if the command is a new one.
    private mutating func recordResolution(
        since before: CaseRecord,
        _ action: ActionName,
        _ hours: OpeningHours?
    ) -> Bool {
        // A customer's reply may be only a thank-you, so the resolution stands until staff answer.
        let isUndone = status.isLive && (!isSolutionAnswered || answers > before.answers)
        if isUndone || reopenCount > before.reopenCount {
            withdraw(.resolved)
            if milestones[.resolutionTarget]?.value == 1 { withdraw(.resolutionTarget) }
        }
        guard before.status.isLive, status == .resolved || status == .closed,
            milestones[.resolved] == nil, milestones[.setAside] == nil
        else { return false }
        if action == .acceptSolution, answers == 0 {
            reach(.resolvedByAIAgent, by: assigneeRole == .aiAgent ? assignee : .assistant)
            return false
        }
        guard status == .resolved || answers > 0 || hasSpoken else { return false }
        let isAtOnce =
            (answers > 0 || hasSpoken) && reopenCount == 0 && !wasHandedOn
            && milestones[.furtherContact] == nil
        reach(.resolved, by: assignee, isAtOnce ? 1 : 0, closedTime: closedTime(hours))
        return true
    }

    /// Records that an SLA target is met or missed. A miss replaces a success, and stays.
    private mutating func record(
        _ target: Milestone.Kind,
        of goal: ServiceGoal,
        isDone: Bool,
        by agent: UserID?,
        since before: CaseRecord
    ) {
        guard let running = before.clock(goal), running.stage != .late,
            milestones[target]?.value != 0
        else { return }
        if isDone, updatedAt <= running.dueAt {
            if milestones[target] == nil { reach(target, by: agent, 1) }
        } else if isDone || clock(goal)?.stage == .late {
            // The timer may fire long after the deadline, as after an outage.
            var miss = milestone(target, by: isDone ? agent : assignee, 0)
            miss.at = max(createdAt, min(running.dueAt, updatedAt))
            withdraw(target)
            milestones.append(miss)
        }
    }

    /// Returns a milestone at the case's latest change, in its present queue.
    func milestone(_ kind: Milestone.Kind, by agent: UserID?, _ value: UInt8 = 0) -> Milestone {
        Milestone(kind: kind, at: updatedAt, queue: queue, team: team, agent: agent, value: value)
    }

    private mutating func reach(
        _ kind: Milestone.Kind,
        by agent: UserID?,
        _ value: UInt8 = 0,
        closedTime: TimeSpan = .seconds(0)
    ) {
        var reached = milestone(kind, by: agent, value)
        reached.closedTime = closedTime
        withdraw(kind)
        milestones.append(reached)
    }

    /// Adds a milestone that is counted in no row, and so needs no names.
    private mutating func mark(as kind: Milestone.Kind, _ value: UInt8 = 0) {
        withdraw(kind)
        milestones.append(
            Milestone(kind: kind, at: updatedAt, queue: QueueID(""), team: TeamID(""), value: value)
        )
    }

    private mutating func withdraw(_ kind: Milestone.Kind) {
        if let index = milestones.firstIndex(where: { $0.kind == kind }) {
            milestones.remove(at: index)
        }
    }
}

extension PhoneCallRecord {
    fileprivate var isMissed: Bool { !isOutbound && state == .missed }
}

extension CaseEvent {
    var callAgent: UserID? {
        if case .callChanged(let change) = self { change.call.agent } else { nil }
    }
}
