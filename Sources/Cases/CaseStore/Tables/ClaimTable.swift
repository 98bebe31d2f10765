import BinaryCoding
import CaseModel
import Primitives
import ReplicaStore

/// Records that an email, chat or call has been received, so that duplicates can be detected by
/// their key, such as a Message-ID.
package struct Claim: Hashable, Sendable {
    /// The SHA-256 digest of the received email, chat or call.
    package var contentHash: SHA256Digest
    /// The time at which the message's key was first recorded, by the shard's clock.
    package var at: Timestamp
    /// The case that the email, chat or call was added to, or nil until that is recorded.
    package var caseID: CaseID?

    /// Returns a claim's lookup key: the SHA-256 of the length-prefixed channel and key.
    package static func digest(key: String, channel: UserID) -> SHA256Digest {
        var writer = ByteWriter(reserving: 256)
        writer.write(channel.rawValue)
        writer.write(key)
        return SHA256Digest(hashing: writer.bytes)
    }
}

/// Maps the keys of incoming emails, chats and calls, such as Message-IDs, to their cases. The rows
/// never expire.
struct ClaimTable {
    let sql: SQLConnection

    func find(_ digest: SHA256Digest) throws(StoreError) -> (seq: UInt64, claim: Claim)? {
        let select = "SELECT digest, content_hash, at, case_id, seq FROM claims WHERE prefix = ?"
        return try sql.first(select, digest.prefix64) { row in
            guard row.bytes(0) == digest.bytes else { return nil }
            guard let content = SHA256Digest(bytes: row.bytes(1)) else {
                throw StoreError.corrupt(detail: "a claim's content hash has not 32 bytes")
            }
            let id = row.isNull(3) ? nil : try row.caseID(3)
            return (row.bits(4), Claim(contentHash: content, at: row.instant(2), caseID: id))
        }
    }

    func insert(
        _ digest: SHA256Digest,
        contentHash: SHA256Digest,
        at time: Timestamp,
        index: LogIndex
    ) throws(StoreError) {
        let insert =
            "INSERT INTO claims (seq, prefix, at, digest, content_hash) VALUES (?, ?, ?, ?, ?)"
        try sql.run(insert, index.rawValue, digest.prefix64, time, digest.bytes, contentHash.bytes)
    }

    func record(_ caseID: CaseID, seq: UInt64) throws(StoreError) {
        try sql.run("UPDATE claims SET case_id = ? WHERE seq = ?", caseID, seq)
    }
}
