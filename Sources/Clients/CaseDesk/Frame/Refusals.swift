import CaseClient
import Translations

extension Language {
    /// Returns a message for the user, based on the error's kind. The error's own message is meant
    /// for programs and logs.
    func refusal(_ error: CaseClientError, namesField: Bool = true) -> String {
        guard let kind = error.kind else { return self("That did not work") }
        let isMissing = kind == .invalidRequest && error.message.hasSuffix("is required")
        let text = words(for: isMissing ? .missing : kind)
        guard namesField, let field = field(error.field) else { return text }
        return [.exists, .invalid, .invalidRequest, .missing, .tooLong, .tooMany].contains(kind)
            ? "\(field): \(text)" : text
    }

    func words(for kind: ErrorKind) -> String {
        switch kind {
        case .alreadyDone:
            self("That was done before, and can be done once.")
        case .otherCustomer:
            self(
                "That address belongs to another customer. If they are one person, ask an admin to move it."
            )
        case .draftsOnly:
            self("In this queue programs write drafts, and people send them.")
        case .needsSupervisor:
            self("It was handed up to a supervisor: they alone can do that.")
        case .notByLink:
            self(
                "The link in an email lets you read, answer, close and rate this case. For anything else, write to us."
            )
        case .notDue: self("It is too early for that.")
        case .notFound: self("That is not there any more.")
        case .notOwner:
            self("Only whoever has the case can do that.")
        case .notRequester:
            self("This case belongs to another customer.")
        case .noWay:
            self("Nobody would read it: add the customer's mail address, or call them.")
        case .overLimit:
            self("They have as many cases as they can take.")
        case .ownerAtWork:
            self("A colleague has this case and is at work on it: ask them, or a supervisor.")
        case .staleVersion: self("Something happened while you wrote.")
        case .unsuitableAgent:
            self(
                "This colleague can't have it: they are not there, not in its team, or lack its skills."
            )
        case .wrongRole: self("That is not for you to do.")
        case .wrongStatus:
            self("The case has moved on: that can't be done with it now.")
        case .wrongTeam:
            self("The case belongs to another team.")
        case .exists: self("Somebody or something has that already.")
        case .invalid, .invalidRequest: self("This value is not valid.")
        case .missing: self("This field is required.")
        case .tooLarge, .tooLong: self("That is too long.")
        case .tooMany: self("Those are too many.")
        case .directoryChanged:
            self("Somebody has changed this meanwhile: look at it again.")
        case .inUse: self("It is still in use.")
        case .lastAdmin:
            self(
                "Nobody could manage this centre after that: give another admin an access token first."
            )
        case .readOnly:
            self("This is a backup, opened for reading. Nothing can be changed here.")
        case .noClockStep: self("The clock is right by now.")
        case .idUsed, .nightIncomplete, .nightRunning, .noPeers, .unfitChange, .version,
            .wrongNight:
            self("The machines can't do that now.")
        case .damaged, .misconfigured: self("That did not work.")
        case .diskFull, .storage:
            self(
                "Nothing can be saved just now: tell your admin. What you have typed is kept here."
            )
        case .attachmentCapacityExceeded:
            self("There is no room for this attachment just now. Send your message without it.")
        case .keyReused:
            self("That was sent before. Open the page again.")
        case .queueClosed:
            self("That queue is being removed: choose another one.")
        case .tooManyCalls:
            self("That was a lot at once. Wait a minute.")
        case .unauthenticated: self("Sign in again.")
        case .cancelled, .directoryOld, .feedTooOld, .notLeader, .outcomeUnknown, .overloaded,
            .staleEpoch,
            .starting, .stopping, .watchReplaced:
            self("No answer just now. Try again in a moment: nothing is done twice.")
        }
    }

    /// Returns the form label for a request field, or nil if no form has that field.
    private func field(_ path: String) -> String? {
        switch path.split(separator: ".").last?.prefix(while: { $0 != "[" }) {
        case "name", "display_name": self("Name")
        case "address", "addresses", "requester_address": self("Mail address")
        case "phone", "requester_phone": self("Phone")
        case "title": self("Subject")
        case "text", "message", "question": self("Message to the customer")
        case "note": self("Resolution note (internal, optional)")
        case "notes": self("Close notes (internal)")
        case "requester": self("Customer")
        case "reason": self("Reason")
        case "party", "agent": self("To whom")
        case "queue": self("Queue")
        case "tag", "tags": self("Tags")
        case "words": self("Case or customer")
        default: nil
        }
    }
}
