import CaseAPI
import CaseDirectory
import Primitives
import ShardRuntime
import Synchronization

/// Identifies the vectors that can be compared with each other.
struct EmbeddingSpace: Hashable, Sendable {
    let url: String
    let model: String
    /// Grows when the server's vectors change their dimensions: it then runs another model.
    let generation: Int
}

/// One vector of length 1 for each text.
struct Embeddings: Sendable {
    let space: EmbeddingSpace
    let vectors: [[Float]]
}

/// This node's client of the two optional model endpoints.
///
/// After a failure, pages skip the embedding endpoint. Probes in the background find out when an
/// endpoint works again, so no user's request pays for that.
final class ModelEndpoints: Sendable {
    enum Kind: String, CaseIterable, Sendable {
        case embeddings
        case languageModel = "language_model"
    }

    /// The maximum number of texts in one request for embeddings.
    static let textsMax = 32
    /// Longer texts are cut. Small models take 512 tokens, and llama.cpp refuses more.
    static let textScalarsMax = 500
    /// The time that a page gives the embedding endpoint.
    static let pageTimeout = Duration.milliseconds(500)
    /// The time for a draft or a summary. A model without a graphics card needs a minute.
    static let completionTimeout = Duration.seconds(120)
    private static let backgroundTimeout = Duration.seconds(30)
    /// The size of one vector in a response, at most: 32 bytes for each number.
    private static let vectorBytesMax = 32 * OpenAIFormat.dimensions.upperBound
    private static let completionBytesMax = 256 << 10
    /// An endpoint has a problem after this many failures in a row.
    private static let failuresMax = 2
    /// The pause between probes doubles from a second up to this.
    private static let probePauseMax = Duration.seconds(16)

    /// The recent outcomes of requests under one set of settings.
    private struct Health {
        let endpoint: ModelEndpoint
        var failure: EndpointError?
        var failures = 0
    }

    private struct State {
        var health: [Kind: Health] = [:]
        var dimensions: (space: EmbeddingSpace, count: Int)?
        var generation = 0
    }

    private let accounts: MailAccounts
    private let log: RateLimitedLogger
    private let state = Mutex(State())
    // Separate limits keep background work and drafts from crowding out pages.
    private let forPages = EndpointConnections(requestsMax: 8)
    private let forBackground = EndpointConnections(requestsMax: 4)
    private let forCompletions = EndpointConnections(requestsMax: 8)
    private let requests = LabeledCounter<Kind>(
        "casecluster_model_requests_total",
        "Requests to the model endpoints.",
        by: "endpoint"
    )
    private let failures = LabeledCounter<Kind>(
        "casecluster_model_failures_total",
        "Requests to the model endpoints that failed, timed out or returned nonsense.",
        by: "endpoint"
    )

    init(accounts: MailAccounts, metrics: MetricRegistry, log: RateLimitedLogger) {
        (self.accounts, self.log) = (accounts, log)
        metrics.register(requests, failures)
    }

    func endpoint(_ kind: Kind) -> ModelEndpoint {
        let settings = accounts.context.system.machine.version.state.settings
        return kind == .embeddings ? settings.embeddings : settings.languageModel
    }

    // MARK: Embeddings

    /// Nil if no embedding endpoint is set.
    var embeddingSpace: EmbeddingSpace? {
        let endpoint = endpoint(.embeddings)
        return endpoint.isSet ? state.withLock { Self.space(of: endpoint, $0) } : nil
    }

    /// Embeds at most `textsMax` texts, for work that no page waits for.
    func embed(_ texts: [String]) async throws(EndpointError) -> Embeddings {
        // Success says nothing about the speed that pages need, so it ends no failure.
        try await attempt(.embeddings, endsFailure: false) { endpoint throws(EndpointError) in
            try await embed(texts, at: endpoint, forBackground, Self.backgroundTimeout)
        }
    }

    /// Embeds at most `textsMax` texts within `pageTimeout`. Returns nil without waiting if the
    /// endpoint is not set, is busy, or failed last time.
    func embedAtOnce(_ texts: [String]) async -> Embeddings? {
        guard failure(of: .embeddings) == nil else { return nil }
        // `attempt` records the error, and the caller does without.
        return try? await attempt(.embeddings) { endpoint throws(EndpointError) in
            try await embed(texts, at: endpoint, forPages, Self.pageTimeout)
        }
    }

    private func embed(
        _ texts: [String],
        at endpoint: ModelEndpoint,
        _ connections: EndpointConnections,
        _ timeout: Duration,
        acceptsNewModel: Bool = false
    ) async throws(EndpointError) -> Embeddings {
        precondition(texts.count <= Self.textsMax)
        guard !texts.isEmpty else {
            return Embeddings(space: state.withLock { Self.space(of: endpoint, $0) }, vectors: [])
        }
        // Servers refuse an empty text.
        let inputs = texts.map {
            $0.isEmpty ? "-" : String($0.unicodeScalars.prefix(Self.textScalarsMax))
        }
        let body = try await connections.post(
            .init(
                url: OpenAIFormat.url(of: "embeddings", at: endpoint.url),
                key: try await key(of: endpoint),
                body: OpenAIFormat.embeddingsRequest(inputs, model: endpoint.model),
                timeout: timeout,
                responseBytesMax: texts.count * Self.vectorBytesMax
            )
        )
        let vectors = try OpenAIFormat.vectors(in: body, count: texts.count)
        let space: EmbeddingSpace? = state.withLock { state in
            if let known = state.dimensions, known.space == Self.space(of: endpoint, state),
                known.count != vectors[0].count
            {
                guard acceptsNewModel else { return nil }
                state.generation += 1
            }
            let space = Self.space(of: endpoint, state)
            state.dimensions = (space, vectors[0].count)
            return space
        }
        guard let space else { throw .nonsense("has other dimensions than before") }
        return Embeddings(space: space, vectors: vectors)
    }

    private static func space(of endpoint: ModelEndpoint, _ state: State) -> EmbeddingSpace {
        EmbeddingSpace(url: endpoint.url, model: endpoint.model, generation: state.generation)
    }

    // MARK: The language model

    /// Returns the model's answer, which is not empty and not to be trusted.
    func complete(
        instructions: String,
        material: String,
        tokensMax: Int
    ) async throws(EndpointError) -> String {
        try await attempt(.languageModel) { endpoint throws(EndpointError) in
            let text = try await complete(
                (instructions, material, tokensMax),
                at: endpoint,
                Self.completionTimeout
            )
            guard !text.isEmpty else { throw .nonsense("has no text") }
            return text
        }
    }

    private func complete(
        _ prompt: (instructions: String, material: String, tokensMax: Int),
        at endpoint: ModelEndpoint,
        _ timeout: Duration
    ) async throws(EndpointError) -> String {
        let body = try await forCompletions.post(
            .init(
                url: OpenAIFormat.url(of: "chat/completions", at: endpoint.url),
                key: try await key(of: endpoint),
                body: OpenAIFormat.chatRequest(
                    instructions: prompt.instructions,
                    material: prompt.material,
                    model: endpoint.model,
                    tokensMax: prompt.tokensMax,
                    at: endpoint.url
                ),
                timeout: timeout,
                responseBytesMax: Self.completionBytesMax
            )
        )
        return try OpenAIFormat.completion(in: body)
    }

    // MARK: Health

    /// The reason why the endpoint's last request failed, in English. Nil if it works.
    func failure(of kind: Kind) -> String? { health(of: kind)?.failure?.description }

    var problems: [Problem] {
        Kind.allCases.compactMap { kind in
            guard let health = health(of: kind), health.failures >= Self.failuresMax,
                let failure = health.failure
            else { return nil }
            return Problem(kind == .embeddings ? .embeddings : .languageModel, "\(failure)")
        }
    }

    /// Sends a short request without anybody's data.
    func probe(_ kind: Kind) async throws(EndpointError) {
        try await attempt(kind) { endpoint throws(EndpointError) in
            guard kind == .embeddings else {
                let prompt = ("Answer with one word.", "Hello", 16)
                _ = try await complete(prompt, at: endpoint, Self.backgroundTimeout)
                return
            }
            _ = try await embed(
                ["Where is my order?"],
                at: endpoint,
                forPages,
                Self.pageTimeout,
                acceptsNewModel: true
            )
        }
    }

    /// Gives the embedding endpoint time to load its model, as Ollama does at the first request.
    func warmUp() async throws(EndpointError) {
        try await attempt(.embeddings, endsFailure: false) { endpoint throws(EndpointError) in
            _ = try await embed(
                ["Hello"],
                at: endpoint,
                forBackground,
                Self.backgroundTimeout,
                acceptsNewModel: true
            )
        }
    }

    /// Probes each endpoint while it fails. Runs until its task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            for kind in Kind.allCases { group.addTask { await self.watch(kind) } }
        }
    }

    private func watch(_ kind: Kind) async {
        let alarm = JobAlarm()
        while await accounts.context.wait(for: alarm, after: .zero) {
            var wait = Duration.seconds(1)
            while failure(of: kind) != nil, await pause(wait) {
                // `attempt` records the outcome.
                if case .slow = health(of: kind)?.failure, kind == .embeddings {
                    try? await warmUp()
                }
                if failure(of: kind) != nil { try? await probe(kind) }
                wait = min(wait * 2, Self.probePauseMax)
            }
        }
    }

    private func health(of kind: Kind) -> Health? {
        let endpoint = endpoint(kind)
        return state.withLock { $0.health[kind] }.flatMap { $0.endpoint == endpoint ? $0 : nil }
    }

    /// Runs a request, and records its outcome.
    private func attempt<Value>(
        _ kind: Kind,
        endsFailure: Bool = true,
        _ request: (ModelEndpoint) async throws(EndpointError) -> Value
    ) async throws(EndpointError) -> Value {
        let endpoint = endpoint(kind)
        guard endpoint.isSet else { throw .notSet }
        do throws(EndpointError) {
            let value = try await request(endpoint)
            requests.add(kind)
            if endsFailure { record(nil, of: kind, at: endpoint) }
            return value
        } catch {
            guard error.isEndpointsFault else { throw error }
            requests.add(kind)
            failures.add(kind)
            record(error, of: kind, at: endpoint)
            log.notice(
                "a request to a model endpoint failed",
                metadata: ["endpoint": "\(kind.rawValue)", "reason": "\(error)"]
            )
            throw error
        }
    }

    private func record(_ failure: EndpointError?, of kind: Kind, at endpoint: ModelEndpoint) {
        // A slow request may end after the settings have changed.
        guard endpoint == self.endpoint(kind) else { return }
        let hadFailed = self.failure(of: kind) != nil
        // The probes begin with a failure, and `ArticleVectors` waits for its end.
        defer { if hadFailed || failure != nil { accounts.context.alarms.ringAll() } }
        state.withLock {
            let before = $0.health[kind].flatMap { $0.endpoint == endpoint ? $0.failures : nil }
            $0.health[kind] = Health(
                endpoint: endpoint,
                failure: failure,
                failures: failure == nil ? 0 : (before ?? 0) + 1
            )
        }
    }

    private func key(of endpoint: ModelEndpoint) async throws(EndpointError) -> String {
        do { return try await accounts.open(endpoint.sealedKey) } catch { throw .noKey }
    }
}
