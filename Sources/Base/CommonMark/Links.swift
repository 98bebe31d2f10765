/// The addresses that a text may link to.
enum Links {
    private static let addressBytesMax = 2_048
    private static let webSchemes = ["https://", "http://"]

    /// Returns `address` if it names a web page, an email address, a phone number, or a path of
    /// this site.
    static func safe(_ address: String) -> String? {
        let bytes = address.utf8
        // Browsers skip control characters, and read a backslash as a slash.
        guard bytes.count <= addressBytesMax,
            bytes.allSatisfy({ $0 >= 0x20 && $0 != UInt8(ascii: "\\") })
        else { return nil }
        let isPath = bytes.starts(with: "/".utf8) && !bytes.starts(with: "//".utf8)
        let hasScheme = (webSchemes + ["mailto:", "tel:"]).contains {
            address.lowercased().utf8.starts(with: $0.utf8)
        }
        return isPath || hasScheme ? address : nil
    }

    /// Makes a link of each web address in `text`. CommonMark does that only between `<` and `>`.
    static func linking(_ text: String) -> [Markdown.Token] {
        var tokens: [Markdown.Token] = []
        var done = text.startIndex
        for word in text.utf8.split(whereSeparator: { $0 <= 0x20 }) {
            var address = word.drop { "(\"'".utf8.contains($0) }
            guard webSchemes.contains(where: { address.starts(with: $0.utf8) }) else { continue }
            // The sentence's punctuation is no part of the address.
            let marks = address.contains(UInt8(ascii: "(")) ? ".,;:!?\"'" : ".,;:!?\"')"
            while let last = address.last, marks.utf8.contains(last) {
                address = address.dropLast()
            }
            guard let link = safe(String(Substring(address))) else { continue }
            tokens += [
                .text(String(Substring(text.utf8[done..<address.startIndex]))),
                .open(.link(link)), .text(link), .close(.link(link)),
            ]
            done = address.endIndex
        }
        return tokens + [.text(String(Substring(text.utf8[done...])))]
    }
}
