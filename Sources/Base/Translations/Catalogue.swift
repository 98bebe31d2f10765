/// The content of a gettext `.po` file.
///
/// Source: the GNU gettext manual, "The Format of PO Files".
struct Catalogue: Sendable {
    struct SyntaxError: Error, CustomStringConvertible {
        let description: String
    }

    /// The forms of each translation, by ``key(_:context:)``. Empty and fuzzy ones are left out.
    private(set) var translations: [String: [String]] = [:]
    private(set) var pluralRule = PluralRule.english

    static func key(_ id: String, context: String?) -> String {
        context.map { "\($0)\u{4}\(id)" } ?? id
    }

    init() {}

    init(po text: String) throws(SyntaxError) {
        var entry: [(keyword: String, text: [UInt8])] = []
        var isFuzzy = false
        let lines = Array(text.utf8).split(separator: 10, omittingEmptySubsequences: false)
        for (number, line) in zip(1..., lines) {
            guard let first = line.first(where: { $0 > 32 }) else { continue }
            let word = String(decoding: line.drop { $0 <= 32 }.prefix { $0 > 32 }, as: UTF8.self)
            let isContinuation = first == UInt8(ascii: "\"")
            if entry.last?.keyword.hasPrefix("msgstr") == true, !isContinuation,
                !word.hasPrefix("msgstr")
            {
                try add(entry, isFuzzy: isFuzzy)
                (entry, isFuzzy) = ([], false)
            }
            if first == UInt8(ascii: "#") {
                if word == "#," { isFuzzy = line.firstRange(of: "fuzzy".utf8) != nil }
                continue
            }
            guard isContinuation ? !entry.isEmpty : word.hasPrefix("msg"),
                let text = Self.unquoted(line)
            else { throw SyntaxError(description: "line \(number) is not a line of a .po file") }
            if isContinuation {
                entry[entry.count - 1].text += text
            } else {
                entry.append((word, text))
            }
        }
        try add(entry, isFuzzy: isFuzzy)
    }

    private mutating func add(
        _ entry: [(keyword: String, text: [UInt8])],
        isFuzzy: Bool
    ) throws(SyntaxError) {
        func texts(_ isWanted: (String) -> Bool) -> [String] {
            entry.filter { isWanted($0.keyword) }.map { String(decoding: $0.text, as: UTF8.self) }
        }
        let forms = texts { $0.hasPrefix("msgstr") }
        guard let id = texts({ $0 == "msgid" }).first, let first = forms.first else { return }
        if !id.isEmpty {
            guard !isFuzzy, !forms.contains("") else { return }
            translations[Self.key(id, context: texts { $0 == "msgctxt" }.first)] = forms
        } else if let start = first.firstRange(of: "plural=")?.upperBound {
            guard let rule = PluralRule(first[start...].prefix { $0 != ";" && $0 != "\n" }) else {
                throw SyntaxError(description: "the formula of Plural-Forms is not valid")
            }
            pluralRule = rule
        }
    }

    /// Returns the text between a line's outer quotes, without its escapes.
    private static func unquoted(_ line: ArraySlice<UInt8>) -> [UInt8]? {
        let quote = UInt8(ascii: "\"")
        guard let start = line.firstIndex(of: quote), let end = line.lastIndex(of: quote),
            start < end
        else { return nil }
        var (text, rest) = ([UInt8](), line[(start + 1)..<end])
        while let byte = rest.popFirst() {
            guard byte == UInt8(ascii: "\\") else {
                text.append(byte)
                continue
            }
            guard let escaped = rest.popFirst() else { return nil }
            text.append([UInt8(ascii: "n"): 10, UInt8(ascii: "t"): 9][escaped] ?? escaped)
        }
        return text
    }
}
