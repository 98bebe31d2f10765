// Written by Protocol/generate from casecluster/node/store.proto. Do not edit.

import CaseModel
import ClusterPrimitives
import CoordinatorCore

/// In which order a list comes.
package enum CaseSort: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// The oldest first.
    case created = 1
    /// The newest first.
    case createdDescending = 2
    /// Changed the longest ago first.
    case updated = 3
    /// Changed last first.
    case updatedDescending = 4
    /// As a queue is served: by priority, then by `CaseRecord.turn`, then by the time of waiting. Waiting cases only.
    case queue = 5
    /// By the first promise that is due. Only cases with a running promise.
    case due = 6
    /// Cases that have not ended, the newest first; then those that have, the last one to end first.
    case liveFirst = 7
}

/// Which cases, in which order.
package struct CaseQuery: Hashable, Sendable, ProtoMessage {
    /// The caller: the list holds only cases that they may see, redacted for a requester. Nil for the node's own purposes.
    package var scope: Actor?
    /// These; empty for all but deleted ones.
    package var statuses: [CaseStatus]
    package var queue: QueueID?
    /// Of this team.
    package var team: TeamID?
    /// Of this owner.
    package var owner: PrincipalID?
    /// Of any of these requesters; empty for all.
    package var requesters: [PrincipalID]
    /// Any of these; empty for all.
    package var priorities: [Priority]
    /// Only those that call for help, in one of these queues; nil for all.
    package var needsHelpIn: QueueList?
    /// Only cases whose first contact came this way.
    package var channel: Channel?
    package var tag: String?
    /// Only those whose customer's last words nobody has read.
    package var isUnread: Bool
    /// With all of these in title, or the customer's name, address or number.
    package var words: CaseWords?
    /// Only those whose customer may want nothing more: `CaseRecord.mayBeOver`.
    package var mayBeOver: Bool
    /// Changed at or after this instant.
    package var updatedSince: Timestamp?
    /// Also what `scope` may not see: whoever asks so shows no more of it than they may.
    package var includesOthers: Bool
    /// In this order.
    package var sort: CaseSort
    /// After this place: the key that the page before ended with.
    package var after: CaseSortKey?
    /// 1...`StoreLimits.readPageMax`; others are brought into this range.
    package var limit: Int

    package init(
        scope: Actor?,
        statuses: [CaseStatus] = [],
        queue: QueueID? = nil,
        team: TeamID? = nil,
        owner: PrincipalID? = nil,
        requesters: [PrincipalID] = [],
        priorities: [Priority] = [],
        needsHelpIn: QueueList? = nil,
        channel: Channel? = nil,
        tag: String? = nil,
        isUnread: Bool = false,
        words: CaseWords? = nil,
        mayBeOver: Bool = false,
        updatedSince: Timestamp? = nil,
        includesOthers: Bool = false,
        sort: CaseSort = CaseSort.created,
        after: CaseSortKey? = nil,
        limit: Int = 100
    ) {
        self.scope = scope
        self.statuses = statuses
        self.queue = queue
        self.team = team
        self.owner = owner
        self.requesters = requesters
        self.priorities = priorities
        self.needsHelpIn = needsHelpIn
        self.channel = channel
        self.tag = tag
        self.isUnread = isUnread
        self.words = words
        self.mayBeOver = mayBeOver
        self.updatedSince = updatedSince
        self.includesOthers = includesOthers
        self.sort = sort
        self.after = after
        self.limit = limit
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(18, self.limit)
        writer.optional(17, self.after)
        writer.plain(16, self.sort)
        writer.plain(15, self.includesOthers)
        writer.optional(14, self.updatedSince)
        writer.plain(13, self.mayBeOver)
        writer.optional(12, self.words)
        writer.plain(11, self.isUnread)
        writer.optional(10, self.tag)
        writer.optional(9, self.channel)
        writer.optional(8, self.needsHelpIn)
        writer.repeated(7, self.priorities)
        writer.repeated(6, self.requesters)
        writer.optional(5, self.owner)
        writer.optional(4, self.team)
        writer.optional(3, self.queue)
        writer.repeated(2, self.statuses)
        writer.optional(1, self.scope)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.scope = try reader.optional(1)
        self.statuses = try reader.repeated(2)
        self.queue = try reader.optional(3)
        self.team = try reader.optional(4)
        self.owner = try reader.optional(5)
        self.requesters = try reader.repeated(6)
        self.priorities = try reader.repeated(7)
        self.needsHelpIn = try reader.optional(8)
        self.channel = try reader.optional(9)
        self.tag = try reader.optional(10)
        self.isUnread = try reader.plain(11)
        self.words = try reader.optional(12)
        self.mayBeOver = try reader.plain(13)
        self.updatedSince = try reader.optional(14)
        self.includesOthers = try reader.plain(15)
        self.sort = try reader.plain(16)
        self.after = try reader.optional(17)
        self.limit = try reader.plain(18)
    }

    package static func == (left: Self, right: Self) -> Bool {
        guard left.scope == right.scope else { return false }
        guard left.statuses == right.statuses else { return false }
        guard left.queue == right.queue else { return false }
        guard left.team == right.team else { return false }
        guard left.owner == right.owner else { return false }
        guard left.requesters == right.requesters else { return false }
        guard left.priorities == right.priorities else { return false }
        guard left.needsHelpIn == right.needsHelpIn else { return false }
        guard left.channel == right.channel else { return false }
        guard left.tag.hasSameBytes(as: right.tag) else { return false }
        guard left.isUnread == right.isUnread else { return false }
        guard left.words == right.words else { return false }
        guard left.mayBeOver == right.mayBeOver else { return false }
        guard left.updatedSince == right.updatedSince else { return false }
        guard left.includesOthers == right.includesOthers else { return false }
        guard left.sort == right.sort else { return false }
        guard left.after == right.after else { return false }
        guard left.limit == right.limit else { return false }
        return true
    }
}

/// A case's place in a list: what a page token carries, and what a merge over shards compares.
///
/// Ascending in the list's order, whichever that is: descending parts are kept negated.
package struct CaseSortKey: Hashable, Sendable, ProtoMessage {
    /// The parts, the most significant first.
    package var parts: [Int64]

    package init(
        _ parts: [Int64] = []
    ) {
        self.parts = parts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.parts)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.parts = try reader.repeated(1)
    }
}

/// One page of a list.
package struct CasePage: Hashable, Sendable, ProtoMessage {
    /// In the query's order.
    package var records: [CaseRecord]
    /// Where to go on; nil at the end. A page that is not full may still have a next one.
    package var next: CaseSortKey?

    package init(
        records: [CaseRecord] = [],
        next: CaseSortKey? = nil
    ) {
        self.records = records
        self.next = next
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(2, self.next)
        writer.repeated(1, self.records)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.records = try reader.repeated(1)
        self.next = try reader.optional(2)
    }

    package var versionNeeded: ClusterVersion {
        var needed = ClusterVersion.first
        for item in self.records { needed = max(needed, item.versionNeeded) }
        return needed
    }
}

/// The state of an idempotency key.
package enum KeyLookup: Hashable, Sendable, ProtoMessage {
    /// Not used, or expired.
    case unknown
    /// Used with this content: the first answer.
    case remembered(ShardResult)
    /// Used with other content.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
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

    package var versionNeeded: ClusterVersion {
        var needed = ClusterVersion.first
        switch self {
        case .unknown:
            break
        case .remembered(let value2):
            needed = max(needed, value2.versionNeeded)
        case .otherContent:
            break
        }
        return needed
    }
}

/// One accepted command, as those who watch learn of it. Carries no content: they read what they may see.
package struct FeedItem: Hashable, Sendable, ProtoMessage {
    /// Its place in the shard's feed: one more than the item before.
    package var position: UInt64
    /// When, by the shard's time.
    package var at: Timestamp
    package var caseID: CaseID
    /// Its version after the command.
    package var version: UInt64
    package var action: ActionName
    package var by: PrincipalID
    package var role: Role
    /// The number of the first history entry that it made.
    package var firstEntry: UInt64
    /// How many it made.
    package var entryCount: UInt32
    /// How many of those a requester may read.
    package var publicEntryCount: UInt32
    /// The case before, where the command changed its outline; nil for a creation.
    package var before: CaseOutline?
    package var after: CaseOutline
    /// When the coordinator has something to do here, after the command.
    package var dueAt: Timestamp?

    package init(
        position: UInt64 = 0,
        at: Timestamp,
        caseID: CaseID,
        version: UInt64 = 0,
        action: ActionName,
        by: PrincipalID,
        role: Role,
        firstEntry: UInt64 = 0,
        entryCount: UInt32 = 0,
        publicEntryCount: UInt32 = 0,
        before: CaseOutline? = nil,
        after: CaseOutline,
        dueAt: Timestamp? = nil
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
    }

    package func writeFields(to writer: inout ProtoWriter) {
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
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
    }

    package var versionNeeded: ClusterVersion {
        var needed = ClusterVersion.first
        needed = max(needed, self.action.versionNeeded)
        return needed
    }
}

/// A page of the feed, or why there is none.
package enum FeedPage: Hashable, Sendable, ProtoMessage {
    /// Items in the order of their positions; empty at the end. Go on after the last one's position.
    case items([FeedItem])
    /// The position is no longer kept: read lists anew, then follow from `last`.
    case tooOld(last: UInt64)
    /// The position was not given out by this history of the shard (a restored backup, a lagging replica).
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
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

    package var versionNeeded: ClusterVersion {
        var needed = ClusterVersion.first
        switch self {
        case .items(let value1):
            for item in value1 { needed = max(needed, item.versionNeeded) }
        case .tooOld(_):
            break
        case .ahead(_):
            break
        }
        return needed
    }
}

/// Which figures, and by what they are parted.
package struct FigureQuery: Hashable, Sendable, ProtoMessage {
    /// A dimension that figures are grouped by, beside time.
    package enum Part: UInt8, CaseIterable, Sendable, ProtoWrapper {
        package typealias RawValue = UInt8

        /// Where cases were.
        case queue = 1
        /// The queue's team.
        case team = 2
        /// The agent who answered, or owned the case.
        case agent = 3
        /// How cases began.
        case channel = 4
    }

    /// Where each period begins, ascending, and where the last one ends: quarters of an hour since 1970.
    package var bounds: [Int64]
    package var parts: [FigureQuery.Part]

    package init(
        bounds: [Int64] = [],
        parts: [FigureQuery.Part] = []
    ) {
        self.bounds = bounds
        self.parts = parts
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.parts)
        writer.repeated(1, self.bounds)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.bounds = try reader.repeated(1)
        self.parts = try reader.repeated(2)
    }
}

/// Figures of one period, and of one part where the query has parts.
package struct FigureGroup: Hashable, Sendable, ProtoMessage {
    /// Which of the query's periods, from 0. One more than those stands for the present: how large the backlog is.
    package var period: Int
    /// Nil where the query is not parted by it.
    package var queue: QueueID?
    /// The same.
    package var team: TeamID?
    /// The same; empty for what nobody of staff did.
    package var agent: PrincipalID?
    /// The same.
    package var channel: Channel?

    package init(
        period: Int,
        queue: QueueID? = nil,
        team: TeamID? = nil,
        agent: PrincipalID? = nil,
        channel: Channel? = nil
    ) {
        self.period = period
        self.queue = queue
        self.team = team
        self.agent = agent
        self.channel = channel
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(5, self.channel)
        writer.optional(4, self.agent)
        writer.optional(3, self.team)
        writer.optional(2, self.queue)
        writer.plain(1, self.period)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.period = try reader.plain(1)
        self.queue = try reader.optional(2)
        self.team = try reader.optional(3)
        self.agent = try reader.optional(4)
        self.channel = try reader.optional(5)
    }
}

/// A queue that is being removed.
package struct ClosedQueue: Hashable, Sendable, ProtoMessage {
    package var queue: QueueID
    /// From then on it is open again.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.queue = try reader.plain(1)
        self.until = try reader.plain(2)
    }
}

/// The queues that a shard takes no cases for, in the order in which they were closed.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.queues = try reader.repeated(1)
    }
}

/// A shard's cases by status: each count stands at the number of its status.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.counts = try reader.repeated(1)
    }
}

/// Some queues.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.queues = try reader.repeated(1)
    }
}
