import CaseAPI
import NIOCore
import Primitives
import RPC

/// A request without its type, so that the retry loop is compiled once for all methods.
struct EncodedRequest {
    let path: String
    let bytes: [UInt8]
    /// The shard of the one case that the request is about, if there is one.
    let shard: ShardID?
    let isRead: Bool
    var sender: HostAddress?

    init<In, Out>(_ method: ProtocolMethod<In, Out>, _ request: In, isRead: Bool) {
        (path, bytes, self.isRead) = (method.path, request.encodedBytes, isRead)
        shard = (request as? any CaseScopedRequest)?.caseID?.shard
    }
}

/// The retry loop of a call. Each attempt follows at most one redirect to a leader, and all
/// attempts and pauses share one deadline.
extension CaseClient {
    /// The least time that a slow call gets, unless its own options have a deadline.
    private static let slowDeadlineMin = Duration.seconds(60)

    /// Performs a read. Reads need no idempotency key and never report an unknown outcome.
    func read<In, Out>(
        _ method: ProtocolMethod<In, Out>,
        _ request: In,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> Out {
        try Self.decode(await call(.init(method, request, isRead: true), options).message)
    }

    /// Performs a change that has no idempotency key, because repeating it does no harm.
    func write<In, Out>(
        _ method: ProtocolMethod<In, Out>,
        _ request: In,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> Out {
        try Self.decode(await call(.init(method, request, isRead: false), options).message)
    }

    /// Sends a command with the same idempotency key in every attempt. Uses the key from the
    /// options, otherwise the request's key, otherwise a new key.
    func command<In: KeyedRequest, Out>(
        _ method: ProtocolMethod<In, Out>,
        _ request: In,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> Out {
        var request = request
        if let key = options.idempotencyKey, !key.isEmpty { request.idempotencyKey = key }
        if request.idempotencyKey.isEmpty { request.idempotencyKey = makeKey() }
        do {
            return try await write(method, request, options)
        } catch {
            var error = error
            error.idempotencyKey = request.idempotencyKey
            throw error
        }
    }

    /// Decodes a response. If that fails, the node has executed the call, so a retry would not help.
    static func decode<Out: CallMessage>(_ bytes: [UInt8]) throws(CaseClientError) -> Out {
        do {
            return try Out(decoding: bytes, from: .response)
        } catch {
            throw CaseClientError(
                code: .internal,
                kind: ErrorKind.damaged.rawValue,
                message: "the server sent an answer that can't be read: \(error)"
            )
        }
    }

    /// Performs a call with retries, and passes their final state to `ended`.
    func call(
        _ request: EncodedRequest,
        _ options: CaseCallOptions,
        staleness: RPCMetadata? = nil,
        ended: (RetryState) -> Void = { _ in }
    ) async throws(CaseClientError) -> RPCReply {
        var request = request
        request.sender = options.sender ?? sender()
        let identity = try identity(options.token ?? configuration.token)
        let metadata = staleness.map { identity.plain.merging($0) } ?? identity.plain
        // Stale reads may go to any node.
        let mayFollow = configuration.followsLeaders && staleness == nil
        let shard = mayFollow ? request.shard : nil
        let deadline = max(configuration.deadline, options.isSlow ? Self.slowDeadlineMin : .zero)
        var state = RetryState(
            retry: configuration.retry,
            ends: .now() + TimeAmount(options.deadline ?? deadline)
        )
        state.givesUp = configuration.unreachableDeadline.map { .now() + TimeAmount($0) }
        (state.isSlow, state.isRead) = (options.isSlow, request.isRead)
        defer { ended(state) }
        while true {
            // A request about a single case goes directly to the leader of the case's shard. If
            // that leader is unreachable, the request goes to another node, which forwards it.
            let follows = shard != nil && !state.hasLostLeader
            let sent = follows ? identity.following : metadata
            var node = shard.flatMap { follows ? nodes.leader(of: $0) : nil } ?? nodes.preferred()
            var failure: CaseClientError
            do {
                return try await attempt(node, shard, request, sent, &state)
            } catch {
                failure = error
            }
            if configuration.followsLeaders, let leader = state.hop(after: failure),
                let hinted = nodes.hinted(leader)
            {
                node = hinted
                do {
                    return try await attempt(node, shard, request, sent, &state)
                } catch {
                    failure = error
                }
            }
            guard state.mayRetry(after: failure) else { throw state.verdict(failure) }
            // A node that asks the caller to slow down is healthy, and the next one may not be.
            if failure.kind != .rateLimited {
                state.hasLostLeader = true
                nodes.moveOn(from: node)
            }
            let pause = pause(afterAttempt: state.attempts, advised: failure.retryAfter)
            guard NIODeadline.now() + TimeAmount(pause) < state.ends else {
                throw state.verdict(failure)
            }
            do { try await Task.sleep(for: pause) } catch { throw state.verdict(.cancelled) }
        }
    }

    private func attempt(
        _ node: Nodes.Node,
        _ shard: ShardID?,
        _ request: EncodedRequest,
        _ metadata: RPCMetadata,
        _ state: inout RetryState
    ) async throws(CaseClientError) -> RPCReply {
        guard !Task.isCancelled else { throw .cancelled }
        state.attempts += 1
        var ends = min(state.ends, .now() + state.timeout(configuration.attemptDeadline))
        if state.isSlow { ends = state.ends }
        let answer: RPCReply
        do {
            answer = try await node.rpc.unary(
                RPCRequest(
                    request.path,
                    request.bytes,
                    metadata: metadata,
                    deadline: ends,
                    sender: request.sender
                )
            )
        } catch {
            throw state.note(CaseClientError(error), isNeverSent: error.isNeverSent)
        }
        if let shard { learn(shard, from: answer, of: node) }
        return answer
    }

    /// Records the shard's leader: the node named in the response, or the responding node if none
    /// is named.
    private func learn(_ shard: ShardID, from answer: RPCReply, of node: Nodes.Node) {
        guard let address = answer.trailers[ShardLeaders.trailer] else {
            return nodes.learn(shard, node.endpoint)
        }
        if let leader = nodes.hinted(address) { nodes.learn(shard, leader.endpoint) }
    }
}

extension CaseClientError {
    /// The caller's task was cancelled.
    static let cancelled = CaseClientError(
        code: .cancelled,
        kind: ErrorKind.cancelled.rawValue,
        message: "the call was cancelled"
    )
}
