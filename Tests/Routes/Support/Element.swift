import CXML2

/// An element of a page that libxml2 has parsed, or the whole page.
final class Element {
    /// The parsed page, which lives as long as any of its elements.
    private final class Document {
        let pointer: htmlDocPtr?
        init(_ pointer: htmlDocPtr?) { self.pointer = pointer }
        deinit { xmlFreeDoc(pointer) }
    }

    private let document: Document
    private let node: xmlNodePtr?

    /// libxml2 must be set up once before several threads use it.
    private static let setUp: Void = xmlInitParser()

    convenience init(html: String) {
        Self.setUp
        // The parser knows HTML 4, and would complain about every newer tag.
        let quiet = Int32(HTML_PARSE_NOERROR.rawValue | HTML_PARSE_NOWARNING.rawValue)
        let parsed = htmlReadMemory(html, Int32(html.utf8.count), nil, "utf-8", quiet)
        self.init(Document(parsed), xmlDocGetRootElement(parsed))
    }

    private init(_ document: Document, _ node: xmlNodePtr?) {
        (self.document, self.node) = (document, node)
    }

    var tag: String { node.map { String(cString: $0.pointee.name) } ?? "" }

    /// An attribute's value.
    subscript(name: String) -> String? {
        get { Self.take(xmlGetProp(node, name)) }
        set {
            if let newValue { xmlSetProp(node, name, newValue) } else { xmlUnsetProp(node, name) }
        }
    }

    /// The text with every run of white space as one space. Hidden elements count too.
    var text: String { rawText.split(whereSeparator: \.isWhitespace).joined(separator: " ") }

    var rawText: String { Self.take(xmlNodeGetContent(node)) ?? "" }

    /// The text directly in this element, such as a label's words without its select's options.
    var ownText: String {
        guard let first = node?.pointee.children else { return "" }
        return sequence(first: first) { $0.pointee.next }.filter {
            $0.pointee.type == XML_TEXT_NODE
        }
        .flatMap { (Self.take(xmlNodeGetContent($0)) ?? "").split { $0.isWhitespace } }
        .joined(separator: " ")
    }

    var parent: Element? {
        guard let above = node?.pointee.parent, above.pointee.type == XML_ELEMENT_NODE else {
            return nil
        }
        return Element(document, above)
    }

    var previous: Element? { xmlPreviousElementSibling(node).map { Element(document, $0) } }
    var root: Element { parent?.root ?? self }

    /// The elements inside this one that match a CSS selector, in the page's order. As in a
    /// browser, the content of a template is found only from the template itself.
    func all(_ selector: String) -> [Element] {
        let selector = Selector(selector)
        var found = node != nil && parent == nil && selector.matches(self) ? [self] : []
        func search(_ node: xmlNodePtr?) {
            var next = xmlFirstElementChild(node)
            while let child = next {
                let element = Element(document, child)
                if selector.matches(element) { found.append(element) }
                if element.tag != "template" { search(child) }
                next = xmlNextElementSibling(child)
            }
        }
        search(node)
        return found
    }

    func closest(_ selector: String) -> Element? {
        sequence(first: self, next: \.parent).first(where: Selector(selector).matches)
    }

    private static func take(_ text: UnsafeMutablePointer<xmlChar>?) -> String? {
        defer { release_xml_text(text) }
        return text.map { String(cString: $0) }
    }
}

extension Element: Equatable {
    static func == (left: Element, right: Element) -> Bool { left.node == right.node }
}

// MARK: - Form controls

extension Element {
    var isBox: Bool { self["type"] == "checkbox" || self["type"] == "radio" }
    var isDisabled: Bool { closest("[disabled]") != nil }

    /// The form that a control belongs to.
    var form: Element? {
        self["form"].map { root.all("form[id='\($0)']").first } ?? closest("form")
    }

    /// The value that a control would send.
    var value: String {
        switch tag {
        // Browsers drop the first line break of a textarea.
        case "textarea": self["value"] ?? String(rawText.trimmingPrefix("\n"))
        case "select": (all("option[selected]").last ?? all("option").first)?.value ?? ""
        case "option": self["value"] ?? text
        default: self["value"] ?? (isBox ? "on" : "")
        }
    }

    /// The words by which a person knows a link, a button or a field.
    var labels: [String] {
        if let label = self["aria-label"] { return [label] }
        if tag == "a" || tag == "button" {
            return text.isEmpty ? [self["title"] ?? ""] : [text, ownText]
        }
        let label =
            closest("label")
            ?? self["id"].flatMap { (form ?? root).all("label[for='\($0)']").first }
        return label.map { [$0.text, $0.ownText] } ?? []
    }

    /// The error and the hint that a screen reader says with a field.
    var accessibleDescription: String {
        (self["aria-describedby"] ?? "").split(separator: " ")
            .flatMap { root.all("[id='\($0)']") }.map(\.text).joined(separator: " ")
    }
}
