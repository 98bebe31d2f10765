/// Sanitizes a mail's HTML so that it can be embedded in a page.
///
/// Allowed tags are written anew instead of being copied with their attributes, and all text is
/// escaped. Styles are dropped, so text that they hid becomes visible.
///
/// The output follows HTML's nesting rules. With invalid nesting, a browser would close an element
/// early, and that element's end tag could then close part of the surrounding page.
final class CleanHTML {
    /// The maximum nesting depth. Deeper elements are dropped, but their text is kept.
    private static let depthMax = 60
    /// The sanitizer finds where the quoted history starts by searching the HTML for the end of the
    /// reply, which is already known as plain text. It searches for this many letters.
    private static let tailLetters = 20

    /// Maps each allowed input tag to its output tag. `p` becomes `div`, because a browser may
    /// close a `p` before its end tag.
    private static let allowed = [
        "b": "b", "strong": "b", "i": "i", "em": "i", "u": "u", "s": "s", "strike": "s", "del": "s",
        "sub": "sub", "sup": "sup", "code": "code", "pre": "pre", "blockquote": "blockquote",
        "ul": "ul", "ol": "ol", "li": "li", "table": "table", "tr": "tr", "td": "td", "th": "th",
        "a": "a", "div": "div", "center": "div", "section": "div", "dt": "div", "dd": "div",
        "p": "div", "h1": "div", "h2": "div", "h3": "div", "h4": "div", "h5": "div", "h6": "div",
    ]
    private static let parents = ["li": ["ul", "ol"], "tr": ["table"], "td": ["tr"], "th": ["tr"]]

    private let pictures: [String: Int]
    private var output: [UInt8] = []
    private var open: [(source: String, tag: String)] = []
    private var isFormatted = false
    private var letters: [UInt8] = []
    /// The letters of the text that the sender wrote above the quoted history. They are used to
    /// find where that history starts in the HTML. Nil once it is found.
    private var newLetters: [UInt8]?
    private var isFolded = false

    /// `pictures` maps Content-IDs to attachment indexes. The content after `newText` is collapsed
    /// as quoted history. If `newText` is nil, nothing is collapsed.
    init(pictures: [String: Int], newText: String?) {
        self.pictures = pictures
        // Leave out URLs before matching `newText` against the HTML. The plain text spells them
        // out, but the HTML's visible text does not.
        newLetters = newText?.split(whereSeparator: \.isWhitespace).filter {
            !$0.contains("://") && !$0.contains("cid:")
        }.joined().utf8.filter(Self.isLetter)
    }

    /// Returns the sanitized HTML, or nil if the plain text should be shown instead. That happens
    /// if the mail has no formatting or is too long. It also happens if quoted history should be
    /// collapsed but cannot be located in the HTML.
    func finish() -> String? {
        close(from: 0)
        if isFolded { write("</details>") }
        guard isFormatted, newLetters == nil, output.count <= IntakeLimits.textBytesMax else {
            return nil
        }
        return String(decoding: output, as: UTF8.self)
    }

    func text(_ byte: UInt8) {
        guard output.count <= IntakeLimits.textBytesMax else { return }
        if byte > 32 { enterCell() }
        if Self.isLetter(byte) { letters.append(byte) }
        Self.escape(byte, into: &output)
    }

    func start(_ name: String, _ attribute: (String) -> String) {
        guard output.count <= IntakeLimits.textBytesMax else { return }
        if ["div", "p", "blockquote", "hr", "br"].contains(name) { foldAtQuotation() }
        if ["br", "hr", "img"].contains(name) {
            enterCell()
            return write(name == "img" ? picture(attribute) : "<\(name)>")
        }
        guard let tag = Self.allowed[name] else { return }
        if tag == "a" || name == "p" { end(name) }
        var attributes = ""
        if tag == "a" {
            guard let link = Self.linkAttributes(attribute("href")),
                !open.contains(where: { $0.tag == "a" })
            else { return }
            attributes = link
        } else if tag == "div", name == "p" || name.hasPrefix("h") {
            attributes = " data-\(name.prefix(1))"
        } else if tag == "td" || tag == "th" || tag == "ol" {
            for name in tag == "ol" ? ["start"] : ["colspan", "rowspan"] {
                if let number = UInt8(attribute(name)) { attributes += " \(name)=\"\(number)\"" }
            }
        }
        if open.count < Self.depthMax { push(name, tag, attributes) }
        if tag != "div", !isFolded { isFormatted = true }
    }

    func end(_ name: String) {
        if let index = nearest({ $0.source == name }) { close(from: index) }
    }

    /// Returns the index of the innermost open element that matches. As in browsers, the search
    /// stops at the nearest enclosing table.
    private func nearest(_ matches: ((source: String, tag: String)) -> Bool) -> Int? {
        open.lastIndex { matches($0) || $0.tag == "table" }.flatMap { matches(open[$0]) ? $0 : nil }
    }

    private func push(_ source: String, _ tag: String, _ attributes: String = "") {
        if let parents = Self.parents[tag] {
            if let index = nearest({ parents.contains($0.tag) }) {
                close(from: index + 1)
            } else {
                push(parents[0], parents[0])
            }
        } else {
            enterCell()
        }
        open.append((source, tag))
        write("<\(tag)\(attributes)>")
    }

    private func enterCell() {
        if let tag = open.last?.tag, tag == "table" || tag == "tr" { push("td", "td") }
    }

    private func close(from index: Int) {
        while open.count > index { write("</\(open.removeLast().tag)>") }
    }

    private func foldAtQuotation() {
        guard let new = newLetters, letters.count * 10 >= new.count * 9,
            letters.suffix(Self.tailLetters) == new.suffix(Self.tailLetters)
        else { return }
        close(from: 0)
        write("<details><summary>…</summary>")
        (newLetters, isFolded) = (nil, true)
    }

    /// Returns an `img` tag without `src`, so that the embedding page decides which images to load.
    private func picture(_ attribute: (String) -> String) -> String {
        let (source, description) = (attribute("src"), Self.escaped(attribute("alt")))
        let place: String
        if source.hasPrefix("cid:"), let index = pictures[String(source.dropFirst(4))] {
            place = "data-file=\"\(index)\""
        } else if Self.isURL(source, schemes: ["https://", "http://"]) {
            place = "data-src=\"\(Self.escaped(source))\""
        } else {
            return description
        }
        if !isFolded { isFormatted = true }
        return "<img \(place) alt=\"\(description)\">"
    }

    private func write(_ markup: String) { output += markup.utf8 }

    /// Whether the byte belongs to a letter or digit. All non-ASCII bytes count, except those of a
    /// no-break space (0xC2, 0xA0). That character must be treated like the ordinary space that
    /// replaces it in the mail's plain text.
    private static func isLetter(_ byte: UInt8) -> Bool {
        ASCII.isLetter(byte) || ASCII.isDigit(byte) || byte >= 0x80 && byte != 0xC2 && byte != 0xA0
    }

    private static func isURL(_ text: String, schemes: [String]) -> Bool {
        text.utf8.count <= IntakeLimits.urlBytesMax
            && schemes.contains { ASCII.lowercased(text).utf8.starts(with: $0.utf8) }
    }

    /// Returns the HTML attributes for a link, or nil if its URL scheme is not allowed. The `title`
    /// attribute shows the real target to the reader.
    static func linkAttributes(_ target: String) -> String? {
        guard isURL(target, schemes: ["https://", "http://", "mailto:", "tel:"]) else { return nil }
        return
            " href=\"\(escaped(target))\" title=\"\(escaped(target))\" target=\"_blank\" rel=\"noreferrer\""
    }

    static func escaped(_ text: some StringProtocol) -> String {
        var bytes: [UInt8] = []
        for byte in text.utf8 { escape(byte, into: &bytes) }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func escape(_ byte: UInt8, into output: inout [UInt8]) {
        switch Unicode.Scalar(byte) {
        case "<", ">", "&", "\"": output += "&#\(byte);".utf8
        case "\n", "\t", " "...: output.append(byte)
        default: break
        }
    }
}
