import CaseClient
import Foundation
import ProcessSupport
import TestSupport
import Testing

extension TestNode {
    /// Runs casectl, by default as the admin, and returns its lines as an array. `command` is split
    /// at spaces outside single quotes, and each of `words` is one more argument.
    @discardableResult
    func ctl(
        _ command: String,
        _ words: String...,
        as caller: CaseClient? = nil,
        input: String = "",
        at: SourceLocation = #_sourceLocation
    ) async throws -> JSON {
        let outcome = try await runCtl(command, words, as: caller, input: input)
        return try require(
            outcome.status == 0 ? outcome : nil,
            "\(command): \(outcome.errors)",
            at: at
        ).lines
    }

    /// Checks that casectl fails, and says why.
    func ctl(
        _ command: String,
        _ words: String...,
        as caller: CaseClient? = nil,
        input: String = "",
        refuses reason: String,
        at: SourceLocation = #_sourceLocation
    ) async throws {
        let outcome = try await runCtl(command, words, as: caller, input: input)
        check(outcome.status != 0, "\(command) was not refused", at: at)
        check(outcome.output + outcome.errors, has: reason, at: at)
    }

    func runCtl(
        _ command: String,
        _ words: [String] = [],
        as caller: CaseClient? = nil,
        input: String = ""
    ) async throws -> ChildProcess.Outcome {
        var arguments: [String] = []
        for (index, part) in command.components(separatedBy: "'").enumerated() {
            arguments += index % 2 == 1 ? [part] : part.split(separator: " ").map(String.init)
        }
        arguments += words + ["--plaintext", "--timeout", "\(patience.components.seconds)s"]
        if !arguments.contains("--output") { arguments += ["--output", "json"] }
        let environment = [
            "HOME": directory.path, "CASECTL_SERVER": callAddress,
            "CASECTL_TOKEN": (caller ?? admin).token,
        ]
        var options = ChildProcess.Options(
            NodeProcess.programs + "/casectl",
            arguments,
            environment: environment
        )
        let path = input.isEmpty ? "/dev/null" : try directory.write(input, to: UUID().uuidString)
        let file = try FileHandle(forReadingFrom: URL(filePath: path))
        defer { file.closeFile() }
        (options.directory, options.input) = (directory.path, file.fileDescriptor)
        return try await ChildProcess.outcome(options)
    }
}

extension ChildProcess.Outcome {
    /// The output's lines of JSON, as an array.
    var lines: JSON {
        get throws { .array(try output.split(separator: "\n").map { try JSON(parsing: $0) }) }
    }
}
