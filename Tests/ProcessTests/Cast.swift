import CaseClient
import ProcessSupport

/// Test users of every role, each with their own client.
struct Cast: Sendable {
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

    static let team = "default"
    static let queue = "default"

    static func make(at node: NodeProcess) async throws -> Cast {
        let admin = try node.client(token: try node.adminToken)
        func client(
            _ name: String,
            _ role: PrincipalRole,
            _ adjust: (inout Principal) -> Void = { _ in }
        ) async throws -> CaseClient {
            var principal = Principal()
            principal.name = name
            principal.role = role
            adjust(&principal)
            try await admin.put(principal)
            return try node.client(token: try await admin.issueToken(for: name).secret)
        }
        let isInTeam: (inout Principal) -> Void = { $0.teams = [team] }
        let cast = Cast(
            admin: admin,
            anna: try await client("anna", .agent, isInTeam),
            bert: try await client("bert", .agent, isInTeam),
            supervisor: try await client("sven", .supervisor, isInTeam),
            reviewer: try await client("rita", .reviewer, isInTeam),
            robot: try await client("robot", .aiAgent) { $0.queues = [queue] },
            kim: try await client("kim", .requester) { $0.addresses = ["kim@example.com"] },
            lou: try await client("lou", .requester) { $0.addresses = ["lou@example.com"] },
            intake: try await client("mailgate", .intake)
        )
        // Require a skill that no agent has, so that no case is offered automatically.
        try await admin.put(
            QueueEntry.with {
                $0.name = queue
                $0.team = team
                $0.skills = ["by-hand"]
            }
        )
        try await cast.anna.setPresence(.available)
        try await cast.bert.setPresence(.available)
        return cast
    }
}

extension CaseDraft {
    /// Returns a draft with the fields that an authenticated requester must provide.
    static func saying(_ message: String, title: String = "a case") -> CaseDraft {
        .with {
            $0.title = title
            $0.message = message
        }
    }
}

/// Runs a call that is expected to fail. Returns its error, or nil if it succeeds.
func refusal<Value>(
    of call: () async throws(CaseClientError) -> Value
) async -> CaseClientError? {
    do {
        _ = try await call()
        return nil
    } catch {
        return error
    }
}
