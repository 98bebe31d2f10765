/// Renders the markup that staff can use in replies: `**bold**`, lists with `- ` or `1. `,
/// `[words](https://…)` and bare links.
///
/// This is not Markdown. `#`, `_`, `>` and indentation occur in ordinary replies, so they are not
/// treated as markup.
package enum AnswerFormat {
    /// Lines longer than this are not formatted. This limits the cost of searching for a closing
    /// delimiter such as `**`.
    private static let lineBytesMax = 4_096

    /// The text as HTML; nil if it has no formatting.
    package static func html(_ text: String) -> String? {
        var (html, list, isFormatted) = ("", "", false)
        for line in text.utf8.split(separator: 10, omittingEmptySubsequences: false).map(Array.init)
        {
            let digits = line.prefix(3).prefix(while: ASCII.isDigit)
            let isItem = line.dropFirst(digits.count).starts(
                with: (digits.isEmpty ? "- " : ". ").utf8
            )
            let kind = !isItem ? "" : digits.isEmpty ? "ul" : "ol"
            if kind != list {
                html += (list.isEmpty ? "" : "</\(list)>") + (isItem ? "<\(kind)>" : "")
            }
            list = kind
            let content =
                line.count > lineBytesMax
                ? escaped(line[...]) : inline(line.dropFirst(isItem ? digits.count + 2 : 0))
            isFormatted = isFormatted || isItem || content.utf8.contains(UInt8(ascii: "<"))
            let number = digits.isEmpty ? "" : " value=\"\(escaped(digits))\""
            html +=
                isItem
                ? "<li\(number)>\(content)</li>" : "<div>\(line.isEmpty ? "<br>" : content)</div>"
        }
        return isFormatted ? html + (list.isEmpty ? "" : "</\(list)>") : nil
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
            CleanHTML.linkAttributes(String(decoding: target, as: UTF8.self)).map {
                ("<a\($0)>\(escaped(words))</a>", end)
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
        while let last = target.last, ".,;:!?)".utf8.contains(last) { target.removeLast() }
        // Pass over a URL that is too long, or each "http" inside it would scan it again.
        return link(target, to: target, end: target.endIndex) ?? (escaped(target), target.endIndex)
    }

    private static func escaped(_ bytes: ArraySlice<UInt8>) -> String {
        CleanHTML.escaped(String(decoding: bytes, as: UTF8.self))
    }
}
