// Users import only this module. The messages and the id type come with it.
@_exported import CaseAPI
import HTTP2Transport
import NIOCore
import Primitives
import RPC
import Synchronization

@_exported import struct Primitives.CaseID
@_exported import struct Primitives.CaseNumber

/// A thin client for a case cluster, with typed calls, safe retries and a feed that reconnects
/// automatically.
///
/// Every command has an idempotency key that its retries reuse, so it takes effect only once. One
/// client is enough for a whole program. It is thread-safe and opens connections on demand.
///
/// The calls are grouped by service: ``cases``, ``directory``, ``cluster``, ``intake``,
/// ``visitors``, ``mailboxes`` and ``backups``.
public final class CaseClient: Sendable {
    /// The configuration passed to the initializer.
    public let configuration: CaseClientConfiguration
    let nodes: Nodes
    /// Returns the network address of the browser that a call is made for, unless its options name one.
    let sender: @Sendable () -> HostAddress?
    private let executor: EventLoopTaskExecutor
    private let random: Mutex<any RandomNumberGenerator & Sendable>
    /// Caches call metadata by token, because a program makes most calls with the same few tokens.
    private let identities = Mutex<[String: CallIdentity]>([:])
    /// The maximum number of cached tokens. The cache is cleared when it would exceed this.
    private static let identitiesMax = 256

    /// Validates the configuration and reads its files. Does not connect yet.
    /// - Throws: an error of kind `misconfigured` that describes the problem.
    public convenience init(_ configuration: CaseClientConfiguration) throws(CaseClientError) {
        guard configuration.deadline > .zero, configuration.attemptDeadline > .zero else {
            throw .misconfigured("a deadline must be greater than zero", field: "deadline")
        }
        _ = try Self.metadata(configuration.token)
        self.init(configuration, try Nodes(configuration))
    }

    /// Creates a client with the default configuration for the nodes at `addresses`, each written
    /// `host` or `host:port`. Does not connect yet.
    /// - Throws: an error of kind `misconfigured` that describes the problem.
    public convenience init(
        _ addresses: String...,
        token: String,
        security: CaseClientSecurity = .tls()
    ) throws(CaseClientError) {
        let endpoints = try addresses.map(CaseEndpoint.init)
        try self.init(.init(endpoints: endpoints, security: security, token: token))
    }

    /// Creates a client of the node in this process, which forwards calls to their leaders.
    package convenience init(
        local channel: any RPCChannel,
        token: String? = nil,
        deadline: Duration? = nil
    ) {
        var configuration = CaseClientConfiguration(
            endpoints: [],
            token: token,
            followsLeaders: false
        )
        if let deadline {
            (configuration.deadline, configuration.attemptDeadline) = (deadline, deadline)
        }
        self.init(configuration, Nodes(local: channel))
    }

    /// Returns a local client whose calls come from the network address that `sender` returns.
    package func forwarding(_ sender: @escaping @Sendable () -> HostAddress?) -> CaseClient {
        CaseClient(configuration, nodes, sender: sender)
    }

    private init(
        _ configuration: CaseClientConfiguration,
        _ nodes: Nodes,
        sender: @escaping @Sendable () -> HostAddress? = { nil }
    ) {
        (self.configuration, self.nodes) = (configuration, nodes)
        self.sender = sender
        executor = EventLoopTaskExecutor(nodes.eventLoop)
        random = Mutex(configuration.random)
    }

    /// An executor for `withTaskExecutorPreference`, for tasks that mostly call this client and never
    /// block. They run on the event loop that receives responses, which saves two thread switches per
    /// call.
    ///
    /// While such a task computes, it delays all sends, responses and timeouts of this client, and
    /// of any other user of the same shared event loop.
    public var taskExecutor: any TaskExecutor { executor }

    /// Closes all connections. Calls in flight fail.
    public func shutdown() async { await nodes.shutdown() }

    /// A fresh idempotency key: 128 random bits in 32 hexadecimal digits.
    public func makeKey() -> String {
        let (high, low) = random.withLock { random in
            (
                UInt64.random(in: .min ... .max, using: &random),
                UInt64.random(in: .min ... .max, using: &random)
            )
        }
        return withUnsafeBytes(of: (high.bigEndian, low.bigEndian)) { Hex.encode($0) }
    }

    func pause(afterAttempt attempt: Int, advised: Duration?) -> Duration {
        random.withLock { random in
            configuration.retry.pause(afterAttempt: attempt, advised: advised, random: &random)
        }
    }

    /// Returns the call metadata for a token. A nil token gives metadata without authorization.
    func identity(_ token: String?) throws(CaseClientError) -> CallIdentity {
        guard let token else { return CallIdentity(plain: [:]) }
        // Cache only ASCII tokens. Swift can treat two non-ASCII strings with different bytes as
        // equal, so the cache could confuse them.
        guard token.utf8.allSatisfy({ $0 < 0x80 }) else {
            return CallIdentity(plain: try Self.metadata(token))
        }
        if let known = identities.withLock({ $0[token] }) { return known }
        let identity = CallIdentity(plain: try Self.metadata(token))
        identities.withLock { identities in
            if identities.count >= Self.identitiesMax { identities.removeAll() }
            identities[token] = identity
        }
        return identity
    }

    /// Builds the authorization header. The token is validated because a line break in it could
    /// inject another header.
    static func metadata(_ token: String?) throws(CaseClientError) -> RPCMetadata {
        guard let token else { return [:] }
        guard !token.isEmpty, token.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
            throw .misconfigured(
                "the token is empty or contains invalid characters",
                field: "token"
            )
        }
        return ["authorization": "Bearer \(token)"]
    }
}

/// The metadata that identifies the caller.
struct CallIdentity: Sendable {
    let plain: RPCMetadata
    /// `plain`, plus a header that asks the server to name the shard's leader.
    let following: RPCMetadata

    init(plain: RPCMetadata) {
        self.plain = plain
        following = plain.merging(ShardLeaders.followHeader)
    }
}

/// Per-call options.
public struct CaseCallOptions: Sendable, Hashable {
    /// The command's idempotency key, at most 1,000 bytes. Nil generates a new key. Set it to retry
    /// a command that an earlier run of the program started.
    public var idempotencyKey: String?
    /// Overrides the configuration's deadline.
    public var deadline: Duration?
    /// Overrides the configuration's token, so that a program can act for many users over one
    /// connection.
    public var token: String?
    /// The address of the browser for which a node's web server makes the call.
    package var sender: HostAddress?
    /// True if the call is slow even on a healthy node. Timing out an attempt early and retrying
    /// would only repeat the work.
    var isSlow = false

    /// A copy of these options for a slow call. A single attempt may use the whole deadline.
    var slow: CaseCallOptions {
        var options = self
        options.isSlow = true
        return options
    }

    /// Creates call options.
    public init(idempotencyKey: String? = nil, deadline: Duration? = nil, token: String? = nil) {
        self.idempotencyKey = idempotencyKey
        self.deadline = deadline
        self.token = token
    }
}
