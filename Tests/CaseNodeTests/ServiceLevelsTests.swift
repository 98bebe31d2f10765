import CaseProtocol
import Foundation
import Testing

@testable import CaseFeatures
@testable import CaseNode
@testable import ShardRuntime

/// Tests service levels end to end, from the queue's settings to a late case.
@Suite(.timeLimit(.minutes(2))) struct ServiceLevelsTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    private func put(
        _ node: RunningNode,
        _ change: (inout PBQueue) -> Void
    ) async throws {
        var queue = PBQueue.with {
            $0.name = "quick"
            $0.team = "default"
        }
        change(&queue)
        let _: PBDirectoryReceipt = try await node.call(
            "Directory/PutQueue",
            PBPutQueueRequest.with { $0.queue = queue },
            token: try node.adminToken()
        )
    }

    private func make(_ node: RunningNode, _ token: String) async throws -> String {
        let made: PBReceipt = try await node.call(
            "Cases/Create",
            PBCreateRequest.with {
                $0.message = "The door is stuck."
                $0.requester.name = "Ann"
                $0.queue = "quick"
            },
            token: token
        )
        return made.caseID
    }

    private func get(_ node: RunningNode, _ id: String, _ token: String) async throws -> PBCase {
        try await node.call("Cases/Get", PBGetRequest.with { $0.caseID = id }, token: token)
    }

    /// Lists the cases that need the caller's help, as casectl and the desk do.
    private func needHelp(_ node: RunningNode, _ token: String) async throws -> [String] {
        let list: PBListResponse = try await node.call(
            "Cases/List",
            PBListRequest.with { $0.needsHelpFrom = "me" },
            token: token
        )
        return list.cases.map(\.id)
    }

    /// A case that misses its deadline stays with its owner. The supervisors named by its queue are
    /// notified once.
    @Test func whatIsLateCallsForHelp() async throws {
        let node = try await RunningNode.start(temporary.path + "/data")
        let boss = try await node.add("sanna", .supervisor)
        let other = try await node.add("sven", .supervisor, teams: ["default"])
        let eva = try await node.add("eva", .agent, teams: ["default"])
        try await put(node) {
            $0.serviceLevels = ["first-answer 2s", "solution 2d"]
            $0.callsForHelp = true
            $0.helpers = ["sanna"]
        }
        let id = try await make(node, boss)
        _ = try await node.execute(id, .assignToMe(PBTakeAction()), token: eva)
        let made = try await get(node, id, eva)
        #expect(made.answerDue == made.createdAt + 2_000)
        #expect(made.solutionDue == made.createdAt + 172_800_000)
        var late = made
        while late.helpCalls.isEmpty {
            try await Task.sleep(for: .milliseconds(50))
            late = try await get(node, id, eva)
        }
        #expect(late.status == .open && late.owner == "eva" && late.helpCalls.count == 1)
        #expect(late.helpCalls[0].reason == .answerLate)
        #expect(late.helpCalls[0].since >= made.answerDue)
        #expect(try await needHelp(node, boss) == [id])
        #expect(try await needHelp(node, other).isEmpty)
        let history: PBHistoryResponse = try await node.call(
            "Cases/History",
            PBHistoryRequest.with { $0.caseID = id },
            token: boss
        )
        let marks = history.entries.filter { $0.field == "service-level" }
        #expect(marks.map(\.to) == ["nearly late", "late"])
        let list: PBListResponse = try await node.call(
            "Cases/List",
            PBListRequest.with { $0.order = .due },
            token: boss
        )
        let times = list.cases.map { $0.answerDue == 0 ? $0.solutionDue : $0.answerDue }
        #expect(times.count > 0 && times == times.sorted())
        // The owner's reply ends the call for help.
        _ = try await node.execute(id, .comment(.with { $0.text = "We look." }), token: eva)
        #expect(try await needHelp(node, boss).isEmpty)
        try await node.stop()
    }

    /// If the queue names no helpers, all supervisors of its team are called. An agent can still
    /// take the case.
    @Test func anUrgentCaseCallsForHelpAtOnce() async throws {
        let node = try await RunningNode.start(temporary.path + "/data")
        let boss = try await node.add("sanna", .supervisor, teams: ["default"])
        let eva = try await node.add("eva", .agent, teams: ["default"])
        let made: PBReceipt = try await node.call(
            "Cases/Create",
            PBCreateRequest.with {
                $0.message = "Water everywhere!"
                $0.requester.name = "Ann"
                $0.priority = .urgent
            },
            token: boss
        )
        while try await needHelp(node, boss).isEmpty {
            try await Task.sleep(for: .milliseconds(20))
        }
        _ = try await node.execute(made.caseID, .assignToMe(PBTakeAction()), token: eva)
        _ = try await node.execute(made.caseID, .helped(PBEmptyAction()), token: boss)
        let found = try await get(node, made.caseID, boss)
        #expect(found.status == .open && found.owner == "eva" && found.helpCalls.isEmpty)
        try await node.stop()
    }

    /// When a queue moves to another team, its waiting cases move too and that team's agents can
    /// see them.
    @Test func casesFollowTheirQueue() async throws {
        let node = try await RunningNode.start(temporary.path + "/data")
        let boss = try await node.add("sanna", .supervisor)
        let _: PBDirectoryReceipt = try await node.call(
            "Directory/PutTeam",
            PBPutTeamRequest.with { $0.team.name = "other" },
            token: try node.adminToken()
        )
        let eva = try await node.add("eva", .agent, teams: ["other"])
        try await put(node) { _ in }
        let id = try await make(node, boss)
        await #expect(throws: Refused.self) { _ = try await get(node, id, eva) }
        try await put(node) { $0.team = "other" }
        #expect(try await get(node, id, eva).team == "other")
        try await node.stop()
    }

    /// An absent owner loses a case whose customer is waiting. An owner who is present keeps the
    /// case.
    @Test func anAbsentOwnerLosesWhatWaits() async throws {
        let node = try await RunningNode.start(temporary.path + "/data")
        let boss = try await node.add("sanna", .supervisor)
        let (eva, bo) = (
            try await node.add("eva", .agent, teams: ["default"]),
            try await node.add("bo", .agent, teams: ["default"])
        )
        try await put(node) { $0.absentTime = "1s" }
        let ids = [try await make(node, boss), try await make(node, boss)]
        for (id, agent, presence) in [(ids[0], eva, PBPresence.offline), (ids[1], bo, .available)] {
            _ = try await node.execute(id, .assignToMe(PBTakeAction()), token: agent)
            let _: PBDirectoryReceipt = try await node.call(
                "Directory/SetPresence",
                PBSetPresenceRequest.with { $0.presence = presence },
                token: agent
            )
        }
        // Eva's case goes to Bo, who is present.
        var found = try await get(node, ids[0], boss)
        while found.owner == "eva" {
            try await Task.sleep(for: .milliseconds(50))
            found = try await get(node, ids[0], boss)
        }
        let history: PBHistoryResponse = try await node.call(
            "Cases/History",
            PBHistoryRequest.with { $0.caseID = ids[0] },
            token: boss
        )
        #expect(history.entries.contains { $0.text == OverdueCases.note })
        #expect(try await get(node, ids[1], boss).owner == "bo")
        try await node.stop()
    }

    @Test func mistakesAreNamed() async throws {
        let node = try await RunningNode.start(temporary.path + "/data")
        let mistakes: [(field: String, change: (inout PBQueue) -> Void)] = [
            ("queue.service_levels[1]", { $0.serviceLevels = ["solution 2d", "answer 1h"] }),
            ("queue.service_levels[1]", { $0.serviceLevels = ["solution 2d", "solution 1h"] }),
            ("queue.hours", { $0.hours = "weekdays 9-17" }),
            ("queue.holidays[0]", { $0.holidays = ["Christmas"] }),
            ("queue.zone", { $0.zone = "Europe/Atlantis" }),
        ]
        for (field, change) in mistakes {
            do {
                try await put(node, change)
                Issue.record("\(field) was taken")
            } catch let refused as Refused { #expect(refused.detail.field == field) }
        }
        try await node.stop()
    }
}
