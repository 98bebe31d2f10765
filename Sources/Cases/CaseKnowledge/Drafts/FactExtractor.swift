/// A number, date, address or link in a text. A model that invents one does the most harm.
struct Fact {
    /// The position in the text's scalars.
    let range: Range<Int>
    /// The same for all spellings that mean the same.
    let key: String
    /// Weaker keys that the fact supports too: "30 %" supports "30", and "3-5" supports "5".
    var implied: [String] = []
}

/// Finds the facts of a text in English or Swedish. The time is linear in the text's length.
enum FactExtractor {
    private struct Word {
        let range: Range<Int>
        /// In lower case.
        let text: String
    }

    private static let months = numbered([
        "january januari jan", "february februari feb", "march mars mar", "april apr", "may maj",
        "june juni jun", "july juli jul", "august augusti aug", "september sep sept",
        "october oktober oct okt", "november nov", "december dec",
    ])
    private static let days = numbered([
        "monday mondays måndag måndagar", "tuesday tuesdays tisdag tisdagar",
        "wednesday wednesdays onsdag onsdagar", "thursday thursdays torsdag torsdagar",
        "friday fridays fredag fredagar", "saturday saturdays lördag lördagar",
        "sunday sundays söndag söndagar", "tomorrow imorgon",
    ])
    /// "One" is left out, because it is seldom a quantity.
    private static let numerals = numbered([
        "", "two två", "three tre", "four fyra", "five fem", "six sex", "seven sju", "eight åtta",
        "nine nio", "ten tio", "eleven elva", "twelve tolv",
    ]).merging([
        "fourteen": 14, "fjorton": 14, "fifteen": 15, "femton": 15, "twenty": 20, "tjugo": 20,
        "thirty": 30, "trettio": 30, "forty": 40, "fyrtio": 40, "fifty": 50, "femtio": 50,
        "sixty": 60, "sextio": 60, "ninety": 90, "nittio": 90, "hundred": 100, "hundra": 100,
        "thousand": 1_000, "tusen": 1_000,
    ]) { $1 }
    private static let separators = Set("()[]<>{}\"*`|;—“”".unicodeScalars)

    private static func numbered(_ spellings: [String]) -> [String: Int] {
        var numbers: [String: Int] = [:]
        for (number, words) in zip(1..., spellings) {
            for word in words.split(separator: " ") { numbers[String(word)] = number }
        }
        return numbers
    }

    /// Returns the facts in order. They don't overlap.
    static func all(in text: [Unicode.Scalar]) -> [Fact] {
        var (facts, words) = ([Fact](), words(in: text)[...])
        while let word = words.popFirst() {
            if let (date, last) = date(word, before: words.prefix(2), in: text) {
                facts.append(date)
                words = words[(last + 1)...]
            } else if let fact = link(word) ?? number(word, in: text) ?? named(word) {
                facts.append(fact)
            }
        }
        return facts
    }

    /// Splits at blanks and brackets, and trims each word's punctuation.
    private static func words(in text: [Unicode.Scalar]) -> [Word] {
        // Scripts without blanks, from U+2E80 up, separate the numbers and links inside them.
        text.split { $0.properties.isWhitespace || separators.contains($0) || $0.value >= 0x2E80 }
            .compactMap { run in
                guard let first = run.firstIndex(where: \.isLetterOrDigit),
                    let last = run.lastIndex(where: \.isLetterOrDigit)
                else { return nil }
                let word = String(String.UnicodeScalarView(run[first...last])).lowercased()
                return Word(range: first..<last + 1, text: word)
            }
    }

    /// Reads "December 24th", "24 december" or "24th of December". Also returns the index of the
    /// date's last word.
    private static func date(
        _ word: Word,
        before next: ArraySlice<Word>,
        in text: [Unicode.Scalar]
    ) -> (Fact, Int)? {
        guard let second = next.first,
            text[word.range.upperBound..<second.range.lowerBound].allSatisfy({ $0 == " " })
        else { return nil }
        let index = second.text == "of" ? next.endIndex - 1 : next.startIndex
        for (month, day) in [(word, next[index]), (next[index], word)] {
            let digits = day.text.prefix { $0.isASCII && $0.isNumber }
            guard let month = months[month.text], let number = Int(digits),
                (1...31).contains(number),
                ["", "st", "nd", "rd", "th", ":a", ":e"].contains(day.text.dropFirst(digits.count))
            else { continue }
            let range = word.range.lowerBound..<next[index].range.upperBound
            let key = "day \(number) of \(month)"
            return (Fact(range: range, key: key, implied: ["month \(month)"]), index)
        }
        return nil
    }

    /// Reads a URL, an email address or a bare host name.
    private static func link(_ word: Word) -> Fact? {
        var rest = word.text[...]
        let hasScheme = rest.prefix { $0 != "/" }.hasSuffix(":") && rest.contains("/")
        for prefix in ["https://", "http://", "mailto:", "www."] where rest.hasPrefix(prefix) {
            rest = rest.dropFirst(prefix.count)
        }
        let host = rest.prefix { !"/?#:".contains($0) }
        let labels = host.split(separator: ".")
        // Abbreviations such as "e.g." and "t.ex." are no hosts.
        let isHost =
            labels.count > 1 && host.contains(where: \.isLetter)
            && labels.last.map { $0.count > 1 && $0.allSatisfy(\.isLetter) } == true
            && (host.count > 4 || host.count < rest.count)
        guard hasScheme || isHost else { return nil }
        return Fact(range: word.range, key: String(rest), implied: [String(host)])
    }

    /// Reads a word with a digit: an amount, a range, a time, a numeric date or a code.
    private static func number(_ word: Word, in text: [Unicode.Scalar]) -> Fact? {
        guard let lastDigit = word.text.lastIndex(where: \.isNumber) else { return nil }
        guard word.text.first?.isNumber == true else {
            return Fact(range: word.range, key: word.text)
        }
        let before = text[..<word.range.lowerBound].suffix(2)
        let after = text[word.range.upperBound...].prefix(2)
        let isListMarker =
            (before.last ?? "\n") == "\n" && word.range.count <= 2
            && (after.elementsEqual(". ".unicodeScalars)
                || after.elementsEqual(") ".unicodeScalars))
        guard !isListMarker else { return nil }
        // A unit or an ending, as in "30-day" or "50kr", is not compared.
        let number = String(word.text[...lastDigit].map { $0 == "–" ? "-" : $0 })
        let ends = number.split(separator: "-").map(String.init)
        let sign = [before.last, after.first { !$0.properties.isWhitespace }].compactMap { $0 }
            .first { $0 == "%" || $0.properties.generalCategory == .currencySymbol }
        return Fact(
            range: word.range,
            key: number + (sign.map(String.init) ?? ""),
            implied: [number] + (ends.count == 2 ? ends : [])
        )
    }

    /// Reads a numeral, a day or a month.
    private static func named(_ word: Word) -> Fact? {
        let stem = String(word.text.prefix { $0 != "-" })
        // Short names of months, such as "may" and "Jan", are also ordinary words.
        let month = stem.count > 3 ? months[stem] : nil
        let key =
            numerals[stem].map { "\($0)" } ?? days[stem].map { "day \($0)" }
            ?? month.map { "month \($0)" }
        return key.map { Fact(range: word.range, key: $0) }
    }
}

extension Unicode.Scalar {
    fileprivate var isLetterOrDigit: Bool {
        properties.isAlphabetic || properties.numericType != nil
    }
}
