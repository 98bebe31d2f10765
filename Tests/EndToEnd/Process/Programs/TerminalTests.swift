import CaseClient
import Foundation
import ProcessSupport
import Testing

/// Tests the exit codes and output of the real command-line program.
@Suite(.serialized, .timeLimit(.minutes(2))) struct TerminalTests {
    private let options: NodeProcess.Options

    init() throws { options = try NodeProcess.Options(["--shards", "2"], hasTLS: true) }

    private func casectl(
        _ arguments: String...,
        without variable: String = ""
    ) async throws -> Command.Outcome {
        try await options.casectl(arguments, without: variable)
    }

    /// `cluster status --wait` waits for the node to start. Other commands fail immediately if no
    /// node is running.
    @Test func firstCommandWaitsForTheNodeAndOthersFailFast() async throws {
        let clock = ContinuousClock()
        let begin = clock.now
        let early = try await casectl("case", "list", "--plaintext", without: "CASECTL_TOKEN_FILE")
        #expect(early.status == 69 && early.errors.contains("is a node running"), "\(early)")
        // Allow one second, plus another for a busy machine.
        #expect(clock.now - begin < .seconds(2))
        async let waiting = casectl("cluster", "status", "--wait", "30s")
        let node = try await NodeProcess.start(options)
        let status = try await waiting
        #expect(status.status == 0, "\(status)")
        let foreign = try await casectl("case", "list", without: "CASECTL_CA")
        #expect(foreign.status != 0 && foreign.errors.contains("--ca"), "\(foreign)")
        #expect(await node.stop() == 0)
    }

    /// Goal: `add` never replaces an existing entry, and `set` changes only the given fields.
    @Test func addNeverReplacesAndSetChangesOnlyGivenFields() async throws {
        let node = try await NodeProcess.start(options)
        for (add, again, set, change) in [
            (
                ["team", "add", "night"], ["--display-name", "x"], ["--display-name", "The night"],
                "night: display name (none) -> The night"
            ),
            (
                ["agent", "add", "sam", "--role", "supervisor", "--team", "night"],
                ["--display-name", "x"], ["--display-name", "Sam Berg"],
                "sam: display name (none) -> Sam Berg"
            ),
            (
                ["requester", "add", "rolf", "--address", "rolf@example.com"],
                ["--display-name", "x"], ["--phone", "+46701234567"],
                "rolf: phones (none) -> +46701234567"
            ),
            (
                ["queue", "add", "billing", "--team", "night", "--address", "billing@example.com"],
                ["--display-name", "x"], ["--display-name", "Money"],
                "billing: display name (none) -> Money"
            ),
        ] {
            let added = try await options.casectl(add)
            #expect(added.status == 0, "\(added)")
            let refused = try await options.casectl(add + again)
            #expect(refused.status != 0 && refused.errors.contains("exists"), "\(refused)")
            let done = try await options.casectl([add[0], "set", add[2]] + set)
            #expect(done.status == 0 && done.output == change + "\n", "\(done)")
            let same = try await options.casectl([add[0], "set", add[2]] + set)
            #expect(same.output == "\(add[2]) is as it was\n", "\(same)")
            let missing = try await options.casectl([add[0], "set", "nobody"] + set)
            #expect(missing.status != 0 && missing.errors.contains("nobody"), "\(missing)")
        }
        let admin = try node.admin()
        let sam = try await admin.principals().first { $0.name == "sam" }
        #expect(sam?.role == .supervisor && sam?.teams == ["night"])
        let billing = try await admin.queues().first { $0.name == "billing" }
        #expect(billing?.addresses == ["mailto:billing@example.com"] && billing?.team == "night")
        await admin.shutdown()
        #expect(await node.stop() == 0)
    }
}
