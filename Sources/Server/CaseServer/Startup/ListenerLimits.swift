import Glibc
import HTTP2Server
import HTTP2Transport
import NIOCore

/// Divides the process's file descriptors. The node's own needs are reserved first, and the
/// listeners share the rest.
///
/// Connections must never use up all descriptors, because the node could then not open a log
/// segment or a store.
struct DescriptorLimits: Equatable, Sendable {
    /// Descriptors per replica. Its store has four connections (one writer, two readers, one for
    /// checkpoints) with two files each, plus the shared-memory file.
    static let replicaMax = 9
    /// Descriptors per search index, which has a writer and a reader.
    static let indexMax = 5
    /// Descriptors per event loop: its selector, timer and wake-up event.
    static let loopMax = 3
    /// Descriptors reserved for log segments, peer links, outgoing email, snapshot transfers and
    /// DNS lookups.
    static let othersMax = 128
    /// Descriptors reserved for probes and metrics, which are served before the stores are opened.
    static let probes = 64
    /// The maximum number of client connections. It bounds memory use: an idle connection takes
    /// about 20 KiB.
    static let callsMax = 4_096
    /// The maximum number of connections to the web UI, which bounds memory use. It is more than
    /// enough for 2,000 browsers with three connections each.
    static let deskMax = 8_192
    /// The maximum number of peer connections. Each node opens three to every other node.
    static let peersMax = 256
    /// The minimum number of descriptors that each listener gets.
    static let listenerMin = 16

    let peers: Int
    let calls: Int
    let desk: Int
    /// True if the descriptor limit may be too low for the number of shards. The node still works,
    /// but may have to wait for a free descriptor.
    let isTight: Bool

    /// - Parameters:
    ///   - descriptors: the process's descriptor limit.
    ///   - shards: the number of shards in the cluster. This node may hold all of them.
    ///   - loops: the number of event loops in the process.
    init(descriptors: Int, shards: Int, loops: Int) {
        let needed =
            (shards + 1) * Self.replicaMax + shards * Self.indexMax + loops * Self.loopMax
            + Self.othersMax + Self.probes
        let rest = descriptors - needed
        isTight = rest < 4 * Self.listenerMin
        peers = min(Self.peersMax, max(Self.listenerMin, rest / 8))
        calls = min(Self.callsMax, max(Self.listenerMin, (rest - peers) / 2))
        desk = min(Self.deskMax, max(Self.listenerMin, rest - peers - calls))
    }

    /// Raises the soft limit on file descriptors to the hard limit, and returns the limit in
    /// effect. Service managers default the soft limit to only 1,024, because `select` cannot
    /// handle more.
    static func raiseLimit() -> Int {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0 else { return 1_024 }
        let before = limit.rlim_cur
        limit.rlim_cur = limit.rlim_max
        guard setrlimit(resource, &limit) == 0 else { return Int(clamping: before) }
        return Int(clamping: limit.rlim_cur)
    }
}

/// The tables that limit the open connections on a node's peer, API and web UI ports.
struct ListenerLimits: Sendable {
    /// The idle timeouts for connections to the web UI. They also limit the time to receive a whole
    /// request, so that a slow client can't hold a connection indefinitely. Browsers reconnect
    /// automatically.
    static let deskTimeouts = ConnectionTable.IdleTimeouts(
        anonymous: .seconds(15),
        known: .seconds(120)
    )

    let peers: ConnectionTable
    let calls: ConnectionTable
    let desk: ConnectionTable

    init(_ shares: DescriptorLimits, meters: CallMeters) {
        let onCut: @Sendable (String, String) -> Void = { reason, address in
            meters.connectionCut(reason, address: address)
        }
        peers = ConnectionTable(descriptorsMax: shares.peers, onCut: onCut)
        calls = ConnectionTable(descriptorsMax: shares.calls, onCut: onCut)
        desk = ConnectionTable(
            descriptorsMax: shares.desk,
            idleTimeouts: Self.deskTimeouts,
            onCut: onCut
        )
    }
}
