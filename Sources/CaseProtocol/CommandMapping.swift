import CaseModel
import ClusterPrimitives

/// What the directory knows when a request is turned into a command.
package protocol DirectoryLookup {
    /// The queue of this name; the default queue for an empty name; nil if there is none.
    func queueFacts(named name: String) -> QueueFacts?
    /// The agent, supervisor or AI agent of this name.
    func agentFacts(named name: String) -> AgentFacts?
    func hasTeam(named name: String) -> Bool
    /// Who a requester with this address and number is; nil if neither says anything.
    func requesterPrincipal(address: String, phone: String) -> PrincipalID?
    /// What the directory knows of a requester: a name for people, and the first mail address; empty where it knows none.
    func details(of requester: PrincipalID) -> (name: String, address: String)
    /// The country whose national telephone numbers are understood; empty for none.
    var countryCode: String { get }
}

extension PBCreateRequest {
    /// The case to be, checked field by field.
    package func newCase(
        by actor: Actor,
        directory: some DirectoryLookup
    ) throws(RequestFault) -> NewCase {
        if actor.role == .requester { try requireNothingForStaff() }
        try Check.count(tags.count, "tags", max: CaseLimits.tagsMax)
        try Check.count(fields.count, "fields", max: CaseLimits.fieldsMax)
        try Check.count(links.count, "links", max: CaseLimits.linksMax)
        try Check.count(channelInfo.count, "channel_info", max: CaseLimits.fieldsMax)
        guard let facts = directory.queueFacts(named: queue) else {
            throw RequestFault("queue", "there is no queue of this name")
        }
        var links: [CaseLink] = []
        for (position, link) in self.links.enumerated() {
            links.append(try link.model("links[\(position)]"))
        }
        return NewCase(
            title: try Check.length(title, "title", bytesMax: CaseLimits.titleBytesMax),
            requester: try requesterModel(by: actor, directory: directory),
            channel: try channel.optional("channel") ?? .api,
            channelInfo: try channelInfo.models("channel_info"),
            firstMessage: CaseMessage(
                text: try Check.name(message, "message", bytesMax: CaseLimits.textBytesMax)
            ),
            queue: facts,
            priority: try priority.optional("priority") ?? .normal,
            tags: try tags.names("tags"),
            fields: try fields.models("fields"),
            links: links,
            asOwner: asOwner
        )
    }

    /// What staff sort cases by is not the requester's to say.
    private func requireNothingForStaff() throws(RequestFault) {
        let given: [(field: String, isGiven: Bool)] = [
            ("queue", !queue.isEmpty), ("priority", priority != .unspecified),
            ("tags", !tags.isEmpty), ("fields", !fields.isEmpty), ("links", !links.isEmpty),
            ("channel", channel != .unspecified), ("channel_info", !channelInfo.isEmpty),
        ]
        if let first = given.first(where: \.isGiven) {
            throw RequestFault(first.field, "is for staff to set")
        }
    }

    /// A requester's own token speaks for itself; anybody else says for whom.
    private func requesterModel(
        by actor: Actor,
        directory: some DirectoryLookup
    ) throws(RequestFault) -> Requester {
        let limit = CaseLimits.nameBytesMax
        let name = try Check.length(requester.name, "requester.name", bytesMax: limit)
        let address = try Check.length(requester.address, "requester.address", bytesMax: limit)
        let phone = try requester.phone.number("requester.phone", directory)
        if actor.role == .requester {
            let known = directory.details(of: actor.id)
            return Requester(
                principal: actor.id,
                name: name.isEmpty ? known.name : name,
                address: address.isEmpty ? known.address : address,
                phone: phone
            )
        }
        if !requester.principal.isEmpty {
            let given = try Check.length(
                requester.principal,
                "requester.principal",
                bytesMax: limit
            )
            return Requester(
                principal: PrincipalID(given),
                name: name,
                address: address,
                phone: phone
            )
        }
        if let found = directory.requesterPrincipal(address: address, phone: phone) {
            let known = directory.details(of: found)
            return Requester(
                principal: found,
                name: name.isEmpty ? known.name : name,
                address: address.isEmpty ? known.address : address,
                phone: phone
            )
        }
        guard let known = [name, address, phone].first(where: { !$0.isEmpty }) else {
            throw RequestFault("requester", "needs a principal, an address, a phone or a name")
        }
        // Nobody can prove to be a bare name, so nobody sees the case as its requester.
        return Requester(principal: .unverified(known), name: name, address: address, phone: phone)
    }
}

extension PBExecuteRequest {
    /// The action, checked field by field.
    package func caseAction(directory: some DirectoryLookup) throws(RequestFault) -> CaseAction {
        guard let action else { throw RequestFault("action", "is required, or is not known here") }
        switch action {
        case .comment(let body):
            return .comment(CaseMessage(text: try body.required("comment.text")))
        case .note(let body): return .note(try body.required("note.text"))
        case .draft(let body): return .draft(try body.required("draft.text"))
        case .helped: return .helped
        case .takeBack: return .takeBack
        case .markSender(let body):
            return .markSender(
                Sender(
                    address: try Check.name(
                        body.address,
                        "mark_sender.address",
                        bytesMax: CaseLimits.nameBytesMax
                    ),
                    kind: try body.kind.required("mark_sender.kind")
                )
            )
        case .split(let body):
            guard let queue = directory.queueFacts(named: "") else {
                throw RequestFault("split", "there is no default queue")
            }
            return .split(entry: body.entry, defaultQueue: queue)
        case .review(let body): return .review(Review(mark: body.mark, remarks: body.remarks))
        case .answerWithoutTaking(let body):
            return .answerWithoutTaking(try body.required("answer_without_taking.text"))
        case .assign(let body):
            return .assign(
                try body.facts("assign", directory),
                reason: try body.checkedReason("assign")
            )
        case .accept: return .accept
        case .decline(let body): return .decline(reason: try body.checked("decline.reason"))
        case .assignToMe: return .assignToMe
        case .escalate(let body): return try body.action(directory)
        case .park(let body): return try body.action()
        case .requestInfo(let body):
            let question = try Check.name(
                body.text,
                "request_info.text",
                bytesMax: CaseLimits.textBytesMax
            )
            return .requestInfo(question: question, keepsOpen: body.keepOpen)
        case .waitForExternal(let body):
            return .waitForExternal(
                party: try Check.name(
                    body.party,
                    "wait_for_external.party",
                    bytesMax: CaseLimits.nameBytesMax
                ),
                reason: try Check.name(
                    body.reason,
                    "wait_for_external.reason",
                    bytesMax: CaseLimits.textBytesMax
                )
            )
        case .resume: return .resume
        case .proposeSolution(let body): return try body.action()
        case .acceptSolution(let body):
            return .acceptSolution(words: try body.checked("accept_solution.text"))
        case .rejectSolution(let body):
            return .rejectSolution(reason: try body.checked("reject_solution.reason"))
        case .reopen(let body): return .reopen(reason: try body.checked("reopen.reason"))
        case .close(let body): return .close(notes: try body.checked("close.text"))
        case .transferToQueue(let body): return try body.action(directory)
        case .transferToAgent(let body):
            return .transferToAgent(
                try body.facts("transfer_to_agent", directory),
                reason: try body.checkedReason("transfer_to_agent")
            )
        case .reassign(let body):
            return .reassign(
                try body.facts("reassign", directory),
                reason: try body.checkedReason("reassign")
            )
        case .delete(let body): return .delete(reason: try body.checked("delete.reason"))
        case .restore: return .restore
        case .erase(let body): return .erase(reason: try body.checked("erase.reason"))
        case .withdraw: return .withdraw
        case .thanks: return .thanks
        case .markRead: return .markRead
        case .update(let body): return .update(try body.model(directory))
        case .addTag(let body): return .addTag(try body.tag("add_tag.text"))
        case .removeTag(let body): return .removeTag(try body.tag("remove_tag.text"))
        case .link(let body): return .link(try body.model("link"))
        case .submitSurvey(let body):
            guard (1...5).contains(body.rating), let rating = UInt8(exactly: body.rating) else {
                throw RequestFault("submit_survey.rating", "must be 1 to 5")
            }
            let text = try Check.length(
                body.text,
                "submit_survey.text",
                bytesMax: CaseLimits.textBytesMax
            )
            return .submitSurvey(Survey(rating: rating, text: text))
        }
    }
}

extension PBTextAction {
    func required(_ field: String) throws(RequestFault) -> String {
        try Check.name(text, field, bytesMax: CaseLimits.textBytesMax)
    }

    func checked(_ field: String) throws(RequestFault) -> String {
        try Check.length(text, field, bytesMax: CaseLimits.textBytesMax)
    }

    func tag(_ field: String) throws(RequestFault) -> String {
        try Check.name(text, field, bytesMax: CaseLimits.nameBytesMax)
    }
}

extension PBReasonAction {
    func checked(_ field: String) throws(RequestFault) -> String {
        try Check.length(reason, field, bytesMax: CaseLimits.textBytesMax)
    }
}

extension PBAgentAction {
    func facts(
        _ field: String,
        _ directory: some DirectoryLookup
    ) throws(RequestFault) -> AgentFacts {
        let name = try Check.name(agent, "\(field).agent", bytesMax: CaseLimits.nameBytesMax)
        guard let facts = directory.agentFacts(named: name) else {
            throw RequestFault("\(field).agent", "there is no agent of this name")
        }
        return facts
    }

    func checkedReason(_ field: String) throws(RequestFault) -> String {
        try Check.length(reason, "\(field).reason", bytesMax: CaseLimits.textBytesMax)
    }
}

extension PBQueueAction {
    func action(_ directory: some DirectoryLookup) throws(RequestFault) -> CaseAction {
        guard !queue.isEmpty else { throw RequestFault("transfer_to_queue.queue", "is required") }
        guard let facts = directory.queueFacts(named: queue) else {
            throw RequestFault("transfer_to_queue.queue", "there is no queue of this name")
        }
        let reason = try Check.length(
            reason,
            "transfer_to_queue.reason",
            bytesMax: CaseLimits.textBytesMax
        )
        return .transferToQueue(facts, reason: reason)
    }
}

extension PBEscalateAction {
    func action(_ directory: some DirectoryLookup) throws(RequestFault) -> CaseAction {
        let reason = try Check.name(
            reason,
            "escalate.reason",
            bytesMax: CaseLimits.textBytesMax
        )
        let target = try target.model("escalate.target")
        switch target {
        case .queue(let id):
            guard directory.queueFacts(named: id.rawValue) != nil else {
                throw RequestFault("escalate.target.queue", "there is no queue of this name")
            }
        case .team(let id):
            guard directory.hasTeam(named: id.rawValue) else {
                throw RequestFault("escalate.target.team", "there is no team of this name")
            }
        case .supervisor:
            break
        }
        return .escalate(
            reason: reason,
            target: target,
            summary: try Check.length(
                summary,
                "escalate.summary",
                bytesMax: CaseLimits.textBytesMax
            )
        )
    }
}

extension PBParkAction {
    func action() throws(RequestFault) -> CaseAction {
        guard until >= 0 else { throw RequestFault("park.until", "must not be negative") }
        return .park(
            reason: try Check.name(reason, "park.reason", bytesMax: CaseLimits.textBytesMax),
            until: until == 0 ? nil : Timestamp(rawValue: until)
        )
    }
}

extension PBSolutionAction {
    func action() throws(RequestFault) -> CaseAction {
        .proposeSolution(
            note: try Check.name(note, "propose_solution.note", bytesMax: CaseLimits.textBytesMax),
            message: try Check.length(
                message,
                "propose_solution.message",
                bytesMax: CaseLimits.textBytesMax
            )
        )
    }
}

extension PBUpdateAction {
    func model(_ directory: some DirectoryLookup) throws(RequestFault) -> FieldUpdate {
        try Check.count(fields.count, "update.fields", max: CaseLimits.fieldsMax)
        let names = CaseLimits.nameBytesMax
        return FieldUpdate(
            title: hasTitle
                ? try Check.length(title, "update.title", bytesMax: CaseLimits.titleBytesMax) : nil,
            requesterName: hasRequesterName
                ? try Check.length(requesterName, "update.requester_name", bytesMax: names) : nil,
            requesterAddress: hasRequesterAddress
                ? try Check.length(requesterAddress, "update.requester_address", bytesMax: names)
                : nil,
            requesterPhone: hasRequesterPhone
                ? try requesterPhone.number("update.requester_phone", directory) : nil,
            priority: try priority.optional("update.priority"),
            fields: try fields.models("update.fields")
        )
    }
}

extension String {
    /// A telephone number in the one form that all spellings have; what is none is kept as typed, for people.
    func number(
        _ field: String,
        _ directory: some DirectoryLookup
    ) throws(RequestFault) -> String {
        let text = try Check.length(self, field, bytesMax: CaseLimits.nameBytesMax)
        return PhoneNumber.e164(text, countryCode: directory.countryCode) ?? text
    }
}

extension [PBNamedValue] {
    func models(_ field: String) throws(RequestFault) -> [NamedValue] {
        var pairs: [NamedValue] = []
        for (position, pair) in enumerated() {
            pairs.append(
                NamedValue(
                    try Check.name(
                        pair.name,
                        "\(field)[\(position)].name",
                        bytesMax: CaseLimits.nameBytesMax
                    ),
                    try Check.length(
                        pair.value,
                        "\(field)[\(position)].value",
                        bytesMax: CaseLimits.fieldValueBytesMax
                    )
                )
            )
        }
        return pairs
    }
}

extension [String] {
    func names(_ field: String) throws(RequestFault) -> [String] {
        for (position, name) in enumerated() {
            _ = try Check.name(name, "\(field)[\(position)]", bytesMax: CaseLimits.nameBytesMax)
        }
        return self
    }
}
