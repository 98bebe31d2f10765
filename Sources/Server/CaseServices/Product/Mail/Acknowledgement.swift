/// The automatic reply to a mail that creates a case.
enum Acknowledgement {
    /// Returns the text in `language`, falling back to English.
    static func text(in language: String?) -> String {
        texts[language ?? "en"] ?? texts["en", default: ""]
    }

    /// Returns the standard subject in the language of `text`. The incoming mail's subject is not
    /// repeated, because a spammer could forge the sender and have us mail that subject to a
    /// victim.
    static func subject(of text: String) -> String {
        let language = texts.first { $0.value == text }?.key ?? "en"
        return subjects[language] ?? subjects["en", default: ""]
    }

    private static let subjects = [
        "da": "Vi har modtaget din henvendelse",
        "de": "Ihre Nachricht ist angekommen",
        "en": "We have received your message",
        "es": "Hemos recibido su mensaje",
        "fi": "Olemme vastaanottaneet viestisi",
        "fr": "Nous avons reçu votre message",
        "it": "Abbiamo ricevuto il suo messaggio",
        "nl": "We hebben uw bericht ontvangen",
        "no": "Vi har mottatt henvendelsen din",
        "pl": "Otrzymaliśmy Twoją wiadomość",
        "sv": "Vi har tagit emot ditt meddelande",
    ]

    private static let texts = [
        "da": """
        Tak for din henvendelse. Vi har modtaget den og svarer så snart vi kan.

        Har du mere at tilføje? Svar på denne mail, så havner det i samme sag.
        """,
        "de": """
        Vielen Dank für Ihre Nachricht. Sie ist bei uns angekommen, und wir antworten, sobald wir können.

        Möchten Sie etwas ergänzen? Antworten Sie auf diese E-Mail, dann gehört es zum selben Vorgang.
        """,
        "en": """
        Thank you for your message. We have received it and will answer as soon as we can.

        Is there something to add? Answer this mail, and it joins the same case.
        """,
        "es": """
        Gracias por su mensaje. Lo hemos recibido y le responderemos lo antes posible.

        ¿Quiere añadir algo? Responda a este correo y se unirá al mismo caso.
        """,
        "fi": """
        Kiitos viestistäsi. Olemme vastaanottaneet sen ja vastaamme niin pian kuin voimme.

        Onko sinulla lisättävää? Vastaa tähän viestiin, niin se liitetään samaan asiaan.
        """,
        "fr": """
        Merci de votre message. Nous l'avons bien reçu et vous répondrons dès que possible.

        Quelque chose à ajouter ? Répondez à ce courriel : votre réponse rejoindra le même dossier.
        """,
        "it": """
        Grazie per il suo messaggio. Lo abbiamo ricevuto e le risponderemo appena possibile.

        Vuole aggiungere qualcosa? Risponda a questa e-mail: si unirà alla stessa pratica.
        """,
        "nl": """
        Bedankt voor uw bericht. We hebben het ontvangen en antwoorden zo snel mogelijk.

        Wilt u iets toevoegen? Beantwoord deze e-mail, dan komt het bij dezelfde zaak.
        """,
        "no": """
        Takk for henvendelsen. Vi har mottatt den og svarer så snart vi kan.

        Har du noe å legge til? Svar på denne e-posten, så havner det i samme sak.
        """,
        "pl": """
        Dziękujemy za wiadomość. Otrzymaliśmy ją i odpowiemy najszybciej, jak to możliwe.

        Chcesz coś dodać? Odpowiedz na tę wiadomość, a trafi do tej samej sprawy.
        """,
        "sv": """
        Tack för ditt meddelande. Vi har tagit emot det och svarar så snart vi kan.

        Vill du lägga till något? Svara på det här mejlet, så hamnar det i samma ärende.
        """,
    ]
}
