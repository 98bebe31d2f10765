import ClusterPrimitives
import CoordinatorCore
import Foundation
import RPC

/// Where this node listens for others when it starts, and where those are that it knows of.
///
/// The members' records count; what the node is told counts beside them, since all machines may have got new
/// addresses: then nobody could tell anybody else. Of its own address `--join` counts, and is put on record, when it is
/// another one than last time: it stays in configurations, and the record may have been corrected since. The list of
/// founders counts only as long as there is no record.
struct PeerAddresses {
    /// Other nodes, by id.
    let others: [NodeID: String]
    /// Where the node is told that members are, this one included.
    let told: [NodeID: String]
    /// Where others reach this one. Of an only node that is its host alone, until it listens.
    let own: RPCTarget
    /// The cluster is to put `own` on record for this node.
    let isNews: Bool
    /// Where to bind.
    let listenHost: String
    /// 0 for any free one.
    let listenPort: Int
    /// There are no others, as far as this node knows.
    let isAlone: Bool
    /// The port was not asked for, and nobody relies on it.
    let mayTakeAnotherPort: Bool

    /// - Throws: where there are others, and none of it names this node; or where it can't be read what it was told last.
    init(_ parts: NodeAssembly) throws {
        let (configuration, node) = (parts.configuration, parts.directory.nodeID)
        var addresses: [NodeID: String] = [:]
        for member in configuration.initialMembers + configuration.join {
            addresses[member.id] = member.peerAddress
        }
        told = addresses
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
            isNews = true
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
        let isMoved = try Self.isMoved(parts, recorded)
        for member in known where member.id != node || !isMoved {
            addresses[member.id] = member.peerAddress
        }
        guard let address = addresses[node], let target = RPCTarget(address) else {
            throw ConfigurationError(option: "initial-members", reason: "does not name this node")
        }
        // It was alone, on loopback, when it was recorded.
        let host = Self.host(parts)
        let isReachedNow =
            target.isEachMachinesOwn && !RPCTarget(host: host, port: 0).isEachMachinesOwn
        own = isReachedNow ? RPCTarget(host: host, port: target.port) : target
        isNews = isMoved || isReachedNow
        addresses[node] = nil
        others = addresses
        listenHost = configuration.peerHost(
            of: InitialMember(id: node, peerAddress: own.description)
        )
        listenPort = configuration.peerListenPort > 0 ? configuration.peerListenPort : target.port
        mayTakeAnotherPort = false
    }

    /// The name that others have for this machine, as far as the node's own options tell.
    private static func host(_ parts: NodeAssembly) -> String {
        let given = parts.configuration.peerListenHost
        let isUse = !given.isEmpty && !RPCTarget(host: given, port: 0).isEverywhere
        return isUse ? given : RPCTarget(parts.clientAddress)?.host ?? "127.0.0.1"
    }

    /// A member is told by `--join` that it is elsewhere than it was told last.
    private static func isMoved(_ parts: NodeAssembly, _ recorded: Member?) throws -> Bool {
        let configuration = parts.configuration
        guard recorded != nil, !configuration.join.isEmpty else { return false }
        let path = parts.directory.joinPath
        guard FileManager.default.fileExists(atPath: path) else { return true }
        let last = try String(contentsOfFile: path, encoding: .utf8)
        return last != InitialMembers.render(configuration.join)
    }
}
