import CaseModel
import Primitives
import ReplicaStore
import WordMatch

/// A search in the terms of one index file.
struct IndexQuery {
    /// The conditions in FTS5's syntax that it answers row by row.
    var parts: [String] = []
    /// The clause that leaves rows out. FTS5 takes it only after another condition.
    var exclusion = ""
    /// The beginnings of too many words to list, each both in FTS5's syntax and as its term.
    var prefixes: [(part: String, term: SearchTerm)] = []
    /// The index has no positions, so the order of words is checked in the row's text.
    var phrases: [SearchTerm] = []
}

/// Translates a search into FTS5's queries.
///
/// The vocabulary also has the words of cases that the caller may not read. So it only decides how
/// candidates are found, never which.
extension IndexFile {
    /// A case that has all the words, and whether those of every term are in their order.
    typealias Candidate = (id: CaseID, hasPhrases: Bool)

    /// A prefix of fewer words is searched as their list. FTS5's own prefix query reads all its hits
    /// before it returns the first: 7 ms for 28,000 rows. Listing a word costs as much as 500 hits.
    static let expansionsMax = 8
    /// The maximum number of such queries in a search. Further prefixes are checked like phrases.
    private static let prefixQueriesMax = 2
    /// Reading rows is cheaper than a prefix query while one in this many has the prefix.
    private static let rowsPerHitMax = 8

    /// `labels` are further groups, of which each match has at least one label.
    func translate(_ query: TextQuery, labels: [[IndexLabel]] = []) throws(StoreError) -> IndexQuery
    {
        let groups = query.labels + labels
        var result = IndexQuery(parts: groups.map { Self.anyOf($0.map { Self.quoted($0.word) }) })
        for term in query.requiredTerms {
            let (listed, whole) = try conditions(of: term)
            if let listed { result.parts.append(listed) }
            let asksPrefix = listed != whole && result.prefixes.count < Self.prefixQueriesMax
            if asksPrefix { result.prefixes.append((whole, term)) }
            if term.isSequence || listed != whole && !asksPrefix { result.phrases.append(term) }
        }
        if !query.customerIdentities.isEmpty {
            let known = query.customerIdentities.map { Self.quoted(IndexLabel.requester($0).word) }
            for term in query.customer.prefix(TextQuery.termsMax) {
                result.parts.append(Self.anyOf([try conditions(of: term).whole] + known))
            }
        }
        // The index knows no order of words, so it can't exclude a phrase.
        var excluded: [String] = []
        for term in query.excluded.prefix(TextQuery.termsMax) where !term.isSequence {
            for word in term.phrase.spellings.joined() {
                excluded += try words(of: word) ?? word.forms
            }
        }
        if !excluded.isEmpty { result.exclusion = " NOT " + Self.anyOf(excluded.map(Self.quoted)) }
        // FTS5 walks a word's rows once for each time that it is named.
        result.parts = Set(result.parts).sorted()
        return result
    }

    /// Returns the condition that a row has all words of one of the term's spellings. `listed`
    /// leaves out the words that need a prefix query, and is nil if it then allows any row.
    private func conditions(
        of term: SearchTerm
    ) throws(StoreError) -> (listed: String?, whole: String) {
        var (listed, whole): ([[String]], [[String]]) = ([], [])
        for spelling in term.phrase.spellings {
            var (known, all): ([String], [String]) = ([], [])
            var seen: Set<WordPattern> = []
            for word in spelling where seen.insert(word).inserted {
                if let words = try words(of: word) {
                    known.append(Self.anyOf(words.map(Self.quoted)))
                    all.append(Self.anyOf(words.map(Self.quoted)))
                } else {
                    let prefix = Self.quoted(word.prefix ?? "") + "*"
                    all.append(Self.anyOf(word.forms.map(Self.quoted) + [prefix]))
                }
            }
            listed.append(known)
            whole.append(all)
        }
        func text(_ spellings: [[String]]) -> String {
            Self.anyOf(spellings.map { $0.joined(separator: " AND ") })
        }
        return (listed.contains(where: \.isEmpty) ? nil : text(listed), text(whole))
    }

    /// Returns the words that the pattern matches, or nil if too many begin with its prefix.
    private func words(of pattern: WordPattern) throws(StoreError) -> [String]? {
        guard let prefix = pattern.prefix else { return pattern.forms }
        return try expansions(of: prefix).map { Set($0 + pattern.forms).sorted() }
    }

    private static func anyOf(_ parts: [String]) -> String {
        "(\(parts.joined(separator: " OR ")))"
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

    /// Returns all cases in `rows` that have the words, in any order. Reads no text.
    func allCandidates(
        _ query: IndexQuery,
        among rows: Range<Int64>,
        in shard: ShardID
    ) throws(StoreError) -> [CaseID] {
        let all = (query.parts + query.prefixes.map(\.part)).joined(separator: " AND ")
        let match = "(\(all))\(query.exclusion)"
        return try file.read { db throws(StoreError) in
            let select = try SQLConnection(db).statement(
                "SELECT rowid FROM words WHERE words MATCH ? AND rowid >= ? AND rowid < ?",
                [match, rows.lowerBound, rows.upperBound]
            )
            defer { select.reset() }
            var ids: [CaseID] = []
            while try select.step() { ids.append(try Self.id(select, in: shard)) }
            return ids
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
            func scan(_ parts: [String], _ checks: [SearchTerm]) throws(StoreError) -> Bool {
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
                    if checks.allSatisfy({ $0.occurs(inRow: text, &bytesLeft) }) {
                        let hasAll = query.phrases.allSatisfy { $0.occurs(inRow: text, &bytesLeft) }
                        found.append((id, hasAll))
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
            if canScan, try scan(query.parts, query.prefixes.map(\.term)) { return found }
            _ = try scan(query.parts + query.prefixes.map(\.part), [])
            return found
        }
    }
}
