/// Splits a query into words, "quoted phrases" and `key:value` pairs. Any text is valid, and the
/// cost is linear.
enum SearchSyntax {
    /// The rest of a longer query is ignored.
    static let bytesMax = 1_024

    struct Part: Equatable {
        /// The text before the colon. Nil if the part is no pair.
        var key: String?
        var value: String
        var isQuoted = false
        /// True if a dash stood before it, and before a letter or quotation mark.
        var isNegated = false

        /// The part without its dash and quotation marks.
        var text: String { key.map { "\($0):\(value)" } ?? value }

        /// True for the operators and comparisons of other products, and for a pair that is no
        /// link or time of day.
        var looksLikeSyntax: Bool {
            guard let key else {
                let rest = value.drop(while: \.isLetter)
                let compares = value.first?.isLetter == true && ["<", ">"].contains(rest.first)
                return !isQuoted && (compares || ["OR", "NOT"].contains(value))
            }
            return key.allSatisfy { $0.isLetter || "-_".contains($0) } && !value.hasPrefix("/")
        }
    }

    /// Keyboards and phones of different countries type different quotation marks.
    private static let quotes = Set("\"“”„«»".unicodeScalars)

    /// A quotation mark opens a phrase only at the start of a word or value, so that `27" screen`
    /// has none. An unclosed phrase runs to the end.
    static func parts(of query: String) -> [Part] {
        var bytes = 0
        let kept = query.unicodeScalars.prefix {
            bytes += UTF8.width($0)
            return bytes <= bytesMax
        }
        var rest = Array(kept)[...]
        func take(while isTaken: (Unicode.Scalar) -> Bool) -> String {
            let taken = rest.prefix(while: isTaken)
            rest = rest.dropFirst(taken.count)
            return String(String.UnicodeScalarView(taken))
        }
        var parts: [Part] = []
        while true {
            _ = take(while: isSpace)
            let isNegated =
                rest.first == "-"
                && rest.dropFirst().first.map { $0.properties.isAlphabetic || quotes.contains($0) }
                    == true
            if isNegated { rest.removeFirst() }
            guard let first = rest.first else { return parts }
            var part = Part(value: "")
            if !quotes.contains(first) { part.value = take { !isSpace($0) && $0 != ":" } }
            if !part.value.isEmpty, rest.first == ":", rest.dropFirst().first.map(isSpace) == false
            {
                part = Part(key: part.value, value: "")
                rest.removeFirst()
            }
            if part.value.isEmpty, rest.first.map(quotes.contains) == true {
                rest.removeFirst()
                (part.value, part.isQuoted) = (take { !quotes.contains($0) }, true)
                rest = rest.dropFirst()
            } else {
                part.value += take { !isSpace($0) }
            }
            part.isNegated = isNegated
            parts.append(part)
        }
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value < 0x20 || scalar.properties.isWhitespace
    }
}
