import CaseAPI
import CaseDirectory
import CaseKnowledge

extension ServiceContext {
    /// Suggests articles for a question, from this node's directory. Any text is valid. A greeting
    /// and a weak match get none. `language` is the reader's, if it is known.
    ///
    /// Without `embeds` it scores by pieces alone. Otherwise it waits for the embedding endpoint,
    /// if one is set and works, for at most `ModelEndpoints.pageTimeout`.
    func suggest(
        _ text: String,
        to readers: Readers,
        language: String = "",
        limit: Int = 3,
        withText: Bool = false,
        embeds: Bool = true
    ) async throws -> Suggestions {
        let question = Question(text)
        var readable = try await articleIndex.articles(for: readers, self)
        var embedded: Embeddings?
        if embeds, question.namesTopic,
            let known = articleVectors.complete(for: readable.articles)
        {
            embedded = await known.endpoints.embedAtOnce(Embedding.texts(of: question))
            // An article may have become internal meanwhile.
            readable = try await articleIndex.articles(for: readers, self)
        }
        let vectors = embedded.flatMap { embedded in
            articleVectors.complete(for: readable.articles).flatMap { known in
                known.space == embedded.space ? (embedded.vectors, known.vectors) : nil
            }
        }
        let ranking = readable.ranking(
            for: question,
            language: language,
            vectors: vectors,
            limit: limit
        )
        var result = Suggestions()
        result.articles = ranking.matches.map {
            Suggestion(readable.articles[$0.article], score: $0.score, withText: withText)
        }
        result.scoring = vectors == nil ? .lexical : .hybrid
        result.articleCount = UInt32(readable.articles.count)
        return result
    }
}

extension Suggestion {
    fileprivate init(_ article: ArticleRecord, score: Int, withText: Bool) {
        self.init()
        (slug, title, version) = (article.name, article.title, article.version)
        (language, self.public, aiApproved) = (
            article.language, article.isPublic, article.mayBeOffered
        )
        isSample = article.isSample
        (self.score, text) = (UInt32(score), withText ? article.text : "")
    }
}
