import ClusterPrimitives

extension CaseRecord {
    /// The case before its creation is applied, at version 0.
    package static func beginning(_ new: NewCase, id: CaseID, at: Timestamp) -> CaseRecord {
        CaseRecord(
            id: id,
            requester: new.requester,
            queue: new.queue.id,
            team: new.queue.team,
            at: at
        )
    }

    /// The case after one accepted command's events. Pure, and total: it trusts `decide` and checks nothing
    /// but its own invariants. The audit's head is set by `CaseMachine.step`, which has the salt.
    package func applying(
        _ events: [CaseEvent],
        by actor: Actor,
        action: ActionName,
        at: Timestamp,
        service: [QueueID: QueueService] = [:],
        under rules: ClusterVersion = .newest
    ) -> CaseRecord {
        assert(!events.isEmpty, "an accepted command changes something")
        var next = self
        for event in events { next.apply(event, by: actor, action: action, at: at) }
        if actor.id == next.owner { next.backSince = nil }
        next.version += 1
        if next.status != status || !action.isMark { next.changeVersion = next.version }
        if next.silence != nil, !next.isForged,
            let sent = events.compactMap(\.outgoingMail).last?.mail
        {
            next.silence?.mailDomain = String(sent.externalKey.drop { $0 != "@" }.dropFirst())
        }
        next.setCloseTime()
        next.setSilenceTimes(service[next.queue])
        if action == .transferToQueue { next.moved = QueueMove(of: self, by: actor.id, at: at) }
        next.setClocks(service[next.queue], at: at)
        next.dropHelpCalls(under: rules)
        next.updatedAt = at
        next.entryCount += UInt64(events.count)
        next.assertInvariants()
        return next
    }

    private mutating func apply(
        _ event: CaseEvent,
        by actor: Actor,
        action: ActionName,
        at: Timestamp
    ) {
        switch event {
        case .created(let new):
            begin(new)
            isForged = new.firstMessage.interaction?.isForged == true
            hasSpoken = new.channel == .call || new.asOwner && actor.role.isPerson
            senders = new.senders
            setCopies(new.firstMessage.interaction?.copies ?? [], byStaff: false)
            // Whoever takes a case down for themselves speaks with the customer.
            waitsSince = new.asOwner ? nil : at
            // Also where staff have written it down: it is the customer's matter, though not in their words.
            let from = actor.role.isStaff ? PrincipalID("") : new.requester.principal
            note(new.firstMessage, from: from, isCustomers: true, at)
        case .statusChanged(let from, let to, _, _):
            if action == .rejectSolution {
                isRejected = true
                if from == .resolved { helpCalls = [] }
                waitsSince = waitsSince ?? at
            }
            enter(to, from: from, by: action, at: at)
            backSince = actor.role == .system && to == .open ? at : nil
        case .ownerChanged(_, let to, let role):
            // A customer whom a machine could not help gets a person.
            if action == .release || action == .rejectSolution { returnedFrom = ownerRole }
            owner = to
            ownerRole = role
            ownedSince = to == nil ? nil : at
            ownershipVersion += 1
            if to != nil { declinedBy = nil }
        case .queueChanged(let from, let to):
            queue = to.id
            team = to.team
            // Where only the team changes it keeps its place.
            if to.id != from {
                queuedAt = at
                returnedFrom = nil
                alsoFor = []
            }
        case .commentAdded(let message, let byThirdParty):
            isUnanswered = isUnanswered && actor.role == .system
            if !byThirdParty { take(message, by: actor.role, action, at: at) }
            // The customer's mail says who belongs to it, and so does a person's answer. A machine answers the customer alone.
            if let mail = message.interaction, mail.channel == .email, !byThirdParty,
                [.requester, .agent, .supervisor].contains(actor.role)
            {
                setCopies(mail.copies, byStaff: actor.role.isStaff)
            }
            let isFromOutside = actor.role == .requester || actor.isCorrespondent
            if actor.role == .requester || byThirdParty { moved?.endWait() }
            if isFromOutside {
                hasAskedTwice = hasAskedTwice || answers == 0 && status.isLive
                isRejected = false
                isForged = message.interaction?.isForged == true
                // Thanks beside "It works" wait for no answer.
                if action == .acceptSolution {
                    isUnread = true
                } else {
                    waitsSince = waitsSince ?? at
                }
            }
            // Not what the centre's machines say by themselves.
            guard actor.role != .system, actor.role != .intake || byThirdParty else { return }
            note(
                message,
                from: byThirdParty ? PrincipalID(message.from) : actor.id,
                isCustomers: isFromOutside,
                at
            )
        case .escalated(let handed):
            escalation = handed
        case .parked(let reason, let until):
            parkedReason = reason
            dueAt = until
            if until == nil { silence = Silence(since: at) }
        case .waiting(let reason, let solvedFor):
            pendingReason = reason
            silence = Silence(since: at, solvedFor: solvedFor)
        case .assignedFrom(let status, let until):
            assignedFrom = status
            dueAt = until
        case .declined(let agent):
            declinedBy = agent
        case .resolved(let instant, let closeAt):
            resolvedAt = instant
            solutionAfter = entryCount
            reopenWindow = TimeSpan(milliseconds: closeAt.rawValue - instant.rawValue)
        case .reopened:
            reopenCount += 1
            answeredSolution = nil
        case .fieldChanged(let name, _, let value):
            if actor.role == .requester { moved?.endWait() }
            set(name, to: value)
        case .tagChanged(let tag, let added):
            tags =
                added ? (tags + [tag]).sortedByBytes() : tags.filter { !$0.hasSameBytes(as: tag) }
        case .linked(let link):
            links.append(link)
        case .surveySubmitted(let word):
            survey = word
        case .senderMarked(let sender):
            mark(sender)
        case .reviewed(let latest):
            review = latest
        case .erased:
            erase()
        case .serviceLevel(let goal, _): mark(goal)
        case .calledForHelp(let reason): helpCalls.append(HelpCall(reason: reason, since: at))
        case .helped: endHelpCalls()
        case .deliveryEnded(let report):
            if report.isAnswer, !report.failure.isEmpty {
                waitsSince = waitsSince ?? at
                moved?.endWait()
            }
            guard report.isAwaited, undelivered > 0 else { return }
            undelivered -= 1
            if report.failure.isEmpty, report.entry > solutionAfter { lastWordAt = at }
        case .drafted:
            // The only event of its command.
            draftEntry = entryCount + 1
        case .interactionAttached(let contact, _):
            hasSpoken = hasSpoken || contact.isConversation && actor.role.isPerson
        case .noteAdded:
            break
        }
    }

    /// A public text of staff, or one that a timer sends in their name.
    private mutating func take(
        _ message: CaseMessage,
        by role: Role,
        _ action: ActionName,
        at: Timestamp
    ) {
        if role.isStaff {
            draftEntry = 0
            if firstResponseAt == nil { firstResponseAt = at }
            if role.isPerson {
                answers += 1
                endHelpCalls(.urgent)
            }
            waitsSince = nil
        } else if action == .remind {
            silence?.isReminded = true
        }
        guard role.isStaff || action == .noAnswer else { return }
        if message.interaction?.sentTo.isEmpty ?? true {
            lastWordAt = at
        } else {
            undelivered += 1
        }
    }

    private mutating func note(
        _ message: CaseMessage,
        from: PrincipalID,
        isCustomers: Bool,
        _ at: Timestamp
    ) {
        var (text, from) = (message.text, from)
        guard !text.isEmpty else { return }
        switch message.interaction?.channel {
        case .chat:
            guard let line = ChatTranscript.lines(of: text).last else { break }
            text = line.text
            if line.speaker != .visitor { from = PrincipalID(line.name) }
        // The text is a record of what was said.
        case .call: from = PrincipalID("")
        case .email, .api, nil: break
        }
        lastMessage = LastMessage(text, from: from, isCustomers: isCustomers, at: at)
    }

    /// A resolved case waits for the customer from the last word that reached them; while one is on its way, for that.
    private mutating func setCloseTime() {
        guard standing == .resolved, let resolvedAt, let reopenWindow else { return }
        let end = max(resolvedAt, lastWordAt ?? resolvedAt) + reopenWindow
        dueAt = undelivered > 0 ? nil : max(end, closesNotBefore ?? end)
    }

    private mutating func begin(_ new: NewCase) {
        title = new.title
        requester = new.requester
        channel = new.channel
        channelInfo = new.channelInfo
        queue = new.queue.id
        team = new.queue.team
        priority = new.priority
        tags = new.tags
        fields = new.fields
        links = new.links
        alsoFor = new.alsoFor
    }

    /// Leaves what belonged to the old status behind; what belongs to the new one comes by events of its own,
    /// which follow this one.
    private mutating func enter(
        _ to: CaseStatus,
        from: CaseStatus,
        by action: ActionName,
        at: Timestamp
    ) {
        if action == .delete {
            // Everything else waits for a restore.
            deletion = Deletion(from: from, at: at)
            status = to
            return
        }
        var from = from
        if let before = deletion?.from {
            deletion = nil
            status = before
            guard to != before else { return }
            from = before
        }
        if action == .withdraw { isWithdrawn = true }
        status = to
        if to == .open, let owner, ownerRole != .aiAgent {
            if firstWorker == nil { firstWorker = owner }
            if firstWorker != owner { wasHandedOn = true }
        }
        if action == .transferToQueue || action == .transferToAgent { wasHandedOn = true }
        parkedReason = nil
        pendingReason = nil
        dueAt = nil
        silence = nil
        isUnanswered = action == .noAnswer && to.isLive
        if to != .assigned { assignedFrom = nil }
        if to != .new { alsoFor = [] }
        if to != .new && to != .assigned { returnedFrom = nil }
        let move = moved
        // An offer that may still be declined is no beginning.
        if to != .new && to != .assigned || action == .takeBack { moved = nil }
        // An escalation lives on with an offer that may still be declined, and dies when somebody starts.
        if to != .escalated && to != .assigned { escalation = nil }
        // Its place in the queue: a decline gives it back, and waiting on in another status keeps it. Who lost their owner has
        // waited since the last word that nobody answered.
        if !to.hasOwner && to.isLive && from.hasOwner && action != .decline {
            queuedAt = waitsSince ?? at
        }
        // Past the end the instant of the resolve stays, for the figures.
        if to.isLive {
            if action == .comment, let resolvedAt, let reopenWindow {
                answeredSolution = AnsweredSolution(
                    at: resolvedAt,
                    reopenWindow: reopenWindow,
                    after: solutionAfter
                )
            }
            closesNotBefore = nil
            resolvedAt = nil
            reopenWindow = nil
            solutionAfter = 0
        } else {
            if action == .thanks, let answered = answeredSolution {
                resolvedAt = answered.at
                reopenWindow = answered.reopenWindow
                solutionAfter = answered.after
                closesNotBefore = at + CaseLimits.thankYouTime
            }
            answeredSolution = nil
            draftEntry = 0
        }
        if action == .takeBack, let move { undo(move) }
        if to == .closed { closedAt = at }
        if to == .archived { archivedAt = at }
    }

    private mutating func set(_ name: String, to value: String) {
        switch name {
        case FieldName.title: title = value
        case FieldName.requester:
            requester.principal = PrincipalID(value)
            forgetSenders()
        case FieldName.requesterName: requester.name = value
        case FieldName.requesterAddress:
            requester.address = value
            channelInfo.removeAll { $0.name == Self.answersTo }
        case FieldName.requesterPhone: requester.phone = value
        case FieldName.unread: isUnread = false
        case FieldName.priority: priority = Priority(label: value) ?? priority
        default:
            let custom = String(name.dropFirst(FieldName.customPrefix.count))
            fields.removeAll { $0.name.hasSameBytes(as: custom) }
            if !value.isEmpty { fields.append(NamedValue(custom, value)) }
            fields.sort { $0.name.precedesByBytes($1.name) }
        }
    }

    /// What could tell of the person or the matter. Queue, team, times and counts stay for the figures.
    private mutating func erase() {
        title = ""
        requester = Requester(principal: PrincipalID(""))
        channelInfo = []
        tags = []
        fields = []
        links = []
        escalation = nil
        returnedFrom = nil
        backSince = nil
        declinedBy = nil
        firstWorker = nil
        parkedReason = nil
        pendingReason = nil
        survey = nil
        review = nil
        senders = []
        lastMessage = nil
        alsoFor = []
        draftEntry = 0
        copies = []
        isUnread = false
        deletion = nil
        answeredSolution = nil
        helpCalls = []
        moved = nil
        assignedFrom = nil
        dueAt = nil
        silence = nil
        isUnanswered = false
        waitsSince = nil
        workedOnSince = nil
        answerClock = nil
        solutionClock = nil
    }

    private func assertInvariants() {
        guard !isErased else { return assert(title.isEmpty && dueAt == nil, "nothing is left") }
        let status = standing
        assert(status.hasOwner ? owner != nil : true, "\(status) has an owner")
        assert(status == .new || status == .escalated ? owner == nil : true, "\(status) has none")
        assert((owner == nil) == (ownerRole == nil), "an owner has a role")
        assert((status == .assigned) == (assignedFrom != nil), "an offer knows where it came from")
        assert(status == .escalated ? escalation != nil : true, "by whom, why and to whom")
        assert((status == .pending) == (pendingReason != nil), "pending says for what")
        assert((status == .parked) == (parkedReason != nil), "parked says why")
        assert(status == .resolved ? (dueAt == nil) == (undelivered > 0) : true, "a resolve closes")
        assert(draftEntry == 0 || status.isLive, "after the end nobody answers")
        assert(alsoFor.isEmpty || status == .new, "others may take what nobody has begun")
        assert(
            dueAt == nil || [.resolved, .parked, .pending, .assigned].contains(status),
            "nothing else is due"
        )
    }
}

extension ActionName {
    /// Says something of the case, and changes nothing that anybody decided on.
    var isMark: Bool {
        switch self {
        case .delivered, .deliveryFailed, .serviceLevel, .draft, .remind, .markRead, .callForHelp,
            .helped, .followQueue, .review:
            true
        default: false
        }
    }
}

extension Interaction {
    /// Both sides speak in it.
    var isConversation: Bool { channel == .call || channel == .chat }
}

extension Role {
    /// A human who handles cases.
    package var isPerson: Bool { self == .agent || self == .supervisor }

    /// Acts for the contact centre towards the requester.
    package var isStaff: Bool {
        switch self {
        case .agent, .supervisor, .aiAgent: true
        case .requester, .reviewer, .admin, .system, .intake: false
        }
    }
}
