import CaseClient
import Foundation
import TestTraits
import Testing

/// Tests that a write to any of three real nodes is visible on all of them, even if a node crashes.
@Suite(.short, .timeLimit(.minutes(5)))
struct ThreeNodeTests {
    @Test func everyNodeTakesEveryCall() async throws {
        let nodes = try await LocalCluster(["--shards", "4"])
        let clients = try nodes.ids.map { try nodes.admin([$0]) }
        let secret = try await clients[0].add("sam", .supervisor)
        let readers = try nodes.ids.map { try nodes.client([$0], token: secret) }
        for (index, client) in clients.enumerated() {
            // A user added through one node can be used immediately through another.
            let name = "agent-\(index)"
            var agent = User()
            agent.name = name
            agent.role = .agent
            agent.teams = ["default"]
            _ = try await client.directory.put(agent)
            let next = (index + 1) % 3
            let secret = try await clients[next].directory.issueToken(for: name).secret
            let other = try nodes.client([nodes.ids[(index + 2) % 3]], token: secret)
            let new = CreateRequest.entered("told to one node")
            let receipt = try await other.cases.create(new)
            for reader in readers {
                #expect(try await reader.cases.get(receipt.id).version == 1)
            }
            _ = try await other.cases.execute(.assignToMe, on: receipt.id)
            #expect(try await readers[index].cases.get(receipt.id).assignee == name)
            // The same idempotency key sent to three nodes creates only one case.
            let key = CaseCallOptions(idempotencyKey: "same-\(index)")
            var again: Set<CaseID> = []
            for reader in readers {
                again.insert(try await reader.cases.create(new, options: key).id)
            }
            #expect(again.count == 1)
        }
        for (client, reader) in zip(clients, readers) {
            let status = try await client.cluster.status()
            #expect(status.nodes.map(\.alive) == [true, true, true])
            let ports = try nodes.ids.map { "127.0.0.1:\(try nodes.options($0).port)" }
            #expect(status.nodes.map(\.address) == ports)
            #expect(try await reader.cases.list().cases.count == 6)
        }
        try await nodes.stopAll()
    }

    @Test func quorumKeepsServingAndAMinorityDoesNot() async throws {
        let nodes = try await LocalCluster(["--shards", "2"])
        let token = try await nodes.admin().add("sam", .supervisor)
        try await nodes.kill(3)
        let client = try nodes.client(token: token)
        let receipt = try await client.cases.create(.entered("two are enough"))
        try await nodes.kill(2)
        let alone = try nodes.client([1], token: token) { $0.deadline = .seconds(3) }
        let refused = await refusal { try await alone.cases.get(receipt.id) }
        #expect(refused?.code == .unavailable || refused?.code == .deadlineExceeded)
        try await nodes.start(2)
        let again = try nodes.client(token: token)
        #expect(try await again.cases.get(receipt.id).version == 1)
        try await nodes.start(3)
        try await nodes.stopAll()
    }
}
