/// The words of an article.
package struct ArticleText: Sendable {
    /// The most bytes of an article's body that count.
    static let bodyBytesMax = 16 << 10

    package let title: String
    package let questions: [String]
    package let body: String

    /// `body` is Markdown. Only its start counts, without the addresses of links and images.
    package init(title: String, questions: [String] = [], body: String = "") {
        (self.title, self.questions) = (title, questions)
        self.body = String(Self.withoutAddresses(body).prefix(bytes: Self.bodyBytesMax))
    }

    /// Drops `](address)`, `{#anchor}` and `://address`, each up to the next white space at most.
    /// Their pieces would make all articles with images alike.
    private static func withoutAddresses(_ text: String) -> String {
        var (kept, isAddress) = ([UInt8](), false)
        var (last, beforeLast): (UInt8, UInt8) = (0, 0)
        for byte in text.utf8 {
            if isAddress { isAddress = byte > 0x20 && byte != 0x29 && byte != 0x7D }
            if !isAddress {
                guard kept.count <= bodyBytesMax + 4 else { break }
                let isURL = beforeLast == 0x3A && last == 0x2F && byte == 0x2F
                isAddress = isURL || last == 0x5D && byte == 0x28 || last == 0x7B && byte == 0x23
                // The scheme goes too.
                while isURL, let end = kept.last, end == 0x3A || end == 0x2F || (0x61...0x7A) ~= end
                {
                    kept.removeLast()
                }
                if !isAddress { kept.append(byte) }
            }
            (beforeLast, last) = (last, byte)
        }
        return String(decoding: kept, as: UTF8.self)
    }
}

/// The pieces of all articles, in blocks, so that a change of one article cuts only its block
/// again. It holds no weights: a `Matcher` derives them from the articles that it may see.
package struct PieceIndex<Key: Hashable & Sendable>: Sendable {
    private var blocks: [(keys: [Key], block: PieceBlock)] = []

    package init() {}

    /// Makes the index hold exactly the given articles.
    ///
    /// - Parameters:
    ///   - keys: one for each article. An article's key must change whenever its words do.
    ///   - text: returns the words of the article at a position in `keys`.
    package mutating func update(to keys: [Key], text: (Int) -> ArticleText) {
        let wanted = Set(keys)
        blocks.removeAll { !$0.keys.allSatisfy(wanted.contains) }
        guard blocks.reduce(0, { $0 + $1.keys.count }) < keys.count else { return }
        blocks.removeAll { $0.keys.count < PieceBlock.articlesMax }
        let held = Set(blocks.flatMap(\.keys))
        var missing = keys.indices.filter { !held.contains(keys[$0]) }[...]
        while !missing.isEmpty {
            let next = missing.prefix(PieceBlock.articlesMax)
            blocks.append((next.map { keys[$0] }, PieceBlock(next.map(text))))
            missing = missing.dropFirst(next.count)
        }
    }

    /// Returns a matcher whose scores are those of an index that holds nothing but `keys`.
    package func matcher(for keys: [Key]) -> Matcher {
        let positions = Dictionary(zip(keys, keys.indices)) { first, _ in first }
        let parts = blocks.map { keys, block in
            Matcher.Part(block: block, positions: keys.map { positions[$0] ?? -1 })
        }
        return Matcher(parts.filter { $0.positions.contains { $0 >= 0 } }, count: keys.count)
    }
}

/// An inverted index of up to 32 articles, with two bytes for each piece of each article.
///
/// The upper 15 bits of a piece's hash select a bucket. An entry holds the other 7 bits, then the
/// article in 5 bits, then the level of the count in 4.
struct PieceBlock: Sendable {
    static let articlesMax = 32
    static let bucketCount = 1 << 15
    static let piecesOfBucket = 1 << 7
    /// The most pieces of one article. It bounds 2,000 articles to 40 MB, and 16 kB of English have
    /// about as many.
    static let piecesMax = 8_192
    /// The most bytes that count of an article's title and questions.
    static let textBytesMax = 32 << 10
    /// The count that each level stands for. Only the logarithm of a count matters.
    static let levels: [UInt32] = [1, 2, 3, 4, 5, 6, 8, 10, 13, 17, 24, 34, 50, 80, 140, 256]
    private static let levelOfCount = (0...256).map { count in
        UInt32(levels.lastIndex { $0 <= count } ?? 0)
    }

    /// The position in `entries` at which each bucket begins, and their end.
    let starts: [UInt32]
    let entries: [UInt16]
    /// For each article, the share of its words' pieces that it has kept. 1 unless it is too long.
    let keptShares: [Float]

    init(_ articles: [ArticleText]) {
        precondition(articles.count <= Self.articlesMax)
        // Each posting is a bucket in the upper half, and an entry in the lower.
        var postings: [UInt32] = []
        postings.reserveCapacity(articles.count * Self.piecesMax)
        keptShares = articles.enumerated().map { number, article in
            let head = ([article.title] + article.questions).joined(separator: "\n")
            let pieces = Pieces([head.prefix(bytes: Self.textBytesMax), article.body[...]])
            return Self.append(pieces, of: UInt32(number), to: &postings)
        }
        var starts = [UInt32](repeating: 0, count: Self.bucketCount + 1)
        entries = [UInt16](unsafeUninitializedCapacity: postings.count) { entries, count in
            starts.withUnsafeMutableBufferPointer { starts in
                for posting in postings { starts[Int(posting >> 16)] += 1 }
                for bucket in 0..<Self.bucketCount { starts[bucket + 1] += starts[bucket] }
                for posting in postings {
                    starts[Int(posting >> 16)] -= 1
                    entries[Int(starts[Int(posting >> 16)])] = UInt16(posting & 0xFFFF)
                }
            }
            count = postings.count
        }
        self.starts = starts
    }

    /// Appends at most `piecesMax` postings. A longer article loses pieces that stand only once in
    /// its body, pairs first. The hash picks them, so that words from all over the text remain.
    /// Returns the share of the pieces that remain, without pairs.
    private static func append(
        _ pieces: Pieces,
        of article: UInt32,
        to postings: inout [UInt32]
    ) -> Float {
        let (hashes, counts) = (pieces.hashes, pieces.counts)
        func rank(_ position: Int) -> Int {
            let hash = hashes[position]
            let kind =
                position < pieces.leadingCount
                ? 0 : counts[position] > 1 ? 1 : hash < Pieces.firstPair ? 2 : 3
            return kind << 8 | Int(hash & 0xFF)
        }
        var firstDropped = Int.max
        if hashes.count > piecesMax {
            var sizes = [Int](repeating: 0, count: 4 << 8)
            for position in hashes.indices { sizes[rank(position)] += 1 }
            var kept = 0
            firstDropped =
                sizes.prefix { size in
                    kept += size
                    return kept <= piecesMax
                }.count
        }
        let levels = levelOfCount
        var kept = 0
        for position in hashes.indices where rank(position) < firstDropped {
            let level = levels[Int(min(counts[position], 256))]
            postings.append(hashes[position] << 9 | article << 4 | level)
            if hashes[position] < Pieces.firstPair { kept += 1 }
        }
        guard firstDropped < .max else { return 1 }
        return Float(kept) / Float(max(hashes.count { $0 < Pieces.firstPair }, 1))
    }
}
