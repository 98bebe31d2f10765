// Written by Protocol/generate from casecluster/v1/webhooks.proto. Do not edit.

import Primitives

/// A URL that gets a POST for each change of a case.
public struct Webhook: Hashable, Sendable, CallMessage {
    /// A unique name, at most 256 bytes. Required.
    public var name: String = ""
    /// The receiver, with `https://` or `http://`; at most 2,048 bytes. Required.
    public var url: String = ""
    /// An account of the staff. Only the cases that it may see are sent, and not its own changes.
    /// Empty for all cases and everybody's changes.
    public var principal: String = ""
    /// The wanted types of events: `case.created`, `case.customer_replied`, `case.agent_replied`,
    /// `case.note_added`, `case.rated`, `case.resolved`, `case.status_changed`, `case.assigned`,
    /// `case.updated`, `case.removed`, `case.erased`. Empty for all.
    public var events: [String] = []
    /// If true, the body has only the field `text`, as a chat room's incoming webhook expects.
    public var textOnly: Bool = false
    /// While true, nothing is sent, and events wait.
    public var paused: Bool = false
    /// The reason why deliveries fail. Empty if they don't. Read only.
    public var problem: String = ""
    /// The time at which the secret was last replaced, or 0. Read only.
    package var secretRenewedAtMs: Int64 = 0
    /// The ID of the event that was last skipped. Read only.
    public var lastSkipped: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.lastSkipped)
        writer.plain(8, self.secretRenewedAtMs)
        writer.plain(7, self.problem)
        writer.plain(6, self.paused)
        writer.plain(5, self.textOnly)
        writer.repeated(4, self.events)
        writer.plain(3, self.principal)
        writer.plain(2, self.url)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.url = try reader.plain(2)
        self.principal = try reader.plain(3)
        self.events = try reader.repeated(4)
        self.textOnly = try reader.plain(5)
        self.paused = try reader.plain(6)
        self.problem = try reader.plain(7)
        self.secretRenewedAtMs = try reader.plain(8)
        self.lastSkipped = try reader.plain(9)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "url", 3: "principal", 4: "events", 5: "text_only", 6: "paused", 7: "problem", 8: "secret_renewed_at", 9: "last_skipped"] }
}

/// The body of a webhook's request.
public struct WebhookEvent: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var id: String = ""
        internal var type: String = ""
        internal var timestamp: String = ""
        internal var text: String = ""
        internal var data: WebhookChange = .init()

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.unlessEmpty(5, self.data)
            writer.plain(4, self.text)
            writer.plain(3, self.timestamp)
            writer.plain(2, self.type)
            writer.plain(1, self.id)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.type = try reader.plain(2)
            self.timestamp = try reader.plain(3)
            self.text = try reader.plain(4)
            if let value: WebhookChange = try reader.optional(5) { self.data = value }
        }
    }

    var box: Box<Fields>

    /// The same as the header `webhook-id`. An event that is sent again keeps it.
    public var id: String {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    /// The first of `data.types` that the webhook wants.
    public var type: String {
        get { box.value.type }
        _modify { Box.makeUnique(&box); yield &box.value.type }
    }
    /// The time of the change, in ISO 8601.
    public var timestamp: String {
        get { box.value.timestamp }
        _modify { Box.makeUnique(&box); yield &box.value.timestamp }
    }
    /// One line for people, in the company's language.
    public var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    /// The change. A test has none.
    public var data: WebhookChange {
        get { box.value.data }
        _modify { Box.makeUnique(&box); yield &box.value.data }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "type", 3: "timestamp", 4: "text", 5: "data"] }
}

/// One change of a case.
public struct WebhookChange: Hashable, Sendable, CallMessage {
    /// The case.
    package var caseIDText: String = ""
    /// The case's version after this change.
    public var version: UInt64 = 0
    /// All types that fit, in the order of `Webhook.events`. A reply may also change the status.
    public var types: [String] = []
    /// The action's name, as used by casectl.
    public var action: String = ""
    /// The principal who made the change.
    public var actor: String = ""
    /// The case's status after this change.
    public var status: CaseStatus?
    /// The case at the desk. Empty without the setting `desk-address`.
    public var url: String = ""
    /// The case as it is now, which may be later than the change. Missing if it is removed or erased.
    public var record: Case?
    /// The history entries that this change added, internal notes included.
    public var entries: [CaseEntry] = []
    /// True if the case and the entries are left out, because the receiver has answered with 413.
    public var truncated: Bool = false
    /// The case's number.
    public var number: CaseNumber = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(330, self.number)
        writer.plain(10, self.truncated)
        writer.repeated(9, self.entries)
        writer.optional(8, self.record)
        writer.plain(7, self.url)
        writer.optional(6, self.status)
        writer.plain(5, self.actor)
        writer.plain(4, self.action)
        writer.repeated(3, self.types)
        writer.plain(2, self.version)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.version = try reader.plain(2)
        self.types = try reader.repeated(3)
        self.action = try reader.plain(4)
        self.actor = try reader.plain(5)
        self.status = try reader.known(6)
        self.url = try reader.plain(7)
        self.record = try reader.optional(8)
        self.entries = try reader.repeated(9)
        self.truncated = try reader.plain(10)
        self.number = try reader.plain(330)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "version", 3: "types", 4: "action", 5: "actor", 6: "status", 7: "url", 8: "record", 9: "entries", 10: "truncated", 330: "number"] }

    /// The case.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// One attempt to send an event.
public struct WebhookDelivery: Hashable, Sendable, ProtoMessage {
    /// See `WebhookEvent.id`.
    public var eventID: String
    /// See `WebhookEvent.type`.
    public var type: String
    /// The case. Empty for a test.
    public var caseID: String
    /// The time at which the attempt ended.
    public var at: Int64
    /// The number of this attempt, from 1.
    public var attempt: UInt32
    /// The receiver's HTTP status, or 0 if it gave none.
    public var status: UInt32
    /// The reason why the attempt failed. Empty if the event was delivered.
    public var problem: String
    /// The case's number. 0 for a test.
    public var caseNumber: CaseNumber

    public init(
        eventID: String = "",
        type: String = "",
        caseID: String = "",
        at: Int64 = 0,
        attempt: UInt32 = 0,
        status: UInt32 = 0,
        problem: String = "",
        caseNumber: CaseNumber = 0
    ) {
        self.eventID = eventID
        self.type = type
        self.caseID = caseID
        self.at = at
        self.attempt = attempt
        self.status = status
        self.problem = problem
        self.caseNumber = caseNumber
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(330, self.caseNumber)
        writer.plain(7, self.problem)
        writer.plain(6, self.status)
        writer.plain(5, self.attempt)
        writer.plain(4, self.at)
        writer.plain(3, self.caseID)
        writer.plain(2, self.type)
        writer.plain(1, self.eventID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.eventID = try reader.plain(1)
        self.type = try reader.plain(2)
        self.caseID = try reader.plain(3)
        self.at = try reader.plain(4)
        self.attempt = try reader.plain(5)
        self.status = try reader.plain(6)
        self.problem = try reader.plain(7)
        self.caseNumber = try reader.plain(330)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.eventID.hasSameBytes(as: right.eventID) else { return false }
        guard left.type.hasSameBytes(as: right.type) else { return false }
        guard left.caseID.hasSameBytes(as: right.caseID) else { return false }
        guard left.at == right.at else { return false }
        guard left.attempt == right.attempt else { return false }
        guard left.status == right.status else { return false }
        guard left.problem.hasSameBytes(as: right.problem) else { return false }
        guard left.caseNumber == right.caseNumber else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "event_id", 2: "type", 3: "case_id", 4: "at", 5: "attempt", 6: "status", 7: "problem", 330: "case_number"] }
}

/// Has no fields.
public struct ListWebhooksRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// All webhooks.
public struct ListWebhooksResponse: Hashable, Sendable, CallMessage {
    /// The webhooks.
    public var webhooks: [Webhook] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.webhooks)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.webhooks = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "webhooks"] }
}

/// Adds or replaces a webhook.
public struct PutWebhookRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe. See CreateRequest.idempotency_key.
    public var idempotencyKey: String = ""
    /// The complete webhook. Required.
    public var webhook: Webhook = .init()
    /// See PutPrincipalRequest.
    public var onlyNew: Bool = false
    /// See PutPrincipalRequest.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.onlyNew)
        writer.unlessEmpty(2, self.webhook)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Webhook = try reader.optional(2) { self.webhook = value }
        self.onlyNew = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "webhook", 3: "only_new", 4: "directory_version"] }
}

/// Names a webhook.
public struct WebhookRequest: Hashable, Sendable, CallMessage {
    /// The webhook's name. Required.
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
    /// The webhook's name. Required.
    public var name: String = ""
    /// If true, a new secret replaces the old one at once.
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
    /// The attempt, whose `problem` is empty if the test arrived.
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

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.waiting)
        writer.repeated(2, self.failing)
        writer.repeated(1, self.latest)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.latest = try reader.repeated(1)
        self.failing = try reader.repeated(2)
        self.waiting = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "latest", 2: "failing", 3: "waiting"] }
}

/// Names a failing event.
public struct SkipEventRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe. See CreateRequest.idempotency_key.
    public var idempotencyKey: String = ""
    /// The webhook's name. Required.
    public var name: String = ""
    /// An ID from `WebhookDeliveries.failing`. Required.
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
    package static let list = ProtocolMethod<ListWebhooksRequest, ListWebhooksResponse>(path: "/casecluster.v1.Webhooks/List")
    package static let put = ProtocolMethod<PutWebhookRequest, DirectoryReceipt>(path: "/casecluster.v1.Webhooks/Put")
    package static let remove = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Webhooks/Remove")
    package static let secret = ProtocolMethod<WebhookSecretRequest, WebhookSecretResponse>(path: "/casecluster.v1.Webhooks/Secret")
    package static let test = ProtocolMethod<WebhookRequest, TestWebhookResponse>(path: "/casecluster.v1.Webhooks/Test")
    package static let deliveries = ProtocolMethod<WebhookRequest, WebhookDeliveries>(path: "/casecluster.v1.Webhooks/Deliveries")
    package static let skip = ProtocolMethod<SkipEventRequest, DirectoryReceipt>(path: "/casecluster.v1.Webhooks/Skip")
}
