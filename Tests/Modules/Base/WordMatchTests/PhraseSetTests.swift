import TestSupport
import TestTraits
import Testing
import WordMatch

@Suite(.short) struct PhraseSetTests {
    private func set(_ phrases: [String], _ strictness: Phrase.Strictness = .stems) -> PhraseSet {
        PhraseSet(
            phrases.enumerated().compactMap { owner, text in
                Phrase(text, strictness).map { (phrase: $0, owner: owner) }
            }
        )
    }

    private func found(_ set: PhraseSet, in text: String) -> [Int] {
        var owners: Set<Int> = []
        set.search([text]) { owners.insert($0) }
        return owners.sorted()
    }

    /// Each row has spellings of one word, and each of them must find all others.
    @Test(arguments: [
        "refund|refunds|REFUNDED|refunding", "invoice|invoices|invoiced|invoicing",
        "delivery|deliveries", "ship|ships|shipped|shipping", "try|tries|tried|trying",
        "hope|hoped|hoping", "pay|pays|paying", "faktura|fakturan|fakturor|fakturorna",
        "router|routern", "lampa|lampan|lampor", "paket|paketet|paketen", "konto|kontot",
        "återköp|ÅTERKÖPET|aterkop", "bil|bilen|bilar|bilarna", "nyckel|nyckeln",
        "wifi|wi-fi|Wi\u{2011}Fi", "e-post|epost|e-posten", "4711|004711|47 11", "λόγος|ΛΌΓΟΣ",
        "INV-4711|inv004711|INV 04711", "1250|1 250|1,250", "850101-1234|8501011234",
        "SE45 5000 0000 0583 9825 7466|SE4550000000058398257466",
        "GB29 NWBK 6016 1331 9268 19|gb29nwbk60161331926819",
        "070-174 06 12|+46701740612|0046 (0)70 174 06 12", "can't|can’t",
    ])
    func spellingsFindEachOther(row: String) {
        let spellings = row.split(separator: "|").map(String.init)
        for text in spellings {
            #expect(
                found(set(spellings), in: "Re: \(text)!") == Array(spellings.indices),
                "\(text)"
            )
        }
    }

    @Test(arguments: [
        ("urgent", "insurgent", false), ("pay", "payment", false), ("köp", "återköp", false),
        ("mark", "market", false), ("internet", "inte", false), ("card", "cardigan", false),
        ("4711", "47110", false),
        ("fakturor", "fakturaadress", true), ("cancel", "cancellation", true),
        ("charge twice", "Charged\n  twice.", true), ("charged twice", "charged me twice", false),
        ("my wifi router", "my wi-fi-router", true), ("wifi", "wi fi", false),
        ("8501011234", "850101-1234 070-1740612", true), ("退款", "我要退款了", true),
        ("refund", "re\u{AD}fund", true), ("urgent", "⚠️urgent", true), ("!!", "!!", false),
    ])
    func onlyALongStemMatchesLongerWords(phrase: String, text: String, isFound: Bool) {
        #expect(found(set([phrase]), in: text) == (isFound ? [0] : []))
    }

    @Test func aStricterPhraseMatchesFewerWords() {
        let phrases = ["offer", "dating", "police", "casino", "wifi"]
        let text = "off, date, policy, casinos, wi-fi"
        #expect(found(set(phrases), in: text) == [0, 1, 2, 3, 4])
        #expect(found(set(phrases, .safeStems), in: text) == [1, 2, 3, 4])
        #expect(found(set(phrases, .endings), in: text) == [3, 4])
        #expect(found(set(phrases, .exact), in: text) == [4])
    }

    @Test func aJoinedWordIsMarkedWithAllItsParts() {
        #expect(set(["the wifi"]).ranges(in: SearchWords("Is the wi-fi on?"), limit: 9) == [3..<12])
    }

    /// Two words make phrases overlap in every way.
    @Test func overlappingPhrasesAreFoundAsASearchForEachFindsThem() {
        func words(_ bits: Int) -> String {
            String(bits, radix: 2).dropFirst().map { $0 == "0" ? "x " : "y " }.joined()
        }
        let phrases = stride(from: 5, to: 64, by: 3).map(words)
        let all = set(phrases)
        for text in (1..<512).map(words) {
            #expect(found(all, in: text) == phrases.indices.filter { text.contains(phrases[$0]) })
        }
    }

    /// The phrases grow with the text, so a pass for each phrase would be quadratic.
    @Test(arguments: ["a ", "a-a ", "1 ", "11-11 "])
    func costFollowsTheTextWhateverThePhrases(unit: String) {
        func input(_ bytes: Int) -> (PhraseSet, String) {
            let phrases = (0..<bytes / 100).map { String(repeating: unit, count: 1 + $0 % 8) }
            return (set(phrases + phrases.map { $0 + "b" }, .exact), repeated(unit, bytes))
        }
        #expect(isLinear(input) { _ = found($0.0, in: $0.1) })
    }
}
