import CaseModel
import DirectorySupport
import Primitives
import Testing

@testable import CaseCoordinator
@testable import CaseDirectory
@testable import NaiveShard

/// Simulates a system group, its shards and its coordinators with one clock and one seed.
///
/// Messages take a few ticks. If `isFaulty` is set, requests and responses get lost, and a deposed
/// coordinator keeps running for a while, as it would after a stall.
struct CoordinatorSimulation {
    static let tickMilliseconds: Int64 = 100
    private static let tellTicksMax = PlannerLimits.sendMillisecondsMax / tickMilliseconds

    private enum Delivery {
        case send(ShardID, ShardCommand, AttemptID)
        case propose(SystemCommand, AttemptID)
        case event(CoordinatorEvent)
        case read(ShardID, DispatchCursor, AttemptID)
        case take(CaseID, UserID, Reservation)
    }

    var random: SeededGenerator
    var cluster: TestCluster
    var shards: [NaiveShard]
    var zone = ZoneRules.utc
    var isFaulty = false
    /// Replaces the limit of each sweep and of each page of the archive run.
    var pageMax: UInt32 = 500
    var presence = PresenceTimes()
    /// The milliseconds elapsed since the start, without clock error.
    var trueTime: Int64 = 0
    /// The error of the current leader's clock, in milliseconds.
    var clockError: Int64 = 0
    /// The coordinators, ordered by term. The last is the current one unless `isLeaderless` is set.
    private(set) var coordinators: [(term: Term, value: Coordinator)] = []
    private(set) var isLeaderless = true
    private var deliveries: [(atTime: Int64, term: Term, delivery: Delivery)] = []
    private var index: UInt64 = 0
    /// The time at which each case from `addCase` is due to close.
    private(set) var dueTimes: [CaseID: Timestamp] = [:]
    /// The number of timers that each sweep fired, by shard.
    private(set) var sweeps: [ShardID: [UInt32]] = [:]
    private(set) var outMax = 0
    private(set) var stopped = 0
    /// The number of cases that agents claimed themselves.
    private(set) var taken = 0
    /// Cases in the order in which the present coordinator offered them.
    private(set) var offers: [(id: CaseID, agent: UserID)] = []

    init(seed: UInt64, shardCount: Int, schedule: String = "02:00", zone: ZoneRules = .utc) {
        random = SeededGenerator(seed: seed)
        cluster = TestCluster.founded(shards: UInt32(shardCount))
        cluster.must(.setSettings([NamedValue("archive-time", schedule)]))
        shards = (0..<shardCount).map { NaiveShard(shard: ShardID(UInt16($0))) }
        self.zone = zone
    }

    /// The timestamp for a command proposed now. It never decreases.
    var now: Timestamp {
        let clock = TestCluster.start + TimeSpan(milliseconds: trueTime + clockError)
        return max(cluster.state.now, clock)
    }

    // MARK: Leaders

    /// Starts a coordinator for the next term. The previous coordinator keeps running until it
    /// learns of the change.
    mutating func elect() {
        cluster.term = cluster.term.next
        apply(.beginEpoch(cluster.epoch))
        let coordinator = Coordinator(
            epoch: cluster.epoch,
            shardCount: shards.count,
            presence: presence
        )
        coordinators.append((cluster.term, coordinator))
        isLeaderless = false
    }

    /// Leaves the group without a leader. The old coordinator keeps running unless `forgets` is
    /// true.
    mutating func depose(forgets: Bool) {
        isLeaderless = true
        if forgets { coordinators = [] }
    }

    // MARK: Shards

    /// Applies a case command and returns the case's ID. The shard must accept the command.
    @discardableResult
    mutating func must(_ command: CaseCommand, in shard: ShardID) -> CaseID {
        let result = apply(command, in: shard)
        guard case .accepted(let receipt) = result else {
            preconditionFailure("\(command.action.name): \(result)")
        }
        return receipt.id
    }

    /// Adds a resolved case. Notifies the coordinator if the case is due earlier than all other
    /// cases in the shard.
    mutating func addCase(to position: Int, dueAt: Timestamp, notifies: Bool = true) {
        let (shard, known) = (shards[position].shard, shards[position].firstDue)
        let assignee = Actor.agent(TestCluster.admin)
        let id = must(CaseCommand(actor: assignee, action: .new(assignToMe: true)), in: shard)
        let window = max(.seconds(0), dueAt - shards[position].now)
        let solve = CaseAction.resolve(note: "Done", message: "Done")
        must(
            CaseCommand(actor: assignee, target: id, action: solve, reopenWindow: window),
            in: shard
        )
        let dueAt = shards[position].now + window
        dueTimes[id] = dueAt
        guard notifies, known.map({ dueAt < $0 }) ?? true, let present = coordinators.last else {
            return
        }
        if isFaulty, chance(10) { return }
        deliver(.event(.dueAt(shard, dueAt)), to: present.term)
    }

    private mutating func apply(_ command: CaseCommand, in shard: ShardID) -> ShardResult {
        var command = command
        command.salt = [UInt8](repeating: 0, count: CaseLimits.saltBytes)
        let scope = IdempotencyScope(
            user: command.actor.id,
            method: "",
            key: "\(index)",
            requestHash: TestCluster.hash("")
        )
        return apply(.onCase(command, scope), in: shard)
    }

    private mutating func apply(_ command: ShardCommand, in shard: ShardID) -> ShardResult {
        let position = Int(shard.rawValue)
        var command = command
        switch command {
        case .sweep(let epoch, let asOf, _, _, _):
            command = .sweep(epoch: epoch, asOf: asOf, limit: pageMax)
        case .archivePage(let epoch, let night, let boundary, _):
            command = .archivePage(epoch: epoch, night: night, boundary: boundary, limit: pageMax)
        case .beginNight(_, let night, let boundary) where night > shards[position].night:
            #expect(boundary > shards[position].boundary, "the boundary fell")
        default: break
        }
        index += 1
        let result = shards[position].apply(command, at: now, index: index)
        if case .sweep = command, case .swept(let count, _, _) = result {
            sweeps[shard, default: []].append(count)
        }
        return result
    }

    // MARK: People

    /// Notifies the coordinator that a shard's cases changed. The notification may be lost.
    mutating func announce(_ shard: ShardID) {
        guard let present = coordinators.last, !(isFaulty && chance(10)) else { return }
        deliver(.event(.shardChanged(shard)), to: present.term)
    }

    /// Makes an agent claim a case if a randomly chosen coordinator grants a reservation. That
    /// coordinator may already be deposed.
    mutating func take(_ id: CaseID, by agent: UserID) {
        guard let position = coordinators.indices.randomElement(using: &random),
            case .reserved(let place) = coordinators[position].value.reserve(for: agent, id)
        else { return }
        if !(isFaulty && chance(10)) {
            deliver(.take(id, agent, place), to: coordinators[position].term)
        }
    }

    /// Reports to the coordinator that an agent is active in the web UI.
    mutating func act(_ id: UserID) {
        guard let present = coordinators.last else { return }
        let sign = PresenceSign(id: id, idle: .seconds(0), closed: nil, typing: [])
        let report = PresenceReport(
            node: NodeID(1),
            isWhole: true,
            age: .seconds(0),
            people: [sign]
        )
        deliver(.event(.presence(report)), to: present.term)
    }

    /// The dispatch board of the current coordinator.
    var board: DispatchStatus? {
        guard var coordinator = coordinators.last?.value else { return nil }
        return coordinator.dispatchStatus(cluster.state)
    }

    @discardableResult
    mutating func apply(_ command: SystemCommand) -> SystemResult {
        cluster.now = now
        return cluster.apply(command)
    }

    // MARK: Time

    /// Advances time by 100 ms.
    mutating func tick() {
        trueTime += Self.tickMilliseconds
        let due = deliveries.filter { $0.atTime <= trueTime }
        deliveries.removeAll { $0.atTime <= trueTime }
        for (_, term, delivery) in due { perform(delivery, from: term) }
        for term in coordinators.map(\.term) {
            step(.tick(now: now, state: cluster.state, zone: zone), at: term)
        }
        let sweeps = deliveries.count {
            if case .send(_, .sweep, _) = $0.delivery { true } else { false }
        }
        outMax = max(outMax, sweeps)
    }

    mutating func run(milliseconds: Int64) {
        for _ in 0..<(milliseconds / Self.tickMilliseconds) { tick() }
    }

    var isIdle: Bool { coordinators.last?.value.isIdle == true }

    /// Advances time as the host does without events: an idle coordinator misses ticks.
    mutating func runResting(milliseconds: Int64) {
        let end = trueTime + milliseconds
        while trueTime < end {
            if isIdle, deliveries.isEmpty, let term = coordinators.last?.term {
                let skipped = PlannerLimits.idleTicks - 1
                trueTime += skipped * Self.tickMilliseconds
                step(.skipped(ticks: UInt64(skipped)), at: term)
            }
            tick()
        }
    }

    private mutating func chance(_ percent: Int) -> Bool {
        Int.random(in: 0..<100, using: &random) < percent
    }

    private mutating func deliver(_ delivery: Delivery, to term: Term) {
        var ticks = Int64.random(in: 1...2, using: &random)
        let isTake = if case .take = delivery { true } else { false }
        if isFaulty, chance(isTake ? 30 : 5) {
            // Delay this message. Shard commands expire, so delay them by only `tellTicksMax`.
            // Other messages can be delayed much longer.
            switch delivery {
            case .send: ticks = Self.tellTicksMax
            // Deliver the agent's request to take the case long after its reservation has expired.
            case .take: ticks = 70
            default: ticks = 40
            }
        }
        deliveries.append((trueTime + ticks * Self.tickMilliseconds, term, delivery))
    }

    private mutating func step(_ event: CoordinatorEvent, at term: Term) {
        guard let position = coordinators.firstIndex(where: { $0.term == term }) else { return }
        for effect in coordinators[position].value.step(event) {
            switch effect {
            case .send(let shard, let command, let attemptID):
                if case .offer(_, let id, let agent, _, _) = command {
                    offers.append((id, agent.id))
                }
                if !(isFaulty && chance(10)) { deliver(.send(shard, command, attemptID), to: term) }
            case .propose(let command, let attemptID):
                if !(isFaulty && chance(10)) { deliver(.propose(command, attemptID), to: term) }
            case .read(let shard, let place, let attemptID):
                if !(isFaulty && chance(10)) { deliver(.read(shard, place, attemptID), to: term) }
            case .stop:
                stopped += 1
                coordinators.removeAll { $0.term == term }
            }
        }
    }

    private mutating func perform(_ delivery: Delivery, from term: Term) {
        switch delivery {
        case .event(let event):
            step(event, at: term)
        case .send(let shard, let command, let attemptID):
            var answer = ShardAnswer.failed
            if !(isFaulty && chance(5)) { answer = ShardAnswer(apply(command, in: shard)) }
            if !(isFaulty && chance(10)) {
                deliver(.event(.shardAnswered(attemptID, answer)), to: term)
            }
        case .read(let shard, let place, let attemptID):
            var page = shards[Int(shard.rawValue)].dispatch.page(from: place, limit: 20)
            page.dueAt = shards[Int(shard.rawValue)].firstDue
            if !(isFaulty && chance(10)) { deliver(.event(.shardRead(attemptID, page)), to: term) }
        case .take(let id, let agent, let reservation):
            var command = CaseCommand(actor: .agent(agent), target: id, action: .assignToMe)
            command.assignment = AssignmentContext(capacity: .reserved(reservation))
            let isTheirs = if case .accepted = apply(command, in: id.shard) { true } else { false }
            if isTheirs { taken += 1 }
            announce(id.shard)
            guard !(isFaulty && chance(20)) else { return }
            deliver(.event(.reservationUsed(reservation, wasAccepted: isTheirs)), to: term)
        case .propose(let command, let attemptID):
            var answer = ProposalAnswer.failed
            // A proposal fails while there is no leader. Otherwise the current leader commits it,
            // even if it comes from a deposed coordinator.
            if !isLeaderless, !(isFaulty && chance(5)) { answer = ProposalAnswer(apply(command)) }
            if !(isFaulty && chance(10)) {
                deliver(.event(.proposalAnswered(attemptID, answer)), to: term)
            }
        }
    }
}

extension NaiveShard {
    var firstDue: Timestamp? { timers.map(\.at).min() }
}

extension Actor {
    static func agent(_ id: UserID) -> Actor {
        Actor(id: id, role: .agent, teams: [TeamID("default")])
    }
}

extension CaseAction {
    static func new(
        _ priority: Priority = .normal,
        queue: String = "default",
        channel: CaseChannel = .api,
        assignToMe: Bool = false
    ) -> CaseAction {
        .create(
            NewCase(
                requester: Requester(identity: UserID("kim"), name: "Kim"),
                channel: channel,
                firstMessage: CaseMessage(text: "No light"),
                queue: QueueRef(id: QueueID(queue), team: TeamID("default")),
                priority: priority,
                assignToMe: assignToMe
            )
        )
    }
}
