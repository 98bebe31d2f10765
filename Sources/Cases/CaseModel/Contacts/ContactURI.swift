import Primitives

/// Builds canonical ASCII URIs for email addresses, phone numbers, chat widgets and visitors.
///
/// Only ASCII letters are lowercased; non-ASCII bytes are percent-encoded (RFC 6068). Unicode
/// tables vary between runtime versions, and all nodes must produce the same URI for a sender.
package enum ContactURI {
    /// Returns a URI such as `mailto:anna@example.com`. Nil unless `address` has exactly one `@`
    /// with text on both sides, has no spaces or `<>,;:`, and fits the length limit.
    package static func mail(_ address: String) -> String? {
        var encoded: [UInt8] = []
        var atCount = 0
        for byte in address.utf8 {
            switch byte {
            case UInt8(ascii: "A")...UInt8(ascii: "Z"):
                encoded.append(byte | 0x20)
            case UInt8(ascii: "@"):
                guard !encoded.isEmpty, atCount == 0 else { return nil }
                atCount += 1
                encoded.append(byte)
            case UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: ","), UInt8(ascii: ";"),
                UInt8(ascii: ":"), 0...0x20, 0x7F:
                return nil
            case 0x80...0xFF, UInt8(ascii: "%"):
                encoded.append(contentsOf: percent(byte))
            default:
                encoded.append(byte)
            }
        }
        guard atCount == 1, encoded.last != UInt8(ascii: "@") else { return nil }
        return fitted("mailto:", encoded)
    }

    /// Returns a URI such as `tel:+4681234567`. Nil unless `number` is international, or is
    /// national and `countryCode` is given.
    package static func phone(_ number: String, countryCode: String? = nil) -> String? {
        PhoneNumber.e164(number, countryCode: countryCode).map { "tel:\($0)" }
    }

    /// Returns a URI such as `visitor:3f2a…` for a person identified only by a chat session.
    package static func visitor(_ id: String) -> String? { opaque("visitor:", id) }

    /// Returns a URI such as `widget:shop-front` for the widget in which a chat was opened.
    package static func widget(_ id: String) -> String? { opaque("widget:", id) }

    /// Returns the canonical URI for a bare email address, a phone number, or a `mailto:`, `tel:`,
    /// `widget:` or `visitor:` URI. Returns nil for other text.
    package static func normalized(_ text: String, countryCode: String? = nil) -> String? {
        if let rest = stripped("mailto:", text) { return mail(unpercented(rest) ?? rest) }
        if let rest = stripped("widget:", text) { return widget(unpercented(rest) ?? rest) }
        if let rest = stripped("visitor:", text) { return visitor(unpercented(rest) ?? rest) }
        return mail(text) ?? phone(text, countryCode: countryCode)
    }

    /// Returns the email address in a `mailto:` URI, or nil for any other scheme.
    package static func address(in uri: String) -> String? {
        stripped("mailto:", uri).map { unpercented($0) ?? $0 }
    }

    /// Removes the subaddress tag (RFC 5233): `mailto:billing+invoice-7@example.com` becomes
    /// `mailto:billing@example.com`. Returns nil if there is no tag.
    package static func withoutTag(_ uri: String) -> String? {
        guard let address = stripped("mailto:", uri), let at = address.lastIndex(of: "@"),
            let plus = address[..<at].firstIndex(of: "+"), plus > address.startIndex
        else { return nil }
        return "mailto:" + address[..<plus] + address[at...]
    }

    /// Returns the name under which a user counts toward limits. All plus addresses of one
    /// mailbox share it, because they cost their holder nothing.
    package static func quotaName(_ user: String) -> String {
        withoutTag(user) ?? user
    }

    /// Returns the URI of a recipient. Depending on the channel, `text` is an email address, a
    /// phone number or a widget name.
    package static func recipient(_ text: String, on channel: CaseChannel) -> String? {
        switch channel {
        case .email: mail(stripped("mailto:", text).map { unpercented($0) ?? $0 } ?? text)
        case .phone: phone(text)
        case .chat: widget(stripped("widget:", text).map { unpercented($0) ?? $0 } ?? text)
        case .api, .webForm: normalized(text)
        }
    }

    private static func opaque(_ scheme: String, _ id: String) -> String? {
        var encoded: [UInt8] = []
        for byte in id.utf8 {
            switch byte {
            case 0x21...0x24, 0x26...0x7E: encoded.append(byte)
            default: encoded.append(contentsOf: percent(byte))
            }
        }
        return encoded.isEmpty ? nil : fitted(scheme, encoded)
    }

    private static func fitted(_ scheme: String, _ bytes: [UInt8]) -> String? {
        guard scheme.utf8.count + bytes.count <= CaseLimits.nameBytesMax else { return nil }
        return scheme + String(decoding: bytes, as: UTF8.self)
    }

    private static func percent(_ byte: UInt8) -> [UInt8] {
        let digits = Array("0123456789ABCDEF".utf8)
        return [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
    }

    /// Removes the `scheme` prefix, ignoring letter case. Returns nil if `text` does not start with
    /// it.
    private static func stripped(_ scheme: String, _ text: String) -> String? {
        let head = text.utf8.prefix(scheme.utf8.count).map { byte in
            (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
        }
        guard head.elementsEqual(scheme.utf8) else { return nil }
        return String(decoding: text.utf8.dropFirst(scheme.utf8.count), as: UTF8.self)
    }

    /// Undoes percent-encoding; nil when the result is not UTF-8.
    private static func unpercented(_ text: String) -> String? {
        String(validating: Hex.percentDecoded(ArraySlice(text.utf8)), as: UTF8.self)
    }
}
