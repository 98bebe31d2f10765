/// The bytes that cmark-gfm gets for a text.
///
/// Characters that must not act as markup are disguised with control characters, which `restored`
/// undoes in everything that the parser returns. Unlike a backslash, a disguise does no harm inside
/// code or an address, so this needs no parser of its own.
///
/// It also bounds the parser, whose cost grows with the square of the marks in a paragraph, the
/// addresses in a word, and the depth of nesting. It also fills every row of a table up to the
/// header's width. Marks beyond a limit are text.
struct ParserInput {
    /// The runs of `*`, `_` and `~`, and the brackets, in one paragraph or list item.
    static let marksMax = 2_048
    /// A table may have this many times more. Its cells are cheap, but it may turn out a paragraph.
    private static let tableMarksFactor = 4
    /// The email addresses in one line. The parser recurses for each.
    private static let emailsMax = 64
    private static let addressesInWordMax = 4
    private static let bracketsInWordMax = 16
    /// The columns in which a line may begin or continue lists and quotations.
    private static let prefixMax = 48
    /// The parser copies a reference's address and title for each use. This limits all copies.
    private static let referenceCopiesBytesMax = 32 << 20
    static let columnsMax = 64
    /// The cells of all tables together.
    private static let cellsMax = 10_000
    /// The lines such as `|---|` between two blank lines. The parser rereads the paragraph for each.
    private static let delimiterRowsMax = 8

    /// Stands for nothing, and separates the characters of a piece of markup.
    private static let gap: UInt8 = 1
    /// These characters are disguised as the bytes from 2 to 8.
    private static let disguised = Array(#"\*_~[])"#.utf8)
    /// Stands for nothing together with the `<` before it, which ends an address.
    private static let addressEnd: UInt8 = 14
    /// The disguise of a `|` that ends no cell.
    private static let pipe: UInt8 = 15
    /// Stands for nothing, before a mark beyond a limit. Only outside code is that a loss.
    static let excess: UInt8 = 16
    /// The disguises of the `{#` and the `}` around an explicit anchor.
    static let anchorStart: UInt8 = 17
    static let anchorEnd: UInt8 = 18

    private(set) var bytes: [UInt8] = []
    private(set) var exceededLimit: String?
    let isMessage: Bool
    private let readsReferences: Bool
    /// False if no bracket can belong to a link.
    private var hasLinks: Bool
    private var (marks, emails) = (0, 0)
    private var (isInList, followsText) = (false, false)
    /// `columns` is 0 outside a table. The others count since the last blank line, and `cells` in all.
    private var (columns, delimiterRows, cells) = (0, 0, 0)
    /// The `|` that may still separate cells in this line.
    private var pipesLeft = 0
    private var mayBeRow = false

    init(_ text: String, isMessage: Bool) {
        self.isMessage = isMessage
        hasLinks = false
        var source: [UInt8] = []
        source.reserveCapacity(text.utf8.count)
        var previous: UInt8 = 0
        for byte in text.utf8 {
            if byte >= 32 || byte == 9 || byte == 10 && previous != 13 { source.append(byte) }
            if byte == 13 { source.append(10) }
            if previous == "]", byte == "(" { hasLinks = true }
            previous = byte
        }
        let lines = source.split(separator: 10, omittingEmptySubsequences: false)
        readsReferences = !isMessage && Self.referenceCopies(lines) <= Self.referenceCopiesBytesMax
        hasLinks = hasLinks || readsReferences
        if !isMessage, !readsReferences { exceededLimit = "has too many links by reference" }
        bytes.reserveCapacity(source.count + 16)
        for (index, line) in lines.enumerated() {
            append(line: line, before: index + 1 < lines.count ? lines[index + 1] : [])
            bytes.append(10)
        }
    }

    /// An upper bound, in bytes. A definition ends at a blank line, and each use has a `]`.
    private static func referenceCopies(_ lines: [ArraySlice<UInt8>]) -> Int {
        var (uses, size, largest) = (0, 0, 0)
        for line in lines {
            if line.allSatisfy(\.isBlank) { size = 0 }
            var previous: UInt8 = 0
            for byte in line {
                if byte == "]" { uses += 1 }
                if size > 0 || previous == "]" && byte == ":" { size += 1 }
                previous = byte
            }
            largest = max(largest, size)
        }
        return uses * largest
    }

    /// Returns a text or an address from the parser as its author wrote it.
    static func restored(_ parsed: UnsafePointer<CChar>?) -> String {
        restored(bytes(of: parsed)[...])
    }

    static func bytes(of parsed: UnsafePointer<CChar>?) -> [UInt8] {
        guard let parsed else { return [] }
        var count = 0
        while parsed[count] != 0 { count += 1 }
        return Array(UnsafeRawBufferPointer(start: parsed, count: count))
    }

    static func restored(_ parsed: ArraySlice<UInt8>) -> String {
        var text: [UInt8] = []
        for byte in parsed {
            switch byte {
            case 9, 10, 32...: text.append(byte)
            case 2...8: text.append(disguised[Int(byte) - 2])
            case addressEnd: _ = text.popLast()
            case pipe: text.append(UInt8(ascii: "|"))
            case anchorStart: text += "{#".utf8
            case anchorEnd: text.append(UInt8(ascii: "}"))
            default: break
            }
        }
        return String(decoding: text, as: UTF8.self)
    }

    // MARK: Lines

    private mutating func append(line: ArraySlice<UInt8>, before next: ArraySlice<UInt8>) {
        let indent = line.prefix(while: \.isBlank)
        guard indent.count < line.count else {
            (marks, followsText, columns, delimiterRows) = (0, false, 0, 0)
            return bytes += line.prefix(Self.prefixMax)
        }
        // A heading ends the paragraph or table above it.
        if case let signs = line.prefix(while: { $0 == "#" }), (1...6).contains(signs.count),
            line[signs.endIndex...].first == 32
        {
            (marks, columns, delimiterRows) = (0, 0, 0)
        }
        let isDeep = indent.count > 3 || indent.contains(9)
        var (rest, hasItem) = (line, false)
        while line.count - rest.count < Self.prefixMax, let size = markerSize(at: rest) {
            hasItem = hasItem || size > 1
            rest = rest.dropFirst(size)
        }
        let mayBeginTable = countCells(of: rest, isItem: hasItem, before: next)
        emails = 0
        let beginsBlock = rest.startIndex > indent.endIndex || rest.starts(with: "```".utf8)
        if isMessage, !indent.isEmpty, !isInList, isDeep || !beginsBlock {
            // The indentation stays, and makes no block of code.
            bytes.append(Self.gap)
            rest = line
        } else {
            if hasItem, !isDeep, beginsItem(line[indent.endIndex...]) { marks = 0 }
            isInList = hasItem || isInList && !indent.isEmpty
            bytes += line[..<rest.startIndex]
            let isTooDeep = line.count - rest.count >= Self.prefixMax
            if isTooDeep || isMessage && isText(rest) { bytes.append(Self.gap) }
        }
        followsText = !rest.isEmpty
        if !mayBeginTable, let dash = rest.firstIndex(of: UInt8(ascii: "-")) {
            append(word: rest[...dash], endsLine: false)
            bytes.append(Self.gap)
            rest = rest[(dash + 1)...]
        }
        let anchors = isMessage ? [] : Self.anchors(endingLine: rest)
        rest = rest.dropLast(anchors.count)
        defer { append(anchors: anchors) }
        while let first = rest.first {
            let word = rest.prefix { $0.isBlank == first.isBlank }
            rest = rest[word.endIndex...]
            if first.isBlank { bytes += word } else { append(word: word, endsLine: rest.isEmpty) }
        }
    }

    /// False for `2.`, which may also continue a paragraph.
    private func beginsItem(_ line: ArraySlice<UInt8>) -> Bool {
        line.first?.isDigit == false || line.starts(with: "1.".utf8)
    }

    /// The size of the space, quotation mark or item's mark at the start of `rest`. Only an item's
    /// is above 1.
    private func markerSize(at rest: ArraySlice<UInt8>) -> Int? {
        guard let first = rest.first else { return nil }
        let second = rest.dropFirst().first
        if first.isBlank { return 1 }
        if first == ">" {
            return !isMessage || second?.isBlank != false || second == first ? 1 : nil
        }
        let digits = rest.prefix(9).prefix(while: \.isDigit).count
        let signs = digits > 0 ? ".)" : isMessage ? "-*" : "-*+"
        let end = rest.dropFirst(digits)
        guard let sign = end.first, signs.utf8.contains(sign),
            end.dropFirst().first?.isBlank == true, end.dropFirst().contains(where: { !$0.isBlank })
        else { return nil }
        return digits + 2
    }

    /// True for a line that Markdown would swallow or turn into a heading, but that people write in
    /// ordinary messages: `-- `, `===`, `+ VAT`, `>= 5`, `~~~`.
    private func isText(_ line: ArraySlice<UInt8>) -> Bool {
        guard let first = line.first else { return false }
        let run = line.prefix { $0 == first }
        let isAlone = line[run.endIndex...].allSatisfy(\.isBlank)
        return switch Unicode.Scalar(first) {
        case "+", ">": true
        case "=", "#": isAlone
        case "-": isAlone && (run.count < 3 || followsText)
        case "*": isAlone && run.count == 1
        case "~": run.count >= 3
        default: false
        }
    }

    // MARK: Tables

    /// Counts the cells that the parser may make of a line, and ends a table that is too large.
    /// Returns false for a line that must not begin a table, although it could.
    private mutating func countCells(
        of line: ArraySlice<UInt8>,
        isItem: Bool,
        before next: ArraySlice<UInt8>
    ) -> Bool {
        let hasBorder = line.first == UInt8(ascii: "|")
        if line.isEmpty, !isItem { delimiterRows = 0 }
        if line.isEmpty || isItem { columns = 0 }
        // In a message, the line below a table is no row just because no blank line is between.
        if columns > 0, cells + columns > Self.cellsMax || isMessage && !hasBorder {
            if cells + columns > Self.cellsMax { exceed(cells: true) }
            bytes.append(10)
            columns = 0
        }
        cells += columns
        // The parser drops the cells that the header lacks. Their text joins the last cell instead.
        pipesLeft = (columns > 0 ? columns : Self.columnsMax) - (hasBorder ? 0 : 1)
        mayBeRow = columns > 0 || line.contains(UInt8(ascii: "|"))
        guard line.allSatisfy({ $0.isBlank || "|:-".utf8.contains($0) }),
            line.contains(where: { $0 == "|" || $0 == ":" })
        else { return true }
        let width = line.split(separator: UInt8(ascii: "|")).count { $0.contains(45) }
        let hasRow = next.first { !$0.isBlank && $0 != 62 } == UInt8(ascii: "|")
        delimiterRows += 1
        guard delimiterRows <= Self.delimiterRowsMax, !isMessage || hasBorder && hasRow else {
            return false
        }
        guard width <= Self.columnsMax, cells + 2 * width <= Self.cellsMax else {
            exceed(cells: width <= Self.columnsMax)
            return false
        }
        (columns, cells) = (max(columns, width), cells + (columns > 0 ? 0 : width))
        pipesLeft = max(pipesLeft, width)
        return true
    }

    private mutating func exceed(cells: Bool) {
        exceededLimit =
            cells
            ? "has more than \(Self.cellsMax) table cells"
            : "has a table with more than \(Self.columnsMax) columns"
    }

    // MARK: Anchors

    static func isAnchorByte(_ byte: UInt8) -> Bool {
        byte.isLetterOrDigit || byte >= 0x80 || "-_.:".utf8.contains(byte)
    }

    /// The end of `line` that consists of `{#id}` and blanks.
    static func anchors(endingLine line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        var start = line.endIndex
        while let end = line[..<start].lastIndex(where: { !$0.isBlank }), line[end] == "}",
            let sign = line[..<end].lastIndex(where: { !isAnchorByte($0) }), sign + 1 < end,
            line[...sign].suffix(2).elementsEqual("{#".utf8), line[..<sign].dropLast().last != 92
        {
            start = sign - 1
        }
        return line[start...]
    }

    private mutating func append(anchors: ArraySlice<UInt8>) {
        for byte in anchors {
            switch Unicode.Scalar(byte) {
            case "{": bytes.append(Self.anchorStart)
            case "#": break
            case "}": bytes.append(Self.anchorEnd)
            default: append(byte, isText: true)
            }
        }
    }

    // MARK: Words

    private mutating func append(word: ArraySlice<UInt8>, endsLine: Bool) {
        let isPath = isMessage && Self.isPath(word)
        var (index, addresses, brackets, squares) = (word.startIndex, 0, 0, 0)
        while index < word.endIndex {
            let byte = word[index]
            let before = index > word.startIndex ? word[index - 1] : 32
            index += 1
            let after = index < word.endIndex ? word[index] : 32
            switch Unicode.Scalar(byte) {
            case "\\":
                let isText = isPath || isMessage && endsLine && after == 32
                append(byte, isText: isText)
                guard !isText, after.isPunctuation else { break }
                bytes.append(after)
                index += 1
                // The parser looks for email addresses after it has removed the backslashes.
                if after == "@" { bytes.append(Self.gap) }
            case "*", "_", "~":
                let run = word[(index - 1)...].prefix { $0 == byte }
                index = run.endIndex
                let isText = isText(run, before, index < word.endIndex ? word[index] : 32)
                let isOver = !isText && !takeMark()
                for _ in run { append(byte, isText: isText || isOver) }
            case "[" where !hasLinks, "]" where !hasLinks:
                // The parser finds no address between brackets, and takes a closing one into it.
                squares += addresses == 0 ? 0 : byte == "[" ? 1 : -1
                if squares < 0 { bytes += [60, Self.addressEnd] }
                append(byte, isText: true)
            case "[", "]":
                append(byte, isText: !takeMark())
                if after == ":", !readsReferences { bytes.append(Self.gap) }
            case "|":
                pipesLeft -= 1
                bytes.append(pipesLeft >= 0 || endsLine && after == 32 ? byte : Self.pipe)
            case "(" where before == "]":
                brackets = 0
                bytes.append(byte)
            case ")":
                brackets += 1
                append(byte, isText: brackets > Self.bracketsInWordMax)
            case "<":
                // Only an address may follow, or in a cell `br>`, so that there is no other HTML.
                let rest = word[index...]
                if mayBeRow, rest.starts(with: "br>".utf8), bytes.last != 10 {
                    bytes.append(byte)
                    break
                }
                let isAddress = before == "(" && word.dropLast(rest.count + 2).last == 93
                let opens = isAddress ? after.isLetterOrDigit || after == "/" : Self.isAddress(rest)
                bytes.append(byte)
                if !opens || !takeMark() { bytes.append(Self.gap) }
            case "@":
                emails += 1
                bytes.append(byte)
                if emails > Self.emailsMax { bytes.append(Self.gap) }
            case ":" where after == "/", "." where before == "w":
                addresses += 1
                if addresses > Self.addressesInWordMax { bytes.append(Self.gap) }
                bytes.append(byte)
            case "\u{C2}" where after == 0xA0 && addresses > 0:
                // A no-break space ends an address, as any other space does.
                bytes += [60, Self.addressEnd, byte]
            default: bytes.append(byte)
            }
        }
    }

    private mutating func takeMark() -> Bool {
        marks += columns > 0 ? 1 : Self.tableMarksFactor
        let fits = marks <= Self.marksMax * Self.tableMarksFactor
        if !fits { bytes.append(Self.excess) }
        return fits
    }

    private mutating func append(_ byte: UInt8, isText: Bool) {
        let position = isText ? Self.disguised.firstIndex(of: byte) : nil
        bytes.append(position.map { UInt8($0 + 2) } ?? byte)
    }

    /// True for the marks in `a_b`, and in a message for those in `2*3`, `logs/*/old`,
    /// `4111********1111` and `__init__`.
    private func isText(_ run: ArraySlice<UInt8>, _ before: UInt8, _ after: UInt8) -> Bool {
        let isInWord = before.isLetterOrDigit && after.isLetterOrDigit
        // The editor writes a rule as `___`.
        let isRule = run.count == 3 && before == 32 && after == 32
        if run.first == 95 { return isInWord || isMessage && run.count > 1 && !isRule }
        guard isMessage, run.first == 42 else { return false }
        return run.count > 3 || run.count == 1 && (isInWord || before == "/" || after == "/")
    }

    /// True if a backslash escapes nothing, as in `\\server\share`. The author has then not doubled
    /// the word's other backslashes either.
    private static func isPath(_ word: ArraySlice<UInt8>) -> Bool {
        // In code a backslash is never doubled, so it says nothing about the text beside it.
        guard !word.contains(96) else { return false }
        var isEscaped = false
        for byte in word {
            if isEscaped, !byte.isPunctuation { return true }
            isEscaped = !isEscaped && byte == "\\"
        }
        return false
    }

    private static func isAddress(_ word: ArraySlice<UInt8>) -> Bool {
        ["https://", "http://", "mailto:", "tel:"].contains { word.starts(with: $0.utf8) }
    }
}

extension UInt8 {
    var isBlank: Bool { self == 32 || self == 9 }
    var isDigit: Bool { self &- 48 < 10 }
    var isLetterOrDigit: Bool { isDigit || (self | 32) &- 97 < 26 }
    var isPunctuation: Bool { self > 32 && self < 127 && !isLetterOrDigit }

    fileprivate static func == (byte: UInt8, character: Unicode.Scalar) -> Bool {
        UInt32(byte) == character.value
    }
}
