/// Writes words and addresses so that the parser takes none of their characters for markup.
enum Escapes {
    static func text(_ scalars: [Unicode.Scalar]) -> String {
        var text = ""
        for (index, scalar) in scalars.enumerated() {
            let before = index > 0 ? scalars[index - 1] : "~"
            let after = index + 1 < scalars.count ? scalars[index + 1] : "~"
            let isMarkup =
                switch scalar {
                case "\\", "*", "`", "[", "]": true
                case "_": !isLetterOrDigit(before) || !isLetterOrDigit(after)
                case "~": before == "~" || after == "~"
                case "<": isLetterOrDigit(after)
                case "{": after == "#"
                case "&": beginsReference(scalars[(index + 1)...])
                default: false
                }
            if isMarkup { text += "\\" }
            text.unicodeScalars.append(scalar)
        }
        return text
    }

    /// Keeps a line from beginning a heading, a list, a quotation or a table.
    static func line(_ text: String) -> String {
        var bytes = Array(text.utf8)
        let digits = bytes.prefix(while: \.isDigit).count
        guard digits < bytes.count else { return text }
        let after = digits + 1 < bytes.count ? bytes[digits + 1] : 32
        let isMarkup =
            digits > 0
            ? ".)".utf8.contains(bytes[digits]) && after == 32
            : bytes[0] == 62 || "#-+=|:".utf8.contains(bytes[0]) && !after.isLetterOrDigit
        if isMarkup { bytes.insert(92, at: digits) }
        return String(decoding: bytes, as: UTF8.self)
    }

    static func address(_ address: String) -> String {
        let scalars = Array(address.unicodeScalars)
        var text = ""
        for (index, scalar) in scalars.enumerated() where scalar >= " " {
            switch scalar {
            case " ": text += "%20"
            case "`": text += "%60"
            case "\\", "(", ")", "<", ">": text += "\\\(scalar)"
            case "&" where beginsReference(scalars[(index + 1)...]): text += "&amp;"
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text.isEmpty ? "<>" : text
    }

    /// Undoes `address`.
    static func unescaped(_ address: ArraySlice<UInt8>) -> String {
        var (rest, bytes): (ArraySlice<UInt8>, [UInt8]) = (address, [])
        while let byte = rest.popFirst() {
            if byte == 38, rest.starts(with: "amp;".utf8) { rest = rest.dropFirst(4) }
            bytes.append(
                byte == 92 && rest.first?.isPunctuation == true ? rest.removeFirst() : byte
            )
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// A run of backticks that is longer than any in `code`.
    static func fence(for code: String, atLeast count: Int) -> String {
        let longest = code.utf8.split { $0 != 96 }.map(\.count).max() ?? 0
        return String(repeating: "`", count: max(count, longest + 1))
    }

    private static func beginsReference(_ rest: ArraySlice<Unicode.Scalar>) -> Bool {
        rest.prefix(33).first { !isLetterOrDigit($0) && $0 != "#" } == ";"
    }

    private static func isLetterOrDigit(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isASCII && UInt8(scalar.value).isLetterOrDigit
    }
}
