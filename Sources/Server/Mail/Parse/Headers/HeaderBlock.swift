import Primitives

/// The header fields of an email, parsed leniently enough for real-world email.
///
/// The MIME library's parser stops at the first malformed line, which would hide a From field below
/// it. This parser skips such lines.
struct HeaderBlock: Equatable, Sendable {
    /// A header field with its lowercase name and its raw value, still folded and encoded.
    struct Field: Equatable, Sendable {
        let name: String
        let value: [UInt8]
    }

    private(set) var fields: [Field] = []
    /// The byte offset at which the body begins.
    private(set) var bodyStart = 0
    private var seen: Set<String> = []
    private var keptBytes = 0
    /// The number of fields dropped because of a limit.
    private(set) var omittedCount = 0

    /// The header fields that are needed to import an email. The first occurrence of each is kept
    /// even if the email exceeds the limit on the number of fields.
    private static let essential: Set<String> = [
        "from", "sender", "reply-to", "return-path", "to", "cc", "delivered-to", "x-original-to",
        "subject", "date", "message-id", "in-reply-to", "references", "content-type",
        "content-transfer-encoding", "content-disposition", "auto-submitted", "precedence",
        "authentication-results",
    ]

    /// Parses the headers of `message`, up to the first empty line or the end of the input.
    init(parsing message: [UInt8]) {
        var lines = LineCursor(message)
        lines.skipPreamble()
        var name: String?
        var value: [UInt8] = []
        while let line = lines.next() {
            if line.isEmpty { break }
            if name != nil, line.allSatisfy(ASCII.isBlank) {
                var ahead = lines
                if let next = ahead.next(), Self.isText(next) { break }
            }
            // Indentation normally continues the previous field. The first line has no previous
            // field, so strip its indentation.
            let line = name == nil ? line.drop(while: ASCII.isBlank) : line
            if Self.isFolded(line) || name != nil && Self.isParameter(line, behind: value) {
                if value.count + line.count <= IntakeLimits.headerFieldBytesMax {
                    value.append(contentsOf: line)
                }
                continue
            }
            guard let colon = Self.endOfName(in: line) else { continue }
            if let name { keep(name, value) }
            name = Self.lowercased(line[..<colon].prefix { !ASCII.isBlank($0) })
            value = Array(line[(colon + 1)...].prefix(IntakeLimits.headerFieldBytesMax))
        }
        if let name { keep(name, value) }
        bodyStart = lines.position
        // Pay afterwards, because the header of even an unread email is needed.
        _ = WorkBudget.pay(.scannedByte, times: min(bodyStart, IntakeLimits.headerBytesMax))
        assert(bodyStart <= message.count)
    }

    /// Returns the value of the first field called `name`, which must be lowercase.
    func first(_ name: String) -> [UInt8]? {
        assert(name == name.lowercased())
        return fields.first { $0.name == name }?.value
    }

    /// Returns the values of all fields called `name`, in order.
    func all(_ name: String) -> [[UInt8]] {
        assert(name == name.lowercased())
        return fields.compactMap { $0.name == name ? $0.value : nil }
    }

    /// Returns the first field called `name` as one lowercase line, for keyword matching rather
    /// than display.
    func keyword(_ name: String) -> String? {
        first(name).map { TextHygiene.trimmed(Self.lowercased($0[...])).description }
    }

    /// Whether a line that follows a whitespace-only line is body text. Some gateways put spaces
    /// into the empty line that ends the headers.
    static func isText(_ line: ArraySlice<UInt8>) -> Bool {
        !line.allSatisfy(ASCII.isBlank) && !isFolded(line) && endOfName(in: line) == nil
    }

    private static func isFolded(_ line: ArraySlice<UInt8>) -> Bool {
        line.first == UInt8(ascii: " ") || line.first == UInt8(ascii: "\t")
    }

    /// Whether `line` is a parameter that lost its indentation, such as `boundary="b1"` after a
    /// value that ends with `;`.
    static func isParameter(
        _ line: ArraySlice<UInt8>,
        behind value: some BidirectionalCollection<UInt8>
    ) -> Bool {
        // Check only the last bytes, to avoid rescanning a long run of spaces for every line.
        guard value.suffix(64).last(where: { !ASCII.isBlank($0) }) == UInt8(ascii: ";") else {
            return false
        }
        let name = line.prefix { $0 != UInt8(ascii: "=") }
        return name.count < line.count && !name.contains(UInt8(ascii: ":"))
    }

    private mutating func keep(_ name: String, _ value: [UInt8]) {
        let isNeeded = Self.essential.contains(name) && seen.insert(name).inserted
        let fits =
            fields.count < IntakeLimits.headerFieldsMax
            && keptBytes + value.count <= IntakeLimits.headerBytesMax
        guard fits || isNeeded else {
            omittedCount += 1
            return
        }
        keptBytes += value.count
        fields.append(Field(name: name, value: value))
    }

    /// Returns the index of the colon after the field name, or nil if the line is not a field. The
    /// name must be printable ASCII. The obsolete space before the colon is accepted.
    static func endOfName(in line: ArraySlice<UInt8>) -> Int? {
        guard let colon = line.prefix(200).firstIndex(of: UInt8(ascii: ":")),
            colon > line.startIndex
        else { return nil }
        var end = colon
        while end > line.startIndex, ASCII.isBlank(line[end - 1]) { end -= 1 }
        guard end > line.startIndex,
            line[line.startIndex..<end].allSatisfy({ (33...126).contains($0) })
        else { return nil }
        return colon
    }

    private static func lowercased(_ bytes: ArraySlice<UInt8>) -> String {
        GraphemeClusters.shortened(String(decoding: bytes.map(ASCII.lowercased), as: UTF8.self))
    }
}

/// Iterates over lines that end with LF or CRLF. The last line may also end with a bare CR.
struct LineCursor {
    private let bytes: [UInt8]
    private(set) var position = 0

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Skips any byte-order mark, blank lines and mbox separator before the first field.
    mutating func skipPreamble() {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { position = 3 }
        while position < bytes.count, bytes[position] == 10 || bytes[position] == 13 {
            position += 1
        }
        let rest = bytes[position...]
        guard rest.starts(with: Array("From ".utf8)) || rest.starts(with: Array(">From ".utf8))
        else { return }
        // `From : anna@example.com` is a header field, not an mbox separator.
        let start = position
        if let line = next(), HeaderBlock.endOfName(in: line) != nil { position = start }
    }

    /// Returns the next line without its line ending, or nil at the end of the input.
    mutating func next() -> ArraySlice<UInt8>? {
        guard position < bytes.count else { return nil }
        let start = position
        let end = bytes[start...].firstIndex(of: 10) ?? bytes.count
        position = min(end + 1, bytes.count)
        let hasReturn = end > start && bytes[end - 1] == 13
        return bytes[start..<(hasReturn ? end - 1 : end)]
    }
}

/// Locale-independent ASCII helpers for the parsers.
enum ASCII {
    static func lowercased(_ byte: UInt8) -> UInt8 {
        (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte + 32 : byte
    }

    static func isBlank(_ byte: UInt8) -> Bool {
        byte == 32 || byte == 9 || byte == 10 || byte == 13
    }

    static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    static func isLetter(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(lowercased(byte))
    }

    /// Lowercases A...Z and leaves all other characters unchanged.
    static func lowercased(_ text: some StringProtocol) -> String {
        String(decoding: text.utf8.map(lowercased), as: UTF8.self)
    }
}
