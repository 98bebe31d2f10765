import RPC

extension NodeOption {
    /// The options for cluster membership and peer connections.
    static let cluster: [NodeOption] = [
        NodeOption(
            name: "peers",
            unit: "HOST[:PORT],...",
            help: """
                nodes of the cluster, the same on every node; PORT is a node's --listen-port, by \
                default this node's. An empty node joins them, or replaces the node that had its name
                """,
            render: { $0.peers.joined(separator: ",") },
            apply: { configuration, value in
                configuration.peers = value.lowercased().split { $0 == "," || $0.isWhitespace }.map(
                    String.init
                )
                return nil
            }
        ),
        text(
            "cluster-secret-file",
            "path",
            \.clusterSecretPath,
            "a file with the secret that admits a node (openssl rand -hex 32), or the rescue file; goes with --peers, and is read again when it changes"
        ),
        flag(
            "bootstrap",
            \.mayBootstrap,
            "found a new cluster if all --peers are up and empty; give it at the first start only"
        ),
        text(
            "peer-listen-host",
            "address",
            \.peerListenHost,
            "the address to listen on for other nodes; empty: listen-host"
        ),
        NodeOption(
            name: "advertise",
            unit: "host:port",
            help:
                """
                the address advertised to clients and other nodes; empty: this node's name in peers, \
                or listen-host and listen-port
                """,
            render: { $0.advertise },
            apply: { configuration, value in
                guard value.isEmpty || RPCTarget(value) != nil else { return "is not HOST:PORT" }
                configuration.advertise = value
                return nil
            }
        ),
        text(
            "admin-token-file",
            "path",
            \.adminTokenPath,
            "the first admin's token, the same on every node; empty: generate one"
        ),
    ]
}
