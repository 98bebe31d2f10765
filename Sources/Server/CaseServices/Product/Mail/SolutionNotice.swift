/// The footer of a solution or an AI reply: links to accept or reject it, and the last day to
/// reopen the case.
struct SolutionNotice {
    private typealias Words = (solved: String, yes: String, no: String, until: String)

    private let words: Words

    /// `language` is a two-letter code. Falls back to English.
    init(in language: String?) { words = Self.texts[language ?? "en"] ?? Self.english }

    /// The sentence that asks the customer whether the problem is solved.
    var solved: String { words.solved }

    /// Builds the links with which the customer accepts or rejects a solution. `link` is the case's
    /// URL (`…/case#…`). Returns an empty string if `link` is empty, for example when customers
    /// cannot reach the web UI.
    func links(to link: String) -> String {
        guard !link.isEmpty else { return "" }
        return """
            \(words.yes): \(link.replacing("/case#", with: "/case/works#"))
            \(words.no): \(link.replacing("/case#", with: "/case/fails#"))
            """
    }

    /// The sentence that gives the last full day on which a reply reopens the case. `day` has the
    /// form 2026-12-31.
    func until(_ day: String) -> String { words.until.replacing("{day}", with: day) }

    private static let english: Words = (
        "We believe that this solves it. Does it?",
        "It works", "It does not work",
        "If you answer by {day}, we go on with it. After that the case is closed."
    )

    private static let texts: [String: Words] = [
        "da": (
            "Vi tror, at det er løst med dette. Er det?",
            "Det virker", "Det virker ikke",
            "Svarer du senest {day}, arbejder vi videre. Derefter er sagen lukket."
        ),
        "de": (
            "Wir denken, dass es damit gelöst ist. Stimmt das?",
            "Es funktioniert", "Es funktioniert nicht",
            "Antworten Sie bis zum {day}, machen wir weiter. Danach ist der Vorgang abgeschlossen."
        ),
        "en": english,
        "es": (
            "Creemos que con esto queda resuelto. ¿Es así?",
            "Funciona", "No funciona",
            "Si responde hasta el {day}, seguimos con ello. Después el caso queda cerrado."
        ),
        "fi": (
            "Uskomme, että asia on nyt ratkaistu. Onko se?",
            "Se toimii", "Se ei toimi",
            "Jos vastaat viimeistään {day}, jatkamme asiaa. Sen jälkeen asia on suljettu."
        ),
        "fr": (
            "Nous pensons que c'est résolu ainsi. Est-ce le cas ?",
            "Cela fonctionne", "Cela ne fonctionne pas",
            "Si vous répondez au plus tard le {day}, nous poursuivons. Ensuite, le dossier est clos."
        ),
        "it": (
            "Crediamo che così sia risolto. È così?",
            "Funziona", "Non funziona",
            "Se risponde entro il {day}, continuiamo. Dopo la pratica è chiusa."
        ),
        "nl": (
            "We denken dat het hiermee is opgelost. Klopt dat?",
            "Het werkt", "Het werkt niet",
            "Als u uiterlijk {day} antwoordt, gaan we ermee verder. Daarna is de zaak gesloten."
        ),
        "no": (
            "Vi tror at dette løser det. Gjør det det?",
            "Det virker", "Det virker ikke",
            "Svarer du senest {day}, jobber vi videre. Etter det er saken lukket."
        ),
        "pl": (
            "Uważamy, że to rozwiązuje sprawę. Czy tak jest?",
            "Działa", "Nie działa",
            "Jeśli odpowiesz najpóźniej {day}, zajmiemy się tym dalej. Potem sprawa jest zamknięta."
        ),
        "sv": (
            "Vi tror att det här löser det. Gör det det?",
            "Det fungerar", "Det fungerar inte",
            "Svarar du senast {day} fortsätter vi. Efter det är ärendet avslutat."
        ),
    ]
}
