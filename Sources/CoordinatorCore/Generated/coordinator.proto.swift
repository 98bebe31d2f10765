// Written by Protocol/generate from casecluster/node/coordinator.proto. Do not edit.

import CaseModel
import ClusterPrimitives

/// Whether somebody takes cases, and is there. There is who has typed, clicked, changed something, or been in a call or chat in the last
/// 10 minutes, and hasn't closed their last desk a minute ago.
package enum Presence: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// Is there, and takes cases.
    case available = 1
    /// Is there, and takes no new ones.
    case away = 2
    /// Is not there: colleagues may take over. Set, it also turns the switch off, and holds until they do something again.
    case offline = 3
}

/// Why waiting cases are given to nobody.
package enum Obstacle: UInt8, CaseIterable, Sendable, ProtoWrapper {
    package typealias RawValue = UInt8

    /// The team has no agents, or the centre no supervisor.
    case nobody = 1
    /// None of them has the queue's skills.
    case skills = 2
    /// None of those who could is there and takes cases.
    case absent = 3
    /// All of those have their maximum.
    case full = 4
    /// A call or chat rings at each of those.
    case offers = 5
    /// Each of the others declined them a moment ago, or could not get them. They are asked again after a minute.
    case declined = 6
}

/// A node's question to the coordinator.
package enum CoordinatorQuestion: Hashable, Sendable, ProtoMessage {
    /// May somebody get this case too? Answered with `AssignmentFacts` that say so, and whether the owner is there from
    /// whom they take it over.
    case room(PrincipalID, CaseID, from: PrincipalID? = nil)
    /// A command that had a place was carried out, or refused. Answered with nothing.
    case used(Reservation, wasAccepted: Bool)
    /// Asks for agents' loads and waiting cases. Answered with a `DispatchBoard`.
    case board
    /// Reports that a person looks at a case. Answered with the `LookerNames` of the others who do.
    case look(PrincipalID, CaseID)
    /// These people work at a node. Answered with the `Absences` of all.
    case presence(PresenceReport)

    /// The number of the member that is set.
    package var fieldNumber: UInt8 {
        switch self {
        case .room: 1
        case .used: 2
        case .board: 3
        case .look: 4
        case .presence: 5
        }
    }

    package func writeFields(to writer: inout ProtoWriter) {
        switch self {
        case .room(let value1, let value2, let value3):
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
        case .board:
            let end = writer.count
            writer.nest(3, since: end)
        case .look(let value1, let value2):
            let end = writer.count
            writer.plain(2, value2)
            writer.plain(1, value1)
            writer.nest(4, since: end)
        case .presence(let value5):
            writer.put(5, value5)
        }
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        switch reader.field {
        case 1:
            let outer = try reader.enter()
            self = .room(try reader.plain(1), try reader.plain(2), from: try reader.optional(3))
            try reader.leave(outer)
            try reader.advance()
        case 2:
            let outer = try reader.enter()
            self = .used(try reader.plain(1), wasAccepted: try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 3:
            let outer = try reader.enter()
            self = .board
            try reader.leave(outer)
            try reader.advance()
        case 4:
            let outer = try reader.enter()
            self = .look(try reader.plain(1), try reader.plain(2))
            try reader.leave(outer)
            try reader.advance()
        case 5:
            self = .presence(try reader.take())
        default: throw reader.unexpected
        }
    }
}

/// Names as they travel between nodes.
package struct LookerNames: Hashable, Sendable, ProtoMessage {
    package var names: [PrincipalID]

    package init(
        names: [PrincipalID] = []
    ) {
        self.names = names
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.names)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.names = try reader.repeated(1)
    }
}

/// People at work at a node.
package struct PresenceReport: Hashable, Sendable, ProtoMessage {
    package var node: NodeID
    /// Everybody there, or only somebody who has just come back.
    package var isWhole: Bool
    /// Since the node began: it knows nothing of before.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.node = try reader.plain(1)
        self.isWhole = try reader.plain(2)
        self.age = try reader.plain(3)
        self.people = try reader.repeated(4)
    }
}

/// A node's knowledge of one person who works there, told as ages: clocks differ.
package struct PresenceSign: Hashable, Sendable, ProtoMessage {
    /// A case that somebody has typed on.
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

        package init(fields reader: inout ProtoReader) throws(DecodingFault) {
            self.id = try reader.plain(1)
            self.age = try reader.plain(2)
        }
    }

    package var id: PrincipalID
    /// Since they last did something; nil if they have not.
    package var idle: TimeSpan?
    /// Since their last desk at this node was closed; zero while one is open, nil if none was.
    package var closed: TimeSpan?
    package var typing: [PresenceSign.Typing]

    package init(
        id: PrincipalID,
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.id = try reader.plain(1)
        self.idle = try reader.optional(2)
        self.closed = try reader.optional(3)
        self.typing = try reader.repeated(4)
    }
}

/// A person who may own cases, and is not there.
package struct Absence: Hashable, Sendable, ProtoMessage {
    package var id: PrincipalID
    package var since: Timestamp
    /// They may be at these again in a moment: they have typed there, and closed the desk since.
    package var typedOn: [CaseID]

    package init(
        id: PrincipalID,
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.id = try reader.plain(1)
        self.since = try reader.plain(2)
        self.typedOn = try reader.repeated(3)
    }
}

/// Everybody who is not there, as the coordinator answers a node's report.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.people = try reader.repeated(1)
    }
}

/// Agents' loads and waiting cases, as the coordinator knows them.
package struct DispatchBoard: Hashable, Sendable, ProtoMessage {
    /// A person or AI agent that may own cases.
    package struct Agent: Hashable, Sendable, ProtoMessage {
        package var id: PrincipalID
        /// Whether they are there, and take cases.
        package var presence: Presence
        /// Cases in assigned and open.
        package var inHand: UInt32
        /// The most that they are to have.
        package var maximum: UInt32

        package init(
            id: PrincipalID,
            presence: Presence,
            inHand: UInt32 = 0,
            maximum: UInt32 = 0
        ) {
            self.id = id
            self.presence = presence
            self.inHand = inHand
            self.maximum = maximum
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.plain(4, self.maximum)
            writer.plain(3, self.inHand)
            writer.plain(2, self.presence)
            writer.plain(1, self.id)
        }

        package init(fields reader: inout ProtoReader) throws(DecodingFault) {
            self.id = try reader.plain(1)
            self.presence = try reader.plain(2)
            self.inHand = try reader.plain(3)
            self.maximum = try reader.plain(4)
        }
    }

    /// Cases of one queue that wait for the same people.
    package struct Lane: Hashable, Sendable, ProtoMessage {
        package var queue: QueueID
        /// The team whose agents can have them; nil for supervisors.
        package var team: TeamID?
        /// How many wait.
        package var waiting: UInt32
        /// Since when the first of them waits.
        package var oldest: Timestamp
        /// Why nobody can have them; nil where somebody can.
        package var obstacle: Obstacle?

        package init(
            queue: QueueID,
            team: TeamID? = nil,
            waiting: UInt32 = 0,
            oldest: Timestamp,
            obstacle: Obstacle? = nil
        ) {
            self.queue = queue
            self.team = team
            self.waiting = waiting
            self.oldest = oldest
            self.obstacle = obstacle
        }

        package func writeFields(to writer: inout ProtoWriter) {
            writer.optional(5, self.obstacle)
            writer.plain(4, self.oldest)
            writer.plain(3, self.waiting)
            writer.optional(2, self.team)
            writer.plain(1, self.queue)
        }

        package init(fields reader: inout ProtoReader) throws(DecodingFault) {
            self.queue = try reader.plain(1)
            self.team = try reader.optional(2)
            self.waiting = try reader.plain(3)
            self.oldest = try reader.plain(4)
            self.obstacle = try reader.optional(5)
        }
    }

    /// By name.
    package var agents: [DispatchBoard.Agent]
    /// By queue.
    package var lanes: [DispatchBoard.Lane]

    package init(
        agents: [DispatchBoard.Agent] = [],
        lanes: [DispatchBoard.Lane] = []
    ) {
        self.agents = agents
        self.lanes = lanes
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.lanes)
        writer.repeated(1, self.agents)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.agents = try reader.repeated(1)
        self.lanes = try reader.repeated(2)
    }
}

/// A case as the dispatcher knows it: it waits for an owner, is in somebody's hands, or neither any more.
package struct DispatchCase: Hashable, Sendable, ProtoMessage {
    /// Its name; says its shard.
    package var id: CaseID
    package var status: CaseStatus
    package var owner: PrincipalID?
    /// Where it waits, or waited.
    package var queue: QueueID
    /// The queue's team.
    package var team: TeamID
    package var priority: Priority
    /// Since when it waits in its queue.
    package var queuedAt: Timestamp
    /// The role of an owner who was not there, from whom it came back.
    package var returnedFrom: Role?
    /// It calls for help.
    package var needsHelp: Bool
    /// It rings at its owner, who has not accepted it yet.
    package var isRinging: Bool
    /// To whom it was handed up, while that holds.
    package var escalationTarget: EscalationTarget?
    /// The agent who declined it last, if known.
    package var declinedBy: PrincipalID?
    /// The agent whose offer ran out with this change.
    package var missedBy: PrincipalID?

    package init(
        id: CaseID,
        status: CaseStatus,
        owner: PrincipalID? = nil,
        queue: QueueID,
        team: TeamID,
        priority: Priority,
        queuedAt: Timestamp,
        returnedFrom: Role? = nil,
        needsHelp: Bool = false,
        isRinging: Bool = false,
        escalationTarget: EscalationTarget? = nil,
        declinedBy: PrincipalID? = nil,
        missedBy: PrincipalID? = nil
    ) {
        self.id = id
        self.status = status
        self.owner = owner
        self.queue = queue
        self.team = team
        self.priority = priority
        self.queuedAt = queuedAt
        self.returnedFrom = returnedFrom
        self.needsHelp = needsHelp
        self.isRinging = isRinging
        self.escalationTarget = escalationTarget
        self.declinedBy = declinedBy
        self.missedBy = missedBy
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(13, self.missedBy)
        writer.optional(12, self.declinedBy)
        writer.optional(11, self.escalationTarget)
        writer.plain(10, self.isRinging)
        writer.plain(9, self.needsHelp)
        writer.optional(8, self.returnedFrom)
        writer.plain(7, self.queuedAt)
        writer.plain(6, self.priority)
        writer.plain(5, self.team)
        writer.plain(4, self.queue)
        writer.optional(3, self.owner)
        writer.plain(2, self.status)
        writer.plain(1, self.id)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.id = try reader.plain(1)
        self.status = try reader.plain(2)
        self.owner = try reader.optional(3)
        self.queue = try reader.plain(4)
        self.team = try reader.plain(5)
        self.priority = try reader.plain(6)
        self.queuedAt = try reader.plain(7)
        self.returnedFrom = try reader.optional(8)
        self.needsHelp = try reader.plain(9)
        self.isRinging = try reader.plain(10)
        self.escalationTarget = try reader.optional(11)
        self.declinedBy = try reader.optional(12)
        self.missedBy = try reader.optional(13)
    }
}

/// How far the dispatcher has read a shard.
package enum DispatchPlace: Hashable, Sendable, ProtoMessage {
    /// Nothing: what was read before counts no more.
    case start
    /// The cases up to this one; then the feed from this position is next.
    case cases(through: CaseID, feed: UInt64)
    /// All cases, and the feed up to this position.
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

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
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

/// A shard's answer to the dispatcher: cases as they are, or as each change left them.
package struct DispatchPage: Hashable, Sendable, ProtoMessage {
    /// In the order of their changes.
    package var cases: [DispatchCase]
    /// Where to read on.
    package var next: DispatchPlace
    /// There was no more when it was read.
    package var isLast: Bool

    package init(
        cases: [DispatchCase] = [],
        next: DispatchPlace,
        isLast: Bool = false
    ) {
        self.cases = cases
        self.next = next
        self.isLast = isLast
    }

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.isLast)
        writer.plain(2, self.next)
        writer.repeated(1, self.cases)
    }

    package init(fields reader: inout ProtoReader) throws(DecodingFault) {
        self.cases = try reader.repeated(1)
        self.next = try reader.plain(2)
        self.isLast = try reader.plain(3)
    }
}
