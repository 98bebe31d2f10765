import Foundation
import Glibc
import ProcessSupport
import Testing

/// Runs a program to completion.
enum Command {
    typealias Outcome = ChildProcess.Outcome

    /// Runs an executable from this build or at an absolute path. `directory` defaults to the
    /// test's working directory. `environment` is added to the test's environment, from which
    /// `CASENODE_…` variables are removed.
    static func run(
        _ program: String,
        _ arguments: [String],
        environment: [String: String] = [:],
        directory: String? = nil
    ) async throws -> Outcome {
        var options = options(program, arguments, environment: environment)
        options.directory = directory
        return try await ChildProcess.outcome(options)
    }

    /// The options with which `run` starts a program.
    static func options(
        _ program: String,
        _ arguments: [String],
        environment: [String: String] = [:]
    ) -> ChildProcess.Options {
        let path = program.hasPrefix("/") ? program : "\(NodeProcess.programs)/\(program)"
        return .init(path, arguments, environment: Self.environment.merging(environment) { $1 })
    }

    /// The options for a script in `Python/`.
    static func python(_ script: String, _ arguments: String...) -> ChildProcess.Options {
        let path = Checkout.path("Tests/EndToEnd/Process/Python/\(script)")
        return .init(Checkout.python, [path] + arguments, environment: environment)
    }

    /// The test's environment without the variables that configure a node.
    static let environment = ProcessInfo.processInfo.environment
        .filter { !$0.key.hasPrefix("CASENODE_") }
        .merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }

}

extension NodeProcess.Options {
    /// Runs casectl against this node as the first admin. `variable` names an environment variable
    /// to leave unset.
    func casectl(
        _ arguments: [String],
        without variable: String = ""
    ) async throws -> Command.Outcome {
        var environment = ["CASECTL_SERVER": "127.0.0.1:\(port)"]
        environment["CASECTL_TOKEN_FILE"] = dataDirectory + "/admin.token"
        environment["CASECTL_CA"] = hasTLS ? authorityPath : nil
        environment[variable] = nil
        return try await Command.run(
            "casectl",
            arguments,
            environment: environment,
            directory: directory.path
        )
    }

    /// Runs a node that is expected to refuse to start.
    func expectRefusal(_ status: Int32, saying words: [String], _ context: String = "") async throws
    {
        let outcome = try await Command.run(program, commandLine)
        #expect(outcome.status == status, "\(context) \(outcome)")
        for word in words { #expect(outcome.errors.contains(word), "\(context) \(outcome)") }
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
