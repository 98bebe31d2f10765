/// Proves that an idempotency key is new, without reading the file. It is a Bloom filter that keeps
/// a key's bits in one word (Putze, Sanders and Singler, 2007).
///
/// It never denies a key that was inserted. At its capacity it mistakes one new key in 2,000 for a
/// known one, which costs a lookup and changes no result.
struct KeyFilter {
    /// The most keys that a filter is built from. Reading them takes about 30 ms, and the filter
    /// takes 4 MiB. A shard with more keys looks each new one up in its file.
    static let keysMax = 1 << 19
    private static let wordsMin = 1_024
    private static let keysPerWord = 2

    private var words: [UInt64]
    private var insertionsLeft: Int

    /// True if the filter should be built anew, larger or without the keys that have expired.
    var isFull: Bool { insertionsLeft <= 0 }

    /// `prefixes` are the first 8 bytes of all keys' digests, or of more than `keysMax` of them.
    init(_ prefixes: [UInt64]) {
        guard prefixes.count <= Self.keysMax else {
            (words, insertionsLeft) = ([.max], Self.keysMax)
            return
        }
        words = Array(repeating: 0, count: max(Self.wordsMin, prefixes.count))
        insertionsLeft = words.count * Self.keysPerWord
        for prefix in prefixes { insert(prefix) }
    }

    mutating func insert(_ prefix: UInt64) {
        words[slot(of: prefix)] |= Self.bits(of: prefix)
        insertionsLeft -= 1
    }

    func mayContain(_ prefix: UInt64) -> Bool {
        Self.bits(of: prefix) & ~words[slot(of: prefix)] == 0
    }

    private func slot(of prefix: UInt64) -> Int {
        Int(prefix.multipliedFullWidth(by: UInt64(words.count)).high)
    }

    /// Skips the lowest ten bits, because they choose the shard of a new case.
    private static func bits(of prefix: UInt64) -> UInt64 {
        stride(from: 10, to: 40, by: 6).reduce(0) { $0 | 1 << (prefix >> UInt64($1) & 63) }
    }
}
