import CaseClient
import CaseProtocol
import ClusterPrimitives
import Foundation
import Glibc
import SwiftProtobuf
import Testing

/// Goal: pausing a leader for ten seconds disrupts service for at most two seconds and never breaks
/// consistency.
/// Method: under load, send SIGSTOP to the node that leads the most shards, and let the others take
/// over. Queue one read per case at the paused node, so that after SIGCONT it sees them before
/// learning of the new term. Finally, read everything back.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct PausedLeaderTests {
    static let shards = 16
    static let workers = 80
    static let pause = Duration.seconds(10)
    /// How long before the node resumes the reads are sent, so that it processes them first.
    static let askedBefore = Duration.seconds(1)
    static let rounds = TestSize.number("CASECLUSTER_PAUSES", else: 1)
    /// The maximum time a shard may be unavailable. Set it only for a release build on an idle
    /// machine. If unset, the time is only printed.
    static let silenceMax = TestSize.number("CASECLUSTER_SILENCE_MS").map {
        Duration.milliseconds($0)
    }

    @Test(arguments: [TestSize.seed])
    func aPausedLeaderIsReplacedAndWakesHarmless(seed: UInt64) async throws {
        let nodes = try await ThreeNodes.start(arguments: ["--shards", "\(Self.shards)"])
        let token = try nodes.adminToken
        let load = try await nodes.load(
            CommentLoad.Size(workers: Self.workers, evenlyOver: Self.shards)
        )
        let admin = try nodes.client(token: token)
        let secret = try await nodes.supervisor(admin)
        await admin.shutdown()
        load.gate.open()
        let running = Task { await load.run() }
        var (worst, reads) = (Duration.zero, StaleReads())
        for round in 0..<Self.rounds {
            let asked = round % 3
            let victim = try await nodes.parts(askedAt: asked, token).leaderOfMost
            await load.advance(by: 500)
            #expect(load.total.inFlight >= 64)
            load.silence.mark()
            let clock = ContinuousClock()
            let began = clock.now
            try nodes.node(victim).signal(SIGSTOP)
            await load.advanceEveryWorker()
            worst = max(worst, load.silence.longest.max() ?? .zero)
            // This sleep is intentional: the length of the pause is part of the test.
            try await clock.sleep(until: began + Self.pause - Self.askedBefore)
            let acknowledged = load.workers.map { load.acknowledged(of: $0.number) }
            let port = nodes.options[victim].port
            async let judged = StaleReads.look(load.workers, acknowledged, port, secret)
            try await clock.sleep(until: began + Self.pause)
            load.silence.mark()
            try nodes.node(victim).signal(SIGCONT)
            reads.add(try await judged)
            await load.advanceEveryWorker()
            worst = max(worst, load.silence.longest.max() ?? .zero)
        }
        load.stop()
        await running.value
        print(
            """
            SIGSTOP of the leader of most shards for \(Self.pause.inMilliseconds), \(Self.rounds) times: \
            acknowledged \(load.total.acknowledged), repeated \(load.total.retried)
              longest time without an acknowledgement of a shard: \(worst.inMilliseconds)
              reads at the woken node: \(reads.right) right, \(reads.refused) refused, \(reads.stale) stale
            """
        )
        for told in reads.unanswered { print("  not answered in time: \(told)") }
        #expect(reads.stale == 0, "CASECLUSTER_SEED=\(seed)")
        #expect(reads.right == Self.rounds * Self.workers, "CASECLUSTER_SEED=\(seed)")
        if let silenceMax = Self.silenceMax {
            #expect(worst <= silenceMax, "CASECLUSTER_SEED=\(seed)")
        }
        let verdict = try await load.verify()
        #expect(verdict.isClean, "CASECLUSTER_SEED=\(seed) \(verdict)")
        #expect(try await nodes.areReplicasEqual(token), "CASECLUSTER_SEED=\(seed)")
        #expect(try await nodes.stopAll() == [0, 0, 0])
    }
}

/// The results of reading every worker's case from one node, compared with the writes acknowledged
/// before the reads.
private struct StaleReads: Sendable {
    var right = 0
    var refused = 0
    var stale = 0
    /// The last error of each read that never succeeded.
    var unanswered: [String] = []

    mutating func add(_ other: StaleReads) {
        right += other.right
        refused += other.refused
        stale += other.stale
        unanswered += other.unanswered
    }

    /// How long each read is retried. This is far longer than normally needed.
    private static let answerTime = Duration.seconds(60)

    /// Reads only from the given node, without following redirects. Each read is a raw call on its
    /// own connection.
    static func look(
        _ workers: [CommentLoad.Worker],
        _ acknowledged: [Int],
        _ port: Int,
        _ token: String
    ) async throws -> StaleReads {
        try await withThrowingTaskGroup(of: StaleReads.self) { group in
            for (worker, least) in zip(workers, acknowledged) {
                group.addTask {
                    let request = PBGetRequest.with { $0.caseID = worker.caseID }
                    let call = try WireCall("/casecluster.v1.Cases/Get", request, token: token)
                    var answer = try await call.run(port: port)
                    var all = try Self(answer, least)
                    // Retry, because a node that has just resumed authorizes no caller until it
                    // hears from the system group's leader.
                    let deadline = ContinuousClock.now + answerTime
                    while all.right + all.stale == 0, ContinuousClock.now < deadline {
                        answer = try await call.run(port: port)
                        all.add(try Self(answer, least))
                    }
                    if all.right + all.stale == 0 {
                        all.unanswered = ["\(worker.caseID): \(answer.message)"]
                    }
                    return all
                }
            }
            var all = StaleReads()
            for try await one in group { all.add(one) }
            return all
        }
    }

    /// A case's version counts its changes: its creation and each comment.
    private init(_ answer: WireCall.Answer, _ least: Int) throws {
        guard answer.code == 0, answer.body.count >= 5 else {
            refused = 1
            return
        }
        let found = try PBCase(serializedBytes: Array(answer.body.dropFirst(5)))
        if found.version >= UInt64(least) + 1 { right = 1 } else { stale = 1 }
    }

    init() {}
}
