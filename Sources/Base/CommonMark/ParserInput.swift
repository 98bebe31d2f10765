/// The bytes that cmark-gfm gets for a text.
///
/// Characters that must not act as markup are disguised with control characters, which `restored`
/// undoes in everything that the parser returns. Unlike a backslash, a disguise does no harm inside
/// code or an address, so this needs no parser of its own.
///
/// It also bounds the parser, whose cost grows with the square of the marks in a paragraph, the
/// addresses in a word, and the depth of nesting. Marks beyond a limit are text.
struct ParserInput {
    /// The runs of `*`, `_` and `~`, and the brackets, in one paragraph or list item.
    static let marksMax = 512
    /// The email addresses in one paragraph or list item. The parser recurses for each.
    private static let emailsMax = 64
    private static let addressesInWordMax = 4
    private static let bracketsInWordMax = 16
    /// The columns in which a line may begin or continue lists and quotations.
    private static let prefixMax = 48
    /// The parser copies a reference's address for each use. This size fits any article.
    private static let referencesBytesMax = 17 << 10

    /// Stands for nothing, and separates the characters of a piece of markup.
    private static let gap: UInt8 = 1
    /// These characters are disguised as the bytes from 2 to 8.
    private static let disguised = Array(#"\*_~[])"#.utf8)
    /// Stands for nothing together with the `<` before it, which ends an address.
    private static let addressEnd: UInt8 = 14

    private(set) var bytes: [UInt8] = []
    private let isMessage: Bool
    private let readsReferences: Bool
    /// False if no bracket can belong to a link.
    private var hasLinks: Bool
    private var (marks, emails) = (0, 0)
    private var (isInList, followsText) = (false, false)

    init(_ text: String, isMessage: Bool) {
        self.isMessage = isMessage
        readsReferences = !isMessage && text.utf8.count <= Self.referencesBytesMax
        hasLinks = readsReferences
        var source: [UInt8] = []
        source.reserveCapacity(text.utf8.count)
        var previous: UInt8 = 0
        for byte in text.utf8 {
            if byte >= 32 || byte == 9 || byte == 10 && previous != 13 { source.append(byte) }
            if byte == 13 { source.append(10) }
            if previous == "]", byte == "(" { hasLinks = true }
            previous = byte
        }
        bytes.reserveCapacity(source.count + 16)
        for line in source.split(separator: 10, omittingEmptySubsequences: false) {
            append(line: line)
            bytes.append(10)
        }
    }

    /// Returns a text or an address from the parser as its author wrote it.
    static func restored(_ parsed: UnsafePointer<CChar>?) -> String {
        guard var next = parsed else { return "" }
        var text: [UInt8] = []
        while case let byte = UInt8(truncatingIfNeeded: next.pointee), byte != 0 {
            next += 1
            switch byte {
            case 9, 10, 32...: text.append(byte)
            case 2...8: text.append(disguised[Int(byte) - 2])
            case addressEnd: _ = text.popLast()
            default: break
            }
        }
        return String(decoding: text, as: UTF8.self)
    }

    // MARK: Lines

    private mutating func append(line: ArraySlice<UInt8>) {
        let indent = line.prefix(while: \.isBlank)
        guard indent.count < line.count else {
            (marks, emails, followsText) = (0, 0, false)
            return bytes += line.prefix(Self.prefixMax)
        }
        let isDeep = indent.count > 3 || indent.contains(9)
        var (rest, hasItem) = (line, false)
        while line.count - rest.count < Self.prefixMax, let size = markerSize(at: rest) {
            hasItem = hasItem || size > 1
            rest = rest.dropFirst(size)
        }
        let beginsBlock = rest.startIndex > indent.endIndex || rest.starts(with: "```".utf8)
        if isMessage, !indent.isEmpty, !isInList, isDeep || !beginsBlock {
            // The indentation stays, and makes no block of code.
            bytes.append(Self.gap)
            rest = line
        } else {
            if hasItem, !isDeep { (marks, emails) = (0, 0) }
            isInList = hasItem || isInList && !indent.isEmpty
            bytes += line[..<rest.startIndex]
            let isTooDeep = line.count - rest.count >= Self.prefixMax
            if isTooDeep || isMessage && isText(rest) { bytes.append(Self.gap) }
        }
        followsText = !rest.isEmpty
        while let first = rest.first {
            let word = rest.prefix { $0.isBlank == first.isBlank }
            rest = rest[word.endIndex...]
            if first.isBlank { bytes += word } else { append(word: word, endsLine: rest.isEmpty) }
        }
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
            case ")":
                brackets += 1
                append(byte, isText: brackets > Self.bracketsInWordMax)
            case "<":
                // Only an address may follow, so that there is no HTML.
                let rest = word[index...]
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
        marks += 1
        return marks <= Self.marksMax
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
