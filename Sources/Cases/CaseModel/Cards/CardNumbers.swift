import Primitives

/// Masks payment card numbers to their last four digits, and the security codes beside them.
///
/// A hidden digit becomes `X`, and every other byte stays, so that the format around a number
/// remains valid. The cost is linear. Nodes mask before they propose, so no replica runs this.
package enum CardNumbers {
    /// The fewest digits that a card number has.
    package static let digitsMin = 13

    /// Returns `text` with its card numbers masked. See `mask(_:isHTML:)`.
    package static func masked(_ text: String, isHTML: Bool = false) -> String {
        var bytes = Array(text.utf8)
        return mask(&bytes, isHTML: isHTML) ? String(decoding: bytes, as: UTF8.self) : text
    }

    /// Masks text in UTF-8, UTF-16 or any charset that extends ASCII. With `isHTML`, a number may
    /// also have tags and character references between its digits.
    /// - Returns: whether any byte changed.
    package static func mask(_ bytes: inout [UInt8], isHTML: Bool = false) -> Bool {
        bytes.withUnsafeMutableBufferPointer { mask($0, isHTML: isHTML) }
    }

    /// Returns a request with the card numbers in all its texts masked.
    package static func masked<Request: ProtoMessage>(
        request: Request
    ) throws(ProtoDecodingError) -> Request {
        let bytes = ProtoWriter.bytes(of: request) { text in
            text.count >= digitsMin && !isIdentity(text) && mask(text, isHTML: false)
        }
        guard let bytes else { return request }
        return try Request(decoding: bytes, from: .request)
    }

    /// Two customers must never become one because their IDs end alike.
    private static func isIdentity(_ text: UnsafeMutableBufferPointer<UInt8>) -> Bool {
        let isURI =
            text.starts(with: "visitor:".utf8) || text.starts(with: "mailto:".utf8)
            || text.starts(with: "tel:+".utf8)
        return isURI && !text.contains { $0 <= 32 }
    }

    private static func mask(_ bytes: UnsafeMutableBufferPointer<UInt8>, isHTML: Bool) -> Bool {
        guard let base = bytes.baseAddress, hasEnoughDigits(base, bytes.count) else { return false }
        // The plain reading of HTML finds the numbers inside tags, as in a link.
        var hidden = positions(in: base, bytes.count, readsTags: false)
        if isHTML { hidden += positions(in: base, bytes.count, readsTags: true) }
        // The last byte turns a full-width digit into a full-width X.
        for position in hidden { base[position] = base[position] < 0x80 ? 0x58 : 0xB8 }
        return !hidden.isEmpty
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
        return CardScan(text: text, count: length).hiddenDigits().sorted().map { index in
            while read <= index, reader.next() != nil { read &+= 1 }
            return reader.position - 1
        }
    }
}

/// Reads bytes as a person sees them, one byte for each character: letters in lower case, one kind
/// of dash, a run of white space as one space or line break, and `other` for the rest of Unicode.
private struct VisibleText {
    private static let other: UInt8 = 0x80
    private static let invisible: UInt8 = 0
    private static let referenceBytesMax = 10
    private static let inlineTags: Set = [
        "a", "b", "em", "font", "i", "span", "strong", "u", "wbr",
    ]
    private static let references: [String: UInt8] = [
        "nbsp": 32, "ensp": 32, "emsp": 32, "thinsp": 32, "ndash": 45, "mdash": 45, "minus": 45,
        "hyphen": 45, "shy": invisible, "zwj": invisible, "zwnj": invisible, "gt": 62,
    ]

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
            if character == 10 || character == 13 {
                gap = 10
            } else if character == 32 || character == 9 {
                if gap == 0 { gap = 32 }
            } else if character != 0, character != 62 || gap != 10 {
                // A quote mark at the beginning of a line has been skipped.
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
        if readsTags, byte == 60 { return tag() }
        if readsTags, byte == 38 { return reference() }
        return byte
    }

    /// Decodes UTF-8 of two or three bytes. Any other byte counts as Windows-1252.
    private mutating func scalar(after first: UInt8) -> UInt32 {
        let more = first & 0xE0 == 0xC0 ? 1 : first & 0xF0 == 0xE0 ? 2 : 0
        guard more > 0, position + more <= count, bytes[position] & 0xC0 == 0x80,
            bytes[position + more - 1] & 0xC0 == 0x80
        else { return UInt32(first) }
        var value = UInt32(first & 0x1F) << 6 | UInt32(bytes[position] & 0x3F)
        if more == 2 { value = value << 6 | UInt32(bytes[position + 1] & 0x3F) }
        position += more
        return value
    }

    private static func character(_ scalar: UInt32) -> UInt8 {
        if scalar &- 0xFF10 < 10 { return UInt8(scalar - 0xFF10) + 48 }
        if scalar == 0xA0 || scalar == 0x3000 || scalar == 0x202F || scalar &- 0x2000 < 11 {
            return 32
        }
        if scalar &- 0x2010 < 6 || scalar == 0x96 || scalar == 0x2212 || scalar == 0xFF0D {
            return 45
        }
        let isInvisible =
            scalar == 0xAD || scalar &- 0x200B < 5 || scalar &- 0x202A < 5 || scalar == 0x2060
            || scalar == 0xFEFF
        return isInvisible ? invisible : other
    }

    /// Skips a tag. A tag that is not inline ends a line.
    private mutating func tag() -> UInt8 {
        if position < count, bytes[position] == 47 { position += 1 }
        let start = position
        while position < count, (bytes[position] | 32) &- 97 < 26 { position &+= 1 }
        guard position > start || position < count && bytes[position] == 33 else { return 60 }
        let name = word(start..<min(position, start + Self.referenceBytesMax))
        while position < count, bytes[position] != 62 { position &+= 1 }
        position = min(count, position + 1)
        return Self.inlineTags.contains(name) ? Self.invisible : 10
    }

    private mutating func reference() -> UInt8 {
        let limit = min(count, position + Self.referenceBytesMax)
        var end = position
        while end < limit, bytes[end] != 59 { end &+= 1 }
        guard end < limit else { return 38 }
        let name = word(position..<end)
        var character = Self.references[name]
        if name.hasPrefix("#") {
            let isHex = name.hasPrefix("#x")
            character = UInt32(name.dropFirst(isHex ? 2 : 1), radix: isHex ? 16 : 10).map {
                $0 == 32 || $0 == 45 ? UInt8($0) : Self.character($0)
            }
        }
        // A digit that is spelled as a reference can't be overwritten in one byte.
        guard let character, character &- 48 >= 10 else { return 38 }
        position = end + 1
        return character
    }

    private func word(_ range: Range<Int>) -> String {
        String(decoding: range.map { bytes[$0] | 32 }, as: UTF8.self)
    }
}
