import CaseClient
import Foundation
import Primitives
import ProcessSupport
import TestTraits
import Testing

/// Goal: a single node does not accept a forward clock jump of more than a day until an operator
/// confirms it. Until then tokens stay valid, no case is closed, and users can work. A restart does
/// not count as confirmation.
@Suite(.long, .timeLimit(.minutes(2)))
struct ClockStepTests {
    private static let step = TimeSpan.days(400)
    private static let begin = Timestamp(millisecondsSince1970: 1_773_000_000_000)

    private let clock: FakeClock
    private let options: NodeProcess.Options

    init() throws {
        clock = try FakeClock(startingAt: Self.begin)
        options = try NodeProcess.Options()
    }

    private func start() async throws -> NodeProcess {
        var options = options
        options.environment = try clock.environment()
        return try await NodeProcess.start(options)
    }

    private func casectl(_ words: String..., fails: Bool = false) async throws -> String {
        let outcome = try await options.casectl(words)
        #expect((outcome.status != 0) == fails, "\(words): \(outcome.errors)")
        return outcome.output
    }

    /// Polls the status, because no event signals that the node has evaluated its clock.
    private func status(
        _ admin: CaseClient,
        until isReached: (StatusResponse) -> Bool
    ) async throws -> StatusResponse {
        while true {
            let status = try await admin.cluster.status()
            if isReached(status) { return status }
        }
    }

    /// Goal: the web UI asks an admin to confirm a clock jump, even if the wrong clock makes all
    /// certificates appear expired.
    @Test func webUIAsksAnAdminToConfirmAClockJump() async throws {
        var options = options
        let desk = freePort()
        options.hasTLS = true
        options.arguments = ["--console-listen-port", "\(desk)"]
        options.environment = try clock.environment()
        let node = try await NodeProcess.start(options)
        let admin = try node.admin()
        try clock.jump(to: clock.now + TimeSpan.days(8_000))
        _ = try await status(admin) { $0.clockJump != nil }
        let script = Command.python("clock.py", "http://127.0.0.1:\(desk)", admin.token, "wrong")
        let answered = try await ChildProcess.outcome(script)
        #expect(answered.output == "answered\n", "\(answered.errors)")
        #expect(try await admin.cluster.status().clockJump?.refused == true)
        await admin.shutdown()
        try await node.stop()
    }

    @Test func forwardClockJumpNeedsAdminApproval() async throws {
        var node = try await start()
        var admin = try node.admin()
        _ = try await admin.add("eva", .agent)
        let token = try await admin.directory.issueToken(for: "eva", lifetime: "2d").secret
        var agent = try node.client(token: token)
        let solved = try await ResolvedCases.make(1, agent)
        #expect(try await casectl("clock", "confirm", fails: true).isEmpty)

        try clock.jump(to: clock.now + Self.step)
        let asked = try await status(admin) { $0.clockJump != nil }
        let step = try #require(asked.clockJump)
        #expect(step.timeMs < solved.firstDue.rawValue)
        #expect(abs(step.aheadMs - Self.step.milliseconds) < 60_000)
        #expect(try await casectl("cluster", "status").contains("casectl clock confirm"))
        // The node ignored the clock jump: the agent's two-day token still works, and the resolved
        // case has not reached its seven-day deadline for closing.
        #expect(try await solved.now(agent).map(\.status) == [.resolved])
        let new = try await ResolvedCases.make(1, agent)
        #expect(new.firstDue < solved.firstDue + TimeSpan.days(1))
        await agent.shutdown()
        await admin.shutdown()

        await node.kill()
        node = try await start()
        admin = try node.admin()
        agent = try node.client(token: token)
        #expect(try await admin.cluster.status().clockJump != nil)
        #expect(try await solved.now(agent).map(\.status) == [.resolved])
        #expect(try await casectl("clock", "refuse").contains("set the machine's clock right"))
        #expect(try await admin.cluster.status().clockJump?.refused == true)

        // Correct the clock, then jump ten days ahead and restart the node. The jump must still
        // need an admin's confirmation. The node must not mistake it for ten days of downtime.
        try clock.jump(to: clock.now + TimeSpan(milliseconds: -Self.step.milliseconds))
        _ = try await status(admin) { $0.clockJump == nil }
        try clock.jump(to: clock.now + TimeSpan.days(10))
        _ = try await status(admin) { $0.clockJump != nil }
        let mark = options.dataDirectory + "/clock-step"
        while !FileManager.default.fileExists(atPath: mark) { await Task.yield() }
        await admin.shutdown()
        try await node.stop()
        node = try await start()
        admin = try node.admin()
        #expect(try await admin.cluster.status().clockJump != nil)
        #expect(try await solved.now(agent).map(\.status) == [.resolved])

        #expect(try await casectl("clock", "confirm").contains("time goes on from"))
        let after = try await status(admin) { $0.count(.closed) + $0.count(.archived) == 2 }
        #expect(after.clockJump == nil)
        await #expect(throws: CaseClientError.self) { _ = try await solved.now(agent) }
        await agent.shutdown()
        await admin.shutdown()
        try await node.stop()
    }
}
