import TestTraits
import Testing

@testable import CaseKnowledge

@Suite(.short) struct DraftTests {
    private let source = """
        Returns take 3-5 days and cost $30, or 10 % of the price. You have 14 days, and until \
        December 24 for gifts. We are open on Mondays from 9:00. Ask help@shop.example, or see \
        [the form](https://shop.example/returns/).
        """

    private func unsupported(_ text: String) -> [String] {
        let marked = MarkedText(text, sources: [source], hasCitations: true)
        #expect(marked.parts.map(\.text).joined() == text)
        return marked.parts.filter { $0.mark == .unsupported }.map(\.text)
    }

    @Test(arguments: [
        "It takes up to 5 days, or 3–5.", "You have fourteen days: a 14-day limit.",
        "That is $30 or 10%.", "Until the 24th of December, or 24 december.", "Monday at 9:00.",
        "See shop.example/returns, or write to HELP@shop.example.", "You may ask Jan, e.g. today.",
        "1. Pack it.\n2) Send it [1].",
    ])
    func aSourcesFactsAreNotMarkedInAnotherSpelling(text: String) {
        #expect(unsupported(text) == [])
    }

    @Test(arguments: [
        ("You have 140 days, or 4.", ["140", "4"]), ("We refund 30% or $14.", ["30", "14"]),
        ("Until December 14, or 2027-12-24.", ["December 14", "2027-12-24"]),
        ("Within two weeks, on Friday or in March.", ["two", "Friday", "March"]),
        ("Inom sju dagar, senast 5 maj.", ["sju", "5 maj"]), ("Use SAVE14!", ["SAVE14"]),
        ("[Pay](https://shop.example.evil.test/x)", ["https://shop.example.evil.test/x"]),
        ("See shop.example/refunds.", ["shop.example/refunds"]),
        ("Write to a@evil.test or x.com", ["a@evil.test", "x.com"]),
        ("退款需要90天", ["90"]), ("As we say [2][0].", ["[2]", "[0]"]),
    ])
    func inventedFactsAreMarked(text: String, marks: [String]) {
        #expect(unsupported(text) == marks)
    }

    @Test func citationsAreLeftOutOfThePlainText() {
        let marked = MarkedText("Yes [1, 2]. No [7] [x].", sources: ["a", "b"], hasCitations: true)
        #expect(marked.plain == "Yes. No [x].")
        #expect(marked.parts.compactMap(\.mark) == [.citation(1), .citation(2), .unsupported])
    }

    @Test func onlyASummaryTakesTheCustomersWordForAFact() {
        let messages = [Prompt.Message(.customer, "You owe me 900.")]
        let draft = Prompt.draft(title: "", messages: messages, articles: [("A", "b")], fence: "F")
        #expect(draft.draft(from: "900").parts.map(\.mark) == [.unsupported])
        #expect(draft.draft(from: "F\nHello.F").plain == "Hello.")
        let prompt = Prompt.summary(title: "", messages: messages, language: "en", fence: "F")
        let (summary, step) = prompt.summary(from: "Wants 900.\n\n**Next Step:** Pay 901.")
        #expect(summary.parts == [.init(text: "Wants 900.", mark: nil)])
        #expect(step.plain == "Pay 901." && step.parts[1].mark == .unsupported)
        #expect(prompt.summary(from: "Wants 900.").nextStep.parts.isEmpty)
    }

    @Test func aLongCaseKeepsItsFirstAndItsLatestMessages() {
        let long = String(repeating: "é", count: 8_000)
        let messages = (1...200).map { Prompt.Message(.customer, "line \($0) \(long)") }
        let articles = [("A", long), ("B", "short"), ("C", long)]
        let prompt = Prompt.draft(title: long, messages: messages, articles: articles, fence: "F")
        for kept in ["line 1 ", "line 200 ", "(messages left out)", "[2] B\nshort", "[3] C"] {
            #expect(prompt.material.contains(kept))
        }
        let bytesMax = Prompt.articlesBytesMax + Prompt.draftConversationBytesMax + 500
        #expect((Prompt.articlesBytesMax..<bytesMax).contains(prompt.material.utf8.count))
    }

    @Test(arguments: ["[", "[1] ", "1 ", "a.", " ", "may 1 of ", "1-"])
    func markingCostsLinearTime(piece: String) {
        let text = String(repeating: piece, count: 60_000 / piece.count)
        let time = ContinuousClock().measure {
            #expect(!MarkedText(text, sources: [text], hasCitations: true).parts.isEmpty)
        }
        #expect(time < .seconds(30))
    }
}
