import CaseClient
import Foundation
import Glibc
import Primitives
import ProcessSupport
import TestTraits
import Testing

/// Goal: a follower that needs a snapshot catches up under load, even if it is killed during
/// transfer and installation. Its rows then match the other replicas.
/// Method: pause the follower with SIGSTOP until the others have compacted their logs. Time the
/// kills by watching its directory. Every kill after the first also discards unsynced data.
@Suite(.long, .timeLimit(.minutes(10)))
struct SnapshotCrashTests {
    static let shards = 2
    /// Retains only about five replies per group in the log, so that a follower soon needs a
    /// snapshot.
    static let arguments = [
        "--shards", "\(shards)", "--checkpoint-entries", "32", "--retained-log-bytes", "65536",
        "--log-segment-bytes", "1048576",
    ]
    /// Uses large replies, so that a snapshot is sent in several chunks.
    static let textBytes = 4_000
    /// The number of replies written before the test starts to disrupt the follower. They put a
    /// few megabytes in each store.
    static let repliesBefore = 600
    /// How many log entries the follower must fall behind the other nodes' checkpoints. They keep
    /// far fewer entries than this, so the follower will need a snapshot.
    static let entriesAhead: UInt64 = 64
    /// The node is killed after receiving at most this many snapshot chunks. A full snapshot has
    /// more, so the transfer is always incomplete.
    static let piecesMax = 6
    /// The number of kills at each step of the installation.
    static let rounds = TestSize.number("CASECLUSTER_SNAPSHOT_KILLS", else: 1)
    /// How often a kill is aimed at one step. On a busy machine the step may end before the kill.
    static let attemptsMax = 3

    @Test(.release, arguments: [TestSize.seed])
    func followerSurvivesKillsDuringSnapshotInstall(seed: UInt64) async throws {
        let scene = try await Scene(seed)
        let load = scene.load
        await load.advance(by: Self.repliesBefore)
        for _ in 0..<Self.rounds {
            for step in SnapshotAim.Step.allCases { try await scene.kill(at: step) }
            try await scene.comeBack()
        }
        print(
            "a follower killed \(scene.kills.count) times on a snapshot's way, replies acknowledged:",
            "\(load.total.acknowledged); what each kill left:\n  "
                + scene.kills.joined(separator: "\n  ")
        )
        try await scene.nodes.finish(load)
    }
}

/// A cluster under load and the follower being tested.
private final class Scene {
    let nodes: LocalCluster
    let load: ReplyLoad
    private(set) var kills: [String] = []
    private let follower: UInt64
    private let others: [UInt64]
    private let store: String
    private let aim: SnapshotAim
    private let watch: DirectoryWatch
    private let losesUnsynced: Locked<Bool>
    private let seed: UInt64
    private var random: SeededGenerator

    init(_ seed: UInt64) async throws {
        self.seed = seed
        random = SeededGenerator(seed: seed)
        let library = try Interposer.build("unsynced")
        let losesUnsynced = Locked(false)
        self.losesUnsynced = losesUnsynced
        nodes = try await LocalCluster(SnapshotCrashTests.arguments) { directory in
            losesUnsynced.withLock { $0 }
                ? ["LD_PRELOAD": library.path, "UNSYNCED_ROOT": directory] : [:]
        }
        load = try await ReplyLoad(
            nodes.enrol("load", .agent),
            workers: 64,
            shards: SnapshotCrashTests.shards,
            textBytes: SnapshotCrashTests.textBytes
        )
        let follower = try await nodes.roles(at: 1).leaderOfFewest
        self.follower = follower
        others = nodes.ids.filter { $0 != follower }
        store = try nodes.options(follower).dataDirectory + "/store"
        let aim = SnapshotAim()
        self.aim = aim
        watch = try DirectoryWatch(store) { aim.saw($0) }
    }

    deinit { watch.stop() }

    /// Kills the follower during `step`. A kill that came too late does not count.
    func kill(at step: SnapshotAim.Step) async throws {
        for attempt in 1...SnapshotCrashTests.attemptsMax {
            if step == .transfer {
                if attempt > 1 { try await comeBack() }
                try await killInTransfer()
            } else {
                try await killAtStart(step)
            }
            let left = try await noteKill(step)
            guard let mark = step.leaves, !left.contains(where: { $0.contains(mark) }) else {
                return
            }
        }
        Issue.record("no kill came \(step.rawValue): \(kills)")
    }

    /// Pauses the follower until it needs a snapshot, resumes it, and kills it during the transfer.
    private func killInTransfer() async throws {
        let node = try nodes.node(follower)
        node.signal(SIGSTOP)
        // Messages in flight may still reach the follower. Wait until the others consider it down
        // and stop sending.
        for other in others {
            while try await nodes.status(at: other).nodes[Int(follower) - 1].alive {
                await load.advance(by: 10)
            }
        }
        try await leaveItBehind()
        aim.shoot(
            node,
            at: .transfer,
            pieces: Int.random(in: 0...SnapshotCrashTests.piecesMax, using: &random)
        )
        node.signal(SIGCONT)
    }

    /// Waits until the stopped follower is so far behind that it needs a snapshot. Then starts it
    /// and kills it at the given step of the installation.
    private func killAtStart(_ step: SnapshotAim.Step) async throws {
        try await leaveItBehind()
        losesUnsynced.withLock { $0 = true }
        aim.shoot(try nodes.begin(follower), at: step)
    }

    /// Waits for the follower's end, and returns the snapshot files that it has left.
    private func noteKill(_ step: SnapshotAim.Step) async throws -> [String] {
        let status = try await nodes.exit(follower)
        #expect(status == -SIGKILL, "CASECLUSTER_SEED=\(seed) \(step.rawValue)")
        let left = try FileManager.default.contentsOfDirectory(atPath: store)
            .filter { $0.contains(".incoming.") || $0.contains(".snapshot-") }.sorted()
        kills.append("\(step.rawValue): \(left.isEmpty ? "-" : left.joined(separator: ", "))")
        return left
    }

    /// Restarts the follower and waits, under load, until it reaches the index that the others had
    /// at its restart.
    func comeBack() async throws {
        try await leaveItBehind()
        losesUnsynced.withLock { $0 = false }
        let before = aim.installed
        try await nodes.start(follower)
        let there = try await shards(others[0]).map(\.appliedIndex)
        while !zip(try await shards(follower).map(\.appliedIndex), there).allSatisfy({ $0 >= $1 }) {
        }
        // Wait until another thread has counted the snapshot installation in `aim.installed`. If
        // that never happens, the suite's time limit fails the test.
        while aim.installed <= before { await Task.yield() }
    }

    /// Waits until the other nodes have compacted their logs far beyond the follower's last entry.
    private func leaveItBehind() async throws {
        let there = try await shards(others[0]).map(\.commitIndex)
        for other in others {
            while true {
                let ahead = zip(try await shards(other), there)
                    .allSatisfy { $0.checkpointIndex > $1 + SnapshotCrashTests.entriesAhead }
                if ahead { break }
                await load.advance(by: 10)
            }
        }
    }

    private func shards(_ id: UInt64) async throws -> [GroupStatus] {
        try await nodes.status(at: id).groups.filter { $0.group > 0 }
    }
}
