import ClusterPrimitives

extension CaseAction {
    /// The action's name in the table, the audit and the protocol. Each name has the number of its action's field.
    package var name: ActionName {
        if case .create(let new) = self, new.asOwner { return .createAsOwner }
        guard let name = ActionName(rawValue: fieldNumber) else {
            preconditionFailure("action \(fieldNumber) has no ActionName")
        }
        return name
    }
}

extension CaseAction {
    /// The texts that it carries, by the names that refusals use.
    var texts: [(field: TextField, text: String)] {
        switch self {
        case .comment(let message), .automaticReply(let message): [(.text, message.text)]
        case .note(let text), .release(let text): [(.note, text)]
        case .draft(let text), .answerWithoutTaking(let text): [(.text, text)]
        case .decline(let reason), .rejectSolution(let reason), .reopen(let reason),
            .delete(let reason), .erase(let reason), .park(let reason, _),
            .transferToQueue(_, let reason), .transferToAgent(_, let reason),
            .reassign(_, let reason), .assign(_, let reason):
            [(.reason, reason)]
        case .escalate(let reason, _, let summary): [(.reason, reason), (.summary, summary)]
        case .requestInfo(let question, _): [(.question, question)]
        case .waitForExternal(let party, let reason): [(.party, party), (.reason, reason)]
        case .proposeSolution(let note, let message): [(.note, note), (.message, message)]
        case .close(let notes): [(.notes, notes)]
        case .attachInteraction(_, let text): [(.text, text)]
        case .submitSurvey(let survey): [(.text, survey.text)]
        case .deliveryFailed(let report): [(.reason, report.failure)]
        case .acceptSolution(let words): [(.text, words)]
        case .create, .accept, .assignToMe, .resume, .update, .addTag,
            .removeTag, .link, .closeByTimer, .archive, .delivered, .serviceLevel, .restore,
            .withdraw, .thanks, .remind, .noAnswer, .markRead, .callForHelp, .helped, .takeBack,
            .followQueue:
            []
        }
    }

    /// This text is there and not blank.
    func carries(_ field: TextField) -> Bool {
        texts.contains { $0.field == field && !$0.text.isBlank }
    }

    /// Why; empty where nobody said.
    var reason: String { texts.first { $0.field == .reason }?.text ?? "" }
}

extension Array {
    /// Without what equals the element before it.
    func withoutNeighbours(_ areEqual: (Element, Element) -> Bool) -> [Element] {
        var kept: [Element] = []
        for element in self {
            if let last = kept.last, areEqual(last, element) { continue }
            kept.append(element)
        }
        return kept
    }
}

extension ActionName {
    private static let labels = Labels<ActionName>()

    /// `propose-solution`, `close-by-timer`, ...
    package var label: String { Self.labels[self] }

    /// Reads a label; nil for anything else.
    package init?(label: String) { self.init(label, \.label) }

    /// As Swedish contact centres say.
    package var swedish: String {
        switch self {
        case .create: "Skapa"
        case .createAsOwner: "Skapa som ägare"
        case .comment: "Kommentera"
        case .answerWithoutTaking: "Svara utan att ta över"
        case .automaticReply: "Automatsvar"
        case .note: "Intern anteckning"
        case .draft: "Utkast"
        case .assign: "Tilldela"
        case .accept: "Acceptera"
        case .decline: "Avböj"
        case .assignToMe: "Tilldela mig"
        case .escalate: "Eskalera"
        case .callForHelp: "Ropa på hjälp"
        case .helped: "Hjälp har kommit"
        case .takeBack: "Ta tillbaka"
        case .followQueue: "Följ kön"
        case .park: "Parkera"
        case .requestInfo: "Begär information"
        case .waitForExternal: "Invänta extern part"
        case .resume: "Återuppta"
        case .proposeSolution: "Föreslå lösning"
        case .acceptSolution: "Godkänn lösning"
        case .rejectSolution: "Avvisa lösning"
        case .thanks: "Det var ett tack"
        case .remind: "Påminn"
        case .noAnswer: "Inget svar kom"
        case .markRead: "Markera som läst"
        case .reopen: "Återöppna"
        case .close: "Stäng"
        case .transferToQueue: "Överför till kö"
        case .transferToAgent: "Överför till agent"
        case .reassign: "Omfördela"
        case .release: "Frigör"
        case .delete: "Radera"
        case .restore: "Återställ"
        case .erase: "Radera för gott"
        case .withdraw: "Dra tillbaka"
        case .update: "Uppdatera"
        case .addTag: "Lägg till etikett"
        case .removeTag: "Ta bort etikett"
        case .link: "Länka"
        case .attachInteraction: "Bifoga interaktion"
        case .submitSurvey: "Besvara enkät"
        case .closeByTimer: "Stäng automatiskt"
        case .archive: "Arkivera"
        case .delivered: "Levererat"
        case .deliveryFailed: "Leverans misslyckades"
        case .serviceLevel: "Servicenivå"
        }
    }
}
