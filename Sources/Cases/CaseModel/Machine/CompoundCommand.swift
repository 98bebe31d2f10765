import Primitives

// An update or a macro may change several things. Each change is decided as the action that makes
// it alone, on the case as the changes before it have left it. The transition table therefore needs
// no rows for them, and nobody gains a right by combining changes.

extension CaseCommand {
    /// True if the actions that the command stands for depend on the case.
    package var isCompound: Bool {
        changes != nil || action.name == .assign && actor.role != .system
    }

    /// Returns the action that the command's own stands for on this case.
    fileprivate func firstAction(on record: CaseRecord) -> CaseAction {
        let isMacro = changes?.isMacro == true
        switch action {
        case .assign(let agent, let reason) where record.assignee != nil || actor.role == .agent:
            let meant = actor.assigning(to: agent, reason: reason)
            return CaseMachine.isForRole(meant.name, of: actor) ? meant : action
        case .requestInfo(let text) where isMacro && record.status == .pending:
            return .reply(CaseMessage(text: text))
        case .resolve(_, let text) where isMacro && record.status == .resolved:
            return text.isBlank ? action : .reply(CaseMessage(text: text))
        default: return action
        }
    }
}

extension Actor {
    /// The action with which this actor gives a case to an agent, whoever has it now.
    fileprivate func assigning(to agent: AgentInfo, reason: String = "") -> CaseAction {
        role == .agent ? .transferToAgent(agent, reason: reason) : .reassign(agent, reason: reason)
    }
}

extension CaseChanges {
    /// Returns the single actions in their order. Tags go before others come, because a case holds
    /// only so many. The queue and the assignee are last, because they can end the actor's rights.
    fileprivate func actions(
        on record: CaseRecord,
        by actor: Actor
    ) throws(CaseRefusal) -> [CaseAction] {
        var actions: [CaseAction] = removeTags.map { .removeTag($0) }
        actions += addTags.map { CaseAction.addTag($0) }
        if let priority { actions.append(.update(FieldUpdate(priority: priority))) }
        let target = queue ?? QueueRef(id: record.queue, team: record.team)
        let losesAssignee = unassigns && record.assignee != nil
        guard !losesAssignee || record.status.isLive else {
            throw .wrongStatus(action: .transferToQueue, status: record.status)
        }
        if target.id != record.queue || losesAssignee || isMacro && queue != nil {
            actions.append(.transferToQueue(target, reason: ""))
        }
        if let assignee { actions.append(actor.assigning(to: assignee)) }
        return actions
    }
}

/// The parts of a compound command that have been accepted so far.
private struct CompoundStep {
    let at: Timestamp
    let facts: ShardContext
    /// The case after these parts. Its version is still the one before the command.
    var record: CaseRecord
    var events: [CaseEvent] = []

    /// Decides and applies one part. A part that changes nothing is passed over.
    mutating func perform(_ command: CaseCommand) throws(CaseRefusal) {
        var part = command
        part.changes = nil
        // The first part that changes something has checked the versions.
        if !events.isEmpty { (part.expectedVersion, part.seenVersion) = (nil, nil) }
        switch CaseMachine.decide(record, part, at: at, facts: facts) {
        case .failure(.unchanged): return
        case .failure(let refusal): throw refusal
        case .success(let new):
            var next = record.after(new, of: part, at: at, facts)
            (next.version, next.changeVersion) = (record.version, record.changeVersion)
            record = next
            events += new
        }
    }
}

extension CaseMachine {
    /// The actions that can have `CaseCommand.changes`. None needs more than the case's record.
    private static let leading: [ActionName] = [
        .update, .assign, .reply, .requestInfo, .resolve,
    ]

    /// Decides all parts of a command, and makes them one version with one audit entry.
    /// - Throws: the first refusal of a part, or `unchanged` if no part changes anything.
    static func compoundStep(
        _ before: CaseRecord,
        _ command: CaseCommand,
        at: Timestamp,
        facts: ShardContext
    ) throws(CaseRefusal) -> CaseStep {
        guard leading.contains(command.action.name) else {
            throw .invalid(field: "changes", reason: "do not go with this action")
        }
        var step = CompoundStep(at: at, facts: facts, record: before)
        var first = command
        first.action = command.firstAction(on: before)
        try step.perform(first)
        if step.events.isEmpty { first.action = .update(FieldUpdate()) }
        // Attachments and recipients belong to the first part's text.
        var part = command
        (part.attachments, part.copies) = ([], CopyChoice())
        if let changes = command.changes {
            for action in try changes.actions(on: step.record, by: command.actor) {
                part.action = action
                try step.perform(part)
            }
        }
        guard !step.events.isEmpty else { throw .unchanged }
        var after = step.record
        (after.version, after.changeVersion) = (before.version + 1, before.version + 1)
        return CaseStep(first, step.events, from: before, to: after)
    }
}
