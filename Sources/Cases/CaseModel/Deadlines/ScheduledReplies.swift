import Primitives

// A scheduled reply is an entry that only staff read, and a timer of its case. The timer makes it its
// author's ordinary reply. Any command that could make the reply wrong turns it into a draft.

extension CaseLimits {
    /// The number of days that a reply can be scheduled ahead. A later time is usually a typing error.
    package static let scheduleDaysMax: Int64 = 90
}

extension CaseRecord {
    /// True while a scheduled reply waits for its time.
    package var awaitsSendTime: Bool { replyDueAt != nil }

    /// The time at which the scheduled reply is sent. Nil if there is none, or only a draft.
    package var replyDueAt: Timestamp? {
        schedule.flatMap { $0.holdReason == nil ? $0.sendAt : nil }
    }
}

extension CaseCommand {
    /// Returns the reply that takes the place of this `sendScheduledReply`. A timer sends it as its
    /// author, and a person as their own.
    ///
    /// - Parameters:
    ///   - message: the content of the case's scheduled reply.
    ///   - record: the case.
    ///   - scheduler: the salt and origin of the command that scheduled the reply.
    ///   - incarnation: the cluster's present incarnation, for the Message-ID.
    /// - Returns: a reply or a solution, which also ends the schedule.
    package func reply(
        scheduled message: ScheduledMessage,
        on record: CaseRecord,
        scheduler: SaltedActor,
        incarnation: UInt64
    ) -> CaseCommand {
        var reply = replying(message.text, resolves: message.resolves, on: record)
        if actor.role == .system, let schedule = record.schedule {
            reply.actor = Actor(id: schedule.author, role: schedule.role, origin: scheduler.origin)
            // The author's right to reply was checked when they scheduled it.
            reply.actor.teams = [record.team]
            // A timer's own salt is predictable, and would let an erased text be guessed.
            let salt = SHA256Digest(hashing: scheduler.salt).bytes.prefix(CaseLimits.saltBytes)
            reply.salt = Array(salt)
            let domain = message.mailDomain
            reply.mail =
                domain.isEmpty ? nil : MailContext(domain: domain, incarnation: incarnation)
        }
        func recipients(_ name: String) -> [String] {
            message.interaction?.info.filter { $0.name == name }.map(\.value) ?? []
        }
        reply.copies = CopyChoice(
            added: recipients(Interaction.copy),
            isExact: true,
            blind: recipients(Interaction.blindCopy)
        )
        reply.attachments = message.interaction?.attachments.filter { !$0.isRedacted } ?? []
        (reply.setsPending, reply.reopenWindow) = (message.setsPending, message.reopenWindow)
        (reply.articles, reply.isScheduled) = (message.articles, true)
        return reply
    }

    fileprivate func replying(_ text: String, resolves: Bool, on record: CaseRecord) -> CaseCommand
    {
        var reply = self
        reply.action =
            resolves && record.status != .resolved
            ? .resolve(note: "", message: text) : .reply(CaseMessage(text: text))
        return reply
    }
}

extension CommandContext {
    /// Returns the content of a `sendLater`. Refuses a reply that could not be sent now.
    func scheduled(
        _ text: String,
        for sendAt: Timestamp,
        resolves: Bool
    ) throws(CaseRefusal) -> ScheduledMessage {
        guard sendAt > at else { throw .invalid(field: "send_at", reason: "not in the future") }
        let days = CaseLimits.scheduleDaysMax
        guard sendAt <= at + .days(days) else {
            throw .invalid(field: "send_at", reason: "more than \(days) days from now")
        }
        guard !record.awaitsSendTime else {
            throw .invalid(field: "scheduled_reply", reason: "the case has one: cancel it first")
        }
        let reply = command.replying(text, resolves: resolves, on: record)
        let events = try CaseMachine.decide(record, reply, at: at, facts: facts).get()
        // The reply goes to the recipients that its author saw.
        let copies = events.compactMap(\.outgoingMail).last?.mail.info ?? []
        return ScheduledMessage(
            text: text,
            sendAt: sendAt,
            interaction: copies.isEmpty ? nil : Interaction(channel: .api, info: copies),
            resolves: resolves,
            setsPending: command.setsPending,
            reopenWindow: command.reopenWindow,
            articles: command.articles,
            mailDomain: command.mail?.domain ?? ""
        )
    }

    /// See `Transition.Guard.replyWaits` and `hasScheduledReply`.
    func checkSchedule(mustWait: Bool) throws(CaseRefusal) {
        var (entry, mustWait) = (UInt64(0), mustWait)
        switch command.action {
        case .sendNow(let named): entry = named
        case .cancelSend(let named, let discard): (entry, mustWait) = (named, !discard)
        default: break
        }
        guard let schedule = record.schedule, entry == 0 || entry == schedule.entry else {
            throw .invalid(field: "scheduled_reply", reason: "there is none: it may have been sent")
        }
        guard !mustWait || record.awaitsSendTime else {
            throw .invalid(
                field: "scheduled_reply",
                reason:
                    "is a draft now: read the case, then send its text as a new reply, or discard it"
            )
        }
    }

    /// Returns the event, if any, with which a command's `events` end the scheduled reply's wait.
    func scheduleChange(after events: [CaseEvent]) -> [CaseEvent] {
        if command.isScheduled { return [.scheduleEnded(isSent: true)] }
        guard ![.erase, .holdReply].contains(command.action.name) else { return [] }
        return events.lazy.compactMap(holdReason).first.map { [.replyHeld($0)] } ?? []
    }

    private func holdReason(_ event: CaseEvent) -> HoldReason? {
        switch event {
        case .commentAdded where actor.role.isStaff: .otherReply
        case .commentAdded(_, let byThirdParty) where byThirdParty || actor.role == .requester:
            .newMessage
        case .statusChanged(_, _, .rejectSolution, _): .newMessage
        case .callChanged(let change) where !change.call.isOutbound && change.event != .timeout:
            .newMessage
        case .assigneeChanged: .newAssignee
        case .fieldChanged(FieldName.requester, _, _),
            .fieldChanged(FieldName.requesterEmail, _, _):
            .newRecipient
        case .mergedInto, .mergeReceived: .merged
        case .statusChanged(_, let status, _, _) where !status.hasAssignee: .caseEnded
        default: nil
        }
    }
}
