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
        if consolePort != nil, plaintext, consoleHasTLS {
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

    package var consoleHasTLS: Bool { !consolePlaintext && !Self.isLoopback(consoleListenHost) }

    var furtherHosts: [String] {
        certificateHosts.split { $0 == "," || $0.isWhitespace }.map(String.init)
    }

    /// The address advertised to clients. Nil if the node listens on a wildcard address and no host
    /// name is configured.
    var clientAddress: String? {
        if !advertise.isEmpty { return advertise }
        let target = RPCTarget(host: listenHost, port: listenPort)
        return target.isEverywhere ? nil : target.description
    }

    /// The host on which to listen for peers: `peerListenHost` if it is set, otherwise the same
    /// host as for clients.
    var peerHostListened: String { peerListenHost.isEmpty ? listenHost : peerListenHost }
}
