import ReplicaStore

/// Records the shards that this node has given up, as empty marker files next to the shard files.
///
/// - `leaving-NNNN` exists until the shard is removed from the log and the store. If startup finds
///   it, the removal is resumed.
/// - `left-NNNN` is permanent. Without it, a founding member of the shard would find no data at
///   startup and bootstrap the shard again. That is unsafe, because the node has forgotten its
///   votes and log entries. If the shard is assigned to the node again, the node joins as a new
///   member.
package struct RemovedShardMarkers: Sendable {
    package let files: any StoreFiles

    private func path(_ word: String, _ shard: StoreLocation) -> String {
        "\(shard.directory)/\(word)-\(shard.name.split(separator: "-").last ?? "")"
    }

    /// Whether this node has ever given up a replica of the shard.
    func hasLeft(_ shard: StoreLocation) throws(StoreError) -> Bool {
        try files.exists(path("left", shard))
    }

    /// Whether the removal of the shard's local data has started but not finished.
    func isLeaving(_ shard: StoreLocation) throws(StoreError) -> Bool {
        try files.exists(path("leaving", shard))
    }

    /// Durably records the decision to remove the shard from this node.
    func begin(_ shard: StoreLocation) throws(StoreError) {
        for word in ["left", "leaving"] {
            try files.make(path(word, shard))
            try files.syncDirectory(shard.directory)
        }
    }

    /// Records that all of the shard's local data has been removed.
    func finish(_ shard: StoreLocation) throws(StoreError) {
        try files.remove(path("leaving", shard))
        try files.syncDirectory(shard.directory)
    }
}
