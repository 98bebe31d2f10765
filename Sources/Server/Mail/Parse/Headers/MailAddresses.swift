import CGMime
import Primitives

/// Parses address headers, including malformed ones.
package enum MailAddresses {
    /// An address as written, with its display name if there is one.
    struct Mailbox: Equatable {
        var name: String
        var address: String
    }

    /// Returns at most `IntakeLimits.recipientsMax` mailboxes from a field, with groups expanded.
    static func mailboxes(in field: [UInt8], charset: String? = nil) -> [Mailbox] {
        let field = Array(field.prefix(IntakeLimits.addressFieldBytesMax))
        let prepared = withWordsDecoded(field, charset: charset)
        let parsed = parse(prepared).map { withSecondDomain($0, in: prepared) }
        if parsed.contains(where: { $0.address.contains("@") }) { return parsed }
        return scan(prepared) ?? parsed
    }

    /// Restores an invalid address with two `@` signs, such as `ann@home@example.com`. The MIME
    /// library shortens it to `ann@home`, which would send a reply to the wrong person.
    private static func withSecondDomain(_ mailbox: Mailbox, in text: String) -> Mailbox {
        guard mailbox.address.contains("@"),
            mailbox.address.utf8.count <= IntakeLimits.nameBytesMax,
            text.includes(mailbox.address + "@"),
            WorkBudget.pay(.splitByte, times: text.utf8.count),
            let range = text.firstRange(of: mailbox.address + "@")
        else { return mailbox }
        let rest = text[range.upperBound...].prefix { $0.utf8.allSatisfy(isAddressByte) }
        return Mailbox(name: mailbox.name, address: "\(mailbox.address)@\(rest)")
    }

    /// Returns the mailboxes from all fields with the given lowercase names, in the order of
    /// `names`.
    static func mailboxes(
        of names: [String],
        in headers: HeaderBlock,
        charset: String? = nil
    ) -> [Mailbox] {
        names.flatMap { headers.all($0).prefix(IntakeLimits.addressFieldsMax) }
            .flatMap { mailboxes(in: $0, charset: charset) }
    }

    /// Lowercases an address and removes white space, for comparison. Returns nil if the address is
    /// invalid.
    package static func normalised(_ address: String, needsDomain: Bool) -> String? {
        let bytes = address.utf8.filter { !ASCII.isBlank($0) && $0 >= 32 && $0 != 127 }
        let value = String(decoding: bytes.map(ASCII.lowercased), as: UTF8.self)
        guard !value.isEmpty, value.utf8.count <= IntakeLimits.nameBytesMax else { return nil }
        guard value.unicodeScalars.contains(where: { $0 != "@" && $0 != "." && $0 != "\u{FFFD}" })
        else { return nil }
        guard let at = value.lastIndex(of: "@") else { return needsDomain ? nil : value }
        let domain = value[value.index(after: at)...]
        return at > value.startIndex && !domain.isEmpty ? value : nil
    }

    /// Returns the part after the last `@`, or the whole string if it has no `@`.
    static func domain(of address: String) -> Substring {
        address[(address.lastIndex(of: "@").map(address.index(after:)) ?? address.startIndex)...]
    }

    /// Whether `domain` equals `other` or is a subdomain of it.
    static func isWithin(_ domain: some StringProtocol, _ other: some StringProtocol) -> Bool {
        !other.isEmpty && (domain == other || domain.hasSuffix(".\(other)"))
    }

    /// Converts encoded words and raw 8-bit bytes to UTF-8. Decoded words are quoted so that a
    /// comma in a name does not split the address list.
    static func withWordsDecoded(_ field: [UInt8], charset unmarked: String? = nil) -> String {
        var output = ""
        var isQuoted = false
        for run in EncodedWords.runs(of: field) {
            switch run {
            case .plain(let bytes):
                for byte in bytes where byte == UInt8(ascii: "\"") { isQuoted.toggle() }
                output += CharsetDecoder.decode(bytes, charset: unmarked)
            case .encoded(let charset, let bytes):
                let text = CharsetDecoder.decode(bytes, charset: charset)
                let escaped = TextHygiene.line(text, bytesMax: IntakeLimits.headerWordBytesMax)
                    .flatMap { $0 == "\"" || $0 == "\\" ? "\\\($0)" : String($0) }
                output += isQuoted ? String(escaped) : "\"" + String(escaped) + "\""
            }
        }
        return GraphemeClusters.shortened(output)
    }

    private static func parse(_ text: String) -> [Mailbox] {
        MIMEReader.initialize
        // GMime decodes any encoded word that is left, each with a converter of its own.
        let (bytes, commas) = (text.utf8.count, text.utf8.count { $0 == UInt8(ascii: ",") })
        guard WorkBudget.pay(.splitByte, times: bytes),
            WorkBudget.pay(.rescannedByte, times: bytes * commas),
            WorkBudget.pay(.converter, times: text.utf8.count { $0 == UInt8(ascii: "?") } / 4)
        else { return [] }
        guard let list = internet_address_list_parse(nil, withoutTraps(text)) else { return [] }
        defer { cgmime_unref(list) }
        var found: [Mailbox] = []
        collect(list, depth: 0, into: &found)
        return found
    }

    /// Makes `text` safe for the MIME library. Removes NUL bytes, which would end the C string.
    /// Limits the number of colons, because each can start a nested address group, and deep nesting
    /// could overflow the stack.
    private static func withoutTraps(_ text: String) -> String {
        var colons = 0
        var bytes: [UInt8] = []
        bytes.reserveCapacity(text.utf8.count)
        for byte in text.utf8 where byte != 0 {
            if byte == UInt8(ascii: ":") { colons += 1 }
            let isSurplus = byte == UInt8(ascii: ":") && colons > IntakeLimits.addressColonsMax
            bytes.append(isSurplus ? UInt8(ascii: " ") : byte)
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func collect(
        _ list: UnsafeMutablePointer<InternetAddressList>,
        depth: Int,
        into found: inout [Mailbox]
    ) {
        // Limit the recursion into nested address groups. The email standard forbids nesting, but
        // some senders do it.
        guard depth < 4 else { return }
        for index in 0..<max(0, internet_address_list_length(list)) {
            guard found.count < IntakeLimits.recipientsMax,
                let address = internet_address_list_get_address(list, index)
            else { return }
            if let group = cgmime_as_group(address) {
                guard let members = internet_address_group_get_members(group) else { continue }
                collect(members, depth: depth + 1, into: &found)
            } else if let mailbox = cgmime_as_mailbox(address),
                let value = internet_address_mailbox_get_addr(mailbox)
            {
                let name = internet_address_get_name(address).map { String(cString: $0) } ?? ""
                found.append(Mailbox(name: name, address: String(cString: value)))
            }
        }
    }

    /// The fallback parser. Treats the first word with an `@` as the address, and the text before
    /// it as the name.
    private static func scan(_ text: String) -> [Mailbox]? {
        let bytes = Array(text.utf8)
        guard let at = bytes.firstIndex(of: UInt8(ascii: "@")) else { return nil }
        var start = at
        while start > 0, isAddressByte(bytes[start - 1]) { start -= 1 }
        var end = at + 1
        while end < bytes.count, isAddressByte(bytes[end]) { end += 1 }
        guard start < at, end > at + 1 else { return nil }
        let before = String(decoding: bytes[..<start], as: UTF8.self)
        let name = before.filter { !"<>\"'[](),;:".contains($0) }
        let isScheme = ASCII.lowercased(TextHygiene.trimmed(name)).hasSuffix("mailto")
        return [
            Mailbox(
                name: isScheme ? "" : name,
                address: String(decoding: bytes[start..<end], as: UTF8.self)
            )
        ]
    }

    private static func isAddressByte(_ byte: UInt8) -> Bool {
        byte > 32 && byte != 127 && !"<>\"'[](),;:@\\".utf8.contains(byte)
    }
}
