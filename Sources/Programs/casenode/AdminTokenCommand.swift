import ArgumentParser
import CaseServer
import Foundation

/// `casenode admin-token`: restores access after the last admin token has been lost.
struct AdminTokenCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "admin-token",
        abstract: "Creates a new admin token if the last one is lost. The node must be stopped.",
        discussion: """
            Reads the node's options, environment and configuration file to find its data \
            directory. Stop one node, run this on its machine, and start the node again. The \
            cluster then accepts the new token, which is written to admin.token in that directory. \
            Other tokens stay valid: list them with "casectl token list" and revoke the lost one \
            with "casectl token revoke".

            Exit codes: 0 the token was created; 78 the node is running, or the directory is not a \
            node's data directory; 74 the disk failed.
            """
    )

    @OptionGroup var options: NodeFlags

    func run() async throws {
        try await reportingErrors {
            let configuration = try ConfigurationLoader.load(options)
            let path = try AdminTokenRecovery.prepare(dataDirectory: configuration.dataDirectory)
            let text = "start the node: the new admin token is in \(path) then\n"
            try FileHandle.standardOutput.write(contentsOf: Data(text.utf8))
        }
    }
}
