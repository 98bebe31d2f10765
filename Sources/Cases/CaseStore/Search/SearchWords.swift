/// A text, split into folded words. The index, queries and highlights all use this one splitting.
///
/// - A word is a run of letters or a run of digits, so `AB12345` and `ab-12345` are the same two
///   words, and an email address is a phrase.
/// - Scripts without spaces give overlapping pairs, and then their last character alone.
/// - A phone number also gives its national digits, which all its spellings share.
///
/// Pure, and linear in the text's length. A change of the splitting needs a new
/// `IndexFile.format`, so that nodes rebuild their indexes.
package struct SearchWords: Sendable {
    struct Word {
        /// The word's place in `bytes`.
        var folded: Range<Int>
        /// The word's place in the original text, in UTF-8 bytes.
        var source: Range<Int>
        var kind: Kind
    }

    enum Kind { case letters, digits, unspaced }

    /// A longer word is cut after about this many bytes, in texts and queries alike.
    static let wordBytesMax = 64

    /// The folded words and then the numbers, each followed by a space.
    private(set) var bytes: [UInt8] = []
    private(set) var words: [Word] = []
    /// The national digits of each run of digits that may be a phone number.
    private(set) var numbers: [Word] = []
    /// The word being read. For an unspaced script, the last character.
    private var open: Word?

    package init(_ text: String) {
        bytes.reserveCapacity(text.utf8.count + 1)
        var offset = 0
        for scalar in text.unicodeScalars {
            let end = offset + UTF8.width(scalar)
            take(scalar, at: offset..<end)
            offset = end
        }
        endWord()
        if words.contains(where: { $0.kind == .digits }) { addNumbers(Array(text.utf8)) }
    }

    func text(of word: Word) -> String { String(decoding: bytes[word.folded], as: UTF8.self) }

    private mutating func take(_ scalar: Unicode.Scalar, at source: Range<Int>) {
        // East Asian keyboards type Latin letters and digits in full width.
        let isWide = scalar.value >= 0xFF01 && scalar.value <= 0xFF5E
        let value = isWide ? scalar.value - 0xFEE0 : scalar.value
        if value < 0x80 {
            let byte = UInt8(truncatingIfNeeded: value)
            let isLetter = (byte | 0x20) &- 0x61 < 26
            guard isLetter || byte &- 0x30 < 10 else { return endWord() }
            if extend(isLetter ? .letters : .digits, to: source) { bytes.append(byte | 0x20) }
        } else if TextFold.isIgnored(scalar) {
            if let word = open { open?.source = word.source.lowerBound..<source.upperBound }
        } else if !Self.isLetter(scalar) {
            endWord()
        } else if Self.isUnspaced(scalar) {
            pair(scalar, at: source)
        } else if extend(.letters, to: source) {
            TextFold.append(scalar, to: &bytes)
        }
    }

    /// Continues the open word, or begins one. Returns false if the word has no capacity left.
    private mutating func extend(_ kind: Kind, to source: Range<Int>) -> Bool {
        if let word = open, word.kind == kind {
            open?.source = word.source.lowerBound..<source.upperBound
            return bytes.count - word.folded.lowerBound < Self.wordBytesMax
        }
        endWord()
        open = Word(folded: bytes.count..<bytes.count, source: source, kind: kind)
        return true
    }

    /// Completes the previous character's pair, and begins the next one.
    private mutating func pair(_ scalar: Unicode.Scalar, at source: Range<Int>) {
        if open?.kind == .unspaced, extend(.unspaced, to: source) { bytes += scalar.utf8 }
        endWord()
        if extend(.unspaced, to: source) { bytes += scalar.utf8 }
    }

    private mutating func endWord() {
        guard var word = open else { return }
        word.folded = word.folded.lowerBound..<bytes.count
        words.append(word)
        bytes.append(0x20)
        open = nil
    }

    private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .lowercaseLetter, .uppercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter,
            .nonspacingMark, .spacingMark, .decimalNumber, .letterNumber:
            true
        default: false
        }
    }

    /// True for Thai, Lao, Burmese, Khmer, Chinese, Japanese and Korean.
    static func isUnspaced(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xE00...0xEFF, 0x1000...0x109F, 0x1780...0x17FF, 0x3005...0x9FFF, 0xAC00...0xD7AF,
            0xF900...0xFAFF, 0xFF66...0xFF9F, 0x20000...0x323AF:
            true
        default: false
        }
    }

    // MARK: Phone numbers

    /// The number of digits in a phone number, from a local one to E.164's limit with `00` and `(0)`.
    private static let numberDigits = 7...18

    private mutating func addNumbers(_ text: [UInt8]) {
        var next = 0
        while next < words.count {
            let first = words[next]
            next += 1
            guard first.kind == .digits else { continue }
            var (digits, end) = (Array(bytes[first.folded]), first.source.upperBound)
            while next < words.count, words[next].kind == .digits,
                Self.joinsDigits(text[end..<words[next].source.lowerBound])
            {
                digits += bytes[words[next].folded]
                end = words[next].source.upperBound
                next += 1
            }
            guard Self.numberDigits.contains(digits.count) else { continue }
            let start = first.source.lowerBound
            let hasPlus = start > 0 && text[start - 1] == UInt8(ascii: "+")
            let national = Self.national(digits, hasPlus: hasPlus)
            guard national.count >= 5 else { continue }
            var folded = first.folded
            if national != bytes[folded] {
                folded = bytes.count..<bytes.count + national.count
                bytes += national + [0x20]
            }
            let source = (hasPlus ? start - 1 : start)..<end
            numbers.append(Word(folded: folded, source: source, kind: .digits))
        }
    }

    /// True if people write `gap` between the digits of one number.
    private static func joinsDigits(_ gap: ArraySlice<UInt8>) -> Bool {
        guard gap.count <= 5 else { return false }
        let scalars = String(decoding: gap, as: UTF8.self).unicodeScalars
        if scalars.count == 1, scalars.first == "." || scalars.first == "/" { return true }
        return scalars.allSatisfy {
            " -()\u{A0}\u{202F}\u{2010}\u{2011}\u{2013}".unicodeScalars.contains($0)
        }
    }

    /// Removes the country code and the zeros that are dialled only inside the country.
    private static func national(_ digits: [UInt8], hasPlus: Bool) -> ArraySlice<UInt8> {
        let zero = UInt8(ascii: "0")
        let rest = digits.drop { $0 == zero }
        guard hasPlus || digits.count - rest.count == 2 else { return rest }
        let code = rest.prefix(2).reduce(0) { $0 * 10 + Int($1 - zero) }
        let length =
            switch code {
            case 10...19, 70...79: 1
            case 20, 27, 30...34, 36, 39...41, 43...49, 51...58, 60...66, 81, 82, 84, 86, 90...95,
                98:
                2
            default: 3
            }
        return rest.dropFirst(length).drop { $0 == zero }
    }
}
