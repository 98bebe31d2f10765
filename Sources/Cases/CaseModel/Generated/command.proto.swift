// Written by Protocol/generate from casecluster/node/command.proto. Do not edit.

import CaseAPI
import Primitives

/// The action names used by the transition table, the audit chain and the protocol.
package enum ActionName: UInt8, ProtoEnumeration {
    package typealias RawValue = UInt8

    case create = 1
    case createAssigned = 2
    case reply = 3
    case automaticReply = 4
    case note = 5
    case assign = 6
    case accept = 7
    case decline = 8
    case assignToMe = 9
    case escalate = 10
    case supervisorAlert = 11
    case park = 12
    case requestInfo = 13
    case waitOnThirdParty = 14
    case resume = 15
    case resolve = 16
    case acceptSolution = 17
    case rejectSolution = 18
    case reopen = 19
    case close = 20
    case transferToQueue = 21
    case transferToAgent = 22
    case reassign = 23
    case release = 24
    case delete = 25
    case update = 26
    case addTag = 27
    case removeTag = 28
    case link = 29
    case attachInteraction = 30
    case rate = 31
    case closeByTimer = 32
    case archive = 33
    case delivered = 34
    case deliveryFailed = 35
    case sla = 36
    case restore = 37
    case erase = 38
    case withdraw = 39
    case draft = 40
    case remind = 43
    case noReply = 44
    case markRead = 45
    case dismissAlert = 46
    case undoTransfer = 47
    case followQueue = 48
    case markSender = 49
    case split = 50
    case review = 51
    case forward = 52
    case emailReplies = 53
    case markSpam = 60
    case reportCall = 105
    case merge = 140
    case undoMerge = 141
    case receiveMerge = 142
    case unlinkMerge = 143
    case redact = 145
    case sendLater = 150
    case sendNow = 151
    case cancelSend = 152
    case holdReply = 153
    case runTriggers = 155
    /// No `CaseAction` has this name: see `CaseImport`.
    case imported = 160
    case signIn = 240
    case endChat = 241

    package var label: String {
        switch self {
        case .create: "create"
        case .createAssigned: "create_assigned"
        case .reply: "reply"
        case .automaticReply: "automatic_reply"
        case .note: "note"
        case .assign: "assign"
        case .accept: "accept"
        case .decline: "decline"
        case .assignToMe: "assign_to_me"
        case .escalate: "escalate"
        case .supervisorAlert: "supervisor_alert"
        case .park: "park"
        case .requestInfo: "request_info"
        case .waitOnThirdParty: "wait_on_third_party"
        case .resume: "resume"
        case .resolve: "resolve"
        case .acceptSolution: "accept_solution"
        case .rejectSolution: "reject_solution"
        case .reopen: "reopen"
        case .close: "close"
        case .transferToQueue: "transfer_to_queue"
        case .transferToAgent: "transfer_to_agent"
        case .reassign: "reassign"
        case .release: "release"
        case .delete: "delete"
        case .update: "update"
        case .addTag: "add_tag"
        case .removeTag: "remove_tag"
        case .link: "link"
        case .attachInteraction: "attach_interaction"
        case .rate: "rate"
        case .closeByTimer: "close_by_timer"
        case .archive: "archive"
        case .delivered: "delivered"
        case .deliveryFailed: "delivery_failed"
        case .sla: "sla"
        case .restore: "restore"
        case .erase: "erase"
        case .withdraw: "withdraw"
        case .draft: "draft"
        case .remind: "remind"
        case .noReply: "no_reply"
        case .markRead: "mark_read"
        case .dismissAlert: "dismiss_alert"
        case .undoTransfer: "undo_transfer"
        case .followQueue: "follow_queue"
        case .markSender: "mark_sender"
        case .split: "split"
        case .review: "review"
        case .forward: "forward"
        case .emailReplies: "email_replies"
        case .markSpam: "mark_spam"
        case .reportCall: "report_call"
        case .merge: "merge"
        case .undoMerge: "undo_merge"
        case .receiveMerge: "receive_merge"
        case .unlinkMerge: "unlink_merge"
        case .redact: "redact"
        case .sendLater: "send_later"
        case .sendNow: "send_now"
        case .cancelSend: "cancel_send"
        case .holdReply: "hold_reply"
        case .runTriggers: "run_triggers"
        case .imported: "imported"
        case .signIn: "sign_in"
        case .endChat: "end_chat"
        }
    }
}

/// An event of a phone call.
package enum CallEvent: UInt8, ProtoEnumeration {
    package typealias RawValue = UInt8

    case newCall = 1
    case answer = 2
    case hangup = 3
    case voicemail = 4
    /// No hangup came in time. Only the system reports it.
    case timeout = 5

    package var label: String {
        switch self {
        case .newCall: "new-call"
        case .answer: "answer"
        case .hangup: "hangup"
        case .voicemail: "voicemail"
        case .timeout: "timeout"
        }
    }
}

/// A command on one case, as it is proposed and replicated.
package struct CaseCommand: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var actor: Actor
        internal var target: CaseID?
        internal var action: CaseAction
        internal var expectedVersion: UInt64?
        internal var salt: [UInt8]
        internal var reopenWindow: TimeSpan
        internal var retention: Retention?
        internal var shardCount: UInt32
        internal var escalationQueue: QueueRef?
        internal var mail: MailContext?
        internal var assignment: AssignmentContext?
        internal var copies: CopyChoice
        internal var clusterVersion: ClusterVersion
        internal var claim: ContactClaim?
        internal var attachments: [Attachment]
        internal var setsPending: Bool
        internal var titleFromLine: String
        internal var lineTriggers: LineTriggers?
        internal var chat: ChatContext?
        internal var articles: ArticleUse?
        internal var handOver: HandOverReason?
        internal var named: [Actor]
        internal var isScheduled: Bool
        internal var changes: CaseChanges?
        internal var seenVersion: UInt64?

        internal init(
            actor: Actor,
            target: CaseID? = nil,
            action: CaseAction,
            expectedVersion: UInt64? = nil,
            salt: [UInt8] = [],
            reopenWindow: TimeSpan = .days(7),
            retention: Retention? = nil,
            shardCount: UInt32 = 0,
            escalationQueue: QueueRef? = nil,
            mail: MailContext? = nil,
            assignment: AssignmentContext? = nil,
            copies: CopyChoice = CopyChoice(),
            clusterVersion: ClusterVersion = .first,
            claim: ContactClaim? = nil,
            attachments: [Attachment] = [],
            setsPending: Bool = false,
            titleFromLine: String = "",
            lineTriggers: LineTriggers? = nil,
            chat: ChatContext? = nil,
            articles: ArticleUse? = nil,
            handOver: HandOverReason? = nil,
            named: [Actor] = [],
            isScheduled: Bool = false,
            changes: CaseChanges? = nil,
            seenVersion: UInt64? = nil
        ) {
            self.actor = actor
            self.target = target
            self.action = action
            self.expectedVersion = expectedVersion
            self.salt = salt
            self.reopenWindow = reopenWindow
            self.retention = retention
            self.shardCount = shardCount
            self.escalationQueue = escalationQueue
            self.mail = mail
            self.assignment = assignment
            self.copies = copies
            self.clusterVersion = clusterVersion
            self.claim = claim
            self.attachments = attachments
            self.setsPending = setsPending
            self.titleFromLine = titleFromLine
            self.lineTriggers = lineTriggers
            self.chat = chat
            self.articles = articles
            self.handOver = handOver
            self.named = named
            self.isScheduled = isScheduled
            self.changes = changes
            self.seenVersion = seenVersion
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(461, self.seenVersion)
            writer.optional(460, self.changes)
            writer.optional(380, self.lineTriggers)
            writer.repeated(240, self.named)
            writer.optional(191, self.handOver)
            writer.optional(190, self.articles)
            writer.plain(150, self.isScheduled)
            writer.optional(95, self.chat)
            writer.plain(90, self.titleFromLine)
            writer.plain(65, self.setsPending)
            writer.repeated(15, self.attachments)
            writer.optional(14, self.claim)
            writer.plain(13, self.clusterVersion)
            writer.plain(12, self.copies)
            writer.optional(11, self.assignment)
            writer.optional(10, self.mail)
            writer.optional(9, self.escalationQueue)
            writer.plain(8, self.shardCount)
            writer.optional(7, self.retention)
            writer.plain(6, self.reopenWindow)
            writer.plain(5, self.salt)
            writer.optional(4, self.expectedVersion)
            writer.plain(3, self.action)
            writer.optional(2, self.target)
            writer.plain(1, self.actor)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.actor = try reader.plain(1)
            self.target = try reader.optional(2)
            self.action = try reader.plain(3)
            self.expectedVersion = try reader.optional(4)
            self.salt = try reader.plain(5)
            self.reopenWindow = try reader.plain(6)
            self.retention = try reader.optional(7)
            self.shardCount = try reader.plain(8)
            self.escalationQueue = try reader.optional(9)
            self.mail = try reader.optional(10)
            self.assignment = try reader.optional(11)
            self.copies = try reader.plain(12)
            self.clusterVersion = try reader.plain(13)
            self.claim = try reader.optional(14)
            self.attachments = try reader.repeated(15)
            self.setsPending = try reader.plain(65)
            self.titleFromLine = try reader.plain(90)
            self.chat = try reader.optional(95)
            self.isScheduled = try reader.plain(150)
            self.articles = try reader.optional(190)
            self.handOver = try reader.optional(191)
            self.named = try reader.repeated(240)
            self.lineTriggers = try reader.optional(380)
            self.changes = try reader.optional(460)
            self.seenVersion = try reader.optional(461)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.actor == right.actor else { return false }
            guard left.target == right.target else { return false }
            guard left.action == right.action else { return false }
            guard left.expectedVersion == right.expectedVersion else { return false }
            guard left.salt == right.salt else { return false }
            guard left.reopenWindow == right.reopenWindow else { return false }
            guard left.retention == right.retention else { return false }
            guard left.shardCount == right.shardCount else { return false }
            guard left.escalationQueue == right.escalationQueue else { return false }
            guard left.mail == right.mail else { return false }
            guard left.assignment == right.assignment else { return false }
            guard left.copies == right.copies else { return false }
            guard left.clusterVersion == right.clusterVersion else { return false }
            guard left.claim == right.claim else { return false }
            guard left.attachments == right.attachments else { return false }
            guard left.setsPending == right.setsPending else { return false }
            guard left.titleFromLine.hasSameBytes(as: right.titleFromLine) else { return false }
            guard left.lineTriggers == right.lineTriggers else { return false }
            guard left.chat == right.chat else { return false }
            guard left.articles == right.articles else { return false }
            guard left.handOver == right.handOver else { return false }
            guard left.named == right.named else { return false }
            guard left.isScheduled == right.isScheduled else { return false }
            guard left.changes == right.changes else { return false }
            guard left.seenVersion == right.seenVersion else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var actor: Actor {
        get { box.value.actor }
        _modify { Box.makeUnique(&box); yield &box.value.actor }
    }
    /// The target case. Nil if the command creates a case.
    package var target: CaseID? {
        get { box.value.target }
        _modify { Box.makeUnique(&box); yield &box.value.target }
    }
    package var action: CaseAction {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// The case version that the caller last read. The command is refused if that version is stale.
    package var expectedVersion: UInt64? {
        get { box.value.expectedVersion }
        _modify { Box.makeUnique(&box); yield &box.value.expectedVersion }
    }
    /// 16 random bytes that salt the content hashes.
    package var salt: [UInt8] {
        get { box.value.salt }
        _modify { Box.makeUnique(&box); yield &box.value.salt }
    }
    /// The configured time during which a customer can reopen a resolved case. Used when the command
    /// resolves the case.
    package var reopenWindow: TimeSpan {
        get { box.value.reopenWindow }
        _modify { Box.makeUnique(&box); yield &box.value.reopenWindow }
    }
    /// The new retention periods for idempotency keys and the feed. Nil leaves them unchanged.
    package var retention: Retention? {
        get { box.value.retention }
        _modify { Box.makeUnique(&box); yield &box.value.retention }
    }
    /// The cluster's number of shards, from which the shard derives its case numbers. Set only if the
    /// action is `create`; the shard remembers it for follow-ups and splits.
    package var shardCount: UInt32 {
        get { box.value.shardCount }
        _modify { Box.makeUnique(&box); yield &box.value.shardCount }
    }
    /// The target queue of an escalation, if it differs from the case's queue.
    package var escalationQueue: QueueRef? {
        get { box.value.escalationQueue }
        _modify { Box.makeUnique(&box); yield &box.value.escalationQueue }
    }
    /// The data needed to send public messages by email. Nil if the cluster sends no email.
    package var mail: MailContext? {
        get { box.value.mail }
        _modify { Box.makeUnique(&box); yield &box.value.mail }
    }
    /// Set if the command gives the case an assignee.
    package var assignment: AssignmentContext? {
        get { box.value.assignment }
        _modify { Box.makeUnique(&box); yield &box.value.assignment }
    }
    /// Changes to the CC list, for a public message that is sent by email.
    package var copies: CopyChoice {
        get { box.value.copies }
        _modify { Box.makeUnique(&box); yield &box.value.copies }
    }
    /// The cluster version at the time the command was validated. A shard at a lower version upgrades
    /// to it first.
    package var clusterVersion: ClusterVersion {
        get { box.value.clusterVersion }
        _modify { Box.makeUnique(&box); yield &box.value.clusterVersion }
    }
    /// Set when an incoming email, chat or call creates the case. The shard then atomically creates
    /// the case and stores its ID under the message's deduplication key. If that key already exists,
    /// the result is the same as for `ShardCommand.claim`.
    package var claim: ContactClaim? {
        get { box.value.claim }
        _modify { Box.makeUnique(&box); yield &box.value.claim }
    }
    /// Files that were uploaded to this shard. They are attached to the last message or note that the
    /// command adds.
    package var attachments: [Attachment] {
        get { box.value.attachments }
        _modify { Box.makeUnique(&box); yield &box.value.attachments }
    }
    /// If true, the assignee's reply makes the case pending, unless its queue keeps cases open.
    package var setsPending: Bool {
        get { box.value.setsPending }
        _modify { Box.makeUnique(&box); yield &box.value.setsPending }
    }
    /// The title that a visitor's line gives a case that awaits one. Empty if the line is only a
    /// greeting. The node decides that, because it takes Unicode tables.
    package var titleFromLine: String {
        get { box.value.titleFromLine }
        _modify { Box.makeUnique(&box); yield &box.value.titleFromLine }
    }
    /// Set if triggers match the words of a visitor's line in a case that awaits its title.
    package var lineTriggers: LineTriggers? {
        get { box.value.lineTriggers }
        _modify { Box.makeUnique(&box); yield &box.value.lineTriggers }
    }
    /// Set for staff's commands. It matters only if the case is a live chat.
    package var chat: ChatContext? {
        get { box.value.chat }
        _modify { Box.makeUnique(&box); yield &box.value.chat }
    }
    /// Goes into the public message that staff send with this command, if there is one.
    package var articles: ArticleUse? {
        get { box.value.articles }
        _modify { Box.makeUnique(&box); yield &box.value.articles }
    }
    /// Goes into the escalation, if an AI agent escalates.
    package var handOver: HandOverReason? {
        get { box.value.handOver }
        _modify { Box.makeUnique(&box); yield &box.value.handOver }
    }
    /// The people whom a note names with @, with their rights. The shard mentions those who may read
    /// the case.
    package var named: [Actor] {
        get { box.value.named }
        _modify { Box.makeUnique(&box); yield &box.value.named }
    }
    /// True if the shard has made this command from the case's scheduled reply.
    package var isScheduled: Bool {
        get { box.value.isScheduled }
        _modify { Box.makeUnique(&box); yield &box.value.isScheduled }
    }
    /// The changes that follow `action`, in an update or a macro.
    package var changes: CaseChanges? {
        get { box.value.changes }
        _modify { Box.makeUnique(&box); yield &box.value.changes }
    }
    /// The command is refused if the case's `messageVersion` is above this one.
    package var seenVersion: UInt64? {
        get { box.value.seenVersion }
        _modify { Box.makeUnique(&box); yield &box.value.seenVersion }
    }

    package init(
        actor: Actor,
        target: CaseID? = nil,
        action: CaseAction,
        expectedVersion: UInt64? = nil,
        salt: [UInt8] = [],
        reopenWindow: TimeSpan = .days(7),
        retention: Retention? = nil,
        shardCount: UInt32 = 0,
        escalationQueue: QueueRef? = nil,
        mail: MailContext? = nil,
        assignment: AssignmentContext? = nil,
        copies: CopyChoice = CopyChoice(),
        clusterVersion: ClusterVersion = .first,
        claim: ContactClaim? = nil,
        attachments: [Attachment] = [],
        setsPending: Bool = false,
        titleFromLine: String = "",
        lineTriggers: LineTriggers? = nil,
        chat: ChatContext? = nil,
        articles: ArticleUse? = nil,
        handOver: HandOverReason? = nil,
        named: [Actor] = [],
        isScheduled: Bool = false,
        changes: CaseChanges? = nil,
        seenVersion: UInt64? = nil
    ) {
        box = Box(Fields(actor: actor, target: target, action: action, expectedVersion: expectedVersion, salt: salt, reopenWindow: reopenWindow, retention: retention, shardCount: shardCount, escalationQueue: escalationQueue, mail: mail, assignment: assignment, copies: copies, clusterVersion: clusterVersion, claim: claim, attachments: attachments, setsPending: setsPending, titleFromLine: titleFromLine, lineTriggers: lineTriggers, chat: chat, articles: articles, handOver: handOver, named: named, isScheduled: isScheduled, changes: changes, seenVersion: seenVersion))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The further changes of an update or a macro. Each is decided as the action that makes it alone.
package struct CaseChanges: Hashable, Sendable, ProtoMessage {
    package var priority: Priority?
    package var addTags: [String]
    package var removeTags: [String]
    package var queue: QueueRef?
    package var assignee: AgentInfo?
    /// If true, a case that has an assignee goes back to its queue.
    package var unassigns: Bool
    /// True for a macro. Its text is a plain reply on a case that has the macro's status already, and its
    /// queue takes the case from its assignee even if the case is in that queue.
    package var isMacro: Bool

    package init(
        priority: Priority? = nil,
        addTags: [String] = [],
        removeTags: [String] = [],
        queue: QueueRef? = nil,
        assignee: AgentInfo? = nil,
        unassigns: Bool = false,
        isMacro: Bool = false
    ) {
        self.priority = priority
        self.addTags = addTags
        self.removeTags = removeTags
        self.queue = queue
        self.assignee = assignee
        self.unassigns = unassigns
        self.isMacro = isMacro
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.isMacro)
        writer.plain(6, self.unassigns)
        writer.optional(5, self.assignee)
        writer.optional(4, self.queue)
        writer.repeated(3, self.removeTags)
        writer.repeated(2, self.addTags)
        writer.optional(1, self.priority)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.priority = try reader.optional(1)
        self.addTags = try reader.repeated(2)
        self.removeTags = try reader.repeated(3)
        self.queue = try reader.optional(4)
        self.assignee = try reader.optional(5)
        self.unassigns = try reader.plain(6)
        self.isMacro = try reader.plain(7)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.priority == right.priority else { return false }
        guard left.addTags.hasSameBytes(as: right.addTags) else { return false }
        guard left.removeTags.hasSameBytes(as: right.removeTags) else { return false }
        guard left.queue == right.queue else { return false }
        guard left.assignee == right.assignee else { return false }
        guard left.unassigns == right.unassigns else { return false }
        guard left.isMacro == right.isMacro else { return false }
        return true
    }
}

/// A node's data for a reply in a live chat.
package struct ChatContext: Hashable, Sendable, ProtoMessage {
    /// The setting `chat-email-delay`.
    package var emailDelay: TimeSpan
    /// True if the node has heard that the visitor has left.
    package var hasLeft: Bool

    package init(
        emailDelay: TimeSpan = .seconds(120),
        hasLeft: Bool = false
    ) {
        self.emailDelay = emailDelay
        self.hasLeft = hasLeft
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.hasLeft)
        writer.plain(1, self.emailDelay)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.emailDelay = try reader.plain(1)
        self.hasLeft = try reader.plain(2)
    }
}

/// Marks a reply that went to a live chat, and says what happens unless the visitor sees it.
package struct ChatReply: Hashable, Sendable, ProtoMessage {
    /// The time at which the reply leaves by email. A later reply postpones it.
    package var emailAt: Timestamp
    /// The Message-ID domain for that email. Empty if the cluster sends no email.
    package var mailDomain: String
    /// True if the case then becomes pending, as after a reply by email.
    package var setsPending: Bool

    package init(
        emailAt: Timestamp,
        mailDomain: String = "",
        setsPending: Bool = false
    ) {
        self.emailAt = emailAt
        self.mailDomain = mailDomain
        self.setsPending = setsPending
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.setsPending)
        writer.plain(2, self.mailDomain)
        writer.plain(1, self.emailAt)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.emailAt = try reader.plain(1)
        self.mailDomain = try reader.plain(2)
        self.setsPending = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.emailAt == right.emailAt else { return false }
        guard left.mailDomain.hasSameBytes(as: right.mailDomain) else { return false }
        guard left.setsPending == right.setsPending else { return false }
        return true
    }
}

/// The deduplication key and content hash of an incoming email, chat or call. The user in the
/// command's `IdempotencyScope` identifies the channel.
package struct ContactClaim: Hashable, Sendable, ProtoMessage {
    package var key: String
    package var contentHash: SHA256Digest

    package init(
        key: String = "",
        contentHash: SHA256Digest
    ) {
        self.key = key
        self.contentHash = contentHash
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.contentHash)
        writer.plain(1, self.key)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.key = try reader.plain(1)
        self.contentHash = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.key.hasSameBytes(as: right.key) else { return false }
        guard left.contentHash == right.contentHash else { return false }
        return true
    }
}

/// An action that a caller requests on a case.
package enum CaseAction: Hashable, Sendable, ProtoMessage {
    /// Creates a case.
    indirect case create(NewCase)
    /// A reply by the requester, by staff, or by a third party through intake.
    indirect case reply(CaseMessage)
    /// An automatic reply received by intake. It is stored as a note and does not change the status.
    case automaticReply(CaseMessage)
    /// An internal note.
    case note(String)
    /// A reply drafted by an AI agent. A human decides whether to send it.
    case draft(String)
    /// Assigns the case to an agent.
    case assign(AgentInfo, reason: String = "")
    /// The assignee starts work on the case.
    case accept
    /// The assignee declines an offered case.
    case decline(reason: String)
    /// The actor takes the case from its queue, from an AI agent or from an absent assignee.
    case assignToMe
    /// Escalates the case. An AI agent's summary is stored as a note.
    case escalate(reason: String, target: EscalationTarget, summary: String)
    /// The system alerts supervisors, because the case is urgent or has missed an SLA
    /// deadline.
    case supervisorAlert(AlertReason)
    /// A supervisor marks the case's alert as handled.
    case dismissAlert
    /// Puts the case on hold for internal input, optionally until a given time.
    case park(reason: String, until: Timestamp?)
    /// Asks the requester a question.
    case requestInfo(question: String)
    /// Waits for an external party.
    case waitOnThirdParty(party: String, reason: String)
    /// Resumes work on the case.
    case resume
    /// Proposes a solution, with a note for staff and a message for the requester.
    case resolve(note: String, message: String)
    /// The requester accepts the solution, with an optional comment.
    case acceptSolution(words: String = "")
    /// The requester rejects the solution.
    case rejectSolution(reason: String)
    /// Records that staff have read the comment that the customer wrote when accepting the solution.
    case markRead
    /// Reopens a resolved case.
    case reopen(reason: String)
    /// Closes the case. The close notes are for staff; a requester provides none.
    case close(notes: String)
    /// Moves the case to another queue.
    case transferToQueue(QueueRef, reason: String)
    /// Undoes the actor's recent move of the case to another queue.
    case undoTransfer
    /// Moves the case to another team after its queue was reassigned to that team.
    case followQueue(TeamID)
    /// Transfers the case to another agent.
    case transferToAgent(AgentInfo, reason: String)
    /// A supervisor reassigns the case to any agent.
    case reassign(AgentInfo, reason: String)
    /// Releases the case because its assignee was removed from the directory.
    case release(note: String)
    /// Moves the case to the trash.
    case delete(reason: String)
    /// Moves the case to the trash as spam.
    case markSpam
    /// Restores the case from the trash to its previous state.
    case restore
    /// Permanently erases the content of the case.
    case erase(reason: String)
    /// The requester ends the case and hides it from their page.
    case withdraw
    /// Changes fields.
    case update(FieldUpdate)
    case addTag(String)
    /// Removes a tag.
    case removeTag(String)
    /// Adds a link to another case.
    case link(CaseLinkRecord)
    /// Attaches a contact that needs no reply, such as a recorded call or a chat.
    case attachInteraction(Interaction, text: String)
    /// Records or replaces the requester's rating of a resolved or closed case.
    case rate(SatisfactionRating)
    /// The coordinator closes a resolved case that got no reply. `asOf` is the time at which the
    /// coordinator checked for due timers.
    case closeByTimer(asOf: Timestamp)
    /// The coordinator reminds a customer who hasn't answered.
    case remind
    /// The wait for a reply has timed out. The case becomes active again or is resolved.
    case noReply
    /// The coordinator archives a case that was closed before the archive run's cutoff time.
    case archive(boundary: Timestamp)
    /// The relay accepted an email to the customer.
    case delivered(DeliveryReport)
    /// The relay did not accept an email, or the email bounced.
    case deliveryFailed(DeliveryReport)
    /// Marks an SLA deadline as near or missed.
    case sla(ServiceGoal)
    /// Classifies an email sender on this case, for example as the customer, a participant or a
    /// machine.
    case markSender(Sender)
    /// Splits one message off into a new, linked case.
    case split(entry: UInt64, defaultQueue: QueueRef)
    /// Records a reviewer's rating and remarks.
    case review(Review)
    /// Emails a message of the case to a third party.
    case forward(to: String, text: String, entry: UInt64)
    /// The coordinator sends the replies that a chat's visitor has not seen, as one email.
    case emailReplies
    /// Adds one event of a phone call.
    indirect case reportCall(CallReport)
    /// The second step of a merge: closes the source. `CaseMerger` runs the steps.
    indirect case merge(MergeOrder)
    /// Ends a merge, and opens the source again.
    case undoMerge(defaultQueue: QueueRef)
    /// The first step of a merge: links the target to the source.
    case receiveMerge(MergeSource)
    /// Removes the target's link to a source, if that link is older than `version`.
    case unlinkMerge(MergeSource)
    /// Permanently removes one message, its attachment at a position that starts at 1, or words.
    case redact(entry: UInt64, attachment: UInt32, words: WordPlaces? = nil)
    /// Stores a reply that a timer sends.
    case sendLater(text: String, sendAt: Timestamp, resolves: Bool)
    /// Sends the scheduled reply. The shard applies `CaseCommand.reply(scheduled:)` in its place.
    case sendNow(entry: UInt64)
    /// Makes the scheduled reply a draft, or removes it.
    case cancelSend(entry: UInt64, discard: Bool)
    /// The system makes a due reply that can't be sent a draft, and puts the case before its assignee.
    case holdReply(HoldReason)
    /// A chat's guest has signed in on the site, which vouches for them. The chat goes on.
    case signIn(subject: String, name: String, email: String)
    /// The visitor leaves the chat for good. The case goes on by email.
    case endChat
    /// The system performs the actions of all triggers that match one change, or are due.
    indirect case runTriggers(TriggerOrder)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .create: 1
        case .reply: 3
        case .automaticReply: 4
        case .note: 5
        case .draft: 40
        case .assign: 6
        case .accept: 7
        case .decline: 8
        case .assignToMe: 9
        case .escalate: 10
        case .supervisorAlert: 11
        case .dismissAlert: 46
        case .park: 12
        case .requestInfo: 13
        case .waitOnThirdParty: 14
        case .resume: 15
        case .resolve: 16
        case .acceptSolution: 17
        case .rejectSolution: 18
        case .markRead: 45
        case .reopen: 19
        case .close: 20
        case .transferToQueue: 21
        case .undoTransfer: 47
        case .followQueue: 48
        case .transferToAgent: 22
        case .reassign: 23
        case .release: 24
        case .delete: 25
        case .markSpam: 60
        case .restore: 37
        case .erase: 38
        case .withdraw: 39
        case .update: 26
        case .addTag: 27
        case .removeTag: 28
        case .link: 29
        case .attachInteraction: 30
        case .rate: 31
        case .closeByTimer: 32
        case .remind: 43
        case .noReply: 44
        case .archive: 33
        case .delivered: 34
        case .deliveryFailed: 35
        case .sla: 36
        case .markSender: 49
        case .split: 50
        case .review: 51
        case .forward: 52
        case .emailReplies: 53
        case .reportCall: 105
        case .merge: 140
        case .undoMerge: 141
        case .receiveMerge: 142
        case .unlinkMerge: 143
        case .redact: 145
        case .sendLater: 150
        case .sendNow: 151
        case .cancelSend: 152
        case .holdReply: 153
        case .signIn: 240
        case .endChat: 241
        case .runTriggers: 155
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .create(let value1):
            writer.put(1, value1)
        case .reply(let value3):
            writer.put(3, value3)
        case .automaticReply(let value4):
            writer.put(4, value4)
        case .note(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(5, since: end)
        case .draft(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(40, since: end)
        case .assign(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(6, since: end)
        case .accept:
            let end = writer.count
            writer.nest(7, since: end)
        case .decline(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(8, since: end)
        case .assignToMe:
            let end = writer.count
            writer.nest(9, since: end)
        case .escalate(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(10, since: end)
        case .supervisorAlert(let value11):
            writer.put(11, value11)
        case .dismissAlert:
            let end = writer.count
            writer.nest(46, since: end)
        case .park(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(12, since: end)
        case .requestInfo(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(13, since: end)
        case .waitOnThirdParty(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(14, since: end)
        case .resume:
            let end = writer.count
            writer.nest(15, since: end)
        case .resolve(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(16, since: end)
        case .acceptSolution(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(17, since: end)
        case .rejectSolution(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(18, since: end)
        case .markRead:
            let end = writer.count
            writer.nest(45, since: end)
        case .reopen(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(19, since: end)
        case .close(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(20, since: end)
        case .transferToQueue(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(21, since: end)
        case .undoTransfer:
            let end = writer.count
            writer.nest(47, since: end)
        case .followQueue(let value48):
            writer.put(48, value48)
        case .transferToAgent(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(22, since: end)
        case .reassign(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(23, since: end)
        case .release(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(24, since: end)
        case .delete(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(25, since: end)
        case .markSpam:
            let end = writer.count
            writer.nest(60, since: end)
        case .restore:
            let end = writer.count
            writer.nest(37, since: end)
        case .erase(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(38, since: end)
        case .withdraw:
            let end = writer.count
            writer.nest(39, since: end)
        case .update(let value26):
            writer.put(26, value26)
        case .addTag(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(27, since: end)
        case .removeTag(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(28, since: end)
        case .link(let value29):
            writer.put(29, value29)
        case .attachInteraction(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(30, since: end)
        case .rate(let value31):
            writer.put(31, value31)
        case .closeByTimer(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(32, since: end)
        case .remind:
            let end = writer.count
            writer.nest(43, since: end)
        case .noReply:
            let end = writer.count
            writer.nest(44, since: end)
        case .archive(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(33, since: end)
        case .delivered(let value34):
            writer.put(34, value34)
        case .deliveryFailed(let value35):
            writer.put(35, value35)
        case .sla(let value36):
            writer.put(36, value36)
        case .markSender(let value49):
            writer.put(49, value49)
        case .split(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(50, since: end)
        case .review(let value51):
            writer.put(51, value51)
        case .forward(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(52, since: end)
        case .emailReplies:
            let end = writer.count
            writer.nest(53, since: end)
        case .reportCall(let value105):
            writer.put(105, value105)
        case .merge(let value140):
            writer.put(140, value140)
        case .undoMerge(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(141, since: end)
        case .receiveMerge(let value142):
            writer.put(142, value142)
        case .unlinkMerge(let value143):
            writer.put(143, value143)
        case .redact(let value1, let value2, let value3):
            let end = writer.count
            writer.optional(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(145, since: end)
        case .sendLater(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(150, since: end)
        case .sendNow(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(151, since: end)
        case .cancelSend(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(152, since: end)
        case .holdReply(let value153):
            writer.put(153, value153)
        case .signIn(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(240, since: end)
        case .endChat:
            let end = writer.count
            writer.nest(241, since: end)
        case .runTriggers(let value155):
            writer.put(155, value155)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .create(try reader.take())
        case 3:
            self = .reply(try reader.take())
        case 4:
            self = .automaticReply(try reader.take())
        case 5:
            let outer = try reader.enter()
            self = .note(try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 40:
            let outer = try reader.enter()
            self = .draft(try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 6:
            let outer = try reader.enter()
            self = .assign(try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 7:
            let outer = try reader.enter()
            self = .accept
            try reader.leave(outer)
            try reader.advance()
        case 8:
            let outer = try reader.enter()
            self = .decline(reason: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 9:
            let outer = try reader.enter()
            self = .assignToMe
            try reader.leave(outer)
            try reader.advance()
        case 10:
            let outer = try reader.enter()
            self = .escalate(reason: try reader.plain(1), target: try reader.plain(2), summary: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 11:
            self = .supervisorAlert(try reader.take())
        case 46:
            let outer = try reader.enter()
            self = .dismissAlert
            try reader.leave(outer)
            try reader.advance()
        case 12:
            let outer = try reader.enter()
            self = .park(reason: try reader.plain(1), until: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 13:
            let outer = try reader.enter()
            self = .requestInfo(question: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 14:
            let outer = try reader.enter()
            self = .waitOnThirdParty(party: try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 15:
            let outer = try reader.enter()
            self = .resume
            try reader.leave(outer)
            try reader.advance()
        case 16:
            let outer = try reader.enter()
            self = .resolve(note: try reader.plain(1), message: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 17:
            let outer = try reader.enter()
            self = .acceptSolution(words: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 18:
            let outer = try reader.enter()
            self = .rejectSolution(reason: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 45:
            let outer = try reader.enter()
            self = .markRead
            try reader.leave(outer)
            try reader.advance()
        case 19:
            let outer = try reader.enter()
            self = .reopen(reason: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 20:
            let outer = try reader.enter()
            self = .close(notes: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 21:
            let outer = try reader.enter()
            self = .transferToQueue(try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 47:
            let outer = try reader.enter()
            self = .undoTransfer
            try reader.leave(outer)
            try reader.advance()
        case 48:
            self = .followQueue(try reader.take())
        case 22:
            let outer = try reader.enter()
            self = .transferToAgent(try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 23:
            let outer = try reader.enter()
            self = .reassign(try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 24:
            let outer = try reader.enter()
            self = .release(note: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 25:
            let outer = try reader.enter()
            self = .delete(reason: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 60:
            let outer = try reader.enter()
            self = .markSpam
            try reader.leave(outer)
            try reader.advance()
        case 37:
            let outer = try reader.enter()
            self = .restore
            try reader.leave(outer)
            try reader.advance()
        case 38:
            let outer = try reader.enter()
            self = .erase(reason: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 39:
            let outer = try reader.enter()
            self = .withdraw
            try reader.leave(outer)
            try reader.advance()
        case 26:
            self = .update(try reader.take())
        case 27:
            let outer = try reader.enter()
            self = .addTag(try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 28:
            let outer = try reader.enter()
            self = .removeTag(try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 29:
            self = .link(try reader.take())
        case 30:
            let outer = try reader.enter()
            self = .attachInteraction(try reader.plain(1), text: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 31:
            self = .rate(try reader.take())
        case 32:
            let outer = try reader.enter()
            self = .closeByTimer(asOf: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 43:
            let outer = try reader.enter()
            self = .remind
            try reader.leave(outer)
            try reader.advance()
        case 44:
            let outer = try reader.enter()
            self = .noReply
            try reader.leave(outer)
            try reader.advance()
        case 33:
            let outer = try reader.enter()
            self = .archive(boundary: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 34:
            self = .delivered(try reader.take())
        case 35:
            self = .deliveryFailed(try reader.take())
        case 36:
            self = .sla(try reader.take())
        case 49:
            self = .markSender(try reader.take())
        case 50:
            let outer = try reader.enter()
            self = .split(entry: try reader.plain(1), defaultQueue: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 51:
            self = .review(try reader.take())
        case 52:
            let outer = try reader.enter()
            self = .forward(to: try reader.plain(1), text: try reader.plain(2), entry: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 53:
            let outer = try reader.enter()
            self = .emailReplies
            try reader.leave(outer)
            try reader.advance()
        case 105:
            self = .reportCall(try reader.take())
        case 140:
            self = .merge(try reader.take())
        case 141:
            let outer = try reader.enter()
            self = .undoMerge(defaultQueue: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 142:
            self = .receiveMerge(try reader.take())
        case 143:
            self = .unlinkMerge(try reader.take())
        case 145:
            let outer = try reader.enter()
            self = .redact(entry: try reader.plain(1), attachment: try reader.plain(2), words: try reader.optional(3))
            try reader.leave(outer)
            try reader.advance()
        case 150:
            let outer = try reader.enter()
            self = .sendLater(text: try reader.plain(1), sendAt: try reader.plain(2), resolves: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 151:
            let outer = try reader.enter()
            self = .sendNow(entry: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 152:
            let outer = try reader.enter()
            self = .cancelSend(entry: try reader.plain(1), discard: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 153:
            self = .holdReply(try reader.take())
        case 240:
            let outer = try reader.enter()
            self = .signIn(subject: try reader.plain(1), name: try reader.plain(2), email: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 241:
            let outer = try reader.enter()
            self = .endChat
            try reader.leave(outer)
            try reader.advance()
        case 155:
            self = .runTriggers(try reader.take())
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.create(let left1), .create(let right1)): return left1 == right1
        case (.reply(let left3), .reply(let right3)): return left3 == right3
        case (.automaticReply(let left4), .automaticReply(let right4)): return left4 == right4
        case (.note(let left1), .note(let right1)): return left1.hasSameBytes(as: right1)
        case (.draft(let left1), .draft(let right1)): return left1.hasSameBytes(as: right1)
        case (.assign(let left1, let left2), .assign(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.decline(let left1), .decline(let right1)): return left1.hasSameBytes(as: right1)
        case (.escalate(let left1, let left2, let left3), .escalate(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2 == right2 && left3.hasSameBytes(as: right3)
        case (.supervisorAlert(let left11), .supervisorAlert(let right11)): return left11 == right11
        case (.park(let left1, let left2), .park(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.requestInfo(let left1), .requestInfo(let right1)): return left1.hasSameBytes(as: right1)
        case (.waitOnThirdParty(let left1, let left2), .waitOnThirdParty(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.resolve(let left1, let left2), .resolve(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.acceptSolution(let left1), .acceptSolution(let right1)): return left1.hasSameBytes(as: right1)
        case (.rejectSolution(let left1), .rejectSolution(let right1)): return left1.hasSameBytes(as: right1)
        case (.reopen(let left1), .reopen(let right1)): return left1.hasSameBytes(as: right1)
        case (.close(let left1), .close(let right1)): return left1.hasSameBytes(as: right1)
        case (.transferToQueue(let left1, let left2), .transferToQueue(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.followQueue(let left48), .followQueue(let right48)): return left48 == right48
        case (.transferToAgent(let left1, let left2), .transferToAgent(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.reassign(let left1, let left2), .reassign(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.release(let left1), .release(let right1)): return left1.hasSameBytes(as: right1)
        case (.delete(let left1), .delete(let right1)): return left1.hasSameBytes(as: right1)
        case (.erase(let left1), .erase(let right1)): return left1.hasSameBytes(as: right1)
        case (.update(let left26), .update(let right26)): return left26 == right26
        case (.addTag(let left1), .addTag(let right1)): return left1.hasSameBytes(as: right1)
        case (.removeTag(let left1), .removeTag(let right1)): return left1.hasSameBytes(as: right1)
        case (.link(let left29), .link(let right29)): return left29 == right29
        case (.attachInteraction(let left1, let left2), .attachInteraction(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.rate(let left31), .rate(let right31)): return left31 == right31
        case (.closeByTimer(let left1), .closeByTimer(let right1)): return left1 == right1
        case (.archive(let left1), .archive(let right1)): return left1 == right1
        case (.delivered(let left34), .delivered(let right34)): return left34 == right34
        case (.deliveryFailed(let left35), .deliveryFailed(let right35)): return left35 == right35
        case (.sla(let left36), .sla(let right36)): return left36 == right36
        case (.markSender(let left49), .markSender(let right49)): return left49 == right49
        case (.split(let left1, let left2), .split(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.review(let left51), .review(let right51)): return left51 == right51
        case (.forward(let left1, let left2, let left3), .forward(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2) && left3 == right3
        case (.reportCall(let left105), .reportCall(let right105)): return left105 == right105
        case (.merge(let left140), .merge(let right140)): return left140 == right140
        case (.undoMerge(let left1), .undoMerge(let right1)): return left1 == right1
        case (.receiveMerge(let left142), .receiveMerge(let right142)): return left142 == right142
        case (.unlinkMerge(let left143), .unlinkMerge(let right143)): return left143 == right143
        case (.redact(let left1, let left2, let left3), .redact(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.sendLater(let left1, let left2, let left3), .sendLater(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2 == right2 && left3 == right3
        case (.sendNow(let left1), .sendNow(let right1)): return left1 == right1
        case (.cancelSend(let left1, let left2), .cancelSend(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.holdReply(let left153), .holdReply(let right153)): return left153 == right153
        case (.signIn(let left1, let left2, let left3), .signIn(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2) && left3.hasSameBytes(as: right3)
        case (.runTriggers(let left155), .runTriggers(let right155)): return left155 == right155
        default: return true
        }
    }
}

/// The places of the words to redact in one case. A node finds them, so that no command, entry or
/// backup has to hold the words.
package struct WordPlaces: Hashable, Sendable, ProtoMessage {
    package var entries: [EntryPlaces]

    package init(
        entries: [EntryPlaces] = []
    ) {
        self.entries = entries
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.entries)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entries = try reader.repeated(1)
    }
}

/// The places in one history entry. Its raw message is deleted, even if `texts` is empty.
package struct EntryPlaces: Hashable, Sendable, ProtoMessage {
    package var entry: UInt64
    /// The time of the entry. After a restore, another entry may have the same number.
    package var writtenAt: Timestamp
    package var texts: [TextPlaces]

    package init(
        entry: UInt64 = 0,
        writtenAt: Timestamp,
        texts: [TextPlaces] = []
    ) {
        self.entry = entry
        self.writtenAt = writtenAt
        self.texts = texts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.texts)
        writer.plain(2, self.writtenAt)
        writer.plain(1, self.entry)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.writtenAt = try reader.plain(2)
        self.texts = try reader.repeated(3)
    }
}

/// The bytes to overwrite in one text.
package struct TextPlaces: Hashable, Sendable, ProtoMessage {
    /// The text's index in the order of `changeFreeTexts`.
    package var text: UInt32
    /// The start and the end of each range of UTF-8 bytes, in turn.
    package var bounds: [UInt32]

    package init(
        text: UInt32 = 0,
        bounds: [UInt32] = []
    ) {
        self.text = text
        self.bounds = bounds
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.bounds)
        writer.plain(1, self.text)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.text = try reader.plain(1)
        self.bounds = try reader.repeated(2)
    }
}

/// The arguments for closing the source of a merge.
package struct MergeOrder: Hashable, Sendable, ProtoMessage {
    package var target: CaseID
    /// The source's `changeVersion` that the target was linked for. At any other version the command is
    /// refused as `overtaken`. With 0 it therefore only checks the rules and the idempotency key.
    package var version: UInt64
    /// The reason why the target can't take the case. The source's shard stores it under the key.
    package var obstacle: CaseRefusal?

    package init(
        target: CaseID,
        version: UInt64 = 0,
        obstacle: CaseRefusal? = nil
    ) {
        self.target = target
        self.version = version
        self.obstacle = obstacle
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(3, self.obstacle)
        writer.plain(2, self.version)
        writer.plain(1, self.target)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.target = try reader.plain(1)
        self.version = try reader.plain(2)
        self.obstacle = try reader.optional(3)
    }
}

/// The caller, with the rights that a node checked against one version of the directory.
package struct Actor: Hashable, Sendable, ProtoMessage {
    package var id: UserID
    package var role: Role
    /// A human's or an integration's teams, or the teams of an AI agent's queues. Sorted.
    package var teams: [TeamID]
    /// An AI agent's queues, sorted. Empty for other roles.
    package var queues: [QueueID]
    /// The queues in which an AI agent may reply to customers without human review. Sorted.
    package var sendsIn: [QueueID]
    /// A requester's verified email addresses and phone numbers from the directory, as sorted URIs.
    package var aliases: [UserID]
    /// If set, the actor may access only this case. Used when the actor follows the link in an email
    /// that we sent about the case, or replies to that email.
    package var onlyCase: CaseID?
    /// The directory version that the rights were checked against.
    package var directoryVersion: UInt64
    /// The source of the command, for the audit trail: a network address, or the channel and key of an
    /// incoming contact.
    package var origin: String
    /// True for a requester who holds the token of a live chat, which is `only_case`.
    package var isVisitor: Bool
    /// True if the command comes of a person's answer, from the case's address, to an email of ours.
    package var answersOurEmail: Bool
    /// The integration that acts in this actor's place: see `CaseCommand.relayed`.
    package var via: UserID?

    package init(
        id: UserID,
        role: Role,
        teams: [TeamID] = [],
        queues: [QueueID] = [],
        sendsIn: [QueueID] = [],
        aliases: [UserID] = [],
        onlyCase: CaseID? = nil,
        directoryVersion: UInt64 = 0,
        origin: String = "",
        isVisitor: Bool = false,
        answersOurEmail: Bool = false,
        via: UserID? = nil
    ) {
        self.id = id
        self.role = role
        self.teams = teams
        self.queues = queues
        self.sendsIn = sendsIn
        self.aliases = aliases
        self.onlyCase = onlyCase
        self.directoryVersion = directoryVersion
        self.origin = origin
        self.isVisitor = isVisitor
        self.answersOurEmail = answersOurEmail
        self.via = via
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(440, self.via)
        writer.plain(340, self.answersOurEmail)
        writer.plain(95, self.isVisitor)
        writer.plain(9, self.origin)
        writer.plain(8, self.directoryVersion)
        writer.optional(7, self.onlyCase)
        writer.repeated(6, self.aliases)
        writer.repeated(5, self.sendsIn)
        writer.repeated(4, self.queues)
        writer.repeated(3, self.teams)
        writer.plain(2, self.role)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.role = try reader.plain(2)
        self.teams = try reader.repeated(3)
        self.queues = try reader.repeated(4)
        self.sendsIn = try reader.repeated(5)
        self.aliases = try reader.repeated(6)
        self.onlyCase = try reader.optional(7)
        self.directoryVersion = try reader.plain(8)
        self.origin = try reader.plain(9)
        self.isVisitor = try reader.plain(95)
        self.answersOurEmail = try reader.plain(340)
        self.via = try reader.optional(440)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.role == right.role else { return false }
        guard left.teams == right.teams else { return false }
        guard left.queues == right.queues else { return false }
        guard left.sendsIn == right.sendsIn else { return false }
        guard left.aliases == right.aliases else { return false }
        guard left.onlyCase == right.onlyCase else { return false }
        guard left.directoryVersion == right.directoryVersion else { return false }
        guard left.origin.hasSameBytes(as: right.origin) else { return false }
        guard left.isVisitor == right.isVisitor else { return false }
        guard left.answersOurEmail == right.answersOurEmail else { return false }
        guard left.via == right.via else { return false }
        return true
    }
}

package struct NewCase: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var title: String
        internal var requester: Requester
        internal var channel: CaseChannel
        internal var channelInfo: [NamedValue]
        internal var firstMessage: CaseMessage
        internal var queue: QueueRef
        internal var priority: Priority
        internal var tags: [String]
        internal var fields: [NamedValue]
        internal var links: [CaseLinkRecord]
        internal var assignToMe: Bool
        internal var alsoFor: [QueueRef]
        internal var acknowledgement: String
        internal var senders: [Sender]
        internal var sendsMessage: Bool
        internal var isSample: Bool
        internal var spam: Spam?
        internal var visitor: Visitor?
        internal var chatWidget: String
        internal var chatHolder: UserID?
        internal var call: CallReport?
        internal var triggerRun: TriggerRun?
        internal var assistantLimit: TimeSpan?
        internal var formerAssignee: AgentInfo?
        internal var offer: ArticleUse?
        internal var externalID: String
        internal var triggerOrder: TriggerOrder?

        internal init(
            title: String = "",
            requester: Requester,
            channel: CaseChannel,
            channelInfo: [NamedValue] = [],
            firstMessage: CaseMessage,
            queue: QueueRef,
            priority: Priority = .normal,
            tags: [String] = [],
            fields: [NamedValue] = [],
            links: [CaseLinkRecord] = [],
            assignToMe: Bool = false,
            alsoFor: [QueueRef] = [],
            acknowledgement: String = "",
            senders: [Sender] = [],
            sendsMessage: Bool = false,
            isSample: Bool = false,
            spam: Spam? = nil,
            visitor: Visitor? = nil,
            chatWidget: String = "",
            chatHolder: UserID? = nil,
            call: CallReport? = nil,
            triggerRun: TriggerRun? = nil,
            assistantLimit: TimeSpan? = nil,
            formerAssignee: AgentInfo? = nil,
            offer: ArticleUse? = nil,
            externalID: String = "",
            triggerOrder: TriggerOrder? = nil
        ) {
            self.title = title
            self.requester = requester
            self.channel = channel
            self.channelInfo = channelInfo
            self.firstMessage = firstMessage
            self.queue = queue
            self.priority = priority
            self.tags = tags
            self.fields = fields
            self.links = links
            self.assignToMe = assignToMe
            self.alsoFor = alsoFor
            self.acknowledgement = acknowledgement
            self.senders = senders
            self.sendsMessage = sendsMessage
            self.isSample = isSample
            self.spam = spam
            self.visitor = visitor
            self.chatWidget = chatWidget
            self.chatHolder = chatHolder
            self.call = call
            self.triggerRun = triggerRun
            self.assistantLimit = assistantLimit
            self.formerAssignee = formerAssignee
            self.offer = offer
            self.externalID = externalID
            self.triggerOrder = triggerOrder
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(440, self.externalID)
            writer.optional(370, self.offer)
            writer.optional(310, self.formerAssignee)
            writer.optional(240, self.chatHolder)
            writer.optional(170, self.assistantLimit)
            writer.optional(155, self.triggerOrder)
            writer.optional(110, self.triggerRun)
            writer.optional(105, self.call)
            writer.plain(95, self.chatWidget)
            writer.optional(90, self.visitor)
            writer.optional(81, self.spam)
            writer.plain(80, self.isSample)
            writer.plain(15, self.sendsMessage)
            writer.repeated(14, self.senders)
            writer.plain(13, self.acknowledgement)
            writer.repeated(12, self.alsoFor)
            writer.plain(11, self.assignToMe)
            writer.repeated(10, self.links)
            writer.repeated(9, self.fields)
            writer.repeated(8, self.tags)
            writer.plain(7, self.priority)
            writer.plain(6, self.queue)
            writer.plain(5, self.firstMessage)
            writer.repeated(4, self.channelInfo)
            writer.plain(3, self.channel)
            writer.plain(2, self.requester)
            writer.plain(1, self.title)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.title = try reader.plain(1)
            self.requester = try reader.plain(2)
            self.channel = try reader.plain(3)
            self.channelInfo = try reader.repeated(4)
            self.firstMessage = try reader.plain(5)
            self.queue = try reader.plain(6)
            self.priority = try reader.plain(7)
            self.tags = try reader.repeated(8)
            self.fields = try reader.repeated(9)
            self.links = try reader.repeated(10)
            self.assignToMe = try reader.plain(11)
            self.alsoFor = try reader.repeated(12)
            self.acknowledgement = try reader.plain(13)
            self.senders = try reader.repeated(14)
            self.sendsMessage = try reader.plain(15)
            self.isSample = try reader.plain(80)
            self.spam = try reader.optional(81)
            self.visitor = try reader.optional(90)
            self.chatWidget = try reader.plain(95)
            self.call = try reader.optional(105)
            self.triggerRun = try reader.optional(110)
            self.triggerOrder = try reader.optional(155)
            self.assistantLimit = try reader.optional(170)
            self.chatHolder = try reader.optional(240)
            self.formerAssignee = try reader.optional(310)
            self.offer = try reader.optional(370)
            self.externalID = try reader.plain(440)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.title.hasSameBytes(as: right.title) else { return false }
            guard left.requester == right.requester else { return false }
            guard left.channel == right.channel else { return false }
            guard left.channelInfo == right.channelInfo else { return false }
            guard left.firstMessage == right.firstMessage else { return false }
            guard left.queue == right.queue else { return false }
            guard left.priority == right.priority else { return false }
            guard left.tags.hasSameBytes(as: right.tags) else { return false }
            guard left.fields == right.fields else { return false }
            guard left.links == right.links else { return false }
            guard left.assignToMe == right.assignToMe else { return false }
            guard left.alsoFor == right.alsoFor else { return false }
            guard left.acknowledgement.hasSameBytes(as: right.acknowledgement) else { return false }
            guard left.senders == right.senders else { return false }
            guard left.sendsMessage == right.sendsMessage else { return false }
            guard left.isSample == right.isSample else { return false }
            guard left.spam == right.spam else { return false }
            guard left.visitor == right.visitor else { return false }
            guard left.chatWidget.hasSameBytes(as: right.chatWidget) else { return false }
            guard left.chatHolder == right.chatHolder else { return false }
            guard left.call == right.call else { return false }
            guard left.triggerRun == right.triggerRun else { return false }
            guard left.assistantLimit == right.assistantLimit else { return false }
            guard left.formerAssignee == right.formerAssignee else { return false }
            guard left.offer == right.offer else { return false }
            guard left.externalID.hasSameBytes(as: right.externalID) else { return false }
            guard left.triggerOrder == right.triggerOrder else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// If empty, the default title is used.
    package var title: String {
        get { box.value.title }
        _modify { Box.makeUnique(&box); yield &box.value.title }
    }
    package var requester: Requester {
        get { box.value.requester }
        _modify { Box.makeUnique(&box); yield &box.value.requester }
    }
    package var channel: CaseChannel {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    /// Channel details, such as the address, phone number or chat widget.
    package var channelInfo: [NamedValue] {
        get { box.value.channelInfo }
        _modify { Box.makeUnique(&box); yield &box.value.channelInfo }
    }
    package var firstMessage: CaseMessage {
        get { box.value.firstMessage }
        _modify { Box.makeUnique(&box); yield &box.value.firstMessage }
    }
    /// The queue of the new case.
    package var queue: QueueRef {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    package var priority: Priority {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// At most `CaseLimits.tagsMax`.
    package var tags: [String] {
        get { box.value.tags }
        _modify { Box.makeUnique(&box); yield &box.value.tags }
    }
    /// At most `CaseLimits.fieldsMax`.
    package var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    /// Links to cases that the new case follows up or is related to.
    package var links: [CaseLinkRecord] {
        get { box.value.links }
        _modify { Box.makeUnique(&box); yield &box.value.links }
    }
    /// If true, the creator owns the case and starts work immediately, as an agent on a call or an AI
    /// agent does.
    package var assignToMe: Bool {
        get { box.value.assignToMe }
        _modify { Box.makeUnique(&box); yield &box.value.assignToMe }
    }
    /// Other teams' queues that the customer's message was also sent to. See `CaseRecord.alsoFor`.
    package var alsoFor: [QueueRef] {
        get { box.value.alsoFor }
        _modify { Box.makeUnique(&box); yield &box.value.alsoFor }
    }
    /// The acknowledgement to email to the customer immediately. If empty, none is sent.
    package var acknowledgement: String {
        get { box.value.acknowledgement }
        _modify { Box.makeUnique(&box); yield &box.value.acknowledgement }
    }
    /// The sender classifications (such as customer or machine) that a follow-up case inherits from
    /// the previous case.
    package var senders: [Sender] {
        get { box.value.senders }
        _modify { Box.makeUnique(&box); yield &box.value.senders }
    }
    /// If true, staff send the first message to the customer. Otherwise it is an internal note.
    package var sendsMessage: Bool {
        get { box.value.sendsMessage }
        _modify { Box.makeUnique(&box); yield &box.value.sendsMessage }
    }
    /// See `CaseRecord.isSample`. No request of a client, and no incoming email, can set it.
    package var isSample: Bool {
        get { box.value.isSample }
        _modify { Box.makeUnique(&box); yield &box.value.isSample }
    }
    /// If set, the case begins in the trash, without an acknowledgement or an AI agent. Ignored if the
    /// case has an assignee from its start, or staff send its first message.
    package var spam: Spam? {
        get { box.value.spam }
        _modify { Box.makeUnique(&box); yield &box.value.spam }
    }
    /// See `CaseRecord.visitor`. Only the service for visitors sets it.
    package var visitor: Visitor? {
        get { box.value.visitor }
        _modify { Box.makeUnique(&box); yield &box.value.visitor }
    }
    /// The widget's name if the case is a live chat, else empty. See `CaseRecord.chat`.
    package var chatWidget: String {
        get { box.value.chatWidget }
        _modify { Box.makeUnique(&box); yield &box.value.chatWidget }
    }
    /// See `LiveChat.holder`.
    package var chatHolder: UserID? {
        get { box.value.chatHolder }
        _modify { Box.makeUnique(&box); yield &box.value.chatHolder }
    }
    /// The event of the phone call that creates the case. It becomes an entry of its own.
    package var call: CallReport? {
        get { box.value.call }
        _modify { Box.makeUnique(&box); yield &box.value.call }
    }
    /// Set if triggers have acted on the values above. It becomes an entry of its own.
    package var triggerRun: TriggerRun? {
        get { box.value.triggerRun }
        _modify { Box.makeUnique(&box); yield &box.value.triggerRun }
    }
    /// If set, the built-in AI agent takes the chat at once. See `AssistantTurn.limit`.
    package var assistantLimit: TimeSpan? {
        get { box.value.assistantLimit }
        _modify { Box.makeUnique(&box); yield &box.value.assistantLimit }
    }
    /// The agent who had the case that this one follows up. The new case is assigned to them.
    package var formerAssignee: AgentInfo? {
        get { box.value.formerAssignee }
        _modify { Box.makeUnique(&box); yield &box.value.formerAssignee }
    }
    /// Set if the built-in AI agent has searched articles for the first message. Those in `offered` go
    /// into the acknowledgement.
    package var offer: ArticleUse? {
        get { box.value.offer }
        _modify { Box.makeUnique(&box); yield &box.value.offer }
    }
    /// See `CaseRecord.externalID`.
    package var externalID: String {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }
    /// The triggers' actions that need a case. The shard performs them right after the creation, and
    /// their entry takes the place of `trigger_run`'s.
    package var triggerOrder: TriggerOrder? {
        get { box.value.triggerOrder }
        _modify { Box.makeUnique(&box); yield &box.value.triggerOrder }
    }

    package init(
        title: String = "",
        requester: Requester,
        channel: CaseChannel,
        channelInfo: [NamedValue] = [],
        firstMessage: CaseMessage,
        queue: QueueRef,
        priority: Priority = .normal,
        tags: [String] = [],
        fields: [NamedValue] = [],
        links: [CaseLinkRecord] = [],
        assignToMe: Bool = false,
        alsoFor: [QueueRef] = [],
        acknowledgement: String = "",
        senders: [Sender] = [],
        sendsMessage: Bool = false,
        isSample: Bool = false,
        spam: Spam? = nil,
        visitor: Visitor? = nil,
        chatWidget: String = "",
        chatHolder: UserID? = nil,
        call: CallReport? = nil,
        triggerRun: TriggerRun? = nil,
        assistantLimit: TimeSpan? = nil,
        formerAssignee: AgentInfo? = nil,
        offer: ArticleUse? = nil,
        externalID: String = "",
        triggerOrder: TriggerOrder? = nil
    ) {
        box = Box(Fields(title: title, requester: requester, channel: channel, channelInfo: channelInfo, firstMessage: firstMessage, queue: queue, priority: priority, tags: tags, fields: fields, links: links, assignToMe: assignToMe, alsoFor: alsoFor, acknowledgement: acknowledgement, senders: senders, sendsMessage: sendsMessage, isSample: isSample, spam: spam, visitor: visitor, chatWidget: chatWidget, chatHolder: chatHolder, call: call, triggerRun: triggerRun, assistantLimit: assistantLimit, formerAssignee: formerAssignee, offer: offer, externalID: externalID, triggerOrder: triggerOrder))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }

    /// A copy of the fields that the customer may read.
    package var customerFields: Self {
        Self(
            title: title,
            requester: requester,
            channel: channel,
            channelInfo: channelInfo,
            firstMessage: firstMessage,
            queue: queue,
            priority: priority,
            links: links,
            assignToMe: assignToMe,
            visitor: visitor
        )
    }
}

/// The triggers that acted on a case. A node finds them; a shard only records this.
package struct TriggerRun: Hashable, Sendable, ProtoMessage {
    /// In the order in which they ran.
    package var names: [String]
    /// The queue that a new case had before. Its business hours were the triggers' condition.
    package var addressedTo: QueueID
    /// True if one of them keeps the case from the built-in AI agent.
    package var noAssistant: Bool
    /// Set if they have moved a chat to the trash after its creation.
    package var spam: Spam?
    /// The version of the change that they answer. 0 on time, and for a new case.
    package var answersVersion: UInt64
    /// The IDs of the time triggers among them.
    package var waits: [UInt64]
    package var notices: [TriggerNotice]
    /// The actions that were not performed. The shard adds its refusals to the node's.
    package var refused: [RefusedAction]
    /// True if no trigger acted, because the case has had its runs for the day.
    package var isStopped: Bool

    package init(
        names: [String] = [],
        addressedTo: QueueID,
        noAssistant: Bool = false,
        spam: Spam? = nil,
        answersVersion: UInt64 = 0,
        waits: [UInt64] = [],
        notices: [TriggerNotice] = [],
        refused: [RefusedAction] = [],
        isStopped: Bool = false
    ) {
        self.names = names
        self.addressedTo = addressedTo
        self.noAssistant = noAssistant
        self.spam = spam
        self.answersVersion = answersVersion
        self.waits = waits
        self.notices = notices
        self.refused = refused
        self.isStopped = isStopped
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(380, self.spam)
        writer.plain(8, self.isStopped)
        writer.repeated(7, self.refused)
        writer.repeated(6, self.notices)
        writer.repeated(5, self.waits)
        writer.plain(4, self.answersVersion)
        writer.plain(3, self.noAssistant)
        writer.plain(2, self.addressedTo)
        writer.repeated(1, self.names)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.names = try reader.repeated(1)
        self.addressedTo = try reader.plain(2)
        self.noAssistant = try reader.plain(3)
        self.answersVersion = try reader.plain(4)
        self.waits = try reader.repeated(5)
        self.notices = try reader.repeated(6)
        self.refused = try reader.repeated(7)
        self.isStopped = try reader.plain(8)
        self.spam = try reader.optional(380)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.names.hasSameBytes(as: right.names) else { return false }
        guard left.addressedTo == right.addressedTo else { return false }
        guard left.noAssistant == right.noAssistant else { return false }
        guard left.spam == right.spam else { return false }
        guard left.answersVersion == right.answersVersion else { return false }
        guard left.waits == right.waits else { return false }
        guard left.notices == right.notices else { return false }
        guard left.refused == right.refused else { return false }
        guard left.isStopped == right.isStopped else { return false }
        return true
    }
}

/// Makes a webhook send `case.triggered`.
package struct TriggerNotice: Hashable, Sendable, ProtoMessage {
    /// See `Webhook.serial`.
    package var webhook: UInt64
    /// The trigger's name.
    package var trigger: String

    package init(
        webhook: UInt64 = 0,
        trigger: String = ""
    ) {
        self.webhook = webhook
        self.trigger = trigger
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.trigger)
        writer.plain(1, self.webhook)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.webhook = try reader.plain(1)
        self.trigger = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.webhook == right.webhook else { return false }
        guard left.trigger.hasSameBytes(as: right.trigger) else { return false }
        return true
    }
}

/// The actions of one run of triggers, with the directory's data about them.
package struct TriggerOrder: Hashable, Sendable, ProtoMessage, CustomReflectable {
    package struct Note: Hashable, Sendable, ProtoMessage {
        package var text: String
        /// See `CaseCommand.named`.
        package var named: [Actor]

        package init(
            text: String = "",
            named: [Actor] = []
        ) {
            self.text = text
            self.named = named
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(2, self.named)
            writer.plain(1, self.text)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.text = try reader.plain(1)
            self.named = try reader.repeated(2)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.text.hasSameBytes(as: right.text) else { return false }
            guard left.named == right.named else { return false }
            return true
        }
    }

    struct Fields: Hashable, Sendable {
        internal var run: TriggerRun
        internal var removeTags: [String]
        internal var addTags: [String]
        internal var priority: Priority?
        internal var fields: [NamedValue]
        internal var queue: QueueRef?
        internal var assignee: AgentInfo?
        internal var notes: [TriggerOrder.Note]
        internal var alerts: Bool
        internal var email: String

        internal init(
            run: TriggerRun,
            removeTags: [String] = [],
            addTags: [String] = [],
            priority: Priority? = nil,
            fields: [NamedValue] = [],
            queue: QueueRef? = nil,
            assignee: AgentInfo? = nil,
            notes: [TriggerOrder.Note] = [],
            alerts: Bool = false,
            email: String = ""
        ) {
            self.run = run
            self.removeTags = removeTags
            self.addTags = addTags
            self.priority = priority
            self.fields = fields
            self.queue = queue
            self.assignee = assignee
            self.notes = notes
            self.alerts = alerts
            self.email = email
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(10, self.email)
            writer.plain(9, self.alerts)
            writer.repeated(8, self.notes)
            writer.optional(7, self.assignee)
            writer.optional(6, self.queue)
            writer.repeated(5, self.fields)
            writer.optional(4, self.priority)
            writer.repeated(3, self.addTags)
            writer.repeated(2, self.removeTags)
            writer.plain(1, self.run)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.run = try reader.plain(1)
            self.removeTags = try reader.repeated(2)
            self.addTags = try reader.repeated(3)
            self.priority = try reader.optional(4)
            self.fields = try reader.repeated(5)
            self.queue = try reader.optional(6)
            self.assignee = try reader.optional(7)
            self.notes = try reader.repeated(8)
            self.alerts = try reader.plain(9)
            self.email = try reader.plain(10)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.run == right.run else { return false }
            guard left.removeTags.hasSameBytes(as: right.removeTags) else { return false }
            guard left.addTags.hasSameBytes(as: right.addTags) else { return false }
            guard left.priority == right.priority else { return false }
            guard left.fields == right.fields else { return false }
            guard left.queue == right.queue else { return false }
            guard left.assignee == right.assignee else { return false }
            guard left.notes == right.notes else { return false }
            guard left.alerts == right.alerts else { return false }
            guard left.email.hasSameBytes(as: right.email) else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var run: TriggerRun {
        get { box.value.run }
        _modify { Box.makeUnique(&box); yield &box.value.run }
    }
    package var removeTags: [String] {
        get { box.value.removeTags }
        _modify { Box.makeUnique(&box); yield &box.value.removeTags }
    }
    package var addTags: [String] {
        get { box.value.addTags }
        _modify { Box.makeUnique(&box); yield &box.value.addTags }
    }
    package var priority: Priority? {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    package var fields: [NamedValue] {
        get { box.value.fields }
        _modify { Box.makeUnique(&box); yield &box.value.fields }
    }
    package var queue: QueueRef? {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    package var assignee: AgentInfo? {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    package var notes: [TriggerOrder.Note] {
        get { box.value.notes }
        _modify { Box.makeUnique(&box); yield &box.value.notes }
    }
    package var alerts: Bool {
        get { box.value.alerts }
        _modify { Box.makeUnique(&box); yield &box.value.alerts }
    }
    /// The text of an email to the customer, or empty. The shard fills in `{number}`.
    package var email: String {
        get { box.value.email }
        _modify { Box.makeUnique(&box); yield &box.value.email }
    }

    package init(
        run: TriggerRun,
        removeTags: [String] = [],
        addTags: [String] = [],
        priority: Priority? = nil,
        fields: [NamedValue] = [],
        queue: QueueRef? = nil,
        assignee: AgentInfo? = nil,
        notes: [TriggerOrder.Note] = [],
        alerts: Bool = false,
        email: String = ""
    ) {
        box = Box(Fields(run: run, removeTags: removeTags, addTags: addTags, priority: priority, fields: fields, queue: queue, assignee: assignee, notes: notes, alerts: alerts, email: email))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The values that a chat would have got from triggers if it had begun with a later line.
package struct LineTriggers: Hashable, Sendable, ProtoMessage {
    package var run: TriggerRun
    package var queue: QueueRef
    package var priority: Priority
    package var tags: [String]
    package var fields: [NamedValue]
    /// See `NewCase.trigger_order`.
    package var order: TriggerOrder?

    package init(
        run: TriggerRun,
        queue: QueueRef,
        priority: Priority,
        tags: [String] = [],
        fields: [NamedValue] = [],
        order: TriggerOrder? = nil
    ) {
        self.run = run
        self.queue = queue
        self.priority = priority
        self.tags = tags
        self.fields = fields
        self.order = order
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(6, self.order)
        writer.repeated(5, self.fields)
        writer.repeated(4, self.tags)
        writer.plain(3, self.priority)
        writer.plain(2, self.queue)
        writer.plain(1, self.run)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.run = try reader.plain(1)
        self.queue = try reader.plain(2)
        self.priority = try reader.plain(3)
        self.tags = try reader.repeated(4)
        self.fields = try reader.repeated(5)
        self.order = try reader.optional(6)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.run == right.run else { return false }
        guard left.queue == right.queue else { return false }
        guard left.priority == right.priority else { return false }
        guard left.tags.hasSameBytes(as: right.tags) else { return false }
        guard left.fields == right.fields else { return false }
        guard left.order == right.order else { return false }
        return true
    }
}

/// One event of a phone call, with the directory's data about it.
package struct CallReport: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var id: String
        internal var event: CallEvent
        internal var at: Timestamp
        internal var isOutbound: Bool
        internal var answeringNumber: String
        internal var agent: AgentInfo?
        internal var caller: Caller?
        internal var interaction: Interaction?
        internal var dialledNumber: String
        internal var queue: QueueRef?
        internal var leg: String
        internal var endedAt: Timestamp?

        internal init(
            id: String = "",
            event: CallEvent,
            at: Timestamp,
            isOutbound: Bool = false,
            answeringNumber: String = "",
            agent: AgentInfo? = nil,
            caller: Caller? = nil,
            interaction: Interaction? = nil,
            dialledNumber: String = "",
            queue: QueueRef? = nil,
            leg: String = "",
            endedAt: Timestamp? = nil
        ) {
            self.id = id
            self.event = event
            self.at = at
            self.isOutbound = isOutbound
            self.answeringNumber = answeringNumber
            self.agent = agent
            self.caller = caller
            self.interaction = interaction
            self.dialledNumber = dialledNumber
            self.queue = queue
            self.leg = leg
            self.endedAt = endedAt
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(363, self.endedAt)
            writer.plain(362, self.leg)
            writer.optional(361, self.queue)
            writer.plain(360, self.dialledNumber)
            writer.optional(8, self.interaction)
            writer.optional(7, self.caller)
            writer.optional(6, self.agent)
            writer.plain(5, self.answeringNumber)
            writer.plain(4, self.isOutbound)
            writer.plain(3, self.at)
            writer.plain(2, self.event)
            writer.plain(1, self.id)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.event = try reader.plain(2)
            self.at = try reader.plain(3)
            self.isOutbound = try reader.plain(4)
            self.answeringNumber = try reader.plain(5)
            self.agent = try reader.optional(6)
            self.caller = try reader.optional(7)
            self.interaction = try reader.optional(8)
            self.dialledNumber = try reader.plain(360)
            self.queue = try reader.optional(361)
            self.leg = try reader.plain(362)
            self.endedAt = try reader.optional(363)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.id.hasSameBytes(as: right.id) else { return false }
            guard left.event == right.event else { return false }
            guard left.at == right.at else { return false }
            guard left.isOutbound == right.isOutbound else { return false }
            guard left.answeringNumber.hasSameBytes(as: right.answeringNumber) else { return false }
            guard left.agent == right.agent else { return false }
            guard left.caller == right.caller else { return false }
            guard left.interaction == right.interaction else { return false }
            guard left.dialledNumber.hasSameBytes(as: right.dialledNumber) else { return false }
            guard left.queue == right.queue else { return false }
            guard left.leg.hasSameBytes(as: right.leg) else { return false }
            guard left.endedAt == right.endedAt else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// The phone system's ID of the call.
    package var id: String {
        get { box.value.id }
        _modify { Box.makeUnique(&box); yield &box.value.id }
    }
    package var event: CallEvent {
        get { box.value.event }
        _modify { Box.makeUnique(&box); yield &box.value.event }
    }
    /// The time of the event. A time ahead of the shard's clock counts as now.
    package var at: Timestamp {
        get { box.value.at }
        _modify { Box.makeUnique(&box); yield &box.value.at }
    }
    package var isOutbound: Bool {
        get { box.value.isOutbound }
        _modify { Box.makeUnique(&box); yield &box.value.isOutbound }
    }
    /// The staff's side of the call, as the phone system gave it.
    package var answeringNumber: String {
        get { box.value.answeringNumber }
        _modify { Box.makeUnique(&box); yield &box.value.answeringNumber }
    }
    /// The agent, supervisor or AI agent at that number.
    package var agent: AgentInfo? {
        get { box.value.agent }
        _modify { Box.makeUnique(&box); yield &box.value.agent }
    }
    /// The customer's side of the call.
    package var caller: Caller? {
        get { box.value.caller }
        _modify { Box.makeUnique(&box); yield &box.value.caller }
    }
    /// The raw record, and the voicemail.
    package var interaction: Interaction? {
        get { box.value.interaction }
        _modify { Box.makeUnique(&box); yield &box.value.interaction }
    }
    /// The number at which the call rings, if the event names one.
    package var dialledNumber: String {
        get { box.value.dialledNumber }
        _modify { Box.makeUnique(&box); yield &box.value.dialledNumber }
    }
    /// Set if the event transfers the call to this queue's number, or to an agent of its team.
    package var queue: QueueRef? {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The phone system's ID of this part of the call. Some systems begin a leg at each transfer.
    package var leg: String {
        get { box.value.leg }
        _modify { Box.makeUnique(&box); yield &box.value.leg }
    }
    /// The end of the call, if the report stands for the record of a whole call.
    package var endedAt: Timestamp? {
        get { box.value.endedAt }
        _modify { Box.makeUnique(&box); yield &box.value.endedAt }
    }

    package init(
        id: String = "",
        event: CallEvent,
        at: Timestamp,
        isOutbound: Bool = false,
        answeringNumber: String = "",
        agent: AgentInfo? = nil,
        caller: Caller? = nil,
        interaction: Interaction? = nil,
        dialledNumber: String = "",
        queue: QueueRef? = nil,
        leg: String = "",
        endedAt: Timestamp? = nil
    ) {
        box = Box(Fields(id: id, event: event, at: at, isOutbound: isOutbound, answeringNumber: answeringNumber, agent: agent, caller: caller, interaction: interaction, dialledNumber: dialledNumber, queue: queue, leg: leg, endedAt: endedAt))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The customer of a phone call.
package struct Caller: Hashable, Sendable, ProtoMessage {
    package var requester: Requester
    package var titles: CallTitles
    /// The queue of the dialled number.
    package var queue: QueueRef
    /// The dialled number and the direction.
    package var channelInfo: [NamedValue]
    /// True if the event says nothing about the caller, so that a later one may.
    package var isMissing: Bool

    package init(
        requester: Requester,
        titles: CallTitles,
        queue: QueueRef,
        channelInfo: [NamedValue] = [],
        isMissing: Bool = false
    ) {
        self.requester = requester
        self.titles = titles
        self.queue = queue
        self.channelInfo = channelInfo
        self.isMissing = isMissing
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.isMissing)
        writer.repeated(4, self.channelInfo)
        writer.plain(3, self.queue)
        writer.plain(2, self.titles)
        writer.plain(1, self.requester)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.requester = try reader.plain(1)
        self.titles = try reader.plain(2)
        self.queue = try reader.plain(3)
        self.channelInfo = try reader.repeated(4)
        self.isMissing = try reader.plain(5)
    }
}

/// Changes to a case's fields. Nil leaves a field unchanged.
package struct FieldUpdate: Hashable, Sendable, ProtoMessage {
    /// Staff or the requester may change the title.
    package var title: String?
    /// Staff or the requester may change the name.
    package var requesterName: String?
    /// Staff or the requester may change the address.
    package var requesterEmail: String?
    /// Staff or the requester may change the phone number.
    package var requesterPhone: String?
    /// Only staff may change the priority.
    package var priority: Priority?
    /// The custom fields to set. An empty value removes the field. Staff only.
    package var fields: [NamedValue]
    /// Only staff and integrations may change the external ID.
    package var externalID: String?
    /// The names of those `fields` whose values the directory does not allow, each with the reason. The
    /// shard refuses such a value unless the case has it already, from a definition that has changed.
    package var disallowed: [NamedValue]

    package init(
        title: String? = nil,
        requesterName: String? = nil,
        requesterEmail: String? = nil,
        requesterPhone: String? = nil,
        priority: Priority? = nil,
        fields: [NamedValue] = [],
        externalID: String? = nil,
        disallowed: [NamedValue] = []
    ) {
        self.title = title
        self.requesterName = requesterName
        self.requesterEmail = requesterEmail
        self.requesterPhone = requesterPhone
        self.priority = priority
        self.fields = fields
        self.externalID = externalID
        self.disallowed = disallowed
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(441, self.disallowed)
        writer.optional(440, self.externalID)
        writer.repeated(6, self.fields)
        writer.optional(5, self.priority)
        writer.optional(4, self.requesterPhone)
        writer.optional(3, self.requesterEmail)
        writer.optional(2, self.requesterName)
        writer.optional(1, self.title)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.title = try reader.optional(1)
        self.requesterName = try reader.optional(2)
        self.requesterEmail = try reader.optional(3)
        self.requesterPhone = try reader.optional(4)
        self.priority = try reader.optional(5)
        self.fields = try reader.repeated(6)
        self.externalID = try reader.optional(440)
        self.disallowed = try reader.repeated(441)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.title.hasSameBytes(as: right.title) else { return false }
        guard left.requesterName.hasSameBytes(as: right.requesterName) else { return false }
        guard left.requesterEmail.hasSameBytes(as: right.requesterEmail) else { return false }
        guard left.requesterPhone.hasSameBytes(as: right.requesterPhone) else { return false }
        guard left.priority == right.priority else { return false }
        guard left.fields == right.fields else { return false }
        guard left.externalID.hasSameBytes(as: right.externalID) else { return false }
        guard left.disallowed == right.disallowed else { return false }
        return true
    }
}

/// A message on a case. It is public unless it is stored as a note.
package struct CaseMessage: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var text: String
        internal var interaction: Interaction?
        internal var from: String
        internal var chat: ChatReply?
        internal var articles: ArticleUse?
        internal var isUnverified: Bool
        internal var isFromCustomer: Bool

        internal init(
            text: String = "",
            interaction: Interaction? = nil,
            from: String = "",
            chat: ChatReply? = nil,
            articles: ArticleUse? = nil,
            isUnverified: Bool = false,
            isFromCustomer: Bool = false
        ) {
            self.text = text
            self.interaction = interaction
            self.from = from
            self.chat = chat
            self.articles = articles
            self.isUnverified = isUnverified
            self.isFromCustomer = isFromCustomer
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(440, self.isFromCustomer)
            writer.plain(340, self.isUnverified)
            writer.optional(190, self.articles)
            writer.optional(95, self.chat)
            writer.plain(3, self.from)
            writer.optional(2, self.interaction)
            writer.plain(1, self.text)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.text = try reader.plain(1)
            self.interaction = try reader.optional(2)
            self.from = try reader.plain(3)
            self.chat = try reader.optional(95)
            self.articles = try reader.optional(190)
            self.isUnverified = try reader.plain(340)
            self.isFromCustomer = try reader.plain(440)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.text.hasSameBytes(as: right.text) else { return false }
            guard left.interaction == right.interaction else { return false }
            guard left.from.hasSameBytes(as: right.from) else { return false }
            guard left.chat == right.chat else { return false }
            guard left.articles == right.articles else { return false }
            guard left.isUnverified == right.isUnverified else { return false }
            guard left.isFromCustomer == right.isFromCustomer else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// The text, at most `CaseLimits.textBytesMax` bytes.
    package var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    /// The email, chat or call that carried the message, if any.
    package var interaction: Interaction? {
        get { box.value.interaction }
        _modify { Box.makeUnique(&box); yield &box.value.interaction }
    }
    /// The author's address, if the actor is not the author.
    package var from: String {
        get { box.value.from }
        _modify { Box.makeUnique(&box); yield &box.value.from }
    }
    /// Set by the shard on a staff reply in a live chat.
    package var chat: ChatReply? {
        get { box.value.chat }
        _modify { Box.makeUnique(&box); yield &box.value.chat }
    }
    /// Set by the shard on a staff reply or an acknowledgement, from `CaseCommand.articles` or
    /// `NewCase.offer`.
    package var articles: ArticleUse? {
        get { box.value.articles }
        _modify { Box.makeUnique(&box); yield &box.value.articles }
    }
    /// Set by the shard if the author only claimed to be the customer. It stays after a verification.
    package var isUnverified: Bool {
        get { box.value.isUnverified }
        _modify { Box.makeUnique(&box); yield &box.value.isUnverified }
    }
    /// True in an integration's command if the words are the customer's. Never stored.
    package var isFromCustomer: Bool {
        get { box.value.isFromCustomer }
        _modify { Box.makeUnique(&box); yield &box.value.isFromCustomer }
    }

    package init(
        text: String = "",
        interaction: Interaction? = nil,
        from: String = "",
        chat: ChatReply? = nil,
        articles: ArticleUse? = nil,
        isUnverified: Bool = false,
        isFromCustomer: Bool = false
    ) {
        box = Box(Fields(text: text, interaction: interaction, from: from, chat: chat, articles: articles, isUnverified: isUnverified, isFromCustomer: isFromCustomer))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// One communication event: an e-mail, a chat, a call.
package struct Interaction: Hashable, Sendable, ProtoMessage {
    package var channel: CaseChannel
    /// The Message-ID, chat ID or call ID. It is unique within the channel, and may be empty for the
    /// `api` channel.
    package var externalKey: String
    /// The time at which the email was sent or the chat or call began, according to its own data. Zero
    /// if unknown.
    package var sentAt: Timestamp
    /// Participants, direction, duration, recording and the like.
    package var info: [NamedValue]
    package var attachments: [Attachment]
    /// The raw message, at most `CaseLimits.rawBytesMax` bytes; may be empty.
    package var raw: [UInt8]
    /// The recipient of an outgoing message. Empty for incoming messages.
    package var sentTo: String
    /// An incoming email's HTML body, sanitized by `CleanHTML`. Empty if the plain text is sufficient.
    package var html: String
    /// An incoming email's text with its quoted history; empty if the message has all of it.
    package var fullText: String
    /// The time at which our mail server received the email. Zero if unknown.
    package var arrivedAt: Timestamp
    /// Set by the shard on an imported message, whose audit entry names the importer.
    package var author: ImportedAuthor?
    /// Set by the shard in place of `raw` when it splits off a message whose original is in the bucket.
    package var movedRaw: SHA256Digest?

    package init(
        channel: CaseChannel,
        externalKey: String = "",
        sentAt: Timestamp = .zero,
        info: [NamedValue] = [],
        attachments: [Attachment] = [],
        raw: [UInt8] = [],
        sentTo: String = "",
        html: String = "",
        fullText: String = "",
        arrivedAt: Timestamp = .zero,
        author: ImportedAuthor? = nil,
        movedRaw: SHA256Digest? = nil
    ) {
        self.channel = channel
        self.externalKey = externalKey
        self.sentAt = sentAt
        self.info = info
        self.attachments = attachments
        self.raw = raw
        self.sentTo = sentTo
        self.html = html
        self.fullText = fullText
        self.arrivedAt = arrivedAt
        self.author = author
        self.movedRaw = movedRaw
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(12, self.movedRaw)
        writer.optional(11, self.author)
        writer.plain(10, self.arrivedAt)
        writer.plain(9, self.fullText)
        writer.plain(8, self.html)
        writer.plain(7, self.sentTo)
        writer.plain(6, self.raw)
        writer.repeated(5, self.attachments)
        writer.repeated(4, self.info)
        writer.plain(3, self.sentAt)
        writer.plain(2, self.externalKey)
        writer.plain(1, self.channel)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.channel = try reader.plain(1)
        self.externalKey = try reader.plain(2)
        self.sentAt = try reader.plain(3)
        self.info = try reader.repeated(4)
        self.attachments = try reader.repeated(5)
        self.raw = try reader.plain(6)
        self.sentTo = try reader.plain(7)
        self.html = try reader.plain(8)
        self.fullText = try reader.plain(9)
        self.arrivedAt = try reader.plain(10)
        self.author = try reader.optional(11)
        self.movedRaw = try reader.optional(12)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.channel == right.channel else { return false }
        guard left.externalKey.hasSameBytes(as: right.externalKey) else { return false }
        guard left.sentAt == right.sentAt else { return false }
        guard left.info == right.info else { return false }
        guard left.attachments == right.attachments else { return false }
        guard left.raw == right.raw else { return false }
        guard left.sentTo.hasSameBytes(as: right.sentTo) else { return false }
        guard left.html.hasSameBytes(as: right.html) else { return false }
        guard left.fullText.hasSameBytes(as: right.fullText) else { return false }
        guard left.arrivedAt == right.arrivedAt else { return false }
        guard left.author == right.author else { return false }
        guard left.movedRaw == right.movedRaw else { return false }
        return true
    }
}

/// The original author of an imported message.
package struct ImportedAuthor: Hashable, Sendable, ProtoMessage {
    /// A user of the directory or a customer's identity. For anybody else, an address or nothing.
    package var id: UserID
    /// Requester for the customer, intake for a third party, system for an automatic message, or a role of staff.
    package var role: Role
    /// The name in the source. May be empty.
    package var name: String

    package init(
        id: UserID,
        role: Role,
        name: String = ""
    ) {
        self.id = id
        self.role = role
        self.name = name
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.name)
        writer.plain(2, self.role)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.role = try reader.plain(2)
        self.name = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.role == right.role else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        return true
    }
}

/// Changes by staff to the CC list of a reply.
package struct CopyChoice: Hashable, Sendable, ProtoMessage {
    /// The addresses to add to the CC list.
    package var added: [String]
    /// The addresses to remove from the CC list that the customer used.
    package var removed: [String]
    /// If true, the reply is copied to `added` alone, whatever the case's CC list holds by now.
    package var isExact: Bool
    /// The Bcc addresses of this reply alone.
    package var blind: [String]

    package init(
        added: [String] = [],
        removed: [String] = [],
        isExact: Bool = false,
        blind: [String] = []
    ) {
        self.added = added
        self.removed = removed
        self.isExact = isExact
        self.blind = blind
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(60, self.blind)
        writer.plain(3, self.isExact)
        writer.repeated(2, self.removed)
        writer.repeated(1, self.added)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.added = try reader.repeated(1)
        self.removed = try reader.repeated(2)
        self.isExact = try reader.plain(3)
        self.blind = try reader.repeated(60)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.added.hasSameBytes(as: right.added) else { return false }
        guard left.removed.hasSameBytes(as: right.removed) else { return false }
        guard left.isExact == right.isExact else { return false }
        guard left.blind.hasSameBytes(as: right.blind) else { return false }
        return true
    }
}

/// An agent's directory data at the time the command was validated.
package struct AgentInfo: Hashable, Sendable, ProtoMessage {
    /// The agent.
    package var id: UserID
    /// Agent, supervisor or AI agent.
    package var role: Role
    /// The agent's teams, sorted.
    package var teams: [TeamID]
    /// True if the agent is present and accepts new cases.
    package var isAvailable: Bool

    package init(
        id: UserID,
        role: Role,
        teams: [TeamID] = [],
        isAvailable: Bool = true
    ) {
        self.id = id
        self.role = role
        self.teams = teams
        self.isAvailable = isAvailable
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.isAvailable)
        writer.repeated(3, self.teams)
        writer.plain(2, self.role)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.role = try reader.plain(2)
        self.teams = try reader.repeated(3)
        self.isAvailable = try reader.plain(4)
    }
}

/// The coordinator's view of a case's assignee at the time a colleague asked to take the case over.
package struct AssigneeInfo: Hashable, Sendable, ProtoMessage {
    /// The assignee.
    package var id: UserID
    /// True if the assignee is present or has recently typed on this case. The assignee then keeps the case.
    package var isThere: Bool

    package init(
        id: UserID,
        isThere: Bool = false
    ) {
        self.id = id
        self.isThere = isThere
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.isThere)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.isThere = try reader.plain(2)
    }
}

/// Data from the coordinator and the directory for a command that gives a case an assignee.
package struct AssignmentContext: Hashable, Sendable, ProtoMessage {
    /// Whether the new assignee has capacity for another case. Nil if capacity does not matter.
    package var capacity: Capacity?
    /// The assignee from whom the case is taken over.
    package var assignee: AssigneeInfo?
    /// How long the new assignee has to accept a call or chat. Nil means no limit.
    package var acceptTimeout: TimeSpan?

    package init(
        capacity: Capacity? = nil,
        assignee: AssigneeInfo? = nil,
        acceptTimeout: TimeSpan? = nil
    ) {
        self.capacity = capacity
        self.assignee = assignee
        self.acceptTimeout = acceptTimeout
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(3, self.acceptTimeout)
        writer.optional(2, self.assignee)
        writer.optional(1, self.capacity)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.capacity = try reader.optional(1)
        self.assignee = try reader.optional(2)
        self.acceptTimeout = try reader.optional(3)
    }
}

/// Whether the prospective assignee has capacity for another case.
package enum Capacity: Hashable, Sendable, ProtoMessage {
    /// Capacity for one more case is reserved with the agent until the command is applied or
    /// refused.
    case reserved(Reservation)
    /// The agent already has their case limit.
    case full(maximum: UInt32)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .reserved: 1
        case .full: 2
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .reserved(let value1):
            writer.put(1, value1)
        case .full(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(2, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .reserved(try reader.take())
        case 2:
            let outer = try reader.enter()
            self = .full(maximum: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }
}

/// Reserves an agent's capacity for one more case. The coordinator issues each reservation once, and
/// frees the capacity if the reservation is not used.
package struct Reservation: Hashable, Sendable, ProtoMessage {
    /// The epoch of the coordinator that issued the reservation.
    package var epoch: Epoch
    /// A sequence number. Each coordinator starts at 1.
    package var number: UInt64

    package init(
        epoch: Epoch,
        number: UInt64 = 0
    ) {
        self.epoch = epoch
        self.number = number
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.number)
        writer.plain(1, self.epoch)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.epoch = try reader.plain(1)
        self.number = try reader.plain(2)
    }
}

/// Identifies one coordinator's period of leadership. Commands from an older epoch are refused. A
/// restore from a backup increases `incarnation`.
package struct Epoch: Hashable, Sendable, ProtoMessage {
    /// Increases with every restore from a backup.
    package var incarnation: UInt64
    /// The system group's term.
    package var term: Term

    package init(
        incarnation: UInt64 = 0,
        term: Term
    ) {
        self.incarnation = incarnation
        self.term = term
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.term)
        writer.plain(1, self.incarnation)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.incarnation = try reader.plain(1)
        self.term = try reader.plain(2)
    }
}

/// The inputs for generating the Message-IDs of outgoing email.
package struct MailContext: Hashable, Sendable, ProtoMessage {
    /// The company's email domain, which Message-IDs end with.
    package var domain: String
    /// A counter that increases with every restore from a backup. It keeps Message-IDs unique, because
    /// entry numbers may be reused after a restore.
    package var incarnation: UInt64

    package init(
        domain: String = "",
        incarnation: UInt64 = 0
    ) {
        self.domain = domain
        self.incarnation = incarnation
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.incarnation)
        writer.plain(1, self.domain)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.domain = try reader.plain(1)
        self.incarnation = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.domain.hasSameBytes(as: right.domain) else { return false }
        guard left.incarnation == right.incarnation else { return false }
        return true
    }
}

/// The delivery outcome of an email to a customer.
package struct DeliveryReport: Hashable, Sendable, ProtoMessage {
    /// The number of the history entry that was emailed.
    package var entry: UInt64
    /// The recipient's address.
    package var recipient: String
    /// The reason why delivery failed. Empty if the relay reported success.
    package var failure: String
    /// True if the case is waiting for this report, which applies only to the first report on a staff
    /// reply. False for an automatic acknowledgement, and for a bounce that arrives after the relay
    /// accepted the email.
    package var isAwaited: Bool
    /// True if the email was a staff reply rather than an automatic message.
    package var isAnswer: Bool

    package init(
        entry: UInt64 = 0,
        recipient: String = "",
        failure: String = "",
        isAwaited: Bool = false,
        isAnswer: Bool = false
    ) {
        self.entry = entry
        self.recipient = recipient
        self.failure = failure
        self.isAwaited = isAwaited
        self.isAnswer = isAnswer
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.isAnswer)
        writer.plain(4, self.isAwaited)
        writer.plain(3, self.failure)
        writer.plain(2, self.recipient)
        writer.plain(1, self.entry)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.recipient = try reader.plain(2)
        self.failure = try reader.plain(3)
        self.isAwaited = try reader.plain(4)
        self.isAnswer = try reader.plain(5)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.entry == right.entry else { return false }
        guard left.recipient.hasSameBytes(as: right.recipient) else { return false }
        guard left.failure.hasSameBytes(as: right.failure) else { return false }
        guard left.isAwaited == right.isAwaited else { return false }
        guard left.isAnswer == right.isAnswer else { return false }
        return true
    }
}

/// How long a shard keeps data that clients may request again. Set by `key-retention` and
/// `feed-retention`.
package struct Retention: Hashable, Sendable, ProtoMessage {
    /// The retention period of results stored under idempotency keys.
    package var keys: TimeSpan
    /// The retention period of feed items.
    package var feed: TimeSpan

    package init(
        keys: TimeSpan,
        feed: TimeSpan
    ) {
        self.keys = keys
        self.feed = feed
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.feed)
        writer.plain(1, self.keys)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.keys = try reader.plain(1)
        self.feed = try reader.plain(2)
    }
}

/// The result of an accepted command.
package struct CaseReceipt: Hashable, Sendable, ProtoMessage {
    package var id: CaseID
    /// The case's version after the command.
    package var version: UInt64
    /// The case's status after the command.
    package var status: CaseStatus
    /// The case's assignee after the command.
    package var assignee: UserID?
    /// The time of the command, by the shard's clock.
    package var createdAt: Timestamp
    /// The people whom a note names with @, but who may not read the case.
    package var notMentioned: [String]
    /// The case's number.
    package var number: CaseNumber
    /// True if the case was as the command asked for, so that nothing was written.
    package var unchanged: Bool

    package init(
        id: CaseID,
        version: UInt64 = 0,
        status: CaseStatus,
        assignee: UserID? = nil,
        createdAt: Timestamp,
        notMentioned: [String] = [],
        number: CaseNumber = .zero,
        unchanged: Bool = false
    ) {
        self.id = id
        self.version = version
        self.status = status
        self.assignee = assignee
        self.createdAt = createdAt
        self.notMentioned = notMentioned
        self.number = number
        self.unchanged = unchanged
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(460, self.unchanged)
        writer.repeated(240, self.notMentioned)
        writer.plain(6, self.number)
        writer.plain(5, self.createdAt)
        writer.optional(4, self.assignee)
        writer.plain(3, self.status)
        writer.plain(2, self.version)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.version = try reader.plain(2)
        self.status = try reader.plain(3)
        self.assignee = try reader.optional(4)
        self.createdAt = try reader.plain(5)
        self.number = try reader.plain(6)
        self.notMentioned = try reader.repeated(240)
        self.unchanged = try reader.plain(460)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.version == right.version else { return false }
        guard left.status == right.status else { return false }
        guard left.assignee == right.assignee else { return false }
        guard left.createdAt == right.createdAt else { return false }
        guard left.notMentioned.hasSameBytes(as: right.notMentioned) else { return false }
        guard left.number == right.number else { return false }
        guard left.unchanged == right.unchanged else { return false }
        return true
    }
}

/// The reason why a rule refused a command. The refusal is identical on every replica and is stored
/// under the idempotency key, so do not retry.
package enum CaseRefusal: Hashable, Sendable, ProtoMessage {
    /// The case does not exist, or the actor may not see it.
    case notFound
    /// The case's status does not allow the action.
    case wrongStatus(action: ActionName, status: CaseStatus)
    /// The actor's role does not allow the action.
    case wrongRole(action: ActionName, role: Role)
    /// The caller used an email link, which only allows reading, replying to and rating its case.
    /// The caller must sign in or contact the help desk.
    case notByLink(action: ActionName)
    /// Only the case's assignee may perform the action.
    case notAssignee(action: ActionName)
    /// The case belongs to another requester.
    case notRequester
    /// The case belongs to another team or queue.
    case wrongTeam(team: TeamID)
    /// A required field is missing.
    case missing(field: String)
    /// A field has an invalid value.
    case invalid(field: String, reason: String)
    /// A field exceeds `limit`, in bytes or items.
    case tooLong(field: String, limit: UInt32)
    /// The case has changed since the caller read it. Decide again based on version `current`.
    case staleVersion(current: UInt64)
    /// The target agent has been removed, is away, is in another team or has the wrong role.
    case unsuitableAgent(id: UserID, reason: String)
    /// The case was escalated to a supervisor.
    case needsSupervisor
    /// The agent would exceed their case limit.
    case overLimit(agent: UserID, maximum: UInt32)
    /// The action is not due yet.
    case notDue(dueAt: Timestamp)
    /// The action is allowed only once and has already been performed.
    case alreadyDone(action: ActionName)
    /// The idempotency key was already used for a different request.
    case keyReused
    /// The command comes from a coordinator of an older epoch.
    case staleEpoch
    /// The named assignee is present, so the case cannot be taken over. Ask the assignee or a supervisor.
    case assigneeActive(UserID)
    /// The queue is being removed. This refusal is not stored under the idempotency key, because it
    /// is temporary: the queue will soon be either reopened or gone.
    case queueClosed(QueueID)
    /// In this queue an AI agent may only write drafts, which humans send.
    case draftsOnly(QueueID)
    /// The customer cannot be reached: they have no known email address and cannot read the case on
    /// the web.
    case unreachable(action: ActionName)
    /// The source of a merge has changed since the target was linked. This refusal is not stored,
    /// and the merge begins again.
    case overtaken
    /// The case is as the command asks for. The shard writes nothing, and gives the caller the case's
    /// receipt in place of this refusal.
    case unchanged

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .notFound: 1
        case .wrongStatus: 2
        case .wrongRole: 3
        case .notByLink: 4
        case .notAssignee: 5
        case .notRequester: 6
        case .wrongTeam: 7
        case .missing: 8
        case .invalid: 9
        case .tooLong: 10
        case .staleVersion: 11
        case .unsuitableAgent: 12
        case .needsSupervisor: 13
        case .overLimit: 14
        case .notDue: 15
        case .alreadyDone: 16
        case .keyReused: 17
        case .staleEpoch: 18
        case .assigneeActive: 19
        case .queueClosed: 20
        case .draftsOnly: 21
        case .unreachable: 22
        case .overtaken: 140
        case .unchanged: 146
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .notFound:
            let end = writer.count
            writer.nest(1, since: end)
        case .wrongStatus(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        case .wrongRole(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(3, since: end)
        case .notByLink(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .notAssignee(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(5, since: end)
        case .notRequester:
            let end = writer.count
            writer.nest(6, since: end)
        case .wrongTeam(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(7, since: end)
        case .missing(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(8, since: end)
        case .invalid(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(9, since: end)
        case .tooLong(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(10, since: end)
        case .staleVersion(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(11, since: end)
        case .unsuitableAgent(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(12, since: end)
        case .needsSupervisor:
            let end = writer.count
            writer.nest(13, since: end)
        case .overLimit(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(14, since: end)
        case .notDue(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(15, since: end)
        case .alreadyDone(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(16, since: end)
        case .keyReused:
            let end = writer.count
            writer.nest(17, since: end)
        case .staleEpoch:
            let end = writer.count
            writer.nest(18, since: end)
        case .assigneeActive(let value19):
            writer.put(19, value19)
        case .queueClosed(let value20):
            writer.put(20, value20)
        case .draftsOnly(let value21):
            writer.put(21, value21)
        case .unreachable(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(22, since: end)
        case .overtaken:
            let end = writer.count
            writer.nest(140, since: end)
        case .unchanged:
            let end = writer.count
            writer.nest(146, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .notFound
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .wrongStatus(action: try reader.plain(1), status: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .wrongRole(action: try reader.plain(1), role: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .notByLink(action: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 5:
            let outer = try reader.enter()
            self = .notAssignee(action: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 6:
            let outer = try reader.enter()
            self = .notRequester
            try reader.leave(outer)
            try reader.advance()
        case 7:
            let outer = try reader.enter()
            self = .wrongTeam(team: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 8:
            let outer = try reader.enter()
            self = .missing(field: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 9:
            let outer = try reader.enter()
            self = .invalid(field: try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 10:
            let outer = try reader.enter()
            self = .tooLong(field: try reader.plain(1), limit: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 11:
            let outer = try reader.enter()
            self = .staleVersion(current: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 12:
            let outer = try reader.enter()
            self = .unsuitableAgent(id: try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 13:
            let outer = try reader.enter()
            self = .needsSupervisor
            try reader.leave(outer)
            try reader.advance()
        case 14:
            let outer = try reader.enter()
            self = .overLimit(agent: try reader.plain(1), maximum: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 15:
            let outer = try reader.enter()
            self = .notDue(dueAt: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 16:
            let outer = try reader.enter()
            self = .alreadyDone(action: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 17:
            let outer = try reader.enter()
            self = .keyReused
            try reader.leave(outer)
            try reader.advance()
        case 18:
            let outer = try reader.enter()
            self = .staleEpoch
            try reader.leave(outer)
            try reader.advance()
        case 19:
            self = .assigneeActive(try reader.take())
        case 20:
            self = .queueClosed(try reader.take())
        case 21:
            self = .draftsOnly(try reader.take())
        case 22:
            let outer = try reader.enter()
            self = .unreachable(action: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 140:
            let outer = try reader.enter()
            self = .overtaken
            try reader.leave(outer)
            try reader.advance()
        case 146:
            let outer = try reader.enter()
            self = .unchanged
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.wrongStatus(let left1, let left2), .wrongStatus(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.wrongRole(let left1, let left2), .wrongRole(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.notByLink(let left1), .notByLink(let right1)): return left1 == right1
        case (.notAssignee(let left1), .notAssignee(let right1)): return left1 == right1
        case (.wrongTeam(let left1), .wrongTeam(let right1)): return left1 == right1
        case (.missing(let left1), .missing(let right1)): return left1.hasSameBytes(as: right1)
        case (.invalid(let left1, let left2), .invalid(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        case (.tooLong(let left1, let left2), .tooLong(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.staleVersion(let left1), .staleVersion(let right1)): return left1 == right1
        case (.unsuitableAgent(let left1, let left2), .unsuitableAgent(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.overLimit(let left1, let left2), .overLimit(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.notDue(let left1), .notDue(let right1)): return left1 == right1
        case (.alreadyDone(let left1), .alreadyDone(let right1)): return left1 == right1
        case (.assigneeActive(let left19), .assigneeActive(let right19)): return left19 == right19
        case (.queueClosed(let left20), .queueClosed(let right20)): return left20 == right20
        case (.draftsOnly(let left21), .draftsOnly(let right21)): return left21 == right21
        case (.unreachable(let left1), .unreachable(let right1)): return left1 == right1
        default: return true
        }
    }
}
