import CaseCoordinator
import CaseDirectory
import CaseModel
import CaseRuntime
import CaseServices
import CaseStore
import Primitives
import ReplicaStore
import ShardRuntime

/// Simulates agent activity while nodes crash. Agents connect to random nodes, type on their cases,
/// leave without signing out, and come back.
///
/// Invariant: an agent never loses a case on which they typed recently, provided that the
/// coordinator was notified in time. `TimerCheck` verifies that no agent exceeds their case limit.
extension World {
    /// Presence timeouts, shortened to seconds.
    static let presenceTimes: PresenceTimes = {
        var times = PresenceTimes()
        (times.quiet, times.desk) = (.seconds(8), .seconds(1))
        (times.report, times.outage) = (TimeSpan(milliseconds: 200), .seconds(30))
        return times
    }()
    /// The delay between the coordinator reporting an agent as absent and the agent's case being
    /// released, in microseconds. An agent who resumes typing during this delay may still lose the
    /// case.
    private static let decisionTime: Int64 = 2_500_000

    /// The time at which an agent typed on a case, and the time at which the coordinator learned of
    /// it.
    struct Typing {
        var at: Int64
        var heardAt: Int64
    }

    /// Makes an agent work in the web UI for a random time and then leave.
    func sitDown(_ person: UserID) {
        let home = pick(nodes).id
        type(person, at: home, until: now + draw(500_000...10_000_000))
    }

    private func type(_ person: UserID, at home: NodeID, until end: Int64) {
        guard !isHealing else { return }
        guard now < end else {
            return plan(after: draw(200_000...25_000_000)) { [unowned self] in sitDown(person) }
        }
        let theirs = checks.timers.given.filter { $0.value == person }.map(\.key).sorted()
        let id = theirs.isEmpty ? nil : pick(theirs)
        if let process = node(home)?.process, process.pausedUntil <= now {
            process.presence?.acted(Actor(id: person, role: .agent), on: id)
        }
        plan(after: draw(50_000...900_000)) { [unowned self] in
            type(person, at: home, until: end)
        }
    }

    /// Records a presence report that reached the coordinator.
    func heard(_ report: PresenceReport, sentAt: Int64) {
        for sign in report.people {
            for typing in sign.typing {
                let at = sentAt - typing.age.milliseconds * 1_000
                let key = "\(sign.id) \(typing.id)"
                guard at > typings[key]?.at ?? -1 else { continue }
                typings[key] = Typing(at: at, heardAt: now)
            }
        }
    }

    /// Checks that the assignee has not recently typed on a case that is about to be released.
    func check(released record: CaseRecord) {
        coverage[.assigneeAbsent] += 1
        guard let assignee = record.assignee, let typing = typings["\(assignee) \(record.id)"]
        else {
            return
        }
        let quiet = Self.presenceTimes.quiet.milliseconds * 1_000
        if typing.heardAt + Self.decisionTime < now, typing.at + quiet - Self.decisionTime > now {
            fail(
                "\(assignee) loses case \(record.id), and typed on it \((now - typing.at) / 1_000) ms ago"
            )
        }
    }
}

extension NodeProcess {
    /// Creates the server's real `AbsentAssignees`, with hooks for the simulator's checks.
    func makeAbsentAssignees(
        _ presence: NodePresence,
        _ system: GroupRoute<SystemMachine>,
        _ clock: SystemClock,
        _ coordinator: CoordinatorHost
    ) -> AbsentAssignees<CheckedShard> {
        AbsentAssignees(
            shards,
            presence: presence,
            times: World.presenceTimes,
            clock: clock,
            eventLoop: SimulatedLoop(self),
            ask: { [unowned world] question, reply in
                let sentAt = world.now
                coordinator.ask(question) { answer in
                    if case .presence(let report) = question, case .success = answer {
                        world.heard(report, sentAt: sentAt)
                    }
                    reply(answer)
                }
            },
            directory: { system.machine.state },
            read: { [weak self] shard, overdue, reply in
                guard let self, let machine = shard.local?.machine.machine else { return reply([]) }
                let found = onStore { () throws(StoreError) in
                    try machine.read { reader throws(StoreError) in try overdue.read(reader) }
                }
                for record in found ?? [] { world.check(released: record) }
                reply(found ?? [])
            },
            salt: { [unowned world] in
                (0..<CaseLimits.saltBytes).map { _ in UInt8(world.draw(0...255)) }
            }
        )
    }
}
