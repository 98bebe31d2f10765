import CaseAPI
import NIOCore
import Primitives
import RPC

/// The retry loop of a call. Each attempt follows at most one redirect to a leader, and all
/// attempts and pauses share one deadline.
extension CaseClient {
    /// Performs a read. Reads need no idempotency key and never report an unknown outcome.
    func read<In: CallMessage, Out: CallMessage>(
        _ method: ProtocolMethod<In, Out>,
        _ message: In,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> Out {
        try await answer(method, message, options).value
    }

    /// Performs a read and returns the response with its metadata.
    func answer<In: CallMessage, Out: CallMessage>(
        _ method: ProtocolMethod<In, Out>,
        _ message: In,
        _ options: CaseCallOptions,
        staleness: RPCMetadata? = nil
    ) async throws(CaseClientError) -> Answer<Out> {
        do {
            return try await call(method, message, options, staleness: staleness)
        } catch {
            var error = error
            error.outcomeUnknown = false
            throw error
        }
    }

    /// Sends a command with the same idempotency key in every attempt. Uses the key from the
    /// options, otherwise the message's key, otherwise a new key.
    func command<In: KeyedRequest, Out: CallMessage>(
        _ method: ProtocolMethod<In, Out>,
        _ message: In,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> Out {
        var message = message
        if let key = options.idempotencyKey, !key.isEmpty { message.idempotencyKey = key }
        if message.idempotencyKey.isEmpty { message.idempotencyKey = makeKey() }
        do {
            return try await call(method, message, options).value
        } catch {
            var error = error
            error.idempotencyKey = message.idempotencyKey
            throw error
        }
    }

    /// Performs a call with retries. Use it directly for commands that have no idempotency key.
    /// Unlike `read`, its errors can report that the call may have taken effect.
    func call<In: CallMessage, Out: CallMessage>(
        _ method: ProtocolMethod<In, Out>,
        _ request: In,
        _ options: CaseCallOptions,
        staleness: RPCMetadata? = nil
    ) async throws(CaseClientError) -> Answer<Out> {
        let message = request.encodedBytes
        let identity = try identity(options.token ?? configuration.token)
        let metadata = staleness.map { identity.plain.merging($0) } ?? identity.plain
        // Stale reads may go to any node.
        let mayFollow = configuration.followsLeaders && staleness == nil
        let shard = mayFollow ? (request as? any CaseBound)?.shard : nil
        var trial = Trial(
            retry: configuration.retry,
            ends: .now() + TimeAmount(options.deadline ?? configuration.deadline)
        )
        trial.givesUp = configuration.unreachableDeadline.map { .now() + TimeAmount($0) }
        trial.isSlow = options.isSlow
        while true {
            // A request about a single case goes directly to the leader of the case's shard. If
            // that leader is unreachable, the request goes to another node, which forwards it.
            let follows = shard != nil && !trial.hasLostLeader
            let sent = follows ? identity.following : metadata
            var node = shard.flatMap { follows ? nodes.leader(of: $0) : nil } ?? nodes.preferred()
            var failure: CaseClientError
            do {
                return try await attempt(node, shard, method, message, sent, &trial)
            } catch {
                failure = error
            }
            if configuration.followsLeaders, let leader = trial.hop(after: failure),
                let hinted = nodes.hinted(leader)
            {
                node = hinted
                do {
                    return try await attempt(node, shard, method, message, sent, &trial)
                } catch {
                    failure = error
                }
            }
            guard trial.mayRetry(after: failure) else { throw trial.verdict(failure) }
            trial.hasLostLeader = true
            nodes.moveOn(from: node)
            let pause = pause(afterAttempt: trial.attempts, advised: failure.retryAfter)
            guard NIODeadline.now() + TimeAmount(pause) < trial.ends else {
                throw trial.verdict(failure)
            }
            do {
                try await Task.sleep(for: pause)
            } catch {
                throw trial.verdict(.cancelled)
            }
        }
    }

    private func attempt<In: CallMessage, Out: CallMessage>(
        _ node: Nodes.Node,
        _ shard: ShardID?,
        _ method: ProtocolMethod<In, Out>,
        _ message: [UInt8],
        _ metadata: RPCMetadata,
        _ trial: inout Trial
    ) async throws(CaseClientError) -> Answer<Out> {
        guard !Task.isCancelled else { throw .cancelled }
        trial.attempts += 1
        var ends = min(trial.ends, .now() + trial.patience(configuration.attemptDeadline))
        if let givesUp = trial.givesUp { ends = min(ends, max(givesUp, .now())) }
        if trial.isSlow { ends = trial.ends }
        let answer: RPCReply
        do {
            answer = try await node.rpc.unary(
                method.path,
                message,
                metadata: metadata,
                deadline: ends
            )
        } catch {
            throw trial.note(CaseClientError(error), isNeverSent: error.isNeverSent)
        }
        if let shard { learn(shard, from: answer, of: node) }
        do {
            return Answer(
                value: try Out(decoding: answer.message, from: .response),
                metadata: answer.trailers
            )
        } catch {
            // The server executed the call, but this library cannot decode the response. A retry
            // would not help.
            throw CaseClientError(
                code: .internal,
                kind: "damaged",
                message: "the server sent an answer that can't be read: \(error)"
            )
        }
    }
}

/// A call's response and its trailing metadata.
struct Answer<Value: Sendable>: Sendable {
    let value: Value
    let metadata: RPCMetadata
}

extension CaseClient {
    /// Records the shard's leader: the node named in the response, or the responding node if none
    /// is named.
    private func learn(_ shard: ShardID, from answer: RPCReply, of node: Nodes.Node) {
        guard let address = answer.trailers[ShardLeaders.trailer] else {
            return nodes.learn(shard, node.endpoint)
        }
        if let leader = nodes.hinted(address) { nodes.learn(shard, leader.endpoint) }
    }
}

/// The retry state of a call. It is a value type, so its rules can be tested in isolation.
struct Trial {
    let retry: CaseRetryPolicy
    let ends: NIODeadline
    /// The number of attempts started.
    var attempts = 0
    /// True after a failed attempt. The client then stops contacting the leader directly and lets
    /// another node forward the call. That node learns of a new leader sooner, and may reach a
    /// leader that the client cannot.
    var hasLostLeader = false
    var isSlow = false
    /// The deadline for connecting to any node. Nil once a connection has succeeded.
    var givesUp: NIODeadline?
    /// True if an earlier attempt may have taken effect, or still may.
    private var isOpen = false

    init(retry: CaseRetryPolicy, ends: NIODeadline) {
        self.retry = retry
        self.ends = ends
    }

    /// Limits how often the attempt timeout doubles, to avoid overflow. At this limit, the timeout
    /// far exceeds any deadline.
    private static let doublingsMax = 16

    /// Returns the timeout of the current attempt.
    func patience(_ first: Duration) -> TimeAmount {
        precondition(attempts >= 1, "no attempt was begun")
        return TimeAmount(first * (1 << min(attempts - 1, Self.doublingsMax)))
    }

    /// Records a failed attempt and determines whether it may have taken effect. An error from the
    /// server says so itself. If a request was sent but got no response, its outcome is unknown.
    mutating func note(
        _ failure: CaseClientError,
        isNeverSent: Bool = false
    ) -> CaseClientError {
        var failure = failure
        if !isNeverSent { givesUp = nil }
        if failure.kind.isEmpty, Self.isSilence(failure.code) {
            failure.outcomeUnknown = !isNeverSent
        }
        if failure.outcomeUnknown { isOpen = true }
        return failure
    }

    /// Returns the leader's address if the failure is a redirect to another node.
    func hop(after failure: CaseClientError) -> String? {
        guard !failure.refused, !failure.outcomeUnknown, attempts < retry.attemptsMax else {
            return nil
        }
        return failure.leader
    }

    /// Returns true only for transient failures. Refusals, invalid requests and permission errors
    /// are not retried.
    func mayRetry(after failure: CaseClientError) -> Bool {
        guard !failure.refused, attempts < retry.attemptsMax, givesUp.map({ $0 > .now() }) ?? true
        else { return false }
        switch failure.code {
        case .unavailable, .deadlineExceeded: return true
        case .resourceExhausted: return failure.retryAfter != nil  // The server suggested a retry.
        default: return false
        }
    }

    /// Returns the call's final error. The outcome is reported as unknown if any attempt may have
    /// taken effect.
    ///
    /// However, if the server refused the last attempt, the call has definitely failed. If an
    /// earlier attempt had succeeded, the server would have recognized the idempotency key and
    /// returned that success again.
    func verdict(_ failure: CaseClientError) -> CaseClientError {
        var failure = failure
        failure.attempts = attempts
        failure.outcomeUnknown = isOpen && !failure.refused
        return failure
    }

    /// Returns true for status codes that do not reveal whether the call took effect.
    private static func isSilence(_ code: CaseClientError.Code) -> Bool {
        switch code {
        case .unavailable, .deadlineExceeded, .cancelled, .internal, .unknown, .dataLoss: true
        default: false
        }
    }
}

extension CaseClientError {
    /// The caller's task was cancelled.
    static let cancelled = CaseClientError(
        code: .cancelled,
        kind: "cancelled",
        message: "the call was cancelled"
    )
}
