import ClusterPrimitives

extension MemberRecord {
    /// Not removed.
    package var isActive: Bool { removedAt == nil }

    /// Takes replicas, now and later.
    package var mayHoldReplicas: Bool { isActive && successor == nil }
}

extension ShardPlacement {
    /// The voters are where they should be, and nobody else follows.
    package var isSettled: Bool { hasArrived && learners.isEmpty }

    /// The voters are where they should be.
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
