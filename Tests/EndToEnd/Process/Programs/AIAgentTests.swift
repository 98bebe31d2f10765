import CaseClient
import Foundation
import ProcessSupport
import Testing

/// Runs the AI agent `caseagent` against a real node. It suggests a reply if it knows the answer,
/// and otherwise escalates the case.
@Suite(.serialized, .timeLimit(.minutes(2)))
struct AIAgentTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
        let folder = directory.path + "/texts"
        try FileManager.default.createDirectory(
            atPath: folder,
            withIntermediateDirectories: false
        )
        for (name, text) in [
            ("router", "router internet\nSwitch the router off for ten seconds."),
            ("lamp", "lamp dark bulb\nTry another bulb."),
        ] { try text.write(toFile: "\(folder)/\(name)", atomically: true, encoding: .utf8) }
    }

    private struct Scene {
        let cast: Cast
        let agent: ChildProcess

        /// Polls the case as a supervisor until it satisfies the predicate.
        @discardableResult
        func wait(
            for caseID: CaseID,
            _ isThere: (Case) -> Bool
        ) async throws -> Case {
            while true {
                let record = try await cast.supervisor.cases.get(caseID)
                if isThere(record) { return record }
                try await Task.sleep(for: .milliseconds(50))
            }
        }

        func ask(_ words: String) async throws -> CaseID {
            try await cast.kim.cases.create(.with { $0.message = words }).caseID
        }

    }

    /// Runs `body` with a node and the AI agent. `adjust` configures the default queue.
    private func withAgent(
        _ arguments: [String] = [],
        queue adjust: (inout Queue) -> Void = { _ in },
        _ body: (Scene) async throws -> Void
    ) async throws {
        let cast = try await Cast(.init())
        var queue = try #require(
            try await cast.admin.directory.queues().first { $0.name == Cast.queue }
        )
        adjust(&queue)
        try await cast.admin.directory.put(queue)
        let tokenFile = try directory.write(cast.robot.token, to: "robot.token")
        let usual = [
            "--server", "127.0.0.1:\(cast.node.options.port)", "--plaintext", "--token-file",
            tokenFile, "--texts", directory.path + "/texts",
        ]
        let agent = try ChildProcess.start(Command.options("caseagent", usual + arguments))
        let scene = Scene(cast: cast, agent: agent)
        try await eventually { try await cast.robot.directory.me().presence == .available }
        try await body(scene)
        agent.signal(SIGKILL)
        _ = await agent.end()
        #expect(await cast.node.stop() == 0)
    }

    /// An AI agent's draft reply is visible only to staff who answer cases. It does not change the
    /// case's status or owner.
    @Test func writesDraftsThatPeopleSend() async throws {
        try await withAgent { scene in
            let (kim, anna) = (scene.cast.kim, scene.cast.anna)
            let known = try await scene.ask("My router has no internet.")
            let drafted = try await scene.wait(for: known) { $0.draft != nil }
            #expect(drafted.draft?.text == "Switch the router off for ten seconds.")
            #expect(drafted.draft?.by == "robot" && drafted.status == .new && drafted.owner == "")
            #expect(drafted.firstResponseAtMs == 0 && drafted.lastMessage?.customers == true)
            #expect(try await kim.cases.get(known).draft == nil)
            for try await entry in kim.cases.entries(of: known) { #expect(entry.kind == .created) }
            // A command that expects the case version from before the AI agent's draft still
            // succeeds. Sending a reply removes the draft.
            try await anna.cases.execute(.assignToMe, on: known, expecting: 1)
            try await anna.cases.execute(.comment("Is the router's light on?"), on: known)
            #expect(try await anna.cases.get(known).draft == nil)
            try await kim.cases.execute(
                .comment("No light, and the router is off the internet"),
                on: known
            )
            let again = try await scene.wait(for: known) { $0.draft != nil }
            #expect(again.owner == "anna" && again.status == .open)
            // Only "router" matches a prepared reply. One keyword is not enough, so the AI agent
            // escalates the case.
            let refund = try await scene.ask("I want a refund for my router.")
            let handed = try await scene.wait(for: refund) { $0.status == .escalated }
            #expect(handed.escalation?.reason == "No text answers this." && handed.draft == nil)
            scene.agent.signal(SIGTERM)
            #expect(await scene.agent.end() == 0)
            #expect(try await scene.cast.robot.directory.me().presence == .offline)
        }
    }

    /// If the queue allows unreviewed replies, the AI agent replies once and escalates any
    /// follow-up.
    @Test func repliesDirectlyIfTheQueueAllowsIt() async throws {
        try await withAgent(queue: { $0.aiSendsUnseen = true }) { scene in
            let kim = scene.cast.kim
            let known = try await scene.ask("My router has no internet.")
            let other = try await scene.ask("The lamp is dark.")
            for caseID in [known, other] {
                let answered = try await scene.wait(for: caseID) { $0.status == .pending }
                #expect(answered.owner == "robot" && answered.draft == nil)
            }
            var said: [String] = []
            for try await entry in kim.cases.entries(of: known) where entry.kind == .comment {
                said.append(entry.text)
            }
            #expect(said == ["Switch the router off for ten seconds."])
            try await kim.cases.execute(.comment("It does not help."), on: known)
            let handed = try await scene.wait(for: known) { $0.status == .escalated }
            #expect(handed.escalation?.reason == "The customer wrote again.")
            // The AI agent gives up its cases when it is stopped.
            scene.agent.signal(SIGTERM)
            #expect(await scene.agent.end() == 0)
            let back = try await scene.wait(for: other) { $0.owner.isEmpty }
            #expect(back.escalation?.reason == "The AI agent was stopped.")
        }
    }

    /// A crashed AI agent cannot release its cases. The cluster releases each one once its customer
    /// has waited too long for a reply.
    @Test func casesOfACrashedAIAgentAreReleased() async throws {
        let adjust: (inout Queue) -> Void = {
            $0.aiSendsUnseen = true
            $0.absentTime = "1s"
        }
        try await withAgent(queue: adjust) { scene in
            let known = try await scene.ask("My router has no internet.")
            try await scene.wait(for: known) { $0.status == .pending }
            scene.agent.signal(SIGKILL)
            _ = await scene.agent.end()
            try await scene.cast.kim.cases.execute(.comment("It does not help."), on: known)
            try await scene.wait(for: known) { $0.status == .new && $0.owner.isEmpty }
        }
    }

    @Test func asksALanguageModel() async throws {
        let (model, output) = try ChildProcess.piped(Command.python("model.py"))
        let port = await output.nextLine()
        let url = "http://127.0.0.1:\(port)/v1"
        try await withAgent(["--model-url", url, "--model", "small"]) { scene in
            let known = try await scene.ask("My router has no internet.")
            let drafted = try await scene.wait(for: known) { $0.draft != nil }
            #expect(drafted.draft?.text == "small says: switch it off for ten seconds.")
            let unknown = try await scene.ask("Where is my invoice?")
            let handed = try await scene.wait(for: unknown) { $0.status == .escalated }
            #expect(handed.escalation?.reason == "No text answers this.")
            model.signal(SIGKILL)
            _ = await model.end()
            let late = try await scene.ask("My router has no internet again.")
            let failed = try await scene.wait(for: late) { $0.status == .escalated }
            #expect(failed.escalation?.reason.hasPrefix("The language model failed: ") == true)
        }
    }
}
