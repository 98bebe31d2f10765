// Written by Protocol/generate from casecluster/v1/search.proto. Do not edit.

import Primitives

/// A search in all cases that the caller may read, archived ones included.
public struct SearchRequest: Hashable, Sendable, CallMessage {
    /// Words, "quoted phrases" and filters, all of which must match. Any text is valid; only its first
    /// 1,024 bytes count. Letter case and accents are ignored. Outside quotes, a word also matches
    /// its other English and Swedish forms, and the last word may be the beginning of a word, as may one
    /// that ends in `*`. `-word` leaves out the cases that have the word.
    /// The filters are `from:`, `queue:`, `tag:`, `status:`, `priority:`, `channel:`, `assignee:`,
    /// `after:`, `before:` and `on:` (the day of creation, as 2026-03-31, or 7d for a week ago), and
    /// `KEY:` for a custom field. A value with spaces needs quotes. Several queues, statuses,
    /// priorities, channels or assignees are alternatives.
    public var query: String = ""
    /// The page size, from 1 to 100. The default is 20.
    public var pageSize: UInt32 = 0
    /// The token from the previous page of the same query.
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

/// A page of search results.
public struct SearchResponse: Hashable, Sendable, CallMessage {
    /// The matching cases, newest first. A page may be short or empty before the end. If the whole
    /// query is a case's number, that case comes first, in addition to the first page's hits.
    public var hits: [SearchHit] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The search has covered the cases created at or after this time. Null on the last page.
    package var searchedSinceMs: Int64 = 0
    /// True if a search index is being rebuilt or has fallen behind, so that cases may be missing.
    public var incomplete: Bool = false
    /// While an index is being rebuilt: it holds the cases created at or after this time.
    package var indexedSinceMs: Int64 = 0
    /// True if older cases were matched by whole words only. Parts of words are found in the titles,
    /// names and numbers of the latest 32,000 cases.
    public var partsLimited: Bool = false
    /// The filters with an unknown value, such as `queue:nowhere`. They were searched as words.
    public var unknownFilters: [String] = []
    /// Up to five customers whose profile matches the words, without their notes. Only for agents and
    /// supervisors, and only on the first page.
    public var customers: [Customer] = []
    /// The query's words outside quotes and filters. Null if they have more than 256 bytes.
    public var words: String = ""
    /// Valid filters with the keys of `unknown_filters`, such as `status:open`. At most 32.
    public var suggestedFilters: [String] = []
    /// The parts of the query that look like syntax but are none, such as `OR`, `subject:lamp`, or a
    /// `*` after fewer than four letters. They were searched as words.
    public var unsupported: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(12, self.unsupported)
        writer.repeated(11, self.suggestedFilters)
        writer.plain(10, self.words)
        writer.repeated(9, self.customers)
        writer.repeated(8, self.unknownFilters)
        writer.plain(6, self.partsLimited)
        writer.plain(5, self.indexedSinceMs)
        writer.plain(4, self.incomplete)
        writer.plain(3, self.searchedSinceMs)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.hits)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.hits = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.searchedSinceMs = try reader.plain(3)
        self.incomplete = try reader.plain(4)
        self.indexedSinceMs = try reader.plain(5)
        self.partsLimited = try reader.plain(6)
        self.unknownFilters = try reader.repeated(8)
        self.customers = try reader.repeated(9)
        self.words = try reader.plain(10)
        self.suggestedFilters = try reader.repeated(11)
        self.unsupported = try reader.repeated(12)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "hits", 2: "next_page_token", 3: "searched_since", 4: "incomplete", 5: "indexed_since", 6: "parts_limited", 8: "unknown_filters", 9: "customers", 10: "words", 11: "suggested_filters", 12: "unsupported"] }
}

/// A case that a search found.
public struct SearchHit: Hashable, Sendable, CallMessage {
    /// The case, as a list shows it.
    public var `case`: Case = .init()
    /// The case's title, with the matches marked.
    public var title: [TextRun] = []
    /// Up to three passages with matches, in the order of the conversation. Empty if only the title or
    /// the filters matched.
    public var passages: [Passage] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.passages)
        writer.repeated(2, self.title)
        writer.unlessEmpty(1, self.case)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Case = try reader.optional(1) { self.case = value }
        self.title = try reader.repeated(2)
        self.passages = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case", 2: "title", 3: "passages"] }
}

/// An excerpt from a case, on one line.
public struct Passage: Hashable, Sendable, CallMessage {
    /// The number of the entry. Null for the case's details: customer, tags and custom fields.
    public var entry: UInt64 = 0
    /// The display name of the entry's author. Null if the excerpt begins with it.
    public var author: String = ""
    /// True if the customer can't read the entry.
    public var `internal`: Bool = false
    /// `text` in pieces, so that the matches can be highlighted.
    public var parts: [TextRun] = []
    /// True if staff wrote the entry for staff. An email from outside is no note, even if `internal`.
    public var isNote: Bool = false
    /// The excerpt, with "…" where it was cut.
    public var text: String = ""
    /// The words of `text` that match the query.
    public var matches: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(401, self.matches)
        writer.plain(400, self.text)
        writer.plain(5, self.isNote)
        writer.repeated(4, self.parts)
        writer.plain(3, self.internal)
        writer.plain(2, self.author)
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.author = try reader.plain(2)
        self.internal = try reader.plain(3)
        self.parts = try reader.repeated(4)
        self.isNote = try reader.plain(5)
        self.text = try reader.plain(400)
        self.matches = try reader.repeated(401)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry", 2: "author", 3: "internal", 4: "parts", 5: "is_note", 400: "text", 401: "matches"] }
}

/// A piece of a text. The pieces, joined, give the text.
public struct TextRun: Hashable, Sendable, CallMessage {
    /// Plain text, not HTML.
    public var text: String = ""
    /// True if the piece matches the query.
    public var isMatch: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.isMatch)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.isMatch = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "is_match"] }
}
