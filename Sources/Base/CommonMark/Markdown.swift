import CCmark

/// A parsed Markdown text: `Markdown(article.text).html()` or `.plainText()`. Any input is valid.
package struct Markdown: Sendable {
    /// The parser gets this much, which fits any article; the rest stays plain text. cmark is
    /// quadratic for a few inputs, which cost milliseconds at this size.
    package static let parsedBytesMax = 17 << 10
    /// Lists and quotations that are nested deeper lose their indentation.
    static let depthMax = 8
    /// The limit of all link addresses together. One reference can be used thousands of times.
    static let linkBytesMax = 32 << 10

    enum Element: Equatable {
        case paragraph, quotation, item, emphasis, strong
        case heading(level: Int)
        /// `start` is nil for bullets. A tight list has no blank lines between its items.
        case list(start: Int?, isTight: Bool)
        case link(String)
    }

    /// A flat list instead of a tree, so that no depth of nesting can overflow the stack.
    enum Token {
        case open(Element)
        case close(Element)
        case text(String)
        case code(String)
        case codeBlock(String)
        case lineBreak, rule
    }

    private(set) var tokens: [Token] = []

    package init(_ text: String) {
        var cut =
            text.utf8.index(
                text.startIndex,
                offsetBy: Self.parsedBytesMax,
                limitedBy: text.endIndex
            )
            ?? text.endIndex
        while cut < text.endIndex, UTF8.isContinuation(text.utf8[cut]) {
            cut = text.utf8.index(before: cut)
        }
        let parsed = String(text.unicodeScalars[..<cut])
        let document = cmark_parse_document(parsed, parsed.utf8.count, CMARK_OPT_DEFAULT)
        defer { cmark_node_free(document) }
        cmark_consolidate_text_nodes(document)
        read(document)
        appendParagraph(String(text.unicodeScalars[cut...]))
    }

    /// The first `count` characters of the text on one line, with "…" if there are more.
    package func excerpt(count: Int = 160) -> String {
        var line = ""
        for token in tokens where line.utf8.count <= 8 * count {
            switch token {
            case .text(let text), .code(let text): line += text
            case .codeBlock(let text): line += text + " "
            case .lineBreak, .close(.paragraph), .close(.heading): line += " "
            default: break
            }
        }
        let words = String(String.UnicodeScalarView(line.unicodeScalars.prefix(8 * count)))
            .split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard words.count > count else { return words }
        let start = words.prefix(count)
        return start[..<(start.lastIndex(of: " ") ?? start.endIndex)] + "…"
    }

    private mutating func read(_ document: OpaquePointer?) {
        let walk = cmark_iter_new(document)
        defer { cmark_iter_free(walk) }
        // An element is nil if only its content is shown.
        var open: [Element?] = []
        var (depth, links, linkBytes) = (0, 0, 0)
        while case let event = cmark_iter_next(walk), event != CMARK_EVENT_DONE {
            let node = cmark_iter_get_node(walk)
            let type = cmark_node_get_type(node)
            let nests = type == CMARK_NODE_LIST || type == CMARK_NODE_BLOCK_QUOTE
            if event == CMARK_EVENT_EXIT {
                if nests { depth -= 1 }
                guard let element = open.removeLast() else { continue }
                if case .link = element { links -= 1 }
                tokens.append(.close(element))
            } else if !appendLeaf(node, isInLink: links > 0) {
                if nests { depth += 1 }
                let isTooDeep = depth > Self.depthMax && (nests || type == CMARK_NODE_ITEM)
                let mayLink = links == 0 && linkBytes < Self.linkBytesMax
                let element = isTooDeep ? nil : Self.element(of: node, mayLink: mayLink)
                if case .link(let address) = element {
                    (links, linkBytes) = (links + 1, linkBytes + address.utf8.count)
                }
                open.append(element)
                if let element { tokens.append(.open(element)) }
            }
        }
    }

    /// Returns false if the node is of a kind that has children.
    private mutating func appendLeaf(_ node: OpaquePointer?, isInLink: Bool) -> Bool {
        var text: String { cmark_node_get_literal(node).map { String(cString: $0) } ?? "" }
        switch cmark_node_get_type(node) {
        case CMARK_NODE_TEXT: tokens += isInLink ? [.text(text)] : Links.linking(text)
        case CMARK_NODE_CODE: tokens.append(.code(text))
        case CMARK_NODE_CODE_BLOCK: tokens.append(.codeBlock(text))
        case CMARK_NODE_SOFTBREAK, CMARK_NODE_LINEBREAK: tokens.append(.lineBreak)
        case CMARK_NODE_THEMATIC_BREAK: tokens.append(.rule)
        case CMARK_NODE_HTML_INLINE: tokens.append(.text(text))
        case CMARK_NODE_HTML_BLOCK: appendParagraph(String(text.drop(while: \.isWhitespace)))
        default: return false
        }
        return true
    }

    private mutating func appendParagraph(_ text: String) {
        let lines = text.utf8.split(separator: UInt8(ascii: "\n"))
        guard !lines.isEmpty else { return }
        tokens.append(.open(.paragraph))
        tokens += lines.flatMap { [Token.lineBreak, .text(String(Substring($0)))] }.dropFirst()
        tokens.append(.close(.paragraph))
    }

    private static func element(of node: OpaquePointer?, mayLink: Bool) -> Element? {
        switch cmark_node_get_type(node) {
        case CMARK_NODE_PARAGRAPH: .paragraph
        case CMARK_NODE_BLOCK_QUOTE: .quotation
        case CMARK_NODE_ITEM: .item
        case CMARK_NODE_EMPH: .emphasis
        case CMARK_NODE_STRONG: .strong
        case CMARK_NODE_HEADING: .heading(level: Int(cmark_node_get_heading_level(node)))
        case CMARK_NODE_LIST:
            .list(
                start: cmark_node_get_list_type(node) == CMARK_ORDERED_LIST
                    ? Int(cmark_node_get_list_start(node)) : nil,
                isTight: cmark_node_get_list_tight(node) != 0
            )
        case CMARK_NODE_LINK, CMARK_NODE_IMAGE:
            mayLink
                ? cmark_node_get_url(node).flatMap { Links.safe(String(cString: $0)) }
                    .map(Element.link) : nil
        default: nil
        }
    }
}
