import ClusterPrimitives

extension Epoch: Comparable {
    /// Orders by incarnation, then term.
    package static func < (left: Epoch, right: Epoch) -> Bool {
        (left.incarnation, left.term) < (right.incarnation, right.term)
    }
}

extension IdempotencyScope {
    /// What the principals of channels begin with: `channel:email`.
    package static let channelPrefix = "channel:"

    /// The key is a contact's own (a Message-ID, a chat's or call's id), and its channel the principal.
    package var isContact: Bool { principal.rawValue.hasPrefix(Self.channelPrefix) }

    /// The table's key: SHA-256 over the three parts, each with its length. Its first 8 bytes choose a create's shard.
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
    /// The cluster version that the command tells its shard of, if any.
    package var clusterVersion: ClusterVersion? {
        switch self {
        case .onCase(let command, _): command.clusterVersion
        case .raiseVersion(let version): version
        default: nil
        }
    }
}
