import CaseClient
import ClusterPrimitives
import Foundation
import Testing

/// Tests joining and replacing real nodes under client load.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct MembershipTests {
    /// The number of attempts per call. A client with three attempts must see no errors during a
    /// join.
    private static let attempts = 3
    private static let workers = 32

    private func load(
        _ cluster: GrowingCluster,
        _ ids: [UInt64] = []
    ) async throws -> CommentLoad {
        try await CommentLoad.prepare(
            admin: try cluster.admin(),
            CommentLoad.Size(workers: Self.workers)
        ) {
            try cluster.client(ids, token: $0, attempts: Self.attempts)
        }
    }

    @Test func oneNodeWithDataBecomesThreeUnderLoad() async throws {
        let cluster = try await GrowingCluster.start(arguments: KillTests.smallArguments)
        let load = try await load(cluster)
        load.gate.open()
        let running = Task { await load.run() }
        await load.advance(by: 500)
        let admin = try cluster.admin()
        try await cluster.admit(2, admin)
        try await cluster.start(2)
        let second = try await cluster.waitUntilDone(2, admin)
        // With two nodes, only one is a voter, so losing the other causes no outage.
        #expect(second.waitsForThird)
        #expect(second.groups.allSatisfy { $0.role == .learner })
        try await cluster.admit(3, admin)
        try await cluster.start(3)
        for id in UInt64(2)...3 {
            let done = try await cluster.waitUntilDone(id, admin)
            #expect(done.groups.count == 17)
            #expect(done.groups.allSatisfy { $0.role == .voter })
        }
        await load.advance(by: 500)
        load.stop()
        await running.value
        #expect(load.total.retried == 0, "an error reached a client that tries three times")
        let verdict = try await load.verify()
        #expect(verdict.isClean, "\(verdict)")
        for id in UInt64(1)...3 {
            let own = try cluster.admin([id])
            let status = try await own.clusterStatus()
            #expect(status.nodes.map(\.nodeID) == [1, 2, 3])
            #expect(status.groups.allSatisfy { $0.voters == [1, 2, 3] && $0.learners.isEmpty })
            await own.shutdown()
        }
        #expect(try await cluster.areEqual([1, 2, 3], replicas: 3))
        await admin.shutdown()
        // The cluster now also survives the loss of the first node.
        let token = try cluster.adminToken
        try await cluster.kill(1)
        try await cluster.start(1, afterUsing: [2, 3], token)
        #expect(try await cluster.stopAll() == [0, 0, 0])
    }

    /// Goal: a cluster keeps its identity and its cases when all nodes get new addresses, and it
    /// remembers those addresses.
    @Test func nodesComeBackAtNewAddresses() async throws {
        let cluster = try await GrowingCluster.five(arguments: ["--shards", "4"])
        let ids = Array(UInt64(1)...5)
        let old = try cluster.admin()
        var sam = Principal()
        sam.name = "sam"
        sam.role = .supervisor
        _ = try await old.put(sam)
        let secret = try await old.issueToken(for: sam.name).secret
        let before = try cluster.client(token: secret)
        var new = CaseDraft()
        new.message = "made before the move"
        new.requester.name = "Anna"
        let made = try await before.create(new)
        await before.shutdown()
        let token = try cluster.adminToken
        try await cluster.move(ids, old)
        await old.shutdown()
        let after = try cluster.client(token: secret)
        #expect(try await after.get(made.caseID).version == 1)
        _ = try await after.execute(.comment("read after it"), on: made.caseID)
        await after.shutdown()
        // Wait until the cluster has recorded the new addresses, which a node needs to find its
        // peers after a restart with its original options.
        let admin = try cluster.client(token: token)
        var addresses: Set<String> = []
        while addresses.count < 5 {
            addresses = Set(try await admin.clusterStatus().nodes.filter(\.alive).map(\.address))
        }
        await admin.shutdown()
        #expect(try await cluster.stopAll() == [0, 0, 0, 0, 0])
    }

    /// A join resumes after the joining node or the coordinator is killed.
    @Test(arguments: [UInt64(1)])
    func aJoinSurvivesKills(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let cluster = try await GrowingCluster.start(arguments: KillTests.smallArguments)
        let load = try await load(cluster)
        load.gate.open()
        let running = Task { await load.run() }
        await load.advance(by: 300)
        let admin = try cluster.admin()
        for id in UInt64(2)...3 {
            try await cluster.admit(id, admin)
            try await cluster.start(id)
        }
        for victim in [UInt64(2), 1, 3, 1] {
            await load.advance(by: Int.random(in: 1...60, using: &random))
            try await cluster.kill(victim)
            try await cluster.start(victim)
        }
        for id in UInt64(2)...3 { _ = try await cluster.waitUntilDone(id, admin) }
        await load.advance(by: 300)
        load.stop()
        await running.value
        await admin.shutdown()
        let verdict = try await load.verify()
        #expect(verdict.isClean, "MEMBERSHIP_SEED=\(seed) \(verdict)")
        #expect(try await cluster.areEqual([1, 2, 3], replicas: 3), "MEMBERSHIP_SEED=\(seed)")
        #expect(try await cluster.stopAll() == [0, 0, 0])
    }

    /// Goal: a node that lost its disk is replaced under load. It cannot return with its old ID,
    /// either with the old disk or with an empty one.
    @Test func aLostNodeIsReplacedUnderLoad() async throws {
        let cluster = try await GrowingCluster.start(arguments: KillTests.smallArguments)
        let admin = try cluster.admin()
        for id in UInt64(2)...3 {
            try await cluster.admit(id, admin)
            try await cluster.start(id)
        }
        for id in UInt64(2)...3 { _ = try await cluster.waitUntilDone(id, admin) }
        let load = try await load(cluster)
        load.gate.open()
        let running = Task { await load.run() }
        await load.advance(by: 300)
        try await cluster.kill(2)
        let disk = cluster.dataDirectory(2)
        try FileManager.default.moveItem(atPath: disk, toPath: disk + ".kept")
        await load.advance(by: 300)
        try await cluster.admit(4, replacing: 2, admin)
        // The node lost its votes with its disk, so it must not restart as the same member.
        let wiped = try #require(try await cluster.startRefused(2))
        #expect(wiped.errors.contains("node 2 has taken part in this cluster"), "\(wiped)")
        try await cluster.start(4)
        // With one node lost, killing the coordinator breaks the quorum. The replacement resumes
        // when the coordinator restarts.
        let coordinator = try await admin.clusterStatus().coordinator
        try await cluster.kill(coordinator)
        try await cluster.start(coordinator)
        let progress = try await cluster.waitUntilDone(4, admin)
        #expect(progress.replacing == 0)
        #expect(progress.groups.allSatisfy { $0.role == .voter })
        await load.advance(by: 300)
        load.stop()
        await running.value
        let verdict = try await load.verify()
        #expect(verdict.isClean, "\(verdict)")
        let status = try await admin.clusterStatus()
        #expect(status.nodes.map(\.nodeID) == [1, 3, 4])
        #expect(status.groups.allSatisfy { $0.voters == [1, 3, 4] && $0.learners.isEmpty })
        #expect(try await cluster.areEqual([1, 3, 4], replicas: 3))
        // With its old disk, the node learns that it was removed, reports this and exits.
        try FileManager.default.removeItem(atPath: disk)
        try FileManager.default.moveItem(atPath: disk + ".kept", toPath: disk)
        if let refused = try await cluster.startRefused(2) {
            #expect(refused.status == 77, "\(refused)")
        } else {
            #expect(try await cluster.exit(2) == 77)
        }
        let gone = await refusal { () async throws(CaseClientError) in
            try await admin.nodeProgress(2)
        }
        #expect(gone?.code == .notFound)
        await admin.shutdown()
        #expect(try await cluster.stopAll() == [0, 0, 0])
    }

    /// Five nodes, three replicas of each shard: every call is answered by every node.
    @Test func fiveNodesHoldThreeReplicasAndAnswerForAll() async throws {
        let cluster = try await GrowingCluster.five(
            arguments: ["--shards", "2", "--log-segment-bytes", "262144"]
        )
        let load = try await load(cluster)
        load.gate.open()
        let running = Task { await load.run() }
        await load.advance(by: 300)
        let admin = try cluster.admin()
        for id in UInt64(1)...5 { _ = try await cluster.waitUntilDone(id, admin) }
        let map = try await admin.clusterStatus().groups.map(\.voters)
        #expect(map[0] == [1, 2, 3, 4, 5])
        #expect(map.dropFirst().allSatisfy { $0.count == 3 })
        await admin.shutdown()
        for id in UInt64(1)...5 {
            let admin = try cluster.admin([id])
            let status = try await admin.clusterStatus()
            #expect(status.groups.map(\.voters) == map)
            let held = status.groups.filter(\.held).map(\.group)
            #expect(
                held == [0, 1, 2].filter { $0 == 0 || status.groups[Int($0)].voters.contains(id) }
            )
            // Poll until the node has deleted the files of shards that it no longer holds.
            for group in status.groups.dropFirst() where !group.voters.contains(id) {
                while cluster.hasStore(id, shard: group.group - 1) {
                    _ = try await admin.clusterStatus()
                }
            }
            await admin.shutdown()
            try await everythingIsAnswered(by: id, cluster)
        }
        // Kill two nodes such that no shard loses more than one of its three replicas.
        let victims = try #require(Self.apart(map.dropFirst()))
        for id in victims { try await cluster.kill(id) }
        await load.advance(by: 300)
        for id in UInt64(1)...5 where !victims.contains(id) {
            try await everythingIsAnswered(by: id, cluster)
        }
        for id in victims { try await cluster.start(id) }
        await load.advance(by: 300)
        load.stop()
        await running.value
        let verdict = try await load.verify()
        #expect(verdict.isClean, "\(verdict)")
        #expect(try await cluster.areEqual([1, 2, 3, 4, 5], replicas: 3))
        #expect(try await cluster.stopAll() == [0, 0, 0, 0, 0])
    }

    /// Returns two nodes that have no shard in common.
    private static func apart(_ shards: ArraySlice<[UInt64]>) -> [UInt64]? {
        for first in UInt64(1)...4 {
            for second in (first + 1)...5
            where !shards.contains(where: { $0.contains(first) && $0.contains(second) }) {
                return [first, second]
            }
        }
        return nil
    }

    /// Makes every kind of call through one node, on cases of both shards.
    private func everythingIsAnswered(by id: UInt64, _ cluster: GrowingCluster) async throws {
        let admin = try cluster.admin([id])
        var supervisor = Principal()
        supervisor.name = "sam-\(id)"
        supervisor.role = .supervisor
        supervisor.teams = ["default"]
        _ = try await admin.put(supervisor)
        let token = try await admin.issueToken(for: supervisor.name).secret
        var mailbox = Principal()
        mailbox.name = "mail-\(id)"
        mailbox.role = .intake
        _ = try await admin.put(mailbox)
        let mail = try await admin.issueToken(for: mailbox.name).secret
        await admin.shutdown()
        let client = try cluster.client([id], token: token)
        var events = try client.watch(includesHeartbeats: true).makeAsyncIterator()
        // The first heartbeat marks the start of the stream. All later changes are delivered.
        #expect(try await events.next()?.heartbeat == true)
        var ids: Set<String> = []
        for number in 0..<8 {
            var new = CaseDraft()
            new.message = "case \(number) through node \(id)"
            new.requester.name = "Anna"
            let receipt = try await client.create(new)
            ids.insert(receipt.caseID)
            _ = try await client.execute(.comment("more of \(number)"), on: receipt.caseID)
            #expect(try await client.get(receipt.caseID).version == 2)
            let history = try await client.history(receipt.caseID)
            #expect(history.entries.contains { $0.text == "more of \(number)" })
            #expect(try await client.verify(receipt.caseID).valid)
        }
        var listed: Set<String> = []
        for try await record in client.cases() { listed.insert(record.id) }
        #expect(ids.isSubset(of: listed))
        var seen: Set<String> = []
        while !ids.isSubset(of: seen), let event = try await events.next() {
            seen.insert(event.caseID)
        }
        #expect(ids.isSubset(of: seen))
        await client.shutdown()
        let channel = try cluster.client([id], token: mail)
        for number in 0..<4 {
            let text = """
                From: anna@example.com\r
                To: support@example.com\r
                Message-ID: <\(id)-\(number)@example.com>\r
                Subject: node \(id)\r
                \r
                The door is stuck.\r

                """
            let first = try await channel.submit(.mail(Array(text.utf8)))
            let again = try await channel.submit(.mail(Array(text.utf8)))
            #expect(first.caseID == again.caseID && again.duplicate)
        }
        await channel.shutdown()
    }
}
