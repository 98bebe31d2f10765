import ArgumentParser
import CaseClient
import CaseLabels

struct AssistantReportCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Show what the AI agent has offered, resolved and escalated.",
        discussion: """
            It covers the cases that were created in the last days, in UTC. Needs a supervisor's, a \
            reviewer's or an admin's token.

            EXAMPLES
              casectl assistant report
              casectl assistant report --days 7 --output json
            """
    )

    @Option(help: "The number of days, including today.")
    var days: UInt32 = 30

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let report = try await session.client.assistantReports.assistantReport(days: days)
        var reasons = Table("ESCALATED", "REASON")
        for line in report.handOvers {
            reasons.add("\(line.count)", session.t.word(for: line.reason))
        }
        var articles = Table("ARTICLE", "OFFERED", "RESOLVED", "ESCALATED", "SENT BY AGENTS")
        for article in report.articles {
            let counts = [article.answered, article.resolved, article.handedOver, article.inserted]
            articles.add([article.slug] + counts.map { "\($0)" })
        }
        let tables = [
            (reasons, !report.handOvers.isEmpty), (articles, !report.articles.isEmpty),
        ].filter(\.1).map(\.0.text)
        try session.show(report.json, ([report.summary] + tables).joined(separator: "\n"))
    }
}

extension AssistantReport {
    fileprivate var summary: String {
        """
        queues: \(queues.isEmpty ? "none; see casectl queue set NAME --ai-agent" : queues.joined(separator: ", "))
        articles: \(articleCount), of which \(publicCount) public and \(aiApprovedCount) that it may offer
        cases in the last \(days) days: \(handled), of which \(answered) were offered articles
        \(resolved) resolved, \(handedOver) escalated, \(ended) closed by the customer, \(working) with it now
        \(acknowledged) left with your agents after articles in the acknowledgement

        """
    }
}

struct AssistedCasesCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "cases",
        abstract: "List the cases behind a number of the AI agent's report.",
        discussion: """
            Times are those of the cases' creation. Needs a supervisor's token.

            EXAMPLES
              casectl assistant cases handed-over --days 7
              casectl assistant cases resolved --article bulb --csv
            """
    )

    @Argument(help: "The number: \(AssistedKind.choices).", transform: AssistedKind.parse)
    var kind: AssistedKind

    @Option(help: "The number of days, including today.")
    var days: UInt32 = 30

    @Option(help: "Only the cases of this article.")
    var article = ""

    @Option(
        help: "Only hand-overs for this reason: \(HandOverReason.choices).",
        transform: HandOverReason.parse
    )
    var reason: HandOverReason?

    @Flag(help: "Print comma-separated values, for a spreadsheet.")
    var csv = false

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        var request = AssistedCasesRequest()
        (request.kind, request.days) = (kind, days)
        (request.article, request.reason) = (article, reason)
        let zone = try await session.client.cases.report(.ofToday).timeZone
        try await StatsOutput(session: session, isCSV: csv).writeCases { token in
            request.pageToken = token
            let page = try await session.client.assistantReports.assistedCases(request)
            let lines = page.cases.map { CountedCase($0, at: $0.createdAtMs, zone: zone) }
            return (lines, page.nextPageToken)
        }
    }
}

struct OpenQuestionsCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "questions",
        abstract: "List the questions that no article answers, the most frequent first.",
        discussion: """
            Similar questions share a line, which shows the newest. JSON has them all. Needs a \
            supervisor's token.
            """
    )

    @Option(help: "The number of days, including today.")
    var days: UInt32 = 30

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let found = try await session.client.assistantReports.openQuestions(days: days)
        if found.isLimited { Terminal.note("Only the newest cases were read.") }
        guard session.format == .table else {
            for group in found.groups { try Terminal.write(group.json.text + "\n") }
            return
        }
        var table = Table("CASES", "NEWEST", "QUESTION")
        for group in found.groups {
            guard let newest = group.questions.first else { continue }
            table.add("\(group.questions.count)", "\(newest.caseID)", newest.text)
        }
        try Terminal.write(table.text)
    }
}
