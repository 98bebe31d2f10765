import ClusterPrimitives

extension Epoch: Comparable {
    /// Orders by incarnation, then term.
    package static func < (left: Epoch, right: Epoch) -> Bool {
        (left.incarnation, left.term) < (right.incarnation, right.term)
    }
}

extension IdempotencyScope {
    /// The prefix of channel principals, as in `channel:email`.
    package static let channelPrefix = "channel:"

    /// True if the principal is an intake channel. The key is then the ID of an incoming mail, chat
    /// or call.
    package var isContact: Bool { principal.rawValue.hasPrefix(Self.channelPrefix) }

    /// The key in the idempotency table: SHA-256 over the length-prefixed principal, method and
    /// key. Its first 8 bytes select the shard for a new case.
    package var digest: SHA256Digest {
        var writer = ByteWriter(reserving: 256)
        writer.write(principal.rawValue)
        writer.write(method)
        writer.write(key)
        return SHA256Digest(hashing: writer.bytes)
    }
}

extension QueueServices {
    package init(_ byQueue: [QueueID: QueueService]) {
        items = byQueue.sorted { $0.key < $1.key }.map { Item(queue: $0.key, service: $0.value) }
    }

    package var byQueue: [QueueID: QueueService] {
        Dictionary(items.map { ($0.queue, $0.service) }) { first, _ in first }
    }
}

extension ShardCommand {
    /// The cluster version that the command carries to its shard, if any.
    package var clusterVersion: ClusterVersion? {
        switch self {
        case .onCase(let command, _): command.clusterVersion
        case .raiseVersion(let version): version
        // Nodes propose these commands only after the cluster has reached the version that the
        // commands need.
        case .putChunk, .sweepBeforeMail, .erasePage, .sweepAfterRestore: versionNeeded
        default: nil
        }
    }
}
