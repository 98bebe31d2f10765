import ArgumentParser
import CaseClient

struct DraftReplyCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "draft",
        abstract: "Have the language model draft a reply from public articles.",
        discussion: """
            Needs the setting model-url. Nothing is stored or sent. Numbers, dates and links that \
            stand in no article are listed below the draft: check them before you use it.
            """
    )

    @Argument(help: "The case's number or id.")
    var caseID: String

    @Option(help: "A public article to draft from; up to three. Default: the best matches.")
    var article: [String] = []

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let id = try await session.caseID(caseID)
        let draft = try await session.client.assistant.draft(
            .with { ($0.caseID, $0.articles) = (id, article) },
            options: session.call.forLanguageModel
        )
        try session.show(draft.json, draft.shown)
    }
}

struct SummarizeCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "summarize",
        abstract: "Have the language model summarize a case, and propose a next step.",
        discussion: "Needs the setting model-url. The model gets the internal notes too."
    )

    @Argument(help: "The case's number or id.")
    var caseID: String

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let summary = try await session.client.assistant.summarize(
            session.caseID(caseID),
            options: session.call.forLanguageModel
        )
        try session.show(summary.json, summary.shown)
    }
}

struct TestEndpointsCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Send a short request to the embedding model and to the language model."
    )

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let tests = try await session.client.assistant.testEndpoints(options: session.call)
        guard !tests.isEmpty else {
            throw Failure(.badInput, "set embedding-url or model-url first: casectl settings set")
        }
        for test in tests where test.error.isEmpty {
            try session.show(test.json, "\(test.setting): answered in \(test.milliseconds) ms\n")
        }
        let failures = tests.filter { !$0.error.isEmpty }.map { "\($0.setting): \($0.error)" }
        guard failures.isEmpty else { throw Failure(.refused, failures.joined(separator: "; ")) }
    }
}

extension ModelText {
    fileprivate var shown: String {
        let blocks = [
            parts.map(\.text).joined(),
            nextStep.isEmpty ? "" : "Next step: \(nextStep)",
            sources.map { "[\($0.number)] \($0.title) (\($0.slug))" }.joined(separator: "\n"),
            unsupported.isEmpty ? "" : "In no source: " + unsupported.joined(separator: ", "),
        ]
        return blocks.filter { !$0.isEmpty }.joined(separator: "\n\n") + "\n"
    }
}
