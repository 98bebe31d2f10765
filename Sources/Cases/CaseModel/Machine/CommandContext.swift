import Primitives

/// The context for evaluating one command on one case. It checks guards and produces events.
struct CommandContext {
    let record: CaseRecord
    let command: CaseCommand
    let at: Timestamp
    let facts: ShardContext
    /// The ID for a case that the command creates.
    var newID: CaseID?

    var actor: Actor { command.actor }

    /// Whether neither the reply nor the queue asks to keep the case open.
    var asksForPending: Bool {
        command.setsPending && facts.service[record.queue]?.keepsOpen != true
    }

    func holds(_ condition: Transition.Condition?) -> Bool {
        switch condition {
        case nil: true
        case .replySetsPending: asksForPending && (!repliesInChat || command.chat?.hasLeft == true)
        case .replyAwaitsPending: record.chat?.setsPending == true
        case .answerIsMissing:
            if case .deliveryFailed(let report) = command.action {
                record.misses(report)
            } else {
                false
            }
        case .agentAnswered: hasAgentAnswered
        case .callerWaits: isCallerWaiting
        case .callChangesQueue: callChangesQueue
        case .answeredItsCall: hasAnsweredItsCall
        case .sourceAwaitsReply: sourceAwaitsReply
        case .aiAgentOwns: record.assigneeRole == .aiAgent
        case .aiAgentSaidNothing:
            record.assigneeRole == .aiAgent && record.assistant?.hasSpoken == false
        case .aiAgentOwnsUnmerged: record.assigneeRole == .aiAgent && record.mergeSources.isEmpty
        case .aiAgentAnswered: record.hasAIAnswer && record.mergeSources.isEmpty
        }
    }

    func check(_ rule: Transition.Guard) throws(CaseRefusal) {
        switch rule {
        case .carries(let field):
            guard command.action.carries(field) else { throw .missing(field: field.rawValue) }
        case .carriesMessage:
            guard !command.action.isFromCustomer || actor.role == .requester else {
                throw .invalid(field: "from_customer", reason: "is for integrations")
            }
            guard case .reply(let message) = command.action, message.interaction == nil else {
                return
            }
            guard !message.text.isBlank else { throw .missing(field: TextField.text.rawValue) }
        case .noNotes:
            guard !command.action.carries(.notes) else {
                throw .invalid(field: TextField.notes.rawValue, reason: "close notes are for staff")
            }
        case .agentForOffer, .agentForTransfer, .anyAgent:
            try checkAgent(rule)
        case .hasCapacity:
            guard case .full(let maximum) = command.assignment?.capacity else { return }
            throw .overLimit(agent: command.candidate, maximum: maximum)
        case .assigneeIsAbsent:
            try checkAssignee()
        case .ownIfAccepted:
            guard record.isAccepted, record.assignee != actor.id else { return }
            guard actor.role == .supervisor else { throw .notAssignee(action: command.action.name) }
        case .notForSupervisors:
            guard !record.isForSupervisors || actor.role == .supervisor else {
                throw .needsSupervisor
            }
        case .due, .dueAtSweep, .closedBeforeBoundary:
            try checkTime(rule)
        case .ownDetailsOnly:
            guard case .update(let update) = command.action else { return }
            guard update.priority == nil else {
                throw .invalid(field: FieldName.priority, reason: "only staff set it")
            }
            guard update.fields.isEmpty else {
                throw .invalid(field: "fields", reason: "only staff set them")
            }
            guard update.externalID == nil else {
                throw .invalid(field: FieldName.externalID, reason: "only staff set it")
            }
            let isAsBefore = update.requesterEmail?.hasSameBytes(as: record.requester.email)
            guard isAsBefore != true else { return }
            try ContentCheck.own(update.requesterEmail, of: actor)
        case .addressAndNameOnly:
            try checkVisitorsUpdate()
        case .sameGuest:
            try checkSignIn()
        case .contactStays:
            guard case .update(let update) = command.action, actor.role == .aiAgent else { return }
            for (field, value) in [
                (FieldName.requesterName, update.requesterName),
                (FieldName.requesterEmail, update.requesterEmail),
                (FieldName.requesterPhone, update.requesterPhone),
            ] where value != nil {
                throw .invalid(field: field, reason: "an AI agent can't change it")
            }
        case .externalIDOnly:
            try checkOnlyExternalIDChanges()
        case .linkFromFollowUp, .linkByStaff:
            try checkLink(byFollowUp: rule == .linkFromFollowUp)
        case .once:
            guard record.satisfactionRating != nil, !record.isRatingOutdated else { return }
            throw .alreadyDone(action: command.action.name)
        case .unread:
            guard record.isUnread else { throw .alreadyDone(action: command.action.name) }
        case .notAlertedYet:
            guard case .supervisorAlert(let reason) = command.action else { return }
            guard !record.alerts.contains(where: { $0.reason == reason }) else {
                throw .alreadyDone(action: .supervisorAlert)
            }
        case .hasOpenAlert:
            guard record.alertedSince != nil else { throw .alreadyDone(action: .dismissAlert) }
        case .notErased:
            guard !record.isErased else { throw .alreadyDone(action: .erase) }
        case .undoesSpam:
            guard undoesSpam else { throw .notFound }
        case .suspended:
            guard !record.isSuspended else { return }
            throw .wrongStatus(action: command.action.name, status: record.status)
        case .trashTimeOver:
            try demand(record.eraseAt, by: at)
        case .targetIsLinked:
            try checkMergeOrder()
        case .merged:
            guard record.mergedInto == nil else { return }
            throw .wrongStatus(action: command.action.name, status: record.status)
        case .replyWaits, .hasScheduledReply:
            try checkSchedule(mustWait: rule == .replyWaits)
        case .notRunYet:
            try checkNotRunYet()
        case .notOwn:
            guard record.assignee == actor.id else { return }
            throw .invalid(field: "case_id", reason: "is your own case: a colleague must review it")
        case .notMerged:
            guard let merge = record.merge, merge.at == record.closedAt else { return }
            throw .wrongStatus(action: command.action.name, status: record.status)
        }
    }

    private func checkAgent(_ rule: Transition.Guard) throws(CaseRefusal) {
        guard let agent = command.action.agent else { return }
        func unsuitable(_ reason: String) -> CaseRefusal {
            .unsuitableAgent(id: agent.id, reason: reason)
        }
        guard agent.role == .agent || agent.role == .supervisor else {
            // Cases are never assigned to AI agents, which take new cases themselves.
            throw unsuitable("neither an agent nor a supervisor")
        }
        guard rule != .anyAgent else { return }
        if rule == .agentForOffer {
            guard agent.isAvailable else { throw unsuitable("not available") }
            if let target = record.escalation?.target {
                return try checkOffer(to: agent, of: target)
            }
        }
        guard agent.role == .supervisor || agent.teams.contains(record.team) else {
            throw unsuitable("not in the case's team")
        }
    }

    /// An escalated case may be offered only to a supervisor or a member of the escalation's
    /// target.
    private func checkOffer(
        to agent: AgentInfo,
        of target: EscalationTarget
    ) throws(CaseRefusal) {
        if agent.role == .supervisor { return }
        switch target {
        case .supervisor: throw .needsSupervisor
        case .team(let team):
            guard agent.teams.contains(team) else {
                throw .unsuitableAgent(id: agent.id, reason: "not in the team it was escalated to")
            }
        case .queue:
            guard agent.teams.contains(record.team) else {
                throw .unsuitableAgent(id: agent.id, reason: "not in the case's team")
            }
        }
    }

    /// Allows a colleague to take over an accepted case only if its assignee is absent.
    private func checkAssignee() throws(CaseRefusal) {
        guard record.isAccepted else { return }
        guard let assignee = command.assignment?.assignee, assignee.id == record.assignee,
            assignee.id != actor.id
        else { throw .wrongStatus(action: command.action.name, status: record.status) }
        guard !assignee.isThere else { throw .assigneeActive(assignee.id) }
    }

    private func checkTime(_ rule: Transition.Guard) throws(CaseRefusal) {
        switch (rule, command.action) {
        case (.dueAtSweep, .closeByTimer(let asOf)):
            try demand(record.nextTimerAt, by: asOf)
            // The timer command says that the time is `asOf`. Refuse it if the shard's own clock
            // has not reached that time.
            try demand(asOf, by: at)
        case (.closedBeforeBoundary, .archive(let boundary)):
            guard let closedAt = record.closedAt, closedAt < boundary else {
                throw .notDue(dueAt: record.closedAt ?? .distantFuture)
            }
            try demand(boundary, by: at)
        case (_, .emailReplies): try demand(record.chat?.emailAt, by: at)
        case (_, .sendNow), (_, .holdReply): try demand(record.replyDueAt, by: at)
        case (_, .remind): try demand(record.noReply?.remindAt, by: at)
        case (_, .noReply):
            let times = [record.noReply == nil ? nil : record.nextTimerAt, record.assistant?.dueAt]
            try demand(times.compactMap(\.self).min(), by: at)
        case (_, .resume): try demand(record.noReply == nil ? record.nextTimerAt : nil, by: at)
        case (_, .sla(let goal)):
            try demand(record.clock(goal)?.nextAt, by: at)
        default:
            try demand(record.nextTimerAt, by: at)
        }
    }

    private func demand(_ due: Timestamp?, by now: Timestamp) throws(CaseRefusal) {
        guard let due else { throw .notDue(dueAt: .distantFuture) }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.closesEarly.isOn, due <= now + .seconds(1) { return }
        #endif
        guard due <= now else { throw .notDue(dueAt: due) }
    }

    private func checkLink(byFollowUp: Bool) throws(CaseRefusal) {
        guard case .link(let link) = command.action else { return }
        guard link.other != record.id else {
            throw .invalid(field: "link", reason: "a case can't point at itself")
        }
        let isFollowUp = link.kind == .followedUpBy
        guard byFollowUp ? link.kind != .followUpOf : !isFollowUp else {
            throw .invalid(
                field: "link",
                reason: byFollowUp
                    ? "after the end only a later case links"
                    : "a follow-up leaves this link itself"
            )
        }
        guard !record.links.contains(where: { $0.kind == link.kind && $0.other == link.other })
        else { throw .alreadyDone(action: .link) }
        // Links to follow-up cases have their own limit, so that links added by staff cannot
        // prevent a follow-up from being linked.
        let count = record.links.count { ($0.kind == .followedUpBy) == isFollowUp }
        guard count < CaseLimits.linksMax else {
            throw .tooLong(field: "links", limit: UInt32(CaseLimits.linksMax))
        }
    }
}

extension CaseCommand {
    /// The new assignee if the command changes the assignment: the agent that it names, or
    /// otherwise the actor.
    package var candidate: UserID {
        if case .runTriggers(let order) = action, let agent = order.assignee { return agent.id }
        return action.agent?.id ?? changes?.assignee?.id ?? actor.id
    }

    /// Whether the coordinator must first reserve capacity, so that the new assignee stays within
    /// their case limit. False when a case returns to its former assignee or a supervisor reassigns
    /// it, because those actions may exceed the limit.
    package var needsCapacity: Bool {
        switch action {
        case .assign, .assignToMe, .transferToAgent: true
        default: actor.role == .agent && changes?.assignee != nil
        }
    }
}

extension CaseAction {
    /// The agent that the action assigns the case to, if any.
    var agent: AgentInfo? {
        switch self {
        case .assign(let agent, _), .transferToAgent(let agent, _), .reassign(let agent, _): agent
        case .reportCall(let report):
            report.event == .answer || report.isOutbound ? report.agent : nil
        case .create(let new):
            new.call.flatMap { CaseAction.reportCall($0).agent } ?? new.formerAssignee
        default: nil
        }
    }
}
