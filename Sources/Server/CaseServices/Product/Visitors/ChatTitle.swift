import CaseKnowledge
import Mail

/// Finds a case's title in what a visitor says.
enum ChatTitle {
    /// The size limit of a title. It fits one line of a list.
    private static let bytesMax = 100
    /// Only the start of a message is read, so that the cost is bounded.
    private static let readBytesMax = 4_096
    /// "Talk to a person" names no topic, but a longer request may.
    private static let requestWordsMax = 4

    /// The words that open a greeting, in the languages of our emails.
    private static let greetings = words(
        """
        hi hii hiya hey heya hello helo hullo howdy yo dear greetings hej hejsan hejhej hallå halloj \
        tjena tja tjenare hei heisann hejsa goddag moi moikka terve hallo moin servus hoi dag bonjour \
        bonsoir salut coucou hola buenas ciao salve buongiorno buonasera cześć witam hejka
        """
    )

    /// A line of only these words and greetings names no topic: "Is anybody there?", "I have a
    /// question".
    private static let smallTalk = words(
        """
        a again all am an any anybody anyone are ask available can could day do evening everyone \
        afternoon folks got good guys have hear help here how i is it just m me morning need no ok \
        okay online please pls problem question quick s some somebody someone sorry still support \
        team test thank thanks the there to u with yes you \
        behöver där du då en finns fråga det god godmorgon har hjälp hjälpa här ja jag kan kväll mig \
        morgon nej ni någon okej på snabb tack ursäkta är er noen nogen der takk tak morgen hjelp \
        hjælp jeg et spørsmål spørgsmål huomenta päivää kiitos guten tag abend ist da jemand ich habe \
        eine frage hilfe danke bitte goedemorgen goedemiddag goedenavond ik heb een vraag iemand \
        bedankt merci oui non j ai une il y quelqu un aide buenos días dias tardes noches gracias \
        hay alguien tengo una pregunta ayuda sí grazie ho domanda aiuto qualcuno c è dzień dobry \
        wieczór mam pytanie dziękuję
        """
    )

    /// Returns the first line of `text` that names a topic, shortened. Nil if every line is only a
    /// greeting, a number, an email address or a bare request for a person.
    static func of(_ text: String) -> String? {
        TextHygiene.prefix(of: text, bytesMax: readBytesMax).split(whereSeparator: \.isNewline)
            .first(where: namesTopic).map(shortened)
    }

    private static func namesTopic(_ line: Substring) -> Bool {
        let words = line.lowercased().split(whereSeparator: \.isWhitespace)
            .filter { !$0.contains("@") }.flatMap { $0.split { !$0.isLetter } }
        if words.count <= requestWordsMax, HandOverRequest(in: String(line)) == .person {
            return false
        }
        let others = words.count { !greetings.contains($0) && !smallTalk.contains($0) }
        guard let first = words.first, greetings.contains(first) else { return others > 0 }
        // A greeting may name somebody: "Hi Eva", "Dear Mr van Dyk,".
        if words.count == 2 || words.count <= 4 && line.last == "," { return false }
        return others > 0
    }

    /// Cuts a long line after a word, unless that loses half of it.
    private static func shortened(_ line: Substring) -> String {
        let whole = TextHygiene.line(String(line), bytesMax: readBytesMax)
        guard whole.utf8.count > bytesMax else { return whole }
        let start = TextHygiene.prefix(of: whole, bytesMax: bytesMax - "…".utf8.count)
        let words = start[..<(start.lastIndex(of: " ") ?? start.endIndex)]
        return (words.utf8.count > bytesMax / 2 ? String(words) : start) + "…"
    }

    private static func words(_ list: String) -> Set<Substring> { Set(list.split(separator: " ")) }
}
