import CaseCoordinator
import CaseDirectory
import CaseModel
import Primitives
import ShardRuntime
import Synchronization

/// Tracks which staff are active on this node, and which are absent from the whole cluster.
/// Thread-safe.
package final class NodePresence: Sendable {
    private struct State {
        var log: PresenceLog
        /// The absent staff and the start of each absence, as last reported by the coordinator.
        var absences: [UserID: Timestamp] = [:]
        /// Sends the coordinator an update that cannot wait for the next periodic report.
        var notify: (@Sendable (PresenceReport) -> Void)?
    }

    private let node: NodeID
    private let clock: SystemClock
    private let beganAt: Timestamp
    private let state: Mutex<State>

    package init(node: NodeID, clock: SystemClock, times: PresenceTimes = PresenceTimes()) {
        self.node = node
        self.clock = clock
        beganAt = clock.now()
        state = Mutex(State(log: PresenceLog(times)))
    }

    // MARK: Local activity

    /// Records activity: the person typed or clicked, or a program made a change on their behalf.
    package func acted(_ actor: Actor, on caseID: CaseID? = nil) {
        guard actor.role == .agent || actor.role == .supervisor else { return }
        let now = clock.now()
        let notification = state.withLock { state -> (@Sendable () -> Void)? in
            let isChanged = state.log.acted(actor.id, on: caseID, at: now)
            let wasAbsent = state.absences.removeValue(forKey: actor.id) != nil
            guard isChanged || wasAbsent, let notify = state.notify,
                let sign = state.log.sign(of: actor.id, at: now)
            else { return nil }
            let report = report(of: [sign], isWhole: false, at: now)
            return { notify(report) }
        }
        notification?()
    }

    /// Marks a person who went offline as absent, and discards their earlier activity.
    func left(_ id: UserID) {
        let now = clock.now()
        state.withLock { state in
            state.log.left(id)
            state.absences[id] = now
        }
    }

    /// Records that the person opened the web UI in a browser.
    func opened(_ id: UserID) { state.withLock { $0.log.opened(id) } }

    /// Records that the person closed the web UI in one browser.
    func closed(_ id: UserID) {
        let now = clock.now()
        state.withLock { $0.log.closed(id, at: now) }
    }

    /// Records that a person is in a call or chat, or has just finished one.
    func talked(_ id: UserID, in contact: String, hasEnded: Bool) {
        let now = clock.now()
        state.withLock { $0.log.talked(id, in: contact, hasEnded: hasEnded, at: now) }
    }

    // MARK: Reports to and from the coordinator

    func begin(notifying notify: @escaping @Sendable (PresenceReport) -> Void) {
        state.withLock { $0.notify = notify }
    }

    /// Builds a full report of all people on this node.
    func report() -> PresenceReport {
        let now = clock.now()
        let people = state.withLock { $0.log.report(at: now) }
        return report(of: people, isWhole: true, at: now)
    }

    private func report(
        of people: [PresenceSign],
        isWhole: Bool,
        at now: Timestamp
    ) -> PresenceReport {
        PresenceReport(node: node, isWhole: isWhole, age: now - beganAt, people: people)
    }

    func receive(_ absences: Absences) {
        let people = absences.people.map { ($0.id, $0.since) }
        state.withLock { $0.absences = Dictionary(people) { first, _ in first } }
    }

    /// Returns whether a user is available, away or offline. The result may be a few seconds
    /// old.
    func presence(of id: UserID, _ directory: SystemState) -> Presence {
        let said = directory.presenceRecord(of: id)?.presence
        if directory.user(id)?.role == .aiAgent { return said ?? .offline }
        guard state.withLock({ $0.absences[id] }) == nil else { return .offline }
        return said == .available ? .available : .away
    }
}
