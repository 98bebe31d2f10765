// Written by Protocol/generate from casecluster/node/case.proto. Do not edit.

import ClusterPrimitives

/// Where a case stands.
package enum CaseStatus: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// Waits in a queue for an owner.
    case new = 1
    /// Handed up to a human who has not yet taken it; no owner.
    case escalated = 2
    /// Has an owner who has not started.
    case assigned = 3
    /// Its owner works on it.
    case open = 4
    /// On hold for internal input.
    case parked = 5
    /// Waits for the customer or an external party.
    case pending = 6
    /// Solution sent; waits for the customer until due_at.
    case resolved = 7
    /// Finished.
    case closed = 8
    /// Moved to the archive in the night after closing.
    case archived = 9
    /// In the bin until due_at, for supervisors alone; then its content is erased, and the audit chain stays.
    case deleted = 10
}

/// In which capacity somebody acts.
package enum Role: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// The customer.
    case requester = 1
    /// A human who handles cases.
    case agent = 2
    /// Sees and manages every case.
    case supervisor = 3
    /// Reads everything in its teams, changes nothing.
    case reviewer = 4
    /// A program that handles incoming cases; never has the final say.
    case aiAgent = 5
    /// Manages the cluster and its directory; no rights on cases.
    case admin = 6
    /// The coordinator; never given to a token.
    case system = 7
    /// A channel that takes contacts in.
    case intake = 8
}

/// How urgent.
package enum Priority: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// Can wait.
    case low = 1
    /// The default.
    case normal = 2
    /// Before normal.
    case high = 3
    /// Before all.
    case urgent = 4
}

/// The way a contact came in.
package enum Channel: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// E-mail.
    case email = 1
    /// Web chat.
    case chat = 2
    /// Telephone.
    case call = 3
    /// A program through this protocol, or a form in front of it.
    case api = 4
}

/// How a case points at another.
package enum LinkKind: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// This case continues the other, which had ended.
    case followUpOf = 1
    /// Something to do with each other.
    case relatedTo = 2
    /// The other case continues this one.
    case followedUpBy = 3
}

/// The part that a sender other than the customer plays in one case. None of them gives access to anything.
package enum SenderKind: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// Unmarked: their mails move the case only if they answer one of ours.
    case other = 1
    /// The customer at another address: their mails move the case, and follow it up under the customer's name.
    case customer = 2
    /// A person who belongs to the matter: their mails move the case, and they get answers in copy.
    case participant = 3
    /// A machine: its mails are kept as notes and move nothing.
    case machine = 4
}

/// Why a case calls for help.
package enum HelpReason: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// The customer was promised an answer by now.
    case answerLate = 1
    /// They were promised a solution by now.
    case solutionLate = 2
    /// It is urgent.
    case urgent = 3
}

/// A name and a value.
package struct NamedValue: Hashable, Sendable, ProtoMessage {
    /// The name, at most 320 bytes.
    package var name: String
    /// The value, at most 4,096 bytes.
    package var value: String

    package init(
        _ name: String = "",
        _ value: String = ""
    ) {
        self.name = name
        self.value = value
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.value)
        writer.plain(1, self.name)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.name = try reader.plain(1)
        self.value = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.value.hasSameBytes(as: right.value) else { return false }
        return true
    }
}

/// The case's customer.
package struct Requester: Hashable, Sendable, ProtoMessage {
    /// A directory entry's name, or mailto:…, tel:…, visitor:…
    package var principal: PrincipalID
    /// As the person calls themselves; may be empty.
    package var name: String
    /// Where to answer by mail; may be empty.
    package var address: String
    /// E.164; may be empty.
    package var phone: String

    package init(
        principal: PrincipalID,
        name: String = "",
        address: String = "",
        phone: String = ""
    ) {
        self.principal = principal
        self.name = name
        self.address = address
        self.phone = phone
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.phone)
        writer.plain(3, self.address)
        writer.plain(2, self.name)
        writer.plain(1, self.principal)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.principal = try reader.plain(1)
        self.name = try reader.plain(2)
        self.address = try reader.plain(3)
        self.phone = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.principal == right.principal else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        guard left.address.hasSameBytes(as: right.address) else { return false }
        guard left.phone.hasSameBytes(as: right.phone) else { return false }
        return true
    }
}

/// By whom, why and to whom a case was handed up. Shown to staff only.
package struct Escalation: Hashable, Sendable, ProtoMessage {
    /// The principal who handed the case up.
    package var by: PrincipalID
    /// Why.
    package var reason: String
    /// To whom.
    package var target: EscalationTarget

    package init(
        by: PrincipalID,
        reason: String = "",
        target: EscalationTarget
    ) {
        self.by = by
        self.reason = reason
        self.target = target
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.target)
        writer.plain(2, self.reason)
        writer.plain(1, self.by)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.by = try reader.plain(1)
        self.reason = try reader.plain(2)
        self.target = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.by == right.by else { return false }
        guard left.reason.hasSameBytes(as: right.reason) else { return false }
        guard left.target == right.target else { return false }
        return true
    }
}

/// To whom a case is handed up.
package enum EscalationTarget: Hashable, Sendable, ProtoMessage {
    /// Any human of this queue's team.
    case queue(QueueID)
    /// Any human of this team.
    case team(TeamID)
    /// A supervisor; the value must be true.
    case supervisor

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .queue: 1
        case .team: 2
        case .supervisor: 3
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .queue(let value1):
            writer.put(1, value1)
        case .team(let value2):
            writer.put(2, value2)
        case .supervisor:
            writer.put(3, true)
        }
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        switch reader.field {
        case 1:
            self = .queue(try reader.take())
        case 2:
            self = .team(try reader.take())
        case 3:
            guard try reader.take() else { throw reader.fault("supervisor is false") }
            self = .supervisor
        default: throw reader.unexpected
        }
    }
}

/// The requester's word after the end.
package struct Survey: Hashable, Sendable, ProtoMessage {
    /// 1 to 5.
    package var rating: UInt8
    /// May be empty.
    package var text: String

    package init(
        rating: UInt8,
        text: String = ""
    ) {
        self.rating = rating
        self.text = text
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.text)
        writer.plain(1, self.rating)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.rating = try reader.plain(1)
        self.text = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.rating == right.rating else { return false }
        guard left.text.hasSameBytes(as: right.text) else { return false }
        return true
    }
}

/// A mail address that staff have marked on a case.
package struct Sender: Hashable, Sendable, ProtoMessage {
    /// The bare address.
    package var address: String
    /// Its part.
    package var kind: SenderKind

    package init(
        address: String = "",
        kind: SenderKind
    ) {
        self.address = address
        self.kind = kind
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.kind)
        writer.plain(1, self.address)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.address = try reader.plain(1)
        self.kind = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.address.hasSameBytes(as: right.address) else { return false }
        guard left.kind == right.kind else { return false }
        return true
    }
}

/// A reviewer's judgement of a conversation. Customers never see it, and nobody's work depends on it.
package struct Review: Hashable, Sendable, ProtoMessage {
    /// 1 (poor) to 5 (excellent).
    package var mark: UInt32
    /// At most 4,096 bytes; may be empty.
    package var remarks: String

    package init(
        mark: UInt32 = 0,
        remarks: String = ""
    ) {
        self.mark = mark
        self.remarks = remarks
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.remarks)
        writer.plain(1, self.mark)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.mark = try reader.plain(1)
        self.remarks = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.mark == right.mark else { return false }
        guard left.remarks.hasSameBytes(as: right.remarks) else { return false }
        return true
    }
}

/// The two things that a customer waits for.
package enum ServiceGoal: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// The next word of staff.
    case answer = 1
    /// The end of their trouble.
    case solution = 2
}

/// A promise that a queue can make to its customers.
package enum ServicePromise: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// The first word of staff.
    case firstAnswer = 1
    /// Each later one, from the customer's word on.
    case nextAnswer = 2
    /// A solution. The time in which a case is parked or pending does not count.
    case solution = 3
}

/// One case as the state machine holds it. Messages and notes are entries of its history, not in here.
///
/// Invariants: an owner where `status.hasOwner`, none in new and escalated (after the end the last one stays named, for
/// the figures); `dueAt` exactly while resolved or waiting for the customer with nothing undelivered (close, no answer),
/// parked (resume, no answer), or ringing at its owner (decline); `version` counts accepted commands. In the bin
/// everything stays as it was.
package struct CaseRecord: Hashable, Sendable, ProtoMessage {
    /// Its name; says its shard.
    package var id: CaseID
    /// One more with every accepted command; the creation is 1.
    package var version: UInt64
    /// The version after the last change that somebody may have to know of: all but deliveries.
    package var changeVersion: UInt64
    package var status: CaseStatus
    package var title: String
    package var requester: Requester
    /// How the first contact came in.
    package var channel: Channel
    /// The address, number, widget and the like of the first contact.
    package var channelInfo: [NamedValue]
    /// When it was made.
    package var createdAt: Timestamp
    /// When it last changed.
    package var updatedAt: Timestamp
    /// Responsible, or last responsible where the case has ended; nil in new and escalated.
    package var owner: PrincipalID?
    /// The owner's role when it became owner: a human's or an AI agent's.
    package var ownerRole: Role?
    /// Grows with every change of owner, also to none.
    package var ownershipVersion: UInt64
    /// Where it waits, or waited.
    package var queue: QueueID
    /// The queue's team; decides which agents see it.
    package var team: TeamID
    package var priority: Priority
    /// Sorted by Unicode scalars, no duplicates.
    package var tags: [String]
    /// Sorted by name, no duplicates.
    package var fields: [NamedValue]
    /// In the order made.
    package var links: [CaseLink]
    /// Set while escalated, and while assigned from escalated (a decline goes back there).
    package var escalation: Escalation?
    /// While assigned: the status it was assigned from, where a decline brings it back to.
    package var assignedFrom: CaseStatus?
    /// The agent who declined last, and is not offered the case next.
    package var declinedBy: PrincipalID?
    /// Since when it waits in its queue: its place. Kept by a decline.
    package var queuedAt: Timestamp
    /// The role of an owner who was not there, from whom it came back: it goes first in its queue, and after an AI agent
    /// it is for people. Until somebody starts on it.
    package var returnedFrom: Role?
    /// Since when it is before its owner again by itself, as after parking; nil once they have done something about it.
    package var backSince: Timestamp?
    /// Why it is parked.
    package var parkedReason: String?
    /// Set while the case is pending.
    package var pendingReason: PendingReason?
    /// The instant of the resolve that still stands.
    package var resolvedAt: Timestamp?
    /// How long that resolve waits for the customer, from the last word that reached them.
    package var reopenWindow: TimeSpan?
    /// When a public word of staff last reached the customer.
    package var lastWordAt: Timestamp?
    /// Answers of staff that are on their way by mail.
    package var undelivered: UInt32
    /// The last entry before the solution that stands: what was written later starts the wait for the customer anew when
    /// it arrives. 0 without one.
    package var solutionAfter: UInt64
    /// The solution that stood until the customer wrote; nil once staff have answered that.
    package var answeredSolution: AnsweredSolution?
    /// The customer's last word was that the solution does not help.
    package var isRejected: Bool
    /// After a thank-you a resolved case stays so until then at least.
    package var closesNotBefore: Timestamp?
    /// The last public message. Staff only.
    package var lastMessage: LastMessage?
    /// The wait that may never end; nil in every other status than pending, and parked without a time.
    package var silence: Silence?
    /// The mail server called the last mail in the customer's name forged: nothing is sent there by itself.
    package var isForged: Bool
    /// It came back since no answer came, and nobody has said anything since.
    package var isUnanswered: Bool
    /// When the coordinator has something to do here.
    package var dueAt: Timestamp?
    /// When it closed.
    package var closedAt: Timestamp?
    /// When it was archived.
    package var archivedAt: Timestamp?
    /// How often it came back from resolved.
    package var reopenCount: UInt32
    /// The customer wrote again before anybody had answered.
    package var hasAskedTwice: Bool
    /// Texts of people of staff to the customer.
    package var answers: UInt32
    /// Staff have spoken with the customer, in a call or chat.
    package var hasSpoken: Bool
    /// The first human who worked on it as its owner.
    package var firstWorker: PrincipalID?
    /// Others did so after them, or it was transferred.
    package var wasHandedOn: Bool
    /// When staff first wrote to the requester.
    package var firstResponseAt: Timestamp?
    /// Entries of the history so far.
    package var entryCount: UInt64
    /// The last link of the audit chain.
    package var auditHead: SHA256Digest
    /// The requester's word after the end.
    package var survey: Survey?
    /// While new: queues of other teams that the first contact was sent to as well. Their agents may read it, and take it
    /// into their own.
    package var alsoFor: [QueueFacts]
    /// Since when its owner has it.
    package var ownedSince: Timestamp?
    /// Since when the customer waits for a word of staff; nil while it is theirs to say something.
    package var waitsSince: Timestamp?
    /// Since when it is neither parked, pending nor solved; nil while it is one of them.
    package var workedOnSince: Timestamp?
    /// How long that was before, in opening time of its queues.
    package var workTime: TimeSpan
    /// The answer that was promised.
    package var answerClock: ServiceClock?
    /// The solution that was promised.
    package var solutionClock: ServiceClock?
    /// The entry with what an AI agent suggests to answer, until the next suggestion or an answer; 0 for none.
    package var draftEntry: UInt64
    /// While it is in the bin. A deleted case without it was erased.
    package var deletion: Deletion?
    /// Its requester took it off their page.
    package var isWithdrawn: Bool
    /// Mail addresses that get answers in copy: those that the customer's last mail went to as well, as staff have changed
    /// them since.
    package var copies: [String]
    /// Its customer wrote something beside "It works", which closed it, and nobody of staff has read that.
    package var isUnread: Bool
    /// Calls for help whose reason still holds.
    package var helpCalls: [HelpCall]
    /// While nobody has begun on it where somebody moved it: how to take that back.
    package var moved: QueueMove?
    /// The senders that staff have marked, each address once.
    package var senders: [Sender]
    /// The latest review.
    package var review: Review?

    package init(
        id: CaseID,
        version: UInt64 = 0,
        changeVersion: UInt64 = 0,
        status: CaseStatus,
        title: String = "",
        requester: Requester,
        channel: Channel,
        channelInfo: [NamedValue] = [],
        createdAt: Timestamp,
        updatedAt: Timestamp,
        owner: PrincipalID? = nil,
        ownerRole: Role? = nil,
        ownershipVersion: UInt64 = 0,
        queue: QueueID,
        team: TeamID,
        priority: Priority,
        tags: [String] = [],
        fields: [NamedValue] = [],
        links: [CaseLink] = [],
        escalation: Escalation? = nil,
        assignedFrom: CaseStatus? = nil,
        declinedBy: PrincipalID? = nil,
        queuedAt: Timestamp,
        returnedFrom: Role? = nil,
        backSince: Timestamp? = nil,
        parkedReason: String? = nil,
        pendingReason: PendingReason? = nil,
        resolvedAt: Timestamp? = nil,
        reopenWindow: TimeSpan? = nil,
        lastWordAt: Timestamp? = nil,
        undelivered: UInt32 = 0,
        solutionAfter: UInt64 = 0,
        answeredSolution: AnsweredSolution? = nil,
        isRejected: Bool = false,
        closesNotBefore: Timestamp? = nil,
        lastMessage: LastMessage? = nil,
        silence: Silence? = nil,
        isForged: Bool = false,
        isUnanswered: Bool = false,
        dueAt: Timestamp? = nil,
        closedAt: Timestamp? = nil,
        archivedAt: Timestamp? = nil,
        reopenCount: UInt32 = 0,
        hasAskedTwice: Bool = false,
        answers: UInt32 = 0,
        hasSpoken: Bool = false,
        firstWorker: PrincipalID? = nil,
        wasHandedOn: Bool = false,
        firstResponseAt: Timestamp? = nil,
        entryCount: UInt64 = 0,
        auditHead: SHA256Digest = .zero,
        survey: Survey? = nil,
        alsoFor: [QueueFacts] = [],
        ownedSince: Timestamp? = nil,
        waitsSince: Timestamp? = nil,
        workedOnSince: Timestamp? = nil,
        workTime: TimeSpan = .seconds(0),
        answerClock: ServiceClock? = nil,
        solutionClock: ServiceClock? = nil,
        draftEntry: UInt64 = 0,
        deletion: Deletion? = nil,
        isWithdrawn: Bool = false,
        copies: [String] = [],
        isUnread: Bool = false,
        helpCalls: [HelpCall] = [],
        moved: QueueMove? = nil,
        senders: [Sender] = [],
        review: Review? = nil
    ) {
        self.id = id
        self.version = version
        self.changeVersion = changeVersion
        self.status = status
        self.title = title
        self.requester = requester
        self.channel = channel
        self.channelInfo = channelInfo
        self.createdAt = createdAt
        self.updatedAt = updatedAt
        self.owner = owner
        self.ownerRole = ownerRole
        self.ownershipVersion = ownershipVersion
        self.queue = queue
        self.team = team
        self.priority = priority
        self.tags = tags
        self.fields = fields
        self.links = links
        self.escalation = escalation
        self.assignedFrom = assignedFrom
        self.declinedBy = declinedBy
        self.queuedAt = queuedAt
        self.returnedFrom = returnedFrom
        self.backSince = backSince
        self.parkedReason = parkedReason
        self.pendingReason = pendingReason
        self.resolvedAt = resolvedAt
        self.reopenWindow = reopenWindow
        self.lastWordAt = lastWordAt
        self.undelivered = undelivered
        self.solutionAfter = solutionAfter
        self.answeredSolution = answeredSolution
        self.isRejected = isRejected
        self.closesNotBefore = closesNotBefore
        self.lastMessage = lastMessage
        self.silence = silence
        self.isForged = isForged
        self.isUnanswered = isUnanswered
        self.dueAt = dueAt
        self.closedAt = closedAt
        self.archivedAt = archivedAt
        self.reopenCount = reopenCount
        self.hasAskedTwice = hasAskedTwice
        self.answers = answers
        self.hasSpoken = hasSpoken
        self.firstWorker = firstWorker
        self.wasHandedOn = wasHandedOn
        self.firstResponseAt = firstResponseAt
        self.entryCount = entryCount
        self.auditHead = auditHead
        self.survey = survey
        self.alsoFor = alsoFor
        self.ownedSince = ownedSince
        self.waitsSince = waitsSince
        self.workedOnSince = workedOnSince
        self.workTime = workTime
        self.answerClock = answerClock
        self.solutionClock = solutionClock
        self.draftEntry = draftEntry
        self.deletion = deletion
        self.isWithdrawn = isWithdrawn
        self.copies = copies
        self.isUnread = isUnread
        self.helpCalls = helpCalls
        self.moved = moved
        self.senders = senders
        self.review = review
    }

    /// A copy of the fields that the customer may read.
    package var customerFields: Self {
        Self(
            id: id,
            version: version,
            status: status,
            title: title,
            requester: requester,
            channel: channel,
            channelInfo: channelInfo,
            createdAt: createdAt,
            updatedAt: updatedAt,
            owner: owner,
            queue: queue,
            team: team,
            priority: priority,
            links: links,
            queuedAt: queuedAt,
            resolvedAt: resolvedAt,
            dueAt: dueAt,
            closedAt: closedAt,
            archivedAt: archivedAt,
            reopenCount: reopenCount,
            firstResponseAt: firstResponseAt,
            entryCount: entryCount,
            survey: survey
        )
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(68, self.review)
        writer.repeated(67, self.senders)
        writer.optional(66, self.moved)
        writer.repeated(65, self.helpCalls)
        writer.plain(64, self.isUnread)
        writer.repeated(63, self.copies)
        writer.plain(62, self.isWithdrawn)
        writer.optional(61, self.deletion)
        writer.plain(60, self.draftEntry)
        writer.optional(59, self.solutionClock)
        writer.optional(58, self.answerClock)
        writer.plain(57, self.workTime)
        writer.optional(56, self.workedOnSince)
        writer.optional(55, self.waitsSince)
        writer.optional(54, self.ownedSince)
        writer.repeated(53, self.alsoFor)
        writer.optional(52, self.survey)
        writer.plain(51, self.auditHead)
        writer.plain(50, self.entryCount)
        writer.optional(49, self.firstResponseAt)
        writer.plain(48, self.wasHandedOn)
        writer.optional(47, self.firstWorker)
        writer.plain(46, self.hasSpoken)
        writer.plain(45, self.answers)
        writer.plain(44, self.hasAskedTwice)
        writer.plain(43, self.reopenCount)
        writer.optional(42, self.archivedAt)
        writer.optional(41, self.closedAt)
        writer.optional(40, self.dueAt)
        writer.plain(39, self.isUnanswered)
        writer.plain(38, self.isForged)
        writer.optional(37, self.silence)
        writer.optional(36, self.lastMessage)
        writer.optional(35, self.closesNotBefore)
        writer.plain(34, self.isRejected)
        writer.optional(33, self.answeredSolution)
        writer.plain(32, self.solutionAfter)
        writer.plain(31, self.undelivered)
        writer.optional(30, self.lastWordAt)
        writer.optional(29, self.reopenWindow)
        writer.optional(28, self.resolvedAt)
        writer.optional(27, self.pendingReason)
        writer.optional(26, self.parkedReason)
        writer.optional(25, self.backSince)
        writer.optional(24, self.returnedFrom)
        writer.plain(23, self.queuedAt)
        writer.optional(22, self.declinedBy)
        writer.optional(21, self.assignedFrom)
        writer.optional(20, self.escalation)
        writer.repeated(19, self.links)
        writer.repeated(18, self.fields)
        writer.repeated(17, self.tags)
        writer.plain(16, self.priority)
        writer.plain(15, self.team)
        writer.plain(14, self.queue)
        writer.plain(13, self.ownershipVersion)
        writer.optional(12, self.ownerRole)
        writer.optional(11, self.owner)
        writer.plain(10, self.updatedAt)
        writer.plain(9, self.createdAt)
        writer.repeated(8, self.channelInfo)
        writer.plain(7, self.channel)
        writer.plain(6, self.requester)
        writer.plain(5, self.title)
        writer.plain(4, self.status)
        writer.plain(3, self.changeVersion)
        writer.plain(2, self.version)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.id = try reader.plain(1)
        self.version = try reader.plain(2)
        self.changeVersion = try reader.plain(3)
        self.status = try reader.plain(4)
        self.title = try reader.plain(5)
        self.requester = try reader.plain(6)
        self.channel = try reader.plain(7)
        self.channelInfo = try reader.repeated(8)
        self.createdAt = try reader.plain(9)
        self.updatedAt = try reader.plain(10)
        self.owner = try reader.optional(11)
        self.ownerRole = try reader.optional(12)
        self.ownershipVersion = try reader.plain(13)
        self.queue = try reader.plain(14)
        self.team = try reader.plain(15)
        self.priority = try reader.plain(16)
        self.tags = try reader.repeated(17)
        self.fields = try reader.repeated(18)
        self.links = try reader.repeated(19)
        self.escalation = try reader.optional(20)
        self.assignedFrom = try reader.optional(21)
        self.declinedBy = try reader.optional(22)
        self.queuedAt = try reader.plain(23)
        self.returnedFrom = try reader.optional(24)
        self.backSince = try reader.optional(25)
        self.parkedReason = try reader.optional(26)
        self.pendingReason = try reader.optional(27)
        self.resolvedAt = try reader.optional(28)
        self.reopenWindow = try reader.optional(29)
        self.lastWordAt = try reader.optional(30)
        self.undelivered = try reader.plain(31)
        self.solutionAfter = try reader.plain(32)
        self.answeredSolution = try reader.optional(33)
        self.isRejected = try reader.plain(34)
        self.closesNotBefore = try reader.optional(35)
        self.lastMessage = try reader.optional(36)
        self.silence = try reader.optional(37)
        self.isForged = try reader.plain(38)
        self.isUnanswered = try reader.plain(39)
        self.dueAt = try reader.optional(40)
        self.closedAt = try reader.optional(41)
        self.archivedAt = try reader.optional(42)
        self.reopenCount = try reader.plain(43)
        self.hasAskedTwice = try reader.plain(44)
        self.answers = try reader.plain(45)
        self.hasSpoken = try reader.plain(46)
        self.firstWorker = try reader.optional(47)
        self.wasHandedOn = try reader.plain(48)
        self.firstResponseAt = try reader.optional(49)
        self.entryCount = try reader.plain(50)
        self.auditHead = try reader.plain(51)
        self.survey = try reader.optional(52)
        self.alsoFor = try reader.repeated(53)
        self.ownedSince = try reader.optional(54)
        self.waitsSince = try reader.optional(55)
        self.workedOnSince = try reader.optional(56)
        self.workTime = try reader.plain(57)
        self.answerClock = try reader.optional(58)
        self.solutionClock = try reader.optional(59)
        self.draftEntry = try reader.plain(60)
        self.deletion = try reader.optional(61)
        self.isWithdrawn = try reader.plain(62)
        self.copies = try reader.repeated(63)
        self.isUnread = try reader.plain(64)
        self.helpCalls = try reader.repeated(65)
        self.moved = try reader.optional(66)
        self.senders = try reader.repeated(67)
        self.review = try reader.optional(68)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.id == right.id else { return false }
        guard left.version == right.version else { return false }
        guard left.changeVersion == right.changeVersion else { return false }
        guard left.status == right.status else { return false }
        guard left.title.hasSameBytes(as: right.title) else { return false }
        guard left.requester == right.requester else { return false }
        guard left.channel == right.channel else { return false }
        guard left.channelInfo == right.channelInfo else { return false }
        guard left.createdAt == right.createdAt else { return false }
        guard left.updatedAt == right.updatedAt else { return false }
        guard left.owner == right.owner else { return false }
        guard left.ownerRole == right.ownerRole else { return false }
        guard left.ownershipVersion == right.ownershipVersion else { return false }
        guard left.queue == right.queue else { return false }
        guard left.team == right.team else { return false }
        guard left.priority == right.priority else { return false }
        guard left.tags.hasSameBytes(as: right.tags) else { return false }
        guard left.fields == right.fields else { return false }
        guard left.links == right.links else { return false }
        guard left.escalation == right.escalation else { return false }
        guard left.assignedFrom == right.assignedFrom else { return false }
        guard left.declinedBy == right.declinedBy else { return false }
        guard left.queuedAt == right.queuedAt else { return false }
        guard left.returnedFrom == right.returnedFrom else { return false }
        guard left.backSince == right.backSince else { return false }
        guard left.parkedReason.hasSameBytes(as: right.parkedReason) else { return false }
        guard left.pendingReason == right.pendingReason else { return false }
        guard left.resolvedAt == right.resolvedAt else { return false }
        guard left.reopenWindow == right.reopenWindow else { return false }
        guard left.lastWordAt == right.lastWordAt else { return false }
        guard left.undelivered == right.undelivered else { return false }
        guard left.solutionAfter == right.solutionAfter else { return false }
        guard left.answeredSolution == right.answeredSolution else { return false }
        guard left.isRejected == right.isRejected else { return false }
        guard left.closesNotBefore == right.closesNotBefore else { return false }
        guard left.lastMessage == right.lastMessage else { return false }
        guard left.silence == right.silence else { return false }
        guard left.isForged == right.isForged else { return false }
        guard left.isUnanswered == right.isUnanswered else { return false }
        guard left.dueAt == right.dueAt else { return false }
        guard left.closedAt == right.closedAt else { return false }
        guard left.archivedAt == right.archivedAt else { return false }
        guard left.reopenCount == right.reopenCount else { return false }
        guard left.hasAskedTwice == right.hasAskedTwice else { return false }
        guard left.answers == right.answers else { return false }
        guard left.hasSpoken == right.hasSpoken else { return false }
        guard left.firstWorker == right.firstWorker else { return false }
        guard left.wasHandedOn == right.wasHandedOn else { return false }
        guard left.firstResponseAt == right.firstResponseAt else { return false }
        guard left.entryCount == right.entryCount else { return false }
        guard left.auditHead == right.auditHead else { return false }
        guard left.survey == right.survey else { return false }
        guard left.alsoFor == right.alsoFor else { return false }
        guard left.ownedSince == right.ownedSince else { return false }
        guard left.waitsSince == right.waitsSince else { return false }
        guard left.workedOnSince == right.workedOnSince else { return false }
        guard left.workTime == right.workTime else { return false }
        guard left.answerClock == right.answerClock else { return false }
        guard left.solutionClock == right.solutionClock else { return false }
        guard left.draftEntry == right.draftEntry else { return false }
        guard left.deletion == right.deletion else { return false }
        guard left.isWithdrawn == right.isWithdrawn else { return false }
        guard left.copies.hasSameBytes(as: right.copies) else { return false }
        guard left.isUnread == right.isUnread else { return false }
        guard left.helpCalls == right.helpCalls else { return false }
        guard left.moved == right.moved else { return false }
        guard left.senders == right.senders else { return false }
        guard left.review == right.review else { return false }
        return true
    }

    package var versionNeeded: ClusterVersion {
        var needed = ClusterVersion.first
        for item in self.links { needed = max(needed, item.versionNeeded) }
        if !self.senders.isEmpty { needed = max(needed, 2) }
        if self.review != nil { needed = max(needed, 2) }
        return needed
    }
}

/// A pointer to another case.
package struct CaseLink: Hashable, Sendable, ProtoMessage {
    package var kind: LinkKind
    package var other: CaseID
    /// The entry that was split off as the other case; else 0.
    package var entry: UInt64

    package init(
        kind: LinkKind,
        other: CaseID,
        entry: UInt64 = 0
    ) {
        self.kind = kind
        self.other = other
        self.entry = entry
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.entry)
        writer.plain(2, self.other)
        writer.plain(1, self.kind)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.kind = try reader.plain(1)
        self.other = try reader.plain(2)
        self.entry = try reader.plain(3)
    }

    package var versionNeeded: ClusterVersion {
        var needed = ClusterVersion.first
        if !self.entry.isProtoDefault { needed = max(needed, 2) }
        return needed
    }
}

/// A queue as the directory had it when the command was checked.
package struct QueueFacts: Hashable, Sendable, ProtoMessage {
    package var id: QueueID
    package var team: TeamID

    package init(
        id: QueueID,
        team: TeamID
    ) {
        self.id = id
        self.team = team
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.team)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.id = try reader.plain(1)
        self.team = try reader.plain(2)
    }
}

/// The party that a pending case waits for.
package enum PendingReason: Hashable, Sendable, ProtoMessage {
    /// The requester's answer.
    case requester
    /// An external party: who (an address where known), and why.
    case external(party: String, reason: String)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .requester: 1
        case .external: 2
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .requester:
            let end = writer.count
            writer.nest(1, since: end)
        case .external(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .requester
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .external(party: try reader.plain(1), reason: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.external(let left1, let left2), .external(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2)
        default: return true
        }
    }
}

/// How a case came into the bin.
package struct Deletion: Hashable, Sendable, ProtoMessage {
    /// The status that a restore brings it back to.
    package var from: CaseStatus
    package var at: Timestamp

    package init(
        from: CaseStatus,
        at: Timestamp
    ) {
        self.from = from
        self.at = at
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.at)
        writer.plain(1, self.from)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.from = try reader.plain(1)
        self.at = try reader.plain(2)
    }
}

/// The last public word on a case, for lists: who waits for whom is seen at a glance.
package struct LastMessage: Hashable, Sendable, ProtoMessage {
    /// Its first words, in one line.
    package var text: String
    /// The speaker; of somebody else's mail the bare address, of staff in a chat their name there. Empty for what staff
    /// have written down of the customer's words.
    package var from: PrincipalID
    /// It counts as the customer's, and is not staff's.
    package var isCustomers: Bool
    package var at: Timestamp

    package init(
        text: String = "",
        from: PrincipalID,
        isCustomers: Bool = false,
        at: Timestamp
    ) {
        self.text = text
        self.from = from
        self.isCustomers = isCustomers
        self.at = at
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.at)
        writer.plain(3, self.isCustomers)
        writer.plain(2, self.from)
        writer.plain(1, self.text)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.text = try reader.plain(1)
        self.from = try reader.plain(2)
        self.isCustomers = try reader.plain(3)
        self.at = try reader.plain(4)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.text.hasSameBytes(as: right.text) else { return false }
        guard left.from == right.from else { return false }
        guard left.isCustomers == right.isCustomers else { return false }
        guard left.at == right.at else { return false }
        return true
    }
}

/// A solution that the customer has answered, while staff have said nothing since: it may have been thanks.
package struct AnsweredSolution: Hashable, Sendable, ProtoMessage {
    /// When it was proposed.
    package var at: Timestamp
    /// How long it waits for the customer.
    package var reopenWindow: TimeSpan
    /// The last entry before it.
    package var after: UInt64

    package init(
        at: Timestamp,
        reopenWindow: TimeSpan,
        after: UInt64 = 0
    ) {
        self.at = at
        self.reopenWindow = reopenWindow
        self.after = after
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.after)
        writer.plain(2, self.reopenWindow)
        writer.plain(1, self.at)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.at = try reader.plain(1)
        self.reopenWindow = try reader.plain(2)
        self.after = try reader.plain(3)
    }
}

/// A wait that may never end: for an answer, or after parking without a time.
package struct Silence: Hashable, Sendable, ProtoMessage {
    /// Since when.
    package var since: Timestamp
    /// If the customer doesn't answer it is solved, and waits so long for them then; nil where it comes back to work.
    package var solvedFor: TimeSpan?
    /// The customer has been reminded.
    package var isReminded: Bool
    /// When that is due.
    package var remindAt: Timestamp?
    /// The domain of the Message-ID that the last word to the customer left under; empty where it went by no mail.
    package var mailDomain: String

    package init(
        since: Timestamp,
        solvedFor: TimeSpan? = nil,
        isReminded: Bool = false,
        remindAt: Timestamp? = nil,
        mailDomain: String = ""
    ) {
        self.since = since
        self.solvedFor = solvedFor
        self.isReminded = isReminded
        self.remindAt = remindAt
        self.mailDomain = mailDomain
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.mailDomain)
        writer.optional(4, self.remindAt)
        writer.plain(3, self.isReminded)
        writer.optional(2, self.solvedFor)
        writer.plain(1, self.since)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.since = try reader.plain(1)
        self.solvedFor = try reader.optional(2)
        self.isReminded = try reader.plain(3)
        self.remindAt = try reader.optional(4)
        self.mailDomain = try reader.plain(5)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.since == right.since else { return false }
        guard left.solvedFor == right.solvedFor else { return false }
        guard left.isReminded == right.isReminded else { return false }
        guard left.remindAt == right.remindAt else { return false }
        guard left.mailDomain.hasSameBytes(as: right.mailDomain) else { return false }
        return true
    }
}

/// A rule's call for help. Nobody loses the case by it: supervisors hear of it, and it comes first among its priority.
package struct HelpCall: Hashable, Sendable, ProtoMessage {
    package var reason: HelpReason
    package var since: Timestamp
    /// A supervisor has said so, or an urgent case has its answer. It stays here for as long as the reason does: a case
    /// calls once for each.
    package var isOver: Bool

    package init(
        reason: HelpReason,
        since: Timestamp,
        isOver: Bool = false
    ) {
        self.reason = reason
        self.since = since
        self.isOver = isOver
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.isOver)
        writer.plain(2, self.since)
        writer.plain(1, self.reason)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.reason = try reader.plain(1)
        self.since = try reader.plain(2)
        self.isOver = try reader.plain(3)
    }
}

/// How a case stood before somebody moved it to another queue. Until somebody has begun on it there, and for
/// `CaseLimits.takeBackTime`, whoever moved it sees it and can take it back, as it was.
package struct QueueMove: Hashable, Sendable, ProtoMessage {
    package var by: PrincipalID
    package var at: Timestamp
    package var status: CaseStatus
    package var owner: PrincipalID?
    package var ownerRole: Role?
    package var queue: QueueFacts
    /// Its place there.
    package var queuedAt: Timestamp
    package var returnedFrom: Role?
    package var alsoFor: [QueueFacts]
    package var escalation: Escalation?
    package var assignedFrom: CaseStatus?
    package var parkedReason: String?
    package var pendingReason: PendingReason?
    package var silence: Silence?
    package var dueAt: Timestamp?
    /// Had been transferred before.
    package var wasHandedOn: Bool

    package init(
        by: PrincipalID,
        at: Timestamp,
        status: CaseStatus,
        owner: PrincipalID? = nil,
        ownerRole: Role? = nil,
        queue: QueueFacts,
        queuedAt: Timestamp,
        returnedFrom: Role? = nil,
        alsoFor: [QueueFacts] = [],
        escalation: Escalation? = nil,
        assignedFrom: CaseStatus? = nil,
        parkedReason: String? = nil,
        pendingReason: PendingReason? = nil,
        silence: Silence? = nil,
        dueAt: Timestamp? = nil,
        wasHandedOn: Bool = false
    ) {
        self.by = by
        self.at = at
        self.status = status
        self.owner = owner
        self.ownerRole = ownerRole
        self.queue = queue
        self.queuedAt = queuedAt
        self.returnedFrom = returnedFrom
        self.alsoFor = alsoFor
        self.escalation = escalation
        self.assignedFrom = assignedFrom
        self.parkedReason = parkedReason
        self.pendingReason = pendingReason
        self.silence = silence
        self.dueAt = dueAt
        self.wasHandedOn = wasHandedOn
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(16, self.wasHandedOn)
        writer.optional(15, self.dueAt)
        writer.optional(14, self.silence)
        writer.optional(13, self.pendingReason)
        writer.optional(12, self.parkedReason)
        writer.optional(11, self.assignedFrom)
        writer.optional(10, self.escalation)
        writer.repeated(9, self.alsoFor)
        writer.optional(8, self.returnedFrom)
        writer.plain(7, self.queuedAt)
        writer.plain(6, self.queue)
        writer.optional(5, self.ownerRole)
        writer.optional(4, self.owner)
        writer.plain(3, self.status)
        writer.plain(2, self.at)
        writer.plain(1, self.by)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.by = try reader.plain(1)
        self.at = try reader.plain(2)
        self.status = try reader.plain(3)
        self.owner = try reader.optional(4)
        self.ownerRole = try reader.optional(5)
        self.queue = try reader.plain(6)
        self.queuedAt = try reader.plain(7)
        self.returnedFrom = try reader.optional(8)
        self.alsoFor = try reader.repeated(9)
        self.escalation = try reader.optional(10)
        self.assignedFrom = try reader.optional(11)
        self.parkedReason = try reader.optional(12)
        self.pendingReason = try reader.optional(13)
        self.silence = try reader.optional(14)
        self.dueAt = try reader.optional(15)
        self.wasHandedOn = try reader.plain(16)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.by == right.by else { return false }
        guard left.at == right.at else { return false }
        guard left.status == right.status else { return false }
        guard left.owner == right.owner else { return false }
        guard left.ownerRole == right.ownerRole else { return false }
        guard left.queue == right.queue else { return false }
        guard left.queuedAt == right.queuedAt else { return false }
        guard left.returnedFrom == right.returnedFrom else { return false }
        guard left.alsoFor == right.alsoFor else { return false }
        guard left.escalation == right.escalation else { return false }
        guard left.assignedFrom == right.assignedFrom else { return false }
        guard left.parkedReason.hasSameBytes(as: right.parkedReason) else { return false }
        guard left.pendingReason == right.pendingReason else { return false }
        guard left.silence == right.silence else { return false }
        guard left.dueAt == right.dueAt else { return false }
        guard left.wasHandedOn == right.wasHandedOn else { return false }
        return true
    }
}

/// A promise that runs, or stands while nobody can keep it.
package struct ServiceClock: Hashable, Sendable, ProtoMessage {
    /// The mark that the clock has put on its case.
    package enum Stage: UInt8, CaseIterable, Sendable, ProtoWrapper {
        package typealias RawValue = UInt8

        /// Nothing yet.
        case running = 1
        /// Four fifths of the time are over.
        case near = 2
        /// All of it.
        case late = 3
    }

    /// When four fifths of the time are over.
    package var nearAt: Timestamp
    /// When all of it is; `.distantFuture` while the clock stands.
    package var dueAt: Timestamp
    package var stage: ServiceClock.Stage

    package init(
        nearAt: Timestamp,
        dueAt: Timestamp,
        stage: ServiceClock.Stage
    ) {
        self.nearAt = nearAt
        self.dueAt = dueAt
        self.stage = stage
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.stage)
        writer.plain(2, self.dueAt)
        writer.plain(1, self.nearAt)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.nearAt = try reader.plain(1)
        self.dueAt = try reader.plain(2)
        self.stage = try reader.plain(3)
    }
}

/// A promise with its time.
package struct ServiceLevel: Hashable, Sendable, ProtoMessage {
    package var promise: ServicePromise
    /// For cases of this priority; nil for those whose priority has no level of its own.
    package var priority: Priority?
    /// How soon, in opening time of the queue.
    package var within: TimeSpan

    package init(
        _ promise: ServicePromise,
        _ priority: Priority? = nil,
        within: TimeSpan
    ) {
        self.promise = promise
        self.priority = priority
        self.within = within
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.within)
        writer.optional(2, self.priority)
        writer.plain(1, self.promise)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.promise = try reader.plain(1)
        self.priority = try reader.optional(2)
        self.within = try reader.plain(3)
    }
}

/// A queue's promises and opening hours.
package struct QueueService: Hashable, Sendable, ProtoMessage {
    /// One a promise and priority at most.
    package var levels: [ServiceLevel]
    /// Only these hours count towards a promise.
    package var hours: OpeningHours
    /// A case whose time is over calls for help.
    package var callsForHelp: Bool
    /// Its way with customers who don't answer.
    package var silence: SilenceRule
    /// The queue's team, in a shard's copy: its cases follow it to another one. Nil elsewhere.
    package var team: TeamID?

    package init(
        levels: [ServiceLevel] = [],
        hours: OpeningHours = OpeningHours(),
        callsForHelp: Bool = false,
        silence: SilenceRule = SilenceRule(),
        team: TeamID? = nil
    ) {
        self.levels = levels
        self.hours = hours
        self.callsForHelp = callsForHelp
        self.silence = silence
        self.team = team
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(5, self.team)
        writer.plain(4, self.silence)
        writer.plain(3, self.callsForHelp)
        writer.plain(2, self.hours)
        writer.repeated(1, self.levels)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.levels = try reader.repeated(1)
        self.hours = try reader.plain(2)
        self.callsForHelp = try reader.plain(3)
        self.silence = try reader.plain(4)
        self.team = try reader.optional(5)
    }
}

/// A queue's way with customers who don't answer its questions.
package struct SilenceRule: Hashable, Sendable, ProtoMessage {
    /// How long after the question the customer is reminded, once; nil for never. Whole days are days on which the queue's
    /// people work, the rest is time in which it is open.
    package var remindsAfter: TimeSpan?
    /// The reminder's text; empty for the usual words.
    package var reminder: String
    /// How long, counted in the same way, until the case is back before its owner, or solved.
    package var endsAfter: TimeSpan
    /// It is solved then.
    package var solves: Bool
    /// The customer's notice in that case; empty for the usual words.
    package var farewell: String

    package init(
        remindsAfter: TimeSpan? = .days(3),
        reminder: String = "",
        endsAfter: TimeSpan = .days(7),
        solves: Bool = false,
        farewell: String = ""
    ) {
        self.remindsAfter = remindsAfter
        self.reminder = reminder
        self.endsAfter = endsAfter
        self.solves = solves
        self.farewell = farewell
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.farewell)
        writer.plain(4, self.solves)
        writer.plain(3, self.endsAfter)
        writer.plain(2, self.reminder)
        writer.optional(1, self.remindsAfter)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.remindsAfter = try reader.optional(1)
        self.reminder = try reader.plain(2)
        self.endsAfter = try reader.plain(3)
        self.solves = try reader.plain(4)
        self.farewell = try reader.plain(5)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.remindsAfter == right.remindsAfter else { return false }
        guard left.reminder.hasSameBytes(as: right.reminder) else { return false }
        guard left.endsAfter == right.endsAfter else { return false }
        guard left.solves == right.solves else { return false }
        guard left.farewell.hasSameBytes(as: right.farewell) else { return false }
        return true
    }
}

/// When people work, with their zone's clocks by value: all replicas of a shard compute the same, whatever their
/// machines think of time zones.
package struct OpeningHours: Hashable, Sendable, ProtoMessage {
    /// A stretch of a day, in minutes since local midnight.
    package struct Opening: Hashable, Sendable, ProtoMessage {
        /// Its first minute.
        package var from: UInt16
        /// The first minute after it, up to 1,440.
        package var to: UInt16

        package init(
            from: UInt16,
            to: UInt16
        ) {
            self.from = from
            self.to = to
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.to)
            writer.plain(1, self.from)
        }

        package init(fields reader: inout ProtoReader) throws(DecodingFault) {
            self.from = try reader.plain(1)
            self.to = try reader.plain(2)
        }
    }

    /// One day of the week.
    package struct Day: Hashable, Sendable, ProtoMessage {
        /// Ascending.
        package var openings: [OpeningHours.Opening]

        package init(
            _ openings: [OpeningHours.Opening] = []
        ) {
            self.openings = openings
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(1, self.openings)
        }

        package init(fields reader: inout ProtoReader) throws(DecodingFault) {
            self.openings = try reader.repeated(1)
        }
    }

    /// How local clocks go from an instant on.
    package struct Offset: Hashable, Sendable, ProtoMessage {
        /// From then on.
        package var from: Timestamp
        /// How far they are ahead of UTC.
        package var ahead: TimeSpan

        package init(
            from: Timestamp,
            ahead: TimeSpan
        ) {
            self.from = from
            self.ahead = ahead
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.ahead)
            writer.plain(1, self.from)
        }

        package init(fields reader: inout ProtoReader) throws(DecodingFault) {
            self.from = try reader.plain(1)
            self.ahead = try reader.plain(2)
        }
    }

    /// As somebody wrote them: `mon-fri 08:00-17:00`.
    package var text: String
    /// The zone's name.
    package var zone: String
    /// Monday first, each day's stretches ascending; empty for always, holidays and all.
    package var week: [OpeningHours.Day]
    /// Days on which nobody works, counted from 1970-01-01. Ascending.
    package var holidays: [Int64]
    /// Ascending; the first one holds before it too.
    package var offsets: [OpeningHours.Offset]

    package init(
        text: String = "",
        zone: String = "",
        week: [OpeningHours.Day] = [],
        holidays: [Int64] = [],
        offsets: [OpeningHours.Offset] = []
    ) {
        self.text = text
        self.zone = zone
        self.week = week
        self.holidays = holidays
        self.offsets = offsets
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(5, self.offsets)
        writer.repeated(4, self.holidays)
        writer.repeated(3, self.week)
        writer.plain(2, self.zone)
        writer.plain(1, self.text)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.text = try reader.plain(1)
        self.zone = try reader.plain(2)
        self.week = try reader.repeated(3)
        self.holidays = try reader.repeated(4)
        self.offsets = try reader.repeated(5)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.text.hasSameBytes(as: right.text) else { return false }
        guard left.zone.hasSameBytes(as: right.zone) else { return false }
        guard left.week == right.week else { return false }
        guard left.holidays == right.holidays else { return false }
        guard left.offsets == right.offsets else { return false }
        return true
    }
}
