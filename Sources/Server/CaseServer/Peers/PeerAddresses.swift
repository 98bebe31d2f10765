import CaseDirectory
import Foundation
import Primitives
import RPC

/// Determines at startup where this node listens for peers and where its known peers are.
///
/// The addresses recorded in the cluster take precedence. Configured addresses are tried too, so
/// that the nodes can still find each other if all machines get new addresses.
///
/// If `--join` has changed since the last start, this node takes its own address from that option
/// and records it. If `--join` is unchanged, the recorded address wins, because it may be newer.
/// The list of initial members is used only until addresses are recorded. A node with `--peers` always
/// records the name that it has now.
struct PeerAddresses {
    /// The addresses of the other nodes.
    let others: [NodeID: String]
    /// The configured addresses of the members, including this node.
    let configured: [NodeID: String]
    /// The address at which peers reach this node. In a single-node cluster, the port is not final
    /// until the node listens.
    let own: RPCTarget
    /// True if the cluster must record `own` as this node's address.
    let needsRecording: Bool
    /// The host to bind to.
    let listenHost: String
    /// The port to bind to, or 0 for any free port.
    let listenPort: Int
    /// True if this node knows of no other nodes.
    let isAlone: Bool
    /// True if the node may listen on a port other than `listenPort`: the port was not configured
    /// explicitly, and no peer depends on it.
    let mayTakeAnotherPort: Bool

    /// - Throws: if the node has peers but no configured or recorded address, or if the saved
    ///   `--join` value can't be read.
    init(_ parts: NodeAssembly) throws {
        let (configuration, node) = (parts.configuration, parts.directory.nodeID)
        var addresses: [NodeID: String] = [:]
        for member in configuration.initialMembers + configuration.join {
            addresses[member.id] = member.peerAddress
        }
        configured = addresses
        let known = parts.knownMembers
        let recorded = known.first { $0.id == node }
        isAlone = addresses.isEmpty && known.count <= 1
        guard !isAlone else {
            guard !parts.directory.isJoiner else {
                throw ConfigurationError(
                    option: "join",
                    reason:
                        "this node has not joined yet: give --join and --cluster-id again"
                )
            }
            others = [:]
            needsRecording = true
            listenHost = configuration.peerHostListened
            let port = recorded.flatMap {
                $0.peerAddress == $0.clientAddress ? nil : RPCTarget($0.peerAddress)?.port
            }
            let derived = SidePort.derived.number(
                beside: configuration.listenPort,
                offset: SidePort.peerOffset
            )
            listenPort =
                configuration.peerListenPort > 0
                ? configuration.peerListenPort : port ?? derived ?? 0
            mayTakeAnotherPort = configuration.peerListenPort == 0
            own = RPCTarget(host: Self.host(parts), port: listenPort)
            return
        }
        if let named = configuration.ownPeerAddress { addresses[node] = named }
        let isMoved = try configuration.ownPeerAddress != nil || Self.isMoved(parts, recorded)
        for member in known where member.id != node || !isMoved {
            addresses[member.id] = member.peerAddress
        }
        guard let address = addresses[node], let target = RPCTarget(address) else {
            throw ConfigurationError(option: "initial-members", reason: "does not name this node")
        }
        // Replace a recorded loopback address if the options now give a host that other machines
        // can reach. The loopback address may date from when this was the only node.
        let host = Self.host(parts)
        let isReachedNow =
            target.isEachMachinesOwn && !RPCTarget(host: host, port: 0).isEachMachinesOwn
        own = isReachedNow ? RPCTarget(host: host, port: target.port) : target
        needsRecording = isMoved || isReachedNow
        addresses[node] = nil
        others = addresses
        listenHost = configuration.peerHost(
            of: InitialMember(id: node, peerAddress: own.description)
        )
        listenPort = configuration.peerListenPort > 0 ? configuration.peerListenPort : target.port
        mayTakeAnotherPort = false
    }

    /// Returns the host name by which peers reach this machine, derived from the node's options.
    private static func host(_ parts: NodeAssembly) -> String {
        let given = parts.configuration.peerListenHost
        let isUse =
            parts.configuration.peers.isEmpty && !given.isEmpty
            && !RPCTarget(host: given, port: 0).isEverywhere
        return isUse ? given : RPCTarget(parts.clientAddress)?.host ?? "127.0.0.1"
    }

    /// Returns true if this node is already a member, but `--join` has changed since it was last
    /// saved in the data directory.
    private static func isMoved(_ parts: NodeAssembly, _ recorded: Member?) throws -> Bool {
        let configuration = parts.configuration
        guard recorded != nil, !configuration.join.isEmpty else { return false }
        let path = parts.directory.joinPath
        guard FileManager.default.fileExists(atPath: path) else { return true }
        let last = try String(contentsOfFile: path, encoding: .utf8)
        return last != InitialMembers.render(configuration.join)
    }
}
