import Foundation
import Glibc
import ProcessSupport
import Synchronization

/// Runs a program to completion.
enum Command {
    struct Outcome: Sendable {
        let status: Int32
        let output: String
        let errors: String
    }

    /// A generous timeout. When it expires, the program is killed and the test fails.
    static let timeLimit: DispatchTimeInterval = .seconds(60)

    /// Runs an executable from this build or at an absolute path. `directory` defaults to the
    /// test's working directory. `environment` is added to the test's environment, from which
    /// `CASENODE_…` variables are removed.
    static func run(
        _ program: String,
        _ arguments: [String],
        environment: [String: String] = [:],
        directory: String? = nil
    ) async throws -> Outcome {
        let path =
            program.hasPrefix("/")
            ? program : NodeProcess.programs.appending(path: program).path(percentEncoded: false)
        let output = Pipe()
        let errors = Pipe()
        var options = ChildProcess.Options(
            path,
            arguments,
            environment: Self.environment.merging(environment) { $1 }
        )
        options.directory = directory
        options.output = output.fileHandleForWriting.fileDescriptor
        options.errors = errors.fileHandleForWriting.fileDescriptor
        let process = try ChildProcess.start(options)
        // Close the parent's write ends, so that the pipes reach EOF when the child exits.
        output.fileHandleForWriting.closeFile()
        errors.fileHandleForWriting.closeFile()
        DispatchQueue.global().asyncAfter(deadline: .now() + timeLimit) {
            process.signal(SIGKILL)
        }
        async let said = everything(from: output.fileHandleForReading)
        async let complained = everything(from: errors.fileHandleForReading)
        let status = await process.end()
        return Outcome(status: status, output: await said, errors: await complained)
    }

    /// The test's environment without the variables that configure a node.
    static let environment = ProcessInfo.processInfo.environment
        .filter { !$0.key.hasPrefix("CASENODE_") }
        .merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }

    private static func everything(from handle: FileHandle) async -> String {
        await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                let bytes = handle.readDataToEndOfFile()
                continuation.resume(returning: String(decoding: bytes, as: UTF8.self))
            }
        }
    }
}

/// A snapshot of the contents of all files under a directory, used to detect changes.
struct FileTree: Equatable {
    private(set) var files: [String: Data] = [:]

    init(_ root: String) throws {
        let below = try FileManager.default.subpathsOfDirectory(atPath: root)
        for path in below {
            var isDirectory: ObjCBool = false
            let whole = root + "/" + path
            guard FileManager.default.fileExists(atPath: whole, isDirectory: &isDirectory) else {
                continue
            }
            files[path] =
                isDirectory.boolValue ? Data() : try Data(contentsOf: URL(filePath: whole))
        }
    }

    /// Returns the paths that differ between the two snapshots.
    func changes(to other: FileTree) -> [String] {
        Set(files.keys).union(other.files.keys).filter { files[$0] != other.files[$0] }.sorted()
    }
}
