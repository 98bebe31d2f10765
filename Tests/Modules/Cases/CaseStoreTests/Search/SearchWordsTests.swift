import TestTraits
import Testing
import WordMatch

@testable import CaseStore

/// Typed texts, each with a text that it must find and the part that is highlighted.
let searchSpellings: [(typed: String, text: String, marked: String)] = [
    ("soren", "Hej Søren!", "Søren"),
    ("STRASSE", "Hauptweg oder Straße 5", "Straße"),
    ("cafe", "Un cafe\u{301} noir", "cafe\u{301}"),
    ("οδος", "Η ΟΔΌΣ μας", "ΟΔΌΣ"),
    ("注文", "昨日注文した商品が届きません", "注文"),
    ("壊れています", "椅子が壊れています。", "壊れています"),
    ("猫", "黒い猫", "猫"),
    ("犬", "犬が好き", "犬が"),
    ("ab12345", "Order AB-12345, please", "AB-12345"),
    ("98765", "Order ＸＹ９８７６５", "９８７６５"),
    ("ann.berg@example.com", "Write to <Ann.Berg@Example.com>.", "Ann.Berg@Example.com"),
    ("070-174 06 12", "Call from +46701740612", "+46701740612"),
    ("+46 (0)70 174 06 13", "Ring 070-1740613!", "070-1740613"),
    ("(415) 555-0123", "It is +14155550123", "+14155550123"),
    ("0035840123456", "Soita 040 123 456", "040 123 456"),
    ("refri", "The refrigerator hums", "refrigerator"),
    ("refunds", "I was refunded twice", "refunded"),
    ("shipping", "It shipped today", "shipped"),
    ("fakturor", "Jag har inte fått fakturan", "fakturan"),
    ("wifi", "The wi-fi is down", "wi-fi"),
    ("e-post", "Min epost är ny", "epost"),
    ("4711", "INV-004711 is unpaid", "004711"),
    (
        "SE4550000000058398257466", "To SE45 5000 0000 0583 9825 7466",
        "SE45 5000 0000 0583 9825 7466"
    ),
    ("DE89 3704 0044 0532 0130 00", "To DE89370400440532013000", "DE89370400440532013000"),
]

@Suite(.short) struct SearchWordsTests {
    private func marks(_ typed: String, in text: String) -> [String] {
        SearchTerm.terms(in: typed, endsInPrefix: true).flatMap { $0.ranges(in: SearchWords(text)) }
            .map { String(decoding: Array(text.utf8)[$0], as: UTF8.self) }
    }

    @Test func everySpellingMarksItsPartOfTheText() {
        for (typed, text, marked) in searchSpellings {
            #expect(Set(marks(typed, in: text)) == [marked], "\(typed)")
        }
    }

    @Test func similarTextsAreNotFound() {
        #expect(marks("ref", in: "The refrigerator").isEmpty, "too short for a prefix")
        #expect(marks("070-174 06 12", in: "+46731740612").isEmpty)
        #expect(marks("ann@example.com", in: "example.com, ann").isEmpty)
        #expect(marks("ann@example.com", in: "anna@example.com").isEmpty, "an address has no forms")
        #expect(SearchTerm(phrase: "refund")?.occurs(in: SearchWords("refunded")) == false)
        #expect(marks("注文", in: "文注").isEmpty)
        #expect(SearchTerm.terms(in: "\" * ( -- 🙂").isEmpty)
        #expect(SearchTerm.terms(in: "12345 67890").count == 2, "two order numbers")
    }

    @Test(.timeLimit(.minutes(1))) func aRepetitiveTextCostsItsLength() {
        func run(_ count: Int) -> String { String(repeating: "a ", count: count) }
        let text = SearchWords(run(50_000) + "b")
        #expect(SearchTerm(phrase: run(31))?.ranges(in: text).count == SearchTerm.placesMax)
        #expect(SearchTerm(phrase: run(30) + "b")?.ranges(in: text) == [99_940..<100_001])
        #expect(marks("a-b-a-c", in: "A b a b a c ba-b-a-c") == ["a b a c"])
    }

    /// A quadratic splitter would take hours for these, and a linear one takes a moment.
    @Test(
        .timeLimit(.minutes(1)),
        arguments: ["1 ", "1", "a", "a1", "注", "\u{301}", "0701740612,", "a-a-a-a ", "11-11 "]
    )
    func aLongTextGivesWordsInProportion(unit: String) {
        let text = String(repeating: unit, count: 100_000 / unit.utf8.count)
        #expect(SearchWords(text).bytes.count <= 4 * text.utf8.count)
        let spellings = SearchTerm.terms(in: text).flatMap(\.phrase.spellings)
        #expect(spellings.allSatisfy { $0.count <= Phrase.wordsMax })
    }
}
