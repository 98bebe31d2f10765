import CaseAPI
import CaseStore
import WordMatch

/// Finds a search's terms in the texts of one case, and cuts the passages that show them. Pure.
struct Passages {
    /// The maximum number of passages of a case.
    static let countMax = 3
    /// A passage has about this many bytes, of which `leadBytes` come before its first match.
    static let (bytesMax, leadBytes) = (200, 60)

    private struct Match {
        let text: CaseText
        let words: SearchWords
        /// The indexes of the terms that the text has.
        let terms: [Int]
    }

    private let terms: [SearchTerm]
    private var matches: [Match] = []

    init(of terms: [SearchTerm], in texts: [CaseText]) {
        self.terms = terms
        guard !terms.isEmpty else { return }
        for text in texts {
            let words = SearchWords(text.text)
            let found = terms.indices.filter { terms[$0].occurs(in: words) }
            if !found.isEmpty { matches.append(Match(text: text, words: words, terms: found)) }
        }
    }

    var hasAllTerms: Bool { Set(matches.flatMap(\.terms)).count == terms.count }
    var hasAnyTerm: Bool { !matches.isEmpty }

    /// Returns the fewest passages that show the terms, in the order of their entries. A term in
    /// the title needs none, but one message is shown if any matches.
    func best(title: String) -> [(entry: UInt64, runs: [TextRun])] {
        func isTitle(_ match: Match) -> Bool { match.text.entry == 0 && match.text.text == title }
        var missing = Set(terms.indices).subtracting(matches.filter(isTitle).flatMap(\.terms))
        var chosen: [(entry: UInt64, runs: [TextRun])] = []
        while chosen.count < Self.countMax, !missing.isEmpty || chosen.isEmpty {
            // The most new terms win, then a message over a detail, then the most terms, and then
            // the earliest message, because later ones often quote it.
            func rank(_ match: Match) -> (Int, Int, Int, UInt64) {
                (
                    match.terms.count(where: missing.contains), match.text.entry > 0 ? 1 : 0,
                    match.terms.count, .max - match.text.entry
                )
            }
            guard let match = matches.max(by: { rank($0) < rank($1) }) else { break }
            let places = Dictionary(
                uniqueKeysWithValues: match.terms.map { ($0, terms[$0].ranges(in: match.words)) }
            )
            let new = places.filter { missing.contains($0.key) }
            guard !new.isEmpty || chosen.isEmpty && match.text.entry > 0 else { break }
            let first = (new.isEmpty ? places : new).values.map(\.[0].lowerBound).min() ?? 0
            let bytes = Array(match.text.text.utf8)
            let window = Self.window(around: first, in: bytes)
            let marks = Array(places.values.joined())
            chosen.append((match.text.entry, Self.runs(bytes, window, marks)))
            missing = missing.filter { term in
                !(places[term] ?? []).contains { window.contains($0.lowerBound) }
            }
        }
        return chosen.sorted { $0.entry < $1.entry }
    }

    /// Returns a whole text, such as a title, with the terms and the parts of words marked.
    static func marking(
        _ terms: [SearchTerm],
        _ parts: SubstringFilter?,
        in text: String
    ) -> [TextRun] {
        let (words, bytes) = (SearchWords(text), Array(text.utf8))
        let marks = terms.flatMap { $0.ranges(in: words) } + (parts?.ranges(in: text) ?? [])
        return runs(bytes, bytes.indices, marks)
    }

    /// Returns a passage without marks from the start of a text.
    static func beginning(of text: String) -> [TextRun] {
        let bytes = Array(text.utf8)
        return runs(bytes, window(around: 0, in: bytes), [])
    }

    /// Returns the bytes to show around `offset`. They begin and end between words, or between
    /// characters where the script has no spaces.
    private static func window(around offset: Int, in bytes: [UInt8]) -> Range<Int> {
        var start = max(0, min(offset - leadBytes, bytes.count - bytesMax))
        var end = min(bytes.count, start + bytesMax)
        if start > 0 { start = bytes[start..<offset].firstIndex(where: isSpace) ?? start }
        if end < bytes.count {
            end = bytes[(end - leadBytes / 2)..<end].lastIndex(where: isSpace) ?? end
        }
        while start < offset, UTF8.isContinuation(bytes[start]) { start += 1 }
        while end < bytes.count, UTF8.isContinuation(bytes[end]) { end += 1 }
        return start..<end
    }

    /// Splits `window` at the marks, which may overlap, and puts it on one line.
    private static func runs(
        _ bytes: [UInt8],
        _ window: Range<Int>,
        _ marks: [Range<Int>]
    ) -> [TextRun] {
        var isMarked = [Bool](repeating: false, count: window.count)
        for mark in marks {
            for index in mark.clamped(to: window) { isMarked[index - window.lowerBound] = true }
        }
        var runs: [(bytes: [UInt8], isMatch: Bool)] = []
        func add(_ piece: some Sequence<UInt8>, isMatch: Bool) {
            if runs.last?.isMatch != isMatch { runs.append(([], isMatch)) }
            runs[runs.count - 1].bytes += piece
        }
        if window.lowerBound > 0 { add("…".utf8, isMatch: false) }
        for (index, isMatch) in zip(window, isMarked) {
            let byte = bytes[index]
            if isSpace(byte), index == window.lowerBound || isSpace(bytes[index - 1]) { continue }
            add(CollectionOfOne(isSpace(byte) ? 0x20 : byte), isMatch: isMatch)
        }
        if window.upperBound < bytes.count { add("…".utf8, isMatch: false) }
        return runs.map { run in
            .with {
                ($0.text, $0.isMatch) = (String(decoding: run.bytes, as: UTF8.self), run.isMatch)
            }
        }
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte <= 0x20 }
}
