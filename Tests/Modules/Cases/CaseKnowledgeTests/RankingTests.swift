import CaseKnowledge
import TestTraits
import Testing

@Suite(.short) struct RankingTests {
    private let delivery = ArticleText(
        title: "Delivery times",
        questions: ["When will my order arrive?", "Where is my parcel?", "Var är mitt paket?"],
        body: "We deliver within three working days."
    )
    private let returns = ArticleText(
        title: "Returning a lamp",
        questions: ["Can I send it back?", "What is your address?", "I want a refund"],
        body: "You can return a lamp within 30 days."
    )

    private let invoice = ArticleText(title: "Faktura för router", body: "Betala i appen.")
    private let router = ArticleText(title: "Restart the router")

    private func rank(_ text: String, languages: Ranking.Languages? = nil) -> [Int] {
        let matcher = Matcher([delivery, returns, invoice, router])
        return Ranking(Question(text), by: matcher, limit: 3, languages: languages).matches
            .map(\.article)
    }

    @Test(arguments: [
        "Hi", "Hello, can you help me?", "Good morning! I have a question.", "What is your",
        "Thank you!", "Hej! Kan ni hjälpa mig?", "Var är ni?", "Dear team,\n\nhow are you?",
    ])
    func aGreetingGetsNoArticle(text: String) {
        #expect(!Question(text).namesTopic && rank(text).isEmpty)
    }

    @Test(arguments: ["What is your privacy policy?", "Can I apply for a job?", "Var är chefen?"])
    func aQuestionThatSharesOnlyGrammarGetsNoArticle(text: String) {
        #expect(Question(text).namesTopic && rank(text).isEmpty)
    }

    @Test(arguments: [
        "We are just back from Portugal, where it rained all the time. Where is my parcel?",
        "Hello\nParcel\nMy aunt thinks highly of you, and so does her dog.",
    ])
    func smallTalkHidesNoQuestion(text: String) { #expect(rank(text).first == 0) }

    @Test(arguments: [
        ("Can I pay with PayPal?", false), ("Can I change my delivery address?", false),
        ("Can I get a refund?", true), ("Where do I find the label?", true), ("box", true),
    ])
    func theOnlyArticleIsNotOfferedForAFewSharedLetters(text: String, isOffered: Bool) {
        let only = ArticleText(
            title: "Returning a lamp",
            questions: ["Can I send it back?", "How do I return my order?"],
            body: """
                You can return a lamp within 30 days of delivery. Put it in its original box, print \
                the return label from your order page, and leave the parcel at any post office. We \
                refund the payment to your card within five working days.
                """
        )
        let matches = Ranking(Question(text), by: Matcher([only]), limit: 3).matches
        #expect(matches.isEmpty != isOffered)
    }

    @Test func onlyArticlesInTheQuestionsLanguageAreOffered() {
        func rank(_ text: String, written: String? = nil, preferred: String? = nil) -> [Int] {
            let articles = [nil, "en", "sv", "en"]
            return self.rank(
                text,
                languages: .init(written: written, preferred: preferred, articles: articles)
            )
        }
        #expect(rank("router").sorted() == [2, 3])
        #expect(rank("router", written: "sv", preferred: "en") == [2])
        #expect(rank("router", preferred: "en") == [3])
        #expect(rank("refund", written: "sv").isEmpty)
        #expect(rank("refund", preferred: "sv") == [1])
        #expect(rank("parcel", written: "sv") == [0])
    }

    @Test func embeddingsFindAParaphraseButNothingForAGreeting() {
        func count(_ text: String, _ vector: [Float]) -> Int {
            let vectors: (question: [[Float]], articles: [[Float]]) = ([vector], [[1, 0]])
            return Ranking(Question(text), by: Matcher([delivery]), vectors: vectors, limit: 1)
                .matches.count
        }
        #expect(count("Has it shipped?", [0.8, 0.6]) == 1)
        #expect(count("Has it shipped?", [0.1, 0.99]) == 0)
        #expect(count("Hello there", [0.8, 0.6]) == 0)
    }
}
