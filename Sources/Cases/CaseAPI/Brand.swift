extension Brand {
    /// The color of a company that has chosen none.
    package static let usualColor = "#2257c4"
    /// The beginning of every logo's path. The logo's digest follows.
    package static let logoFolder = "/brand/logo/"
    /// The number of hexadecimal digits in that digest.
    package static let logoDigestLength = 16
    /// The types that a logo may have. An SVG could run scripts.
    package static let logoTypes = ["image/png", "image/jpeg", "image/gif", "image/webp"]

    /// Returns a color as `#rrggbb` in lower case, or nil if `text` is none. People copy it from a
    /// style guide, so the `#` may be missing, and three digits stand for six.
    package static func canonicalColor(_ text: String) -> String? {
        let digits = text.utf8.dropFirst(text.utf8.first == UInt8(ascii: "#") ? 1 : 0).prefix(7)
            .map { (0x41...0x46).contains($0) ? $0 | 0x20 : $0 }
        let full = digits.count == 3 ? digits.flatMap { [$0, $0] } : digits
        guard full.count == 6, full.allSatisfy("0123456789abcdef".utf8.contains) else { return nil }
        return "#" + String(decoding: full, as: UTF8.self)
    }
}
