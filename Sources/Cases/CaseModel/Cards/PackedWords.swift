/// A few words, each with its last eight letters packed into one integer, the last letter lowest.
/// A sender chooses how many words a scan looks up, so a lookup makes no `String`.
struct PackedWords: ExpressibleByArrayLiteral {
    private let words: [UInt64]

    init(arrayLiteral words: String...) {
        self.words = words.map { $0.utf8.reduce(0) { $0 << 8 | UInt64($1) } }
    }

    func contains(_ word: UInt64) -> Bool {
        var index = 0
        while index < words.count, words[index] != word { index &+= 1 }
        return index < words.count
    }

    /// Whether the packed `text` ends in one of the words.
    func containsEnding(of text: UInt64) -> Bool {
        var index = 0
        while index < words.count {
            let word = words[index]
            if (word ^ text) &<< UInt64(word.leadingZeroBitCount & 56) == 0 { return true }
            index &+= 1
        }
        return false
    }
}
