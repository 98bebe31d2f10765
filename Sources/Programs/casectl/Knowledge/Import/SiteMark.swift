import Primitives

/// An HTML tag, an MDX component, a Liquid tag or a Hugo shortcode. Generators write the same few
/// things in these four ways, so one table says what each name means.
struct SiteMark {
    enum Role: Equatable {
        /// Keeps its content, between these marks of Markdown.
        case inline(String)
        case block, quote, hidden, link, image, embed, item, cell, table
        /// Becomes a bold line.
        case caption
        case heading(Int)
        case list(isOrdered: Bool)
        /// Stands for this text, and has no content.
        case text(String)
        /// Goes to the converter of HTML: as a part of a table, or with its content as written.
        case row, html
        /// Its content is code, or Markdown in which no mark counts.
        case code, verbatim
        /// Stands for the address that is its argument.
        case path
        case include
        /// A generator's condition or loop, which the import can't run.
        case logic
    }

    /// As written, without the `/` or `end` of a closing mark.
    var name: String
    /// By their names in lower case.
    var attributes: [String: String] = [:]
    /// The values that have no name.
    var arguments: [String] = []
    var isTemplate = false
    var closes = false
    var closesItself = false

    var key: String { name.lowercased() }
    /// False for an HTML tag, and for a placeholder such as `<domain>`.
    var isComponent: Bool { isTemplate || name.first?.isUppercase == true && !isCapitals }
    private var isCapitals: Bool { !name.contains(where: \.isLowercase) }

    var role: Role? {
        if isTemplate, let role = Self.templateRoles[key] { return role }
        return isComponent ? Self.componentRoles[key] ?? Self.roles[key] : Self.roles[key]
    }

    var title: String? { value(of: Self.titles) }
    var words: String? { value(of: Self.texts) }
    var address: String? { value(of: Self.addresses) }

    /// The links that pairs of attributes such as `secondText` and `secondLink` describe.
    var otherLinks: [(words: String, address: String)] {
        attributes.sorted(by: <).compactMap { name, address in
            guard name.count > 4, name.hasSuffix("link") else { return nil }
            return attributes[name.dropLast(4) + "text"].map { ($0, address) }
        }
    }

    /// True if an attribute may stand for something that readers saw, and that the import lacks.
    var hasOtherAttributes: Bool {
        let known = Self.titles + Self.texts + Self.addresses + Self.looks
        return !arguments.isEmpty
            || attributes.keys.count { !known.contains($0) } > 2 * otherLinks.count
    }

    func value(of names: [String]) -> String? {
        names.lazy.compactMap { self.attributes[$0] }.first { !$0.isEmpty }
    }

    private static let titles = ["title", "label", "headline", "heading", "header", "summary"]
    private static let texts = ["caption", "description", "text", "content", "message", "linktext"]
    private static let addresses = [
        "src", "href", "url", "link", "to", "img", "image", "file", "ref", "page",
    ]
    private static let looks = [
        "class", "classname", "style", "icon", "type", "color", "width", "name", "target", "alt",
    ]

    private static let roles = table([
        (.inline(""), "span label small sub sup u mark abbr acronym font ins button picture nobr"),
        (.inline("**"), "b strong"), (.inline("*"), "i em cite"), (.inline("~~"), "s del strike"),
        (.block, "div p section article main header footer nav center figure figcaption details"),
        (.block, "dl dd"), (.caption, "summary dt"), (.quote, "blockquote aside"),
        (.quote, "note tip info warning caution danger important callout admonition alert hint"),
        (.hidden, "script style head svg template noscript"), (.text(""), "wbr col meta"),
        (.link, "a"), (.image, "img"), (.embed, "iframe video audio source embed"),
        (.list(isOrdered: false), "ul"), (.list(isOrdered: true), "ol"), (.item, "li"),
        (.table, "table"), (.row, "tr thead tbody tfoot caption colgroup"), (.cell, "td th"),
        (.html, "pre code kbd tt samp"), (.text("<br>"), "br"), (.text("---"), "hr"),
        (.heading(1), "h1"), (.heading(2), "h2"), (.heading(3), "h3"), (.heading(4), "h4"),
        (.heading(5), "h5"), (.heading(6), "h6"),
    ])

    private static let componentRoles = table([
        (.image, "image figure themedimage screenshot"), (.link, "link button"),
        (.embed, "youtube vimeo loom wistia reactplayer file"), (.code, "codeblock highlight"),
        (.quote, "notice check success banner"), (.text(""), "toc tocinline"),
        (.block, "tabs tab tabitem tabpane steps step stepper columns column expand accordion"),

    ])

    private static let templateRoles = table([
        (.hidden, "comment"), (.verbatim, "raw"), (.path, "link post_url ref relref"),
        (.include, "include include_relative include-markdown render partial readfile"),
        (.block, "code content-ref capture rawhtml"),
        (.logic, "if elsif elif else unless for case when ifversion assign set"),
    ])

    private static func table(_ rows: [(role: Role, names: String)]) -> [String: Role] {
        var table: [String: Role] = [:]
        for (role, names) in rows {
            for name in names.split(separator: " ") { table[String(name)] = role }
        }
        return table
    }
}

/// A position in a page's bytes, with a limit on looking ahead.
struct SiteScanner {
    /// Each byte may be looked at this often. A search for the end of a mark that has none would
    /// otherwise make the cost quadratic.
    static let stepsPerByte = 64

    let bytes: [UInt8]
    var index = 0
    private(set) var stepsLeft: Int

    init(_ text: String) {
        bytes = Array(text.utf8)
        stepsLeft = (bytes.count + 32_768) * Self.stepsPerByte
    }

    var isAtEnd: Bool { index >= bytes.count || stepsLeft < 0 }
    /// The byte at this distance, or a line feed beyond the ends.
    subscript(offset: Int) -> UInt8 {
        let place = index + offset
        return place >= 0 && place < bytes.count ? bytes[place] : 10
    }

    func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }
    func has(_ text: String) -> Bool { has(text, at: index) }
    mutating func charge(_ steps: Int) { stepsLeft -= steps }

    private func has(_ text: String, at place: Int) -> Bool {
        place <= bytes.count && bytes[place...].starts(with: text.utf8)
    }

    mutating func take(_ text: String) -> Bool {
        guard has(text) else { return false }
        index += text.utf8.count
        return true
    }

    mutating func take(while belongs: (UInt8) -> Bool) -> String {
        let start = index
        while index < bytes.count, belongs(bytes[index]) { index += 1 }
        stepsLeft -= index - start
        return text(start..<index)
    }

    /// Returns the text before `end`, and moves behind `end`. Stays if there is none.
    mutating func take(through end: String, inParagraph: Bool = false) -> String? {
        let first = end.utf8.first
        var place = index
        while place < bytes.count, stepsLeft >= 0 {
            let byte = bytes[place]
            if byte == first, has(end, at: place) {
                defer { index = place + end.utf8.count }
                return text(index..<place)
            }
            if inParagraph, byte == 10, has("\n\n", at: place) { break }
            place += 1
            stepsLeft -= 1
        }
        return nil
    }

    /// Reads the mark that begins here. Stays, and returns nil, if none does.
    mutating func takeMark() -> SiteMark? {
        let start = index
        for (opening, end) in [("{{<", ">}}"), ("{{%", "%}}"), ("{%", "%}"), ("<", ">")] {
            guard take(opening) else { continue }
            if let mark = takeMark(until: end) { return mark }
            break
        }
        index = start
        return nil
    }

    private mutating func takeMark(until end: String) -> SiteMark? {
        var mark = SiteMark(name: "", isTemplate: end != ">")
        if mark.isTemplate { _ = take { $0 <= 32 || $0 == 45 } }
        mark.closes = take("/") || end == "%}" && take("end")
        if mark.isTemplate { _ = take { $0 <= 32 } }
        let others = mark.isTemplate ? "-_./" : "-_."
        mark.name = take { $0.isAlphanumeric || others.utf8.contains($0) }
        guard mark.name.first?.isLetter == true, self[0] <= 32 || self[0] == 47 || has(end)
        else { return nil }
        while !isAtEnd {
            let gap = take { $0 <= 32 }
            if take(end) || take("-" + end) { return mark }
            if gap.utf8.count(where: { $0 == 10 }) > 1, !mark.isComponent { return nil }
            mark.closesItself = self[0] == 47 && (self[1] <= 32 || has("/" + end))
            if mark.closesItself {
                index += 1
                continue
            }
            guard let word = takeValue(until: end, isName: true) else { return nil }
            if take("=") || take(" = ") {
                guard let value = takeValue(until: end, isName: false) else { return nil }
                mark.attributes[word.lowercased()] = value
            } else {
                mark.arguments.append(word)
            }
        }
        return nil
    }

    /// Reads a word, a text in quotes, or an expression of JSX, which keeps its braces.
    private mutating func takeValue(until end: String, isName: Bool) -> String? {
        let (start, first) = (index, self[0])
        let isQuoted = first == 34 || first == 39 || first == 96
        var depth = 0
        if isQuoted { index += 1 }
        while !isAtEnd {
            let byte = self[0]
            if depth == 0, isQuoted {
                if byte == first, self[-1] != 92 || end == ">" {
                    index += 1
                    return text((start + 1)..<(index - 1))
                }
            } else if depth == 0 {
                if byte <= 32 || has(end) || has("/" + end) || isName && byte == 61 { break }
                if byte == 60 { return nil }
            }
            // Quotes in `src="{{ "a.png" | relative_url }}"` don't end the value.
            if byte == 123, !isQuoted || depth > 0 || self[1] == 123 || self[1] == 37 { depth += 1 }
            if byte == 125, depth > 0 { depth -= 1 }
            index += 1
            stepsLeft -= 1
        }
        return index > start && !isAtEnd ? text(start..<index) : nil
    }
}

extension UInt8 {
    var isAlphanumeric: Bool { self &- 48 < 10 || (self | 32) &- 97 < 26 }
}

extension StringProtocol {
    func ifAny() -> String? { isEmpty ? nil : String(self) }

    /// The letters and digits in lower case. Generators differ in how they write the rest of a
    /// heading in its anchor.
    var letters: String { String(lowercased().filter { $0.isLetter || $0.isNumber }) }

    /// The first text in quotes.
    var quotedPart: String? {
        guard let start = firstIndex(where: { "\"'`".contains($0) }) else { return nil }
        return String(self[index(after: start)...].prefix { $0 != self[start] })
    }

    var percentDecoded: String {
        String(decoding: Hex.percentDecoded(Array(utf8)[...]), as: UTF8.self)
    }
}
