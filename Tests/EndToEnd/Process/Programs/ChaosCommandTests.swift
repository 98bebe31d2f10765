import Foundation
import Glibc
import ProcessSupport
import TestTraits
import Testing

@Suite(.long, .timeLimit(.minutes(5)))
struct ChaosCommandTests {
    /// Negative control: a node that does not sync must lose data. This proves that the plans with
    /// power cuts can detect a missing sync.
    @Test func aNodeThatDoesNotSyncFailsItsPlan() async throws {
        let outcome = try await Command.run("casechaos", ["--plan", "no-sync"])
        #expect(outcome.status == 1, "\(outcome)")
        let verdict = try #require(outcome.output.split(separator: "\n").last)
        #expect(verdict.hasPrefix("FAIL: "))
        // The node either lacks acknowledged writes, or finds its log damaged and refuses to start.
        #expect(
            verdict.contains("nothing lost") || outcome.output.contains("ended by itself with 65")
        )
    }

    /// Sends SIGINT while the nodes are under load, and expects an empty directory. It interrupts
    /// the second of two runs, to check that signal handling still works after the first.
    @Test(.release) func interruptedRunCleansUp() async throws {
        let directory = try TemporaryDirectory()
        let options = Command.options(
            "casechaos",
            ["--minutes", "0.2", "--seeds", "2", "--seed", "1"]
                + ["--faults", "pause", "--workload", "register"],
            environment: ["TMPDIR": directory.path, "CASECLUSTER_BIN": NodeProcess.programs]
        )
        let (process, output) = try ChildProcess.piped(options)
        let said = await output.rest { said in
            // Wait for a progress line that shows that the second run is serving calls.
            let runs = said.components(separatedBy: "nodes on ")
            guard runs.count == 3, runs[2].contains("calls,"), !said.contains("cleaning up") else {
                return
            }
            process.signal(SIGINT)
        }
        #expect(await process.end() == 130, "\(said)")
        #expect(said.contains("cleaning up"))
        let left = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        #expect(left.isEmpty, "\(left)")
    }
}
