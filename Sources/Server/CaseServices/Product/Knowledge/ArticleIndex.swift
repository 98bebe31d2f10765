import CaseDirectory
import CaseKnowledge
import Mail
import NIOPosix
import Primitives
import ShardRuntime
import Synchronization

/// The readers of suggestions. It selects the articles from which everything is computed.
enum Readers: Sendable {
    /// Public articles alone.
    case customers
    /// All articles.
    case staff
}

/// The articles that some readers may see, and a matcher that knows no others. Scores and
/// the weights of words therefore tell a customer nothing about internal articles.
struct ReadableArticles: Sendable {
    /// In the order of the matcher's scores.
    let articles: [ArticleRecord]
    let matcher: Matcher
    /// Each article's language: the one that its author chose, or else the one that its words show.
    private let languages: [String?]

    /// The beginning of a text is enough to tell its language.
    private static let languageSampleMax = 400

    fileprivate init(_ all: [ArticleRecord], for readers: Readers, _ index: PieceIndex<ArticleKey>)
    {
        articles = all.filter { readers == .staff || $0.isPublic }
        matcher = index.matcher(for: articles.map(ArticleKey.init))
        languages = articles.map {
            LanguageHint.code(ofTag: $0.language)
                ?? LanguageHint.code(
                    ofText: "\($0.title) \($0.text.prefix(Self.languageSampleMax))"
                )
        }
    }

    /// Ranks the articles that are in the question's language. `language` is the reader's language
    /// tag, for a question that is too short to tell, and may be empty.
    func ranking(
        for question: Question,
        language: String = "",
        vectors: (question: [[Float]], articles: [[Float]])?,
        limit: Int
    ) -> Ranking {
        let languages = Ranking.Languages(
            written: LanguageHint.code(ofText: question.text),
            preferred: LanguageHint.code(ofTag: language),
            articles: languages
        )
        return Ranking(question, by: matcher, vectors: vectors, limit: limit, languages: languages)
    }
}

/// Names one version of an article. A name that is removed and added again starts at version 1, so
/// the time is part of the key.
struct ArticleKey: Hashable, Sendable {
    private let name: String
    private let version: UInt64
    private let changedAt: Timestamp

    init(_ article: ArticleRecord) {
        (name, version, changedAt) = (article.name, article.version, article.updatedAt)
    }
}

extension ArticleText {
    init(_ article: ArticleRecord) {
        self.init(title: article.title, questions: article.questions, body: article.text)
    }
}

/// This node's index of the articles. It never answers from an older state than the caller's: a
/// caller that comes right after a change waits until the changed blocks are cut again.
final class ArticleIndex: Sendable {
    static let roundPause = Duration.milliseconds(500)

    private struct Built {
        let version: UInt64
        let forStaff: ReadableArticles
        let forCustomers: ReadableArticles

        subscript(readers: Readers) -> ReadableArticles {
            readers == .staff ? forStaff : forCustomers
        }
    }

    private let built = Mutex<Built?>(nil)
    /// Only the holder of `building` uses it.
    private let pieces = Mutex(PieceIndex<ArticleKey>())
    private let building = KeyedLock()

    func articles(for readers: Readers, _ context: ServiceContext) async throws -> ReadableArticles
    {
        let needed = context.system.machine.state.articlesVersion
        if let current = current(since: needed) { return current[readers] }
        await building.enter("")
        defer { building.leave("") }
        if let current = current(since: needed) { return current[readers] }
        // Free the old blocks first, so that replacing all articles does not double the memory.
        built.withLock { $0 = nil }
        let state = context.system.machine.state
        // Cutting 32 MB takes more than a second, which no event loop or reader thread can spare.
        let new = try await NIOThreadPool.singleton.runIfActive { self.build(state) }
        built.withLock { $0 = new }
        return new[readers]
    }

    /// Builds the index ahead of the first question after a change. Runs until it is cancelled.
    func run(_ context: ServiceContext) async {
        var seen: UInt64 = 0
        let alarm = JobAlarm()
        while await context.wait(for: alarm, after: Self.roundPause) {
            let version = context.system.machine.state.articlesVersion
            // An import is still running if the version has changed again.
            defer { seen = version }
            if version != seen { alarm.ring() }
            guard version > 0, version == seen else { continue }
            // The only error is this task's cancellation.
            _ = try? await articles(for: .staff, context)
        }
    }

    private func current(since version: UInt64) -> Built? {
        built.withLock { $0 }.flatMap { $0.version >= version ? $0 : nil }
    }

    private func build(_ state: SystemState) -> Built {
        defer { releaseFreeMemory() }
        return pieces.withLock { index in
            let all = state.articles
            index.update(to: all.map(ArticleKey.init)) { ArticleText(all[$0]) }
            return Built(
                version: state.articlesVersion,
                forStaff: ReadableArticles(all, for: .staff, index),
                forCustomers: ReadableArticles(all, for: .customers, index)
            )
        }
    }
}
