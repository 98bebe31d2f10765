import HTTP2Transport
import NIOCore
import Primitives
import RPC

/// The limits for communication between nodes.
package enum PeerLimits {
    /// The newest version of the peer protocol that this program supports.
    static let versionNewest: UInt32 = 2
    /// The oldest version of the peer protocol that this program supports.
    static let versionOldest: UInt32 = 2

    /// The maximum size of a frame, unless a single message is larger. A frame takes a few
    /// milliseconds on a gigabit link, so heartbeats queued after it arrive in time.
    static let frameBytesMax = 1 << 20
    /// The maximum total size in bytes of the append messages queued for one peer. Further messages
    /// are dropped, and Raft resends them. The limit is twice the amount that one replica may have
    /// in flight. A longer queue would not help a lagging peer.
    static let outboxBytesMax = 32 << 20
    /// Extra outbox capacity for messages without entries, so that a flood of entries never causes
    /// a heartbeat to be dropped.
    static let outboxReserveBytes = 1 << 20
    /// The maximum size of one gRPC message. It fits a frame or the largest entry, plus encoding
    /// overhead.
    package static let messageBytesMax = 16 << 20

    /// The initial delay before reconnecting a link. It doubles after each failure.
    static let reconnectMillisecondsMin: Int64 = 50
    /// The maximum reconnect delay. It is about half the duration of an election, so that a
    /// recovered node reconnects before an election is over.
    static let reconnectMillisecondsMax: Int64 = 500
    /// The timeout for the peer's hello. After it, the link reconnects.
    static let helloMillisecondsMax: Int64 = 3_000
    /// The TCP connect timeout. It is needed because an unreachable machine sends no response.
    static let connectSeconds: Int64 = 1
    /// The idle time before a keepalive ping. The ping times out after twice this time, so a dead
    /// peer is detected within three times this value.
    static let keepaliveSeconds: Int64 = 1

    /// The maximum number of concurrent snapshot transfers per node, in each direction, and of
    /// outgoing snapshot files. More would only slow each other down, and fill the disk.
    static let snapshotsMax = 2
    /// The size of a snapshot chunk in bytes.
    static let chunkBytes = 256 << 10
    /// A snapshot transfer ends when no chunk has moved for this long. The whole transfer has no
    /// deadline, because a shard may have any size.
    static let snapshotStallSeconds: Int64 = 60

    /// The limits for connections between nodes.
    package static var http2: HTTP2Limits {
        var limits = HTTP2Limits()
        limits.streamWindowBytes = 4 << 20
        limits.connectionWindowBytes = 16 << 20
        limits.streamOutboundBytesMax = 2 * messageBytesMax
        // Allow many streams, because a node may forward all of its clients' requests to a single
        // peer.
        limits.concurrentStreamsMax = 4_096
        limits.abandonedHandlersMax = 4 * limits.concurrentStreamsMax
        limits.idleTime = nil
        limits.keepaliveInterval = .seconds(keepaliveSeconds)
        limits.keepaliveTimeout = .seconds(2 * keepaliveSeconds)
        return limits
    }

    /// The same for lasting connections. They check their timeouts when `node` wakes for a heartbeat.
    package static func http2(on node: NodeID) -> HTTP2Limits {
        var limits = http2
        let beat = Int64(ReplicaTicker.heartbeatTicks) * ReplicaTicker.milliseconds
        limits.tickInterval = .milliseconds(2 * beat)
        limits.tickShift = AlignedTimer.shift(of: node)
        return limits
    }

    /// The limits for calls between nodes.
    package static var rpc: RPCLimits {
        var limits = RPCLimits()
        limits.messageBytesMax = messageBytesMax
        limits.writerQueueBytesMax = 2 * messageBytesMax
        limits.writerHighWaterBytes = frameBytesMax
        limits.writerLowWaterBytes = frameBytesMax / 2
        return limits
    }
}
