import ArgumentParser
import CaseClient
import Dispatch
import FoundationEssentials
import Glibc
import Primitives

/// `caseagent`: a simple AI agent that serves as a starting point and as an example.
@main
struct CaseAgent: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "caseagent",
        abstract: "Suggests answers from a folder of texts, and hands the rest to people.",
        discussion: """
            caseagent needs the token of an AI agent that serves queues:
              casectl agent add robot --role ai-agent --queue support
              casectl token issue robot --to robot.token
              caseagent --texts answers --token-file robot.token

            Each file of the folder is one text. Its first line lists keywords, and the rest is \
            the answer:
              router broadband internet
              Please switch the router off, wait for ten seconds, and switch it on again.

            caseagent writes drafts. They appear next to the case's answer field, and reach the \
            customer only if a person sends them. If it has no suggestion, it hands the case to \
            people, with the reason.

            Without a language model, it suggests the text whose keywords match the most of the \
            customer's words, at least two; words of fewer than four letters don't count. If a \
            model is given, it answers from the texts. Any server that accepts POST \
            /chat/completions works; its key comes from CASEAGENT_KEY:
              caseagent --texts answers --token-file robot.token \\
                --model-url http://localhost:8080/v1 --model small

            A queue can allow it to send answers directly. Anything that the model invents, or \
            that a customer talks it into, is then sent without review:
              casectl queue set support --ai-sends-unseen
            In such a queue it takes new cases and answers once; the mail says that a program \
            wrote it. If the customer writes again or is silent for too long, the case goes to a \
            person, with a summary. Only people end cases. When caseagent is stopped, it hands all \
            its cases to people.
            """,
        version: "caseagent \(ProgramVersion.text)"
    )

    @Option(help: "Nodes to connect to, separated by commas.")
    var server: String = "127.0.0.1:7400"

    @Option(help: "A file with the AI agent's token.", completion: .file())
    var tokenFile: String

    @Option(
        help: "The certificates to trust, PEM. [default: casenode-data/tls/ca.pem, if it exists]",
        completion: .file()
    )
    var ca: String?

    @Flag(help: "No TLS; loopback only.")
    var plaintext = false

    @Option(help: "The folder with the texts.", completion: .directory)
    var texts: String

    @Option(help: "The language model's base URL, without /chat/completions.")
    var modelURL: String?

    @Option(help: "The model's name.")
    var model: String = ""

    @Option(
        help:
            """
            Hand a case to a person if the customer is silent for this long after an answer, such \
            as 12h or 3d.
            """
    )
    var silence: String = "3d"

    func run() async throws {
        guard let silence = TimeSpan(silence) else {
            throw ValidationError("--silence: '\(self.silence)' is not a time: write 12h or 3d")
        }
        let known = try Texts(folder: texts)
        let token = try AgentError.reading(tokenFile)
            .filter { !$0.isWhitespace }
        let standard = "casenode-data/tls/ca.pem"
        let ca = ca ?? (FileManager.default.fileExists(atPath: standard) ? standard : nil)
        let client = try CaseClient(
            CaseClientConfiguration(
                endpoints: try server.split(separator: ",").map { try CaseEndpoint(String($0)) },
                security: plaintext ? .plaintext : ca.map { .tls(roots: $0) } ?? .plaintext,
                token: token
            )
        )
        let name = model
        let model = modelURL.map {
            LanguageModel(
                url: $0,
                name: name,
                key: ProcessInfo.processInfo.environment["CASEAGENT_KEY"] ?? ""
            )
        }
        for path in model == nil ? known.withoutWords : [] {
            Worker.log("\(path) is never suggested: its first line needs two words of four letters")
        }
        let worker = Worker(client: client, texts: known, model: model, silence: silence)
        do {
            let work = Task { try await worker.run() }
            let signals = Self.whenStopped {
                // Exit immediately on a second signal, without releasing this agent's cases. The
                // cluster later releases any case whose customer is left waiting for a reply.
                guard !work.isCancelled else { _exit(1) }
                work.cancel()
            }
            defer { for signal in signals { signal.cancel() } }
            let result = await work.result
            guard work.isCancelled else { return try result.get() }
            try await worker.end()
        } catch let error as CaseClientError {
            Worker.log("\(error)")
            throw ExitCode(1)
        }
    }

    /// Calls `action` each time the process receives SIGTERM, SIGHUP or SIGINT.
    private static func whenStopped(
        _ action: @escaping @Sendable () -> Void
    ) -> [any DispatchSourceSignal] {
        [SIGTERM, SIGHUP, SIGINT].map { number in
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
            source.setEventHandler(handler: action)
            source.activate()
            return source
        }
    }
}
