// Written by Protocol/generate from casecluster/v1/views.proto. Do not edit.

import Primitives

/// A named filter of the case list. It lists only cases that its reader may see.
public struct SavedView: Hashable, Sendable, ProtoMessage {
    /// At most 256 bytes. Unique among the shared views, or among one person's own.
    public var name: String
    /// True if all staff have the view; only supervisors change it. Otherwise it is the caller's own,
    /// and no other person can read it.
    public var shared: Bool
    /// The statuses to match, except deleted. Leave it out for those before resolved.
    public var statuses: [CaseStatus]
    /// Matches only cases with this priority.
    public var priority: Priority?
    /// Matches only cases in this queue.
    public var queue: String
    /// Matches only cases with this assignee. "me" means whoever reads the view.
    public var assignee: String
    /// Matches only cases with this tag.
    public var tag: String
    /// Matches only cases whose first contact arrived through this channel.
    public var channel: CaseChannel?
    /// A search, as in `SearchRequest.query`. The view holds only the cases that it finds.
    public var query: String
    /// Any order but that of a queue. Defaults to the order of work.
    public var order: ListOrder?

    public init(
        name: String = "",
        shared: Bool = false,
        statuses: [CaseStatus] = [],
        priority: Priority? = nil,
        queue: String = "",
        assignee: String = "",
        tag: String = "",
        channel: CaseChannel? = nil,
        query: String = "",
        order: ListOrder? = nil
    ) {
        self.name = name
        self.shared = shared
        self.statuses = statuses
        self.priority = priority
        self.queue = queue
        self.assignee = assignee
        self.tag = tag
        self.channel = channel
        self.query = query
        self.order = order
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(10, self.order)
        writer.plain(9, self.query)
        writer.optional(8, self.channel)
        writer.plain(7, self.tag)
        writer.plain(6, self.assignee)
        writer.plain(5, self.queue)
        writer.optional(4, self.priority)
        writer.repeated(3, self.statuses)
        writer.plain(2, self.shared)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.shared = try reader.plain(2)
        self.statuses = try reader.repeated(3)
        self.priority = try reader.optional(4)
        self.queue = try reader.plain(5)
        self.assignee = try reader.plain(6)
        self.tag = try reader.plain(7)
        self.channel = try reader.optional(8)
        self.query = try reader.plain(9)
        self.order = try reader.optional(10)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.shared == right.shared else { return false }
        guard left.statuses == right.statuses else { return false }
        guard left.priority == right.priority else { return false }
        guard left.queue.hasSameBytes(as: right.queue) else { return false }
        guard left.assignee.hasSameBytes(as: right.assignee) else { return false }
        guard left.tag.hasSameBytes(as: right.tag) else { return false }
        guard left.channel == right.channel else { return false }
        guard left.query.hasSameBytes(as: right.query) else { return false }
        guard left.order == right.order else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "shared", 3: "statuses", 4: "priority", 5: "queue", 6: "assignee", 7: "tag", 8: "channel", 9: "query", 10: "order"] }
}

/// Adds or replaces a view.
public struct PutViewRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete view.
    public var view: SavedView = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The view's present name, to rename it. It must exist, and the new name must be free.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.view)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: SavedView = try reader.optional(2) { self.view = value }
        self.createOnly = try reader.plain(3)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "view", 3: "create_only", 5: "rename_from"] }
}

/// Removes a view.
public struct RemoveViewRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The view's name.
    public var name: String = ""
    /// True for a shared view, false for one of the caller's own.
    public var shared: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.shared)
        writer.plain(2, self.name)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.name = try reader.plain(2)
        self.shared = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "name", 3: "shared"] }
}

/// A page of the views that the caller has.
public struct ListViewsResponse: Hashable, Sendable, CallMessage {
    /// The caller's own views, then the shared ones, each sorted by name. There are at most 20 and 30.
    public var views: [SavedView] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.views)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.views = try reader.allKnown(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "views", 2: "next_page_token", 3: "directory_version"] }
}

/// A view in the sidebar of the desk.
public struct CountedView: Hashable, Sendable, CallMessage {
    /// The view.
    public var view: SavedView = .init()
    /// The number of its cases that the caller may see. Only the first 12 views without words, a tag
    /// or archived cases are counted.
    public var count: UInt64?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.count)
        writer.unlessEmpty(1, self.view)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: SavedView = try reader.optional(1) { self.view = value }
        self.count = try reader.optional(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "view", 2: "count"] }
}
