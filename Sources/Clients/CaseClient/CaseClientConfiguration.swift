import RPC

/// The configuration of a client. Only `endpoints` is required.
public struct CaseClientConfiguration: Sendable {
    /// The addresses of 1 to `endpointsMax` cluster nodes. The client starts with the first node
    /// and tries the next when a node does not respond.
    public var endpoints: [CaseEndpoint]

    /// How connections are protected. Default: TLS with the system's trust roots.
    public var security: CaseClientSecurity

    /// The secret sent as `authorization: Bearer …`; nil sends none, which every server refuses.
    public var token: String?

    /// The time limit of a call, including all attempts and pauses. Default: 10 s. Slow calls, such
    /// as reports and imports, get at least a minute.
    public var deadline: Duration

    /// The timeout of the first attempt, after which the client tries the next node. It doubles
    /// with each attempt.
    ///
    /// Default: 1 s, which is only slightly longer than the cluster needs to replace a stalled
    /// leader. Slow commands still complete, because a retry with the same key returns the original
    /// result.
    public var attemptDeadline: Duration

    /// How long a call keeps trying while every connection is refused. Default: nil, which waits
    /// until `deadline` so that nodes have time to restart. Interactive programs may want to fail
    /// sooner. A connection that is only slow has until `deadline`.
    public var unreachableDeadline: Duration?

    /// When and how often to try again. Default: `CaseRetryPolicy()`.
    public var retry: CaseRetryPolicy

    /// Whether calls about a case go directly to the leader of its shard, even if that node is not
    /// in `endpoints`. Default: true. Set it to false if the client can reach only `endpoints`;
    /// those nodes then forward the calls.
    public var followsLeaders: Bool

    /// The random source for idempotency keys and retry jitter. Default: the system's generator.
    ///
    /// A custom generator must not repeat values between runs, because a repeated key returns an
    /// earlier call's result. Use seeded generators only in tests.
    public var random: any RandomNumberGenerator & Sendable

    /// The maximum number of endpoints. The client discovers other nodes from the cluster's
    /// responses.
    public static let endpointsMax = 64

    /// Creates a configuration.
    public init(
        endpoints: [CaseEndpoint],
        security: CaseClientSecurity = .tls(),
        token: String? = nil,
        deadline: Duration = .seconds(10),
        attemptDeadline: Duration = .seconds(1),
        unreachableDeadline: Duration? = nil,
        retry: CaseRetryPolicy = CaseRetryPolicy(),
        followsLeaders: Bool = true,
        random: any RandomNumberGenerator & Sendable = SystemRandomNumberGenerator()
    ) {
        self.endpoints = endpoints
        self.security = security
        self.token = token
        self.deadline = deadline
        self.attemptDeadline = attemptDeadline
        self.unreachableDeadline = unreachableDeadline
        self.retry = retry
        self.followsLeaders = followsLeaders
        self.random = random
    }
}

/// How connections to the cluster are protected.
public enum CaseClientSecurity: Sendable {
    /// No encryption. Allowed only for loopback addresses, because tokens would be readable in
    /// transit.
    case plaintext
    /// No encryption, to any address. Use this only on a network that is secured by other means.
    case plaintextToAnyAddress
    /// TLS 1.3. `roots` is a PEM file with the trusted root certificates; nil trusts the system's.
    /// `certificate` and `key` (PEM files, both or neither) are used if the server requests a client
    /// certificate.
    case tls(roots: String? = nil, certificate: String? = nil, key: String? = nil)
}

/// A node's address.
public struct CaseEndpoint: Sendable, Hashable, CustomStringConvertible {
    /// A name, an IPv4 address, or an IPv6 address without brackets.
    public let host: String
    /// The TCP port, in 1...65,535.
    public let port: Int

    /// The default port on which nodes accept client calls.
    public static let portDefault = 7400

    /// Wraps a host and a port.
    public init(host: String, port: Int = CaseEndpoint.portDefault) {
        self.host = host
        self.port = port
    }

    /// Parses `host`, `host:port`, `1.2.3.4:7400`, `[::1]:7400` or `::1`.
    public init(_ text: String) throws(CaseClientError) {
        guard let endpoint = Self.read(text) else {
            throw .misconfigured("'\(text)' is not an address: write host:port, as 127.0.0.1:7400")
        }
        self = endpoint
    }

    /// True if the host is a loopback address. No DNS lookup is performed.
    public var isLoopback: Bool { RPCTarget(host: host, port: port).isLoopback }

    /// `host:port`, with brackets around an IPv6 address.
    public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }

    private static func read(_ text: String) -> CaseEndpoint? {
        if text.hasPrefix("[") {
            guard let end = text.firstIndex(of: "]") else { return nil }
            let host = text[text.index(after: text.startIndex)..<end]
            let rest = text[text.index(after: end)...]
            guard !rest.isEmpty else { return checked(host, port: portDefault) }
            guard rest.first == ":" else { return nil }
            return checked(host, port: Int(rest.dropFirst()))
        }
        let colons = text.filter { $0 == ":" }.count
        guard colons == 1, let colon = text.firstIndex(of: ":") else {
            return checked(text[...], port: portDefault)
        }
        return checked(text[..<colon], port: Int(text[text.index(after: colon)...]))
    }

    private static func checked(_ host: Substring, port: Int?) -> CaseEndpoint? {
        guard let port, (1...65_535).contains(port), !host.isEmpty, host.utf8.count <= 253 else {
            return nil
        }
        guard host.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "/") }) else {
            return nil
        }
        return CaseEndpoint(host: String(host), port: port)
    }
}
