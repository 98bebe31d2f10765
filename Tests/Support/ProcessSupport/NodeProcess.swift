import CaseClient
import Foundation
import Glibc
@_exported import TestSupport

/// A real `casenode` process on loopback. It uses plaintext unless `hasTLS` is set.
///
/// A node that a test drops, as it does by throwing, is killed.
package final class NodeProcess: Sendable {
    /// The node exited before it began to listen, or did not shut down cleanly.
    package struct Failed: Error, CustomStringConvertible {
        /// The exit code, or the negated signal number.
        package let status: Int32
        /// The node's error output.
        package let errors: String
        package var description: String { "exit \(status): \(errors)" }
    }

    package let options: Options
    private let process: ChildProcess
    private let output: FileHandle
    private let errorOutput = Pipe()

    /// The directory that contains this build's executables.
    package static let programs =
        ProcessInfo.processInfo.environment["CASECLUSTER_BIN"] ?? Checkout.path(".build/debug")

    /// Starts a node and waits until it reports that it is listening.
    package static func start(_ options: Options) async throws -> NodeProcess {
        let node = try begin(options)
        try await node.untilItListens()
        return node
    }

    /// Starts a node and does not wait for it.
    package static func begin(_ options: Options) throws -> NodeProcess {
        try NodeProcess(options)
    }

    private init(_ options: Options) throws {
        self.options = options
        let words = options.wrapper + ["\(Self.programs)/\(options.program)"]
        var start = ChildProcess.Options(words[0], words.dropFirst() + options.commandLine)
        // Disable the web UI, so that the node opens only ports that the test chose.
        start.environment["CASENODE_CONSOLE_LISTEN_PORT"] = "off"
        start.environment.merge(options.environment) { $1 }
        start.environment["SWIFT_BACKTRACE"] = "enable=no"
        let errors = try options.errorPath.map { try Self.appending(to: $0) }
        start.errors = (errors ?? errorOutput.fileHandleForWriting).fileDescriptor
        (process, output) = try ChildProcess.piped(start)
        // Close the parent's write ends, so that the pipes reach EOF when the node exits.
        errorOutput.fileHandleForWriting.closeFile()
    }

    deinit { process.signal(SIGKILL) }

    package var pid: pid_t { process.pid }

    private static func appending(to path: String) throws -> FileHandle {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    }

    /// The error output of a node that has exited. If it was written to a file, only the last line
    /// is returned.
    package var complaint: String {
        get throws {
            guard let path = options.errorPath else {
                let errors = errorOutput.fileHandleForReading.readDataToEndOfFile()
                return String(decoding: errors, as: UTF8.self)
            }
            let lines = try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n")
            return lines.last.map(String.init) ?? ""
        }
    }

    /// Waits until the node reports that it is listening. Call this only once.
    package func untilItListens() async throws {
        let said = await output.nextLine()
        guard said.contains("listens on") else {
            let status = await exit()
            throw Failed(status: status, errors: try complaint)
        }
    }

    /// Waits for the node to exit. Returns the exit code, or the negated signal number.
    /// Cancellation kills the node, so that a test ends at its time limit.
    package func exit() async -> Int32 {
        await withTaskCancellationHandler {
            await process.end()
        } onCancel: {
            signal(SIGKILL)
        }
    }

    package func signal(_ number: Int32) { process.signal(number) }

    /// Sends SIGKILL and waits for the node to exit.
    package func kill() async {
        signal(SIGKILL)
        _ = await exit()
    }

    /// Requests a graceful shutdown and waits for the node to exit.
    /// - Throws: `Failed` unless the exit code is 0.
    package func stop() async throws {
        signal(SIGTERM)
        let status = await exit()
        if status != 0 { throw Failed(status: status, errors: try complaint) }
    }

    /// The token of the first admin.
    package var adminToken: String {
        get throws { try Self.adminToken(in: options.dataDirectory) }
    }

    /// The first admin's token, which every node of a cluster stores.
    package static func adminToken(in dataDirectory: String) throws -> String {
        try String(contentsOfFile: dataDirectory + "/admin.token", encoding: .utf8)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// A new client with the first admin's token.
    package func admin() throws -> CaseClient { try client(token: adminToken) }

    /// Returns a client for this node. It waits the whole deadline for a slow attempt instead of
    /// retrying. There is no other node to try, and the slow attempt could still take effect and
    /// change the retry's result.
    package func client(token: String, deadline: Duration = .seconds(20)) throws -> CaseClient {
        try CaseClient(
            CaseClientConfiguration(
                endpoints: [CaseEndpoint(host: "127.0.0.1", port: options.port)],
                security: options.hasTLS ? .tls(roots: options.authorityPath) : .plaintext,
                token: token,
                deadline: deadline,
                attemptDeadline: deadline
            )
        )
    }
}
