import Foundation
import Glibc
import Primitives
import ProcessSupport
import TestTraits
import Testing

/// Tests the helpers that the other process tests rely on.
@Suite(.long, .timeLimit(.minutes(1)))
struct SupportTests {
    @Test func aChildEndsWithItsCodeOrItsSignal() async throws {
        let shell = { (words: String) in ChildProcess.Options("sh", ["-c", words]) }
        #expect(try ChildProcess.run(shell("exit 7")) == 7)
        #expect(try ChildProcess.run(shell("kill -TERM $$")) == -SIGTERM)
        // Start `sleep` directly. A shell's child would survive the kill and keep this process's
        // output open.
        let sleeper = try ChildProcess.start(.init("sleep", ["1000"]))
        #expect(sleeper.isRunning)
        sleeper.signal(SIGKILL)
        #expect(await sleeper.end() == -SIGKILL)
        #expect(!sleeper.isRunning)
        sleeper.signal(SIGKILL)
        #expect(throws: ChildProcess.NotStarted.self) {
            try ChildProcess.run(.init("/nowhere/at/all", []))
        }
    }

    @Test func aDroppedNodeIsKilled() async throws {
        let options = try NodeProcess.Options(["--shards", "1"])
        let pid = try await NodeProcess.start(options).pid
        try await eventually { kill(pid, 0) != 0 }
        withExtendedLifetime(options) {}
    }

    /// A child process must inherit only standard input, output and error. If it inherited an
    /// unrelated pipe, that pipe would stay open after its real writer exits.
    @Test func childGetsOnlyStdioAndItsWorkingDirectory() async throws {
        let directory = try TemporaryDirectory()
        let pipe = Pipe()
        var options = ChildProcess.Options("sh", ["-c", "pwd; ls /proc/self/fd; cat"])
        options.directory = directory.path
        options.output = pipe.fileHandleForWriting.fileDescriptor
        let child = try ChildProcess.start(options)
        let other = try ChildProcess.start(.init("sleep", ["1000"]))
        pipe.fileHandleForWriting.closeFile()
        let said = try pipe.fileHandleForReading.readToEnd() ?? Data()
        #expect(await child.end() == 0)
        let lines = String(decoding: said, as: UTF8.self).split(separator: "\n")
        #expect(lines.first?.hasSuffix(directory.path) == true)
        // Descriptor 3 is the directory that `ls` is reading.
        #expect(lines.dropFirst() == ["0", "1", "2", "3"])
        other.signal(SIGKILL)
        #expect(await other.end() == -SIGKILL)
    }

    /// libfaketime creates a semaphore named after the PID, and leaves it behind if the process is
    /// killed. A later process with the same PID must still start. To simulate this, a shell
    /// creates the semaphore and then runs the program with `exec`, which keeps the PID.
    @Test func fakeClockWorksDespiteALeftoverSemaphore() async throws {
        let clock = try FakeClock(startingAt: Self.start)
        let left = "/dev/shm/sem.faketime_sem_"
        let (shown, pid) = try await time(
            under: clock,
            shell: ": >\(left)$$; LD_PRELOAD=$LIBRARIES exec date +%s"
        )
        unlink("\(left)\(pid)")
        #expect(shown.map { abs(($0 - Self.start).milliseconds) < 60_000 } == true)
    }

    /// A program must start even if its allocator reads the clock before libfaketime is
    /// initialized, as jemalloc does in release builds.
    @Test func fakeClockWorksWithAnAllocatorThatReadsTheTime() async throws {
        let allocators = try FileManager.default.contentsOfDirectory(atPath: "/usr/lib")
            .map { "/usr/lib/\($0)/libjemalloc.so.2" }
        let allocator = try #require(
            allocators.first { FileManager.default.fileExists(atPath: $0) },
            "Deploy/Scripts/prepare installs libjemalloc2"
        )
        let clock = try FakeClock(startingAt: Self.start)
        let (shown, _) = try await time(
            under: clock,
            shell: "exec timeout 20 env LD_PRELOAD=\"$LIBRARIES \(allocator)\" date +%s"
        )
        #expect(shown.map { abs(($0 - Self.start).milliseconds) < 60_000 } == true)
    }

    private static let start = Timestamp(millisecondsSince1970: 1_773_000_000_000)

    /// Runs a shell command that prints the time in seconds. `$LIBRARIES` holds the libraries to
    /// preload.
    private func time(
        under clock: FakeClock,
        shell words: String
    ) async throws -> (shown: Timestamp?, pid: pid_t) {
        var options = ChildProcess.Options("sh", ["-c", words])
        options.environment.merge(try clock.environment()) { $1 }
        options.environment["LIBRARIES"] = clock.libraries
        options.environment["LD_PRELOAD"] = nil
        let (child, output) = try ChildProcess.piped(options)
        let text = await output.rest()
        #expect(await child.end() == 0)
        let seconds = Int64(text.trimmingCharacters(in: .whitespacesAndNewlines))
        return (seconds.map { Timestamp(millisecondsSince1970: $0 * 1_000) }, child.pid)
    }
}
