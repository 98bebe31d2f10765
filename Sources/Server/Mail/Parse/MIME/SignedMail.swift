/// Extracts the text of signed, unencrypted email, which needs no key. The signature is not
/// verified.
enum SignedMail {
    /// Returns the signed content of a CMS message (RFC 5652), or nil if `bytes` is encrypted or
    /// not CMS.
    ///
    /// libcrypto is not used, because it also decodes the key of every certificate, and a sender
    /// can enclose ten thousand.
    static func content(of bytes: [UInt8]) -> [UInt8]? {
        var cursor = ByteCursor(bytes[...])
        // Enter SignedData, pass its version and digest algorithms, and enter its content.
        guard contentType(&cursor) == 2, enter(0xA0, &cursor), enter(0x30, &cursor),
            value(&cursor) != nil, value(&cursor) != nil, enter(0x30, &cursor),
            value(&cursor) != nil,
            enter(0xA0, &cursor)
        else { return nil }
        return value(&cursor)
    }

    /// Whether `bytes` is CMS's enveloped data or authenticated enveloped data.
    static func isEncrypted(_ bytes: [UInt8]) -> Bool {
        var cursor = ByteCursor(bytes[...])
        return [3, 23].contains(contentType(&cursor))
    }

    /// Returns the last number of the message's type, whose others are those of PKCS.
    private static func contentType(_ cursor: inout ByteCursor) -> UInt8? {
        guard enter(0x30, &cursor), let type = value(&cursor),
            type.starts(with: [0x2A, 0x86, 0x48, 0x86, 0xF7, 0x0D, 0x01])
        else { return nil }
        return type.last
    }

    /// Reads a tag and a length (X.690, 8.1). The length is nil if an end mark ends the value.
    private static func head(_ cursor: inout ByteCursor) -> (tag: Int, length: Int?)? {
        guard WorkBudget.pay(.splitByte), let tag = cursor.number(bytes: 1),
            let first = cursor.number(bytes: 1),
            first <= 0x84
        else { return nil }
        guard first != 0x80 else { return (tag, nil) }
        let length =
            first < 0x80 ? first : cursor.take(first - 0x80)?.reduce(0) { $0 << 8 | Int($1) }
        return length.flatMap { $0 <= cursor.rest.count ? (tag, $0) : nil }
    }

    private static func enter(_ tag: Int, _ cursor: inout ByteCursor) -> Bool {
        head(&cursor)?.tag == tag
    }

    /// Reads a value. Of a constructed one, returns the joined contents of its parts.
    private static func value(_ cursor: inout ByteCursor, depth: Int = 0) -> [UInt8]? {
        guard depth < IntakeLimits.wrappingDepthMax, let (tag, length) = head(&cursor) else {
            return nil
        }
        guard tag & 0x20 != 0 else { return length.flatMap { cursor.take($0) }.map(Array.init) }
        let restAtEnd = length.map { cursor.rest.count - $0 }
        var joined: [UInt8] = []
        while restAtEnd.map({ cursor.rest.count > $0 }) ?? !cursor.rest.starts(with: [0, 0]) {
            guard let part = value(&cursor, depth: depth + 1) else { return nil }
            joined += part
        }
        if length == nil { _ = cursor.take(2) }
        return joined
    }

    /// Removes the armour lines from a PGP cleartext-signed message (RFC 9580, 7).
    static func withoutArmour(_ text: String) -> String {
        let begins = "-----BEGIN PGP SIGNED MESSAGE-----"
        guard text.utf8.count <= 4 * IntakeLimits.textBytesMax,
            TextHygiene.prefix(of: text, bytesMax: 4_096).includes(begins),
            WorkBudget.pay(.splitByte, times: text.utf8.count)
        else { return text }
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        func index(of mark: String, from start: Int) -> Int? {
            lines[start...].firstIndex { TextHygiene.trimmed($0) == "-----\(mark)-----" }
        }
        guard let begin = index(of: "BEGIN PGP SIGNED MESSAGE", from: 0),
            let head = lines[begin...].firstIndex(where: TextHygiene.isBlank),
            let signature = index(of: "BEGIN PGP SIGNATURE", from: head)
        else { return text }
        let end = index(of: "END PGP SIGNATURE", from: signature) ?? lines.count - 1
        // A dash at the beginning of a signed line is written as `- -`.
        let signed = lines[(head + 1)..<signature].map { $0.hasPrefix("- ") ? $0.dropFirst(2) : $0 }
        return (lines[..<begin] + signed + lines[(end + 1)...]).joined(separator: "\n")
    }
}
