import CaseClient
import Foundation
import Primitives
import ProcessSupport
import Testing

/// Goal: every acknowledged write survives `kill -9`, exactly once and in order.
/// Method: 64 workers each keep one comment in flight while the node is killed repeatedly. The node
/// reports its current operation in a shared file, so the test can kill it during a sync, for
/// example. Finally, every case is read and compared with the acknowledged writes.
@Suite(.serialized)
struct KillTests {
    /// Sets very small limits, so that the node constantly starts new log segments, discards old
    /// ones and writes checkpoints.
    static let smallArguments = [
        "--log-segment-bytes", "262144", "--checkpoint-entries", "64", "--shards", "16",
    ]
    static let workers = 64
    /// The number of kills. The test that discards unsynced data uses half as many.
    static let kills = TestSize.number("CASECLUSTER_KILLS_ALONE", else: 20)
    /// The storage operations during which the test tries to kill the node. These are the
    /// operations that change files.
    static let targets = ["sync", "roll", "retire", "checkpoint", "store checkpoint"]
        .compactMap { PhaseFile.names.firstIndex(of: $0) }
    /// The maximum number of extra kills. They are used if the planned kills did not interrupt
    /// every operation in `targets`.
    static let extraKillsMax = 40

    struct Outcome {
        var kills = 0
        var hits = [Int](repeating: 0, count: PhaseFile.names.count)
        var counts = CommentLoad.Counts()
        var lost = 0
        var refusals: [String] = []

        var table: String {
            zip(PhaseFile.names, hits).map { "\($0): \($1)" }.joined(separator: ", ")
        }
    }

    @Test(arguments: [UInt64(1)])
    func killsLoseNothing(seed: UInt64) async throws {
        let outcome = try await Self.run(kills: Self.kills, seed: seed)
        print(
            "kill -9, \(outcome.kills) times: acknowledged \(outcome.counts.acknowledged), repeated",
            "\(outcome.counts.retried); kills inside \(outcome.table)"
        )
        #expect(outcome.refusals.isEmpty, "KILL_SEED=\(seed) \(outcome.refusals)")
        #expect(outcome.counts.acknowledged > Self.kills * 20)
        for phase in Self.targets {
            #expect(outcome.hits[phase] > 0, "no kill landed inside \(PhaseFile.names[phase])")
        }
    }

    @Test(arguments: [UInt64(1)])
    func killsWithUnsyncedDataThrownAwayLoseNothing(seed: UInt64) async throws {
        let outcome = try await Self.run(kills: Self.kills / 2, seed: seed, losesUnsynced: true)
        print(
            "kill -9 with unsynced data thrown away, \(outcome.kills) times: acknowledged",
            "\(outcome.counts.acknowledged); kills inside \(outcome.table)"
        )
        #expect(outcome.refusals.isEmpty, "KILL_SEED=\(seed) \(outcome.refusals)")
    }

    /// Negative control: a node that does not sync must lose data. This proves that the other kill
    /// tests can detect a missing sync.
    @Test func aNodeThatDoesNotSyncLosesData() async throws {
        let outcome = try await Self.run(kills: 1, seed: 1, losesUnsynced: true, expectsLoss: true)
        print("the control lost \(outcome.lost), refused \(outcome.refusals.count) starts")
        #expect(outcome.lost > 0 || !outcome.refusals.isEmpty)
    }

    /// Writes comments to a node while killing it repeatedly.
    static func run(
        kills: Int,
        seed: UInt64,
        losesUnsynced: Bool = false,
        expectsLoss: Bool = false
    ) async throws -> Outcome {
        var random = SeededGenerator(seed: seed)
        let directory = try TemporaryDirectory()
        var outcome = Outcome()
        let phases = directory.path + "/phases"
        var options = try NodeProcess.Options(smallArguments, in: directory)
        options.arguments += ["--phase-report", phases]
        if expectsLoss { options.program = "casenode-control" }
        let interposer = losesUnsynced ? try Interposer.build("unsynced") : nil
        defer { withExtendedLifetime(interposer) {} }
        if let interposer {
            try FileManager.default.createDirectory(
                atPath: options.dataDirectory,
                withIntermediateDirectories: true
            )
            options.environment = [
                "LD_PRELOAD": interposer.path, "UNSYNCED_ROOT": options.dataDirectory,
            ]
        }
        var node = try await NodeProcess.start(options)
        let load = try await CommentLoad(node.enrol("load", .agent), workers: workers)
        for round in 0..<kills + extraKillsMax {
            let missed = targets.filter { outcome.hits[$0] == 0 }
            if round >= kills, missed.isEmpty || kills < Self.kills { break }
            try Task.checkCancellation()
            outcome.kills += 1
            await load.advance(by: Int.random(in: 20...200, using: &random))
            let file = try #require(PhaseFile(path: phases))
            let target =
                round < kills ? targets[round % targets.count] : missed[round % missed.count]
            aim(at: target, file)
            await node.kill()
            load.pause(true)
            for phase in file.inside { outcome.hits[phase] += 1 }
            do {
                node = try await NodeProcess.start(options)
            } catch let error as NodeProcess.DidNotStart {
                outcome.refusals.append("\(error)")
                await load.stop(cancelling: true)
                return outcome
            }
            load.pause(false)
        }
        // If the test expects data loss, do not wait for more comments to succeed. A comment on a
        // lost case never does.
        if expectsLoss {
            outcome.lost = try await load.lost()
        } else {
            await load.advance(by: workers)
            try await load.expectIntact("KILL_SEED=\(seed)")
        }
        outcome.counts = load.total
        #expect(await node.stop() == 0)
        return outcome
    }

    /// Busy-waits until the node starts the given storage operation, such as a checkpoint. Gives up
    /// after two seconds, because the operation may be rare under the current load.
    private static func aim(at phase: Int, _ file: PhaseFile) {
        let begun = file.begun(phase)
        let deadline = ContinuousClock.now + .seconds(2)
        while file.begun(phase) == begun, !file.isInside(phase), ContinuousClock.now < deadline {}
    }
}
