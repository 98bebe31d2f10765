import TestTraits
import Testing

@testable import CaseKnowledge

@Suite(.short) struct MatcherTests {
    private let articles = [
        ArticleText(title: "Returning a lamp", questions: ["Can I send it back for a refund?"]),
        ArticleText(title: "Delivery times", body: "A parcel arrives within three working days."),
        ArticleText(title: "Ändra lösenord", body: "Återställ lösenordet på inloggningssidan."),
        ArticleText(title: "如何申请退款"),
    ]

    private func best(_ text: String, among articles: [ArticleText]? = nil) -> Int? {
        Ranking(Question(text), by: Matcher(articles ?? self.articles), limit: 3).matches.first?
            .article
    }

    /// Words of six letters that differ from those of any other seed.
    private func words(_ count: Int, seed: UInt64) -> [String] {
        (0..<UInt64(count)).map {
            String(String(((seed << 32 | $0) &+ 1) &* 0x9E37_79B9_7F4A_7C15, radix: 36).suffix(6))
        }
    }

    @Test func typingErrorsCapitalsAndScriptsWithoutBlanksMatch() {
        #expect(best("when does my parcell arive") == 1)
        #expect(best("ÅTERSTÄLLA") == 2)
        #expect(best("我想退款") == 3)
    }

    @Test(arguments: ["", " \n", "?!…", "xqzt blorf wibble", "asdf ghjk"])
    func nonsenseMatchesNothing(text: String) { #expect(best(text) == nil) }

    @Test func aSentenceScoresAsMuchInsideAnEmail() {
        let (matcher, question) = (Matcher(articles), "Can I get a refund for the lamp?")
        let email = "Dear team,\n\nI hope that you had a nice summer. \(question) Many thanks!"
        #expect(
            matcher.scores(for: Question(email))[0] == matcher.scores(for: Question(question))[0]
        )
    }

    @Test func quotesAndSignaturesDoNotCount() {
        let own = "Where is my parcel?"
        for rest in ["> Returning a lamp", "-- \nLamps Ltd", "Kind regards,\nAnn", "Mvh\nAnn"] {
            #expect(Question("\(own)\r\n\r\n\(rest)").text == own)
        }
        #expect(Question("> \(own)").text == "> \(own)")
    }

    @Test func aCasesQuestionIsItsLastMessageThatSaysSomething() {
        let (first, second) = ("Where is my parcel now?", "Can I send the lamp back?")
        #expect(Question(lastOf: [first, second]).text == second)
        #expect(Question(lastOf: [first, "Any news?"]).text == "\(first)\nAny news?")
        #expect(Question(lastOf: [first, "Talk to a person", "Thanks!"]).text == first)
    }

    @Test(arguments: ["a", "退", "e\u{301}", "\u{301}", "one two three. ", "\n", "👩‍👩‍👧"])
    func theWorkForAMegabyteIsBounded(unit: String) {
        let question = Question(String(repeating: unit, count: (1 << 20) / unit.utf8.count))
        #expect(question.passages.count <= 1 + Question.sentencesMax)
        #expect(question.passages.reduce(0) { $0 + $1.utf8.count } <= 2 * Question.bytesMax)
        #expect(Matcher(articles).scores(for: question).allSatisfy { $0.isFinite })
    }

    @Test func articlesThatAreLeftOutChangeNoScore() {
        let secrets = (0..<40).map { ArticleText(title: "Refund a lamp or a parcel, rule \($0)") }
        let all = secrets[..<30] + articles + secrets[30...]
        var index = PieceIndex<Int>()
        index.update(to: Array(all.indices)) { all[$0] }
        let question = Question("Is there a rule for the refund of a parcel?")
        let scores = index.matcher(for: [30, 31, 32, 33]).scores(for: question)
        #expect(scores == Matcher(articles).scores(for: question))
        #expect(scores[0] > 0)
    }

    @Test func aChangeCutsOnlyItsBlockAndScoresAsANewIndex() {
        func text(_ key: Int) -> ArticleText {
            ArticleText(title: "lamp " + words(3, seed: UInt64(key)).joined(separator: " "))
        }
        var (index, keys, cut) = (PieceIndex<Int>(), Array(0..<96), 0)
        index.update(to: keys) { text(keys[$0]) }
        keys[40] = 500
        index.update(to: keys) {
            cut += 1
            return text(keys[$0])
        }
        #expect(cut == PieceBlock.articlesMax)
        let question = Question(text(500).title + " " + text(40).title)
        let scores = index.matcher(for: keys).scores(for: question)
        #expect(scores == Matcher(keys.map(text)).scores(for: question))
    }

    @Test func anArticleOfRandomWordsIsBoundedAndFoundByItsEnd() {
        let all = words(2_300, seed: 1)
        let long = ArticleText(title: "Codes", body: all.joined(separator: " "))
        #expect(Pieces([long.body[...]]).hashes.count > 2 * PieceBlock.piecesMax)
        #expect(PieceBlock([long]).entries.count <= PieceBlock.piecesMax)
        #expect(best(all.suffix(3).joined(separator: " "), among: articles + [long]) == 4)
    }

    @Test func onlyTheStartOfAnArticleCountsAndNoAddress() {
        let links =
            "![A fuse](/help/images/0a1b) see https://post.example/label {#x} [här](/help/b)."
        #expect(ArticleText(title: "", body: links).body == "![A fuse]) see  {} [här]).")
        let start = String(repeating: "lamp ", count: 3_300)
        let long = ArticleText(title: "Lamps", body: "xylophone \(start) zygote")
        #expect(long.body.utf8.count == 16 << 10)
        #expect(best("zygote", among: articles + [long]) == nil)
    }

    @Test func embeddingsAreMixedInUnlessNothingIsAlike() {
        let vectors: [[Float]] = [[1, 0, 0], [0, 1, 0]]
        let question: [[Float]] = [[0, 0, 1], [0, 1, 0]]
        #expect(Embedding.mix([0.5, 0], question: question, articles: vectors) == [0.25, 0.5])
        #expect(Embedding.mix([0, 0], question: [[0.1, 0, 0.99]], articles: vectors) == [0, 0])
        let long = ArticleText(
            title: "Title",
            questions: words(200, seed: 2),
            body: String(repeating: "退", count: 5_000)
        )
        #expect(Embedding.texts(of: long).count == 32)
    }
}
