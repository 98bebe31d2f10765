import Primitives

// A chat is a case whose lines are replies. An agent's line writes no delivery, but sets a timer.
// When that fires, all replies that the visitor has not seen leave as one email.

extension LiveChatRecord {
    /// True if a reply has neither been seen nor gone into an email.
    var hasUnseenReply: Bool { lastReply > settledThrough }

    /// The replies up to this entry need no email.
    var settledThrough: UInt64 { max(seenThrough, emailedThrough) }

    /// Returns what has become of the chat reply with this entry number.
    package func state(ofReply number: UInt64) -> ReplyState {
        if number <= seenThrough { return .seen }
        if number <= emailedThrough { return .emailed }
        return number <= missedThrough ? .noEmail : .sent
    }
}

extension CaseRecord {
    /// True while a visitor's token opens the case, and replies go to the widget.
    package var isLiveChat: Bool { chat?.isOver == false }

    /// True while a reply has not reached the customer, by email or in the chat, or waits for its
    /// time. The customer's time to respond does not run meanwhile.
    var isReplyUnderway: Bool { undelivered > 0 || chat?.emailAt != nil || awaitsSendTime }

    /// Returns the case after its visitor has seen the entries up to `number`. This is no command,
    /// so the version stays. Returns nil unless a reply is newly seen.
    package func seen(through number: UInt64, service: QueueService?, at: Timestamp) -> CaseRecord?
    {
        guard var chat, isLiveChat, status != .deleted,
            min(number, chat.lastReply) > chat.seenThrough
        else { return nil }
        var record = self
        let wasWaiting = chat.hasUnseenReply
        chat.seenThrough = min(number, entryCount)
        if wasWaiting, !chat.hasUnseenReply { (chat.emailAt, record.lastWordAt) = (nil, at) }
        record.chat = chat
        record.setCloseTime()
        record.setNoReplyTimes(service)
        return record
    }

    /// Applies an event's effects on the chat. `number` is the event's entry number.
    mutating func applyToChat(_ event: CaseEvent, number: UInt64, by actor: Actor, at: Timestamp) {
        if case .created(let new) = event, !new.chatWidget.isEmpty {
            chat = LiveChatRecord(widget: new.chatWidget)
            chat?.holder = new.chatHolder
        }
        guard var chat else { return }
        // The case waits for the customer only if a reply is the last thing that happened.
        if case .statusChanged(_, _, let action, _) = event, action != .reply {
            chat.setsPending = false
        }
        if case .commentAdded = event { chat.setsPending = false }
        // A visitor who has typed Ann's address must not read what Ann writes.
        if entryCount > 0, actor.role == .requester, !actor.isVisitor { chat.isOver = true }
        switch event {
        case .commentAdded(let message, byThirdParty: false):
            if let reply = message.chat {
                (chat.lastReply, chat.emailAt) = (number, reply.emailAt)
                (chat.mailDomain, chat.setsPending) = (reply.mailDomain, reply.setsPending)
            }
        case .commentAdded(_, byThirdParty: true):
            // Staff's next reply may answer this email, for example from the customer's other
            // address.
            if actor.isCorrespondent, chat.emailedThrough > 0 { chat.isOver = true }
        case .repliesUnseen(_, let mail):
            chat.emailAt = nil
            if mail == nil {
                (chat.missedThrough, lastWordAt) = (chat.lastReply, at)
            } else {
                chat.emailedThrough = chat.lastReply
                undelivered += 1
            }
        case .fieldChanged(FieldName.requester, _, _):
            // The replies to the former customer are not the new one's to read.
            (chat.isOver, chat.emailAt) = (true, nil)
            (chat.missedThrough, chat.lastReply) = (max(chat.missedThrough, chat.lastReply), 0)
        case .fieldChanged(FieldName.requesterVerified, _, _): chat.isOver = true
        case .fieldChanged(FieldName.requesterSignedIn, _, _): chat.wasGuests = true
        case .fieldChanged(FieldName.chatEnded, _, _):
            (chat.isOver, chat.isEndedByVisitor) = (true, true)
            // A chat that nobody has taken returns to its queue, or it would fill a place that is
            // kept for live ones. One that a colleague has handed on stays where it was sent.
            if isRinging { nextTimerAt = firstWorker == nil ? at : nil }
        case .fieldChanged(FieldName.requesterEmail, _, _):
            if chat.hasUnseenReply, mailAddress != nil { chat.emailAt = chat.emailAt ?? at }
        default: break
        }
        self.chat = chat
    }
}

extension CommandContext {
    /// True if the command's public message goes to the widget. Only an email can carry a reply
    /// with Cc or Bcc, and automatic reminders are for a visitor who has gone.
    var repliesInChat: Bool {
        guard record.isLiveChat, actor.role.speaksForCompany else { return false }
        let hasCopies = !command.copies.added.isEmpty || !command.copies.blind.isEmpty
        return !hasCopies || command.mail == nil || record.mailAddress == nil
    }

    /// The mark of a reply that goes to the widget.
    var chatReply: ChatReply {
        let isForAssignee = actor.role.isPerson && (record.assignee ?? actor.id) == actor.id
        return ChatReply(
            emailAt: at + (command.chat ?? ChatContext()).emailDelay,
            // The address may only have been typed, so the built-in AI agent's lines stay in the chat.
            mailDomain: actor.id == .assistant ? "" : command.mail?.domain ?? "",
            setsPending: isForAssignee && asksForPending
        )
    }

    /// The event with which the timer ends the wait of the unseen replies.
    var repliesUnseen: CaseEvent {
        let mail = record.mailAddress.flatMap {
            command.mail?.interaction(to: $0, of: record.id, entry: record.entryCount + 1, at: at)
        }
        return .repliesUnseen(after: record.chat?.settledThrough ?? 0, mail: mail)
    }

    /// Lets a visitor change their name, and give the address that replies go to once.
    func checkVisitorsUpdate() throws(CaseRefusal) {
        guard case .update(let update) = command.action else { return }
        let allowed = FieldUpdate(
            requesterName: update.requesterName,
            requesterEmail: update.requesterEmail
        )
        guard update == allowed, record.isUnverified else {
            throw .invalid(
                field: "update",
                reason: "a visitor who is not signed in can give a name and an address, no more"
            )
        }
        guard let address = update.requesterEmail else { return }
        guard ContactURI.mail(address) != nil else {
            throw .invalid(field: FieldName.requesterEmail, reason: "is not an email address")
        }
        // The link in an email opens the case for as long as its customer stays. With a second
        // address, the holder of one would read what the holder of the other writes.
        let old = record.requester.email
        guard old.isEmpty || old.hasSameBytes(as: address) else {
            throw .invalid(field: FieldName.requesterEmail, reason: "only staff can change it")
        }
    }
}
