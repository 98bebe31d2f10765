import CaseAPI
import HTTP2Transport
import NIOCore
import NIOPosix
import Primitives
import RPC
import Synchronization

/// The nodes known to this client: the configured endpoints in order, and the leaders named in
/// responses.
///
/// This class, not the connection layer, selects the node, so that a retry goes to a different node
/// than the previous attempt. Thread-safe.
final class Nodes: Sendable {
    /// One node's connection.
    struct Node: Sendable {
        let index: Int?
        let endpoint: CaseEndpoint
        let rpc: any RPCChannel
    }

    /// The maximum number of connections to leaders outside the configured endpoints. It exceeds
    /// any cluster's size, and stops a faulty server from causing unlimited connections.
    static let hintedMax = 16

    /// The maximum size of an RPC message, in bytes. It fits the largest incoming email plus the
    /// request's other fields.
    static let messageBytesMax = SubmitRequest.Contact.bytesMax + 64 * 1_024

    /// The time that open calls get at a shutdown.
    private static let shutdownTime = TimeAmount.seconds(5)

    private struct State {
        var preferred = 0
        var leaders = ShardLeaders()
        var hinted: [CaseEndpoint: any RPCChannel] = [:]
        var isShutDown = false
    }

    /// All of a client's connections share this event loop, so a caller that runs on it needs no
    /// thread switches.
    let eventLoop: any EventLoop = MultiThreadedEventLoopGroup.singleton.next()
    private let endpoints: [CaseEndpoint]
    private let configured: [any RPCChannel]
    private let security: CaseClientSecurity
    private let tls: TLSContext?
    private let state = Mutex(State())

    /// The node in this process. Its endpoint is only a name, and is never dialled.
    init(local channel: any RPCChannel) {
        (endpoints, configured) = ([CaseEndpoint(host: "localhost")], [channel])
        (security, tls) = (.plaintext, nil)
    }

    init(_ configuration: CaseClientConfiguration) throws(CaseClientError) {
        let tls = try Self.tls(configuration.security)
        let count = configuration.endpoints.count
        guard (1...CaseClientConfiguration.endpointsMax).contains(count) else {
            throw .misconfigured(
                "name 1 to \(CaseClientConfiguration.endpointsMax) endpoints, not \(count)",
                field: "endpoints"
            )
        }
        for endpoint in configuration.endpoints {
            guard Self.mayReach(endpoint, configuration.security) else {
                throw .misconfigured(
                    """
                    plain text is allowed for loopback addresses only, and \(endpoint) is not one: \
                    use TLS, or allow plain text to any address
                    """,
                    field: "security"
                )
            }
        }
        endpoints = configuration.endpoints
        security = configuration.security
        self.tls = tls
        configured = configuration.endpoints.map { [eventLoop] in
            Self.connection($0, tls, eventLoop)
        }
    }

    /// The node to ask first.
    func preferred() -> Node {
        let index = state.withLock { $0.preferred }
        return Node(index: index, endpoint: endpoints[index], rpc: configured[index])
    }

    /// Returns the last known leader of a shard, or nil if none is known.
    func leader(of shard: ShardID) -> Node? {
        state.withLock { $0.leaders[shard] }.flatMap { node(at: $0) }
    }

    /// Records the leader of a shard.
    func learn(_ shard: ShardID, _ endpoint: CaseEndpoint) {
        state.withLock { $0.leaders.learn(shard, endpoint) }
    }

    /// Records that `node` did not respond, and prefers the next endpoint. Concurrent reports about
    /// the same node advance the preference only once.
    func moveOn(from node: Node) {
        state.withLock { state in
            state.leaders.forget(node.endpoint)
            guard let index = node.index else { return }
            if state.preferred == index { state.preferred = (index + 1) % configured.count }
        }
    }

    /// Returns the node at an address that a server suggested. Returns nil if the address is
    /// invalid or not allowed, such as a non-loopback address in `.plaintext` mode.
    func hinted(_ address: String) -> Node? {
        let endpoint: CaseEndpoint
        do { endpoint = try CaseEndpoint(address) } catch { return nil }
        return node(at: endpoint)
    }

    private func node(at endpoint: CaseEndpoint) -> Node? {
        guard Self.mayReach(endpoint, security) else { return nil }
        if let index = endpoints.firstIndex(of: endpoint) {
            return Node(index: index, endpoint: endpoint, rpc: configured[index])
        }
        return state.withLock { state -> Node? in
            if let known = state.hinted[endpoint] {
                return Node(index: nil, endpoint: endpoint, rpc: known)
            }
            guard !state.isShutDown, state.hinted.count < Self.hintedMax else { return nil }
            let rpc = Self.connection(endpoint, tls, eventLoop)
            state.hinted[endpoint] = rpc
            return Node(index: nil, endpoint: endpoint, rpc: rpc)
        }
    }

    func shutdown() async {
        let hinted = state.withLock { state in
            state.isShutDown = true
            defer { state.hinted = [:] }
            return Array(state.hinted.values)
        }
        for rpc in configured + hinted { await rpc.shutdown(within: Self.shutdownTime) }
    }

    /// Returns whether the client may connect to `endpoint`. With `.plaintext`, only loopback
    /// addresses are allowed, so that tokens never cross the network unencrypted.
    static func mayReach(_ endpoint: CaseEndpoint, _ security: CaseClientSecurity) -> Bool {
        switch security {
        case .plaintext: endpoint.isLoopback
        case .plaintextToAnyAddress, .tls: true
        }
    }

    static func tls(_ security: CaseClientSecurity) throws(CaseClientError) -> TLSContext? {
        guard case .tls(let roots, let certificate, let key) = security else { return nil }
        guard (certificate == nil) == (key == nil) else {
            throw .misconfigured(
                "a client certificate and its key must be given together",
                field: "security"
            )
        }
        do {
            return try TLSContext(
                .client(
                    roots: roots.map { .file($0) },
                    certificate: certificate.map { .file($0) },
                    key: key.map { .file($0) }
                )
            )
        } catch {
            throw .misconfigured("the TLS files can't be used: \(error)", field: "security")
        }
    }

    private static func connection(
        _ endpoint: CaseEndpoint,
        _ tls: TLSContext?,
        _ eventLoop: any EventLoop
    ) -> RPCClient {
        let target = RPCTarget(host: endpoint.host, port: endpoint.port, serverName: nil)
        var configuration = RPCClient.Configuration(targets: [target], tls: tls)
        configuration.rpc.messageBytesMax = messageBytesMax
        configuration.http2.streamOutboundBytesMax = 2 * messageBytesMax
        configuration.http2.connectionOutboundBytesMax = 3 * messageBytesMax
        return RPCClient(configuration, group: eventLoop)
    }
}
