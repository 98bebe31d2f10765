// Written by Protocol/generate from casecluster/node/store.proto. Do not edit.

import CaseAPI
import CaseModel
import Primitives

/// The sort order of a case list.
package enum CaseSort: UInt8, ProtoEnumeration {
    package typealias RawValue = UInt8

    /// The oldest first.
    case created = 1
    /// The newest first.
    case createdDescending = 2
    /// Least recently changed first.
    case updated = 3
    /// Most recently changed first.
    case updatedDescending = 4
    /// The order in which a queue is served: by priority, then `CaseRecord.turn`, then waiting time.
    /// Lists only waiting cases.
    case queue = 5
    /// Earliest SLA deadline first. Lists only cases with a running SLA clock.
    case due = 6
    /// Active cases, newest first, followed by ended cases, most recently ended first.
    case activeFirst = 7
    /// By `CaseRecord.stage`, and by urgency within a stage. See `v1.ListOrder`.
    case work = 8

    package var label: String {
        switch self {
        case .created: "created"
        case .createdDescending: "created-descending"
        case .updated: "updated"
        case .updatedDescending: "updated-descending"
        case .queue: "queue"
        case .due: "due"
        case .activeFirst: "active-first"
        case .work: "work"
        }
    }
}

/// The filter and sort order of a case list.
package struct CaseQuery: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var scope: Actor?
        internal var statuses: [CaseStatus]
        internal var queue: QueueID?
        internal var team: TeamID?
        internal var assignee: UserID?
        internal var requesters: [UserID]
        internal var priorities: [Priority]
        internal var alertedIn: QueueList?
        internal var channel: CaseChannel?
        internal var tag: String?
        internal var isUnread: Bool
        internal var updatedSince: Timestamp?
        internal var sort: CaseSort
        internal var after: CaseSortKey?
        internal var limit: Int
        internal var isInCall: Bool
        internal var mentioned: UserID?
        internal var externalID: String?

        internal init(
            scope: Actor?,
            statuses: [CaseStatus] = [],
            queue: QueueID? = nil,
            team: TeamID? = nil,
            assignee: UserID? = nil,
            requesters: [UserID] = [],
            priorities: [Priority] = [],
            alertedIn: QueueList? = nil,
            channel: CaseChannel? = nil,
            tag: String? = nil,
            isUnread: Bool = false,
            updatedSince: Timestamp? = nil,
            sort: CaseSort = CaseSort.created,
            after: CaseSortKey? = nil,
            limit: Int = 100,
            isInCall: Bool = false,
            mentioned: UserID? = nil,
            externalID: String? = nil
        ) {
            self.scope = scope
            self.statuses = statuses
            self.queue = queue
            self.team = team
            self.assignee = assignee
            self.requesters = requesters
            self.priorities = priorities
            self.alertedIn = alertedIn
            self.channel = channel
            self.tag = tag
            self.isUnread = isUnread
            self.updatedSince = updatedSince
            self.sort = sort
            self.after = after
            self.limit = limit
            self.isInCall = isInCall
            self.mentioned = mentioned
            self.externalID = externalID
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.optional(440, self.externalID)
            writer.optional(240, self.mentioned)
            writer.plain(105, self.isInCall)
            writer.plain(18, self.limit)
            writer.optional(17, self.after)
            writer.plain(16, self.sort)
            writer.optional(14, self.updatedSince)
            writer.plain(11, self.isUnread)
            writer.optional(10, self.tag)
            writer.optional(9, self.channel)
            writer.optional(8, self.alertedIn)
            writer.repeated(7, self.priorities)
            writer.repeated(6, self.requesters)
            writer.optional(5, self.assignee)
            writer.optional(4, self.team)
            writer.optional(3, self.queue)
            writer.repeated(2, self.statuses)
            writer.optional(1, self.scope)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.scope = try reader.optional(1)
            self.statuses = try reader.repeated(2)
            self.queue = try reader.optional(3)
            self.team = try reader.optional(4)
            self.assignee = try reader.optional(5)
            self.requesters = try reader.repeated(6)
            self.priorities = try reader.repeated(7)
            self.alertedIn = try reader.optional(8)
            self.channel = try reader.optional(9)
            self.tag = try reader.optional(10)
            self.isUnread = try reader.plain(11)
            self.updatedSince = try reader.optional(14)
            self.sort = try reader.plain(16)
            self.after = try reader.optional(17)
            self.limit = try reader.plain(18)
            self.isInCall = try reader.plain(105)
            self.mentioned = try reader.optional(240)
            self.externalID = try reader.optional(440)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.scope == right.scope else { return false }
            guard left.statuses == right.statuses else { return false }
            guard left.queue == right.queue else { return false }
            guard left.team == right.team else { return false }
            guard left.assignee == right.assignee else { return false }
            guard left.requesters == right.requesters else { return false }
            guard left.priorities == right.priorities else { return false }
            guard left.alertedIn == right.alertedIn else { return false }
            guard left.channel == right.channel else { return false }
            guard left.tag.hasSameBytes(as: right.tag) else { return false }
            guard left.isUnread == right.isUnread else { return false }
            guard left.updatedSince == right.updatedSince else { return false }
            guard left.sort == right.sort else { return false }
            guard left.after == right.after else { return false }
            guard left.limit == right.limit else { return false }
            guard left.isInCall == right.isInCall else { return false }
            guard left.mentioned == right.mentioned else { return false }
            guard left.externalID.hasSameBytes(as: right.externalID) else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// The caller. The list holds only cases that the caller may see, and is redacted for a requester.
    /// Nil for the node's internal queries.
    package var scope: Actor? {
        get { box.value.scope }
        _modify { Box.makeUnique(&box); yield &box.value.scope }
    }
    /// The statuses to match. Empty matches all except deleted.
    package var statuses: [CaseStatus] {
        get { box.value.statuses }
        _modify { Box.makeUnique(&box); yield &box.value.statuses }
    }
    package var queue: QueueID? {
        get { box.value.queue }
        _modify { Box.makeUnique(&box); yield &box.value.queue }
    }
    /// Matches only cases of this team.
    package var team: TeamID? {
        get { box.value.team }
        _modify { Box.makeUnique(&box); yield &box.value.team }
    }
    /// Matches only cases with this assignee.
    package var assignee: UserID? {
        get { box.value.assignee }
        _modify { Box.makeUnique(&box); yield &box.value.assignee }
    }
    /// The requesters to match. Empty matches all.
    package var requesters: [UserID] {
        get { box.value.requesters }
        _modify { Box.makeUnique(&box); yield &box.value.requesters }
    }
    /// The priorities to match. Empty matches all.
    package var priorities: [Priority] {
        get { box.value.priorities }
        _modify { Box.makeUnique(&box); yield &box.value.priorities }
    }
    /// Matches only cases that are in one of these queues and have an active alert to supervisors. Nil
    /// disables the filter.
    package var alertedIn: QueueList? {
        get { box.value.alertedIn }
        _modify { Box.makeUnique(&box); yield &box.value.alertedIn }
    }
    /// Matches only cases whose first contact arrived through this channel.
    package var channel: CaseChannel? {
        get { box.value.channel }
        _modify { Box.makeUnique(&box); yield &box.value.channel }
    }
    package var tag: String? {
        get { box.value.tag }
        _modify { Box.makeUnique(&box); yield &box.value.tag }
    }
    /// Matches only cases in which the customer left a comment when closing the case, and staff have
    /// not read it.
    package var isUnread: Bool {
        get { box.value.isUnread }
        _modify { Box.makeUnique(&box); yield &box.value.isUnread }
    }
    /// Matches only cases changed at or after this time.
    package var updatedSince: Timestamp? {
        get { box.value.updatedSince }
        _modify { Box.makeUnique(&box); yield &box.value.updatedSince }
    }
    /// The sort order.
    package var sort: CaseSort {
        get { box.value.sort }
        _modify { Box.makeUnique(&box); yield &box.value.sort }
    }
    /// The last sort key of the previous page. The list continues after it.
    package var after: CaseSortKey? {
        get { box.value.after }
        _modify { Box.makeUnique(&box); yield &box.value.after }
    }
    /// The page size, clamped to 1...`StoreLimits.readPageMax`.
    package var limit: Int {
        get { box.value.limit }
        _modify { Box.makeUnique(&box); yield &box.value.limit }
    }
    /// Matches only cases with a phone call that rings or goes on.
    package var isInCall: Bool {
        get { box.value.isInCall }
        _modify { Box.makeUnique(&box); yield &box.value.isInCall }
    }
    /// Matches only cases with an unread mention of this person.
    package var mentioned: UserID? {
        get { box.value.mentioned }
        _modify { Box.makeUnique(&box); yield &box.value.mentioned }
    }
    /// Matches only cases with this external ID.
    package var externalID: String? {
        get { box.value.externalID }
        _modify { Box.makeUnique(&box); yield &box.value.externalID }
    }

    package init(
        scope: Actor?,
        statuses: [CaseStatus] = [],
        queue: QueueID? = nil,
        team: TeamID? = nil,
        assignee: UserID? = nil,
        requesters: [UserID] = [],
        priorities: [Priority] = [],
        alertedIn: QueueList? = nil,
        channel: CaseChannel? = nil,
        tag: String? = nil,
        isUnread: Bool = false,
        updatedSince: Timestamp? = nil,
        sort: CaseSort = CaseSort.created,
        after: CaseSortKey? = nil,
        limit: Int = 100,
        isInCall: Bool = false,
        mentioned: UserID? = nil,
        externalID: String? = nil
    ) {
        box = Box(Fields(scope: scope, statuses: statuses, queue: queue, team: team, assignee: assignee, requesters: requesters, priorities: priorities, alertedIn: alertedIn, channel: channel, tag: tag, isUnread: isUnread, updatedSince: updatedSince, sort: sort, after: after, limit: limit, isInCall: isInCall, mentioned: mentioned, externalID: externalID))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// The search of a list, which then holds only the cases that it finds.
package struct ListSearch: Hashable, Sendable, ProtoMessage {
    /// Its cursor and page size are ignored.
    package var query: TextQuery
    /// Parts of words, which are an alternative to the query's terms.
    package var words: SubstringFilter?
    /// The number of the shard's latest cases that are scanned for them.
    package var textsMax: Int

    package init(
        query: TextQuery,
        words: SubstringFilter? = nil,
        textsMax: Int
    ) {
        self.query = query
        self.words = words
        self.textsMax = textsMax
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.textsMax)
        writer.optional(2, self.words)
        writer.plain(1, self.query)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.query = try reader.plain(1)
        self.words = try reader.optional(2)
        self.textsMax = try reader.plain(3)
    }
}

/// A case's position in a sorted list. It is used in page tokens and to merge the results of several
/// shards.
///
/// Keys ascend in every sort order, because descending components are stored negated.
package struct CaseSortKey: Hashable, Sendable, ProtoMessage {
    /// The key's components, most significant first.
    package var parts: [Int64]

    package init(
        _ parts: [Int64] = []
    ) {
        self.parts = parts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.parts)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.parts = try reader.repeated(1)
    }
}

/// One page of a list.
package struct CasePage: Hashable, Sendable, ProtoMessage {
    /// The cases, in the query's sort order.
    package var records: [CaseRecord]
    /// The key at which the next page continues, or nil at the end. Even a partial page may have a
    /// next page.
    package var next: CaseSortKey?
    /// True if the list has a search, and the index is being rebuilt or has fallen behind.
    package var isIncomplete: Bool

    package init(
        records: [CaseRecord] = [],
        next: CaseSortKey? = nil,
        isIncomplete: Bool = false
    ) {
        self.records = records
        self.next = next
        self.isIncomplete = isIncomplete
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(380, self.isIncomplete)
        writer.optional(2, self.next)
        writer.repeated(1, self.records)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.records = try reader.repeated(1)
        self.next = try reader.optional(2)
        self.isIncomplete = try reader.plain(380)
    }
}

/// The state of an idempotency key.
package enum KeyLookup: Hashable, Sendable, ProtoMessage {
    /// The key is unused or has expired.
    case unknown
    /// The key was used for the same request. Holds the original result.
    case remembered(ShardResult)
    /// The key was used for a different request.
    case otherContent

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .unknown: 1
        case .remembered: 2
        case .otherContent: 3
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .unknown:
            let end = writer.count
            writer.nest(1, since: end)
        case .remembered(let value2):
            writer.put(2, value2)
        case .otherContent:
            let end = writer.count
            writer.nest(3, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .unknown
            try reader.leave(outer)
            try reader.advance()
        case 2:
            self = .remembered(try reader.take())
        case 3:
            let outer = try reader.enter()
            self = .otherContent
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }
}

/// Notifies watchers of one accepted command. It carries no content; watchers separately read the
/// content that they may see.
package struct FeedItem: Hashable, Sendable, ProtoMessage, CustomReflectable {
    struct Fields: Hashable, Sendable {
        internal var position: UInt64
        internal var at: Timestamp
        internal var caseID: CaseID
        internal var version: UInt64
        internal var action: ActionName
        internal var by: UserID
        internal var role: Role
        internal var firstEntry: UInt64
        internal var entryCount: UInt32
        internal var publicEntryCount: UInt32
        internal var before: CaseOutline?
        internal var after: CaseOutline
        internal var dueAt: Timestamp?
        internal var via: UserID?
        internal var erasedExternalID: String
        internal var isMacro: Bool
        internal var profile: ProfileFeedRow?

        internal init(
            position: UInt64 = 0,
            at: Timestamp,
            caseID: CaseID,
            version: UInt64 = 0,
            action: ActionName,
            by: UserID,
            role: Role,
            firstEntry: UInt64 = 0,
            entryCount: UInt32 = 0,
            publicEntryCount: UInt32 = 0,
            before: CaseOutline? = nil,
            after: CaseOutline,
            dueAt: Timestamp? = nil,
            via: UserID? = nil,
            erasedExternalID: String = "",
            isMacro: Bool = false,
            profile: ProfileFeedRow? = nil
        ) {
            self.position = position
            self.at = at
            self.caseID = caseID
            self.version = version
            self.action = action
            self.by = by
            self.role = role
            self.firstEntry = firstEntry
            self.entryCount = entryCount
            self.publicEntryCount = publicEntryCount
            self.before = before
            self.after = after
            self.dueAt = dueAt
            self.via = via
            self.erasedExternalID = erasedExternalID
            self.isMacro = isMacro
            self.profile = profile
        }

        internal func writeFields(to writer: inout ProtoWriter) {
            writer.plain(502, self.isMacro)
            writer.plain(501, self.erasedExternalID)
            writer.optional(500, self.profile)
            writer.optional(440, self.via)
            writer.optional(13, self.dueAt)
            writer.plain(12, self.after)
            writer.optional(11, self.before)
            writer.plain(10, self.publicEntryCount)
            writer.plain(9, self.entryCount)
            writer.plain(8, self.firstEntry)
            writer.plain(7, self.role)
            writer.plain(6, self.by)
            writer.plain(5, self.action)
            writer.plain(4, self.version)
            writer.plain(3, self.caseID)
            writer.plain(2, self.at)
            writer.plain(1, self.position)
        }

        internal init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.position = try reader.plain(1)
            self.at = try reader.plain(2)
            self.caseID = try reader.plain(3)
            self.version = try reader.plain(4)
            self.action = try reader.plain(5)
            self.by = try reader.plain(6)
            self.role = try reader.plain(7)
            self.firstEntry = try reader.plain(8)
            self.entryCount = try reader.plain(9)
            self.publicEntryCount = try reader.plain(10)
            self.before = try reader.optional(11)
            self.after = try reader.plain(12)
            self.dueAt = try reader.optional(13)
            self.via = try reader.optional(440)
            self.profile = try reader.optional(500)
            self.erasedExternalID = try reader.plain(501)
            self.isMacro = try reader.plain(502)
        }

        internal static func == (left: Self, right: Self) -> Bool {
            guard left.position == right.position else { return false }
            guard left.at == right.at else { return false }
            guard left.caseID == right.caseID else { return false }
            guard left.version == right.version else { return false }
            guard left.action == right.action else { return false }
            guard left.by == right.by else { return false }
            guard left.role == right.role else { return false }
            guard left.firstEntry == right.firstEntry else { return false }
            guard left.entryCount == right.entryCount else { return false }
            guard left.publicEntryCount == right.publicEntryCount else { return false }
            guard left.before == right.before else { return false }
            guard left.after == right.after else { return false }
            guard left.dueAt == right.dueAt else { return false }
            guard left.via == right.via else { return false }
            guard left.erasedExternalID.hasSameBytes(as: right.erasedExternalID) else { return false }
            guard left.isMacro == right.isMacro else { return false }
            guard left.profile == right.profile else { return false }
            return true
        }
    }

    var box: Box<Fields>

    /// The item's position in the shard's feed. Positions are consecutive.
    package var position: UInt64 {
        get { box.value.position }
        _modify { Box.makeUnique(&box); yield &box.value.position }
    }
    /// The time of the command, by the shard's clock.
    package var at: Timestamp {
        get { box.value.at }
        _modify { Box.makeUnique(&box); yield &box.value.at }
    }
    package var caseID: CaseID {
        get { box.value.caseID }
        _modify { Box.makeUnique(&box); yield &box.value.caseID }
    }
    /// The case's version after the command.
    package var version: UInt64 {
        get { box.value.version }
        _modify { Box.makeUnique(&box); yield &box.value.version }
    }
    package var action: ActionName {
        get { box.value.action }
        _modify { Box.makeUnique(&box); yield &box.value.action }
    }
    package var by: UserID {
        get { box.value.by }
        _modify { Box.makeUnique(&box); yield &box.value.by }
    }
    package var role: Role {
        get { box.value.role }
        _modify { Box.makeUnique(&box); yield &box.value.role }
    }
    /// The number of the first history entry that the command created.
    package var firstEntry: UInt64 {
        get { box.value.firstEntry }
        _modify { Box.makeUnique(&box); yield &box.value.firstEntry }
    }
    /// The number of history entries that the command created.
    package var entryCount: UInt32 {
        get { box.value.entryCount }
        _modify { Box.makeUnique(&box); yield &box.value.entryCount }
    }
    /// The number of created entries that a requester may read.
    package var publicEntryCount: UInt32 {
        get { box.value.publicEntryCount }
        _modify { Box.makeUnique(&box); yield &box.value.publicEntryCount }
    }
    /// The case's previous status, assignee and other outline fields, if the command changed any of them.
    /// Nil if the command created the case.
    package var before: CaseOutline? {
        get { box.value.before }
        _modify { Box.makeUnique(&box); yield &box.value.before }
    }
    package var after: CaseOutline {
        get { box.value.after }
        _modify { Box.makeUnique(&box); yield &box.value.after }
    }
    /// The time at which the coordinator must next act on the case, as of this command.
    package var dueAt: Timestamp? {
        get { box.value.dueAt }
        _modify { Box.makeUnique(&box); yield &box.value.dueAt }
    }
    /// See `AuditEntry.via`.
    package var via: UserID? {
        get { box.value.via }
        _modify { Box.makeUnique(&box); yield &box.value.via }
    }
    /// See `AuditEntry.erased_external_id`.
    package var erasedExternalID: String {
        get { box.value.erasedExternalID }
        _modify { Box.makeUnique(&box); yield &box.value.erasedExternalID }
    }
    /// See `AuditEntry.is_macro`.
    package var isMacro: Bool {
        get { box.value.isMacro }
        _modify { Box.makeUnique(&box); yield &box.value.isMacro }
    }
    /// Set if the command changed a customer's profile and no case. Of the other fields, only
    /// `position` and `at` then mean anything.
    package var profile: ProfileFeedRow? {
        get { box.value.profile }
        _modify { Box.makeUnique(&box); yield &box.value.profile }
    }

    package init(
        position: UInt64 = 0,
        at: Timestamp,
        caseID: CaseID,
        version: UInt64 = 0,
        action: ActionName,
        by: UserID,
        role: Role,
        firstEntry: UInt64 = 0,
        entryCount: UInt32 = 0,
        publicEntryCount: UInt32 = 0,
        before: CaseOutline? = nil,
        after: CaseOutline,
        dueAt: Timestamp? = nil,
        via: UserID? = nil,
        erasedExternalID: String = "",
        isMacro: Bool = false,
        profile: ProfileFeedRow? = nil
    ) {
        box = Box(Fields(position: position, at: at, caseID: caseID, version: version, action: action, by: by, role: role, firstEntry: firstEntry, entryCount: entryCount, publicEntryCount: publicEntryCount, before: before, after: after, dueAt: dueAt, via: via, erasedExternalID: erasedExternalID, isMacro: isMacro, profile: profile))
    }

    package func writeFields(to writer: inout ProtoWriter) { box.value.writeFields(to: &writer) }
    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) { box = Box(try Fields(fields: &reader)) }
    package static func == (left: Self, right: Self) -> Bool { left.box.value == right.box.value }
    package func hash(into hasher: inout Hasher) { box.value.hash(into: &hasher) }
    package var customMirror: Mirror { Mirror(self, children: Mirror(reflecting: box.value).children, displayStyle: .struct) }
}

/// A page of the feed, or the reason why it cannot be read.
package enum FeedPage: Hashable, Sendable, ProtoMessage {
    /// Items in position order, or none at the end of the feed. Continue after the last item's
    /// position.
    case items([FeedItem])
    /// The position is no longer retained. Reload the lists, then follow the feed from `last`.
    case tooOld(last: UInt64)
    /// The position is ahead of this replica's feed, because the replica lags or a backup was
    /// restored.
    case ahead(last: UInt64)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .items: 1
        case .tooOld: 2
        case .ahead: 3
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .items(let value1):
            let end = writer.count
            writer.repeated(1, value1)
            writer.nest(1, since: end)
        case .tooOld(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(2, since: end)
        case .ahead(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(3, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .items(try reader.repeated(1))
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .tooOld(last: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .ahead(last: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }
}

/// Selects statistics and the dimensions to group them by.
package struct StatisticsQuery: Hashable, Sendable, ProtoMessage {
    /// A dimension that statistics are grouped by, in addition to time.
    package enum Part: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        /// The case's queue.
        case queue = 1
        /// The queue's team.
        case team = 2
        /// The agent who answered, or owned the case.
        case agent = 3
        /// The channel of the case's first contact.
        case channel = 4
        /// Each of the case's tags.
        case tag = 5

        package var label: String {
            switch self {
            case .queue: "queue"
            case .team: "team"
            case .agent: "agent"
            case .channel: "channel"
            case .tag: "tag"
            }
        }
    }

    /// The start of each period in ascending order, followed by the end of the last period. The unit
    /// is quarter hours since 1970.
    package var bounds: [Int64]
    package var parts: [StatisticsQuery.Part]
    /// The values that a row must have; `period` is ignored.
    package var filter: StatisticsGroup

    package init(
        bounds: [Int64] = [],
        parts: [StatisticsQuery.Part] = [],
        filter: StatisticsGroup = StatisticsGroup()
    ) {
        self.bounds = bounds
        self.parts = parts
        self.filter = filter
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.filter)
        writer.repeated(2, self.parts)
        writer.repeated(1, self.bounds)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.bounds = try reader.repeated(1)
        self.parts = try reader.repeated(2)
        self.filter = try reader.plain(3)
    }
}

/// Identifies a row of statistics: one period, and one value for each dimension of the query.
package struct StatisticsGroup: Hashable, Sendable, ProtoMessage {
    /// The zero-based index of the period in the query. One extra index, after the last period,
    /// identifies the row with the current backlog.
    package var period: Int
    /// Nil unless the query groups by queue.
    package var queue: QueueID?
    /// Nil unless the query groups by team.
    package var team: TeamID?
    /// Nil unless the query groups by agent. Empty for activity that involved no staff member.
    package var agent: UserID?
    /// Nil unless the query groups by channel.
    package var channel: CaseChannel?
    /// Nil unless the query groups by tag.
    package var tag: String?

    package init(
        period: Int = 0,
        queue: QueueID? = nil,
        team: TeamID? = nil,
        agent: UserID? = nil,
        channel: CaseChannel? = nil,
        tag: String? = nil
    ) {
        self.period = period
        self.queue = queue
        self.team = team
        self.agent = agent
        self.channel = channel
        self.tag = tag
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(6, self.tag)
        writer.optional(5, self.channel)
        writer.optional(4, self.agent)
        writer.optional(3, self.team)
        writer.optional(2, self.queue)
        writer.plain(1, self.period)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.period = try reader.plain(1)
        self.queue = try reader.optional(2)
        self.team = try reader.optional(3)
        self.agent = try reader.optional(4)
        self.channel = try reader.optional(5)
        self.tag = try reader.optional(6)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.period == right.period else { return false }
        guard left.queue == right.queue else { return false }
        guard left.team == right.team else { return false }
        guard left.agent == right.agent else { return false }
        guard left.channel == right.channel else { return false }
        guard left.tag.hasSameBytes(as: right.tag) else { return false }
        return true
    }
}

/// Selects a page of the facts behind one count of the statistics.
package struct CountedQuery: Hashable, Sendable, ProtoMessage {
    package var count: ReportCount
    /// The start and the end of each stretch of time, ascending, in quarter hours since 1970. A backlog
    /// is that at the last end.
    package var bounds: [Int64]
    /// The values that a fact must have; `period` is ignored.
    package var filter: StatisticsGroup
    /// The `CountedFact.sortKey` of the previous page's last fact, or empty.
    package var after: [Int64]
    /// The page size, clamped to 1...`StoreLimits.readPageMax`.
    package var limit: Int

    package init(
        count: ReportCount,
        bounds: [Int64] = [],
        filter: StatisticsGroup = StatisticsGroup(),
        after: [Int64] = [],
        limit: Int = 50
    ) {
        self.count = count
        self.bounds = bounds
        self.filter = filter
        self.after = after
        self.limit = limit
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.limit)
        writer.repeated(4, self.after)
        writer.plain(3, self.filter)
        writer.repeated(2, self.bounds)
        writer.plain(1, self.count)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.count = try reader.plain(1)
        self.bounds = try reader.repeated(2)
        self.filter = try reader.plain(3)
        self.after = try reader.repeated(4)
        self.limit = try reader.plain(5)
    }
}

/// A message, an attachment or words that have been redacted.
package struct PastRedaction: Hashable, Sendable, ProtoMessage {
    package var caseID: CaseID
    package var entry: UInt64
    /// The attachment's position, starting at 1, or 0 for the whole message.
    package var attachment: UInt32
    /// The time of the message. After a restore, another message may have the same number.
    package var writtenAt: Timestamp
    /// If set, `entry` is 0.
    package var words: WordPlaces?

    package init(
        caseID: CaseID,
        entry: UInt64 = 0,
        attachment: UInt32 = 0,
        writtenAt: Timestamp,
        words: WordPlaces? = nil
    ) {
        self.caseID = caseID
        self.entry = entry
        self.attachment = attachment
        self.writtenAt = writtenAt
        self.words = words
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(5, self.words)
        writer.plain(4, self.writtenAt)
        writer.plain(3, self.attachment)
        writer.plain(2, self.entry)
        writer.plain(1, self.caseID)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.caseID = try reader.plain(1)
        self.entry = try reader.plain(2)
        self.attachment = try reader.plain(3)
        self.writtenAt = try reader.plain(4)
        self.words = try reader.optional(5)
    }
}

/// A queue that is being removed.
package struct ClosedQueue: Hashable, Sendable, ProtoMessage {
    package var queue: QueueID
    /// The time at which the queue reopens.
    package var until: Timestamp

    package init(
        queue: QueueID,
        until: Timestamp
    ) {
        self.queue = queue
        self.until = until
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.until)
        writer.plain(1, self.queue)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queue = try reader.plain(1)
        self.until = try reader.plain(2)
    }
}

/// The queues for which a shard accepts no cases, in the order in which they were closed.
package struct ClosedQueues: Hashable, Sendable, ProtoMessage {
    package var queues: [ClosedQueue]

    package init(
        queues: [ClosedQueue] = []
    ) {
        self.queues = queues
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.queues)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queues = try reader.repeated(1)
    }
}

/// A shard's case counts, indexed by the numeric value of the status.
package struct StatusCounts: Hashable, Sendable, ProtoMessage {
    package var counts: [UInt64]

    package init(
        counts: [UInt64] = []
    ) {
        self.counts = counts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.counts)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.counts = try reader.repeated(1)
    }
}

/// A list of queues.
package struct QueueList: Hashable, Sendable, ProtoMessage {
    package var queues: [QueueID]

    package init(
        _ queues: [QueueID] = []
    ) {
        self.queues = queues
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.queues)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.queues = try reader.repeated(1)
    }
}

/// A store's schema, and the names of the blocks that hold its rows.
package struct StoreDump: Hashable, Sendable, ProtoMessage {
    package struct Table: Hashable, Sendable, ProtoMessage {
        package var name: String
        /// The statement that creates the table.
        package var sql: String
        package var blocks: [String]

        package init(
            name: String = "",
            sql: String = "",
            blocks: [String] = []
        ) {
            self.name = name
            self.sql = sql
            self.blocks = blocks
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(3, self.blocks)
            writer.plain(2, self.sql)
            writer.plain(1, self.name)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.name = try reader.plain(1)
            self.sql = try reader.plain(2)
            self.blocks = try reader.repeated(3)
        }

        package static func == (left: Self, right: Self) -> Bool {
            guard left.name.hasSameBytes(as: right.name) else { return false }
            guard left.sql.hasSameBytes(as: right.sql) else { return false }
            guard left.blocks.hasSameBytes(as: right.blocks) else { return false }
            return true
        }
    }

    package var tables: [StoreDump.Table]
    /// The statements that create the indexes.
    package var indexes: [String]
    /// The blocks with the keys of the table `chunks`. They tell which files a lost block held.
    package var chunkKeys: [String]

    package init(
        tables: [StoreDump.Table] = [],
        indexes: [String] = [],
        chunkKeys: [String] = []
    ) {
        self.tables = tables
        self.indexes = indexes
        self.chunkKeys = chunkKeys
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.chunkKeys)
        writer.repeated(2, self.indexes)
        writer.repeated(1, self.tables)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.tables = try reader.repeated(1)
        self.indexes = try reader.repeated(2)
        self.chunkKeys = try reader.repeated(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.tables == right.tables else { return false }
        guard left.indexes.hasSameBytes(as: right.indexes) else { return false }
        guard left.chunkKeys.hasSameBytes(as: right.chunkKeys) else { return false }
        return true
    }
}

/// Consecutive rows of one table.
package struct RowBlock: Hashable, Sendable, ProtoMessage {
    package struct Row: Hashable, Sendable, ProtoMessage {
        package var values: [StoredValue]

        package init(
            values: [StoredValue] = []
        ) {
            self.values = values
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.repeated(1, self.values)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.values = try reader.repeated(1)
        }
    }

    package var rows: [RowBlock.Row]

    package init(
        rows: [RowBlock.Row] = []
    ) {
        self.rows = rows
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.rows)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.rows = try reader.repeated(1)
    }
}

/// One column of one row.
package enum StoredValue: Hashable, Sendable, ProtoMessage {
    case null
    case integer(Int64)
    case text(String)
    case blob([UInt8])

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .null: 1
        case .integer: 2
        case .text: 3
        case .blob: 4
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .null:
            let end = writer.count
            writer.nest(1, since: end)
        case .integer(let value2):
            writer.put(2, value2)
        case .text(let value3):
            writer.put(3, value3)
        case .blob(let value4):
            writer.put(4, value4)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .null
            try reader.leave(outer)
            try reader.advance()
        case 2:
            self = .integer(try reader.take())
        case 3:
            self = .text(try reader.take())
        case 4:
            self = .blob(try reader.take())
        default: throw reader.unexpected
        }
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.fieldNumber == right.fieldNumber else { return false }
        switch (left, right) {
        case (.integer(let left2), .integer(let right2)): return left2 == right2
        case (.text(let left3), .text(let right3)): return left3.hasSameBytes(as: right3)
        case (.blob(let left4), .blob(let right4)): return left4 == right4
        default: return true
        }
    }
}

/// A term that must occur in the value of a custom field.
package struct FieldTerm: Hashable, Sendable, ProtoMessage {
    /// The field's key, compared without regard to case and accents.
    package var key: String
    package var value: SearchTerm
    /// If set, the value must equal this number, apart from zeros at the end of the decimals.
    package var number: String

    package init(
        key: String = "",
        value: SearchTerm,
        number: String = ""
    ) {
        self.key = key
        self.value = value
        self.number = number
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.number)
        writer.plain(2, self.value)
        writer.plain(1, self.key)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.key = try reader.plain(1)
        self.value = try reader.plain(2)
        self.number = try reader.plain(3)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.key.hasSameBytes(as: right.key) else { return false }
        guard left.value == right.value else { return false }
        guard left.number.hasSameBytes(as: right.number) else { return false }
        return true
    }
}

/// A full-text search in one shard. A case must meet all conditions.
package struct TextQuery: Hashable, Sendable, ProtoMessage {
    /// The caller's rights and the filters of a list. Its order, cursor and limit are ignored.
    package var filter: CaseQuery
    /// Terms that may occur in any of the case's texts. Only the first `TextQuery.termsMax` count.
    package var terms: [SearchTerm]
    /// Terms that must occur in the customer's name, address or phone number.
    package var customer: [SearchTerm]
    package var fields: [FieldTerm]
    /// Tags, compared without regard to case and accents.
    package var tags: [String]
    /// Matches only cases created at or after this time.
    package var createdSince: Timestamp?
    /// Matches only cases created before this time.
    package var createdBefore: Timestamp?
    /// The page continues with the cases whose id is lower.
    package var below: CaseID?
    /// The page size, clamped to 1...`StoreLimits.readPageMax`.
    package var limit: Int
    /// The cases of these requesters need not have the terms of `customer`.
    package var customerIdentities: [UserID]
    /// Terms that no text of the case may have. A shard leaves out only the cases that it can tell
    /// cheaply, so the caller checks `ShardReader.texts(of:)`.
    package var excluded: [SearchTerm]
    /// The statuses in which a case without an assignee matches. An alternative to `assignees`.
    package var unassignedIn: [CaseStatus]
    /// A case matches one value of each of these lists that is not empty.
    package var assignees: [UserID]
    package var queues: [QueueID]
    package var channels: [CaseChannel]

    package init(
        filter: CaseQuery,
        terms: [SearchTerm] = [],
        customer: [SearchTerm] = [],
        fields: [FieldTerm] = [],
        tags: [String] = [],
        createdSince: Timestamp? = nil,
        createdBefore: Timestamp? = nil,
        below: CaseID? = nil,
        limit: Int = 20,
        customerIdentities: [UserID] = [],
        excluded: [SearchTerm] = [],
        unassignedIn: [CaseStatus] = [],
        assignees: [UserID] = [],
        queues: [QueueID] = [],
        channels: [CaseChannel] = []
    ) {
        self.filter = filter
        self.terms = terms
        self.customer = customer
        self.fields = fields
        self.tags = tags
        self.createdSince = createdSince
        self.createdBefore = createdBefore
        self.below = below
        self.limit = limit
        self.customerIdentities = customerIdentities
        self.excluded = excluded
        self.unassignedIn = unassignedIn
        self.assignees = assignees
        self.queues = queues
        self.channels = channels
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(15, self.channels)
        writer.repeated(14, self.queues)
        writer.repeated(13, self.assignees)
        writer.repeated(12, self.unassignedIn)
        writer.repeated(11, self.excluded)
        writer.repeated(10, self.customerIdentities)
        writer.plain(9, self.limit)
        writer.optional(8, self.below)
        writer.optional(7, self.createdBefore)
        writer.optional(6, self.createdSince)
        writer.repeated(5, self.tags)
        writer.repeated(4, self.fields)
        writer.repeated(3, self.customer)
        writer.repeated(2, self.terms)
        writer.plain(1, self.filter)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.filter = try reader.plain(1)
        self.terms = try reader.repeated(2)
        self.customer = try reader.repeated(3)
        self.fields = try reader.repeated(4)
        self.tags = try reader.repeated(5)
        self.createdSince = try reader.optional(6)
        self.createdBefore = try reader.optional(7)
        self.below = try reader.optional(8)
        self.limit = try reader.plain(9)
        self.customerIdentities = try reader.repeated(10)
        self.excluded = try reader.repeated(11)
        self.unassignedIn = try reader.repeated(12)
        self.assignees = try reader.repeated(13)
        self.queues = try reader.repeated(14)
        self.channels = try reader.repeated(15)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.filter == right.filter else { return false }
        guard left.terms == right.terms else { return false }
        guard left.customer == right.customer else { return false }
        guard left.fields == right.fields else { return false }
        guard left.tags.hasSameBytes(as: right.tags) else { return false }
        guard left.createdSince == right.createdSince else { return false }
        guard left.createdBefore == right.createdBefore else { return false }
        guard left.below == right.below else { return false }
        guard left.limit == right.limit else { return false }
        guard left.customerIdentities == right.customerIdentities else { return false }
        guard left.excluded == right.excluded else { return false }
        guard left.unassignedIn == right.unassignedIn else { return false }
        guard left.assignees == right.assignees else { return false }
        guard left.queues == right.queues else { return false }
        guard left.channels == right.channels else { return false }
        return true
    }
}

/// One shard's page of a full-text search.
package struct TextPage: Hashable, Sendable, ProtoMessage {
    /// The cases, newest first, as they are now. The index may be a moment older: a case may have
    /// lost a term, so the caller checks `ShardReader.texts(of:)` before it shows one.
    package var records: [CaseRecord]
    /// The next page's `below`, or nil at the end. The work for a page is limited, so even an empty
    /// page may have a next one.
    package var next: CaseID?
    /// Set while the index is being rebuilt: cases created before this time may be missing.
    package var rebuiltSince: Timestamp?
    /// Set while the index is behind: words written at or after this time may be missing.
    package var behindSince: Timestamp?

    package init(
        records: [CaseRecord] = [],
        next: CaseID? = nil,
        rebuiltSince: Timestamp? = nil,
        behindSince: Timestamp? = nil
    ) {
        self.records = records
        self.next = next
        self.rebuiltSince = rebuiltSince
        self.behindSince = behindSince
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(4, self.behindSince)
        writer.optional(3, self.rebuiltSince)
        writer.optional(2, self.next)
        writer.repeated(1, self.records)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.records = try reader.repeated(1)
        self.next = try reader.optional(2)
        self.rebuiltSince = try reader.optional(3)
        self.behindSince = try reader.optional(4)
    }
}

/// The one field of an `AuditEntry` that the search index reads from every change.
package struct AuditAction: Hashable, Sendable, ProtoMessage {
    package var action: ActionName

    package init(
        action: ActionName
    ) {
        self.action = action
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(7, self.action)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.action = try reader.plain(7)
    }
}

/// A stored file whose content does not match its digest.
package struct DamagedFile: Hashable, Sendable, ProtoMessage {
    package var part: FilePart
    /// Words for the operator, with the file's name and its case.
    package var name: String

    package init(
        part: FilePart,
        name: String = ""
    ) {
        self.part = part
        self.name = name
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.name)
        writer.plain(1, self.part)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.part = try reader.plain(1)
        self.name = try reader.plain(2)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.part == right.part else { return false }
        guard left.name.hasSameBytes(as: right.name) else { return false }
        return true
    }
}

/// The space that a shard's attachments, images and original messages take.
package struct FileUsage: Hashable, Sendable, ProtoMessage {
    /// The bytes in the shard's own file.
    package var localBytes: UInt64
    /// The bytes in the bucket, and the number of objects that hold them.
    package var movedBytes: UInt64
    package var objects: UInt64
    /// The objects that are still to be deleted.
    package var deletionsWaiting: UInt64

    package init(
        localBytes: UInt64 = 0,
        movedBytes: UInt64 = 0,
        objects: UInt64 = 0,
        deletionsWaiting: UInt64 = 0
    ) {
        self.localBytes = localBytes
        self.movedBytes = movedBytes
        self.objects = objects
        self.deletionsWaiting = deletionsWaiting
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(4, self.deletionsWaiting)
        writer.plain(3, self.objects)
        writer.plain(2, self.movedBytes)
        writer.plain(1, self.localBytes)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.localBytes = try reader.plain(1)
        self.movedBytes = try reader.plain(2)
        self.objects = try reader.plain(3)
        self.deletionsWaiting = try reader.plain(4)
    }
}
