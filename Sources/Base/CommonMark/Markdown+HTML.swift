extension Markdown {
    /// The text as HTML that is safe in any page. It has only `p`, `br`, `h2` to `h6`, `ul`, `ol`,
    /// `li`, `blockquote`, `pre`, `code`, `hr`, `em`, `strong`, `del`, `a` and `img`, and no class
    /// or style. An `img` has no `src`, but `data-attachment`: its position among the message's
    /// attachments, starting at 1.
    ///
    /// The text's largest headings get the level `topHeading`, from 2 to 6. With `opensNewTab`,
    /// links open in a new tab, so that a chat or a draft stays. `site` stands before a link that
    /// is only a path.
    package func html(topHeading: Int = 2, opensNewTab: Bool = false, site: String = "") -> String {
        let levels = tokens.compactMap { token -> Int? in
            if case .open(.heading(let level)) = token { level } else { nil }
        }
        let shift = topHeading - (levels.min() ?? 1)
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
            case .open(.link(let written)):
                let address = written.utf8.starts(with: "/".utf8) ? site + written : written
                html += #"<a href="\#(Self.escaped(address))" rel="noopener noreferrer"\#(target)>"#
                if case .close = tokens[index + 1] { html += Self.escaped(address) }
            case .open(.list(let start?, _)) where start != 1: html += #"<ol start="\#(start)">"#
            case .open(.item(let number?)): html += #"<li value="\#(number)">"#
            case .open(let element): html += "<\(element.tag(shift: shift))>"
            case .close(let element): html += "</\(element.tag(shift: shift))>"
            case .text(let text): html += Self.escaped(text)
            case .code(let text): html += "<code>\(Self.escaped(text))</code>"
            case .codeBlock(let text): html += "<pre><code>\(Self.escaped(text))</code></pre>"
            case .image(let name, let description): html += image(name, description)
            case .lineBreak: html += "<br>"
            case .rule: html += "<hr>"
            }
        }
        return html
    }

    private func image(_ name: String, _ description: String) -> String {
        guard let index = index(ofImage: name) else {
            return Self.escaped(Self.placeholder(name, description))
        }
        let words = Self.escaped(description.isEmpty ? name : description)
        return
            #"<img data-attachment="\#(index + 1)" data-name="\#(Self.escaped(name))" alt="\#(words)">"#
    }

    private static func escaped(_ text: String) -> String {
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
    fileprivate func tag(shift: Int) -> String {
        switch self {
        case .paragraph: "p"
        case .quotation: "blockquote"
        case .item: "li"
        case .emphasis: "em"
        case .strong: "strong"
        case .strikethrough: "del"
        case .heading(let level): "h\(min(level + shift, 6))"
        case .list(let start, _): start == nil ? "ul" : "ol"
        case .link: "a"
        }
    }
}
