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
    @Test func aRunThatIsBrokenOffLeavesNothing() async throws {
        let directory = try TemporaryDirectory()
        let output = Pipe()
        var options = ChildProcess.Options(
            NodeProcess.programs.appending(path: "casechaos").path(percentEncoded: false),
            ["--minutes", "0.2", "--seeds", "2", "--faults", "pause", "--workload", "register"],
            environment: Command.environment.merging([
                "TMPDIR": directory.path,
                "CASECLUSTER_BIN": NodeProcess.programs.path(percentEncoded: false),
            ]) { $1 }
        )
        options.output = output.fileHandleForWriting.fileDescriptor
        let process = try ChildProcess.start(options)
        output.fileHandleForWriting.closeFile()
        let said = await everything(from: output.fileHandleForReading) { said in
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

    /// Reads until EOF. After each chunk, calls `heard` with all text read so far.
    private func everything(
        from handle: FileHandle,
        _ heard: @escaping @Sendable (String) -> Void
    ) async -> String {
        await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                var said = ""
                while true {
                    let piece = handle.availableData
                    guard !piece.isEmpty else { return continuation.resume(returning: said) }
                    said += String(decoding: piece, as: UTF8.self)
                    heard(said)
                }
            }
        }
    }
}
