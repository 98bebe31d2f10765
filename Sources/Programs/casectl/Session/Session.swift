import ArgumentParser
import CaseClient
import Translations

/// The client and the output settings for one run of a command.
struct Session: Sendable {
    /// How long nodes may refuse connections before a command fails. It is short because a user is
    /// waiting at the prompt.
    private static let unreachableDeadline = Duration.milliseconds(800)

    let client: CaseClient
    let connection: Connection
    let format: OutputFormat
    let t: Language
    let deadline: Duration
    let key: String?

    /// Call options with the user's idempotency key. Use them for commands that make a single call.
    var call: CaseCallOptions { CaseCallOptions(idempotencyKey: key) }

    /// Runs `body` with a client, and turns a failed call into a `Failure` with hints.
    ///
    /// If `waitsForNodes` is true, the client waits the full `--timeout` for an unreachable node
    /// instead of failing quickly. Use it for commands that are run by programs, such as a mail
    /// server.
    static func run(
        _ options: GlobalOptions,
        key: String? = nil,
        waitsForNodes: Bool = false,
        _ body: (Session) async throws -> Void
    ) async throws {
        let connection = try Connection(options)
        do {
            var configuration = try connection.clientConfiguration(deadline: options.deadline())
            if !waitsForNodes { configuration.unreachableDeadline = unreachableDeadline }
            let session = Session(
                client: try CaseClient(configuration),
                connection: connection,
                format: options.output,
                t: options.language ?? .english,
                deadline: configuration.deadline,
                key: key
            )
            do {
                try await body(session)
            } catch {
                let failure = await session.explaining(error)
                await session.client.shutdown()
                throw failure
            }
            await session.client.shutdown()
        } catch let error as CaseClientError {
            throw Failure(error.exitStatus, "\(error)")
        }
    }

    private func explaining(_ error: any Error) async -> any Error {
        guard let error = error as? CaseClientError else { return error }
        let found = await hints(for: error, arguments: Array(CommandLine.arguments.dropFirst()))
        return Failure(error.exitStatus, "\(error)", hints: connection.hints(for: error) + found)
    }

    /// Returns the id of a case that the user named by its id or by its number.
    func caseID(_ text: String) async throws -> CaseID { try await client.cases.id(of: text) }

    /// Like `caseID`, for an argument that may be left out.
    func caseID(ifGiven text: String?) async throws -> CaseID? {
        guard let text else { return nil }
        return try await caseID(text)
    }

    /// Prints one result, either as a line of JSON or as human-readable text.
    func show(_ json: @autoclosure () -> JSONValue, _ text: @autoclosure () -> String) throws {
        switch format {
        case .json: try Terminal.write(json().text + "\n")
        case .table: try Terminal.write(text())
        }
    }
}

/// A command that does all its work in one session with the default settings.
protocol SessionCommand: AsyncParsableCommand {
    var global: GlobalOptions { get }

    func run(_ session: Session) async throws
}

extension SessionCommand {
    func run() async throws { try await Session.run(global) { try await run($0) } }
}
