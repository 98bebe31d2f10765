import CaseDirectory
import CaseModel
import Primitives

/// Tracks which staff are present, meaning that they recently typed, clicked, or were in a call or
/// chat.
///
/// Nodes report activity continuously. The coordinator keeps it only in memory, so activity causes
/// no writes. A new coordinator treats everyone as present for one inactivity timeout
/// (`PresenceTimes.quiet`). If a node stops reporting, the timeout pauses for its users, so that
/// the outage does not cause their cases to be reassigned.
package struct PresenceTracker: Sendable {
    private struct Person: Sendable {
        var activeAt = Timestamp.zero
        /// The node on which the person was last active.
        var node: NodeID
        /// The nodes on which the person has the web UI open.
        var desks: Set<NodeID> = []
        /// The time when the person closed their last window of the web UI.
        var closedAt: Timestamp?
        var typedAt: [CaseID: Timestamp] = [:]
    }

    private let times: PresenceTimes
    private var beganAt: Timestamp?
    private var people: [UserID: Person] = [:]
    /// The time of each node's last full report.
    private var reportedAt: [NodeID: Timestamp] = [:]

    package init(_ times: PresenceTimes = PresenceTimes()) { self.times = times }

    /// Starts the inactivity timeout for people with no reported activity.
    mutating func begin(at now: Timestamp) { beganAt = beganAt ?? now }

    /// Applies a node's presence report.
    mutating func receive(_ report: PresenceReport, _ state: SystemState, at now: Timestamp) {
        let node = report.node
        if report.isWhole {
            let silence = now - (reportedAt[node] ?? now)
            let isLong = silence.milliseconds > 3 * times.report.milliseconds
            if isLong || report.age <= silence { forgiveOutage(of: node, state, at: now) }
            reportedAt[node] = now
            // Treat a person's web UI on this node as closed unless the report lists it as open.
            // Waiting for a "closed" report would not work, because a restarted node has forgotten
            // its earlier connections.
            let open = Set(report.people.filter { $0.closed?.milliseconds == 0 }.map(\.id))
            for id in people.keys where !open.contains(id) { people[id]?.desks.remove(node) }
        }
        for sign in report.people { note(sign, at: node, now) }
    }

    /// Handles a node's return from an outage, in which it may have lost records of user activity.
    /// Restarts the activity and typing timeouts of everyone who was present when the outage began.
    private mutating func forgiveOutage(of node: NodeID, _ state: SystemState, at now: Timestamp) {
        for (id, person) in people where person.node == node {
            let said = state.presenceRecord(of: id)
            if let said, said.presence == .offline, said.since >= person.activeAt { continue }
            let then = time(of: person, now)
            guard person.activeAt + times.quiet > then else { continue }
            people[id]?.activeAt = now
            people[id]?.typedAt = person.typedAt.filter { $0.value + times.quiet > then }
                .mapValues { _ in now }
        }
    }

    private mutating func note(_ sign: PresenceSign, at node: NodeID, _ now: Timestamp) {
        func time(_ age: TimeSpan) -> Timestamp { now + TimeSpan(milliseconds: -age.milliseconds) }
        var person = people[sign.id] ?? Person(node: node)
        if let idle = sign.idle, time(idle) >= person.activeAt {
            person.activeAt = time(idle)
            person.node = node
        }
        if sign.closed?.milliseconds == 0 {
            person.desks.insert(node)
            person.closedAt = nil
        } else if let closed = sign.closed {
            person.desks.remove(node)
            if person.desks.isEmpty {
                person.closedAt = max(person.closedAt ?? .zero, time(closed))
            }
        }
        for typing in sign.typing {
            person.typedAt[typing.id] = max(person.typedAt[typing.id] ?? .zero, time(typing.age))
        }
        person.typedAt = person.typedAt.filter { $0.value + times.quiet > now }
        people[sign.id] = person
    }

    /// Forgets people who are no longer in the directory.
    mutating func keep(_ isKnown: (UserID) -> Bool) {
        people = people.filter { isKnown($0.key) }
    }

    // MARK: Answers

    /// Returns the time since which a user has been absent, or nil if the user is
    /// present.
    ///
    /// An AI agent is present while it has set itself to available.
    package func absence(
        of id: UserID,
        _ state: SystemState,
        at now: Timestamp
    ) -> Timestamp? {
        let said = state.presenceRecord(of: id)
        if state.user(id)?.role == .aiAgent {
            return said?.presence == .available ? nil : said?.since ?? .zero
        }
        guard let beganAt else { return nil }
        let person = people[id]
        // Ignore an offline status that was set before this coordinator started. The person may
        // have returned since then, and only the previous coordinator would have seen that.
        let lastKnown = max(person?.activeAt ?? .zero, beganAt)
        if let said, said.presence == .offline, said.since >= lastKnown { return said.since }
        let now = time(of: person, now)
        let quietAt = lastKnown + times.quiet
        guard let person, let closedAt = person.closedAt, closedAt >= person.activeAt else {
            return quietAt <= now ? quietAt : nil
        }
        let leftAt = min(quietAt, closedAt + times.desk)
        return leftAt <= now ? leftAt : nil
    }

    /// Returns the status that colleagues see for this person: available, away or offline.
    package func state(
        of id: UserID,
        _ state: SystemState,
        at now: Timestamp
    ) -> Presence {
        guard absence(of: id, state, at: now) == nil else { return .offline }
        return state.presence(of: id) == .available ? .available : .away
    }

    /// Returns true if the person typed on the case within the inactivity timeout and has not gone
    /// offline since.
    package func isTyping(
        _ id: UserID,
        on caseID: CaseID,
        _ state: SystemState,
        at now: Timestamp
    ) -> Bool {
        guard let person = people[id], let typedAt = person.typedAt[caseID] else { return false }
        if let said = state.presenceRecord(of: id), said.presence == .offline, said.since >= typedAt
        {
            return false
        }
        return typedAt + times.quiet > time(of: person, now)
    }

    /// Returns all absent users who may be assigned cases.
    package func absences(_ state: SystemState, at now: Timestamp) -> Absences {
        Absences(
            people: state.assignees.compactMap { entry in
                guard let since = absence(of: entry.id, state, at: now) else { return nil }
                let typed = (people[entry.id]?.typedAt ?? [:]).keys.sorted()
                    .filter { isTyping(entry.id, on: $0, state, at: now) }
                return Absence(id: entry.id, since: since, typedOn: typed)
            }
        )
    }

    /// Returns the time at which an absent person was last known to be at work: zero if that was
    /// before this coordinator's knowledge, and nil if they are present.
    package func lastActivity(
        ofAbsent id: UserID,
        _ state: SystemState,
        at now: Timestamp
    ) -> Timestamp? {
        guard absence(of: id, state, at: now) != nil else { return nil }
        let said = state.presenceRecord(of: id)
        return max(
            people[id]?.activeAt ?? .zero,
            said?.presence == .offline ? said?.since ?? .zero : .zero
        )
    }

    /// Returns the time to use as "now" when checking whether a person is inactive. It is the time
    /// of the last report from the person's node, so an outage of that node does not count as
    /// inactivity. The result is at most `times.outage` before `now`.
    private func time(of person: Person?, _ now: Timestamp) -> Timestamp {
        guard let person, let reportedAt = reportedAt[person.node] else { return now }
        return max(reportedAt, now + TimeSpan(milliseconds: -times.outage.milliseconds))
    }
}
