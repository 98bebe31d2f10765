/// Scores articles for a question, by TF-IDF over the pieces of their words.
///
/// In a text a piece weighs (1 + ln count) × (1 + ln((1 + articles) / (1 + articles that have it))).
/// An article scores its highest cosine with the whole question or with one of its sentences. The
/// module's page explains the two departures from the cosine: pairs, and the pivot.
package struct Matcher: Sendable {
    struct Part: Sendable {
        let block: PieceBlock
        /// The position among the scores of each article of the block. -1 leaves it out.
        let positions: [Int]
    }

    private struct Sum {
        var product: Float = 0
        /// The squared weights of the question's pieces that the article has.
        var covered: Float = 0
    }

    /// A sentence counts only if its best article has this share of its squared weights. A floor on
    /// the score would not do: a word scores little in a long article, although it stands there.
    private static let coverageMin: Float = 0.07

    private let parts: [Part]
    /// The weight of a piece, by the number of articles that have it.
    private let rarities: [Float]
    /// The divisor of each article's scores.
    private var lengths: [Float] = []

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
    }

    /// Returns a score for each article: 0 for no likeness, and about 1 for the same words.
    package func scores(for question: Question) -> [Float] {
        highest(of: scoresOfPassages(of: question))
    }

    /// Returns each article's highest score.
    func highest(of rows: [[Float]]) -> [Float] {
        rows.reduce([Float](repeating: 0, count: lengths.count)) { zip($0, $1).map { max($0, $1) } }
    }

    /// Returns a row of the articles' scores for each passage.
    func scoresOfPassages(of question: Question) -> [[Float]] {
        let (passages, count) = (question.passages.map { Pieces([$0]) }, lengths.count)
        var sums = [Sum](repeating: Sum(), count: passages.count * count)
        let squares = sums.withUnsafeMutableBufferPointer { add(passages, to: $0) }
        var rows = passages.map { _ in [Float](repeating: 0, count: count) }
        for (passage, square) in squares.enumerated() where square > 0 {
            let row = sums[(passage * count)...].prefix(count)
            let scores = zip(row, lengths).map { $0.product / ($1 * square.squareRoot()) }
            guard let first = scores.indices.max(by: { scores[$0] < scores[$1] }),
                row[row.startIndex + first].covered >= Self.coverageMin * square
            else { continue }
            rows[passage] = scores
        }
        return rows
    }

    /// Returns for each word the share of its pieces that an article has, from 0 to 1.
    func shares(of words: [Pieces], in article: Int) -> [Float] {
        let own = parts.filter { $0.positions.contains(article) }.map { part in
            Part(block: part.block, positions: part.positions.map { $0 == article ? $0 : -1 })
        }
        let reader = Reader(own, piecesMax: 1)
        defer { reader.deallocate() }
        return words.map { word in
            Float(word.hashes.count { reader.read(piece: $0) > 0 })
                / Float(max(word.hashes.count, 1))
        }
    }

    /// Adds up the products of the weights, in a row of `sums` for each passage. Returns the
    /// passages' squared lengths.
    private func add(_ passages: [Pieces], to sums: UnsafeMutableBufferPointer<Sum>) -> [Float] {
        // In this order, a piece is looked up once for all passages.
        let uses = passages.enumerated().flatMap { passage, pieces in
            zip(pieces.hashes, pieces.counts).map { (hash: $0, count: $1, passage: passage) }
        }.sorted { $0.hash < $1.hash }
        let reader = Reader(parts, piecesMax: 1)
        defer { reader.deallocate() }
        var squares = [Float](repeating: 0, count: passages.count)
        var (current, holders) = (UInt32.max, 0)
        for (hash, count, passage) in uses {
            if hash != current { (current, holders) = (hash, reader.read(piece: hash)) }
            let rarity = rarities[holders]
            let weight = count == 1 ? rarity : rarity * (1 + Self.logarithm(Float(count)))
            let square = hash < Pieces.firstPair ? weight * weight : 0
            squares[passage] += square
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

    /// Touches the bucket in every block, so that the cache misses overlap. In `read` each would
    /// wait for the one before. The sum is stored only so that the compiler keeps the loads.
    private func prefetch(bucket: Int) {
        var (sum, number) = (0, 0)
        while number < parts.count {
            let start = Int(parts[number].block.starts[bucket])
            if start < parts[number].block.entries.count {
                sum &+= Int(parts[number].block.entries[start])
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
