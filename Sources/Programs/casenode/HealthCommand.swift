import ArgumentParser
import CaseServer
import Foundation

/// `casenode health`: checks the health of the local node, for container engines and scripts.
struct HealthCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "health",
        abstract:
            "Checks whether the node on this machine is ready for calls, and if not, prints why.",
        discussion: """
            Reads the node's options, environment and configuration file to find its operations \
            port; usually none are needed. The check does not work if that port is 0 or used by \
            another process.

            Exit codes: 0 healthy; 1 not healthy, or no response; 78 the configuration can't be \
            used, or the operations port is off.
            """
    )

    @Flag(help: "Check only that the process is alive. Use this to decide on restarts.")
    var live = false

    @OptionGroup var options: NodeFlags

    func run() async throws {
        let code = await Self.ask(options, path: live ? "/livez" : "/readyz")
        if code != 0 { throw ExitCode(code) }
    }

    private static func ask(_ options: NodeFlags, path: String) async -> Int32 {
        do {
            let configuration = try ConfigurationLoader.load(options)
            guard let port = configuration.operationsPort, port > 0 else {
                throw ConfigurationError(
                    option: "operations-listen-port",
                    reason: "the health check needs a fixed port"
                )
            }
            let answer = try await OperationsProbe.get(
                path,
                host: reachable(configuration.operationsListenHost),
                port: port
            )
            try FileHandle.standardOutput.write(contentsOf: Data(answer.text.utf8))
            return answer.status == 200 ? 0 : NodeExit.failure
        } catch {
            CaseNodeCommand.complain(error)
            return error is ConfigurationError ? NodeExit.configuration : NodeExit.failure
        }
    }

    /// Maps a wildcard listen address to the matching loopback address.
    private static func reachable(_ host: String) -> String {
        switch host {
        case "0.0.0.0": "127.0.0.1"
        case "::": "::1"
        default: host
        }
    }
}
