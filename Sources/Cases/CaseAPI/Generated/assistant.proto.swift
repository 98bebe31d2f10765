// Written by Protocol/generate from casecluster/v1/assistant.proto. Do not edit.

import Primitives

/// A question, as a text or as a case.
public struct SuggestRequest: Hashable, Sendable, CallMessage {
    /// The question. Only its first 4,096 bytes count, and no quoted mail or signature.
    public var text: String = ""
    /// Instead of `text`: a case that the caller may read. Not for customers.
    package var caseIDText: String = ""
    /// The most articles to return, from 1 to 20. 0 selects the default of 3.
    public var limit: UInt32 = 0
    /// True to get the result that a customer would get.
    public var publicOnly: Bool = false
    /// True to get each article's text too.
    public var withText: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.withText)
        writer.plain(4, self.publicOnly)
        writer.plain(3, self.limit)
        writer.plain(2, self.caseIDText)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.caseIDText = try reader.plain(2)
        self.limit = try reader.plain(3)
        self.publicOnly = try reader.plain(4)
        self.withText = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "case_id", 3: "limit", 4: "public_only", 5: "with_text"] }

    /// Instead of `text`: a case that the caller may read. Not for customers.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The articles that match a question.
public struct Suggestions: Hashable, Sendable, CallMessage {
    /// The best article first. Empty if no article resembles the question.
    public var articles: [Suggestion] = []
    /// The best article's score minus the second's, in thousandths. It measures the confidence.
    public var lead: UInt32 = 0
    /// The way in which the scores were computed.
    public var scoring: Scoring?
    /// The lead from which the AI agent answers, for this way of scoring, in thousandths.
    public var threshold: UInt32 = 0
    /// For a case: the customer's words that were matched, without quoted mail or signature.
    public var question: String = ""
    /// The number of articles that were compared.
    public var articleCount: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.articleCount)
        writer.plain(5, self.question)
        writer.plain(4, self.threshold)
        writer.optional(3, self.scoring)
        writer.plain(2, self.lead)
        writer.repeated(1, self.articles)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.articles = try reader.repeated(1)
        self.lead = try reader.plain(2)
        self.scoring = try reader.known(3)
        self.threshold = try reader.plain(4)
        self.question = try reader.plain(5)
        self.articleCount = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 2: "lead", 3: "scoring", 4: "threshold", 5: "question", 6: "article_count"] }
}

/// An article that matches a question.
public struct Suggestion: Hashable, Sendable, CallMessage {
    /// The article's ID.
    public var id: String = ""
    /// The article's title.
    public var title: String = ""
    /// The article's version.
    public var version: UInt64 = 0
    /// The article's language as a code, such as `sv`. May be empty.
    public var language: String = ""
    /// True if customers may read the article.
    public var isPublic: Bool = false
    /// True if the AI agent may send the article: it is public, has a text, and is approved for that.
    public var isSendable: Bool = false
    /// The similarity to the question, from 0 to 1,000.
    public var score: UInt32 = 0
    /// The article's text in Markdown, if the request asked for it.
    public var text: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(8, self.text)
        writer.plain(7, self.score)
        writer.plain(6, self.isSendable)
        writer.plain(5, self.isPublic)
        writer.plain(4, self.language)
        writer.plain(3, self.version)
        writer.plain(2, self.title)
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.title = try reader.plain(2)
        self.version = try reader.plain(3)
        self.language = try reader.plain(4)
        self.isPublic = try reader.plain(5)
        self.isSendable = try reader.plain(6)
        self.score = try reader.plain(7)
        self.text = try reader.plain(8)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "title", 3: "version", 4: "language", 5: "is_public", 6: "is_sendable", 7: "score", 8: "text"] }
}

/// Questions to measure the suggestions with.
public struct EvaluateRequest: Hashable, Sendable, CallMessage {
    /// At most 64 questions. Without any, the response only reports the state of the embeddings.
    public var questions: [KnownQuestion] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.questions)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.questions = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "questions"] }
}

/// A question whose right article is known.
public struct KnownQuestion: Hashable, Sendable, CallMessage {
    /// The question, as in `SuggestRequest.text`.
    public var text: String = ""
    /// The right article's ID. If no article has it, every answer to the question is wrong.
    public var article: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.article)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.article = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "article"] }
}

/// The outcome of some questions.
public struct EvaluateResponse: Hashable, Sendable, CallMessage {
    /// One outcome for each question, in the same order.
    public var outcomes: [QuestionOutcome] = []
    /// The way in which the scores were computed.
    public var scoring: Scoring?
    /// The lead from which the AI agent answers, for this way of scoring, in thousandths.
    public var threshold: UInt32 = 0
    /// The number of articles.
    public var articleCount: UInt32 = 0
    /// True if an embedding endpoint is set.
    public var hasEndpoint: Bool = false
    /// The number of articles whose embedding this node does not have yet.
    public var embeddingsMissing: UInt32 = 0
    /// The reason why the endpoint's last call failed, in English. Empty if it succeeded.
    public var endpointError: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.endpointError)
        writer.plain(6, self.embeddingsMissing)
        writer.plain(5, self.hasEndpoint)
        writer.plain(4, self.articleCount)
        writer.plain(3, self.threshold)
        writer.optional(2, self.scoring)
        writer.repeated(1, self.outcomes)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.outcomes = try reader.repeated(1)
        self.scoring = try reader.known(2)
        self.threshold = try reader.plain(3)
        self.articleCount = try reader.plain(4)
        self.hasEndpoint = try reader.plain(5)
        self.embeddingsMissing = try reader.plain(6)
        self.endpointError = try reader.plain(7)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "outcomes", 2: "scoring", 3: "threshold", 4: "article_count", 5: "has_endpoint", 6: "embeddings_missing", 7: "endpoint_error"] }
}

/// The place that a question's right article got.
public struct QuestionOutcome: Hashable, Sendable, CallMessage {
    /// True if the right article exists.
    public var hasArticle: Bool = false
    /// The right article's place among the suggestions, from 1 to 3. 0 if it is not among them.
    public var place: UInt32 = 0
    /// As `Suggestions.lead`.
    public var lead: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.lead)
        writer.plain(2, self.place)
        writer.plain(1, self.hasArticle)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.hasArticle = try reader.plain(1)
        self.place = try reader.plain(2)
        self.lead = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "has_article", 2: "place", 3: "lead"] }
}

/// The methods of `casecluster.v1.Assistant`.
package enum AssistantMethods {
    package static let suggest = ProtocolMethod<SuggestRequest, Suggestions>(path: "/casecluster.v1.Assistant/Suggest")
    package static let evaluate = ProtocolMethod<EvaluateRequest, EvaluateResponse>(path: "/casecluster.v1.Assistant/Evaluate")
}
