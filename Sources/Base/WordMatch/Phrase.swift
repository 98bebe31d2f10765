/// Typed words that must follow each other in a text, in any of their spellings.
package struct Phrase: Hashable, Sendable {
    /// Says which other words a typed word matches.
    package enum Strictness: Sendable {
        /// None.
        case exact
        /// Those that add an ending: "casino" matches "casinos", but "dating" not "date".
        case endings
        /// Those with the same English or Swedish stem, or that begin with a long stem.
        case stems
        /// As `stems`, but a short Swedish stem only adds endings, because it is often another
        /// word in English: "offer" does not match "off".
        case safeStems
    }

    /// The maximum number of words in a phrase. Further words are ignored.
    package static let wordsMax = 50
    /// A shorter beginning of a word would match too much.
    package static let prefixLettersMin = 4

    /// The words as typed, then joined as in "wifi", then as a national phone number.
    package let spellings: [[WordPattern]]
    /// True if the phrase is only found in a text that `keepsPunctuation`.
    let keepsPunctuation: Bool

    /// Fails if the text has neither letters nor digits.
    /// - Parameters:
    ///   - text: the words as typed.
    ///   - strictness: selects their other forms.
    ///   - isPrefix: the last word may be incomplete, if it has `prefixLettersMin` letters.
    ///   - keepsPunctuation: the text must have the phrase's punctuation too.
    package init?(
        _ text: String,
        _ strictness: Strictness,
        isPrefix: Bool = false,
        keepsPunctuation: Bool = false
    ) {
        let split = SearchWords(text, keepsPunctuation: keepsPunctuation)
        var words = split.words.filter { $0.span == 1 && $0.kind != .national }
        guard words.contains(where: { $0.kind != .punctuation }) else { return nil }
        let count = words.count
        words = Array(words.prefix(Self.wordsMax))
        // The last character of an unspaced script stands alone only where the text's run ends.
        if let end = words.last, words.dropLast().last?.source.upperBound == end.source.upperBound {
            words.removeLast()
        }
        var all = [words]
        let joined = split.joined()
        if joined.count < count, joined.count <= Self.wordsMax { all.append(joined) }
        all += split.words.filter { $0.kind == .national && $0.span == count }.map { [$0] }
        var spellings: [[WordPattern]] = []
        for words in all {
            let spelling = words.enumerated().map { index, word -> WordPattern in
                let text = split.text(of: word)
                let letters = text.unicodeScalars.count
                let isLast = index == words.count - 1 && word.kind != .national
                let isLong = isPrefix && letters >= Self.prefixLettersMin
                // One character of an unspaced script begins many pairs.
                let isCharacter = word.kind == .unspaced && letters == 1
                return WordPattern(text, strictness, isPrefix: isLast && (isLong || isCharacter))
            }
            if !spellings.contains(spelling) { spellings.append(spelling) }
        }
        (self.spellings, self.keepsPunctuation) = (spellings, keepsPunctuation)
    }

    /// True if the text has punctuation that is no part of a word's spelling, as "[SPAM]" and an
    /// email address have. A hyphen or an apostrophe inside a word is such a part.
    package static func hasPunctuation(_ text: String) -> Bool {
        let split = SearchWords(text, keepsPunctuation: true)
        let words = split.words
        return words.indices.contains { index in
            let mark = words[index]
            guard mark.kind == .punctuation else { return false }
            guard index > 0, index + 1 < words.count, ["-", "'"].contains(split.text(of: mark))
            else { return true }
            return words[index - 1].source.upperBound < mark.source.lowerBound
                || mark.source.upperBound < words[index + 1].source.lowerBound
                || words[index + 1].kind == .punctuation
        }
    }
}
