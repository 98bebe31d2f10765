/// Scores articles for a question, by TF-IDF over the pieces of their words.
///
/// In a text a piece weighs (1 + ln count) × (1 + ln((1 + articles) / (1 + articles that have it))).
/// An article scores its highest cosine with the whole question or with one of its sentences. The
/// module's page explains the departures from the cosine: pairs, the pivot, and lighter grammar.
package struct Matcher: Sendable {
    struct Part: Sendable {
        let block: PieceBlock
        /// The position among the scores of each article of the block. -1 leaves it out.
        let positions: [Int]
    }

    private struct Sum {
        var product: Float = 0
        /// The squared weights of the pieces of the question's topic words that the article has.
        var covered: Float = 0
    }

    /// The pieces of a passage, and those of them that belong to its `TopicWords`.
    private typealias Passage = (pieces: Pieces, topic: Set<UInt32>)

    /// The squared length of a passage, and of its topic words alone.
    private typealias Squares = (all: Float, topic: Float)

    /// The factors for a question's pairs, and for its pieces that belong to no topic word.
    private static let (pairFactor, grammarFactor): (Float, Float) = (1.3, 0.4)
    /// A match is weak if its score, times the share of the topic words that the article has, is
    /// less than this. A floor on the score would not do: a word scores little in a long article,
    /// although it stands there.
    private static let strengthMin: Float = 0.006
    /// Fewer articles than this answer fewer questions, so the minimum rises, up to five times.
    private static let (manyArticles, scarcityMax): (Float, Float) = (20, 5)

    private let parts: [Part]
    /// The weight of a piece, by the number of articles that have it.
    private let rarities: [Float]
    /// The divisor of each article's scores.
    private var lengths: [Float] = []
    /// The least strength of a match with each article.
    private var strengthsMin: [Float] = []

    /// Indexes a fixed list of articles.
    package init(_ articles: [ArticleText]) {
        var index = PieceIndex<Int>()
        index.update(to: Array(articles.indices)) { articles[$0] }
        self = index.matcher(for: Array(articles.indices))
    }

    init(_ parts: [Part], count: Int) {
        self.parts = parts
        rarities = (0...count).map { 1 + Self.logarithm(Float(1 + count) / Float(1 + $0)) }
        let plain = squaredLengths(count: count).map { $0.squareRoot() }
        let mean = plain.reduce(0, +) / Float(max(count, 1))
        // The pivot: length^¾ × mean^¼. Plain cosines favour the shortest articles.
        lengths = plain.map { $0 > 0 ? $0 * (mean / $0).squareRoot().squareRoot() : 1 }
        let scarcity = min(max(Self.manyArticles / Float(max(count, 1)), 1), Self.scarcityMax)
        strengthsMin = lengths.map { _ in Self.strengthMin * scarcity }
        // An article that has lost pieces has lost both score and share of the words.
        for part in parts {
            for (article, kept) in zip(part.positions, part.block.keptShares) where article >= 0 {
                strengthsMin[article] *= kept * kept
            }
        }
    }

    /// Returns a score for each article: 0 for a weak match, and about 1 for the same words.
    package func scores(for question: Question) -> [Float] {
        let passages: [Passage] = question.passages.compactMap { text in
            let words = TopicWords.of(text)
            return words.isEmpty ? nil : (Pieces([text]), Set(Pieces(words).hashes))
        }
        let count = lengths.count
        var sums = [Sum](repeating: Sum(), count: passages.count * count)
        let squares = sums.withUnsafeMutableBufferPointer { add(passages, to: $0) }
        var scores = [Float](repeating: 0, count: count)
        for (passage, square) in squares.enumerated() where square.topic > 0 {
            let length = square.all.squareRoot()
            for article in 0..<count {
                let sum = sums[passage * count + article]
                let score = sum.product / (lengths[article] * length)
                guard score * sum.covered >= strengthsMin[article] * square.topic else { continue }
                scores[article] = max(scores[article], score)
            }
        }
        return scores
    }

    /// Adds up the products of the weights, in a row of `sums` for each passage. Returns the
    /// passages' squared lengths.
    private func add(_ passages: [Passage], to sums: UnsafeMutableBufferPointer<Sum>) -> [Squares] {
        // In this order, a piece is looked up once for all passages.
        let uses = passages.enumerated().flatMap { number, passage in
            zip(passage.pieces.hashes, passage.pieces.counts)
                .map { (hash: $0, count: $1, passage: number) }
        }.sorted { $0.hash < $1.hash }
        let reader = Reader(parts, piecesMax: 1)
        defer { reader.deallocate() }
        var squares = [Squares](repeating: (0, 0), count: passages.count)
        var (current, holders) = (UInt32.max, 0)
        for (hash, count, passage) in uses {
            if hash != current { (current, holders) = (hash, reader.read(piece: hash)) }
            let rarity = rarities[holders]
            let isPair = hash >= Pieces.firstPair
            let isTopic = !isPair && passages[passage].topic.contains(hash)
            var weight = rarity * (isPair ? Self.pairFactor : isTopic ? 1 : Self.grammarFactor)
            if count > 1 { weight *= 1 + Self.logarithm(Float(count)) }
            let square = isTopic ? weight * weight : 0
            squares[passage].all += isPair ? 0 : weight * weight
            squares[passage].topic += square
            let (row, end) = (passage * lengths.count, reader.hits + holders)
            var hit = reader.hits
            while hit < end {
                sums[row + hit.pointee.article].product += weight * rarity * hit.pointee.weight
                sums[row + hit.pointee.article].covered += square
                hit += 1
            }
        }
        return squares
    }

    /// Sums the squared weights of each article's pieces, without pairs. It goes bucket by bucket,
    /// and so needs no table of all pieces.
    private func squaredLengths(count: Int) -> [Float] {
        let reader = Reader(parts, piecesMax: PieceBlock.piecesOfBucket)
        defer { reader.deallocate() }
        var sums = [Float](repeating: 0, count: count)
        var holders = [Int](repeating: 0, count: PieceBlock.piecesOfBucket)
        for bucket in 0..<Int(Pieces.firstPair) / PieceBlock.piecesOfBucket {
            let found = reader.read(bucket: bucket)
            guard found > 0 else { continue }
            let hits = UnsafeBufferPointer(start: reader.hits, count: found)
            for hit in hits { holders[Int(hit.piece)] += 1 }
            for hit in hits {
                let weight = rarities[holders[Int(hit.piece)]] * hit.weight
                sums[hit.article] += weight * weight
            }
            for hit in hits { holders[Int(hit.piece)] = 0 }
        }
        return sums
    }

    /// The natural logarithm of a positive number. A pure module can't import the C library.
    fileprivate static func logarithm(_ number: Float) -> Float {
        let ratio = (number.significand - 1) / (number.significand + 1)
        let square = ratio * ratio
        let series = 1 + square * (1 / 3 + square * (1 / 5 + square * (1 / 7 + square / 9)))
        return Float(number.exponent) * 0.693_147_2 + 2 * ratio * series
    }
}

/// Reads the entries of all blocks. Nothing else does, so an article that a matcher leaves out
/// affects none of its scores.
private struct Reader {
    struct Hit {
        let article: Int
        /// The piece's number in its bucket.
        let piece: Int32
        /// 1 + ln count.
        let weight: Float
    }

    private static let levelWeights = PieceBlock.levels.map { 1 + Matcher.logarithm(Float($0)) }

    /// The entries that the last `read` found.
    let hits: UnsafeMutablePointer<Hit>
    private let parts: [Matcher.Part]

    /// Makes room for reads of up to `piecesMax` pieces each.
    init(_ parts: [Matcher.Part], piecesMax: Int) {
        self.parts = parts
        // An article has each piece at most once.
        hits = .allocate(capacity: max(parts.count, 1) * PieceBlock.articlesMax * piecesMax)
    }

    func deallocate() { hits.deallocate() }

    /// Returns the number of articles that have a piece.
    func read(piece hash: UInt32) -> Int {
        prefetch(bucket: Int(hash >> 7))
        return read(bucket: Int(hash >> 7), piece: Int(hash & 0x7F))
    }

    /// Touches both ends of the bucket in every block, so that the cache misses overlap. In `read` each would
    /// wait for the one before. The sum is stored only so that the compiler keeps the loads.
    private func prefetch(bucket: Int) {
        var (sum, number) = (0, 0)
        while number < parts.count {
            let start = Int(parts[number].block.starts[bucket])
            let end = Int(parts[number].block.starts[bucket + 1])
            if start < end {
                sum &+= Int(parts[number].block.entries[start])
                sum &+= Int(parts[number].block.entries[end - 1])
            }
            number += 1
        }
        hits[0] = Hit(article: sum, piece: 0, weight: 0)
    }

    /// Returns the number of entries. A `piece` of -1 stands for all of the bucket.
    func read(bucket: Int, piece: Int = -1) -> Int {
        let (hits, weights) = (hits, Self.levelWeights)
        var (count, number) = (0, 0)
        while number < parts.count {
            let part = parts[number]
            var position = Int(part.block.starts[bucket])
            let end = Int(part.block.starts[bucket + 1])
            while position < end {
                let entry = Int(part.block.entries[position])
                position += 1
                guard piece < 0 || entry >> 9 == piece else { continue }
                let article = part.positions[entry >> 4 & 0x1F]
                guard article >= 0 else { continue }
                hits[count] = Hit(
                    article: article,
                    piece: Int32(entry >> 9),
                    weight: weights[entry & 0xF]
                )
                count += 1
            }
            number += 1
        }
        return count
    }
}
