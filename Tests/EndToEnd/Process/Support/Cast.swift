import CaseClient
import ProcessSupport

/// Test users of every role, each with their own client.
struct Cast: Sendable {
    /// The node that all clients connect to.
    private(set) var node: NodeProcess
    let admin: CaseClient
    /// Agents of the default team, both available.
    let anna: CaseClient
    let bert: CaseClient
    let supervisor: CaseClient
    let reviewer: CaseClient
    /// An AI agent of the default queue.
    let robot: CaseClient
    /// Kim and Lou are requesters.
    let kim: CaseClient
    let lou: CaseClient
    let intake: CaseClient

    static let queue = "default"

    /// Starts a single-node cluster and creates all test users.
    init(_ options: NodeProcess.Options) async throws {
        node = try await NodeProcess.start(options)
        admin = try node.admin()
        anna = try await node.enrol("anna", .agent)
        bert = try await node.enrol("bert", .agent)
        supervisor = try await node.enrol("sven", .supervisor)
        reviewer = try await node.enrol("rita", .reviewer)
        robot = try await node.enrol("robot", .aiAgent)
        kim = try await node.enrol("kim", .requester)
        lou = try await node.enrol("lou", .requester)
        intake = try await node.enrol("mailgate", .intake)
        try await admin.assignByHand()
        for agent in [anna, bert] { try await agent.directory.setPresence(.available) }
    }

    /// Kills the node with SIGKILL, then restarts it with the same directory and port.
    mutating func restartNode() async throws {
        await node.kill()
        node = try await NodeProcess.start(node.options)
    }
}

extension NodeProcess {
    /// Adds a user to the default team and returns a client with their token.
    func enrol(_ name: String, _ role: Role) async throws -> CaseClient {
        let admin = try admin()
        let token = try await admin.add(name, role)
        await admin.shutdown()
        return try client(token: token)
    }
}

extension CaseClient {
    var token: String { configuration.token ?? "" }
}

/// Runs a call that is expected to fail. Returns its error, or nil if it succeeds.
func refusal<Value>(of call: () async throws -> Value) async -> CaseClientError? {
    await thrown(CaseClientError.self, by: call)
}
