import Primitives

// Converts a transition to events, in a fixed order: messages, assignee change, queue change, status
// change, and the new status's data. That data comes last because `CaseRecord.applying` clears the
// old status's data at the status change.

extension CommandContext {
    func events(of row: Transition) throws(CaseRefusal) -> [CaseEvent] {
        var said = try words(row.effects)
        if record.isSolutionAnswered, said.contains(where: \.isWordOfStaff), actor.role.isStaff {
            // The customer wrote back after the solution, and staff are now answering them. Only at
            // this point does the case count as reopened.
            said.append(.reopened)
        }
        guard row.to != .same else {
            return claims(row.effects) || command.action.name == .reassign
                ? said + assigneeChange(row.effects, entering: record.status) : said
        }
        let status = destination(row.to)
        var events = said
        if command.action.name == .decline, let assignee = record.assignee {
            events.append(.declined(by: assignee))
        }
        events += assigneeChange(row.effects, entering: status)
        if let queue = try newQueue(entering: status) {
            events.append(.queueChanged(from: record.queue, to: queue))
        }
        events.append(
            .statusChanged(
                from: record.status,
                to: status,
                action: command.action.name,
                reason: reasonOfMove
            )
        )
        events += details(of: status, row.effects)
        return events
    }

    /// Resolves a transition's destination to a status for this case.
    private func destination(_ destination: Transition.Destination) -> CaseStatus {
        switch destination {
        case .same: record.status
        case .status(let status): status
        case .origin: record.assignedFrom ?? .new
        case .work: facts.assigneeIsRemoved || record.assignee == nil ? .new : .open
        case .asBefore: asBefore
        case .asBeforeMove: asBeforeMove
        }
    }

    private var asBeforeMove: CaseStatus {
        let status = record.moved?.status ?? .new
        return facts.assigneeIsRemoved && status.hasAssignee ? .new : status
    }

    /// The status that a deleted case gets when it is restored: normally its status before the
    /// deletion. However, a pending or resolved case becomes open if its last email bounced in the
    /// meantime.
    private var asBefore: CaseStatus {
        var status = record.statusOutsideTrash
        if let deletion = record.deletion, let waitsSince = record.waitsSince,
            waitsSince >= deletion.at, status == .pending || status == .resolved
        {
            status = .open
        }
        return facts.assigneeIsRemoved && status.hasAssignee && status.isLive ? .new : status
    }

    /// The reason recorded with the status change. Empty for actions that record their reason in a
    /// separate event.
    private var reasonOfMove: String {
        switch command.action {
        case .park, .waitOnThirdParty, .escalate, .erase, .rejectSolution: ""
        case .noReply: record.assigneeRole == .aiAgent ? "" : "No answer came."
        default: command.action.reason
        }
    }

    /// Returns the events for the action's content, such as replies, notes and field changes.
    private func words(_ effects: Transition.Effects) throws(CaseRefusal) -> [CaseEvent] {
        let inside = effects.contains(.internalNote)
        func note(_ text: String) -> CaseEvent { .noteAdded(text: text, interaction: nil) }
        func comment(_ text: String) -> CaseEvent {
            .commentAdded(CaseMessage(text: text), byThirdParty: false)
        }
        switch command.action {
        case .reply(let message), .automaticReply(let message):
            let thirdParty = effects.contains(.thirdParty)
            return inside
                ? [.noteAdded(text: message.text, interaction: message.interaction)]
                : [.commentAdded(message, byThirdParty: thirdParty)] + titleFromLine
        case .resolve(let text, let message):
            return (text.isBlank ? [] : [note(text)]) + (message.isBlank ? [] : [comment(message)])
        case .requestInfo(let text):
            return [comment(text)]
        // The queue's reminder may be empty. A default text is then filled in when the email is
        // sent.
        case .remind:
            return [comment(facts.service[record.queue]?.noReply.reminder ?? "")]
        // The customer's text is a reply, like their other messages.
        case .rejectSolution(let words), .acceptSolution(let words):
            return words.isBlank ? [] : [comment(words)]
        case .note(let text):
            return [try noteWithMentions(text)]
        case .release(let text):
            return [note(text)]
        case .draft(let text):
            return [.drafted(text: text)]
        case .close(let notes):
            return notes.isBlank ? [] : [note(notes)]
        case .escalate(_, _, let summary):
            return (summary.isBlank ? [] : [note(summary)]) + urgency
        case .update(let update):
            let events = try changes(update)
            guard !events.isEmpty else { throw .unchanged }
            return events
        // A resolved case has no change of status that could keep the reason.
        case .reassign(_, let reason):
            return record.status == .resolved && !reason.isBlank ? [note(reason)] : []
        case .addTag(let tag):
            return [.tagChanged(tag: tag, added: true)]
        case .removeTag(let tag):
            return [.tagChanged(tag: tag, added: false)]
        case .link(let link):
            return [.linked(link)]
        case .attachInteraction(let interaction, let text):
            return [.interactionAttached(interaction, text: text)]
        case .reportCall:
            return try callEvents()
        case .rate(let survey):
            return [.rated(survey)]
        case .delivered(let report), .deliveryFailed(let report):
            return [.deliveryEnded(report)]
        case .erase(let reason):
            return [.erased(reason: reason)]
        case .redact(let entry, let attachment, _):
            return [.redacted(facts.redaction ?? .init(entry: entry, attachment: attachment))]
        case .markRead:
            return [.fieldChanged(name: FieldName.unread, from: "yes", to: "")]
        case .sla(let goal):
            return [.sla(goal, isLate: record.clock(goal)?.nextStage == .late)]
        case .supervisorAlert(let reason):
            return [.supervisorAlerted(reason)]
        case .dismissAlert:
            return [.alertDismissed]
        case .forward(let address, let text, let entry):
            guard let facts = command.mail else {
                throw .invalid(field: "to", reason: "can't be reached: the cluster sends no email")
            }
            var mail = facts.interaction(
                to: address,
                of: record.id,
                entry: record.entryCount + 1,
                at: at
            )
            mail.info = [NamedValue(Interaction.forwards, "\(entry)")]
            return [.noteAdded(text: text, interaction: mail)]
        case .emailReplies:
            return [repliesUnseen]
        case .markSender(let sender):
            return [.senderMarked(sender)]
        case .review(let review):
            return [.reviewed(review)]
        case .split(let entry, _):
            guard let newID else { throw .missing(field: "id") }
            return [.linked(CaseLinkRecord(kind: .relatedTo, other: newID, entry: entry))]
        case .merge, .undoMerge, .receiveMerge, .unlinkMerge:
            return try mergeEvents(effects)
        case .sendLater(let text, let sendAt, let resolves):
            return [.replyScheduled(try scheduled(text, for: sendAt, resolves: resolves))]
        case .sendNow:
            return [.scheduleEnded(isSent: true)]
        case .cancelSend(_, let discard):
            return [discard ? .scheduleEnded(isSent: false) : .replyHeld(.cancelled)]
        case .holdReply(let reason):
            return [.replyHeld(reason)]
        case .signIn(let subject, let name, let address):
            return signInEvents(as: subject, name: name, address: address)
        case .runTriggers(let order):
            return [triggered(order.run)]
        case .endChat:
            return [.fieldChanged(name: FieldName.chatEnded, from: "", to: "yes")]
        case .followQueue(let team):
            guard team != record.team else { throw .alreadyDone(action: .followQueue) }
            return [.queueChanged(from: record.queue, to: QueueRef(id: record.queue, team: team))]
        case .create, .assign, .accept, .decline, .assignToMe, .undoTransfer, .park,
            .waitOnThirdParty, .resume, .reopen,
            .transferToQueue, .transferToAgent, .delete, .closeByTimer, .archive,
            .markSpam, .restore, .withdraw, .noReply:
            return []
        }
    }

    /// Makes a case urgent if an AI agent escalates it as urgent.
    private var urgency: [CaseEvent] {
        guard actor.role == .aiAgent, command.handOver == .urgent, record.priority != .urgent
        else { return [] }
        let (old, new) = (record.priority.label, Priority.urgent.label)
        return [.fieldChanged(name: FieldName.priority, from: old, to: new)]
    }

    /// Gives a chat that began with a mere greeting its title.
    private var titleFromLine: [CaseEvent] {
        guard actor.isVisitor, record.visitor?.awaitsTitle == true, !command.titleFromLine.isBlank
        else { return [] }
        return [.fieldChanged(name: FieldName.title, from: record.title, to: command.titleFromLine)]
    }

    /// Returns an event for each value that the update changes. There may be none.
    func changes(_ update: FieldUpdate) throws(CaseRefusal) -> [CaseEvent] {
        var events: [CaseEvent] = []
        func compare(_ name: String, _ old: String, _ new: String?) {
            guard let new, !new.hasSameBytes(as: old) else { return }
            events.append(.fieldChanged(name: name, from: old, to: new))
        }
        let requester = actor.role.keepsProfiles ? correctedRequester(update) : nil
        let isExchange = requester.map { !$0.hasSameBytes(as: record.requester.identity.rawValue) }
        // A real customer would get no email, and would lose the case when the samples are removed.
        if record.isSample, isExchange == true {
            throw .invalid(
                field: FieldName.requesterEmail,
                reason: "can't be changed on a sample"
            )
        }
        // An internal title must not reach the customer as the old value. Setting the title, even
        // to the same text, says that the customer may read it.
        let hidesTitle = record.isTitleInternal || isExchange == true
        if !hidesTitle { compare(FieldName.title, record.title, update.title) }
        compare(FieldName.requester, record.requester.identity.rawValue, requester)
        if hidesTitle { compare(FieldName.title, "", update.title) }
        compare(FieldName.requesterName, record.requester.name, update.requesterName)
        compare(FieldName.requesterEmail, record.requester.email, update.requesterEmail)
        compare(FieldName.requesterPhone, record.requester.phone, update.requesterPhone)
        compare(FieldName.priority, record.priority.label, update.priority?.label)
        compare(FieldName.externalID, record.externalID, update.externalID)
        for field in update.fields {
            let old = record.fields.first { $0.name.hasSameBytes(as: field.name) }?.value ?? ""
            if !field.value.hasSameBytes(as: old),
                let fault = update.disallowed.first(where: { $0.name.hasSameBytes(as: field.name) })
            {
                throw .invalid(field: "fields.\(field.name)", reason: fault.value)
            }
            compare(FieldName.custom(field.name), old, field.value)
        }
        return events
    }

    /// Refuses an update that would change more of an ended case than its external ID. A sync may
    /// repeat the other values as they are.
    func checkOnlyExternalIDChanges() throws(CaseRefusal) {
        guard case .update(let update) = command.action else { return }
        for event in try changes(update) {
            guard case .fieldChanged(FieldName.externalID, _, _) = event else {
                throw .wrongStatus(action: .update, status: record.status)
            }
        }
    }

    /// Returns the requester's new user ID after staff edit the contact details, or nil to
    /// keep the current ID.
    ///
    /// If staff replace the email address, the new address becomes the ID. If the requester had no
    /// address before, this happens only if the name changes too, and never to a visitor: their
    /// chat goes on. A new phone number becomes the ID only if the current ID starts with `tel:` or
    /// `unverified:`.
    private func correctedRequester(_ update: FieldUpdate) -> String? {
        let old = record.requester
        let isRenamed = !(update.requesterName ?? old.name).hasSameBytes(as: old.name)
        if let address = update.requesterEmail, !address.hasSameBytes(as: old.email),
            !old.email.isEmpty || isRenamed && !record.isUnverified,
            let uri = ContactURI.mail(address)
        {
            return uri
        }
        let current = record.requester.identity.rawValue
        // Removing the address ends that customer's access. Otherwise the next address would be
        // taken for the same person's.
        if update.requesterEmail == "", current.hasPrefix("mailto:") {
            return update.requesterPhone.flatMap { ContactURI.phone($0) }
                ?? UserID.unverified(update.requesterName ?? old.name).rawValue
        }
        guard current.hasPrefix("tel:") || current.hasPrefix("unverified:") else { return nil }
        return update.requesterPhone.flatMap { ContactURI.phone($0) }
    }

    private func claims(_ effects: Transition.Effects) -> Bool {
        effects.contains(.claims) && !record.isAccepted
    }

    private func assigneeChange(
        _ effects: Transition.Effects,
        entering status: CaseStatus
    ) -> [CaseEvent] {
        let after: (id: UserID, role: Role)?
        if let agent = namedAssignee, status.hasAssignee {
            after = (agent.id, agent.role)
        } else if command.action == .undoTransfer {
            guard status.hasAssignee, let move = record.moved, let assignee = move.assignee,
                let role = move.assigneeRole
            else { return [] }
            after = (assignee, role)
        } else if effects.contains(.takes) || claims(effects) {
            after = (actor.id, actor.role)
        } else if status.hasAssignee || !status.isLive {
            return []  // An ended case keeps its last assignee, for the statistics.
        } else {
            after = nil
        }
        guard after?.id != record.assignee else { return [] }
        return [.assigneeChanged(from: record.assignee, to: after?.id, role: after?.role)]
    }

    /// The queue that the case moves to, if it moves.
    private func newQueue(entering status: CaseStatus) throws(CaseRefusal) -> QueueRef? {
        let current = QueueRef(id: record.queue, team: record.team)
        switch command.action {
        case .transferToQueue(let queue, _):
            return queue == current ? nil : queue
        case .undoTransfer:
            guard let queue = try formerQueue(), queue != current else { return nil }
            return queue
        case .undoMerge(let defaultQueue):
            let queue = queueAfterUndo(default: defaultQueue)
            return queue == current ? nil : queue
        case .escalate(_, .queue(let id), _):
            guard id != record.queue else { return nil }
            guard let queue = command.escalationQueue, queue.id == id else {
                throw .missing(field: "escalationQueue")
            }
            return queue
        default:
            let startsWork = status == .open || command.action.name.skipsOpen(from: record.status)
            return startsWork ? queueOfNewAssignee : nil
        }
    }

    /// Returns the queue that the case was moved from, with its current team. Throws if that queue
    /// has since been removed.
    private func formerQueue() throws(CaseRefusal) -> QueueRef? {
        guard let queue = record.moved?.queue else { return nil }
        if let known = facts.service[queue.id] {
            return QueueRef(id: queue.id, team: known.team ?? queue.team)
        }
        guard facts.service[record.queue]?.team == nil else {
            throw .invalid(field: "queue", reason: "was removed")
        }
        return queue
    }

    /// The case's new queue and team when an agent from another team takes it. If the case was
    /// escalated to the agent's team, only its team changes. If it was addressed to several teams,
    /// it moves to the queue of the agent's team.
    private var queueOfNewAssignee: QueueRef? {
        if case .team(let team) = record.escalation?.target {
            // Check whether the person taking the case is in the team that it was escalated to. If
            // a timer or the customer sent the command, that person's teams are unknown. An assignee
            // with the agent role is then assumed to be in the team, because no other agents are
            // offered the case.
            let isTheirs =
                actor.role.isStaff ? actor.teams.contains(team) : record.assigneeRole == .agent
            return isTheirs && team != record.team ? QueueRef(id: record.queue, team: team) : nil
        }
        guard actor.role == .agent, !actor.teams.contains(record.team) else { return nil }
        return record.alsoFor.first { actor.teams.contains($0.team) }
    }

    /// Returns the events that record the details of the new status, such as why and until when a
    /// case is parked.
    private func details(
        of status: CaseStatus,
        _ effects: Transition.Effects
    ) -> [CaseEvent] {
        // Restoring a case or undoing a move needs no events here. The record already holds the
        // earlier dates and assignee.
        guard command.action != .restore, command.action != .undoTransfer else { return [] }
        var events: [CaseEvent] = []
        if effects.contains(.reopens) { events.append(.reopened) }
        switch (status, command.action) {
        case (.escalated, .escalate(let reason, let target, _)):
            events.append(.escalated(Escalation(author: actor.id, reason: reason, target: target)))
        case (.escalated, .noReply):
            events.append(handOver(record.timerHandOver, "The AI agent's time is up."))
        case (.escalated, .rejectSolution):
            events.append(handOver(.rejected, "The AI agent's answer did not help."))
        case (.assigned, _) where record.assignedFrom == nil || record.chat != nil:
            // Record in `from` the status to return to if the new agent declines. A case taken from
            // another assignee returns to `new`.
            let from = record.status.hasAssignee ? CaseStatus.new : record.status
            events.append(.assignedFrom(record.assignedFrom ?? from, until: offerDeadline))
        case (.parked, .park(let reason, let until)):
            events.append(.parked(reason: reason, until: until))
        case (.pending, .waitOnThirdParty(let party, let reason)):
            events.append(.waiting(.external(party: party, reason: reason)))
        case (.pending, _):
            events.append(.waiting(.requester))
        case (.resolved, _):
            events.append(.resolved(at: at, dueAt: at + command.reopenWindow))
        default:
            break
        }
        return events
    }

    /// Escalates an AI agent's case to its own queue. Customers escalate nothing, so their
    /// rejection does it in the AI agent's name.
    private func handOver(_ cause: HandOverReason, _ reason: String) -> CaseEvent {
        let by = actor.role == .requester ? record.assignee ?? actor.id : actor.id
        return .escalated(
            Escalation(author: by, reason: reason, target: .queue(record.queue), cause: cause)
        )
    }
}

extension CaseEvent {
    /// True if the event is communication with the customer: a reply, a call or a chat.
    /// Assumes that the actor is staff.
    fileprivate var isWordOfStaff: Bool {
        switch self {
        case .commentAdded(_, byThirdParty: false): true
        case .interactionAttached(let contact, _): contact.isConversation
        default: false
        }
    }
}
