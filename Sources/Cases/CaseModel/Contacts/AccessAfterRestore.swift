import Primitives

// The links in emails and the tokens of chats outlive a restore. So a restored case must shut out
// those whom it shut out later, or they would read the replies that are written from then on.

/// The people outside the help desk who can read a case, or write as its customer.
package struct CustomerAccess: Sendable {
    /// A loss of access that staff must hear of.
    package enum Loss: Equatable, Sendable {
        /// Holds the later customer's email address, else their phone number. May be empty.
        case customer(later: String)
        /// Holds the addresses that are no longer in Cc, or no longer the customer's.
        case addresses([String])
    }

    let customer: UserID
    let contact: String
    let cc: [String]
    let senders: [Sender]
    let isLiveChat: Bool
    let hasGuestSignedIn: Bool

    package init(_ record: CaseRecord) {
        customer = record.requester.identity
        contact = record.requester.email.isEmpty ? record.requester.phone : record.requester.email
        cc = record.cc
        senders = record.senders.filter { $0.kind == .customer || $0.kind == .participant }
        isLiveChat = record.isLiveChat
        hasGuestSignedIn = record.chat?.wasGuests == true
    }
}

extension CaseMachine {
    /// Returns the step that takes from a restored case the access that it has lost by `later`, in
    /// any status. Nil if there is none. `command` gives the step its actor and salt.
    ///
    /// A case that got another customer is left with none, unless `keepsCustomer`. The later
    /// customer may be the harm that the restore undoes, so staff decide.
    package static func limit(
        _ record: CaseRecord,
        by later: CustomerAccess,
        keepsCustomer: Bool,
        note: (CustomerAccess.Loss) -> String,
        _ command: CaseCommand,
        at: Timestamp,
        facts: ShardContext
    ) -> CaseStep? {
        guard !record.isErased else { return nil }
        let (then, old) = (CustomerAccess(record), record.requester)
        // An anonymous customer can't sign in, so their chat is all that they can lose.
        let isExchanged = then.customer != later.customer && !then.customer.isAnonymous
        var (events, lostCopies) = ([CaseEvent](), [String]())
        if isExchanged, !keepsCustomer {
            // A visitor's identity is this case's alone, and no reply can be sent to it.
            let nobody =
                "visitor:" + Hex.encode(SHA256Digest(hashing: command.salt).bytes.prefix(16))
            events = [
                (FieldName.requester, old.identity.rawValue, nobody),
                (FieldName.requesterName, old.name, ""),
                (FieldName.requesterEmail, old.email, ""),
                (FieldName.requesterPhone, old.phone, ""),
            ].filter { !$0.1.isEmpty }.map { .fieldChanged(name: $0, from: $1, to: $2) }
            events.append(.noteAdded(text: note(.customer(later: later.contact)), interaction: nil))
        } else {
            if then.isLiveChat,
                !later.isLiveChat || later.hasGuestSignedIn && !then.hasGuestSignedIn
            {
                events.append(.fieldChanged(name: FieldName.chatEnded, from: "", to: "yes"))
            }
            // An exchange that is undone on purpose has emptied both lists.
            let kept = isExchanged ? then : later
            let unmarked = then.senders.filter { !kept.senders.contains($0) }.map(\.email)
            lostCopies = then.cc.filter { !kept.cc.contains(where: $0.isSameAddress) }
            events += unmarked.map { .senderMarked(Sender(email: $0, kind: .other)) }
            let lost = lostCopies + unmarked.filter { !lostCopies.contains($0) }
            if !lost.isEmpty {
                events.append(.noteAdded(text: note(.addresses(lost)), interaction: nil))
            }
        }
        guard !events.isEmpty else { return nil }
        if record.awaitsSendTime {
            events += CommandContext(record: record, command: command, at: at, facts: facts)
                .scheduleChange(after: events)
        }
        var after = record.after(events, of: command, at: at, facts)
        after.cc.removeAll(where: lostCopies.contains)
        return CaseStep(command, events, from: record, to: after)
    }
}
