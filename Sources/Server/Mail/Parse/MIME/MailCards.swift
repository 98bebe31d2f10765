import CaseModel
import Primitives

/// Masks card numbers in a raw mail's subjects and text parts, through their encodings.
/// Attachments, addresses, Message-IDs and boundaries stay as they are.
///
/// The cost is linear: each byte is read once for each level of nesting, which is bounded.
struct MailCards {
    /// A mail inside a mail inside a mail is the deepest that is masked.
    private static let depthMax = 6
    /// A signature holds a digest of the original text, from which the digits could be guessed.
    private static let digestFields = ["-signature", "arc-seal", "content-md5"]
    private static let textFields = ["subject", "thread-topic", "comments", "content-description"]
    /// Fits an encoded word into the 75 characters that RFC 2047 allows.
    private static let wordBytesMax = 20

    private let mail: [UInt8]
    private var edits: [(range: Range<Int>, bytes: [UInt8])] = []
    private var digests: [Range<Int>] = []
    private var partCount = 0

    /// Returns the masked mail. A mail without card numbers is returned unchanged.
    static func masked(_ mail: [UInt8]) -> [UInt8] {
        var cards = MailCards(mail: mail)
        cards.maskMail(in: mail.indices, depth: 0)
        guard !cards.edits.isEmpty else { return mail }
        var (output, position): ([UInt8], Int) = ([], 0)
        output.reserveCapacity(mail.count)
        let edits = cards.edits + cards.digests.map { (range: $0, bytes: []) }
        for edit in edits.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
            output += mail[position..<edit.range.lowerBound]
            output += edit.bytes
            position = edit.range.upperBound
        }
        output += mail[position...]
        return output
    }

    private mutating func maskMail(in range: Range<Int>, depth: Int) {
        let headers = HeaderBlock(parsing: depth == 0 ? mail : Array(mail[range]))
        let start = range.lowerBound + headers.bodyStart
        maskFields(in: range.lowerBound..<start)
        maskBody(in: start..<range.upperBound, headers, depth: depth)
    }

    private mutating func maskBody(in range: Range<Int>, _ headers: HeaderBlock, depth: Int) {
        let type = headers.keyword("content-type") ?? ""
        let encoding = headers.keyword("content-transfer-encoding") ?? ""
        if type.hasPrefix("multipart/") {
            guard depth < Self.depthMax else { return }
            guard let boundary = Boundary.inForce(headers, mail[range]) else {
                return maskText(in: range, encoding: encoding, isHTML: true)
            }
            maskParts(in: range, boundary: boundary, depth: depth + 1)
        } else if type.hasPrefix("message/") || type.hasPrefix("text/rfc822-headers") {
            if depth < Self.depthMax { maskMail(in: range, depth: depth + 1) }
        } else if type.hasPrefix("text") || !type.utf8.contains(UInt8(ascii: "/")) {
            guard headers.keyword("content-disposition")?.hasPrefix("attachment") != true else {
                return
            }
            maskText(in: range, encoding: encoding, isHTML: !type.hasPrefix("text/plain"))
        }
    }

    private mutating func maskParts(in range: Range<Int>, boundary: [UInt8], depth: Int) {
        var (fields, content) = (range.lowerBound, range.lowerBound)
        for (line, kind) in PartLines(mail[range], boundary: boundary) {
            if kind == .boundary {
                maskPart(fields..<content, content..<line.startIndex, depth: depth)
                fields = line.endIndex
                guard partCount <= IntakeLimits.partsMax else { return }
            }
            if kind != .content { content = line.endIndex }
        }
        maskPart(fields..<content, content..<range.upperBound, depth: depth)
    }

    private mutating func maskPart(_ fields: Range<Int>, _ content: Range<Int>, depth: Int) {
        partCount += 1
        maskFields(in: fields)
        maskBody(in: content, HeaderBlock(parsing: Array(mail[fields])), depth: depth)
    }

    // MARK: Fields

    private mutating func maskFields(in range: Range<Int>) {
        var start = range.lowerBound
        while start < range.upperBound {
            var end = start
            repeat {
                end =
                    mail[end..<range.upperBound].firstIndex(of: 10).map { $0 + 1 }
                    ?? range.upperBound
            } while end < range.upperBound && (mail[end] == 32 || mail[end] == 9)
            defer { start = end }
            guard let colon = HeaderBlock.endOfName(in: mail[start..<end]) else { continue }
            let name = String(decoding: mail[start..<colon].map(ASCII.lowercased), as: UTF8.self)
            if Self.digestFields.contains(where: name.hasSuffix) {
                digests.append(start..<end)
            } else if Self.textFields.contains(where: name.hasSuffix) {
                maskValue(in: colon + 1..<end)
            }
        }
    }

    private mutating func maskValue(in range: Range<Int>) {
        var value = Array(mail[range])
        let runs = EncodedWords.runs(of: value)
        guard runs.contains(where: { if case .encoded = $0 { true } else { false } }) else {
            if CardNumbers.mask(&value) { edits.append((range, value)) }
            return
        }
        // A number may be spread over several words, so the field is written anew.
        let ending: [UInt8] = value.suffix(2) == [13, 10] ? [13, 10] : [10]
        let text = EncodedWords.decode(value.filter { $0 != 10 && $0 != 13 })
        let masked = CardNumbers.masked(text)
        guard !masked.hasSameBytes(as: text) else { return }
        value = []
        var rest = Array(masked.utf8).drop(while: ASCII.isBlank)
        while !rest.isEmpty {
            var end = min(rest.endIndex, rest.startIndex + Self.wordBytesMax)
            while end < rest.endIndex, rest[end] & 0xC0 == 0x80 { end -= 1 }
            value += " =?utf-8?Q?".utf8
            for byte in rest[..<end] {
                let isPlain = ASCII.isLetter(byte) || ASCII.isDigit(byte)
                value += isPlain ? [byte] : byte == 32 ? [95] : Self.escape(byte)
            }
            value += Array("?=".utf8) + ending
            rest = rest[end...]
        }
        edits.append((range, value))
    }

    // MARK: Texts

    private mutating func maskText(in range: Range<Int>, encoding: String, isHTML: Bool) {
        var text = Array(mail[range])
        var isChanged = false
        if encoding.hasPrefix("base64") {
            let before = Base64Runs.decode(text[...])
            var decoded = before
            isChanged = CardNumbers.mask(&decoded, isHTML: isHTML)
            if isChanged {
                Base64Runs.encode(decoded, replacing: before, over: text.indices, in: &text)
            }
        } else if encoding.hasPrefix("quoted") {
            var decoded: [UInt8] = []
            decoded.reserveCapacity(text.count)
            Self.readQuoted(text) { byte, _ in decoded.append(byte) }
            guard CardNumbers.mask(&decoded, isHTML: isHTML) else { return }
            var index = 0
            Self.readQuoted(text) { byte, source in
                defer { index += 1 }
                guard decoded[index] != byte else { return }
                let new = decoded[index]
                text.replaceSubrange(source, with: source.count == 1 ? [new] : Self.escape(new))
            }
            return edits.append((range, text))
        }
        // Some parts claim to be base64, and are not.
        if CardNumbers.mask(&text, isHTML: isHTML) || isChanged { edits.append((range, text)) }
    }

    /// Visits each byte of quoted-printable with the range that spells it.
    private static func readQuoted(_ text: [UInt8], _ visit: (UInt8, Range<Int>) -> Void) {
        var index = 0
        while index < text.count {
            var (byte, end): (UInt8?, Int) = (text[index], index + 1)
            if byte == UInt8(ascii: "="), end < text.count {
                if text[end] == 10 {
                    (byte, end) = (nil, end + 1)
                } else if end + 1 < text.count, text[end] == 13, text[end + 1] == 10 {
                    (byte, end) = (nil, end + 2)
                } else if end + 1 < text.count, let high = Hex.nibble(text[end]),
                    let low = Hex.nibble(text[end + 1])
                {
                    (byte, end) = (high << 4 | low, end + 2)
                }
            }
            if let byte { visit(byte, index..<end) }
            index = end
        }
    }

    private static func escape(_ byte: UInt8) -> [UInt8] {
        Array("=\(Hex.encode([byte]).uppercased())".utf8)
    }
}
