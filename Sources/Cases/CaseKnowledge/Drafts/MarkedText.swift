/// A language model's words, with marks on the numbers, dates and links that stand in no source.
///
/// The marks only point a reader to likely inventions. A false sentence without such a fact, or with
/// a number that a source uses for something else, gets no mark.
package struct MarkedText: Equatable, Sendable {
    package enum Mark: Equatable, Sendable {
        /// A fact that no source has, or a citation of a source that does not exist.
        case unsupported
        /// A citation of the source with this number, from 1.
        case citation(Int)
    }

    package struct Part: Equatable, Sendable {
        package let text: String
        package let mark: Mark?
    }

    /// A citation such as `[1, 2, 3]` is shorter than this.
    private static let citationScalarsMax = 12

    /// The whole text, in order.
    package private(set) var parts: [Part] = []
    /// The text without its citations, which mean nothing to a customer.
    package private(set) var plain = ""

    /// With `hasCitations`, `[2]` cites the second source. Without, it is a number.
    package init(_ text: String, sources: [String], hasCitations: Bool) {
        var known = Set<String>()
        for fact in sources.lazy.flatMap({ FactExtractor.all(in: Array($0.unicodeScalars)) }) {
            known.formUnion([fact.key] + fact.implied)
        }
        let scalars = Array(text.unicodeScalars)
        var (start, position) = (0, 0)
        while position < scalars.count {
            guard hasCitations, let (numbers, end) = Self.citation(in: scalars, at: position) else {
                position += 1
                continue
            }
            append(Array(scalars[start..<position]), known)
            while plain.last == " " { plain.removeLast() }
            for number in numbers {
                let exists = sources.indices.contains(number - 1)
                parts.append(
                    Part(text: "[\(number)]", mark: exists ? .citation(number) : .unsupported)
                )
            }
            (start, position) = (end, end)
        }
        append(Array(scalars[start...]), known)
        plain = String(plain.drop(while: \.isWhitespace))
    }

    private static func citation(in text: [Unicode.Scalar], at start: Int) -> ([Int], end: Int)? {
        guard text[start] == "[",
            let close = text[start...].prefix(citationScalarsMax).firstIndex(of: "]")
        else { return nil }
        let words = text[start + 1..<close].split { $0 == "," || $0 == " " }
        let numbers = words.compactMap { UInt8(String(String.UnicodeScalarView($0))) }
        guard !words.isEmpty, numbers.count == words.count else { return nil }
        return (numbers.map { Int($0) }, close + 1)
    }

    private mutating func append(_ text: [Unicode.Scalar], _ known: Set<String>) {
        func add(_ range: Range<Int>, _ mark: Mark?) {
            guard !range.isEmpty else { return }
            let piece = String(String.UnicodeScalarView(text[range]))
            parts.append(Part(text: piece, mark: mark))
            plain += piece
        }
        var start = 0
        for fact in FactExtractor.all(in: text) where !known.contains(fact.key) {
            add(start..<fact.range.lowerBound, nil)
            add(fact.range, .unsupported)
            start = fact.range.upperBound
        }
        add(start..<text.count, nil)
    }
}
