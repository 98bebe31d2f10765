import HTTP2Server
import HTTP2Transport
import Primitives
import RPC
import ShardRuntime

extension NodeConfiguration {
    /// Checks that the options are consistent with each other.
    func validate() throws(ConfigurationError) {
        if dataDirectory.isEmpty { throw invalid("data-directory", "must not be empty") }
        if plaintext, !Self.isLoopback(listenHost) {
            throw invalid("plaintext", "is only for loopback addresses; \(listenHost) needs TLS")
        }
        if plaintext, !certificatePath.isEmpty || !clientRootsPath.isEmpty {
            throw invalid("plaintext", "contradicts --certificate")
        }
        if certificatePath.isEmpty != keyPath.isEmpty {
            throw invalid(
                certificatePath.isEmpty ? "certificate" : "key",
                "a certificate and its key must be given together"
            )
        }
        if consolePort != nil, plaintext, !Self.isLoopback(consoleListenHost) {
            throw invalid(
                "console-listen-host",
                "\(consoleListenHost) needs TLS, but --plaintext disables it"
            )
        }
        if RPCTarget(advertise)?.isEverywhere == true {
            throw invalid("advertise", "clients can't connect to \(advertise): use a host name")
        }
        if let name = furtherHosts.first(where: { !CertificateRequest.isHost($0) }) {
            throw invalid("certificate-hosts", "'\(name)' is no host name or address")
        }
        try validateAdmission()
        try validatePeers()
    }

    private func validatePeers() throws(ConfigurationError) {
        let files = [
            ("peer-certificate", peerCertificatePath), ("peer-key", peerKeyPath),
            ("peer-roots", peerRootsPath),
        ]
        if hasPeerTLS, let missing = files.first(where: { $0.1.isEmpty }) {
            throw invalid(missing.0, "peer certificate, key and roots must be given together")
        }
        let (option, members) =
            join.isEmpty ? ("initial-members", initialMembers) : ("join", join)
        guard join.isEmpty == clusterID.isEmpty else {
            throw invalid(
                join.isEmpty ? "join" : "cluster-id",
                "--join and --cluster-id must be given together"
            )
        }
        let isSecret = !peerSecretPath.isEmpty
        if isSecret, hasPeerTLS {
            throw invalid("peer-secret-file", "contradicts --peer-certificate")
        }
        guard !members.isEmpty else {
            return try isSecret ? validateSecret([peerHostListened]) : ()
        }
        guard join.isEmpty || initialMembers.isEmpty else {
            throw invalid(
                "join",
                "contradicts --initial-members: a node either bootstraps a cluster or joins one"
            )
        }
        guard nodeID > 0 else { throw invalid("node-id", "goes with --\(option)") }
        guard let own = ownMember else {
            throw invalid(option, "does not name this node, \(nodeID)")
        }
        guard join.isEmpty || join.count > 1 else {
            throw invalid("join", "names no node of the cluster but this one")
        }
        guard !hasPeerTLS else { return try validateReached(own) }
        guard isSecret else {
            throw invalid(
                "peer-certificate",
                """
                is required for nodes to authenticate each other: see casectl tls init, casectl \
                tls node
                """
            )
        }
        let hosts = members.compactMap { RPCTarget($0.peerAddress)?.host }
        try validateSecret(hosts + [peerHost(of: own)])
    }

    private func validateSecret(_ hosts: [String]) throws(ConfigurationError) {
        if let other = hosts.first(where: { !Self.isLoopback($0) }) {
            throw invalid("peer-secret-file", "is only for loopback addresses; \(other) needs TLS")
        }
    }

    /// Rejects a loopback client address in a multi-machine cluster. Other nodes redirect clients
    /// to this address, so it must be reachable from other machines.
    private func validateReached(_ own: InitialMember) throws(ConfigurationError) {
        guard advertise.isEmpty, Self.isLoopback(listenHost),
            RPCTarget(own.peerAddress)?.isEachMachinesOwn == false
        else { return }
        throw invalid(
            "listen-host",
            """
            clients on other machines can't reach \(listenHost), and the cluster spans several \
            machines: use 0.0.0.0
            """
        )
    }

    func invalid(_ option: String, _ reason: String) -> ConfigurationError {
        ConfigurationError(option: option, reason: reason)
    }

    private static func isLoopback(_ host: String) -> Bool {
        RPCTarget(host: host, port: 0).isLoopback
    }
}

extension NodeConfiguration {
    /// How much of the replication log is kept.
    var logRetention: LogRetention {
        LogRetention(segmentBytes: logSegmentBytes, retainedBytes: retainedLogBytes)
    }

    var furtherHosts: [String] {
        certificateHosts.split { $0 == "," || $0.isWhitespace }.map(String.init)
    }

    /// True if connections to other nodes use mutual TLS.
    var hasPeerTLS: Bool {
        !(peerCertificatePath.isEmpty && peerKeyPath.isEmpty && peerRootsPath.isEmpty)
    }

    /// The ID of the cluster that this node is configured to create or join. Nil if neither
    /// `initialMembers` nor `join` is set.
    var expectedCluster: [UInt8]? {
        guard clusterID.isEmpty else { return Hex.decode(clusterID) }
        return initialMembers.isEmpty
            ? nil : InitialMembers.clusterID(token: clusterToken, initialMembers)
    }

    /// This node's entry in `initialMembers` or `join`.
    var ownMember: InitialMember? {
        (initialMembers + join).first { $0.id == NodeID(UInt64(nodeID)) }
    }

    /// The address advertised to clients. Nil if the node listens on a wildcard address and no host
    /// name is configured.
    var clientAddress: String? {
        if !advertise.isEmpty { return advertise }
        let target = RPCTarget(host: listenHost, port: listenPort)
        guard target.isEverywhere else { return target.description }
        return ownMember.flatMap { RPCTarget($0.peerAddress) }
            .map { RPCTarget(host: $0.host, port: listenPort).description }
    }

    /// The host on which to listen for peers: `peerListenHost` if it is set, otherwise the same
    /// host as for clients.
    var peerHostListened: String { peerListenHost.isEmpty ? listenHost : peerListenHost }

    /// Returns the host that the peer listener binds to.
    func peerHost(of member: InitialMember) -> String {
        guard peerListenHost.isEmpty, Self.isLoopback(listenHost) else { return peerHostListened }
        // `listenHost` is a loopback address, which peers on other machines cannot reach. Use the
        // host from this node's peer address instead.
        return RPCTarget(member.peerAddress)?.host ?? listenHost
    }
}
