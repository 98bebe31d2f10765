import CaseClient
import Foundation
import Primitives
import Testing

/// Goal: clients do not notice a graceful restart of a node.
/// Method: more than 64 workers, spread evenly over the shards, each keep one comment in flight.
/// Each comment gets two seconds and three attempts. Each node in turn is stopped with SIGTERM and
/// restarted.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct GracefulRestartTests {
    static let shards = 16
    static let workers = 80
    static let inFlightMin = 64
    /// The number of times each node is restarted.
    static let rounds = TestSize.number("CASECLUSTER_RESTARTS", else: 1)
    /// The maximum time between two acknowledgements from one shard. Set it only for a release
    /// build on an idle machine. If unset, the time is only printed.
    static let gapMax = TestSize.duration("CASECLUSTER_RESTART_GAP_MS")

    @Test(arguments: [TestSize.seed])
    func rollingRestartUnderLoad(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let nodes = try await LocalCluster(["--shards", "\(Self.shards)"])
        let client = try nodes.client(token: await nodes.admin().add("load", .agent)) {
            // If the test limits the outage to `gapMax`, also limit the client to three attempts,
            // which outlast such an outage. Otherwise the machine may be busy, so keep the default
            // retry policy.
            guard Self.gapMax != nil else { return }
            $0.deadline = .seconds(2)
            $0.retry.attemptsMax = 3
        }
        let load = try await CommentLoad(client, workers: Self.workers, shards: Self.shards)
        await load.advance(by: 1_000)
        var gaps: [String] = []
        var worst = Duration.zero
        var inFlightLeast = Int.max
        for round in 0..<(3 * Self.rounds) {
            let id = nodes.ids[round % 3]
            let parts = try await nodes.parts(at: id % 3 + 1)
            await load.advance(by: Int.random(in: 100...500, using: &random))
            inFlightLeast = min(inFlightLeast, load.total.inFlight)
            var stopTime = Duration.zero
            let ofStop = try await load.silences {
                stopTime = try await ContinuousClock().measure { try await nodes.stop(id) }
            }
            let ofStart = try await load.silences {
                try await nodes.start(id)
                await load.advance(by: 500)
            }
            let gap = (ofStop + ofStart).max() ?? .zero
            worst = max(worst, gap)
            let part =
                (parts.leaderOfMost == id ? " (led most)" : "")
                + (parts.coordinator == id ? " (coordinated)" : "")
            gaps.append(
                "node \(id)\(part): stop \((ofStop.max() ?? .zero).inMilliseconds), "
                    + "start \((ofStart.max() ?? .zero).inMilliseconds), "
                    + "stopped within \(stopTime.inMilliseconds)"
            )
        }
        await load.stop()
        let errors = load.total.firstErrors.map {
            "\($0.code) \($0.kind) after \($0.attempts): \($0)"
        }
        print(
            """
            graceful restarts: acknowledged \(load.total.acknowledged), errors that a client saw \
            \(load.total.retried), in flight at least \(inFlightLeast)
              longest time without an acknowledgement of a shard: \(worst.inMilliseconds)
              \(gaps.joined(separator: "\n  "))
            """
        )
        #expect(errors.isEmpty, "CASECLUSTER_SEED=\(seed)")
        #expect(inFlightLeast >= Self.inFlightMin, "CASECLUSTER_SEED=\(seed)")
        if let gapMax = Self.gapMax { #expect(worst < gapMax, "CASECLUSTER_SEED=\(seed)") }
        try await nodes.finish(load)
    }
}
