/// The folded words that one typed word matches.
package struct WordPattern: Hashable, Sendable {
    /// A stem of this many letters also matches the words that begin with it.
    package static let stemLettersMin = 5

    /// The whole words: first the typed one, then its other forms.
    package private(set) var forms: [String]
    /// The beginning of further words, if any.
    package private(set) var prefix: String?

    /// With `isPrefix`, the word may be incomplete.
    init(_ word: String, _ strictness: Phrase.Strictness, isPrefix: Bool) {
        forms = [word]
        prefix = isPrefix ? word : nil
        let letters = Array(word.utf8)
        // Folding has turned å, ä and ö into vowels that the Swedish rules treat alike.
        guard strictness != .exact, letters.allSatisfy({ $0 &- 0x61 < 26 }) else { return }
        var others: Set<String> = []
        for stemmer in Stemmer.allCases {
            stemmer.withStems { stem in
                let own = stem(letters)
                let isLong = own.count >= Self.stemLettersMin
                let addsOnly =
                    strictness == .endings
                    || strictness == .safeStems && stemmer == .swedish && !isLong
                // English stems spell a last y as i, so "deliveri" does not begin "delivery".
                if isLong, !addsOnly, letters.starts(with: own),
                    own.count < prefix?.utf8.count ?? .max
                {
                    prefix = Self.text(own)
                }
                let wanted = stemmer.root(of: letters, stem)
                for form in stemmer.forms(around: wanted, without: prefix)
                where stemmer.root(of: form, stem) == wanted {
                    if !addsOnly || form.starts(with: letters) { others.insert(Self.text(form)) }
                }
            }
        }
        forms += others.filter { $0 != word && prefix.map($0.hasPrefix) != true }.sorted()
    }

    private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}

extension Stemmer {
    private static let englishEndings = endings(
        "e s es d ed ing ings ly ely y ys ies ied ying ily ful fully ness ity ities ation ations"
    )
    private static let swedishEndings = endings(
        """
        a e s an ans ar as at ad ade ades ande are arna arnas en ens er ern erna ernas es or orna \
        ornas et n t
        """
    )

    private static func endings(_ list: String) -> [[UInt8]] {
        [[]] + list.split(separator: " ").map { Array($0.utf8) }
    }

    /// Returns the stem. Snowball leaves some Swedish definite forms whole, so they lose their
    /// article first: "fakturan", "paketet", "kontot", "nyckeln". Short words keep it, or "mark"
    /// would match "market".
    fileprivate func root(of word: [UInt8], _ stem: ([UInt8]) -> [UInt8]) -> [UInt8] {
        guard self == .swedish, word.count >= 5 else { return stem(word) }
        switch String(decoding: word.suffix(2), as: UTF8.self) {
        case "an": return stem(Array(word.dropLast()))
        case "et" where word.count >= 7: return Array(word.dropLast(2))
        case "ot" where word.count >= 6, "ln", "rn": return stem(Array(word.dropLast()))
        default: return stem(word)
        }
    }

    /// Returns the words that may have this stem, except those that `prefix` covers. The stemmer
    /// must confirm each.
    fileprivate func forms(around stem: [UInt8], without prefix: String?) -> [[UInt8]] {
        var bases = [stem]
        if self == .english, let last = stem.last {
            // As in "ship" and "shipped", "hope" and "hoping", "tri" and "try".
            bases.append("ei".utf8.contains(last) ? Array(stem.dropLast()) : stem + [last])
        }
        let endings = self == .english ? Self.englishEndings : Self.swedishEndings
        if let prefix { bases.removeAll { $0.starts(with: prefix.utf8) } }
        return bases.flatMap { base in endings.map { base + $0 } }.filter { !$0.isEmpty }
    }
}
