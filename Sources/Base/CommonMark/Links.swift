/// The addresses that a text may link to.
enum Links {
    private static let addressBytesMax = 2_048
    private static let schemes = ["https://", "http://", "mailto:", "tel:"]

    /// Returns `address` if it names a web page, an email address, a phone number, or a path of
    /// this site.
    static func safe(_ address: String) -> String? {
        let bytes = address.utf8
        // Browsers skip control characters, and read a backslash as a slash.
        guard bytes.count <= addressBytesMax,
            bytes.allSatisfy({ $0 >= 0x20 && $0 != UInt8(ascii: "\\") })
        else { return nil }
        let isPath = bytes.starts(with: "/".utf8) && !bytes.starts(with: "//".utf8)
        let start = bytes.prefix(8).map { (65...90).contains($0) ? $0 + 32 : $0 }
        let hasScheme = schemes.contains { start.starts(with: $0.utf8) }
        return isPath || hasScheme ? address : nil
    }

    /// Returns the file's name if `address` is `attachment:NAME`, with NAME percent-encoded.
    static func fileName(in address: String) -> String? {
        guard address.utf8.starts(with: Markdown.imageScheme.utf8) else { return nil }
        var rest = Array(address.utf8).dropFirst(Markdown.imageScheme.utf8.count)
        var name: [UInt8] = []
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "%"), rest.count >= 2,
                let value = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16)
            else {
                name.append(byte)
                continue
            }
            name.append(value)
            rest = rest.dropFirst(2)
        }
        return String(decoding: name, as: UTF8.self)
    }
}
