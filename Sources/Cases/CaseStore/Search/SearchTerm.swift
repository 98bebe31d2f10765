/// Builds a search's terms from typed text, and finds them in a text. Pure.
extension SearchTerm {
    /// The maximum number of words in a term. Further words are ignored.
    package static let wordsMax = 32
    /// The maximum number of places of a term in one text. Later ones are not highlighted.
    static let placesMax = 1_024
    /// A shorter beginning of a word would match too much.
    static let prefixLettersMin = 4

    /// Creates one term whose words must follow each other, as for a text in quotes.
    /// - Returns: nil if the text has neither letters nor digits.
    package init?(phrase text: String, isPrefix: Bool = false) {
        let split = SearchWords(text)
        guard let first = split.words.first, let last = split.words.last else { return nil }
        var words = split.words.prefix(Self.wordsMax)
        // The last character of an unspaced script stands alone only where the text's run ends.
        if let end = words.last, words.dropLast().last?.source.upperBound == end.source.upperBound {
            words.removeLast()
        }
        let number = split.numbers.first {
            $0.source.lowerBound <= first.source.lowerBound
                && $0.source.upperBound == last.source.upperBound
        }
        self.init(
            words: words.map(split.text),
            number: number.map(split.text) ?? "",
            isPrefix: isPrefix
        )
    }

    /// Splits unquoted text into terms at white space, except inside a phone number.
    /// With `endsInPrefix`, the last word may be incomplete.
    package static func terms(in text: String, endsInPrefix: Bool = false) -> [SearchTerm] {
        let bytes = Array(text.utf8)
        // Long groups of digits, such as two order numbers, stay apart.
        var numbers = SearchWords(text).numbers.map(\.source).filter { number in
            "+0".utf8.contains(bytes[number.lowerBound])
                || bytes[number].split(separator: 0x20).contains { $0.count < 5 }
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
        var terms = pieces.compactMap { SearchTerm(phrase: String(decoding: $0, as: UTF8.self)) }
        if endsInPrefix, !terms.isEmpty { terms[terms.count - 1].isPrefix = true }
        return terms
    }

    /// True if the last word also matches the longer words that begin with it.
    package var endsInPrefix: Bool {
        endsInCharacter
            || isPrefix && words.last?.unicodeScalars.count ?? 0 >= Self.prefixLettersMin
    }

    /// True if the last word is one character of an unspaced script, with which many pairs begin.
    var endsInCharacter: Bool {
        guard let last = words.last?.unicodeScalars else { return false }
        return last.count == 1 && last.allSatisfy(SearchWords.isUnspaced)
    }

    /// Returns the first places of the term in a text: ranges of its UTF-8 bytes, ascending by their
    /// start. They may overlap. Linear in the text's length.
    package func ranges(in text: SearchWords) -> [Range<Int>] {
        ranges(in: text, limit: Self.placesMax)
    }

    package func occurs(in text: SearchWords) -> Bool { !ranges(in: text, limit: 1).isEmpty }

    private func ranges(in text: SearchWords, limit: Int) -> [Range<Int>] {
        guard let end = text.words.last?.folded.upperBound else { return [] }
        let numbers = text.numbers.filter { text.bytes[$0.folded].elementsEqual(number.utf8) }
        var (found, first, last) = (numbers.prefix(limit).map(\.source), 0, 0)
        let pattern = WordPattern(words, isPrefix: endsInPrefix)
        for place in pattern.places(in: text.bytes, before: end + 1, limit: limit) {
            while text.words[first].folded.lowerBound < place.lowerBound { first += 1 }
            while text.words[last].folded.upperBound < place.upperBound { last += 1 }
            found.append(text.words[first].source.lowerBound..<text.words[last].source.upperBound)
        }
        return found.sorted { $0.lowerBound < $1.lowerBound }
    }
}
