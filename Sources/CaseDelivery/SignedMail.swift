import COpenSSL

/// Extracts the text of signed, unencrypted mail, which needs no key. The signature is not
/// verified.
enum SignedMail {
    /// Returns the signed content of a CMS message (RFC 5652), or nil if `bytes` is encrypted or
    /// not CMS.
    static func content(of bytes: [UInt8]) -> [UInt8]? {
        bytes.withUnsafeBufferPointer { buffer in
            var next = buffer.baseAddress
            guard let message = d2i_CMS_ContentInfo(nil, &next, buffer.count) else {
                ERR_clear_error()
                return nil
            }
            defer { CMS_ContentInfo_free(message) }
            guard OBJ_obj2nid(CMS_get0_type(message)) == NID_pkcs7_signed,
                let content = CMS_get0_content(message)?.pointee,
                let start = ASN1_STRING_get0_data(content)
            else { return nil }
            return Array(
                UnsafeBufferPointer(start: start, count: Int(ASN1_STRING_length(content)))
            )
        }
    }

    /// Removes the armour lines from a PGP cleartext-signed message (RFC 9580, 7).
    static func withoutArmour(_ text: String) -> String {
        let begins = "-----BEGIN PGP SIGNED MESSAGE-----"
        guard text.utf8.count <= 4 * IntakeLimits.textBytesMax,
            TextHygiene.prefix(of: text, bytesMax: 4_096).contains(begins)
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
