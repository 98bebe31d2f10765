// Written by Protocol/generate from casecluster/v1/assistant_reports.proto. Do not edit.

import Primitives

/// One of the numbers in a report.
public enum AssistedKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// An AI agent offered articles.
    case answered = 1
    /// The customer accepted its answer.
    case resolved = 2
    /// The case went on to people.
    case handedOver = 3
    /// An agent put an article into a reply. Needs `article`.
    case inserted = 4
    /// An AI agent has had the case, or offered articles in it. This and the next three kinds take no
    /// `article`.
    case handled = 5
    /// It still has the case.
    case working = 6
    /// The customer closed the case without accepting an answer.
    case ended = 7
    /// The acknowledgement offered articles, and people have had the case from the start.
    case acknowledged = 8

    public var label: String {
        switch self {
        case .answered: "answered"
        case .resolved: "resolved"
        case .handedOver: "handed-over"
        case .inserted: "inserted"
        case .handled: "handled"
        case .working: "working"
        case .ended: "ended"
        case .acknowledged: "acknowledged"
        }
    }
}

/// The period of a report.
public struct AssistantReportRequest: Hashable, Sendable, CallMessage {
    /// The number of days, at most 366. The default is 30.
    public var days: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.days)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.days = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "days"] }
}

/// A period, and a page of a list about it.
public struct AssistantListRequest: Hashable, Sendable, CallMessage {
    /// The number of days, at most 366. The default is 30.
    public var days: UInt32 = 0
    /// The most items on the page, from 1 to 500. The default is 500.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.days)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.days = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "days", 2: "page_size", 3: "page_token"] }
}

/// The work of AI agents in a period, and the built-in one's present state.
public struct AssistantReport: Hashable, Sendable, CallMessage {
    /// The number of days that the report covers.
    public var days: UInt32 = 0
    /// The cases that an AI agent has had, or offered articles in: the sum of `resolved`,
    /// `handed_over`, `ended`, `working` and `acknowledged`.
    public var handled: UInt64 = 0
    /// The cases in which it offered articles.
    public var answered: UInt64 = 0
    /// The cases that the customer closed by saying that it helped, before a person had replied.
    public var resolved: UInt64 = 0
    /// The cases that it had, and that went on to people.
    public var handedOver: UInt64 = 0
    /// The cases that the customer closed without accepting an answer.
    public var ended: UInt64 = 0
    /// The cases that it still has.
    public var working: UInt64 = 0
    /// The hand-overs by reason, the most frequent first.
    public var handOvers: [HandOverCount] = []
    /// The articles that were used, the most used first.
    public var articles: [ArticleCounts] = []
    /// The queues in which the built-in AI agent answers.
    public var queues: [String] = []
    /// The number of articles.
    public var articleCount: UInt32 = 0
    /// The number of public articles.
    public var publicCount: UInt32 = 0
    /// The number of articles that the AI agent may send to real customers.
    public var aiApprovedCount: UInt32 = 0
    /// The number of made-up articles from the samples, which no person has edited.
    public var sampleCount: UInt32 = 0
    /// The other cases whose acknowledgement offered articles. People have had them from the start.
    public var acknowledged: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(370, self.acknowledged)
        writer.plain(18, self.sampleCount)
        writer.plain(17, self.aiApprovedCount)
        writer.plain(16, self.publicCount)
        writer.plain(15, self.articleCount)
        writer.repeated(14, self.queues)
        writer.repeated(9, self.articles)
        writer.repeated(8, self.handOvers)
        writer.plain(7, self.working)
        writer.plain(6, self.ended)
        writer.plain(5, self.handedOver)
        writer.plain(4, self.resolved)
        writer.plain(3, self.answered)
        writer.plain(2, self.handled)
        writer.plain(1, self.days)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.days = try reader.plain(1)
        self.handled = try reader.plain(2)
        self.answered = try reader.plain(3)
        self.resolved = try reader.plain(4)
        self.handedOver = try reader.plain(5)
        self.ended = try reader.plain(6)
        self.working = try reader.plain(7)
        self.handOvers = try reader.repeated(8)
        self.articles = try reader.repeated(9)
        self.queues = try reader.repeated(14)
        self.articleCount = try reader.plain(15)
        self.publicCount = try reader.plain(16)
        self.aiApprovedCount = try reader.plain(17)
        self.sampleCount = try reader.plain(18)
        self.acknowledged = try reader.plain(370)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "days", 2: "handled", 3: "answered", 4: "resolved", 5: "handed_over", 6: "ended", 7: "working", 8: "hand_overs", 9: "articles", 14: "queues", 15: "article_count", 16: "public_count", 17: "ai_approved_count", 18: "sample_count", 370: "acknowledged"] }
}

/// The number of hand-overs for one reason.
public struct HandOverCount: Hashable, Sendable, CallMessage {
    /// The reason.
    public var reason: HandOverReason?
    /// The number of cases.
    public var count: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.count)
        writer.optional(1, self.reason)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.reason = try reader.known(1)
        self.count = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "reason", 2: "count"] }
}

/// The use of one article.
public struct ArticleCounts: Hashable, Sendable, CallMessage {
    /// The article's slug.
    public var slug: String = ""
    /// Its title. Null if the article has been removed.
    public var title: String = ""
    /// The cases in which an AI agent offered it.
    public var answered: UInt64 = 0
    /// Those of them in which the customer said that an offered article helped.
    public var resolved: UInt64 = 0
    /// Those of them that went on to people.
    public var handedOver: UInt64 = 0
    /// The cases in which an agent put it into a reply.
    public var inserted: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.inserted)
        writer.plain(5, self.handedOver)
        writer.plain(4, self.resolved)
        writer.plain(3, self.answered)
        writer.plain(2, self.title)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.title = try reader.plain(2)
        self.answered = try reader.plain(3)
        self.resolved = try reader.plain(4)
        self.handedOver = try reader.plain(5)
        self.inserted = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "title", 3: "answered", 4: "resolved", 5: "handed_over", 6: "inserted"] }
}

/// The use of articles in a period.
public struct ArticleCountsResponse: Hashable, Sendable, CallMessage {
    /// The articles that were used, the most used first.
    public var articles: [ArticleCounts] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.articles)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.articles = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 2: "next_page_token"] }
}

/// Selects the cases behind a number.
public struct AssistedCasesRequest: Hashable, Sendable, CallMessage {
    /// The number of days, at most 366. The default is 30.
    public var days: UInt32 = 0
    /// The report's number whose cases are listed.
    public var kind: AssistedKind?
    /// The slug of an article, for its own number.
    public var article: String = ""
    /// Selects the hand-overs for one reason. Not together with `article`.
    public var reason: HandOverReason?
    /// The most cases on the page, from 1 to 100. The default is 50.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.pageSize)
        writer.plain(5, self.pageToken)
        writer.optional(4, self.reason)
        writer.plain(3, self.article)
        writer.optional(2, self.kind)
        writer.plain(1, self.days)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.days = try reader.plain(1)
        self.kind = try reader.known(2)
        self.article = try reader.plain(3)
        self.reason = try reader.known(4)
        self.pageToken = try reader.plain(5)
        self.pageSize = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "days", 2: "kind", 3: "article", 4: "reason", 6: "page_size", 5: "page_token"] }
}

/// A page of cases.
public struct AssistedCasesResponse: Hashable, Sendable, CallMessage {
    /// The cases, newest first.
    public var cases: [Case] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.cases)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cases = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cases", 2: "next_page_token"] }
}

/// The questions that no article answers.
public struct OpenQuestionsResponse: Hashable, Sendable, CallMessage {
    /// Groups of similar questions, the largest first.
    public var groups: [QuestionGroup] = []
    /// True if only the newest cases of the period were read.
    public var isLimited: Bool = false
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.nextPageToken)
        writer.plain(2, self.isLimited)
        writer.repeated(1, self.groups)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.groups = try reader.repeated(1)
        self.isLimited = try reader.plain(2)
        self.nextPageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "groups", 2: "is_limited", 3: "next_page_token"] }
}

/// Questions that resemble each other.
public struct QuestionGroup: Hashable, Sendable, CallMessage {
    /// The questions, newest first.
    public var questions: [OpenQuestion] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.questions)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.questions = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "questions"] }
}

/// A customer's question, as the case holds it now.
public struct OpenQuestion: Hashable, Sendable, CallMessage {
    /// The case.
    package var caseIDText: String = ""
    /// The number of the entry that holds the question.
    public var entry: UInt64 = 0
    /// The beginning of the question, on one line.
    public var text: String = ""
    /// The time at which the case was created.
    package var createdAtMs: Int64 = 0
    /// True if the AI agent offered articles, which did not help.
    public var wasAnswered: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.wasAnswered)
        writer.plain(4, self.createdAtMs)
        writer.plain(3, self.text)
        writer.plain(2, self.entry)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.text = try reader.plain(3)
        self.createdAtMs = try reader.plain(4)
        self.wasAnswered = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "entry", 3: "text", 4: "created_at", 5: "was_answered"] }

    /// The case.
    public var caseID: CaseID {
        get { CaseID(caseIDText) ?? .zero }
        set { caseIDText = newValue.description }
    }
}

/// The methods of `casecluster.v1.AssistantReports`.
package enum AssistantReportsMethods {
    package static let report = ProtocolMethod<AssistantReportRequest, AssistantReport>(path: "/casecluster.v1.AssistantReports/Report")
    package static let countArticles = ProtocolMethod<AssistantListRequest, ArticleCountsResponse>(path: "/casecluster.v1.AssistantReports/CountArticles")
    package static let listCases = ProtocolMethod<AssistedCasesRequest, AssistedCasesResponse>(path: "/casecluster.v1.AssistantReports/ListCases")
    package static let listQuestions = ProtocolMethod<AssistantListRequest, OpenQuestionsResponse>(path: "/casecluster.v1.AssistantReports/ListQuestions")
}
