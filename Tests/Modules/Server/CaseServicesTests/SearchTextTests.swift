import CaseAPI
import Primitives
import TestTraits
import Testing

@testable import CaseServices
@testable import CaseStore

/// Tests the pure parts of a search: reading the query, and cutting passages.
@Suite(.short) struct SearchTextTests {
    @Test(arguments: [
        (#"orange  "the lamp" tag:a"#, "orange|<the lamp>|tag=a"),
        (#"from:"Ann Berg" ”smart quotes”"#, "from=<Ann Berg>|<smart quotes>"),
        (#"27" screen "unclosed one"#, #"27"|screen|<unclosed one>"#),
        ("Re: :) https://x.example 12:30", "Re:|:)|https=//x.example|12=30"),
        (" \n\t", ""),
    ])
    func anyTextSplitsIntoParts(query: String, expected: String) {
        let parts = SearchSyntax.parts(of: query).map {
            ($0.key.map { $0 + "=" } ?? "") + ($0.isQuoted ? "<\($0.value)>" : $0.value)
        }
        #expect(parts.joined(separator: "|") == expected)
    }

    @Test func aLongQueryCostsNoMoreThanItsBeginning() {
        for piece in ["\"", ":", "a:", "a:\"", "å ", "\u{301}"] {
            let parts = SearchSyntax.parts(of: String(repeating: piece, count: 1_000_000))
            #expect(parts.count <= SearchSyntax.bytesMax)
            #expect(parts.map(\.value.utf8.count).reduce(0, +) <= SearchSyntax.bytesMax)
        }
    }

    private func passages(_ query: String, _ texts: [String]) -> [String]? {
        let texts = texts.enumerated().map { CaseText(entry: UInt64($0), text: $1) }
        let found = Passages(of: SearchTerm.terms(in: query, endsInPrefix: true), in: texts)
        guard found.hasAllTerms else { return nil }
        return found.best(title: texts[0].text).map { entry, runs in
            "\(entry) " + runs.map { $0.isMatch ? "[\($0.text)]" : $0.text }.joined()
        }
    }

    @Test func passagesShowEachTermOnce() {
        let texts = ["Lamp", "The lamp\n\n is dark", "Orange?", "Søren's lamp is orange"]
        #expect(passages("orange lamp", texts) == ["3 Søren's [lamp] is [orange]"])
        #expect(
            passages("dark soren", texts) == ["1 The lamp is [dark]", "3 [Søren]'s lamp is orange"]
        )
        #expect(passages("lamp", texts) == ["1 The [lamp] is dark"])
        #expect(passages("lamp", ["Lamp", "Hello"]) == [])
        #expect(passages("lamp gone", texts) == nil)
    }

    @Test(arguments: ["word ", "東京", "😀"])
    func aLongTextIsCutBetweenCharacters(filler: String) throws {
        for count in 100...103 {
            let gap = String(repeating: filler, count: count)
            let found = try #require(passages("sofa lamp", ["", "\(gap)sofa,\(gap)lamp,\(gap)"]))
            #expect(found.count == 2 && found[0].contains("[sofa]") && found[1].contains("[lamp]"))
            for passage in found {
                #expect(passage.hasPrefix("1 …") && passage.hasSuffix("…"))
                #expect(
                    !passage.contains("\u{FFFD}") && passage.utf8.count < Passages.bytesMax + 20
                )
            }
        }
    }
}
