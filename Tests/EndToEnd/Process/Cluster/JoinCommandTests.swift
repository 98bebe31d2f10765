import CaseClient
import Foundation
import ProcessSupport
import Testing

/// Goal: by following the help text, an admin can grow a single node with default options into a
/// three-node cluster.
@Suite(.serialized, .timeLimit(.minutes(2)))
struct JoinCommandTests {
    private struct Entry: Decodable {
        let cluster_id: String
        let join: String
    }

    private struct Status: Decodable {
        struct Group: Decodable { let voters: [UInt64] }
        let groups: [Group]
    }

    private let first: NodeProcess.Options

    init() throws { first = try NodeProcess.Options(hasTLS: true) }

    private func casectl(_ arguments: String...) async throws -> Command.Outcome {
        try await first.casectl(arguments)
    }

    @Test func twoNodesJoinANodeWithDefaultOptions() async throws {
        let tls = first.dataDirectory + "/tls"
        var nodes = [try await NodeProcess.start(first)]
        let reader = try await nodes[0].enrol("sam", .supervisor)
        let receipt = try await reader.cases.create(.entered("before anybody came"))
        for id in 2...3 {
            let made = try await casectl("tls", "node", "--directory", tls, "--id", "\(id)")
            #expect(made.status == 0, "\(made.errors)")
            let address = "127.0.0.1:\(freePort())"
            let join = ["node", "join", "--id", "\(id)", "--peer-address", address]
            let asked = try await first.casectl(join + ["--no-wait", "--output", "json"])
            #expect(asked.status == 0, "\(asked.errors)")
            let entry = try JSONDecoder().decode(Entry.self, from: Data(asked.output.utf8))
            let arguments = [
                "--node-id", "\(id)", "--cluster-id", entry.cluster_id, "--join",
                entry.join, "--certificate", "\(tls)/node-\(id).pem", "--key",
                "\(tls)/node-\(id).key", "--peer-certificate", "\(tls)/node-\(id).pem",
                "--peer-key", "\(tls)/node-\(id).key", "--peer-roots", "\(tls)/ca.pem",
            ]
            nodes.append(try await NodeProcess.start(.init(arguments, hasTLS: true)))
            // Repeating the command resumes watching the join, and exits when the join is complete.
            let done = try await first.casectl(join)
            #expect(done.status == 0, "\(done.errors)")
            #expect(done.output.contains("node \(id) holds all 17 groups"), "\(done.output)")
        }
        let shown = try await casectl("cluster", "status", "--output", "json")
        let status = try JSONDecoder().decode(Status.self, from: Data(shown.output.utf8))
        #expect(status.groups.map(\.voters) == Array(repeating: [1, 2, 3], count: 17))
        #expect(try await reader.cases.get(receipt.caseID).version == 1)
        await reader.shutdown()
        // The first node finds the others when it is restarted with its original options.
        try await nodes[0].stop()
        nodes[0] = try await NodeProcess.start(first)
        let again = try nodes[0].client(token: reader.token)
        #expect(try await again.cases.get(receipt.caseID).version == 1)
        await again.shutdown()
        for node in nodes { try await node.stop() }
    }

    private struct Node: Decodable {
        let node_id: UInt64
        let peer_address: String
    }

    private struct Members: Decodable { let nodes: [Node] }

    private func refusal(_ words: String...) async throws -> String {
        let outcome = try await first.casectl(words)
        #expect(outcome.status != 0, "\(words)")
        return outcome.errors
    }

    /// Goal: an admin can recover from mistakes in `node join`. An unusable peer address is refused
    /// with a suggestion. A mistyped address can be corrected permanently. An unfinished join can
    /// be cancelled, and all voters remain voters.
    @Test func wrongJoinCanBeCorrectedOrCancelled() async throws {
        let node = try await NodeProcess.start(first)
        let join = ["node", "join", "--no-wait", "--id"]
        let nowhere = try await refusal("node", "join", "--id", "2", "--peer-address", "0.0.0.0")
        #expect(nowhere.contains("not a reachable address"))
        let far = try await refusal("node", "join", "--id", "2", "--peer-address", "case2")
        #expect(far.contains("--listen-host 0.0.0.0 --advertise NAME:7400"))

        let (wrong, right) = ("127.0.0.1:\(freePort())", freePort())
        let folder = first.directory.path + "/for-2"
        let words = join + ["2", "--peer-address", wrong, "--to", folder]
        let asked = try await first.casectl(words)
        #expect(asked.status == 0 && asked.output.contains("casenode --config"), "\(asked.errors)")
        // Start the node from its generated folder, but on a different port than the join command
        // specified.
        let arguments = [
            "--config", folder + "/casenode.yaml", "--certificate", folder + "/node.pem",
            "--key", folder + "/node.key", "--peer-roots", folder + "/ca.pem",
            "--peer-listen-port", "\(right)",
        ]
        let options = try NodeProcess.Options(arguments, hasTLS: true)
        async let starting = NodeProcess.start(options)
        let again = try await refusal(
            "node",
            "join",
            "--id",
            "2",
            "--peer-address",
            "127.0.0.1:\(right)"
        )
        #expect(again.contains("casectl node set"))
        let address = "127.0.0.1:\(right)"
        #expect(
            try await casectl("node", "set", "--id", "2", "--peer-address", address).status == 0
        )
        let done = try await casectl("node", "join", "--id", "2", "--peer-address", address)
        #expect(done.output.contains("node 2 holds all 17 groups"), "\(done.errors)")
        // Restart the node. The corrected address must stay in effect, although the node's
        // configuration file still has the old one.
        try await starting.stop()
        let second = try await NodeProcess.start(options)

        let never = join + ["3", "--peer-address", "127.0.0.1:\(freePort())"]
        #expect(try await first.casectl(never).status == 0)
        #expect(try await members().keys.sorted() == [1, 2, 3])
        #expect(try await casectl("node", "remove", "--id", "3").status == 0)
        #expect(try await refusal("node", "remove", "--id", "1").contains("casectl node replace"))
        #expect(try await refusal("node", "remove", "--id", "9").contains("not a member"))
        let alone = try await casectl("node", "join", "--id", "2", "--peer-address", address)
        #expect(alone.output.contains("its vote comes with a third node"), "\(alone.output)")
        #expect(try await members()[2] == address)
        // A learner can be removed, and the first node keeps working alone.
        #expect(try await casectl("node", "remove", "--id", "2").status == 0)
        #expect(await second.exit() == 77)
        let used = try await refusal("node", "join", "--id", "2", "--peer-address", address)
        #expect(used.contains("the next free one is 4"))
        let client = try node.admin()
        _ = try await client.cluster.setSetting("centre-name", to: "Alone")
        await client.shutdown()
        try await node.stop()
    }

    /// Returns the peer address that the cluster has recorded for each node.
    private func members() async throws -> [UInt64: String] {
        let shown = try await casectl("cluster", "status", "--output", "json")
        let status = try JSONDecoder().decode(Members.self, from: Data(shown.output.utf8))
        return Dictionary(uniqueKeysWithValues: status.nodes.map { ($0.node_id, $0.peer_address) })
    }

}
