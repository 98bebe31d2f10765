// Written by Protocol/generate from casecluster/v1/intake.proto. Do not edit.

import Primitives

/// The outcome of submitting an email, chat or call.
public enum SubmitOutcome: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// A case was created.
    case created = 1
    /// The email, chat or call was added to an existing case as the customer's message.
    case replied = 2
    /// The message was added to an existing case as a third party's, or as an internal note if it is
    /// an automatic reply.
    case attached = 3
    /// The message refers to a case that has ended, so a linked follow-up case was created.
    case followUp = 4
    /// The email is a delivery report for an email that we did not send, which means that our address
    /// was forged. No case was created.
    case rejected = 5
    /// The event belongs to an internal call. No case was created.
    case ignored = 6

    public var label: String {
        switch self {
        case .created: "created"
        case .replied: "replied"
        case .attached: "attached"
        case .followUp: "follow-up"
        case .rejected: "rejected"
        case .ignored: "ignored"
        }
    }
}

/// One incoming email, chat or call, as raw bytes.
public struct SubmitRequest: Hashable, Sendable, CallMessage {
    public enum Contact: Hashable, Sendable {
        /// An RFC 5322 message of at most 36 MiB. If the message exceeds 4 MiB, its largest attachments
        /// are stored separately.
        case email([UInt8])
        /// A web chat's transcript in JSON, with `chatID`, `widget`, `startedAt`, `visitor` and
        /// `messages`. The source's page Protocol/Specs/intake.md has the format.
        case chat([UInt8])
        /// A call's record or event in JSON, with `callID`, `callerNumber` and `dialledNumber`. The same
        /// page has the format.
        case call([UInt8])
    }

    public var contact: Contact?
    /// The queue for the case. If empty, the recipient's address determines the queue.
    public var queue: String = ""
    /// The recording of a call record whose `event` is `voicemail`, at most 25 MiB.
    public var voicemail: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(105, self.voicemail)
        writer.plain(4, self.queue)
        switch self.contact {
        case .email(let value): writer.put(1, value)
        case .chat(let value): writer.put(2, value)
        case .call(let value): writer.put(3, value)
        case nil: break
        }
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        _ = try reader.reaches(1)
        switch reader.field {
        case 1: self.contact = .email(try reader.take())
        case 2: self.contact = .chat(try reader.take())
        case 3: self.contact = .call(try reader.take())
        default: break
        }
        try reader.endOneOf([1, 2, 3])
        self.queue = try reader.plain(4)
        self.voicemail = try reader.plain(105)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "email", 2: "chat", 3: "call", 4: "queue", 105: "voicemail"] }
}

/// The result of submitting an email, chat or call.
public struct SubmitResponse: Hashable, Sendable, CallMessage {
    /// The case that the email, chat or call belongs to. Null if there is none.
    package var idText: String = ""
    /// The outcome. A duplicate reports the original outcome, except that `attached` is reported as
    /// `replied`.
    public var outcome: SubmitOutcome?
    /// True if the same message was accepted earlier, so this request changed nothing.
    public var duplicate: Bool = false
    /// The key that identifies the email, chat or call, such as its Message-ID.
    public var externalKey: String = ""
    /// The case's status now.
    public var status: CaseStatus?
    /// The case's number, or null if there is no case.
    public var number: CaseNumber = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(330, self.number)
        writer.optional(5, self.status)
        writer.plain(4, self.externalKey)
        writer.plain(3, self.duplicate)
        writer.optional(2, self.outcome)
        writer.plain(1, self.idText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idText = try reader.plain(1)
        self.outcome = try reader.known(2)
        self.duplicate = try reader.plain(3)
        self.externalKey = try reader.plain(4)
        self.status = try reader.known(5)
        self.number = try reader.plain(330)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "outcome", 3: "duplicate", 4: "external_key", 5: "status", 330: "number"] }

    /// The case that the email, chat or call belongs to. Null if there is none.
    public var id: CaseID? {
        get { CaseID(idText) }
        set { idText = newValue?.description ?? "" }
    }
}

/// Asks for rejected emails.
public struct ListRejectedRequest: Hashable, Sendable, CallMessage {
    /// The most emails on the page, from 1 to 500. The default is 100.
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

/// A rejected email, for which no case was created.
public struct RejectedEmail: Hashable, Sendable, CallMessage {
    /// The arrival time.
    package var createdAtMs: Int64 = 0
    /// The address of the sending email system.
    public var from: String = ""
    /// The reason.
    public var reason: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.reason)
        writer.plain(2, self.from)
        writer.plain(1, self.createdAtMs)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.createdAtMs = try reader.plain(1)
        self.from = try reader.plain(2)
        self.reason = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "created_at", 2: "from", 3: "reason"] }
}

/// Rejected emails.
public struct ListRejectedResponse: Hashable, Sendable, CallMessage {
    /// The emails, newest first.
    public var emails: [RejectedEmail] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.emails)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.emails = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "emails", 2: "next_page_token"] }
}

/// Adds or removes the sample cases.
public struct SamplesRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key"] }
}

/// Asks for the sample cases.
public struct ListSamplesRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The sample cases.
public struct SamplesResponse: Hashable, Sendable, CallMessage {
    /// The samples that exist after the call. The longest waiting comes first.
    public var cases: [Case] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.cases)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cases = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cases"] }
}

/// The methods of `casecluster.v1.Intake`.
package enum IntakeMethods {
    package static let submit = ProtocolMethod<SubmitRequest, SubmitResponse>(path: "/casecluster.v1.Intake/Submit")
    package static let listRejected = ProtocolMethod<ListRejectedRequest, ListRejectedResponse>(path: "/casecluster.v1.Intake/ListRejected")
    package static let addSamples = ProtocolMethod<SamplesRequest, SamplesResponse>(path: "/casecluster.v1.Intake/AddSamples")
    package static let listSamples = ProtocolMethod<ListSamplesRequest, SamplesResponse>(path: "/casecluster.v1.Intake/ListSamples")
    package static let removeSamples = ProtocolMethod<SamplesRequest, SamplesResponse>(path: "/casecluster.v1.Intake/RemoveSamples")
}
