import CCmark
import Synchronization

/// Runs cmark-gfm, and turns its tree into tokens.
struct TokenReader {
    typealias Node = OpaquePointer?

    /// Lists and quotations that are nested deeper lose their indentation.
    static let depthMax = 8
    /// Further elements are only their text, because one byte of markup can cost 25 of HTML.
    /// Tables have a limit of their own.
    private static let elementsMax = 10_000
    /// The limit of all addresses together, as HTML. One reference can be used thousands of times.
    private static let linkBytesMax = 256 << 10

    /// Registering is not thread-safe, so it happens once.
    ///
    /// cmark-gfm enters its extensions' special characters into a global table before it parses inline
    /// markup, and removes them afterwards. Those of addresses are entered for good instead.
    private static let registration: Void = {
        cmark_gfm_core_extensions_ensure_registered()
        let (parser, autolink) = (cmark_parser_new(0), cmark_find_syntax_extension("autolink"))
        cmark_parser_attach_syntax_extension(parser, autolink)
        cmark_manage_extensions_special_characters(parser, 1)
        cmark_syntax_extension_set_special_inline_chars(autolink, nil)
        cmark_parser_free(parser)
    }()
    /// Guards the entry of `~` in that table. Strike-through can't do without its list of characters.
    private static let finishing = Mutex(())

    private let isMessage: Bool
    private let lines: [ArraySlice<UInt8>]
    private var tokens: [Markdown.Token] = []
    /// The token that ends each open node, if it has one.
    private var ends: [Markdown.Token?] = []
    /// The number of the last item in each open list, as written and as shown.
    private var numbers: [(written: Int, shown: Int)] = []
    private var (depth, elements, linkBytes, isInLink) = (0, 0, 0, false)
    private var exceededLimit: String?
    /// The alignment of each column of the open table, and the position in it.
    private var alignments: [String?] = []
    private var (column, isInHeader, isInCell) = (0, false, false)

    private init(_ input: ParserInput) {
        (isMessage, exceededLimit) = (input.isMessage, input.exceededLimit)
        lines = input.bytes.split(separator: 10, omittingEmptySubsequences: false)
    }

    /// Returns the parser's tree, which the caller must free.
    static func parse(_ input: ParserInput) -> Node {
        registration
        let parser = cmark_parser_new(CMARK_OPT_STRIKETHROUGH_DOUBLE_TILDE)
        defer { cmark_parser_free(parser) }
        let hasTilde = input.bytes.contains(UInt8(ascii: "~"))
        for name in ["autolink", "table"] + (hasTilde ? ["strikethrough"] : []) {
            cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension(name))
        }
        input.bytes.withUnsafeBytes {
            cmark_parser_feed(parser, $0.bindMemory(to: CChar.self).baseAddress, $0.count)
        }
        guard hasTilde else { return cmark_parser_finish(parser) }
        var document: Node = nil
        finishing.withLock { _ in document = cmark_parser_finish(parser) }
        return document
    }

    static func read(_ input: ParserInput) -> (tokens: [Markdown.Token], exceededLimit: String?) {
        let document = parse(input)
        defer { cmark_node_free(document) }
        let walk = cmark_iter_new(document)
        defer { cmark_iter_free(walk) }
        var reader = TokenReader(input)
        while case let event = cmark_iter_next(walk), event != CMARK_EVENT_DONE {
            let node = cmark_iter_get_node(walk)
            if event == CMARK_EVENT_EXIT {
                reader.leave(node)
            } else if reader.appendWhole(node) {
                if cmark_node_first_child(node) != nil || isLink(node) {
                    cmark_iter_reset(walk, node, CMARK_EVENT_EXIT)
                }
            } else {
                reader.enter(node)
            }
        }
        return (reader.tokens, reader.exceededLimit)
    }

    static func isLink(_ node: Node) -> Bool {
        [CMARK_NODE_LINK, CMARK_NODE_IMAGE].contains(cmark_node_get_type(node))
    }

    /// Returns false if the node's children must be read one by one.
    private mutating func appendWhole(_ node: Node) -> Bool {
        var text: String { ParserInput.restored(cmark_node_get_literal(node)) }
        switch cmark_node_get_type(node) {
        case CMARK_NODE_TEXT: append(text: ParserInput.bytes(of: cmark_node_get_literal(node)))
        case CMARK_NODE_HTML_INLINE where isInCell && text == "<br>": tokens.append(.lineBreak)
        case CMARK_NODE_HTML_INLINE, CMARK_NODE_HTML_BLOCK: tokens.append(.text(text))
        case CMARK_NODE_CODE: tokens.append(.code(text))
        case CMARK_NODE_CODE_BLOCK:
            // One word after the fence names a language. More are the author's text.
            let info = ParserInput.restored(cmark_node_get_fence_info(node))
            let isText = isMessage && (info.utf8.contains(32) || text.isEmpty && !info.isEmpty)
            let word = info.utf8.prefix(32).prefix { $0.isLetterOrDigit || "+#-".utf8.contains($0) }
            let language = String(decoding: word, as: UTF8.self)
            tokens.append(.codeBlock(isText ? info + "\n" + text : text, language: language))
        case CMARK_NODE_SOFTBREAK, CMARK_NODE_LINEBREAK: tokens.append(.lineBreak)
        case CMARK_NODE_THEMATIC_BREAK: tokens.append(.rule)
        case CMARK_NODE_LINK: return appendBareAddress(node)
        case CMARK_NODE_IMAGE:
            let address = ParserInput.restored(cmark_node_get_url(node))
            if let digest = Links.imageDigest(in: address), takeLink(bytes: address.utf8.count) {
                tokens.append(.articleImage(digest: digest, description: Self.words(in: node)))
                return true
            }
            guard let name = Links.fileName(in: address) else { return false }
            let description = Self.words(in: node)
            tokens.append(
                takeElement()
                    ? .image(name: name, description: description)
                    : .text(Markdown.placeholder(name, description))
            )
        default: return false
        }
        return true
    }

    private mutating func append(text: [UInt8]) {
        if text.contains(ParserInput.excess) {
            exceededLimit =
                "has more than \(ParserInput.marksMax) formatting marks without a blank line"
        }
        var rest = text[...]
        while let start = rest.firstIndex(of: ParserInput.anchorStart),
            let end = rest[start...].firstIndex(of: ParserInput.anchorEnd)
        {
            let wordsEnd = rest[..<start].lastIndex { !$0.isBlank }
            if let wordsEnd { tokens.append(.text(ParserInput.restored(rest[...wordsEnd]))) }
            if takeElement() {
                tokens.append(.anchor(ParserInput.restored(rest[(start + 1)..<end])))
            }
            rest = rest[(end + 1)...]
        }
        if !rest.isEmpty { tokens.append(.text(ParserInput.restored(rest))) }
    }

    private mutating func takeElement() -> Bool {
        elements += 1
        if elements > Self.elementsMax {
            exceededLimit =
                "has more than \(Self.elementsMax) paragraphs, items, links and formatted words"
        }
        return elements <= Self.elementsMax
    }

    /// The parser leaves escapes in a bare address, and programs write `\_` there.
    private mutating func appendBareAddress(_ node: Node) -> Bool {
        let child = cmark_node_first_child(node)
        guard cmark_node_get_type(child) == CMARK_NODE_TEXT, cmark_node_next(child) == nil
        else { return false }
        let text = ParserInput.restored(cmark_node_get_literal(child))
        let address = ParserInput.restored(cmark_node_get_url(node))
        guard ["", "http://", "mailto:"].contains(where: { $0 + text == address }),
            text.utf8.contains(where: { $0 == 58 || $0 == 64 }) || text != address
        else { return false }
        func unescaped(_ text: String) -> String {
            text.utf8.contains(92) ? text.replacing("\\_", with: "_") : text
        }
        if let link = link(to: unescaped(address)) {
            tokens += [.open(link), .text(unescaped(text)), .close(link)]
        } else {
            tokens.append(.text(text))
        }
        return true
    }

    private static func words(in node: Node) -> String {
        let walk = cmark_iter_new(node)
        defer { cmark_iter_free(walk) }
        var words = ""
        while cmark_iter_next(walk) != CMARK_EVENT_DONE {
            words += ParserInput.restored(cmark_node_get_literal(cmark_iter_get_node(walk)))
        }
        return words
    }

    private mutating func link(to address: String) -> Markdown.Element? {
        guard !isInLink, let safe = Links.safe(address, isMessage: isMessage) else { return nil }
        let escapes = safe.utf8.count { "&<>\"'".utf8.contains($0) }
        return takeLink(bytes: safe.utf8.count + 5 * escapes) ? .link(safe) : nil
    }

    private mutating func takeLink(bytes: Int) -> Bool {
        linkBytes += bytes
        guard linkBytes > Self.linkBytesMax else { return takeElement() }
        exceededLimit = "has links and images whose addresses exceed \(Self.linkBytesMax >> 10) kB"
        return false
    }

    private mutating func enter(_ node: Node) {
        let type = cmark_node_get_type(node)
        guard !Self.isLink(node) else { return enterLink(node) }
        if let part = tablePart(node) {
            tokens.append(.open(part))
            return ends.append(.close(part))
        }
        let nests = type == CMARK_NODE_LIST || type == CMARK_NODE_BLOCK_QUOTE
        if nests { depth += 1 }
        let element = element(of: node)
        let isTooDeep = depth > Self.depthMax && (nests || type == CMARK_NODE_ITEM)
        if isTooDeep {
            exceededLimit = "nests lists and quotations more than \(Self.depthMax) deep"
        }
        guard let element, !isTooDeep, takeElement() else {
            let isBlock = type == CMARK_NODE_PARAGRAPH || type == CMARK_NODE_HEADING
            return ends.append(isBlock ? .lineBreak : nil)
        }
        tokens.append(.open(element))
        ends.append(.close(element))
    }

    private mutating func tablePart(_ node: Node) -> Markdown.Element? {
        guard cmark_node_get_syntax_extension(node) != nil else { return nil }
        switch String(cString: cmark_node_get_type_string(node)) {
        case "table":
            let letters = UnsafeBufferPointer(
                start: cmark_gfm_extensions_get_table_alignments(node),
                count: Int(cmark_gfm_extensions_get_table_columns(node))
            )
            alignments = letters.map { [108: "left", 99: "center", 114: "right"][$0] }
            return .table
        case "table_header", "table_row":
            (column, isInHeader) = (0, cmark_gfm_extensions_get_table_row_is_header(node) != 0)
            return .row(isHeader: isInHeader)
        case "table_cell":
            defer { column += 1 }
            isInCell = true
            // An empty header says nothing to a screen reader.
            let isHeader = isInHeader && cmark_node_first_child(node) != nil
            return .cell(isHeader: isHeader, alignment: alignments.dropFirst(column).first ?? nil)
        default: return nil
        }
    }

    private mutating func enterLink(_ node: Node) {
        let address = ParserInput.restored(cmark_node_get_url(node))
        if let link = link(to: address) {
            isInLink = true
            tokens.append(.open(link))
            return ends.append(.close(link))
        }
        guard isMessage else { return ends.append(nil) }
        // The author of `rows[0](x)` meant no link.
        let title = ParserInput.restored(cmark_node_get_title(node))
        tokens.append(.text(cmark_node_get_type(node) == CMARK_NODE_IMAGE ? "![" : "["))
        ends.append(.text(title.isEmpty ? "](\(address))" : "](\(address) \"\(title)\")"))
    }

    private mutating func leave(_ node: Node) {
        let type = cmark_node_get_type(node)
        if type == CMARK_NODE_LIST { numbers.removeLast() }
        if type == CMARK_NODE_LIST || type == CMARK_NODE_BLOCK_QUOTE { depth -= 1 }
        guard let end = ends.removeLast() else { return }
        switch end {
        case .close(.link): isInLink = false
        case .close(.cell): isInCell = false
        case .close(.row(isHeader: true)):
            // Markdown has no table without a header, so an empty one stands for none.
            let size = 2 * column + 1
            if case .open(.row) = tokens[tokens.count - size] { return tokens.removeLast(size) }
        default: break
        }
        tokens.append(end)
    }

    private mutating func element(of node: Node) -> Markdown.Element? {
        switch cmark_node_get_type(node) {
        case CMARK_NODE_PARAGRAPH: return .paragraph
        case CMARK_NODE_BLOCK_QUOTE: return .quotation
        case CMARK_NODE_ITEM: return .item(number: unusualNumber(of: node))
        case CMARK_NODE_EMPH: return .emphasis
        case CMARK_NODE_STRONG: return .strong
        case CMARK_NODE_HEADING: return .heading(level: Int(cmark_node_get_heading_level(node)))
        case CMARK_NODE_LIST:
            let start = Int(cmark_node_get_list_start(node))
            numbers.append((start, start - 1))
            return .list(
                start: cmark_node_get_list_type(node) == CMARK_ORDERED_LIST ? start : nil,
                isTight: cmark_node_get_list_tight(node) != 0
            )
        default:
            let isStruck = String(cString: cmark_node_get_type_string(node)) == "strikethrough"
            return isStruck ? .strikethrough : nil
        }
    }

    /// Markdown numbers items by itself, which would change the answers to questions 2 and 5 into
    /// those to 2 and 3. A list that repeats one number does ask for that.
    private mutating func unusualNumber(of item: Node) -> Int? {
        let line = lines.dropFirst(max(0, Int(cmark_node_get_start_line(item)) - 1)).first ?? []
        let digits = line.dropFirst(max(0, Int(cmark_node_get_start_column(item)) - 1))
            .prefix(while: \.isDigit)
        guard let written = Int(String(decoding: digits, as: UTF8.self)), let last = numbers.last
        else { return nil }
        let shown = isMessage && written != last.written ? written : last.shown + 1
        numbers[numbers.count - 1] = (written, shown)
        return shown == last.shown + 1 ? nil : shown
    }
}
