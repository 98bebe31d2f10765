import CaseDirectory
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct PhraseSetTests {
    private func set(_ phrases: [String]) -> PhraseSet {
        PhraseSet(phrases.enumerated().map { ($1, $0) })
    }

    private func found(_ set: PhraseSet, in text: String) -> [Int] {
        var owners: [Int] = []
        set.search([text]) { owners.append($0) }
        return owners.sorted()
    }

    @Test(arguments: [
        ("urgent", "Re: URGENT!", true), ("urgent", "insurgent", false), ("pay", "payment", false),
        ("charged twice", "Charged\n  twice.", true), ("charged twice", "charged me twice", false),
        ("återköp", "ÅTERKÖP", true), ("köp", "återköp", false), ("can't", "I can’t", true),
        ("λόγος", "ΛΌΓΟΣ", true), ("срочно", "СРОЧНО", true), ("退款", "我要退款了", true),
        ("refund", "re\u{AD}fund", true), ("urgent", "⚠️urgent", true), ("!!", "!!", false),
    ])
    func aPhraseIsFoundAsWholeWordsInAnyCase(phrase: String, text: String, isFound: Bool) {
        #expect(found(set([phrase]), in: text) == (isFound ? [0] : []))
    }

    /// Two words make phrases overlap in every way.
    @Test func overlappingPhrasesAreFoundAsASearchForEachFindsThem() {
        func words(_ bits: Int) -> String {
            String(bits, radix: 2).dropFirst().map { "\($0) " }.joined()
        }
        let phrases = stride(from: 5, to: 64, by: 3).map(words)
        let all = set(phrases)
        for text in (1..<512).map(words) {
            #expect(found(all, in: text) == phrases.indices.filter { text.contains(phrases[$0]) })
        }
    }

    /// The phrases grow with the text, so a pass for each phrase would be quadratic.
    @Test func costFollowsTheTextWhateverThePhrases() {
        func input(_ bytes: Int) -> (PhraseSet, String) {
            let phrases = (0..<bytes / 30).map { repeated("a ", 2 + 2 * ($0 % 50)) }
            return (set(phrases + phrases.map { $0 + "b" }), repeated("a ", bytes))
        }
        #expect(isLinear(input) { _ = found($0.0, in: $0.1) })
    }
}
