import CaseDirectory
import Primitives
import RPC
import ShardRuntime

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
        number(
            "node-id",
            "id",
            \.nodeID,
            0...Int(UInt32.max),
            """
            this node's id; 0: the id stored in the data directory, or 1 for a new single-node \
            cluster
            """
        ),
        NodeOption(
            name: "initial-members",
            unit: "ID=HOST:PORT,...",
            help: """
                the one, three or five nodes that bootstrap the cluster, each with its peer \
                address; empty: only this node
                """,
            render: { InitialMembers.render($0.initialMembers) },
            apply: { configuration, value in
                do throws(InitialMembers.ParseError) {
                    configuration.initialMembers = try InitialMembers.parse(value)
                    return nil
                } catch {
                    return error.reason
                }
            }
        ),
        NodeOption(
            name: "join",
            unit: "ID=HOST:PORT,...",
            help:
                """
                the members of a running cluster to join and this node, each with its peer \
                address, as printed by `casectl node join`; also used when members' addresses have \
                changed
                """,
            render: { InitialMembers.render($0.join) },
            apply: { configuration, value in
                do throws(InitialMembers.ParseError) {
                    configuration.join = try InitialMembers.list(value)
                    return nil
                } catch {
                    return error.reason
                }
            }
        ),
        NodeOption(
            name: "cluster-id",
            unit: "32 digits",
            help: "the cluster to join, as shown by `casectl cluster status`; requires --join",
            render: { $0.clusterID },
            apply: { configuration, value in
                guard value.isEmpty || Hex.decode(value)?.count == ClusterFounding.idBytes else {
                    return "takes \(2 * ClusterFounding.idBytes) hexadecimal digits"
                }
                configuration.clusterID = value
                return nil
            }
        ),
        NodeOption(
            name: "cluster-token",
            unit: "name",
            help: "the cluster's name; appears in node certificates as node-ID.NAME",
            render: { $0.clusterToken },
            apply: { configuration, value in
                guard PeerName.isToken(value) else {
                    return "takes 1 to \(PeerName.tokenCharactersMax) of a-z, 0-9 and -"
                }
                configuration.clusterToken = value
                return nil
            }
        ),
        text(
            "peer-listen-host",
            "address",
            \.peerListenHost,
            "the address to listen on for other nodes; empty: listen-host"
        ),
        number(
            "peer-listen-port",
            "port",
            \.peerListenPort,
            0...65_535,
            """
            the port to listen on for other nodes; 0: this node's port in initial-members or join; \
            a single node uses --listen-port plus \(SidePort.peerOffset), or a free port, and \
            keeps it
            """
        ),
        NodeOption(
            name: "advertise",
            unit: "host:port",
            help:
                """
                the address advertised to clients, and to nodes that join a single node; empty: \
                listen-host (or this node's name in peers, initial-members or join) and listen-port
                """,
            render: { $0.advertise },
            apply: { configuration, value in
                guard value.isEmpty || RPCTarget(value) != nil else { return "is not HOST:PORT" }
                configuration.advertise = value
                return nil
            }
        ),
        text(
            "peer-certificate",
            "PEM file",
            \.peerCertificatePath,
            """
            the certificate that identifies this node to its peers (casectl tls node); empty: \
            --certificate, if peer-roots is set
            """
        ),
        text("peer-key", "PEM file", \.peerKeyPath, "the peer certificate's key"),
        text(
            "peer-roots",
            "PEM file",
            \.peerRootsPath,
            "the roots that signed the other nodes' certificates"
        ),
        text(
            "peer-secret-file",
            "path",
            \.peerSecretPath,
            """
            for tests: nodes on loopback addresses connect without TLS and authenticate with this \
            file, which must have at least 32 bytes and be readable only by its owner
            """
        ),
        text(
            "admin-token-file",
            "path",
            \.adminTokenPath,
            "the first admin's token, the same on every initial member; empty: generate one"
        ),
    ]
}
