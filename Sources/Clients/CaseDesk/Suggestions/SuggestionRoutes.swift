import CaseClient
import CaseLabels
import HTTPTypes
import Hummingbird
import WebPages

extension Area {
    /// The parts of `SuggestionBar`, which load after their case.
    static let suggestions = Area(onDemand: "Suggestions", routes: DeskRoutes.addSuggestions)
}

extension DeskRoutes {
    /// The number of articles that a search from the composer lists.
    private static let resultsMax: UInt32 = 6

    fileprivate func addSuggestions(to router: DeskRouter) {
        page(router, "suggestions/:case") { session, _, context in
            let caseID = try CaseID(checking: context.parameters.require("case"))
            let found = try await client.assistant.suggest(
                .with { ($0.caseID, $0.withText) = (caseID, true) },
                options: .init(token: session.token)
            )
            return html(ArticleList(t: session.t, found: found).html)
        }
        // The words may be a customer's, so they stay out of the URL.
        form(router, "suggestions/:case/search") { session, _, _, values in
            let found = try await client.assistant.suggest(
                .with {
                    ($0.text, $0.limit, $0.withText) = (values["words"], Self.resultsMax, true)
                },
                options: .init(token: session.token)
            )
            return html(ArticleList(t: session.t, found: found, isSearch: true).html)
        }
        page(router, "suggestions/:case/articles/:article") { session, request, context in
            let caseID = try CaseID(checking: context.parameters.require("case"))
            let name = try context.parameters.require("article")
            let origin = self.origin(of: request)
            return try await panel(session) { panel, options in
                async let settings = client.cluster.settings(options: options)
                let article = try await client.articles.get(name, options: options)
                let quote = ArticleQuote(try await settings, fallbackSite: origin)
                return panel.article(article, quote: quote.text(of: article), in: caseID)
            }
        }
        for task in ModelTask.allCases {
            router.post(RouterPath("suggestions/:case/\(task.rawValue)")) { request, context in
                try await signedIn(request) { session in
                    let caseID = try CaseID(checking: context.parameters.require("case"))
                    return try await whileConnected(request) {
                        try await perform(task, on: caseID, session)
                    }
                }
            }
        }
    }

    private func perform(
        _ task: ModelTask,
        on caseID: CaseID,
        _ session: Session
    ) async throws -> Response {
        try await panel(session) { panel, options in
            switch task {
            case .draft:
                let request = DraftRequest.with { $0.caseID = caseID }
                return panel.draft(
                    try await client.assistant.draft(request, options: options.forLanguageModel)
                )
            case .summary:
                return panel.summary(
                    try await client.assistant.summarize(caseID, options: options.forLanguageModel)
                )
            }
        }
    }

    /// Cancels `respond` when the browser hangs up. The model has few slots, and "Cancel" must free
    /// one. The wait for that uses up the connection's input, so the connection ends afterwards.
    private func whileConnected(
        _ request: Request,
        _ respond: @escaping @Sendable () async throws -> Response
    ) async throws -> Response {
        do {
            var response = try await request.body.consumeWithCancellationOnInboundClose { _ in
                try await respond()
            }
            response.headers[.connection] = "close"
            return response
        } catch is CancellationError {
            return Response(status: .noContent)
        }
    }

    /// Responds with a panel's content, or with the reason why there is none.
    private func panel(
        _ session: Session,
        _ content: (AssistantPanel, CaseCallOptions) async throws -> HTML
    ) async throws -> Response {
        let panel = AssistantPanel(t: session.t)
        do {
            return html(try await content(panel, CaseCallOptions(token: session.token)))
        } catch let error as CaseClientError {
            return html(panel.error(error), status: Self.status(of: error))
        }
    }
}
