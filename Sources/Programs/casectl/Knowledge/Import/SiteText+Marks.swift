import CommonMark

extension SiteText {
    private static let icons = [
        ":material-", ":fontawesome-", ":octicons-", ":simple-", ":lucide-",
    ]
    private static let players = [
        "youtube": "https://www.youtube.com/watch?v=", "vimeo": "https://vimeo.com/",
        "loom": "https://www.loom.com/share/",
    ]

    /// Reads the mark or the code that begins here. Returns false, and stays, if none does.
    mutating func readInline() -> Bool {
        let start = scanner.index
        switch Unicode.Scalar(scanner[0]) {
        case "\\" where context.generator == .gitBook && scanner[1] == 10 && scanner[2] == 10:
            // GitBook's editor leaves a line break at the end of a paragraph.
            scanner.index += 1
            return true
        case "\\" where scanner[1] > 32 && scanner[1] < 127:
            scanner.index += 2
            write(scanner.text(start..<scanner.index))
            return true
        case "`":
            let ticks = scanner.take { $0 == 96 }
            let code = scanner.take(through: ticks, inParagraph: true)
            write(ticks + (code.map { inCode($0) + ticks } ?? ""))
            return true
        case "]" where scanner.take("]("):
            // Most generators allow spaces in an address, and CommonMark does not.
            let end = scanner.take("<") ? ">" : ")"
            if let address = scanner.take(through: end, inParagraph: true),
                end == ">" || !address.contains(where: { "\"'({\n".contains($0) })
            {
                write("](" + address.trimmed.replacing(" ", with: "%20") + (end == ")" ? end : ""))
                return true
            }
        case "[" where scanner.take("[^"):
            let note = scanner.take(while: \.isAlphanumeric)
            guard !note.isEmpty, scanner.take("]") else { break }
            if scanner[0] == 58 { endLine() }
            write("\\[\(note)\\]")
            return true
        case ":" where Self.icons.contains(where: scanner.has):
            scanner.index += 1
            let name = scanner.take { $0.isAlphanumeric || $0 == 45 }
            guard scanner.take(":") else { break }
            losses.append("the icon \(name) is left out")
            return true
        case "<", "{":
            if readComment() { return true }
            scanner.index = start
            if let mark = scanner.takeMark(), read(mark, from: start) { return true }
            scanner.index = start
            if readBraces() { return true }
        default: break
        }
        scanner.index = start
        return false
    }

    private mutating func readComment() -> Bool {
        let pairs = [("<!--", "-->"), ("{/*", "*/}"), ("{::comment}", "{:/"), ("<%", "%>")]
        guard let (opening, end) = pairs.first(where: { scanner.take($0.0) }) else { return false }
        guard let words = scanner.take(through: end) else {
            guard opening == "<!--" else { return false }
            losses.append("a comment is not closed, and hides the rest of the file")
            scanner.index = scanner.bytes.count
            return true
        }
        if end == "{:/" { _ = scanner.take(through: "}") }
        if end == "%>" { losses.append("the template's code <%\(words.prefix(60))%> is left out") }
        dropEmptyLine()
        return true
    }

    /// Takes back a line that had only a mark, which must not split a table or a paragraph.
    private mutating func dropEmptyLine() {
        guard scanner[0] == 10, scanner[1] != 10, output.count > 1 else { return }
        let blanks = currentLine.count
        if currentLine.allSatisfy({ $0 == 32 }), output.count > blanks {
            output.removeLast(blanks + 1)
        }
    }

    /// Reads a variable, a list of attributes such as `{: .note #id}`, or JSX's `{" "}`.
    private mutating func readBraces() -> Bool {
        if scanner.take("{{") {
            guard let words = scanner.take(through: "}}", inParagraph: true) else { return false }
            let name = words.prefix { $0 != "|" }.drop { $0 == "-" }.trimmed
            let isLiteral = "\"'".contains(name.first ?? " ") && !words.contains("date:")
            let literal = isLiteral ? name.quotedPart : nil
            let isSites =
                hasLogic || context.generator == .jekyll || name.hasPrefix("site.")
                || name.hasPrefix("page.")
            if let value = context.variables[name.lowercased()] ?? literal {
                write(value)
            } else if !isSites {
                write("{{\(words)}}")
            } else if !["site.baseurl", "site.url"].contains(name) {
                losses.append("the variable {{ \(name) }} is left out")
            }
            return true
        }
        let follows = scanner[-1]
        guard scanner.take("{"), let list = scanner.take(through: "}", inParagraph: true)?.trimmed
        else { return false }
        if context.isMDX, let words = list.quotedPart, words.count == list.count - 2 {
            write(words)
            return true
        }
        let isHeading = currentLine.first { $0 != 32 && $0 != 62 } == 35
        let isKramdown = list.first == ":" && list.dropFirst().contains { ".#=:/".contains($0) }
        let hasSign = "#.".contains(list.first ?? " ") && !list.hasPrefix("..")
        let isAttached = ")]:".utf8.contains(follows)
        guard
            isKramdown || hasSign && scanner[0] <= 32
                || isAttached && (hasSign || list.contains("="))
        else { return false }
        let id = list.split { $0 == " " || $0 == ":" }.first { $0.first == "#" }
        if isHeading, let id {
            write((output.last == 32 ? "" : " ") + "{\(id)}")
        } else {
            note(id: id.map { String($0.dropFirst()) })
            dropEmptyLine()
        }
        return true
    }

    /// Returns false if the mark is only text, such as the placeholder `<domain>`.
    private mutating func read(_ written: SiteMark, from start: Int) -> Bool {
        var mark = written
        if mark.closes {
            closings[mark.key]? -= 1
            if frames.contains(where: { $0.mark.key == mark.key }) { close(through: mark.key) }
            return true
        }
        for (name, value) in mark.attributes where value.contains("{") {
            mark.attributes[name] = evaluated(value)
        }
        if mark.role == .include, let file = mark.arguments.first ?? mark.address {
            // Jekyll's `include note.html content="…"` is a component by another name.
            guard !file.hasSuffix(".md"), !mark.attributes.isEmpty, !mark.arguments.isEmpty else {
                include(file)
                return true
            }
            mark.name = String((file.split(separator: "/").last ?? "").prefix { $0 != "." })
            (mark.arguments, mark.closesItself) = ([], true)
            if mark.hasOtherAttributes { loseComponent(mark) }
        }
        if let file = imports[mark.name], file.hasSuffix(".md") || file.hasSuffix(".mdx") {
            include(file)
            return true
        }
        let hasContent = !mark.closesItself && closings[mark.key, default: 0] > 0
        let isPlaceholder = !hasContent && !mark.closesItself && mark.attributes.isEmpty
        if !mark.isTemplate, isPlaceholder {
            let bare = ["br", "hr", "wbr", "p", "li", "tr", "td", "th", "div"]
            guard bare.contains(mark.key) else { return false }
        }
        if !mark.isComponent {
            note(id: mark.value(of: mark.key == "a" ? ["id", "name"] : ["id"]))
        }
        switch mark.role {
        case .text("---"): write(block: "---")
        case .text("<br>"): writeLineBreak()
        case .text(let text): write(text)
        case .path: write((mark.arguments.first ?? "").replacing(" ", with: "%20"))
        case .logic:
            hasLogic = true
            losses.append("{% \(mark.name) %} is not run, and hides nothing")
        case .html where hasContent, .code where hasContent, .verbatim where hasContent,
            .hidden where hasContent:
            readWhole(mark, from: start)
        default:
            let endsItsLike = ["p", "li", "td", "th", "tr"].contains(mark.name)
            if endsItsLike, top.role == .cell, mark.role == .row { close() }
            if endsItsLike, top.mark.key == mark.key { close() }
            let depth = frames.count
            open(mark, as: mark.role)
            let isVoid = mark.key == "img" || !hasContent && !endsItsLike || mark.closesItself
            if isVoid, frames.count > depth { close() }
        }
        return true
    }

    /// The value of `{useBaseUrl("a.png")}`, `{picture}` or `{{ site.baseurl }}/a.png`.
    private mutating func evaluated(_ value: String) -> String {
        let isTemplate = value.contains("{%") || value.contains("{{") && !value.contains(": ")
        guard isTemplate else {
            guard value.first == "{" else { return value }
            let literal = value.quotedPart ?? imports[value.dropFirst().dropLast().trimmed] ?? ""
            return value.contains("useBaseUrl") && literal.first != "/" ? "/" + literal : literal
        }
        return nested(value, charging: value.utf8.count)
    }

    /// Converts another text, whose cost counts as this page's.
    private mutating func nested(_ text: String, charging steps: Int) -> String {
        guard frames.count < Self.depthMax else {
            losses.append("marks that are nested more than \(Self.depthMax) deep are lost")
            return ""
        }
        let (outer, outerClosings) = (scanner, closings)
        (scanner, closings) = (SiteScanner(text), [:])
        // No closing mark in the text can reach the frames of the page.
        let outerFrames = frames
        frames = frames.map { _ in Frame(margin: 0) } + [Frame(margin: 0)]
        read()
        let (result, isTooCostly) = (String(decoding: output, as: UTF8.self), scanner.stepsLeft < 0)
        (scanner, closings, frames) = (outer, outerClosings, outerFrames)
        scanner.charge(isTooCostly ? scanner.stepsLeft + 1 : steps)
        return result.trimmed
    }

    mutating func include(_ file: String) {
        includes += 1
        guard includes <= Self.includesMax, let text = context.include(file) else {
            return losses.append("the included file \(file) is left out")
        }
        let converted = nested(text, charging: text.utf8.count)
        if converted.contains("\n") { write(block: converted) } else { write(converted) }
    }

    private mutating func writeLineBreak() {
        if isInTableRow || top.role == .cell { return write("<br>") }
        let padding = self.padding
        guard currentLine.count > padding.utf8.count else { return }
        write(scanner[0] == 10 ? "  " : "  \n" + padding)
    }

    /// Reads an element in whose content no other mark counts.
    private mutating func readWhole(_ mark: SiteMark, from start: Int) {
        let contentStart = scanner.index
        var contentEnd = contentStart
        while !scanner.isAtEnd {
            _ = scanner.take { $0 != 60 && $0 != 123 }
            contentEnd = scanner.index
            if let end = scanner.takeMark(), end.closes, end.key == mark.key { break }
            scanner.index = min(contentEnd + 1, scanner.bytes.count)
            // The closing mark that was counted stood in code before this one.
            if scanner.isAtEnd {
                scanner.index = contentStart
                return write(scanner.text(start..<contentStart))
            }
        }
        closings[mark.key]? -= 1
        var content = scanner.text(contentStart..<contentEnd)
        switch mark.role {
        case .verbatim: write(content)
        case .html:
            let html = "<\(mark.key)>\(inCode(content))</\(mark.key)>"
            let code = Markdown.converting(html: html).text.trimmed
            if mark.key == "pre" { write(block: code) } else { write(code) }
        case .code:
            if content.trimmed.first == "{", !mark.isTemplate {
                guard content.contains("{`") else { return loseComponent(mark) }
                content = content.quotedPart ?? content
            }
            let language = mark.attributes["language"] ?? mark.arguments.first ?? ""
            let fence = content.contains("```") ? "~~~~" : "```"
            let lines = content.drop { $0 == "\n" }.reversed().drop(while: \.isWhitespace)
            write(block: "\(fence)\(language)\n\(inCode(String(lines.reversed())))\n\(fence)")
        default:
            let isData = mark.attributes["type"]?.contains("json") == true
            if ["svg", "template", "script"].contains(mark.key), !isData {
                losses.append("the element <\(mark.key)> is left out")
            }
            dropEmptyLine()
        }
    }

    private mutating func loseComponent(_ mark: SiteMark) {
        losses.append("the component \(mark.name) is left out, except for its words")
    }

    // MARK: Frames

    mutating func open(_ mark: SiteMark, as role: SiteMark.Role?) {
        guard frames.count < Self.depthMax else {
            return losses.append("marks that are nested more than \(Self.depthMax) deep are lost")
        }
        let quotes = top.quotes + padding.count { $0 == ">" }
        frames.append(Frame(mark: mark, role: role, quotes: quotes))
    }

    mutating func close(through key: String) {
        while top.mark.key != key { close() }
        close()
    }

    mutating func close() {
        let frame = frames.removeLast()
        let (mark, written) = (frame.mark, String(decoding: frame.output, as: UTF8.self))
        let content = written.trimmed
        let isOneParagraph = !content.contains("\n\n")
        var line: String { content.split(separator: "\n").map(\.trimmed).joined(separator: " ") }
        var (before, after) = (written.first == " " ? " " : "", written.last == " " ? " " : "")
        if output.last == 32 || output.last == 10 || output.isEmpty { before = "" }
        if scanner[0] <= 32 { after = "" }
        switch frame.role {
        case .inline(let sign) where isOneParagraph:
            if content.isEmpty, let icon = mark.value(of: ["class", "classname"]) {
                losses.append("the icon \(icon) is left out")
            }
            write(content.isEmpty ? written : before + sign + line + sign + after)
        case .link where isOneParagraph:
            let words = content.isEmpty && mark.isComponent ? mark.title ?? mark.words ?? "" : line
            if words.isEmpty, mark.address?.hasPrefix("#") == false { loseComponent(mark) }
            write(before + Self.link(words, to: words.isEmpty ? nil : mark.address) + after)
        case .image where mark.address != nil || mark.attributes["sources"] != nil:
            let words = Markdown.escaped(text: mark.value(of: ["alt", "title"]) ?? "")
            let image = "!" + Self.link(words, to: mark.address ?? mark.attributes["sources"])
            guard mark.isComponent else { return write(image) }
            write(block: Self.paragraphs([image, mark.words, content]))
        case .embed:
            let id = mark.value(of: ["id", "videoid"]) ?? mark.arguments.first
            let player = Self.players[mark.key].flatMap { site in id.map { site + $0 } }
            guard let address = mark.address ?? player ?? (mark.isTemplate ? id : nil) else {
                if content.isEmpty { loseComponent(mark) }
                return write(block: content)
            }
            let values = [address, mark.title ?? mark.words ?? ""].map {
                $0.replacing("\"", with: "&quot;")
            }
            let link = Markdown.converting(
                html: "<iframe src=\"\(values[0])\" title=\"\(values[1])\"></iframe>"
            )
            losses += link.omitted
            write(block: Self.paragraphs([link.text, content]))
        case .heading where top.role == .cell || isInTableRow: write(block: "**\(line)**")
        case .heading(let level):
            let id = mark.attributes["id"].map { " {#\($0)}" } ?? ""
            let heading = String(repeating: "#", count: level) + " " + line + id
            note(heading: heading)
            write(block: heading)
        case .caption where isOneParagraph && !content.contains("**") && content.first != "#":
            write(block: content.isEmpty ? "" : "**\(line)**")
        case .item:
            let sign = top.role == .list(isOrdered: true) ? "1. " : "- "
            let indent = String(repeating: " ", count: sign.count)
            while let last = output.last, last <= 32 { output.removeLast() }
            write("\n" + sign + content.replacing("\n", with: "\n" + indent) + "\n")
        case .quote:
            let kind = mark.value(of: ["type", "style"]) ?? mark.arguments.first ?? mark.key
            let isNamed = kind.allSatisfy(\.isLetter) && !["blockquote", "aside"].contains(kind)
            let title = mark.title ?? (isNamed ? Self.capitalized(kind) : nil)
            if content.isEmpty, mark.words == nil, mark.hasOtherAttributes { loseComponent(mark) }
            let text = Self.paragraphs([title.map { "**\($0)**" }, mark.words, content])
            write(block: "> " + text.replacing("\n", with: "\n> "))
        case .cell, .row:
            let spans = ["colspan", "rowspan", "align"].compactMap { name in
                mark.attributes[name].map { " \(name)=\"\($0.letters)\"" }
            }
            // A cell's content is Markdown by now, in whose code a tag must not count again.
            let signs = [
                ("&", "&amp;"), ("<", "&lt;"), ("&lt;br>", "<br>"), ("\n\n", "<br>"),
                ("\n- ", "<br>- "),
            ]
            let text =
                frame.role == .cell
                ? signs.reduce(content) { $0.replacing($1.0, with: $1.1) } : content
            write("<\(mark.key)\(spans.joined())>\(text)</\(mark.key)>\n")
        case .table:
            let table = Markdown.converting(html: "<table>\(content)</table>", isMarkdown: true)
            losses += table.omitted
            write(block: table.text.trimmed)
        default:
            closeOther(
                mark,
                content: content,
                isInline: frame.role == nil && !written.contains("\n")
            )
        }
    }

    /// Keeps the words of an element, with those in a component's attributes.
    private mutating func closeOther(_ mark: SiteMark, content: String, isInline: Bool) {
        var parts = [content]
        if mark.isComponent || mark.role == .link || mark.name.first?.isLetter == false {
            let isTab = mark.role == .block && !content.isEmpty
            let tab = isTab || mark.address != nil ? mark.value(of: ["name", "value"]) : nil
            let argument = isTab && mark.key != "capture" ? mark.arguments.first : nil
            let title = mark.title ?? tab ?? (mark.isTemplate ? argument : nil)
            let address = mark.role == .block ? nil : mark.address
            // The address goes to the shortest words that describe it.
            if let words = mark.words, mark.attributes["linktext"] != nil || title == nil {
                parts = [title.map { "**\($0)**" } ?? "", Self.link(words, to: address), content]
            } else if let title {
                parts = [Self.link("**\(title)**", to: address), mark.words ?? "", content]
            } else if let address, isInline, !content.isEmpty {
                parts = [Self.link(content, to: address)]
            } else if let address {
                parts.append(Self.link(Markdown.escaped(text: address), to: address))
            }
            parts += mark.otherLinks.map { Self.link($0.words, to: $0.address) }
        }
        let text = Self.paragraphs(parts)
        let isAlone = scanner[0] == 10 && currentLine.count == padding.utf8.count
        if mark.role == nil || mark.role == .image || mark.isComponent && mark.hasOtherAttributes,
            content.isEmpty
        {
            // A bare name within a line is a badge, such as `<Required />`.
            if !isAlone, mark.isComponent, mark.attributes.isEmpty, mark.arguments.isEmpty {
                return write("(\(mark.name))")
            }
            if text.isEmpty || mark.hasOtherAttributes { loseComponent(mark) }
        }
        if isInline, !isAlone {
            write(text.replacing("\n\n", with: " "))
        } else {
            write(block: text)
        }
    }

    private static func paragraphs(_ parts: [String?]) -> String {
        parts.compactMap { $0?.ifAny() }.joined(separator: "\n\n")
    }

    private static func link(_ words: String, to address: String?) -> String {
        guard var address = address?.trimmed else { return words }
        for (sign, code) in [(" ", "%20"), ("(", "%28"), (")", "%29")] {
            address.replace(sign, with: code)
        }
        return "[\(words)](\(address))"
    }
}
