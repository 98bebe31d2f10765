import CaseAPI
import CaseDirectory
import CaseKnowledge
import CaseModel
import Primitives
import RPC
import RPCServer

/// Implements the calls of `casecluster.v1.Assistant` that use the model endpoints. None of them
/// changes a case, so a model's words reach a customer only in a person's own reply.
struct DraftService: Sendable {
    /// A prompt is made from a case's first message and this many of its latest entries.
    private static let entriesMax: UInt64 = 200

    let cases: CasesService
    let endpoints: ModelEndpoints

    private var context: ServiceContext { cases.context }

    func register(in router: inout RPCRouter) {
        context.serve(&router, AssistantMethods.draftReply, draft)
        context.serve(&router, AssistantMethods.summarize, summarize)
        context.serveAdmin(&router, AssistantMethods.testEndpoints, test)
    }

    @Sendable private func draft(_ request: DraftRequest, _ actor: Actor) async throws -> ModelText
    {
        let record = try await open(request.caseIDText, by: actor)
        // Reading as the customer keeps everything internal out of the prompt, and so of the draft.
        let customer = Actor(id: record.requester.identity, role: .requester, onlyCase: record.id)
        let (title, messages): (String, [Prompt.Message])
        do {
            title = try await read(GetCase.self, record, .init(), by: customer).title
            messages = try await self.messages(of: record, by: customer)
        } catch let error as WireError {
            guard error.code == WireError.Code.notFound else { throw error }
            throw Self.refusal("case_id", "the customer can't read this case")
        }
        let articles = try await sources(request.articles, title: title, messages: messages)
        let prompt = Prompt.draft(
            title: title,
            messages: messages,
            articles: articles.map { ($0.title, $0.text) },
            fence: Self.fence()
        )
        let draft = prompt.draft(from: try await answer(to: prompt))
        return .with {
            ($0.text, $0.parts) = (draft.plain, draft.parts.map(TextPart.init))
            $0.unsupported = $0.parts.filter(\.isUnsupported).map(\.text)
            $0.sources = zip(UInt32(1)..., articles).map { number, article in
                .with {
                    ($0.number, $0.slug) = (number, article.name)
                    ($0.title, $0.version) = (article.title, article.version)
                }
            }
        }
    }

    @Sendable private func summarize(
        _ request: SummarizeRequest,
        _ actor: Actor
    ) async throws -> ModelText {
        let record = try await open(request.caseIDText, by: actor)
        let prompt = Prompt.summary(
            title: record.title,
            messages: try await messages(of: record, by: actor),
            language: context.system.machine.state.settings.language,
            fence: Self.fence()
        )
        let (summary, nextStep) = prompt.summary(from: try await answer(to: prompt))
        return .with {
            ($0.text, $0.parts) = (summary.plain, summary.parts.map(TextPart.init))
            $0.nextStepParts = nextStep.parts.map(TextPart.init)
            $0.nextStep = $0.nextStepParts.map(\.text).joined()
            $0.unsupported = ($0.parts + $0.nextStepParts).filter(\.isUnsupported).map(\.text)
        }
    }

    @Sendable private func test(_: TestEndpointsRequest, _: Actor) async -> TestEndpointsResponse {
        async let embeddings = test(.embeddings, setting: "embedding-url")
        async let languageModel = test(.languageModel, setting: "model-url")
        let outcomes = await [embeddings, languageModel]
        return .with { $0.endpoints = outcomes.compactMap { $0 } }
    }

    private func test(_ kind: ModelEndpoints.Kind, setting: String) async -> EndpointTest? {
        guard endpoints.endpoint(kind).isSet else { return nil }
        var outcome = EndpointTest.with { $0.setting = setting }
        var start = ContinuousClock.now
        do throws(EndpointError) {
            if kind == .embeddings { try await endpoints.warmUp() }
            start = .now
            try await endpoints.probe(kind)
        } catch { outcome.error = error.description }
        outcome.milliseconds = UInt32((ContinuousClock.now - start) / .milliseconds(1))
        return outcome
    }

    // MARK: Reading

    /// Checks that the caller may use the language model on a case, and returns the case.
    private func open(_ caseID: String, by actor: Actor) async throws -> Case {
        // An AI agent could send the model's words unread.
        guard actor.role.isPerson else {
            throw WireError.forbidden(actor.role, needs: "an agent or a supervisor")
        }
        let (id, shard) = try cases.locate(caseID)
        try await context.catchUpDirectory()
        guard endpoints.endpoint(.languageModel).isSet else {
            throw Self.refusal("model-url", "no language model is set")
        }
        return try await context.query(GetCase(caller: actor, id: id, request: .init()), of: shard)
    }

    private func read<Query: CaseRead>(
        _: Query.Type,
        _ record: Case,
        _ request: Query.Request,
        by actor: Actor
    ) async throws -> Query.Answer {
        let (id, shard) = try cases.locate(record.idText)
        return try await context.query(Query(caller: actor, id: id, request: request), of: shard)
    }

    /// Returns the messages that `reader` may read, without quoted emails.
    private func messages(of record: Case, by reader: Actor) async throws -> [Prompt.Message] {
        var messages: [Prompt.Message] = []
        var request = ListEntriesRequest.with { $0.pageSize = 1 }
        let latest = record.entryCount - min(record.entryCount, Self.entriesMax)
        while true {
            let page = try await read(GetHistory.self, record, request, by: reader)
            messages += page.entries.compactMap(Prompt.Message.init)
            guard !page.nextPageToken.isEmpty, let last = page.entries.last,
                last.number < record.entryCount
            else {
                return messages
            }
            request.afterEntry = max(last.number, latest)
            request.pageSize = UInt32(Self.entriesMax)
        }
    }

    /// Returns the chosen articles, or else the best matches. All are public and have a text.
    private func sources(
        _ chosen: [String],
        title: String,
        messages: [Prompt.Message]
    ) async throws -> [ArticleRecord] {
        func usable(_ names: [String]) -> [ArticleRecord] {
            let state = context.system.machine.state
            return names.compactMap(state.article).filter { $0.isPublic && !$0.text.isEmpty }
        }
        guard chosen.isEmpty else {
            let articles = usable(chosen)
            guard articles.count == chosen.count else {
                throw Self.refusal("articles", "each must be a public article with a text")
            }
            return articles
        }
        // A last message such as "Any news?" matches nothing, but the first one may.
        let asked = messages.filter { $0.author == .customer }.map(\.text)
        let opening = "\(title)\n\(asked.first ?? "")"
        for question in asked.dropFirst().suffix(1) + [opening] {
            let matches = try await context.suggest(question, to: .customers)
            let articles = usable(matches.articles.map(\.slug))
            if !articles.isEmpty { return articles }
        }
        throw Self.refusal("articles", "no public article matches the customer's question")
    }

    // MARK: Asking

    private func answer(to prompt: Prompt) async throws(WireError) -> String {
        do {
            return try await endpoints.complete(
                instructions: prompt.instructions,
                material: prompt.material,
                tokensMax: Prompt.answerTokensMax
            )
        } catch {
            switch error {
            case .cancelled: throw .cancelled
            case .busy:
                throw WireError(
                    code: WireError.Code.resourceExhausted,
                    kind: .overloaded,
                    field: "model",
                    message: "the language model is busy: wait and try again",
                    retryAfterMilliseconds: 1_000
                )
            default: throw Self.refusal("model", "\(error)", kind: .modelFailed)
            }
        }
    }

    private static func fence() -> String { Hex.encode(ServiceContext.randomBytes(6)) }

    /// Clients don't retry this error, which matters when each attempt costs money.
    private static func refusal(
        _ field: String,
        _ reason: String,
        kind: ErrorKind = .missing
    ) -> WireError {
        WireError(
            code: WireError.Code.failedPrecondition,
            kind: kind,
            field: field,
            message: "\(field): \(reason)"
        )
    }
}

extension Prompt.Message {
    /// Nil for an entry without a person's or an AI agent's words.
    fileprivate init?(_ entry: Entry) {
        guard !entry.text.isEmpty, !entry.isRedacted else { return nil }
        switch entry.kind {
        case .note, .interaction, .status: self.init(.note, entry.shownText)
        case .reply where entry.author.type == .thirdParty: self.init(.other, entry.text)
        case .created where entry.role?.isStaff == true,
            .reply where entry.role?.speaksForCompany == true:
            self.init(entry.internal ? .note : .agent, entry.shownText)
        case _ where entry.isCustomersMessage: self.init(.customer, entry.text)
        default: return nil
        }
    }
}

extension TextPart {
    fileprivate init(_ part: MarkedText.Part) {
        self.init()
        (text, isUnsupported) = (part.text, part.mark == .unsupported)
        if case .citation(let number) = part.mark { source = UInt32(number) }
    }
}
