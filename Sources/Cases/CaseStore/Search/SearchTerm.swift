import Primitives
import WordMatch

/// Words that must follow each other in one text of a case. Pure.
package struct SearchTerm: Sendable {
    /// The maximum number of places of a term in one text. Later ones are not highlighted.
    static let placesMax = 1_024
    /// Typed groups of digits are one number only if they have this many digits together.
    private static let groupedDigitsMin = 5

    /// The text as typed.
    package let text: String
    /// True if other forms of the words match too.
    let isStemmed: Bool
    /// True if the last word may be incomplete.
    let isPrefix: Bool
    let phrase: Phrase
    private let set: PhraseSet

    /// Creates one term, by default as for a text in quotes.
    /// - Returns: nil if the text has neither letters nor digits.
    package init?(phrase text: String, isStemmed: Bool = false, isPrefix: Bool = false) {
        guard let phrase = Phrase(text, isStemmed ? .stems : .exact, isPrefix: isPrefix) else {
            return nil
        }
        (self.text, self.isStemmed, self.isPrefix) = (text, isStemmed, isPrefix)
        (self.phrase, set) = (phrase, PhraseSet([(phrase, 0)]))
    }

    /// Creates the term of a word outside quotes. An email address or a link has no other forms.
    package init?(word: String, isPrefix: Bool = false) {
        let inner = word.drop { !$0.isLetter }.reversed().drop { !$0.isLetter }.reversed()
        let isStemmed = !Phrase.hasPunctuation(String(inner))
        self.init(phrase: word, isStemmed: isStemmed, isPrefix: isPrefix)
    }

    /// Splits unquoted text into terms at white space, except inside a number in groups. A word
    /// that ends in `*` may be incomplete, and with `endsInPrefix` so may the last.
    package static func terms(
        in text: String,
        isStemmed: Bool = true,
        endsInPrefix: Bool = false
    ) -> [SearchTerm] {
        let bytes = Array(text.utf8)
        // Long groups of digits, such as two order numbers, stay apart.
        var numbers = SearchWords(text).groupedNumbers.filter { number in
            let groups = bytes[number].split(separator: 0x20)
            let hasPlus = number.lowerBound > 0 && bytes[number.lowerBound - 1] == 0x2B
            let isDialled = hasPlus || bytes[number.lowerBound] == UInt8(ascii: "0")
            return groups.joined().count >= groupedDigitsMin
                && (isDialled || groups.contains { $0.count < 5 })
        }[...]
        var (pieces, start, offset): ([ArraySlice<UInt8>], Int, Int) = ([], 0, 0)
        for scalar in text.unicodeScalars {
            let end = offset + UTF8.width(scalar)
            numbers = numbers.drop { $0.upperBound <= offset }
            if scalar.properties.isWhitespace, numbers.first?.contains(offset) != true {
                pieces.append(bytes[start..<offset])
                start = end
            }
            offset = end
        }
        pieces.append(bytes[start...])
        let words = pieces.map { String(decoding: $0, as: UTF8.self) }
            .filter { !SearchWords($0).bytes.isEmpty }
        return words.prefix(TextQuery.termsMax).enumerated().compactMap { index, word in
            let isPrefix = word.hasSuffix("*") || endsInPrefix && index == words.count - 1
            return isStemmed
                ? SearchTerm(word: word, isPrefix: isPrefix)
                : SearchTerm(phrase: word, isPrefix: isPrefix)
        }
    }

    /// True if the last word also matches the longer words that begin with it.
    package var endsInPrefix: Bool { phrase.spellings.contains { $0.last?.prefix != nil } }

    /// True if the term has several words, whose order matters.
    var isSequence: Bool { phrase.spellings.contains { $0.count > 1 } }

    /// Returns the first places of the term in a text: ranges of its UTF-8 bytes, ascending by their
    /// start. They may overlap. Linear in the text's length.
    package func ranges(in text: SearchWords) -> [Range<Int>] {
        set.ranges(in: text, limit: Self.placesMax)
    }

    package func occurs(in text: SearchWords) -> Bool { set.occurs(inFolded: text.bytes) }

    /// Looks in the text of an index's row, and subtracts its size from `bytesLeft`.
    func occurs(inRow row: [UInt8], _ bytesLeft: inout Int) -> Bool {
        bytesLeft -= row.count
        return set.occurs(inFolded: row)
    }
}

extension SearchTerm: Hashable, ProtoWrapper {
    /// A digit with the two flags, then the text.
    package var rawValue: String { "\((isStemmed ? 1 : 0) + (isPrefix ? 2 : 0))\(text)" }

    package init?(rawValue: String) {
        guard let flags = rawValue.utf8.first else { return nil }
        let text = String(decoding: rawValue.utf8.dropFirst(), as: UTF8.self)
        self.init(phrase: text, isStemmed: flags & 1 != 0, isPrefix: flags & 2 != 0)
    }

    package static func == (left: Self, right: Self) -> Bool { left.rawValue == right.rawValue }

    package func hash(into hasher: inout Hasher) { hasher.combine(rawValue) }
}
