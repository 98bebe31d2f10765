/// Renders the markup that staff can use in replies: `**bold**`, lists with `- ` or `1. `,
/// `[words](https://…)` and bare links. Emails, the desk and the customer's page all use it.
///
/// This is not Markdown. `#`, `_`, `>` and indentation occur in ordinary replies, so they are not
/// treated as markup. The cost is linear: each search ends where the next one of its kind begins.
package enum ReplyFormat {
    /// Longer lines are not formatted, because they are pasted data.
    private static let lineBytesMax = 4_096
    /// Longer addresses do not become links.
    package static let urlBytesMax = 2_048

    /// The text as HTML; nil if it has no formatting.
    package static func html(_ text: String) -> String? {
        let (html, isFormatted) = rendered(text)
        return isFormatted ? html : nil
    }

    /// The text as HTML, with a `div` or an `li` for each line.
    package static func blocks(_ text: String) -> String { rendered(text).html }

    /// Returns the HTML attributes for a link, or nil if its URL scheme is not allowed. The `title`
    /// attribute shows the real target to the reader.
    package static func linkAttributes(_ target: String) -> String? {
        let start = target.utf8.prefix(8).map { (65...90).contains($0) ? $0 + 32 : $0 }
        guard target.utf8.count <= urlBytesMax,
            ["https://", "http://", "mailto:", "tel:"].contains(where: {
                start.starts(with: $0.utf8)
            })
        else { return nil }
        let url = escaped(target.utf8)
        return #" href="\#(url)" title="\#(url)" target="_blank" rel="noreferrer""#
    }

    private static func rendered(_ text: String) -> (html: String, isFormatted: Bool) {
        var (html, list, isFormatted) = ("", "", false)
        let bytes = text.utf8.filter { $0 != 13 }
        for line in bytes.split(separator: 10, omittingEmptySubsequences: false) {
            let digits = line.prefix(3).prefix { (48...57).contains($0) }
            let isItem = line.dropFirst(digits.count).starts(
                with: (digits.isEmpty ? "- " : ". ").utf8
            )
            let kind = !isItem ? "" : digits.isEmpty ? "ul" : "ol"
            if kind != list {
                html += (list.isEmpty ? "" : "</\(list)>") + (isItem ? "<\(kind)>" : "")
            }
            list = kind
            let words = line.dropFirst(isItem ? digits.count + 2 : 0)
            let content = line.count > lineBytesMax ? escaped(words) : inline(words)
            isFormatted = isFormatted || isItem || content.utf8.contains(UInt8(ascii: "<"))
            let number = digits.isEmpty ? "" : " value=\"\(escaped(digits))\""
            html +=
                isItem
                ? "<li\(number)>\(content)</li>" : "<div>\(line.isEmpty ? "<br>" : content)</div>"
        }
        return (html + (list.isEmpty ? "" : "</\(list)>"), isFormatted)
    }

    private static func inline(_ line: ArraySlice<UInt8>) -> String {
        var (html, plain, index) = ("", line.startIndex, line.startIndex)
        while index < line.endIndex {
            guard "*[h".utf8.contains(line[index]), let (markup, end) = span(line[index...]) else {
                index += 1
                continue
            }
            html += escaped(line[plain..<index]) + markup
            (plain, index) = (end, end)
        }
        return html + escaped(line[plain...])
    }

    /// Parses bold text or a link at the start of `rest`. Returns its HTML and its end index.
    private static func span(_ rest: ArraySlice<UInt8>) -> (String, end: Int)? {
        func link(
            _ words: ArraySlice<UInt8>,
            to target: ArraySlice<UInt8>,
            end: Int
        ) -> (String, end: Int)? {
            linkAttributes(String(decoding: target, as: UTF8.self)).map {
                ("<a\($0)>\(escaped(words.isEmpty ? target : words))</a>", end)
            }
        }
        if rest.starts(with: "**".utf8) {
            // A masked number such as `**** 1234 ****` is not bold.
            let words = rest.dropFirst(2).prefix { $0 != UInt8(ascii: "*") }
            guard !words.isEmpty, words.first != 32, words.last != 32,
                rest[words.endIndex...].starts(with: "**".utf8)
            else { return nil }
            return ("<b>\(inline(words))</b>", words.endIndex + 2)
        }
        if rest.starts(with: "[".utf8) {
            let words = rest.dropFirst().prefix { !"[]".utf8.contains($0) }
            guard rest[words.endIndex...].starts(with: "](".utf8) else { return nil }
            let target = rest[(words.endIndex + 2)...].prefix { !") [".utf8.contains($0) }
            return rest[target.endIndex...].starts(with: ")".utf8)
                ? link(words, to: target, end: target.endIndex + 1) : nil
        }
        guard rest.starts(with: "https://".utf8) || rest.starts(with: "http://".utf8) else {
            return nil
        }
        var target = rest.prefix { $0 > 32 && !"<>\"".utf8.contains($0) }
        // A closing bracket belongs to an address that has an opening one, as Wikipedia's do.
        let punctuation = target.contains(UInt8(ascii: "(")) ? ".,;:!?" : ".,;:!?)"
        while let last = target.last, punctuation.utf8.contains(last) { target.removeLast() }
        // Pass over a URL that is too long, or each "http" inside it would scan it again.
        return link(target, to: target, end: target.endIndex) ?? (escaped(target), target.endIndex)
    }

    /// Escapes UTF-8 for HTML text or a double-quoted attribute, and drops control characters.
    package static func escaped(_ bytes: some Sequence<UInt8>) -> String {
        var output: [UInt8] = []
        for byte in bytes { escape(byte, into: &output) }
        return String(decoding: output, as: UTF8.self)
    }

    package static func escape(_ byte: UInt8, into output: inout [UInt8]) {
        switch Unicode.Scalar(byte) {
        case "<", ">", "&", "\"": output += "&#\(byte);".utf8
        case "\n", "\t", " "...: output.append(byte)
        default: break
        }
    }
}
