/// The words that say what a question is about. Only English and Swedish fillers are known, so in
/// other languages nearly all words count, which errs on the side of asking a person.
struct ContentWords {
    struct Sentence {
        /// Its position in `Question.passages`, if it is scored by itself.
        let passage: Int?
        /// In lower case, and never empty.
        let words: [String]
    }

    private static let lettersMin = 3
    /// A number with this many digits is a reference, and the word before it only says of what.
    private static let referenceDigitsMin = 4

    private(set) var sentences: [Sentence] = []
    /// Each word once.
    let all: [String]

    init(_ question: Question) {
        for (number, text) in question.sentences.enumerated() {
            let words = Self.words(of: text, mayBeSubject: number == 0)
            let beginsFooter =
                words.contains("confidential")
                && (words.contains("intended") || words.contains("recipient"))
            if beginsFooter, !sentences.isEmpty { break }
            guard !words.isEmpty else { continue }
            let passage = question.passages.lastIndex {
                ($0.startIndex, $0.endIndex) == (text.startIndex, text.endIndex)
            }
            sentences.append(Sentence(passage: passage, words: words))
        }
        all = Array(Set(sentences.flatMap(\.words)))
    }

    /// A greeting, a signature or "My order number is 1234" has no words. Capitals make no name in
    /// a question, or at the start of a subject.
    private static func words(of sentence: Substring, mayBeSubject: Bool) -> [String] {
        let tokens = sentence.unicodeScalars.split(whereSeparator: \.properties.isWhitespace)
            .filter { !$0.contains("@") }
            .flatMap { $0.split { !$0.properties.isAlphabetic && !isDigit($0) } }
        let words = tokens.map { Substring($0).lowercased() }
        let kept = words.indices.filter { index in
            let (word, next) = (words[index], words.dropFirst(index + 1).first ?? "")
            return tokens[index].count >= lettersMin && !fillers.contains(word)
                && !tokens[index].contains(where: isDigit) && !word.hasSuffix("nummer")
                && !labels.contains(next)
                && next.unicodeScalars.count(where: isDigit) < referenceDigitsMin
        }
        let areNames = kept.allSatisfy { index in
            tokens[index].first?.properties.isUppercase == true
                && tokens[index].last?.properties.isLowercase == true
        }
        let namesMatter = sentence.last == "?" || mayBeSubject && kept.first == 0
        return areNames && !namesMatter ? [] : kept.map { words[$0] }
    }

    private static func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }

    private static let labels: Set<String> = ["number", "nr", "id", "reference"]

    /// Words of grammar, verbs that fit any matter, and the courtesies and footers of letters.
    private static let fillers = Set(
        """
        about after again all already also always and another any anybody anyone anything anyway \
        are aren around back because been before being both but can cannot cant could couldn did \
        didn didnt does doesn doesnt doing don done dont each either else even ever every few for \
        from had has hasn have haven having her here him his how however into isn its ive just \
        many may maybe might mine more most much must myself not now off once one only onto other \
        our ours out over own please pls plz quite really same several shall she should since some \
        somebody someone something soon still such than that the their them then there these they \
        this those though through too until very via was wasn were what whats when where whether \
        which while who whom why will with within without won would wouldn yes yet you your yours

        able ask asking assist assistance come explain find get gets getting give going got help \
        info information know let like look looking make need needed needs possible see seem seems \
        tell thing things think tried try trying use using want wanted way wish wonder wondering \
        write writing

        advance afternoon answer appreciate appreciated best bother cheers customer day dear \
        enquiry evening faithfully finds forward fwd good grateful great greetings happy hear \
        hearing hello hey hope inquiry kind kindly lot madam message morning nice number okay \
        query question questions quick reference regarding regards reply sincerely sir sorry \
        support team thank thanks thx today week weekend well wishes years yesterday \
        ago bought last recently service usually

        alla allt alltid att bara blev bli blir blivit borde dem den denna deras dessa det detta \
        dig din dina ditt där efter eller era ert ett fick finns från får fått för genom gäller \
        gärna gör göra hade han hans har hej hejsan hennes hjälp hjälpa hjälpen hon hos hur här \
        hjälpte hälsning hälsningar idag igen igår inga ingen inget innan inte jag kan kanske kommer kund \
        kunde kundtjänst kunna man med men mer mig min mina mitt mot mvh mycket måste möjligt nej \
        någon något några när och också oss redan samma sedan sig sin sina sitt ska skall skulle \
        snälla som svar tack tacksam till trevlig undrar under upp utan vad var vara varför varit \
        vart vem vet veta vid vilka vilken vilket vill ville vänlig vänliga vänligen vår våra vårt \
        än ännu även över angående behöver bra dag fråga frågor förhand god helg hoppas \
        brukar förra köpte nyligen veckan
        """.split(whereSeparator: \.isWhitespace).map(String.init)
    )
}
