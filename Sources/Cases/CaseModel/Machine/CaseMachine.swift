import Primitives

/// The state machine of a case. It is pure and total: the same record, command and time give the
/// same decision on every replica, and no command can cause a trap.
///
/// Checks run in this fixed order, so that refusals are deterministic and reveal no more than they
/// should:
/// 1. The command's actor and salt are valid.
/// 2. The case exists (`notFound`), and the actor may see it (`notFound` for requesters,
///    `wrongTeam` for staff).
/// 3. The role may perform the action in some status (`wrongRole`), and the action changes something
///    (`unchanged`, which callers get as a success).
/// 4. A command from staff or the system is based on the current version (`staleVersion`). This
///    comes before any refusal that a newer version could explain.
/// 5. The table has a row for the status, action and role (`wrongStatus`).
/// 6. The actor has the relationship to the case that the row requires (`notAssignee`, `draftsOnly`).
/// 7. Sizes and contents are valid (`tooLong`, `missing`, `invalid`), and the row's guards pass in
///    order.
/// 8. A reply can reach the customer (`unreachable`), and the new assignee is still in the
/// directory
///    (`unsuitableAgent`).
package enum CaseMachine {
    /// Decides which events the command's action produces, or why it is refused. Only `step` also
    /// decides the further parts of a compound command.
    ///
    /// - Parameters:
    ///   - record: the target case. Nil if it does not exist, or for a create.
    ///   - command: the actor and the requested action.
    ///   - at: the command's timestamp, never earlier than the record's last change.
    ///   - facts: additional state from the shard.
    ///   - newID: the ID for a newly created case.
    /// - Returns: at least one event for `CaseRecord.applying`, or the refusal.
    package static func decide(
        _ record: CaseRecord?,
        _ command: CaseCommand,
        at: Timestamp,
        facts: ShardContext = ShardContext(),
        newID: CaseID? = nil
    ) -> Result<[CaseEvent], CaseRefusal> {
        if command.mail == nil, record?.isSample == true {
            var mailed = command
            mailed.mail = .ofSamples
            return decide(record, mailed, at: at, facts: facts, newID: newID)
        }
        if record != nil, let relayed = command.relayed(on: record) {
            return decide(record, relayed, at: at, facts: facts, newID: newID)
        }
        do throws(CaseRefusal) {
            try ContentCheck.frame(command)
            if case .create(let new) = command.action {
                guard record == nil else { throw .alreadyDone(action: command.action.name) }
                guard let newID else { throw .missing(field: "id") }
                let events = try create(
                    new.settlingSpam().filling(facts.newNumber, by: command.actor),
                    command,
                    id: newID,
                    at: at,
                    facts: facts
                )
                try check(events, facts)
                try command.checkBlindCopies(of: events)
                return .success(try command.attachingFiles(to: events))
            }
            guard let record, command.target == record.id else { throw .notFound }
            let context = CommandContext(
                record: record,
                command: command,
                at: at,
                facts: facts,
                newID: newID
            )
            let row = try row(for: context)
            try ContentCheck.contents(of: command.action, in: record, at: at)
            for rule in row.guards { try context.check(rule) }
            var events = try context.sent(command.recordingAssistance(in: context.events(of: row)))
            events = context.verifying(events)
            if command.action.name == .reply { events += context.triggerEvents(after: events) }
            if record.awaitsSendTime { events += context.scheduleChange(after: events) }
            assert(!events.isEmpty, "an accepted command leaves something")
            try check(events, facts)
            try command.checkBlindCopies(of: events)
            return .success(try command.attachingFiles(to: events))
        } catch {
            return .failure(error)
        }
    }

    /// Refuses to assign a case to an agent who was removed from the directory. A removed agent's
    /// cases return to their queues only once, at the removal, so a case assigned later would be
    /// stuck.
    private static func check(_ events: [CaseEvent], _ facts: ShardContext) throws(CaseRefusal) {
        guard facts.candidateIsRemoved else { return }
        for case .assigneeChanged(_, let assignee?, _) in events {
            throw .unsuitableAgent(id: assignee, reason: "removed from the directory")
        }
    }

    /// The transition table's rows, indexed by the action's raw value.
    private static let rows: [[Transition]] = {
        var rows = [[Transition]](repeating: [], count: Int(UInt8.max) + 1)
        for row in table { rows[Int(row.on.rawValue)].append(row) }
        return rows
    }()

    private static func create(
        _ new: NewCase,
        _ command: CaseCommand,
        id: CaseID,
        at: Timestamp,
        facts: ShardContext
    ) throws(CaseRefusal) -> [CaseEvent] {
        let action = command.action.name
        let (actor, role) = (command.actor, command.actor.role)
        guard let row = rows[Int(action.rawValue)].first,
            !row.by.isDisjoint(with: .possible(for: actor))
        else { throw refusal(action, to: actor) }
        let relationship = try Relationship.of(actor, creating: new)
        guard !row.by.isDisjoint(with: relationship) else {
            assert(role == .aiAgent, "every other creator has the relationship of its role")
            throw .draftsOnly(new.queue.id)
        }
        if role == .requester { try ContentCheck.own(new.requester.email, of: actor) }
        var checked = try ContentCheck.newCase(new)
        checked.markFirstMessage(by: role)
        var events = new.sendsMessage ? try sending(checked, command, id, at) : [.created(checked)]
        if let mail = command.mail, !new.acknowledgement.isEmpty,
            ContactURI.mail(new.requester.email) != nil
        {
            let sent = mail.interaction(to: new.requester.email, of: id, entry: 2, at: at)
            var text = CaseMessage(text: new.acknowledgement, interaction: sent)
            if new.offersArticles { text.articles = new.offer }
            events.append(.commentAdded(text, byThirdParty: false))
        }
        if let run = new.triggerRun, new.triggerOrder == nil { events.append(.triggered(run)) }
        if let call = new.call {
            let record = CaseRecord.beginning(new, id: id, at: at)
                .applying(events, by: actor, action: action, at: at)
            var report = command
            (report.target, report.action) = (id, .reportCall(call))
            let reported = try decide(record, report, at: at, facts: facts, newID: id).get()
            return events + reported + new.spamEvents
        }
        guard row.effects.contains(.takes), case .status(let status) = row.to else {
            let assignment = facts.candidateIsRemoved ? [] : new.formerAssigneeEvents(at: at)
            return events + assignment + new.assistantEvents + new.spamEvents
        }
        events.append(.assigneeChanged(from: nil, to: command.actor.id, role: role))
        // An email that starts a case waits for the customer, as any reply does.
        let pends =
            new.sendsMessage && command.setsPending
            && facts.service[new.queue.id]?.keepsOpen != true
        events.append(
            .statusChanged(from: .new, to: pends ? .pending : status, action: action, reason: "")
        )
        return events + (pends ? [.waiting(.requester)] : [])
    }

    /// Returns the events of a case that staff begin with a message to the customer. The message is
    /// an entry of its own, so that it is sent and counted as any reply is.
    private static func sending(
        _ new: NewCase,
        _ command: CaseCommand,
        _ id: CaseID,
        _ at: Timestamp
    ) throws(CaseRefusal) -> [CaseEvent] {
        guard command.actor.role.isPerson else {
            throw .invalid(field: "send", reason: "is for agents and supervisors")
        }
        let record = CaseRecord.beginning(new, id: id, at: at)
        let hasPage = !record.requester.identity.isNameOnly
        guard record.reachesCustomer, hasPage || record.mailAddress != nil else {
            throw .unreachable(action: .reply)
        }
        var (new, message) = (new, new.firstMessage)
        (new.firstMessage, new.sendsMessage) = (CaseMessage(text: ""), false)
        if let address = record.mailAddress {
            message.interaction = command.mail?.interaction(
                to: address,
                copies: try command.copies.recipients(besides: address),
                of: id,
                entry: 2,
                at: at
            )
        }
        return [.created(new), .commentAdded(message, byThirdParty: false)]
    }

    /// Returns the actions that `actor` may currently perform on the case, ordered by raw value.
    /// Action arguments, such as texts or a target agent, are not checked.
    package static func actions(openTo actor: Actor, on record: CaseRecord) -> [ActionName] {
        guard maySee(actor, record) else { return [] }
        let isMute = actor.role.speaksForCompany && !record.reachesCustomer
        let possible = Relationship.possible(for: actor)
        let context = CommandContext(
            record: record,
            command: CaseCommand(actor: actor, target: record.id, action: .assignToMe, salt: []),
            at: record.updatedAt,
            facts: ShardContext()
        )
        var found: [ActionName] = []
        for row in rowsByStatus[Int(record.status.rawValue)]
        where !row.by.isDisjoint(with: possible) && row.on != found.last {
            if isMute, answers.contains(row.on) { continue }
            let relationship = Relationship.of(actor, in: record, doing: row.on)
            if !row.by.isDisjoint(with: relationship), isOpen(row, context) {
                found.append(row.on)
            }
        }
        let assigns = found.contains(actor.role == .agent ? .transferToAgent : .reassign)
        if assigns, !found.contains(.assign) {
            let later = found.firstIndex { $0.rawValue > ActionName.assign.rawValue }
            found.insert(.assign, at: later ?? found.count)
        }
        return found
    }

    /// Whether the actor's role may perform the action in some status.
    static func isForRole(_ action: ActionName, of actor: Actor) -> Bool {
        let possible = Relationship.possible(for: actor)
        return rows[Int(action.rawValue)].contains { !$0.by.isDisjoint(with: possible) }
    }

    private static let answers: Set<ActionName> = [.reply, .requestInfo, .sendLater]

    /// The rows that lead from each status, by its raw value, in the order of their actions.
    private static let rowsByStatus: [[Transition]] = (0...CaseStatus.allCases.count).map {
        status in
        ActionName.allCases.flatMap { rows[Int($0.rawValue)] }
            .filter { $0.from.contains { $0.rawValue == status } }
    }

    /// Whether the actor may use this transition on the case. Guards that need the command's content
    /// or the current time are not checked.
    private static func isOpen(_ row: Transition, _ context: CommandContext) -> Bool {
        for rule in row.guards {
            switch rule {
            // Clients would offer to edit the whole case.
            case .externalIDOnly: return false
            case .assigneeIsAbsent where context.record.assignee == context.actor.id: return false
            case .ownIfAccepted, .notForSupervisors, .hasOpenAlert, .once, .notErased, .unread,
                .merged, .notMerged, .replyWaits, .hasScheduledReply, .suspended, .notOwn:
                do { try context.check(rule) } catch { return false }
            default: break
            }
        }
        return context.holds(row.when)
    }

    /// Returns the refusal for an action that this actor may never perform.
    private static func refusal(_ action: ActionName, to actor: Actor) -> CaseRefusal {
        actor.isByLink
            ? .notByLink(action: action) : .wrongRole(action: action, role: actor.role)
    }

    private static func row(for context: CommandContext) throws(CaseRefusal) -> Transition {
        let record = context.record
        let actor = context.command.actor
        let action = context.command.action.name
        guard maySee(actor, record) || context.undoesSpam || context.updatesSuspendedChat else {
            throw invisibility(of: actor, to: record, action)
        }
        let possible = Relationship.possible(for: actor)
        let rows = rows[Int(action.rawValue)]
        func isForRole(_ row: Transition) -> Bool { !row.by.isDisjoint(with: possible) }
        func isForStatus(_ row: Transition) -> Bool {
            isForRole(row) && row.from.contains(record.status)
        }
        guard rows.contains(where: isForRole) else { throw refusal(action, to: actor) }
        if context.changesNothing {
            // These two refuse recipients and attachments that no text would carry.
            try context.command.checkBlindCopies(of: [])
            _ = try context.command.attachingFiles(to: [])
            throw .unchanged
        }
        if let seen = context.command.seenVersion, record.messageVersion > seen {
            throw .staleVersion(current: record.version)
        }
        // The lines of a chat cross all the time, so none makes the agent's next one stale. The
        // built-in AI agent relies on the version to answer only once.
        let isChatLine = action == .reply && record.isLiveChat && actor.id != .assistant
        if actor.role.speaksForCompany || actor.role == .system, !isChatLine,
            let expected = context.command.expectedVersion,
            !(record.changeVersion...record.version).contains(expected)
        {
            throw .staleVersion(current: record.version)
        }
        guard rows.contains(where: isForStatus) else {
            throw .wrongStatus(action: action, status: record.status)
        }
        let relationship = Relationship.of(actor, in: record, saying: context.command.action)
        guard
            let row = rows.first(where: {
                isForStatus($0) && !$0.by.isDisjoint(with: relationship) && context.holds($0.when)
            })
        else {
            // A customer's rows differ only in the state of the case.
            guard actor.role != .requester else {
                throw .wrongStatus(action: action, status: record.status)
            }
            let isForSenders = rows.contains { isForStatus($0) && $0.by.contains(.aiSender) }
            guard actor.role == .aiAgent, isForSenders, !actor.sendsIn.contains(record.queue) else {
                throw .notAssignee(action: action)
            }
            throw .draftsOnly(record.queue)
        }
        return row
    }
}
