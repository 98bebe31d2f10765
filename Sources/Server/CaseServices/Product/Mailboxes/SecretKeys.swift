import CaseStore
import Primitives
import Synchronization

/// The keys that encrypt mailbox passwords and tokens. Each node keeps them in a file, never in the
/// Raft log or a database. A copy of the replicated data therefore gives no access to any mailbox.
///
/// A node creates a key when it first encrypts a secret, and fetches missing keys from its peers.
package final class SecretKeys: Sendable {
    /// Rings when a key is added. It belongs to the job that writes the rescue file.
    let alarm = JobAlarm()
    private let keys: Mutex<SecretKeyList>
    private let save: @Sendable ([UInt8]) throws -> Void

    /// `stored` is the contents of the key file, or empty if the file does not exist. `save` must
    /// overwrite the file durably.
    package init(stored: [UInt8], save: @escaping @Sendable ([UInt8]) throws -> Void) throws {
        keys = Mutex(try SecretKeyList(decoding: stored))
        self.save = save
    }

    var all: SecretKeyList { keys.withLock { $0 } }

    package func add(_ others: [[UInt8]]) throws {
        try keys.withLock { list in
            let next = SecretKeyList(
                keys: list.keys
                    + others.filter { !list.keys.contains($0) && $0.count == SealedBytes.keyBytes }
            )
            guard next != list else { return }
            try save(next.encodedBytes)
            list = next
            alarm.ring()
        }
    }

    /// Adds the keys of another node's key file.
    package func add(file: [UInt8]) throws { try add(SecretKeyList(decoding: file).keys) }

    /// Returns the key that encrypts, and makes it if there is none.
    @discardableResult func first() throws -> [UInt8] {
        if all.keys.isEmpty { try add([ServiceContext.randomBytes(SealedBytes.keyBytes)]) }
        return all.keys[0]
    }

    /// Returns a key for a backup, in hexadecimal. A repeated or resumed request gets the same one.
    func backupKey(for location: String) throws -> String {
        let place = location.split(separator: "/").joined(separator: "/")
        return Hex.encode(
            SHA256Digest(authenticating: Array("backup \(place)".utf8), key: try first()).bytes
        )
    }

    func seal(_ secret: String) throws -> [UInt8] {
        SealedBytes.seal(
            Array(secret.utf8),
            key: try first(),
            nonce: ServiceContext.randomBytes(SealedBytes.nonceBytes)
        )
    }

    /// Like `seal`, but leaves an unused secret empty.
    func sealUnlessEmpty(_ secret: String) throws -> [UInt8] {
        secret.isEmpty ? [] : try seal(secret)
    }

    /// Decrypts a secret. Returns nil if this node lacks the key.
    package func open(_ sealed: [UInt8]) -> String? {
        guard !sealed.isEmpty else { return "" }
        return all.keys.compactMap { SealedBytes.open(sealed, key: $0) }.first.map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}

extension ReadSecretKeys: ShardQuery {
    /// Returns an empty list, because the keys are not stored in any shard. `ServiceContext.answer`
    /// handles this query itself, without reading a shard.
    func read(_ shard: ShardReader) throws -> SecretKeyList { SecretKeyList() }
}
