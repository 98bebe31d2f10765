import Foundation
import ProcessSupport
import TestTraits
import Testing

/// Goal: `casectl cluster top` shows the state of three real nodes, as a live view in a terminal
/// and as printed samples otherwise.
@Suite(.long, .timeLimit(.minutes(3)))
struct TopTests {
    private struct Sample: Decodable {
        struct Node: Decodable {
            let node_id: UInt64
            let answers: Bool
            let not_ready_reasons: [String]
            let leads: Int
            let commands_per_second: Double?
            let calls_per_second: Double?
            let disk_free_bytes: UInt64?
        }
        struct Group: Decodable {
            let group: UInt32
            let leader: UInt64?
            let lag_entries: UInt64?
            let store_bytes: UInt64
        }
        let nodes: [Node]
        let groups: [Group]

        /// Whether every node answers and has no reason to be not ready.
        var isEveryNodeReady: Bool {
            nodes.allSatisfy { $0.answers && $0.not_ready_reasons.isEmpty }
        }

        /// Whether every Raft group has a leader in this sample.
        var hasEveryLeader: Bool {
            nodes.reduce(0) { $0 + $1.leads } == groups.count
                && groups.allSatisfy { $0.leader != nil && $0.lag_entries != nil }
        }
    }

    /// The output of `Python/terminal.py`.
    private struct Seen: Decodable {
        let status: Int32
        let wasShown: Bool
        let pages: Int
        let begins: String
        let ends: String
        let isRestored: Bool
        let errors: String
    }

    private func environment(_ nodes: LocalCluster) throws -> [String: String] {
        [
            "CASECTL_SERVER": try nodes.ids.map { "127.0.0.1:\(try nodes.options($0).port)" }
                .joined(separator: ","),
            "CASECTL_TOKEN": try nodes.adminToken,
        ]
    }

    private func top(_ nodes: LocalCluster, _ arguments: String...) async throws -> Command.Outcome
    {
        try await Command.run(
            "casectl",
            ["cluster", "top"] + arguments,
            environment: try environment(nodes)
        )
    }

    @Test func samplesReflectNodeActivity() async throws {
        let nodes = try await LocalCluster(["--shards", "4"])
        let load = try await nodes.load(workers: 8, shards: 4)
        await load.advance(by: 50)
        var samples: [Sample] = []
        // Retry until the sample is consistent. The nodes are queried one after another, and
        // leadership may change in between. A node that has just started is not ready yet.
        repeat {
            let shown = try await top(
                nodes,
                "--output",
                "json",
                "--count",
                "2",
                "--interval",
                "1s"
            )
            #expect(shown.status == 0, "\(shown.errors)")
            samples = try shown.output.split(separator: "\n").map {
                try JSONDecoder().decode(Sample.self, from: Data($0.utf8))
            }
        } while !samples.allSatisfy({ $0.hasEveryLeader && $0.isEveryNodeReady })
        #expect(samples.count == 2)
        for sample in samples {
            #expect(sample.nodes.map(\.node_id) == [1, 2, 3])
            #expect(sample.nodes.reduce(0) { $0 + $1.leads } == 5)
            #expect(sample.nodes.reduce(0) { $0 + ($1.commands_per_second ?? 0) } > 0)
            #expect(sample.nodes.allSatisfy { ($0.disk_free_bytes ?? 0) > 0 })
            #expect(sample.groups.map(\.group) == [0, 1, 2, 3, 4])
            #expect(sample.groups.allSatisfy { $0.leader != nil && $0.lag_entries != nil })
            #expect(sample.groups.allSatisfy { $0.store_bytes > 0 })
        }
        await load.stop()
        // A killed node is shown as not responding.
        try await nodes.kill(3)
        let rest = try await top(nodes, "--once", "--interval", "100ms")
        #expect(rest.status == 0, "\(rest.errors)")
        #expect(rest.output.contains("NO ANSWER"), "\(rest.output)")
        #expect(rest.output.contains("1 of the nodes do not answer"), "\(rest.output)")
        let refused = try await Command.run(
            "casectl",
            ["cluster", "top", "--once"],
            environment: try environment(nodes).merging(["CASECTL_TOKEN": "nobody"]) { $1 }
        )
        #expect(refused.status == 77)
        try await nodes.stopAll()
    }

    @Test(arguments: ["q", "^C"])
    func terminalIsRedrawnAndRestored(key: String) async throws {
        let nodes = try await LocalCluster(of: 1, ["--shards", "4"])
        var script = Command.python(
            "terminal.py",
            key,
            "shard 3",
            NodeProcess.programs + "/casectl"
        )
        script.arguments += ["cluster", "top", "--interval", "300ms"]
        script.environment.merge(try environment(nodes)) { $1 }
        let run = try await ChildProcess.outcome(script)
        let seen = try JSONDecoder().decode(Seen.self, from: Data(run.output.utf8))
        #expect(seen.status == 0 && seen.errors.isEmpty, "\(seen)")
        #expect(seen.wasShown && seen.pages >= 2, "\(seen)")
        #expect(seen.begins.hasPrefix("\u{1B}[?1049h"), "\(seen)")
        #expect(seen.ends.hasSuffix("\u{1B}[?25h\u{1B}[?1049l"), "\(seen)")
        #expect(seen.isRestored, "\(seen)")
        try await nodes.stopAll()
    }
}
