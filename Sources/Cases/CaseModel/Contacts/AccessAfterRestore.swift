import Primitives

// The links in emails and the tokens of chats outlive a restore. So a restored case must shut out
// those whom it shut out later, or they would read the replies that are written from then on.

/// The people outside the help desk who can open a case.
package struct CustomerAccess: Equatable, Sendable {
    package var customer: UserID
    /// The customer's email address, else their phone number. May be empty.
    package let contact: String
    let isLiveChat: Bool
    let hasGuestSignedIn: Bool

    package init(_ record: CaseRecord) {
        customer = record.requester.identity
        contact = record.requester.email.isEmpty ? record.requester.phone : record.requester.email
        isLiveChat = record.isLiveChat
        hasGuestSignedIn = record.chat?.wasGuests == true
    }
}

extension CaseMachine {
    /// Returns the step that takes from a restored case the access that it has lost by `later`, in
    /// any status. Nil if there is none.
    ///
    /// A case that got another customer is left with none, and gets `note`. The later customer may
    /// be the harm that the restore undoes, so staff decide.
    package static func limit(
        _ record: CaseRecord,
        by later: CustomerAccess,
        note: String,
        as name: UserID,
        salt: [UInt8],
        at: Timestamp,
        facts: ShardContext
    ) -> (CaseStep, CaseCommand)? {
        guard !record.isErased else { return nil }
        let (then, old) = (CustomerAccess(record), record.requester)
        let losesChat = !later.isLiveChat || later.hasGuestSignedIn && !then.hasGuestSignedIn
        var events: [CaseEvent]
        // An anonymous customer can't sign in, so their chat is all that they can lose.
        if then.customer != later.customer, !then.customer.isAnonymous {
            let changes = [
                (FieldName.requester, old.identity.rawValue, UserID.unverified("").rawValue),
                (FieldName.requesterName, old.name, ""),
                (FieldName.requesterEmail, old.email, ""),
                (FieldName.requesterPhone, old.phone, ""),
            ]
            events = changes.filter { !$0.1.isEmpty }.map {
                .fieldChanged(name: $0, from: $1, to: $2)
            }
            events.append(.noteAdded(text: note, interaction: nil))
        } else if then.isLiveChat, losesChat {
            events = [.fieldChanged(name: FieldName.chatEnded, from: "", to: "yes")]
        } else {
            return nil
        }
        let command = CaseCommand(
            actor: Actor(id: name, role: .system),
            target: record.id,
            action: .update(FieldUpdate()),
            salt: salt
        )
        if record.awaitsSendTime {
            events += CommandContext(record: record, command: command, at: at, facts: facts)
                .scheduleChange(after: events)
        }
        let after = record.after(events, of: command, at: at, facts)
        return (CaseStep(command, events, from: record, to: after), command)
    }
}
