import CaseClient
import ProcessSupport
import TestTraits
import Testing

/// Plays somebody's own AI agent, with a token, against a real node.
@Suite(.long, .timeLimit(.minutes(2)))
struct AIAgentTests {
    private let answer = "Switch the router off for ten seconds."

    /// Runs `body` with a node and a customer's new case. `adjust` configures the default queue.
    private func withCase(
        queue adjust: (inout Queue) -> Void = { _ in },
        _ body: (Cast, CaseID) async throws -> Void
    ) async throws {
        let cast = try await Cast(.init())
        var queue = try #require(
            try await cast.admin.directory.queues().first { $0.name == Cast.queue }
        )
        adjust(&queue)
        try await cast.admin.directory.put(queue)
        let created = try await cast.kim.cases.create(.with { $0.message = "No internet." })
        try await body(cast, created.id)
        try await cast.node.stop()
    }

    /// An AI agent's draft reply is visible only to staff who answer cases. It does not change the
    /// case's status or assignee.
    @Test func writesDraftsThatPeopleSend() async throws {
        try await withCase { cast, id in
            let (kim, anna) = (cast.kim, cast.anna)
            try await cast.robot.cases.execute(.draft(answer), on: id)
            let drafted = try await cast.supervisor.cases.get(id)
            #expect(drafted.draft?.text == answer)
            #expect(
                drafted.draft?.author == "robot" && drafted.status == .new && drafted.assignee == ""
            )
            #expect(drafted.firstResponseAtMs == 0 && drafted.lastMessage?.fromCustomer == true)
            #expect(try await kim.cases.get(id).draft == nil)
            for try await entry in kim.cases.entries(of: id) { #expect(entry.kind == .created) }
            // A command that expects the case version from before the AI agent's draft still
            // succeeds. Sending a reply removes the draft.
            try await anna.cases.execute(.assignToMe, on: id, expecting: 1)
            try await anna.cases.execute(.reply("Is the router's light on?"), on: id)
            #expect(try await anna.cases.get(id).draft == nil)
            try await kim.cases.execute(.reply("No light."), on: id)
            try await cast.robot.cases.execute(.draft(answer), on: id)
            let again = try await anna.cases.get(id)
            #expect(again.draft != nil && again.assignee == "anna" && again.status == .open)
        }
    }

    @Test func repliesDirectlyIfTheQueueAllowsItAndHandsOver() async throws {
        try await withCase(queue: { $0.aiAutoReply = true }) { cast, id in
            try await cast.robot.cases.execute(.assignToMe, on: id)
            try await cast.robot.cases.execute(.requestInfo(answer), on: id)
            let answered = try await cast.supervisor.cases.get(id)
            #expect(answered.assignee == "robot" && answered.status == .pending)
            var said: [String] = []
            for try await entry in cast.kim.cases.entries(of: id) where entry.kind == .reply {
                said.append(entry.text)
            }
            #expect(said == [answer])
            try await cast.kim.cases.execute(.reply("It does not help."), on: id)
            try await cast.robot.cases.execute(
                .escalate(
                    to: .queue(.init(Cast.queue)),
                    reason: "The customer wrote again.",
                    summary: ""
                ),
                on: id
            )
            let handed = try await cast.supervisor.cases.get(id)
            #expect(handed.status == .escalated && handed.assignee.isEmpty)
            #expect(handed.escalation?.reason == "The customer wrote again.")
        }
    }
}
