import CaseAPI
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import RPC
import RPCServer
import ShardRuntime

// Async versions of the callback methods. Intake and start-up use them; the hot path does not.
extension ServiceContext {
    /// Proposes to a shard and waits for the result.
    func propose<Answer>(
        _ request: ShardRequest<Answer>,
        to shard: GroupRoute<ShardMachine>
    ) async throws -> Result<Answer, CaseRefusal> {
        try await withCheckedThrowingContinuation { continuation in
            propose(request, to: shard) { continuation.resume(with: $0) }
        }
    }

    /// Proposes a command to the system group and waits for the result. Without `actor`, the
    /// command comes from the cluster itself.
    package func proposeSystem(_ command: SystemCommand, by actor: Actor? = nil) async throws {
        _ = try await withCheckedThrowingContinuation { continuation in
            proposeSystem(command, by: actor, scope: nil) { continuation.resume(with: $0) }
        }
    }

    /// Runs a linearizable query on a shard and waits for the result.
    func query<Query: ShardQuery>(
        _ query: Query,
        of shard: GroupRoute<ShardMachine>
    ) async throws -> Query.Answer {
        try await withCheckedThrowingContinuation { continuation in
            self.query(query, of: shard) { continuation.resume(with: $0) }
        }
    }

    /// Runs a linearizable query on every shard and waits for all results.
    func queryAll<Query: ShardQuery>(_ query: Query) async throws -> [Query.Answer] {
        try await withCheckedThrowingContinuation { continuation in
            queryAll(query) { continuation.resume(with: $0) }
        }
    }

    /// Sleeps on the event loop that also fires the cases' timers. Returns false if the task is cancelled.
    ///
    /// `Task.sleep` sets an absolute kernel timer, which never fires in a process whose clock a tool
    /// such as faketime has shifted by more than the machine's uptime.
    func sleep(for time: Duration) async -> Bool {
        let timer = system.replica.eventLoop.scheduleTask(in: TimeAmount(time)) {}
        return await withTaskCancellationHandler {
            (try? await timer.futureResult.get()) != nil && !Task.isCancelled
        } onCancel: {
            timer.cancel()
        }
    }

    /// Waits until the local directory has all acknowledged changes.
    package func catchUpDirectory() async throws {
        let failure = await withCheckedContinuation { waiter in
            system.read { waiter.resume(returning: $0) }
        }
        if let failure { throw wireError(failure) }
    }

    /// Authenticates the caller. If that fails, brings the local directory up to date and tries
    /// again.
    func authenticated(_ call: RPCContext, asAdmin: Bool) async throws -> Actor {
        try await withCheckedThrowingContinuation { continuation in
            attempt(call) { [self] actor throws(WireError) in
                if asAdmin { try requireAdmin(actor) }
                continuation.resume(returning: actor)
            } orElse: { error in
                continuation.resume(throwing: error)
            }
        }
    }
}
