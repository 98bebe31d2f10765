import Primitives

// A node finds the triggers that match, and the shard performs their actions as one version of the
// case. An action that the rules refuse is recorded in the run's entry, and the others still happen.

extension CaseLimits {
    /// The most runs of triggers on one case in 24 hours. It ends loops through another system, and
    /// between time triggers.
    package static let triggerRunsPerDayMax: UInt32 = 20
    /// The most time triggers that a case remembers: twice as many as there can be at once.
    static let triggerWaitsMax = 400
}

extension Actor {
    /// The author of the triggers' runs.
    package static let triggers = Actor(id: UserID("system"), role: .system)
}

extension TriggerRun {
    /// True for a run after a change or on time. A new case's runs need no mark, and can't loop.
    package var isMarked: Bool { answersVersion > 0 || !waits.isEmpty || isStopped }
}

extension TriggerOrder {
    /// Records an action that is not performed. `action` is the field of `Trigger` that asks for it.
    package mutating func refuse(_ action: String, _ reason: TriggerRefusal) {
        let refused = RefusedAction(action: action, reason: reason)
        if !run.refused.contains(refused) { run.refused.append(refused) }
    }

    /// Takes the email out, and records why.
    package mutating func holdEmail(_ reason: TriggerRefusal) {
        email = ""
        refuse("saved_reply", reason)
    }
}

extension CaseRecord {
    /// Returns the runs in the 24 hours that `now` lies in.
    package func triggerRunCount(at now: Timestamp) -> UInt32 {
        triggerMarks.map { now < $0.dayEndsAt ? $0.runCount : 0 } ?? 0
    }

    /// Returns the time until which the case has stopped its triggers, or nil if they may run.
    package func triggersStoppedUntil(at now: Timestamp) -> Timestamp? {
        triggerRunCount(at: now) > CaseLimits.triggerRunsPerDayMax ? triggerMarks?.dayEndsAt : nil
    }

    mutating func mark(_ run: TriggerRun, at: Timestamp) {
        guard run.isMarked else { return }
        var marks = triggerMarks ?? TriggerMarks()
        if marks.dayEndsAt <= at { (marks.dayEndsAt, marks.runCount) = (at + .days(1), 0) }
        marks.runCount += 1
        marks.answeredVersion = max(marks.answeredVersion, run.answersVersion)
        marks.waits = Array((marks.waits + run.waits).suffix(CaseLimits.triggerWaitsMax))
        triggerMarks = marks
    }

    /// Begins a stay if the status is no longer that of `before`. The trash only interrupts one, so
    /// a restored case gets no email a second time.
    mutating func trackStay(since before: CaseRecord, at: Timestamp) {
        guard status != before.status else { return }
        statusSince = at
        if statusOutsideTrash != before.statusOutsideTrash { triggerMarks?.waits = [] }
    }

    /// Returns the time from which a wait that emails counts: as for the reminder, a later message
    /// of staff's starts it again. Nil while such a message has not reached the customer.
    package var emailWaitSince: Timestamp? {
        guard !isReplyUnderway else { return nil }
        guard let last = lastMessage, !last.fromCustomer else { return statusSince }
        return max(statusSince, last.createdAt)
    }
}

extension CommandContext {
    /// See `Transition.Guard.notRunYet`.
    func checkNotRunYet() throws(CaseRefusal) {
        guard case .runTriggers(let order) = command.action, order.run.isMarked else { return }
        let (run, marks) = (order.run, record.triggerMarks ?? TriggerMarks())
        let isAnswered = run.answersVersion > 0 && run.answersVersion <= marks.answeredVersion
        guard !isAnswered, !run.waits.contains(where: { marks.waits.contains($0) }) else {
            throw .alreadyDone(action: .runTriggers)
        }
        if let end = record.triggersStoppedUntil(at: at) { throw .notDue(dueAt: end) }
    }

    /// Returns the run's entry, or the one that stops the case's triggers for the day.
    func triggered(_ run: TriggerRun) -> CaseEvent {
        guard run.isMarked, record.triggerRunCount(at: at) >= CaseLimits.triggerRunsPerDayMax
        else { return .triggered(run) }
        var stop = TriggerRun(addressedTo: record.queue)
        (stop.isStopped, stop.answersVersion) = (true, run.answersVersion)
        return .triggered(stop)
    }
}

extension CaseCommand {
    /// Returns the command with the triggers' further actions on a new case, or on a chat's first
    /// real line. The shard applies it right after `step`, so the dispatcher can't come between.
    package func triggerCommand(after step: CaseStep) -> CaseCommand? {
        var order: TriggerOrder
        if case .create(let new) = action, let wanted = new.triggerOrder {
            order = wanted
            // The creator's choice wins.
            if let owner = step.record.assignee, owner != .assistant { order.assignee = nil }
        } else if let wanted = lineTriggers?.order, step.events.contains(where: \.isTriggerRun) {
            order = wanted
            if step.record.isAccepted { order.assignee = nil }
        } else {
            return nil
        }
        guard step.record.status != .deleted else { return nil }
        return CaseCommand(
            actor: .triggers,
            target: step.record.id,
            action: .runTriggers(order),
            salt: Array(SHA256Digest(hashing: salt).bytes.prefix(CaseLimits.saltBytes)),
            mail: mail
        )
    }
}

extension CaseEvent {
    package var isTriggerRun: Bool { if case .triggered = self { true } else { false } }
}

/// The actions of a run that have been performed so far.
private struct TriggerStep {
    let command: CaseCommand
    let at: Timestamp
    let facts: ShardContext
    var order: TriggerOrder
    /// The case after these actions. Its version is still the one before the command.
    var record: CaseRecord
    var events: [CaseEvent] = []

    mutating func apply(_ new: [CaseEvent], as action: CaseAction) {
        var part = command
        part.action = action
        var next = record.after(new, of: part, at: at, facts)
        (next.version, next.changeVersion) = (record.version, record.changeVersion)
        record = next
        events += new
    }

    /// Performs an action if an integration could, which also routes cases and never works on them.
    mutating func perform(_ action: CaseAction, for field: String, naming people: [Actor] = []) {
        var part = CaseCommand(
            actor: .triggers,
            target: record.id,
            action: action,
            salt: command.salt
        )
        (part.actor.role, part.named) = (.integration, people)
        // A rating often comes after the end, and its triggers must still tag and write notes.
        var judged = record
        if [.addTag, .removeTag, .note].contains(action.name) { judged.status = .open }
        switch CaseMachine.decide(judged, part, at: at, facts: facts) {
        case .success(let new): apply(new, as: action)
        case .failure(.unchanged): break
        case .failure(.wrongStatus): order.refuse(field, .caseEnded)
        case .failure(.needsSupervisor): order.refuse(field, .escalated)
        case .failure(.unsuitableAgent): order.refuse(field, .unsuitableAgent)
        case .failure: order.refuse(field, .tooMany)
        }
    }

    /// The queue and the assignee come before the notes, whose mentions depend on the case's team.
    mutating func performAll() {
        for tag in order.removeTags { perform(.removeTag(tag), for: "remove_tags") }
        for tag in order.addTags { perform(.addTag(tag), for: "add_tags") }
        if let priority = order.priority {
            perform(.update(FieldUpdate(priority: priority)), for: "priority")
        }
        for field in order.fields { perform(.update(FieldUpdate(fields: [field])), for: "fields") }
        if let queue = order.queue, queue.id != record.queue {
            perform(.transferToQueue(queue, reason: ""), for: "queue")
            // Only a person takes a transfer back.
            if record.moved?.by == command.actor.id { record.moved = nil }
        }
        if let agent = order.assignee { perform(.reassign(agent, reason: ""), for: "assignee") }
        for note in order.notes { perform(.note(note.text), for: "note", naming: note.named) }
        if order.alerts, !record.alerts.contains(where: { $0.reason == .trigger }) {
            apply([.supervisorAlerted(.trigger)], as: .supervisorAlert(.trigger))
        }
        if !order.email.isEmpty { sendEmail() }
    }

    private mutating func sendEmail() {
        guard let mail = command.mail, let address = record.mailAddress else {
            return order.holdEmail(.noAddress)
        }
        // The reminder's timer may have fired since the node read the case.
        if !order.run.waits.isEmpty, let sent = record.noReply?.remindedAt, at < sent + .days(1) {
            return order.holdEmail(.alreadySent)
        }
        // A wait's email takes the place of that reminder.
        if !order.run.waits.isEmpty { record.noReply?.isReminded = true }
        var message = CaseMessage(text: order.email.filling(record.number) ?? order.email)
        ReplyChannel.email(mail, to: address, copies: [])
            .send(&message, of: record.id, entry: record.entryCount + 1, at: at)
        apply([.commentAdded(message, byThirdParty: false)], as: command.action)
    }
}

extension CaseMachine {
    /// Decides a run of triggers, and makes all its actions one version with one audit entry.
    static func triggerStep(
        _ before: CaseRecord,
        _ command: CaseCommand,
        _ order: TriggerOrder,
        at: Timestamp,
        facts: ShardContext
    ) throws(CaseRefusal) -> CaseStep {
        let first = try decide(before, command, at: at, facts: facts).get()
        var step = TriggerStep(command: command, at: at, facts: facts, order: order, record: before)
        step.apply(first, as: command.action)
        if first.first == .triggered(order.run) {
            step.performAll()
            step.events[0] = .triggered(step.order.run)
        }
        let changesNothing = step.events.allSatisfy { event in
            switch event {
            case .triggered, .supervisorAlerted, .commentAdded, .noteAdded: true
            default: false
            }
        }
        var after = step.record
        after.version += 1
        if !changesNothing { after.changeVersion = after.version }
        return CaseStep(command, step.events, from: before, to: after)
    }
}
