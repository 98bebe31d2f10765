import CaseAPI
import CaseClient
import NIOCore
import NIOPosix
import Primitives
import RPC
import RPCServer
import Synchronization
import Testing

/// A real server on loopback with scripted responses. Each call gets the next response, and the
/// last response repeats.
final class ScriptedServer: Sendable {
    /// One scripted response.
    enum Answer: Sendable {
        case message([UInt8], RPCMetadata = [:])
        case status(RPCStatus)
        case silence
        /// Streams these messages and ends with this status. A nil status leaves the stream open.
        case stream([[UInt8]], RPCStatus?)

        static func reply(_ message: some CallMessage) throws -> Answer {
            .message(message.encodedBytes)
        }

        /// Returns a response to a stale read. `age` is the staleness that the server reports, in
        /// milliseconds.
        static func reply(_ message: some CallMessage, age: String) throws -> Answer {
            .message(message.encodedBytes, ["casecluster-age-ms": age])
        }

        static func failure(_ code: RPCStatusCode, _ detail: ErrorDetail? = nil) throws -> Answer {
            var metadata = RPCMetadata()
            if let detail {
                metadata.add(ErrorDetail.trailer, bytes: detail.encodedBytes)
            }
            return .status(RPCStatus(code, "scripted", metadata: metadata))
        }
    }

    /// A call that the server received.
    struct Received: Sendable {
        let path: String
        let authorization: String?
        /// The value of the `casecluster-stale` header.
        let stale: String?
        let message: [UInt8]
    }

    private struct State {
        var script: [Answer] = []
        var port = 0
        var received: [Received] = []
        var unanswered: [UnaryCall] = []
        /// Retains the open streams, because a stream ends when its call is released.
        var open: [ServerStreamCall] = []
    }

    private let state: Mutex<State>

    private init(_ script: [Answer]) { state = Mutex(State(script: script)) }

    var endpoint: CaseEndpoint { CaseEndpoint(host: "127.0.0.1", port: state.withLock { $0.port }) }
    var received: [Received] { state.withLock { $0.received } }

    /// The requests so far, decoded.
    func requests<Request: CallMessage>(_ type: Request.Type) throws -> [Request] {
        try received.map { try Request(decoding: $0.message, from: .response) }
    }

    /// Starts a server and runs `body` with it.
    @discardableResult
    static func with<Result>(
        _ script: [Answer],
        _ body: (ScriptedServer) async throws -> Result
    ) async throws -> Result {
        let scripted = ScriptedServer(script)
        var router = RPCRouter()
        let paths = [
            "Cases/Create", "Cases/Execute", "Cases/Get", "Cases/List", "Cases/ListEntries",
            "Directory/ListTeams", "Intake/Submit", "Cluster/Status", "Directory/IssueToken",
            "Directory/RevokeToken", "Cases/Report", "Cases/ReportCases", "AssistantReports/Report",
            "Directory/VerifyAuditLog", "Cluster/Checksums",
        ]
        for path in paths {
            router.unary("/casecluster.v1.\(path)") { call in scripted.answer(call) }
        }
        router.serverStream("/casecluster.v1.Cases/Watch") { call in scripted.answer(call) }
        let server = try await RPCServer.start(
            RPCServer.Configuration(host: "127.0.0.1", port: 0),
            router: router,
            group: MultiThreadedEventLoopGroup.singleton
        )
        scripted.state.withLock { $0.port = server.port }
        do {
            let result = try await body(scripted)
            await scripted.stop(server)
            return result
        } catch {
            await scripted.stop(server)
            throw error
        }
    }

    /// Stops the server without waiting for open calls.
    private func stop(_ server: RPCServer) async {
        let left = state.withLock { state in
            defer {
                state.unanswered = []
                state.open = []
            }
            return state.unanswered
        }
        for call in left { call.fail(RPCStatus(.unavailable)) }
        await server.drain(within: .milliseconds(0))
    }

    private func next(_ context: RPCContext, _ message: [UInt8]) -> Answer {
        state.withLock { state in
            state.received.append(
                Received(
                    path: context.path,
                    authorization: context.metadata["authorization"],
                    stale: context.metadata["casecluster-stale"],
                    message: message
                )
            )
            return state.script.count > 1
                ? state.script.removeFirst()
                : state.script.first ?? .status(RPCStatus(.unimplemented))
        }
    }

    private func answer(_ call: UnaryCall) {
        switch next(call.context, call.message) {
        case .message(let bytes, let metadata): call.complete(bytes, metadata: metadata)
        case .status(let status): call.fail(status)
        case .silence: state.withLock { $0.unanswered.append(call) }
        case .stream: call.fail(RPCStatus(.internalError, "a stream was scripted for a unary call"))
        }
    }

    private func answer(_ call: ServerStreamCall) {
        switch next(call.context, call.message) {
        case .stream(let messages, let end):
            for message in messages { _ = call.writer.write(message) }
            if let end { call.writer.finish(end) } else { state.withLock { $0.open.append(call) } }
        case .status(let status): call.writer.finish(status)
        case .message, .silence: break
        }
    }

}

/// Returns a client configuration with a seeded random generator, so that keys and backoff delays
/// are reproducible.
func testConfiguration(_ endpoints: [CaseEndpoint], attemptsMax: Int = 4) -> CaseClientConfiguration
{
    CaseClientConfiguration(
        endpoints: endpoints,
        security: .plaintext,
        token: "test-token",
        deadline: .seconds(20),
        // Tests count requests, so an attempt must not time out and be retried on a slow machine.
        attemptDeadline: .seconds(20),
        retry: CaseRetryPolicy(
            attemptsMax: attemptsMax,
            pauseMin: .milliseconds(1),
            pauseMax: .milliseconds(5)
        ),
        random: SeededGenerator(seed: 1)
    )
}

/// Runs `body` with a client and shuts it down.
@discardableResult
func withClient<Result>(
    _ configuration: CaseClientConfiguration,
    _ body: (CaseClient) async throws -> Result
) async throws -> Result {
    let client = try CaseClient(configuration)
    do {
        let result = try await body(client)
        await client.shutdown()
        return result
    } catch {
        await client.shutdown()
        throw error
    }
}

/// Runs `body` with a scripted server and a client of it.
func withScript(
    _ script: [ScriptedServer.Answer],
    attemptsMax: Int = 4,
    _ body: (CaseClient, ScriptedServer) async throws -> Void
) async throws {
    try await ScriptedServer.with(script) { server in
        let configuration = testConfiguration([server.endpoint], attemptsMax: attemptsMax)
        try await withClient(configuration) { try await body($0, server) }
    }
}

/// Expects a call to fail, and returns its error.
func failure<Value>(of call: () async throws -> Value) async -> CaseClientError? {
    await #expect(throws: CaseClientError.self) { _ = try await call() }
}
