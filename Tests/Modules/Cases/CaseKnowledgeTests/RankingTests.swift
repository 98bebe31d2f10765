import CaseKnowledge
import TestTraits
import Testing

@Suite(.short) struct RankingTests {
    private static let threshold = 200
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

    private func rank(_ text: String, _ articles: [ArticleText], limit: Int = 3) -> Ranking {
        Ranking(Question(text), by: Matcher(articles), limit: limit, guesses: false)
    }

    /// The two articles, and `count` that resemble nothing.
    private func shop(and count: Int) -> [ArticleText] {
        [delivery, returns] + (0..<count).map { ArticleText(title: "Xq\($0)") }
    }

    @Test func theLeadIsOverTheSecondEvenIfOnlyOneIsKept() {
        let ranking = rank("Where is my parcel?", [returns, delivery, delivery], limit: 1)
        #expect(ranking.matches.map(\.article) == [1])
        #expect(ranking.lead == 0)
    }

    @Test(arguments: [
        "Your lamp caught fire last night and burned my daughter's hand. We were at the hospital "
            + "all night. I am furious. I want a refund.",
        "My lamp caught fire. I want a refund.",
        "You charged me twice\nWhen will my order arrive?",
        "Hej! Ni har dragit pengar två gånger från mitt kort. Var är mitt paket?",
    ])
    func oneMatchingSentenceDoesNotHideAComplaint(text: String) {
        for others in [0, 56] {
            let ranking = rank(text, shop(and: others))
            #expect(!ranking.matches.isEmpty && ranking.lead < Self.threshold)
        }
    }

    @Test(arguments: ["Can I cancel my order?", "My order arrived broken"])
    func theOnlyArticleDoesNotLeadForLackOfRivals(text: String) {
        let ranking = rank(text, [delivery])
        #expect(ranking.matches.count == 1 && ranking.lead < Self.threshold)
    }

    @Test(arguments: [
        "Question\nHello,\nWhen will my parcel arrive? My order number is 1234. Thanks in advance! Ann",
        "Fråga\nHej! Var är mitt paket? Mitt ordernummer är 1234. Tack på förhand!\nAnn Berg",
        "I want a refund. This email is confidential and intended for you. If not, delete it.",
    ])
    func courtesiesCostNoAnswer(text: String) {
        for others in [0, 8, 56] { #expect(rank(text, shop(and: others)).lead >= Self.threshold) }
    }

    @Test func aMessageThatIsNotReadToItsEndHasNoLead() {
        let padding = String(repeating: "Thank you. ", count: Question.bytesMax / 10)
        let ranking = rank("I want a refund. \(padding)My lamp caught fire.", shop(and: 8))
        #expect(!ranking.matches.isEmpty && ranking.lead == 0)
        #expect(rank("I want a refund.\n--\n\(padding)", shop(and: 8)).lead >= Self.threshold)
    }

    @Test func customersGetNoArticleThatSharesOnlyFillers() {
        let text = "What is your privacy policy?"
        #expect(rank(text, [returns]).matches.isEmpty)
        let forStaff = Ranking(Question(text), by: Matcher([returns]), limit: 3)
        #expect(forStaff.matches.count == 1 && forStaff.lead == 0)
    }

    @Test func embeddingsAnswerAParaphraseButNoComplaintAroundIt() {
        func lead(_ text: String, _ vectors: [[Float]]) -> Int {
            let matcher = Matcher([delivery])
            return Ranking(Question(text), by: matcher, vectors: (vectors, [[1, 0]]), limit: 1).lead
        }
        let (near, far): ([Float], [Float]) = ([0.8, 0.6], [0, 1])
        #expect(lead("Has the package shipped?", [near]) >= Self.threshold)
        let complaint = "The driver insulted my neighbour. Has the package shipped?"
        #expect(lead(complaint, [far, far, near]) < Self.threshold)
    }
}
