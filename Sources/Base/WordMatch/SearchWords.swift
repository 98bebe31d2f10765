/// A text, split into folded words. The index, queries, highlights and triggers all use this one
/// splitting.
///
/// - A word is a run of letters or a run of digits, so `AB12345` and `ab-12345` are the same two
///   words, and an email address is a phrase. A number loses its leading zeros.
/// - Hyphenated words and groups of digits also give their joined form, and a phone number its
///   national digits, which all its spellings share.
/// - Scripts without spaces give overlapping pairs, and then their last character alone.
///
/// Linear in the text's length. A change of the splitting needs a new `IndexFile.format`, so that
/// nodes rebuild their indexes.
package struct SearchWords: Sendable {
    struct Word {
        /// The word's place in `bytes`.
        var folded: Range<Int>
        /// The word's place in the original text, in UTF-8 bytes.
        var source: Range<Int>
        var kind: Kind
        /// The number of words that this one joins. It follows the last of them.
        var span = 1
    }

    enum Kind { case letters, digits, unspaced, punctuation, national }

    /// A longer word is cut after about this many bytes, in texts and queries alike.
    static let wordBytesMax = 64
    /// The maximum number of words in a joined one. It must be a byte below the space.
    static let spanMax = 16
    /// More hyphenated words in a row are rather a link's path or an identifier.
    private static let hyphenatedMax = 4
    /// The number of digits in a joined number. An IBAN has up to 32.
    private static let joinedDigits = 4...40
    /// The digits in a phone number, from a local one to E.164's limit with `00` and `(0)`.
    private static let phoneDigits = 7...18

    /// The folded words, each followed by a space. A joined word begins with a byte that holds its
    /// `span`, which is a separator to SQLite's tokenizer.
    package private(set) var bytes: [UInt8] = []
    private(set) var words: [Word] = []
    /// The word being read. For an unspaced script, the last character.
    private var open: Word?
    private let keepsPunctuation: Bool

    /// With `keepsPunctuation`, each mark is a word, zeros stay, and nothing is joined.
    package init(_ text: String, keepsPunctuation: Bool = false) {
        self.keepsPunctuation = keepsPunctuation
        bytes.reserveCapacity(text.utf8.count + 1)
        var offset = 0
        for scalar in text.unicodeScalars {
            let end = offset + UTF8.width(scalar)
            take(scalar, at: offset..<end)
            offset = end
        }
        endWord()
        if !keepsPunctuation { addJoined(Array(text.utf8)) }
    }

    /// The places of the numbers that are written in groups, in the text's UTF-8 bytes, ascending
    /// and apart.
    package var groupedNumbers: [Range<Int>] {
        joined().filter { $0.kind == .digits && $0.span > 1 }.map(\.source)
    }

    func text(of word: Word) -> String { String(decoding: bytes[word.folded], as: UTF8.self) }

    /// Returns the words with the longest joined ones in place of their parts.
    func joined() -> [Word] {
        var kept: [Word] = []
        for word in words.reversed() where word.kind != .national {
            let isPart = kept.last.map {
                $0.span > 1 && word.source.upperBound > $0.source.lowerBound
            }
            if isPart != true { kept.append(word) }
        }
        return kept.reversed()
    }

    private mutating func take(_ scalar: Unicode.Scalar, at source: Range<Int>) {
        // East Asian keyboards type Latin letters and digits in full width.
        let isWide = scalar.value >= 0xFF01 && scalar.value <= 0xFF5E
        let value = isWide ? scalar.value - 0xFEE0 : scalar.value
        if value < 0x80 {
            let byte = UInt8(truncatingIfNeeded: value)
            let isLetter = (byte | 0x20) &- 0x61 < 26
            guard isLetter || byte &- 0x30 < 10 else {
                return mark(Unicode.Scalar(byte), at: source)
            }
            if extend(isLetter ? .letters : .digits, to: source) { bytes.append(byte | 0x20) }
        } else if TextFold.isIgnored(scalar) {
            if let word = open { open?.source = word.source.lowerBound..<source.upperBound }
        } else if !Self.isLetter(scalar) {
            mark(scalar, at: source)
        } else if Self.isUnspaced(scalar) {
            pair(scalar, at: source)
        } else if extend(.letters, to: source) {
            TextFold.append(scalar, to: &bytes)
        }
    }

    /// Takes a character that is no part of a word.
    private mutating func mark(_ scalar: Unicode.Scalar, at source: Range<Int>) {
        endWord()
        guard keepsPunctuation, scalar.value > 0x20, !scalar.properties.isWhitespace,
            scalar.properties.generalCategory != .format, extend(.punctuation, to: source)
        else { return }
        switch scalar.value {
        case 0x2010...0x2015: bytes += "-".utf8
        case 0xB4, 0x2018, 0x2019: bytes += "'".utf8
        default: bytes += scalar.utf8
        }
        endWord()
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
    private static func isUnspaced(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xE00...0xEFF, 0x1000...0x109F, 0x1780...0x17FF, 0x3005...0x9FFF, 0xAC00...0xD7AF,
            0xF900...0xFAFF, 0xFF66...0xFF9F, 0x20000...0x323AF:
            true
        default: false
        }
    }

    // MARK: Joined words

    /// Writes the words anew, without leading zeros and with the joined ones among them.
    private mutating func addJoined(_ text: [UInt8]) {
        let (parts, folded) = (words, bytes)
        (words, bytes) = ([], [])
        words.reserveCapacity(parts.count)
        bytes.reserveCapacity(folded.count)
        func letters(_ run: ClosedRange<Int>) -> [UInt8] {
            parts[run].flatMap { folded[$0.folded] }
        }
        func source(_ run: ClosedRange<Int>) -> Range<Int> {
            parts[run.lowerBound].source.lowerBound..<parts[run.upperBound].source.upperBound
        }
        var first = 0
        while first < parts.count {
            var last = first
            while last + 1 < parts.count, Self.joins(parts[last], parts[last + 1], in: text) {
                last += 1
            }
            let kind = parts[first].kind
            // Two numbers may stand side by side, so the groups between spaces are joined too.
            var piece = first
            for index in first...last {
                add(folded[parts[index].folded], kind, at: parts[index].source)
                let end = parts[index].source.upperBound
                let endsPiece = index == last || kind == .letters || text[end] == 0x20
                guard endsPiece else { continue }
                let run = piece...index
                piece = kind == .letters ? index : index + 1
                let isUseful = kind == .digits || last - first < Self.hyphenatedMax
                if run.count > 1, run != first...last, isUseful {
                    join(letters(run), kind, at: source(run), span: run.count)
                }
            }
            let run = first...last
            first = last + 1
            guard kind == .digits || (2...Self.hyphenatedMax).contains(run.count) else { continue }
            if run.count > 1 { join(letters(run), kind, at: source(run), span: run.count) }
            if kind == .digits { addNational(letters(run), at: source(run), span: run.count, text) }
        }
    }

    private mutating func add(
        _ letters: ArraySlice<UInt8>,
        _ kind: Kind,
        at source: Range<Int>,
        span: Int = 1
    ) {
        var kept = letters
        while kind == .digits, kept.count > 1, kept.first == UInt8(ascii: "0") {
            kept = kept.dropFirst()
        }
        if span > 1 || kind == .national { bytes.append(UInt8(span)) }
        let folded = bytes.count..<bytes.count + kept.count
        words.append(Word(folded: folded, source: source, kind: kind, span: span))
        bytes += kept
        bytes.append(0x20)
    }

    private mutating func join(_ letters: [UInt8], _ kind: Kind, at source: Range<Int>, span: Int) {
        let sizes = kind == .digits ? Self.joinedDigits : 1...Self.wordBytesMax
        guard span <= Self.spanMax, sizes.contains(letters.count) else { return }
        add(letters[...], kind, at: source, span: span)
    }

    /// True if people write the gap between two words inside one word or number.
    private static func joins(_ left: Word, _ right: Word, in text: [UInt8]) -> Bool {
        guard left.kind == right.kind, left.kind != .unspaced else { return false }
        let gap = text[left.source.upperBound..<right.source.lowerBound]
        guard gap.count <= 5, left.kind == .digits || gap.first != 0x20 else { return false }
        let scalars = String(decoding: gap, as: UTF8.self).unicodeScalars
        let only = scalars.count == 1 ? scalars.first : nil
        guard left.kind == .digits else {
            return only == "-" || only == "\u{2010}" || only == "\u{2011}"
        }
        if only == "." || only == "/" { return true }
        if only == "," { return right.folded.count == 3 }
        return scalars.allSatisfy {
            " -()\u{A0}\u{202F}\u{2010}\u{2011}\u{2013}".unicodeScalars.contains($0)
        }
    }

    /// Adds the national digits of a number that may be a phone number with a country code.
    private mutating func addNational(
        _ digits: [UInt8],
        at source: Range<Int>,
        span: Int,
        _ text: [UInt8]
    ) {
        guard Self.phoneDigits.contains(digits.count), span <= Self.spanMax else { return }
        let hasPlus = source.lowerBound > 0 && text[source.lowerBound - 1] == UInt8(ascii: "+")
        let national = Self.national(digits, hasPlus: hasPlus)
        guard national.count >= 5, national != digits.drop(while: { $0 == UInt8(ascii: "0") })
        else { return }
        let start = source.lowerBound - (hasPlus ? 1 : 0)
        add(national, .national, at: start..<source.upperBound, span: span)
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
