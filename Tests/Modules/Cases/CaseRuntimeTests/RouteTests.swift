import CaseAPI
import CaseModel
import NIOCore
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

@Suite(.short) struct RouteTests {
    /// When a failure is encoded and sent to another node, the receiver must still be able to tell
    /// whether the command may have been executed.
    @Test(arguments: [
        ReplicaFailure.notLeader(leader: nil), .notLeader(leader: NodeID(3)),
        .overloaded(inFlight: 7, limit: 5), .tooLarge(bytes: 9, limit: 8), .diskFull,
        .outcomeUnknown, .stopping,
    ])
    func failuresRoundTripOverTheWire(failure: ReplicaFailure) {
        #expect(ReplicaFailure(failure.wire) == failure)
    }

    /// An unrecognized failure kind from a newer version is treated as an unknown outcome.
    @Test func unknownFailureKindMeansUnknownOutcome() throws {
        #expect(ReplicaFailure(try PeerFailure(response: [0x08, 99])) == .outcomeUnknown)
        #expect(ReplicaFailure(PeerFailure()) == .outcomeUnknown)
    }

    /// A stalled leader receives a command and never responds. Once a new leader is elected, the
    /// call fails, so the caller can retry long before its deadline.
    @Test(.timeLimit(.minutes(1)))
    func callToAStalledLeaderFailsOnLeaderChange() async throws {
        let group = try ReplicaGroup(founders: [1, 2, 3])
        _ = try await group.claim()
        let old = await group.board.leader()
        let own = try #require([1, 2, 3].map { NodeID($0) }.first { $0 != old })
        let host = try group.node(own).host
        let (asked, ask) = AsyncStream.makeStream(of: NodeID.self)
        let route = GroupRoute(
            GroupNode.group,
            replica: host,
            node: own,
            eventLoop: host.eventLoop,
            peers: SilentPeers(asked: ask),
            voters: { [1, 2, 3].map { NodeID($0) } }
        )
        async let outcome = awaitCallback {
            route.propose(
                .claim("k"),
                within: .minutes(10),
                reply: $0
            )
        }
        for await node in asked {
            #expect(node == old)
            break
        }
        group.transport.cut(old)
        #expect(await outcome == .failure(.outcomeUnknown))
        try group.close()
    }
}

/// Accepts every request and never responds.
private struct SilentPeers: PeerClient {
    let asked: AsyncStream<NodeID>.Continuation
    let peers: [NodeID] = []
    let alive: [NodeID] = []

    func probe(
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (PeerProbe?) -> Void
    ) {}

    func announce(
        _ news: ShardChange,
        of group: GroupID,
        to node: NodeID,
        within time: TimeAmount
    ) {}

    func propose(
        _ command: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<RemoteAnswer, ReplicaFailure>) -> Void
    ) {
        asked.yield(node)
    }

    func readIndex(
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<LogIndex, ReplicaFailure>) -> Void
    ) {}

    func read(
        _ question: [UInt8],
        group: GroupID,
        at node: NodeID,
        within time: TimeAmount,
        reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {}
}
