// Written by Protocol/generate from casecluster/v1/help.proto. Do not edit.

import Primitives

/// A request for a page of the public articles.
public struct ListPublicArticlesRequest: Hashable, Sendable, CallMessage {
    /// The most articles on the page, from 1 to 500. The default is 500.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""
    /// Lists only the articles that were imported with this ID.
    public var externalID: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.externalID)
        writer.plain(2, self.pageToken)
        writer.plain(1, self.pageSize)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.pageSize = try reader.plain(1)
        self.pageToken = try reader.plain(2)
        self.externalID = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "page_size", 2: "page_token", 3: "external_id"] }
}

/// A request for a page of a category.
public struct BrowsePublicArticlesRequest: Hashable, Sendable, CallMessage {
    /// The category's slug, such as `billing/refunds`. Leave it out for the help center's home.
    public var category: String = ""
    /// The most subcategories and articles on the page together, from 1 to 100. The default is 100.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.category)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.category = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "category", 2: "page_size", 3: "page_token"] }
}

/// A question.
public struct SearchPublicArticlesRequest: Hashable, Sendable, CallMessage {
    /// The question. Only its first 2,048 bytes count, and the request may have 16 KiB.
    public var query: String = ""
    /// The most articles on the page, from 1 to 20. The default is 3.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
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

/// Names an article.
public struct ReadPublicArticleRequest: Hashable, Sendable, CallMessage {
    /// The article's slug.
    public var slug: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug"] }
}

/// Some public articles, and the company's details that a page shows around them.
public struct PublicArticles: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var articles: [PublicArticle] = []
        internal var nextPageToken: String = ""
        internal var company: String = ""
        internal var language: String = ""
        internal var widget: String = ""
        internal var email: String = ""
        internal var brand: Brand = .init()
        internal var categories: [PublicCategory] = []
        internal var breadcrumb: [PublicCategory] = []
        internal var publicURL: String = ""

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.unlessEmpty(232, self.brand)
            writer.plain(102, self.publicURL)
            writer.repeated(101, self.breadcrumb)
            writer.repeated(100, self.categories)
            writer.plain(7, self.nextPageToken)
            writer.plain(6, self.email)
            writer.plain(4, self.widget)
            writer.plain(3, self.language)
            writer.plain(2, self.company)
            writer.repeated(1, self.articles)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.articles = try reader.repeated(1)
            self.company = try reader.plain(2)
            self.language = try reader.plain(3)
            self.widget = try reader.plain(4)
            self.email = try reader.plain(6)
            self.nextPageToken = try reader.plain(7)
            self.categories = try reader.repeated(100)
            self.breadcrumb = try reader.repeated(101)
            self.publicURL = try reader.plain(102)
            if let value: Brand = try reader.optional(232) { self.brand = value }
        }
    }

    var box: Box<Fields>

    /// The articles.
    public var articles: [PublicArticle] {
        get { box.value.articles }
        _modify { Box.makeUnique(&box); yield &box.value.articles }
    }
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String {
        get { box.value.nextPageToken }
        _modify { Box.makeUnique(&box); yield &box.value.nextPageToken }
    }
    /// The name by which customers know the company.
    public var company: String {
        get { box.value.company }
        _modify { Box.makeUnique(&box); yield &box.value.company }
    }
    /// The code of the company's language, such as "sv".
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// The widget whose chat and form a reader is sent to: the first of the default queue, otherwise
    /// the first of all. Null if there is none.
    public var widget: String {
        get { box.value.widget }
        _modify { Box.makeUnique(&box); yield &box.value.widget }
    }
    /// The email address of the default queue.
    public var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }
    /// The company's color, logo and website.
    public var brand: Brand {
        get { box.value.brand }
        _modify { Box.makeUnique(&box); yield &box.value.brand }
    }
    /// The subcategories, each with its first five articles. Only from `Browse`.
    public var categories: [PublicCategory] {
        get { box.value.categories }
        _modify { Box.makeUnique(&box); yield &box.value.categories }
    }
    /// The category of `Browse`, or of the article of `Read`, after those that it lies in. From `Read`,
    /// the last one has the article and up to six of its neighbors.
    public var breadcrumb: [PublicCategory] {
        get { box.value.breadcrumb }
        _modify { Box.makeUnique(&box); yield &box.value.breadcrumb }
    }
    /// The setting `public-url`, with which the pages' full addresses begin. Null if it is not set.
    public var publicURL: String {
        get { box.value.publicURL }
        _modify { Box.makeUnique(&box); yield &box.value.publicURL }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 7: "next_page_token", 2: "company", 3: "language", 4: "widget", 6: "email", 232: "brand", 100: "categories", 101: "breadcrumb", 102: "public_url"] }
}

/// A category that has public articles.
public struct PublicCategory: Hashable, Sendable, CallMessage {
    /// Identifies the category, such as `billing/refunds`. Its page is `/help/categories/SLUG`.
    public var slug: String = ""
    /// The category's own name, such as `Refunds`.
    public var name: String = ""
    /// The number of its public articles, with those of its subcategories.
    public var articleCount: UInt32 = 0
    /// Some of these articles, without their texts and excerpts.
    public var articles: [PublicArticle] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.articles)
        writer.plain(3, self.articleCount)
        writer.plain(2, self.name)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.name = try reader.plain(2)
        self.articleCount = try reader.plain(3)
        self.articles = try reader.repeated(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "name", 3: "article_count", 4: "articles"] }
}

/// A heading in an article's text.
public struct ArticleHeading: Hashable, Sendable, CallMessage {
    /// The heading's words.
    public var text: String = ""
    /// The heading's `id` in `html`, without `#`.
    public var anchor: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.anchor)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.anchor = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "anchor"] }
}

/// An article as customers see it.
public struct PublicArticle: Hashable, Sendable, CallMessage {
    /// The article's slug. Its page is `/help/SLUG`.
    public var slug: String = ""
    /// The article's title.
    public var title: String = ""
    /// The article's language as a code, such as `sv`.
    public var language: String = ""
    /// The start of the text as one plain line of about 160 characters. From `Search` and `Read`.
    public var excerpt: String = ""
    /// The text in Markdown. Only from `Read`.
    public var text: String = ""
    /// True for a made-up article from the samples, which no person has edited.
    public var isSample: Bool = false
    /// The article's category, such as `Billing / Refunds`.
    public var category: String = ""
    /// The time of the article's last change.
    package var updatedAtMs: Int64 = 0
    /// The text as safe HTML, whose headings begin at `h2`. Only from `Read`.
    public var html: String = ""
    /// The main headings, at most 50, for a table of contents. Only from `Read`.
    public var headings: [ArticleHeading] = []
    /// The HTML that a chat shows: the text with headings from `h3`, or only the first paragraph of a
    /// long article, or of one with images or tables. Only from `Read`.
    public var chatHtml: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(104, self.chatHtml)
        writer.repeated(103, self.headings)
        writer.plain(102, self.html)
        writer.plain(101, self.updatedAtMs)
        writer.plain(100, self.category)
        writer.plain(6, self.isSample)
        writer.plain(5, self.text)
        writer.plain(4, self.excerpt)
        writer.plain(3, self.language)
        writer.plain(2, self.title)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.title = try reader.plain(2)
        self.language = try reader.plain(3)
        self.excerpt = try reader.plain(4)
        self.text = try reader.plain(5)
        self.isSample = try reader.plain(6)
        self.category = try reader.plain(100)
        self.updatedAtMs = try reader.plain(101)
        self.html = try reader.plain(102)
        self.headings = try reader.repeated(103)
        self.chatHtml = try reader.plain(104)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "title", 3: "language", 4: "excerpt", 5: "text", 6: "is_sample", 100: "category", 101: "updated_at", 102: "html", 103: "headings", 104: "chat_html"] }
}

/// The methods of `casecluster.v1.HelpCenter`.
package enum HelpCenterMethods {
    package static let list = ProtocolMethod<ListPublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/List")
    package static let browse = ProtocolMethod<BrowsePublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/Browse")
    package static let search = ProtocolMethod<SearchPublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/Search")
    package static let read = ProtocolMethod<ReadPublicArticleRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/Read")
    package static let getLogo = ProtocolMethod<GetLogoRequest, Logo>(path: "/casecluster.v1.HelpCenter/GetLogo")
    package static let getImage = ProtocolMethod<GetImageRequest, ImageChunk>(path: "/casecluster.v1.HelpCenter/GetImage")
}
