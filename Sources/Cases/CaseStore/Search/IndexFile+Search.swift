import CaseModel
import Primitives
import ReplicaStore

/// A search in the terms of one index file.
struct IndexQuery {
    /// A condition on a row's text: it has one of the patterns.
    struct Check {
        var patterns: [WordPattern]

        /// Subtracts the bytes that it may have read from `bytesLeft`.
        func passes(_ text: [UInt8], _ bytesLeft: inout Int) -> Bool {
            bytesLeft -= text.count
            return patterns.contains { $0.occurs(in: text) }
        }
    }

    /// The conditions in FTS5's syntax that it answers row by row.
    var parts: [String] = []
    /// The clause that leaves rows out. FTS5 takes it only after another condition.
    var exclusion = ""
    /// The beginnings of too many words to list, each both in FTS5's syntax and as a check.
    var prefixes: [(part: String, check: Check)] = []
    /// The index has no positions, so the order of words is checked in the row's text.
    var phrases: [Check] = []
}

/// Translates a search into FTS5's queries.
///
/// The vocabulary also has the words of cases that the caller may not read. So it only decides how
/// candidates are found, never which.
extension IndexFile {
    /// A case that has all the words, and whether those of every term are in their order.
    typealias Candidate = (id: CaseID, hasPhrases: Bool)

    /// A prefix of fewer words is searched as their list. FTS5's own prefix query reads all its hits
    /// before it returns the first: 7 ms for 28,000 rows.
    static let expansionsMax = 32
    /// The maximum number of such queries in a search. Further prefixes are checked like phrases.
    private static let prefixQueriesMax = 2
    /// Reading rows is cheaper than a prefix query while one in this many has the prefix.
    private static let rowsPerHitMax = 8

    func translate(_ query: TextQuery) throws(StoreError) -> IndexQuery {
        func anyOf(_ words: [String]) -> String { "(\(words.joined(separator: " OR ")))" }
        var result = IndexQuery(parts: query.labels.map { anyOf($0.map { Self.quoted($0.word) }) })
        for term in query.requiredTerms {
            guard let last = term.words.last else { continue }
            let number = term.number.isEmpty ? [] : [term.number]
            func part(_ words: [String]) -> String { anyOf(words + number.map(Self.quoted)) }
            func check(_ words: [String]) -> IndexQuery.Check {
                let pattern = WordPattern(words, isPrefix: term.endsInPrefix)
                return IndexQuery.Check(patterns: [pattern] + number.map { WordPattern([$0]) })
            }
            result.parts += term.words.dropLast().map { part([Self.quoted($0)]) }
            if term.words.count > 1 { result.phrases.append(check(term.words)) }
            if let words = term.endsInPrefix ? try expansions(of: last) : [last] {
                result.parts.append(part(words.map(Self.quoted)))
            } else if result.prefixes.count < Self.prefixQueriesMax {
                result.prefixes.append((part([Self.quoted(last) + "*"]), check([last])))
            } else {
                result.phrases.append(check([last]))
            }
        }
        if !query.customerIdentities.isEmpty {
            let known = query.customerIdentities.map { Self.quoted(IndexLabel.requester($0).word) }
            for term in query.customer.prefix(TextQuery.termsMax) {
                guard let last = term.words.last else { continue }
                let words = term.endsInPrefix ? try expansions(of: last) : [last]
                let end = anyOf(words?.map(Self.quoted) ?? [Self.quoted(last) + "*"])
                let all = (term.words.dropLast().map(Self.quoted) + [end]).joined(
                    separator: " AND "
                )
                let number = term.number.isEmpty ? [] : [Self.quoted(term.number)]
                result.parts.append(anyOf([all] + number + known))
            }
        }
        // The index knows no order of words, so it can't exclude a phrase.
        let excluded = query.excluded.prefix(TextQuery.termsMax).filter { $0.words.count == 1 }
        if !excluded.isEmpty {
            result.exclusion = " NOT " + anyOf(excluded.flatMap(\.words).map(Self.quoted))
        }
        // FTS5 walks a word's rows once for each time that it is named.
        result.parts = Set(result.parts).sorted()
        return result
    }

    /// Keeps only the bytes that the tokenizer takes for one word, so no text can be syntax.
    private static func quoted(_ word: String) -> String {
        let kept = word.utf8.filter {
            $0 >= 0x80 || $0 == 0x5F || $0 &- 0x61 < 26 || $0 &- 0x30 < 10
        }
        return "\"\(String(decoding: kept, as: UTF8.self))\""
    }

    /// Returns the prefix and all indexed words that begin with it, or nil if they are too many.
    /// Each is found by a seek.
    private func expansions(of prefix: String) throws(StoreError) -> [String]? {
        try file.read { db throws(StoreError) in
            var words = [prefix]
            let select = "SELECT term FROM vocabulary WHERE term >= ? LIMIT 1"
            while words.count < Self.expansionsMax, let last = words.last,
                let next = try SQLConnection(db).first(
                    select,
                    last + "\u{1}",
                    read: { $0.text(0) }
                ),
                next.utf8.starts(with: prefix.utf8)
            {
                words.append(next)
            }
            return words.count < Self.expansionsMax ? words : nil
        }
    }

    /// Returns the newest `limit` candidates in `rows`. Returns fewer, but at least one, if checking
    /// their texts uses up `bytesLeft`.
    func candidates(
        _ query: IndexQuery,
        among rows: Range<Int64>,
        in shard: ShardID,
        limit: Int,
        bytesLeft: inout Int
    ) throws(StoreError) -> [Candidate] {
        try file.read { db throws(StoreError) in
            var (found, below): ([Candidate], Int64) = ([], rows.upperBound)
            /// Returns false if too few rows pass `checks` to go on.
            func scan(_ parts: [String], _ checks: [IndexQuery.Check]) throws(StoreError) -> Bool {
                let all = "(\(parts.joined(separator: " AND ")))\(query.exclusion)"
                let select = try SQLConnection(db).statement(
                    """
                    SELECT rowid, \(checks.isEmpty && query.phrases.isEmpty ? "''" : "text")
                    FROM words WHERE \(parts.isEmpty ? "? = ''" : "words MATCH ?")
                    AND rowid >= ? AND rowid < ? ORDER BY rowid DESC
                    """,
                    [parts.isEmpty ? "" : all, rows.lowerBound, below]
                )
                defer { select.reset() }
                var misses = 0
                while found.count < limit, bytesLeft > 0, try select.step() {
                    let (id, text) = (try Self.id(select, in: shard), select.bytes(1))
                    below = id.indexRow
                    if checks.allSatisfy({ $0.passes(text, &bytesLeft) }) {
                        found.append((id, query.phrases.allSatisfy { $0.passes(text, &bytesLeft) }))
                    } else if bytesLeft <= 0 {
                        found.append((id, false))
                    } else {
                        misses += 1
                        if misses >= Self.rowsPerHitMax * (found.count + 4) { return false }
                    }
                }
                return true
            }
            // The prefixes for which FTS5 is slow are common, so the newest rows soon fill a page.
            let canScan = !query.parts.isEmpty || query.exclusion.isEmpty
            if canScan, try scan(query.parts, query.prefixes.map(\.check)) { return found }
            _ = try scan(query.parts + query.prefixes.map(\.part), [])
            return found
        }
    }
}
