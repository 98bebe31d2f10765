import CaseModel
import Primitives
import WordMatch

/// Finds the words that a supervisor wants to redact, as a reader would recognize them: without
/// regard to letter case, accents, line breaks, quote marks and markup. The cost is linear for each
/// phrase (Knuth, Morris and Pratt).
///
/// It uses Unicode tables, so a node runs it before it proposes, and no replica does.
package struct WordFinder: Sendable {
    /// A shorter phrase would match all over a case.
    package static let charactersMin = 3
    /// The most excerpts of one text, and of one response.
    package static let excerptsMax = 50
    /// The characters on either side of the words in an excerpt.
    private static let contextMax = 40
    /// A title of this size may have been cut, at a character of up to four bytes.
    private static let cutTitleBytesMin = LastMessageRecord.textBytesMax - 4

    package enum Format: Sendable { case plain, html, json, markdown }

    /// The places in one text or event.
    package struct Found: Sendable {
        package var texts: [TextPlaces] = []
        /// The number of places that a person would count.
        package var count = 0
        package var excerpts: [[TextRun]] = []
    }

    private struct Phrase: Sendable {
        let bytes: [UInt8]
        /// For each length of a partial match, that of the longest shorter one that it ends in.
        var fallback = [0, 0]

        init(_ bytes: [UInt8]) {
            self.bytes = bytes
            for byte in bytes.dropFirst() {
                let length = advance(fallback[fallback.count - 1], byte)
                fallback.append(length)
            }
        }

        func advance(_ matched: Int, _ byte: UInt8) -> Int {
            var length = matched
            while length == bytes.count || length > 0 && bytes[length] != byte {
                length = fallback[length]
            }
            return bytes[length] == byte ? length + 1 : 0
        }
    }

    private var phrases: [Phrase] = []

    /// Returns nil if there is no phrase, or one has fewer than `charactersMin` characters.
    package init?(_ words: [String]) {
        guard !words.isEmpty else { return nil }
        for phrase in words {
            let reading = Reading(Array(phrase.utf8), .plain)
            guard reading.glyphs.count >= Self.charactersMin else { return nil }
            phrases.append(Phrase(reading.folded))
        }
    }

    /// Whether a text in UTF-8, UTF-16 or Latin-1 has one of the phrases.
    package func isIn(_ bytes: [UInt8], _ format: Format) -> Bool {
        !matches(in: Reading(bytes, format), isCut: false).isEmpty
    }

    /// Returns the places in all of an event's free texts. `role` is its author's.
    package func places(in event: CaseEvent, by role: Role = .requester) -> Found {
        let markdown = event.markdown(by: role)
        var (all, message) = (Found(), Found())
        for (index, (kind, text)) in event.freeTexts.enumerated() where !text.isEmpty {
            var reading = Reading(Array(text.utf8), kind == .html ? .html : .plain)
            let isCut = kind == .title && text.utf8.count >= Self.cutTitleBytesMin
            var found = matches(in: reading, isCut: isCut)
            var bounds = reading.bounds(of: found)
            // Markdown has the words as they are shown, or as they are written, as in an address.
            if markdown != nil, kind == .title || text == markdown {
                let shown = Reading(Array(text.utf8), .markdown)
                let more = matches(in: shown, isCut: isCut)
                bounds = Self.union(bounds, shown.bounds(of: more))
                if more.count >= found.count { (reading, found) = (shown, more) }
            }
            guard !found.isEmpty else { continue }
            all.texts.append(TextPlaces(text: UInt32(index), bounds: bounds))
            let excerpts = found.prefix(Self.excerptsMax).map { Self.excerpt($0, of: reading) }
            // The versions of one message count once.
            if kind == .title || kind == .other {
                all.count += found.count
                all.excerpts += excerpts
            } else if found.count > message.count, kind == .message || message.count == 0 {
                (message.count, message.excerpts) = (found.count, excerpts)
            }
        }
        all.count += message.count
        all.excerpts += message.excerpts
        return all
    }

    private static func union(_ first: [UInt32], _ second: [UInt32]) -> [UInt32] {
        let all = first + second
        let ranges = stride(from: 1, to: all.count, by: 2).map { all[$0 - 1]..<all[$0] }
        var bounds: [UInt32] = []
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let end = bounds.last, end >= range.lowerBound {
                bounds[bounds.count - 1] = max(end, range.upperBound)
            } else {
                bounds += [range.lowerBound, range.upperBound]
            }
        }
        return bounds
    }

    /// Returns the matching ranges of glyphs, ascending and apart. If the text `isCut`, it may end
    /// in the beginning of a phrase.
    private func matches(in reading: Reading, isCut: Bool) -> [Range<Int>] {
        var isHit = [Bool](repeating: false, count: reading.glyphs.count)
        for phrase in phrases {
            var (matched, marked) = (0, 0)
            for (position, byte) in reading.folded.enumerated() {
                matched = phrase.advance(matched, byte)
                let endsCut =
                    isCut && position == reading.folded.count - 1 && matched >= Self.charactersMin
                guard matched == phrase.bytes.count || endsCut else { continue }
                for hit in max(marked, position + 1 - matched)...position {
                    isHit[Int(reading.assignees[hit])] = true
                }
                marked = position + 1
            }
        }
        var ranges: [Range<Int>] = []
        for index in isHit.indices where isHit[index] {
            let start = ranges.last?.upperBound == index ? ranges.removeLast().lowerBound : index
            ranges.append(start..<index + 1)
        }
        return ranges
    }

    private static func excerpt(_ match: Range<Int>, of reading: Reading) -> [TextRun] {
        func run(_ glyphs: ArraySlice<Reading.Glyph>, isMatch: Bool = false) -> TextRun {
            var run = TextRun()
            for glyph in glyphs {
                run.text.unicodeScalars.append(glyph.scalar == Reading.border ? " " : glyph.scalar)
            }
            run.isMatch = isMatch
            return run
        }
        let runs = [
            run(reading.glyphs[..<match.lowerBound].suffix(contextMax)),
            run(reading.glyphs[match].prefix(4 * contextMax), isMatch: true),
            run(reading.glyphs[match.upperBound...].prefix(contextMax)),
        ]
        return runs.filter { !$0.text.isEmpty }
    }
}

/// A text as a person sees it, with the position of each character in its bytes.
private struct Reading {
    struct Glyph {
        let scalar: Unicode.Scalar
        /// Empty for a run of white space, which a redaction keeps.
        let start: UInt32
        var end: UInt32
    }

    /// Separates the values of attributes. No phrase has it.
    static let border: Unicode.Scalar = "\0"
    private static let referenceBytesMax = 10
    private static let references: [String: UInt32] = [
        "amp": 38, "lt": 60, "gt": 62, "quot": 34, "apos": 39, "nbsp": 32, "shy": 0xAD,
    ]
    private static let inlineTags: Set<String> = [
        "a", "b", "bdi", "code", "em", "font", "i", "mark", "s", "span", "strong", "sub", "sup",
        "u",
        "wbr",
    ]
    /// The attributes that hold a sender's text. Overwriting any other would break the markup.
    private static let textAttributes = ["href=", "title=", "alt=", "src="].map { Array($0.utf8) }

    private(set) var glyphs: [Glyph] = []
    /// The glyphs as search folds them, and for each byte the index of its glyph.
    private(set) var folded: [UInt8] = []
    private(set) var assignees: [UInt32] = []

    private let bytes: [UInt8]
    private let format: WordFinder.Format
    private var attributes: [Range<Int>] = []
    private var decodesPercent = false
    private var isGap = false
    private var isLineStart = true

    init(_ bytes: [UInt8], _ format: WordFinder.Format) {
        self.bytes = bytes
        self.format = format
        read(bytes.indices, readsTags: format == .html)
        let values = attributes
        for value in values {
            append(Self.border, at: 0..<0)
            read(value, readsTags: false)
        }
        // A link is read once more, decoded, because the same characters may also stand for themselves.
        decodesPercent = true
        for word in bytes.split(whereSeparator: { $0 <= 32 || $0 == 34 || $0 == 60 || $0 == 62 })
        where word.contains(37) && word.contains(47) {
            append(Self.border, at: 0..<0)
            read(word.indices, readsTags: false)
        }
    }

    /// Returns the bytes of the matches, as in `TextPlaces.bounds`.
    func bounds(of matches: [Range<Int>]) -> [UInt32] {
        var bounds: [UInt32] = []
        for index in matches.joined() where glyphs[index].start < glyphs[index].end {
            let glyph = glyphs[index]
            if bounds.last == glyph.start {
                bounds.removeLast()
            } else {
                bounds.append(glyph.start)
            }
            bounds.append(glyph.end)
        }
        return bounds
    }

    private mutating func read(_ range: Range<Int>, readsTags: Bool) {
        var start = range.lowerBound
        while start < range.upperBound {
            if readsTags, bytes[start] == 60 {
                start = skipTag(at: start)
                continue
            }
            if format == .markdown, let end = endOfMarkup(in: start..<range.upperBound) {
                start = end
                continue
            }
            let (value, end) = escape(in: start..<range.upperBound) ?? character(at: start)
            take(Unicode.Scalar(value) ?? "\u{FFFD}", at: start..<end)
            start = end
        }
    }

    /// Returns the end of the Markdown that begins `range` and that a reader does not see.
    private func endOfMarkup(in range: Range<Int>) -> Int? {
        let (start, rest) = (range.lowerBound, bytes[range])
        let before = start > 0 ? bytes[start - 1] : 32
        let after = rest.dropFirst().first ?? 32
        func isInWord(_ byte: UInt8) -> Bool { byte &- 48 < 10 || (byte | 32) &- 97 < 26 }
        switch Unicode.Scalar(bytes[start]) {
        case "*", "_", "~":
            let isText = isInWord(before) && isInWord(after) || before <= 32 && after <= 32
            return isText ? nil : start + 1
        case "`", "[": return start + 1
        case "]":
            guard after == 40 else { return start + 1 }
            // The search ends at the next link, so that the cost stays linear.
            var depth = 0
            for index in range.dropFirst() {
                if bytes[index] == 93 || bytes[index] == 10 { break }
                depth += bytes[index] == 40 ? 1 : bytes[index] == 41 ? -1 : 0
                if depth == 0 { return index + 1 }
            }
            return start + 1
        case "-", "#": return isLineStart && (after == 32 || after == 35) ? start + 1 : nil
        default: return nil
        }
    }

    private mutating func take(_ scalar: Unicode.Scalar, at range: Range<Int>) {
        switch scalar.value {
        case 10...13, 0x85, 0x2028, 0x2029: (isGap, isLineStart) = (true, true)
        case 9, 32, 0xA0, 0x2000...0x200A, 0x202F, 0x3000: isGap = true
        case 0..<32, 0x7F..<0xA0, 0x200B, 0x200E, 0x200F, 0xFEFF: break
        case 62 where isLineStart: break
        default:
            guard scalar.isASCII || !TextFold.isIgnored(scalar) else {
                // An accent goes with its letter.
                if !isGap, glyphs.last?.end == UInt32(range.lowerBound) {
                    glyphs[glyphs.count - 1].end = UInt32(range.upperBound)
                }
                return
            }
            if isGap, !glyphs.isEmpty { append(" ", at: 0..<0) }
            (isGap, isLineStart) = (false, false)
            append(scalar, at: range)
        }
    }

    private mutating func append(_ scalar: Unicode.Scalar, at range: Range<Int>) {
        if scalar.value &- 65 < 26 {
            folded.append(UInt8(scalar.value) | 32)
        } else {
            TextFold.append(scalar, to: &folded)
        }
        while assignees.count < folded.count { assignees.append(UInt32(glyphs.count)) }
        let (start, end) = (UInt32(range.lowerBound), UInt32(range.upperBound))
        glyphs.append(Glyph(scalar: scalar, start: start, end: end))
    }

    /// Decodes UTF-8. Any other byte counts as Latin-1.
    private func character(at start: Int) -> (value: UInt32, end: Int) {
        let first = bytes[start]
        let size = (~first).leadingZeroBitCount
        guard size >= 2, size <= 4, start + size <= bytes.count else {
            return (UInt32(first), start + 1)
        }
        var value = UInt32(first) & (0x7F >> UInt32(size))
        for byte in bytes[start + 1..<start + size] {
            guard byte & 0xC0 == 0x80 else { return (UInt32(first), start + 1) }
            value = value << 6 | UInt32(byte & 0x3F)
        }
        return (value, start + size)
    }

    /// Decodes a character reference, or an escape of JSON or Markdown, at the start of `range`.
    private func escape(in range: Range<Int>) -> (value: UInt32, end: Int)? {
        let start = range.lowerBound
        if decodesPercent, let decoded = percentEscape(in: range) { return decoded }
        if format == .json, bytes[start] == 92, range.count > 1 {
            let letter = bytes[start + 1]
            guard letter == 117 else {
                return ("nrt".utf8.contains(letter) ? 10 : UInt32(letter), start + 2)
            }
            let digits = bytes[range].dropFirst(2).prefix(4)
            let value = UInt32(String(decoding: digits, as: UTF8.self), radix: 16)
            return value.map { ($0, digits.endIndex) }
        }
        if format == .markdown, bytes[start] == 92, range.count > 1 {
            let next = bytes[start + 1]
            let isSign = next &- 33 < 94 && next &- 48 >= 10 && (next | 32) &- 97 >= 26
            return isSign ? (UInt32(next), start + 2) : nil
        }
        guard format == .html || format == .markdown, bytes[start] == 38,
            let end = bytes[range].prefix(Self.referenceBytesMax).firstIndex(of: 59)
        else { return nil }
        let name = String(decoding: bytes[start + 1..<end], as: UTF8.self).lowercased()
        if name.hasPrefix("#x") {
            return UInt32(name.dropFirst(2), radix: 16).map { ($0, end + 1) }
        }
        let value = name.hasPrefix("#") ? UInt32(name.dropFirst()) : Self.references[name]
        return value.map { ($0, end + 1) }
    }

    /// Decodes the `%40` or `%C3%A5` at the start of `range`.
    private func percentEscape(in range: Range<Int>) -> (value: UInt32, end: Int)? {
        var (units, end) = ([UInt8](), range.lowerBound)
        while units.count < 4, end + 2 < range.upperBound, bytes[end] == 37,
            let high = Hex.nibble(bytes[end + 1]), let low = Hex.nibble(bytes[end + 2])
        {
            units.append(high << 4 | low)
            end += 3
            if let scalar = String(validating: units, as: UTF8.self)?.unicodeScalars.first {
                return (scalar.value, end)
            }
        }
        return nil
    }

    /// Returns the end of the tag, and notes its attributes. A tag that is not inline ends a line.
    private mutating func skipTag(at start: Int) -> Int {
        let end = bytes[start...].firstIndex(of: 62) ?? bytes.count
        let inside = bytes[start + 1..<end]
        let letters = inside.drop { $0 == 47 }.prefix { ($0 | 32) &- 97 < 26 }
        if !Self.inlineTags.contains(String(decoding: letters, as: UTF8.self).lowercased()) {
            (isGap, isLineStart) = (true, true)
        }
        let pieces = inside.split(separator: 34, omittingEmptySubsequences: false)
        for index in stride(from: 1, to: pieces.count, by: 2) {
            let name = pieces[index - 1]
            if Self.textAttributes.contains(where: { name.suffix($0.count).elementsEqual($0) }) {
                attributes.append(pieces[index].indices)
            }
        }
        return end + 1
    }
}
