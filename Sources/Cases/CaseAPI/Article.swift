import Primitives

extension Article {
    /// The maximum length of an article's name, which is part of URLs.
    public static let nameBytesMax = RequestLimits.articleNameBytesMax
    /// The maximum size of an article's text in bytes.
    public static let textBytesMax = RequestLimits.articleBytesMax
    /// The maximum size of one example question in bytes.
    public static let questionBytesMax = RequestLimits.lineBytesMax

    /// Stands between the levels of a category, as in `Billing / Refunds`.
    public static let categorySeparator = " / "
    /// The maximum number of a category's levels.
    public static let categoryLevelsMax = 6
    /// The highest position.
    public static let positionMax: UInt32 = 1_000_000

    /// The letters from U+00E0 to U+00FF without their accents.
    private static let unaccented = Array("aaaaaaaceeeeiiiidnooooo-ouuuuyty".unicodeScalars)

    /// Returns the name for a title or a topic: `Var är mitt paket?` gives `var-ar-mitt-paket`. A
    /// valid name stays as it is. A text that is too long, or has letters of another script, gets a
    /// digest at the end, so that different texts keep different names.
    public static func name(for text: String) -> String {
        if isName(text) { return text }
        var name = String.UnicodeScalarView()
        var losesLetters = false
        for scalar in text.lowercased().unicodeScalars {
            let isAccented = (0xE0...0xFF).contains(scalar.value)
            let plain = isAccented ? unaccented[Int(scalar.value - 0xE0)] : scalar
            if plain != "-", plain.isASCII, isNameByte(UInt8(plain.value)) {
                name.append(plain)
            } else if plain.properties.generalCategory != .nonspacingMark {
                losesLetters = losesLetters || plain.properties.isAlphabetic
                if !name.isEmpty, name.last != "-" { name.append("-") }
            }
        }
        if name.last == "-" { name.removeLast() }
        guard losesLetters || !isName(String(name)) else { return String(name) }
        let digest = Hex.encode(Array(SHA256Digest(hashing: Array(text.utf8)).bytes.prefix(4)))
        let start = String(name).prefix(nameBytesMax - digest.count - 1)
        return "\(start.isEmpty ? "article" : start)-\(digest)"
    }

    /// Returns whether `text` can be an article's name.
    public static func isName(_ text: String) -> Bool {
        (1...nameBytesMax).contains(text.utf8.count) && text.utf8.allSatisfy(isNameByte)
    }

    /// Sorts articles as the help center does: by position, and then those without one by title.
    package static func orderKey(position: UInt32, title: String) -> (UInt32, String) {
        (position == 0 ? .max : position, title.lowercased())
    }

    private static func isNameByte(_ byte: UInt8) -> Bool {
        (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte) || byte == 0x2D || byte == 0x5F
    }
}
