import CaseClient
import Foundation
import ProcessSupport
import Testing

/// A cluster of real node processes on the loopback interface, formed with `--peers`. Clients use
/// no TLS. Tests refer to the nodes by ID.
final class LocalCluster: Sendable {
    /// Returns extra environment variables for starting the node with this data directory.
    typealias Environment = @Sendable (_ dataDirectory: String) throws -> [String: String]

    let directory: TemporaryDirectory
    private let arguments: [String]
    private let environment: Environment
    private let planned = Locked<[UInt64: NodeProcess.Options]>([:])
    private let running = Locked<[UInt64: NodeProcess]>([:])
    private let clients = Locked<[CaseClient]>([])

    /// Bootstraps a cluster. The founders start concurrently, because none accepts clients
    /// until there is a quorum.
    init(
        of count: UInt64 = 3,
        _ arguments: [String] = [],
        environment: @escaping Environment = { _ in [:] }
    ) async throws {
        directory = try TemporaryDirectory()
        self.arguments = try ["--cluster-secret-file", directory.writeClusterSecret()] + arguments
        self.environment = environment
        // Founders get their ids in the order of their addresses.
        let ports = (0..<min(count, 3)).map { _ in freePort() }.sorted()
        for (id, port) in zip(UInt64(1)..., ports) { try plan(id, port: port) }
        try await startAll()
        guard count > 1 else { return }
        for id in (1...count).dropFirst(3) { try await join(id) }
        try await settle(on: ids)
    }

    var ids: [UInt64] { planned.value.keys.sorted() }

    func options(_ id: UInt64) throws -> NodeProcess.Options { try #require(planned.value[id]) }

    func node(_ id: UInt64) throws -> NodeProcess { try #require(running.value[id]) }

    // MARK: Members

    /// Gives a node an address for its next start. An empty node gets the cluster's next id.
    func plan(_ id: UInt64, port: Int = freePort()) throws {
        var options = try NodeProcess.Options(arguments, in: directory, name: "node-\(id)")
        options.port = port
        planned.withLock { $0[id] = options }
    }

    /// Starts empty nodes, one after the other.
    func join(_ ids: UInt64...) async throws {
        for id in ids {
            try plan(id)
            try await start(id)
        }
    }

    // MARK: Starts and ends

    /// Starts a node and does not wait for it.
    func begin(_ id: UInt64) throws -> NodeProcess {
        var options = try options(id)
        let data = options.dataDirectory
        try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
        options.environment = try environment(data)
        let peers = Set(planned.value.values.map { "127.0.0.1:\($0.port)" })
        options.arguments += ["--peers", peers.joined(separator: ","), "--bootstrap"]
        let node = try NodeProcess.begin(options)
        running.withLock { $0[id] = node }
        return node
    }

    /// Starts a node and waits until it reports that it is listening.
    func start(_ id: UInt64) async throws {
        do {
            try await begin(id).untilItListens()
        } catch {
            running.withLock { $0[id] = nil }
            throw error
        }
    }

    /// Concurrently starts all nodes that are not running.
    func startAll() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for id in ids where running.value[id] == nil {
                group.addTask { try await self.start(id) }
            }
            try await group.waitForAll()
        }
    }

    /// Waits for a node to exit by itself.
    func exit(_ id: UInt64) async throws -> Int32 {
        defer { running.withLock { $0[id] = nil } }
        return try await node(id).exit()
    }

    /// Kills the given nodes simultaneously with SIGKILL and waits for them to exit.
    func kill(_ ids: UInt64...) async throws {
        for id in ids { try node(id).signal(SIGKILL) }
        for id in ids { _ = try await exit(id) }
    }

    /// Shuts a node down gracefully, and expects exit code 0.
    func stop(_ id: UInt64) async throws {
        try node(id).signal(SIGTERM)
        #expect(try await exit(id) == 0, "node \(id)")
    }

    /// Shuts down all clients, then all running nodes.
    func stopAll() async throws {
        for client in clients.withLock({ exchange(&$0, with: []) }) { await client.shutdown() }
        for id in running.value.keys.sorted() { try await stop(id) }
    }

    // MARK: Clients

    var adminToken: String {
        get throws { try NodeProcess.adminToken(in: options(1).dataDirectory) }
    }

    /// Returns a client for the given nodes, or for all nodes if `ids` is empty.
    func client(
        _ ids: [UInt64] = [],
        token: String,
        _ adjust: (inout CaseClientConfiguration) -> Void = { _ in }
    ) throws -> CaseClient {
        let endpoints = try (ids.isEmpty ? self.ids : ids).map {
            CaseEndpoint(host: "127.0.0.1", port: try options($0).port)
        }
        var configuration = CaseClientConfiguration(
            endpoints: endpoints,
            security: .plaintext,
            token: token
        )
        configuration.deadline = .seconds(20)
        adjust(&configuration)
        let client = try CaseClient(configuration)
        clients.withLock { $0.append(client) }
        return client
    }

    func admin(_ ids: [UInt64] = []) throws -> CaseClient { try client(ids, token: adminToken) }

    /// Adds a user to the default team and returns a client with their token.
    func enrol(
        _ name: String,
        _ role: Role,
        at ids: [UInt64] = []
    ) async throws -> CaseClient {
        try client(ids, token: await admin(ids).add(name, role))
    }

    // MARK: Queries

    /// Returns the cluster status from the given node, or from any node if `id` is nil.
    func status(at id: UInt64? = nil) async throws -> StatusResponse {
        let admin = try admin(id.map { [$0] } ?? [])
        let status = try await admin.cluster.status()
        await admin.shutdown()
        return status
    }

    /// Asks node `id` for the nodes' roles.
    func roles(at id: UInt64) async throws -> NodeRoles {
        NodeRoles(try await status(at: id), nodes: ids)
    }

    /// Polls until these nodes are the members, have their replicas, and know each other's addresses.
    func settle(on ids: [UInt64]) async throws {
        let addresses = try ids.map { "127.0.0.1:\(try options($0).port)" }
        for id in ids {
            try await eventually {
                let status = try await status(at: id)
                return status.isSettled(on: ids) && status.nodes.allSatisfy(\.alive)
                    && status.nodes.map(\.address) == addresses
            }
        }
    }

    /// Waits until the running nodes have applied the same entries, then checks that each shard has
    /// three identical replicas.
    func expectEqualReplicas() async throws {
        let admins = try running.value.keys.map { try admin([$0]) }
        var shards: [UInt32: [ShardChecksum]]
        repeat {
            shards = [:]
            for admin in admins {
                for row in try await admin.cluster.checksums() {
                    shards[row.shard, default: []].append(row)
                }
            }
        } while shards.values.contains { Set($0.map(\.appliedIndex)).count > 1 }
        for (shard, rows) in shards {
            #expect(rows.count == 3 && Set(rows.map(\.checksum)).count == 1, "shard \(shard)")
        }
    }
}

extension StatusResponse {
    /// The number of cases in a state, over all shards.
    func count(_ state: CaseStatus) -> Int {
        let index = Int(state.rawValue - CaseStatus.new.rawValue)
        return groups.reduce(0) { $0 + Int($1.casesByStatus.dropFirst(index).first ?? 0) }
    }
}
