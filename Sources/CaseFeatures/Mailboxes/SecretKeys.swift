import CaseStore
import ClusterPrimitives
import Synchronization

/// The keys that seal mailboxes' passwords and tokens. They live in a file on each node, never in a log or a store, so a copy of the
/// replicated data opens no mailbox.
///
/// A node creates a key when it first seals a secret, and fetches the keys that it lacks from its peers.
package final class SecretKeys: Sendable {
    private let keys: Mutex<SecretKeyList>
    private let save: @Sendable ([UInt8]) throws -> Void

    /// `stored` is the file's contents, empty if there is none; `save` replaces it durably.
    package init(stored: [UInt8], save: @escaping @Sendable ([UInt8]) throws -> Void) throws {
        keys = Mutex(try SecretKeyList(decoding: stored))
        self.save = save
    }

    var all: SecretKeyList { keys.withLock { $0 } }

    func add(_ others: [[UInt8]]) throws {
        try keys.withLock { list in
            let next = SecretKeyList(
                keys: list.keys
                    + others.filter { !list.keys.contains($0) && $0.count == SealedBytes.keyBytes }
            )
            guard next != list else { return }
            try save(next.encodedBytes)
            list = next
        }
    }

    func seal(_ secret: String) throws -> [UInt8] {
        if all.keys.isEmpty { try add([ServiceContext.randomBytes(SealedBytes.keyBytes)]) }
        return SealedBytes.seal(
            Array(secret.utf8),
            key: all.keys[0],
            nonce: ServiceContext.randomBytes(SealedBytes.nonceBytes)
        )
    }

    /// Nil if this node lacks the key.
    func open(_ sealed: [UInt8]) -> String? {
        guard !sealed.isEmpty else { return "" }
        return all.keys.compactMap { SealedBytes.open(sealed, key: $0) }.first.map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}

extension ReadSecretKeys: ShardQuery {
    /// No store has the keys: `ServiceContext.answer` responds before it reads one.
    func read(_ shard: ShardReader) throws -> SecretKeyList { SecretKeyList() }
}
