import CaseAPI
import CaseDirectory
import CaseKnowledge
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements `casecluster.v1.AssistantReports`.
///
/// The numbers cover all teams, as statistics do. Only supervisors, who may read every case, get the
/// cases and questions behind them.
struct AssistantReportService: Sendable {
    static let name = "casecluster.v1.AssistantReports"
    static let daysDefault: UInt32 = 30
    private static let daysMax: UInt32 = 366
    /// The number of newest cases whose questions are read. Each is matched with the articles and
    /// with all the others.
    static let questionsMax = 200

    let context: ServiceContext

    private var state: SystemState { context.system.machine.state }

    func register(in router: inout RPCRouter) {
        typealias Methods = AssistantReportsMethods
        context.serve(&router, Methods.report) { try await report($0, by: $1) }
        context.serve(&router, Methods.countArticles) { try await articles($0, by: $1) }
        context.serve(&router, Methods.listCases) { try await cases($0, by: $1) }
        context.serve(&router, Methods.listQuestions) { try await questions($0, by: $1) }
    }

    private func report(
        _ request: AssistantReportRequest,
        by actor: Actor
    ) async throws -> AssistantReport {
        guard [.supervisor, .reviewer].contains(actor.role) || context.isAdmin(actor) else {
            throw WireError.forbidden(actor.role, needs: "a supervisor, a reviewer or an admin")
        }
        let counts = try await counts(days: request.days)
        let (state, articles) = (state, state.articles)
        var report = AssistantReport()
        report.days = request.days == 0 ? Self.daysDefault : request.days
        report.queues = state.queues.filter(\.hasAssistant).map(\.id.rawValue)
        report.articleCount = UInt32(articles.count)
        report.publicCount = UInt32(articles.count(where: \.isPublic))
        report.aiApprovedCount = UInt32(articles.count(where: \.mayBeOffered))
        report.sampleCount = UInt32(articles.count(where: \.isSample))
        report.articles = counts.articles { state.article($0)?.title ?? "" }
        counts.fill(&report)
        return report
    }

    private func articles(
        _ request: AssistantListRequest,
        by actor: Actor
    ) async throws -> ArticleCountsResponse {
        guard actor.role.isStaff || actor.role == .reviewer || context.isAdmin(actor) else {
            throw WireError.forbidden(actor.role, needs: "staff")
        }
        let paging = try request.paging("article counts")
        let (counts, state) = (try await counts(days: request.days), state)
        let (page, next) = try paging.slice(counts.articles { state.article($0)?.title ?? "" })
        return .with { ($0.articles, $0.nextPageToken) = (page, next) }
    }

    private func cases(
        _ request: AssistedCasesRequest,
        by actor: Actor
    ) async throws -> AssistedCasesResponse {
        try Self.requireSupervisor(actor)
        let paging = try Paging(
            "assisted cases",
            size: request.pageSize,
            token: request.pageToken,
            default: 50,
            max: 100
        )
        let (mark, before) = (try AssistanceMark(request), paging.after.flatMap { CaseID($0) })
        guard before != nil || paging.after == nil else { throw Paging.badToken }
        let query = ListAssisted(
            firstDay: try await firstDay(of: request.days),
            kind: mark.kind.rawValue,
            name: mark.name,
            before: before,
            limit: UInt32(paging.size + 1)
        )
        let found = try await context.queryAll(query).joined().sorted { $0.id > $1.id }
        var response = AssistedCasesResponse.with { $0.cases = Array(found.prefix(paging.size)) }
        for index in response.cases.indices { response.cases[index].finish(context) }
        if found.count > paging.size {
            response.nextPageToken = paging.token(after: found[paging.size - 1].idText)
        }
        return response
    }

    private func questions(
        _ request: AssistantListRequest,
        by actor: Actor
    ) async throws -> OpenQuestionsResponse {
        try Self.requireSupervisor(actor)
        let paging = try request.paging("questions")
        // Cases are spread evenly, so twice a shard's share holds nearly all of the newest.
        let share = min(Self.questionsMax, 2 * Self.questionsMax / context.shards.count + 10)
        let day = try await firstDay(of: request.days)
        let shards = try await context.queryAll(
            ReadOpenQuestions(firstDay: day, limit: UInt32(share))
        )
        let found = shards.joined().sorted { $0.caseID > $1.caseID }
        var open: [OpenQuestion] = []
        for question in found.prefix(Self.questionsMax) where !question.text.isEmpty {
            try Task.checkCancellation()
            if try await !hasArticle(question) { open.append(question) }
        }
        let (groups, next) = try paging.slice(QuestionGroups.of(open.map(\.text)))
        return .with {
            $0.nextPageToken = next
            $0.isLimited = found.count > Self.questionsMax || shards.contains { $0.count == share }
            $0.groups = groups.map { group in
                .with { $0.questions = group.map { open[$0] } }
            }
        }
    }

    /// Whether an article that was written or changed since the question matches it. An older one
    /// was there to be found, and did not help.
    private func hasArticle(_ question: OpenQuestion) async throws -> Bool {
        let found = try await context.suggest(question.text, to: .staff, limit: 1, embeds: false)
        guard let best = found.articles.first else { return false }
        return state.article(best.slug).map { $0.updatedAt.rawValue > question.createdAtMs } == true
    }

    private func counts(days: UInt32) async throws -> AssistanceCounts {
        let query = CountAssisted(firstDay: try await firstDay(of: days))
        return AssistanceCounts(try await context.queryAll(query).joined())
    }

    /// Returns the first day of a period, once this node has all changes of the directory.
    private func firstDay(of days: UInt32) async throws -> Int64 {
        guard days <= Self.daysMax else {
            throw WireError.invalid("days", "must be at most \(Self.daysMax)")
        }
        try await context.catchUpDirectory()
        let today = AssistanceMark.day(at: context.clock.now())
        return today - Int64(days == 0 ? Self.daysDefault : days) + 1
    }

    private static func requireSupervisor(_ actor: Actor) throws(WireError) {
        guard actor.role == .supervisor else { throw .forbidden(actor.role, needs: "a supervisor") }
    }
}

extension AssistantListRequest {
    fileprivate func paging(_ list: String) throws(WireError) -> Paging {
        try Paging(list, size: pageSize, token: pageToken, default: 500)
    }
}

extension AssistanceMark {
    /// The mark of the cases that a request selects.
    fileprivate init(_ request: AssistedCasesRequest) throws(WireError) {
        switch (request.kind, request.reason) {
        case (nil, _): throw .invalid("kind", "is required")
        case (.handedOver, let reason?) where request.article.isEmpty: self.init(reason)
        case (_, _?): throw .invalid("reason", "is only for hand-overs, without an article")
        case (.inserted, _) where request.article.isEmpty: throw .invalid("article", "is required")
        case (.inserted, _): self.init(.inserted, request.article)
        case (.answered, _): self.init(.answered, request.article)
        case (.resolved, _): self.init(.resolved, request.article)
        case (.handedOver, _): self.init(.handedOver, request.article)
        case (_, _) where !request.article.isEmpty:
            throw .invalid("article", "does not go with this kind")
        case (.handled, _): self.init(.handled)
        case (.working, _): self.init(.working)
        case (.ended, _): self.init(.ended)
        case (.acknowledged, _): self.init(.acknowledged)
        }
    }
}
