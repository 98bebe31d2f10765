import CaseAPI
import CaseDirectory
import Foundation
import TestSupport
import TestTraits
import Testing

@testable import CaseServer
@testable import CaseServices

/// Tests service levels end to end, from the queue's settings to a late case.
@Suite(.short, .timeLimit(.minutes(2))) struct ServiceLevelsTests {

    private func make(_ node: RunningNode, _ token: String) async throws -> String {
        try await node.create("The door is stuck.", token: token) { $0.queue = "quick" }.idText
    }

    /// Lists the cases for which the calling supervisor was alerted to help, as casectl and the web
    /// UI do.
    private func needHelp(_ node: RunningNode, _ token: String) async throws -> [String] {
        try await node.call(CasesMethods.list, token: token) { $0.alerted = "me" }.cases.map(
            \.idText
        )
    }

    /// A case that misses its deadline stays with its assignee. The supervisors named by its queue are
    /// notified once.
    @Test func missedDeadlineAlertsSupervisors() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        let other = try await node.add("sven", .supervisor, teams: ["default"])
        let eva = try await node.add("eva", .agent, teams: ["default"])
        try await node.putQueue("quick") {
            $0[.slaTargets] = "first_response 2s, resolution 2d"
            $0.alertWhenOverdue = true
            $0.supervisors = ["sanna"]
        }
        let id = try await make(node, boss)
        _ = try await node.execute(id, .assignToMe(AssignToMeAction()), token: eva)
        let made = try await node.get(id, token: eva)
        #expect(made.responseDueAtMs == made.createdAtMs + 2_000)
        #expect(made.resolutionDueAtMs == made.createdAtMs + 172_800_000)
        try await eventually { try await !node.get(id, token: eva).alerts.isEmpty }
        let late = try await node.get(id, token: eva)
        #expect(late.status == .open && late.assignee == "eva" && late.alerts.count == 1)
        #expect(late.alerts[0].reason == .responseOverdue)
        #expect(late.alerts[0].sinceMs >= made.responseDueAtMs)
        #expect(try await needHelp(node, boss) == [id])
        #expect(try await needHelp(node, other).isEmpty)
        let history = try await node.call(CasesMethods.listEntries, token: boss) {
            $0.caseIDText = id
        }
        let marks = history.entries.filter { $0.kind == .sla }
        #expect(marks.map(\.newValue) == ["due_soon", "overdue"])
        let list = try await node.call(CasesMethods.list, token: boss) { $0.order = .due }
        let times = list.cases.map {
            $0.responseDueAtMs == 0 ? $0.resolutionDueAtMs : $0.responseDueAtMs
        }
        #expect(times.count > 0 && times == times.sorted())
        // The assignee's reply clears the alert to supervisors.
        _ = try await node.execute(id, .reply(.with { $0.text = "We look." }), token: eva)
        #expect(try await needHelp(node, boss).isEmpty)
        try await node.stop()
    }

    /// An urgent case alerts all supervisors of the queue's team if the queue has no `helpers`
    /// list. An agent can still take the case.
    @Test func urgentCaseAlertsSupervisorsImmediately() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor, teams: ["default"])
        let eva = try await node.add("eva", .agent, teams: ["default"])
        let made = try await node.create("Water everywhere!", token: boss) { $0.priority = .urgent }
        try await eventually { try await !needHelp(node, boss).isEmpty }
        _ = try await node.execute(made.idText, .assignToMe(AssignToMeAction()), token: eva)
        _ = try await node.execute(made.idText, .dismissAlert(EmptyAction()), token: boss)
        let found = try await node.get(made.idText, token: boss)
        #expect(found.status == .open && found.assignee == "eva" && found.alerts.isEmpty)
        try await node.stop()
    }

    /// When a queue moves to another team, its waiting cases move too and that team's agents can
    /// see them.
    @Test func casesFollowTheirQueue() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        try await node.call(DirectoryMethods.putTeam) { $0.team.name = "other" }
        let eva = try await node.add("eva", .agent, teams: ["other"])
        try await node.putQueue("quick")
        let id = try await make(node, boss)
        await #expect(throws: Refused.self) { _ = try await node.get(id, token: eva) }
        try await node.putQueue("quick") { $0.team = "other" }
        #expect(try await node.get(id, token: eva).team == "other")
        try await node.stop()
    }

    /// An absent assignee loses a case whose customer is waiting. An assignee who is present keeps the
    /// case.
    @Test func absentAssigneeLosesCasesWithAWaitingCustomer() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        let (eva, bo) = (
            try await node.add("eva", .agent, teams: ["default"]),
            try await node.add("bo", .agent, teams: ["default"])
        )
        try await node.putQueue("quick")
        let ids = [try await make(node, boss), try await make(node, boss)]
        for (id, agent, presence) in [(ids[0], eva, Presence.offline), (ids[1], bo, .available)] {
            _ = try await node.execute(id, .assignToMe(AssignToMeAction()), token: agent)
            try await node.call(DirectoryMethods.setPresence, token: agent) {
                $0.presence = presence
            }
        }
        // Shorten the time only now, because Bo too was absent when he took his case.
        try await node.putQueue("quick") { $0.unassignAfter = "1s" }
        // Eva's case goes to Bo, who is present.
        try await eventually { try await node.get(ids[0], token: boss).assignee != "eva" }
        let history = try await node.call(CasesMethods.listEntries, token: boss) {
            $0.caseIDText = ids[0]
        }
        #expect(history.entries.contains { $0.text == OverdueCases.note })
        #expect(try await node.get(ids[1], token: boss).assignee == "bo")
        try await node.stop()
    }

    @Test func invalidQueueSettingsNameTheField() async throws {
        let node = try await RunningNode.start()
        let mistakes: [(field: String, change: (inout Queue) -> Void)] = [
            (
                "queue.sla_targets[1].within",
                { $0[.slaTargets] = "resolution 2d, first_response soon" }
            ),
            ("queue.sla_targets[0].metric", { $0.slaTargets = [.with { $0.within = "1h" }] }),
            ("queue.no_sla", { ($0.slaTargets, $0.noSla) = ([SLATarget()], true) }),
            ("queue.sla_targets[1]", { $0[.slaTargets] = "resolution 2d, resolution 1h" }),
            ("queue.business_hours", { $0.businessHours = "weekdays 9-17" }),
            ("queue.holidays[0]", { $0.holidays = ["Christmas"] }),
            ("queue.time_zone", { $0.timeZone = "Europe/Atlantis" }),
        ]
        for (field, change) in mistakes {
            let refused = await refusal { try await node.putQueue("quick", change) }
            #expect(refused?.detail.field == field)
        }
        try await node.stop()
    }
}
