// Written by Protocol/generate from casecluster/v1/directory.proto. Do not edit.

import Primitives

/// Whether a person is present and accepts new cases. A person is present if they typed, clicked,
/// changed data or were in a call or chat in the last 10 minutes. They become absent one minute
/// after closing their last window of the desk.
public enum Presence: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The person is present and accepts new cases.
    case available = 1
    /// The person is present but accepts no new cases.
    case away = 2
    /// The person is absent, so colleagues may take over their cases. Setting this value also turns
    /// `available` off. The person then stays offline until their next activity.
    case offline = 3

    public var label: String {
        switch self {
        case .available: "available"
        case .away: "away"
        case .offline: "offline"
        }
    }
}

/// The values that a custom field takes.
public enum FieldKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// Any text.
    case text = 1
    /// A decimal number, such as -12.50.
    case number = 2
    /// One of the field's choices.
    case choice = 3
    /// A day, such as 2030-01-31.
    case date = 4

    public var label: String {
        switch self {
        case .text: "text"
        case .number: "number"
        case .choice: "choice"
        case .date: "date"
        }
    }
}

/// The reason why waiting cases cannot be assigned.
public enum UnassignedReason: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The team has no agents, or the help desk has no supervisor.
    case noAgents = 1
    /// No agent has the skills that the queue requires.
    case skills = 2
    /// No qualified agent is present and accepting cases.
    case unavailable = 3
    /// All available agents have reached their case limit.
    case full = 4
    /// Every agent who could take the cases is already being offered a call or chat.
    case offers = 5
    /// Every eligible agent recently declined the cases, or assigning the cases to them failed. The
    /// cases are offered again after a minute.
    case declined = 6
    /// The available agents keep their remaining capacity for live chats.
    case keptForChat = 7
    /// Every agent who could take the cases has three that they have not accepted.
    case unaccepted = 8
    /// The queue assigns only chats automatically.
    case chatsOnly = 9

    public var label: String {
        switch self {
        case .noAgents: "no-agents"
        case .skills: "skills"
        case .unavailable: "unavailable"
        case .full: "full"
        case .offers: "offers"
        case .declined: "declined"
        case .keptForChat: "kept-for-chat"
        case .unaccepted: "unaccepted"
        case .chatsOnly: "chats-only"
        }
    }
}

/// The reason why a sign-in link was not emailed.
public enum NotSentReason: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The person has no email address.
    case noEmail = 1
    /// Neither a mailbox nor a relay is set up.
    case noMailbox = 2
    /// The setting `public-url` is empty, so the link would have no host.
    case noPublicURL = 3
    /// The mail server could not be reached, or refused the email.
    case sendingFailed = 4
    /// The cluster was restored, and sends nothing until an admin opens it.
    case clusterClosed = 5

    public var label: String {
        switch self {
        case .noEmail: "no-email"
        case .noMailbox: "no-mailbox"
        case .noPublicURL: "no-public-url"
        case .sendingFailed: "sending-failed"
        case .clusterClosed: "cluster-closed"
        }
    }
}

/// The purpose of a token.
public enum TokenKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// An access token of a person or program.
    case access = 1
    /// An access token that a node created and keeps in its data directory.
    case node = 2
    /// A one-time token for signing in to the desk. It is revoked after use.
    case signIn = 3
    /// The session token of a signed-in browser.
    case session = 4

    public var label: String {
        switch self {
        case .access: "access"
        case .node: "node"
        case .signIn: "sign-in"
        case .session: "session"
        }
    }
}

/// A person or program that can sign in or have a token.
public struct User: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String = ""
        internal var role: Role?
        internal var displayName: String = ""
        internal var teams: [String] = []
        internal var queues: [String] = []
        internal var emails: [String] = []
        internal var phones: [String] = []
        internal var presence: Presence?
        internal var onlyCase: String = ""
        internal var caseLimit: UInt32 = 0
        internal var skills: [String] = []
        internal var company: String = ""
        internal var brand: Brand?
        internal var draftKey: [UInt8] = []
        internal var available: Bool = false
        internal var availabilitySetBy: String = ""
        internal var availabilitySetAtMs: Int64 = 0
        internal var restoreStage: RestoreStage?
        internal var problems: [Problem] = []
        internal var admin: Bool = false
        internal var email: String = ""
        internal var sessionRenewedUntilMs: Int64 = 0
        internal var setup: SetupProgress?
        internal var emailNotifications: Bool = false
        internal var language: String = ""
        internal var signature: String = ""
        internal var singleSignOnLinked: Bool?

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(241, self.language)
            writer.plain(240, self.emailNotifications)
            writer.optional(232, self.brand)
            writer.plain(226, self.signature)
            writer.optional(80, self.setup)
            writer.optional(60, self.singleSignOnLinked)
            writer.plain(52, self.sessionRenewedUntilMs)
            writer.plain(51, self.email)
            writer.plain(50, self.admin)
            writer.repeated(30, self.problems)
            writer.optional(24, self.restoreStage)
            writer.plain(23, self.availabilitySetAtMs)
            writer.plain(22, self.availabilitySetBy)
            writer.plain(21, self.available)
            writer.plain(20, self.draftKey)
            writer.plain(12, self.company)
            writer.repeated(11, self.skills)
            writer.plain(10, self.caseLimit)
            writer.plain(9, self.onlyCase)
            writer.optional(8, self.presence)
            writer.repeated(7, self.phones)
            writer.repeated(6, self.emails)
            writer.repeated(5, self.queues)
            writer.repeated(4, self.teams)
            writer.plain(3, self.displayName)
            writer.optional(2, self.role)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.role = try reader.known(2)
            self.displayName = try reader.plain(3)
            self.teams = try reader.repeated(4)
            self.queues = try reader.repeated(5)
            self.emails = try reader.repeated(6)
            self.phones = try reader.repeated(7)
            self.presence = try reader.known(8)
            self.onlyCase = try reader.plain(9)
            self.caseLimit = try reader.plain(10)
            self.skills = try reader.repeated(11)
            self.company = try reader.plain(12)
            self.draftKey = try reader.plain(20)
            self.available = try reader.plain(21)
            self.availabilitySetBy = try reader.plain(22)
            self.availabilitySetAtMs = try reader.plain(23)
            self.restoreStage = try reader.known(24)
            self.problems = try reader.allKnown(30)
            self.admin = try reader.plain(50)
            self.email = try reader.plain(51)
            self.sessionRenewedUntilMs = try reader.plain(52)
            self.singleSignOnLinked = try reader.optional(60)
            self.setup = try reader.optional(80)
            self.signature = try reader.plain(226)
            self.brand = try reader.optional(232)
            self.emailNotifications = try reader.plain(240)
            self.language = try reader.plain(241)
        }
    }

    var box: Box<Fields>

    /// The unique user name, by which cases and other calls refer to the user.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The user's role: any but `system`.
    public var role: Role? {
        get { box.value.role }
        _modify { Box.makeUnique(&box); yield &box.value.role }
    }
    /// The display name.
    public var displayName: String {
        get { box.value.displayName }
        _modify { Box.makeUnique(&box); yield &box.value.displayName }
    }
    /// The teams of a person or an integration. An integration without teams reaches all of them.
    public var teams: [String] {
        get { box.value.teams }
        _modify { Box.makeUnique(&box); yield &box.value.teams }
    }
    /// An AI agent's queues.
    public var queues: [String] {
        get { box.value.queues }
        _modify { Box.makeUnique(&box); yield &box.value.queues }
    }
    /// A requester's verified email addresses.
    public var emails: [String] {
        get { box.value.emails }
        _modify { Box.makeUnique(&box); yield &box.value.emails }
    }
    /// A requester's verified numbers, E.164. For an agent, supervisor or AI agent: the numbers,
    /// extensions or SIP names at which they answer calls, at most 8.
    public var phones: [String] {
        get { box.value.phones }
        _modify { Box.makeUnique(&box); yield &box.value.phones }
    }
    /// Whether the user is present and accepts new cases. May be a few seconds stale.
    public var presence: Presence? {
        get { box.value.presence }
        _modify { Box.makeUnique(&box); yield &box.value.presence }
    }
    /// If the caller signed in through a link in an email, this is the only case that they may access.
    /// Only the `Me` call sets this field.
    public var onlyCase: String {
        get { box.value.onlyCase }
        _modify { Box.makeUnique(&box); yield &box.value.onlyCase }
    }
    /// The most assigned and open cases that the user may have, from 1 to 1,000. The default is 20.
    public var caseLimit: UInt32 {
        get { box.value.caseLimit }
        _modify { Box.makeUnique(&box); yield &box.value.caseLimit }
    }
    /// The user's skills, which queues can require. At most 32.
    public var skills: [String] {
        get { box.value.skills }
        _modify { Box.makeUnique(&box); yield &box.value.skills }
    }
    /// The help desk's name as shown to customers. Only the `Me` call sets this field.
    public var company: String {
        get { box.value.company }
        _modify { Box.makeUnique(&box); yield &box.value.company }
    }
    /// The company's color, logo and website. Only the `Me` call sets this field, and only for a
    /// requester.
    public var brand: Brand? {
        get { box.value.brand }
        _modify { Box.makeUnique(&box); yield &box.value.brand }
    }
    /// A stable 32-byte key unique to this person. The browser encrypts their unsent drafts with it,
    /// because other people may share the browser. Only the `Me` call sets this field.
    public var draftKey: [UInt8] {
        get { box.value.draftKey }
        _modify { Box.makeUnique(&box); yield &box.value.draftKey }
    }
    /// True if the user accepts new cases while present. `Directory/SetPresence` changes it.
    public var available: Bool {
        get { box.value.available }
        _modify { Box.makeUnique(&box); yield &box.value.available }
    }
    /// The person who last changed `available`.
    public var availabilitySetBy: String {
        get { box.value.availabilitySetBy }
        _modify { Box.makeUnique(&box); yield &box.value.availabilitySetBy }
    }
    /// The time at which `available` last changed, or null if never.
    package var availabilitySetAtMs: Int64 {
        get { box.value.availabilitySetAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.availabilitySetAtMs }
    }
    /// Set while the cluster has been restored from a backup but not yet opened for normal use. Only
    /// the `Me` call sets this field.
    public var restoreStage: RestoreStage? {
        get { box.value.restoreStage }
        _modify { Box.makeUnique(&box); yield &box.value.restoreStage }
    }
    /// The same list as StatusResponse.problems. Only the `Me` call sets this field, and never for a
    /// requester.
    public var problems: [Problem] {
        get { box.value.problems }
        _modify { Box.makeUnique(&box); yield &box.value.problems }
    }
    /// True if an agent, supervisor or reviewer has the admin permission, and so may also do all that
    /// the role admin may.
    public var admin: Bool {
        get { box.value.admin }
        _modify { Box.makeUnique(&box); yield &box.value.admin }
    }
    /// The address that gets a staff member's invitation and sign-in links. Another staff member's
    /// address is refused with `exists`, and a queue's or mailbox's with `in-use`.
    public var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }
    /// The new end of the caller's session, if this call has renewed it. The session of somebody who
    /// can't get a link by email is renewed once a day. Only the `Me` call sets this field.
    package var sessionRenewedUntilMs: Int64 {
        get { box.value.sessionRenewedUntilMs }
        _modify { Box.makeUnique(&box); yield &box.value.sessionRenewedUntilMs }
    }
    /// The state of the setup checklist. Only the `Me` call sets this field, only for an admin, and
    /// only while the setting setup-checklist is on.
    public var setup: SetupProgress? {
        get { box.value.setup }
        _modify { Box.makeUnique(&box); yield &box.value.setup }
    }
    /// True if an agent or supervisor gets emails about assignments, replies and mentions while they are
    /// offline. The emails go to `email`.
    public var emailNotifications: Bool {
        get { box.value.emailNotifications }
        _modify { Box.makeUnique(&box); yield &box.value.emailNotifications }
    }
    /// The language of the person's desk and of the emails that they get, such as "sv". If it is null,
    /// the desk follows the browser, and emails the setting `language`.
    public var language: String {
        get { box.value.language }
        _modify { Box.makeUnique(&box); yield &box.value.language }
    }
    /// The signature of the emails that the person writes, in place of the queue's and the company's. It
    /// is Markdown of at most 4,096 bytes, and may hold {agent}, {company} and {queue}.
    public var signature: String {
        get { box.value.signature }
        _modify { Box.makeUnique(&box); yield &box.value.signature }
    }
    /// True if the person is linked to an account at the identity provider, and otherwise null. Put
    /// false to unlink them: the sessions that came by it end, and their next single sign-on links the
    /// account that has their address. Any other value keeps the link.
    public var singleSignOnLinked: Bool? {
        get { box.value.singleSignOnLinked }
        _modify { Box.makeUnique(&box); yield &box.value.singleSignOnLinked }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "role", 3: "display_name", 4: "teams", 5: "queues", 6: "emails", 7: "phones", 8: "presence", 9: "only_case", 10: "case_limit", 11: "skills", 12: "company", 232: "brand", 20: "draft_key", 21: "available", 22: "availability_set_by", 23: "availability_set_at", 24: "restore_stage", 30: "problems", 50: "admin", 51: "email", 52: "session_renewed_until", 80: "setup", 240: "email_notifications", 241: "language", 226: "signature", 60: "single_sign_on_linked"] }
}

/// Has no fields.
public struct MeRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// Adds or replaces a user.
public struct PutUserRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete user.
    public var user: User = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The user's present name. It must exist, and can't get another name, because cases refer to
    /// it. Change `display_name` instead.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.user)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: User = try reader.optional(2) { self.user = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "user", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// Reports that the caller is active.
public struct HeartbeatRequest: Hashable, Sendable, CallMessage {
    /// The case on which the caller is typing, or empty. For the next 10 minutes, the case is not
    /// taken from the caller for being absent, even if they close the desk.
    package var caseIDText: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id"] }

    /// The case on which the caller is typing, or empty. For the next 10 minutes, the case is not
    /// taken from the caller for being absent, even if they close the desk.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// Acknowledges the report.
public struct HeartbeatResponse: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A request to set a user's presence.
public struct SetPresenceRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The user's name. "me" or empty means the caller.
    public var name: String = ""
    /// The new presence.
    public var presence: Presence?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(3, self.presence)
        writer.plain(2, self.name)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.name = try reader.plain(2)
        self.presence = try reader.known(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "name", 3: "presence"] }
}

/// A request for a page of directory changes.
public struct ListAuditLogRequest: Hashable, Sendable, CallMessage {
    /// The most changes on the page, from 1 to 500. The default is 100.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pageToken)
        writer.plain(2, self.pageSize)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.pageSize = try reader.plain(2)
        self.pageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [2: "page_size", 3: "page_token"] }
}

/// A page of directory changes, newest first.
public struct ListAuditLogResponse: Hashable, Sendable, CallMessage {
    /// The changes.
    public var events: [AuditEvent] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.events)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.events = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "events", 2: "next_page_token"] }
}

/// A change of the directory or the settings.
public struct AuditEvent: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var number: UInt64 = 0
        internal var createdAtMs: Int64 = 0
        internal var author: String = ""
        internal var role: Role?
        internal var origin: String = ""
        internal var subject: String = ""
        internal var name: String = ""
        internal var fields: [FieldChange] = []
        internal var removed: Bool = false
        internal var added: Bool = false
        internal var displayName: String = ""
        internal var token: Token?

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(77, self.token)
            writer.plain(76, self.displayName)
            writer.plain(75, self.added)
            writer.plain(9, self.removed)
            writer.repeated(8, self.fields)
            writer.plain(7, self.name)
            writer.plain(6, self.subject)
            writer.plain(5, self.origin)
            writer.optional(4, self.role)
            writer.plain(3, self.author)
            writer.plain(2, self.createdAtMs)
            writer.plain(1, self.number)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.number = try reader.plain(1)
            self.createdAtMs = try reader.plain(2)
            self.author = try reader.plain(3)
            self.role = try reader.known(4)
            self.origin = try reader.plain(5)
            self.subject = try reader.plain(6)
            self.name = try reader.plain(7)
            self.fields = try reader.repeated(8)
            self.removed = try reader.plain(9)
            self.added = try reader.plain(75)
            self.displayName = try reader.plain(76)
            self.token = try reader.optional(77)
        }
    }

    var box: Box<Fields>

    /// A consecutive number, starting at 1. The last 20,000 changes are kept.
    public var number: UInt64 {
        get { box.value.number }
        _modify { Box.makeUnique(&box); yield &box.value.number }
    }
    /// The time of the change.
    package var createdAtMs: Int64 {
        get { box.value.createdAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.createdAtMs }
    }
    /// The author of the change.
    public var author: String {
        get { box.value.author }
        _modify { Box.makeUnique(&box); yield &box.value.author }
    }
    /// The author's role.
    public var role: Role? {
        get { box.value.role }
        _modify { Box.makeUnique(&box); yield &box.value.role }
    }
    /// The author's network address.
    public var origin: String {
        get { box.value.origin }
        _modify { Box.makeUnique(&box); yield &box.value.origin }
    }
    /// The kind of item that changed, such as `settings`, `team`, `queue`, `user`, `token` or
    /// `saved-reply`.
    public var subject: String {
        get { box.value.subject }
        _modify { Box.makeUnique(&box); yield &box.value.subject }
    }
    /// The name of the changed item. Null for settings and for customer data.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The fields that changed. Customer data is omitted.
    public var fields: [FieldChange] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// True if the change removed the item.
    public var removed: Bool {
        get { box.value.removed }
        _modify { Box.makeUnique(&box); yield &box.value.removed }
    }
    /// True if the change added the item. False for customer data.
    public var added: Bool {
        get { box.value.added }
        _modify { Box.makeUnique(&box); yield &box.value.added }
    }
    /// The display name that the team, queue or user had at the time.
    public var displayName: String {
        get { box.value.displayName }
        _modify { Box.makeUnique(&box); yield &box.value.displayName }
    }
    /// The token, if a token of the staff changed.
    public var token: Token? {
        get { box.value.token }
        _modify { Box.makeUnique(&box); yield &box.value.token }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "number", 2: "created_at", 3: "author", 4: "role", 5: "origin", 6: "subject", 7: "name", 8: "fields", 9: "removed", 75: "added", 76: "display_name", 77: "token"] }
}

/// One value that was changed.
public struct FieldChange: Hashable, Sendable, CallMessage {
    /// The name of the field or setting.
    public var name: String = ""
    /// The old value. Null if there was none.
    public var oldValue: String = ""
    /// The new value. Null if there is none.
    public var newValue: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.newValue)
        writer.plain(2, self.oldValue)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.oldValue = try reader.plain(2)
        self.newValue = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "old_value", 3: "new_value"] }
}

/// Has no fields.
public struct VerifyAuditLogRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The result of verifying the directory's audit chain.
public struct VerifyAuditLogResponse: Hashable, Sendable, CallMessage {
    /// The number of changes in the chain.
    public var count: UInt64 = 0
    /// The hash of the last change. Keep it to verify later that no earlier change was altered.
    public var head: [UInt8] = []
    /// The number of the first change that fails verification, or null if all are valid.
    public var broken: UInt64 = 0
    /// True if the chain holds.
    public var valid: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(400, self.valid)
        writer.plain(3, self.broken)
        writer.plain(2, self.head)
        writer.plain(1, self.count)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.count = try reader.plain(1)
        self.head = try reader.plain(2)
        self.broken = try reader.plain(3)
        self.valid = try reader.plain(400)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "count", 2: "head", 3: "broken", 400: "valid"] }
}

/// Identifies the item to restore.
public struct RestoreRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The kind of item: `team`, `queue`, `saved-reply`, `widget`, `field`, `trigger` or `user`. A
    /// widget comes back without its signing key.
    public var subject: String = ""
    /// The item's name.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.name)
        writer.plain(2, self.subject)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.subject = try reader.plain(2)
        self.name = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "subject", 3: "name"] }
}

/// Identifies an item by its name.
public struct NameRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.name)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.name = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "name"] }
}

/// The result of a directory change.
public struct DirectoryReceipt: Hashable, Sendable, CallMessage {
    /// The directory's version after the change.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.directoryVersion)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.directoryVersion = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "directory_version"] }
}

/// A request for a page of one of the directory's lists.
public struct ListDirectoryRequest: Hashable, Sendable, CallMessage {
    /// The previous page's `next_page_token`. Leave it out for the first page.
    public var pageToken: String = ""
    /// The page size, from 1 to 500. The default is 100.
    public var pageSize: UInt32 = 0
    /// Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.name)
        writer.plain(2, self.pageSize)
        writer.plain(1, self.pageToken)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.pageToken = try reader.plain(1)
        self.pageSize = try reader.plain(2)
        self.name = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "page_token", 2: "page_size", 3: "name"] }
}

/// A page of users.
public struct ListUsersResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var users: [User] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.users)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.users = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "users", 2: "next_page_token", 3: "directory_version"] }
}

/// A team.
public struct Team: Hashable, Sendable, CallMessage {
    /// A unique name.
    public var name: String = ""
    /// The display name.
    public var displayName: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.displayName)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.displayName = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "display_name"] }
}

/// Adds or replaces a team.
public struct PutTeamRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete team.
    public var team: Team = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The team's present name. It must exist, and can't get another name, because cases refer to it.
    /// Change `display_name` instead.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.team)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Team = try reader.optional(2) { self.team = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "team", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A page of teams.
public struct ListTeamsResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var teams: [Team] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.teams)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.teams = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "teams", 2: "next_page_token", 3: "directory_version"] }
}

/// A queue of cases, which one team serves. Its SLA, business hours and automatic emails are the
/// company's, as the settings have them. The fields for these hold only what the queue overrides:
/// null or an empty list means "as the company".
public struct Queue: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var name: String = ""
        internal var team: String = ""
        internal var displayName: String = ""
        internal var addresses: [String] = []
        internal var keepOpen: Bool = false
        internal var sendAcknowledgement: Bool?
        internal var acknowledgement: String = ""
        internal var signature: String = ""
        internal var skills: [String] = []
        internal var acceptTimeout: String = ""
        internal var aiFirst: Bool = false
        internal var slaTargets: [SLATarget] = []
        internal var noSla: Bool = false
        internal var businessHours: String = ""
        internal var holidays: [String] = []
        internal var timeZone: String = ""
        internal var alertWhenOverdue: Bool?
        internal var unassignAfter: String = ""
        internal var aiAutoReply: Bool = false
        internal var remindAfter: String = ""
        internal var reminder: String = ""
        internal var noReplyTimeout: String = ""
        internal var supervisors: [String] = []
        internal var aiAgent: Bool = false
        internal var chatsOnly: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(480, self.noSla)
            writer.plain(320, self.acknowledgement)
            writer.plain(310, self.chatsOnly)
            writer.plain(170, self.aiAgent)
            writer.repeated(26, self.supervisors)
            writer.plain(23, self.noReplyTimeout)
            writer.plain(22, self.reminder)
            writer.plain(21, self.remindAfter)
            writer.plain(20, self.aiAutoReply)
            writer.plain(16, self.unassignAfter)
            writer.optional(15, self.alertWhenOverdue)
            writer.plain(14, self.timeZone)
            writer.repeated(13, self.holidays)
            writer.plain(12, self.businessHours)
            writer.repeated(11, self.slaTargets)
            writer.plain(10, self.aiFirst)
            writer.plain(9, self.acceptTimeout)
            writer.repeated(8, self.skills)
            writer.plain(7, self.signature)
            writer.optional(6, self.sendAcknowledgement)
            writer.plain(5, self.keepOpen)
            writer.repeated(4, self.addresses)
            writer.plain(3, self.displayName)
            writer.plain(2, self.team)
            writer.plain(1, self.name)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.team = try reader.plain(2)
            self.displayName = try reader.plain(3)
            self.addresses = try reader.repeated(4)
            self.keepOpen = try reader.plain(5)
            self.sendAcknowledgement = try reader.optional(6)
            self.signature = try reader.plain(7)
            self.skills = try reader.repeated(8)
            self.acceptTimeout = try reader.plain(9)
            self.aiFirst = try reader.plain(10)
            self.slaTargets = try reader.repeated(11)
            self.businessHours = try reader.plain(12)
            self.holidays = try reader.repeated(13)
            self.timeZone = try reader.plain(14)
            self.alertWhenOverdue = try reader.optional(15)
            self.unassignAfter = try reader.plain(16)
            self.aiAutoReply = try reader.plain(20)
            self.remindAfter = try reader.plain(21)
            self.reminder = try reader.plain(22)
            self.noReplyTimeout = try reader.plain(23)
            self.supervisors = try reader.repeated(26)
            self.aiAgent = try reader.plain(170)
            self.chatsOnly = try reader.plain(310)
            self.acknowledgement = try reader.plain(320)
            self.noSla = try reader.plain(480)
        }
    }

    var box: Box<Fields>

    /// A unique name.
    public var name: String {
        get { box.value.name }
        _modify { Box.makeUnique(&box); yield &box.value.name }
    }
    /// The team that the queue belongs to.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// The display name.
    public var displayName: String {
        get { box.value.displayName }
        _modify { Box.makeUnique(&box); yield &box.value.displayName }
    }
    /// The email addresses, phone numbers and chat widgets routed to this queue.
    public var addresses: [String] {
        get { box.value.addresses }
        _modify { Box.makeUnique(&box); yield &box.value.addresses }
    }
    /// If true, a case stays open after an agent's reply. Otherwise it becomes pending, and waits for
    /// the customer.
    public var keepOpen: Bool {
        get { box.value.keepOpen }
        _modify { Box.makeUnique(&box); yield &box.value.keepOpen }
    }
    /// If true, an email that creates a case is acknowledged immediately, unless the email was
    /// machine-generated. Overrides the setting `send-acknowledgement`.
    public var sendAcknowledgement: Bool? {
        get { box.value.sendAcknowledgement }
        _modify { Box.makeUnique(&box); yield &box.value.sendAcknowledgement }
    }
    /// The acknowledgement's text, at most 4,096 bytes, with the placeholders of a saved reply.
    /// Overrides the setting `acknowledgement-text`.
    public var acknowledgement: String {
        get { box.value.acknowledgement }
        _modify { Box.makeUnique(&box); yield &box.value.acknowledgement }
    }
    /// The signature appended to each emailed reply. At most 4,096 bytes.
    public var signature: String {
        get { box.value.signature }
        _modify { Box.makeUnique(&box); yield &box.value.signature }
    }
    /// The required skills, at most 32. The queue's cases are offered only to agents who have all of
    /// them.
    public var skills: [String] {
        get { box.value.skills }
        _modify { Box.makeUnique(&box); yield &box.value.skills }
    }
    /// How long an agent has to accept a call or chat before it is offered to the next agent, for
    /// example 30s or 2m. The range is 5s to 7d. The default is 1m. Other cases are assigned directly.
    public var acceptTimeout: String {
        get { box.value.acceptTimeout }
        _modify { Box.makeUnique(&box); yield &box.value.acceptTimeout }
    }
    /// If true, a new case is first reserved for the queue's AI agents, provided that one is
    /// available. The reservation lasts for `accept_timeout`. Requires `ai_auto_reply`.
    public var aiFirst: Bool {
        get { box.value.aiFirst }
        _modify { Box.makeUnique(&box); yield &box.value.aiFirst }
    }
    /// The SLA targets: at most one for each metric and priority. With none, the queue has the
    /// company's.
    public var slaTargets: [SLATarget] {
        get { box.value.slaTargets }
        _modify { Box.makeUnique(&box); yield &box.value.slaTargets }
    }
    /// If true, the queue has no SLA, even if the company has one. `sla_targets` must then be empty.
    public var noSla: Bool {
        get { box.value.noSla }
        _modify { Box.makeUnique(&box); yield &box.value.noSla }
    }
    /// The business hours, for example "mon-fri 08:00-12:00 13:00-17:00, sat 10:00-14:00", or
    /// "always". Overrides the setting `business-hours`.
    public var businessHours: String {
        get { box.value.businessHours }
        _modify { Box.makeUnique(&box); yield &box.value.businessHours }
    }
    /// Non-working days, for example 2026-12-25, or "none". At most 200. Overrides the setting
    /// `holidays`.
    public var holidays: [String] {
        get { box.value.holidays }
        _modify { Box.makeUnique(&box); yield &box.value.holidays }
    }
    /// The time zone of the hours and holidays, for example Europe/Stockholm. Overrides the setting
    /// `time-zone`.
    public var timeZone: String {
        get { box.value.timeZone }
        _modify { Box.makeUnique(&box); yield &box.value.timeZone }
    }
    /// If true, supervisors are alerted when a response or the resolution is overdue. The case then
    /// appears in a separate list for supervisors, and is served before other cases of the same
    /// priority. The assignee keeps the case. Urgent cases always raise the alert immediately,
    /// regardless of this setting. Overrides the setting `alert-when-overdue`.
    public var alertWhenOverdue: Bool? {
        get { box.value.alertWhenOverdue }
        _modify { Box.makeUnique(&box); yield &box.value.alertWhenOverdue }
    }
    /// How long a case that needs attention stays with an absent assignee before it returns to the
    /// front of the queue. A case needs attention if its customer is waiting or its parking time has
    /// ended. Only business hours count. Examples: 30m, 2h. The range is 1s to 90d. The default is
    /// 30m.
    public var unassignAfter: String {
        get { box.value.unassignAfter }
        _modify { Box.makeUnique(&box); yield &box.value.unassignAfter }
    }
    /// If true, AI agents take new cases and reply in the queue's name without human review. Replies
    /// are sent even if the model invents facts or a customer manipulates it. If false, AI agents
    /// write drafts.
    public var aiAutoReply: Bool {
        get { box.value.aiAutoReply }
        _modify { Box.makeUnique(&box); yield &box.value.aiAutoReply }
    }
    /// How long to wait before reminding a customer who has not answered a question, for example 3d or
    /// "never". Only one reminder is sent. Overrides the setting `remind-after`.
    ///
    /// The wait starts when the question is delivered. Days are counted in the queue's working days,
    /// and any remaining hours in its business hours.
    public var remindAfter: String {
        get { box.value.remindAfter }
        _modify { Box.makeUnique(&box); yield &box.value.remindAfter }
    }
    /// The text of the reminder, at most 1,024 bytes. Overrides the setting `reminder-text`.
    public var reminder: String {
        get { box.value.reminder }
        _modify { Box.makeUnique(&box); yield &box.value.reminder }
    }
    /// How long a case waits for an answer before it becomes active again for its assignee. The same
    /// limit applies to a case that was parked (put on hold) without an end time. Days are counted in
    /// the queue's working days, and any remaining hours in its business hours. The range is 1s to
    /// 90d. Overrides the setting `no-reply-timeout`.
    public var noReplyTimeout: String {
        get { box.value.noReplyTimeout }
        _modify { Box.makeUnique(&box); yield &box.value.noReplyTimeout }
    }
    /// The supervisors who are alerted about overdue or urgent cases, at most 32. Empty means all
    /// supervisors of the team.
    public var supervisors: [String] {
        get { box.value.supervisors }
        _modify { Box.makeUnique(&box); yield &box.value.supervisors }
    }
    /// If true, the built-in AI agent offers articles: in the acknowledgement of a new email,
    /// and in a new chat, which it has until it escalates.
    public var aiAgent: Bool {
        get { box.value.aiAgent }
        _modify { Box.makeUnique(&box); yield &box.value.aiAgent }
    }
    /// If true, only chats are assigned automatically. Agents take all other cases themselves.
    public var chatsOnly: Bool {
        get { box.value.chatsOnly }
        _modify { Box.makeUnique(&box); yield &box.value.chatsOnly }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "team", 3: "display_name", 4: "addresses", 5: "keep_open", 6: "send_acknowledgement", 320: "acknowledgement", 7: "signature", 8: "skills", 9: "accept_timeout", 10: "ai_first", 11: "sla_targets", 480: "no_sla", 12: "business_hours", 13: "holidays", 14: "time_zone", 15: "alert_when_overdue", 16: "unassign_after", 20: "ai_auto_reply", 21: "remind_after", 22: "reminder", 23: "no_reply_timeout", 26: "supervisors", 170: "ai_agent", 310: "chats_only"] }
}

/// The time within which a queue's cases must get a response or a resolution.
public struct SLATarget: Hashable, Sendable, CallMessage {
    /// The time that is measured.
    public var metric: SLAMetric?
    /// Limits the target to cases of this priority. Null for all priorities without a target of their
    /// own.
    public var priority: Priority?
    /// The time limit in business hours, such as `30m` or `4h`: from `1s` to `90d`.
    public var within: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.within)
        writer.optional(2, self.priority)
        writer.optional(1, self.metric)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.metric = try reader.known(1)
        self.priority = try reader.known(2)
        self.within = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "metric", 2: "priority", 3: "within"] }
}

/// A text that staff send often. If it also changes the case, it is a macro.
public struct SavedReply: Hashable, Sendable, ProtoMessage {
    /// A unique name.
    public var name: String
    /// The text. `{number}` becomes the digits of the case's number, and `{customer}`, `{first_name}`
    /// and `{agent}` become names. A macro needs none.
    public var text: String
    /// The tags to add.
    public var addTags: [String]
    /// The tags to remove.
    public var removeTags: [String]
    /// The new priority.
    public var priority: Priority?
    /// The queue to transfer the case to. It can't be removed while a macro names it.
    public var queue: String
    /// The new status: pending or resolved. Pending needs a text. Neither goes with a queue, because a
    /// transfer makes the case new and takes it from its assignee.
    public var status: CaseStatus?

    public init(
        name: String = "",
        text: String = "",
        addTags: [String] = [],
        removeTags: [String] = [],
        priority: Priority? = nil,
        queue: String = "",
        status: CaseStatus? = nil
    ) {
        self.name = name
        self.text = text
        self.addTags = addTags
        self.removeTags = removeTags
        self.priority = priority
        self.queue = queue
        self.status = status
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(7, self.status)
        writer.plain(6, self.queue)
        writer.optional(5, self.priority)
        writer.repeated(4, self.removeTags)
        writer.repeated(3, self.addTags)
        writer.plain(2, self.text)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.text = try reader.plain(2)
        self.addTags = try reader.repeated(3)
        self.removeTags = try reader.repeated(4)
        self.priority = try reader.optional(5)
        self.queue = try reader.plain(6)
        self.status = try reader.optional(7)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.text.hasSameBytes(as: right.text) else { return false }
        guard left.addTags.hasSameBytes(as: right.addTags) else { return false }
        guard left.removeTags.hasSameBytes(as: right.removeTags) else { return false }
        guard left.priority == right.priority else { return false }
        guard left.queue.hasSameBytes(as: right.queue) else { return false }
        guard left.status == right.status else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "text", 3: "add_tags", 4: "remove_tags", 5: "priority", 6: "queue", 7: "status"] }
}

/// Adds or replaces a saved reply.
public struct PutSavedReplyRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete saved reply.
    public var savedReply: SavedReply = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The saved reply's present name, to rename it. It must exist, and the new name must be free.
    /// Triggers that send it follow.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.savedReply)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: SavedReply = try reader.optional(2) { self.savedReply = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "saved_reply", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A page of saved replies.
public struct ListSavedRepliesResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var savedReplies: [SavedReply] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.savedReplies)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.savedReplies = try reader.allKnown(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "saved_replies", 2: "next_page_token", 3: "directory_version"] }
}

/// The live chat and the web form of a site.
public struct Widget: Hashable, Sendable, ProtoMessage {
    /// A unique name of at most 64 lower-case ASCII letters, digits, `-` and `_`. It is public, as in
    /// `/chat/NAME`.
    public var name: String
    /// The queue that gets the cases. Null for the default queue.
    public var queue: String
    /// The sites that may show the widget, at most 32: `https://shop.example.com`, with a port if it
    /// has one, or `https://*.example.com`. A bare host means `https://`, and a path is left out.
    public var sites: [String]
    /// The text above the conversation, at most 1,024 bytes. Null for a default.
    public var greeting: String
    /// The privacy policy, an `http` or `https` URL.
    public var privacyLink: String
    /// The time at which the signing key was made, or null if there is none.
    public var keyCreatedAtMs: Int64

    public init(
        name: String = "",
        queue: String = "",
        sites: [String] = [],
        greeting: String = "",
        privacyLink: String = "",
        keyCreatedAtMs: Int64 = 0
    ) {
        self.name = name
        self.queue = queue
        self.sites = sites
        self.greeting = greeting
        self.privacyLink = privacyLink
        self.keyCreatedAtMs = keyCreatedAtMs
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.keyCreatedAtMs)
        writer.plain(6, self.privacyLink)
        writer.plain(5, self.greeting)
        writer.repeated(3, self.sites)
        writer.plain(2, self.queue)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.queue = try reader.plain(2)
        self.sites = try reader.repeated(3)
        self.greeting = try reader.plain(5)
        self.privacyLink = try reader.plain(6)
        self.keyCreatedAtMs = try reader.plain(7)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.queue.hasSameBytes(as: right.queue) else { return false }
        guard left.sites.hasSameBytes(as: right.sites) else { return false }
        guard left.greeting.hasSameBytes(as: right.greeting) else { return false }
        guard left.privacyLink.hasSameBytes(as: right.privacyLink) else { return false }
        guard left.keyCreatedAtMs == right.keyCreatedAtMs else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "queue", 3: "sites", 5: "greeting", 6: "privacy_link", 7: "key_created_at"] }
}

/// Adds or replaces a widget.
public struct PutWidgetRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete widget.
    public var widget: Widget = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The widget's present name. It must exist, and can't get another name, because sites and cases
    /// refer to it. Add another widget instead.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.widget)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Widget = try reader.optional(2) { self.widget = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "widget", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A page of widgets.
public struct ListWidgetsResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var widgets: [Widget] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.widgets)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.widgets = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widgets", 2: "next_page_token", 3: "directory_version"] }
}

/// The definition of a custom field. Each new value in `Case.fields` needs one, and must fit it.
/// Customers see neither.
public struct CustomField: Hashable, Sendable, ProtoMessage {
    /// The key in `Case.fields`, and in a search for `KEY:value`: at most 64 ASCII letters, digits,
    /// `-` and `_`.
    public var name: String
    /// The label at the desk. Null for the name.
    public var displayName: String
    /// The values that the field takes. It can't be changed later.
    public var kind: FieldKind?
    /// The values of a choice, in the order in which they are offered: 1 to 200, of 4,096 bytes
    /// together. A case keeps a value that is no longer among them.
    public var choices: [String]
    /// The desk shows fields by rising position, from 1 to 1,000. With 0, a new field comes last, and
    /// another stays where it is.
    public var position: UInt32

    public init(
        name: String = "",
        displayName: String = "",
        kind: FieldKind? = nil,
        choices: [String] = [],
        position: UInt32 = 0
    ) {
        self.name = name
        self.displayName = displayName
        self.kind = kind
        self.choices = choices
        self.position = position
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.position)
        writer.repeated(4, self.choices)
        writer.optional(3, self.kind)
        writer.plain(2, self.displayName)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.displayName = try reader.plain(2)
        self.kind = try reader.optional(3)
        self.choices = try reader.repeated(4)
        self.position = try reader.plain(5)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.displayName.hasSameBytes(as: right.displayName) else { return false }
        guard left.kind == right.kind else { return false }
        guard left.choices.hasSameBytes(as: right.choices) else { return false }
        guard left.position == right.position else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "display_name", 3: "kind", 4: "choices", 5: "position"] }
}

/// Adds or replaces a custom field.
public struct PutFieldRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete custom field.
    public var field: CustomField = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The field's present name. It must exist, and can't get another name, because cases refer to it.
    /// Change `display_name` instead.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.field)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: CustomField = try reader.optional(2) { self.field = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "field", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A page of the definitions of custom fields.
public struct ListFieldsResponse: Hashable, Sendable, CallMessage {
    /// Sorted by position, then by name.
    public var fields: [CustomField] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.fields)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.fields = try reader.allKnown(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "fields", 2: "next_page_token", 3: "directory_version"] }
}

/// A sender whose new cases begin in the trash.
public struct BlockedSender: Hashable, Sendable, ProtoMessage {
    /// An email address with its plus addresses, a domain such as `example.com` with its subdomains, or
    /// a phone number. A number is stored in E.164.
    public var name: String
    /// The time of the block.
    public var blockedAtMs: Int64
    /// The name of the person who blocked the sender.
    public var blockedBy: String
    /// The case that was marked as spam. Null if the sender was blocked by hand.
    public var caseIDText: String

    public init(
        name: String = "",
        blockedAtMs: Int64 = 0,
        blockedBy: String = "",
        caseIDText: String = ""
    ) {
        self.name = name
        self.blockedAtMs = blockedAtMs
        self.blockedBy = blockedBy
        self.caseIDText = caseIDText
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.caseIDText)
        writer.plain(3, self.blockedBy)
        writer.plain(2, self.blockedAtMs)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.blockedAtMs = try reader.plain(2)
        self.blockedBy = try reader.plain(3)
        self.caseIDText = try reader.plain(4)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.blockedAtMs == right.blockedAtMs else { return false }
        guard left.blockedBy.hasSameBytes(as: right.blockedBy) else { return false }
        guard left.caseIDText.hasSameBytes(as: right.caseIDText) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "blocked_at", 3: "blocked_by", 4: "case_id"] }

    /// The case that was marked as spam. Null if the sender was blocked by hand.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// Blocks a sender.
public struct PutBlockedSenderRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The sender.
    public var sender: BlockedSender = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// A blocked sender whom this one replaces. The new one must not be blocked yet.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.sender)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: BlockedSender = try reader.optional(2) { self.sender = value }
        self.createOnly = try reader.plain(3)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "sender", 3: "create_only", 5: "rename_from"] }
}

/// A page of blocked senders.
public struct ListBlockedSendersResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var senders: [BlockedSender] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.senders)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.senders = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "senders", 2: "next_page_token", 3: "directory_version"] }
}

/// A request for a widget's new signing key.
public struct NewSigningKeyRequest: Hashable, Sendable, CallMessage {
    /// The widget's name.
    public var widget: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.widget)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.widget = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widget"] }
}

/// A new signing key.
public struct NewSigningKeyResponse: Hashable, Sendable, CallMessage {
    /// The secret with which the site signs its JWTs. The bytes of this text are the HMAC key.
    public var key: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.key)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.key = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "key"] }
}

/// Has no fields.
public struct GetDashboardRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The agents' case loads and the unassigned cases, at this moment.
public struct Dashboard: Hashable, Sendable, CallMessage {
    /// All users who can be assignees, sorted by name.
    public var agents: [AgentLoad] = []
    /// The waiting cases, grouped by queue. Queues without waiting cases are omitted.
    public var queues: [QueueBacklog] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.queues)
        writer.repeated(1, self.agents)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.agents = try reader.repeated(1)
        self.queues = try reader.repeated(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "agents", 2: "queues"] }
}

/// A user who can be an assignee.
public struct AgentLoad: Hashable, Sendable, CallMessage {
    /// The agent's user name.
    public var name: String = ""
    /// Whether the agent is present and accepts new cases.
    public var presence: Presence?
    /// The number of the agent's assigned and open cases.
    public var activeCases: UInt32 = 0
    /// The most cases that the agent may have.
    public var caseLimit: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.caseLimit)
        writer.plain(3, self.activeCases)
        writer.optional(2, self.presence)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.presence = try reader.known(2)
        self.activeCases = try reader.plain(3)
        self.caseLimit = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "presence", 3: "active_cases", 4: "case_limit"] }
}

/// A group of waiting cases that share a queue and the same eligible agents.
public struct QueueBacklog: Hashable, Sendable, CallMessage {
    /// The queue.
    public var queue: String = ""
    /// The team whose agents can take the cases. Null if the cases wait for a supervisor.
    public var team: String = ""
    /// The number of waiting cases.
    public var unassigned: UInt32 = 0
    /// The time at which the first of these cases began waiting.
    package var oldestAtMs: Int64 = 0
    /// The reason why the cases cannot be assigned.
    public var reason: UnassignedReason?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(5, self.reason)
        writer.plain(4, self.oldestAtMs)
        writer.plain(3, self.unassigned)
        writer.plain(2, self.team)
        writer.plain(1, self.queue)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queue = try reader.plain(1)
        self.team = try reader.plain(2)
        self.unassigned = try reader.plain(3)
        self.oldestAtMs = try reader.plain(4)
        self.reason = try reader.known(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "queue", 2: "team", 3: "unassigned", 4: "oldest_at", 5: "reason"] }
}

/// Adds or replaces a queue.
public struct PutQueueRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The complete queue.
    public var queue: Queue = .init()
    /// If true, the call fails with the kind `exists` if the name is taken.
    public var createOnly: Bool = false
    /// The `directory_version` of the list that you read. If the directory has changed since, the call
    /// fails with the kind `directory-changed`. Leave it out to skip the check.
    public var directoryVersion: UInt64 = 0
    /// The queue's present name. It must exist, and can't get another name, because cases refer to it.
    /// Change `display_name` instead.
    public var renameFrom: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.renameFrom)
        writer.plain(4, self.directoryVersion)
        writer.plain(3, self.createOnly)
        writer.unlessEmpty(2, self.queue)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        if let value: Queue = try reader.optional(2) { self.queue = value }
        self.createOnly = try reader.plain(3)
        self.directoryVersion = try reader.plain(4)
        self.renameFrom = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "queue", 3: "create_only", 4: "directory_version", 5: "rename_from"] }
}

/// A page of queues.
public struct ListQueuesResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name.
    public var queues: [Queue] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.queues)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queues = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "queues", 2: "next_page_token", 3: "directory_version"] }
}

/// A request to issue a token.
public struct IssueTokenRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe. A repeated call returns the same token ID, but no secret.
    public var idempotencyKey: String = ""
    /// The name of the user whose rights the token has.
    public var user: String = ""
    /// The lifetime, for example 30d or 12h. Empty means unlimited, or 7d for a one-time sign-in
    /// token.
    public var lifetime: String = ""
    /// If true, the token is valid only for a single sign-in to the desk.
    public var singleUse: Bool = false
    /// Tells people the token's use, such as `CRM`. At most 256 bytes.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.name)
        writer.plain(4, self.singleUse)
        writer.plain(3, self.lifetime)
        writer.plain(2, self.user)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.user = try reader.plain(2)
        self.lifetime = try reader.plain(3)
        self.singleUse = try reader.plain(4)
        self.name = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "user", 3: "lifetime", 4: "single_use", 5: "name"] }
}

/// A new token.
public struct IssueTokenResponse: Hashable, Sendable, CallMessage {
    /// The ID that identifies the token in lists.
    public var tokenID: String = ""
    /// The secret that the client sends. It is returned only once, because only its hash is stored.
    public var secret: String = ""
    /// The expiry time, or null if the token never expires.
    package var expiresAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.expiresAtMs)
        writer.plain(2, self.secret)
        writer.plain(1, self.tokenID)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.tokenID = try reader.plain(1)
        self.secret = try reader.plain(2)
        self.expiresAtMs = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "token_id", 2: "secret", 3: "expires_at"] }
}

/// A request to invite a staff member who is in the directory. Each call makes another link.
public struct InviteRequest: Hashable, Sendable, CallMessage {
    /// The staff member's name.
    public var name: String = ""
    /// The email's language, such as "sv". Leave it out for the company's.
    public var language: String = ""
    /// If true, no email is sent, and the caller passes the link on.
    public var withoutEmail: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.withoutEmail)
        writer.plain(2, self.language)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.language = try reader.plain(2)
        self.withoutEmail = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "language", 3: "without_email"] }
}

/// An invitation.
public struct InviteResponse: Hashable, Sendable, CallMessage {
    /// True if the mail server has accepted the email. Then `secret` and `link` are null.
    public var emailed: Bool = false
    /// The reason why the email was not sent. Null if none was asked for.
    public var notSentReason: NotSentReason?
    /// The one-time sign-in token.
    public var secret: String = ""
    /// The sign-in link. Null without the setting `public-url`.
    public var link: String = ""
    /// The time at which the link expires. Null while single sign-on is required.
    package var expiresAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.expiresAtMs)
        writer.plain(4, self.link)
        writer.plain(3, self.secret)
        writer.optional(2, self.notSentReason)
        writer.plain(1, self.emailed)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.emailed = try reader.plain(1)
        self.notSentReason = try reader.known(2)
        self.secret = try reader.plain(3)
        self.link = try reader.plain(4)
        self.expiresAtMs = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "emailed", 2: "not_sent_reason", 3: "secret", 4: "link", 5: "expires_at"] }
}

/// A request to start a session.
public struct SignInRequest: Hashable, Sendable, CallMessage {
    /// A retry with the same key returns the same session, so a lost response does not waste a
    /// one-time sign-in token. Use at least 16 random bytes: anyone who has the used token and guesses
    /// this key can obtain the session.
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

/// A session.
public struct SignInResponse: Hashable, Sendable, CallMessage {
    /// The session's token: the client sends it from now on.
    public var secret: String = ""
    /// The expiry time. A session ends after 30 days, or earlier if the token that started it expires.
    /// A customer's session from a link in an email ends after 12 hours, and so does one by single
    /// sign-on.
    package var expiresAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.expiresAtMs)
        writer.plain(1, self.secret)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.secret = try reader.plain(1)
        self.expiresAtMs = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "secret", 2: "expires_at"] }
}

/// A request to end the caller's session.
public struct SignOutRequest: Hashable, Sendable, CallMessage {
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

/// A request to replace the token key.
public struct RotateTokenKeyRequest: Hashable, Sendable, CallMessage {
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

/// A token, without its secret.
public struct Token: Hashable, Sendable, CallMessage {
    /// The token's ID.
    public var id: String = ""
    /// The name of the user whose rights the token has.
    public var user: String = ""
    /// The time at which the token was issued.
    package var createdAtMs: Int64 = 0
    /// The expiry time, or null if the token never expires.
    package var expiresAtMs: Int64 = 0
    /// True if the token was revoked.
    public var revoked: Bool = false
    /// The token's purpose.
    public var kind: TokenKind?
    /// Tells people the token's use.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.name)
        writer.optional(6, self.kind)
        writer.plain(5, self.revoked)
        writer.plain(4, self.expiresAtMs)
        writer.plain(3, self.createdAtMs)
        writer.plain(2, self.user)
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.user = try reader.plain(2)
        self.createdAtMs = try reader.plain(3)
        self.expiresAtMs = try reader.plain(4)
        self.revoked = try reader.plain(5)
        self.kind = try reader.known(6)
        self.name = try reader.plain(7)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "user", 3: "created_at", 4: "expires_at", 5: "revoked", 6: "kind", 7: "name"] }
}

/// A page of tokens.
public struct ListTokensResponse: Hashable, Sendable, CallMessage {
    /// Sorted by ID.
    public var tokens: [Token] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// The directory version at which the page was read.
    public var directoryVersion: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.directoryVersion)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.tokens)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.tokens = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.directoryVersion = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "tokens", 2: "next_page_token", 3: "directory_version"] }
}

/// The steps of setting up a help desk. Each is true if the directory and the settings show it done.
public struct SetupProgress: Hashable, Sendable, CallMessage {
    /// A mailbox is connected, or a queue has an address and a relay sends its email.
    public var mailbox: Bool = false
    /// A sender name is set, or the company or a queue has a signature.
    public var signature: Bool = false
    /// The setting public-url is set.
    public var publicURL: Bool = false
    /// The company or a queue has business hours.
    public var businessHours: Bool = false
    /// The company or a queue has an SLA target.
    public var sla: Bool = false
    /// There are at least two agents or supervisors.
    public var teammates: Bool = false
    /// A backup has been started.
    public var backup: Bool = false
    /// A widget lists a site on which its chat may be shown.
    public var chat: Bool = false
    /// There is a widget, whose web form has a page of its own.
    public var form: Bool = false
    /// An article is public, and is no sample.
    public var articles: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(10, self.articles)
        writer.plain(9, self.form)
        writer.plain(8, self.chat)
        writer.plain(7, self.backup)
        writer.plain(6, self.teammates)
        writer.plain(5, self.sla)
        writer.plain(4, self.businessHours)
        writer.plain(3, self.publicURL)
        writer.plain(2, self.signature)
        writer.plain(1, self.mailbox)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.mailbox = try reader.plain(1)
        self.signature = try reader.plain(2)
        self.publicURL = try reader.plain(3)
        self.businessHours = try reader.plain(4)
        self.sla = try reader.plain(5)
        self.teammates = try reader.plain(6)
        self.backup = try reader.plain(7)
        self.chat = try reader.plain(8)
        self.form = try reader.plain(9)
        self.articles = try reader.plain(10)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "mailbox", 2: "signature", 3: "public_url", 4: "business_hours", 5: "sla", 6: "teammates", 7: "backup", 8: "chat", 9: "form", 10: "articles"] }
}

/// A change of a person's own details. A key that is left out keeps its value.
public struct SetPreferencesRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// The name that colleagues and customers see. An empty one is refused, and so is one with markup, an
    /// address or invisible characters. A colleague's name is refused with `exists`.
    public var displayName: String?
    /// See `User.signature`. Leave it out for the queue's or the company's.
    public var signature: String?
    /// See `User.language`.
    public var language: String?
    /// True to get emails about assignments, replies and mentions while offline. That needs an email
    /// address.
    public var emailNotifications: Bool?
    /// The person's user name. The default is the caller.
    public var name: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(6, self.name)
        writer.optional(5, self.emailNotifications)
        writer.optional(4, self.language)
        writer.optional(3, self.signature)
        writer.optional(2, self.displayName)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.displayName = try reader.optional(2)
        self.signature = try reader.optional(3)
        self.language = try reader.optional(4)
        self.emailNotifications = try reader.optional(5)
        self.name = try reader.plain(6)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "display_name", 3: "signature", 4: "language", 5: "email_notifications", 6: "name"] }
}

/// The methods of `casecluster.v1.Directory`.
package enum DirectoryMethods {
    package static let putUser = ProtocolMethod<PutUserRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutUser")
    package static let removeUser = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveUser")
    package static let listUsers = ProtocolMethod<ListDirectoryRequest, ListUsersResponse>(path: "/casecluster.v1.Directory/ListUsers")
    package static let setPresence = ProtocolMethod<SetPresenceRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/SetPresence")
    package static let setPreferences = ProtocolMethod<SetPreferencesRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/SetPreferences")
    package static let heartbeat = ProtocolMethod<HeartbeatRequest, HeartbeatResponse>(path: "/casecluster.v1.Directory/Heartbeat")
    package static let me = ProtocolMethod<MeRequest, User>(path: "/casecluster.v1.Directory/Me")
    package static let putTeam = ProtocolMethod<PutTeamRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutTeam")
    package static let removeTeam = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveTeam")
    package static let listTeams = ProtocolMethod<ListDirectoryRequest, ListTeamsResponse>(path: "/casecluster.v1.Directory/ListTeams")
    package static let putQueue = ProtocolMethod<PutQueueRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutQueue")
    package static let removeQueue = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveQueue")
    package static let listQueues = ProtocolMethod<ListDirectoryRequest, ListQueuesResponse>(path: "/casecluster.v1.Directory/ListQueues")
    package static let issueToken = ProtocolMethod<IssueTokenRequest, IssueTokenResponse>(path: "/casecluster.v1.Directory/IssueToken")
    package static let putSavedReply = ProtocolMethod<PutSavedReplyRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutSavedReply")
    package static let removeSavedReply = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveSavedReply")
    package static let listSavedReplies = ProtocolMethod<ListDirectoryRequest, ListSavedRepliesResponse>(path: "/casecluster.v1.Directory/ListSavedReplies")
    package static let putView = ProtocolMethod<PutViewRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutView")
    package static let removeView = ProtocolMethod<RemoveViewRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveView")
    package static let listViews = ProtocolMethod<ListDirectoryRequest, ListViewsResponse>(path: "/casecluster.v1.Directory/ListViews")
    package static let putWidget = ProtocolMethod<PutWidgetRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutWidget")
    package static let removeWidget = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveWidget")
    package static let listWidgets = ProtocolMethod<ListDirectoryRequest, ListWidgetsResponse>(path: "/casecluster.v1.Directory/ListWidgets")
    package static let newSigningKey = ProtocolMethod<NewSigningKeyRequest, NewSigningKeyResponse>(path: "/casecluster.v1.Directory/NewSigningKey")
    package static let setLogo = ProtocolMethod<SetLogoRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/SetLogo")
    package static let putField = ProtocolMethod<PutFieldRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutField")
    package static let removeField = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveField")
    package static let listFields = ProtocolMethod<ListDirectoryRequest, ListFieldsResponse>(path: "/casecluster.v1.Directory/ListFields")
    package static let putBlockedSender = ProtocolMethod<PutBlockedSenderRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/PutBlockedSender")
    package static let removeBlockedSender = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RemoveBlockedSender")
    package static let listBlockedSenders = ProtocolMethod<ListDirectoryRequest, ListBlockedSendersResponse>(path: "/casecluster.v1.Directory/ListBlockedSenders")
    package static let getDashboard = ProtocolMethod<GetDashboardRequest, Dashboard>(path: "/casecluster.v1.Directory/GetDashboard")
    package static let revokeToken = ProtocolMethod<NameRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RevokeToken")
    package static let rotateTokenKey = ProtocolMethod<RotateTokenKeyRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/RotateTokenKey")
    package static let signIn = ProtocolMethod<SignInRequest, SignInResponse>(path: "/casecluster.v1.Directory/SignIn")
    package static let signOut = ProtocolMethod<SignOutRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/SignOut")
    package static let invite = ProtocolMethod<InviteRequest, InviteResponse>(path: "/casecluster.v1.Directory/Invite")
    package static let listTokens = ProtocolMethod<ListDirectoryRequest, ListTokensResponse>(path: "/casecluster.v1.Directory/ListTokens")
    package static let listAuditLog = ProtocolMethod<ListAuditLogRequest, ListAuditLogResponse>(path: "/casecluster.v1.Directory/ListAuditLog")
    package static let verifyAuditLog = ProtocolMethod<VerifyAuditLogRequest, VerifyAuditLogResponse>(path: "/casecluster.v1.Directory/VerifyAuditLog")
    package static let restore = ProtocolMethod<RestoreRequest, DirectoryReceipt>(path: "/casecluster.v1.Directory/Restore")
}
