import CaseAPI
import CaseDirectory
import CaseModel
import Primitives

// Turns an update or a macro into one command: an action, and the changes that follow it.

extension ServiceContext {
    /// Checks a request's action against the directory. Nothing has happened if this throws.
    func parse(
        _ given: ExecuteRequest,
        by actor: Actor
    ) throws(WireError) -> (action: CaseAction, changes: CaseChanges?) {
        var request = given
        if case .macro(let macro)? = given.action {
            // A customer could otherwise read any saved reply.
            guard actor.role != .requester else { throw .forbidden(actor.role, needs: "staff") }
            request.action = .macro(try completed(macro))
        }
        let directory = directory
        do throws(RequestError) {
            var changes: CaseChanges?
            switch request.action {
            case .update(let update)?: changes = try update.changes(by: actor, directory)
            case .macro(let macro)?: changes = try macro.changes(directory)
            default: break
            }
            return (try request.caseAction(directory: directory), changes)
        } catch {
            guard case .macro(let macro)? = given.action else { throw WireError(error) }
            throw WireError(error).namingSavedPart(of: macro)
        }
    }

    /// Adds the text and the steps of the saved reply that a macro names.
    private func completed(_ given: MacroAction) throws(WireError) -> MacroAction {
        guard !given.name.isEmpty else { return given }
        guard let saved = system.machine.state.item(SavedReply.self, named: given.name) else {
            throw WireError(SystemRefusal.unknown("saved reply", field: "macro.name"))
        }
        let steps = saved.steps
        var macro = given
        if macro.text.isEmpty { macro.text = saved.text }
        macro.addTags = steps.addTags.filter { !given.removeTags.contains($0) } + given.addTags
        macro.removeTags =
            steps.removeTags.filter { !given.addTags.contains($0) } + given.removeTags
        if macro.priority == nil { macro.priority = steps.priority }
        if macro.queue.isEmpty { macro.queue = steps.queue }
        if macro.status == nil { macro.status = steps.status }
        return macro
    }

    /// Fills in the placeholders of a macro's reply. A case that the caller may not see stays
    /// unread, and its shard refuses the command.
    func fillingPlaceholders(of command: CaseCommand) async throws -> CaseCommand {
        let actor = command.actor
        guard command.hasPlaceholders, let id = command.target,
            let record = try await caseRecord(id),
            CaseMachine.maySee(actor, record)
        else { return command }
        var reply = SavedReply()
        reply.text = command.action.replyText
        var profileName = ""
        // An AI agent may not read profiles.
        if reply.namesCustomer, actor.role != .aiAgent {
            let known = try await profiles(of: [record.requester.identity])
            profileName = known.first?.details.name ?? ""
        }
        let title = system.machine.state.user(actor.id)?.title ?? ""
        var filled = command
        filled.action.replyText = reply.text(
            customer: Greeting(of: Case(record, forStaff: true), profileName: profileName),
            agent: title.isEmpty ? actor.id.rawValue : title,
            number: record.number
        )
        return filled
    }
}

extension CaseCommand {
    /// True for a macro whose reply may have placeholders.
    var hasPlaceholders: Bool {
        changes?.isMacro == true && action.replyText.utf8.contains(UInt8(ascii: "{"))
    }
}

extension CaseAction {
    /// The text of the action with which a macro begins.
    fileprivate var replyText: String {
        get {
            switch self {
            case .reply(let message): message.text
            case .requestInfo(let text), .resolve(_, let text): text
            default: ""
            }
        }
        set {
            switch self {
            case .reply: self = .reply(CaseMessage(text: newValue))
            case .requestInfo: self = .requestInfo(question: newValue)
            case .resolve(let note, _):
                self = .resolve(note: note, message: newValue)
            default: break
            }
        }
    }
}

extension NoReplyNeededAction {
    func action(_ directory: some DirectoryLookup) throws(RequestError) -> CaseAction {
        .resolve(note: "", message: "")
    }
}

extension MacroAction {
    /// The action that sends the reply and sets the status.
    func action(_ directory: some DirectoryLookup) throws(RequestError) -> CaseAction {
        switch status {
        case .pending?: return .requestInfo(question: try Check.required(text, "macro.text"))
        case .resolved?:
            guard queue.isEmpty else {
                throw RequestError("macro.queue", "can't go with the status resolved")
            }
            return .resolve(note: "", message: text)
        case .some: throw RequestError("macro.status", "must be pending or resolved")
        case .none:
            guard self != MacroAction() else {
                throw RequestError("macro", "needs a name, a text or a step")
            }
            return text.isEmpty ? .update(FieldUpdate()) : .reply(CaseMessage(text: text))
        }
    }

    fileprivate func changes(_ directory: some DirectoryLookup) throws(RequestError) -> CaseChanges
    {
        var changes = try CaseChanges("macro", addTags, removeTags, queue: queue, directory)
        (changes.priority, changes.isMacro) = (priority, true)
        return changes
    }
}

extension UpdateAction {
    /// Returns nil if the update has only fields of the case itself.
    fileprivate func changes(
        by actor: Actor,
        _ directory: some DirectoryLookup
    ) throws(RequestError) -> CaseChanges? {
        let given: [(field: String, isGiven: Bool)] = [
            ("add_tags", !addTags.isEmpty), ("remove_tags", !removeTags.isEmpty),
            ("queue", !queue.isEmpty), ("assignee", assignee != nil),
        ]
        guard let first = given.first(where: \.isGiven) else { return nil }
        // This comes first, so that a customer learns no names of queues or agents.
        guard actor.role != .requester else {
            throw RequestError("update.\(first.field)", "can be set only by staff")
        }
        var changes = try CaseChanges("update", addTags, removeTags, queue: queue, directory)
        if let assignee, !assignee.isEmpty {
            let name = assignee == "me" ? actor.id.rawValue : assignee
            let agent: AgentInfo = try directory.resolve(name, "update.assignee")
            changes.assignee = agent
        }
        changes.unassigns = assignee?.isEmpty == true
        return changes
    }
}

extension CaseChanges {
    /// Checks the changes that updates and macros share. `action` begins the names of their fields.
    fileprivate init(
        _ action: String,
        _ added: [String],
        _ removed: [String],
        queue name: String,
        _ directory: some DirectoryLookup
    ) throws(RequestError) {
        self.init()
        addTags = try added.names("\(action).add_tags")
        removeTags = try removed.names("\(action).remove_tags")
        for (position, tag) in removed.enumerated() where added.contains(tag) {
            throw RequestError("\(action).remove_tags[\(position)]", "is also in add_tags")
        }
        guard !name.isEmpty else { return }
        let found: QueueRef = try directory.resolve(name, "\(action).queue")
        queue = found
    }
}

extension WireError {
    /// Names the request's field for the part of a compound command that was refused. The shard
    /// knows only the single action that the part stands for.
    func namingPart(of command: CaseCommand) -> WireError {
        let action = ActionName.allCases.first { $0.label == detail.field }
        guard let changes = command.changes else {
            return action == .reassign || action == .transferToAgent ? naming("assign") : self
        }
        let part: String
        switch (action, detail.field) {
        case (.addTag?, _), (_, "tag"), (_, "tags"): part = "add_tags"
        case (.removeTag?, _): part = "remove_tags"
        case (.transferToQueue?, _), (_, "queue"):
            part = changes.queue == nil ? "assignee" : "queue"
        case (.reassign?, _), (.transferToAgent?, _), (_, "agent"): part = "assignee"
        case (.requestInfo?, _), (.resolve?, _): part = "status"
        case (.reply?, _), (_, "question"), (_, "message"): part = "text"
        default: return self
        }
        return naming((changes.isMacro ? "macro." : "update.") + part)
    }

    /// Names `macro.name` for a part that came from the saved reply and is not in the request.
    func namingSavedPart(of given: MacroAction) -> WireError {
        let isAbsent = [
            "macro.text": given.text.isEmpty, "macro.add_tags": given.addTags.isEmpty,
            "macro.remove_tags": given.removeTags.isEmpty, "macro.queue": given.queue.isEmpty,
            "macro.status": given.status == nil,
        ]
        let part = String(detail.field.prefix { $0 != "[" })
        return !given.name.isEmpty && isAbsent[part] == true ? naming("macro.name") : self
    }

    /// The shard has one refusal for both versions of a request.
    func namingVersion(of command: CaseCommand) -> WireError {
        detail.field == "expected_version" && command.expectedVersion == nil
            && command.seenVersion != nil ? naming("seen_version") : self
    }

    private func naming(_ field: String) -> WireError {
        var named = detail
        named.field = field
        return WireError(code: code, message: message, detail: named)
    }
}
