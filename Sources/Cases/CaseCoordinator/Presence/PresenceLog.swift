import CaseDirectory
import CaseModel
import Primitives

/// Records user activity on one node, for the node's presence reports to the coordinator.
package struct PresenceLog: Sendable {
    /// The maximum number of cases on which one person counts as typing. Beyond that, the least
    /// recent case is dropped.
    package static let typingMax = 20
    /// The maximum number of concurrent calls and chats tracked per person.
    package static let contactsMax = 20
    /// The time after which a call or chat counts as over if its end was not reported. Most last
    /// less than an hour.
    package static let contactTime = TimeSpan.seconds(3_600)

    private struct Person: Sendable {
        var activeAt: Timestamp?
        var desks = 0
        var closedAt: Timestamp?
        var typedAt: [CaseID: Timestamp] = [:]
        /// The start times of the person's ongoing calls and chats.
        var contacts: [String: Timestamp] = [:]
    }

    private let times: PresenceTimes
    private var people: [UserID: Person] = [:]

    package init(_ times: PresenceTimes = PresenceTimes()) { self.times = times }

    /// Records a keystroke or click. `typed` is the case in which the person is typing, if any.
    /// Returns true if they had been idle for a while; the caller must then notify the coordinator
    /// immediately.
    package mutating func acted(_ id: UserID, on typed: CaseID?, at now: Timestamp) -> Bool {
        var person = people[id] ?? Person()
        let pause = TimeSpan(milliseconds: times.quiet.milliseconds / 2)
        let hasReturned = person.activeAt.map { $0 + pause <= now } ?? true
        person.activeAt = max(person.activeAt ?? now, now)
        if let typed {
            person.typedAt[typed] = now
            if person.typedAt.count > Self.typingMax,
                let oldest = person.typedAt.min(by: { ($0.value, $0.key) < ($1.value, $1.key) })
            {
                person.typedAt[oldest.key] = nil
            }
        }
        people[id] = person
        return hasReturned
    }

    /// Clears the activity of a person who has gone offline.
    package mutating func left(_ id: UserID) {
        guard let desks = people[id]?.desks else { return }
        people[id] = Person(desks: desks)
    }

    /// Records that the person opened the web UI in a browser.
    package mutating func opened(_ id: UserID) {
        people[id, default: Person()].desks += 1
    }

    /// Records that the person closed the web UI in one browser, or that the browser disconnected.
    package mutating func closed(_ id: UserID, at now: Timestamp) {
        guard let desks = people[id]?.desks, desks > 0 else { return }
        people[id]?.desks = desks - 1
        people[id]?.closedAt = now
    }

    /// Records that a person is in a call or chat, or has left it.
    package mutating func talked(
        _ id: UserID,
        in contact: String,
        hasEnded: Bool,
        at now: Timestamp
    ) {
        var person = people[id] ?? Person()
        person.activeAt = max(person.activeAt ?? now, now)
        let isKnown = person.contacts[contact] != nil
        if hasEnded {
            person.contacts[contact] = nil
        } else if !isKnown, person.contacts.count < Self.contactsMax {
            person.contacts[contact] = now
        }
        people[id] = person
    }

    /// Returns the activity of everyone on this node. Forgets inactive people who do not have the
    /// web UI open.
    package mutating func report(at now: Timestamp) -> [PresenceSign] {
        people = people.compactMapValues { person in
            var person = person
            person.contacts = person.contacts.filter { $0.value + Self.contactTime > now }
            if !person.contacts.isEmpty { person.activeAt = now }
            person.typedAt = person.typedAt.filter { $0.value + times.quiet > now }
            let last = max(person.activeAt ?? .zero, person.closedAt ?? .zero)
            return person.desks > 0 || last + times.quiet > now ? person : nil
        }
        return people.keys.sorted().compactMap { sign(of: $0, at: now) }
    }

    /// Returns one person's recent activity, for this node's presence report to the coordinator.
    package func sign(of id: UserID, at now: Timestamp) -> PresenceSign? {
        guard let person = people[id] else { return nil }
        func age(_ time: Timestamp) -> TimeSpan {
            TimeSpan(milliseconds: max(0, now.rawValue - time.rawValue))
        }
        return PresenceSign(
            id: id,
            idle: person.activeAt.map(age),
            closed: person.desks > 0 ? .seconds(0) : person.closedAt.map(age),
            typing: person.typedAt.sorted { $0.key < $1.key }
                .map { PresenceSign.Typing(id: $0.key, age: age($0.value)) }
        )
    }
}
