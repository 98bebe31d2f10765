import CaseModel
import CaseStore
import Primitives

/// Default messages to customers who do not reply, used if the queue does not define its own.
enum NoReplyFollowUp {
    /// The reminder that is sent once while the case waits for the customer. Falls back to English.
    static func reminder(in language: String?) -> String {
        (texts[language ?? "en"] ?? texts["en"])?.reminder ?? ""
    }

    /// The message that is sent when the case is solved because the customer never replied.
    static func farewell(in language: String?) -> String {
        (texts[language ?? "en"] ?? texts["en"])?.farewell ?? ""
    }

    private static let texts: [String: (reminder: String, farewell: String)] = [
        "da": (
            "Vi har stillet dig et spørgsmål og mangler dit svar for at komme videre. Svar blot på denne mail.",
            "Vi har ikke hørt fra dig og går derfor ud fra, at sagen er løst."
        ),
        "de": (
            """
            Wir haben Ihnen eine Frage gestellt und brauchen Ihre Antwort, um weiterzumachen. Antworten Sie einfach auf diese \
            E-Mail.
            """,
            "Wir haben nichts von Ihnen gehört und gehen deshalb davon aus, dass sich die Sache erledigt hat."
        ),
        "en": (
            "We have asked you a question, and need your answer to go on. Simply answer this mail.",
            "We have not heard from you, and take it that the matter is solved."
        ),
        "es": (
            "Le hicimos una pregunta y necesitamos su respuesta para continuar. Basta con responder a este correo.",
            "No hemos tenido noticias suyas, así que entendemos que el asunto está resuelto."
        ),
        "fi": (
            "Esitimme sinulle kysymyksen ja tarvitsemme vastauksesi voidaksemme jatkaa. Vastaa vain tähän viestiin.",
            "Emme ole kuulleet sinusta, joten oletamme, että asia on ratkennut."
        ),
        "fr": (
            """
            Nous vous avons posé une question et avons besoin de votre réponse pour continuer. Il suffit de répondre à ce \
            courriel.
            """,
            "Sans nouvelles de votre part, nous considérons que la question est résolue."
        ),
        "it": (
            "Le abbiamo fatto una domanda e ci serve la sua risposta per andare avanti. Basta rispondere a questa e-mail.",
            "Non abbiamo avuto sue notizie e riteniamo quindi che la questione sia risolta."
        ),
        "nl": (
            "We hebben u een vraag gesteld en hebben uw antwoord nodig om verder te gaan. U kunt gewoon op deze e-mail antwoorden.",
            "We hebben niets van u gehoord en gaan er daarom van uit dat de zaak is opgelost."
        ),
        "no": (
            "Vi har stilt deg et spørsmål og trenger svaret ditt for å komme videre. Bare svar på denne e-posten.",
            "Vi har ikke hørt fra deg og går derfor ut fra at saken er løst."
        ),
        "pl": (
            "Zadaliśmy Ci pytanie i potrzebujemy odpowiedzi, żeby pójść dalej. Wystarczy odpowiedzieć na tę wiadomość.",
            "Nie otrzymaliśmy odpowiedzi, więc uznajemy sprawę za rozwiązaną."
        ),
        "sv": (
            "Vi har ställt en fråga till dig och behöver ditt svar för att komma vidare. Svara bara på det här mejlet.",
            "Vi har inte hört av dig och utgår därför från att ärendet är löst."
        ),
    ]
}

extension ShardReader {
    /// Returns the default text of an automatic reminder or final notice to a customer who has not
    /// replied. These entries are stored without text unless the queue defines its own. Returns nil
    /// for any other entry.
    func usualWords(of entry: HistoryEntry, in id: CaseID) throws -> String? {
        guard entry.role == .system, let (text, _) = entry.event.outgoingMail, text.isEmpty else {
            return nil
        }
        let language = try language(of: id)
        let next = try entries(of: id, after: entry.number, limit: 1, includeStaff: false).first
        guard let next, next.version == entry.version,
            case .statusChanged(_, .resolved, .noAnswer, _) = next.event
        else { return NoReplyFollowUp.reminder(in: language) }
        return NoReplyFollowUp.farewell(in: language)
    }

    /// Returns the customer's language, as detected in the case's first message.
    func language(of id: CaseID) throws -> String? {
        try entries(of: id, after: 0, limit: 1, includeStaff: true).first?
            .event.interaction?.info.first { $0.name == "language" }?.value
    }
}
