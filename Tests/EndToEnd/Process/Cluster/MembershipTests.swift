import Foundation
import Primitives
import ProcessSupport
import TestTraits
import Testing

@testable import CaseClient

/// Tests joining and replacing real nodes under client load.
@Suite(.long, .timeLimit(.minutes(5)))
struct MembershipTests {
    /// Makes a node constantly start new log segments, discard old ones and write checkpoints.
    static let smallLimits = [
        "--log-segment-bytes", "262144", "--checkpoint-entries", "64", "--shards", "16",
    ]
    /// The number of attempts per call. A client with three attempts must see no errors during a
    /// join.
    private static let attempts = 3
    /// The writers use all the processor time that they get, so more of them slow every step down.
    private static let workers = TestSize.number("CASECLUSTER_WRITERS", else: 8)

    private func load(_ cluster: LocalCluster) async throws -> ReplyLoad {
        let token = try await cluster.admin().add("load", .agent)
        let client = try cluster.client(token: token) { $0.retry.attemptsMax = Self.attempts }
        return try await ReplyLoad(client, workers: Self.workers)
    }

    @Test func aNodeWithoutOptionsGrowsIntoACluster() async throws {
        let alone = try NodeProcess.Options(["--shards", "2"], hasTLS: true)
        let first = try await NodeProcess.start(alone)
        let reader = try await first.enrol("sam", .supervisor)
        let receipt = try await reader.cases.create(.entered("before anybody came"))
        await reader.shutdown()
        try await first.stop()
        let all = try [alone, .init(hasTLS: true), .init(hasTLS: true)]
        let peers = all.map { "127.0.0.1:\($0.port)" }.joined(separator: ",")
        let secret = try alone.directory.writeClusterSecret()
        var nodes: [NodeProcess] = []
        for var options in all {
            options.arguments += ["--peers", peers, "--cluster-secret-file", secret]
            nodes.append(try await NodeProcess.start(options))
        }
        let client = try nodes[2].client(token: reader.token)
        try await eventually { try await client.cluster.status().isSettled(on: [1, 2, 3]) }
        try await nodes[0].stop()
        #expect(try await client.cases.get(receipt.id).version == 1)
        await client.shutdown()
        try await alone.expectRefusal(78, saying: ["--peers: is required"])
        for node in nodes.dropFirst() { try await node.stop() }
    }

    @Test(.release) func oneNodeWithDataBecomesThreeUnderLoad() async throws {
        let cluster = try await LocalCluster(of: 1, Self.smallLimits)
        let load = try await load(cluster)
        await load.advance(by: 500)
        try await cluster.join(2)
        // With two nodes, only one is a voter, so losing the other causes no outage.
        try await eventually {
            try await cluster.status(at: 2).groups.allSatisfy {
                $0.held && $0.voters == [1] && $0.learners == [2]
            }
        }
        try await cluster.join(3)
        try await cluster.settle(on: [1, 2, 3])
        await load.advance(by: 500)
        await load.stop()
        #expect(load.total.retried == 0, "an error reached a client that tries three times")
        try await load.expectIntact()
        for id in UInt64(1)...3 {
            let status = try await cluster.status(at: id)
            #expect(status.nodes.map(\.nodeID) == [1, 2, 3])
            #expect(status.groups.allSatisfy { $0.voters == [1, 2, 3] && $0.learners.isEmpty })
        }
        try await cluster.expectEqualReplicas()
        // The cluster now also survives the loss of the first node.
        try await cluster.kill(1)
        let writer = try await cluster.enrol("sam", .supervisor, at: [2, 3])
        let shards = try await cluster.status(at: 2).shardCount
        var written: Set<ShardID> = []
        while written.count < shards {
            let receipt = try await writer.cases.create(.entered("written without node 1"))
            written.insert(receipt.id.shard)
        }
        try await cluster.start(1)
        try await cluster.stopAll()
    }

    /// Goal: a cluster keeps its identity and its cases when all nodes get new addresses, and it
    /// remembers those addresses.
    @Test(.release) func nodesComeBackAtNewAddresses() async throws {
        let cluster = try await LocalCluster(of: 5, ["--shards", "4"])
        let before = try await cluster.enrol("sam", .supervisor)
        let made = try await before.cases.create(.entered("made before the move"))
        let identity = try await cluster.status().clusterID
        try await cluster.stopAll()
        for id in cluster.ids { try cluster.plan(id) }
        try await cluster.startAll()
        let after = try cluster.client(token: before.token)
        #expect(try await after.cases.get(made.id).version == 1)
        _ = try await after.cases.execute(.reply("read after it"), on: made.id)
        try await cluster.settle(on: cluster.ids)
        let status = try await cluster.status()
        let peers = try cluster.ids.map { "127.0.0.1:\(try cluster.options($0).port + 10)" }
        #expect(status.clusterID == identity && status.nodes.map(\.peerAddress) == peers)
        try await cluster.stopAll()
    }

    /// A join resumes after the joining node or the coordinator is killed.
    @Test(arguments: [UInt64(1)])
    func aJoinSurvivesKills(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let cluster = try await LocalCluster(of: 1, Self.smallLimits)
        let load = try await load(cluster)
        await load.advance(by: 300)
        try await cluster.join(2, 3)
        for victim in [UInt64(2), 1, 3, 1] {
            await load.advance(by: Int.random(in: 1...60, using: &random))
            try await cluster.kill(victim)
            try await cluster.start(victim)
        }
        try await cluster.settle(on: [1, 2, 3])
        await load.advance(by: 300)
        try await cluster.finish(load)
    }

    /// Goal: a node that lost its disk is replaced under load. It cannot return with its old ID,
    /// either with the old disk or with an empty one.
    @Test func aLostNodeIsReplacedUnderLoad() async throws {
        let cluster = try await LocalCluster(Self.smallLimits)
        let load = try await load(cluster)
        await load.advance(by: 300)
        try await cluster.kill(2)
        await load.advance(by: 300)
        // An empty node under the same name has lost its record of Raft votes. It must get a new ID,
        // because it could otherwise vote twice in one term.
        try cluster.plan(4, port: cluster.options(2).port)
        try await cluster.start(4)
        // One node is already down, so killing the coordinator leaves no quorum. Replacing the lost
        // node must continue once the coordinator has restarted.
        let coordinator = try await cluster.status().coordinator
        try await cluster.kill(coordinator)
        try await cluster.start(coordinator)
        try await cluster.settle(on: [1, 3, 4])
        await load.advance(by: 300)
        try await load.expectIntact()
        let status = try await cluster.status()
        #expect(status.nodes.map(\.nodeID) == [1, 3, 4])
        #expect(status.groups.allSatisfy { $0.voters == [1, 3, 4] && $0.learners.isEmpty })
        try await cluster.expectEqualReplicas()
        // With its old disk, the node learns that it was removed, reports this and exits.
        try cluster.plan(2)
        let refused = await thrown(NodeProcess.Failed.self) { try await cluster.start(2) }
        if let refused {
            #expect(refused.status == 77, "\(refused)")
        } else {
            #expect(try await cluster.exit(2) == 77)
        }
        try await cluster.stopAll()
    }

    /// With five nodes and three replicas per shard, every node handles every call, even for shards
    /// that it does not hold.
    @Test(.release) func eachOfFiveNodesServesAllShardsWithThreeReplicas() async throws {
        let cluster = try await LocalCluster(
            of: 5,
            ["--shards", "2", "--log-segment-bytes", "262144"]
        )
        let load = try await load(cluster)
        await load.advance(by: 300)
        let map = try await cluster.status().groups.map(\.voters)
        #expect(map.count == 3)
        #expect(map[0] == [1, 2, 3, 4, 5])
        #expect(map.dropFirst().allSatisfy { $0.count == 3 })
        for id in UInt64(1)...5 {
            // A node closes the replica of a shard that has moved away in the background.
            try await eventually {
                let groups = try await cluster.status(at: id).groups
                return groups.allSatisfy { $0.held == $0.voters.contains(id) }
            }
            let status = try await cluster.status(at: id)
            #expect(status.groups.map(\.voters) == map)
            // Poll until the node has deleted the files of shards that it no longer holds.
            for group in status.groups.dropFirst() where !group.voters.contains(id) {
                let store = try cluster.options(id).dataDirectory + "/store"
                let stems = ["shard", "leaving"].map { "\($0)-000\(group.group - 1)" }
                try await eventually {
                    let names = try FileManager.default.contentsOfDirectory(atPath: store)
                    return !names.contains { stems.contains(where: $0.hasPrefix) }
                }
            }
        }
        try await everythingIsAnswered(byEachOf: cluster.ids, cluster)
        // Kill two nodes such that no shard loses more than one of its three replicas.
        let victims = try #require(try await cluster.status().nodesApart)
        for id in victims { try await cluster.kill(id) }
        await load.advance(by: 300)
        let survivors = (1...5).filter { !victims.contains($0) } as [UInt64]
        try await everythingIsAnswered(byEachOf: survivors, cluster)
        for id in victims { try await cluster.start(id) }
        await load.advance(by: 300)
        try await cluster.finish(load)
    }

    /// Asks the nodes side by side, because each call waits behind the load's.
    private func everythingIsAnswered(byEachOf ids: [UInt64], _ cluster: LocalCluster) async throws
    {
        try await withThrowingDiscardingTaskGroup { group in
            for id in ids { group.addTask { try await everythingIsAnswered(by: id, cluster) } }
        }
    }

    /// Makes every kind of call through one node, on cases of both shards.
    private func everythingIsAnswered(by id: UInt64, _ cluster: LocalCluster) async throws {
        let client = try await cluster.enrol("sam-\(id)", .supervisor, at: [id])
        var events = try client.cases.watch(includesHeartbeats: true).makeAsyncIterator()
        // The first heartbeat marks the start of the stream. All later changes are delivered.
        #expect(try await events.next()?.heartbeat == true)
        var ids: Set<CaseID> = []
        for number in 0..<8 {
            let receipt = try await client.cases.create(
                .entered("case \(number) through node \(id)")
            )
            ids.insert(receipt.id)
            _ = try await client.cases.execute(.reply("more of \(number)"), on: receipt.id)
            #expect(try await client.cases.get(receipt.id).version == 2)
            let history = try await client.cases.listEntries(receipt.id)
            #expect(history.entries.contains { $0.text == "more of \(number)" })
            #expect(try await client.cases.verifyAuditLog(receipt.id).valid)
        }
        var listed: Set<CaseID> = []
        for try await record in client.cases.all() { listed.insert(record.id) }
        #expect(ids.isSubset(of: listed))
        var seen: Set<CaseID> = []
        while !ids.isSubset(of: seen), let event = try await events.next() {
            if !event.heartbeat { seen.insert(try #require(event.id)) }
        }
        #expect(ids.isSubset(of: seen))
        await client.shutdown()
        let channel = try await cluster.enrol("mail-\(id)", .intake, at: [id])
        for number in 0..<4 {
            let text = """
                From: anna@example.com\r
                To: support@example.com\r
                Message-ID: <\(id)-\(number)@example.com>\r
                Subject: node \(id)\r
                \r
                The door is stuck.\r

                """
            let first = try await channel.intake.submit(.email(Array(text.utf8)))
            // The node's own answer, because `submit` clears `duplicate` if it has had to retry.
            let request = SubmitRequest.with { $0.contact = .email(Array(text.utf8)) }
            let again = try await channel.write(IntakeMethods.submit, request, CaseCallOptions())
            #expect(first.id == again.id && again.duplicate)
        }
    }
}
