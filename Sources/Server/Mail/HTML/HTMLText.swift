import Primitives

/// Converts HTML to readable text: paragraphs and lists become lines, quotes get `> `, and links
/// show their target. Runs in linear time on any input and stops at the text size limit.
///
/// A browser's parser is not used. Its repair of bad nesting is not needed for plain text, and it
/// would be a large attack surface for untrusted email.
struct HTMLText {
    /// Returns the text of `html`. Decrements `tagsLeft` for each tag and stops when it reaches
    /// zero.
    static func plain(_ html: String, tagsLeft: inout Int) -> String {
        var converter = HTMLText(Array(html.utf8), tagsLeft)
        converter.run()
        tagsLeft = converter.tagsLeft
        return GraphemeClusters.shortened(String(decoding: converter.output, as: UTF8.self))
    }

    /// Feeds a document to `cleaner`. `tagsLeft` is as for `plain`.
    static func feed(_ html: String, to cleaner: CleanHTML, tagsLeft: inout Int) {
        guard WorkBudget.pay(.scannedByte, times: html.utf8.count) else { return }
        var reader = HTMLText(Array(html.utf8), tagsLeft)
        reader.cleaner = cleaner
        reader.run()
        tagsLeft = reader.tagsLeft
    }

    /// The number of leading bytes of an HTML page or email body to search for a charset
    /// declaration.
    static let headBytesMax = 2_048

    /// Returns the charsets declared near the start of `bytes`, in an HTML head or in MIME part
    /// headers.
    static func declaredCharsets(in bytes: [UInt8]) -> [String] {
        let head = bytes.prefix(headBytesMax).map(ASCII.lowercased)
        return head.ranges(of: Array("charset=".utf8)).compactMap { range in
            let value = head[range.upperBound...]
                .drop { $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: "'") }
                .prefix { ASCII.isLetter($0) || ASCII.isDigit($0) || $0 == 45 || $0 == 95 }
            return value.isEmpty ? nil : String(decoding: value, as: UTF8.self)
        }
    }

    private let source: [UInt8]
    private var position = 0
    /// If set, the parser passes all text and tags to this sanitizer, and `output` stays empty.
    private var cleaner: CleanHTML?
    private var tagsLeft: Int
    private var output: [UInt8] = []
    private var pendingLines = 0
    private var wantsSpace = false
    private var quoteDepth = 0
    private var preformattedDepth = 0
    private var link: (target: String, start: Int)?
    /// End markers that a search has failed to find. Later searches for them would fail too, so
    /// they are skipped.
    private var hopeless: Set<String> = []
    /// The index up to which a search for a tag's end has failed. See `endOfTag`.
    private var endOfBrokenTag = 0

    /// The attributes that are read. Any other is skipped without being copied.
    private static let attributeNames: Set = [
        "href", "src", "alt", "style", "class", "color", "bgcolor", "dir", "width", "height",
        "colspan", "rowspan", "start",
    ]

    private init(_ source: [UInt8], _ tagsLeft: Int) {
        self.source = source
        self.tagsLeft = tagsLeft
        output.reserveCapacity(min(source.count, IntakeLimits.textBytesMax))
    }

    private mutating func run() {
        while position < source.count, tagsLeft > 0, output.count <= IntakeLimits.textBytesMax {
            switch source[position] {
            case UInt8(ascii: "<"):
                markup()
            case UInt8(ascii: "&"):
                guard WorkBudget.pay(.splitByte, times: 2) else { return }
                if let (text, end) = HTMLEntities.reference(in: source, at: position) {
                    for scalar in text.unicodeScalars { emit(scalar) }
                    position = end
                } else {
                    emit(source[position])
                    position += 1
                }
            case 0xC2 where cleaner != nil && source[position...].starts(with: [0xC2, 0xA0]):
                emit(UInt8(ascii: " "))
                position += 2
            default:
                emit(source[position])
                position += 1
            }
        }
        closeLink()
    }

    // MARK: Markup

    private mutating func markup() {
        let rest = source[position...]
        if rest.starts(with: "<!--".utf8) {
            if skip(past: "-->", from: position + 4) { return }
            // The comment is never closed. Drop only `<!--` and show the text after it.
            position += 4
            return
        }
        guard let next = rest.dropFirst().first,
            ASCII.isLetter(next) || "/!?".utf8.contains(next)
        else {
            emit(source[position])
            position += 1
            return
        }
        guard let end = endOfTag() else {
            emit(source[position])
            position += 1
            return
        }
        let tag = source[(position + 1)..<end]
        position = end + 1
        tagsLeft = WorkBudget.pay(.tag, times: cleaner == nil ? 1 : 3) ? tagsLeft - 1 : 0
        let isClosing = tag.first == UInt8(ascii: "/")
        let name = tag.dropFirst(isClosing ? 1 : 0).prefix {
            ASCII.isLetter($0) || ASCII.isDigit($0)
        }
        element(ASCII.lowercased(String(decoding: name, as: UTF8.self)), tag, isClosing: isClosing)
    }

    /// Returns the index of the `>` that closes the tag at `position`. A `>` inside properly closed
    /// quotes is ignored.
    ///
    /// A search that fails may have passed many `<` inside quotes. A search from one of those
    /// ignores quotes and stops at the next `<`, so no byte is scanned more than three times.
    private mutating func endOfTag() -> Int? {
        let readsQuotes = position >= endOfBrokenTag
        var quote: UInt8?
        var firstBracket: Int?
        var index = position + 1
        while index < source.count {
            let byte = source[index]
            if let open = quote {
                if byte == open { quote = nil }
                if byte == UInt8(ascii: ">"), firstBracket == nil { firstBracket = index }
                // If a quoted attribute value runs into the next tag, assume that its closing quote
                // is missing.
                if byte == UInt8(ascii: "<"), firstBracket != nil { return firstBracket }
            } else if byte == UInt8(ascii: ">") {
                return index
            } else if byte == UInt8(ascii: "<") {
                endOfBrokenTag = max(endOfBrokenTag, index)
                return nil
            } else if readsQuotes, byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
                if source[index - 1] == UInt8(ascii: "=") || ASCII.isBlank(source[index - 1]) {
                    quote = byte
                }
            }
            index += 1
        }
        if firstBracket == nil { endOfBrokenTag = index }
        return firstBracket
    }

    private mutating func element(_ name: String, _ tag: ArraySlice<UInt8>, isClosing: Bool) {
        switch name {
        case "script", "style", "title", "template":
            if !isClosing { skipElement(name) }
        case _ where cleaner != nil:
            if isClosing {
                cleaner?.end(name)
            } else {
                cleaner?.start(name, attributes(of: tag))
            }
        case "br":
            breakLine()
        case "p", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "table", "dl":
            endBlock(lines: 2)
        case "div", "tr", "section", "article", "header", "footer", "center", "form", "dt", "dd",
            "address", "body", "thead", "tbody":
            endBlock(lines: 1)
        case "li":
            endBlock(lines: 1)
            if !isClosing { emitRaw("- ") }
        case "hr":
            endBlock(lines: 1)
            emitRaw("---")
            endBlock(lines: 1)
        case "td", "th":
            wantsSpace = true
        case "blockquote":
            endBlock(lines: 1)
            quoteDepth = max(0, quoteDepth + (isClosing ? -1 : 1))
        case "pre", "textarea":
            endBlock(lines: 1)
            preformattedDepth = max(0, preformattedDepth + (isClosing ? -1 : 1))
        case "a":
            closeLink()
            if !isClosing, let target = attributes(of: tag)["href"] { openLink(target) }
        case "img":
            if let alternative = attributes(of: tag)["alt"], !TextHygiene.isBlank(alternative) {
                for scalar in "[\(alternative)]".unicodeScalars { emit(scalar) }
            }
        default:
            break
        }
    }

    private mutating func skipElement(_ name: String) {
        let start = position
        if skip(past: "</\(name)", from: position) {
            if name == "style" { cleaner?.styleSheet(source[start..<position]) }
            _ = skip(past: ">", from: position)
        }
    }

    /// Advances past the next `mark`, which must be lowercase. Returns false without advancing if
    /// there is none.
    private mutating func skip(past mark: String, from start: Int) -> Bool {
        guard !hopeless.contains(mark) else { return false }
        let pattern = Array(mark.utf8)
        var index = start
        while index + pattern.count <= source.count {
            if source[index] == pattern[0],
                pattern.indices.allSatisfy({ ASCII.lowercased(source[index + $0]) == pattern[$0] })
            {
                position = index + pattern.count
                return true
            }
            index += 1
        }
        hopeless.insert(mark)
        return false
    }

    /// Reads a tag's attributes in one pass. As in browsers, the first of a name counts.
    private func attributes(of tag: ArraySlice<UInt8>) -> [String: String] {
        var found: [String: String] = [:]
        var rest = tag.drop { !ASCII.isBlank($0) }.drop(while: ASCII.isBlank)
        while !rest.isEmpty, WorkBudget.pay(.splitByte) {
            let name = rest.prefix { !ASCII.isBlank($0) && $0 != UInt8(ascii: "=") }
            rest = rest[name.endIndex...].drop(while: ASCII.isBlank)
            guard rest.first == UInt8(ascii: "=") else { continue }
            var value = rest.dropFirst().drop(while: ASCII.isBlank)
            if let quote = value.first, quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'") {
                value = value.dropFirst().prefix { $0 != quote }
            } else {
                value = value.prefix { !ASCII.isBlank($0) }
            }
            rest = rest[value.endIndex...].dropFirst().drop(while: ASCII.isBlank)
            let key = String(decoding: name.prefix(8).map(ASCII.lowercased), as: UTF8.self)
            guard Self.attributeNames.contains(key), found[key] == nil else { continue }
            // The longest URL may be written with character references.
            found[key] = unescaped(Array(value.prefix(4 * IntakeLimits.urlBytesMax)))
        }
        return found
    }

    private func unescaped(_ bytes: [UInt8]) -> String {
        guard bytes.contains(UInt8(ascii: "&")) else {
            return GraphemeClusters.shortened(String(decoding: bytes, as: UTF8.self))
        }
        var text = String.UnicodeScalarView()
        var run: [UInt8] = []
        var index = 0
        while index < bytes.count {
            if bytes[index] == UInt8(ascii: "&"), WorkBudget.pay(.splitByte, times: 2),
                let (piece, end) = HTMLEntities.reference(in: bytes, at: index, isAttribute: true)
            {
                text.append(contentsOf: String(decoding: run, as: UTF8.self).unicodeScalars)
                run = []
                text.append(contentsOf: piece.unicodeScalars)
                index = end
            } else {
                run.append(bytes[index])
                index += 1
            }
        }
        text.append(contentsOf: String(decoding: run, as: UTF8.self).unicodeScalars)
        return GraphemeClusters.shortened(String(text))
    }

    // MARK: Links

    private mutating func openLink(_ target: String) {
        let isWorthShowing =
            target.hasPrefix("http://") || target.hasPrefix("https://")
            || target.hasPrefix("mailto:")
        guard isWorthShowing, target.utf8.count <= IntakeLimits.urlBytesMax else { return }
        link = (target, output.count)
    }

    /// Appends the link's URL after its text, unless the text already shows the URL.
    private mutating func closeLink() {
        guard let (target, start) = link else { return }
        link = nil
        // Skip links with very long text, to limit the cost of searching that text for the URL.
        guard output.count - start <= 2 * IntakeLimits.urlBytesMax else { return }
        let shown = TextHygiene.trimmed(String(decoding: output[start...], as: UTF8.self))
        let plain = target.hasPrefix("mailto:") ? String(target.dropFirst(7)) : target
        guard !shown.isEmpty, !shown.includes(plain), !(shown + "/").utf8.elementsEqual(plain.utf8)
        else { return }
        emitRaw(" <\(plain)>")
    }

    // MARK: Output

    private mutating func breakLine() {
        pendingLines = min(pendingLines + 1, 3)
        wantsSpace = false
    }

    private mutating func endBlock(lines: Int) {
        pendingLines = max(pendingLines, lines)
        wantsSpace = false
    }

    private mutating func emit(_ scalar: Unicode.Scalar) {
        if scalar == "\u{A0}" || scalar == " " || scalar == "\n" || scalar == "\t" {
            emit(UInt8(ascii: " "))
        } else if scalar != "\u{AD}" {
            emitRaw(String(scalar))
        }
    }

    private mutating func emit(_ byte: UInt8) {
        if let cleaner { return cleaner.text(byte) }
        if ASCII.isBlank(byte) {
            if preformattedDepth == 0 {
                wantsSpace = true
            } else if byte == 10 {
                breakLine()
            } else if byte != 13 {
                flush()
                output.append(byte)
            }
            return
        }
        flush()
        output.append(byte)
    }

    private mutating func emitRaw(_ text: String) {
        if cleaner != nil {
            for byte in text.utf8 { emit(byte) }
            return
        }
        flush()
        output.append(contentsOf: text.utf8)
    }

    /// Writes the pending line breaks, quote marks and space before the next character.
    private mutating func flush() {
        guard output.isEmpty || pendingLines > 0 || wantsSpace else { return }
        let mark = [UInt8](
            repeating: UInt8(ascii: ">"),
            count: min(quoteDepth, IntakeLimits.quoteDepthMax)
        )
        if output.isEmpty {
            if !mark.isEmpty { output.append(contentsOf: mark + [32]) }
        } else if pendingLines > 0 {
            for line in 1...pendingLines {
                output.append(10)
                output.append(contentsOf: mark)
                if line == pendingLines, !mark.isEmpty { output.append(32) }
            }
        } else if wantsSpace, output.last != 10, output.last != 32 {
            output.append(32)
        }
        pendingLines = 0
        wantsSpace = false
    }
}
