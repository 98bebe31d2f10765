import ArgumentParser

/// Commands for suggestions, the AI agent and the model endpoints.
struct AssistantCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "assistant",
        abstract: "Suggested articles, the AI agent, and its optional models.",
        subcommands: [
            SuggestCommand.self, EvaluateCommand.self, DraftReplyCommand.self,
            SummarizeCommand.self, TestEndpointsCommand.self,
            AssistantReportCommand.self, AssistedCasesCommand.self, OpenQuestionsCommand.self,
        ]
    )
}
