import CaseClient
import Foundation
import ProcessSupport
import Testing

/// A cluster of real node processes on the loopback interface, without TLS. Tests refer to the
/// nodes by ID.
final class LocalCluster: Sendable {
    /// Returns extra environment variables for starting the node with this data directory.
    typealias Environment = @Sendable (_ dataDirectory: String) throws -> [String: String]

    let directory: TemporaryDirectory
    private let arguments: [String]
    private let environment: Environment
    private let planned = Locked<[UInt64: NodeProcess.Options]>([:])
    private let running = Locked<[UInt64: NodeProcess]>([:])
    private let clients = Locked<[CaseClient]>([])

    /// Bootstraps a cluster. The initial nodes start concurrently, because none accepts clients
    /// until there is a quorum.
    init(
        of count: UInt64 = 3,
        _ arguments: [String] = [],
        environment: @escaping Environment = { _ in [:] }
    ) async throws {
        directory = try TemporaryDirectory()
        self.arguments = try directory.peerSecret() + arguments
        self.environment = environment
        let members = Self.newPeerAddresses(Array(1...count))
        for id in 1...count {
            try plan(id, count == 1 ? [] : ["--node-id", "\(id)", "--initial-members", members])
        }
        try await startAll()
    }

    var ids: [UInt64] { planned.value.keys.sorted() }

    func options(_ id: UInt64) throws -> NodeProcess.Options { try #require(planned.value[id]) }

    func node(_ id: UInt64) throws -> NodeProcess { try #require(running.value[id]) }

    // MARK: Members

    private static func newPeerAddresses(_ ids: [UInt64]) -> String {
        ids.map { "\($0)=127.0.0.1:\(freePort())" }.joined(separator: ",")
    }

    private func plan(_ id: UInt64, _ own: [String]) throws {
        let options = try NodeProcess.Options(own + arguments, in: directory, name: "node-\(id)")
        planned.withLock { $0[id] = options }
    }

    /// Adds a node to the cluster's membership, so that it can be started.
    func admit(_ id: UInt64, replacing lost: UInt64 = 0) async throws {
        let address = "127.0.0.1:\(freePort())"
        let added = try await admin().cluster.addNode(id, peerAddress: address, replacing: lost)
        let join = added.nodes.filter { $0.nodeID != lost }
            .map { "\($0.nodeID)=\($0.peerAddress)" }.joined(separator: ",")
        try plan(id, ["--node-id", "\(id)", "--cluster-id", added.clusterID, "--join", join])
    }

    /// Admits and starts new nodes, one after the other.
    func join(_ ids: UInt64...) async throws {
        for id in ids {
            try await admit(id)
            try await start(id)
        }
    }

    /// Stops all nodes and restarts them with new peer and client addresses.
    func move() async throws {
        let cluster = try await status().clusterID
        try await stopAll()
        let join = Self.newPeerAddresses(ids)
        for id in ids {
            try plan(id, ["--node-id", "\(id)", "--cluster-id", cluster, "--join", join])
        }
        try await startAll()
    }

    // MARK: Starts and ends

    /// Starts a node and does not wait for it.
    func begin(_ id: UInt64) throws -> NodeProcess {
        var options = try options(id)
        let data = options.dataDirectory
        try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
        options.environment = try environment(data)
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
        get throws { try NodeProcess.adminToken(in: planned.value.values.map(\.dataDirectory)) }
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

    /// Polls until the node has finished joining. There is no event to wait for.
    func waitUntilDone(_ id: UInt64) async throws -> NodeProgressResponse {
        let admin = try admin()
        while true {
            let progress = try await admin.cluster.nodeProgress(id)
            if progress.done { return progress }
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
