/// The content of a paragraph, a heading or a cell, which it writes as Markdown.
struct InlineText {
    /// From the outermost to the innermost.
    enum Mark: String, CaseIterable {
        case bold = "**"
        case italic = "*"
        case struck = "~~"
    }

    struct Style {
        /// True for text that needs no escapes.
        var isMarkdown = false
        var marks: Set<Mark> = []
        /// The link's position among the document's, and its address.
        var link: (number: Int, address: String)?

        func with(_ mark: Mark) -> Style {
            var style = self
            style.marks.insert(mark)
            return style
        }
    }

    private enum Content: Equatable {
        case character(Unicode.Scalar)
        /// Code or an image, as Markdown.
        case markup(String)
    }

    private typealias Item = (content: Content, style: Style)

    private var lines: [[Item]] = [[]]

    var isEmpty: Bool { lines.count == 1 && lines[0].isEmpty }

    /// False if there are only images and code.
    var hasWords: Bool { lines.joined().contains { Self.isWordOrSign($0.content) } }

    var isBold: Bool {
        lines.joined().allSatisfy {
            $0.style.marks.contains(.bold) || $0.content == .character(" ")
        }
    }

    /// Each run of white space becomes one space, as in a browser.
    mutating func append(text: String, _ style: Style) {
        for scalar in text.unicodeScalars {
            let isSpace = scalar.properties.isWhitespace
            let last = lines[lines.count - 1].last?.content
            if isSpace ? last == nil || last == .character(" ") : scalar < " " { continue }
            lines[lines.count - 1].append((.character(isSpace ? " " : scalar), style))
        }
    }

    mutating func append(markup: String, _ style: Style) {
        // The backticks of two pieces of code must not touch.
        if markup.utf8.first == 96, case .markup = lines[lines.count - 1].last?.content {
            append(text: " ", style)
        }
        lines[lines.count - 1].append((.markup(markup), style))
    }

    /// Without `always`, an empty line is not ended.
    mutating func endLine(always: Bool) {
        if always && !isEmpty || !lines[lines.count - 1].isEmpty { lines.append([]) }
    }

    /// The lines as Markdown, without empty ones at the end.
    var markdown: [String] {
        var written = lines.map { line in
            Self.runs(of: Self.trimmed(line[...])) { $0.link?.number }.reduce(into: "") {
                text,
                run in
                guard let link = run.first?.style.link, case let words = Self.trimmed(run),
                    !words.isEmpty
                else { return text += Self.marked(run) }
                if words.startIndex > run.startIndex { text += " " }
                // A `!` would make the link an image.
                if text.utf8.last == UInt8(ascii: "!") {
                    text.unicodeScalars.removeLast()
                    text += "\\!"
                }
                text += "[\(Self.marked(words))](\(Escapes.address(link.address)))"
                if words.endIndex < run.endIndex { text += " " }
            }
        }
        while written.last == "" { written.removeLast() }
        return written
    }

    private static func runs<Key: Equatable>(
        of items: ArraySlice<Item>,
        by key: (Style) -> Key
    )
        -> [ArraySlice<Item>]
    {
        var (runs, rest): ([ArraySlice<Item>], ArraySlice<Item>) = ([], items)
        while let first = rest.first {
            let run = rest.prefix { key($0.style) == key(first.style) }
            runs.append(run)
            rest = rest[run.endIndex...]
        }
        return runs
    }

    private static func trimmed(_ items: ArraySlice<Item>) -> ArraySlice<Item> {
        var rest = items.drop { $0.content == .character(" ") }
        while rest.last?.content == .character(" ") { rest.removeLast() }
        return rest
    }

    /// Writes `range` of `items` with `marks`.
    ///
    /// Markdown ignores a mark that has a space inside it, or punctuation inside and a letter outside,
    /// as in `**Note:**this`. Such characters therefore move out.
    private static func marked(
        _ items: ArraySlice<Item>,
        _ range: Range<Int>? = nil,
        marks: ArraySlice<Mark> = Mark.allCases[...]
    )
        -> String
    {
        let range = range ?? items.indices
        guard let mark = marks.first else { return plain(items[range]) }
        func fits(_ inside: Int, _ outside: Int) -> Bool {
            guard items[inside].content != .character(" ") else { return false }
            return !items.indices.contains(outside) || isWord(items[inside].content)
                || !isWord(items[outside].content)
        }
        var (text, position) = ("", range.lowerBound)
        for run in runs(of: items[range], by: { $0.marks.contains(mark) })
        where run.first?.style.marks.contains(mark) == true {
            guard let start = run.indices.first(where: { fits($0, $0 - 1) }),
                let last = run.indices.last(where: { fits($0, $0 + 1) }), start <= last,
                run.contains(where: { isWordOrSign($0.content) })
            else { continue }
            text += marked(items, position..<start, marks: marks.dropFirst()) + mark.rawValue
            text += marked(items, start..<(last + 1), marks: marks.dropFirst()) + mark.rawValue
            position = last + 1
        }
        return text + marked(items, position..<range.upperBound, marks: marks.dropFirst())
    }

    private static func plain(_ items: ArraySlice<Item>) -> String {
        var (text, scalars): (String, [Unicode.Scalar]) = ("", [])
        for item in items {
            switch item.content {
            case .character(let scalar) where item.style.isMarkdown:
                text.unicodeScalars.append(scalar)
            case .character(let scalar): scalars.append(scalar)
            case .markup(let markup):
                text += Escapes.text(scalars) + markup
                scalars = []
            }
        }
        return text + Escapes.text(scalars)
    }

    private static func isWordOrSign(_ content: Content) -> Bool {
        if case .character(let scalar) = content { scalar != " " } else { false }
    }

    /// True for what is neither a space nor punctuation to the parser.
    private static func isWord(_ content: Content) -> Bool {
        guard case .character(let scalar) = content else { return false }
        guard !scalar.isASCII else { return UInt8(scalar.value).isLetterOrDigit }
        return !Character(scalar).isPunctuation
    }
}
