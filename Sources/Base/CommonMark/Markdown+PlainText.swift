extension Markdown {
    /// The text without markup: the author's words and line breaks, lists with `-` or
    /// numbers, and each link's address in brackets after its text. A table's row is a line,
    /// with `|` between its cells.
    /// `site`, such as `https://help.example`, stands before a link that is only a path, and
    /// `page`, the article's own address, before one such as `#setup`.
    package func plainText(site: String = "", page: String = "") -> String {
        if let verbatim { return verbatim }
        var writer = PlainTextWriter(site: site, page: page)
        for token in tokens { writer.write(token) }
        return writer.text
    }
}

struct PlainTextWriter {
    /// A longer text goes on without indentation, which could make it many times as large.
    private static let indentedBytesMax = 512 << 10

    let site: String
    let page: String
    private(set) var text = ""
    /// The start of each line, one part for each open quotation and list item.
    private var indents: [String] = []
    private var lists: [(next: Int?, isTight: Bool)] = []
    /// The line ends that stand before the next word.
    private var breaks = 0
    /// The marks of the items that have just begun, by their position in `indents`.
    private var bullets: [Int: String] = [:]
    private var linkText = ""
    /// The cells that the open row has begun. Nil outside a table.
    private var cells: Int?

    init(site: String, page: String) { (self.site, self.page) = (site, page) }

    mutating func write(_ token: Markdown.Token) {
        switch token {
        case .text(let words), .code(let words):
            write(words)
            linkText += words
        case .codeBlock(let code, _):
            let lines = code.utf8.split(separator: 0x0A, omittingEmptySubsequences: false)
            for line in lines {
                write(String(Substring(line)))
                breaks = min(breaks + 1, 2)
            }
            endBlock()
        case .image(let name, let description):
            write(.text(Markdown.placeholder(name, description)))
        case .articleImage(_, let description):
            if !description.isEmpty { write(.text("[\(description)]")) }
        case .anchor: break
        case .lineBreak: if cells == nil { breaks = 1 } else { write(" ") }
        case .open(.row): cells = 0
        case .open(.cell):
            if cells != 0 { write(" | ") }
            cells? += 1
        case .close(.row): (cells, breaks) = (nil, 1)
        case .close(.table): endBlock()
        case .rule:
            write("---")
            endBlock()
        case .close(.paragraph), .close(.heading): endBlock()
        case .open(.quotation): indents.append("> ")
        case .open(.list(let start, let isTight)): lists.append((start, isTight))
        case .open(.item(let number)):
            if let number { lists[lists.count - 1].next = number }
            let bullet = lists[lists.count - 1].next.map { "\($0). " } ?? "- "
            lists[lists.count - 1].next? += 1
            bullets[indents.count] = bullet
            indents.append(String(repeating: " ", count: bullet.count))
        case .close(.item):
            // A line that is only "2024." is an empty item, and must not vanish.
            if !bullets.isEmpty { beginLine() }
            indents.removeLast()
            endBlock()
        case .close(.quotation): indents.removeLast()
        case .close(.list):
            lists.removeLast()
            endBlock()
        case .open(.link): linkText = ""
        case .close(.link(let address)):
            guard let whole = Links.whole(address, site: site, page: page),
                !["", "http://", "mailto:", "tel:"].contains(where: { $0 + linkText == whole })
            else {
                break
            }
            write(linkText.isEmpty ? whole : " (\(whole))")
        case .open, .close: break
        }
    }

    private mutating func endBlock() { breaks = lists.last?.isTight == true ? 1 : 2 }

    private mutating func write(_ words: String) {
        guard !words.isEmpty else { return }
        if breaks > 0 || text.isEmpty { beginLine() }
        text += words
    }

    private mutating func beginLine() {
        if !text.isEmpty { text += String(repeating: "\n", count: breaks) }
        if text.utf8.count < Self.indentedBytesMax {
            for (position, indent) in indents.enumerated() { text += bullets[position] ?? indent }
        }
        (breaks, bullets) = (0, [:])
    }
}
