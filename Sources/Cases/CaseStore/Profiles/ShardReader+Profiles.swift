import CaseModel
import Primitives
import ReplicaStore

/// Reads customer profiles.
extension ShardReader {
    /// The maximum number of profiles that one search examines in a shard.
    private static let candidatesMax = 1_000
    /// The number of a search's words whose rows are counted to find the rarest.
    private static let countedWordsMax = 6

    private var table: ProfileTable { ProfileTable(sql: sql) }

    package func profile(_ id: CaseID) throws(StoreError) -> ProfileRecord? {
        try table.load(id)
    }

    /// Returns the profiles that have any of the identities, oldest first.
    package func profiles(of identities: [UserID]) throws(StoreError) -> [ProfileRecord] {
        var ids: Set<CaseID> = []
        for identity in identities { ids.formUnion(try table.holders(of: identity)) }
        var found: [ProfileRecord] = []
        for id in ids.sorted() {
            if let profile = try table.load(id) { found.append(profile) }
        }
        return found
    }

    /// Returns up to `limit` profiles whose ID is below `end`, newest first.
    package func profiles(below end: Int64, limit: Int) throws(StoreError) -> [ProfileRecord] {
        let select = """
            SELECT record FROM profiles WHERE id < ? AND erased_at IS NULL ORDER BY id DESC LIMIT ?
            """
        return try sql.all(select, end, limit) { try $0.value(0, as: ProfileRecord.self) }
    }

    /// Returns up to `limit` profiles whose last change and ID come after `time` and `id`, in that
    /// order.
    package func profiles(
        updatedAfter time: Int64,
        id: Int64,
        limit: Int
    ) throws(StoreError) -> [ProfileRecord] {
        let select = """
            SELECT record FROM profiles INDEXED BY profiles_updated
            WHERE (updated_at, id) > (?, ?) ORDER BY updated_at, id LIMIT ?
            """
        return try sql.all(select, time, id, limit) { try $0.value(0, as: ProfileRecord.self) }
    }

    /// Returns whether the requester has a case of any status here. It costs two index lookups.
    package func hasCase(of requester: UserID) throws(StoreError) -> Bool {
        let select = """
            SELECT 1 FROM cases WHERE requester = ?1
            UNION ALL SELECT 1 FROM archived WHERE requester = ?1
            """
        return try sql.first(select, requester.rawValue) { $0.integer(0) } != nil
    }

    /// Returns up to `limit` profiles in which each word of `text` begins a word of the name, the
    /// company, an address or a number. The search reads the rows of its rarest word, so it may
    /// miss a profile if all its words are very common.
    package func profiles(matching text: String, limit: Int) throws(StoreError) -> [ProfileRecord] {
        let terms = ProfileWords.words(in: text)
        // No UTF-8 text has the byte 0xFF.
        let rarest = try rarest(of: terms, upTo: 0xFF)
        var (found, seen) = ([ProfileRecord](), Set<CaseID>())
        for id in rarest where found.count < limit && seen.insert(id).inserted {
            guard let profile = try table.load(id) else { continue }
            let words = ProfileWords.words(of: profile)
            if terms.allSatisfy({ term in words.contains { $0.starts(with: term) } }) {
                found.append(profile)
            }
        }
        return found
    }

    /// Returns up to `limit` profiles whose notes have all the words of `text`, as whole words.
    package func profiles(noting text: String, limit: Int) throws(StoreError) -> [ProfileRecord] {
        let terms = ProfileWords.noteWords(in: text)
        let select = "SELECT 1 FROM profile_words WHERE word = ? AND profile = ?"
        var found: [ProfileRecord] = []
        candidates: for id in try rarest(of: terms, upTo: 0) where found.count < limit {
            for term in Set(terms) {
                let row = try sql.first(select, term, id) { $0.integer(0) }
                if row == nil { continue candidates }
            }
            if let profile = try table.load(id) { found.append(profile) }
        }
        return found
    }

    /// Returns the profiles of the term with the fewest rows. A term's rows are those from itself
    /// to itself followed by the byte `end`.
    private func rarest(of terms: [[UInt8]], upTo end: UInt8) throws(StoreError) -> [CaseID] {
        var rarest: [CaseID]?
        for term in terms.prefix(Self.countedWordsMax) {
            let select = "SELECT profile FROM profile_words WHERE word >= ? AND word < ? LIMIT ?"
            let ids = try sql.all(select, term, term + [end], rarest?.count ?? Self.candidatesMax) {
                try $0.caseID(0)
            }
            if ids.count < rarest?.count ?? .max { rarest = ids }
        }
        return rarest ?? []
    }

    /// Returns the time of the latest erasure of a customer that has a row in the feed.
    package func latestErasure() throws(StoreError) -> Timestamp? {
        let select = """
            SELECT at FROM changes WHERE case_id = 0 AND last_entry = 1 ORDER BY position DESC LIMIT 1
            """
        return try sql.first(select) { $0.instant(0) }
    }

    /// Returns the profiles that were erased in `period`.
    package func erasedProfiles(in period: ClosedRange<Timestamp>) throws(StoreError) -> [CaseID] {
        let select = "SELECT id FROM profiles WHERE erased_at BETWEEN ? AND ?"
        return try sql.all(select, period.lowerBound, period.upperBound) { try $0.caseID(0) }
    }
}
