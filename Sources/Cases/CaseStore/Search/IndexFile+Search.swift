import CaseModel
import Primitives
import ReplicaStore

/// Translates a search into FTS5's queries.
extension IndexFile {
    /// The maximum number of words that a prefix stands for. FTS5's own prefix queries read all
    /// their hits before they return the first.
    static let expansionsMax = 32

    /// Returns the query in FTS5's syntax; empty if every row matches.
    func expression(for query: TextQuery) throws(StoreError) -> String {
        func anyOf(_ words: [String]) -> String {
            "(\(words.map(Self.quoted).joined(separator: " OR ")))"
        }
        func part(_ term: SearchTerm) throws(StoreError) -> String? {
            guard let last = term.words.last else { return nil }
            let end =
                if term.endsInCharacter {
                    Self.quoted(last) + "*"
                } else {
                    anyOf(term.endsInPrefix ? try expansions(of: last) : [last])
                }
            let all = (term.words.dropLast().map(Self.quoted) + [end]).joined(separator: " AND ")
            return term.number.isEmpty ? all : "(\(all) OR \(Self.quoted(term.number)))"
        }
        var parts = query.labels.map { anyOf($0.map(\.word)) }
        for term in query.requiredTerms {
            if let part = try part(term) { parts.append(part) }
        }
        if !query.customerIdentities.isEmpty {
            let known = anyOf(query.customerIdentities.map { IndexLabel.requester($0).word })
            for term in query.customer.prefix(TextQuery.termsMax) {
                if let part = try part(term) { parts.append("(\(part) OR \(known))") }
            }
        }
        let all = parts.joined(separator: " AND ")
        // The index knows no order of words, so it can't exclude a phrase.
        let excluded = query.excluded.prefix(TextQuery.termsMax).filter { $0.words.count == 1 }
        guard !all.isEmpty, !excluded.isEmpty else { return all }
        return "(\(all)) NOT \(anyOf(excluded.flatMap(\.words)))"
    }

    /// Keeps only the bytes that the tokenizer takes for one word, so no text can be syntax.
    private static func quoted(_ word: String) -> String {
        let kept = word.utf8.filter {
            $0 >= 0x80 || $0 == 0x5F || $0 &- 0x61 < 26 || $0 &- 0x30 < 10
        }
        return "\"\(String(decoding: kept, as: UTF8.self))\""
    }

    /// Returns the prefix and the first indexed words that begin with it. Each is found by a seek.
    private func expansions(of prefix: String) throws(StoreError) -> [String] {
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
            return words
        }
    }

    /// Returns the newest `limit` cases in `rows` that match `expression`, each with whether it has
    /// the words of every term in their order.
    func candidates(
        _ expression: String,
        _ terms: [SearchTerm],
        among rows: Range<Int64>,
        in shard: ShardID,
        limit: Int
    ) throws(StoreError) -> [(id: CaseID, hasPhrases: Bool)] {
        let phrases = terms.filter { $0.words.count > 1 }.map { term in
            let words = " " + term.words.joined(separator: " ") + (term.endsInPrefix ? "" : " ")
            return (words: words, number: term.number.isEmpty ? nil : " \(term.number) ")
        }
        return try file.read { db throws(StoreError) in
            let sql = SQLConnection(db)
            let select = """
                SELECT rowid FROM words WHERE \(expression.isEmpty ? "? = ''" : "words MATCH ?")
                AND rowid >= ? AND rowid < ? ORDER BY rowid DESC LIMIT ?
                """
            let check = "SELECT instr(text, ?) OR instr(text, ?) FROM words WHERE rowid = ?"
            return try sql.all(select, expression, rows.lowerBound, rows.upperBound, limit) { row in
                let id = try Self.id(row, in: shard)
                let hasPhrases = try phrases.allSatisfy { phrase in
                    try sql.first(check, phrase.words, phrase.number, id.indexRow) { $0.integer(0) }
                        == 1
                }
                return (id, hasPhrases)
            }
        }
    }
}
