import CaseAPI
import DiskSimulator
import Foundation
import Primitives
import ProcessSupport
import RPC
import TestTraits
import Testing

@testable import CaseServer

@Suite(.short, .timeLimit(.minutes(2))) struct ClusterTests {
    private func get(_ id: String) -> GetRequest { GetRequest.with { $0.caseIDText = id } }

    @Test func threeNodesAreOneCluster() async throws {
        let rig = try await ClusterRig.start()
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        for (index, node) in rig.nodes.enumerated() {
            // This must succeed even if the newly issued token has not been replicated to this node
            // yet.
            let receipt = try await node.create("through \(index)", token: supervisor)
            for reader in rig.nodes {
                let found = try await reader.get(receipt.idText, token: supervisor)
                #expect(found.version == 1)
            }
            let status = try await rig.status(index, token)
            #expect(status.nodes.map(\.nodeID) == [1, 2, 3])
            #expect(status.nodes.map(\.alive) == [true, true, true])
            #expect(status.nodes[index].address == node.node.address)
            #expect(status.groups.allSatisfy { $0.voters == [1, 2, 3] })
            #expect(status.clusterID == (try await rig.status(0, token)).clusterID)
        }
        let list = try await rig.nodes[2].call(CasesMethods.list, token: supervisor)
        #expect(list.cases.count == 3)
        let wrong = await refusal {
            try await rig.nodes[1].call(CasesMethods.list, token: "nobody's")
        }
        #expect(wrong?.code == .unauthenticated)
        try await rig.stop()
    }

    /// A client that asks for redirects is sent to the leader. Any other client gets its result
    /// from the node that it called, along with the leader's address.
    @Test func clientsGetARedirectOrALeaderHint() async throws {
        let rig = try await ClusterRig.start()
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        let receipt = try await rig.nodes[0].create("whose is it", token: supervisor)
        let shard = try CaseID(parsing: receipt.idText).shard
        for (index, node) in rig.nodes.enumerated() {
            // The leader may change on a busy machine. Repeat until it is the same before and after
            // the calls.
            var leader: Int
            var plain: RPCReply
            var refused: Refused?
            repeat {
                leader = try await self.leader(of: shard, in: rig, token)
                plain = try await node.reply(
                    "Cases/Get",
                    get(receipt.idText),
                    token: supervisor
                )
                refused = await refusal {
                    try await node.reply(
                        "Cases/Get",
                        get(receipt.idText),
                        token: supervisor,
                        metadata: ["casecluster-follow": "1"]
                    )
                }
            } while try await self.leader(of: shard, in: rig, token) != leader
            let address = leader == index ? nil : rig.nodes[leader].node.address
            #expect(plain.trailers["casecluster-leader"] == address)
            #expect(refused?.detail.kind == (leader == index ? nil : "not-leader"))
            #expect(refused?.detail.leader == address)
        }
        try await rig.stop()
    }

    @Test func staleReadReportsItsAge() async throws {
        let rig = try await ClusterRig.start()
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        let receipt = try await rig.nodes[0].create("how old", token: supervisor)
        for node in rig.nodes {
            // First list the cases with a linearizable read. This waits until all shards have
            // leaders and this node has the new case.
            _ = try await node.reply("Cases/List", ListRequest(), token: supervisor)
            let stale = try await node.reply(
                "Cases/Get",
                get(receipt.idText),
                token: supervisor,
                metadata: ["casecluster-stale": "1"]
            )
            let age = try #require(stale.trailers["casecluster-age-ms"].flatMap { Int($0) })
            #expect((0..<10_000).contains(age))
            #expect(try Case(decoding: stale.message, from: .response).idText == receipt.idText)
            let list = try await node.reply(
                "Cases/List",
                ListRequest(),
                token: supervisor,
                metadata: ["casecluster-stale": "1"]
            )
            #expect(list.trailers["casecluster-age-ms"] != nil)
            #expect(try ListResponse(decoding: list.message, from: .response).cases.count == 1)
        }
        try await rig.stop()
    }

    /// If a node's replicas lag because it was paused or its disk has stalled, the node serves
    /// reads by querying other nodes.
    @Test func laggingNodeReadsFromOtherReplicas() async throws {
        let faults = [FileFaults(), FileFaults(), FileFaults()]
        let rig = try await ClusterRig.start(faults: faults)
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        let receipt = try await rig.nodes[0].create("who has it", token: supervisor)
        let shard = try CaseID(parsing: receipt.idText).shard
        let leader = try await leader(of: shard, in: rig, token)
        let behind = (leader + 1) % 3
        // Make sure that the node knows the caller's token before its disk stalls.
        _ = try await rig.nodes[behind].reply(
            "Cases/Get",
            get(receipt.idText),
            token: supervisor
        )
        let stall = StalledSyncs()
        defer { stall.end() }
        faults[behind].set { $0.stall = stall }
        let acted = try await rig.nodes[leader].execute(
            receipt.idText,
            .reply(.with { $0.text = "while it hangs" }),
            token: supervisor
        )
        let found = try await rig.nodes[behind].get(receipt.idText, token: supervisor)
        #expect(found.version == acted.version && found.version > receipt.version)
        faults[behind].set { $0.stall = nil }
        stall.end()
        try await rig.stop()
    }

    @Test func stoppingNodeTransfersLeadership() async throws {
        let rig = try await ClusterRig.start()
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        let shard = try CaseID(
            parsing: try await rig.nodes[0].create("first", token: supervisor).idText
        ).shard
        let leader = try await leader(of: shard, in: rig, token)
        try await rig.nodes[leader].stop()
        let other = rig.nodes[(leader + 1) % 3]
        var answered = 0
        while answered < 8 {
            do {
                _ = try await other.create("after \(answered)", token: supervisor)
                answered += 1
            } catch let refused as Refused {
                #expect(refused.code == .unavailable)
            }
        }
        let status = try await rig.status((leader + 1) % 3, token)
        #expect(!status.nodes[leader].alive)
        for node in rig.nodes where node.node.address != rig.nodes[leader].node.address {
            try await node.stop()
        }
    }

    /// A member that lost its log and stores has forgotten its votes and acknowledgements, so it
    /// must not rejoin under the same ID.
    @Test func nodeThatLostItsDataCannotRejoin() async throws {
        let rig = try await ClusterRig.start()
        try await rig.nodes[2].stop()
        let path = rig.directory.path + "/data-3"
        for name in ["log", "store", "founded"] {
            try FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        await #expect(throws: DataDirectoryError.lost(path: path, node: NodeID(3))) {
            _ = try await rig.restart(3)
        }
        for node in rig.nodes.prefix(2) { try await node.stop() }
    }

    @Test func fiveNodesSurviveTheLossOfTwo() async throws {
        let rig = try await ClusterRig.start(5, shards: 2)
        let token = try rig.adminToken()
        let supervisor = try await rig.nodes[0].add("sam", .supervisor, admin: token)
        for node in rig.nodes { _ = try await node.create("five", token: supervisor) }
        let lost = try #require(try await rig.status(0, token).nodesApart).map { Int($0) - 1 }
        let left = rig.nodes.indices.filter { !lost.contains($0) }
        for index in lost { try await rig.nodes[index].stop() }
        for index in left {
            while true {
                do {
                    let list = try await rig.nodes[index].call(CasesMethods.list, token: supervisor)
                    #expect(list.cases.count == 5)
                    break
                } catch let refused as Refused {
                    #expect(refused.code == .unavailable)
                }
            }
        }
        for index in left { try await rig.nodes[index].stop() }
    }

    private func leader(
        of shard: ShardID,
        in rig: ClusterRig,
        _ token: String
    ) async throws -> Int {
        while true {
            var leaders: Set<UInt64> = []
            for index in rig.nodes.indices {
                let status = try await rig.status(index, token)
                let group = status.groups.first { $0.group == GroupID(shard: shard).rawValue }
                leaders.insert(try #require(group).leader)
            }
            if leaders.count == 1, let leader = leaders.first, leader > 0 { return Int(leader) - 1 }
        }
    }
}
