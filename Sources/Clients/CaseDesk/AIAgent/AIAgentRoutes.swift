import CaseClient
import CaseLabels
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// The AI agent's state and results, and the unanswered questions.
    static let aiAgent = Area(loads: ["Dashboard", "AIAgent"], routes: DeskRoutes.addAIAgent)
}

extension DeskRoutes {
    private var reports: CaseClient.AssistantReports { client.assistantReports }

    fileprivate func addAIAgent(to router: DeskRouter) {
        reportPage(router, "ai-agent") { frame, options, _ in
            async let report = reports.assistantReport(days: frame.days, options: options)
            async let queues = client.directory.queues(options: options)
            return html(try await AIAgentPage(frame: frame, report: report, queues: queues).html)
        }
        reportPage(router, "ai-agent/questions") { frame, options, _ in
            let found = try await reports.openQuestions(days: frame.days, options: options)
            return html(QuestionsPage(frame: frame, found: found).html)
        }
        reportPage(router, "ai-agent/cases") { frame, options, request in
            guard let selection = AssistedCases(request.parameter) else {
                return html(ErrorPage.noSuchPage(frame.t), status: .notFound)
            }
            let query = selection.request(days: frame.days, page: request.parameter("page"))
            async let found = reports.assistedCases(query, options: options)
            async let used =
                selection.article.isEmpty
                ? [] : reports.articleCounts(days: frame.days, options: options).articles
            let page = try await AssistedCasesPage(
                frame: frame,
                selection: selection,
                articleTitle: used.first { $0.slug == selection.article }?.title ?? "",
                found: found
            )
            return html(page.html)
        }
        reportPage(router, "ai-agent/cases.csv") { frame, options, request in
            guard let selection = AssistedCases(request.parameter) else {
                return html(ErrorPage.noSuchPage(frame.t), status: .notFound)
            }
            let (days, name) = (frame.days, "ai-agent-\(selection.kind.label).csv")
            let zone = try await client.cases.report(.ofToday, options: options).timeZone
            return try await Self.casesFile(named: name) { [client] token in
                let query = selection.request(days: days, page: token)
                let page = try await client.assistantReports.assistedCases(query, options: options)
                let lines = page.cases.map { CountedCase($0, at: $0.createdAtMs, zone: zone) }
                return (lines, page.nextPageToken)
            }
        }
    }

    private func reportPage(
        _ router: DeskRouter,
        _ path: RouterPath,
        _ body:
            @escaping @Sendable (AIAgentFrame, CaseCallOptions, Request) async throws -> Response
    ) {
        staffPage(router, path) { session, request, _ in
            let frame = AIAgentFrame(session, days: request.parameter("days"))
            return try await body(frame, CaseCallOptions(token: session.token), request)
        }
    }
}

extension Request {
    fileprivate func parameter(_ name: String) -> String { uri.queryParameters.get(name) ?? "" }
}
