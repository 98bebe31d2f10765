extension Markdown {
    /// The first `count` characters of the text on one line, with "…" if there are more.
    package func excerpt(count: Int = 160) -> String {
        var line = ""
        for token in tokens where line.utf8.count <= 8 * count {
            switch token {
            case .text(let text), .code(let text): line += text
            case .codeBlock(let text, _): line += text + " "
            case .image(let name, let description): line += Self.placeholder(name, description)
            case .lineBreak, .close(.paragraph), .close(.heading), .close(.cell): line += " "
            default: break
            }
        }
        let words = String(String.UnicodeScalarView(line.unicodeScalars.prefix(8 * count)))
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard words.count > count else { return words }
        let start = words.prefix(count)
        return start[..<(start.lastIndex(of: " ") ?? start.endIndex)] + "…"
    }

    /// Parses the first bytes of a message. Markup whose end was cut off is left out.
    package init(startOfMessage text: String) {
        var bytes = Array(text.utf8)
        var open: [Range<Int>] = []
        var index = 0
        while index < bytes.count {
            let (start, byte) = (index, bytes[index])
            index += 1
            let last = open.last.map { bytes[$0.upperBound - 1] }
            switch Unicode.Scalar(byte) {
            case "\\" where last != 96:
                if index == bytes.count { open.append(start..<index) }
                index += 1
            case "*", "_", "~", "`":
                index = bytes[start...].prefix { $0 == byte }.endIndex
                let opens = index == bytes.count || bytes[index] > 32
                if last == byte, bytes[start - 1] > 32 || byte == 96 {
                    open.removeLast()
                } else if opens, last != 96, start == 0 || !bytes[start - 1].isLetterOrDigit {
                    open.append(start..<index)
                }
            case "[" where last != 96:
                open.append((start > 0 && bytes[start - 1] == 33 ? start - 1 : start)..<index)
            case "]" where last == 91:
                let address = bytes[index...]
                if address.isEmpty || address.first == 40 && !address.contains(41) {
                    bytes.removeSubrange(start...)
                } else {
                    open.removeLast()
                }
            case "\n": open = []
            default: break
            }
        }
        for mark in open.reversed() { bytes.removeSubrange(mark) }
        self.init(message: String(decoding: bytes, as: UTF8.self))
    }
}
