import Foundation
import Glibc
import Primitives

/// Fakes the wall clock of nodes with libfaketime. The clock starts at a given time, runs at normal
/// speed, and can be made to jump for all nodes together. The monotonic clock is not affected.
package final class FakeClock: Sendable {
    package struct NoLibrary: Error, CustomStringConvertible {
        package let description = "libfaketime is not installed (Debian: libfaketime)"
    }

    /// libfaketime's shared semaphore could not be created.
    package struct NotShared: Error, CustomStringConvertible {
        let name: String
        let code: Int32
        package var description: String {
            "libfaketime's semaphore \(name) could not be made: \(String(cString: strerror(code)))"
        }
    }

    private static let sharedMemory = "/dev/shm"
    private let directory: TemporaryDirectory
    private let library: String
    private let timers: Interposer.Library
    /// How far the nodes' clocks are ahead of the machine's, in milliseconds.
    private let shiftMilliseconds: Locked<Int64>
    private let starts = Locked(0)
    private let name = "casecluster-\(UUID().uuidString.prefix(8))"

    package init(startingAt instant: Timestamp) throws {
        library = try Self.library()
        timers = try Interposer.build("timers")
        directory = try TemporaryDirectory()
        shiftMilliseconds = Locked(0)
        try jump(to: instant)
    }

    deinit {
        // Remove the semaphores and shared memory left by killed nodes.
        for number in 1...max(1, starts.withLock { $0 }) {
            for file in ["sem.\(name)-\(number)", "\(name)-\(number)"] {
                unlink("\(Self.sharedMemory)/\(file)")
            }
        }
    }

    /// The current time on the nodes' clocks.
    package var now: Timestamp {
        Self.machineTime() + TimeSpan(milliseconds: shiftMilliseconds.withLock { $0 })
    }

    /// Moves all nodes' clocks to `instant`, rounding the offset up to whole seconds.
    package func jump(to instant: Timestamp) throws {
        let seconds = ((instant - Self.machineTime()).milliseconds + 999) / 1_000
        try shift(milliseconds: seconds * 1_000)
    }

    /// Sets how far all nodes' clocks are ahead of the machine's clock.
    package func shift(milliseconds: Int64) throws {
        shiftMilliseconds.withLock { $0 = milliseconds }
        let sign = milliseconds < 0 ? "-" : "+"
        let (seconds, rest) = milliseconds.magnitude.quotientAndRemainder(dividingBy: 1_000)
        let digits = String(rest + 1_000).dropFirst()
        // Write atomically, because a node may read the file at any time.
        try Data("\(sign)\(seconds).\(digits)\n".utf8).write(
            to: URL(filePath: path),
            options: .atomic
        )
    }

    /// Returns the environment variables that make a node use this clock. Call it again for each
    /// start of a node.
    package func environment() throws -> [String: String] {
        let number = starts.withLock { starts in
            starts += 1
            return starts
        }
        try Self.share("\(name)-\(number)")
        return [
            "LD_PRELOAD": libraries,
            "FAKETIME_TIMESTAMP_FILE": path, "FAKETIME_NO_CACHE": "1",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1", "NO_FAKE_STAT": "1",
            "FAKETIME_SHARED": "/\(name)-\(number) /\(name)-\(number)",
        ]
    }

    /// Creates the semaphore and shared memory that libfaketime uses for a process and its
    /// children.
    ///
    /// Otherwise libfaketime creates its own, named after the PID, which causes two problems.
    /// First, adding their names to the environment relocates it, and the Swift runtime can no
    /// longer find the program's arguments next to it. Second, if a killed process with the same
    /// PID left its semaphore behind, libfaketime terminates the program.
    private static func share(_ name: String) throws {
        if let code = GNUExtension.makeSemaphore("/\(name)", value: 1) {
            throw NotShared(name: name, code: code)
        }
        // Reproduce libfaketime's initial state: two zero counters, followed by unset timestamps.
        let words: [Int64] = [0, 0] + (0..<32).map { $0 % 2 == 0 ? 0 : -1 }
        let bytes = words.withUnsafeBytes { Data($0) }
        try bytes.write(to: URL(filePath: "\(sharedMemory)/\(name)"))
    }

    /// The value for `LD_PRELOAD`.
    package var libraries: String { "\(timers.path) \(library)" }

    private var path: String { directory.path + "/shift" }

    private static func machineTime() -> Timestamp {
        Timestamp(rawValue: Int64(Date().timeIntervalSince1970 * 1_000))
    }

    /// Finds libfaketime, which Debian installs in an architecture-specific directory.
    private static func library() throws -> String {
        let root = "/usr/lib"
        for folder in try FileManager.default.contentsOfDirectory(atPath: root) {
            let path = "\(root)/\(folder)/faketime/libfaketimeMT.so.1"
            if FileManager.default.fileExists(atPath: path) { return path }
        }
        throw NoLibrary()
    }
}
