// Written by Protocol/generate from casecluster/v1/visitors.proto. Do not edit.

import Primitives

/// Names a widget.
public struct DescribeWidgetRequest: Hashable, Sendable, CallMessage {
    /// The widget's name.
    public var widget: String = ""
    /// A JWT to verify, as in `StartRequest`.
    public var identity: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.identity)
        writer.plain(1, self.widget)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.widget = try reader.plain(1)
        self.identity = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widget", 2: "identity"] }
}

/// The details of a widget that anybody may know.
public struct WidgetInfo: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String = ""
        internal var company: String = ""
        internal var brand: Brand = .init()
        internal var greeting: String = ""
        internal var privacyLink: String = ""
        internal var sites: [String] = []
        internal var repliesNow: Bool = false
        internal var opensAtMs: Int64 = 0
        internal var email: String = ""
        internal var messageBytesMax: UInt32 = 0
        internal var sendsEmail: Bool = false
        internal var language: String = ""
        internal var signedAs: String = ""
        internal var aiAgent: Bool = false
        internal var hasArticles: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.unlessEmpty(232, self.brand)
            writer.plain(195, self.hasArticles)
            writer.plain(175, self.aiAgent)
            writer.plain(13, self.signedAs)
            writer.plain(12, self.language)
            writer.plain(11, self.sendsEmail)
            writer.plain(10, self.messageBytesMax)
            writer.plain(9, self.email)
            writer.plain(8, self.opensAtMs)
            writer.plain(7, self.repliesNow)
            writer.repeated(6, self.sites)
            writer.plain(5, self.privacyLink)
            writer.plain(4, self.greeting)
            writer.plain(2, self.company)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.company = try reader.plain(2)
            self.greeting = try reader.plain(4)
            self.privacyLink = try reader.plain(5)
            self.sites = try reader.repeated(6)
            self.repliesNow = try reader.plain(7)
            self.opensAtMs = try reader.plain(8)
            self.email = try reader.plain(9)
            self.messageBytesMax = try reader.plain(10)
            self.sendsEmail = try reader.plain(11)
            self.language = try reader.plain(12)
            self.signedAs = try reader.plain(13)
            self.aiAgent = try reader.plain(175)
            self.hasArticles = try reader.plain(195)
            if let value: Brand = try reader.optional(232) { self.brand = value }
        }
    }

    var box: Box<Fields>

    /// The widget's name.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The name by which customers know the company.
    public var company: String {
        get { box.value.company }
        _modify { Box.makeUnique(&box); yield &box.value.company }
    }
    /// The company's color, logo and website.
    public var brand: Brand {
        get { box.value.brand }
        _modify { Box.makeUnique(&box); yield &box.value.brand }
    }
    /// The text above the conversation. Null for a default in the visitor's language.
    public var greeting: String {
        get { box.value.greeting }
        _modify { Box.makeUnique(&box); yield &box.value.greeting }
    }
    /// The privacy policy, an `http` or `https` URL.
    public var privacyLink: String {
        get { box.value.privacyLink }
        _modify { Box.makeUnique(&box); yield &box.value.privacyLink }
    }
    /// The sites that may show the widget. Each is a valid source of `frame-ancestors`, such as
    /// `https://shop.example.com` or `https://*.example.com`.
    public var sites: [String] {
        get { box.value.sites }
        _modify { Box.makeUnique(&box); yield &box.value.sites }
    }
    /// True if the queue is open, an available agent has capacity, and a new chat would not be
    /// suspended.
    public var repliesNow: Bool {
        get { box.value.repliesNow }
        _modify { Box.makeUnique(&box); yield &box.value.repliesNow }
    }
    /// The next opening time while the queue is closed, otherwise null.
    package var opensAtMs: Int64 {
        get { box.value.opensAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.opensAtMs }
    }
    /// The queue's email address, to show with a refusal. Null if it has none.
    public var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }
    /// The size limit of one message of a chat, in bytes of UTF-8.
    public var messageBytesMax: UInt32 {
        get { box.value.messageBytesMax }
        _modify { Box.makeUnique(&box); yield &box.value.messageBytesMax }
    }
    /// True if the help desk can send email, so that a visitor's address is of use.
    public var sendsEmail: Bool {
        get { box.value.sendsEmail }
        _modify { Box.makeUnique(&box); yield &box.value.sendsEmail }
    }
    /// The code of the company's language, such as "sv".
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// The `sub` of the request's JWT, if it has one. It tells a browser whose chat it may show.
    public var signedAs: String {
        get { box.value.signedAs }
        _modify { Box.makeUnique(&box); yield &box.value.signedAs }
    }
    /// True if the built-in AI agent answers a new chat first, whether or not a person is available.
    public var aiAgent: Bool {
        get { box.value.aiAgent }
        _modify { Box.makeUnique(&box); yield &box.value.aiAgent }
    }
    /// True if the help center has an article, so that suggestions are worth asking for.
    public var hasArticles: Bool {
        get { box.value.hasArticles }
        _modify { Box.makeUnique(&box); yield &box.value.hasArticles }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "company", 232: "brand", 4: "greeting", 5: "privacy_link", 6: "sites", 7: "replies_now", 8: "opens_at", 9: "email", 10: "message_bytes_max", 11: "sends_email", 12: "language", 13: "signed_as", 175: "ai_agent", 195: "has_articles"] }
}

/// Has no fields.
public struct WidgetButtonsRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The buttons of all widgets.
public struct WidgetButtons: Hashable, Sendable, CallMessage {
    /// Sorted by name; at most 50.
    public var buttons: [WidgetButton] = []
    /// The brand, whose color every button has.
    public var brand: Brand = .init()

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.unlessEmpty(2, self.brand)
        writer.repeated(1, self.buttons)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.buttons = try reader.repeated(1)
        if let value: Brand = try reader.optional(2) { self.brand = value }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "buttons", 2: "brand"] }
}

/// One widget's button.
public struct WidgetButton: Hashable, Sendable, CallMessage {
    /// The widget's name. It is no secret: the site's pages have it.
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

/// A visitor's first message.
public struct StartRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var widget: String = ""
        internal var idempotencyKey: String = ""
        internal var text: String = ""
        internal var name: String = ""
        internal var email: String = ""
        internal var identity: String = ""
        internal var form: Bool = false
        internal var subject: String = ""
        internal var attachments: [String] = []
        internal var language: String = ""
        internal var page: String = ""
        internal var honeypot: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(12, self.honeypot)
            writer.plain(11, self.page)
            writer.plain(10, self.language)
            writer.repeated(9, self.attachments)
            writer.plain(8, self.subject)
            writer.plain(7, self.form)
            writer.plain(6, self.identity)
            writer.plain(5, self.email)
            writer.plain(4, self.name)
            writer.plain(3, self.text)
            writer.plain(2, self.idempotencyKey)
            writer.plain(1, self.widget)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.widget = try reader.plain(1)
            self.idempotencyKey = try reader.plain(2)
            self.text = try reader.plain(3)
            self.name = try reader.plain(4)
            self.email = try reader.plain(5)
            self.identity = try reader.plain(6)
            self.form = try reader.plain(7)
            self.subject = try reader.plain(8)
            self.attachments = try reader.repeated(9)
            self.language = try reader.plain(10)
            self.page = try reader.plain(11)
            self.honeypot = try reader.plain(12)
        }
    }

    var box: Box<Fields>

    /// The widget's name.
    public var widget: String {
        get { box.value.widget }
        _modify { Box.makeUnique(&box); yield &box.value.widget }
    }
    /// A secret of 128 random bits or more, as 32 to 128 ASCII characters. It opens the chat as its
    /// token does, and only its digest is stored.
    public var idempotencyKey: String {
        get { box.value.idempotencyKey }
        _modify { Box.makeUnique(&box); yield &box.value.idempotencyKey }
    }
    /// The message, at most `WidgetInfo.message_bytes_max` bytes, or 256 KiB from a form. Required unless
    /// there are attachments.
    public var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    /// The name that the visitor typed, at most 320 bytes.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The email address that the visitor typed. It is only where replies go: it proves nothing, and
    /// opens nothing. Required for a form.
    public var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }
    /// A JWT from the site for a signed-in user: HS256 with the widget's signing key, and the claims
    /// `sub`, `email`, `name` and `exp`. It replaces `name` and `email`, and the case is that
    /// customer's. A JWT that does not verify is refused as `invalid`, field `identity`.
    public var identity: String {
        get { box.value.identity }
        _modify { Box.makeUnique(&box); yield &box.value.identity }
    }
    /// If true, the message comes from the web form: an ordinary case that is answered by email. The
    /// response then has no token.
    public var form: Bool {
        get { box.value.form }
        _modify { Box.makeUnique(&box); yield &box.value.form }
    }
    /// The case's title, at most 320 bytes. If empty, the title comes from the text.
    public var subject: String {
        get { box.value.subject }
        _modify { Box.makeUnique(&box); yield &box.value.subject }
    }
    /// The tokens of uploaded files; see `PrepareUploads`.
    public var attachments: [String] {
        get { box.value.attachments }
        _modify { Box.makeUnique(&box); yield &box.value.attachments }
    }
    /// The language in which the visitor reads the page, such as "sv". Emails to the visitor use it.
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// The page on which the visitor is, such as "example.com/cart". Staff see it beside the case. It is
    /// cut to 320 bytes, and may be empty.
    public var page: String {
        get { box.value.page }
        _modify { Box.makeUnique(&box); yield &box.value.page }
    }
    /// True if the sender filled in a field that people can't see. The case begins in the trash.
    public var honeypot: Bool {
        get { box.value.honeypot }
        _modify { Box.makeUnique(&box); yield &box.value.honeypot }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widget", 2: "idempotency_key", 3: "text", 4: "name", 5: "email", 6: "identity", 7: "form", 8: "subject", 9: "attachments", 10: "language", 11: "page", 12: "honeypot"] }
}

/// Names the person whose chat is wanted.
public struct ResumeChatRequest: Hashable, Sendable, CallMessage {
    /// The widget's name.
    public var widget: String = ""
    /// A JWT, as in `StartRequest`. Empty for a guest.
    public var identity: String = ""
    /// The ID of the case in which the caller has chatted as a guest.
    public var guestCase: String = ""
    /// The key with which that chat began.
    public var guestKey: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.guestKey)
        writer.plain(3, self.guestCase)
        writer.plain(2, self.identity)
        writer.plain(1, self.widget)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.widget = try reader.plain(1)
        self.identity = try reader.plain(2)
        self.guestCase = try reader.plain(3)
        self.guestKey = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widget", 2: "identity", 3: "guest_case", 4: "guest_key"] }
}

/// Has no fields.
public struct EndChatRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The empty response to `End`.
public struct EndChatResponse: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// Permission to upload the files of a first message.
public struct UploadPermit: Hashable, Sendable, CallMessage {
    /// A token for `Cases/UploadAttachment` alone, valid for 10 minutes.
    public var token: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.token)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.token = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "token"] }
}

/// A later message of a chat.
public struct SendMessageRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The message, at most `WidgetInfo.message_bytes_max` bytes. Required unless there are attachments.
    public var text: String = ""
    /// The tokens that `Cases/UploadAttachment` returned for the chat's case.
    public var attachments: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.attachments)
        writer.plain(2, self.text)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.text = try reader.plain(2)
        self.attachments = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "text", 3: "attachments"] }
}

/// The result of a visitor's message.
public struct VisitorReceipt: Hashable, Sendable, CallMessage {
    /// The case that has the message.
    package var idText: String = ""
    /// The case's version that the message made. Its entry has the same.
    public var version: UInt64 = 0
    /// The visitor's token for that case. Null for a form, and from `Send` unless the message went to
    /// a follow-up.
    ///
    /// It serves for `Send` and `End`, and for the calls of `Cases` that read this case, upload to it
    /// and act on it. It ends when somebody else from outside writes on the case, such as by email;
    /// when the case changes its customer, or its guest signs in; with `End`; when the widget is
    /// removed; and after 90 days. Calls then fail with `not-found` or `unauthenticated`.
    public var token: String = ""
    /// True if the case came above the widget's hourly limit, and waits in the trash for review. Don't
    /// promise a reply. Until then, `Send` and reads are refused with `visitor-limit`, `widget-cases`.
    public var suspended: Bool = false
    /// The case's number. Null from `Send`.
    public var number: CaseNumber = 0
    /// From `Resume`, the `sub` of the request's JWT. From `Start`, that of the chat's customer. Null
    /// for a guest.
    public var signedAs: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(330, self.number)
        writer.plain(240, self.signedAs)
        writer.plain(4, self.suspended)
        writer.plain(3, self.token)
        writer.plain(2, self.version)
        writer.plain(1, self.idText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idText = try reader.plain(1)
        self.version = try reader.plain(2)
        self.token = try reader.plain(3)
        self.suspended = try reader.plain(4)
        self.signedAs = try reader.plain(240)
        self.number = try reader.plain(330)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "version", 3: "token", 4: "suspended", 330: "number", 240: "signed_as"] }

    /// The case that has the message.
    public var id: CaseID {
        get { CaseID(idText) ?? .zero }
        set { idText = newValue.description }
    }
}

/// The methods of `casecluster.v1.Visitors`.
package enum VisitorsMethods {
    package static let describe = ProtocolMethod<DescribeWidgetRequest, WidgetInfo>(path: "/casecluster.v1.Visitors/Describe")
    package static let buttons = ProtocolMethod<WidgetButtonsRequest, WidgetButtons>(path: "/casecluster.v1.Visitors/Buttons")
    package static let start = ProtocolMethod<StartRequest, VisitorReceipt>(path: "/casecluster.v1.Visitors/Start")
    package static let prepareUploads = ProtocolMethod<StartRequest, UploadPermit>(path: "/casecluster.v1.Visitors/PrepareUploads")
    package static let send = ProtocolMethod<SendMessageRequest, VisitorReceipt>(path: "/casecluster.v1.Visitors/Send")
    package static let resume = ProtocolMethod<ResumeChatRequest, VisitorReceipt>(path: "/casecluster.v1.Visitors/Resume")
    package static let end = ProtocolMethod<EndChatRequest, EndChatResponse>(path: "/casecluster.v1.Visitors/End")
}
