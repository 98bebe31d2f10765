import CommonMark

/// Turns a page of a static site into Markdown without its generator's marks and without HTML.
/// Code, addresses and all other Markdown stay as they are.
///
/// It reads the page once. Each open element has a frame that collects its content without the
/// indentation, and hands it to the frame below when it closes.
struct SiteText {
    struct Context {
        /// The values of `{{ site.email }}` and the like.
        var variables: [String: String] = [:]
        var generator: SiteFolder.Generator?
        /// True if indentation makes no code.
        var isMDX = false
        /// Returns the text of a Markdown or HTML file that the page includes.
        var include: (String) -> String? = { _ in nil }
    }

    struct Frame {
        var mark = SiteMark(name: "")
        var role: SiteMark.Role?
        var output: [UInt8] = []
        /// The indentation of a `!!! note`, which the next line without a deeper one ends.
        var opener: Int?
        /// The `>` and the spaces before each line that belong to the frames below.
        var quotes = 0
        var margin: Int?
        /// The column in which the text of the current list item begins.
        var listIndent = 0
    }

    /// Elements that are nested deeper lose their marks, because each level copies the content.
    static let depthMax = 32
    /// An included file may include others, and itself.
    static let includesMax = 32

    var scanner: SiteScanner
    var context: Context
    var frames = [Frame(margin: 0)]
    /// The number of closing marks further on, by name. A tag that has none has no content.
    var closings: [String: Int] = [:]
    /// The files that MDX imports, by the names that it gives them.
    var imports: [String: String] = [:]
    var includes = 0
    /// True once the page has turned out to be a template, in which `{{ … }}` is no text.
    var hasLogic = false
    /// True within a `{% raw %}` that began in code.
    private var isRaw = false
    var losses: [String] = []
    /// For each id in the page, the anchor of the nearest heading. Empty for the top.
    var anchors: [String: String] = [:]
    private var openIDs: [String] = []
    private var lastHeading = ""
    private var followsBlank = true
    private(set) var text = ""

    /// - Throws: if the page would take too long to read.
    init(_ page: String, context: Context = Context()) throws(Failure) {
        (scanner, self.context) = (SiteScanner(page), context)
        read()
        guard scanner.stepsLeft >= 0 else {
            throw Failure(.badInput, "has too many marks that are not closed")
        }
        for id in openIDs { anchors[id] = lastHeading }
        text = Markdown.unwrapped(String(decoding: output, as: UTF8.self))
    }

    var top: Frame {
        get { frames[frames.count - 1] }
        _modify { yield &frames[frames.count - 1] }
    }

    var output: [UInt8] {
        get { frames[frames.count - 1].output }
        _modify { yield &frames[frames.count - 1].output }
    }

    /// Reads all that the scanner has, and closes the frames that this opens.
    mutating func read() {
        let depth = frames.count
        countClosings()
        var beginsLine = true
        while !scanner.isAtEnd {
            if beginsLine, readLineStart() { continue }
            beginsLine = scanner[0] == 10
            if beginsLine {
                scanner.index += 1
                endLine()
            } else if !readInline() {
                let start = scanner.index
                repeat { scanner.index += 1 } while Self.isPlain(scanner[0])
                output += scanner.bytes[start..<scanner.index]
            }
        }
        while frames.count > depth { close() }
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        byte != 10 && byte != 58 && byte != 60 && byte != 123 && (byte < 91 || byte > 96)
    }

    private mutating func countClosings() {
        for index in scanner.bytes.indices {
            guard scanner.bytes[index] == 60 || scanner.bytes[index] == 37 else { continue }
            scanner.index = index + 1
            _ = scanner.take { $0 == 32 || $0 == 45 }
            guard scanner.take("/") || scanner.take("end") else { continue }
            _ = scanner.take { $0 == 32 }
            let name = scanner.take { $0.isAlphanumeric || "-_./".utf8.contains($0) }
            closings[name.lowercased(), default: 0] += 1
        }
        scanner.index = 0
    }

    // MARK: Lines

    /// Writes the line's indentation and the marks of its lists and quotations. Returns true if it
    /// has read whole lines instead.
    private mutating func readLineStart() -> Bool {
        let start = scanner.index
        var indent = takeIndent()
        guard scanner[0] != 10 else {
            (scanner.index, followsBlank) = (scanner.index + 1, true)
            endLine()
            return true
        }
        if let opener = top.opener, indent <= opener {
            close()
            endLine()
            scanner.index = start
            return true
        }
        let (column, margin) = (indent, min(top.margin ?? indent, indent))
        top.margin = margin
        indent -= margin
        if followsBlank, indent >= top.listIndent + 4 {
            guard context.isMDX || frames.count > 1 && scanner[0] == 60 else {
                write(String(repeating: " ", count: indent) + inCode(scanner.take { $0 != 10 }))
                return false
            }
            top.margin = column - top.listIndent
            indent = top.listIndent
        }
        let marks = Self.prefix(of: scanner.bytes[scanner.index...])
        scanner.index += marks.count
        if followsBlank { top.listIndent = min(top.listIndent, indent) }
        if marks.contains(where: { $0 != 32 && $0 != 62 }) { top.listIndent = indent + marks.count }
        output += [UInt8](repeating: 32, count: indent) + marks
        let beginsBlock = followsBlank
        followsBlank = false
        if readFence(column: column + marks.count, isQuoted: marks.contains(62)) { return false }
        readLineMark(column: column, beginsBlock: beginsBlock && indent + marks.count == 0)
        return false
    }

    private mutating func takeIndent() -> Int {
        for _ in 0..<top.quotes {
            let start = scanner.index
            _ = scanner.take { $0 == 32 }
            if !scanner.take(">") { scanner.index = start }
        }
        let blanks = scanner.take { $0 == 32 || $0 == 9 }
        return blanks.utf8.reduce(0) { $1 == 9 ? $0 + 4 - $0 % 4 : $0 + 1 }
    }

    /// The spaces, and the marks of quotations and list items, that begin a line.
    static func prefix(of line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var rest = line.prefix(128)
        while let first = rest.first {
            let digits = rest.prefix { $0 &- 48 < 10 }.count
            let sign = rest.dropFirst(digits).prefix(2)
            let signs = digits > 0 ? ".)" : "-*+"
            let isItem = sign.last == 32 && signs.utf8.contains(sign.first ?? 0)
            guard isItem || first == 32 || first == 62 else { break }
            rest = rest.dropFirst(isItem ? digits + 2 : 1)
        }
        return line[..<rest.startIndex]
    }

    /// Copies a fenced block of code, up to the end of its last line.
    private mutating func readFence(column: Int, isQuoted: Bool) -> Bool {
        guard scanner.has("```") || scanner.has("~~~") else { return false }
        let (start, sign) = (scanner.index, scanner[0])
        let fence = scanner.take { $0 == sign }
        let info = scanner.take { $0 != 10 }
        guard sign != 96 || !info.contains("`") else {
            scanner.index = start
            return false
        }
        write(fence + info)
        while !scanner.isAtEnd {
            let end = scanner.index
            scanner.index += 1
            let blanks = scanner.bytes[scanner.index...].prefix { $0 == 32 || $0 == 9 }
            var indent = 0
            if top.margin == 0, top.quotes == 0 {
                // The tabs of a Makefile must stay tabs.
                indent = blanks.count
            } else if top.quotes == 0, !blanks.prefix(top.margin ?? 0).contains(9) {
                scanner.index += min(blanks.count, top.margin ?? 0)
                indent = blanks.count
            } else {
                indent = takeIndent()
            }
            let kept = blanks.endIndex > scanner.index ? 0 : max(0, indent - (top.margin ?? 0))
            let line = String(repeating: " ", count: kept) + scanner.take { $0 != 10 }
            let words = line.drop { $0 == " " || $0 == "\t" || isQuoted && $0 == ">" }
            if isQuoted, !line.contains(">") {
                scanner.index = end
                break
            }
            let code = inCode(line)
            if !code.isEmpty || line.isEmpty { write("\n" + code) }
            if words.hasPrefix(fence), indent < column + 4,
                words.utf8.allSatisfy({ $0 == sign || $0 == 32 })
            {
                break
            }
        }
        return true
    }

    /// Liquid replaces variables in code too, unless `{% raw %}` forbids it.
    mutating func inCode(_ code: String) -> String {
        guard context.generator == .jekyll, code.utf8.contains(123) else { return code }
        var (scanner, result) = (SiteScanner(code), "")
        while !scanner.isAtEnd {
            result += scanner.take { $0 != 123 }
            let start = scanner.index
            if !isRaw, scanner.take("{{"), let name = scanner.take(through: "}}"),
                let value = context.variables[name.trimmed.lowercased()]
            {
                result += value
                continue
            }
            scanner.index = start
            if let mark = scanner.takeMark(), mark.role == .verbatim {
                isRaw = !mark.closes
                continue
            }
            scanner.index = start
            if !isRaw, scanner.has("{{") || scanner.has("{%") {
                losses.append("Liquid in code is not run, and is shown as written")
            }
            if scanner.take("{") { result += "{" }
        }
        return scanner.stepsLeft < 0 ? code : result
    }

    /// Reads a mark that takes the rest of its line, if one begins here.
    private mutating func readLineMark(column: Int, beginsBlock: Bool) {
        // GitBook's editor leaves empty bold text after a line break.
        if context.generator == .gitBook, scanner[4] > 42 { _ = scanner.take("****") }
        guard ":!?=[{-ie".utf8.contains(scanner[0]) else { return }
        let start = scanner.index
        let line = scanner.take { $0 != 10 }.trimmed
        let lower = line.lowercased()
        if line.hasPrefix(":::") {
            let rest = line.drop { $0 == ":" || $0 == " " }
            if !rest.isEmpty { return openCallOut(rest, opener: nil) }
            if frames.contains(where: { $0.mark.name == ":::" }) { close(through: ":::") }
        } else if ["!!! ", "??? ", "???+ ", "=== \"", "===+ \""].contains(where: line.hasPrefix) {
            let rest = line.drop { $0 != " " }.dropFirst()
            openCallOut(line.first == "=" ? "tab " + rest : rest, opener: column)
        } else if line.hasPrefix("[!"), currentLine.contains(62), line.contains("]") {
            let kind = lower.dropFirst(2).prefix { $0 != "]" }
            guard kind.allSatisfy(\.isLetter) else { return scanner.index = start }
            let title = line.dropFirst(kind.count + 3).drop { "+- ".contains($0) }
            scanner.index -= title.utf8.count
            let padding = self.padding
            write(
                "**\(Self.capitalized(kind))**\n" + padding + (title.isEmpty ? "" : "\n" + padding)
            )
        } else if ["{:toc}", "[toc]", "[[toc]]", "[[_toc_]]"].contains(
            lower.replacing(" ", with: "")
        ) {
            dropContents(hasList: line.first == "{")
        } else if line.hasPrefix("--8<--") {
            include(line.quotedPart ?? line)
        } else if beginsBlock, frames.count == 1, isScript(line) {
            scanner.index = start
            let script = scanner.take(through: "\n\n") ?? scanner.take { _ in true }
            for words in script.split(separator: "\n").map({ $0.split(separator: " ") })
            where words.count == 4 && words[0] == "import" {
                imports[String(words[1])] = words[3].quotedPart
            }
            if scanner[-1] == 10 { scanner.index -= 2 }
            context.isMDX = true
        } else if !["[//]: #", "[//]: <>", "[comment]: "].contains(where: line.hasPrefix) {
            scanner.index = start
            // Other parsers let the definition of a reference follow a paragraph directly.
            let isDefinition = line.first == "[" && line.drop { $0 != "]" }.hasPrefix("]: ")
            if isDefinition, column == 0, currentLine.isEmpty, line.count(where: \.isWhitespace) < 3
            {
                endLine()
            }
        }
    }

    private func isScript(_ line: String) -> Bool {
        let imports = [" from '", " from \"", "import '", "import \""].contains {
            line.contains($0)
        }
        return line.hasPrefix("import ") && (imports || line.hasSuffix("{"))
            || context.isMDX
                && ["const", "function", "default"].contains { line.hasPrefix("export \($0) ") }
    }

    /// Opens `tip Its title`, `note[Its title]` or `warning inline "Its title"`.
    private mutating func openCallOut(_ line: Substring, opener: Int?) {
        let kind = line.drop { $0 == "{" }.prefix { $0.isLetter || $0 == "-" }
        var title = line[kind.endIndex...].trimmed
        if opener != nil || title.first == "{" { title = title.quotedPart ?? "" }
        if title.first == "[" { title = String(title.dropFirst().prefix { $0 != "]" }) }
        let isBlock = ["tab", "tabs", "details", "code-group", "raw", "v-pre"].contains(kind)
        var mark = SiteMark(name: opener == nil ? ":::" : "!!!")
        mark.attributes = ["title": title, "type": isBlock ? "" : String(kind)]
        open(mark, as: isBlock ? .block : .quote)
        if top.mark.name == mark.name { top.opener = opener ?? top.opener }
    }

    /// Drops a generated table of contents with its heading, kramdown's list, and a rule below it.
    private mutating func dropContents(hasList: Bool) {
        func dropLine(if matches: (String) -> Bool) {
            let end = output.lastIndex { $0 > 32 }.map { $0 + 1 } ?? 0
            let start = output[..<end].lastIndex(of: 10).map { $0 + 1 } ?? 0
            scanner.charge(output.count - start)
            if matches(String(decoding: output[start..<end], as: UTF8.self)) {
                output.removeSubrange(start...)
            }
        }
        dropLine { hasList && !Self.prefix(of: Array($0.utf8)[...]).isEmpty }
        dropLine { $0.first == "#" && $0.lowercased().contains("contents") }
        _ = scanner.take("\n\n---\n")
        if scanner[-1] == 10 { scanner.index -= 1 }
    }

    // MARK: Output

    mutating func write(_ text: String) { output += text.utf8 }

    var currentLine: ArraySlice<UInt8> {
        mutating get {
            let line = output[(output.lastIndex(of: 10).map { $0 + 1 } ?? 0)...]
            scanner.charge(line.count)
            return line
        }
    }

    /// The start of a line that continues the lists and quotations of the current one.
    var padding: String {
        mutating get {
            String(decoding: Self.prefix(of: currentLine).map { $0 == 62 ? 62 : 32 }, as: UTF8.self)
        }
    }

    var isInTableRow: Bool {
        mutating get { currentLine.first { $0 != 32 && $0 != 62 } == 124 }
    }

    /// Ends the line, and keeps at most one blank line in a row.
    mutating func endLine() {
        let line = Array(currentLine)
        let words = line.dropFirst(Self.prefix(of: line[...]).count)
        guard line.contains(where: { $0 != 32 && $0 != 62 }) else {
            let blank = line.prefix(line.lastIndex(of: 62).map { $0 + 1 } ?? 0) + [10]
            output.removeLast(line.count)
            let isSecond = output.reversed().starts(with: blank.reversed() + [10])
            if !output.isEmpty, !isSecond { output += blank }
            return
        }
        if words.first == 35 { note(heading: String(decoding: words, as: UTF8.self)) }
        for id in openIDs { anchors[id] = lastHeading }
        openIDs = []
        output.append(10)
    }

    mutating func note(heading line: String) {
        lastHeading = Markdown(line).headings.first?.anchor ?? lastHeading
    }

    /// Lets links to `id` lead to the heading on this line or the next, or else to the last one.
    mutating func note(id: String?) { if let id { openIDs.append(id) } }

    /// Writes whole blocks inside the lists and quotations of the current line.
    mutating func write(block: String) {
        guard !block.isEmpty else { return }
        let lines = block.utf8.split(separator: 10, omittingEmptySubsequences: false)
        if isInTableRow {
            let parts = lines.map { String(decoding: $0, as: UTF8.self) }.filter { !$0.isEmpty }
            return write(parts.joined(separator: "<br>"))
        }
        let (padding, line) = (self.padding, Array(currentLine))
        let hasWords = line.count > padding.utf8.count
        if hasWords { write("\n" + padding) }
        if hasWords || line.elementsEqual(padding.utf8) {
            endLine()
            write(padding)
        }
        for line in lines {
            output += line
            if line.isEmpty { while output.last == 32 { output.removeLast() } }
            write("\n" + padding)
        }
        endLine()
        write(padding)
        _ = scanner.take { $0 == 32 }
    }

    static func capitalized(_ word: some StringProtocol) -> String {
        let isAcronym = ["api", "faq", "cli", "sdk", "dns", "sso"].contains(String(word))
        return isAcronym
            ? word.uppercased() : word.prefix(1).uppercased() + String(word.dropFirst())
    }
}
