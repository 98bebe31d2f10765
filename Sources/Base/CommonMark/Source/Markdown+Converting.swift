extension Markdown {
    /// An HTML document as an article's text.
    package struct Conversion: Sendable {
        package var text = ""
        /// The new spelling of each id that `{#id}` could not hold as it was.
        package var anchors: [String: String] = [:]
        /// A sentence for each thing that Markdown can't show as the HTML did.
        package var omitted: [String] = []
    }

    /// Converts any HTML, in linear time. Addresses stay as they are written, also relative ones.
    ///
    /// Frames and videos become links. Comments, scripts and styles go, and an unknown element leaves
    /// its text. An id stays, as `{#id}`, if it is a heading's or an `a`'s, if the document links to
    /// it, or if it is in `linkedIDs`. With `isMarkdown`, the HTML is a piece of a Markdown file, and
    /// its text outside code is Markdown already.
    package static func converting(
        html: String,
        linkedIDs: Set<String> = [],
        isMarkdown: Bool = false
    ) -> Conversion {
        let document = HTMLNode.document(html)
        let own = document.elements(["a"]).compactMap { $0.attributes["href"] }
            .filter { $0.utf8.first == UInt8(ascii: "#") }
            .map { Links.percentDecoded($0.utf8.dropFirst()) }
        var converter = HTMLConverter(linkedIDs: linkedIDs.union(own))
        let style = InlineText.Style(isMarkdown: isMarkdown)
        var blocks = converter.blocks(of: document.children, style).map(\.text)
        if !converter.anchors.isEmpty { blocks.append(converter.takeAnchors()) }
        converter.result.text = blocks.joined(separator: "\n\n")
        return converter.result
    }
}

private struct HTMLConverter {
    typealias Style = InlineText.Style

    struct Block {
        var text: String
        /// The end of a list's marks: `-`, `*`, `.` or `)`.
        var listSign: String?
    }

    private static let headings = ["h1": 1, "h2": 2, "h3": 3, "h4": 4, "h5": 5, "h6": 6]
    private static let containers: Set = [
        "p", "div", "section", "article", "aside", "header", "footer", "main", "nav", "center",
        "figure", "figcaption", "details", "summary", "dl", "dt", "dd", "address", "fieldset",
        "li", "tr", "caption", "ul", "ol", "blockquote",
    ]

    private let linkedIDs: Set<String>
    var result = Markdown.Conversion()
    /// The ids that wait for the next text.
    private(set) var anchors: [String] = []
    private var blocks: [Block] = []
    private var inline = InlineText()
    /// True in a cell or a heading, which can hold no blocks. Each becomes a line there.
    private var isFlat = false
    private var (depth, links) = (0, 0)

    init(linkedIDs: Set<String>) { self.linkedIDs = linkedIDs }

    mutating func blocks(of nodes: [HTMLNode], _ style: Style) -> [Block] {
        endParagraph()
        let outer = blocks
        blocks = []
        for node in nodes { read(node, style) }
        endParagraph()
        defer { blocks = outer }
        return blocks
    }

    mutating func takeAnchors() -> String {
        defer { anchors = [] }
        return anchors.map { "{#\($0)}" }.joined(separator: " ")
    }

    private mutating func read(_ node: HTMLNode, _ outer: Style) {
        guard !node.name.isEmpty else { return inline.append(text: node.text, outer) }
        let level = Self.headings[node.name]
        let isBlock = level != nil || Self.containers.contains(node.name)
        if isBlock || node.name == "table" { endParagraph() }
        noteAnchors(of: node)
        var style = self.style(of: node, outer)
        let mayNest = !isFlat && depth < TokenReader.depthMax
        switch node.name {
        case "br": return inline.endLine(always: !isFlat)
        case "hr":
            endParagraph()
            if !isFlat { blocks.append(Block(text: "___")) }
            return
        case "img": return image(node, style)
        case "iframe", "video", "audio", "embed", "object": return frame(node, style)
        case "svg", "canvas", "math", "form", "select":
            result.omitted.append("of a <\(node.name)>, only the text was kept")
        case "code", "kbd", "samp", "tt":
            if node.elements(["a", "img"]).isEmpty { return code(node.text, style) }
        case "pre": return codeBlock(node, style)
        case "table" where !isFlat: return table(node, style)
        case "table": result.omitted.append("a table within a table or a heading became lines")
        case "ul" where mayNest, "ol" where mayNest: return list(node, style)
        case "blockquote" where mayNest: return quotation(node, style)
        case "li" where isFlat: inline.append(text: "• ", Style())
        case "td", "th": inline.append(text: " ", style)
        case "a":
            guard let address = node.attributes["href"].map(Self.trimmed), !address.isEmpty
            else { break }
            links += 1
            style.link = (links, address)
        default:
            guard let level else { break }
            guard isFlat else { return heading(node, level: level, style) }
            style = style.with(.bold)
        }
        for child in node.children { read(child, style) }
        if isBlock { endParagraph() }
    }

    private func style(of node: HTMLNode, _ outer: Style) -> Style {
        switch node.name {
        // Google Docs puts a whole text into a `b` that is not bold.
        case "b", "strong", "summary", "dt":
            node.hasStyle("font-weight:normal") ? outer : outer.with(.bold)
        case "i", "em", "cite": outer.with(.italic)
        case "s", "del", "strike": outer.with(.struck)
        case "span" where node.hasStyle("font-weight:700") || node.hasStyle("font-weight:bold"):
            outer.with(.bold)
        default: outer
        }
    }

    private mutating func noteAnchors(of node: HTMLNode) {
        let isTarget = node.name == "a" || Self.headings[node.name] != nil
        let ids = [node.attributes["id"], node.name == "a" ? node.attributes["name"] : nil]
        for case let id? in ids where !id.isEmpty {
            guard isTarget || linkedIDs.contains(id), anchors.last != id
            else { continue }
            let bytes = id.utf8.map { ParserInput.isAnchorByte($0) ? $0 : UInt8(ascii: "-") }
            let spelling = String(decoding: bytes, as: UTF8.self)
            if spelling != id { result.anchors[id] = spelling }
            anchors.append(spelling)
        }
    }

    private static func trimmed(_ text: String) -> String {
        var bytes = Array(text.utf8).drop { $0 <= 32 }
        while let last = bytes.last, last <= 32 { bytes.removeLast() }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// The text on one line, with one space for each run of white space.
    private static func words(_ text: String) -> String {
        text.utf8.split { $0 <= 32 }.map { Substring($0) }.joined(separator: " ")
    }

    private static func lines(_ text: String) -> [Substring] {
        text.utf8.split(separator: 10, omittingEmptySubsequences: false).map { Substring($0) }
    }

    // MARK: Within a line

    private mutating func image(_ node: HTMLNode, _ style: Style) {
        let words = Self.words(node.attributes["alt"] ?? "")
        guard let address = node.attributes["src"].map(Self.trimmed), !address.isEmpty else {
            result.omitted.append("an image has no address")
            return inline.append(text: words, style)
        }
        let description = Escapes.text(Array(words.unicodeScalars))
        inline.append(markup: "![\(description)](\(Escapes.address(address)))", style)
    }

    private mutating func frame(_ node: HTMLNode, _ outer: Style) {
        let sources = ([node] + node.elements(["source", "embed"]))
            .compactMap { $0.attributes["src"] ?? $0.attributes["data"] }.map(Self.trimmed)
        guard var address = sources.first(where: { !$0.isEmpty }) else {
            return result.omitted.append("a <\(node.name)> without an address was left out")
        }
        if address.hasPrefix("//") { address = "https:" + address }
        // YouTube plays an address for frames only within a frame.
        let player = #/^https?://(?:www\.)?youtube(?:-nocookie)?\.com/embed/([\w-]{11})(?:\?|$)/#
        if let video = address.prefix(64).firstMatch(of: player)?.1 {
            address = "https://www.youtube.com/watch?v=\(video)"
        }
        result.omitted.append("a video or frame became a link: \(address)")
        var style = outer
        links += 1
        style.link = (links, address)
        let title = Self.words(node.attributes["title"] ?? "")
        inline.endLine(always: false)
        inline.append(text: title.isEmpty ? address : title, style)
        inline.endLine(always: false)
    }

    private mutating func code(_ text: String, _ style: Style) {
        let code = Self.words(text)
        if text.utf8.first == 32 { inline.append(text: " ", style) }
        guard !code.isEmpty else { return }
        let (fence, gap) = (Escapes.fence(for: code, atLeast: 1), code.utf8.contains(96) ? " " : "")
        inline.append(markup: fence + gap + code + gap + fence, style)
        if text.utf8.last == 32 { inline.append(text: " ", style) }
    }

    private mutating func flat(_ node: HTMLNode, _ style: Style) -> InlineText {
        isFlat = true
        for child in node.children { read(child, style) }
        defer { (isFlat, inline) = (false, InlineText()) }
        return inline
    }

    // MARK: Blocks

    private mutating func endParagraph() {
        guard !isFlat else { return inline.endLine(always: false) }
        guard !inline.isEmpty else { return }
        for paragraph in inline.markdown.split(separator: "") {
            var lines = paragraph.map(Escapes.line)
            if !anchors.isEmpty { lines[0] += " " + takeAnchors() }
            blocks.append(Block(text: lines.joined(separator: "\n")))
        }
        inline = InlineText()
    }

    private mutating func heading(_ node: HTMLNode, level: Int, _ style: Style) {
        let content = flat(node, style)
        // An empty heading is a spacer, and one with only an image names nothing.
        guard content.hasWords || !node.elements(["code"]).isEmpty else {
            inline = content
            return endParagraph()
        }
        var text = content.markdown.joined(separator: " ")
        let slug = Markdown.slug(ofHeading: Self.words(node.text))
        anchors.removeAll { $0 == slug }
        if !anchors.isEmpty {
            text += " " + takeAnchors()
        } else if text.utf8.last == UInt8(ascii: "#") {
            text += " #"
        }
        blocks.append(Block(text: String(repeating: "#", count: level) + " " + text))
    }

    private mutating func codeBlock(_ node: HTMLNode, _ style: Style) {
        endParagraph()
        var bytes = node.text.utf8.filter { $0 != 13 }[...]
        if bytes.first == 10, node.children.first?.name == "" { bytes.removeFirst() }
        if bytes.last == 10 { bytes.removeLast() }
        let text = String(decoding: bytes, as: UTF8.self)
        if isFlat {
            for line in Self.lines(text) {
                code(String(line), style)
                endParagraph()
            }
        } else if !bytes.isEmpty {
            let classes = node.elements(["code"]).first?.attributes["class"] ?? ""
            let language = classes.hasPrefix("language-") ? classes.utf8.dropFirst(9) : ""[...].utf8
            let fence = Escapes.fence(for: text, atLeast: 3)
            let word = Substring(language.prefix(while: \.isLetterOrDigit))
            blocks.append(Block(text: "\(fence)\(word)\n\(text)\n\(fence)"))
        }
        for picture in node.elements(["img"]) { image(picture, style) }
    }

    private mutating func quotation(_ node: HTMLNode, _ style: Style) {
        depth += 1
        let text = blocks(of: node.children, style).map(\.text).joined(separator: "\n\n")
        depth -= 1
        guard !text.isEmpty else { return }
        let lines = Self.lines(text).map { $0.isEmpty ? ">" : "> \($0)" }
        blocks.append(Block(text: lines.joined(separator: "\n")))
    }

    private mutating func list(_ node: HTMLNode, _ style: Style) {
        var items: [[Block]] = []
        depth += 1
        for child in node.children {
            let content = blocks(of: [child], style)
            // Editors indent with a list directly in a list, or in an item that has nothing else.
            if child.name == "li", content.first?.listSign == nil {
                if !content.isEmpty { items.append(content) }
            } else if items.isEmpty {
                blocks += content
            } else {
                items[items.count - 1] += content
            }
        }
        depth -= 1
        guard !items.isEmpty else { return }
        // Two lists with the same sign would become one.
        let signs = node.name == "ol" ? [".", ")"] : ["-", "*"]
        let sign = signs[blocks.last?.listSign == signs[0] ? 1 : 0]
        let start = Int(UInt16(node.attributes["start"] ?? "") ?? 1)
        // Only a list from 1 can begin directly below a paragraph.
        let isTight = items.allSatisfy { item in
            item.dropFirst().allSatisfy {
                $0.listSign != nil && ["- ", "* ", "1."].contains($0.text.prefix(2))
            }
        }
        let gap = isTight ? "\n" : "\n\n"
        let written = items.enumerated().map { index, item -> String in
            let mark = (node.name == "ol" ? "\(start + index)" : "") + sign + " "
            let indent = String(repeating: " ", count: mark.count)
            let lines = Self.lines(item.map(\.text).joined(separator: gap)).enumerated()
            return lines.map { $1.isEmpty ? "" : ($0 == 0 ? mark : indent) + $1 }.joined(
                separator: "\n"
            )
        }
        blocks.append(Block(text: written.joined(separator: gap), listSign: sign))
    }

    private mutating func table(_ node: HTMLNode, _ style: Style) {
        let parts = node.elements(["tr", "caption"])
        for caption in parts where caption.name == "caption" { read(caption, style) }
        var (rows, rules): ([[String]], [Int: String]) = ([], [:])
        // For each column, the first row that a cell from above no longer covers.
        var covered: [Int: Int] = [:]
        var (hasHeader, hasSpans) = (true, false)
        for row in parts where row.name == "tr" {
            noteAnchors(of: row)
            var cells: [String] = []
            for cell in row.elements(["td", "th"]) {
                noteAnchors(of: cell)
                while covered[cells.count, default: 0] > rows.count { cells.append("") }
                let content = flat(cell, style)
                if rows.isEmpty {
                    hasHeader = hasHeader && (cell.name == "th" || content.isBold)
                    rules[cells.count] = Self.rule(of: cell)
                }
                let text = content.markdown.joined(separator: "<br>").utf8
                    .split(separator: UInt8(ascii: "|"), omittingEmptySubsequences: false)
                    .map { Substring($0) }.joined(separator: "\\|")
                let width = Int(UInt8(cell.attributes["colspan"] ?? "") ?? 1)
                let height = Int(UInt16(cell.attributes["rowspan"] ?? "") ?? 1)
                hasSpans = hasSpans || width > 1 || height > 1
                for column in 0..<max(1, min(width, ParserInput.columnsMax - cells.count)) {
                    if cells.count < ParserInput.columnsMax {
                        covered[cells.count] = rows.count + height
                    }
                    cells.append(column == 0 ? text : "")
                }
            }
            if !cells.isEmpty { rows.append(cells) }
        }
        guard let width = rows.map(\.count).max() else {
            for child in node.children where child.name != "caption" { read(child, style) }
            return endParagraph()
        }
        if hasSpans { result.omitted.append("the merged cells of a table were split") }
        let first = hasHeader && rows.count > 1 ? rows.removeFirst() : []
        let header = first + Array(repeating: "", count: width - first.count)
        let lines = [header, (0..<width).map { rules[$0] ?? "---" }] + rows
        if !anchors.isEmpty { blocks.append(Block(text: takeAnchors())) }
        let text = lines.map { "| \($0.joined(separator: " | ")) |" }.joined(separator: "\n")
        blocks.append(Block(text: text))
    }

    /// A header is often centered above a column that is not, so only `align` counts for that.
    private static func rule(of cell: HTMLNode) -> String? {
        let side = cell.hasStyle("text-align:right") ? "right" : cell.attributes["align"] ?? ""
        return ["left": ":---", "center": ":---:", "right": "---:"][side]
    }
}
