import CaseClient
import CaseDesk
import CaseServer
import Foundation
import Logging
import NIOCore
import ProcessSupport
import ServiceLifecycle
import Testing

@testable import casenode

/// Runs `body` with a new single-node cluster in this process, and stops the node afterwards.
/// Commands over 32 kB need a `largeLog`, for which the start writes 64 MB.
func withNode(
    largeLog: Bool = false,
    configure: (inout NodeConfiguration) -> Void = { _ in },
    _ body: (TestNode) async throws -> Void
) async throws {
    let directory = try TemporaryDirectory()
    // A node takes a missing directory for a failed disk, and ends the process.
    defer { withExtendedLifetime(directory) {} }
    var configuration = NodeConfiguration()
    configuration.dataDirectory = directory.path + "/data"
    (configuration.plaintext, configuration.shardCount) = (true, 2)
    configuration.listenPort = freePort()
    (configuration.storeThreads, configuration.loopThreads) = (1, 1)
    configuration.logSegmentBytes = largeLog ? 32 << 20 : 1 << 20
    configuration.operationsListenPort = try #require(SidePort("0"))
    configuration.consoleListenPort = try #require(SidePort("0"))
    configure(&configuration)
    let (clock, log) = (MovableClock(), LogRecorder())
    let logger = Logger(label: "test") { _ in log }
    let node = try await Node.start(configuration, clock: clock, logger: logger)
    let desk = await CaseNodeCommand.console(configuration, node, logger)
    let services = ServiceGroup(services: [node] + [desk].compactMap { $0 }, logger: logger)
    let serving = Task { try await services.run() }
    var failure: (any Error)?
    do {
        try await body(TestNode(node, require(desk, log.text.value), clock, log, directory))
    } catch {
        failure = error
    }
    await services.triggerGracefulShutdown()
    try await serving.value
    try await node.eventLoops.shutdownGracefully()
    if let failure { throw failure }
}

/// A real node with its desk, channels and HTTP API, assembled as in `casenode`.
final class TestNode: Sendable {
    let node: Node
    let desk: DeskServer
    /// A folder for the test's own files.
    let directory: TemporaryDirectory
    let adminToken: String
    let admin: CaseClient
    let log: LogRecorder
    private let clock: MovableClock
    let intakeToken = Locked<String?>(nil)

    fileprivate init(
        _ node: Node,
        _ desk: DeskServer,
        _ clock: MovableClock,
        _ log: LogRecorder,
        _ directory: TemporaryDirectory
    ) throws {
        (self.node, self.desk, self.clock, self.directory) = (node, desk, clock, directory)
        self.log = log
        adminToken = try String(contentsOfFile: node.adminTokenPath, encoding: .utf8)
            .trimmingCharacters(in: .whitespacesAndNewlines)
        admin = Self.client(of: node, adminToken)
    }

    /// The desk's URL, such as `http://127.0.0.1:40123`.
    var address: String { desk.address }
    /// The `host:port` for gRPC without TLS.
    var callAddress: String { node.address }

    /// Returns a client that calls with `token`. It needs no shutdown.
    func client(_ token: String) -> CaseClient { Self.client(of: node, token) }

    private static func client(of node: Node, _ token: String) -> CaseClient {
        CaseClient(local: node.localCalls.channel(), token: token, deadline: patience)
    }

    /// Adds a user, and returns a client with its token. Staff join the default team.
    @discardableResult
    func add(
        _ name: String,
        _ role: Role = .agent,
        _ adjust: (inout User) -> Void = { _ in }
    ) async throws -> CaseClient {
        client(try await admin.add(name, role, adjust))
    }

    func set(_ setting: String, to value: String) async throws {
        _ = try await admin.cluster.setSetting(setting, to: value)
    }

    /// The node's time.
    var now: Date { Date(timeIntervalSince1970: Double(node.time.rawValue) / 1_000) }

    /// Moves the node's clock forward. Timers that fall due fire shortly after: await them with `until`.
    func advance(by duration: Duration) {
        // A node distrusts a clock that gains a day between two readings.
        let stepMax: Int64 = 12 * 3_600_000
        var rest = Int64(duration / .milliseconds(1))
        while rest > 0 {
            clock.advance(milliseconds: min(rest, stepMax))
            _ = node.time
            rest -= stepMax
        }
    }
}

extension CaseClient {
    var token: String { configuration.token ?? "" }
}

extension Duration {
    static func minutes(_ count: Int) -> Duration { .seconds(count * 60) }
    static func hours(_ count: Int) -> Duration { .minutes(count * 60) }
    static func days(_ count: Int) -> Duration { .hours(count * 24) }
}
