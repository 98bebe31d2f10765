import CaseClient
import CaseModel
import Translations

extension Language {
    /// Returns a message for the user, based on the error's kind. The error's own message is meant
    /// for programs and logs.
    func refusal(_ error: CaseClientError, namesField: Bool = true) -> String {
        guard let kind = error.kind else {
            return words(for: error.code == .deadlineExceeded ? .outcomeUnknown : .damaged)
        }
        let (name, isInvalid) = (error.fieldName, kind == .invalid)
        let advised = isInvalid ? advice(for: error) : nil
        let text = words(forLimitOf: error) ?? advised ?? words(for: kind)
        guard namesField, isInvalid || [.exists, .missing, .tooLong, .tooMany].contains(kind),
            let label = label(ofField: name)
        else { return text }
        return self("\(label): \(text)", context: "a field's label and its error")
    }

    func words(for kind: ErrorKind) -> String {
        switch kind {
        case .alreadyDone: self("This has already been done.")
        case .otherCustomer:
            self(
                "That address belongs to another customer. If they are the same person, ask an admin to move it."
            )
        case .draftsOnly: self("In this queue, AI agents can only write drafts.")
        case .needsSupervisor: self("This case was escalated, so only a supervisor can do that.")
        case .notByLink:
            self(
                "The link in our email lets you read, reply to, close and rate this case. For anything else, write to us."
            )
        case .notDue: self("It is too early for that.")
        case .notFound: self("That no longer exists.")
        case .notAssignee: self("Only the case's assignee or a supervisor can do that.")
        case .notRequester: self("This case belongs to another customer.")
        case .unreachable:
            self("A reply can't reach this customer. Add their email address, or call them.")
        case .overLimit: self("That would exceed the agent's case limit.")
        case .assigneeActive:
            self("A teammate is working on this case. Ask them or a supervisor to transfer it.")
        case .staleVersion: self("This case was updated in the meantime.")
        case .unsuitableAgent:
            self("That teammate is unavailable, is not in the case's team, or lacks its skills.")
        case .wrongRole: self("You don't have permission to do that.")
        case .wrongStatus: self("That is not possible in the case's current status.")
        case .wrongTeam: self("This case belongs to another team.")
        case .exists: self("This is already in use.")
        case .invalid: self("This value is not valid.")
        case .missing: self("This field is required.")
        case .tooLarge, .tooLong: self("This is too long.")
        case .tooMany: self("The limit has been reached.")
        case .directoryChanged:
            self("Somebody else changed this in the meantime. Check it and try again.")
        case .inUse: self("This is still in use.")
        case .lastAdmin: self("This would leave no admin. Make somebody else an admin first.")
        case .readOnly: self("This is a read-only copy of a backup. Nothing can be changed here.")
        case .noClockStep: self("The clock is already correct.")
        case .version: self("An admin must upgrade the cluster before this works.")
        case .archiveRunIncomplete, .archiveRunActive, .invalidChange, .wrongArchiveRun:
            self("The cluster can't do that right now.")
        case .damaged, .misconfigured: self("Something went wrong. Please tell an admin.")
        case .attachmentDamaged: self("This file is damaged and can't be downloaded.")
        case .bucketUnavailable: self("Older files can't be read right now. Try again later.")
        case .diskFull, .storage:
            self("Nothing can be saved right now. Your text is kept here. Please tell an admin.")
        case .quotaExceeded:
            self("There is no room for this attachment right now. Send your message without it.")
        case .modelFailed: self("The language model gave no usable answer.")
        case .keyReused: self("This form was already sent. Reload the page.")
        case .queueClosed: self("That queue is being removed. Choose another one.")
        case .rateLimited, .visitorLimit: self("Too many requests. Wait a minute and try again.")
        case .unauthenticated: self("Please sign in again.")
        case .cancelled, .directoryOld, .feedTooOld, .notLeader, .outcomeUnknown, .overloaded,
            .staleEpoch, .starting, .stopping, .watchReplaced:
            self("The server is not responding. Try again in a moment; nothing is sent twice.")
        }
    }

    /// A text's limit counts bytes, and a letter may take more than one.
    func tooLong(_ bytesMax: some BinaryInteger) -> String {
        self("This is too long. The limit is about \(bytesMax) characters.")
    }

    func tooMany(_ limit: some BinaryInteger) -> String {
        self("These are too many. The limit is \(limit).")
    }

    /// Names the limit that a field exceeds.
    private func words(forLimitOf error: CaseClientError) -> String? {
        guard let limit = error.limit else { return nil }
        switch error.kind {
        case .tooLong: return tooLong(limit)
        case .tooMany: return tooMany(limit)
        default: return self("Choose a date in the future, in \(String(limit)) at the latest.")
        }
    }

    /// Says what a valid value looks like, for the fields that have only one kind of mistake.
    private func advice(for error: CaseClientError) -> String? {
        switch error.field == "requester.email" ? "to" : error.fieldName {
        case "until": self("Choose a date and time in the future.")
        case "to", "cc", "bcc", "requester_email":
            self("Enter a valid email address that is not one of your support addresses.")
        case "add_identities":
            self("Enter the customer's email address, or a phone number with its country code.")
        case "into": self("The other case can't take this one. It may have been closed or merged.")
        case "call": self("The phone still rings. Merge when the call is answered or over.")
        case "send_at":
            self(
                "Choose a time in the future, at most \(Int(CaseLimits.scheduleDaysMax)) days from now."
            )
        case "scheduled_reply":
            self("The scheduled reply has changed in the meantime. Check the conversation.")
        case "sure": self("Tick the box to confirm.")
        default: error.namesUnknownItem ? words(for: .notFound) : nil
        }
    }

    /// Returns the label of a request's field, or nil if no form has that field.
    private func label(ofField name: String) -> String? {
        switch name {
        case "name", "display_name": self("Name")
        case "email", "emails", "addresses", "requester_email": self("Email address")
        case "phone", "requester_phone": self("Phone number")
        case "title": self("Subject")
        case "text", "message", "question": self("Message")
        case "note": self("Internal note")
        case "notes": self("Close notes")
        case "requester": self("Customer")
        case "reason": self("Reason")
        case "party": self("Third party")
        case "agent": self("Agent")
        case "queue": self("Queue")
        case "tag", "tags": self("Tags")
        case "query": self("Search")
        default: nil
        }
    }
}

extension CaseClientError {
    /// Whether an invalid field names a queue, a team or another item that does not exist.
    var namesUnknownItem: Bool { message.hasSuffix(" of this name") }
}
