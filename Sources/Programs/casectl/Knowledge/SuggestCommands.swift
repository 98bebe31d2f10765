import ArgumentParser
import CaseClient
import CaseKnowledge

struct SuggestCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "suggest",
        abstract: "List the articles that match a question, or a case's last message.",
        discussion: """
            A greeting and a weak match get no article. The AI agent offers those that --public lists \
            and that it may send.

            EXAMPLES
              casectl assistant suggest where is my parcel
              casectl assistant suggest --public - < email.txt
              casectl assistant suggest --case ID
            """
    )

    @Argument(help: "The question, or - for standard input.")
    var question: [String] = []

    @Option(name: .customLong("case"), help: "A case's number or id, instead of a question.")
    var caseID: String?

    @Option(help: "At most this many articles, up to 20.")
    var limit: UInt32 = 3

    @Flag(name: .customLong("public"), help: "Match only public articles, as for a customer.")
    var publicOnly = false

    @OptionGroup var global: GlobalOptions

    func validate() throws {
        guard question.isEmpty != (caseID == nil) else {
            throw ValidationError("give either a question or --case")
        }
    }

    func run(_ session: Session) async throws {
        var request = SuggestRequest.with { ($0.limit, $0.publicOnly) = (limit, publicOnly) }
        request.text = question == ["-"] ? try Texts.read("-") : question.joined(separator: " ")
        request.caseID = try await session.caseID(ifGiven: caseID)
        let found = try await session.client.assistant.suggest(request, options: session.call)
        try session.show(found.json, Self.text(found))
    }

    private static func text(_ found: Suggestions) -> String {
        guard found.articleCount > 0 else { return "There are no articles to match.\n" }
        guard !found.articles.isEmpty else { return "No article matches.\n" }
        var table = Table("SCORE", "SLUG", "READERS", "TITLE")
        for article in found.articles {
            let readers =
                article.aiApproved ? "AI approved" : article.public ? "public" : "internal"
            table.add(decimals(article.score), article.slug, readers, article.title)
        }
        return table.text + "\nScored by \(method(of: found.scoring)).\n"
    }
}

struct EvaluateCommand: SessionCommand {
    static let configuration = CommandConfiguration(
        commandName: "evaluate",
        abstract: "Measure the suggestions on questions whose right article is known.",
        discussion: """
            FILE has the header "topic", a tab and "text". A topic names an article, as in \
            article import. The topic -, and a topic without an article, mean that no article is \
            right. All articles count, whatever their switches. Nothing is stored.

            Use questions that are not among the articles' example questions. With embedding-url, \
            the command first waits until the node has every article's embedding.

            JSON: "first" and "three" are percentages of the questions that have an article. \
            "offered_in_vain" is the percentage of the others that got a suggestion anyway.
            """
    )

    /// The most questions that the cluster takes in one call.
    private static let batchMax = 64
    /// The time without a new embedding after which the command does without them.
    private static let stallMax = Duration.seconds(60)
    /// The same, if the endpoint has failed. The node tries again within this time.
    private static let failureMax = Duration.seconds(20)

    @Argument(help: "A TSV file, or - for standard input.", completion: .file())
    var file: String

    @OptionGroup var global: GlobalOptions

    func run(_ session: Session) async throws {
        let topics = try TopicFile(file)
        guard !topics.rows.isEmpty else { throw Failure(.badInput, "\(topics.name): no questions") }
        var waiting = topics.rows.map { row in
            KnownQuestion.with {
                $0.text = String(row.text.unicodeScalars.prefix(Question.bytesMax))
                $0.article = row.topic == TopicFile.noTopic ? "" : Article.name(for: row.topic)
            }
        }[...]
        let state = try await awaitEmbeddings(session)
        var outcomes: [Evaluation.Outcome] = []
        while !waiting.isEmpty {
            let batch = Array(waiting.prefix(Self.batchMax))
            waiting = waiting.dropFirst(batch.count)
            let response = try await session.client.assistant.evaluate(batch)
            guard response.scoring == state.scoring else {
                let reason = response.endpointError.isEmpty ? "" : " (\(response.endpointError))"
                throw Failure(.unavailable, "the way of scoring has changed\(reason): try again")
            }
            outcomes += response.outcomes.map {
                .init(hasArticle: $0.hasArticle, place: Int($0.rank), isOffered: $0.isOffered)
            }
        }
        let evaluation = Evaluation(outcomes)
        if evaluation.answerableCount == 0 {
            Terminal.note("casectl: no topic names an article: see casectl article list")
        }
        try session.show(Self.json(evaluation, state), Self.text(evaluation, state))
    }

    /// Waits until the node scores in the way that it will keep, and returns its state.
    private func awaitEmbeddings(_ session: Session) async throws -> EvaluateResponse {
        var (missing, progressAt, toldAt) = (UInt32.max, ContinuousClock.now, ContinuousClock.now)
        while true {
            let state = try await session.client.assistant.evaluate([])
            guard state.hasEndpoint, state.scoring != .hybrid, state.articleCount > 0 else {
                return state
            }
            if state.embeddingsMissing < missing {
                (missing, progressAt) = (state.embeddingsMissing, .now)
            }
            let hasFailed = !state.endpointError.isEmpty
            guard .now - progressAt < (hasFailed ? Self.failureMax : Self.stallMax) else {
                let reason = hasFailed ? state.endpointError : "it makes no progress"
                Terminal.note("casectl: measuring without the embedding endpoint: \(reason)")
                return state
            }
            if .now - toldAt >= .seconds(2) {
                toldAt = .now
                let done =
                    "\(state.articleCount - state.embeddingsMissing) of \(state.articleCount)"
                Terminal.note("casectl: waiting for the articles' embeddings: \(done)")
            }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    private static func json(_ evaluation: Evaluation, _ state: EvaluateResponse) -> JSONValue {
        [
            "first": evaluation.percent(among: 1), "three": evaluation.percent(among: 3),
            "offered_in_vain": evaluation.percentOfferedInVain,
            "questions": evaluation.questionCount, "with_article": evaluation.answerableCount,
            "articles": state.articleCount, "scoring": name(of: state.scoring),
        ]
    }

    private static func text(_ evaluation: Evaluation, _ state: EvaluateResponse) -> String {
        """
        Articles: \(state.articleCount), scored by \(method(of: state.scoring))
        Questions: \(evaluation.questionCount), of which \(evaluation.answerableCount) have an article
        The right article is first: \(evaluation.percent(among: 1)) %
        The right article is among three: \(evaluation.percent(among: 3)) %
        A question without an article gets a suggestion: \(evaluation.percentOfferedInVain) %

        """
    }
}

private func fraction(_ thousandths: some BinaryInteger) -> Double { Double(thousandths) / 1_000 }

private func decimals(_ thousandths: some BinaryInteger) -> String {
    "\(thousandths / 1_000).\(String(1_000 + Int(thousandths) % 1_000).dropFirst())"
}

private func name(of scoring: Scoring?) -> String { scoring == .hybrid ? "hybrid" : "lexical" }

private func method(of scoring: Scoring?) -> String {
    scoring == .hybrid ? "pieces of words and embeddings" : "pieces of words"
}
