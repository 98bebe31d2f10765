// Written by Protocol/generate from casecluster/v1/triggers.proto. Do not edit.

import Primitives

/// A rule that runs when a case is created. It acts if all of its conditions hold; a condition that
/// is a list holds if one item does. It needs at least one condition and one action. Of several
/// triggers that set the same value, the first wins. Comparisons ignore case.
public struct Trigger: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String
        internal var position: UInt32
        internal var disabled: Bool
        internal var from: [String]
        internal var to: [String]
        internal var channels: [CaseChannel]
        internal var words: [String]
        internal var header: String
        internal var headerValue: String
        internal var companies: [String]
        internal var outsideHours: Bool
        internal var queue: String
        internal var priority: Priority?
        internal var addTags: [String]
        internal var fields: [NamedValue]
        internal var acknowledgement: String
        internal var noAcknowledgement: Bool
        internal var noAIAgent: Bool
        internal var trash: Bool

        internal init(
            name: String = "",
            position: UInt32 = 0,
            disabled: Bool = false,
            from: [String] = [],
            to: [String] = [],
            channels: [CaseChannel] = [],
            words: [String] = [],
            header: String = "",
            headerValue: String = "",
            companies: [String] = [],
            outsideHours: Bool = false,
            queue: String = "",
            priority: Priority? = nil,
            addTags: [String] = [],
            fields: [NamedValue] = [],
            acknowledgement: String = "",
            noAcknowledgement: Bool = false,
            noAIAgent: Bool = false,
            trash: Bool = false
        ) {
            self.name = name
            self.position = position
            self.disabled = disabled
            self.from = from
            self.to = to
            self.channels = channels
            self.words = words
            self.header = header
            self.headerValue = headerValue
            self.companies = companies
            self.outsideHours = outsideHours
            self.queue = queue
            self.priority = priority
            self.addTags = addTags
            self.fields = fields
            self.acknowledgement = acknowledgement
            self.noAcknowledgement = noAcknowledgement
            self.noAIAgent = noAIAgent
            self.trash = trash
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(37, self.trash)
            writer.plain(36, self.noAIAgent)
            writer.plain(35, self.noAcknowledgement)
            writer.plain(34, self.acknowledgement)
            writer.repeated(33, self.fields)
            writer.repeated(32, self.addTags)
            writer.optional(31, self.priority)
            writer.plain(30, self.queue)
            writer.plain(17, self.outsideHours)
            writer.repeated(16, self.companies)
            writer.plain(15, self.headerValue)
            writer.plain(14, self.header)
            writer.repeated(13, self.words)
            writer.repeated(12, self.channels)
            writer.repeated(11, self.to)
            writer.repeated(10, self.from)
            writer.plain(3, self.disabled)
            writer.plain(2, self.position)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.position = try reader.plain(2)
            self.disabled = try reader.plain(3)
            self.from = try reader.repeated(10)
            self.to = try reader.repeated(11)
            self.channels = try reader.repeated(12)
            self.words = try reader.repeated(13)
            self.header = try reader.plain(14)
            self.headerValue = try reader.plain(15)
            self.companies = try reader.repeated(16)
            self.outsideHours = try reader.plain(17)
            self.queue = try reader.plain(30)
            self.priority = try reader.optional(31)
            self.addTags = try reader.repeated(32)
            self.fields = try reader.repeated(33)
            self.acknowledgement = try reader.plain(34)
            self.noAcknowledgement = try reader.plain(35)
            self.noAIAgent = try reader.plain(36)
            self.trash = try reader.plain(37)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.position == right.position else { return false }
            guard left.disabled == right.disabled else { return false }
            guard left.from.hasSameBytes(as: right.from) else { return false }
            guard left.to.hasSameBytes(as: right.to) else { return false }
            guard left.channels == right.channels else { return false }
            guard left.words.hasSameBytes(as: right.words) else { return false }
            guard left.header.hasSameBytes(as: right.header) else { return false }
            guard left.headerValue.hasSameBytes(as: right.headerValue) else { return false }
            guard left.companies.hasSameBytes(as: right.companies) else { return false }
            guard left.outsideHours == right.outsideHours else { return false }
            guard left.queue.hasSameBytes(as: right.queue) else { return false }
            guard left.priority == right.priority else { return false }
            guard left.addTags.hasSameBytes(as: right.addTags) else { return false }
            guard left.fields == right.fields else { return false }
            guard left.acknowledgement.hasSameBytes(as: right.acknowledgement) else { return false }
            guard left.noAcknowledgement == right.noAcknowledgement else { return false }
            guard left.noAIAgent == right.noAIAgent else { return false }
            guard left.trash == right.trash else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// A unique name. Only `Triggers/Test` does without one.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The place in the list, from 1. The other triggers make room. With 0, a new trigger comes last,
    /// and another stays where it is.
    public var position: UInt32 {
        get { box.value.position }
        _modify { Box.makeUnique(&box); yield &box.value.position }
    }
    /// If true, the trigger does not run.
    public var disabled: Bool {
        get { box.value.disabled }
        _modify { Box.makeUnique(&box); yield &box.value.disabled }
    }
    /// Condition: the customer's email address, its domain, or the phone number, such as
    /// `anna@example.com`, `example.com` (with its subdomains) or `+46701234567`. At most 100.
    public var from: [String] {
        get { box.value.from }
        _modify { Box.makeUnique(&box); yield &box.value.from }
    }
    /// Condition: the address or number that the customer wrote to or called, or `widget:NAME`. At most
    /// 100.
    public var to: [String] {
        get { box.value.to }
        _modify { Box.makeUnique(&box); yield &box.value.to }
    }
    /// Condition: the channel.
    public var channels: [CaseChannel] {
        get { box.value.channels }
        _modify { Box.makeUnique(&box); yield &box.value.channels }
    }
    /// Condition: words or phrases in the title or the first message, without its quoted history; in a
    /// chat, the first line that is no greeting. Other forms of a word match too, unless it is in
    /// quotes. Punctuation, as in `[SPAM]`, must be there. At most 100, of 100 bytes each.
    public var words: [String] {
        get { box.value.words }
        _modify { Box.makeUnique(&box); yield &box.value.words }
    }
    /// Condition: the email has this header, such as `X-Spam-Flag`.
    public var header: String {
        get { box.value.header }
        _modify { Box.makeUnique(&box); yield &box.value.header }
    }
    /// Whole words that the value of `header` must contain, such as `YES`. Null accepts any value.
    public var headerValue: String {
        get { box.value.headerValue }
        _modify { Box.makeUnique(&box); yield &box.value.headerValue }
    }
    /// Condition: the company in the customer's profile. At most 100.
    public var companies: [String] {
        get { box.value.companies }
        _modify { Box.makeUnique(&box); yield &box.value.companies }
    }
    /// Condition: the case arrives outside the business hours of the queue that it is addressed to.
    public var outsideHours: Bool {
        get { box.value.outsideHours }
        _modify { Box.makeUnique(&box); yield &box.value.outsideHours }
    }
    /// Action: puts the case into this queue.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// Action: sets the priority. A sender who failed verification gets none above normal.
    public var priority: Priority? {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// Action: adds these tags. At most 10.
    public var addTags: [String] {
        get { box.value.addTags }
        _modify { Box.makeUnique(&box); yield &box.value.addTags }
    }
    /// Action: sets these custom fields, which must be defined. At most 10.
    public var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// Action: acknowledges an email with the saved reply of this name.
    public var acknowledgement: String {
        get { box.value.acknowledgement }
        _modify { Box.makeUnique(&box); yield &box.value.acknowledgement }
    }
    /// Action: sends no acknowledgement.
    public var noAcknowledgement: Bool {
        get { box.value.noAcknowledgement }
        _modify { Box.makeUnique(&box); yield &box.value.noAcknowledgement }
    }
    /// Action: keeps the case from the built-in AI agent.
    public var noAIAgent: Bool {
        get { box.value.noAIAgent }
        _modify { Box.makeUnique(&box); yield &box.value.noAIAgent }
    }
    /// Action: treats the case as spam, which begins in the trash.
    public var trash: Bool {
        get { box.value.trash }
        _modify { Box.makeUnique(&box); yield &box.value.trash }
    }

    public init(
        name: String = "",
        position: UInt32 = 0,
        disabled: Bool = false,
        from: [String] = [],
        to: [String] = [],
        channels: [CaseChannel] = [],
        words: [String] = [],
        header: String = "",
        headerValue: String = "",
        companies: [String] = [],
        outsideHours: Bool = false,
        queue: String = "",
        priority: Priority? = nil,
        addTags: [String] = [],
        fields: [NamedValue] = [],
        acknowledgement: String = "",
        noAcknowledgement: Bool = false,
        noAIAgent: Bool = false,
        trash: Bool = false
    ) {
        box = Box(Fields(name: name, position: position, disabled: disabled, from: from, to: to, channels: channels, words: words, header: header, headerValue: headerValue, companies: companies, outsideHours: outsideHours, queue: queue, priority: priority, addTags: addTags, fields: fields, acknowledgement: acknowledgement, noAcknowledgement: noAcknowledgement, noAIAgent: noAIAgent, trash: trash))
    }

    public func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    public static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    public func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    public var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "position", 3: "disabled", 10: "from", 11: "to", 12: "channels", 13: "words", 14: "header", 15: "header_value", 16: "companies", 17: "outside_hours", 30: "queue", 31: "priority", 32: "add_tags", 33: "fields", 34: "acknowledgement", 35: "no_acknowledgement", 36: "no_ai_agent", 37: "trash"] }
}

/// A page of triggers.
public struct ListTriggersResponse: Hashable, Sendable, CallMessage {
    /// In the order in which they run.
    public var triggers: [Trigger] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.triggers)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.triggers = try reader.allKnown(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "triggers", 2: "next_page_token", 3: "directory_version"] }
}

/// Adds, replaces or moves a trigger.
public struct PutTriggerRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete trigger.
    public var trigger: Trigger = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The trigger's present name, to rename it. It must exist, and the new name must be free.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.trigger)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Trigger = try reader.optional(2) { self.trigger = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "trigger", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A request to try a trigger on the latest cases.
public struct TestTriggerRequest: Hashable, Sendable, CallMessage {
    /// The trigger. Only its conditions count, and it need not be saved.
    public var trigger: Trigger = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.trigger)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: Trigger = try reader.optional(1) { self.trigger = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "trigger"] }
}

/// The cases on which a trigger would have acted.
public struct TestTriggerResponse: Hashable, Sendable, CallMessage {
    /// Newest first.
    public var matches: [TriggerMatch] = []
    /// The number of cases that were tried.
    public var tested: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.tested)
        writer.repeated(1, self.matches)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.matches = try reader.repeated(1)
        self.tested = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "matches", 2: "tested"] }
}

/// A case that meets a trigger's conditions.
public struct TriggerMatch: Hashable, Sendable, CallMessage {
    /// The case.
    package var idText: String = ""
    /// The case's title.
    public var title: String = ""
    /// The customer's address, else their number or name.
    public var from: String = ""
    /// The time at which the case was created.
    package var createdAtMs: Int64 = 0
    /// The case's number.
    public var number: CaseNumber = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.number)
        writer.plain(4, self.createdAtMs)
        writer.plain(3, self.from)
        writer.plain(2, self.title)
        writer.plain(1, self.idText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idText = try reader.plain(1)
        self.title = try reader.plain(2)
        self.from = try reader.plain(3)
        self.createdAtMs = try reader.plain(4)
        self.number = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "title", 3: "from", 4: "created_at", 5: "number"] }

    /// The case.
    public var id: CaseID {
        get { CaseID(idText) ?? .zero }
        set { idText = newValue.description }
    }
}

/// The methods of `casecluster.v1.Triggers`.
package enum TriggersMethods {
    package static let list = ProtocolMethod<ListDirectoryRequest, ListTriggersResponse>(path: "/casecluster.v1.Triggers/List")
    package static let put = ProtocolMethod<PutTriggerRequest, DirectoryReceipt>(path: "/casecluster.v1.Triggers/Put")
    package static let remove = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Triggers/Remove")
    package static let test = ProtocolMethod<TestTriggerRequest, TestTriggerResponse>(path: "/casecluster.v1.Triggers/Test")
}
