import Foundation
import Glibc
import ProcessSupport
import Testing

/// Goal: an interrupted chaos run leaves nothing behind.
/// Method: send SIGINT while the nodes are under load, then check that the program exits and its
/// directory is empty.
@Suite(.timeLimit(.minutes(2)))
struct ChaosInterruptTests {
    /// Interrupts the second of two runs, to check that signal handling still works after the
    /// first.
    @Test func interruptedRunCleansUp() async throws {
        let directory = try TemporaryDirectory()
        let options = Command.options(
            "casechaos",
            ["--minutes", "0.2", "--seeds", "2", "--faults", "pause", "--workload", "register"],
            environment: ["TMPDIR": directory.path, "CASECLUSTER_BIN": NodeProcess.programs]
        )
        let (process, output) = try ChildProcess.piped(options)
        let said = await output.rest { said in
            // Wait for a progress line that shows that the second run is serving calls.
            let runs = said.components(separatedBy: "nodes on ")
            guard runs.count == 3, runs[2].contains("calls,"), !said.contains("breaking off") else {
                return
            }
            process.signal(SIGINT)
        }
        #expect(await process.end() == 130, "\(said)")
        #expect(said.contains("breaking off"))
        let left = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        #expect(left.isEmpty, "\(left)")
    }

}
