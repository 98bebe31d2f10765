import CaseModel
import Primitives
import ReplicaStore

/// Stores customer profiles, with one row for each of their identities and words.
///
/// An erased profile keeps a row with its ID and the time. The ID is therefore never used again,
/// and a backup can list the erasure.
struct ProfileTable {
    let sql: SQLConnection

    func load(_ id: CaseID) throws(StoreError) -> ProfileRecord? {
        try sql.first("SELECT record FROM profiles WHERE id = ? AND erased_at IS NULL", id) {
            try $0.value(0, as: ProfileRecord.self)
        }
    }

    /// Returns the IDs of the profiles that have the identity, oldest first.
    func holders(of identity: UserID) throws(StoreError) -> [CaseID] {
        let select = "SELECT profile FROM profile_identities WHERE identity = ? ORDER BY profile"
        return try sql.all(select, identity.rawValue) { try $0.caseID(0) }
    }

    func lastID() throws(StoreError) -> CaseID? {
        try sql.first("SELECT id FROM profiles ORDER BY id DESC LIMIT 1") { try $0.caseID(0) }
    }

    func save(_ profile: ProfileRecord, over old: ProfileRecord?) throws(StoreError) {
        let (before, words) = (old.map(ProfileWords.rows) ?? [], ProfileWords.rows(of: profile))
        if let old { try removeKeys(of: old, words: before.subtracting(words)) }
        let id = profile.id
        let insert = "INSERT OR REPLACE INTO profiles VALUES (?, NULL, ?, ?)"
        try sql.run(insert, id, profile.updatedAt, profile.encodedBytes)
        for identity in profile.keys + profile.externalKeys {
            try sql.run(
                "INSERT OR IGNORE INTO profile_identities VALUES (?, ?)",
                identity.rawValue,
                id
            )
        }
        for word in words.subtracting(before).sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            try sql.run("INSERT INTO profile_words VALUES (?, ?)", word, id)
        }
    }

    func erase(_ profile: ProfileRecord, at time: Timestamp) throws(StoreError) {
        try removeKeys(of: profile, words: ProfileWords.rows(of: profile))
        try sql.run(
            "UPDATE profiles SET erased_at = ?, updated_at = NULL, record = NULL WHERE id = ?",
            time,
            profile.id
        )
    }

    private func removeKeys(of profile: ProfileRecord, words: Set<[UInt8]>) throws(StoreError) {
        for identity in profile.keys + profile.externalKeys {
            let delete = "DELETE FROM profile_identities WHERE identity = ? AND profile = ?"
            try sql.run(delete, identity.rawValue, profile.id)
        }
        for word in words.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            try sql.run(
                "DELETE FROM profile_words WHERE word = ? AND profile = ?",
                word,
                profile.id
            )
        }
    }
}

extension ProfileRecord {
    /// The profile's rows in `profile_identities` that name a person.
    var keys: [UserID] { identities + formerIdentities.map(\.asFormer) }

    /// The profile's row in `profile_identities` for its external ID, if it has one.
    fileprivate var externalKeys: [UserID] {
        details.externalID.isEmpty ? [] : [UserID.external(details.externalID)]
    }
}
