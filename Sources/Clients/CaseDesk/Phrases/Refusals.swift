import CaseClient

extension Phrases {
    /// Returns a message for the user, based on the error's kind. The error's own message is meant
    /// for programs and logs.
    func refusal(_ error: CaseClientError) -> String {
        guard let kind = error.kind else { return self.failed }
        let isMissing = kind == .invalidRequest && error.message.hasSuffix("is required")
        let words = Self.words(for: isMissing ? .missing : kind)
        let text = isSwedish ? words.1 : words.0
        guard let field = field(error.field) else { return text }
        return [.exists, .invalid, .invalidRequest, .missing, .tooLong, .tooMany].contains(kind)
            ? "\(field): \(text)" : text
    }

    /// Returns the message in English and in Swedish.
    static func words(for kind: ErrorKind) -> (String, String) {
        switch kind {
        case .alreadyDone:
            (
                "That was done before, and can be done once.",
                "Det är redan gjort, och kan göras en gång."
            )
        case .otherCustomer:
            (
                "That address belongs to another customer. If they are one person, ask an admin to move it.",
                "Adressen tillhör en annan kund. Om det är samma person, be en administratör flytta den."
            )
        case .draftsOnly:
            (
                "In this queue programs write drafts, and people send them.",
                "I den här kön skriver program utkast, som människor skickar."
            )
        case .needsSupervisor:
            (
                "It was handed up to a supervisor: they alone can do that.",
                "Det är eskalerat till en arbetsledare: bara de kan göra det."
            )
        case .notByLink:
            (
                "The link in an email lets you read, answer, close and rate this case. For anything else, write to us.",
                "Med länken i mejlet kan du läsa, svara, stänga och betygsätta. Skriv till oss om allt annat."
            )
        case .notDue: ("It is too early for that.", "Det är för tidigt för det.")
        case .notFound: ("That is not there any more.", "Det finns inte längre.")
        case .notOwner:
            ("Only whoever has the case can do that.", "Bara den som har ärendet kan göra det.")
        case .notRequester:
            ("This case belongs to another customer.", "Ärendet hör till en annan kund.")
        case .noWay:
            (
                "Nobody would read it: add the customer's mail address, or call them.",
                "Ingen skulle läsa det: lägg till kundens e-postadress eller ring."
            )
        case .overLimit:
            (
                "They have as many cases as they can take.",
                "Den personen har redan så många ärenden som ryms."
            )
        case .ownerAtWork:
            (
                "A colleague has this case and is at work on it: ask them, or a supervisor.",
                "En kollega arbetar med ärendet: fråga kollegan eller en arbetsledare."
            )
        case .staleVersion: ("Something happened while you wrote.", "Något hände medan du skrev.")
        case .unsuitableAgent:
            (
                "This colleague can't have it: they are not there, not in its team, or lack its skills.",
                "Kollegan kan inte få det: inte på plats, inte i arbetslaget eller utan rätt kompetens."
            )
        case .wrongRole: ("That is not for you to do.", "Det har du inte behörighet till.")
        case .wrongStatus:
            (
                "The case has moved on: that can't be done with it now.",
                "Ärendet har gått vidare: det går inte att göra nu."
            )
        case .wrongTeam:
            ("The case belongs to another team.", "Ärendet hör till ett annat arbetslag.")
        case .exists: ("Somebody or something has that already.", "Det är upptaget.")
        case .invalid, .invalidRequest: ("This value is not valid.", "Värdet är inte giltigt.")
        case .missing: ("This field is required.", "Fältet måste fyllas i.")
        case .tooLarge, .tooLong: ("That is too long.", "Det är för långt.")
        case .tooMany: ("Those are too many.", "Det är för många.")
        case .directoryChanged:
            (
                "Somebody has changed this meanwhile: look at it again.",
                "Någon har ändrat det under tiden: titta på det igen."
            )
        case .inUse: ("It is still in use.", "Det används fortfarande.")
        case .lastAdmin:
            (
                "Nobody could manage this centre after that: give another admin an access token first.",
                "Ingen skulle kunna sköta systemet efter det: ge en annan administratör en åtkomstnyckel först."
            )
        case .readOnly:
            (
                "This is a backup, opened for reading. Nothing can be changed here.",
                "Det här är en säkerhetskopia, öppnad för läsning. Inget kan ändras här."
            )
        case .noClockStep: ("The clock is right by now.", "Klockan går redan rätt.")
        case .idUsed, .nightIncomplete, .nightRunning, .noPeers, .unfitChange, .version,
            .wrongNight:
            ("The machines can't do that now.", "Maskinerna kan inte göra det nu.")
        case .damaged, .misconfigured: ("That did not work.", "Det gick inte.")
        case .diskFull, .storage:
            (
                "Nothing can be saved just now: tell your admin. What you have typed is kept here.",
                "Inget kan sparas just nu: säg till administratören. Det du har skrivit finns kvar här."
            )
        case .attachmentCapacityExceeded:
            (
                "There is no room for this attachment just now. Send your message without it.",
                "Det finns inte plats för bilagan just nu. Skicka meddelandet utan den."
            )
        case .keyReused:
            (
                "That was sent before. Open the page again.",
                "Det är redan skickat. Öppna sidan igen."
            )
        case .queueClosed:
            (
                "That queue is being removed: choose another one.",
                "Kön håller på att tas bort: välj en annan."
            )
        case .tooManyCalls:
            (
                "That was a lot at once. Wait a minute.",
                "Det blev mycket på en gång. Vänta en minut."
            )
        case .unauthenticated: ("Sign in again.", "Logga in igen.")
        case .cancelled, .directoryOld, .feedTooOld, .notLeader, .outcomeUnknown, .overloaded,
            .staleEpoch,
            .starting, .stopping, .watchReplaced:
            (
                "No answer just now. Try again in a moment: nothing is done twice.",
                "Inget svar just nu. Försök igen om en stund: inget görs två gånger."
            )
        }
    }

    /// Returns the form label for a request field, or nil if no form has that field.
    private func field(_ path: String) -> String? {
        switch path.split(separator: ".").last?.prefix(while: { $0 != "[" }) {
        case "name", "display_name": self.name
        case "address", "addresses", "requester_address": self.address
        case "phone", "requester_phone": self.phone
        case "title": self.subjectLabel
        case "text", "message", "question": self.message
        case "note": self.solutionNote
        case "notes": self.closeNotes
        case "requester": self.customerLabel
        case "reason": self.reasonLabel
        case "party", "agent": self.whom
        case "queue": self.queue
        case "tag", "tags": self.tags
        case "words": self.find
        default: nil
        }
    }
}
