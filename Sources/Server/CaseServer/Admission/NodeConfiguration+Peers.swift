import CaseDirectory
import Glibc
import HTTP2Server
import HTTP2Transport
import NIOPosix
import Primitives
import RPC

/// The option `--peers`, and the options that follow from it.
extension NodeConfiguration {
    /// The peers' client addresses.
    var peerTargets: [RPCTarget] { peers.compactMap(target) }

    /// The peer address of a node with `--peers`, once `findOwnName` has run.
    var ownPeerAddress: String? { peers.isEmpty ? nil : RPCTarget(advertise)?.peerAddress }

    private func target(_ peer: String) -> RPCTarget? {
        RPCTarget(peer) ?? RPCTarget("\(peer):\(listenPort)")
    }

    func validateAdmission() throws(ConfigurationError) {
        guard !peers.isEmpty else {
            if mayBootstrap { throw invalid("bootstrap", "goes with --peers") }
            guard !clusterSecretPath.isEmpty else { return }
            throw invalid("cluster-secret-file", "goes with --peers")
        }
        guard !clusterSecretPath.isEmpty else {
            throw invalid(
                "cluster-secret-file",
                "is required with --peers: give every node the same file, from: openssl rand -hex 32"
            )
        }
        let ports = 1...65_535 - SidePort.admissionOffset
        guard ports.contains(listenPort), ports.contains(RPCTarget(advertise)?.port ?? listenPort)
        else {
            throw invalid("listen-port", "takes 1 to \(ports.upperBound) with --peers")
        }
        for peer in peers {
            guard let target = target(peer), !target.isEverywhere, ports.contains(target.port),
                CertificateRequest.isHost(target.host)
            else { throw invalid("peers", "'\(peer)' is not HOST or HOST:PORT") }
        }
        guard Set(peerTargets).count == peers.count else {
            throw invalid("peers", "names a node twice")
        }
        guard peers.count <= SystemLimits.membersActiveMax else {
            throw invalid("peers", "names more than \(SystemLimits.membersActiveMax) nodes")
        }
        guard Set(peerTargets.map(\.isEachMachinesOwn)).count == 1 else {
            throw invalid(
                "peers",
                "mixes loopback and other addresses: use names that all machines can reach"
            )
        }
    }

    /// Sets `advertise`, unless it is given. The node's name is the peer with its host name or one of
    /// its addresses. A node that is not listed takes its host name, in the domain of the first peer.
    mutating func findOwnName() async throws {
        advertise = try await advertise.isEmpty ? foundName().description : advertise.lowercased()
        guard CertificateRequest.isHost(RPCTarget(advertise)?.host ?? "") else {
            throw invalid("advertise", "is needed, with a valid host name: \(advertise) has none")
        }
    }

    private func foundName() async throws -> RPCTarget {
        var buffer = [UInt8](repeating: 0, count: 256)
        gethostname(&buffer, 255)
        let machine = String(decoding: buffer.prefix { $0 != 0 }, as: UTF8.self).lowercased()
        let listed = peerTargets.filter { $0.port == listenPort }
        let listened = RPCTarget(host: listenHost, port: listenPort)
        var own = listed.filter {
            [listenHost, machine].contains($0.host) || $0.host.hasPrefix(machine + ".")
        }
        if own.count != 1 {
            own = []
            for peer in listed {
                // Only an address of this machine can be bound.
                let bound = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton).bind(
                    host: peer.host,
                    port: 0
                )
                guard let channel = try? await bound.get() else { continue }
                if listened.isEverywhere || !IPAddress.isValid(peer.host) { own.append(peer) }
                try await channel.close()
            }
        }
        guard own.count <= 1 else {
            throw invalid(
                "advertise",
                "is needed, because \(own[0]) and \(own[1]) are both this machine"
            )
        }
        let first = peerTargets[0].host
        let domain =
            machine.contains(".") || IPAddress.isValid(first) ? "" : first.drop { $0 != "." }
        return own.first
            ?? (listened.isEverywhere
                ? RPCTarget(host: machine + domain, port: listenPort) : listened)
    }

    /// The nodes that found the cluster, if this node is one of them.
    var founders: [Member] { admission.flatMap { $0.isFounder ? $0.members : nil } ?? [] }
}

extension RPCTarget {
    /// The peer address of the node that has this client address.
    var peerAddress: String {
        let peerPort = SidePort.derived.number(beside: port, offset: SidePort.peerOffset) ?? port
        return RPCTarget(host: host, port: peerPort).description
    }
}
