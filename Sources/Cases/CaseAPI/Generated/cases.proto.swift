// Written by Protocol/generate from casecluster/v1/cases.proto. Do not edit.

import Primitives

/// The outcome of an action on one of several cases.
public enum BulkOutcome: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The action was done, now or earlier under the same idempotency key, or the case needed no change.
    case done = 1
    /// A rule refused the action. The same idempotency key gets the same refusal.
    case refused = 2
    /// This call did nothing to the case. The error says whether a retry can help.
    case failed = 3
    /// The action may have been done. Repeat the call with the same idempotency key.
    case unknown = 4

    public var label: String {
        switch self {
        case .done: "done"
        case .refused: "refused"
        case .failed: "failed"
        case .unknown: "unknown"
        }
    }
}

/// The class of an error.
public enum ErrorCode: UInt8, ProtoEnumeration {
    public typealias RawValue = UInt8

    /// The request is invalid.
    case invalidArgument = 3
    /// The case does not exist, or the caller may not see it.
    case notFound = 5
    /// The idempotency key was used for another request.
    case alreadyExists = 6
    /// The caller lacks the permission.
    case permissionDenied = 7
    /// A limit is reached. Try again later.
    case resourceExhausted = 8
    /// The case's state does not allow the action.
    case failedPrecondition = 9
    /// The case has changed since the caller read it.
    case aborted = 10
    /// The cluster can't do it right now. Try again.
    case unavailable = 14
    /// The token is no longer valid.
    case unauthenticated = 16

    public var label: String {
        switch self {
        case .invalidArgument: "invalid-argument"
        case .notFound: "not-found"
        case .alreadyExists: "already-exists"
        case .permissionDenied: "permission-denied"
        case .resourceExhausted: "resource-exhausted"
        case .failedPrecondition: "failed-precondition"
        case .aborted: "aborted"
        case .unavailable: "unavailable"
        case .unauthenticated: "unauthenticated"
        }
    }
}

/// A new case.
public struct CreateRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var idempotencyKey: String = ""
        internal var title: String = ""
        internal var requester: Requester?
        internal var channel: CaseChannel?
        internal var channelInfo: [NamedValue] = []
        internal var message: String = ""
        internal var queue: String = ""
        internal var priority: Priority?
        internal var tags: [String] = []
        internal var fields: [NamedValue] = []
        internal var links: [CaseLink] = []
        internal var assignToMe: Bool = false
        internal var attachments: [String] = []
        internal var send: Bool = false
        internal var cc: [String] = []
        internal var bcc: [String] = []
        internal var externalID: String = ""

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(440, self.externalID)
            writer.repeated(61, self.bcc)
            writer.repeated(60, self.cc)
            writer.plain(14, self.send)
            writer.repeated(13, self.attachments)
            writer.plain(12, self.assignToMe)
            writer.repeated(11, self.links)
            writer.repeated(10, self.fields)
            writer.repeated(9, self.tags)
            writer.optional(8, self.priority)
            writer.plain(7, self.queue)
            writer.plain(6, self.message)
            writer.repeated(5, self.channelInfo)
            writer.optional(4, self.channel)
            writer.optional(3, self.requester)
            writer.plain(2, self.title)
            writer.plain(1, self.idempotencyKey)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.idempotencyKey = try reader.plain(1)
            self.title = try reader.plain(2)
            self.requester = try reader.optional(3)
            self.channel = try reader.known(4)
            self.channelInfo = try reader.repeated(5)
            self.message = try reader.plain(6)
            self.queue = try reader.plain(7)
            self.priority = try reader.known(8)
            self.tags = try reader.repeated(9)
            self.fields = try reader.repeated(10)
            self.links = try reader.repeated(11)
            self.assignToMe = try reader.plain(12)
            self.attachments = try reader.repeated(13)
            self.send = try reader.plain(14)
            self.cc = try reader.repeated(60)
            self.bcc = try reader.repeated(61)
            self.externalID = try reader.plain(440)
        }
    }

    var box: Box<Fields>

    /// Makes retries safe: for at least 24 hours, the same request with the same key takes effect
    /// once.
    public var idempotencyKey: String {
        get { box.value.idempotencyKey }
        _modify { Box.makeUnique(&box); yield &box.value.idempotencyKey }
    }
    /// The title, at most 1,024 bytes. The customer sees it. If empty, staff see the message's first
    /// line instead.
    public var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    /// The customer, with at least an identity, an email address, a phone number or a name. Only a
    /// customer's own token may leave it out. An integration's phone number must be a whole one.
    public var requester: Requester? {
        get { box.value.requester }
        _modify { Box.makeUnique(&box); yield &box.value.requester }
    }
    /// The channel of the first contact. The default is `api`. A customer may give only `web_form`.
    public var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// Channel details, such as the address, phone number or chat widget.
    public var channelInfo: [NamedValue] {
        get { box.value.channelInfo }
        _modify { Box.makeUnique(&box); yield &box.value.channelInfo }
    }
    /// The first message. From an integration it is the customer's own: public, and acknowledged as an
    /// email is. From staff it is an internal note, unless `send` is set.
    public var message: String {
        get { box.value.message }
        _modify { Box.makeUnique(&box); yield &box.value.message }
    }
    /// The queue of the new case. Leave it out for the default queue.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The priority. Defaults to normal.
    public var priority: Priority? {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// The tags.
    public var tags: [String] {
        get { box.value.tags }
        _modify { Box.makeUnique(&box); yield &box.value.tags }
    }
    /// The custom fields. Each needs a `CustomField`, which its value must fit.
    public var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// Links to cases that the new case follows up or is related to.
    public var links: [CaseLink] {
        get { box.value.links }
        _modify { Box.makeUnique(&box); yield &box.value.links }
    }
    /// If true, the caller becomes the assignee and starts work at once, as an agent on a call does.
    public var assignToMe: Bool {
        get { box.value.assignToMe }
        _modify { Box.makeUnique(&box); yield &box.value.assignToMe }
    }
    /// The tokens of the files to attach, from `Cases/UploadAttachment` with this idempotency key as
    /// `create_key`. At most 25 MiB in total.
    public var attachments: [String] {
        get { box.value.attachments }
        _modify { Box.makeUnique(&box); yield &box.value.attachments }
    }
    /// If true, an agent's or supervisor's message is sent to the customer, as a reply is. With
    /// `assign_to_me`, the case is then pending, unless its queue keeps cases open after a reply.
    public var send: Bool {
        get { box.value.send }
        _modify { Box.makeUnique(&box); yield &box.value.send }
    }
    /// The Cc addresses of the message, as in `ExecuteRequest`. Needs `send`.
    public var cc: [String] {
        get { box.value.cc }
        _modify { Box.makeUnique(&box); yield &box.value.cc }
    }
    /// The Bcc addresses of the message, as in `ExecuteRequest`. Needs `send`.
    public var bcc: [String] {
        get { box.value.bcc }
        _modify { Box.makeUnique(&box); yield &box.value.bcc }
    }
    /// The case's ID in another system. It need not be unique, so it does not replace `idempotency_key`.
    /// Staff only.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "title", 3: "requester", 4: "channel", 5: "channel_info", 6: "message", 7: "queue", 8: "priority", 9: "tags", 10: "fields", 11: "links", 12: "assign_to_me", 13: "attachments", 14: "send", 60: "cc", 61: "bcc", 440: "external_id"] }
}

/// One action on a case.
public struct ExecuteRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    public enum Action: Hashable, Sendable {
        /// Reply to the customer.
        ///
        /// If no person has accepted the case, you become its assignee, even above your case limit. A reply
        /// sets the case to pending, unless the queue or the reply says to keep it open. The email also
        /// goes to everyone on the customer's Cc list. An integration's reply leaves in the company's name,
        /// changes neither status nor assignee, and is no first response.
        case reply(ReplyAction)
        /// Reply to the customer at a later time.
        ///
        /// You become the assignee as with a reply now. The customer sees nothing until then. The reply
        /// becomes a draft if the customer writes first, or if the case gets another assignee or reply, or
        /// ends. A case has one scheduled reply at a time.
        case sendLater(SendLaterAction)
        /// Send the scheduled reply now, as your own.
        case sendNow(SendNowAction)
        /// Cancel the scheduled reply; it stays on the case as a draft.
        case cancelSend(CancelSendAction)
        /// Send a saved reply to the customer, and run its steps.
        ///
        /// The reply, the status, the tags, the priority and the queue are one change. If one of them is
        /// refused, nothing happens.
        case macro(MacroAction)
        /// Write an internal note, which only staff can read.
        ///
        /// @name mentions a colleague who may read the case, and puts it into their list of mentions.
        case note(TextAction)
        /// As an AI agent, suggest an answer.
        ///
        /// Staff see it beside the answer field until the next draft or answer. The customer never sees
        /// it.
        case draft(TextAction)
        /// Ask the customer a question; the case waits for the answer.
        case requestInfo(QuestionAction)
        /// Email a message and its attachments to a third party.
        ///
        /// The email is kept as an internal note. Replies come back into the case; the customer sees neither.
        case forward(ForwardAction)
        /// As the customer, rate a resolved or closed case. The rating can be changed until the case closes.
        case rate(SatisfactionRating)
        /// Assign a case to an agent.
        ///
        /// A supervisor offers an unassigned case to an available agent. On a case that has an assignee,
        /// this is a `reassign`. For an agent it is always a `transfer_to_agent`.
        case assign(AgentAction)
        /// Start work on a case that was offered to you.
        case accept(EmptyAction)
        /// Give back a case that was offered to you.
        case decline(ReasonAction)
        /// Assign a case to yourself and start work on it.
        ///
        /// A case can be taken from its queue, from an AI agent, or from a colleague who has not accepted
        /// it or is offline.
        case assignToMe(AssignToMeAction)
        /// Escalate a case to a queue, a team or a supervisor.
        case escalate(EscalateAction)
        /// Transfer a case to another queue, with the status new.
        ///
        /// `undo_transfer` can undo the transfer within ten minutes, unless work on the case has begun.
        case transferToQueue(QueueAction)
        /// Transfer a case to another agent.
        case transferToAgent(AgentAction)
        /// As a supervisor, assign a case to any agent, even above their case limit.
        ///
        /// A resolved case stays resolved.
        case reassign(AgentAction)
        /// Undo your transfer of a case to another queue.
        ///
        /// The case gets its status and assignee back. Works for ten minutes, unless work on the case has
        /// begun.
        case undoTransfer(EmptyAction)
        /// As a supervisor, dismiss a case's supervisor alert.
        case dismissAlert(EmptyAction)
        /// Put a case on hold for an internal reason.
        case park(ParkAction)
        /// Wait for a third party.
        case waitOnThirdParty(ThirdPartyWait)
        /// Resume work on a parked or pending case.
        case resume(EmptyAction)
        /// Resolve a case; the customer can object during the reopen window.
        ///
        /// Without a message nothing is sent. If no person has accepted the case, you become its assignee,
        /// even above your case limit.
        case resolve(ResolveAction)
        /// Resolve a case whose last message needs no reply, such as a thank-you.
        ///
        /// This is a `resolve` without a message, and the case's history says so.
        case noReplyNeeded(NoReplyNeededAction)
        /// As the customer, accept the solution; the case closes.
        ///
        /// An optional text is kept as the customer's comment.
        case acceptSolution(TextAction)
        /// As the customer, reject the solution; the case opens again.
        case rejectSolution(ReasonAction)
        /// Mark the customer's comment on an accepted solution as read.
        case markRead(EmptyAction)
        /// Reopen a resolved case; it returns to its assignee.
        case reopen(ReasonAction)
        /// Close a case. Staff must give close notes; customers need none.
        case close(CloseAction)
        /// As the customer, close a resolved case and remove it from your page.
        case withdraw(EmptyAction)
        /// Move a case to the trash.
        ///
        /// Only supervisors see the trash. They can restore the case for 30 days, after which it is
        /// erased. Agents may delete their own cases and cases on which work has not begun. Supervisors
        /// may delete any case.
        case delete(ReasonAction)
        /// Move a case to the trash as spam, and block its sender.
        ///
        /// No statistics count the case. A sender is not blocked if the address may be forged, was only
        /// typed into a form or chat, differs from the email's Reply-To, or belongs to the company or to
        /// a registered customer. `restore` undoes both steps; you may do that yourself for ten minutes.
        /// A supervisor also uses it to discard a suspended case, which is then erased after 30 days.
        case markSpam(EmptyAction)
        /// As a supervisor, restore a case from the trash.
        ///
        /// If its assignee has left meanwhile, the case waits in its queue. Restoring spam unblocks its
        /// sender's address or number, but not a domain.
        case restore(EmptyAction)
        /// As a supervisor, permanently erase a case's contents and customer data.
        ///
        /// The audit trail and the statistics are kept. Running nodes erase the contents within a
        /// minute; a node that is down does so when it returns. If a message was split off into another
        /// case, erase that case too. The reason is kept: leave names out.
        case erase(ReasonAction)
        /// As a supervisor, permanently remove one message or attachment, or chosen words.
        ///
        /// With a message go its original email and a title that came from it, and an unsent email is
        /// not sent. Words are overwritten with X in every text of the case and of the cases merged with
        /// it, also in quotations, and the original emails that hold them go. The audit trail is kept. A
        /// follow-up, and a case that was split off, are not changed.
        case redact(RedactAction)
        /// Change a case's fields, tags, queue and assignee; the others keep their values.
        ///
        /// All of it is one change. If one part is refused, nothing happens.
        case update(UpdateAction)
        /// Add a tag.
        case addTag(TagAction)
        /// Remove a tag.
        case removeTag(TagAction)
        /// Link a case to another one.
        ///
        /// The caller must be able to read the other case.
        case link(CaseLink)
        /// Set the role of another sender in a case.
        ///
        /// Email from a `customer` (the customer at another address) or a `participant` can change the
        /// case's status. Participants also get a copy of each reply. Email from a `automated` is stored
        /// as notes. `other` clears the role. The role applies to the case and its follow-ups, and gives
        /// no access.
        case markSender(Sender)
        /// Create a new, linked case from one incoming message.
        ///
        /// The message's sender becomes the new case's customer. The result refers to the new case.
        case split(SplitAction)
        /// Close a case, and continue its matter in another one.
        ///
        /// Nothing moves: staff read both cases as one conversation, and replies to either reach the other
        /// case. No customer sees the other's messages. Your replies go to the other case's customer. If
        /// the outcome is unknown, repeat the command with the same key, which finishes it.
        case merge(MergeAction)
        /// Open a merged case again.
        ///
        /// It returns to its assignee, or else to its queue. An archived case gets a follow-up, to which the
        /// result refers. Messages that came meanwhile stay on the other case, and can be split off.
        case undoMerge(UndoMergeAction)
        /// As a reviewer or supervisor, rate a case and add a comment. The customer sees neither.
        case review(Review)
    }

    struct Fields: Hashable, Sendable {
        internal var action: Action?
        internal var idempotencyKey: String = ""
        internal var caseIDText: String = ""
        internal var expectedVersion: UInt64?
        internal var seenVersion: UInt64?
        internal var cc: [String] = []
        internal var removeCc: [String] = []
        internal var attachments: [String] = []
        internal var replaceCc: Bool = false
        internal var keepOpen: Bool = false
        internal var bcc: [String] = []
        internal var articles: ArticleUse?
        internal var handOver: HandOverReason?

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(460, self.seenVersion)
            writer.optional(191, self.handOver)
            writer.optional(190, self.articles)
            writer.plain(65, self.keepOpen)
            writer.repeated(60, self.bcc)
            switch self.action {
            case .reply(let value): writer.put(10, value)
            case .sendLater(let value): writer.put(54, value)
            case .sendNow(let value): writer.put(55, value)
            case .cancelSend(let value): writer.put(56, value)
            case .macro(let value): writer.put(44, value)
            case .note(let value): writer.put(11, value)
            case .draft(let value): writer.put(43, value)
            case .requestInfo(let value): writer.put(18, value)
            case .forward(let value): writer.put(52, value)
            case .rate(let value): writer.put(34, value)
            case .assign(let value): writer.put(12, value)
            case .accept(let value): writer.put(13, value)
            case .decline(let value): writer.put(14, value)
            case .assignToMe(let value): writer.put(15, value)
            case .escalate(let value): writer.put(16, value)
            case .transferToQueue(let value): writer.put(26, value)
            case .transferToAgent(let value): writer.put(27, value)
            case .reassign(let value): writer.put(28, value)
            case .undoTransfer(let value): writer.put(48, value)
            case .dismissAlert(let value): writer.put(47, value)
            case .park(let value): writer.put(17, value)
            case .waitOnThirdParty(let value): writer.put(19, value)
            case .resume(let value): writer.put(20, value)
            case .resolve(let value): writer.put(21, value)
            case .noReplyNeeded(let value): writer.put(45, value)
            case .acceptSolution(let value): writer.put(22, value)
            case .rejectSolution(let value): writer.put(23, value)
            case .markRead(let value): writer.put(46, value)
            case .reopen(let value): writer.put(24, value)
            case .close(let value): writer.put(25, value)
            case .withdraw(let value): writer.put(42, value)
            case .delete(let value): writer.put(29, value)
            case .markSpam(let value): writer.put(39, value)
            case .restore(let value): writer.put(40, value)
            case .erase(let value): writer.put(41, value)
            case .redact(let value): writer.put(57, value)
            case .update(let value): writer.put(30, value)
            case .addTag(let value): writer.put(31, value)
            case .removeTag(let value): writer.put(32, value)
            case .link(let value): writer.put(33, value)
            case .markSender(let value): writer.put(49, value)
            case .split(let value): writer.put(50, value)
            case .merge(let value): writer.put(58, value)
            case .undoMerge(let value): writer.put(59, value)
            case .review(let value): writer.put(51, value)
            case nil: break
            }
            writer.plain(7, self.replaceCc)
            writer.repeated(6, self.attachments)
            writer.repeated(5, self.removeCc)
            writer.repeated(4, self.cc)
            writer.optional(3, self.expectedVersion)
            writer.plain(2, self.caseIDText)
            writer.plain(1, self.idempotencyKey)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.idempotencyKey = try reader.plain(1)
            self.caseIDText = try reader.plain(2)
            self.expectedVersion = try reader.optional(3)
            self.cc = try reader.repeated(4)
            self.removeCc = try reader.repeated(5)
            self.attachments = try reader.repeated(6)
            self.replaceCc = try reader.plain(7)
            _ = try reader.reaches(10)
            switch reader.field {
            case 10: self.action = .reply(try reader.take())
            case 54: self.action = .sendLater(try reader.take())
            case 55: self.action = .sendNow(try reader.take())
            case 56: self.action = .cancelSend(try reader.take())
            case 44: self.action = .macro(try reader.take())
            case 11: self.action = .note(try reader.take())
            case 43: self.action = .draft(try reader.take())
            case 18: self.action = .requestInfo(try reader.take())
            case 52: self.action = .forward(try reader.take())
            case 34: self.action = .rate(try reader.take())
            case 12: self.action = .assign(try reader.take())
            case 13: self.action = .accept(try reader.take())
            case 14: self.action = .decline(try reader.take())
            case 15: self.action = .assignToMe(try reader.take())
            case 16: self.action = .escalate(try reader.take())
            case 26: self.action = .transferToQueue(try reader.take())
            case 27: self.action = .transferToAgent(try reader.take())
            case 28: self.action = .reassign(try reader.take())
            case 48: self.action = .undoTransfer(try reader.take())
            case 47: self.action = .dismissAlert(try reader.take())
            case 17: self.action = .park(try reader.take())
            case 19: self.action = .waitOnThirdParty(try reader.take())
            case 20: self.action = .resume(try reader.take())
            case 21: self.action = .resolve(try reader.take())
            case 45: self.action = .noReplyNeeded(try reader.take())
            case 22: self.action = .acceptSolution(try reader.take())
            case 23: self.action = .rejectSolution(try reader.take())
            case 46: self.action = .markRead(try reader.take())
            case 24: self.action = .reopen(try reader.take())
            case 25: self.action = .close(try reader.take())
            case 42: self.action = .withdraw(try reader.take())
            case 29: self.action = .delete(try reader.take())
            case 39: self.action = .markSpam(try reader.take())
            case 40: self.action = .restore(try reader.take())
            case 41: self.action = .erase(try reader.take())
            case 57: self.action = .redact(try reader.take())
            case 30: self.action = .update(try reader.take())
            case 31: self.action = .addTag(try reader.take())
            case 32: self.action = .removeTag(try reader.take())
            case 33: self.action = .link(try reader.take())
            case 49: self.action = .markSender(try reader.take())
            case 50: self.action = .split(try reader.take())
            case 58: self.action = .merge(try reader.take())
            case 59: self.action = .undoMerge(try reader.take())
            case 51: self.action = .review(try reader.take())
            default: break
            }
            try reader.endOneOf([10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33, 34, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 52, 54, 55, 56, 57, 58, 59])
            self.bcc = try reader.repeated(60)
            self.keepOpen = try reader.plain(65)
            self.articles = try reader.known(190)
            self.handOver = try reader.known(191)
            self.seenVersion = try reader.optional(460)
        }
    }

    var box: Box<Fields>

    public var action: Action? {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// Makes retries safe: for at least 24 hours, the same request with the same key takes effect
    /// once.
    public var idempotencyKey: String {
        get { box.value.idempotencyKey }
        _modify { Box.makeUnique(&box); yield &box.value.idempotencyKey }
    }
    /// The case's ID or number.
    package var caseIDText: String {
        get { box.value.caseIDText }
        _modify { Box.makeUnique(&box); yield &box.value.caseIDText }
    }
    /// The `version` of the case that the caller last read. If the case has another one now, the call
    /// fails with `stale-version`. Leave it out to skip the check. Staff only.
    public var expectedVersion: UInt64? {
        get { box.value.expectedVersion }
        _modify { Box.makeUnique(&box); yield &box.value.expectedVersion }
    }
    /// The case version up to which the caller has read the messages. The action is refused with
    /// `stale-version` if a message from or to the customer came later, or the customer was changed.
    /// Other changes do not count.
    public var seenVersion: UInt64? {
        get { box.value.seenVersion }
        _modify { Box.makeUnique(&box); yield &box.value.seenVersion }
    }
    /// Addresses to add to the case's Cc list, with an action that emails the customer. The list has
    /// at most 20, and none of the help desk's own.
    public var cc: [String] {
        get { box.value.cc }
        _modify { Box.makeUnique(&box); yield &box.value.cc }
    }
    /// The addresses to remove from the Cc list.
    public var removeCc: [String] {
        get { box.value.removeCc }
        _modify { Box.makeUnique(&box); yield &box.value.removeCc }
    }
    /// The files to attach to the action's text, as tokens from `UploadAttachment`. At most 20 files
    /// and 25 MiB in total.
    public var attachments: [String] {
        get { box.value.attachments }
        _modify { Box.makeUnique(&box); yield &box.value.attachments }
    }
    /// If true, only the addresses in `cc` get a copy. An address that joined the customer's Cc list
    /// since the caller read it then gets none.
    public var replaceCc: Bool {
        get { box.value.replaceCc }
        _modify { Box.makeUnique(&box); yield &box.value.replaceCc }
    }
    /// If true, `reply` and `send_later` leave the case open instead of setting it to pending.
    public var keepOpen: Bool {
        get { box.value.keepOpen }
        _modify { Box.makeUnique(&box); yield &box.value.keepOpen }
    }
    /// Bcc addresses for this one email to the customer. Only staff can read them, and they count
    /// towards the limit of `cc`. An address that is also in Cc is removed from there.
    public var bcc: [String] {
        get { box.value.bcc }
        _modify { Box.makeUnique(&box); yield &box.value.bcc }
    }
    /// The article that a reply quotes, and those that were suggested for it. Reports count them.
    public var articles: ArticleUse? {
        get { box.value.articles }
        _modify { Box.makeUnique(&box); yield &box.value.articles }
    }
    /// An AI agent's reason for `escalate`, as a code for the reports.
    public var handOver: HandOverReason? {
        get { box.value.handOver }
        _modify { Box.makeUnique(&box); yield &box.value.handOver }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "case_id", 3: "expected_version", 460: "seen_version", 4: "cc", 5: "remove_cc", 6: "attachments", 7: "replace_cc", 65: "keep_open", 60: "bcc", 190: "articles", 191: "hand_over", 10: "reply", 54: "send_later", 55: "send_now", 56: "cancel_send", 44: "macro", 11: "note", 43: "draft", 18: "request_info", 52: "forward", 34: "rate", 12: "assign", 13: "accept", 14: "decline", 15: "assign_to_me", 16: "escalate", 26: "transfer_to_queue", 27: "transfer_to_agent", 28: "reassign", 48: "undo_transfer", 47: "dismiss_alert", 17: "park", 19: "wait_on_third_party", 20: "resume", 21: "resolve", 45: "no_reply_needed", 22: "accept_solution", 23: "reject_solution", 46: "mark_read", 24: "reopen", 25: "close", 42: "withdraw", 29: "delete", 39: "mark_spam", 40: "restore", 41: "erase", 57: "redact", 30: "update", 31: "add_tag", 32: "remove_tag", 33: "link", 49: "mark_sender", 50: "split", 58: "merge", 59: "undo_merge", 51: "review"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// An action without arguments.
public struct EmptyAction: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A public message.
public struct ReplyAction: Hashable, Sendable, CallMessage {
    /// The text.
    public var text: String = ""
    /// If true, an integration hands in the customer's own words, as from an app's inbox or an SMS. They
    /// act as the customer's reply does, and are not emailed. On a closed case they go to a follow-up
    /// case, to which the response refers.
    public var fromCustomer: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.fromCustomer)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.fromCustomer = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "from_customer"] }
}

/// A reply to send later.
public struct SendLaterAction: Hashable, Sendable, CallMessage {
    /// The reply.
    public var text: String = ""
    /// The time at which the reply is sent: in the future, and at most 90 days from now.
    package var sendAtMs: Int64 = 0
    /// If true, the reply resolves the case.
    public var resolves: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.resolves)
        writer.plain(2, self.sendAtMs)
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.sendAtMs = try reader.plain(2)
        self.resolves = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text", 2: "send_at", 3: "resolves"] }
}

/// Identifies the scheduled reply to send.
public struct SendNowAction: Hashable, Sendable, CallMessage {
    /// Do it only if the scheduled reply has this number in the case's history.
    public var entry: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry"] }
}

/// Identifies the scheduled reply to cancel.
public struct CancelSendAction: Hashable, Sendable, CallMessage {
    /// Do it only if the scheduled reply has this number in the case's history.
    public var entry: UInt64 = 0
    /// Remove the reply or its draft from the case.
    public var discard: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.discard)
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.discard = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry", 2: "discard"] }
}

/// Identifies the message, the attachment or the words to remove. Set either `entry` or `words`.
public struct RedactAction: Hashable, Sendable, CallMessage {
    /// The message's number in the case's history.
    public var entry: UInt64 = 0
    /// The attachment's position in the message, starting at 1. 0 removes the whole message.
    public var attachment: UInt32 = 0
    /// Words or phrases of at least three characters each. They match without regard to letter case,
    /// accents and line breaks, also inside longer words. Only their positions are stored.
    public var words: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.words)
        writer.plain(2, self.attachment)
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.attachment = try reader.plain(2)
        self.words = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry", 2: "attachment", 3: "words"] }
}

/// Asks where `RedactAction.words` would remove something.
public struct PreviewRedactionRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// See `RedactAction.words`.
    public var words: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.words)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.words = try reader.repeated(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "words"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The places of some words in a case, and in the cases that are merged with it.
public struct RedactionPreview: Hashable, Sendable, CallMessage {
    /// The number of places. The text and the HTML of one email count once.
    public var matches: UInt32 = 0
    /// The number of original emails, chats and call records that would be deleted.
    public var originals: UInt32 = 0
    /// The first 50 places.
    public var excerpts: [RedactionExcerpt] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.excerpts)
        writer.plain(2, self.originals)
        writer.plain(1, self.matches)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.matches = try reader.plain(1)
        self.originals = try reader.plain(2)
        self.excerpts = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "matches", 2: "originals", 3: "excerpts"] }
}

/// One place of the words to redact.
public struct RedactionExcerpt: Hashable, Sendable, CallMessage {
    /// The case.
    package var caseIDText: String = ""
    /// The number of the entry.
    public var entry: UInt64 = 0
    /// The words, and the text around them.
    public var text: [TextRun] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.text)
        writer.plain(2, self.entry)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.text = try reader.repeated(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "entry", 3: "text"] }

    /// The case.
    public var caseID: CaseID {
        get { CaseID(caseIDText) ?? .zero }
        set { caseIDText = newValue.description }
    }
}

/// Identifies a message from which to create a separate case.
public struct SplitAction: Hashable, Sendable, CallMessage {
    /// The message's number in the case's history.
    public var entry: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.entry)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entry"] }
}

/// The arguments for merging a case into another one.
public struct MergeAction: Hashable, Sendable, CallMessage {
    /// The ID or number of the case that goes on. It must not be closed.
    package var intoText: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.intoText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.intoText = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "into"] }

    /// The ID or number of the case that goes on. It must not be closed.
    public var into: CaseID {
        get { CaseID(intoText) ?? .zero }
        set { intoText = newValue.description }
    }
}

/// Undoes a merge. It has no arguments.
public struct UndoMergeAction: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The arguments for taking a case.
public struct AssignToMeAction: Hashable, Sendable, CallMessage {
    /// The unavailable assignee to take the case from. Needed only if a person has accepted the case.
    public var from: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.from)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.from = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "from"] }
}

/// An action with a text argument.
public struct TextAction: Hashable, Sendable, CallMessage {
    /// The text.
    public var text: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text"] }
}

/// The arguments for closing a case.
public struct CloseAction: Hashable, Sendable, CallMessage {
    /// The close notes, which only staff can read. Staff must give them.
    public var notes: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.notes)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.notes = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "notes"] }
}

/// Resolves a case without a message. It has no arguments.
public struct NoReplyNeededAction: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A reply with steps. Name a saved reply, or give the text and the steps, or do both. Each step needs
/// the same permission as the action that makes it alone.
public struct MacroAction: Hashable, Sendable, CallMessage {
    /// The name of a saved reply. The other fields add to its tags, and replace its other values.
    public var name: String = ""
    /// The reply to the customer. `{customer}`, `{first_name}`, `{agent}` and `{number}` are filled in.
    public var text: String = ""
    /// The tags to add.
    public var addTags: [String] = []
    /// The tags to remove.
    public var removeTags: [String] = []
    /// The new priority.
    public var priority: Priority?
    /// The queue to transfer the case to. The case is then new, and has no assignee.
    public var queue: String = ""
    /// `pending`, which needs a text, or `resolved`, which does not go with a queue.
    public var status: CaseStatus?

    public init() {}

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
        self.priority = try reader.known(5)
        self.queue = try reader.plain(6)
        self.status = try reader.known(7)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name", 2: "text", 3: "add_tags", 4: "remove_tags", 5: "priority", 6: "queue", 7: "status"] }
}

/// An action on one tag.
public struct TagAction: Hashable, Sendable, CallMessage {
    /// The tag.
    public var tag: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.tag)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.tag = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "tag"] }
}

/// A question to the requester.
public struct QuestionAction: Hashable, Sendable, CallMessage {
    /// The question.
    public var text: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.text)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "text"] }
}

/// An action that takes a reason.
public struct ReasonAction: Hashable, Sendable, CallMessage {
    /// The reason.
    public var reason: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.reason)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.reason = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "reason"] }
}

/// An action that targets an agent.
public struct AgentAction: Hashable, Sendable, CallMessage {
    /// The agent's user name.
    public var agent: String = ""
    /// The reason.
    public var reason: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.agent)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.agent = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "agent", 2: "reason"] }
}

/// An action that targets a queue.
public struct QueueAction: Hashable, Sendable, CallMessage {
    /// The queue's name.
    public var queue: String = ""
    /// The reason.
    public var reason: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.reason)
        writer.plain(1, self.queue)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queue = try reader.plain(1)
        self.reason = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "queue", 2: "reason"] }
}

/// The arguments for escalating a case.
public struct EscalateAction: Hashable, Sendable, CallMessage {
    /// The reason.
    public var reason: String = ""
    /// The target of the escalation.
    public var target: EscalationTarget?
    /// A hand-over summary, kept as an internal note.
    public var summary: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.summary)
        writer.optional(2, self.target)
        writer.plain(1, self.reason)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.reason = try reader.plain(1)
        self.target = try reader.known(2)
        self.summary = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "reason", 2: "target", 3: "summary"] }
}

/// The arguments for putting a case on hold.
public struct ParkAction: Hashable, Sendable, CallMessage {
    /// The reason.
    public var reason: String = ""
    /// The time at which the case resumes by itself.
    package var untilMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.untilMs)
        writer.plain(1, self.reason)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.reason = try reader.plain(1)
        self.untilMs = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "reason", 2: "until"] }
}

/// The arguments for resolving a case.
public struct ResolveAction: Hashable, Sendable, CallMessage {
    /// The resolution note, for staff.
    public var note: String = ""
    /// The message to the customer. It is required if the customer has had no reply yet, in writing or
    /// by phone. It is also required if their last message rejected a solution.
    public var message: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.message)
        writer.plain(1, self.note)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.note = try reader.plain(1)
        self.message = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "note", 2: "message"] }
}

/// Changes to a case. A key that is left out keeps its value.
public struct UpdateAction: Hashable, Sendable, CallMessage {
    /// The title.
    public var title: String?
    /// The requester's name.
    public var requesterName: String?
    /// The requester's email address.
    public var requesterEmail: String?
    /// The requester's phone number.
    public var requesterPhone: String?
    /// The new priority. Staff only.
    public var priority: Priority?
    /// The custom fields to set, by name. Each needs a `CustomField`. Null or an empty text clears
    /// one. Staff only.
    public var fields: [NamedValue] = []
    /// The case's ID in another system. It alone can also be changed on a closed or archived case. Staff
    /// only.
    public var externalID: String?
    /// The tags to add. Staff only.
    public var addTags: [String] = []
    /// The tags to remove. Staff only.
    public var removeTags: [String] = []
    /// The queue. In another queue the case is new, and has no assignee unless `assignee` names one.
    /// Staff only.
    public var queue: String = ""
    /// The assignee's user name, or `me`. The case then has the status assigned, but a resolved case
    /// stays resolved. Null or an empty text puts an active case back into its queue. An agent can
    /// assign only to a teammate who is below their case limit. Staff only.
    public var assignee: String?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(463, self.assignee)
        writer.plain(462, self.queue)
        writer.repeated(461, self.removeTags)
        writer.repeated(460, self.addTags)
        writer.optional(440, self.externalID)
        writer.repeated(6, self.fields)
        writer.optional(5, self.priority)
        writer.optional(4, self.requesterPhone)
        writer.optional(3, self.requesterEmail)
        writer.optional(2, self.requesterName)
        writer.optional(1, self.title)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.title = try reader.optional(1)
        self.requesterName = try reader.optional(2)
        self.requesterEmail = try reader.optional(3)
        self.requesterPhone = try reader.optional(4)
        self.priority = try reader.known(5)
        self.fields = try reader.repeated(6)
        self.externalID = try reader.optional(440)
        self.addTags = try reader.repeated(460)
        self.removeTags = try reader.repeated(461)
        self.queue = try reader.plain(462)
        self.assignee = try reader.optional(463)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "title", 2: "requester_name", 3: "requester_email", 4: "requester_phone", 5: "priority", 6: "fields", 440: "external_id", 460: "add_tags", 461: "remove_tags", 462: "queue", 463: "assignee"] }
}

/// One action on several cases.
public struct BulkRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    public enum Action: Hashable, Sendable {
        /// Sends the same text to each customer. To fill in their names, use `macro`.
        case reply(TextAction)
        /// Sends a reply whose placeholders are filled in for each case, and runs steps.
        case macro(MacroAction)
        /// Writes an internal note.
        case note(TextAction)
        /// Changes fields, tags, the queue and the assignee.
        case update(UpdateAction)
        /// Assigns the cases to an agent.
        case assign(AgentAction)
        /// Assigns the cases to the caller, except those that another person has accepted.
        case assignToMe(EmptyAction)
        /// Resolves the cases.
        case resolve(ResolveAction)
        /// Closes the cases.
        case close(CloseAction)
        /// Moves the cases to the trash as spam, and blocks their senders.
        case markSpam(EmptyAction)
        /// Moves the cases to the trash.
        case delete(ReasonAction)
        /// Restores the cases from the trash.
        case restore(EmptyAction)
    }

    struct Fields: Hashable, Sendable {
        internal var action: Action?
        internal var idempotencyKey: String = ""
        internal var cases: [BulkCase] = []
        internal var keepOpen: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            switch self.action {
            case .reply(let value): writer.put(10, value)
            case .macro(let value): writer.put(11, value)
            case .note(let value): writer.put(12, value)
            case .update(let value): writer.put(13, value)
            case .assign(let value): writer.put(14, value)
            case .assignToMe(let value): writer.put(15, value)
            case .resolve(let value): writer.put(16, value)
            case .close(let value): writer.put(17, value)
            case .markSpam(let value): writer.put(18, value)
            case .delete(let value): writer.put(19, value)
            case .restore(let value): writer.put(20, value)
            case nil: break
            }
            writer.plain(3, self.keepOpen)
            writer.repeated(2, self.cases)
            writer.plain(1, self.idempotencyKey)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.idempotencyKey = try reader.plain(1)
            self.cases = try reader.repeated(2)
            self.keepOpen = try reader.plain(3)
            _ = try reader.reaches(10)
            switch reader.field {
            case 10: self.action = .reply(try reader.take())
            case 11: self.action = .macro(try reader.take())
            case 12: self.action = .note(try reader.take())
            case 13: self.action = .update(try reader.take())
            case 14: self.action = .assign(try reader.take())
            case 15: self.action = .assignToMe(try reader.take())
            case 16: self.action = .resolve(try reader.take())
            case 17: self.action = .close(try reader.take())
            case 18: self.action = .markSpam(try reader.take())
            case 19: self.action = .delete(try reader.take())
            case 20: self.action = .restore(try reader.take())
            default: break
            }
            try reader.endOneOf([10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20])
        }
    }

    var box: Box<Fields>

    public var action: Action? {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// Makes retries safe for at least 24 hours. Each case's result is kept under this key, also a
    /// refusal, so try a refused case again with a new key.
    public var idempotencyKey: String {
        get { box.value.idempotencyKey }
        _modify { Box.makeUnique(&box); yield &box.value.idempotencyKey }
    }
    /// The cases. One that is named twice is changed once.
    public var cases: [BulkCase] {
        get { box.value.cases }
        _modify { Box.makeUnique(&box); yield &box.value.cases }
    }
    /// If true, a reply leaves the cases open instead of setting them to pending.
    public var keepOpen: Bool {
        get { box.value.keepOpen }
        _modify { Box.makeUnique(&box); yield &box.value.keepOpen }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "cases", 3: "keep_open", 10: "reply", 11: "macro", 12: "note", 13: "update", 14: "assign", 15: "assign_to_me", 16: "resolve", 17: "close", 18: "mark_spam", 19: "delete", 20: "restore"] }
}

/// One case of a bulk action.
public struct BulkCase: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// The case version up to which the caller has read the messages. The action is refused with
    /// `stale-version` if a message from or to the customer came later, or the customer was changed.
    /// Other changes do not count.
    public var seenVersion: UInt64?
    /// The `version` of the case that the caller last read. If the case has another one now, the
    /// action is refused with `stale-version`.
    public var expectedVersion: UInt64?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(3, self.expectedVersion)
        writer.optional(2, self.seenVersion)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.seenVersion = try reader.optional(2)
        self.expectedVersion = try reader.optional(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "seen_version", 3: "expected_version"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The results of a bulk action.
public struct BulkResponse: Hashable, Sendable, CallMessage {
    /// One result for each of the request's cases, in their order.
    public var results: [BulkCaseResult] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.results)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.results = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "results"] }
}

/// The result of an action on one of several cases.
public struct BulkCaseResult: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var caseID: String = ""
        internal var outcomeIfKnown: BulkOutcome?
        internal var receipt: Receipt?
        internal var error: BulkError?

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(4, self.error)
            writer.optional(3, self.receipt)
            writer.optional(2, self.outcomeIfKnown)
            writer.plain(1, self.caseID)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caseID = try reader.plain(1)
            self.outcomeIfKnown = try reader.known(2)
            self.receipt = try reader.optional(3)
            self.error = try reader.optional(4)
        }
    }

    var box: Box<Fields>

    /// The case's ID or number, as the request named it.
    public var caseID: String {
        get { box.value.caseID }
        _modify { Box.makeUnique(&box); yield &box.value.caseID }
    }
    /// Says whether the action was done.
    public var outcomeIfKnown: BulkOutcome? {
        get { box.value.outcomeIfKnown }
        _modify { Box.makeUnique(&box); yield &box.value.outcomeIfKnown }
    }
    /// The case after the action. Null unless the outcome is `done`.
    public var receipt: Receipt? {
        get { box.value.receipt }
        _modify { Box.makeUnique(&box); yield &box.value.receipt }
    }
    /// The reason why the action was not done, or may not have been. Null if it was done.
    public var error: BulkError? {
        get { box.value.error }
        _modify { Box.makeUnique(&box); yield &box.value.error }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "outcome", 3: "receipt", 4: "error"] }

    /// Says whether the action was done.
    public var outcome: BulkOutcome {
        get { outcomeIfKnown ?? (.unknown) }
        set { outcomeIfKnown = newValue }
    }
}

/// The error that `Execute` would give for one case.
public struct BulkError: Hashable, Sendable, CallMessage {
    /// The error's class.
    public var code: ErrorCode?
    /// The cause, for people to read.
    public var message: String = ""
    /// The stable identifier, such as `wrong-status`.
    public var kind: String = ""
    /// The field or action that the error refers to. Null if there is none.
    public var field: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.field)
        writer.plain(3, self.kind)
        writer.plain(2, self.message)
        writer.optional(1, self.code)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.code = try reader.known(1)
        self.message = try reader.plain(2)
        self.kind = try reader.plain(3)
        self.field = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "code", 2: "message", 3: "kind", 4: "field"] }
}

/// Selects the agent whose cases go to others, as when they are ill.
public struct ReassignAllRequest: Hashable, Sendable, CallMessage {
    /// The user name of the agent who has the cases.
    public var assignee: String = ""
    /// The colleague who gets the cases, even above their case limit. Without one, the cases go back to
    /// their queues.
    public var to: String = ""
    /// The reason, which each case's history keeps.
    public var reason: String = ""
    /// The token from the previous call.
    public var pageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.pageToken)
        writer.plain(3, self.reason)
        writer.plain(2, self.to)
        writer.plain(1, self.assignee)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.assignee = try reader.plain(1)
        self.to = try reader.plain(2)
        self.reason = try reader.plain(3)
        self.pageToken = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "assignee", 2: "to", 3: "reason", 4: "page_token"] }
}

/// The cases that one call has tried to move.
public struct ReassignAllResponse: Hashable, Sendable, CallMessage {
    /// One result for each case, oldest first. A case that changes meanwhile is refused with
    /// `stale-version`.
    public var results: [BulkCaseResult] = []
    /// The token for the next call. Null if there are no more cases.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.results)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.results = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "results", 2: "next_page_token"] }
}

/// Identifies a case.
public struct GetRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// A visitor's report of what the chat has shown.
public struct MarkSeenRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// The number of the last entry that was shown.
    public var through: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.through)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.through = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "through"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The empty response to a report about a chat.
public struct ChatResponse: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// A request for the people whom a note can mention.
public struct MentionableRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// The beginning of a name, or of a word of a display name, in any letter case. At most 320 bytes.
    /// Empty matches everybody.
    public var query: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.query)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.query = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "query"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The people whom a note can mention.
public struct MentionableResponse: Hashable, Sendable, CallMessage {
    /// Sorted by name. Only `name`, `display_name` and `role` are set.
    public var people: [User] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.people)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.people = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "people"] }
}

/// A report that the caller has read their mention.
public struct ReadMentionRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// The number of the last entry that was shown. A later mention stays. 0 stands for all.
    public var through: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.through)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.through = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "through"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The response to ReadMention.
public struct ReadMentionResponse: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The filter and sort order of a case list.
public struct ListRequest: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var statuses: [CaseStatus] = []
        internal var queue: String = ""
        internal var team: String = ""
        internal var assignee: String = ""
        internal var requester: String = ""
        internal var tag: String = ""
        internal var order: ListOrder?
        internal var pageSize: UInt32 = 0
        internal var pageToken: String = ""
        internal var priorities: [Priority] = []
        internal var hasUnreadFeedback: Bool = false
        internal var updatedSinceMs: Int64 = 0
        internal var alerted: String = ""
        internal var query: String = ""
        internal var channel: CaseChannel?
        internal var inCall: Bool = false
        internal var mentionsMe: Bool = false
        internal var externalID: String = ""

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(440, self.externalID)
            writer.plain(240, self.mentionsMe)
            writer.plain(105, self.inCall)
            writer.optional(70, self.channel)
            writer.plain(15, self.alerted)
            writer.plain(14, self.hasUnreadFeedback)
            writer.plain(12, self.updatedSinceMs)
            writer.repeated(11, self.priorities)
            writer.plain(10, self.query)
            writer.plain(9, self.pageToken)
            writer.plain(8, self.pageSize)
            writer.optional(7, self.order)
            writer.plain(6, self.tag)
            writer.plain(5, self.requester)
            writer.plain(4, self.assignee)
            writer.plain(3, self.team)
            writer.plain(2, self.queue)
            writer.repeated(1, self.statuses)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.statuses = try reader.repeated(1)
            self.queue = try reader.plain(2)
            self.team = try reader.plain(3)
            self.assignee = try reader.plain(4)
            self.requester = try reader.plain(5)
            self.tag = try reader.plain(6)
            self.order = try reader.known(7)
            self.pageSize = try reader.plain(8)
            self.pageToken = try reader.plain(9)
            self.query = try reader.plain(10)
            self.priorities = try reader.repeated(11)
            self.updatedSinceMs = try reader.plain(12)
            self.hasUnreadFeedback = try reader.plain(14)
            self.alerted = try reader.plain(15)
            self.channel = try reader.known(70)
            self.inCall = try reader.plain(105)
            self.mentionsMe = try reader.plain(240)
            self.externalID = try reader.plain(440)
        }
    }

    var box: Box<Fields>

    /// The statuses to match. By default all match except `deleted`, which only supervisors can list.
    ///
    /// A list by `queue`, `team` or `assignee`, or in the order `queue`, `due` or `work`, by default
    /// also leaves out `archived`, unless it has a `query` or a `requester`.
    public var statuses: [CaseStatus] {
        get { box.value.statuses }
        _modify { Box.makeUnique(&box); yield &box.value.statuses }
    }
    /// Matches only cases in this queue.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// Matches only cases of this team.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// Matches only cases with this assignee. "me" means the caller.
    public var assignee: String {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// Matches only cases whose `Requester.identity` is this one.
    public var requester: String {
        get { box.value.requester }
        _modify { Box.makeUnique(&box); yield &box.value.requester }
    }
    /// Matches only cases with this tag.
    public var tag: String {
        get { box.value.tag }
        _modify { Box.makeUnique(&box); yield &box.value.tag }
    }
    /// The sort order. Defaults to newest first, or to active cases first if `query` or `requester` is
    /// set.
    public var order: ListOrder? {
        get { box.value.order }
        _modify { Box.makeUnique(&box); yield &box.value.order }
    }
    /// The page size, from 1 to 500. The default is 50.
    public var pageSize: UInt32 {
        get { box.value.pageSize }
        _modify { Box.makeUnique(&box); yield &box.value.pageSize }
    }
    /// The `next_page_token` of the previous page. It stays valid when cases change.
    public var pageToken: String {
        get { box.value.pageToken }
        _modify { Box.makeUnique(&box); yield &box.value.pageToken }
    }
    /// The priorities to match. Empty matches all.
    public var priorities: [Priority] {
        get { box.value.priorities }
        _modify { Box.makeUnique(&box); yield &box.value.priorities }
    }
    /// Matches only cases with an unread closing comment from the customer. See
    /// `Case.has_unread_feedback`. Staff only.
    public var hasUnreadFeedback: Bool {
        get { box.value.hasUnreadFeedback }
        _modify { Box.makeUnique(&box); yield &box.value.hasUnreadFeedback }
    }
    /// Matches only cases changed at or after this time.
    package var updatedSinceMs: Int64 {
        get { box.value.updatedSinceMs }
        _modify { Box.makeUnique(&box); yield &box.value.updatedSinceMs }
    }
    /// Matches only cases with an active alert to this supervisor. "me" means the caller. Staff only.
    public var alerted: String {
        get { box.value.alerted }
        _modify { Box.makeUnique(&box); yield &box.value.alerted }
    }
    /// A search, as in `SearchRequest.query`, of at most 256 bytes. The list holds only the cases that
    /// it finds. Staff only.
    ///
    /// A page may be short or empty before the end of the list. The response then reports how far the
    /// search got, and its token continues the search.
    public var query: String {
        get { box.value.query }
        _modify { Box.makeUnique(&box); yield &box.value.query }
    }
    /// Matches only cases whose first contact arrived through this channel.
    public var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// Matches only cases with a phone call that rings, or that was answered and goes on. Staff only.
    public var inCall: Bool {
        get { box.value.inCall }
        _modify { Box.makeUnique(&box); yield &box.value.inCall }
    }
    /// Matches only cases with an unread @mention of the caller. Staff only. A gRPC watch can't have
    /// it.
    public var mentionsMe: Bool {
        get { box.value.mentionsMe }
        _modify { Box.makeUnique(&box); yield &box.value.mentionsMe }
    }
    /// Matches only cases with exactly this `Case.external_id`. Staff only. A gRPC watch can't have
    /// it.
    public var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "statuses", 2: "queue", 3: "team", 4: "assignee", 5: "requester", 6: "tag", 7: "order", 8: "page_size", 9: "page_token", 11: "priorities", 14: "has_unread_feedback", 12: "updated_since", 15: "alerted", 10: "query", 70: "channel", 105: "in_call", 240: "mentions_me", 440: "external_id"] }
}

/// A request to count cases.
public struct CountRequest: Hashable, Sendable, CallMessage {
    /// 1 to 50 list requests. Their sort orders, page sizes and page tokens are ignored.
    public var lists: [ListRequest] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.lists)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.lists = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "lists"] }
}

/// The numbers of matching cases.
public struct CountResponse: Hashable, Sendable, CallMessage {
    /// One count per list, in request order.
    public var counts: [UInt64] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.counts)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.counts = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "counts"] }
}

/// A request for the emails that await delivery.
public struct ListOutboxRequest: Hashable, Sendable, CallMessage {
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

/// Emails to customers that have not been delivered yet.
public struct ListOutboxResponse: Hashable, Sendable, CallMessage {
    /// The emails that have waited longest, oldest first.
    public var emails: [Delivery] = []
    /// The number of emails on all pages.
    public var count: UInt64 = 0
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.nextPageToken)
        writer.plain(2, self.count)
        writer.repeated(1, self.emails)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.emails = try reader.repeated(1)
        self.count = try reader.plain(2)
        self.nextPageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "emails", 2: "count", 3: "next_page_token"] }
}

/// Selects the emails to retry immediately.
public struct RetryOutboxRequest: Hashable, Sendable, CallMessage {
    /// Retries only the emails of this case. Leave it out for all cases.
    package var caseIDText: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id"] }

    /// Retries only the emails of this case. Leave it out for all cases.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The result of a request to retry emails.
public struct RetryOutboxResponse: Hashable, Sendable, CallMessage {
    /// The number of emails being retried. They are sent as fast as the relay's rate limit allows.
    public var count: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.count)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.count = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "count"] }
}

/// Selects an email to preview, and settings to try without saving them.
public struct PreviewEmailRequest: Hashable, Sendable, CallMessage {
    /// The case. Leave it out for a sample reply by the caller.
    package var caseIDText: String = ""
    /// The number of a reply's entry. Leave it out for the latest reply. The call works also if no
    /// email was sent because none is set up.
    public var entry: UInt64 = 0
    /// Values for the settings `company-name`, `brand-color`, `website`, `sender-name`, `signature`,
    /// `language` and `satisfaction-question`. A signature given here also replaces a person's or a
    /// queue's own.
    public var settings: [NamedValue] = []
    /// The queue of the sample reply. Leave it out for the default queue.
    public var queue: String = ""
    /// If true, the sample is an acknowledgement: that of `queue`, or without one the company's.
    public var acknowledgement: Bool = false
    /// A text to try in place of that acknowledgement's saved one.
    public var acknowledgementText: String?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(321, self.acknowledgementText)
        writer.plain(320, self.acknowledgement)
        writer.plain(4, self.queue)
        writer.repeated(3, self.settings)
        writer.plain(2, self.entry)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.settings = try reader.repeated(3)
        self.queue = try reader.plain(4)
        self.acknowledgement = try reader.plain(320)
        self.acknowledgementText = try reader.optional(321)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "entry", 3: "settings", 4: "queue", 320: "acknowledgement", 321: "acknowledgement_text"] }

    /// The case. Leave it out for a sample reply by the caller.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// An email as its recipient gets it.
public struct EmailPreview: Hashable, Sendable, CallMessage {
    /// The name in From.
    public var fromName: String = ""
    /// The address in From. Null if there is no address to send from yet.
    public var fromEmail: String = ""
    /// The name in To.
    public var toName: String = ""
    /// The address in To. Null if the customer has none.
    public var toEmail: String = ""
    /// The subject.
    public var subject: String = ""
    /// The text part.
    public var text: String = ""
    /// The HTML part, a whole document with inline styles. Show it in a sandboxed frame.
    public var html: String = ""
    /// The attachments.
    public var attachments: [Attachment] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(8, self.attachments)
        writer.plain(7, self.html)
        writer.plain(6, self.text)
        writer.plain(5, self.subject)
        writer.plain(4, self.toEmail)
        writer.plain(3, self.toName)
        writer.plain(2, self.fromEmail)
        writer.plain(1, self.fromName)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.fromName = try reader.plain(1)
        self.fromEmail = try reader.plain(2)
        self.toName = try reader.plain(3)
        self.toEmail = try reader.plain(4)
        self.subject = try reader.plain(5)
        self.text = try reader.plain(6)
        self.html = try reader.plain(7)
        self.attachments = try reader.repeated(8)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "from_name", 2: "from_email", 3: "to_name", 4: "to_email", 5: "subject", 6: "text", 7: "html", 8: "attachments"] }
}

/// The other staff who are viewing a case.
public struct Viewers: Hashable, Sendable, CallMessage {
    /// The viewers' names in the directory.
    public var names: [String] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.names)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.names = try reader.repeated(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "names"] }
}

/// A page of cases.
public struct ListResponse: Hashable, Sendable, CallMessage {
    /// The cases. Some keys have a value only in `Cases/Get`, as their descriptions say.
    public var cases: [Case] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""
    /// How far back the search has scanned. Set only if the sort order puts active cases first, and
    /// null on the last page.
    public var searchProgress: SearchProgress?
    /// True if the list has `query`, and a search index is being rebuilt or has fallen behind, so that
    /// cases may be missing.
    public var incomplete: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(380, self.incomplete)
        writer.optional(3, self.searchProgress)
        writer.plain(2, self.nextPageToken)
        writer.repeated(1, self.cases)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cases = try reader.repeated(1)
        self.nextPageToken = try reader.plain(2)
        self.searchProgress = try reader.optional(3)
        self.incomplete = try reader.plain(380)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "cases", 2: "next_page_token", 3: "search_progress", 380: "incomplete"] }
}

/// How far a search got. A search scans active cases and then ended cases, each newest first.
public struct SearchProgress: Hashable, Sendable, CallMessage {
    /// True if all active cases and some of the ended cases have been scanned.
    public var ended: Bool = false
    /// The search has scanned all cases created at or after this time. If `ended` is true, it has
    /// scanned all cases that ended at or after this time.
    package var sinceMs: Int64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.sinceMs)
        writer.plain(1, self.ended)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.ended = try reader.plain(1)
        self.sinceMs = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "ended", 2: "since"] }
}

/// A request for a page of a case's entries.
public struct ListEntriesRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// Leaves out the entries up to this number.
    public var afterEntry: UInt64 = 0
    /// The most entries on the page, from 1 to 500. The default is 100.
    public var pageSize: UInt32 = 0
    /// The `next_page_token` of the previous page.
    public var pageToken: String = ""
    /// If true, returns the full text of emails. Otherwise quoted text is omitted, and each message
    /// reports the number of omitted lines.
    public var includeQuoted: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.pageToken)
        writer.plain(4, self.includeQuoted)
        writer.plain(3, self.pageSize)
        writer.plain(2, self.afterEntry)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.afterEntry = try reader.plain(2)
        self.pageSize = try reader.plain(3)
        self.includeQuoted = try reader.plain(4)
        self.pageToken = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "after_entry", 3: "page_size", 5: "page_token", 4: "include_quoted"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// A page of a case's entries.
public struct ListEntriesResponse: Hashable, Sendable, CallMessage {
    /// The entries, sorted by number.
    public var entries: [Entry] = []
    /// The `page_token` of the next page. Null on the last page.
    public var nextPageToken: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.nextPageToken)
        writer.repeated(1, self.entries)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entries = try reader.repeated(1)
        self.nextPageToken = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "entries", 3: "next_page_token"] }
}

/// Identifies the case to verify.
public struct VerifyCaseAuditLogRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The result of verifying an audit chain.
public struct VerifyCaseAuditLogResponse: Hashable, Sendable, CallMessage {
    /// True if the chain is intact.
    public var valid: Bool = false
    /// The number of chain links checked.
    public var links: UInt64 = 0
    /// The first version that fails verification, or null if the chain is valid.
    public var brokenVersion: UInt64 = 0
    /// The latest hash of the audit chain.
    public var head: [UInt8] = []
    /// The number of chain links whose content was erased. Their hashes remain, but their content
    /// cannot be checked.
    public var erased: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.erased)
        writer.plain(4, self.head)
        writer.plain(3, self.brokenVersion)
        writer.plain(2, self.links)
        writer.plain(1, self.valid)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.valid = try reader.plain(1)
        self.links = try reader.plain(2)
        self.brokenVersion = try reader.plain(3)
        self.head = try reader.plain(4)
        self.erased = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "valid", 2: "links", 3: "broken_version", 4: "head", 5: "erased"] }
}

/// Identifies an original message.
public struct GetOriginalEmailRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// The entry's number.
    public var entry: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.entry)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.entry = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "entry"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// An original message.
public struct GetOriginalEmailResponse: Hashable, Sendable, CallMessage {
    /// The message as received, at most 4 MiB.
    public var content: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.content)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.content = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "content"] }
}

/// The starting position and filter of a watch.
public struct WatchRequest: Hashable, Sendable, CallMessage {
    /// The token of an earlier event. If empty, the watch starts with the next change.
    public var resumeToken: String = ""
    /// Starts at the oldest retained change. Requires an empty resume token.
    public var fromStart: Bool = false
    /// Watches only this case; its resume tokens serve only for this case. If empty, watches all cases
    /// that the caller may see.
    package var caseIDText: String = ""
    /// Watches only the cases that match this filter. A case that stops matching is reported as
    /// `removed`. The filter must not set a sort order, paging, a tag, search words or a time.
    public var list: ListRequest?
    /// The batching interval in milliseconds, at most 1,000. Batched changes have no resume tokens; a
    /// heartbeat after each batch carries one for the whole batch. With 0, each change is sent
    /// immediately with its own token.
    public var batchMs: UInt32 = 0
    /// True if the watch comes from the desk. An agent counts as absent one minute after closing their
    /// last tab of that UI.
    public var desk: Bool = false
    /// If true, the watch also gets the hints of live chats. A visitor counts as there while they have
    /// such a watch, and as having left ten seconds after the last one ends.
    public var hints: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(95, self.hints)
        writer.plain(6, self.desk)
        writer.plain(5, self.batchMs)
        writer.optional(4, self.list)
        writer.plain(3, self.caseIDText)
        writer.plain(2, self.fromStart)
        writer.plain(1, self.resumeToken)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.resumeToken = try reader.plain(1)
        self.fromStart = try reader.plain(2)
        self.caseIDText = try reader.plain(3)
        self.list = try reader.optional(4)
        self.batchMs = try reader.plain(5)
        self.desk = try reader.plain(6)
        self.hints = try reader.plain(95)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "resume_token", 2: "from_start", 3: "case_id", 4: "list", 5: "batch_ms", 6: "desk", 95: "hints"] }

    /// Watches only this case; its resume tokens serve only for this case. If empty, watches all cases
    /// that the caller may see.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// A change to a case that the caller may see, or could see before the change.
public struct WatchEvent: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var resumeToken: String = ""
        internal var idText: String = ""
        internal var version: UInt64 = 0
        internal var createdAtMs: Int64 = 0
        internal var action: String = ""
        internal var status: CaseStatus?
        internal var assignee: String = ""
        internal var actor: String = ""
        internal var removed: Bool = false
        internal var heartbeat: Bool = false
        internal var queue: String = ""
        internal var team: String = ""
        internal var alertsYou: Bool = false
        internal var before: PreviousState?
        internal var problems: [Problem] = []
        internal var hint: ChatHint?
        internal var actorName: String = ""
        internal var presence: Presence?

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(210, self.presence)
            writer.plain(96, self.actorName)
            writer.optional(95, self.hint)
            writer.repeated(20, self.problems)
            writer.plain(14, self.alertsYou)
            writer.optional(13, self.before)
            writer.plain(12, self.team)
            writer.plain(11, self.queue)
            writer.plain(10, self.heartbeat)
            writer.plain(9, self.removed)
            writer.plain(8, self.actor)
            writer.plain(7, self.assignee)
            writer.optional(6, self.status)
            writer.plain(5, self.action)
            writer.plain(4, self.createdAtMs)
            writer.plain(3, self.version)
            writer.plain(2, self.idText)
            writer.plain(1, self.resumeToken)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.resumeToken = try reader.plain(1)
            self.idText = try reader.plain(2)
            self.version = try reader.plain(3)
            self.createdAtMs = try reader.plain(4)
            self.action = try reader.plain(5)
            self.status = try reader.known(6)
            self.assignee = try reader.plain(7)
            self.actor = try reader.plain(8)
            self.removed = try reader.plain(9)
            self.heartbeat = try reader.plain(10)
            self.queue = try reader.plain(11)
            self.team = try reader.plain(12)
            self.before = try reader.optional(13)
            self.alertsYou = try reader.plain(14)
            self.problems = try reader.allKnown(20)
            self.hint = try reader.known(95)
            self.actorName = try reader.plain(96)
            self.presence = try reader.known(210)
        }
    }

    var box: Box<Fields>

    /// The token that resumes the watch after this event.
    public var resumeToken: String {
        get { box.value.resumeToken }
        _modify { Box.makeUnique(&box); yield &box.value.resumeToken }
    }
    /// The case.
    package var idText: String {
        get { box.value.idText }
        _modify { Box.makeUnique(&box); yield &box.value.idText }
    }
    /// The case's version after the change.
    public var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The time of the change, by the shard's clock.
    package var createdAtMs: Int64 {
        get { box.value.createdAtMs }
        _modify { Box.makeUnique(&box); yield &box.value.createdAtMs }
    }
    /// The action's name, as used by casectl.
    public var action: String {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// The case's status after the change.
    public var status: CaseStatus? {
        get { box.value.status }
        _modify { Box.makeUnique(&box); yield &box.value.status }
    }
    /// The case's assignee after the change. Empty if there is none.
    public var assignee: String {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// The user who made the change.
    public var actor: String {
        get { box.value.actor }
        _modify { Box.makeUnique(&box); yield &box.value.actor }
    }
    /// True if the case left the watched list or is no longer visible to the caller. Only the ID and
    /// `before` are then set.
    public var removed: Bool {
        get { box.value.removed }
        _modify { Box.makeUnique(&box); yield &box.value.removed }
    }
    /// True if the event carries no change. It only advances the token or shows that the connection is
    /// alive.
    public var heartbeat: Bool {
        get { box.value.heartbeat }
        _modify { Box.makeUnique(&box); yield &box.value.heartbeat }
    }
    /// The case's queue after the change. Staff only.
    public var queue: String {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The queue's team. Staff only.
    public var team: String {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// True if the case needs help from the calling supervisor. The supervisor is alerted if `action`
    /// is also `supervisor-alert`.
    public var alertsYou: Bool {
        get { box.value.alertsYou }
        _modify { Box.makeUnique(&box); yield &box.value.alertsYou }
    }
    /// The case's previous status and assignment, if they changed. Empty if the case did not exist or
    /// was not visible to the caller. Staff only.
    public var before: PreviousState? {
        get { box.value.before }
        _modify { Box.makeUnique(&box); yield &box.value.before }
    }
    /// The same list as StatusResponse.problems. Set in the heartbeats of a desk's watch. Staff only.
    public var problems: [Problem] {
        get { box.value.problems }
        _modify { Box.makeUnique(&box); yield &box.value.problems }
    }
    /// Set if the event is a hint and carries no change. Only the case, and for staff's typing `actor`
    /// and `actor_name`, are then set.
    public var hint: ChatHint? {
        get { box.value.hint }
        _modify { Box.makeUnique(&box); yield &box.value.hint }
    }
    /// The name under which customers know the member of staff who is typing.
    public var actorName: String {
        get { box.value.actorName }
        _modify { Box.makeUnique(&box); yield &box.value.actorName }
    }
    /// The caller's availability. Set in the heartbeats of a desk's watch, which gets one within a second
    /// after each change.
    public var presence: Presence? {
        get { box.value.presence }
        _modify { Box.makeUnique(&box); yield &box.value.presence }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "resume_token", 2: "id", 3: "version", 4: "created_at", 5: "action", 6: "status", 7: "assignee", 8: "actor", 9: "removed", 10: "heartbeat", 11: "queue", 12: "team", 14: "alerts_you", 13: "before", 20: "problems", 95: "hint", 96: "actor_name", 210: "presence"] }

    /// The case.
    public var id: CaseID? {
        get { CaseID(idText) }
        set { idText = newValue?.description ?? "" }
    }
}

/// A case's status and assignment before a change.
public struct PreviousState: Hashable, Sendable, CallMessage {
    /// The previous status.
    public var status: CaseStatus?
    /// The previous assignee. Empty if there was none.
    public var assignee: String = ""
    /// The previous queue.
    public var queue: String = ""
    /// The queue's team.
    public var team: String = ""
    /// True if the case needed the caller's help before the change.
    public var alertsYou: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.alertsYou)
        writer.plain(4, self.team)
        writer.plain(3, self.queue)
        writer.plain(2, self.assignee)
        writer.optional(1, self.status)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.status = try reader.known(1)
        self.assignee = try reader.plain(2)
        self.queue = try reader.plain(3)
        self.team = try reader.plain(4)
        self.alertsYou = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "status", 2: "assignee", 3: "queue", 4: "team", 5: "alerts_you"] }
}

/// Selects the data to read for one page of the desk.
public struct DeskRequest: Hashable, Sendable, CallMessage {
    /// The case lists to read, at most 2.
    public var lists: [ListRequest] = []
    /// The case lists to count, at most 10. If this field is not empty, the response also counts the
    /// cases waiting in the caller's queues.
    public var counts: [ListRequest] = []
    /// If true, the response lists the people in the directory.
    public var users: Bool = false
    /// The ID of the case to display, or empty for none. As with `View`, colleagues see that the
    /// caller is viewing the case.
    package var caseIDText: String = ""
    /// How many of the latest entries to read for the displayed case.
    public var entries: UInt64 = 0
    /// The maximum number of cases to list for the customer of the displayed case.
    public var customersCases: UInt32 = 0
    /// The cases that `unassigned` counts in each queue. Default: the new and escalated ones.
    public var perQueue: ListRequest?
    /// If true, the response lists the caller's saved views with their counts.
    public var views: Bool = false
    /// Leaves out the displayed case's entries up to this number.
    public var afterEntry: UInt64 = 0
    /// If true, the caller has the saved replies and the people already. The response then has no saved
    /// replies, and of the people only those whom it names, and a member of each team.
    public var isUpdate: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(212, self.isUpdate)
        writer.plain(211, self.afterEntry)
        writer.plain(210, self.views)
        writer.optional(70, self.perQueue)
        writer.plain(6, self.customersCases)
        writer.plain(5, self.entries)
        writer.plain(4, self.caseIDText)
        writer.plain(3, self.users)
        writer.repeated(2, self.counts)
        writer.repeated(1, self.lists)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.lists = try reader.repeated(1)
        self.counts = try reader.repeated(2)
        self.users = try reader.plain(3)
        self.caseIDText = try reader.plain(4)
        self.entries = try reader.plain(5)
        self.customersCases = try reader.plain(6)
        self.perQueue = try reader.optional(70)
        self.views = try reader.plain(210)
        self.afterEntry = try reader.plain(211)
        self.isUpdate = try reader.plain(212)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "lists", 2: "counts", 3: "users", 4: "case_id", 5: "entries", 6: "customers_cases", 70: "per_queue", 210: "views", 211: "after_entry", 212: "is_update"] }

    /// The ID of the case to display, or empty for none. As with `View`, colleagues see that the
    /// caller is viewing the case.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// The data for one page of the desk. If the response would exceed the message size limit, fields 5
/// to 10 are omitted. The client must then read them with separate calls.
public struct DeskResponse: Hashable, Sendable, CallMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var counts: [UInt64] = []
        internal var unassigned: [QueueCount] = []
        internal var opened: Case?
        internal var viewers: [String] = []
        internal var lists: [ListResponse] = []
        internal var history: ListEntriesResponse = .init()
        internal var customersCases: ListResponse = .init()
        internal var queues: ListQueuesResponse?
        internal var users: ListUsersResponse = .init()
        internal var replies: ListSavedRepliesResponse = .init()
        internal var customer: Customer?
        internal var customersCaseCount: UInt64 = 0
        internal var otherTeamsCaseCount: UInt64 = 0
        internal var fields: [CustomField] = []
        internal var aids: WritingAids?
        internal var views: [CountedView] = []
        internal var hasTargets: Bool = false

        internal init() {}

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(350, self.otherTeamsCaseCount)
            writer.plain(320, self.hasTargets)
            writer.repeated(210, self.views)
            writer.optional(180, self.aids)
            writer.repeated(150, self.fields)
            writer.plain(131, self.customersCaseCount)
            writer.optional(130, self.customer)
            writer.unlessEmpty(10, self.replies)
            writer.unlessEmpty(9, self.users)
            writer.optional(8, self.queues)
            writer.unlessEmpty(7, self.customersCases)
            writer.unlessEmpty(6, self.history)
            writer.repeated(5, self.lists)
            writer.repeated(4, self.viewers)
            writer.optional(3, self.opened)
            writer.repeated(2, self.unassigned)
            writer.repeated(1, self.counts)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.counts = try reader.repeated(1)
            self.unassigned = try reader.repeated(2)
            self.opened = try reader.optional(3)
            self.viewers = try reader.repeated(4)
            self.lists = try reader.repeated(5)
            if let value: ListEntriesResponse = try reader.optional(6) { self.history = value }
            if let value: ListResponse = try reader.optional(7) { self.customersCases = value }
            self.queues = try reader.optional(8)
            if let value: ListUsersResponse = try reader.optional(9) { self.users = value }
            if let value: ListSavedRepliesResponse = try reader.optional(10) { self.replies = value }
            self.customer = try reader.optional(130)
            self.customersCaseCount = try reader.plain(131)
            self.fields = try reader.allKnown(150)
            self.aids = try reader.optional(180)
            self.views = try reader.repeated(210)
            self.hasTargets = try reader.plain(320)
            self.otherTeamsCaseCount = try reader.plain(350)
        }
    }

    var box: Box<Fields>

    /// The number of cases for each list in the request's `counts`, in the same order.
    public var counts: [UInt64] {
        get { box.value.counts }
        _modify { Box.makeUnique(&box); yield &box.value.counts }
    }
    /// The number of waiting cases in each queue of the caller's teams, for at most 40 queues. A
    /// supervisor gets the queues of all teams.
    public var unassigned: [QueueCount] {
        get { box.value.unassigned }
        _modify { Box.makeUnique(&box); yield &box.value.unassigned }
    }
    /// The case named in the request's `case_id`.
    public var opened: Case? {
        get { box.value.opened }
        _modify { Box.makeUnique(&box); yield &box.value.opened }
    }
    /// Colleagues who are viewing the opened case; empty while the cluster has no coordinator.
    public var viewers: [String] {
        get { box.value.viewers }
        _modify { Box.makeUnique(&box); yield &box.value.viewers }
    }
    /// One result for each of the request's `lists`, in the same order.
    public var lists: [ListResponse] {
        get { box.value.lists }
        _modify { Box.makeUnique(&box); yield &box.value.lists }
    }
    /// The first page of the requested entries.
    public var history: ListEntriesResponse {
        get { box.value.history }
        _modify { Box.makeUnique(&box); yield &box.value.history }
    }
    /// The cases of all identities of the customer of `opened`, active cases first.
    public var customersCases: ListResponse {
        get { box.value.customersCases }
        _modify { Box.makeUnique(&box); yield &box.value.customersCases }
    }
    /// The first page of all queues.
    public var queues: ListQueuesResponse? {
        get { box.value.queues }
        _modify { Box.makeUnique(&box); yield &box.value.queues }
    }
    /// The first page of people, if requested.
    public var users: ListUsersResponse {
        get { box.value.users }
        _modify { Box.makeUnique(&box); yield &box.value.users }
    }
    /// The first page of saved replies. Set only if the request has a `case_id`.
    public var replies: ListSavedRepliesResponse {
        get { box.value.replies }
        _modify { Box.makeUnique(&box); yield &box.value.replies }
    }
    /// The customer of `opened`. Absent for an AI agent.
    public var customer: Customer? {
        get { box.value.customer }
        _modify { Box.makeUnique(&box); yield &box.value.customer }
    }
    /// The number of that customer's cases, of which `customers_cases` is the first page.
    public var customersCaseCount: UInt64 {
        get { box.value.customersCaseCount }
        _modify { Box.makeUnique(&box); yield &box.value.customersCaseCount }
    }
    /// The number of that customer's further cases, which belong to other teams. For agents only.
    public var otherTeamsCaseCount: UInt64 {
        get { box.value.otherTeamsCaseCount }
        _modify { Box.makeUnique(&box); yield &box.value.otherTeamsCaseCount }
    }
    /// The definitions of custom fields. Set only if the request has a `case_id`.
    public var fields: [CustomField] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// The help that is on offer for a reply. Set only if the request has a `case_id`.
    public var aids: WritingAids? {
        get { box.value.aids }
        _modify { Box.makeUnique(&box); yield &box.value.aids }
    }
    /// The caller's saved views, as `ListViews` orders them, if requested.
    public var views: [CountedView] {
        get { box.value.views }
        _modify { Box.makeUnique(&box); yield &box.value.views }
    }
    /// True if a queue has an SLA target, its own or the company's.
    public var hasTargets: Bool {
        get { box.value.hasTargets }
        _modify { Box.makeUnique(&box); yield &box.value.hasTargets }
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

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "counts", 2: "unassigned", 3: "opened", 4: "viewers", 5: "lists", 6: "history", 7: "customers_cases", 8: "queues", 9: "users", 10: "replies", 130: "customer", 131: "customers_case_count", 350: "other_teams_case_count", 150: "fields", 180: "aids", 210: "views", 320: "has_targets"] }
}

/// The parts of the knowledge base and the AI agent that can help an agent to write.
public struct WritingAids: Hashable, Sendable, CallMessage {
    /// The knowledge base has at least one article.
    public var hasArticles: Bool = false
    /// A language model is set up, so it can draft replies and summarize cases.
    public var hasLanguageModel: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.hasLanguageModel)
        writer.plain(1, self.hasArticles)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.hasArticles = try reader.plain(1)
        self.hasLanguageModel = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "has_articles", 2: "has_language_model"] }
}

/// The number of cases that wait in a queue.
public struct QueueCount: Hashable, Sendable, CallMessage {
    /// The queue's name.
    public var queue: String = ""
    /// The number of the queue's cases that match `DeskRequest.per_queue`.
    public var count: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.count)
        writer.plain(1, self.queue)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queue = try reader.plain(1)
        self.count = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "queue", 2: "count"] }
}

/// An email to a third party.
public struct ForwardAction: Hashable, Sendable, CallMessage {
    /// The third party's email address.
    public var to: String = ""
    /// Your own text, above the forwarded message.
    public var text: String = ""
    /// The number of the message to forward; 0 sends only your text. Internal notes are refused.
    public var entry: UInt64 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.entry)
        writer.plain(2, self.text)
        writer.plain(1, self.to)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.to = try reader.plain(1)
        self.text = try reader.plain(2)
        self.entry = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "to", 2: "text", 3: "entry"] }
}

/// A file to attach.
public struct UploadAttachmentRequest: Hashable, Sendable, CallMessage {
    /// The ID or number of the case that gets the file. For a case that is yet to be created, give
    /// `create_key` instead.
    package var caseIDText: String = ""
    /// If the case does not exist yet, the `idempotency_key` that `Cases/Create` will have.
    public var createKey: String = ""
    /// The name that readers see.
    public var fileName: String = ""
    /// The file's contents, at most 25 MiB.
    public var content: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.content)
        writer.plain(3, self.fileName)
        writer.plain(2, self.createKey)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.createKey = try reader.plain(2)
        self.fileName = try reader.plain(3)
        self.content = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "create_key", 3: "file_name", 4: "content"] }

    /// The ID or number of the case that gets the file. For a case that is yet to be created, give
    /// `create_key` instead.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// A stored file.
public struct UploadAttachmentResponse: Hashable, Sendable, CallMessage {
    /// The token to pass in the field `attachments` of `Create` or `Execute`. Only the uploader can
    /// use it.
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

/// A request for one chunk of a file.
public struct GetAttachmentRequest: Hashable, Sendable, CallMessage {
    /// The case's ID or number.
    package var caseIDText: String = ""
    /// The entry's number.
    public var entry: UInt64 = 0
    /// The position among the entry's attachments, starting at 1.
    public var attachment: UInt32 = 0
    /// The chunk's number, starting at 0. Every chunk except the last is 1 MiB.
    public var chunk: UInt32 = 0

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.chunk)
        writer.plain(3, self.attachment)
        writer.plain(2, self.entry)
        writer.plain(1, self.caseIDText)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseIDText = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.attachment = try reader.plain(3)
        self.chunk = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "case_id", 2: "entry", 3: "attachment", 4: "chunk"] }

    /// The case's ID or number.
    public var caseID: CaseID? {
        get { CaseID(caseIDText) }
        set { caseIDText = newValue?.description ?? "" }
    }
}

/// A chunk of a file.
public struct GetAttachmentResponse: Hashable, Sendable, CallMessage {
    /// The file's name, size and digest. The media type comes from the sender and is not verified.
    public var attachment: Attachment?
    /// The chunk's bytes.
    public var content: [UInt8] = []
    /// True if another chunk follows.
    public var more: Bool = false
    /// The media type of an image or PDF, verified against the file's contents. Set only in chunk 0.
    /// If it is null there, offer the file for download and do not display it.
    public var viewableType: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.viewableType)
        writer.plain(3, self.more)
        writer.plain(2, self.content)
        writer.optional(1, self.attachment)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.attachment = try reader.optional(1)
        self.content = try reader.plain(2)
        self.more = try reader.plain(3)
        self.viewableType = try reader.plain(4)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "attachment", 2: "content", 3: "more", 4: "viewable_type"] }
}

/// The methods of `casecluster.v1.Cases`.
package enum CasesMethods {
    package static let create = ProtocolMethod<CreateRequest, Receipt>(path: "/casecluster.v1.Cases/Create")
    package static let execute = ProtocolMethod<ExecuteRequest, Receipt>(path: "/casecluster.v1.Cases/Execute")
    package static let bulk = ProtocolMethod<BulkRequest, BulkResponse>(path: "/casecluster.v1.Cases/Bulk")
    package static let reassignAll = ProtocolMethod<ReassignAllRequest, ReassignAllResponse>(path: "/casecluster.v1.Cases/ReassignAll")
    package static let get = ProtocolMethod<GetRequest, Case>(path: "/casecluster.v1.Cases/Get")
    package static let list = ProtocolMethod<ListRequest, ListResponse>(path: "/casecluster.v1.Cases/List")
    package static let search = ProtocolMethod<SearchRequest, SearchResponse>(path: "/casecluster.v1.Cases/Search")
    package static let count = ProtocolMethod<CountRequest, CountResponse>(path: "/casecluster.v1.Cases/Count")
    package static let desk = ProtocolMethod<DeskRequest, DeskResponse>(path: "/casecluster.v1.Cases/Desk")
    package static let report = ProtocolMethod<ReportRequest, CaseReport>(path: "/casecluster.v1.Cases/Report")
    package static let reportCases = ProtocolMethod<ReportCasesRequest, ReportCasesResponse>(path: "/casecluster.v1.Cases/ReportCases")
    package static let listEntries = ProtocolMethod<ListEntriesRequest, ListEntriesResponse>(path: "/casecluster.v1.Cases/ListEntries")
    package static let view = ProtocolMethod<GetRequest, Viewers>(path: "/casecluster.v1.Cases/View")
    package static let markSeen = ProtocolMethod<MarkSeenRequest, ChatResponse>(path: "/casecluster.v1.Cases/MarkSeen")
    package static let typing = ProtocolMethod<GetRequest, ChatResponse>(path: "/casecluster.v1.Cases/Typing")
    package static let mentionable = ProtocolMethod<MentionableRequest, MentionableResponse>(path: "/casecluster.v1.Cases/Mentionable")
    package static let readMention = ProtocolMethod<ReadMentionRequest, ReadMentionResponse>(path: "/casecluster.v1.Cases/ReadMention")
    package static let previewRedaction = ProtocolMethod<PreviewRedactionRequest, RedactionPreview>(path: "/casecluster.v1.Cases/PreviewRedaction")
    package static let verifyAuditLog = ProtocolMethod<VerifyCaseAuditLogRequest, VerifyCaseAuditLogResponse>(path: "/casecluster.v1.Cases/VerifyAuditLog")
    package static let getOriginalEmail = ProtocolMethod<GetOriginalEmailRequest, GetOriginalEmailResponse>(path: "/casecluster.v1.Cases/GetOriginalEmail")
    package static let uploadAttachment = ProtocolMethod<UploadAttachmentRequest, UploadAttachmentResponse>(path: "/casecluster.v1.Cases/UploadAttachment")
    package static let getAttachment = ProtocolMethod<GetAttachmentRequest, GetAttachmentResponse>(path: "/casecluster.v1.Cases/GetAttachment")
    package static let listOutbox = ProtocolMethod<ListOutboxRequest, ListOutboxResponse>(path: "/casecluster.v1.Cases/ListOutbox")
    package static let retryOutbox = ProtocolMethod<RetryOutboxRequest, RetryOutboxResponse>(path: "/casecluster.v1.Cases/RetryOutbox")
    package static let previewEmail = ProtocolMethod<PreviewEmailRequest, EmailPreview>(path: "/casecluster.v1.Cases/PreviewEmail")
    package static let watch = ProtocolMethod<WatchRequest, WatchEvent>(path: "/casecluster.v1.Cases/Watch")
}
