import CaseAPI
import CaseDirectory
import CaseKnowledge
import CaseModel
import RPC
import RPCServer

/// Implements the calls of `casecluster.v1.Assistant` that match questions with articles.
struct SuggestionService: Sendable {
    static let name = "casecluster.v1.Assistant"

    private static let limitMax: UInt32 = 20
    /// The number of a case's last entries in which the customer's question is looked for.
    private static let entriesMax: UInt64 = 40

    let cases: CasesService
    private var context: ServiceContext { cases.context }

    func register(in router: inout RPCRouter) {
        context.serve(&router, AssistantMethods.suggest) { try await suggest($0, by: $1) }
        context.serve(&router, AssistantMethods.evaluate) { try await evaluate($0, by: $1) }
    }

    private func suggest(_ request: SuggestRequest, by actor: Actor) async throws -> Suggestions {
        guard request.limit <= Self.limitMax else {
            throw WireError.invalid("limit", "must be at most \(Self.limitMax)")
        }
        let isCustomer = actor.role == .requester
        var (text, language) = (request.text, "")
        if !request.caseIDText.isEmpty {
            guard !isCustomer else { throw WireError.forbidden(actor.role, needs: "staff") }
            guard text.isEmpty else { throw WireError.invalid("text", "can't go with a case") }
            (text, language) = try await question(in: request.caseIDText, by: actor)
        }
        try await context.catchUpDirectory()
        var found = try await context.suggest(
            text,
            to: isCustomer || request.publicOnly ? .customers : .staff,
            language: language,
            limit: request.limit == 0 ? 3 : Int(request.limit),
            withText: request.withText
        )
        if !request.caseIDText.isEmpty { found.question = text }
        return found
    }

    /// Returns the customer's last words in a case, and their language if the channel gave one.
    private func question(in caseID: String, by actor: Actor) async throws -> (String, String) {
        try CasesService.requireReader(actor)
        let (id, shard) = try cases.locate(caseID)
        let read = GetCase(caller: actor, id: id, request: .init())
        let record = try await context.query(read, of: shard)
        var request = ListEntriesRequest()
        request.afterEntry = record.entryCount - min(record.entryCount, Self.entriesMax)
        var messages: [String] = request.afterEntry > 0 ? [record.title] : []
        var language = ""
        while request.afterEntry < record.entryCount {
            let read = GetHistory(caller: actor, id: id, request: request)
            let page = try await context.query(read, of: shard)
            messages += page.entries.flatMap { $0.customersWords(title: record.title) }
            let details = page.entries.filter(\.isCustomersMessage).flatMap(\.interaction)
            language = details.last { $0.name == "language" }?.value ?? language
            guard !page.nextPageToken.isEmpty, let last = page.entries.last else { break }
            request.afterEntry = last.number
        }
        return (Question(lastOf: messages).text, language)
    }

    private func evaluate(
        _ request: EvaluateRequest,
        by actor: Actor
    ) async throws -> EvaluateResponse {
        guard actor.role != .requester else {
            throw WireError.forbidden(actor.role, needs: "staff")
        }
        try await context.catchUpDirectory()
        let readable = try await context.articleIndex.articles(for: .staff, context)
        let questions = request.questions.map { Question($0.text) }
        let known = context.articleVectors.complete(for: readable.articles)
        let embedded = try await vectors(of: questions, like: known)
        var response = EvaluateResponse()
        for (number, question) in questions.enumerated() {
            let vectors = known.flatMap { known in embedded.map { ($0[number], known.vectors) } }
            let ranking = readable.ranking(for: question, vectors: vectors, limit: 3)
            let right = readable.articles.firstIndex {
                $0.name == request.questions[number].article
            }
            let place = ranking.matches.firstIndex { $0.article == right }
            response.outcomes.append(
                .with {
                    ($0.hasArticle, $0.isOffered) = (right != nil, !ranking.matches.isEmpty)
                    $0.rank = place.map { UInt32($0 + 1) } ?? 0
                }
            )
            await Task.yield()
        }
        let settings = context.system.machine.state.settings
        response.scoring = embedded == nil ? .lexical : .hybrid
        response.articleCount = UInt32(readable.articles.count)
        guard settings.embeddings.isSet else { return response }
        response.hasEndpoint = true
        let missing = context.articleVectors.missingCount(of: readable.articles)
        response.embeddingsMissing = UInt32(missing)
        response.endpointError = context.articleVectors.failure ?? ""
        return response
    }

    /// Returns each question's vectors, or nil if they can't be compared with `known`.
    private func vectors(
        of questions: [Question],
        like known: ArticleVectors.Complete?
    ) async throws -> [[[Float]]]? {
        guard let known else { return nil }
        let texts = questions.map(Embedding.texts)
        var (waiting, vectors) = (texts.flatMap { $0 }[...], [[Float]]()[...])
        while !waiting.isEmpty {
            let batch = Array(waiting.prefix(ModelEndpoints.textsMax))
            waiting = waiting.dropFirst(batch.count)
            // The response names the endpoint's failure.
            let found = try? await known.endpoints.embed(batch)
            try Task.checkCancellation()
            guard let found, found.space == known.space else { return nil }
            vectors += found.vectors
        }
        return texts.map { own in own.map { _ in vectors.removeFirst() } }
    }
}

extension Entry {
    /// True if the customer wrote this entry, or staff wrote down their request as the first one.
    var isCustomersMessage: Bool {
        switch kind {
        case .created: role?.isStaff != true || self.internal
        case .reply: author.type == .customer
        default: false
        }
    }

    /// The messages that the customer wrote in this entry. The first one begins with the title.
    fileprivate func customersWords(title: String) -> [String] {
        guard !isRedacted else { return [] }
        guard chat.isEmpty else { return chat.filter { $0.role == .requester }.map(\.text) }
        guard isCustomersMessage else { return [] }
        guard kind != .created else {
            // A chat's title, and that of an email without a subject, repeat the text.
            return [text.hasPrefix(title.dropLast()) ? text : title + "\n" + text]
        }
        return [text]
    }
}
