/// The words and adjacent word pairs of a text. Used to check whether two texts have the same
/// content, in any language.
struct TextFingerprint {
    /// The number of leading bytes of each text to compare. It is generous, because an email's HTML
    /// version may be longer than its plain text.
    private static let bytesMax = 64 * 1_024

    private let words: [String]

    init(_ text: String) {
        var words: [String] = []
        var word = ""
        // Ignore URLs, because two different texts can contain the same URL.
        let start = TextHygiene.prefix(of: text, bytesMax: Self.bytesMax)
        let text = (WorkBudget.pay(.splitByte, times: 2 * start.utf8.count) ? start : "")
            .split(whereSeparator: \.isWhitespace)
            .filter { !$0.includes("://") && !$0.includes("www.") }.joined(separator: " ")
        for scalar in text.unicodeScalars {
            // Chinese and Japanese have no spaces between words, so treat each character as a word.
            let standsAlone = scalar.value >= 0x2E80
            if !word.isEmpty, standsAlone || !Self.isInWord(scalar) {
                words.append(word.lowercased())
                word = ""
            }
            if Self.isInWord(scalar) { word.unicodeScalars.append(scalar) }
        }
        if !word.isEmpty { words.append(word.lowercased()) }
        self.words = words
    }

    /// Returns `text` without the markers that mail programs write into the plain text for pictures
    /// and links, such as `[Logo]` and `<https://example.com>`.
    static func withoutMarkers(_ text: String) -> String {
        var output: [UInt8] = []
        var open: (index: Int, end: UInt8)?
        for byte in text.utf8 {
            if let (index, end) = open, byte == end,
                output.count - index <= IntakeLimits.urlBytesMax
            {
                output.replaceSubrange(index..., with: [32])
                open = nil
                continue
            }
            // In ASCII, both closing brackets come two places after their opening ones.
            if byte == UInt8(ascii: "[") || byte == UInt8(ascii: "<") {
                open = (output.count, byte + 2)
            }
            output.append(byte)
        }
        return String(decoding: output, as: UTF8.self)
    }

    private static func isInWord(_ scalar: Unicode.Scalar) -> Bool {
        scalar.properties.isAlphabetic || scalar.properties.numericType != nil
    }

    private var pairs: [String] { zip(words, words.dropFirst()).map { "\($0) \($1)" } }

    /// Whether the email's HTML version (`page`) contains at least 95% of this plain text's words.
    /// Ignores the markers that mail programs add to plain text for lists, images and links.
    func isContained(in page: TextFingerprint) -> Bool {
        let known = Set(page.words + ["image", "cid", "mailto", "png", "jpg"])
        return words.count { !known.contains($0) && UInt8($0) == nil } * 20 <= words.count
    }

    enum Relation {
        /// The plain text has the same content as the HTML.
        case same
        /// The plain text holds only part of the HTML version's content, or only a notice that the
        /// email is in HTML.
        case stub
        /// The plain text and the HTML each have content that the other lacks.
        case other
    }

    func relation(to page: TextFingerprint) -> Relation {
        let own = words.count > 1 ? pairs : words
        let theirs = words.count > 1 ? page.pairs : page.words
        guard !own.isEmpty, !theirs.isEmpty else { return theirs.isEmpty ? .same : .stub }
        let ownInPage = own.count(where: Set(theirs).contains) * 100 / own.count
        let pageInOwn = theirs.count(where: Set(own).contains) * 100 / theirs.count
        // Treat the plain text as a stub if it is only a part of the HTML version. For example, it
        // may hold just the footer that a mail gateway added.
        if ownInPage >= 90, pageInOwn < 80 { return .stub }
        if max(ownInPage, pageInOwn) >= 50 { return .same }
        let isNotice = words.contains { $0 == "html" || $0 == "mime" }
        return isNotice || page.words.count * 2 >= words.count ? .stub : .other
    }
}
