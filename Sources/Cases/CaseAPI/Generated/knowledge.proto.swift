// Written by Protocol/generate from casecluster/v1/knowledge.proto. Do not edit.

import Primitives

/// An answer to a question that customers ask. There can be 2,000, whose texts and example questions
/// have 32 MiB together.
public struct Article: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var slug: String = ""
        internal var title: String = ""
        internal var text: String = ""
        internal var language: String = ""
        internal var `public`: Bool = false
        internal var aiApproved: Bool = false
        internal var questions: [String] = []
        internal var version: UInt64 = 0
        internal var updatedBy: String = ""
        internal var updatedByName: String = ""
        internal var updatedAtMs: Int64 = 0
        internal var questionCount: UInt32 = 0
        internal var textBytes: UInt32 = 0
        internal var category: String = ""
        internal var position: UInt32 = 0
        internal var externalID: String = ""

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(102, self.externalID)
            writer.plain(101, self.position)
            writer.plain(100, self.category)
            writer.plain(13, self.textBytes)
            writer.plain(12, self.questionCount)
            writer.plain(11, self.updatedAtMs)
            writer.plain(10, self.updatedByName)
            writer.plain(9, self.updatedBy)
            writer.plain(8, self.version)
            writer.repeated(7, self.questions)
            writer.plain(6, self.aiApproved)
            writer.plain(5, self.public)
            writer.plain(4, self.language)
            writer.plain(3, self.text)
            writer.plain(2, self.title)
            writer.plain(1, self.slug)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.slug = try reader.plain(1)
            self.title = try reader.plain(2)
            self.text = try reader.plain(3)
            self.language = try reader.plain(4)
            self.public = try reader.plain(5)
            self.aiApproved = try reader.plain(6)
            self.questions = try reader.repeated(7)
            self.version = try reader.plain(8)
            self.updatedBy = try reader.plain(9)
            self.updatedByName = try reader.plain(10)
            self.updatedAtMs = try reader.plain(11)
            self.questionCount = try reader.plain(12)
            self.textBytes = try reader.plain(13)
            self.category = try reader.plain(100)
            self.position = try reader.plain(101)
            self.externalID = try reader.plain(102)
        }
    }

    var box: Box<Fields>

    /// Identifies the article, also in URLs: at most 100 of the characters a to z, 0 to 9, `-` and
    /// `_`.
    public var slug: String {
        get { box.value.slug }
        _modify { Box.makeUnique(&box); yield &box.value.slug }
    }
    /// The title, on one line of at most 256 bytes.
    public var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    /// The text in Markdown, at most 65,536 bytes.
    public var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    /// The language as a code, such as `sv` or `pt-BR`.
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// True if anybody may read the title and the text. Otherwise the article is internal.
    public var `public`: Bool {
        get { box.value.public }
        _modify { Box.makeUnique(&box); yield &box.value.public }
    }
    /// True if the AI agent may offer the article. It must then be public and have a text.
    public var aiApproved: Bool {
        get { box.value.aiApproved }
        _modify { Box.makeUnique(&box); yield &box.value.aiApproved }
    }
    /// Example questions that the article answers. They improve matching, and customers never see them.
    /// At most 1,000 of 1,024 bytes each, and 32,768 bytes together.
    public var questions: [String] {
        get { box.value.questions }
        _modify { Box.makeUnique(&box); yield &box.value.questions }
    }
    /// Starts at 1, and every change increases it by one. In `Put`, the version that the caller read:
    /// the call fails with the kind `directory-changed` if the article has another. 0 disables the check.
    public var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The user name of this version's author. Null for a sample.
    public var updatedBy: String {
        get { box.value.updatedBy }
        _modify { Box.makeUnique(&box); yield &box.value.updatedBy }
    }
    /// The author's display name.
    public var updatedByName: String {
        get { box.value.updatedByName }
        _modify { Box.makeUnique(&box); yield &box.value.updatedByName }
    }
    /// The time at which this version was written.
    package var updatedAtMs: Int64 {
        get { box.value.updatedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.updatedAtMs }
    }
    /// The number of example questions, also where they are left out.
    public var questionCount: UInt32 {
        get { box.value.questionCount }
        _modify { Box.makeUnique(&box); yield &box.value.questionCount }
    }
    /// The size of the text in bytes, also where it is left out.
    public var textBytes: UInt32 {
        get { box.value.textBytes }
        _modify { Box.makeUnique(&box); yield &box.value.textBytes }
    }
    /// The category in the help center, such as `Billing`. A slash between two spaces begins a
    /// subcategory, as in `Billing / Refunds`. At most 6 levels and 256 bytes. Null for none.
    public var category: String {
        get { box.value.category }
        _modify { Box.makeUnique(&box); yield &box.value.category }
    }
    /// The article's position in the help center, from 1 to 1,000,000, lowest first. Articles with 0
    /// follow, by title. A category stands where its first article does.
    public var position: UInt32 {
        get { box.value.position }
        _modify { Box.makeUnique(&box); yield &box.value.position }
    }
    /// The article's ID in the system that it was imported from. `/hc/LOCALE/articles/ID` redirects
    /// to a public article with this ID. The translations of an article may share one.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }

    public init(
    ) {
        box = Box(Fields())
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "title", 3: "text", 4: "language", 5: "public", 6: "ai_approved", 7: "questions", 8: "version", 9: "updated_by", 10: "updated_by_name", 11: "updated_at", 12: "question_count", 13: "text_bytes", 100: "category", 101: "position", 102: "external_id"] }
}

/// A request for one article.
public struct GetArticleRequest: Hashable, Sendable, CallMessage {
    /// The article's slug.
    public var slug: String = ""
    /// The version to read, or 0 for the current one. The 20 versions before the current one are kept.
    public var version: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.version)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.version = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "version"] }
}

/// A request for the list of articles.
public struct ListArticlesRequest: Hashable, Sendable, CallMessage {
    /// Lists only the articles that have all these words, or parts of words, in their slug, title,
    /// category, text or example questions. Letter case and accents are ignored. Only the first 8
    /// words count.
    public var query: String = ""
    /// The page size, from 1 to 500. The default is 100.
    public var pageSize: UInt32 = 0
    /// The previous page's `next_page_token`. Leave it out for the first page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.query)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "query", 2: "page_size", 3: "page_token"] }
}

/// A page of articles.
public struct ListArticlesResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var articles: [Article] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.articles)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.articles = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 2: "next_page_token", 3: "directory_version"] }
}

/// A request for the versions of an article.
public struct ArticleVersionsRequest: Hashable, Sendable, CallMessage {
    /// The article's slug.
    public var slug: String = ""
    /// The most versions on the page, from 1 to 500. The default is 100.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "page_size", 3: "page_token"] }
}

/// The versions of an article.
public struct ArticleVersionsResponse: Hashable, Sendable, CallMessage {
    /// Newest first, beginning with the current one.
    public var versions: [Article] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.versions)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.versions = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "versions", 2: "next_page_token"] }
}

/// Adds or replaces an article.
public struct PutArticleRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete article.
    public var article: Article = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The article's present name. It must exist, and can't get another name, because links in sent
    /// replies hold it. Change `title` instead.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.article)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Article = try reader.optional(2) { self.article = value }
        self.createOnly = try reader.plain(3)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "article", 3: "create_only", 5: "rename_from"] }
}

/// A request to add an example question.
public struct AddQuestionRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The article's slug.
    public var slug: String = ""
    /// The question. Erasing a customer does not change articles, so it must hold no personal data.
    public var question: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.question)
        writer.plain(2, self.slug)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.slug = try reader.plain(2)
        self.question = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "slug", 3: "question"] }
}

/// The result of a change to an article.
public struct ArticleReceipt: Hashable, Sendable, CallMessage {
    /// The article's version after the change.
    public var version: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.version)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.version = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "version"] }
}

/// An image to store.
public struct AddImageRequest: Hashable, Sendable, CallMessage {
    /// A PNG, JPEG, GIF or WebP file of at most 5 MiB. Its first bytes decide.
    public var content: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.content)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.content = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "content"] }
}

/// A stored image.
public struct AddImageResponse: Hashable, Sendable, CallMessage {
    /// `/help/images/` and the file's SHA-256 in hexadecimal. An article's text shows the image with
    /// `![words](PATH)`.
    public var path: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.path)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.path = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "path"] }
}

/// A request for one chunk of an article's image.
public struct GetImageRequest: Hashable, Sendable, CallMessage {
    /// The image's path, as an article's text has it: `/help/images/DIGEST`.
    public var path: String = ""
    /// The chunk's number, starting at 0. Every chunk except the last is 1 MiB, and later ones are empty.
    public var chunk: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.chunk)
        writer.plain(1, self.path)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.path = try reader.plain(1)
        self.chunk = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "path", 2: "chunk"] }
}

/// A chunk of an article's image.
public struct ImageChunk: Hashable, Sendable, CallMessage {
    /// The chunk's bytes.
    public var content: [UInt8] = []
    /// True if another chunk follows.
    public var more: Bool = false
    /// The size of the whole image in bytes.
    public var size: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.size)
        writer.plain(2, self.more)
        writer.plain(1, self.content)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.content = try reader.plain(1)
        self.more = try reader.plain(2)
        self.size = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "content", 2: "more", 3: "size"] }
}

/// The methods of `casecluster.v1.Articles`.
package enum ArticlesMethods {
    package static let get = ProtocolMethod<GetArticleRequest, Article>(path: "/casecluster.v1.Articles/Get")
    package static let list = ProtocolMethod<ListArticlesRequest, ListArticlesResponse>(path: "/casecluster.v1.Articles/List")
    package static let versions = ProtocolMethod<ArticleVersionsRequest, ArticleVersionsResponse>(path: "/casecluster.v1.Articles/Versions")
    package static let put = ProtocolMethod<PutArticleRequest, ArticleReceipt>(path: "/casecluster.v1.Articles/Put")
    package static let addQuestion = ProtocolMethod<AddQuestionRequest, ArticleReceipt>(path: "/casecluster.v1.Articles/AddQuestion")
    package static let remove = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Articles/Remove")
    package static let addImage = ProtocolMethod<AddImageRequest, AddImageResponse>(path: "/casecluster.v1.Articles/AddImage")
    package static let getImage = ProtocolMethod<GetImageRequest, ImageChunk>(path: "/casecluster.v1.Articles/GetImage")
}
