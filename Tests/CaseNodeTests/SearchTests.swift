import CaseProtocol
import RPC
import Testing

@testable import CaseNode

/// Goal: each role finds the live and archived cases that it may see.
/// Method: search on a real node with one user per role.
@Suite(.timeLimit(.minutes(2))) struct SearchTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    /// A centre with two teams. Ann has a live case with the first team and an ended case with the
    /// second. Ben has a case with the second.
    private struct Centre {
        let node: RunningNode
        let boss: String
        let ann: String
        var cases: [String: String] = [:]

        init(_ path: String) async throws {
            node = try await RunningNode.start(path)
            let admin = try node.adminToken()
            for name in ["support", "billing"] {
                let team = PBPutTeamRequest.with { $0.team.name = name }
                let _: PBDirectoryReceipt = try await node.call(
                    "Directory/PutTeam",
                    team,
                    token: admin
                )
                let queue = PBPutQueueRequest.with {
                    $0.queue.name = name
                    $0.queue.team = name
                }
                let _: PBDirectoryReceipt = try await node.call(
                    "Directory/PutQueue",
                    queue,
                    token: admin
                )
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
                        $0.requester = .with {
                            $0.principal = name
                            $0.name = name
                            $0.phone = name == "ann" ? "+46701234567" : ""
                        }
                    }.caseID
            }
        }

        /// Closes a case and waits until a nightly run has archived it.
        func archive(_ title: String) async throws {
            let _: PBSetSettingResponse = try await node.call(
                "Cluster/SetSetting",
                PBSetSettingRequest.with {
                    $0.name = "night"
                    $0.value = "every 1s"
                },
                token: try node.adminToken()
            )
            let id = cases[title] ?? ""
            let watch = try node.watch(PBWatchRequest.with { $0.caseID = id }, token: boss)
            var events = watch.messages.makeAsyncIterator()
            _ = try await events.next()
            _ = try await node.execute(id, .close(.with { $0.text = "Done." }), token: boss)
            while let bytes = try await events.next() {
                if try PBWatchEvent(serializedBytes: bytes).status == .archived { return }
            }
        }

        func list(
            _ token: String,
            _ change: (inout PBListRequest) -> Void = { _ in }
        ) async throws -> [PBCase] {
            let page: PBListResponse = try await node.call(
                "Cases/List",
                PBListRequest.with(change),
                token: token
            )
            #expect(page.nextPageToken.isEmpty && !page.hasReach)
            return page.cases
        }
    }

    @Test func everybodyFindsWhatTheyMaySee() async throws {
        let centre = try await Centre(temporary.path + "/data")
        let node = centre.node
        try await centre.archive("Lamp ended")
        let robot = PBPutPrincipalRequest.with {
            $0.principal.name = "robot"
            $0.principal.role = .aiAgent
            $0.principal.queues = ["billing"]
        }
        let admin = try node.adminToken()
        let _: PBDirectoryReceipt = try await node.call(
            "Directory/PutPrincipal",
            robot,
            token: admin
        )
        let issued: PBIssueTokenResponse = try await node.call(
            "Directory/IssueToken",
            PBIssueTokenRequest.with { $0.principal = "robot" },
            token: admin
        )
        // Parentheses mark a case of which the user sees only the title and the date.
        let people: [(token: String, words: [String], ofAnn: [String])] = [
            (
                centre.boss, ["Lamp of Ben", "Lamp live", "Lamp ended"],
                ["Lamp live", "Lamp ended"]
            ),
            (
                try await node.add("eva", .agent, teams: ["support"]),
                ["Lamp live"], ["Lamp live", "(Lamp ended)"]
            ),
            (
                try await node.add("mia", .agent, teams: ["billing"]),
                ["Lamp of Ben", "Lamp ended"], ["(Lamp live)", "Lamp ended"]
            ),
            (try await node.add("sven", .agent, teams: ["default"]), [], []),
            (
                try await node.add("quality", .reviewer, teams: ["support"]), ["Lamp live"],
                ["Lamp live"]
            ),
            (issued.secret, ["Lamp of Ben", "Lamp ended"], ["Lamp ended"]),
        ]
        func titles(_ cases: [PBCase]) -> [String] {
            cases.map { $0.isOutline ? "(\($0.title))" : $0.title }
        }
        for (place, person) in people.enumerated() {
            let found = try await centre.list(person.token) { $0.words = "LAMP" }
            #expect(titles(found) == person.words, "\(place)")
            let theirs = try await centre.list(person.token) { $0.requester = "ann" }
            #expect(titles(theirs) == person.ofAnn, "\(place)")
            let byNumber = try await centre.list(person.token) { $0.words = "070-123 45 67" }
            #expect(titles(byNumber) == person.ofAnn, "\(place)")
            for outline in found + theirs where outline.isOutline {
                let shown = PBCase.with {
                    $0.isOutline = true
                    ($0.id, $0.title) = (outline.id, outline.title)
                    ($0.createdAt, $0.closedAt) = (outline.createdAt, outline.closedAt)
                    $0.requester = outline.requester
                }
                #expect(outline == shown, "nothing else is there")
            }
            // Filters must not reveal the hidden attributes of another team's case.
            let guessed = try await centre.list(person.token) {
                ($0.words, $0.priorities) = ("lamp", [.normal])
            }
            #expect(!guessed.contains { $0.isOutline })
        }
        let own = try await centre.list(centre.ann) { $0.order = .liveFirst }
        #expect(titles(own) == ["Lamp live", "Lamp ended"])
        #expect(own.last?.status == .archived && own.last?.closedAt ?? 0 > 0)
        // A work list, such as a queue's list, excludes archived cases.
        let work = try await centre.list(centre.boss) { $0.queue = "billing" }
        #expect(titles(work) == ["Lamp of Ben"])
        let all = try await centre.list(centre.boss)
        #expect(titles(all).sorted() == ["Lamp ended", "Lamp live", "Lamp of Ben"])
        let id = centre.cases["Lamp ended"] ?? ""
        for (token, expected) in [
            (centre.boss, ["Lamp ended"]), (people[1].token, ["(Lamp ended)"]),
            (people[3].token, []),
        ] {
            #expect(titles(try await centre.list(token) { $0.words = id.lowercased() }) == expected)
        }
        try await node.stop()
    }
}
