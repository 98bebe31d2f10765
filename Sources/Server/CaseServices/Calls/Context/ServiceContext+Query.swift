import CaseAPI
import CaseDirectory
import CaseRuntime
import CaseStore
import NIOCore
import Primitives
import RPC
import RPCServer
import ReplicaStore
import ShardRuntime
import Synchronization

/// Shard queries.
extension ServiceContext {
    /// The timeout for a query to another node. It allows for an election, and is about as long as
    /// a client waits.
    static let askMilliseconds: Int64 = 3_000

    /// Queries a shard, locally or on a node that has a replica. The read is linearizable unless
    /// `consistency` allows stale data. It is skipped if `call` is cancelled first.
    func query<Query: ShardQuery>(
        _ query: Query,
        of shard: GroupRoute<ShardMachine>,
        _ consistency: ReadConsistency = .linearizable,
        for call: RPCContext? = nil,
        _ reply: @escaping @Sendable (Result<Query.Answer, WireError>) -> Void
    ) {
        guard Query.readsFile else { return queryOne(query, of: shard, consistency, call, reply) }
        queryOne(query, of: shard, consistency, call) { [self] result in
            switch result {
            case .success(let answer) where query.needsBucket(for: answer):
                detached(reply) { [self] in try await complete(answer, to: query, of: shard) }
            case .failure(let error) where error.isFileDamaged:
                detached(reply) { [self] in
                    try await complete(queryGoodCopy(query, of: shard), to: query, of: shard)
                }
            default: reply(result)
            }
        }
    }

    private func complete<Query: ShardQuery>(
        _ answer: Query.Answer,
        to query: Query,
        of shard: GroupRoute<ShardMachine>
    ) async throws -> Query.Answer {
        var answer = answer
        if query.needsBucket(for: answer) { try await query.fetch(into: &answer, of: shard, self) }
        return answer
    }

    /// Asks a shard's replicas in turn, until one has an intact copy of the query's file.
    /// - Throws: `WireError.fileDamaged` if none has.
    func queryGoodCopy<Query: ShardQuery>(
        _ query: Query,
        of shard: GroupRoute<ShardMachine>
    ) async throws -> Query.Answer {
        let holders = system.machine.state.holders(of: shard.group)
        for holder in holders.filter(isAlive) {
            do {
                return try await ask(query, of: shard, at: holder, within: Self.askMilliseconds)
            } catch let error as WireError
                where error.isFileDamaged || error.code == WireError.Code.unavailable
            {
                continue
            }
        }
        throw WireError.fileDamaged
    }

    /// Runs a query on the replica of one node, which may be this one. A cancelled task does not wait
    /// for the answer.
    func ask<Query: ShardQuery>(
        _ query: Query,
        of shard: GroupRoute<ShardMachine>,
        at holder: NodeID,
        within milliseconds: Int64
    ) async throws -> Query.Answer {
        let (results, sink) = AsyncStream<Result<[UInt8], ReplicaFailure>>.makeStream()
        if holder == node {
            try answer(query.question, of: shard.shard) { sink.yield($0) }
        } else {
            let time = TimeAmount.milliseconds(milliseconds)
            shard.peers.read(query.question, group: shard.group, at: holder, within: time) {
                sink.yield($0)
            }
        }
        for await result in results {
            return try Query.answer(in: result.mapError { wireError($0) }.get())
        }
        throw CancellationError()
    }

    private func queryOne<Query: ShardQuery>(
        _ query: Query,
        of shard: GroupRoute<ShardMachine>,
        _ consistency: ReadConsistency,
        _ call: RPCContext?,
        _ reply: @escaping @Sendable (Result<Query.Answer, WireError>) -> Void
    ) {
        if let error = system.machine.state.versionError(of: query) {
            return reply(.failure(error))
        }
        guard shard.readsHere else { return ask(query, shard, reply) }
        guard case .linearizable = consistency else {
            return readStore(shard, for: call, query.read, reply)
        }
        shard.grantRead { index in
            guard let store = shard.local?.machine.store,
                let answer = query.read(fromMemoryOf: store, through: index)
            else { return false }
            reply(.success(answer))
            return true
        } _: { [self] grant in
            switch grant {
            case .here: readStore(shard, for: call, query.read, reply)
            case .behind: ask(query, shard, reply)
            case .refused(let failure): reply(.failure(wireError(failure)))
            }
        }
    }

    /// Queries every shard. Calls `reply` once, with all results in shard order or with the first
    /// error.
    func queryAll<Query: ShardQuery>(
        _ query: Query,
        _ consistency: ReadConsistency = .linearizable,
        for call: RPCContext? = nil,
        _ reply: @escaping @Sendable (Result<[Query.Answer], WireError>) -> Void
    ) {
        let gather = Gather<Query.Answer>(count: shards.count, reply: reply)
        for (position, shard) in shards.enumerated() {
            self.query(query, of: shard, consistency, for: call) { gather.take($0, at: position) }
        }
    }

    /// Sends the query to another node that has a replica of the shard.
    func ask<Query: ShardQuery>(
        _ query: Query,
        _ shard: GroupRoute<ShardMachine>,
        within milliseconds: Int64 = askMilliseconds,
        _ reply: @escaping @Sendable (Result<Query.Answer, WireError>) -> Void
    ) {
        shard.ask(query.question, by: .now() + .milliseconds(milliseconds)) { [self] result in
            switch result {
            case .failure(let failure): reply(.failure(wireError(failure)))
            case .success(let bytes):
                do {
                    reply(.success(try Query.answer(in: bytes)))
                } catch let error as WireError {
                    reply(.failure(error))
                } catch {
                    // The response uses a newer version's format, which this node cannot decode.
                    reply(.failure(.storage))
                }
            }
        }
    }

    /// Serves another node's query from the local replica. Never forwards it, so a query takes at
    /// most one hop.
    /// - Throws: if this version does not know the query.
    package func answer(
        _ question: [UInt8],
        of shard: ShardID,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) throws(ProtoDecodingError) {
        let query = try ForwardedQuery(question)
        if query.query is ReadSecretKeys {
            var writer = ProtoWriter()
            ReadSecretKeys.write(secretKeys.all, to: &writer)
            return reply(.success(writer.bytes))
        }
        if let hint = query.query as? PassHint {
            hints.receive(hint)
            return reply(.success([]))
        }
        if let check = query.query as? CheckReplica { return answer(check, reply) }
        guard Int(shard.rawValue) < shards.count else {
            return reply(.failure(.notLeader(leader: nil)))
        }
        let route = shards[Int(shard.rawValue)]
        guard route.readsHere else { return reply(.failure(.notLeader(leader: route.leader))) }
        route.read { [self] failure in
            // Report any failure as `notLeader`, so that the sender tries another replica.
            guard failure == nil else { return reply(.failure(.notLeader(leader: nil))) }
            readStore(route, for: nil, query.read) { result in
                if case .failure(let error) = result, error.isFileDamaged {
                    return reply(.success(error.queryResponse))
                }
                reply(result.mapError { _ in .notLeader(leader: nil) })
            }
        }
    }

    /// Reads this node's replica of a shard, linearizably. For the jobs of a shard's leader.
    func read<Value: Sendable>(
        _ shard: GroupRoute<ShardMachine>,
        _ body: @escaping @Sendable (ShardReader) throws -> Value
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { waiter in
            shard.read { [self] failure in
                if let failure { return waiter.resume(throwing: wireError(failure)) }
                readStore(shard, for: nil, body) { waiter.resume(with: $0) }
            }
        }
    }

    private func readStore<Value: Sendable>(
        _ shard: GroupRoute<ShardMachine>,
        for call: RPCContext?,
        _ body: @escaping @Sendable (ShardReader) throws -> Value,
        _ reply: @escaping @Sendable (Result<Value, WireError>) -> Void
    ) {
        let waiting = readJobs.add(1, ordering: .relaxed).oldValue
        guard waiting < Self.readJobsMax else {
            readJobs.subtract(1, ordering: .relaxed)
            let overload = ReplicaFailure.overloaded(inFlight: waiting, limit: Self.readJobsMax)
            return reply(.failure(WireError(overload)))
        }
        readers.submit { [self] state in
            readJobs.subtract(1, ordering: .relaxed)
            guard state == .active else { return reply(.failure(WireError(.stopping))) }
            guard call?.isCancelled != true else { return reply(.failure(.cancelled)) }
            guard let machine = shard.local?.machine else {
                return reply(.failure(wireError(.notLeader(leader: shard.leader))))
            }
            do {
                reply(
                    .success(
                        try machine.read { reader throws(StoreError) in
                            try Self.storeErrors { try body(reader) }
                        }.get()
                    )
                )
            } catch let error as WireError {
                reply(.failure(error))
            } catch is FileDamage {
                suspectShards.noteDamagedRead(of: shard.shard)
                reply(.failure(.fileDamaged))
            } catch {
                reply(.failure(.storage))
            }
        }
    }

    /// Rethrows store errors, and returns any other error from `body` as a failed result.
    private static func storeErrors<Value>(
        _ body: () throws -> Value
    ) throws(StoreError) -> Result<Value, any Error> {
        do {
            return .success(try body())
        } catch let error as StoreError {
            throw error
        } catch {
            return .failure(error)
        }
    }
}

/// Collects one result from each of several concurrent operations.
private final class Gather<Value: Sendable>: Sendable {
    private struct State {
        var values: [Value?]
        var missing: Int
        var isAnswered = false
    }

    private let state: Mutex<State>
    private let reply: @Sendable (Result<[Value], WireError>) -> Void

    init(count: Int, reply: @escaping @Sendable (Result<[Value], WireError>) -> Void) {
        state = Mutex(State(values: Array(repeating: nil, count: count), missing: count))
        self.reply = reply
    }

    func take(_ result: Result<Value, WireError>, at position: Int) {
        let answer: Result<[Value], WireError>? = state.withLock { state in
            guard !state.isAnswered else { return nil }
            switch result {
            case .failure(let error):
                state.isAnswered = true
                return .failure(error)
            case .success(let value):
                assert(state.values[position] == nil, "each place answers once")
                state.values[position] = value
                state.missing -= 1
                guard state.missing == 0 else { return nil }
                state.isAnswered = true
                return .success(state.values.compactMap { $0 })
            }
        }
        if let answer { reply(answer) }
    }
}
