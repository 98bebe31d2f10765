import CaseModel
import CaseProtocol
import CaseStore
import ClusterPrimitives
import CoordinatorCore
import RPC
import ShardRuntime

// The same calls for callers that wait: intake and start-up, never the hot path.
extension ServiceContext {
    /// Proposes to a shard and waits for the result.
    func propose(
        _ command: ShardCommand,
        to shard: GroupRoute<ShardMachine>
    ) async throws -> ShardResult {
        try await withCheckedThrowingContinuation { continuation in
            propose(command, to: shard) { continuation.resume(with: $0) }
        }
    }

    /// Proposes to the system group in the cluster's own name, and waits for the result.
    func proposeSystem(_ command: SystemCommand) async throws {
        _ = try await withCheckedThrowingContinuation { continuation in
            proposeSystem(command, by: nil, scope: nil) { continuation.resume(with: $0) }
        }
    }

    /// Asks a shard linearizably and waits for the answer.
    func query<Query: ShardQuery>(
        _ query: Query,
        of shard: GroupRoute<ShardMachine>
    ) async throws -> Query.Answer {
        try await withCheckedThrowingContinuation { continuation in
            self.query(query, of: shard) { continuation.resume(with: $0) }
        }
    }

    /// Asks every shard linearizably and waits for all answers.
    func queryAll<Query: ShardQuery>(_ query: Query) async throws -> [Query.Answer] {
        try await withCheckedThrowingContinuation { continuation in
            queryAll(query) { continuation.resume(with: $0) }
        }
    }

    /// The caller, by a directory that is new enough to refuse one.
    func authenticated(_ call: RPCContext) async throws -> Actor {
        try await withCheckedThrowingContinuation { continuation in
            attempt(call) { actor in
                continuation.resume(returning: actor)
            } orElse: { error in
                continuation.resume(throwing: error)
            }
        }
    }
}
