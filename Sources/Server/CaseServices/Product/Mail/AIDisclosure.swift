/// The notice appended to an AI reply that no person reviewed before it was sent.
enum AIDisclosure {
    /// Returns the notice that a program wrote the reply, in `language` or else in English.
    static func text(in language: String?) -> String {
        texts[language ?? "en"] ?? texts["en", default: ""]
    }

    private static let texts = [
        "da": """
        Dette svar er skrevet af et program, ikke af et menneske. Vil du hellere have svar fra et menneske? Svar på denne mail.
        """,
        "de": """
        Diese Antwort hat ein Programm geschrieben, kein Mensch. Möchten Sie lieber die Antwort eines Menschen? Antworten Sie \
        auf diese E-Mail.
        """,
        "en": """
        A program wrote this answer, not a person. Would you rather have an answer by a person? Reply to this mail.
        """,
        "es": """
        Esta respuesta la ha escrito un programa, no una persona. ¿Prefiere que le responda una persona? Responda a este correo.
        """,
        "fi": """
        Tämän vastauksen kirjoitti ohjelma, ei ihminen. Haluatko mieluummin vastauksen ihmiseltä? Vastaa tähän viestiin.
        """,
        "fr": """
        Cette réponse a été rédigée par un programme, et non par une personne. Vous préférez la réponse d'une personne ? \
        Répondez à ce courriel.
        """,
        "it": """
        Questa risposta è stata scritta da un programma, non da una persona. Preferisce la risposta di una persona? Risponda a \
        questa e-mail.
        """,
        "nl": """
        Dit antwoord is geschreven door een programma, niet door een mens. Heeft u liever antwoord van een mens? Beantwoord \
        deze e-mail.
        """,
        "no": """
        Dette svaret er skrevet av et program, ikke av et menneske. Vil du heller ha svar fra et menneske? Svar på denne e-posten.
        """,
        "pl": """
        Tę odpowiedź napisał program, a nie człowiek. Wolisz odpowiedź człowieka? Odpowiedz na tę wiadomość.
        """,
        "sv": """
        Det här svaret är skrivet av ett program, inte av en människa. Vill du hellre ha svar av en människa? Svara på det här \
        mejlet.
        """,
    ]
}
