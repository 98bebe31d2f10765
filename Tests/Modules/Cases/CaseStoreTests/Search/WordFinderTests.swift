import CaseModel
import CaseStore
import Primitives
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct WordFinderTests {
    private func masked(
        _ words: String,
        in event: CaseEvent,
        by role: Role = .requester
    ) throws -> [String] {
        var texts = event.freeTexts.map { Array($0.text.utf8) }
        for part in try #require(WordFinder([words])).places(in: event, by: role).texts {
            for index in stride(from: 0, to: part.bounds.count, by: 2) {
                for position in part.bounds[index]..<part.bounds[index + 1] {
                    texts[Int(part.text)][Int(position)] = UInt8(ascii: "X")
                }
            }
        }
        return texts.filter { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) }
    }

    @Test(arguments: [
        ("p*w_1", #"is p\*w\_1!"#, "is XXXXXXX!"), ("my word", "my **word**", "XX **XXXX**"),
        ("a page here", "a [page](https://x.se/(1)) here", "X [XXXX](https://x.se/(1)) XXXX"),
        ("secret", "[a](https://x.se/secret)", "[a](https://x.se/XXXXXX)"),
        ("2*3 a_b", "2*3 _a_b_", "XXX _XXX_"), ("bold", "**&#98;old**", "**XXXXXXXX**"),
    ])
    func staffsWordsAreFoundAsTheyAreShown(words: String, text: String, result: String) throws {
        #expect(try masked(words, in: .drafted(text: text), by: .agent) == [result])
    }

    @Test(arguments: [
        ("zebra", "Zebra, ZEBRAS", "XXXXX, XXXXXS"), ("aab", "aaab", "aXXX"),
        ("aba", "ababa b", "XXXXX b"),
        ("blå häst", "BLÅ\r\n> > ha\u{308}st!", "XXXX\r\n> > XXXXXX!"),
        ("a&b", "a&b a&amp;b", "XXX a&amp;b"), ("one two", "onetwo", "onetwo"),
        ("p@ß!", "x.se/?p=p%40%C3%9F%21&q", "x.se/?p=XXXXXXXXXXXXX&q"),
        ("41pw", "/%41pw", "/%XXXX"),
    ])
    func wordsAreFoundAsAReaderSeesThem(words: String, text: String, result: String) throws {
        #expect(try masked(words, in: .drafted(text: text)) == [result])
    }

    @Test(arguments: [
        ("zebra", "ze<b>br</b>a<br>ze<br>bra", "XX<b>XX</b>X<br>ze<br>bra"),
        ("a&b", "a&#38;b", "XXXXXXX"), ("div", "<div>div</div>", "<div>XXX</div>"),
        ("blank", #"<a href="/blank" target="_blank">"#, #"<a href="/XXXXX" target="_blank">"#),
    ])
    func markupStaysWhole(words: String, html: String, result: String) throws {
        let mail = Interaction(channel: .email, html: html)
        #expect(try masked(words, in: .noteAdded(text: "", interaction: mail)) == [result])
    }

    @Test func aCutTitleLosesTheBeginningOfTheWords() throws {
        let start = String(repeating: "-", count: LastMessageRecord.textBytesMax - 4)
        let change = CaseEvent.fieldChanged(name: FieldName.title, from: "hunt", to: start + "hunt")
        #expect(try masked("hunter2", in: change) == ["hunt", start + "XXXX"])
    }

    @Test func rawRecordsAreReadThroughTheirEscapesAndCharsets() throws {
        let finder = try #require(WordFinder(["blå häst"]))
        #expect(finder.isIn(Array(#"{"text": "bl\u00e5\nh\u00e4st"}"#.utf8), .json))
        #expect(finder.isIn("blå häst".unicodeScalars.map { UInt8($0.value) }, .plain))
        #expect(!finder.isIn(Array("blå hund".utf8), .plain))
        #expect(WordFinder([" a "]) == nil && WordFinder([]) == nil)
    }

    @Test(arguments: ["a", "aaab ", "<", "<a alt=\"a\">", "\"", "&", "&#97;", "\n>", "/%C3"])
    func theCostGrowsWithTheSize(unit: String) throws {
        let finder = try #require(WordFinder(["aaa", repeated("a", 200) + "b"]))
        let grewLinearly = isLinear(bytes: 1_000) { size -> CaseEvent in
            let mail = Interaction(channel: .email, html: repeated(unit, size))
            return .noteAdded(text: "", interaction: mail)
        } _: {
            _ = finder.places(in: $0)
        }
        #expect(grewLinearly)
    }
}
