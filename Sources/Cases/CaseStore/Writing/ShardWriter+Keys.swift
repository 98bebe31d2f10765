import CaseModel
import Primitives
import ReplicaStore

/// Looks up and stores the results of commands under their idempotency keys.
extension ShardWriter {
    /// Whether a command brings an incoming email, chat or call. It may be delivered again weeks
    /// later, so its key never expires. The actor may be the customer instead of the channel.
    static func isContact(_ command: CaseCommand, _ scope: IdempotencyScope) -> Bool {
        command.actor.role == .intake || scope.isContact
    }

    func lookUp(
        _ digest: SHA256Digest,
        _ requestHash: SHA256Digest,
        isContact: Bool
    ) throws(StoreError) -> KeyLookup {
        if isContact { return try tables.contactKeys.lookUp(digest, requestHash: requestHash) }
        if keyFilter?.isFull ?? true {
            keyFilter = KeyFilter(try tables.keys.prefixes(limit: KeyFilter.keysMax + 1))
        }
        if keyFilter?.mayContain(digest.prefix64) == false { return .unknown }
        return try tables.keys.lookUp(digest, requestHash: requestHash)
    }

    func remember(
        _ result: ShardResult,
        _ digest: SHA256Digest,
        _ requestHash: SHA256Digest,
        isContact: Bool,
        _ index: LogIndex
    ) throws(StoreError) {
        let time = memory.state.shardTime
        try writeRows { tables throws(StoreError) in
            try (isContact ? tables.contactKeys : tables.keys)
                .remember(result, digest: digest, requestHash: requestHash, at: time, index: index)
        }
        guard !isContact else { return }
        keyFilter?.insert(digest.prefix64)
        if memory.oldestKey == nil { memory.oldestKey = time }
    }
}
