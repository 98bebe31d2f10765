import BinaryCoding
import Primitives

extension Epoch: Comparable {
    /// Orders by incarnation, then term.
    package static func < (left: Epoch, right: Epoch) -> Bool {
        (left.incarnation, left.term) < (right.incarnation, right.term)
    }
}

extension IdempotencyScope {
    /// The prefix of channel users, as in `channel:email`.
    package static let channelPrefix = "channel:"

    /// True if the user is an intake channel, such as `channel:email`. The idempotency key is
    /// then the ID of an incoming email, chat or call.
    package var isContact: Bool { user.rawValue.hasPrefix(Self.channelPrefix) }

    /// The SHA-256 hash of `user`, `method` and `key`, each prefixed with its length. It
    /// identifies the request in the idempotency table. Its first 8 bytes also select the shard for
    /// a new case.
    package var digest: SHA256Digest {
        var writer = ByteWriter(reserving: 256)
        writer.write(user.rawValue)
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
    /// The version that the cluster must have reached for this command to be sent. The shard learns
    /// of upgrades this way: a node proposes nothing that needs more than the cluster's version.
    package var clusterVersion: ClusterVersion {
        switch self {
        case .onCase(let command, _): max(command.clusterVersion, versionNeeded)
        case .raiseVersion(let version): version
        default: versionNeeded
        }
    }
}
