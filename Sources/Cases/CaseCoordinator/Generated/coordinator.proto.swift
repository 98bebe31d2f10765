// Written by Protocol/generate from casecluster/node/coordinator.proto. Do not edit.

import CaseAPI
import CaseModel
import Primitives

/// A node's request to the coordinator.
package enum CoordinatorQuestion: Hashable, Sendable, ProtoMessage {
    /// Asks whether an agent has capacity for this case. The response is `AssignmentContext`. If the
    /// agent is taking the case from a colleague, the response also says whether that colleague is
    /// present.
    case capacity(UserID, CaseID, from: UserID? = nil)
    /// Reports that a command with a reservation was applied or refused. The response is empty.
    case used(Reservation, wasAccepted: Bool)
    /// Requests the agents' loads and the waiting cases. The response is a `DispatchStatus`.
    case status
    /// Reports that a person is viewing a case. The response lists the other viewers as
    /// `ViewerNames`.
    case view(UserID, CaseID)
    /// Reports the people who are active on a node. The response is the cluster-wide `Absences`.
    case presence(PresenceReport)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .capacity: 1
        case .used: 2
        case .status: 3
        case .view: 4
        case .presence: 5
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .capacity(let value1, let value2, let value3):
            let end = writer.count
            writer.optional(3, value3)
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(1, since: end)
        case .used(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        case .status:
            let end = writer.count
            writer.nest(3, since: end)
        case .view(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .presence(let value5):
            writer.put(5, value5)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .capacity(try reader.plain(1), try reader.plain(2), from: try reader.optional(3))
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .used(try reader.plain(1), wasAccepted: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .status
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .view(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 5:
            self = .presence(try reader.take())
        default: throw reader.unexpected
        }
    }
}

/// The names of the people who are viewing a case, as sent between nodes.
package struct ViewerNames: Hashable, Sendable, ProtoMessage {
    package var names: [UserID]

    package init(
        names: [UserID] = []
    ) {
        self.names = names
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.names)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.names = try reader.repeated(1)
    }
}

/// A node's report of the people who are active on it.
package struct PresenceReport: Hashable, Sendable, ProtoMessage {
    package var node: NodeID
    /// True if the report lists everyone on the node. False if it lists only a person who has just
    /// returned.
    package var isWhole: Bool
    /// The node's uptime. The report cannot include activity from before the node started.
    package var age: TimeSpan
    package var people: [PresenceSign]

    package init(
        node: NodeID,
        isWhole: Bool = false,
        age: TimeSpan,
        people: [PresenceSign] = []
    ) {
        self.node = node
        self.isWhole = isWhole
        self.age = age
        self.people = people
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.people)
        writer.plain(3, self.age)
        writer.plain(2, self.isWhole)
        writer.plain(1, self.node)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.node = try reader.plain(1)
        self.isWhole = try reader.plain(2)
        self.age = try reader.plain(3)
        self.people = try reader.repeated(4)
    }
}

/// One person's activity on a node. It holds elapsed times instead of timestamps, because node
/// clocks differ.
package struct PresenceSign: Hashable, Sendable, ProtoMessage {
    /// A case on which the person has typed.
    package struct Typing: Hashable, Sendable, ProtoMessage {
        package var id: CaseID
        package var age: TimeSpan

        package init(
            id: CaseID,
            age: TimeSpan
        ) {
            self.id = id
            self.age = age
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(2, self.age)
            writer.plain(1, self.id)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.age = try reader.plain(2)
        }
    }

    package var id: UserID
    /// The time since the person's last activity. Nil if there was none.
    package var idle: TimeSpan?
    /// The time since the person closed their last browser tab that was connected to this node. Zero
    /// while a tab is open, and nil if none was ever opened.
    package var closed: TimeSpan?
    package var typing: [PresenceSign.Typing]

    package init(
        id: UserID,
        idle: TimeSpan? = nil,
        closed: TimeSpan? = nil,
        typing: [PresenceSign.Typing] = []
    ) {
        self.id = id
        self.idle = idle
        self.closed = closed
        self.typing = typing
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(4, self.typing)
        writer.optional(3, self.closed)
        writer.optional(2, self.idle)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.idle = try reader.optional(2)
        self.closed = try reader.optional(3)
        self.typing = try reader.repeated(4)
    }
}

/// An absent person who is allowed to be assigned cases.
package struct Absence: Hashable, Sendable, ProtoMessage {
    package var id: UserID
    package var since: Timestamp
    /// The cases in which the person was typing before they closed the web UI. The person may return
    /// to these cases shortly.
    package var typedOn: [CaseID]

    package init(
        id: UserID,
        since: Timestamp,
        typedOn: [CaseID] = []
    ) {
        self.id = id
        self.since = since
        self.typedOn = typedOn
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(3, self.typedOn)
        writer.plain(2, self.since)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.since = try reader.plain(2)
        self.typedOn = try reader.repeated(3)
    }
}

/// All absent people. The coordinator sends this in response to a node's presence report.
package struct Absences: Hashable, Sendable, ProtoMessage {
    package var people: [Absence]

    package init(
        people: [Absence] = []
    ) {
        self.people = people
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.people)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.people = try reader.repeated(1)
    }
}

/// Agents' loads and waiting cases, as the coordinator knows them.
package struct DispatchStatus: Hashable, Sendable, ProtoMessage {
    /// A person or AI agent that may be assigned cases.
    package struct Agent: Hashable, Sendable, ProtoMessage {
        package var id: UserID
        /// Whether the agent is present and accepts new cases.
        package var presence: Presence
        /// The number of the agent's assigned and open cases.
        package var activeCases: UInt32
        /// The agent's case limit.
        package var caseLimit: UInt32

        package init(
            id: UserID,
            presence: Presence,
            activeCases: UInt32 = 0,
            caseLimit: UInt32 = 0
        ) {
            self.id = id
            self.presence = presence
            self.activeCases = activeCases
            self.caseLimit = caseLimit
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(4, self.caseLimit)
            writer.plain(3, self.activeCases)
            writer.plain(2, self.presence)
            writer.plain(1, self.id)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.id = try reader.plain(1)
            self.presence = try reader.plain(2)
            self.activeCases = try reader.plain(3)
            self.caseLimit = try reader.plain(4)
        }
    }

    /// The waiting cases of one queue that the same group of agents can take.
    package struct Lane: Hashable, Sendable, ProtoMessage {
        package var queue: QueueID
        /// The team whose agents can take the cases. Nil if the cases wait for a supervisor.
        package var team: TeamID?
        /// The number of waiting cases.
        package var waiting: UInt32
        /// The time at which the first of these cases began waiting.
        package var oldest: Timestamp
        /// The reason why no agent can take the cases. Nil if an agent can.
        package var obstacle: UnassignedReason?
        /// The number of live chats among the waiting cases.
        package var chats: UInt32

        package init(
            queue: QueueID,
            team: TeamID? = nil,
            waiting: UInt32 = 0,
            oldest: Timestamp,
            obstacle: UnassignedReason? = nil,
            chats: UInt32 = 0
        ) {
            self.queue = queue
            self.team = team
            self.waiting = waiting
            self.oldest = oldest
            self.obstacle = obstacle
            self.chats = chats
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(100, self.chats)
            writer.optional(5, self.obstacle)
            writer.plain(4, self.oldest)
            writer.plain(3, self.waiting)
            writer.optional(2, self.team)
            writer.plain(1, self.queue)
        }

        package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
            self.queue = try reader.plain(1)
            self.team = try reader.optional(2)
            self.waiting = try reader.plain(3)
            self.oldest = try reader.plain(4)
            self.obstacle = try reader.optional(5)
            self.chats = try reader.plain(100)
        }
    }

    /// Sorted by name.
    package var agents: [DispatchStatus.Agent]
    /// Sorted by queue.
    package var lanes: [DispatchStatus.Lane]

    package init(
        agents: [DispatchStatus.Agent] = [],
        lanes: [DispatchStatus.Lane] = []
    ) {
        self.agents = agents
        self.lanes = lanes
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.lanes)
        writer.repeated(1, self.agents)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.agents = try reader.repeated(1)
        self.lanes = try reader.repeated(2)
    }
}

/// The fields of a case that the dispatcher needs to assign cases to agents. Also used to report
/// that a case is no longer waiting or in progress.
package struct DispatchCase: Hashable, Sendable, ProtoMessage {
    /// The case ID, which also identifies the shard.
    package var id: CaseID
    package var status: CaseStatus
    package var assignee: UserID?
    /// The queue that the case belongs to.
    package var queue: QueueID
    /// The queue's team.
    package var team: TeamID
    package var priority: Priority
    /// The time at which the case entered its queue.
    package var queuedAt: Timestamp
    /// The previous assignee's role, if the case returned to its queue because that assignee was absent.
    package var returnedFrom: Role?
    /// True if the case has an active alert to supervisors.
    package var hasAlert: Bool
    /// True if the case is offered to its assignee, who has not accepted it yet.
    package var isRinging: Bool
    /// The target of the current escalation, if any.
    package var escalationTarget: EscalationTarget?
    /// The last agent who declined the case or let its offer expire, if known.
    package var declinedBy: UserID?
    /// The time until which a live chat comes before other cases. See `CaseRecord.ringsUntil`.
    package var ringsUntil: Timestamp?
    /// True for a chat that has not ended, in a widget or in another system.
    package var isChat: Bool

    package init(
        id: CaseID,
        status: CaseStatus,
        assignee: UserID? = nil,
        queue: QueueID,
        team: TeamID,
        priority: Priority,
        queuedAt: Timestamp,
        returnedFrom: Role? = nil,
        hasAlert: Bool = false,
        isRinging: Bool = false,
        escalationTarget: EscalationTarget? = nil,
        declinedBy: UserID? = nil,
        ringsUntil: Timestamp? = nil,
        isChat: Bool = false
    ) {
        self.id = id
        self.status = status
        self.assignee = assignee
        self.queue = queue
        self.team = team
        self.priority = priority
        self.queuedAt = queuedAt
        self.returnedFrom = returnedFrom
        self.hasAlert = hasAlert
        self.isRinging = isRinging
        self.escalationTarget = escalationTarget
        self.declinedBy = declinedBy
        self.ringsUntil = ringsUntil
        self.isChat = isChat
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(310, self.isChat)
        writer.optional(100, self.ringsUntil)
        writer.optional(12, self.declinedBy)
        writer.optional(11, self.escalationTarget)
        writer.plain(10, self.isRinging)
        writer.plain(9, self.hasAlert)
        writer.optional(8, self.returnedFrom)
        writer.plain(7, self.queuedAt)
        writer.plain(6, self.priority)
        writer.plain(5, self.team)
        writer.plain(4, self.queue)
        writer.optional(3, self.assignee)
        writer.plain(2, self.status)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.id = try reader.plain(1)
        self.status = try reader.plain(2)
        self.assignee = try reader.optional(3)
        self.queue = try reader.plain(4)
        self.team = try reader.plain(5)
        self.priority = try reader.plain(6)
        self.queuedAt = try reader.plain(7)
        self.returnedFrom = try reader.optional(8)
        self.hasAlert = try reader.plain(9)
        self.isRinging = try reader.plain(10)
        self.escalationTarget = try reader.optional(11)
        self.declinedBy = try reader.optional(12)
        self.ringsUntil = try reader.optional(100)
        self.isChat = try reader.plain(310)
    }
}

/// How far the dispatcher has read a shard.
package enum DispatchCursor: Hashable, Sendable, ProtoMessage {
    /// Reading starts from the beginning. Any data read earlier is discarded.
    case start
    /// The initial scan has read the cases up to ID `through`. When the scan ends, the dispatcher
    /// follows the change feed from position `feed`.
    case cases(through: CaseID, feed: UInt64)
    /// The initial scan of all cases is complete, and the change feed has been read up to this
    /// position.
    case feed(through: UInt64)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .start: 1
        case .cases: 2
        case .feed: 3
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .start:
            let end = writer.count
            writer.nest(1, since: end)
        case .cases(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(2, since: end)
        case .feed(let value1):
            let end = writer.count
            writer.plain(1, value1)
            writer.nest(3, since: end)
        }
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .start
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .cases(through: try reader.plain(1), feed: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .feed(through: try reader.plain(1))
            try reader.leave(outer)
            try reader.advance()
        default: throw reader.unexpected
        }
    }
}

/// A shard's response to the dispatcher: either the current state of cases, or their state after
/// each change.
package struct DispatchPage: Hashable, Sendable, ProtoMessage {
    /// The cases, in the order in which they changed.
    package var cases: [DispatchCase]
    /// The position at which the next read continues.
    package var next: DispatchCursor
    /// True if the shard had no more data at the time of the read.
    package var isLast: Bool
    /// The due time of the shard's earliest timer. Not set if it has none.
    package var dueAt: Timestamp?

    package init(
        cases: [DispatchCase] = [],
        next: DispatchCursor,
        isLast: Bool = false,
        dueAt: Timestamp? = nil
    ) {
        self.cases = cases
        self.next = next
        self.isLast = isLast
        self.dueAt = dueAt
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(4, self.dueAt)
        writer.plain(3, self.isLast)
        writer.plain(2, self.next)
        writer.repeated(1, self.cases)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.cases = try reader.repeated(1)
        self.next = try reader.plain(2)
        self.isLast = try reader.plain(3)
        self.dueAt = try reader.optional(4)
    }
}
