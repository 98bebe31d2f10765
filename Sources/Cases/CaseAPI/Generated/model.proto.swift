// Written by Protocol/generate from casecluster/v1/model.proto. Do not edit.

import Primitives

/// The lifecycle status of a case.
public enum CaseStatus: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The case waits in a queue for an assignee.
    case new = 1
    /// The case was escalated and has no assignee until a human takes it.
    case escalated = 2
    /// The case has an assignee who has not started work yet.
    case assigned = 3
    /// The assignee is working on the case.
    case open = 4
    /// On hold for internal input.
    case parked = 5
    /// Waits for the customer or a third party.
    case pending = 6
    /// A solution was sent. The customer can reopen the case until `next_timer_at`, when it closes.
    case resolved = 7
    /// The case has ended. A later message from the customer opens a follow-up case.
    case closed = 8
    /// The case was moved to the archive during the night after it was closed.
    case archived = 9
    /// The case is in the trash, which only supervisors see. Its content is erased at `next_timer_at`,
    /// but its audit log's hashes are kept.
    case deleted = 10

    public var label: String {
        switch self {
        case .new: "new"
        case .escalated: "escalated"
        case .assigned: "assigned"
        case .open: "open"
        case .parked: "parked"
        case .pending: "pending"
        case .resolved: "resolved"
        case .closed: "closed"
        case .archived: "archived"
        case .deleted: "deleted"
        }
    }
}

/// The role in which a user acts.
public enum Role: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The customer.
    case requester = 1
    /// A human who handles cases.
    case agent = 2
    /// Sees and manages every case.
    case supervisor = 3
    /// A reviewer can read all cases of their teams, but cannot change them.
    case reviewer = 4
    /// A program that handles incoming cases. It never makes the final decision.
    case aiAgent = 5
    /// Manages the cluster and its directory, but has no access to cases: the role of a node's
    /// `admin.token` and of scripts. People get `User.admin` in addition to their role instead.
    case admin = 6
    /// The role in which the cluster itself acts, for example when a timer fires. No token ever has
    /// this role.
    case system = 7
    /// A program that submits incoming emails, chats or calls.
    case intake = 8
    /// Another system, such as a CRM, that reads and changes the cases of its teams, or of all teams if
    /// it has none. It is never an assignee, and can't resolve, close, delete, redact or erase.
    case integration = 9

    public var label: String {
        switch self {
        case .requester: "requester"
        case .agent: "agent"
        case .supervisor: "supervisor"
        case .reviewer: "reviewer"
        case .aiAgent: "ai-agent"
        case .admin: "admin"
        case .system: "system"
        case .intake: "intake"
        case .integration: "integration"
        }
    }
}

/// The sort order of a case list.
public enum ListOrder: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// Newest first.
    case newest = 1
    /// Oldest first.
    case oldest = 2
    /// The order in which a queue is served, for new and escalated cases: by priority; then those with
    /// a supervisor alert, those back from an absent assignee, and escalated ones; then by waiting
    /// time.
    case queue = 3
    /// Most recently changed first.
    case updated = 4
    /// Earliest response or resolution deadline first. Cases without a deadline are omitted.
    case due = 5
    /// Active cases, newest first, followed by ended cases, most recently ended first.
    case activeFirst = 6
    /// The order of the desk's lists: unassigned cases, then those that wait for their assignee, then
    /// pending, parked and ended ones. Within each, urgent cases and early deadlines come first. Staff
    /// only.
    case work = 7

    public var label: String {
        switch self {
        case .newest: "newest"
        case .oldest: "oldest"
        case .queue: "queue"
        case .updated: "updated"
        case .due: "due"
        case .activeFirst: "active-first"
        case .work: "work"
        }
    }
}

/// The urgency of a case.
public enum Priority: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// Served after normal cases.
    case low = 1
    /// The default.
    case normal = 2
    /// Served before normal cases.
    case high = 3
    /// Served before all other cases.
    case urgent = 4

    public var label: String {
        switch self {
        case .low: "low"
        case .normal: "normal"
        case .high: "high"
        case .urgent: "urgent"
        }
    }
}

/// A time that an SLA target limits.
public enum SLAMetric: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The time to the first reply by staff.
    case firstResponse = 1
    /// The time to each later reply, from the customer's message.
    case nextResponse = 2
    /// The time to the resolution. The time in which a case is parked or pending does not count.
    case resolution = 3

    public var label: String {
        switch self {
        case .firstResponse: "first-response"
        case .nextResponse: "next-response"
        case .resolution: "resolution"
        }
    }
}

/// The group in which a work list shows a case. It tells whose turn it is.
public enum WorkStage: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The case is new or escalated.
    case unassigned = 1
    /// The customer waits for the assignee's reply.
    case toAnswer = 2
    /// The assignee must accept the case before the offer expires.
    case offered = 3
    /// The customer has had a reply, and the case is still open.
    case toFollowUp = 4
    /// The case waits for the customer or a third party.
    case pending = 5
    /// The case is parked.
    case parked = 6
    /// The case is resolved, closed, archived or deleted.
    case done = 7

    public var label: String {
        switch self {
        case .unassigned: "unassigned"
        case .toAnswer: "to-answer"
        case .offered: "offered"
        case .toFollowUp: "to-follow-up"
        case .pending: "pending"
        case .parked: "parked"
        case .done: "done"
        }
    }
}

/// The channel through which a customer's message arrived.
public enum CaseChannel: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// Email.
    case email = 1
    /// Web chat.
    case chat = 2
    /// Telephone.
    case phone = 3
    /// A call of this API, also by staff who create a case in the desk.
    case api = 4
    /// The contact form of a widget, or the form on the customer's own page.
    case webForm = 5

    public var label: String {
        switch self {
        case .email: "email"
        case .chat: "chat"
        case .phone: "phone"
        case .api: "api"
        case .webForm: "web-form"
        }
    }
}

/// The relation between two linked cases.
public enum LinkKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// This case is a follow-up to the linked case, which had already ended.
    case followUpOf = 1
    /// The two cases are related.
    case relatedTo = 2
    /// The other case continues this one.
    case followedUpBy = 3
    /// This case was merged into the other one. A request can't have it. Staff only.
    case mergedInto = 4
    /// The other case was merged into this one, provided that it has the opposite link: an interrupted
    /// merge leaves only this half. A request can't have it. Staff only.
    case mergedFrom = 5

    public var label: String {
        switch self {
        case .followUpOf: "follow-up-of"
        case .relatedTo: "related-to"
        case .followedUpBy: "followed-up-by"
        case .mergedInto: "merged-into"
        case .mergedFrom: "merged-from"
        }
    }
}

/// The reason why a case is in the trash as spam.
public enum SpamReason: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// A trigger matched the new case.
    case trigger = 1
    /// The new case came from a blocked sender.
    case blockedSender = 2
    /// An agent or supervisor marked the case.
    case marked = 3
    /// The message came by chat or form above the widget's hourly limit. It is not erased until a
    /// supervisor has reviewed it, by restoring it or marking it as spam.
    case suspended = 4
    /// The sender filled in the form's hidden field, as only a program does.
    case honeypot = 5
    /// The email is an out-of-office reply or a read receipt, and belongs to no case.
    case automaticReply = 6

    public var label: String {
        switch self {
        case .trigger: "trigger"
        case .blockedSender: "blocked-sender"
        case .marked: "marked"
        case .suspended: "suspended"
        case .honeypot: "honeypot"
        case .automaticReply: "automatic-reply"
        }
    }
}

/// The reason why a case went from an AI agent to people.
public enum HandOverReason: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The customer asked for a person.
    case askedForPerson = 1
    /// The case is urgent. An AI agent that gives this reason also sets that priority.
    case urgent = 2
    /// The customer spoke of legal action.
    case legal = 3
    /// No article matched.
    case noMatch = 4
    /// Two tries have not helped.
    case triedTwice = 6
    /// The customer of a chat went on by email, or on their page.
    case emailReply = 7
    /// The customer stayed silent for two minutes.
    case noReply = 8
    /// The customer said that the answer did not help.
    case rejected = 9
    /// The AI agent was switched off, or could not work.
    case unavailable = 11
    /// A person took or moved the case.
    case takenOver = 12
    /// Any other reason, or none was given.
    case other = 13
    /// The AI agent did not answer in time.
    case timeout = 15
    /// The chat's visitor left.
    case left = 17

    public var label: String {
        switch self {
        case .askedForPerson: "asked-for-person"
        case .urgent: "urgent"
        case .legal: "legal"
        case .noMatch: "no-match"
        case .triedTwice: "tried-twice"
        case .emailReply: "email-reply"
        case .noReply: "no-reply"
        case .rejected: "rejected"
        case .unavailable: "unavailable"
        case .takenOver: "taken-over"
        case .other: "other"
        case .timeout: "timeout"
        case .left: "left"
        }
    }
}

/// Describes how a case treats email from an address other than the requester's. None of these
/// values gives the sender access to the case.
public enum SenderKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// An unclassified sender. Their emails change the case's status only if they reply to one of our
    /// emails.
    case other = 1
    /// The sender is the customer, writing from another address. Email from this address changes the
    /// case's status. A follow-up case created by such an email belongs to the customer.
    case customer = 2
    /// A person involved in the case. Their emails change the case's status, and they are copied on
    /// replies.
    case participant = 3
    /// An automated sender. Its emails are stored as notes and never change the status.
    case automated = 4

    public var label: String {
        switch self {
        case .other: "other"
        case .customer: "customer"
        case .participant: "participant"
        case .automated: "automated"
        }
    }
}

/// The reason why a scheduled reply became a draft.
public enum HoldReason: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// A member of staff cancelled it.
    case cancelled = 1
    /// The customer or a third party wrote or called.
    case newMessage = 2
    /// The case got another assignee, or returned to a queue.
    case newAssignee = 3
    /// Staff sent another reply.
    case otherReply = 4
    /// The case got another customer or email address.
    case newRecipient = 5
    /// The case was closed or moved to the trash.
    case caseEnded = 6
    /// The case was merged with another one.
    case merged = 7
    /// Its author was removed from the directory.
    case authorRemoved = 8
    /// The rules refused the reply when it was due.
    case refused = 9
    /// A mailbox could not be read for three days, so the customer may have written.
    case mailboxUnread = 10
    /// The cluster was restored from a backup after the reply was due, so it may have been sent.
    case restored = 11

    public var label: String {
        switch self {
        case .cancelled: "cancelled"
        case .newMessage: "new-message"
        case .newAssignee: "new-assignee"
        case .otherReply: "other-reply"
        case .newRecipient: "new-recipient"
        case .caseEnded: "case-ended"
        case .merged: "merged"
        case .authorRemoved: "author-removed"
        case .refused: "refused"
        case .mailboxUnread: "mailbox-unread"
        case .restored: "restored"
        }
    }
}

/// Tells what has become of a reply in a live chat.
public enum ReplyState: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The visitor has not seen the reply yet. It leaves by email after `chat-email-delay`.
    case sent = 1
    /// The visitor has seen the reply.
    case seen = 2
    /// The reply was not seen, and went into an email.
    case emailed = 3
    /// The reply was not seen, and there is no address. It is emailed when one is added.
    case noEmail = 4

    public var label: String {
        switch self {
        case .sent: "sent"
        case .seen: "seen"
        case .emailed: "emailed"
        case .noEmail: "no-email"
        }
    }
}

/// News of a live chat that is no change of its case. Hints are not stored, and may be lost.
public enum ChatHint: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The other side is typing. Show it for five seconds, or until their next line.
    case typing = 1
    /// The visitor has closed the page. Staff only.
    case left = 2
    /// The visitor has opened the chat, for the first time or again. Staff only.
    case back = 3
    /// The visitor has seen more replies. Staff only.
    case seen = 4

    public var label: String {
        switch self {
        case .typing: "typing"
        case .left: "left"
        case .back: "back"
        case .seen: "seen"
        }
    }
}

/// The state of a phone call. It follows from the set of the call's events, in any order.
public enum CallState: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The phone rings.
    case ringing = 1
    /// The call was answered, and goes on.
    case answered = 2
    /// The call was answered, and has ended.
    case ended = 3
    /// The call has ended without an answer.
    case missed = 4

    public var label: String {
        switch self {
        case .ringing: "ringing"
        case .answered: "answered"
        case .ended: "ended"
        case .missed: "missed"
        }
    }
}

/// A way of scoring how well an article matches a question.
public enum Scoring: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// By the pieces of words that question and article share. It needs no model.
    case lexical = 1
    /// The mean of the lexical score and the cosine of the embeddings.
    case hybrid = 2

    public var label: String {
        switch self {
        case .lexical: "lexical"
        case .hybrid: "hybrid"
        }
    }
}

/// The reason why supervisors are alerted about a case.
public enum AlertReason: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The deadline for a reply has passed.
    case responseOverdue = 1
    /// The deadline for the resolution has passed.
    case resolutionOverdue = 2
    /// The case is urgent.
    case urgent = 3
    /// A trigger has raised the alert. Only such an alert can be on a resolved or closed case.
    case trigger = 4

    public var label: String {
        switch self {
        case .responseOverdue: "response-overdue"
        case .resolutionOverdue: "resolution-overdue"
        case .urgent: "urgent"
        case .trigger: "trigger"
        }
    }
}

/// The reason why an action of a trigger was not performed.
public enum TriggerRefusal: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The case is resolved or closed.
    case caseEnded = 1
    /// The case is escalated to a supervisor.
    case escalated = 2
    /// The agent is removed, or is not in the case's team.
    case unsuitableAgent = 3
    /// The case has no room for another tag or field, or the note mentions too many people.
    case tooMany = 4
    /// The case changed again before the trigger ran.
    case outdated = 5
    /// The customer has no email address, or no email is set up.
    case noAddress = 6
    /// The hourly limit of automatic emails is reached.
    case emailLimit = 7
    /// The sender is unverified, takes no automatic replies, or is in a live chat.
    case sender = 8
    /// The customer has just had the queue's reminder, or the same email.
    case alreadySent = 9
    /// The change is from before a restore, so the email may have been sent before.
    case restored = 10
    /// The case waits for a third party, and not for the customer.
    case thirdParty = 11

    public var label: String {
        switch self {
        case .caseEnded: "case-ended"
        case .escalated: "escalated"
        case .unsuitableAgent: "unsuitable-agent"
        case .tooMany: "too-many"
        case .outdated: "outdated"
        case .noAddress: "no-address"
        case .emailLimit: "email-limit"
        case .sender: "sender"
        case .alreadySent: "already-sent"
        case .restored: "restored"
        case .thirdParty: "third-party"
        }
    }
}

/// The kind of an entry.
public enum EntryKind: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The case was created. The text is the first message.
    case created = 1
    /// A public message, from the customer, staff, an integration or a third party.
    case reply = 2
    /// An internal note. Staff only.
    case note = 3
    /// The status changed, if `field` is `status`. Further entries of the same version give details:
    /// `escalation` (`new_value` is the target), `parked` (until `new_value`), `waiting` (on the
    /// `requester`, or on the third party in `new_value`), `resolved` (it closes at `new_value`) and
    /// `reopened`.
    case status = 4
    /// The `assignee`, `queue` or `team` changed, as `field` says. With `offer`, the new assignee has yet
    /// to accept the case: it returns to the status `old_value` if they decline, or at the time
    /// `new_value`, if there is one. With `declined_by`, the user `new_value` did not accept it.
    case assignment = 5
    /// A field, tag or link changed. If `field` is `triggers`, the text instead names the triggers that
    /// acted, one on each line, for staff only. With `triggers_stopped`, they have had their 20 runs a day.
    case field = 6
    /// An email, chat or call was attached to the case.
    case interaction = 7
    /// The customer rated the case.
    case rating = 8
    /// Content was erased.
    case erased = 9
    /// The outcome of the email of the entry `entry` to the recipient `to`. The text is the reason for
    /// a failure, and empty on success. If `field` is `emailed` or `no_email`, the entry instead
    /// records the email with a chat's unseen replies, or that none could be sent. Staff only.
    case delivery = 10
    /// An AI agent's draft of an answer. Staff only.
    case draft = 15
    /// A review. `new_value` holds the rating, and the text holds the comment. Staff only.
    case review = 16
    /// A supervisor removed the entry `entry`, or only its attachment `attachment`.
    /// If `field` is "words", they removed chosen words instead. Staff only.
    case redaction = 145
    /// A step of a scheduled reply, which `field` names. `scheduled` has the reply, and its time in
    /// `new_value`. `held` has a `HoldReason` in `new_value`. `sent` and `discarded` end it. Staff only,
    /// and AI agents get no content.
    case scheduledReply = 150
    /// An SLA target is near or has passed. `field` is `response` or `resolution`, and `new_value` is
    /// `due_soon` or `overdue`. Staff only.
    case sla = 17
    /// A supervisor alert was `raised`, with an `AlertReason` in `new_value`, or `dismissed`, as `field`
    /// says. Staff only.
    case alert = 18

    public var label: String {
        switch self {
        case .created: "created"
        case .reply: "reply"
        case .note: "note"
        case .status: "status"
        case .assignment: "assignment"
        case .field: "field"
        case .interaction: "interaction"
        case .rating: "rating"
        case .erased: "erased"
        case .delivery: "delivery"
        case .draft: "draft"
        case .review: "review"
        case .redaction: "redaction"
        case .scheduledReply: "scheduled-reply"
        case .sla: "sla"
        case .alert: "alert"
        }
    }
}

/// The kind of person or program behind an entry.
public enum AuthorType: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The case's customer, or an earlier one.
    case customer = 1
    /// Another sender from outside the help desk, such as a supplier or a person in Cc.
    case thirdParty = 2
    /// A member of staff: an agent, a supervisor or a reviewer.
    case agent = 3
    /// An AI agent.
    case aiAgent = 4
    /// An integration that acts in its own name.
    case integration = 5
    /// The help desk itself: a timer, a trigger, an acknowledgement, or a phone system's report.
    case system = 6

    public var label: String {
        switch self {
        case .customer: "customer"
        case .thirdParty: "third-party"
        case .agent: "agent"
        case .aiAgent: "ai-agent"
        case .integration: "integration"
        case .system: "system"
        }
    }
}

/// A name and a value.
public struct NamedValue: Hashable, Sendable, ProtoMessage {
    /// The name, at most 320 bytes.
    public var name: String
    /// The value, at most 4,096 bytes.
    public var value: String

    public init(
        _ name: String = "",
        _ value: String = ""
    ) {
        self.name = name
        self.value = value
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.value)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.value = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.value.hasSameBytes(as: right.value) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "value"] }
}

/// The case's customer.
public struct Requester: Hashable, Sendable, ProtoMessage {
    /// The identity that the case belongs to: a user name, or a URI that starts with `mailto:`, `tel:`
    /// or `visitor:`. A request may leave it out, and give `email`, `phone` or `name`.
    public var identity: UserID
    /// The name that the customer gave.
    public var name: String
    /// The email address for replies.
    public var email: String
    /// The phone number in E.164 format.
    public var phone: String

    public init(
        identity: UserID = UserID(""),
        name: String = "",
        email: String = "",
        phone: String = ""
    ) {
        self.identity = identity
        self.name = name
        self.email = email
        self.phone = phone
    }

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

    public static func == (left: Self, right: Self) -> Bool {
        guard left.identity == right.identity else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.email.hasSameBytes(as: right.email) else { return false }
        guard left.phone.hasSameBytes(as: right.phone) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "identity", 2: "name", 3: "email", 4: "phone"] }
}

/// The origin of a case that began in a widget's chat or web form.
public struct Visitor: Hashable, Sendable, ProtoMessage {
    /// The widget's name.
    public var widget: String
    /// The site's ID for the signed-in user (`sub` of the JWT). Null if the visitor only typed their
    /// name and address, or the case has since changed its customer.
    public var signedAs: String
    /// True while the visitor has said no more than a greeting, so that a later line gives the title.
    public var awaitsTitle: Bool

    public init(
        widget: String = "",
        signedAs: String = "",
        awaitsTitle: Bool = false
    ) {
        self.widget = widget
        self.signedAs = signedAs
        self.awaitsTitle = awaitsTitle
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.awaitsTitle)
        writer.plain(2, self.signedAs)
        writer.plain(1, self.widget)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.widget = try reader.plain(1)
        self.signedAs = try reader.plain(2)
        self.awaitsTitle = try reader.plain(3)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.widget.hasSameBytes(as: right.widget) else { return false }
        guard left.signedAs.hasSameBytes(as: right.signedAs) else { return false }
        guard left.awaitsTitle == right.awaitsTitle else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widget", 2: "signed_as", 3: "awaits_title"] }
}

/// Marks a case in the trash as spam. No statistics count such a case. Restoring it removes the mark.
public struct Spam: Hashable, Sendable, ProtoMessage {
    /// The reason.
    public var reason: SpamReason
    /// The trigger's name, the blocked address, domain or number, the widget's name, "email" for an
    /// automatic reply, or the name of the person who marked the case. Null once the case is erased.
    public var source: String

    public init(
        reason: SpamReason,
        source: String = ""
    ) {
        self.reason = reason
        self.source = source
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.source)
        writer.plain(1, self.reason)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.reason = try reader.plain(1)
        self.source = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.reason == right.reason else { return false }
        guard left.source.hasSameBytes(as: right.source) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "reason", 2: "source"] }
}

/// A link to another case.
public struct CaseLink: Hashable, Sendable, CallMessage {
    /// The relation between the cases.
    public var kind: LinkKind?
    /// The other case's ID. A request may give its number instead.
    package var idText: String = ""
    /// If the linked case was created from a message of this case, this is the number of that
    /// message's entry. Otherwise null.
    public var entry: UInt64 = 0
    /// The other case's number. Only `Cases/Get` returns it, and not while that case is out of reach.
    public var number: CaseNumber = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(330, self.number)
        writer.plain(3, self.entry)
        writer.plain(2, self.idText)
        writer.optional(1, self.kind)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.kind = try reader.known(1)
        self.idText = try reader.plain(2)
        self.entry = try reader.plain(3)
        self.number = try reader.plain(330)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "kind", 2: "id", 3: "entry", 330: "number"] }

    /// The other case's ID. A request may give its number instead.
    public var id: CaseID {
        get { CaseID(idText) ?? .zero }
        set { idText = newValue.description }
    }
}

/// The author, reason and target of an escalation. Staff only.
public struct Escalation: Hashable, Sendable, ProtoMessage {
    /// The user who escalated the case.
    public var author: UserID
    /// The reason for the escalation.
    public var reason: String
    /// The target of the escalation.
    public var target: EscalationTarget
    /// An AI agent's reason as a code, if it gave one.
    public var cause: HandOverReason?

    public init(
        author: UserID,
        reason: String = "",
        target: EscalationTarget,
        cause: HandOverReason? = nil
    ) {
        self.author = author
        self.reason = reason
        self.target = target
        self.cause = cause
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(190, self.cause)
        writer.plain(3, self.target)
        writer.plain(2, self.reason)
        writer.plain(1, self.author)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.author = try reader.plain(1)
        self.reason = try reader.plain(2)
        self.target = try reader.plain(3)
        self.cause = try reader.optional(190)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.author == right.author else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        guard left.target == right.target else { return false }
        guard left.cause == right.cause else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "author", 2: "reason", 3: "target", 190: "cause"] }
}

/// An article, as it was when a reply named it.
public struct ArticleReference: Hashable, Sendable, ProtoMessage {
    /// The article's slug.
    public var slug: String
    /// The title. Null unless the article was public.
    public var title: String
    /// The article's version. Staff only.
    public var version: UInt64

    public init(
        slug: String = "",
        title: String = "",
        version: UInt64 = 0
    ) {
        self.slug = slug
        self.title = title
        self.version = version
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.version)
        writer.plain(2, self.title)
        writer.plain(1, self.slug)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.slug = try reader.plain(1)
        self.title = try reader.plain(2)
        self.version = try reader.plain(3)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.slug.hasSameBytes(as: right.slug) else { return false }
        guard left.title.hasSameBytes(as: right.title) else { return false }
        guard left.version == right.version else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "slug", 2: "title", 3: "version"] }
}

/// The part that articles had in a reply. Customers get only the slugs and titles of the public
/// articles in `article` and `offered`.
public struct ArticleUse: Hashable, Sendable, ProtoMessage {
    /// The article that the reply quotes, if any.
    public var article: ArticleReference?
    /// The articles that an AI agent offered, in a chat or in the acknowledgement. At most three.
    public var offered: [ArticleReference]
    /// The slugs of the articles that were suggested, best first. At most three.
    public var suggested: [String]
    /// The way of scoring. Set if suggestions were computed, even if there were none.
    public var scoring: Scoring?

    public init(
        article: ArticleReference? = nil,
        offered: [ArticleReference] = [],
        suggested: [String] = [],
        scoring: Scoring? = nil
    ) {
        self.article = article
        self.offered = offered
        self.suggested = suggested
        self.scoring = scoring
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(5, self.scoring)
        writer.repeated(3, self.suggested)
        writer.repeated(2, self.offered)
        writer.optional(1, self.article)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.article = try reader.optional(1)
        self.offered = try reader.repeated(2)
        self.suggested = try reader.repeated(3)
        self.scoring = try reader.optional(5)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.article == right.article else { return false }
        guard left.offered == right.offered else { return false }
        guard left.suggested.hasSameBytes(as: right.suggested) else { return false }
        guard left.scoring == right.scoring else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "article", 2: "offered", 3: "suggested", 5: "scoring"] }
}

/// The target of an escalation.
public enum EscalationTarget: Hashable, Sendable, ProtoMessage {
    /// Escalates to any human in the team that serves this queue.
    case queue(QueueID)
    /// Escalates to any human in this team.
    case team(TeamID)
    /// Escalates to a supervisor. The value must be true.
    case supervisor

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .queue: 1
        case .team: 2
        case .supervisor: 3
        }
    }

    public func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .queue(let value1):
            writer.put(1, value1)
        case .team(let value2):
            writer.put(2, value2)
        case .supervisor:
            writer.put(3, true)
        }
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .queue(try reader.take())
        case 2:
            self = .team(try reader.take())
        case 3:
            guard try reader.take() else { throw reader.malformed(3, "must be true") }
            self = .supervisor
        default: throw reader.unexpected
        }
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "queue", 2: "team", 3: "supervisor"] }
}

/// The third party that a pending case waits for.
public struct ThirdPartyWait: Hashable, Sendable, CallMessage {
    /// Identifies the third party, by address if one is known.
    public var party: String = ""
    /// The reason for waiting. Staff only.
    public var reason: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.party)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.party = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "party", 2: "reason"] }
}

/// The requester's rating of a resolved or closed case. A case has at most one: the latest.
public struct SatisfactionRating: Hashable, Sendable, ProtoMessage {
    /// The rating, from 1 to 5.
    public var rating: UInt8
    /// An optional comment.
    public var text: String

    public init(
        rating: UInt8,
        text: String = ""
    ) {
        self.rating = rating
        self.text = text
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.text)
        writer.plain(1, self.rating)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.rating = try reader.plain(1)
        self.text = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.rating == right.rating else { return false }
        guard left.text.hasSameBytes(as: right.text) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "rating", 2: "text"] }
}

/// A sender's email address, with the role that staff gave that sender on a case.
public struct Sender: Hashable, Sendable, ProtoMessage {
    /// The address, without a display name.
    public var email: String
    /// The sender's role in the case.
    public var kind: SenderKind

    public init(
        email: String = "",
        kind: SenderKind
    ) {
        self.email = email
        self.kind = kind
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.kind)
        writer.plain(1, self.email)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.email = try reader.plain(1)
        self.kind = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.email.hasSameBytes(as: right.email) else { return false }
        guard left.kind == right.kind else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "email", 2: "kind"] }
}

/// A reviewer's or supervisor's assessment of a conversation. Customers never see it, and it does
/// not affect the workflow.
public struct Review: Hashable, Sendable, ProtoMessage {
    /// 1 (poor) to 5 (excellent).
    public var rating: UInt32
    /// The reviewer's comment.
    public var comment: String

    public init(
        rating: UInt32 = 0,
        comment: String = ""
    ) {
        self.rating = rating
        self.comment = comment
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.comment)
        writer.plain(1, self.rating)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.rating = try reader.plain(1)
        self.comment = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.rating == right.rating else { return false }
        guard left.comment.hasSameBytes(as: right.comment) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "rating", 2: "comment"] }
}

/// A case, or ticket. `Cases/ListEntries` has its messages.
public struct Case: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var idText: String = ""
        internal var number: CaseNumber = 0
        internal var url: String = ""
        internal var version: UInt64 = 0
        internal var statusIfKnown: CaseStatus?
        internal var title: String = ""
        internal var requester: Requester = .init()
        internal var channel: CaseChannel?
        internal var channelInfo: [NamedValue] = []
        internal var createdAtMs: Int64 = 0
        internal var updatedAtMs: Int64 = 0
        internal var assignee: String = ""
        internal var queue: String = ""
        internal var team: String = ""
        internal var priority: Priority?
        internal var tags: [String] = []
        internal var fields: [NamedValue] = []
        internal var links: [CaseLink] = []
        internal var escalation: Escalation?
        internal var parkedReason: String = ""
        internal var thirdPartyWait: ThirdPartyWait?
        internal var waitingOnCustomer: Bool = false
        internal var resolvedAtMs: Int64 = 0
        internal var nextTimerAtMs: Int64 = 0
        internal var closedAtMs: Int64 = 0
        internal var archivedAtMs: Int64 = 0
        internal var reopenCount: UInt32 = 0
        internal var satisfactionRating: SatisfactionRating?
        internal var entryCount: UInt64 = 0
        internal var firstResponseAtMs: Int64 = 0
        internal var deliveries: [Delivery] = []
        internal var lastMessage: LastMessage?
        internal var actions: [String] = []
        internal var replyTo: String = ""
        internal var unreachable: Bool = false
        internal var hasUnreadFeedback: Bool = false
        internal var cc: [String] = []
        internal var responseDueAtMs: Int64 = 0
        internal var resolutionDueAtMs: Int64 = 0
        internal var rankedAtMs: Int64 = 0
        internal var queuedAtMs: Int64 = 0
        internal var turn: UInt32 = 0
        internal var alerts: [SupervisorAlert] = []
        internal var draft: Draft?
        internal var replyTimedOut: Bool = false
        internal var isRejected: Bool = false
        internal var senders: [Sender] = []
        internal var review: Review?
        internal var stage: WorkStage?
        internal var assigneeName: String = ""
        internal var isSample: Bool = false
        internal var spam: Spam?
        internal var visitor: Visitor?
        internal var chat: LiveChat?
        internal var call: PhoneCall?
        internal var callCount: UInt32 = 0
        internal var needsCallBack: Bool = false
        internal var isMerged: Bool = false
        internal var scheduledReply: ScheduledReply?
        internal var isUnverified: Bool = false
        internal var mentions: [Mention] = []
        internal var externalID: String = ""
        internal var importedFrom: String = ""
        internal var importedBy: String = ""
        internal var importedAtMs: Int64 = 0

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(440, self.externalID)
            writer.plain(420, self.url)
            writer.plain(340, self.isUnverified)
            writer.plain(330, self.number)
            writer.plain(320, self.rankedAtMs)
            writer.plain(310, self.isRejected)
            writer.repeated(240, self.mentions)
            writer.plain(162, self.importedAtMs)
            writer.plain(161, self.importedBy)
            writer.plain(160, self.importedFrom)
            writer.optional(150, self.scheduledReply)
            writer.plain(140, self.isMerged)
            writer.plain(107, self.needsCallBack)
            writer.plain(106, self.callCount)
            writer.optional(105, self.call)
            writer.optional(95, self.chat)
            writer.optional(90, self.visitor)
            writer.optional(81, self.spam)
            writer.plain(80, self.isSample)
            writer.plain(71, self.assigneeName)
            writer.optional(70, self.stage)
            writer.optional(56, self.review)
            writer.repeated(55, self.senders)
            writer.repeated(54, self.alerts)
            writer.plain(50, self.replyTimedOut)
            writer.plain(46, self.hasUnreadFeedback)
            writer.plain(45, self.unreachable)
            writer.repeated(44, self.cc)
            writer.plain(42, self.turn)
            writer.optional(41, self.draft)
            writer.plain(40, self.queuedAtMs)
            writer.plain(34, self.waitingOnCustomer)
            writer.plain(33, self.resolutionDueAtMs)
            writer.plain(32, self.responseDueAtMs)
            writer.plain(31, self.replyTo)
            writer.repeated(30, self.actions)
            writer.optional(29, self.lastMessage)
            writer.repeated(28, self.deliveries)
            writer.plain(27, self.firstResponseAtMs)
            writer.plain(26, self.entryCount)
            writer.optional(25, self.satisfactionRating)
            writer.plain(24, self.reopenCount)
            writer.plain(23, self.archivedAtMs)
            writer.plain(22, self.closedAtMs)
            writer.plain(21, self.nextTimerAtMs)
            writer.plain(20, self.resolvedAtMs)
            writer.optional(19, self.thirdPartyWait)
            writer.plain(18, self.parkedReason)
            writer.optional(17, self.escalation)
            writer.repeated(16, self.links)
            writer.repeated(15, self.fields)
            writer.repeated(14, self.tags)
            writer.optional(13, self.priority)
            writer.plain(12, self.team)
            writer.plain(11, self.queue)
            writer.plain(10, self.assignee)
            writer.plain(9, self.updatedAtMs)
            writer.plain(8, self.createdAtMs)
            writer.repeated(7, self.channelInfo)
            writer.optional(6, self.channel)
            writer.unlessEmpty(5, self.requester)
            writer.plain(4, self.title)
            writer.optional(3, self.statusIfKnown)
            writer.plain(2, self.version)
            writer.plain(1, self.idText)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.idText = try reader.plain(1)
            self.version = try reader.plain(2)
            self.statusIfKnown = try reader.known(3)
            self.title = try reader.plain(4)
            if let value: Requester = try reader.optional(5) { self.requester = value }
            self.channel = try reader.known(6)
            self.channelInfo = try reader.repeated(7)
            self.createdAtMs = try reader.plain(8)
            self.updatedAtMs = try reader.plain(9)
            self.assignee = try reader.plain(10)
            self.queue = try reader.plain(11)
            self.team = try reader.plain(12)
            self.priority = try reader.known(13)
            self.tags = try reader.repeated(14)
            self.fields = try reader.repeated(15)
            self.links = try reader.repeated(16)
            self.escalation = try reader.known(17)
            self.parkedReason = try reader.plain(18)
            self.thirdPartyWait = try reader.optional(19)
            self.resolvedAtMs = try reader.plain(20)
            self.nextTimerAtMs = try reader.plain(21)
            self.closedAtMs = try reader.plain(22)
            self.archivedAtMs = try reader.plain(23)
            self.reopenCount = try reader.plain(24)
            self.satisfactionRating = try reader.optional(25)
            self.entryCount = try reader.plain(26)
            self.firstResponseAtMs = try reader.plain(27)
            self.deliveries = try reader.repeated(28)
            self.lastMessage = try reader.optional(29)
            self.actions = try reader.repeated(30)
            self.replyTo = try reader.plain(31)
            self.responseDueAtMs = try reader.plain(32)
            self.resolutionDueAtMs = try reader.plain(33)
            self.waitingOnCustomer = try reader.plain(34)
            self.queuedAtMs = try reader.plain(40)
            self.draft = try reader.optional(41)
            self.turn = try reader.plain(42)
            self.cc = try reader.repeated(44)
            self.unreachable = try reader.plain(45)
            self.hasUnreadFeedback = try reader.plain(46)
            self.replyTimedOut = try reader.plain(50)
            self.alerts = try reader.repeated(54)
            self.senders = try reader.allKnown(55)
            self.review = try reader.optional(56)
            self.stage = try reader.known(70)
            self.assigneeName = try reader.plain(71)
            self.isSample = try reader.plain(80)
            self.spam = try reader.known(81)
            self.visitor = try reader.optional(90)
            self.chat = try reader.optional(95)
            self.call = try reader.optional(105)
            self.callCount = try reader.plain(106)
            self.needsCallBack = try reader.plain(107)
            self.isMerged = try reader.plain(140)
            self.scheduledReply = try reader.optional(150)
            self.importedFrom = try reader.plain(160)
            self.importedBy = try reader.plain(161)
            self.importedAtMs = try reader.plain(162)
            self.mentions = try reader.repeated(240)
            self.isRejected = try reader.plain(310)
            self.rankedAtMs = try reader.plain(320)
            self.number = try reader.plain(330)
            self.isUnverified = try reader.plain(340)
            self.url = try reader.plain(420)
            self.externalID = try reader.plain(440)
        }
    }

    var box: Box<Fields>

    /// The case's ID, of 13 characters.
    package var idText: String {
        get { box.value.idText }
        _modify { Box.makeUnique(&box); yield &box.value.idText }
    }
    /// The number by which people know the case, shown as #104217. Every `case_id` of a request takes
    /// it in place of the id.
    public var number: CaseNumber {
        get { box.value.number }
        _modify { Box.makeUnique(&box); yield &box.value.number }
    }
    /// The case's page in the desk, or for the customer their own page of it. It begins with the
    /// setting `public-url`. While that is empty, it begins with the address of the node that answers.
    public var url: String {
        get { box.value.url }
        _modify { Box.makeUnique(&box); yield &box.value.url }
    }
    /// Starts at 1, and increases by one with every change.
    public var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The current status.
    public var statusIfKnown: CaseStatus? {
        get { box.value.statusIfKnown }
        _modify { Box.makeUnique(&box); yield &box.value.statusIfKnown }
    }
    /// The case's title. If it was taken from an internal note or a former customer's message, the
    /// customer reads "Case #104217" instead.
    public var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    /// The case's customer.
    public var requester: Requester {
        get { box.value.requester }
        _modify { Box.makeUnique(&box); yield &box.value.requester }
    }
    /// The channel of the first contact.
    public var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// Details of the first contact, such as the address, phone number or chat widget.
    public var channelInfo: [NamedValue] {
        get { box.value.channelInfo }
        _modify { Box.makeUnique(&box); yield &box.value.channelInfo }
    }
    /// The creation time.
    package var createdAtMs: Int64 {
        get { box.value.createdAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.createdAtMs }
    }
    /// The time of the last change.
    package var updatedAtMs: Int64 {
        get { box.value.updatedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.updatedAtMs }
    }
    /// The user name of the responsible agent. Null if there is none.
    public var assignee: String {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// The queue that the case belongs to.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The queue's team.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// The case's priority.
    public var priority: Priority? {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// The tags, sorted.
    public var tags: [String] {
        get { box.value.tags }
        _modify { Box.makeUnique(&box); yield &box.value.tags }
    }
    /// The values of the custom fields, by name.
    public var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// Links to other cases, in creation order.
    public var links: [CaseLink] {
        get { box.value.links }
        _modify { Box.makeUnique(&box); yield &box.value.links }
    }
    /// Set while the case is escalated, or assigned after an escalation. Staff only.
    public var escalation: Escalation? {
        get { box.value.escalation }
        _modify { Box.makeUnique(&box); yield &box.value.escalation }
    }
    /// The reason for parking the case. Staff only.
    public var parkedReason: String {
        get { box.value.parkedReason }
        _modify { Box.makeUnique(&box); yield &box.value.parkedReason }
    }
    /// The third party that the case waits for, if any. Staff only.
    public var thirdPartyWait: ThirdPartyWait? {
        get { box.value.thirdPartyWait }
        _modify { Box.makeUnique(&box); yield &box.value.thirdPartyWait }
    }
    /// True if the case is pending and waits for the customer, not for a third party.
    public var waitingOnCustomer: Bool {
        get { box.value.waitingOnCustomer }
        _modify { Box.makeUnique(&box); yield &box.value.waitingOnCustomer }
    }
    /// The time at which the case was resolved. Null if it was not, or has been reopened.
    package var resolvedAtMs: Int64 {
        get { box.value.resolvedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.resolvedAtMs }
    }
    /// The time of the next automatic action, or null if none is scheduled. Depending on the status,
    /// the action closes the case, resumes it, withdraws its offer to an agent, or stops waiting for a
    /// reply.
    package var nextTimerAtMs: Int64 {
        get { box.value.nextTimerAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.nextTimerAtMs }
    }
    /// The time at which the case was closed, or null.
    package var closedAtMs: Int64 {
        get { box.value.closedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.closedAtMs }
    }
    /// The time at which the case was archived, or null.
    package var archivedAtMs: Int64 {
        get { box.value.archivedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.archivedAtMs }
    }
    /// The number of times that the case was reopened after being resolved.
    public var reopenCount: UInt32 {
        get { box.value.reopenCount }
        _modify { Box.makeUnique(&box); yield &box.value.reopenCount }
    }
    /// The customer's latest rating, if any. A customer does not get one from before a reopening.
    public var satisfactionRating: SatisfactionRating? {
        get { box.value.satisfactionRating }
        _modify { Box.makeUnique(&box); yield &box.value.satisfactionRating }
    }
    /// The number of entries.
    public var entryCount: UInt64 {
        get { box.value.entryCount }
        _modify { Box.makeUnique(&box); yield &box.value.entryCount }
    }
    /// The time of the first response to the customer. Null if there is none yet.
    package var firstResponseAtMs: Int64 {
        get { box.value.firstResponseAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.firstResponseAtMs }
    }
    /// The replies that await email delivery. Only `Cases/Get` returns it. Staff only.
    public var deliveries: [Delivery] {
        get { box.value.deliveries }
        _modify { Box.makeUnique(&box); yield &box.value.deliveries }
    }
    /// The last public message. Staff only.
    public var lastMessage: LastMessage? {
        get { box.value.lastMessage }
        _modify { Box.makeUnique(&box); yield &box.value.lastMessage }
    }
    /// The actions that the caller may perform now, as `Cases/Execute` names them, such as `reply` or
    /// `resolve`. Only `Cases/Get` and exports fill it. In lists, searches, watches and webhooks it is
    /// always empty, which does not mean that nothing is allowed.
    public var actions: [String] {
        get { box.value.actions }
        _modify { Box.makeUnique(&box); yield &box.value.actions }
    }
    /// The address that replies are emailed to. Null if replies appear only on the customer's page.
    /// Only `Cases/Get` returns it. Staff only.
    public var replyTo: String {
        get { box.value.replyTo }
        _modify { Box.makeUnique(&box); yield &box.value.replyTo }
    }
    /// True if replies cannot reach the customer, who has neither a known email address nor a customer
    /// page. Only `Cases/Get` returns it. Staff only.
    public var unreachable: Bool {
        get { box.value.unreachable }
        _modify { Box.makeUnique(&box); yield &box.value.unreachable }
    }
    /// True if the customer added a comment when accepting the solution, and staff have not read it
    /// yet. Staff only.
    public var hasUnreadFeedback: Bool {
        get { box.value.hasUnreadFeedback }
        _modify { Box.makeUnique(&box); yield &box.value.hasUnreadFeedback }
    }
    /// The Cc addresses for replies. Only `Cases/Get` returns it. Staff only.
    public var cc: [String] {
        get { box.value.cc }
        _modify { Box.makeUnique(&box); yield &box.value.cc }
    }
    /// The SLA deadline of the next response. Null if the customer awaits none, or no SLA target
    /// applies. Staff only.
    package var responseDueAtMs: Int64 {
        get { box.value.responseDueAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.responseDueAtMs }
    }
    /// The SLA deadline of the resolution. Null if there is none, or while the case is parked or
    /// pending. Staff only.
    package var resolutionDueAtMs: Int64 {
        get { box.value.resolutionDueAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.resolutionDueAtMs }
    }
    /// The time by which the work order sorts the case: its earliest deadline, or else the one that it
    /// would have with the SLA of the other cases. A chat that nobody has taken has a time long ago. It
    /// promises nothing. 0 if nobody waits. Staff only.
    package var rankedAtMs: Int64 {
        get { box.value.rankedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.rankedAtMs }
    }
    /// The time at which the case entered its queue, which determines its position. Staff only.
    package var queuedAtMs: Int64 {
        get { box.value.queuedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.queuedAtMs }
    }
    /// The rank among waiting cases of equal priority; higher ranks are served first. The rank is 4 if
    /// the case has an active supervisor alert, 3 if it returned from an absent assignee, 2 if it is
    /// escalated, and 1 otherwise. Staff only.
    public var turn: UInt32 {
        get { box.value.turn }
        _modify { Box.makeUnique(&box); yield &box.value.turn }
    }
    /// The active alerts to supervisors, oldest first. An alert ends when the awaited reply or
    /// solution is sent, or when a supervisor dismisses it. Staff only.
    public var alerts: [SupervisorAlert] {
        get { box.value.alerts }
        _modify { Box.makeUnique(&box); yield &box.value.alerts }
    }
    /// An AI agent's latest draft, if any. It is cleared when a reply is sent. Only `Cases/Get`
    /// returns it. Staff only.
    public var draft: Draft? {
        get { box.value.draft }
        _modify { Box.makeUnique(&box); yield &box.value.draft }
    }
    /// True if the case became active again because the customer did not reply in time. The next
    /// message clears the flag. Staff only.
    public var replyTimedOut: Bool {
        get { box.value.replyTimedOut }
        _modify { Box.makeUnique(&box); yield &box.value.replyTimedOut }
    }
    /// True if the customer's last message rejected the solution. Staff only.
    public var isRejected: Bool {
        get { box.value.isRejected }
        _modify { Box.makeUnique(&box); yield &box.value.isRejected }
    }
    /// The email addresses to which staff gave a role on this case, such as customer or participant.
    /// Staff only.
    public var senders: [Sender] {
        get { box.value.senders }
        _modify { Box.makeUnique(&box); yield &box.value.senders }
    }
    /// The latest review; the history has all of them. Staff only.
    public var review: Review? {
        get { box.value.review }
        _modify { Box.makeUnique(&box); yield &box.value.review }
    }
    /// Tells whose turn it is. Staff only.
    public var stage: WorkStage? {
        get { box.value.stage }
        _modify { Box.makeUnique(&box); yield &box.value.stage }
    }
    /// The assignee's display name. Staff only.
    public var assigneeName: String {
        get { box.value.assigneeName }
        _modify { Box.makeUnique(&box); yield &box.value.assigneeName }
    }
    /// True for a made-up case, which an admin added to try the desk. Its emails count as delivered,
    /// but never leave. Staff only.
    public var isSample: Bool {
        get { box.value.isSample }
        _modify { Box.makeUnique(&box); yield &box.value.isSample }
    }
    /// Set while the case is in the trash as spam. Staff only.
    public var spam: Spam? {
        get { box.value.spam }
        _modify { Box.makeUnique(&box); yield &box.value.spam }
    }
    /// Set if the case began in a widget's chat or web form.
    public var visitor: Visitor? {
        get { box.value.visitor }
        _modify { Box.makeUnique(&box); yield &box.value.visitor }
    }
    /// Set if the case began in a widget's chat.
    public var chat: LiveChat? {
        get { box.value.chat }
        _modify { Box.makeUnique(&box); yield &box.value.chat }
    }
    /// The phone call that is in progress, or else the latest one. Only calls whose events a phone
    /// system reports have one. Staff only.
    public var call: PhoneCall? {
        get { box.value.call }
        _modify { Box.makeUnique(&box); yield &box.value.call }
    }
    /// The number of incoming phone calls. Staff only.
    public var callCount: UInt32 {
        get { box.value.callCount }
        _modify { Box.makeUnique(&box); yield &box.value.callCount }
    }
    /// True if a call has ended without a person, the customer still waits, and there is a number to
    /// call. Staff only.
    public var needsCallBack: Bool {
        get { box.value.needsCallBack }
        _modify { Box.makeUnique(&box); yield &box.value.needsCallBack }
    }
    /// True if a merge has closed the case. Its customer's messages then go to the case that goes on,
    /// which `links` names. A customer finds it there only if that case is theirs too.
    public var isMerged: Bool {
        get { box.value.isMerged }
        _modify { Box.makeUnique(&box); yield &box.value.isMerged }
    }
    /// The reply that waits for its time, or the draft that it has become. Staff only.
    public var scheduledReply: ScheduledReply? {
        get { box.value.scheduledReply }
        _modify { Box.makeUnique(&box); yield &box.value.scheduledReply }
    }
    /// True until the customer has shown that the address is theirs: it was only typed into a chat or
    /// form, or the email was reported as forged. Staff find the case under that address, but it is not
    /// among the customer's own cases, and only staff get `requester`.
    public var isUnverified: Bool {
        get { box.value.isUnverified }
        _modify { Box.makeUnique(&box); yield &box.value.isUnverified }
    }
    /// The @mentions that have not been read yet, oldest first, one for each person. Reading one gives
    /// the case no new version. Staff only.
    public var mentions: [Mention] {
        get { box.value.mentions }
        _modify { Box.makeUnique(&box); yield &box.value.mentions }
    }
    /// The case's ID in another system. Several cases may have the same. Staff only.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }
    /// The system from which the case was imported, if any. Staff only.
    public var importedFrom: String {
        get { box.value.importedFrom }
        _modify { Box.makeUnique(&box); yield &box.value.importedFrom }
    }
    /// The user name of the importer. Staff only.
    public var importedBy: String {
        get { box.value.importedBy }
        _modify { Box.makeUnique(&box); yield &box.value.importedBy }
    }
    /// The time of the latest import of the case's values. Staff only.
    package var importedAtMs: Int64 {
        get { box.value.importedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.importedAtMs }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 330: "number", 420: "url", 2: "version", 3: "status", 4: "title", 5: "requester", 6: "channel", 7: "channel_info", 8: "created_at", 9: "updated_at", 10: "assignee", 11: "queue", 12: "team", 13: "priority", 14: "tags", 15: "fields", 16: "links", 17: "escalation", 18: "parked_reason", 19: "third_party_wait", 34: "waiting_on_customer", 20: "resolved_at", 21: "next_timer_at", 22: "closed_at", 23: "archived_at", 24: "reopen_count", 25: "satisfaction_rating", 26: "entry_count", 27: "first_response_at", 28: "deliveries", 29: "last_message", 30: "actions", 31: "reply_to", 45: "unreachable", 46: "has_unread_feedback", 44: "cc", 32: "response_due_at", 33: "resolution_due_at", 320: "ranked_at", 40: "queued_at", 42: "turn", 54: "alerts", 41: "draft", 50: "reply_timed_out", 310: "is_rejected", 55: "senders", 56: "review", 70: "stage", 71: "assignee_name", 80: "is_sample", 81: "spam", 90: "visitor", 95: "chat", 105: "call", 106: "call_count", 107: "needs_call_back", 140: "is_merged", 150: "scheduled_reply", 340: "is_unverified", 240: "mentions", 440: "external_id", 160: "imported_from", 161: "imported_by", 162: "imported_at"] }

    /// The case's ID, of 13 characters.
    public var id: CaseID {
        get { CaseID(idText) ?? .zero }
        set { idText = newValue.description }
    }

    /// The current status.
    public var status: CaseStatus {
        get { statusIfKnown ?? (closedAtMs == 0 ? .open : .closed) }
        set { statusIfKnown = newValue }
    }
}

/// An internal note's @mention of a member of staff.
public struct Mention: Hashable, Sendable, CallMessage {
    /// The mentioned person.
    public var name: String = ""
    /// The note's author.
    public var author: String = ""
    /// The number of the note's entry.
    public var entry: UInt64 = 0
    /// The time of the note.
    package var createdAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.createdAtMs)
        writer.plain(3, self.entry)
        writer.plain(2, self.author)
        writer.plain(1, self.name)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
        self.author = try reader.plain(2)
        self.entry = try reader.plain(3)
        self.createdAtMs = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "author", 3: "entry", 4: "created_at"] }
}

/// A reply that is sent later. A case has at most one.
public struct ScheduledReply: Hashable, Sendable, CallMessage {
    /// The number of the entry that holds the reply.
    public var entry: UInt64 = 0
    /// The user who wrote the reply, and in whose name it is sent.
    public var author: String = ""
    /// The time at which the reply is sent, or would have been.
    package var sendAtMs: Int64 = 0
    /// True if the reply will not be sent by itself.
    public var isDraft: Bool = false
    /// The reason why the reply became a draft.
    public var holdReason: HoldReason?
    /// True if the reply resolves the case.
    public var resolves: Bool = false
    /// True if the reply leaves the case open instead of setting it to pending.
    public var keepOpen: Bool = false
    /// The text, the attachments, and the Cc and Bcc recipients. Only `Cases/Get` returns it, and not
    /// to AI agents.
    public var message: Entry?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(8, self.message)
        writer.plain(7, self.keepOpen)
        writer.plain(6, self.resolves)
        writer.optional(5, self.holdReason)
        writer.plain(4, self.isDraft)
        writer.plain(3, self.sendAtMs)
        writer.plain(2, self.author)
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.author = try reader.plain(2)
        self.sendAtMs = try reader.plain(3)
        self.isDraft = try reader.plain(4)
        self.holdReason = try reader.known(5)
        self.resolves = try reader.plain(6)
        self.keepOpen = try reader.plain(7)
        self.message = try reader.optional(8)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry", 2: "author", 3: "send_at", 4: "is_draft", 5: "hold_reason", 6: "resolves", 7: "keep_open", 8: "message"] }
}

/// The state of a widget's chat.
public struct LiveChat: Hashable, Sendable, CallMessage {
    /// The widget's name.
    public var widget: String = ""
    /// True while replies go to the widget. False once an email or a message from the customer's page
    /// has joined the case, its customer has changed, or the visitor has ended the chat.
    public var isLive: Bool = false
    /// The visitor has seen all entries up to this number.
    public var seenThrough: UInt64 = 0
    /// True if the visitor is known to have closed the page. Only `Cases/Get` returns it. Staff only.
    public var hasLeft: Bool = false
    /// True if unseen replies have an email address to go to. Only `Cases/Get` returns it.
    public var hasEmail: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(340, self.hasEmail)
        writer.plain(4, self.hasLeft)
        writer.plain(3, self.seenThrough)
        writer.plain(2, self.isLive)
        writer.plain(1, self.widget)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.widget = try reader.plain(1)
        self.isLive = try reader.plain(2)
        self.seenThrough = try reader.plain(3)
        self.hasLeft = try reader.plain(4)
        self.hasEmail = try reader.plain(340)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "widget", 2: "is_live", 3: "seen_through", 4: "has_left", 340: "has_email"] }
}

/// A phone call, as a phone system has reported it.
public struct PhoneCall: Hashable, Sendable, CallMessage {
    /// The phone system's ID of the call.
    public var id: String = ""
    /// True if staff called the customer.
    public var isOutbound: Bool = false
    /// The call's state.
    public var state: CallState?
    /// The time of the earliest event.
    package var startedAtMs: Int64 = 0
    /// The time of the first answer, or null.
    package var answeredAtMs: Int64 = 0
    /// The time of the hangup. Null if none was reported, also if the call has timed out.
    package var endedAtMs: Int64 = 0
    /// The agent who answered last, or who made an outgoing call. Null if the directory does not know
    /// `answering_number`.
    public var agent: String = ""
    /// The extension, number or name of the staff's side, as the phone system gave it.
    public var answeringNumber: String = ""
    /// True if the caller left a voicemail.
    public var hasVoicemail: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(9, self.hasVoicemail)
        writer.plain(8, self.answeringNumber)
        writer.plain(7, self.agent)
        writer.plain(6, self.endedAtMs)
        writer.plain(5, self.answeredAtMs)
        writer.plain(4, self.startedAtMs)
        writer.optional(3, self.state)
        writer.plain(2, self.isOutbound)
        writer.plain(1, self.id)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.isOutbound = try reader.plain(2)
        self.state = try reader.known(3)
        self.startedAtMs = try reader.plain(4)
        self.answeredAtMs = try reader.plain(5)
        self.endedAtMs = try reader.plain(6)
        self.agent = try reader.plain(7)
        self.answeringNumber = try reader.plain(8)
        self.hasVoicemail = try reader.plain(9)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "is_outbound", 3: "state", 4: "started_at", 5: "answered_at", 6: "ended_at", 7: "agent", 8: "answering_number", 9: "has_voicemail"] }
}

/// An action of a trigger that was not performed.
public struct RefusedAction: Hashable, Sendable, ProtoMessage {
    /// The field of `Trigger` that asks for the action, such as `assignee` or `saved_reply`.
    public var action: String
    /// The cause.
    public var reason: TriggerRefusal

    public init(
        action: String = "",
        reason: TriggerRefusal
    ) {
        self.action = action
        self.reason = reason
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.action)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.action = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.action.hasSameBytes(as: right.action) else { return false }
        guard left.reason == right.reason else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "action", 2: "reason"] }
}

/// An automatic alert that asks supervisors to help with a case.
public struct SupervisorAlert: Hashable, Sendable, CallMessage {
    /// The reason for the alert.
    public var reason: AlertReason?
    /// The time at which the alert was raised.
    package var sinceMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.sinceMs)
        writer.optional(1, self.reason)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.reason = try reader.known(1)
        self.sinceMs = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "reason", 2: "since"] }
}

/// An AI agent's draft of a reply.
public struct Draft: Hashable, Sendable, CallMessage {
    /// The suggested reply, in Markdown.
    public var text: String = ""
    /// The user who wrote the draft.
    public var author: String = ""
    /// The time at which the draft was written.
    package var createdAtMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.createdAtMs)
        writer.plain(2, self.author)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.author = try reader.plain(2)
        self.createdAtMs = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "author", 3: "created_at"] }
}

/// The last public message of a case.
public struct LastMessage: Hashable, Sendable, CallMessage {
    /// The start of the message without markup, as one line of at most 160 bytes.
    public var text: String = ""
    /// The author, usually as a user name. A third party appears by email address, and staff in a chat
    /// appear by chat name. Null if staff recorded the message on the customer's behalf.
    public var from: String = ""
    /// True if the message counts as coming from the customer rather than from staff.
    public var fromCustomer: Bool = false
    /// The time of the message.
    package var createdAtMs: Int64 = 0
    /// The display name of a member of staff. Null for customers.
    public var fromName: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.fromName)
        writer.plain(4, self.createdAtMs)
        writer.plain(3, self.fromCustomer)
        writer.plain(2, self.from)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.from = try reader.plain(2)
        self.fromCustomer = try reader.plain(3)
        self.createdAtMs = try reader.plain(4)
        self.fromName = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "from", 3: "from_customer", 4: "created_at", 5: "from_name"] }
}

/// An email to the customer that has not been delivered yet.
public struct Delivery: Hashable, Sendable, CallMessage {
    /// The number of the entry that the email holds.
    public var entry: UInt64 = 0
    /// The number of delivery attempts so far.
    public var attempts: UInt32 = 0
    /// The time of the next attempt.
    package var nextAtMs: Int64 = 0
    /// The reason why the last attempt failed. Null before the first attempt and while an attempt is
    /// in flight.
    public var error: String = ""
    /// The case that the email belongs to.
    package var caseIDText: String = ""
    /// When the text was written.
    package var sinceMs: Int64 = 0
    /// 0 for the email to the customer. Otherwise the recipient's position among the Cc addresses and
    /// then the Bcc addresses, starting at 1.
    public var recipient: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.recipient)
        writer.plain(6, self.sinceMs)
        writer.plain(5, self.caseIDText)
        writer.plain(4, self.error)
        writer.plain(3, self.nextAtMs)
        writer.plain(2, self.attempts)
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.attempts = try reader.plain(2)
        self.nextAtMs = try reader.plain(3)
        self.error = try reader.plain(4)
        self.caseIDText = try reader.plain(5)
        self.sinceMs = try reader.plain(6)
        self.recipient = try reader.plain(7)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry", 2: "attempts", 3: "next_at", 4: "error", 5: "case_id", 6: "since", 7: "recipient"] }

    /// The case that the email belongs to.
    public var caseID: CaseID {
        get { CaseID(caseIDText) ?? .zero }
        set { caseIDText = newValue.description }
    }
}

/// A file that came with a message.
public struct Attachment: Hashable, Sendable, ProtoMessage {
    /// The file name given by the sender.
    public var fileName: String
    /// The media type that the sender gave, such as `image/png`. It is not verified.
    public var contentType: String
    /// Size in bytes.
    public var size: UInt64
    /// The SHA-256 of the bytes.
    public var sha256: SHA256Digest
    /// True if a supervisor has removed the file. Its name is then "[redacted]", and its size 0. The item
    /// stays, so that the message's other attachments keep their positions.
    public var isRedacted: Bool
    /// A GET of this URL with `Authorization: Bearer TOKEN` returns all the bytes. Set in an entry,
    /// unless the attachment is redacted. It begins as `Case.url` does.
    public var url: String

    public init(
        fileName: String = "",
        contentType: String = "",
        size: UInt64 = 0,
        sha256: SHA256Digest,
        isRedacted: Bool = false,
        url: String = ""
    ) {
        self.fileName = fileName
        self.contentType = contentType
        self.size = size
        self.sha256 = sha256
        self.isRedacted = isRedacted
        self.url = url
    }

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(420, self.url)
        writer.plain(145, self.isRedacted)
        writer.plain(4, self.sha256)
        writer.plain(3, self.size)
        writer.plain(2, self.contentType)
        writer.plain(1, self.fileName)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.fileName = try reader.plain(1)
        self.contentType = try reader.plain(2)
        self.size = try reader.plain(3)
        self.sha256 = try reader.plain(4)
        self.isRedacted = try reader.plain(145)
        self.url = try reader.plain(420)
    }

    public static func == (left: Self, right: Self) -> Bool {
        guard left.fileName.hasSameBytes(as: right.fileName) else { return false }
        guard left.contentType.hasSameBytes(as: right.contentType) else { return false }
        guard left.size == right.size else { return false }
        guard left.sha256 == right.sha256 else { return false }
        guard left.isRedacted == right.isRedacted else { return false }
        guard left.url.hasSameBytes(as: right.url) else { return false }
        return true
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "file_name", 2: "content_type", 3: "size", 4: "sha256", 145: "is_redacted", 420: "url"] }
}

/// The person or program that wrote a message or made a change.
public struct Author: Hashable, Sendable, CallMessage {
    /// The kind of author.
    public var type: AuthorType?
    /// The user's user name, or the customer's identity. Null for a third party and for the system.
    public var id: String = ""
    /// The display name, if it is known. A sender of an email chooses their own.
    public var name: String = ""
    /// The email address, if it is known. Customers do not get that of a member of staff.
    public var email: String = ""
    /// True if the author signed in through a link that was sent to `email`. That does not prove who
    /// they are, because emails can be forwarded.
    public var byLink: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.byLink)
        writer.plain(4, self.email)
        writer.plain(3, self.name)
        writer.plain(2, self.id)
        writer.optional(1, self.type)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.type = try reader.known(1)
        self.id = try reader.plain(2)
        self.name = try reader.plain(3)
        self.email = try reader.plain(4)
        self.byLink = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "type", 2: "id", 3: "name", 4: "email", 5: "by_link"] }
}

/// One item of a case's history: a message, a note or a change.
public struct Entry: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var number: UInt64 = 0
        internal var version: UInt64 = 0
        internal var kind: EntryKind?
        internal var createdAtMs: Int64 = 0
        internal var author: Author = .init()
        internal var role: Role?
        internal var action: String = ""
        internal var `internal`: Bool = false
        internal var text: String = ""
        internal var plainText: String?
        internal var field: String = ""
        internal var oldValue: String = ""
        internal var newValue: String = ""
        internal var entry: UInt64 = 0
        internal var attachment: UInt32 = 0
        internal var attachments: [Attachment] = []
        internal var channel: CaseChannel?
        internal var messageID: String = ""
        internal var to: [String] = []
        internal var cc: [String] = []
        internal var bcc: [String] = []
        internal var senderVerified: Bool?
        internal var isReply: Bool?
        internal var mentioned: [String] = []
        internal var notMentioned: [String] = []
        internal var interaction: [NamedValue] = []
        internal var hasOriginalEmail: Bool = false
        internal var chat: [ChatMessage] = []
        internal var html: String = ""
        internal var arrivedAtMs: Int64 = 0
        internal var replyState: ReplyState?
        internal var call: PhoneCall?
        internal var isRedacted: Bool = false
        internal var articles: ArticleUse?
        internal var isUnverified: Bool = false
        internal var handOver: HandOverReason?
        internal var otherNumber: CaseNumber = 0
        internal var via: String = ""
        internal var viaName: String = ""
        internal var refusedActions: [RefusedAction] = []
        internal var isImported: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(441, self.viaName)
            writer.plain(440, self.via)
            writer.repeated(431, self.notMentioned)
            writer.repeated(430, self.mentioned)
            writer.optional(429, self.isReply)
            writer.optional(428, self.senderVerified)
            writer.repeated(427, self.bcc)
            writer.repeated(426, self.cc)
            writer.repeated(425, self.to)
            writer.plain(424, self.messageID)
            writer.optional(423, self.channel)
            writer.plain(422, self.attachment)
            writer.plain(421, self.entry)
            writer.unlessEmpty(420, self.author)
            writer.plain(340, self.isUnverified)
            writer.plain(330, self.otherNumber)
            writer.optional(205, self.plainText)
            writer.optional(191, self.handOver)
            writer.optional(190, self.articles)
            writer.plain(160, self.isImported)
            writer.repeated(155, self.refusedActions)
            writer.plain(145, self.isRedacted)
            writer.optional(105, self.call)
            writer.optional(95, self.replyState)
            writer.plain(28, self.arrivedAtMs)
            writer.plain(27, self.html)
            writer.repeated(26, self.chat)
            writer.plain(15, self.hasOriginalEmail)
            writer.repeated(14, self.interaction)
            writer.repeated(13, self.attachments)
            writer.plain(12, self.newValue)
            writer.plain(11, self.oldValue)
            writer.plain(10, self.field)
            writer.plain(9, self.text)
            writer.plain(8, self.internal)
            writer.plain(7, self.action)
            writer.optional(6, self.role)
            writer.plain(4, self.createdAtMs)
            writer.optional(3, self.kind)
            writer.plain(2, self.version)
            writer.plain(1, self.number)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.number = try reader.plain(1)
            self.version = try reader.plain(2)
            self.kind = try reader.known(3)
            self.createdAtMs = try reader.plain(4)
            self.role = try reader.known(6)
            self.action = try reader.plain(7)
            self.internal = try reader.plain(8)
            self.text = try reader.plain(9)
            self.field = try reader.plain(10)
            self.oldValue = try reader.plain(11)
            self.newValue = try reader.plain(12)
            self.attachments = try reader.repeated(13)
            self.interaction = try reader.repeated(14)
            self.hasOriginalEmail = try reader.plain(15)
            self.chat = try reader.repeated(26)
            self.html = try reader.plain(27)
            self.arrivedAtMs = try reader.plain(28)
            self.replyState = try reader.known(95)
            self.call = try reader.optional(105)
            self.isRedacted = try reader.plain(145)
            self.refusedActions = try reader.allKnown(155)
            self.isImported = try reader.plain(160)
            self.articles = try reader.known(190)
            self.handOver = try reader.known(191)
            self.plainText = try reader.optional(205)
            self.otherNumber = try reader.plain(330)
            self.isUnverified = try reader.plain(340)
            if let value: Author = try reader.optional(420) { self.author = value }
            self.entry = try reader.plain(421)
            self.attachment = try reader.plain(422)
            self.channel = try reader.known(423)
            self.messageID = try reader.plain(424)
            self.to = try reader.repeated(425)
            self.cc = try reader.repeated(426)
            self.bcc = try reader.repeated(427)
            self.senderVerified = try reader.optional(428)
            self.isReply = try reader.optional(429)
            self.mentioned = try reader.repeated(430)
            self.notMentioned = try reader.repeated(431)
            self.via = try reader.plain(440)
            self.viaName = try reader.plain(441)
        }
    }

    var box: Box<Fields>

    /// The entry's number within the case, starting at 1. A requester sees gaps where entries are
    /// hidden.
    public var number: UInt64 {
        get { box.value.number }
        _modify { Box.makeUnique(&box); yield &box.value.number }
    }
    /// The case version that created the entry.
    public var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The kind of entry.
    public var kind: EntryKind? {
        get { box.value.kind }
        _modify { Box.makeUnique(&box); yield &box.value.kind }
    }
    /// The time of the entry.
    package var createdAtMs: Int64 {
        get { box.value.createdAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.createdAtMs }
    }
    /// The person or program that wrote the message or made the change.
    public var author: Author {
        get { box.value.author }
        _modify { Box.makeUnique(&box); yield &box.value.author }
    }
    /// The role under which the rules took the command. The desk tells channels from timers by it.
    public var role: Role? {
        get { box.value.role }
        _modify { Box.makeUnique(&box); yield &box.value.role }
    }
    /// The action that changed the case's status, such as `resolve`. Null if the status did not
    /// change.
    public var action: String {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// True if only staff may read the entry.
    public var `internal`: Bool {
        get { box.value.internal }
        _modify { Box.makeUnique(&box); yield &box.value.internal }
    }
    /// The message text, or the reason for the action. The help desk's own replies and notes are
    /// Markdown, in which `![words](attachment:NAME)` shows the picture NAME of `attachments`.
    public var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    /// The text without its markup. Set only if it is Markdown and has any.
    public var plainText: String? {
        get { box.value.plainText }
        _modify { Box.makeUnique(&box); yield &box.value.plainText }
    }
    /// The subject of the change, such as `status`, `title`, `tag` or `fields.plan`. `EntryKind` has
    /// the details. Null for a message.
    public var field: String {
        get { box.value.field }
        _modify { Box.makeUnique(&box); yield &box.value.field }
    }
    /// The value before the change. A status is given by name.
    public var oldValue: String {
        get { box.value.oldValue }
        _modify { Box.makeUnique(&box); yield &box.value.oldValue }
    }
    /// The value after the change.
    public var newValue: String {
        get { box.value.newValue }
        _modify { Box.makeUnique(&box); yield &box.value.newValue }
    }
    /// The number of the earlier entry that a delivery or a redaction is about.
    public var entry: UInt64 {
        get { box.value.entry }
        _modify { Box.makeUnique(&box); yield &box.value.entry }
    }
    /// The position of the attachment that a redaction removed from `entry`, starting at 1.
    public var attachment: UInt32 {
        get { box.value.attachment }
        _modify { Box.makeUnique(&box); yield &box.value.attachment }
    }
    /// The files attached to the message.
    public var attachments: [Attachment] {
        get { box.value.attachments }
        _modify { Box.makeUnique(&box); yield &box.value.attachments }
    }
    /// The channel of an email, a web form's message, or the record of a chat or call. Null for other
    /// entries, also for the messages of a live chat.
    public var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// The email's Message-ID without its angle brackets, or the ID of the chat or call.
    public var messageID: String {
        get { box.value.messageID }
        _modify { Box.makeUnique(&box); yield &box.value.messageID }
    }
    /// The email's recipients apart from `cc` and `bcc`, or the number or widget that was contacted.
    public var to: [String] {
        get { box.value.to }
        _modify { Box.makeUnique(&box); yield &box.value.to }
    }
    /// The email's Cc recipients.
    public var cc: [String] {
        get { box.value.cc }
        _modify { Box.makeUnique(&box); yield &box.value.cc }
    }
    /// The Bcc recipients of an outgoing email. Staff only.
    public var bcc: [String] {
        get { box.value.bcc }
        _modify { Box.makeUnique(&box); yield &box.value.bcc }
    }
    /// For an incoming email: true if a trusted mail server has confirmed the sender's address. Null
    /// for other entries.
    public var senderVerified: Bool? {
        get { box.value.senderVerified }
        _modify { Box.makeUnique(&box); yield &box.value.senderVerified }
    }
    /// Concerns only incoming email from a third party, also automated: true if it answers an email
    /// that this case has sent. Null for all other entries, also for replies by staff and the customer.
    public var isReply: Bool? {
        get { box.value.isReply }
        _modify { Box.makeUnique(&box); yield &box.value.isReply }
    }
    /// The users whom a note @mentions.
    public var mentioned: [String] {
        get { box.value.mentioned }
        _modify { Box.makeUnique(&box); yield &box.value.mentioned }
    }
    /// The users whom a note names with @, but who may not read the case. They were not notified.
    public var notMentioned: [String] {
        get { box.value.notMentioned }
        _modify { Box.makeUnique(&box); yield &box.value.notMentioned }
    }
    /// Further details of the email, chat or call. An email may have `sent_at`, `language`,
    /// `reply_to`, `sent_via` (the mailer or group that passed it on), `quoted_lines` (left out of
    /// `text`), `automated`, and `sender_warning` (`forged` or `own_address`). A call has `from`,
    /// `direction`, `started_at` and `ended_at`. Expect others.
    public var interaction: [NamedValue] {
        get { box.value.interaction }
        _modify { Box.makeUnique(&box); yield &box.value.interaction }
    }
    /// True if `Cases/GetOriginalEmail` has the message as it was received.
    public var hasOriginalEmail: Bool {
        get { box.value.hasOriginalEmail }
        _modify { Box.makeUnique(&box); yield &box.value.hasOriginalEmail }
    }
    /// The messages of a chat that was handed in as a whole. `text` holds the same chat as a
    /// transcript.
    public var chat: [ChatMessage] {
        get { box.value.chat }
        _modify { Box.makeUnique(&box); yield &box.value.chat }
    }
    /// The text as HTML that is safe to embed. Null for a plain-text message. Instead of `src`, each
    /// `img` element has `data-attachment` (a position in `attachments`, starting at 1) or `data-src`
    /// (a remote URL).
    public var html: String {
        get { box.value.html }
        _modify { Box.makeUnique(&box); yield &box.value.html }
    }
    /// The time at which an email reached the mailbox. Null if unknown.
    package var arrivedAtMs: Int64 {
        get { box.value.arrivedAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.arrivedAtMs }
    }
    /// The state of a reply in a live chat. It changes without a new version of the case. Staff only.
    public var replyState: ReplyState? {
        get { box.value.replyState }
        _modify { Box.makeUnique(&box); yield &box.value.replyState }
    }
    /// The phone call as this entry left it. `field` names the event: newCall, answer, hangup,
    /// voicemail or timeout. A voicemail is in `attachments`. Staff only.
    public var call: PhoneCall? {
        get { box.value.call }
        _modify { Box.makeUnique(&box); yield &box.value.call }
    }
    /// True if a supervisor has removed the message. Its text is then "[redacted]".
    public var isRedacted: Bool {
        get { box.value.isRedacted }
        _modify { Box.makeUnique(&box); yield &box.value.isRedacted }
    }
    /// The articles that a reply quotes or offers, and for staff those that were suggested.
    public var articles: ArticleUse? {
        get { box.value.articles }
        _modify { Box.makeUnique(&box); yield &box.value.articles }
    }
    /// True if the author may not be who they claim to be. It stays after the customer is verified.
    public var isUnverified: Bool {
        get { box.value.isUnverified }
        _modify { Box.makeUnique(&box); yield &box.value.isUnverified }
    }
    /// The reason that an AI agent gave for an escalation, as a code. Staff only.
    public var handOver: HandOverReason? {
        get { box.value.handOver }
        _modify { Box.makeUnique(&box); yield &box.value.handOver }
    }
    /// The number of the other case, if the entry links, merges or separates two cases. Only
    /// `Cases/ListEntries` returns it, and not while that case is out of reach.
    public var otherNumber: CaseNumber {
        get { box.value.otherNumber }
        _modify { Box.makeUnique(&box); yield &box.value.otherNumber }
    }
    /// The user name of the integration that handed in the customer's message. Staff only.
    public var via: String {
        get { box.value.via }
        _modify { Box.makeUnique(&box); yield &box.value.via }
    }
    /// That integration's display name.
    public var viaName: String {
        get { box.value.viaName }
        _modify { Box.makeUnique(&box); yield &box.value.viaName }
    }
    /// If `field` is `triggers`, their actions that were not performed.
    public var refusedActions: [RefusedAction] {
        get { box.value.refusedActions }
        _modify { Box.makeUnique(&box); yield &box.value.refusedActions }
    }
    /// True if an import wrote the entry.
    public var isImported: Bool {
        get { box.value.isImported }
        _modify { Box.makeUnique(&box); yield &box.value.isImported }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "number", 2: "version", 3: "kind", 4: "created_at", 420: "author", 6: "role", 7: "action", 8: "internal", 9: "text", 205: "plain_text", 10: "field", 11: "old_value", 12: "new_value", 421: "entry", 422: "attachment", 13: "attachments", 423: "channel", 424: "message_id", 425: "to", 426: "cc", 427: "bcc", 428: "sender_verified", 429: "is_reply", 430: "mentioned", 431: "not_mentioned", 14: "interaction", 15: "has_original_email", 26: "chat", 27: "html", 28: "arrived_at", 95: "reply_state", 105: "call", 145: "is_redacted", 190: "articles", 340: "is_unverified", 191: "hand_over", 330: "other_number", 440: "via", 441: "via_name", 155: "refused_actions", 160: "is_imported"] }
}

/// A message in the transcript of a chat.
public struct ChatMessage: Hashable, Sendable, CallMessage {
    /// The time of the message.
    package var createdAtMs: Int64 = 0
    /// The author's name in the chat.
    public var name: String = ""
    /// The author's role: `requester`, `agent` or `ai_agent`.
    public var role: Role?
    /// The message.
    public var text: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.text)
        writer.optional(3, self.role)
        writer.plain(2, self.name)
        writer.plain(1, self.createdAtMs)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.createdAtMs = try reader.plain(1)
        self.name = try reader.plain(2)
        self.role = try reader.known(3)
        self.text = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "created_at", 2: "name", 3: "role", 4: "text"] }
}

/// The result of a change to a case.
public struct Receipt: Hashable, Sendable, CallMessage {
    /// The case's ID.
    package var idText: String = ""
    /// The case's version after the change.
    public var version: UInt64 = 0
    /// The case's status after the change.
    public var statusIfKnown: CaseStatus?
    /// The case's assignee after the change. Null if there is none.
    public var assignee: String = ""
    /// The time of this change. It is the time at which the case was created only after `Create`.
    package var createdAtMs: Int64 = 0
    /// The key under which this result is stored. The caller provided it, or the server generated it.
    public var idempotencyKey: String = ""
    /// The people whom a note names with @, but who may not read the case. They were not notified.
    public var notMentioned: [String] = []
    /// After `mark_spam` or `restore`: the address, domain or number that now blocks the case's
    /// customer. Null if they are not blocked.
    public var blockedSender: String = ""
    /// After `restore`: the address or number that was unblocked, or null.
    public var unblockedSender: String = ""
    /// True if the case was already as the action asked for. It then has no new version, entry or event.
    public var unchanged: Bool = false
    /// The case's number.
    public var number: CaseNumber = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(460, self.unchanged)
        writer.plain(330, self.number)
        writer.repeated(240, self.notMentioned)
        writer.plain(8, self.unblockedSender)
        writer.plain(7, self.blockedSender)
        writer.plain(6, self.idempotencyKey)
        writer.plain(5, self.createdAtMs)
        writer.plain(4, self.assignee)
        writer.optional(3, self.statusIfKnown)
        writer.plain(2, self.version)
        writer.plain(1, self.idText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idText = try reader.plain(1)
        self.version = try reader.plain(2)
        self.statusIfKnown = try reader.known(3)
        self.assignee = try reader.plain(4)
        self.createdAtMs = try reader.plain(5)
        self.idempotencyKey = try reader.plain(6)
        self.blockedSender = try reader.plain(7)
        self.unblockedSender = try reader.plain(8)
        self.notMentioned = try reader.repeated(240)
        self.number = try reader.plain(330)
        self.unchanged = try reader.plain(460)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "id", 2: "version", 3: "status", 4: "assignee", 5: "created_at", 6: "idempotency_key", 240: "not_mentioned", 7: "blocked_sender", 8: "unblocked_sender", 460: "unchanged", 330: "number"] }

    /// The case's ID.
    public var id: CaseID {
        get { CaseID(idText) ?? .zero }
        set { idText = newValue.description }
    }

    /// The case's status after the change.
    public var status: CaseStatus {
        get { statusIfKnown ?? (.open) }
        set { statusIfKnown = newValue }
    }
}

/// Details of a failed call. The server sends them in the gRPC trailer `casecluster-error-bin`, in
/// addition to grpc-status and grpc-message.
public struct ErrorDetail: Hashable, Sendable, CallMessage {
    /// A stable error identifier, such as wrong-status, stale-version, key-reused or not-leader.
    public var kind: String = ""
    /// The field or action that the error refers to, or empty.
    public var field: String = ""
    /// The case's current version. Set if `kind` is stale-version.
    public var currentVersion: UInt64 = 0
    /// True if the command may still take effect. Retry with the same idempotency key.
    public var outcomeUnknown: Bool = false
    /// True if the refusal is committed and stored, so that the same request gets the same refusal.
    public var refused: Bool = false
    /// The leader's address, if `kind` is not-leader and the leader is known.
    public var leader: String = ""
    /// The suggested delay before a retry, in milliseconds. 0 if there is no suggestion.
    public var retryAfterMs: UInt32 = 0
    /// The limit that `field` exceeds in the request: bytes if `kind` is too-long, items if it is
    /// too-many, and the last year of a time if it is invalid. 0 for other errors.
    public var limit: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(20, self.limit)
        writer.plain(7, self.retryAfterMs)
        writer.plain(6, self.leader)
        writer.plain(5, self.refused)
        writer.plain(4, self.outcomeUnknown)
        writer.plain(3, self.currentVersion)
        writer.plain(2, self.field)
        writer.plain(1, self.kind)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.kind = try reader.plain(1)
        self.field = try reader.plain(2)
        self.currentVersion = try reader.plain(3)
        self.outcomeUnknown = try reader.plain(4)
        self.refused = try reader.plain(5)
        self.leader = try reader.plain(6)
        self.retryAfterMs = try reader.plain(7)
        self.limit = try reader.plain(20)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "kind", 2: "field", 3: "current_version", 4: "outcome_unknown", 5: "refused", 6: "leader", 7: "retry_after_ms", 20: "limit"] }
}
