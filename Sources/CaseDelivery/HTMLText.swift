/// Converts HTML to readable text: paragraphs and lists become lines, quotes get `> `, and links
/// show their target. Runs in linear time on any input and stops at the text size limit.
///
/// A browser's parser is not used. Its repair of bad nesting is not needed for plain text, and it
/// would be a large attack surface for untrusted mail.
struct HTMLText {
    /// Returns the text of `html`. Decrements `tagsLeft` for each tag and stops when it reaches
    /// zero.
    static func plain(_ html: String, tagsLeft: inout Int) -> String {
        var converter = HTMLText(Array(html.utf8), tagsLeft)
        converter.run()
        tagsLeft = converter.tagsLeft
        return String(decoding: converter.output, as: UTF8.self)
    }

    /// Feeds a document to `cleaner`, and returns its result.
    static func clean(_ html: String, with cleaner: CleanHTML) -> String? {
        var reader = HTMLText(Array(html.utf8), IntakeLimits.tagsMax)
        reader.cleaner = cleaner
        reader.run()
        return reader.tagsLeft > 0 ? cleaner.finish() : nil
    }

    /// The number of leading bytes of an HTML page or mail body to search for a charset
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
                if let (text, end) = HTMLEntities.reference(in: source, at: position) {
                    for scalar in text.unicodeScalars { emit(scalar) }
                    position = end
                } else {
                    emit(source[position])
                    position += 1
                }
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
        if rest.starts(with: Array("<!--".utf8)) {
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
        tagsLeft -= 1
        let isClosing = tag.first == UInt8(ascii: "/")
        let name = tag.dropFirst(isClosing ? 1 : 0).prefix {
            ASCII.isLetter($0) || ASCII.isDigit($0)
        }
        element(ASCII.lowercased(String(decoding: name, as: UTF8.self)), tag, isClosing: isClosing)
    }

    /// Returns the index of the `>` that closes the tag at `position`. A `>` inside properly closed
    /// quotes is ignored.
    ///
    /// Hostile input cannot make parsing quadratic. A scan stops at the next `<`, unless an
    /// unclosed quote takes it to the end of the input. That can happen only twice: for the input's
    /// last `"` and its last `'`.
    private func endOfTag() -> Int? {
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
                return nil
            } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
                if source[index - 1] == UInt8(ascii: "=") || ASCII.isBlank(source[index - 1]) {
                    quote = byte
                }
            }
            index += 1
        }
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
                cleaner?.start(name) { attribute($0, of: tag) ?? "" }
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
            if !isClosing, let target = attribute("href", of: tag) { openLink(target) }
        case "img":
            if let alternative = attribute("alt", of: tag), !TextHygiene.isBlank(alternative) {
                for scalar in "[\(alternative)]".unicodeScalars { emit(scalar) }
            }
        default:
            break
        }
    }

    private mutating func skipElement(_ name: String) {
        if skip(past: "</\(name)", from: position) {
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

    private func attribute(_ name: String, of tag: ArraySlice<UInt8>) -> String? {
        let pattern = Array(name.utf8)
        var index = tag.startIndex
        while let start = tag[index...].firstIndex(where: ASCII.isBlank) {
            index = start + 1
            let rest = tag[index...]
            guard rest.count > pattern.count,
                rest.prefix(pattern.count).map(ASCII.lowercased) == pattern
            else { continue }
            let afterName = rest.dropFirst(pattern.count).drop(while: ASCII.isBlank)
            guard afterName.first == UInt8(ascii: "=") else { continue }
            var value = afterName.dropFirst().drop(while: ASCII.isBlank)
            if let quote = value.first, quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'") {
                value = value.dropFirst().prefix { $0 != quote }
            } else {
                value = value.prefix { !ASCII.isBlank($0) }
            }
            return unescaped(Array(value))
        }
        return nil
    }

    private func unescaped(_ bytes: [UInt8]) -> String {
        var text = String.UnicodeScalarView()
        var run: [UInt8] = []
        var index = 0
        while index < bytes.count {
            if bytes[index] == UInt8(ascii: "&"),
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
        return String(text)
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
        guard !shown.isEmpty, !shown.contains(plain), shown + "/" != plain else { return }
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
