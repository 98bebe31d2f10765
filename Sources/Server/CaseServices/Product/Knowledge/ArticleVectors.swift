import CaseDirectory
import CaseKnowledge
import ShardRuntime
import Synchronization

/// This node's embeddings of the articles, one vector for each. They are fetched in the background,
/// one article at a time, and not stored: the model behind a URL may change between two starts.
final class ArticleVectors: Sendable {
    /// The vectors of a list of articles.
    struct Complete: Sendable {
        let endpoints: ModelEndpoints
        let space: EmbeddingSpace
        let vectors: [[Float]]
    }

    /// The pause after a failed request, which keeps a refused article from costing much.
    private static let retryPause = Duration.seconds(5)

    private struct State {
        /// Set while `run` runs.
        var endpoints: ModelEndpoints?
        var space: EmbeddingSpace?
        var vectors: [ArticleKey: [Float]] = [:]
    }

    private let state = Mutex(State())

    /// The reason why the endpoint's last request failed. Nil if it works.
    var failure: String? { state.withLock { $0.endpoints }?.failure(of: .embeddings) }

    /// Returns the vectors of all `articles`. Returns nil if one is missing or the endpoint fails,
    /// because scores of two kinds can't be compared.
    func complete(for articles: [ArticleRecord]) -> Complete? {
        let state = state.withLock { $0 }
        guard let endpoints = state.endpoints, let space = endpoints.embeddingSpace,
            space == state.space, failure == nil, !articles.isEmpty
        else { return nil }
        let vectors = articles.compactMap { state.vectors[ArticleKey($0)] }
        guard vectors.count == articles.count else { return nil }
        return Complete(endpoints: endpoints, space: space, vectors: vectors)
    }

    func missingCount(of articles: [ArticleRecord]) -> Int {
        let state = state.withLock { $0 }
        guard state.space == state.endpoints?.embeddingSpace else { return articles.count }
        return articles.count { state.vectors[ArticleKey($0)] == nil }
    }

    /// Keeps the vectors up to date. Runs until it is cancelled.
    func run(_ context: ServiceContext, _ endpoints: ModelEndpoints) async {
        state.withLock { $0.endpoints = endpoints }
        defer { state.withLock { $0 = State() } }
        var done: (version: UInt64, space: EmbeddingSpace?) = (0, nil)
        let alarm = JobAlarm()
        while await context.wait(for: alarm, after: ArticleIndex.roundPause) {
            let (directory, space) = (context.system.machine.state, endpoints.embeddingSpace)
            // The probes of `ModelEndpoints` find out when a failed endpoint works again.
            guard done != (directory.articlesVersion, space), failure == nil else { continue }
            alarm.ring()
            do {
                try await fetch(directory.articles, in: space, from: endpoints)
                done = (directory.articlesVersion, space)
            } catch {
                // `ModelEndpoints` has logged the error, and reports it as a problem.
                _ = await pause(Self.retryPause)
            }
        }
    }

    private func fetch(
        _ articles: [ArticleRecord],
        in space: EmbeddingSpace?,
        from endpoints: ModelEndpoints
    ) async throws(EndpointError) {
        let keys = Set(articles.map(ArticleKey.init))
        let missing = state.withLock { state in
            let isSame = state.space == space
            state.vectors = state.vectors.filter { isSame && keys.contains($0.key) }
            state.space = space
            return articles.filter { state.vectors[ArticleKey($0)] == nil }
        }
        guard space != nil else { return }
        for article in missing.filter(\.isPublic) + missing.filter({ !$0.isPublic }) {
            let found = try await endpoints.embed(Embedding.texts(of: ArticleText(article)))
            // The settings have changed, so the next round starts anew.
            guard found.space == space else { return }
            let mean = Embedding.mean(of: found.vectors)
            state.withLock { $0.vectors[ArticleKey(article)] = mean }
        }
    }
}
