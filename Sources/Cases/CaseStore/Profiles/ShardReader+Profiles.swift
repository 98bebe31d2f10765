import CaseModel
import Primitives
import ReplicaStore

/// Reads customer profiles. A shard below cluster version 5 has none.
extension ShardReader {
    /// The maximum number of profiles that one search examines in a shard.
    private static let candidatesMax = 1_000
    /// The number of a search's words whose rows are counted to find the rarest.
    private static let countedWordsMax = 6

    private var table: ProfileTable { ProfileTable(sql: sql) }

    package func profile(_ id: CaseID) throws(StoreError) -> ProfileRecord? {
        try version() >= 5 ? table.load(id) : nil
    }

    /// Returns the profiles that have any of the identities, oldest first.
    package func profiles(of identities: [PrincipalID]) throws(StoreError) -> [ProfileRecord] {
        guard try version() >= 5 else { return [] }
        var ids: Set<CaseID> = []
        for identity in identities { ids.formUnion(try table.holders(of: identity)) }
        var found: [ProfileRecord] = []
        for id in ids.sorted() {
            if let profile = try table.load(id) { found.append(profile) }
        }
        return found
    }

    /// Returns up to `limit` profiles in which each word of `text` begins a word of the name, the
    /// company, an address or a number. The search reads the rows of its rarest word, so it may
    /// miss a profile if all its words are very common.
    package func profiles(matching text: String, limit: Int) throws(StoreError) -> [ProfileRecord] {
        let terms = ProfileWords.words(in: text)
        guard try version() >= 5 else { return [] }
        var rarest: [CaseID]?
        for term in terms.prefix(Self.countedWordsMax) {
            let select = "SELECT profile FROM profile_words WHERE word >= ? AND word < ? LIMIT ?"
            // No UTF-8 text has the byte 0xFF.
            let ids = try sql.all(select, term, term + [0xFF], rarest?.count ?? Self.candidatesMax)
            {
                try $0.caseID(0)
            }
            if ids.count < rarest?.count ?? .max { rarest = ids }
        }
        var (found, seen) = ([ProfileRecord](), Set<CaseID>())
        for id in rarest ?? [] where found.count < limit && seen.insert(id).inserted {
            guard let profile = try table.load(id) else { continue }
            let words = ProfileWords.words(of: profile)
            if terms.allSatisfy({ term in words.contains { $0.starts(with: term) } }) {
                found.append(profile)
            }
        }
        return found
    }

    /// Returns the profiles that were erased in `period`.
    package func erasedProfiles(in period: ClosedRange<Timestamp>) throws(StoreError) -> [CaseID] {
        guard try version() >= 5 else { return [] }
        let select = "SELECT id FROM profiles WHERE erased_at BETWEEN ? AND ?"
        return try sql.all(select, period.lowerBound, period.upperBound) { try $0.caseID(0) }
    }
}
