import ClusterPrimitives

/// The case's rules as a function. Pure and total: the same record, command and time decide the same on
/// every replica, and nothing that a command carries can trap here.
///
/// The order of the checks, so that a refusal is the same everywhere and gives away no more than it should:
/// 1. the command's frame: who, and the salt;
/// 2. the case exists (`notFound`), and this actor may see it (a requester: `notFound`; staff: `wrongTeam`);
/// 3. the action is ever open to the role (`wrongRole`);
/// 4. staff, or the system, decided on the current version (`staleVersion`), before any answer that a newer version explains;
/// 5. the status has a row for the action and the role (`wrongStatus`);
/// 6. the actor stands to the case as a row asks (`notOwner`, `draftsOnly`);
/// 7. sizes and contents (`tooLong`, `missing`, `invalid`), then the row's guards in their order;
/// 8. the customer can read what is said to them (`noWay`), and who would own it afterwards is still there
///    (`unsuitableAgent`).
package enum CaseMachine {
    /// What `command` does to the case, or why not.
    ///
    /// - Parameters:
    ///   - record: the case; nil where there is none of the command's target, and for a create.
    ///   - command: who wants what.
    ///   - at: the command's stamped time; never before the record's last change.
    ///   - facts: what the shard knows besides.
    ///   - newID: the id that a create gives its case.
    /// - Returns: at least one event, for `CaseRecord.applying`; or the refusal.
    package static func decide(
        _ record: CaseRecord?,
        _ command: CaseCommand,
        at: Timestamp,
        facts: ShardFacts = ShardFacts(),
        newID: CaseID? = nil
    ) -> Result<[CaseEvent], CaseRefusal> {
        do throws(CaseRefusal) {
            try ContentCheck.frame(command)
            if case .create(let new) = command.action {
                guard record == nil else { throw .alreadyDone(action: command.action.name) }
                guard let newID else { throw .missing(field: "id") }
                let events = try create(new, command, id: newID, at: at)
                try check(events, facts)
                return .success(events)
            }
            guard let record, command.target == record.id else { throw .notFound }
            let situation = Situation(
                record: record,
                command: command,
                at: at,
                facts: facts,
                newID: newID
            )
            let row = try row(for: situation)
            try ContentCheck.contents(of: command.action, in: record, at: at)
            for rule in row.guards { try situation.check(rule) }
            let events = try situation.mailed(try situation.events(of: row))
            assert(!events.isEmpty, "an accepted command leaves something")
            try check(events, facts)
            return .success(events)
        } catch {
            return .failure(error)
        }
    }

    /// Nobody becomes an owner who was removed meanwhile: what they own was released, once, and a case that came
    /// to them afterwards would lie there unseen.
    private static func check(_ events: [CaseEvent], _ facts: ShardFacts) throws(CaseRefusal) {
        guard facts.candidateIsGone else { return }
        for case .ownerChanged(_, let owner?, _) in events {
            throw .unsuitableAgent(id: owner, reason: "removed from the directory")
        }
    }

    /// The rows of each action, by its number.
    private static let rows: [[Transition]] = {
        var rows = [[Transition]](repeating: [], count: Int(UInt8.max) + 1)
        for row in table { rows[Int(row.on.rawValue)].append(row) }
        return rows
    }()

    private static func create(
        _ new: NewCase,
        _ command: CaseCommand,
        id: CaseID,
        at: Timestamp
    ) throws(CaseRefusal) -> [CaseEvent] {
        let action = command.action.name
        let (actor, role) = (command.actor, command.actor.role)
        guard let row = rows[Int(action.rawValue)].first,
            !row.by.isDisjoint(with: .possible(for: actor))
        else { throw unopen(action, to: actor) }
        let standing = try Standing.of(actor, creating: new)
        guard !row.by.isDisjoint(with: standing) else {
            assert(role == .aiAgent, "every other creator stands as its role does")
            throw .draftsOnly(new.queue.id)
        }
        if role == .requester { try ContentCheck.own(new.requester.address, of: actor) }
        let checked = try ContentCheck.newCase(new)
        var events: [CaseEvent] = [.created(checked)]
        if let mail = command.mail, !new.acknowledgement.isEmpty,
            ContactURI.mail(new.requester.address) != nil
        {
            let sent = mail.interaction(to: new.requester.address, of: id, entry: 2, at: at)
            let text = CaseMessage(text: new.acknowledgement, interaction: sent)
            events.append(.commentAdded(text, byThirdParty: false))
        }
        guard row.effects.contains(.takes), case .status(let status) = row.to else { return events }
        events.append(.ownerChanged(from: nil, to: command.actor.id, role: role))
        events.append(.statusChanged(from: .new, to: status, action: action, reason: ""))
        return events
    }

    /// What somebody may do to a case as it is now, in the order of the actions' numbers. What an action has to carry is
    /// not looked at, nor whether an agent that it names is suitable.
    package static func actions(openTo actor: Actor, on record: CaseRecord) -> [ActionName] {
        guard maySee(actor, record) else { return [] }
        let isMute = actor.role.isStaff && !record.reachesCustomer
        let answers: Set<ActionName> = [.comment, .answerWithoutTaking, .requestInfo]
        return ActionName.allCases.filter { action in
            if isMute, answers.contains(action) { return false }
            let standing = Standing.of(actor, in: record, doing: action)
            return rows[Int(action.rawValue)].contains { row in
                row.from.contains(record.status) && !row.by.isDisjoint(with: standing)
                    && isOpen(row, actor, record)
            }
        }
    }

    /// Conditions and guards that depend on nothing but the case and who acts.
    private static func isOpen(_ row: Transition, _ actor: Actor, _ record: CaseRecord) -> Bool {
        if row.guards.contains(.ownerIsAbsent), record.owner == actor.id { return false }
        let rules = row.guards.filter {
            [
                .handedUpToActor, .notForSupervisors, .needsHelp, .once, .notErased, .unread,
            ].contains($0)
        }
        guard !rules.isEmpty || row.when != nil else { return true }
        let command = CaseCommand(actor: actor, target: record.id, action: .assignToMe, salt: [])
        let situation = Situation(
            record: record,
            command: command,
            at: record.updatedAt,
            facts: ShardFacts()
        )
        do {
            for rule in rules { try situation.check(rule) }
            return situation.holds(row.when)
        } catch {
            return false
        }
    }

    /// Why an action is never open to somebody.
    private static func unopen(_ action: ActionName, to actor: Actor) -> CaseRefusal {
        actor.isByLink
            ? .notByLink(action: action) : .wrongRole(action: action, role: actor.role)
    }

    private static func row(for situation: Situation) throws(CaseRefusal) -> Transition {
        let record = situation.record
        let actor = situation.command.actor
        let action = situation.command.action.name
        guard maySee(actor, record) else { throw blindness(of: actor, to: record, action) }
        let possible = Standing.possible(for: actor)
        let rows = rows[Int(action.rawValue)]
        func isForRole(_ row: Transition) -> Bool { !row.by.isDisjoint(with: possible) }
        func isForStatus(_ row: Transition) -> Bool {
            isForRole(row) && row.from.contains(record.status)
        }
        guard rows.contains(where: isForRole) else {
            throw unopen(action, to: actor)
        }
        if actor.role.isStaff || actor.role == .system,
            let expected = situation.command.expectedVersion,
            !(record.changeVersion...record.version).contains(expected)
        {
            throw .staleVersion(current: record.version)
        }
        guard rows.contains(where: isForStatus) else {
            throw .wrongStatus(action: action, status: record.status)
        }
        let standing = Standing.of(actor, in: record, saying: situation.command.action)
        guard
            let row = rows.first(where: {
                isForStatus($0) && !$0.by.isDisjoint(with: standing) && situation.holds($0.when)
            })
        else {
            let isForSenders = rows.contains { isForStatus($0) && $0.by.contains(.aiSender) }
            guard actor.role == .aiAgent, isForSenders, !actor.sendsIn.contains(record.queue) else {
                throw .notOwner(action: action)
            }
            throw .draftsOnly(record.queue)
        }
        return row
    }
}
