import ArgumentParser
import CaseClient
import Foundation

/// The client and the output settings for one run of a command.
struct Session: Sendable {
    let client: CaseClient
    let format: OutputFormat
    let language: Language
    let deadline: Duration
    let key: String?

    /// Call options with the user's idempotency key. Use them for commands that make a single call.
    var call: CaseCallOptions { CaseCallOptions(idempotencyKey: key) }

    /// Runs `body` with a client, and converts any error into a message and an exit status.
    ///
    /// If `isPatient` is true, the client waits the full `--timeout` for an unreachable node
    /// instead of failing quickly. Use it for commands that are run by programs, such as a mail
    /// server.
    static func run(
        _ options: GlobalOptions,
        key: String? = nil,
        isPatient: Bool = false,
        _ body: (Session) async throws -> Void
    ) async throws {
        do {
            var configuration = try options.clientConfiguration()
            if !isPatient { configuration.unreachableDeadline = GlobalOptions.unreachableDeadline }
            let client = try CaseClient(configuration)
            let session = Session(
                client: client,
                format: options.output,
                language: options.language,
                deadline: try options.deadline(),
                key: key
            )
            do {
                try await body(session)
            } catch {
                await client.shutdown()
                throw error
            }
            await client.shutdown()
        } catch {
            throw report(error, servers: options.servers(), lacksRoots: options.lacksRoots())
        }
    }

    /// Runs a command that needs no cluster, and reports its errors.
    static func local(_ body: () throws -> Void) throws {
        do { try body() } catch { throw report(error, servers: "") }
    }

    /// Prints the error and a hint on how to fix it. Returns an error that sets the exit status.
    static func report(
        _ error: any Error,
        servers: String,
        lacksRoots: Bool = false
    ) -> any Error {
        switch error {
        case let error as CaseClientError:
            Terminal.note("casectl: \(error)")
            if let advice = error.advice(servers, lacksRoots: lacksRoots) {
                Terminal.note("casectl: \(advice)")
            }
            return ExitCode(error.exitStatus.rawValue)
        case let failure as Failure where failure.status == .outputClosed:
            return ExitCode(failure.status.rawValue)
        case let failure as Failure:
            Terminal.note("casectl: \(failure)")
            return ExitCode(failure.status.rawValue)
        case is ValidationError, is ExitCode, is CleanExit:
            return error
        default:
            Terminal.note("casectl: \(error)")
            return ExitCode(ExitStatus.internalError.rawValue)
        }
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
