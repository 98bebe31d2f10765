extension Markdown {
    /// The text as HTML that is safe in any page. It has only `p`, `br`, `h2` to `h6`, `ul`, `ol`,
    /// `li`, `blockquote`, `pre`, `code`, `hr`, `em`, `strong`, `del`, `a`, `img`, `span` and tables,
    /// and no style. A table stands in a `div` of the class `table`, which should scroll sideways.
    /// An `img` that is a message's file has no `src`, but `data-attachment`: its position among the
    /// message's attachments, starting at 1.
    ///
    /// - Parameters:
    ///   - topHeading: The level of the text's largest headings, from 2 to 6. No level is skipped.
    ///   - opensNewTab: Links open in a new tab, so that a chat or a draft stays.
    ///   - site: Stands before an address that is only a path.
    ///   - page: The article's own address, which stands before a link such as `#setup`. Without it
    ///     and without `hasAnchors`, such a link is text.
    ///   - hasAnchors: Headings get an `id`, and each `{#id}` a `span`. Only for a page that shows no
    ///     other article, because an id must be unique.
    /// - Returns: A fragment that is safe to put into a page.
    package func html(
        topHeading: Int = 2,
        opensNewTab: Bool = false,
        site: String = "",
        page: String = "",
        hasAnchors: Bool = false
    ) -> String {
        var headingAnchors = (hasAnchors ? headings.map(\.anchor) : [])[...]
        var explicitAnchors: Set<String> = []
        // The levels, as written, of the last heading and those that it stands under.
        var levels: [Int] = []
        var headingTag: String { "h\(min(topHeading + levels.count - 1, 6))" }
        // The address of the open link.
        var link: String?
        let target = opensNewTab ? #" target="_blank""# : ""
        var html = ""
        // For each open list and quotation, whether its paragraphs go without tags.
        var isTight = [false]
        for (index, token) in tokens.enumerated() {
            switch token {
            case .open(.list(_, let tight)): isTight.append(tight)
            case .open(.quotation): isTight.append(false)
            case .close(.list), .close(.quotation): isTight.removeLast()
            case .open(.paragraph), .close(.paragraph): if isTight.last == true { continue }
            default: break
            }
            switch token {
            case .open(.link(let address)) where hasAnchors && address.utf8.first == 35:
                link = address
                html += #"<a href="\#(Self.escapedHTML(address))">"#
            case .open(.link(let written)):
                link = Links.whole(written, site: site, page: page)
                guard let address = link else { break }
                html +=
                    #"<a href="\#(Self.escapedHTML(address))" rel="noopener noreferrer"\#(target)>"#
            case .close(.link):
                guard let address = link else { break }
                if case .open = tokens[index - 1] { html += Self.escapedHTML(address) }
                html += "</a>"
                link = nil
            case .open(.heading(let level)):
                levels = levels.filter { $0 < level } + [level]
                let id = headingAnchors.popFirst().map { " id=\"\(Self.escapedHTML($0))\"" }
                html += "<\(headingTag)\(id ?? "")>"
            case .close(.heading): html += "</\(headingTag)>"
            case .anchor(let id):
                guard hasAnchors, explicitAnchors.insert(id).inserted else { break }
                html += #"<span id="\#(Self.escapedHTML(id))" data-anchor></span>"#
            case .open(.table): html += #"<div class="table" role="group" tabindex="0"><table>"#
            case .close(.table): html += "</table></div>"
            case .open(.row(isHeader: true)): html += "<thead><tr>"
            case .close(.row(isHeader: true)): html += "</tr></thead>"
            case .open(.cell(let isHeader, let alignment)):
                html += isHeader ? #"<th scope="col""# : "<td"
                html += alignment.map { " align=\"\($0)\">" } ?? ">"
            case .articleImage(let digest, let description):
                // A link needs words for a screen reader.
                let start = String(decoding: (link ?? "").utf8.prefix(40), as: UTF8.self)
                let words = Self.escapedHTML(description.isEmpty ? start : description)
                let source = Self.escapedHTML(site) + Self.imageFolder + digest
                html += #"<img src="\#(source)" alt="\#(words)" loading="lazy">"#
            case .open(.list(let start?, _)) where start != 1: html += #"<ol start="\#(start)">"#
            case .open(.item(let number?)): html += #"<li value="\#(number)">"#
            case .open(let element): html += "<\(element.tag)>"
            case .close(let element): html += "</\(element.tag)>"
            case .text(let text): html += Self.escapedHTML(text)
            case .code(let text): html += "<code>\(Self.escapedHTML(text))</code>"
            case .codeBlock(let text, let language):
                // On an article's own page a keyboard must be able to scroll code. The editor keeps
                // the language.
                let name = language.isEmpty ? "" : #" data-language="\#(language)""#
                html += hasAnchors ? #"<pre tabindex="0"\#(name)>"# : "<pre>"
                html += "<code>\(Self.escapedHTML(text))</code></pre>"
            case .image(let name, let description): html += image(name, description)
            case .lineBreak: html += "<br>"
            case .rule: html += "<hr>"
            }
        }
        return html
    }

    private func image(_ name: String, _ description: String) -> String {
        guard let index = index(ofImage: name) else {
            return Self.escapedHTML(Self.placeholder(name, description))
        }
        let words = Self.escapedHTML(description.isEmpty ? name : description)
        return
            #"<img data-attachment="\#(index + 1)" data-name="\#(Self.escapedHTML(name))" alt="\#(words)">"#
    }

    private static func escapedHTML(_ text: String) -> String {
        guard text.utf8.contains(where: { $0 | 2 == 62 || $0 | 1 == 39 || $0 == 34 }) else {
            return text
        }
        var result = ""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "&": result += "&amp;"
            case "<": result += "&lt;"
            case ">": result += "&gt;"
            case "\"": result += "&quot;"
            case "'": result += "&#39;"
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }
}

extension Markdown.Element {
    fileprivate var tag: String {
        switch self {
        case .paragraph: "p"
        case .quotation: "blockquote"
        case .item: "li"
        case .emphasis: "em"
        case .strong: "strong"
        case .strikethrough: "del"
        case .heading(let level): "h\(level)"
        case .list(let start, _): start == nil ? "ul" : "ol"
        case .link: "a"
        case .table: "table"
        case .row: "tr"
        case .cell(let isHeader, _): isHeader ? "th" : "td"
        }
    }
}
