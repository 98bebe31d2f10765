// Written by Protocol/generate from casecluster/v1/webhooks.proto. Do not edit.

import Primitives

/// The body that a webhook sends.
public enum WebhookFormat: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The whole event, as a `WebhookEvent`.
    case json = 1
    /// Only the event's `text`, for Slack, Mattermost, Rocket.Chat and Google Chat.
    case text = 2
    /// The event's text in an Adaptive Card, for a workflow of Microsoft Teams.
    case teams = 3

    public var label: String {
        switch self {
        case .json: "json"
        case .text: "text"
        case .teams: "teams"
        }
    }
}

/// A URL that gets a POST for each change of a case or of a customer's profile.
public struct Webhook: Hashable, Sendable, CallMessage {
    /// A unique name, at most 256 bytes.
    public var name: String = ""
    /// The receiver, with `https://` or `http://`; at most 2,048 bytes.
    public var url: String = ""
    /// An integration or a member of staff. Only the cases and customers that this user may see are sent. The
    /// user's own changes are left out, unless they had a side effect. Null for everything.
    public var user: String = ""
    /// The wanted types of events: `case.created`, `case.triggered`, `case.customer_replied`, `case.third_party_replied`,
    /// `case.merged`, `case.resolved`, `case.closed`, `case.agent_replied`, `case.note_added`, `case.rated`,
    /// `case.sla_breached`, `case.status_changed`, `case.assigned`, `case.updated`, `case.removed`,
    /// `case.erased`, `customer.merged`, `customer.updated`, `customer.erased`. Empty for all.
    /// `case.triggered` goes only to the webhook that a trigger names.
    public var events: [String] = []
    /// The body to send. The default is `json`.
    public var format: WebhookFormat?
    /// While true, nothing is sent, and events wait.
    public var paused: Bool = false
    /// The reason why deliveries fail. Null if they don't.
    public var error: String = ""
    /// The time at which the secret was last replaced, or null.
    package var secretRenewedAtMs: Int64 = 0
    /// The ID of the event that was last skipped.
    public var lastSkipped: String = ""
    /// The name of a header that every request gets, such as `Authorization`. Null for none.
    public var headerName: String = ""
    /// The header's value. It is stored encrypted, and is null in every response. Leave it out to keep
    /// it. It must be given again with another `header_name`, or another scheme, host or port in `url`.
    public var headerValue: String = ""
    /// The time at which the header's value was last set. Null without a header.
    package var headerUpdatedAtMs: Int64 = 0
    /// The number of events that are set aside. `Deliveries` lists them.
    public var setAsideCount: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(13, self.setAsideCount)
        writer.plain(12, self.headerUpdatedAtMs)
        writer.plain(11, self.headerValue)
        writer.plain(10, self.headerName)
        writer.plain(9, self.lastSkipped)
        writer.plain(8, self.secretRenewedAtMs)
        writer.plain(7, self.error)
        writer.plain(6, self.paused)
        writer.optional(5, self.format)
        writer.repeated(4, self.events)
        writer.plain(3, self.user)
        writer.plain(2, self.url)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.url = try reader.plain(2)
        self.user = try reader.plain(3)
        self.events = try reader.repeated(4)
        self.format = try reader.known(5)
        self.paused = try reader.plain(6)
        self.error = try reader.plain(7)
        self.secretRenewedAtMs = try reader.plain(8)
        self.lastSkipped = try reader.plain(9)
        self.headerName = try reader.plain(10)
        self.headerValue = try reader.plain(11)
        self.headerUpdatedAtMs = try reader.plain(12)
        self.setAsideCount = try reader.plain(13)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "url", 3: "user", 4: "events", 5: "format", 6: "paused", 7: "error", 8: "secret_renewed_at", 9: "last_skipped", 10: "header_name", 11: "header_value", 12: "header_updated_at", 13: "set_aside_count"] }
}

/// The body of a webhook's request.
public struct WebhookEvent: Hashable, Sendable, CallMessage {
    /// The same as the header `webhook-id`. An event that is sent again keeps it.
    public var id: String = ""
    /// The first of `data.types` that the webhook wants, or `webhook.test`.
    public var type: String = ""
    /// The time of the change.
    package var timestampMs: Int64 = 0
    /// One line for people, in the company's language.
    public var text: String = ""
    /// The change. Null in a test.
    public var data: WebhookChange?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(5, self.data)
        writer.plain(4, self.text)
        writer.plain(3, self.timestampMs)
        writer.plain(2, self.type)
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.type = try reader.plain(2)
        self.timestampMs = try reader.plain(3)
        self.text = try reader.plain(4)
        self.data = try reader.optional(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "type", 3: "timestamp", 4: "text", 5: "data"] }
}

/// One change of a case or of a customer's profile.
public struct WebhookChange: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var caseIDText: String = ""
        internal var number: CaseNumber = 0
        internal var externalID: String = ""
        internal var version: UInt64 = 0
        internal var types: [String] = []
        internal var action: String = ""
        internal var actor: String = ""
        internal var status: CaseStatus?
        internal var `case`: Case?
        internal var entries: [Entry] = []
        internal var customer: WebhookCustomer?
        internal var profile: Customer?
        internal var previous: PreviousValues?
        internal var mergedInto: String = ""
        internal var triggers: [String] = []
        internal var mergedFrom: WebhookCustomer?
        internal var truncated: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(330, self.number)
            writer.repeated(155, self.triggers)
            writer.plain(16, self.externalID)
            writer.optional(15, self.mergedFrom)
            writer.plain(14, self.mergedInto)
            writer.optional(13, self.previous)
            writer.optional(12, self.profile)
            writer.optional(11, self.customer)
            writer.plain(10, self.truncated)
            writer.repeated(9, self.entries)
            writer.optional(8, self.case)
            writer.optional(6, self.status)
            writer.plain(5, self.actor)
            writer.plain(4, self.action)
            writer.repeated(3, self.types)
            writer.plain(2, self.version)
            writer.plain(1, self.caseIDText)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caseIDText = try reader.plain(1)
            self.version = try reader.plain(2)
            self.types = try reader.repeated(3)
            self.action = try reader.plain(4)
            self.actor = try reader.plain(5)
            self.status = try reader.known(6)
            self.case = try reader.optional(8)
            self.entries = try reader.repeated(9)
            self.truncated = try reader.plain(10)
            self.customer = try reader.optional(11)
            self.profile = try reader.optional(12)
            self.previous = try reader.optional(13)
            self.mergedInto = try reader.plain(14)
            self.mergedFrom = try reader.optional(15)
            self.externalID = try reader.plain(16)
            self.triggers = try reader.repeated(155)
            self.number = try reader.plain(330)
        }
    }

    var box: Box<Fields>

    /// The case's ID. Null in a customer's event.
    package var caseIDText: String {
        get { box.value.caseIDText }
        _modify { Box.makeUnique(&box); yield &box.value.caseIDText }
    }
    /// The case's number. Null in a customer's event.
    public var number: CaseNumber {
        get { box.value.number }
        _modify { Box.makeUnique(&box); yield &box.value.number }
    }
    /// The case's ID in another system, also if the case is removed or erased. Null in a customer's event.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }
    /// The version of the case or profile after this change.
    public var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// All types that fit, in the order of `Webhook.events`. A reply may also change the status.
    public var types: [String] {
        get { box.value.types }
        _modify { Box.makeUnique(&box); yield &box.value.types }
    }
    /// The action on the case, such as `reply`.
    public var action: String {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// The name of the user who made the change, or a customer's identity. For a customer's message
    /// that an integration has handed in, it is the integration's name.
    public var actor: String {
        get { box.value.actor }
        _modify { Box.makeUnique(&box); yield &box.value.actor }
    }
    /// The case's status after this change.
    public var status: CaseStatus? {
        get { box.value.status }
        _modify { Box.makeUnique(&box); yield &box.value.status }
    }
    /// The case as it is now, which may be later than the change. Its `actions` are empty. Null if the
    /// case is removed or erased, and in a customer's event.
    public var `case`: Case? {
        get { box.value.case }
        _modify { Box.makeUnique(&box); yield &box.value.case }
    }
    /// The entries that this change added to the case, internal notes included.
    public var entries: [Entry] {
        get { box.value.entries }
        _modify { Box.makeUnique(&box); yield &box.value.entries }
    }
    /// The case's customer, or the customer whose profile changed. Null if the case is removed or erased.
    public var customer: WebhookCustomer? {
        get { box.value.customer }
        _modify { Box.makeUnique(&box); yield &box.value.customer }
    }
    /// In a customer's event, the profile as `Customers/Get` returns it now. Null if it is erased, or has
    /// been merged into another one since.
    public var profile: Customer? {
        get { box.value.profile }
        _modify { Box.makeUnique(&box); yield &box.value.profile }
    }
    /// The old values of what changed. Null if the case or profile is new, removed or erased.
    public var previous: PreviousValues? {
        get { box.value.previous }
        _modify { Box.makeUnique(&box); yield &box.value.previous }
    }
    /// With `case.merged`, the ID of the case that goes on.
    public var mergedInto: String {
        get { box.value.mergedInto }
        _modify { Box.makeUnique(&box); yield &box.value.mergedInto }
    }
    /// With `case.triggered`, the names of the triggers that notify this webhook.
    public var triggers: [String] {
        get { box.value.triggers }
        _modify { Box.makeUnique(&box); yield &box.value.triggers }
    }
    /// With `customer.merged`, the customer who is now part of `customer`. It has only the two IDs, and no
    /// `external_id` if `customer` has taken that over.
    public var mergedFrom: WebhookCustomer? {
        get { box.value.mergedFrom }
        _modify { Box.makeUnique(&box); yield &box.value.mergedFrom }
    }
    /// True if `case`, `entries`, `profile` and `previous` are left out, because the receiver has
    /// answered with 413.
    public var truncated: Bool {
        get { box.value.truncated }
        _modify { Box.makeUnique(&box); yield &box.value.truncated }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 330: "number", 16: "external_id", 2: "version", 3: "types", 4: "action", 5: "actor", 6: "status", 8: "case", 9: "entries", 11: "customer", 12: "profile", 13: "previous", 14: "merged_into", 155: "triggers", 15: "merged_from", 10: "truncated"] }

    /// The case's ID. Null in a customer's event.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The customer whom an event is about.
public struct WebhookCustomer: Hashable, Sendable, CallMessage {
    /// The same as `Customer.id`: a profile's ID, or without a profile the customer's identity. For an erased
    /// customer without a profile, it is `sha256:` and the identity's SHA-256 in hexadecimal.
    public var id: String = ""
    /// The customer's ID in another system.
    public var externalID: String = ""
    /// The profile's name, or else the name on a case.
    public var name: String = ""
    /// The company.
    public var company: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.company)
        writer.plain(3, self.name)
        writer.plain(2, self.externalID)
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.externalID = try reader.plain(2)
        self.name = try reader.plain(3)
        self.company = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "external_id", 3: "name", 4: "company"] }
}

/// The values that a change replaced, named as in `Case` or `Customer`. Unlike other objects, it has
/// only the keys that changed. A null means that the value was not set.
public struct PreviousValues: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var status: CaseStatus?
        internal var assignee: String = ""
        internal var queue: String = ""
        internal var team: String = ""
        internal var priority: Priority?
        internal var title: String = ""
        internal var tags: [String] = []
        internal var fields: [NamedValue] = []
        internal var requester: PreviousRequester = .init()
        internal var externalID: String = ""
        internal var name: String = ""
        internal var company: String = ""
        internal var language: String = ""
        internal var identities: [String] = []
        internal var keys: [String] = []

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(15, self.keys)
            writer.repeated(14, self.identities)
            writer.plain(13, self.language)
            writer.plain(12, self.company)
            writer.plain(11, self.name)
            writer.plain(10, self.externalID)
            writer.unlessEmpty(9, self.requester)
            writer.repeated(8, self.fields)
            writer.repeated(7, self.tags)
            writer.plain(6, self.title)
            writer.optional(5, self.priority)
            writer.plain(4, self.team)
            writer.plain(3, self.queue)
            writer.plain(2, self.assignee)
            writer.optional(1, self.status)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.status = try reader.known(1)
            self.assignee = try reader.plain(2)
            self.queue = try reader.plain(3)
            self.team = try reader.plain(4)
            self.priority = try reader.known(5)
            self.title = try reader.plain(6)
            self.tags = try reader.repeated(7)
            self.fields = try reader.repeated(8)
            if let value: PreviousRequester = try reader.optional(9) { self.requester = value }
            self.externalID = try reader.plain(10)
            self.name = try reader.plain(11)
            self.company = try reader.plain(12)
            self.language = try reader.plain(13)
            self.identities = try reader.repeated(14)
            self.keys = try reader.repeated(15)
        }
    }

    var box: Box<Fields>

    /// The case's status.
    public var status: CaseStatus? {
        get { box.value.status }
        _modify { Box.makeUnique(&box); yield &box.value.status }
    }
    /// The case's assignee.
    public var assignee: String {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// The case's queue.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The case's team.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// The case's priority.
    public var priority: Priority? {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// The case's title.
    public var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    /// All tags that the case had. Left out if over 2,000 entries were added before the event was sent.
    public var tags: [String] {
        get { box.value.tags }
        _modify { Box.makeUnique(&box); yield &box.value.tags }
    }
    /// The custom fields that changed. One that had no value has an empty text.
    public var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// The parts of the case's requester that changed.
    public var requester: PreviousRequester {
        get { box.value.requester }
        _modify { Box.makeUnique(&box); yield &box.value.requester }
    }
    /// The external ID of the case or profile.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }
    /// The profile's name.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The profile's company.
    public var company: String {
        get { box.value.company }
        _modify { Box.makeUnique(&box); yield &box.value.company }
    }
    /// The profile's language.
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// All identities that the profile had, sorted, except those of people who have been erased.
    public var identities: [String] {
        get { box.value.identities }
        _modify { Box.makeUnique(&box); yield &box.value.identities }
    }
    /// The paths of the keys that the JSON has, such as `status` and `requester.name`.
    public var keys: [String] {
        get { box.value.keys }
        _modify { Box.makeUnique(&box); yield &box.value.keys }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "status", 2: "assignee", 3: "queue", 4: "team", 5: "priority", 6: "title", 7: "tags", 8: "fields", 9: "requester", 10: "external_id", 11: "name", 12: "company", 13: "language", 14: "identities", 15: "keys"] }
}

/// The old values of a case's requester. It has only the keys that changed.
public struct PreviousRequester: Hashable, Sendable, CallMessage {
    /// The identity. It changes if the case gets another customer.
    public var identity: String = ""
    /// The name.
    public var name: String = ""
    /// The email address.
    public var email: String = ""
    /// The phone number.
    public var phone: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.phone)
        writer.plain(3, self.email)
        writer.plain(2, self.name)
        writer.plain(1, self.identity)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.identity = try reader.plain(1)
        self.name = try reader.plain(2)
        self.email = try reader.plain(3)
        self.phone = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "identity", 2: "name", 3: "email", 4: "phone"] }
}

/// One attempt to send an event.
public struct WebhookDelivery: Hashable, Sendable, ProtoMessage {
    /// See `WebhookEvent.id`.
    public var eventID: String
    /// See `WebhookEvent.type`.
    public var type: String
    /// The case's ID. Null for a test, and for a customer's event.
    public var caseID: String
    /// The time at which the attempt ended.
    public var createdAt: Int64
    /// The number of this attempt, from 1.
    public var attempt: UInt32
    /// The receiver's HTTP status, or null if it gave none.
    public var status: UInt32
    /// The reason why the attempt failed. Null if the event was delivered.
    public var error: String
    /// The profile's ID, for a customer's event.
    public var customerID: String
    /// The number of attempts so far that got a 4xx status other than 408 and 429.
    public var refusals: UInt32
    /// The case's number. Null for a test.
    public var caseNumber: CaseNumber

    public init(
        eventID: String = "",
        type: String = "",
        caseID: String = "",
        createdAt: Int64 = 0,
        attempt: UInt32 = 0,
        status: UInt32 = 0,
        error: String = "",
        customerID: String = "",
        refusals: UInt32 = 0,
        caseNumber: CaseNumber = 0
    ) {
        self.eventID = eventID
        self.type = type
        self.caseID = caseID
        self.createdAt = createdAt
        self.attempt = attempt
        self.status = status
        self.error = error
        self.customerID = customerID
        self.refusals = refusals
        self.caseNumber = caseNumber
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(330, self.caseNumber)
        writer.plain(9, self.refusals)
        writer.plain(8, self.customerID)
        writer.plain(7, self.error)
        writer.plain(6, self.status)
        writer.plain(5, self.attempt)
        writer.plain(4, self.createdAt)
        writer.plain(3, self.caseID)
        writer.plain(2, self.type)
        writer.plain(1, self.eventID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.eventID = try reader.plain(1)
        self.type = try reader.plain(2)
        self.caseID = try reader.plain(3)
        self.createdAt = try reader.plain(4)
        self.attempt = try reader.plain(5)
        self.status = try reader.plain(6)
        self.error = try reader.plain(7)
        self.customerID = try reader.plain(8)
        self.refusals = try reader.plain(9)
        self.caseNumber = try reader.plain(330)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.eventID.hasSameBytes(as: right.eventID) else { return false }
        guard left.type.hasSameBytes(as: right.type) else { return false }
        guard left.caseID.hasSameBytes(as: right.caseID) else { return false }
        guard left.createdAt == right.createdAt else { return false }
        guard left.attempt == right.attempt else { return false }
        guard left.status == right.status else { return false }
        guard left.error.hasSameBytes(as: right.error) else { return false }
        guard left.customerID.hasSameBytes(as: right.customerID) else { return false }
        guard left.refusals == right.refusals else { return false }
        guard left.caseNumber == right.caseNumber else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "event_id", 2: "type", 3: "case_id", 4: "created_at", 5: "attempt", 6: "status", 7: "error", 8: "customer_id", 9: "refusals", 330: "case_number"] }
}

/// A page of webhooks.
public struct ListWebhooksResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var webhooks: [Webhook] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.webhooks)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.webhooks = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "webhooks", 2: "next_page_token", 3: "directory_version"] }
}

/// Adds or replaces a webhook.
public struct PutWebhookRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var idempotencyKey: String = ""
        internal var webhook: Webhook = .init()
        internal var createOnly: Bool = false
        internal var directoryVersion: UInt64 = 0
        internal var renameFrom: String = ""

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(5, self.renameFrom)
            writer.plain(4, self.directoryVersion)
            writer.plain(3, self.createOnly)
            writer.unlessEmpty(2, self.webhook)
            writer.plain(1, self.idempotencyKey)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.idempotencyKey = try reader.plain(1)
            if let value: Webhook = try reader.optional(2) { self.webhook = value }
            self.createOnly = try reader.plain(3)
            self.directoryVersion = try reader.plain(4)
            self.renameFrom = try reader.plain(5)
        }
    }

    var box: Box<Fields>

    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String {
        get { box.value.idempotencyKey }
        _modify { Box.makeUnique(&box); yield &box.value.idempotencyKey }
    }
    /// The complete webhook.
    public var webhook: Webhook {
        get { box.value.webhook }
        _modify { Box.makeUnique(&box); yield &box.value.webhook }
    }
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool {
        get { box.value.createOnly }
        _modify { Box.makeUnique(&box); yield &box.value.createOnly }
    }
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 {
        get { box.value.directoryVersion }
        _modify { Box.makeUnique(&box); yield &box.value.directoryVersion }
    }
    /// The webhook's present name, to rename it. It must exist, and the new name must be free. It
    /// keeps its secret and its waiting events.
    public var renameFrom: String {
        get { box.value.renameFrom }
        _modify { Box.makeUnique(&box); yield &box.value.renameFrom }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "webhook", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// Names a webhook.
public struct WebhookRequest: Hashable, Sendable, CallMessage {
    /// The webhook's name.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name"] }
}

/// Asks for a webhook's secret.
public struct WebhookSecretRequest: Hashable, Sendable, CallMessage {
    /// The webhook's name.
    public var name: String = ""
    /// If true, a new secret replaces the old one. For one more day, requests have a signature by each.
    public var renew: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.renew)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.renew = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "renew"] }
}

/// A webhook's secret.
public struct WebhookSecretResponse: Hashable, Sendable, CallMessage {
    /// `whsec_` and 32 bytes in base64.
    public var secret: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.secret)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.secret = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "secret"] }
}

/// The outcome of a test.
public struct TestWebhookResponse: Hashable, Sendable, CallMessage {
    /// The attempt, whose `error` is empty if the test arrived.
    public var delivery: WebhookDelivery = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(1, self.delivery)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: WebhookDelivery = try reader.optional(1) { self.delivery = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "delivery"] }
}

/// The state of a webhook's deliveries.
public struct WebhookDeliveries: Hashable, Sendable, CallMessage {
    /// The latest 20 attempts, newest first.
    public var latest: [WebhookDelivery] = []
    /// The last attempt for each event that fails and holds up others. At most 32.
    public var failing: [WebhookDelivery] = []
    /// The number of changes that wait. Those that the webhook does not want will be left out.
    public var waiting: UInt64 = 0
    /// The last attempt for each event that is set aside, oldest first. At 100, no more are set aside.
    public var setAside: [WebhookDelivery] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.setAside)
        writer.plain(3, self.waiting)
        writer.repeated(2, self.failing)
        writer.repeated(1, self.latest)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.latest = try reader.repeated(1)
        self.failing = try reader.repeated(2)
        self.waiting = try reader.plain(3)
        self.setAside = try reader.repeated(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "latest", 2: "failing", 3: "waiting", 4: "set_aside"] }
}

/// Names an event that is set aside.
public struct ResendEventRequest: Hashable, Sendable, CallMessage {
    /// The webhook's name.
    public var name: String = ""
    /// An ID from `WebhookDeliveries.set_aside`.
    public var eventID: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.eventID)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.eventID = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "event_id"] }
}

/// The outcome of sending an event again.
public struct ResendEventResponse: Hashable, Sendable, CallMessage {
    /// The attempt. Null if there was nothing to send any more, as after the erasure of the case.
    public var delivery: WebhookDelivery?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(1, self.delivery)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.delivery = try reader.optional(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "delivery"] }
}

/// Names an event that fails or is set aside.
public struct SkipEventRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The webhook's name.
    public var name: String = ""
    /// An ID from `WebhookDeliveries.failing` or `set_aside`.
    public var eventID: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.eventID)
        writer.plain(2, self.name)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.name = try reader.plain(2)
        self.eventID = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "name", 3: "event_id"] }
}

/// The methods of `casecluster.v1.Webhooks`.
package enum WebhooksMethods {
    package static let list = ProtocolMethod<ListDirectoryRequest, ListWebhooksResponse>(path: "/casecluster.v1.Webhooks/List")
    package static let put = ProtocolMethod<PutWebhookRequest, DirectoryReceipt>(path: "/casecluster.v1.Webhooks/Put")
    package static let remove = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Webhooks/Remove")
    package static let secret = ProtocolMethod<WebhookSecretRequest, WebhookSecretResponse>(path: "/casecluster.v1.Webhooks/Secret")
    package static let test = ProtocolMethod<WebhookRequest, TestWebhookResponse>(path: "/casecluster.v1.Webhooks/Test")
    package static let deliveries = ProtocolMethod<WebhookRequest, WebhookDeliveries>(path: "/casecluster.v1.Webhooks/Deliveries")
    package static let resend = ProtocolMethod<ResendEventRequest, ResendEventResponse>(path: "/casecluster.v1.Webhooks/Resend")
    package static let skip = ProtocolMethod<SkipEventRequest, DirectoryReceipt>(path: "/casecluster.v1.Webhooks/Skip")
}
