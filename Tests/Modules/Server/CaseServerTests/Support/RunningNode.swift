import CaseAPI
import CaseModel
import Foundation
import Logging
import NIOCore
import NIOPosix
import Primitives
import ProcessSupport
import RPC
import ReplicationLog
import ServiceLifecycle
import TestSupport
import Testing

@testable import CaseServer

/// A complete in-process node, with a client that uses only the wire protocol.
///
/// A node that a test drops, as it does by throwing, stops by itself.
final class RunningNode: Sendable {
    let node: Node
    private let temporary: TemporaryDirectory
    let client: RPCClient
    private let services: ServiceGroup
    private let serving: Task<Void, any Error>

    /// Starts a node with its data in the folder `name` of `directory`. By default it uses a new
    /// directory, a free port, two shards and no TLS.
    static func start(
        in directory: TemporaryDirectory? = nil,
        name: String = "data",
        files: any LogFileSystem = POSIXFileSystem(),
        _ change: (inout NodeConfiguration) -> Void = { _ in }
    ) async throws -> RunningNode {
        var configuration = NodeConfiguration()
        let temporary = try directory ?? TemporaryDirectory()
        configuration.dataDirectory = "\(temporary.path)/\(name)"
        configuration.plaintext = true
        configuration.listenPort = 0
        configuration.shardCount = 2
        // The smallest segments that take the largest commands. A node fills two at its start.
        configuration.logSegmentBytes = 32 << 20
        change(&configuration)
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let node = try await Node.start(configuration, logFiles: files, logger: logger)
        return try RunningNode(node, logger, temporary)
    }

    private init(_ node: Node, _ logger: Logger, _ temporary: TemporaryDirectory) throws {
        self.temporary = temporary
        self.node = node
        let target = try #require(RPCTarget(node.address))
        client = RPCClient(
            RPCClient.Configuration(targets: [target]),
            group: NIOSingletons.posixEventLoopGroup
        )
        services = ServiceGroup(services: [node], logger: logger)
        serving = Task { [services, loops = node.eventLoops] in
            let outcome = await Task { try await services.run() }.result
            // A timer that is set after the shutdown must still find its event loop.
            try await loops.next().scheduleTask(in: .zero) {}.futureResult.get()
            try await loops.shutdownGracefully()
            try outcome.get()
        }
    }

    deinit {
        // The directory must outlive the node, which takes a missing directory for a failed disk
        // and ends the whole test process.
        Task { [client, services, serving, temporary] in
            await client.shutdown()
            await services.triggerGracefulShutdown()
            _ = await serving.result
            withExtendedLifetime(temporary) {}
        }
    }

    func stop() async throws {
        await client.shutdown()
        await services.triggerGracefulShutdown()
        try await serving.value
    }

    func adminToken() throws -> String {
        try String(contentsOfFile: node.adminTokenPath, encoding: .utf8)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Calls a method. Throws `Refused` if the node returns an error.
    func call<Response: CallMessage>(
        _ method: String,
        _ request: some CallMessage,
        token: String,
        seconds: Int64 = 20
    ) async throws -> Response {
        let reply = try await reply(method, request, token: token, seconds: seconds)
        return try Response(decoding: reply.message, from: .response)
    }

    /// Calls a typed protocol method. If `token` is nil, uses the first admin's token.
    @discardableResult
    func call<Request, Response>(
        _ method: ProtocolMethod<Request, Response>,
        token: String? = nil,
        _ fill: (inout Request) -> Void = { _ in }
    ) async throws -> Response {
        let name = String(method.path.trimmingPrefix("/casecluster.v1."))
        return try await call(name, Request.with(fill), token: token ?? adminToken())
    }

    /// Like `call`, but accepts request metadata and returns the raw reply with its trailers.
    func reply(
        _ method: String,
        _ request: some CallMessage,
        token: String,
        metadata: RPCMetadata = [:],
        seconds: Int64 = 20
    ) async throws -> RPCReply {
        do {
            return try await client.unary(
                "/casecluster.v1.\(method)",
                request.encodedBytes,
                metadata: (["authorization": "Bearer \(token)"] as RPCMetadata).merging(metadata),
                deadline: .now() + .seconds(seconds)
            )
        } catch {
            throw try Refused(error)
        }
    }

    func watch(_ request: WatchRequest, token: String) throws -> RPCClientStream {
        client.serverStream(
            "/casecluster.v1.Cases/Watch",
            request.encodedBytes,
            metadata: ["authorization": "Bearer \(token)"]
        )
    }
}

/// A call's error with its detail.
struct Refused: Error {
    let code: RPCStatusCode
    let message: String
    let detail: ErrorDetail

    init(_ status: RPCStatus) throws {
        code = status.code
        message = status.message
        let bytes = status.metadata.bytes("casecluster-error-bin") ?? []
        detail = try ErrorDetail(decoding: bytes, from: .response)
    }
}

/// Runs `call` and returns the node's error, or nil if the call succeeds.
func refusal<Value>(of call: () async throws -> Value) async -> Refused? {
    await thrown(Refused.self, by: call)
}

extension RPCClientStream {
    /// Reads a watch to its end, expects nothing but heartbeats, and returns its error.
    func endAfterHeartbeats() async -> RPCStatus? {
        await thrown(RPCStatus.self) {
            for try await bytes in messages {
                #expect(try WatchEvent(decoding: bytes, from: .response).heartbeat)
            }
        }
    }
}

extension RunningNode {
    /// Adds a user and returns its token.
    func add(
        _ name: String,
        _ role: Role,
        teams: [String] = [],
        admin: String? = nil,
        _ change: (inout User) -> Void = { _ in }
    ) async throws -> String {
        try await call(DirectoryMethods.putUser, token: admin) {
            $0.user.name = name
            $0.user.role = role
            $0.user.teams = teams
            if role == .requester { $0.user.emails = ["\(name)@example.com"] }
            change(&$0.user)
        }
        return try await call(DirectoryMethods.issueToken, token: admin) { $0.user = name }
            .secret
    }

    /// Changes a queue. If the queue does not exist, creates it for the default team.
    func putQueue(_ name: String, _ change: (inout Queue) -> Void = { _ in }) async throws {
        let known = try await call(DirectoryMethods.listQueues).queues.first { $0.name == name }
        try await call(DirectoryMethods.putQueue) {
            $0.queue = known ?? .with { $0.team = "default" }
            $0.queue.name = name
            change(&$0.queue)
        }
    }

    func set(_ name: String, to value: String) async throws {
        try await call(ClusterMethods.setSetting) {
            $0.name = name
            $0.value = value
        }
    }

    func get(_ id: String, token: String) async throws -> Case {
        try await call(CasesMethods.get, token: token) { $0.caseIDText = id }
    }

    func history(_ id: String, token: String) async throws -> [Entry] {
        try await call(CasesMethods.listEntries, token: token) { $0.caseIDText = id }.entries
    }

    func create(
        _ message: String,
        token: String,
        key: String = "",
        seconds: Int64 = 20,
        _ change: (inout CreateRequest) -> Void = { _ in }
    ) async throws -> Receipt {
        var request = CreateRequest.with {
            $0.message = message
            $0.idempotencyKey = key
            $0.requester = .init(name: "Anna")
        }
        change(&request)
        let receipt: Receipt = try await call(
            "Cases/Create",
            request,
            token: token,
            seconds: seconds
        )
        try await leaveTick(of: CaseID(receipt.idText), at: node.time)
        return receipt
    }

    func execute(
        _ id: String,
        _ action: ExecuteRequest.Action,
        token: String
    ) async throws -> Receipt {
        try await call(CasesMethods.execute, token: token) {
            $0.caseIDText = id
            $0.action = action
        }
    }
}
