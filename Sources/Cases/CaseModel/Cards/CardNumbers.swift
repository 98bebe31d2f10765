import Primitives

/// Masks payment card numbers to their last four digits, and the security codes beside them.
///
/// A hidden digit becomes `X`, and every other byte stays, so that the format around a number
/// remains valid. The cost is linear. Nodes mask before they propose, so no replica runs this.
package enum CardNumbers {
    /// The longest start tag of a link that is read, with its styles.
    private static let linkBytesMax = 512
    /// The fewest digits that a card number has.
    package static let digitsMin = 13

    /// Returns `text` with its card numbers masked. See `mask(_:isHTML:)`.
    package static func masked(_ text: String, isHTML: Bool = false) -> String {
        var bytes = Array(text.utf8)
        return mask(&bytes, isHTML: isHTML) ? String(decoding: bytes, as: UTF8.self) : text
    }

    /// Masks the value of a field, whose name may be the card word that a number needs.
    /// - Returns: whether any byte changed.
    package static func mask(_ value: inout [UInt8], named name: some Sequence<UInt8>) -> Bool {
        var line = name.map { $0 &- 48 < 10 ? 32 : $0 } + [10]
        let start = line.count
        line += value
        guard mask(&line) else { return false }
        value = Array(line[start...])
        return true
    }

    /// Masks text in UTF-8, UTF-16 or any charset that extends ASCII. With `isHTML`, a number may
    /// also have tags and character references between its digits.
    /// - Returns: whether any byte changed.
    package static func mask(_ bytes: inout [UInt8], isHTML: Bool = false) -> Bool {
        bytes.withUnsafeMutableBufferPointer { mask($0, isHTML: isHTML) }
    }

    /// Returns a request with the card numbers in all its texts masked, except its identities.
    package static func masked<Request: MaskedRequest>(
        request: Request
    ) throws(ProtoDecodingError) -> Request {
        let bytes = ProtoWriter.bytes(of: request) { text in
            text.count >= digitsMin && mask(text, isHTML: false)
        }
        guard let bytes else { return request }
        var masked = try Request(decoding: bytes, from: .request)
        masked.restoreIdentities(from: request)
        return masked
    }

    private static func mask(_ bytes: UnsafeMutableBufferPointer<UInt8>, isHTML: Bool) -> Bool {
        guard let base = bytes.baseAddress, hasEnoughDigits(base, bytes.count) else { return false }
        let hidden = positions(in: base, bytes.count, readsTags: isHTML)
        // The last byte turns a full-width digit into a full-width X.
        for position in hidden { base[position] = base[position] < 0x80 ? 0x58 : 0xB8 }
        if isHTML { maskPhoneLinks(in: bytes, before: hidden) }
        return !hidden.isEmpty
    }

    /// Phones turn a number into `<a href="tel:4111111111111111">`, which repeats a card's digits.
    private static func maskPhoneLinks(
        in bytes: UnsafeMutableBufferPointer<UInt8>,
        before hidden: [Int]
    ) {
        for position in hidden where position > 0 && bytes[position - 1] == 62 {
            let limit = max(0, position - linkBytesMax)
            guard let tag = bytes[limit..<position].lastIndex(of: 60),
                let scheme = bytes[tag..<position].firstRange(of: "tel:".utf8)
            else { continue }
            var (digits, index) = ([Int](), scheme.upperBound)
            while index < position, bytes[index] != 34 {
                if bytes[index] &- 48 < 10 { digits.append(index) }
                index += bytes[index] == 37 ? 3 : 1
            }
            for digit in digits.dropLast(4) { bytes[digit] = 0x58 }
        }
    }

    /// Most texts end here. 0xEF begins a full-width digit.
    private static func hasEnoughDigits(_ bytes: UnsafePointer<UInt8>, _ count: Int) -> Bool {
        var (index, digits) = (0, 0)
        while index < count, digits < digitsMin {
            if bytes[index] &- 48 < 10 || bytes[index] == 0xEF { digits &+= 1 }
            index &+= 1
        }
        return digits == digitsMin
    }

    /// Returns the positions of the bytes to overwrite. Reading twice saves a table of positions,
    /// which would be eight times as large as the text.
    private static func positions(
        in bytes: UnsafePointer<UInt8>,
        _ count: Int,
        readsTags: Bool
    ) -> [Int] {
        let start = VisibleText(bytes: bytes, count: count, readsTags: readsTags)
        let text = UnsafeMutablePointer<UInt8>.allocate(capacity: count)
        defer { text.deallocate() }
        var (reader, length) = (start, 0)
        while let character = reader.next() {
            text[length] = character
            length &+= 1
        }
        reader = start
        var read = 0
        var scan = CardScan(text: text, count: length)
        return scan.hiddenDigits().sorted().map { index in
            while read <= index, reader.next() != nil { read &+= 1 }
            return reader.position - 1
        }
    }
}

/// Reads bytes as a person sees them, one byte for each character: letters in lower case, one kind
/// of dash, a run of white space as one space or line break, and `other` for the rest of Unicode.
/// It skips every character that is later cleaned out of a text, since that joins the digits.
private struct VisibleText {
    private static let other: UInt8 = 0x80
    private static let invisible: UInt8 = 0
    private static let referenceBytesMax = 10
    private static let marksMax = 4
    private static let inlineTags: PackedWords = [
        "a", "b", "em", "font", "i", "span", "strong", "u", "wbr",
    ]
    private static let cells: PackedWords = ["td", "th"]
    private static let spaces: PackedWords = ["nbsp", "ensp", "emsp", "thinsp"]
    private static let dashes: PackedWords = ["ndash", "mdash", "minus", "hyphen"]
    private static let joiners: PackedWords = ["shy", "zwj", "zwnj"]

    let bytes: UnsafePointer<UInt8>
    let count: Int
    let readsTags: Bool
    /// The position after the last character read.
    var position = 0

    mutating func next() -> UInt8? {
        var gap = Self.invisible
        while position < count {
            let start = position
            let character = read()
            if character == 10 || character == 12 || character == 13 {
                gap = 10
            } else if character == 32 || character == 9 {
                if gap == 0 { gap = 32 }
            } else if character > 32, character != 127 {
                guard gap != 0 else { return character }
                position = start
                return gap
            }
        }
        return nil
    }

    private mutating func read() -> UInt8 {
        let byte = bytes[position]
        position &+= 1
        if byte >= 0x80 { return Self.character(scalar(after: byte)) }
        if byte &- 65 < 26 { return byte | 32 }
        if byte == 42 || byte == 95 || byte == 96 || byte == 126, skipsMarks() {
            return Self.invisible
        }
        // Markdown shows `\-`, `\.` and `\/` without the backslash.
        if byte == 92, position < count, bytes[position] &- 45 < 3 { return Self.invisible }
        if readsTags, byte == 60 { return tag() }
        if readsTags, byte == 38 { return reference() }
        // HTML shows a line break of its source as a space.
        return readsTags && (byte == 10 || byte == 13) ? 32 : byte
    }

    /// Passes Markdown's marks at the start or the end of a number, as in `_4111 **1111** …_`.
    private mutating func skipsMarks() -> Bool {
        var end = position
        while end < min(count, position + Self.marksMax),
            bytes[end] == 42 || bytes[end] == 95 || bytes[end] == 96 || bytes[end] == 126
        { end &+= 1 }
        let before = position > 1 ? bytes[position - 2] : 32
        let after = end < count ? bytes[end] : 32
        func isInWord(_ byte: UInt8) -> Bool { byte &- 48 < 10 || (byte | 32) &- 97 < 26 }
        guard before &- 48 < 10 && !isInWord(after) || after &- 48 < 10 && !isInWord(before)
        else { return false }
        position = end
        return true
    }

    /// Decodes UTF-8 of two or three bytes. Any other byte counts as Windows-1252.
    private mutating func scalar(after first: UInt8) -> UInt32 {
        let more = first & 0xE0 == 0xC0 ? 1 : first & 0xF0 == 0xE0 ? 2 : 0
        guard more > 0, position + more <= count, bytes[position] & 0xC0 == 0x80,
            bytes[position + more - 1] & 0xC0 == 0x80
        else { return first == 0x96 ? 0x2013 : first < 0xA0 ? 0xFFFD : UInt32(first) }
        var value = UInt32(first & 0x1F) << 6 | UInt32(bytes[position] & 0x3F)
        if more == 2 { value = value << 6 | UInt32(bytes[position + 1] & 0x3F) }
        position += more
        return value
    }

    private static func character(_ scalar: UInt32) -> UInt8 {
        if scalar &- 0xFF10 < 10 { return UInt8(scalar - 0xFF10) + 48 }
        if scalar == 0xA0 || scalar == 0x1680 || scalar &- 0x2000 < 11 || scalar == 0x202F
            || scalar == 0x205F || scalar == 0x3000
        {
            return 32
        }
        if scalar &- 0x2028 < 2 { return 10 }
        // The ã of the Portuguese "cartão".
        if scalar | 32 == 0xE3 { return 97 }
        if scalar &- 0x2010 < 6 || scalar == 0x2212 || scalar == 0xFF0D { return 45 }
        let isInvisible =
            scalar &- 0x80 < 32 || scalar == 0xAD || scalar &- 0x200B < 5 || scalar &- 0x202A < 5
            || scalar &- 0x2060 < 16 || scalar == 0xFEFF
        return isInvisible ? invisible : other
    }

    /// Skips a tag. A cell begins a word, and any other tag that is not inline a line.
    private mutating func tag() -> UInt8 {
        if position < count, bytes[position] == 47 { position += 1 }
        let start = position
        while position < count, (bytes[position] | 32) &- 97 < 26 { position &+= 1 }
        guard position > start || position < count && bytes[position] == 33 else { return 60 }
        let name = word(start..<min(position, start + Self.referenceBytesMax))
        while position < count, bytes[position] != 62 { position &+= 1 }
        position = min(count, position + 1)
        if Self.cells.contains(name) { return 32 }
        return Self.inlineTags.contains(name) ? Self.invisible : 10
    }

    private mutating func reference() -> UInt8 {
        let limit = min(count, position + Self.referenceBytesMax)
        var end = position
        while end < limit, bytes[end] != 59 { end &+= 1 }
        guard end < limit else { return 38 }
        // A digit that is spelled as a reference can't be overwritten in one byte.
        guard let character = referred(by: position..<end), character &- 48 >= 10 else { return 38 }
        position = end + 1
        return character
    }

    private func referred(by range: Range<Int>) -> UInt8? {
        guard range.count > 1 else { return nil }
        guard bytes[range.lowerBound] == 35 else {
            let name = word(range)
            if Self.spaces.contains(name) { return 32 }
            if Self.dashes.contains(name) { return 45 }
            return Self.joiners.contains(name) ? Self.invisible : nil
        }
        let isHex = bytes[range.lowerBound + 1] | 32 == 120
        var (index, scalar) = (range.lowerBound + (isHex ? 2 : 1), UInt32(0))
        while index < range.upperBound {
            guard let digit = Hex.nibble(bytes[index]), isHex || digit < 10 else { return nil }
            (index, scalar) = (index + 1, scalar &* (isHex ? 16 : 10) &+ UInt32(digit))
        }
        // In HTML, 150 is the dash of Windows-1252.
        if scalar == 150 { return 45 }
        return scalar <= 32 || scalar == 45 ? UInt8(scalar) : Self.character(scalar)
    }

    /// The bytes in lower case, packed as in `PackedWords`.
    private func word(_ range: Range<Int>) -> UInt64 {
        var (index, word) = (range.lowerBound, UInt64(0))
        while index < range.upperBound {
            (index, word) = (index &+ 1, word &<< 8 | UInt64(bytes[index] | 32))
        }
        return word
    }
}
