// Written by Protocol/generate from casecluster/node/history.proto. Do not edit.

import CaseAPI
import Primitives

/// One link in a case's audit chain, stored in the row of each change. It holds salted digests
/// instead of customer names and message texts, so that the chain can still be verified after those
/// are erased.
package struct AuditEntry: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var caseID: CaseID
        internal var version: UInt64
        internal var at: Timestamp
        internal var actor: UserID
        internal var role: Role
        internal var isByLink: Bool
        internal var action: ActionName
        internal var firstEntry: UInt64
        internal var entryCount: UInt32
        internal var publicEntryCount: UInt32
        internal var before: CaseOutline?
        internal var after: CaseOutline
        internal var dueAt: Timestamp?
        internal var publicDigest: SHA256Digest?
        internal var staffDigest: SHA256Digest?
        internal var previous: SHA256Digest
        internal var via: UserID?
        internal var erasedExternalID: String
        internal var isMacro: Bool

        internal init(
            caseID: CaseID,
            version: UInt64 = 0,
            at: Timestamp,
            actor: UserID,
            role: Role,
            isByLink: Bool = false,
            action: ActionName,
            firstEntry: UInt64 = 0,
            entryCount: UInt32 = 0,
            publicEntryCount: UInt32 = 0,
            before: CaseOutline? = nil,
            after: CaseOutline,
            dueAt: Timestamp? = nil,
            publicDigest: SHA256Digest? = nil,
            staffDigest: SHA256Digest? = nil,
            previous: SHA256Digest,
            via: UserID? = nil,
            erasedExternalID: String = "",
            isMacro: Bool = false
        ) {
            self.caseID = caseID
            self.version = version
            self.at = at
            self.actor = actor
            self.role = role
            self.isByLink = isByLink
            self.action = action
            self.firstEntry = firstEntry
            self.entryCount = entryCount
            self.publicEntryCount = publicEntryCount
            self.before = before
            self.after = after
            self.dueAt = dueAt
            self.publicDigest = publicDigest
            self.staffDigest = staffDigest
            self.previous = previous
            self.via = via
            self.erasedExternalID = erasedExternalID
            self.isMacro = isMacro
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(501, self.isMacro)
            writer.plain(500, self.erasedExternalID)
            writer.optional(440, self.via)
            writer.plain(16, self.previous)
            writer.optional(15, self.staffDigest)
            writer.optional(14, self.publicDigest)
            writer.optional(13, self.dueAt)
            writer.plain(12, self.after)
            writer.optional(11, self.before)
            writer.plain(10, self.publicEntryCount)
            writer.plain(9, self.entryCount)
            writer.plain(8, self.firstEntry)
            writer.plain(7, self.action)
            writer.plain(6, self.isByLink)
            writer.plain(5, self.role)
            writer.plain(4, self.actor)
            writer.plain(3, self.at)
            writer.plain(2, self.version)
            writer.plain(1, self.caseID)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.caseID = try reader.plain(1)
            self.version = try reader.plain(2)
            self.at = try reader.plain(3)
            self.actor = try reader.plain(4)
            self.role = try reader.plain(5)
            self.isByLink = try reader.plain(6)
            self.action = try reader.plain(7)
            self.firstEntry = try reader.plain(8)
            self.entryCount = try reader.plain(9)
            self.publicEntryCount = try reader.plain(10)
            self.before = try reader.optional(11)
            self.after = try reader.plain(12)
            self.dueAt = try reader.optional(13)
            self.publicDigest = try reader.optional(14)
            self.staffDigest = try reader.optional(15)
            self.previous = try reader.plain(16)
            self.via = try reader.optional(440)
            self.erasedExternalID = try reader.plain(500)
            self.isMacro = try reader.plain(501)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.caseID == right.caseID else { return false }
            guard left.version == right.version else { return false }
            guard left.at == right.at else { return false }
            guard left.actor == right.actor else { return false }
            guard left.role == right.role else { return false }
            guard left.isByLink == right.isByLink else { return false }
            guard left.action == right.action else { return false }
            guard left.firstEntry == right.firstEntry else { return false }
            guard left.entryCount == right.entryCount else { return false }
            guard left.publicEntryCount == right.publicEntryCount else { return false }
            guard left.before == right.before else { return false }
            guard left.after == right.after else { return false }
            guard left.dueAt == right.dueAt else { return false }
            guard left.publicDigest == right.publicDigest else { return false }
            guard left.staffDigest == right.staffDigest else { return false }
            guard left.previous == right.previous else { return false }
            guard left.via == right.via else { return false }
            guard left.erasedExternalID.hasSameBytes(as: right.erasedExternalID) else { return false }
            guard left.isMacro == right.isMacro else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var caseID: CaseID {
        get { box.value.caseID }
        _modify { Box.makeUnique(&box); yield &box.value.caseID }
    }
    /// The case's version after the command; the first entry has 1.
    package var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    /// The time of the command, by the shard's clock.
    package var at: Timestamp {
        get { box.value.at }
        _modify { Box.makeUnique(&box); yield &box.value.at }
    }
    /// The name of a staff member, or a salted digest for a customer.
    package var actor: UserID {
        get { box.value.actor }
        _modify { Box.makeUnique(&box); yield &box.value.actor }
    }
    package var role: Role {
        get { box.value.role }
        _modify { Box.makeUnique(&box); yield &box.value.role }
    }
    /// The command came through the link in an email.
    package var isByLink: Bool {
        get { box.value.isByLink }
        _modify { Box.makeUnique(&box); yield &box.value.isByLink }
    }
    package var action: ActionName {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    /// The number of the first history entry that the command created.
    package var firstEntry: UInt64 {
        get { box.value.firstEntry }
        _modify { Box.makeUnique(&box); yield &box.value.firstEntry }
    }
    /// The number of history entries that the command created. 0 only for an import.
    package var entryCount: UInt32 {
        get { box.value.entryCount }
        _modify { Box.makeUnique(&box); yield &box.value.entryCount }
    }
    /// The number of created entries that the customer may read.
    package var publicEntryCount: UInt32 {
        get { box.value.publicEntryCount }
        _modify { Box.makeUnique(&box); yield &box.value.publicEntryCount }
    }
    /// The case's status, assignee and other outline fields before the command, with the requester
    /// omitted. Absent if the command created the case or did not change these fields.
    package var before: CaseOutline? {
        get { box.value.before }
        _modify { Box.makeUnique(&box); yield &box.value.before }
    }
    /// The case's status, assignee and other outline fields after the command, with the requester
    /// omitted.
    package var after: CaseOutline {
        get { box.value.after }
        _modify { Box.makeUnique(&box); yield &box.value.after }
    }
    /// The earliest timer that the command set.
    package var dueAt: Timestamp? {
        get { box.value.dueAt }
        _modify { Box.makeUnique(&box); yield &box.value.dueAt }
    }
    /// SHA-256 of the salt and the command's public content. Absent if there is no public content.
    package var publicDigest: SHA256Digest? {
        get { box.value.publicDigest }
        _modify { Box.makeUnique(&box); yield &box.value.publicDigest }
    }
    /// SHA-256 of the salt and the command's staff-only content. Absent if there is no staff-only
    /// content.
    package var staffDigest: SHA256Digest? {
        get { box.value.staffDigest }
        _modify { Box.makeUnique(&box); yield &box.value.staffDigest }
    }
    /// SHA-256 of the previous audit entry's stored bytes. All zeros in the first entry.
    package var previous: SHA256Digest {
        get { box.value.previous }
        _modify { Box.makeUnique(&box); yield &box.value.previous }
    }
    /// The integration that handed in the customer's words.
    package var via: UserID? {
        get { box.value.via }
        _modify { Box.makeUnique(&box); yield &box.value.via }
    }
    /// Set by an erasure to the case's external ID, so that a webhook can name the copy to erase.
    package var erasedExternalID: String {
        get { box.value.erasedExternalID }
        _modify { Box.makeUnique(&box); yield &box.value.erasedExternalID }
    }
    /// True if the command ran a macro, whose steps its caller did not name.
    package var isMacro: Bool {
        get { box.value.isMacro }
        _modify { Box.makeUnique(&box); yield &box.value.isMacro }
    }

    package init(
        caseID: CaseID,
        version: UInt64 = 0,
        at: Timestamp,
        actor: UserID,
        role: Role,
        isByLink: Bool = false,
        action: ActionName,
        firstEntry: UInt64 = 0,
        entryCount: UInt32 = 0,
        publicEntryCount: UInt32 = 0,
        before: CaseOutline? = nil,
        after: CaseOutline,
        dueAt: Timestamp? = nil,
        publicDigest: SHA256Digest? = nil,
        staffDigest: SHA256Digest? = nil,
        previous: SHA256Digest,
        via: UserID? = nil,
        erasedExternalID: String = "",
        isMacro: Bool = false
    ) {
        box = Box(Fields(caseID: caseID, version: version, at: at, actor: actor, role: role, isByLink: isByLink, action: action, firstEntry: firstEntry, entryCount: entryCount, publicEntryCount: publicEntryCount, before: before, after: after, dueAt: dueAt, publicDigest: publicDigest, staffDigest: staffDigest, previous: previous, via: via, erasedExternalID: erasedExternalID, isMacro: isMacro))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The customer names that an audit entry omits. After a case is erased, they are kept for ten more
/// seconds, so that clients who watch the case can still be notified.
package struct CustomerNames: Hashable, Sendable, ProtoMessage {
    /// The requester after the command.
    package var requester: UserID
    /// The previous requester, if the command changed the requester.
    package var former: UserID?
    /// The command's author, if that was a customer.
    package var actor: UserID?

    package init(
        requester: UserID,
        former: UserID? = nil,
        actor: UserID? = nil
    ) {
        self.requester = requester
        self.former = former
        self.actor = actor
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(3, self.actor)
        writer.optional(2, self.former)
        writer.plain(1, self.requester)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.requester = try reader.plain(1)
        self.former = try reader.optional(2)
        self.actor = try reader.optional(3)
    }
}

/// A command's events, as stored for one audience: the public or staff. The copy for staff holds
/// only the events that are missing or shortened in the public copy.
package struct ChangeContents: Hashable, Sendable, ProtoMessage {
    package struct Item: Hashable, Sendable, ProtoMessage {
        /// The event's zero-based index among the command's events.
        package var offset: UInt32
        /// The event without its raw message.
        package var event: CaseEvent
        /// SHA-256 of the raw message, if this audience may read one.
        package var rawDigest: SHA256Digest?
        /// True if a supervisor has removed the event's message.
        package var isRedacted: Bool

        package init(
            offset: UInt32 = 0,
            event: CaseEvent,
            rawDigest: SHA256Digest? = nil,
            isRedacted: Bool = false
        ) {
            self.offset = offset
            self.event = event
            self.rawDigest = rawDigest
            self.isRedacted = isRedacted
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(145, self.isRedacted)
            writer.optional(3, self.rawDigest)
            writer.plain(2, self.event)
            writer.plain(1, self.offset)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.offset = try reader.plain(1)
            self.event = try reader.plain(2)
            self.rawDigest = try reader.optional(3)
            self.isRedacted = try reader.plain(145)
        }
    }

    /// Ascending by offset.
    package var items: [ChangeContents.Item]

    package init(
        items: [ChangeContents.Item] = []
    ) {
        self.items = items
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.items)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.items = try reader.repeated(1)
    }
}

/// The fields of a case that determine its visibility and the lists it appears in. They contain no
/// user-written text.
package struct CaseOutline: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var status: CaseStatus
        internal var assignee: UserID?
        internal var assigneeRole: Role?
        internal var assignmentVersion: UInt64
        internal var queue: QueueID
        internal var team: TeamID
        internal var requester: UserID
        internal var isWithdrawn: Bool
        internal var priority: Priority
        internal var queuedAt: Timestamp
        internal var returnedFrom: Role?
        internal var isRinging: Bool
        internal var escalationTarget: EscalationTarget?
        internal var alsoFor: [QueueRef]
        internal var movedBy: UserID?
        internal var alertedSince: Timestamp?
        internal var isLiveChat: Bool
        internal var isUnverified: Bool
        internal var ringsUntil: Timestamp?
        internal var isInCall: Bool
        internal var isExternalChat: Bool

        internal init(
            status: CaseStatus,
            assignee: UserID? = nil,
            assigneeRole: Role? = nil,
            assignmentVersion: UInt64 = 0,
            queue: QueueID,
            team: TeamID,
            requester: UserID = UserID(""),
            isWithdrawn: Bool = false,
            priority: Priority,
            queuedAt: Timestamp,
            returnedFrom: Role? = nil,
            isRinging: Bool = false,
            escalationTarget: EscalationTarget? = nil,
            alsoFor: [QueueRef] = [],
            movedBy: UserID? = nil,
            alertedSince: Timestamp? = nil,
            isLiveChat: Bool = false,
            isUnverified: Bool = false,
            ringsUntil: Timestamp? = nil,
            isInCall: Bool = false,
            isExternalChat: Bool = false
        ) {
            self.status = status
            self.assignee = assignee
            self.assigneeRole = assigneeRole
            self.assignmentVersion = assignmentVersion
            self.queue = queue
            self.team = team
            self.requester = requester
            self.isWithdrawn = isWithdrawn
            self.priority = priority
            self.queuedAt = queuedAt
            self.returnedFrom = returnedFrom
            self.isRinging = isRinging
            self.escalationTarget = escalationTarget
            self.alsoFor = alsoFor
            self.movedBy = movedBy
            self.alertedSince = alertedSince
            self.isLiveChat = isLiveChat
            self.isUnverified = isUnverified
            self.ringsUntil = ringsUntil
            self.isInCall = isInCall
            self.isExternalChat = isExternalChat
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(340, self.isUnverified)
            writer.plain(310, self.isExternalChat)
            writer.plain(105, self.isInCall)
            writer.optional(100, self.ringsUntil)
            writer.plain(90, self.isLiveChat)
            writer.optional(16, self.alertedSince)
            writer.optional(15, self.movedBy)
            writer.repeated(14, self.alsoFor)
            writer.optional(13, self.escalationTarget)
            writer.plain(12, self.isRinging)
            writer.optional(11, self.returnedFrom)
            writer.plain(10, self.queuedAt)
            writer.plain(9, self.priority)
            writer.plain(8, self.isWithdrawn)
            writer.plain(7, self.requester)
            writer.plain(6, self.team)
            writer.plain(5, self.queue)
            writer.plain(4, self.assignmentVersion)
            writer.optional(3, self.assigneeRole)
            writer.optional(2, self.assignee)
            writer.plain(1, self.status)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.status = try reader.plain(1)
            self.assignee = try reader.optional(2)
            self.assigneeRole = try reader.optional(3)
            self.assignmentVersion = try reader.plain(4)
            self.queue = try reader.plain(5)
            self.team = try reader.plain(6)
            self.requester = try reader.plain(7)
            self.isWithdrawn = try reader.plain(8)
            self.priority = try reader.plain(9)
            self.queuedAt = try reader.plain(10)
            self.returnedFrom = try reader.optional(11)
            self.isRinging = try reader.plain(12)
            self.escalationTarget = try reader.optional(13)
            self.alsoFor = try reader.repeated(14)
            self.movedBy = try reader.optional(15)
            self.alertedSince = try reader.optional(16)
            self.isLiveChat = try reader.plain(90)
            self.ringsUntil = try reader.optional(100)
            self.isInCall = try reader.plain(105)
            self.isExternalChat = try reader.plain(310)
            self.isUnverified = try reader.plain(340)
        }
    }

    var box: Box<Fields>

    package var status: CaseStatus {
        get { box.value.status }
        _modify { Box.makeUnique(&box); yield &box.value.status }
    }
    package var assignee: UserID? {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// The assignee's role at the time of assignment.
    package var assigneeRole: Role? {
        get { box.value.assigneeRole }
        _modify { Box.makeUnique(&box); yield &box.value.assigneeRole }
    }
    /// Grows with every change of assignee.
    package var assignmentVersion: UInt64 {
        get { box.value.assignmentVersion }
        _modify { Box.makeUnique(&box); yield &box.value.assignmentVersion }
    }
    /// The queue that the case belongs to.
    package var queue: QueueID {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// The queue's team.
    package var team: TeamID {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// The case's customer. Empty in an audit entry, and after the case has been erased.
    package var requester: UserID {
        get { box.value.requester }
        _modify { Box.makeUnique(&box); yield &box.value.requester }
    }
    /// True if the requester withdrew the case, which hides it from their page.
    package var isWithdrawn: Bool {
        get { box.value.isWithdrawn }
        _modify { Box.makeUnique(&box); yield &box.value.isWithdrawn }
    }
    package var priority: Priority {
        get { box.value.priority }
        _modify { Box.makeUnique(&box); yield &box.value.priority }
    }
    /// The time at which the case entered its queue.
    package var queuedAt: Timestamp {
        get { box.value.queuedAt }
        _modify { Box.makeUnique(&box); yield &box.value.queuedAt }
    }
    /// The previous assignee's role, if the case returned to its queue because that assignee was absent. See
    /// `CaseRecord.returnedFrom`.
    package var returnedFrom: Role? {
        get { box.value.returnedFrom }
        _modify { Box.makeUnique(&box); yield &box.value.returnedFrom }
    }
    /// True if the case is offered to its assignee, who must accept it before the offer expires.
    package var isRinging: Bool {
        get { box.value.isRinging }
        _modify { Box.makeUnique(&box); yield &box.value.isRinging }
    }
    /// The target of the current escalation, if any.
    package var escalationTarget: EscalationTarget? {
        get { box.value.escalationTarget }
        _modify { Box.makeUnique(&box); yield &box.value.escalationTarget }
    }
    /// Other queues that see the case while it is new.
    package var alsoFor: [QueueRef] {
        get { box.value.alsoFor }
        _modify { Box.makeUnique(&box); yield &box.value.alsoFor }
    }
    /// The agent who moved the case to this queue. Set while that agent can undo the move.
    package var movedBy: UserID? {
        get { box.value.movedBy }
        _modify { Box.makeUnique(&box); yield &box.value.movedBy }
    }
    /// The time since which the case has had an active alert to supervisors.
    package var alertedSince: Timestamp? {
        get { box.value.alertedSince }
        _modify { Box.makeUnique(&box); yield &box.value.alertedSince }
    }
    /// True while the case is a live chat, so that its visitor's token opens it.
    package var isLiveChat: Bool {
        get { box.value.isLiveChat }
        _modify { Box.makeUnique(&box); yield &box.value.isLiveChat }
    }
    /// See `CaseRecord.isUnverified`.
    package var isUnverified: Bool {
        get { box.value.isUnverified }
        _modify { Box.makeUnique(&box); yield &box.value.isUnverified }
    }
    /// The time until which a live chat comes before other cases. See `CaseRecord.ringsUntil`.
    package var ringsUntil: Timestamp? {
        get { box.value.ringsUntil }
        _modify { Box.makeUnique(&box); yield &box.value.ringsUntil }
    }
    /// True while a phone call of the case rings or goes on. The phone system distributes calls, so the
    /// dispatcher leaves such a case alone.
    package var isInCall: Bool {
        get { box.value.isInCall }
        _modify { Box.makeUnique(&box); yield &box.value.isInCall }
    }
    /// See `CaseRecord.isExternalChat`.
    package var isExternalChat: Bool {
        get { box.value.isExternalChat }
        _modify { Box.makeUnique(&box); yield &box.value.isExternalChat }
    }

    package init(
        status: CaseStatus,
        assignee: UserID? = nil,
        assigneeRole: Role? = nil,
        assignmentVersion: UInt64 = 0,
        queue: QueueID,
        team: TeamID,
        requester: UserID = UserID(""),
        isWithdrawn: Bool = false,
        priority: Priority,
        queuedAt: Timestamp,
        returnedFrom: Role? = nil,
        isRinging: Bool = false,
        escalationTarget: EscalationTarget? = nil,
        alsoFor: [QueueRef] = [],
        movedBy: UserID? = nil,
        alertedSince: Timestamp? = nil,
        isLiveChat: Bool = false,
        isUnverified: Bool = false,
        ringsUntil: Timestamp? = nil,
        isInCall: Bool = false,
        isExternalChat: Bool = false
    ) {
        box = Box(Fields(status: status, assignee: assignee, assigneeRole: assigneeRole, assignmentVersion: assignmentVersion, queue: queue, team: team, requester: requester, isWithdrawn: isWithdrawn, priority: priority, queuedAt: queuedAt, returnedFrom: returnedFrom, isRinging: isRinging, escalationTarget: escalationTarget, alsoFor: alsoFor, movedBy: movedBy, alertedSince: alertedSince, isLiveChat: isLiveChat, isUnverified: isUnverified, ringsUntil: ringsUntil, isInCall: isInCall, isExternalChat: isExternalChat))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// A command's author, origin and salt. This data can identify a customer, so the audit entry
/// contains only a hash of it. Erasing the case deletes this data.
package struct SaltedActor: Hashable, Sendable, ProtoMessage {
    /// The command's salt.
    package var salt: [UInt8]
    package var id: UserID
    /// The source of the command, such as a network address.
    package var origin: String

    package init(
        salt: [UInt8] = [],
        id: UserID,
        origin: String = ""
    ) {
        self.salt = salt
        self.id = id
        self.origin = origin
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.origin)
        writer.plain(2, self.id)
        writer.plain(1, self.salt)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.salt = try reader.plain(1)
        self.id = try reader.plain(2)
        self.origin = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.salt == right.salt else { return false }
        guard left.id == right.id else { return false }
        guard left.origin.hasSameBytes(as: right.origin) else { return false }
        return true
    }
}

/// One effect of an accepted command; each is one entry of the case's history.
package enum CaseEvent: Hashable, Sendable, ProtoMessage {
    /// The case was created. The event carries the first message.
    indirect case created(NewCase)
    /// The status changed.
    case statusChanged(from: CaseStatus, to: CaseStatus, action: ActionName, reason: String)
    /// The assignee changed; the role is the new assignee's.
    case assigneeChanged(from: UserID?, to: UserID?, role: Role?)
    /// The case moved to another queue.
    case queueChanged(from: QueueID, to: QueueRef)
    /// A reply, or a third party's message.
    indirect case commentAdded(CaseMessage, byThirdParty: Bool)
    /// An internal note.
    case noteAdded(text: String, interaction: Interaction?)
    /// An AI agent drafted a reply.
    case drafted(text: String)
    /// The case was escalated.
    case escalated(Escalation)
    /// The case was put on hold.
    case parked(reason: String, until: Timestamp?)
    /// The case began waiting for a reply.
    case waiting(PendingReason)
    /// Records the status that the case had before it was assigned. If the new assignee has not
    /// accepted the case by `until`, the case returns to that status.
    case assignedFrom(CaseStatus, until: Timestamp?)
    /// An agent declined an offer.
    case declined(by: UserID)
    /// A solution was sent at `at`. The timer may close the case at `dueAt`.
    case resolved(at: Timestamp, dueAt: Timestamp)
    /// The resolved case was reopened.
    case reopened
    case fieldChanged(name: String, from: String, to: String)
    /// A tag was added or removed.
    case tagChanged(tag: String, added: Bool)
    /// A link was added.
    case linked(CaseLinkRecord)
    /// An email, chat or call was attached to the case.
    case interactionAttached(Interaction, text: String)
    /// The requester submitted feedback.
    case rated(SatisfactionRating)
    /// The content was erased. The actor, time and reason are kept.
    case erased(reason: String)
    /// An email to the customer was delivered or failed.
    case deliveryEnded(DeliveryReport)
    /// An SLA deadline is near or was missed.
    case sla(ServiceGoal, isLate: Bool)
    /// Supervisors were alerted that the case needs help.
    case supervisorAlerted(AlertReason)
    /// A supervisor marked the case's alert as handled.
    case alertDismissed
    /// Staff classified an email sender, for example as the customer, a participant or a machine.
    case senderMarked(Sender)
    /// A reviewer rated the conversation.
    case reviewed(Review)
    /// The chat replies after entry `after` were not seen in time. They leave as one email, or as
    /// none if `mail` is nil because there is no address.
    case repliesUnseen(after: UInt64, mail: Interaction?)
    /// A phone system or a timer reported an event of a phone call.
    indirect case callChanged(CallChange)
    /// Triggers acted. After a change or on time, the events of their actions follow.
    indirect case triggered(TriggerRun)
    /// This case was merged into the named one.
    case mergedInto(CaseID)
    /// The merge of this case into the named one was undone.
    case mergeUndone(CaseID)
    /// Another case is being merged into this one.
    case mergeReceived(MergeSource)
    /// The named case is not merged into this one any more.
    case mergeUnlinked(CaseID)
    /// A supervisor removed one message or attachment, or words.
    indirect case redacted(EntryRedaction)
    /// Staff wrote a reply to be sent later.
    indirect case replyScheduled(ScheduledMessage)
    /// The scheduled reply became a draft.
    case replyHeld(HoldReason)
    /// The scheduled reply was sent by this command, or else discarded.
    case scheduleEnded(isSent: Bool)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .created: 1
        case .statusChanged: 2
        case .assigneeChanged: 3
        case .queueChanged: 4
        case .commentAdded: 5
        case .noteAdded: 6
        case .drafted: 7
        case .escalated: 8
        case .parked: 9
        case .waiting: 10
        case .assignedFrom: 11
        case .declined: 12
        case .resolved: 13
        case .reopened: 14
        case .fieldChanged: 15
        case .tagChanged: 16
        case .linked: 17
        case .interactionAttached: 18
        case .rated: 19
        case .erased: 20
        case .deliveryEnded: 21
        case .sla: 22
        case .supervisorAlerted: 23
        case .alertDismissed: 24
        case .senderMarked: 25
        case .reviewed: 26
        case .repliesUnseen: 27
        case .callChanged: 105
        case .triggered: 110
        case .mergedInto: 140
        case .mergeUndone: 141
        case .mergeReceived: 142
        case .mergeUnlinked: 143
        case .redacted: 145
        case .replyScheduled: 150
        case .replyHeld: 151
        case .scheduleEnded: 152
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .created(let value1):
            writer.put(1, value1)
        case .statusChanged(let value1, let value2, let value3, let value4):
            let end = writer.count
            writer.plain(4, value4)
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        case .assigneeChanged(let value1, let value2, let value3):
            let end = writer.count
            writer.optional(3, value3)
            writer.optional(2, value2)
            writer.optional(1, value1)
            writer.nest(3, since: end)
        case .queueChanged(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .commentAdded(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(5, since: end)
        case .noteAdded(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(6, since: end)
        case .drafted(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(7, since: end)
        case .escalated(let value8):
            writer.put(8, value8)
        case .parked(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(9, since: end)
        case .waiting(let value10):
            writer.put(10, value10)
        case .assignedFrom(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(11, since: end)
        case .declined(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(12, since: end)
        case .resolved(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(13, since: end)
        case .reopened:
            let end = writer.count
            writer.nest(14, since: end)
        case .fieldChanged(let value1, let value2, let value3):
            let end = writer.count
            writer.plain(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(15, since: end)
        case .tagChanged(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(16, since: end)
        case .linked(let value17):
            writer.put(17, value17)
        case .interactionAttached(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(18, since: end)
        case .rated(let value19):
            writer.put(19, value19)
        case .erased(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(20, since: end)
        case .deliveryEnded(let value21):
            writer.put(21, value21)
        case .sla(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(22, since: end)
        case .supervisorAlerted(let value23):
            writer.put(23, value23)
        case .alertDismissed:
            let end = writer.count
            writer.nest(24, since: end)
        case .senderMarked(let value25):
            writer.put(25, value25)
        case .reviewed(let value26):
            writer.put(26, value26)
        case .repliesUnseen(let value1, let value2):
            let end = writer.count
            writer.optional(2, value2)
            writer.plain(1, value1)
            writer.nest(27, since: end)
        case .callChanged(let value105):
            writer.put(105, value105)
        case .triggered(let value110):
            writer.put(110, value110)
        case .mergedInto(let value140):
            writer.put(140, value140)
        case .mergeUndone(let value141):
            writer.put(141, value141)
        case .mergeReceived(let value142):
            writer.put(142, value142)
        case .mergeUnlinked(let value143):
            writer.put(143, value143)
        case .redacted(let value145):
            writer.put(145, value145)
        case .replyScheduled(let value150):
            writer.put(150, value150)
        case .replyHeld(let value151):
            writer.put(151, value151)
        case .scheduleEnded(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(152, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            self = .created(try reader.take())
        case 2:
            let outer = try reader.enter()
            self = .statusChanged(from: try reader.plain(1), to: try reader.plain(2), action: try reader.plain(3), reason: try reader.plain(4))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .assigneeChanged(from: try reader.optional(1), to: try reader.optional(2), role: try reader.optional(3))
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .queueChanged(from: try reader.plain(1), to: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 5:
            let outer = try reader.enter()
            self = .commentAdded(try reader.plain(1), byThirdParty: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 6:
            let outer = try reader.enter()
            self = .noteAdded(text: try reader.plain(1), interaction: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 7:
            let outer = try reader.enter()
            self = .drafted(text: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 8:
            self = .escalated(try reader.take())
        case 9:
            let outer = try reader.enter()
            self = .parked(reason: try reader.plain(1), until: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 10:
            self = .waiting(try reader.take())
        case 11:
            let outer = try reader.enter()
            self = .assignedFrom(try reader.plain(1), until: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 12:
            let outer = try reader.enter()
            self = .declined(by: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 13:
            let outer = try reader.enter()
            self = .resolved(at: try reader.plain(1), dueAt: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 14:
            let outer = try reader.enter()
            self = .reopened
            try reader.leave(outer)
            try reader.advance()
        case 15:
            let outer = try reader.enter()
            self = .fieldChanged(name: try reader.plain(1), from: try reader.plain(2), to: try reader.plain(3))
            try reader.leave(outer)
            try reader.advance()
        case 16:
            let outer = try reader.enter()
            self = .tagChanged(tag: try reader.plain(1), added: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 17:
            self = .linked(try reader.take())
        case 18:
            let outer = try reader.enter()
            self = .interactionAttached(try reader.plain(1), text: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 19:
            self = .rated(try reader.take())
        case 20:
            let outer = try reader.enter()
            self = .erased(reason: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 21:
            self = .deliveryEnded(try reader.take())
        case 22:
            let outer = try reader.enter()
            self = .sla(try reader.plain(1), isLate: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 23:
            self = .supervisorAlerted(try reader.take())
        case 24:
            let outer = try reader.enter()
            self = .alertDismissed
            try reader.leave(outer)
            try reader.advance()
        case 25:
            self = .senderMarked(try reader.take())
        case 26:
            self = .reviewed(try reader.take())
        case 27:
            let outer = try reader.enter()
            self = .repliesUnseen(after: try reader.plain(1), mail: try reader.optional(2))
            try reader.leave(outer)
            try reader.advance()
        case 105:
            self = .callChanged(try reader.take())
        case 110:
            self = .triggered(try reader.take())
        case 140:
            self = .mergedInto(try reader.take())
        case 141:
            self = .mergeUndone(try reader.take())
        case 142:
            self = .mergeReceived(try reader.take())
        case 143:
            self = .mergeUnlinked(try reader.take())
        case 145:
            self = .redacted(try reader.take())
        case 150:
            self = .replyScheduled(try reader.take())
        case 151:
            self = .replyHeld(try reader.take())
        case 152:
            let outer = try reader.enter()
            self = .scheduleEnded(isSent: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.created(let left1), .created(let right1)): return left1 == right1
        case (.statusChanged(let left1, let left2, let left3, let left4), .statusChanged(let right1, let right2, let right3, let right4)): return left1 == right1 && left2 == right2 && left3 == right3 && left4.hasSameBytes(as: right4)
        case (.assigneeChanged(let left1, let left2, let left3), .assigneeChanged(let right1, let right2, let right3)): return left1 == right1 && left2 == right2 && left3 == right3
        case (.queueChanged(let left1, let left2), .queueChanged(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.commentAdded(let left1, let left2), .commentAdded(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.noteAdded(let left1, let left2), .noteAdded(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.drafted(let left1), .drafted(let right1)): return left1.hasSameBytes(as: right1)
        case (.escalated(let left8), .escalated(let right8)): return left8 == right8
        case (.parked(let left1, let left2), .parked(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.waiting(let left10), .waiting(let right10)): return left10 == right10
        case (.assignedFrom(let left1, let left2), .assignedFrom(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.declined(let left1), .declined(let right1)): return left1 == right1
        case (.resolved(let left1, let left2), .resolved(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.fieldChanged(let left1, let left2, let left3), .fieldChanged(let right1, let right2, let right3)): return left1.hasSameBytes(as: right1) && left2.hasSameBytes(as: right2) && left3.hasSameBytes(as: right3)
        case (.tagChanged(let left1, let left2), .tagChanged(let right1, let right2)): return left1.hasSameBytes(as: right1) && left2 == right2
        case (.linked(let left17), .linked(let right17)): return left17 == right17
        case (.interactionAttached(let left1, let left2), .interactionAttached(let right1, let right2)): return left1 == right1 && left2.hasSameBytes(as: right2)
        case (.rated(let left19), .rated(let right19)): return left19 == right19
        case (.erased(let left1), .erased(let right1)): return left1.hasSameBytes(as: right1)
        case (.deliveryEnded(let left21), .deliveryEnded(let right21)): return left21 == right21
        case (.sla(let left1, let left2), .sla(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.supervisorAlerted(let left23), .supervisorAlerted(let right23)): return left23 == right23
        case (.senderMarked(let left25), .senderMarked(let right25)): return left25 == right25
        case (.reviewed(let left26), .reviewed(let right26)): return left26 == right26
        case (.repliesUnseen(let left1, let left2), .repliesUnseen(let right1, let right2)): return left1 == right1 && left2 == right2
        case (.callChanged(let left105), .callChanged(let right105)): return left105 == right105
        case (.triggered(let left110), .triggered(let right110)): return left110 == right110
        case (.mergedInto(let left140), .mergedInto(let right140)): return left140 == right140
        case (.mergeUndone(let left141), .mergeUndone(let right141)): return left141 == right141
        case (.mergeReceived(let left142), .mergeReceived(let right142)): return left142 == right142
        case (.mergeUnlinked(let left143), .mergeUnlinked(let right143)): return left143 == right143
        case (.redacted(let left145), .redacted(let right145)): return left145 == right145
        case (.replyScheduled(let left150), .replyScheduled(let right150)): return left150 == right150
        case (.replyHeld(let left151), .replyHeld(let right151)): return left151 == right151
        case (.scheduleEnded(let left1), .scheduleEnded(let right1)): return left1 == right1
        default: return true
        }
    }
}

/// A reply to be sent later, with the settings that its command needs. A shard has no directory.
package struct ScheduledMessage: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var text: String
        internal var sendAt: Timestamp
        internal var interaction: Interaction?
        internal var resolves: Bool
        internal var setsPending: Bool
        internal var reopenWindow: TimeSpan
        internal var articles: ArticleUse?
        internal var mailDomain: String

        internal init(
            text: String = "",
            sendAt: Timestamp,
            interaction: Interaction? = nil,
            resolves: Bool = false,
            setsPending: Bool = false,
            reopenWindow: TimeSpan,
            articles: ArticleUse? = nil,
            mailDomain: String = ""
        ) {
            self.text = text
            self.sendAt = sendAt
            self.interaction = interaction
            self.resolves = resolves
            self.setsPending = setsPending
            self.reopenWindow = reopenWindow
            self.articles = articles
            self.mailDomain = mailDomain
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(8, self.mailDomain)
            writer.optional(7, self.articles)
            writer.plain(6, self.reopenWindow)
            writer.plain(5, self.setsPending)
            writer.plain(4, self.resolves)
            writer.optional(3, self.interaction)
            writer.plain(2, self.sendAt)
            writer.plain(1, self.text)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.text = try reader.plain(1)
            self.sendAt = try reader.plain(2)
            self.interaction = try reader.optional(3)
            self.resolves = try reader.plain(4)
            self.setsPending = try reader.plain(5)
            self.reopenWindow = try reader.plain(6)
            self.articles = try reader.optional(7)
            self.mailDomain = try reader.plain(8)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.text.hasSameBytes(as: right.text) else { return false }
            guard left.sendAt == right.sendAt else { return false }
            guard left.interaction == right.interaction else { return false }
            guard left.resolves == right.resolves else { return false }
            guard left.setsPending == right.setsPending else { return false }
            guard left.reopenWindow == right.reopenWindow else { return false }
            guard left.articles == right.articles else { return false }
            guard left.mailDomain.hasSameBytes(as: right.mailDomain) else { return false }
            return true
        }
    }

    var box: Box<Fields>

    package var text: String {
        get { box.value.text }
        _modify { Box.makeUnique(&box); yield &box.value.text }
    }
    package var sendAt: Timestamp {
        get { box.value.sendAt }
        _modify { Box.makeUnique(&box); yield &box.value.sendAt }
    }
    /// The attachments, and in `info` the Cc and Bcc recipients.
    package var interaction: Interaction? {
        get { box.value.interaction }
        _modify { Box.makeUnique(&box); yield &box.value.interaction }
    }
    /// True if the reply proposes a solution.
    package var resolves: Bool {
        get { box.value.resolves }
        _modify { Box.makeUnique(&box); yield &box.value.resolves }
    }
    /// These are the fields of `CaseCommand`.
    package var setsPending: Bool {
        get { box.value.setsPending }
        _modify { Box.makeUnique(&box); yield &box.value.setsPending }
    }
    package var reopenWindow: TimeSpan {
        get { box.value.reopenWindow }
        _modify { Box.makeUnique(&box); yield &box.value.reopenWindow }
    }
    package var articles: ArticleUse? {
        get { box.value.articles }
        _modify { Box.makeUnique(&box); yield &box.value.articles }
    }
    /// The Message-ID domain. Empty if the cluster sends no email.
    package var mailDomain: String {
        get { box.value.mailDomain }
        _modify { Box.makeUnique(&box); yield &box.value.mailDomain }
    }

    package init(
        text: String = "",
        sendAt: Timestamp,
        interaction: Interaction? = nil,
        resolves: Bool = false,
        setsPending: Bool = false,
        reopenWindow: TimeSpan,
        articles: ArticleUse? = nil,
        mailDomain: String = ""
    ) {
        box = Box(Fields(text: text, sendAt: sendAt, interaction: interaction, resolves: resolves, setsPending: setsPending, reopenWindow: reopenWindow, articles: articles, mailDomain: mailDomain))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The removal of one message or attachment, or of words.
package struct EntryRedaction: Hashable, Sendable, ProtoMessage {
    /// A row that no longer matches its audit entry. The chain vouches for it through this event.
    package struct Row: Hashable, Sendable, ProtoMessage {
        /// The version of the case that the row belongs to.
        package var version: UInt64
        /// See `ChangeRow.rewrittenDigest`.
        package var digest: SHA256Digest

        package init(
            version: UInt64 = 0,
            digest: SHA256Digest
        ) {
            self.version = version
            self.digest = digest
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.digest)
            writer.plain(1, self.version)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.version = try reader.plain(1)
            self.digest = try reader.plain(2)
        }
    }

    /// The number of the message's history entry, or 0 for words.
    package var entry: UInt64
    /// The attachment's position, starting at 1, or 0 for the whole message.
    package var attachment: UInt32
    /// The rows that were rewritten.
    package var rows: [EntryRedaction.Row]
    /// True if the case's present title came from the message.
    package var clearsTitle: Bool
    /// True if lists showed the beginning of the message.
    package var clearsPreview: Bool
    /// True if the message was a reply whose email the case still waited for.
    package var cancelsReply: Bool
    /// True if the case's scheduled reply is the message, or repeats it.
    package var clearsSchedule: Bool
    /// Set if words were removed.
    package var words: WordPlaces?
    /// The places of the words in the case's own texts, such as its title.
    package var recordTexts: [TextPlaces]

    package init(
        entry: UInt64 = 0,
        attachment: UInt32 = 0,
        rows: [EntryRedaction.Row] = [],
        clearsTitle: Bool = false,
        clearsPreview: Bool = false,
        cancelsReply: Bool = false,
        clearsSchedule: Bool = false,
        words: WordPlaces? = nil,
        recordTexts: [TextPlaces] = []
    ) {
        self.entry = entry
        self.attachment = attachment
        self.rows = rows
        self.clearsTitle = clearsTitle
        self.clearsPreview = clearsPreview
        self.cancelsReply = cancelsReply
        self.clearsSchedule = clearsSchedule
        self.words = words
        self.recordTexts = recordTexts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(9, self.recordTexts)
        writer.optional(8, self.words)
        writer.plain(7, self.clearsSchedule)
        writer.plain(6, self.cancelsReply)
        writer.plain(5, self.clearsPreview)
        writer.plain(4, self.clearsTitle)
        writer.repeated(3, self.rows)
        writer.plain(2, self.attachment)
        writer.plain(1, self.entry)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.entry = try reader.plain(1)
        self.attachment = try reader.plain(2)
        self.rows = try reader.repeated(3)
        self.clearsTitle = try reader.plain(4)
        self.clearsPreview = try reader.plain(5)
        self.cancelsReply = try reader.plain(6)
        self.clearsSchedule = try reader.plain(7)
        self.words = try reader.optional(8)
        self.recordTexts = try reader.repeated(9)
    }
}

/// The effect of one event on a phone call.
package struct CallChange: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var event: CallEvent
        internal var call: PhoneCallRecord
        internal var caller: Caller?
        internal var interaction: Interaction?

        internal init(
            event: CallEvent,
            call: PhoneCallRecord,
            caller: Caller? = nil,
            interaction: Interaction? = nil
        ) {
            self.event = event
            self.call = call
            self.caller = caller
            self.interaction = interaction
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(4, self.interaction)
            writer.optional(3, self.caller)
            writer.plain(2, self.call)
            writer.plain(1, self.event)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.event = try reader.plain(1)
            self.call = try reader.plain(2)
            self.caller = try reader.optional(3)
            self.interaction = try reader.optional(4)
        }
    }

    var box: Box<Fields>

    package var event: CallEvent {
        get { box.value.event }
        _modify { Box.makeUnique(&box); yield &box.value.event }
    }
    /// The call after the event.
    package var call: PhoneCallRecord {
        get { box.value.call }
        _modify { Box.makeUnique(&box); yield &box.value.call }
    }
    /// Set by the case's first event, and by a later one that names the caller at last.
    package var caller: Caller? {
        get { box.value.caller }
        _modify { Box.makeUnique(&box); yield &box.value.caller }
    }
    /// The raw record, and the voicemail.
    package var interaction: Interaction? {
        get { box.value.interaction }
        _modify { Box.makeUnique(&box); yield &box.value.interaction }
    }

    package init(
        event: CallEvent,
        call: PhoneCallRecord,
        caller: Caller? = nil,
        interaction: Interaction? = nil
    ) {
        box = Box(Fields(event: event, call: call, caller: caller, interaction: interaction))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// Case statistics. They can be summed across shards and periods in any order. Sums wrap around, so
/// that a difference has the same type. See `v1.Metrics` for the meaning of each number.
package struct CaseStatistics: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var created: Int64
        internal var resolved: UInt64
        internal var closed: UInt64
        internal var reopened: UInt64
        internal var firstContactResolutions: UInt64
        internal var noReplyNeeded: UInt64
        internal var ratingCount: UInt64
        internal var ratingSum: UInt64
        internal var slaTargets: UInt64
        internal var slaMet: UInt64
        internal var firstResponseTime: DurationSketch
        internal var resolutionTime: DurationSketch
        internal var backlog: Backlog
        internal var resolvedByAI: UInt64
        internal var dissatisfied: UInt64
        internal var satisfied: UInt64
        internal var arrivals: [Int64]
        internal var replies: UInt64
        internal var missedCalls: UInt64
        internal var reviews: UInt64
        internal var reviewRatingSum: UInt64
        internal var firstResponseBusinessTime: DurationSketch
        internal var resolutionBusinessTime: DurationSketch

        internal init(
            created: Int64 = 0,
            resolved: UInt64 = 0,
            closed: UInt64 = 0,
            reopened: UInt64 = 0,
            firstContactResolutions: UInt64 = 0,
            noReplyNeeded: UInt64 = 0,
            ratingCount: UInt64 = 0,
            ratingSum: UInt64 = 0,
            slaTargets: UInt64 = 0,
            slaMet: UInt64 = 0,
            firstResponseTime: DurationSketch = DurationSketch(),
            resolutionTime: DurationSketch = DurationSketch(),
            backlog: Backlog = Backlog(),
            resolvedByAI: UInt64 = 0,
            dissatisfied: UInt64 = 0,
            satisfied: UInt64 = 0,
            arrivals: [Int64] = [],
            replies: UInt64 = 0,
            missedCalls: UInt64 = 0,
            reviews: UInt64 = 0,
            reviewRatingSum: UInt64 = 0,
            firstResponseBusinessTime: DurationSketch = DurationSketch(),
            resolutionBusinessTime: DurationSketch = DurationSketch()
        ) {
            self.created = created
            self.resolved = resolved
            self.closed = closed
            self.reopened = reopened
            self.firstContactResolutions = firstContactResolutions
            self.noReplyNeeded = noReplyNeeded
            self.ratingCount = ratingCount
            self.ratingSum = ratingSum
            self.slaTargets = slaTargets
            self.slaMet = slaMet
            self.firstResponseTime = firstResponseTime
            self.resolutionTime = resolutionTime
            self.backlog = backlog
            self.resolvedByAI = resolvedByAI
            self.dissatisfied = dissatisfied
            self.satisfied = satisfied
            self.arrivals = arrivals
            self.replies = replies
            self.missedCalls = missedCalls
            self.reviews = reviews
            self.reviewRatingSum = reviewRatingSum
            self.firstResponseBusinessTime = firstResponseBusinessTime
            self.resolutionBusinessTime = resolutionBusinessTime
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(220, self.resolutionBusinessTime)
            writer.plain(219, self.firstResponseBusinessTime)
            writer.plain(218, self.reviewRatingSum)
            writer.plain(217, self.reviews)
            writer.plain(216, self.missedCalls)
            writer.plain(215, self.replies)
            writer.repeated(193, self.arrivals)
            writer.plain(192, self.satisfied)
            writer.plain(191, self.dissatisfied)
            writer.plain(190, self.resolvedByAI)
            writer.plain(13, self.backlog)
            writer.plain(12, self.resolutionTime)
            writer.plain(11, self.firstResponseTime)
            writer.plain(10, self.slaMet)
            writer.plain(9, self.slaTargets)
            writer.plain(8, self.ratingSum)
            writer.plain(7, self.ratingCount)
            writer.plain(6, self.noReplyNeeded)
            writer.plain(5, self.firstContactResolutions)
            writer.plain(4, self.reopened)
            writer.plain(3, self.closed)
            writer.plain(2, self.resolved)
            writer.plain(1, self.created)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.created = try reader.plain(1)
            self.resolved = try reader.plain(2)
            self.closed = try reader.plain(3)
            self.reopened = try reader.plain(4)
            self.firstContactResolutions = try reader.plain(5)
            self.noReplyNeeded = try reader.plain(6)
            self.ratingCount = try reader.plain(7)
            self.ratingSum = try reader.plain(8)
            self.slaTargets = try reader.plain(9)
            self.slaMet = try reader.plain(10)
            self.firstResponseTime = try reader.plain(11)
            self.resolutionTime = try reader.plain(12)
            self.backlog = try reader.plain(13)
            self.resolvedByAI = try reader.plain(190)
            self.dissatisfied = try reader.plain(191)
            self.satisfied = try reader.plain(192)
            self.arrivals = try reader.repeated(193)
            self.replies = try reader.plain(215)
            self.missedCalls = try reader.plain(216)
            self.reviews = try reader.plain(217)
            self.reviewRatingSum = try reader.plain(218)
            self.firstResponseBusinessTime = try reader.plain(219)
            self.resolutionBusinessTime = try reader.plain(220)
        }
    }

    var box: Box<Fields>

    package var created: Int64 {
        get { box.value.created }
        _modify { Box.makeUnique(&box); yield &box.value.created }
    }
    package var resolved: UInt64 {
        get { box.value.resolved }
        _modify { Box.makeUnique(&box); yield &box.value.resolved }
    }
    package var closed: UInt64 {
        get { box.value.closed }
        _modify { Box.makeUnique(&box); yield &box.value.closed }
    }
    package var reopened: UInt64 {
        get { box.value.reopened }
        _modify { Box.makeUnique(&box); yield &box.value.reopened }
    }
    package var firstContactResolutions: UInt64 {
        get { box.value.firstContactResolutions }
        _modify { Box.makeUnique(&box); yield &box.value.firstContactResolutions }
    }
    package var noReplyNeeded: UInt64 {
        get { box.value.noReplyNeeded }
        _modify { Box.makeUnique(&box); yield &box.value.noReplyNeeded }
    }
    package var ratingCount: UInt64 {
        get { box.value.ratingCount }
        _modify { Box.makeUnique(&box); yield &box.value.ratingCount }
    }
    package var ratingSum: UInt64 {
        get { box.value.ratingSum }
        _modify { Box.makeUnique(&box); yield &box.value.ratingSum }
    }
    package var slaTargets: UInt64 {
        get { box.value.slaTargets }
        _modify { Box.makeUnique(&box); yield &box.value.slaTargets }
    }
    package var slaMet: UInt64 {
        get { box.value.slaMet }
        _modify { Box.makeUnique(&box); yield &box.value.slaMet }
    }
    package var firstResponseTime: DurationSketch {
        get { box.value.firstResponseTime }
        _modify { Box.makeUnique(&box); yield &box.value.firstResponseTime }
    }
    package var resolutionTime: DurationSketch {
        get { box.value.resolutionTime }
        _modify { Box.makeUnique(&box); yield &box.value.resolutionTime }
    }
    /// The change in the number of unresolved cases during the period. In the special row
    /// `StatisticsKey.now`, this is the current number instead.
    package var backlog: Backlog {
        get { box.value.backlog }
        _modify { Box.makeUnique(&box); yield &box.value.backlog }
    }
    /// The number of cases that ended with an AI agent's answer. They are not in `resolved`.
    package var resolvedByAI: UInt64 {
        get { box.value.resolvedByAI }
        _modify { Box.makeUnique(&box); yield &box.value.resolvedByAI }
    }
    /// The number of ratings below 4.
    package var dissatisfied: UInt64 {
        get { box.value.dissatisfied }
        _modify { Box.makeUnique(&box); yield &box.value.dissatisfied }
    }
    /// The number of ratings of 4 or 5.
    package var satisfied: UInt64 {
        get { box.value.satisfied }
        _modify { Box.makeUnique(&box); yield &box.value.satisfied }
    }
    /// A `Histogram` of the cases created, by quarter of an hour since Thursday 00:00 UTC. Empty in the
    /// row of a single quarter.
    package var arrivals: [Int64] {
        get { box.value.arrivals }
        _modify { Box.makeUnique(&box); yield &box.value.arrivals }
    }
    package var replies: UInt64 {
        get { box.value.replies }
        _modify { Box.makeUnique(&box); yield &box.value.replies }
    }
    package var missedCalls: UInt64 {
        get { box.value.missedCalls }
        _modify { Box.makeUnique(&box); yield &box.value.missedCalls }
    }
    package var reviews: UInt64 {
        get { box.value.reviews }
        _modify { Box.makeUnique(&box); yield &box.value.reviews }
    }
    package var reviewRatingSum: UInt64 {
        get { box.value.reviewRatingSum }
        _modify { Box.makeUnique(&box); yield &box.value.reviewRatingSum }
    }
    package var firstResponseBusinessTime: DurationSketch {
        get { box.value.firstResponseBusinessTime }
        _modify { Box.makeUnique(&box); yield &box.value.firstResponseBusinessTime }
    }
    package var resolutionBusinessTime: DurationSketch {
        get { box.value.resolutionBusinessTime }
        _modify { Box.makeUnique(&box); yield &box.value.resolutionBusinessTime }
    }

    package init(
        created: Int64 = 0,
        resolved: UInt64 = 0,
        closed: UInt64 = 0,
        reopened: UInt64 = 0,
        firstContactResolutions: UInt64 = 0,
        noReplyNeeded: UInt64 = 0,
        ratingCount: UInt64 = 0,
        ratingSum: UInt64 = 0,
        slaTargets: UInt64 = 0,
        slaMet: UInt64 = 0,
        firstResponseTime: DurationSketch = DurationSketch(),
        resolutionTime: DurationSketch = DurationSketch(),
        backlog: Backlog = Backlog(),
        resolvedByAI: UInt64 = 0,
        dissatisfied: UInt64 = 0,
        satisfied: UInt64 = 0,
        arrivals: [Int64] = [],
        replies: UInt64 = 0,
        missedCalls: UInt64 = 0,
        reviews: UInt64 = 0,
        reviewRatingSum: UInt64 = 0,
        firstResponseBusinessTime: DurationSketch = DurationSketch(),
        resolutionBusinessTime: DurationSketch = DurationSketch()
    ) {
        box = Box(Fields(created: created, resolved: resolved, closed: closed, reopened: reopened, firstContactResolutions: firstContactResolutions, noReplyNeeded: noReplyNeeded, ratingCount: ratingCount, ratingSum: ratingSum, slaTargets: slaTargets, slaMet: slaMet, firstResponseTime: firstResponseTime, resolutionTime: resolutionTime, backlog: backlog, resolvedByAI: resolvedByAI, dissatisfied: dissatisfied, satisfied: satisfied, arrivals: arrivals, replies: replies, missedCalls: missedCalls, reviews: reviews, reviewRatingSum: reviewRatingSum, firstResponseBusinessTime: firstResponseBusinessTime, resolutionBusinessTime: resolutionBusinessTime))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// A histogram of durations. Averages are exact, and percentiles are accurate to 3%. Sketches can be
/// merged in any order.
package struct DurationSketch: Hashable, Sendable, ProtoMessage {
    /// The number of durations.
    package var count: UInt64
    /// The sum of all durations, in milliseconds.
    package var sum: UInt64
    /// The non-empty buckets, as a `Histogram`.
    package var buckets: [Int64]

    package init(
        count: UInt64 = 0,
        sum: UInt64 = 0,
        buckets: [Int64] = []
    ) {
        self.count = count
        self.sum = sum
        self.buckets = buckets
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.buckets)
        writer.plain(2, self.sum)
        writer.plain(1, self.count)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.count = try reader.plain(1)
        self.sum = try reader.plain(2)
        self.buckets = try reader.repeated(4)
    }
}

/// The number of unresolved cases, grouped by the party that must act next. For a period, the values
/// are the change during that period.
package struct Backlog: Hashable, Sendable, ProtoMessage {
    /// New and escalated cases, which wait for staff to take them.
    package var unassigned: Int64
    /// Assigned and open cases, which wait for their assignees.
    package var open: Int64
    /// Parked and pending cases, which wait for another party.
    package var pending: Int64

    package init(
        unassigned: Int64 = 0,
        open: Int64 = 0,
        pending: Int64 = 0
    ) {
        self.unassigned = unassigned
        self.open = open
        self.pending = pending
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.pending)
        writer.plain(2, self.open)
        writer.plain(1, self.unassigned)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.unassigned = try reader.plain(1)
        self.open = try reader.plain(2)
        self.pending = try reader.plain(3)
    }
}
