/// Finds any number of phrases in one pass over a text. Searches, lists and triggers all use it.
///
/// The phrases form a tree, and the pass follows each branch that the latest words have begun. The
/// cost is the text's length times at most `Phrase.wordsMax`, whatever repeats in the text.
package struct PhraseSet: Sendable {
    private struct Edge: Hashable {
        let node: Int32
        let pattern: Int32
    }

    /// The beginning of a phrase that the text has just before the word number `end`.
    private struct Partial {
        let node: Int32
        let end: Int
        /// The index of its first word among all words of the text, the joined ones included.
        let first: Int
    }

    /// The phrases that `keepsPunctuation`, in at most one set.
    private var punctuated: [PhraseSet] = []
    private var edges: [Edge: Int32] = [:]
    /// For each node, the owners of the phrases that end there.
    private var owners: [[Int]] = [[]]
    /// The numbers of the patterns that match a whole word, or its beginning.
    private var forms: [String: [Int32]] = [:]
    private var prefixes: [String: [Int32]] = [:]
    private var prefixLengths: [Int] = []
    /// One bit for each pair of bytes that may begin a match. Most words need no further look.
    private var openings = [UInt64](repeating: 0, count: 64)

    /// A search reports a phrase by its `owner`.
    package init(_ phrases: [(phrase: Phrase, owner: Int)]) {
        self.init(all: phrases.filter { !$0.phrase.keepsPunctuation })
        let others = phrases.filter { $0.phrase.keepsPunctuation }
        if !others.isEmpty { punctuated = [PhraseSet(all: others)] }
    }

    private init(all phrases: [(phrase: Phrase, owner: Int)]) {
        var numbers: [WordPattern: Int32] = [:]
        for (phrase, owner) in phrases {
            for spelling in phrase.spellings {
                var node: Int32 = 0
                for pattern in spelling {
                    let number = numbers[pattern] ?? Int32(numbers.count)
                    if numbers.updateValue(number, forKey: pattern) == nil { add(pattern, number) }
                    let edge = Edge(node: node, pattern: number)
                    node = edges[edge] ?? Int32(owners.count)
                    if edges.updateValue(node, forKey: edge) == nil { owners.append([]) }
                }
                owners[Int(node)].append(owner)
            }
        }
        prefixLengths = Set(prefixes.keys.map(\.utf8.count)).sorted()
    }

    private mutating func add(_ pattern: WordPattern, _ number: Int32) {
        for form in pattern.forms where pattern.prefix.map(form.hasPrefix) != true {
            forms[form, default: []].append(number)
        }
        if let prefix = pattern.prefix { prefixes[prefix, default: []].append(number) }
        for word in pattern.forms + [pattern.prefix].compactMap(\.self) {
            let bytes = Array(word.utf8.prefix(2)) + [0x20]
            let bit = Self.opening(bytes[0], bytes[1])
            openings[bit >> 6] |= 1 << UInt64(bit & 63)
        }
    }

    private static func opening(_ first: UInt8, _ second: UInt8) -> Int {
        Int(first & 63) << 6 | Int(second & 63)
    }

    /// Calls `found` once for each phrase that one of the texts contains, or once for each of its
    /// spellings.
    package func search(_ texts: [String], found: (_ owner: Int) -> Void) {
        func search(_ set: PhraseSet, keepsPunctuation: Bool) {
            guard !set.edges.isEmpty else { return }
            var isReported = [Bool](repeating: false, count: set.owners.count)
            for text in texts {
                set.scan(SearchWords(text, keepsPunctuation: keepsPunctuation).bytes) { node, _ in
                    if !isReported[node] { for owner in set.owners[node] { found(owner) } }
                    isReported[node] = true
                    return true
                }
            }
        }
        search(self, keepsPunctuation: false)
        for set in punctuated { search(set, keepsPunctuation: true) }
    }

    /// Returns whether a phrase is among `SearchWords.bytes`, which may be those of several texts.
    /// Phrases that keep their punctuation are not looked for.
    package func occurs(inFolded bytes: [UInt8]) -> Bool {
        var isFound = false
        scan(bytes) { _, _ in
            isFound = true
            return false
        }
        return isFound
    }

    /// Returns the first `limit` places of the phrases: ranges of the text's UTF-8 bytes, ascending
    /// by their start. They may overlap. Phrases that keep their punctuation are not looked for.
    package func ranges(in text: SearchWords, limit: Int) -> [Range<Int>] {
        var found: [Range<Int>] = []
        scan(text.bytes) { _, words in
            let (first, last) = (text.words[words.lowerBound], text.words[words.upperBound])
            found.append(first.source.lowerBound..<last.source.upperBound)
            return found.count < limit
        }
        return found.sorted { $0.lowerBound < $1.lowerBound }
    }

    /// Passes each node at which a phrase ends, with the indexes of the words that led there, until
    /// `found` returns false.
    private func scan(_ bytes: [UInt8], found: (_ node: Int, ClosedRange<Int>) -> Bool) {
        // Ascending by `end`.
        var partials: [Partial] = []
        var (offset, index, position) = (0, -1, 0)
        while offset < bytes.count {
            var (start, span) = (offset, 1)
            while offset < bytes.count, bytes[offset] != 0x20 { offset += 1 }
            let end = offset
            offset += 1
            guard start < end else { continue }
            index += 1
            if bytes[start] < 0x20 {
                span = Int(bytes[start])
                start += 1
            } else {
                position += 1
            }
            guard start < end else { continue }
            let bit = Self.opening(bytes[start], start + 1 < end ? bytes[start + 1] : 0x20)
            guard openings[bit >> 6] >> UInt64(bit & 63) & 1 == 1 else { continue }
            let patterns = patterns(of: bytes[start..<end])
            guard !patterns.isEmpty else { continue }
            var before = [Partial(node: 0, end: position - span, first: index)]
            for partial in partials.reversed() {
                guard partial.end >= position - span else { break }
                if partial.end == position - span { before.append(partial) }
            }
            var reached: Set<Int32> = []
            for partial in before {
                for pattern in patterns {
                    guard let node = edges[Edge(node: partial.node, pattern: pattern)],
                        reached.insert(node).inserted
                    else { continue }
                    partials.append(Partial(node: node, end: position, first: partial.first))
                    let isEnd = !owners[Int(node)].isEmpty
                    if isEnd, !found(Int(node), partial.first...index) { return }
                }
            }
            // No word joins more than `spanMax`. Removing half at once keeps the cost linear.
            let half = partials.count / 2
            if half > 0, partials[half].end < position - SearchWords.spanMax {
                partials.removeFirst(half)
            }
        }
    }

    private func patterns(of word: ArraySlice<UInt8>) -> [Int32] {
        var patterns = forms[String(decoding: word, as: UTF8.self)] ?? []
        for length in prefixLengths where length <= word.count {
            patterns += prefixes[String(decoding: word.prefix(length), as: UTF8.self)] ?? []
        }
        return patterns
    }
}
