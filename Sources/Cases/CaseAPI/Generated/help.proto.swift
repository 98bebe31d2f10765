// Written by Protocol/generate from casecluster/v1/help.proto. Do not edit.

import Primitives

/// No options.
public struct ListPublicArticlesRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A question.
public struct SearchPublicArticlesRequest: Hashable, Sendable, CallMessage {
    /// The question. Only its first 2,048 bytes count, and the request may have 16 KiB.
    public var text: String = ""
    /// The most articles to return, from 1 to 20. 0 selects the default of 3.
    public var limit: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.limit)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.limit = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "limit"] }
}

/// Names an article.
public struct ReadPublicArticleRequest: Hashable, Sendable, CallMessage {
    /// The article's ID.
    public var id: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id"] }
}

/// Some public articles, and the facts that a page shows around them.
public struct PublicArticles: Hashable, Sendable, CallMessage {
    /// At most 500.
    public var articles: [PublicArticle] = []
    /// The name by which customers know the company. May be empty.
    public var company: String = ""
    /// The code of the company's language, such as "sv".
    public var language: String = ""
    /// The widget whose chat and form a reader is sent to: the first of the default queue, otherwise
    /// the first of all. Empty if there is none.
    public var widget: String = ""
    /// The email address of the default queue. May be empty.
    public var email: String = ""
    /// The company's color, logo and website.
    public var brand: Brand = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(232, self.brand)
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
        if let value: Brand = try reader.optional(232) { self.brand = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "articles", 2: "company", 3: "language", 4: "widget", 6: "email", 232: "brand"] }
}

/// An article as customers see it.
public struct PublicArticle: Hashable, Sendable, CallMessage {
    /// The article's ID. Its page is `/help/ID`.
    public var id: String = ""
    /// The article's title.
    public var title: String = ""
    /// The article's language as a code, such as `sv`. May be empty.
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
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.title = try reader.plain(2)
        self.language = try reader.plain(3)
        self.excerpt = try reader.plain(4)
        self.text = try reader.plain(5)
        self.isSample = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "title", 3: "language", 4: "excerpt", 5: "text", 6: "is_sample"] }
}

/// The methods of `casecluster.v1.Help`.
package enum HelpMethods {
    package static let list = ProtocolMethod<ListPublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.Help/List")
    package static let search = ProtocolMethod<SearchPublicArticlesRequest, PublicArticles>(path: "/casecluster.v1.Help/Search")
    package static let read = ProtocolMethod<ReadPublicArticleRequest, PublicArticles>(path: "/casecluster.v1.Help/Read")
    package static let getLogo = ProtocolMethod<GetLogoRequest, Logo>(path: "/casecluster.v1.Help/GetLogo")
}
