import HTMLSyntax

/// An element of an HTML document, or a piece of its text.
final class HTMLNode {
    /// Deeper tags are ignored, so that a walk can recurse.
    private static let depthMax = 48
    private static let attributeNames: Set = [
        "href", "src", "alt", "title", "id", "name", "class", "style", "align", "start", "colspan",
        "rowspan", "data",
    ]
    private static let withoutContent: Set = [
        "", "br", "hr", "img", "col", "source", "track", "embed", "input", "meta", "link", "wbr",
        "param", "area", "base",
    ]
    /// A start tag ends an open element of the first names, but looks no further than the second.
    private static let implied: [String: (ends: Set<String>, within: Set<String>)] = [
        "li": (["li"], ["ul", "ol", "table"]), "tr": (["tr"], ["table"]),
        "td": (["td", "th"], ["table"]), "th": (["td", "th"], ["table"]),
        "a": (["a"], ["table"]), "p": (["p"], ["table", "li", "blockquote", "div"]),
    ]

    /// Empty for text.
    let name: String
    let attributes: [String: String]
    private(set) var children: [HTMLNode] = []
    private var bytes: [UInt8] = []

    private init(_ name: String, _ attributes: [String: String] = [:]) {
        (self.name, self.attributes) = (name, attributes)
    }

    static func document(_ html: String) -> HTMLNode {
        var reader = HTMLReader(html)
        var open = [HTMLNode("body")]
        func end(_ names: Set<String>, within limits: Set<String>) {
            let nearest = open.lastIndex { names.contains($0.name) || limits.contains($0.name) }
            guard let nearest, nearest > 0, names.contains(open[nearest].name) else { return }
            open.removeSubrange(nearest...)
        }
        while let token = reader.next() {
            switch token {
            case .text(let bytes): open[open.count - 1].append(bytes)
            case .reference(let text): open[open.count - 1].append(text.utf8)
            case .styleSheet: break
            case .end(let name): end([name], within: ["table"])
            case .start(let name, let tag):
                if let rule = implied[name] { end(rule.ends, within: rule.within) }
                let attributes = reader.attributes(of: tag, named: attributeNames, bytesMax: .max)
                let node = HTMLNode(name, attributes)
                open[open.count - 1].children.append(node)
                // Authors also end a frame or a generator's own tag with `/>`.
                let isClosed = tag.last == UInt8(ascii: "/") && attributes["href"] == nil
                if !withoutContent.contains(name), !isClosed, open.count < depthMax {
                    open.append(node)
                }
            }
        }
        return open[0]
    }

    private func append(_ text: some Sequence<UInt8>) {
        if children.last?.name != "" { children.append(HTMLNode("")) }
        children[children.count - 1].bytes += text
    }

    /// All text within, with a line end for each `br`.
    var text: String {
        name == "br" ? "\n" : String(decoding: bytes, as: UTF8.self) + children.map(\.text).joined()
    }

    /// The elements within that have one of these names, without those within them.
    func elements(_ names: Set<String>) -> [HTMLNode] {
        children.flatMap { names.contains($0.name) ? [$0] : $0.elements(names) }
    }

    /// True if the attribute `style` has this declaration, which is lowercase and has no spaces.
    func hasStyle(_ declaration: String) -> Bool {
        guard let style = attributes["style"] else { return false }
        return style.utf8.filter { $0 > 32 }.split(separator: UInt8(ascii: ";"))
            .contains { $0.elementsEqual(declaration.utf8) }
    }
}
