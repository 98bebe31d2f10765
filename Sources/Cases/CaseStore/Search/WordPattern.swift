/// Finds consecutive words in folded words that each end with a space. Pure.
///
/// The time is linear in the text's length, whatever repeats in it (Knuth, Morris and Pratt). A
/// stranger writes the text, so `a a a …` must not cost its length times the phrase's.
struct WordPattern {
    /// The words between spaces. A prefix has none at its end.
    private let bytes: [UInt8]
    /// For each number of matched bytes, how many of them still match after a mismatch.
    private let fallbacks: [Int]

    /// With `isPrefix`, the last word also matches the longer words that begin with it.
    init(_ words: [String], isPrefix: Bool = false) {
        let end = isPrefix && words.last?.isEmpty == false ? "" : " "
        let bytes = Array((" " + words.joined(separator: " ") + end).utf8)
        var (fallbacks, matched) = ([0, 0], 0)
        for byte in bytes.dropFirst() {
            while matched > 0, bytes[matched] != byte { matched = fallbacks[matched] }
            if bytes[matched] == byte { matched += 1 }
            fallbacks.append(matched)
        }
        (self.bytes, self.fallbacks) = (bytes, fallbacks)
    }

    /// Returns the first `limit` places in `text[..<end]`, without the spaces around them. They
    /// may overlap.
    func places(in text: [UInt8], before end: Int, limit: Int) -> [Range<Int>] {
        // The text's beginning counts as a space.
        var (found, matched, offset): ([Range<Int>], Int, Int) = ([], 1, 0)
        let count = bytes.count
        while offset < end {
            let byte = text[offset]
            offset += 1
            while matched > 0, bytes[matched] != byte { matched = fallbacks[matched] }
            if bytes[matched] == byte { matched += 1 }
            guard matched == count else { continue }
            found.append((offset - count + 1)..<(byte == 0x20 ? offset - 1 : offset))
            guard found.count < limit else { break }
            matched = fallbacks[matched]
        }
        return found
    }

    func occurs(in text: [UInt8]) -> Bool {
        !places(in: text, before: text.count, limit: 1).isEmpty
    }
}
