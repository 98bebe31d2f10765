/// The addresses that a text may link to.
enum Links {
    private static let addressBytesMax = 2_048
    private static let schemes = ["https://", "http://", "mailto:", "tel:"]

    /// Returns `address` if it names a web page, an email address, a phone number, a path of
    /// this site, or in an article one of its anchors.
    static func safe(_ address: String, isMessage: Bool) -> String? {
        let bytes = address.utf8
        // Browsers skip control characters, and read a backslash as a slash.
        guard bytes.count <= addressBytesMax,
            bytes.allSatisfy({ $0 >= 0x20 && $0 != UInt8(ascii: "\\") })
        else { return nil }
        let isPath = bytes.starts(with: "/".utf8) && !bytes.starts(with: "//".utf8)
        let start = bytes.prefix(8).map { (65...90).contains($0) ? $0 + 32 : $0 }
        let hasScheme = schemes.contains { start.starts(with: $0.utf8) }
        let isAnchor = !isMessage && bytes.first == UInt8(ascii: "#")
        return isPath || hasScheme || isAnchor ? address : nil
    }

    /// Returns the digest if `address` is that of an article's image.
    static func imageDigest(in address: String) -> String? {
        let digest = address.utf8.dropFirst(Markdown.imageFolder.utf8.count)
        guard address.utf8.starts(with: Markdown.imageFolder.utf8), digest.count == 64,
            digest.allSatisfy({ $0.isDigit || (97...102).contains($0) })
        else { return nil }
        return String(Substring(digest))
    }

    /// Puts `page` before an address that is only an anchor, and `site` before a path. Returns nil
    /// for an anchor without a page.
    static func whole(_ address: String, site: String, page: String) -> String? {
        let isAnchor = address.utf8.first == UInt8(ascii: "#")
        guard !isAnchor || !page.isEmpty else { return nil }
        let path = isAnchor ? page + address : address
        return path.utf8.first == UInt8(ascii: "/") ? site + path : path
    }

    /// Returns the file's name if `address` is `attachment:NAME`, with NAME percent-encoded.
    static func fileName(in address: String) -> String? {
        guard address.utf8.starts(with: Markdown.imageScheme.utf8) else { return nil }
        return percentDecoded(address.utf8.dropFirst(Markdown.imageScheme.utf8.count))
    }

    static func percentDecoded(_ text: some Sequence<UInt8>) -> String {
        var rest = Array(text)[...]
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
