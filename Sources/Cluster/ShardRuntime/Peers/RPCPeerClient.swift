import NIOCore
import Primitives
import RPC
import ReplicaDriver

/// A `PeerClient` that makes gRPC calls over `PeerLinks`.
package struct RPCPeerClient: PeerClient {
    package let links: PeerLinks

    package init(links: PeerLinks) { self.links = links }

    package var peers: [NodeID] { links.peers }
    package var alive: [NodeID] { links.alive }

    package func propose(
        _ command: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) {
        let request = ProposeRequest.with {
            $0.hello = links.handshake.hello(to: node)
            $0.group = group.rawValue
            $0.command = command
            $0.withinMs = UInt32(clamping: time.nanoseconds / 1_000_000)
        }
        ask(node, PeerMethods.propose, request, within: time) { result in
            switch result {
            case .failure(.notSent): reply(.failure(.notLeader(leader: nil)))
            case .failure(.answered(let status)): reply(.failure(Self.outcome(status)))
            case .success(let response):
                if let failure = response.failure {
                    return reply(.failure(ReplicaFailure(failure)))
                }
                let applied = LogIndex(response.appliedIndex)
                reply(.success(RemoteAnswer(bytes: response.answer, applied: applied)))
            }
        }
    }

    package func readIndex(
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    ) {
        let request = ReadIndexRequest.with {
            $0.hello = links.handshake.hello(to: node)
            $0.group = group.rawValue
        }
        ask(node, PeerMethods.readIndex, request, within: time) { result in
            switch result {
            // The request has no side effects, so every failure is safe to retry.
            case .failure: reply(.failure(.notLeader(leader: nil)))
            case .success(let response):
                if let failure = response.failure {
                    return reply(.failure(ReplicaFailure(failure)))
                }
                reply(.success(LogIndex(response.index)))
            }
        }
    }

    package func read(
        _ question: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        let request = ReadRequest.with {
            $0.hello = links.handshake.hello(to: node)
            $0.group = group.rawValue
            $0.question = question
        }
        ask(node, PeerMethods.read, request, within: time) { result in
            switch result {
            // Report any RPC failure as `notLeader`, so that the caller retries. This is safe,
            // because a query changes nothing.
            case .failure: reply(.failure(.notLeader(leader: nil)))
            case .success(let response):
                if let failure = response.failure {
                    return reply(.failure(ReplicaFailure(failure)))
                }
                reply(.success(response.answer))
            }
        }
    }

    package func probe(
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (PeerProbe?) -> Void
    ) {
        let request = LookRequest.with { $0.hello = links.handshake.hello(to: node) }
        let sentAt = SystemClock.monotonicMilliseconds()
        ask(node, PeerMethods.look, request, within: time) { result in
            guard case .success(let response) = result else { return reply(nil) }
            reply(
                PeerProbe(
                    wall: Timestamp(rawValue: response.wallMs),
                    sentAt: sentAt,
                    receivedAt: SystemClock.monotonicMilliseconds(),
                    knowsCaller: response.knowsCaller,
                    takesLeadership: response.takesLeadership,
                    hears: response.hears.map { NodeID($0) },
                    logPositions: LogPositions(
                        responder: response.logPosition,
                        caller: response.callerLogPosition
                    )
                )
            )
        }
    }

    package func announce(
        _ change: ShardChange,
        of group: GroupID,
        to node: NodeID,
        within time: TimeAmount
    ) {
        let request = AnnounceRequest.with {
            $0.hello = links.handshake.hello(to: node)
            $0.group = group.rawValue
            $0.dueAt = change.due?.rawValue ?? 0
            $0.movesCases = change.needsDispatch
        }
        ask(node, PeerMethods.announce, request, within: time) { _ in }
    }

    /// Returns the groups that `node` leads, or an empty list if it does not respond.
    package func led(at node: NodeID, within time: TimeAmount) async -> [LedGroup] {
        let request = LedRequest.with { $0.hello = links.handshake.hello(to: node) }
        return await withCheckedContinuation { waiter in
            ask(node, PeerMethods.led, request, within: time) { result in
                if case .success(let response) = result {
                    waiter.resume(returning: response.groups)
                } else {
                    waiter.resume(returning: [])
                }
            }
        }
    }

    private func ask<Request: CallMessage, Response: CallMessage>(
        _ node: NodeID,
        _ method: ProtocolMethod<Request, Response>,
        _ request: Request,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<Response, PeerCallFailure>) -> Void
    ) {
        links.call(node, method.path, request.encodedBytes, within: time) { result in
            reply(
                result.flatMap { bytes in
                    Result { () throws(RPCStatus) in try Response(response: bytes) }
                        .mapError { .answered($0) }
                }
            )
        }
    }

    /// Maps the RPC error of a forwarded command. Either the peer refused the command before
    /// proposing it, or the outcome is unknown.
    private static func outcome(_ status: RPCStatus) -> ReplicaFailure {
        switch status.code {
        case .permissionDenied, .failedPrecondition, .unimplemented: .notLeader(leader: nil)
        default: .outcomeUnknown
        }
    }
}

extension ReplicaFailure {
    /// Decodes a failure reported by another node.
    package init(_ failure: PeerFailure) {
        let (found, limit) = (Int(clamping: failure.found), Int(clamping: failure.limit))
        switch failure.kind {
        case .notLeader:
            self = .notLeader(leader: failure.leader == 0 ? nil : NodeID(failure.leader))
        case .overloaded: self = .overloaded(inFlight: found, limit: limit)
        case .tooLarge: self = .tooLarge(bytes: found, limit: limit)
        case .diskFull: self = .diskFull
        case .stopping: self = .stopping
        case .outcomeUnknown, nil: self = .outcomeUnknown
        }
    }

    /// The failure encoded for sending to another node.
    var wire: PeerFailure {
        PeerFailure.with {
            switch self {
            case .notLeader(let leader):
                $0.kind = .notLeader
                $0.leader = leader?.rawValue ?? 0
            case .overloaded(let inFlight, let limit):
                $0.kind = .overloaded
                $0.found = UInt64(inFlight)
                $0.limit = UInt64(limit)
            case .tooLarge(let bytes, let limit):
                $0.kind = .tooLarge
                $0.found = UInt64(bytes)
                $0.limit = UInt64(limit)
            case .diskFull: $0.kind = .diskFull
            case .outcomeUnknown: $0.kind = .outcomeUnknown
            case .stopping: $0.kind = .stopping
            default: $0.kind = .outcomeUnknown
            }
        }
    }
}
