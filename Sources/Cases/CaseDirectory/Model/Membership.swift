import Primitives

extension MemberRecord {
    /// True unless the member was removed.
    package var isActive: Bool { removedAt == nil }

    /// True if the member is active and is not leaving.
    package var mayHoldReplicas: Bool { isActive && !isLeaving }

    /// True while the member is being replaced or decommissioned.
    package var isLeaving: Bool { isActive && (successor != nil || isDecommissioned) }
}

extension ShardPlacement {
    /// True if the shard's current voters are exactly its planned nodes (`target`), and it has no
    /// learners.
    package var isSettled: Bool { hasArrived && learners.isEmpty }

    /// True if the shard's current voters are exactly its planned nodes (`target`).
    package var hasArrived: Bool { voters.sorted() == target.sorted() }
}

extension ClusterIdentity {
    package var brokenInvariant: String? {
        guard (1...UInt32(ShardID.countMax)).contains(shardCount) else {
            return "the number of shards is not 1...1024"
        }
        let fit = id.count == ClusterFounding.idBytes && secret.count == ClusterFounding.secretBytes
        return fit ? nil : "the id or the secret has a wrong length"
    }
}
