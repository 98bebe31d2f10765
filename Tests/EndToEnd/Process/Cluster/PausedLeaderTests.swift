import CaseClient
import CaseProtocol
import Foundation
import Glibc
import RPC
import Testing

/// Goal: pausing a leader for ten seconds disrupts service for at most two seconds and never breaks
/// consistency.
/// Method: under load, send SIGSTOP to the node that leads the most shards, and let the others take
/// over. Send one read per case to the paused node. After SIGCONT, the node handles these reads
/// before it learns of the new term. Finally, read everything back.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct PausedLeaderTests {
    static let shards = 16
    static let workers = 80
    static let pause = Duration.seconds(10)
    /// The test sends its reads this long before resuming the paused node, so that the node
    /// processes them first.
    static let askedBefore = Duration.seconds(1)
    static let rounds = TestSize.number("CASECLUSTER_PAUSES", else: 1)
    /// The maximum time a shard may be unavailable. Set it only for a release build on an idle
    /// machine. If unset, the time is only printed.
    static let silenceMax = TestSize.duration("CASECLUSTER_SILENCE_MS")

    @Test(arguments: [TestSize.seed])
    func pausedLeaderIsReplacedAndResumesSafely(seed: UInt64) async throws {
        let nodes = try await LocalCluster(["--shards", "\(Self.shards)"])
        let load = try await nodes.load(workers: Self.workers, shards: Self.shards)
        let secret = try await nodes.admin().add("sam", .supervisor)
        var silences: [Duration] = []
        for round in 0..<Self.rounds {
            let asked = nodes.ids[round % 3]
            let victim = try await nodes.parts(at: asked).leaderOfMost
            await load.advance(by: 500)
            #expect(load.total.inFlight >= 64)
            let clock = ContinuousClock()
            let began = clock.now
            let node = try nodes.node(victim)
            silences += await load.silences { node.signal(SIGSTOP) }
            // This sleep is intentional: the length of the pause is part of the test.
            try await clock.sleep(until: began + Self.pause - Self.askedBefore)
            let reads = load.workers.map { worker in
                Task { try await expectFreshRead(of: worker, port: node.options.port, secret) }
            }
            try await clock.sleep(until: began + Self.pause)
            silences += try await load.silences {
                node.signal(SIGCONT)
                for read in reads { try await read.value }
            }
        }
        await load.stop()
        let worst = silences.max() ?? .zero
        print(
            """
            SIGSTOP of the leader of most shards for \(Self.pause.inMilliseconds), \(Self.rounds) times: \
            acknowledged \(load.total.acknowledged), repeated \(load.total.retried)
              longest time without an acknowledgement of a shard: \(worst.inMilliseconds)
            """
        )
        if let silenceMax = Self.silenceMax {
            #expect(worst <= silenceMax, "CASECLUSTER_SEED=\(seed)")
        }
        try await nodes.finish(load)
    }

    /// How long each read is retried. This is far longer than normally needed.
    private static let answerTime = Duration.seconds(60)

    /// Reads only from the given node, without following redirects. Each read is a raw call on its
    /// own connection.
    private func expectFreshRead(
        of worker: CommentLoad.Worker,
        port: Int,
        _ token: String
    ) async throws {
        let request = PBGetRequest.with { $0.caseID = worker.caseID }
        let call = WireCall("Cases/Get", request, token: token)
        let deadline = ContinuousClock.now + Self.answerTime
        while true {
            do {
                let found = try PBCase(decoding: await call.run(port: port))
                #expect(found.version >= worker.versions.last ?? 1, "a stale read of \(found.id)")
                return
            } catch  where ContinuousClock.now < deadline {
                // Retry, because a node that has just resumed rejects all callers until it hears
                // from the system group's leader.
            }
        }
    }
}
