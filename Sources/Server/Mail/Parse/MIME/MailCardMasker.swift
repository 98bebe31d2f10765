import CaseModel
import Primitives

/// Masks card numbers in a raw email's fields and text parts, through their encodings. The contents
/// of attachments, addresses, Message-IDs and boundaries stay as they are.
///
/// Bytes are only overwritten, so the email keeps its size. No charset is converted, and each step
/// pays into the `WorkBudget`.
struct MailCardMasker {
    /// A signature holds a digest of the original text, from which the digits could be guessed.
    private static let digestFields = ["-signature", "arc-seal", "content-md5"]
    /// The endings of the fields that identify an email, a part or a server.
    private static let identifierFields = [
        "-id", "references", "in-reply-to", "content-location", "received",
        "authentication-results",
    ]

    /// Overwrites one decoded text, and returns whether it changed a byte.
    typealias Mask = (_ text: inout [UInt8], _ isHTML: Bool) -> Bool

    private let mask: Mask
    private var mail: [UInt8]
    private var digests: [Range<Int>] = []
    private var isChanged = false
    private var isTooDeep = false

    /// Returns the masked email. If that was too much work, `isComplete` is false, and any part of
    /// the email may still hold a card number.
    static func masked(
        _ mail: [UInt8],
        with mask: @escaping Mask = { CardNumbers.mask(&$0, isHTML: $1) }
    ) -> (mail: [UInt8], isComplete: Bool) {
        let cards = MailCardMasker(masking: mail, depth: 0, with: mask)
        return (cards.mail, !cards.isTooDeep && !WorkBudget.isSpent)
    }

    private init(masking given: [UInt8], depth: Int, with mask: @escaping Mask) {
        self.mask = mask
        mail = given
        maskMail(in: mail.indices, depth: depth)
        guard isChanged else { return }
        for index in digests.joined() where !ASCII.isBlank(mail[index]) {
            mail[index] = UInt8(ascii: "X")
        }
    }

    private mutating func maskMail(in range: Range<Int>, depth: Int) {
        guard WorkBudget.pay(.copiedByte, times: range.count) else { return }
        let headers = HeaderBlock(parsing: range == mail.indices ? mail : Array(mail[range]))
        let start = range.lowerBound + headers.bodyStart
        maskFields(in: range.lowerBound..<start)
        maskBody(in: start..<range.upperBound, headers, depth: depth)
    }

    private mutating func maskBody(in range: Range<Int>, _ headers: HeaderBlock, depth: Int) {
        guard depth <= IntakeLimits.mimeDepthMax else { return isTooDeep = true }
        let type = headers.keyword("content-type") ?? ""
        let encoding = TransferEncoding(of: headers)
        if type.hasPrefix("multipart/") {
            guard let boundary = Boundary.inForce(headers, mail[range]) else {
                return maskText(in: range, encoding, isHTML: true)
            }
            maskParts(in: range, boundary: boundary, depth: depth + 1)
        } else if type.hasPrefix("message/delivery-status"), encoding == .plain {
            maskFields(in: range)
        } else if type.hasPrefix("message/") || type.hasPrefix("text/rfc822-headers") {
            maskAttachedMail(in: range, encoding, depth: depth + 1)
        } else if type.hasPrefix("text") || !type.utf8.contains(UInt8(ascii: "/")) {
            guard headers.keyword("content-disposition")?.hasPrefix("attachment") != true else {
                return
            }
            maskText(in: range, encoding, isHTML: !type.hasPrefix("text/plain"))
        }
    }

    private mutating func maskAttachedMail(
        in range: Range<Int>,
        _ encoding: TransferEncoding,
        depth: Int
    ) {
        // Some parts claim to be base64, and are not.
        if encoding == .plain
            || encoding == .base64 && HeaderBlock.endOfName(in: mail[range]) != nil
        {
            return maskMail(in: range, depth: depth)
        }
        guard WorkBudget.pay(.scannedByte, times: range.count / 2) else { return }
        let inner = MailCardMasker(masking: encoding.decode(mail[range]), depth: depth, with: mask)
        if inner.isChanged { encoding.write(inner.mail, over: range, in: &mail) }
        (isChanged, isTooDeep) = (isChanged || inner.isChanged, isTooDeep || inner.isTooDeep)
    }

    private mutating func maskParts(in range: Range<Int>, boundary: [UInt8], depth: Int) {
        guard WorkBudget.pay(.copiedByte, times: range.count) else { return }
        // The parts are masked afterwards, because a write would copy the email that `PartLines` holds.
        var parts: [(fields: Range<Int>, content: Range<Int>)] = []
        var (fields, content) = (range.lowerBound, range.lowerBound)
        for (line, kind) in PartLines(mail[range], boundary: boundary) {
            // A line of dashes is compared with every boundary.
            let isCheap = kind == .content && line.first != UInt8(ascii: "-")
            guard WorkBudget.pay(.scannedByte, times: isCheap ? 2 : line.count) else { return }
            if kind == .boundary {
                guard WorkBudget.pay(.headerLine) else { return }
                parts.append((fields..<content, content..<line.startIndex))
                fields = line.endIndex
            }
            if kind != .content { content = line.endIndex }
        }
        parts.append((fields..<content, content..<range.upperBound))
        for part in parts where !WorkBudget.isSpent {
            maskFields(in: part.fields)
            maskBody(in: part.content, HeaderBlock(parsing: Array(mail[part.fields])), depth: depth)
        }
    }

    private mutating func maskText(in range: Range<Int>, _ given: TransferEncoding, isHTML: Bool) {
        // Some parts claim to be base64, and are not.
        for encoding in given == .base64 ? [.base64, .plain] : [given] {
            // Real base64 has no numbers to examine, so its second reading is cheap.
            let price: WorkBudget.Price = encoding == given ? .scannedByte : .copiedByte
            guard WorkBudget.pay(price, times: range.count) else { return }
            var text = encoding.decode(mail[range])
            guard mask(&text, isHTML) else { continue }
            encoding.write(text, over: range, in: &mail)
            isChanged = true
        }
    }

    // MARK: Fields

    /// Also masks the lines that are no fields, such as a text without an empty line before it.
    private mutating func maskFields(in range: Range<Int>) {
        var start = range.lowerBound
        while start < range.upperBound {
            var end = endOfLine(at: start, in: range)
            let colon = HeaderBlock.endOfName(in: mail[start..<end])
            while end < range.upperBound, WorkBudget.pay(.splitByte) {
                let next = endOfLine(at: end, in: range)
                let isText = colon == nil && HeaderBlock.endOfName(in: mail[end..<next]) == nil
                guard isText || mail[end] == 32 || mail[end] == 9 else { break }
                end = next
            }
            guard WorkBudget.pay(.tag), WorkBudget.pay(.scannedByte, times: 3 * (end - start))
            else { return }
            let value = (colon.map { $0 + 1 } ?? start)..<end
            let written = mail[start..<(colon ?? start)].prefix { !ASCII.isBlank($0) }
                .map(ASCII.lowercased)
            let name = String(decoding: written, as: UTF8.self)
            if Self.digestFields.contains(where: name.hasSuffix) {
                digests.append(value)
            } else if !Self.identifierFields.contains(where: name.hasSuffix) {
                maskValue(in: value)
            }
            start = end
        }
    }

    private func endOfLine(at start: Int, in range: Range<Int>) -> Int {
        mail[start..<range.upperBound].firstIndex(of: 10).map { $0 + 1 } ?? range.upperBound
    }

    private mutating func maskValue(in range: Range<Int>) {
        var value = Array(mail[range])
        guard EncodedWords.rewrite(&value, maskBesideIdentifiers) else { return }
        mail.replaceSubrange(range, with: value)
        isChanged = true
    }

    private func maskBesideIdentifiers(_ text: inout [UInt8]) -> Bool {
        let before = text
        guard mask(&text, false) else { return false }
        for range in Self.identifiers(in: before) {
            text.replaceSubrange(range, with: before[range])
        }
        return text != before
    }

    /// Returns the addresses and the boundary in a field's value.
    private static func identifiers(in text: [UInt8]) -> [Range<Int>] {
        var found: [Range<Int>] = []
        var (start, index, quoteStart, isQuoted, isAddress) = (0, 0, 0, false, false)
        while index <= text.count {
            let byte = index < text.count ? text[index] : 32
            if byte == UInt8(ascii: "\"") {
                if !isQuoted { quoteStart = index }
                isQuoted.toggle()
            } else if byte == UInt8(ascii: "@"), !isAddress {
                // The part before the @ may be quoted, and hold spaces.
                if index > 0, text[index - 1] == UInt8(ascii: "\"") {
                    start = min(start, quoteStart)
                }
                (isAddress, quoteStart) = (true, index)
            } else if index == start + boundary.count,
                text[start..<index].map(ASCII.lowercased) == boundary, "=*".utf8.contains(byte)
            {
                index = text[index...].firstIndex(of: UInt8(ascii: ";")) ?? text.count
                found.append(start..<index)
                start = index + 1
            } else if byte <= 32 || separators.contains(byte) {
                if isAddress { found.append(start..<index) }
                (start, isAddress) = (index + 1, false)
            }
            index += 1
        }
        return found
    }

    private static let boundary = Array("boundary".utf8)
    private static let separators = Array("<>(),;".utf8)
}

extension MailParser {
    /// Whether `matches` is true of a header field or a text part of a raw email, read through its
    /// transfer encoding. Also true if the email is too complex to tell. Attachments are not read.
    package static func hasText(
        in mail: [UInt8],
        where matches: @escaping (_ text: [UInt8], _ isHTML: Bool) -> Bool
    ) -> Bool {
        var isFound = false
        let units = IntakeLimits.workMax + IntakeLimits.workPerByte * mail.count
        let read = WorkBudget.limiting(to: units) {
            MailCardMasker.masked(mail) { text, isHTML in
                isFound = isFound || matches(text, isHTML)
                return false
            }
        }
        return isFound || !read.isComplete
    }
}
