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
        hi hiya hey heya hello hullo howdy yo dear greetings gday ahoy hej hejsan hejhej hallå \
        halloj hallojsan tjenixen tjabba tjo tjohej morrn morsning godmorgon godkväll godafton \
        goddagens tjena tja tjenare hei heisann hejsa goddag moi moikka terve hallo moin servus \
        hoi dag bonjour bonsoir salut coucou hola buenas ciao salve buongiorno buonasera cześć \
        witam hejka
        """
    )

    /// A line of only these words and greetings names no topic: "Is anybody there?", "I have a
    /// question".
    private static let smallTalk = words(
        """
        a about actually afternoon again all alright also am an and any anybody anyone anyway \
        apologies are ask assist assistance at available be been bit bot bother by can chance \
        chat cheers could couple customer d day do doing don evening everybody everyone excuse \
        fine folks for from g getting glad going good got great guys happy has have he hear help \
        here hm home hope hoping how human i if in is issue it just kindly life like little ll m \
        ma madam matter maybe me meet might minute moment morning mr mrs ms much my name need \
        nice no now of oh ok okay one online or people person please pls plz possible problem \
        query question questions quick r re real really right robot s sec second see service she \
        sir small so some somebody someone something sorry still sup support team test thank \
        thanks that the there things this to today tonight trouble u uh um up us ve very want \
        wanted was we well what whats will with wonder wondered wondering would ya yall ye yeah \
        year yep yes you your yours \
        afton alla allihop allihopa allt att av bara behöva behöver bra det dig du där då \
        eftermiddag en er ert ett fin finns fortfarande fråga frågor fundering få får förlåt \
        förmiddag god gäller gärna hade har heter hjälp hjälpa hoppas hos hur här idag igen inne \
        ja jag jo ju kan kanske kundservice kundtjänst kunna kväll lite liten läget med men \
        middag mig mitt morgon mycket människa mår namn nej ni nu någon något nån nåt och också \
        okej om på sak skulle snabb snälla ställa står stör supporten svejsan så tack tackar tid \
        till undran undrar ursäkta vad vara vi vill ville vänner är ärende \
        noen nogen der takk tak morgen hjelp hjælp jeg et spørsmål spørgsmål huomenta päivää \
        kiitos guten tag abend ist da jemand ich habe eine frage hilfe danke bitte goedemorgen \
        goedemiddag goedenavond ik heb een vraag iemand bedankt merci oui non j ai une il y \
        quelqu un aide buenos días dias tardes noches gracias hay alguien tengo una pregunta \
        ayuda sí grazie ho domanda aiuto qualcuno c è dzień dobry wieczór mam pytanie dziękuję
        """
    )

    /// The greetings by their letters without repeats.
    private static let stretched = Dictionary(greetings.sorted().map { (squeezed($0), $0) }) { $1 }
    /// Any word after one of these is a name.
    private static let introductions: Set = [
        "name is", "jag heter", "namn är", "good morning", "good afternoon", "good evening",
        "god morgon", "god kväll",
    ]
    /// Up to `nameWordsMax` words with a capital after one of these, or a greeting, are a name.
    private static let namesFollow = words(
        "am m is mr mrs ms morning afternoon evening är heter morgon middag eftermiddag kväll"
    )
    private static let nameWordsMax = 2

    /// Returns the first line of `text` that names a topic, shortened. Nil if every line is only a
    /// greeting, a number, an email address or a bare request for a person.
    static func of(_ text: String) -> String? {
        TextHygiene.prefix(of: text, bytesMax: readBytesMax).split(whereSeparator: \.isNewline)
            .first(where: namesTopic).map(shortened)
    }

    private static func namesTopic(_ line: Substring) -> Bool {
        let typed = line.split(whereSeparator: \.isWhitespace).filter { !$0.contains("@") }
            .flatMap { $0.split { !$0.isLetter } }
        if typed.count <= requestWordsMax, HandOverRequest(in: String(line)) == .person {
            return false
        }
        let words = typed.map(plain)
        // A greeting may name somebody: "hi eva", "Dear Mr van Dyk,".
        if let first = words.first, greetings.contains(first),
            words.count == 2 || words.count <= 4 && line.last == ","
        {
            return false
        }
        var namesLeft = 0
        for (index, word) in words.enumerated() {
            if greetings.contains(word) || smallTalk.contains(word) {
                // After "Hi" or "I am" may come a name, but after "Hi," comes the matter.
                let leadsName = greetings.contains(word) || namesFollow.contains(word)
                let hasSpace = line[typed[index].endIndex...].first == " "
                namesLeft = leadsName && hasSpace ? nameWordsMax : 0
                continue
            }
            let hasCapital = typed[index].first?.isUppercase == true
            let isName = hasCapital && typed[index].last?.isLowercase == true
            let next = words.dropFirst(index + 1).first
            let isInPlace = namesLeft > 0 || next == "here" || next == "här"
            let before: String = words[..<index].suffix(2).joined(separator: " ")
            guard isName && isInPlace || introductions.contains(before) else { return true }
            namesLeft = max(namesLeft - 1, 0)
        }
        return false
    }

    /// Returns the word in lower case. A greeting loses the repeated letters of "Heeej".
    private static func plain(_ word: Substring) -> Substring {
        let lower = word.lowercased()[...]
        return stretched[squeezed(lower)] ?? lower
    }

    private static func squeezed(_ word: Substring) -> String {
        word.reduce(into: "") { if $0.last != $1 { $0.append($1) } }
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
