import CaseAPI
import RPC
import TestTraits
import Testing

@testable import CaseServer

/// Goal: each role finds the live and archived cases that it may see.
/// Method: search on a real node with one user per role.
@Suite(.short, .timeLimit(.minutes(2))) struct SearchTests {

    /// A contact centre with two teams and two customers. Ann has an active case in the first team
    /// and an ended case in the second. Ben has a case in the second team.
    private struct Centre {
        let node: RunningNode
        let boss: String
        let ann: String
        var cases: [String: String] = [:]

        init() async throws {
            node = try await RunningNode.start()
            for name in ["support", "billing"] {
                try await node.call(DirectoryMethods.putTeam) { $0.team.name = name }
                try await node.putQueue(name) { $0.team = name }
            }
            boss = try await node.add("boss", .supervisor)
            ann = try await node.add("ann", .requester)
            _ = try await node.add("ben", .requester)
            for (title, name, queue) in [
                ("Lamp live", "ann", "support"), ("Lamp ended", "ann", "billing"),
                ("Lamp of Ben", "ben", "billing"),
            ] {
                cases[title] =
                    try await node.create("The lamp is dark.", token: boss) {
                        $0.title = title
                        $0.queue = queue
                        $0.requester = .init(
                            identity: .init(name),
                            name: name,
                            phone: name == "ann" ? "+46701234567" : ""
                        )
                    }.idText
            }
        }

        /// Closes a case and waits until a nightly run has archived it.
        func archive(_ title: String) async throws {
            try await node.set("archive-time", to: "every 1s")
            let id = cases[title] ?? ""
            let watch = try node.watch(WatchRequest.with { $0.caseIDText = id }, token: boss)
            var events = watch.messages.makeAsyncIterator()
            _ = try await events.next()
            _ = try await node.execute(id, .close(.with { $0.notes = "Done." }), token: boss)
            while let bytes = try await events.next() {
                if try WatchEvent(decoding: bytes, from: .response).status == .archived { return }
            }
        }

        func list(
            _ token: String,
            _ change: (inout ListRequest) -> Void = { _ in }
        ) async throws -> [Case] {
            let page = try await node.call(CasesMethods.list, token: token, change)
            #expect(page.nextPageToken.isEmpty && page.searchProgress == nil)
            return page.cases
        }
    }

    @Test func searchRespectsAccessRights() async throws {
        let centre = try await Centre()
        let node = centre.node
        try await centre.archive("Lamp ended")
        let robot = try await node.add("robot", .aiAgent) { $0.queues = ["billing"] }
        let people: [(token: String, words: [String], ofAnn: [String])] = [
            (
                centre.boss, ["Lamp of Ben", "Lamp live", "Lamp ended"],
                ["Lamp live", "Lamp ended"]
            ),
            (
                try await node.add("eva", .agent, teams: ["support"]),
                ["Lamp live"], ["Lamp live"]
            ),
            (
                try await node.add("mia", .agent, teams: ["billing"]),
                ["Lamp of Ben", "Lamp ended"], ["Lamp ended"]
            ),
            (try await node.add("sven", .agent, teams: ["default"]), [], []),
            (
                try await node.add("quality", .reviewer, teams: ["support"]), ["Lamp live"],
                ["Lamp live"]
            ),
            (robot, ["Lamp of Ben", "Lamp ended"], ["Lamp ended"]),
        ]
        func titles(_ cases: [Case]) -> [String] { cases.map(\.title) }
        for (place, person) in people.enumerated() {
            let found = try await centre.list(person.token) { $0.query = "LAMP" }
            #expect(titles(found) == person.words, "\(place)")
            let theirs = try await centre.list(person.token) { $0.requester = "ann" }
            #expect(titles(theirs) == person.ofAnn, "\(place)")
            let byNumber = try await centre.list(person.token) { $0.query = "070-123 45 67" }
            #expect(titles(byNumber) == person.ofAnn, "\(place)")
        }
        let own = try await centre.list(centre.ann) { $0.order = .activeFirst }
        #expect(titles(own) == ["Lamp live", "Lamp ended"])
        #expect(own.last?.status == .archived && own.last?.closedAtMs ?? 0 > 0)
        // A work list, such as a queue's list, excludes archived cases.
        let work = try await centre.list(centre.boss) { $0.queue = "billing" }
        #expect(titles(work) == ["Lamp of Ben"])
        let all = try await centre.list(centre.boss)
        #expect(titles(all).sorted() == ["Lamp ended", "Lamp live", "Lamp of Ben"])
        let id = centre.cases["Lamp ended"] ?? ""
        for (token, expected) in [
            (centre.boss, ["Lamp ended"]), (people[1].token, []),
            (people[3].token, []),
        ] {
            #expect(titles(try await centre.list(token) { $0.query = id.lowercased() }) == expected)
        }
        try await node.stop()
    }
}
