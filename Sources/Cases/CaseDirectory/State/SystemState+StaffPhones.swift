import CaseModel
import Primitives

extension SystemState {
    /// Returns the person or AI agent that has this phone, spelled as in `UserRecord.phones`.
    package func staff(withPhone phone: String) -> UserRecord? {
        staffByPhone[TextKey(phone)].flatMap(user)
    }

    /// Returns the person or AI agent that a phone system means. It looks among the phones, then
    /// the names, then the display names, ignoring letter case.
    /// - Returns: nil if there is none, or if several have that name.
    package func staff(calledBy texts: [String]) -> UserRecord? {
        let texts = texts.filter { !$0.isEmpty }.map { $0.lowercased() }
        if let found = texts.lazy.compactMap(staff(withPhone:)).first { return found }
        guard !texts.isEmpty else { return nil }
        let people = assignees.filter { $0.id != .assistant }
        for spelling in [\UserRecord.name, \.title] {
            let found = people.filter { texts.contains($0[keyPath: spelling].lowercased()) }
            if found.count == 1 { return found.first }
        }
        return nil
    }

    /// Returns the queue for the calls of an agent's own phone: the default queue if the agent
    /// works in it, or else the first queue in which they do. Nil if there is none.
    package func homeQueue(of id: UserID) -> QueueRef? {
        guard let entry = user(id) else { return nil }
        let own = queues.filter { entry.teams.contains($0.team) || entry.queues.contains($0.id) }
        let home = own.first { $0.id == settings.defaultQueue } ?? own.first
        return home.flatMap { queueRef($0.id) }
    }
}
