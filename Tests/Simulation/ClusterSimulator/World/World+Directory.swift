import CaseDirectory
import CaseModel
import CaseRuntime
import Primitives
import ShardRuntime

/// Simulates an admin who removes a case assignee from the directory and sometimes adds them again.
/// The coordinator must notify every shard.
extension World {
    /// The pause between an admin's attempts, in microseconds.
    private static var adminTime: Int64 { 300_000 }

    /// Schedules the directory changes that the options enable.
    func planDirectory() {
        if options.givesCasesOut {
            // First give the queue a short timeout for accepting an offered case. The default
            // timeout would outlast the simulation.
            change(.put(Conversation.shortOffers)) { [unowned self] in
                for entry in Conversation.staff {
                    change(.putUser(entry)) { [unowned self] in
                        comeIn(entry.id)
                        sitDown(entry.id)
                    }
                }
            }
        }
        guard options.assigneeLeaves else { return }
        plan(after: options.busyTime / 8) { [unowned self] in
            change(.putUser(Conversation.leaver)) { [unowned self] in
                plan(after: draw(0...options.busyTime / 2)) { [unowned self] in leave() }
            }
        }
    }

    /// Repeatedly marks an agent as available, because a missed call makes them unavailable.
    private func comeIn(_ agent: UserID) {
        guard !isHealing else { return }
        change(.setPresence(agent, .available)) { [unowned self] in
            plan(after: draw(1_000_000...6_000_000)) { [unowned self] in comeIn(agent) }
        }
    }

    /// Describes cases that wait although an agent could take them. Nil if there are none.
    var undispatched: String? {
        guard options.givesCasesOut else { return nil }
        let statuses = nodes.compactMap { $0.process?.coordinator?.dispatchStatus }
        guard !statuses.isEmpty else { return "no coordinator has read all shards" }
        let lanes = statuses.flatMap(\.lanes)
        return lanes.first { $0.obstacle == nil || $0.obstacle == .declined }.map {
            "\($0.waiting) cases wait for nothing"
        }
    }

    private func leave() {
        book.moved(.assigneeGone(Conversation.leaver.id))
        change(.removeUser(Conversation.leaver.id)) { [unowned self] in
            guard chance(60) else { return }
            plan(after: draw(0...options.busyTime / 4)) { [unowned self] in
                book.moved(.assigneeBack(Conversation.leaver.id))
                change(.putUser(Conversation.leaver)) {}
            }
        }
    }

    /// Proposes a command to the system group and retries until it is applied. The command must be
    /// idempotent.
    func change(_ command: SystemCommand, _ done: @escaping () -> Void) {
        func again() {
            plan(after: Self.adminTime) { [unowned self] in change(command, done) }
        }
        let leads = nodes.compactMap(\.process).first {
            $0.system?.isLeader == true
        }
        guard let system = leads?.system else { return again() }
        var isAnswered = false
        // Retry after a timeout, because the leader may exit without responding.
        plan(after: Self.adminTime * 10) { [unowned self] in
            guard !isAnswered else { return }
            isAnswered = true
            change(command, done)
        }
        system.ask(StampedSystemCommand(at: .zero, command: command)) { outcome in
            guard !isAnswered else { return }
            isAnswered = true
            switch outcome {
            case .success(.refused(.notInitialized)), .failure: again()
            // This also matches refusals other than `.notInitialized`. Such a refusal means that an
            // earlier attempt already removed the directory entry, so there is nothing left to do.
            case .success: done()
            }
        }
    }

    /// The system group's state on its current leader.
    var directory: SystemState? {
        (leader(of: .system) as? ReplicaHost<SystemMachine>)?.machine.state
    }

    /// Returns whether the user was removed from the directory.
    func hasLeft(_ user: UserID) -> Bool {
        directory?.notices.contains { $0.user == user && $0.kind == .gone } ?? false
    }

    /// Describes the coordinator's pending notices, or is nil if there are none. A notice tells
    /// every shard that a case assignee was removed from the directory or added back.
    var unfinishedNotices: String? {
        guard let waiting = directory?.pendingNotices else { return nil }
        return waiting.isEmpty ? nil : "\(waiting.count) notices of assignees are not told"
    }
}
