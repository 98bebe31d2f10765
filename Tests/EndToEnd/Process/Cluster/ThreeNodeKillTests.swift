import Foundation
import Primitives
import ProcessSupport
import Testing

/// Goal: despite crashes, every acknowledged write is stored once and in order on all three nodes,
/// and each shard recovers within the time limit.
/// Method: more than 64 workers, spread evenly over the shards, each keep one comment in flight
/// while nodes get `kill -9`. Finally, read every case and compare the rows of all replicas.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct ThreeNodeKillTests {
    static let shards = 16
    /// The number of workers. It exceeds 64 so that at least 64 requests are in flight even while
    /// some workers are between requests.
    static let workers = 80
    static let inFlightMin = 64
    static let arguments = [
        "--log-segment-bytes", "1048576", "--checkpoint-entries", "256", "--shards", "\(shards)",
    ]
    /// How many times a single node is killed. `killsOfAll` is how many times all three nodes are
    /// killed together.
    static let kills = TestSize.number("CASECLUSTER_KILLS", else: 5)
    static let killsOfAll = TestSize.number("CASECLUSTER_KILLS_OF_ALL", else: 2)
    /// The maximum time a shard may be unavailable. Set it only for a release build on an idle
    /// machine. If unset, the time is only printed.
    static let silenceMax = TestSize.duration("CASECLUSTER_SILENCE_MS")

    /// The role of the node to kill.
    enum Role: String, CaseIterable {
        case leaderOfMost = "leader of most shards"
        case follower = "follower"
        case coordinator = "coordinator"
        case starting = "node in mid start"
        case anyone = "anyone"
    }

    @Test(arguments: [TestSize.seed])
    func killedNodesLoseNothing(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let nodes = try await LocalCluster(Self.arguments)
        let load = try await nodes.load(workers: Self.workers, shards: Self.shards)
        var report = SilenceReport(shards: Self.shards)
        for round in 0..<Self.kills {
            let role = Role.allCases[round % Role.allCases.count]
            let parts = try await nodes.parts(at: nodes.ids[round % 3])
            let victim =
                switch role {
                case .leaderOfMost: parts.leaderOfMost
                case .follower: parts.leaderOfFewest
                case .coordinator: parts.coordinator
                case .starting, .anyone: UInt64.random(in: 1...3, using: &random)
                }
            await load.advance(by: Int.random(in: 50...500, using: &random))
            report.inFlight(load.total.inFlight)
            let silences = try await load.silences { try await nodes.kill(victim) }
            report.take(silences, of: role == .starting ? .anyone : role)
            if role == .starting {
                let starting = try nodes.begin(victim)
                await load.advance(by: Int.random(in: 1...400, using: &random))
                let silences = try await load.silences { try await nodes.kill(victim) }
                report.take(silences, of: role)
                if await !starting.hadListened() { report.diedBeforeListening += 1 }
            }
            try await nodes.start(victim)
        }
        try await nodes.finish(load)
        print("kill -9 of single nodes:", report.text(load.total))
        Self.judge(report, seed)
    }

    @Test(arguments: [TestSize.seed])
    func allKilledAtOnceWithUnsyncedDataThrownAwayLoseNothing(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let library = try Interposer.build("unsynced")
        let nodes = try await LocalCluster(Self.arguments) { dataDirectory in
            ["LD_PRELOAD": library.path, "UNSYNCED_ROOT": dataDirectory]
        }
        let load = try await nodes.load(workers: Self.workers, shards: Self.shards)
        var report = SilenceReport(shards: Self.shards)
        for _ in 0..<Self.killsOfAll {
            await load.advance(by: Int.random(in: 100...1_000, using: &random))
            report.inFlight(load.total.inFlight)
            let silences = try await load.silences {
                try await nodes.kill(1, 2, 3)
                try await nodes.startAll()
            }
            report.take(silences, of: .anyone)
        }
        try await nodes.finish(load)
        print("kill -9 of all three, unsynced data thrown away:", report.text(load.total))
        Self.judge(report, seed)
    }

    // MARK: Steps

    private static func judge(_ report: SilenceReport, _ seed: UInt64) {
        #expect(report.inFlightLeast >= inFlightMin, "CASECLUSTER_SEED=\(seed)")
        guard let silenceMax else { return }
        #expect(report.worst <= silenceMax, "CASECLUSTER_SEED=\(seed)")
    }
}

/// Records how long each shard was unavailable after the kills of one test.
struct SilenceReport {
    private var byShard: [Duration]
    private var byRole: [(role: ThreeNodeKillTests.Role, silences: [Duration])] = []
    private(set) var inFlightLeast = Int.max
    /// The number of nodes that were killed during startup, before they began to listen.
    var diedBeforeListening = 0

    init(shards: Int) { byShard = Array(repeating: .zero, count: shards) }

    var worst: Duration { byShard.max() ?? .zero }

    mutating func inFlight(_ count: Int) { inFlightLeast = min(inFlightLeast, count) }

    mutating func take(_ silences: [Duration], of role: ThreeNodeKillTests.Role) {
        for (shard, silence) in silences.enumerated() {
            byShard[shard] = max(byShard[shard], silence)
        }
        byRole.append((role, silences))
    }

    func text(_ counts: CommentLoad.Counts) -> String {
        let roles = ThreeNodeKillTests.Role.allCases.compactMap { role -> String? in
            let worsts = byRole.filter { $0.role == role }.compactMap { $0.silences.max() }
            guard let worst = worsts.max() else { return nil }
            let early = role == .starting ? " (\(diedBeforeListening) before it listened)" : ""
            return "\(role.rawValue) \(worsts.count) times\(early), \(worst.inMilliseconds)"
        }
        let shards = byShard.map(\.inMilliseconds).joined(separator: ", ")
        return """
            acknowledged \(counts.acknowledged), repeated \(counts.retried), in flight at least \
            \(inFlightLeast), nothing lost, nothing twice
              longest time without an acknowledgement: \(worst.inMilliseconds)
              by shard: \(shards)
              by whom: \(roles.joined(separator: "; "))
            """
    }
}
