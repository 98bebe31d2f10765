// Written by Protocol/generate from casecluster/v1/help.proto. Do not edit.

import Primitives

/// A request for a page of the public articles.
public struct ListPublicArticlesRequest: Hashable, Sendable, CallMessage {
    /// The most articles on the page, from 1 to 500. The default is 500.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.pageToken)
        writer.plain(1, self.pageSize)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.pageSize = try reader.plain(1)
        self.pageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "page_size", 2: "page_token"] }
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
public struct PublicArticles: Hashable, Sendable, CallMessage {
    /// The articles.
    public var articles: [PublicArticle] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The name by which customers know the company.
    public var company: String = ""
    /// The code of the company's language, such as "sv".
    public var language: String = ""
    /// The widget whose chat and form a reader is sent to: the first of the default queue, otherwise
    /// the first of all. Null if there is none.
    public var widget: String = ""
    /// The email address of the default queue.
    public var email: String = ""
    /// The company's color, logo and website.
    public var brand: Brand = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(232, self.brand)
        writer.plain(7, self.nextPageToken)
        writer.plain(6, self.email)
        writer.plain(4, self.widget)
        writer.plain(3, self.language)
        writer.plain(2, self.company)
        writer.repeated(1, self.articles)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.articles = try reader.repeated(1)
        self.company = try reader.plain(2)
        self.language = try reader.plain(3)
        self.widget = try reader.plain(4)
        self.email = try reader.plain(6)
        self.nextPageToken = try reader.plain(7)
        if let value: Brand = try reader.optional(232) { self.brand = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 7: "next_page_token", 2: "company", 3: "language", 4: "widget", 6: "email", 232: "brand"] }
}

/// An article as customers see it.
public struct PublicArticle: Hashable, Sendable, CallMessage {
    /// The article's slug. Its page is `/help/SLUG`.
    public var slug: String = ""
    /// The article's title.
    public var title: String = ""
    /// The article's language as a code, such as `sv`.
    public var language: String = ""
    /// The start of the text as one plain line of about 160 characters. Only from `Search`.
    public var excerpt: String = ""
    /// The text in Markdown. Only from `Read`.
    public var text: String = ""
    /// True for a made-up article from the samples, which no person has edited.
    public var isSample: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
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
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "title", 3: "language", 4: "excerpt", 5: "text", 6: "is_sample"] }
}

/// The methods of `casecluster.v1.HelpCenter`.
package enum HelpCenterMethods {
    package static let list = ProtocolMethod<ListPublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/List")
    package static let search = ProtocolMethod<SearchPublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/Search")
    package static let read = ProtocolMethod<ReadPublicArticleRequest, PublicArticles>(path: "/casecluster.v1.HelpCenter/Read")
    package static let getLogo = ProtocolMethod<GetLogoRequest, Logo>(path: "/casecluster.v1.HelpCenter/GetLogo")
}
