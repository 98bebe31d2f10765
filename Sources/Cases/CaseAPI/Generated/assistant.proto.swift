// Written by Protocol/generate from casecluster/v1/assistant.proto. Do not edit.

import Primitives

/// A question, as a text or as a case.
public struct SuggestRequest: Hashable, Sendable, CallMessage {
    /// The question. Only its first 2,048 bytes count, and no quoted email or signature.
    public var text: String = ""
    /// Instead of `text`: a case that the caller may read. Not for customers.
    package var caseIDText: String = ""
    /// The most articles to return, from 1 to 20. The default is 3.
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
    /// The best article first. Empty for a greeting, and if no article in the question's language
    /// resembles it enough.
    public var articles: [Suggestion] = []
    /// The way in which the scores were computed.
    public var scoring: Scoring?
    /// For a case: the customer's words that were matched, without quoted email or signature.
    public var question: String = ""
    /// The number of articles that were compared.
    public var articleCount: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.articleCount)
        writer.plain(5, self.question)
        writer.optional(3, self.scoring)
        writer.repeated(1, self.articles)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.articles = try reader.repeated(1)
        self.scoring = try reader.known(3)
        self.question = try reader.plain(5)
        self.articleCount = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 3: "scoring", 5: "question", 6: "article_count"] }
}

/// An article that matches a question.
public struct Suggestion: Hashable, Sendable, CallMessage {
    /// The article's slug.
    public var slug: String = ""
    /// The article's title.
    public var title: String = ""
    /// The article's version.
    public var version: UInt64 = 0
    /// The article's language as a code, such as `sv`.
    public var language: String = ""
    /// True if customers may read the article.
    public var `public`: Bool = false
    /// True if the AI agent may offer the article: it is public, has a text, is approved for that, and
    /// is no sample.
    public var aiApproved: Bool = false
    /// The similarity to the question, from 0 to 1,000.
    public var score: UInt32 = 0
    /// The article's text in Markdown, if the request asked for it.
    public var text: String = ""
    /// True for a made-up article from the samples, which no person has edited.
    public var isSample: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.isSample)
        writer.plain(8, self.text)
        writer.plain(7, self.score)
        writer.plain(6, self.aiApproved)
        writer.plain(5, self.public)
        writer.plain(4, self.language)
        writer.plain(3, self.version)
        writer.plain(2, self.title)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.title = try reader.plain(2)
        self.version = try reader.plain(3)
        self.language = try reader.plain(4)
        self.public = try reader.plain(5)
        self.aiApproved = try reader.plain(6)
        self.score = try reader.plain(7)
        self.text = try reader.plain(8)
        self.isSample = try reader.plain(9)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "title", 3: "version", 4: "language", 5: "public", 6: "ai_approved", 7: "score", 8: "text", 9: "is_sample"] }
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

/// A question whose correct article is known.
public struct KnownQuestion: Hashable, Sendable, CallMessage {
    /// The question, as in `SuggestRequest.text`.
    public var text: String = ""
    /// The correct article's slug. If no article has it, no suggestion is correct.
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
    /// The number of articles.
    public var articleCount: UInt32 = 0
    /// True if an embedding endpoint is set.
    public var hasEndpoint: Bool = false
    /// The number of articles whose embedding this node does not have yet.
    public var embeddingsMissing: UInt32 = 0
    /// The reason why the endpoint's last call failed, in English. Null if it succeeded.
    public var endpointError: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.endpointError)
        writer.plain(6, self.embeddingsMissing)
        writer.plain(5, self.hasEndpoint)
        writer.plain(4, self.articleCount)
        writer.optional(2, self.scoring)
        writer.repeated(1, self.outcomes)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.outcomes = try reader.repeated(1)
        self.scoring = try reader.known(2)
        self.articleCount = try reader.plain(4)
        self.hasEndpoint = try reader.plain(5)
        self.embeddingsMissing = try reader.plain(6)
        self.endpointError = try reader.plain(7)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "outcomes", 2: "scoring", 4: "article_count", 5: "has_endpoint", 6: "embeddings_missing", 7: "endpoint_error"] }
}

/// The rank that a question's correct article got.
public struct QuestionOutcome: Hashable, Sendable, CallMessage {
    /// True if the correct article exists.
    public var hasArticle: Bool = false
    /// The correct article's rank among the suggestions, from 1 to 3. 0 if it is not among them.
    public var rank: UInt32 = 0
    /// True if the question got any suggestion.
    public var isOffered: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.isOffered)
        writer.plain(2, self.rank)
        writer.plain(1, self.hasArticle)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.hasArticle = try reader.plain(1)
        self.rank = try reader.plain(2)
        self.isOffered = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "has_article", 2: "rank", 3: "is_offered"] }
}

/// A case to draft a reply for.
public struct DraftRequest: Hashable, Sendable, CallMessage {
    /// A case that the caller may read.
    package var caseIDText: String = ""
    /// The slugs of at most three public articles to draft from. Without any, the three that match the
    /// customer's last message best.
    public var articles: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.articles)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.articles = try reader.repeated(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "articles"] }

    /// A case that the caller may read.
    public var caseID: CaseID {
        get { CaseID(caseIDText) ?? .zero }
        set { caseIDText = newValue.description }
    }
}

/// A case to summarize.
public struct SummarizeRequest: Hashable, Sendable, CallMessage {
    /// A case that the caller may read.
    package var caseIDText: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id"] }

    /// A case that the caller may read.
    public var caseID: CaseID {
        get { CaseID(caseIDText) ?? .zero }
        set { caseIDText = newValue.description }
    }
}

/// The words of a language model. They may be wrong, and a person must read them before use.
public struct ModelText: Hashable, Sendable, CallMessage {
    /// The draft or the summary as plain text, without citations such as `[1]`.
    public var text: String = ""
    /// The same text for display, with its citations, and cut where a mark begins or ends.
    public var parts: [TextPart] = []
    /// For a draft: the articles that the model was given.
    public var sources: [DraftSource] = []
    /// `next_step` in pieces, like `parts`.
    public var nextStepParts: [TextPart] = []
    /// For a summary: the proposed next step. Null if the model named none.
    public var nextStep: String = ""
    /// The numbers, links and other facts of `text` and `next_step` that are in no source.
    public var unsupported: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(401, self.unsupported)
        writer.plain(400, self.nextStep)
        writer.repeated(4, self.nextStepParts)
        writer.repeated(3, self.sources)
        writer.repeated(2, self.parts)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.parts = try reader.repeated(2)
        self.sources = try reader.repeated(3)
        self.nextStepParts = try reader.repeated(4)
        self.nextStep = try reader.plain(400)
        self.unsupported = try reader.repeated(401)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "parts", 3: "sources", 4: "next_step_parts", 400: "next_step", 401: "unsupported"] }
}

/// A piece of a language model's text.
public struct TextPart: Hashable, Sendable, CallMessage {
    /// The piece as the model wrote it.
    public var text: String = ""
    /// True for a number, a date, an address or a link that stands in no source.
    public var isUnsupported: Bool = false
    /// If the piece is a citation such as `[2]`: the source's number. Else null.
    public var source: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.source)
        writer.plain(2, self.isUnsupported)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.isUnsupported = try reader.plain(2)
        self.source = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "is_unsupported", 3: "source"] }
}

/// An article that a draft was made from.
public struct DraftSource: Hashable, Sendable, CallMessage {
    /// The number by which the draft cites the article, from 1.
    public var number: UInt32 = 0
    /// The article's slug.
    public var slug: String = ""
    /// The article's title.
    public var title: String = ""
    /// The article's version.
    public var version: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.version)
        writer.plain(3, self.title)
        writer.plain(2, self.slug)
        writer.plain(1, self.number)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.number = try reader.plain(1)
        self.slug = try reader.plain(2)
        self.title = try reader.plain(3)
        self.version = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "number", 2: "slug", 3: "title", 4: "version"] }
}

/// Has no fields.
public struct TestEndpointsRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The outcome of a test of the model endpoints.
public struct TestEndpointsResponse: Hashable, Sendable, CallMessage {
    /// One outcome for each endpoint that is set.
    public var endpoints: [EndpointTest] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.endpoints)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.endpoints = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "endpoints"] }
}

/// The outcome of a test of one model endpoint.
public struct EndpointTest: Hashable, Sendable, CallMessage {
    /// The setting with the endpoint's URL: `embedding-url` or `model-url`.
    public var setting: String = ""
    /// The reason why the request failed, in English. Null if it succeeded.
    public var error: String = ""
    /// The time that the request took, in milliseconds.
    public var milliseconds: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.milliseconds)
        writer.plain(2, self.error)
        writer.plain(1, self.setting)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.setting = try reader.plain(1)
        self.error = try reader.plain(2)
        self.milliseconds = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "setting", 2: "error", 3: "milliseconds"] }
}

/// The methods of `casecluster.v1.Assistant`.
package enum AssistantMethods {
    package static let suggest = ProtocolMethod<SuggestRequest, Suggestions>(path: "/casecluster.v1.Assistant/Suggest")
    package static let evaluate = ProtocolMethod<EvaluateRequest, EvaluateResponse>(path: "/casecluster.v1.Assistant/Evaluate")
    package static let draftReply = ProtocolMethod<DraftRequest, ModelText>(path: "/casecluster.v1.Assistant/DraftReply")
    package static let summarize = ProtocolMethod<SummarizeRequest, ModelText>(path: "/casecluster.v1.Assistant/Summarize")
    package static let testEndpoints = ProtocolMethod<TestEndpointsRequest, TestEndpointsResponse>(path: "/casecluster.v1.Assistant/TestEndpoints")
}
