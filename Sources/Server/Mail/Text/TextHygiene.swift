import CGMime
import Primitives

/// Sanitises untrusted text for storage and display, and truncates it at character boundaries.
package enum TextHygiene {
    /// Sanitises multi-line text. Normalises line endings to `\n`, and removes trailing white space
    /// and surrounding blank lines. Also removes control characters, which are invisible and can
    /// break storage. Longer runs of empty lines are shortened to `emptyLinesMax`.
    package static func multiline(_ text: String, emptyLinesMax: Int = .max) -> String {
        var output: [UInt8] = []
        output.reserveCapacity(text.utf8.count)
        var previousWasReturn = false
        for scalar in text.unicodeScalars {
            let isReturn = scalar == "\r"
            if isReturn || scalar == "\u{0C}" || scalar == "\u{2028}" || scalar == "\u{2029}" {
                endLine(&output)
            } else if scalar == "\n" {
                if !previousWasReturn { endLine(&output) }
            } else if scalar == "\t" || !isControl(scalar) {
                output.append(contentsOf: UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter)
            }
            previousWasReturn = isReturn
            if output.last == 10, output.count - 2 >= emptyLinesMax,
                output.suffix(emptyLinesMax + 2).allSatisfy({ $0 == 10 })
            {
                output.removeLast()
            }
        }
        while let last = output.last, isBlank(last) { output.removeLast() }
        // Remove leading blank lines, but keep the first line's indentation.
        let firstText = output.firstIndex { !isBlank($0) } ?? 0
        let start = output[..<firstText].lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
        return GraphemeClusters.shortened(String(decoding: output[start...], as: UTF8.self))
    }

    /// Reduces `text` to one line of at most `limit` bytes. Collapses white space, and removes
    /// control characters and text direction overrides, which can be used to spoof a name.
    package static func line(_ text: String, bytesMax limit: Int) -> String {
        precondition(limit > 3)
        var scalars = String.UnicodeScalarView()
        var wantsSpace = false
        for scalar in text.unicodeScalars {
            if scalar.properties.isWhitespace {
                wantsSpace = !scalars.isEmpty
            } else if !isControl(scalar), !turnsDirection(scalar) {
                if wantsSpace { scalars.append(" ") }
                wantsSpace = false
                scalars.append(scalar)
            }
        }
        let line = GraphemeClusters.shortened(String(scalars))
        guard line.utf8.count > limit else { return line }
        return prefix(of: line, bytesMax: limit - 3) + "…"
    }

    /// Truncates `text` if needed and appends a notice. The result has at most `limit` bytes.
    package static func truncated(_ text: String, bytesMax limit: Int) -> String {
        guard text.utf8.count > limit else { return text }
        let notice = "\n[… the rest is left out; the raw contact has it]"
        return prefix(of: text, bytesMax: limit - notice.utf8.count) + notice
    }

    /// Returns the longest prefix of at most `limit` bytes that ends at a Unicode scalar boundary.
    package static func prefix(of text: String, bytesMax limit: Int) -> String {
        let bytes = text.utf8
        guard bytes.count > limit else { return text }
        var end = bytes.index(bytes.startIndex, offsetBy: max(0, limit))
        while end > bytes.startIndex, bytes[end] & 0xC0 == 0x80 { end = bytes.index(before: end) }
        return String(text[..<end])
    }

    /// Whether `text` is empty or contains only white space.
    package static func isBlank(_ text: some StringProtocol) -> Bool {
        text.unicodeScalars.allSatisfy { isSpace($0) }
    }

    /// Trims white space, including the Unicode spaces that mail programs put into dates and
    /// quotes.
    package static func trimmed(_ text: some StringProtocol) -> Substring {
        let scalars = Substring(text).unicodeScalars
        guard let first = scalars.firstIndex(where: { !isSpace($0) }),
            let last = scalars.lastIndex(where: { !isSpace($0) })
        else { return "" }
        return Substring(scalars[first...last])
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isWhitespace || scalar == "\u{200B}" || scalar == "\u{FEFF}"
    }

    private static func isBlank(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") || byte == UInt8(ascii: "\n")
    }

    private static func endLine(_ output: inout [UInt8]) {
        while let last = output.last, last == UInt8(ascii: " ") || last == UInt8(ascii: "\t") {
            output.removeLast()
        }
        output.append(UInt8(ascii: "\n"))
    }

    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value < 0x20 || (0x7F...0x9F).contains(scalar.value) || scalar == "\u{FEFF}"
    }

    private static func turnsDirection(_ scalar: Unicode.Scalar) -> Bool {
        (0x202A...0x202E).contains(scalar.value) || (0x2066...0x2069).contains(scalar.value)
    }
}

extension StringProtocol {
    /// Whether the bytes of `other` occur before the first NUL. Takes linear time, whereas
    /// `contains` may compare all of `other` at every character.
    func includes(_ other: String) -> Bool {
        utf8.count >= other.utf8.count && withCString { strstr($0, other) != nil }
    }
}
