import Primitives

// Decides whether a case's customer is verified. No other place does.
//
// A channel that can't vouch for its sender names them anonymously, beside the address that they
// gave. The case then stands under that address at once, so that staff, export and erasure find it.
// The customer stays unverified until somebody shows that they read our emails at that address.
// The site can vouch for a chat's guest too, when they sign in. Staff's edits and phone calls change
// nothing about that.

extension UserID {
    /// True for a customer who is known only by a name or an invalid number. Namesakes share it.
    package var isNameOnly: Bool { rawValue.utf8.starts(with: "unverified:".utf8) }
    /// True for a person who is known only by one chat, form or call.
    package var isVisitor: Bool { rawValue.utf8.starts(with: "visitor:".utf8) }
    /// True if it is impossible to sign in under this identity.
    package var isAnonymous: Bool { isNameOnly || isVisitor }
}

extension Requester {
    /// The same details as somebody's mere claim, with which a new case begins unverified.
    package var asClaimed: Requester {
        var claimed = self
        if !identity.isAnonymous, !email.isEmpty { claimed.identity = .unverified(email) }
        return claimed
    }
}

extension NewCase {
    /// True if the case begins with an unverified customer.
    package var isUnverified: Bool {
        guard requester.identity.isAnonymous else { return false }
        return ContactURI.mail(requester.email) != nil
            || (channel == .chat || visitor != nil) && requester.identity.isVisitor
            || firstMessage.isUnverified || firstMessage.interaction?.isForged == true
    }

    /// Marks the first message if an unverified customer wrote it, and not staff or a colleague
    /// whom intake believes.
    mutating func markFirstMessage(by role: Role) {
        let isColleagues = !firstMessage.from.isEmpty && !firstMessage.isUnverified
        firstMessage.isUnverified = isUnverified && !role.isStaff && !isColleagues
    }
}

extension CaseEvent {
    /// True for a message whose author may not be who they claim to be.
    package var isUnverified: Bool {
        switch self {
        case .created(let new): new.firstMessage.isUnverified
        case .commentAdded(let message, _):
            message.isUnverified || message.interaction?.isForged == true
        default: false
        }
    }
}

extension Actor {
    /// True if the actor has shown that they read our emails about the case, by its link or by
    /// answering one.
    var hasOurEmail: Bool { answersOurEmail || isByLink && !isVisitor && !id.isAnonymous }
}

extension CaseRecord {
    /// The customer as a new case must name them, so that it is no more verified than this one.
    package var requesterOfNewCase: Requester { isUnverified ? requester.asClaimed : requester }

    mutating func beginVerification(of new: NewCase) {
        isUnverified = new.isUnverified
        standUnderAddress()
        // A forger would name themselves in Reply-To or Cc, and read the replies.
        guard new.firstMessage.isUnverified else { return }
        channelInfo.removeAll { $0.name == Self.replyTo }
        cc = []
    }

    /// Makes an anonymous customer's address their identity.
    mutating func standUnderAddress() {
        guard requester.identity.isAnonymous, let uri = ContactURI.mail(requester.email) else {
            return
        }
        requester.identity = UserID(uri)
    }

    /// True if `address` is the unverified customer's mailbox, with any plus tag.
    func isUnverifiedMailbox(_ address: String) -> Bool {
        guard isUnverified, let own = ContactURI.mail(requester.email) else { return false }
        return ContactURI.mail(address).map(ContactURI.quotaName) == ContactURI.quotaName(own)
    }
}

extension CaseLimits {
    /// A guest's chat without an address goes to whoever signs in within this time after its last
    /// message. Later on, that is more likely the next user of a shared computer.
    package static let guestSignInTime = TimeSpan.seconds(3600)
}

extension CaseRecord {
    /// Whether this guest's chat may become that of the customer with `address`, who has signed in
    /// in the same browser. A chat under another address may be another person's, who gets its emails.
    package func maySignIn(address: String, at now: Timestamp) -> Bool {
        guard isUnverified, isLiveChat, let signed = ContactURI.mail(address) else { return false }
        guard requester.email.isEmpty else { return ContactURI.mail(requester.email) == signed }
        return now < (lastMessage?.createdAt ?? createdAt) + CaseLimits.guestSignInTime
    }
}

extension CommandContext {
    func checkSignIn() throws(CaseRefusal) {
        guard case .signIn(_, _, let address) = command.action else { return }
        guard record.maySignIn(address: address, at: at) else {
            throw .invalid(field: "identity", reason: "may be another person's than the chat")
        }
    }

    /// The site's name and address replace those that the guest has typed.
    func signInEvents(as subject: String, name: String, address: String) -> [CaseEvent] {
        let old = record.requester
        var events: [CaseEvent] = []
        if !name.isEmpty, !name.hasSameBytes(as: old.name) {
            events.append(.fieldChanged(name: FieldName.requesterName, from: old.name, to: name))
        }
        if old.email.isEmpty {
            events.append(.fieldChanged(name: FieldName.requesterEmail, from: "", to: address))
        }
        events.append(.fieldChanged(name: FieldName.requesterSignedIn, from: "", to: subject))
        return events
    }

    /// Adds the verification to the events of a command that verifies the customer. Marks
    /// the messages of a customer who is still unverified.
    func verifying(_ events: [CaseEvent]) -> [CaseEvent] {
        guard record.isUnverified else { return events }
        if actor.hasOurEmail, command.action.name != .automaticReply {
            let address = record.requester.email
            return events + [
                .fieldChanged(name: FieldName.requesterVerified, from: "", to: address)
            ]
        }
        guard actor.role == .requester else { return events }
        return events.map { event in
            guard case .commentAdded(var message, false) = event else { return event }
            message.isUnverified = true
            return .commentAdded(message, byThirdParty: false)
        }
    }
}
