import CaseModel
import ClusterPrimitives
import CoordinatorCore
import Logging
import NIOCore
import RaftCore
import ReplicaDriver
import Synchronization

/// Performs the coordinator's duties while this node leads the system group: ticks the pure planner, proposes
/// what it wants, feeds the answers back. Confined to the system replica's event loop.
///
/// A leader first has `beginEpoch` applied, so that whoever led before is fenced off; only then does it
/// tell shards anything.
package final class CoordinatorHost: ShardListener {
    private struct LoopState {
        var coordinator: Coordinator?
        var term = Term.zero
        var isBeginning = false
        var isStopped = false
        var zone: (name: String, rules: ZoneRules) = ("", .utc)
        /// When shards fall due, as far as they have said: for metrics alone.
        var due: [ShardID: Timestamp] = [:]
        var looks = CaseLooks()
    }

    /// Reads a page of a shard's cases; nil where that can't be had now.
    package typealias Reading =
        @Sendable (
            _ shard: ShardID,
            _ place: DispatchPlace,
            _ reply: @escaping @Sendable (DispatchPage?) -> Void
        ) -> Void

    private let node: NodeID
    private let shards: [any CoordinatedShard]
    private let system: GroupRoute<SystemMachine>
    private let clock: SystemClock
    private let logger: Logger
    private let peers: any PeerClient
    private let meters: NodeMeters
    private let zones: @Sendable (String) -> ZoneRules?
    private let read: Reading
    private let presenceTimes: PresenceTimes
    private let eventLoop: any EventLoop
    private let state: NIOLoopBoundBox<LoopState>

    /// - Parameters:
    ///   - node: this one.
    ///   - shards: all, by number.
    ///   - system: the group whose leader coordinates.
    ///   - clock: the node's.
    ///   - peers: the other nodes.
    ///   - meters: where sweeps are counted.
    ///   - logger: hears who coordinates.
    ///   - zones: the rules of a time zone by its name; nil for an unknown one.
    ///   - read: reads a shard's cases, wherever it is led.
    ///   - presenceTimes: how long somebody counts as there.
    package init(
        node: NodeID,
        shards: [any CoordinatedShard],
        system: GroupRoute<SystemMachine>,
        clock: SystemClock,
        peers: any PeerClient,
        meters: NodeMeters,
        logger: Logger,
        zones: @escaping @Sendable (String) -> ZoneRules?,
        read: @escaping Reading,
        presenceTimes: PresenceTimes = PresenceTimes()
    ) {
        self.node = node
        self.shards = shards
        self.system = system
        self.clock = clock
        self.peers = peers
        self.meters = meters
        self.logger = logger
        self.zones = zones
        self.read = read
        self.presenceTimes = presenceTimes
        eventLoop = system.replica.eventLoop
        state = .makeBoxSendingValue(LoopState(), eventLoop: system.replica.eventLoop)
    }

    /// Begins to tick.
    package func start() {
        let delay = TimeAmount.milliseconds(PlannerLimits.tickMillisecondsMax)
        eventLoop.execute { [self] in
            _ = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: delay) {
                [weak self] task in
                guard let self, !self.state.value.isStopped else { return task.cancel() }
                self.tick()
            }
        }
    }

    /// No more effects after this.
    package func stop() {
        eventLoop.execute { [self] in
            state.value.isStopped = true
            state.value.coordinator = nil
        }
    }

    /// From the store's thread.
    package func coordinatorNews(_ shard: ShardID, _ news: ShardNews) {
        heard(shard, news)
        // Its own replica tells the coordinator, where its node has one: a moment later, when nobody may wait any more who
        // is free for a case.
        let group = shards[Int(shard.rawValue)]
        guard group.isLeader, let leader = system.leader, leader != node,
            let placement = system.machine.state.placement(of: shard),
            news.movesCases || !system.machine.state.belongs(leader, to: placement)
        else { return }
        let time = TimeAmount.milliseconds(PlannerLimits.tellMillisecondsMax)
        peers.announce(news, of: group.group, to: leader, within: time)
    }

    /// Another node, or this one, says what changed.
    package func heard(_ shard: ShardID, _ news: ShardNews) {
        eventLoop.execute { [self] in
            if let due = news.due {
                state.value.due[shard] = min(state.value.due[shard] ?? due, due)
                step(.dueAt(shard, due))
            }
            if news.movesCases { step(.shardChanged(shard)) }
        }
    }

    /// Asks whoever coordinates, this node or another; fails where that is nobody just now.
    package func ask(
        _ question: CoordinatorQuestion,
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        let leader = system.leader
        guard leader != node else { return answer(question, reply) }
        guard let leader else { return reply(.failure(.notLeader(leader: leader))) }
        let time = TimeAmount.milliseconds(PlannerLimits.tellMillisecondsMax)
        peers.read(question.encodedBytes, group: .system, at: leader, within: time, reply: reply)
    }

    /// Answers as the coordinator; fails where this node is not, or knows too little yet.
    package func answer(
        _ question: CoordinatorQuestion,
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        eventLoop.execute { [self] in
            let isNobody = ReplicaFailure.notLeader(leader: nil)
            switch question {
            case .room(let agent, let id, let owner):
                guard let room = state.value.coordinator?.reserve(for: agent, id) else {
                    return reply(.failure(isNobody))
                }
                let answer = AssignmentFacts(room: room, owner: owner.map { facts(of: $0, on: id) })
                reply(.success(answer.encodedBytes))
            case .used(let reservation, let wasAccepted):
                step(.reservationUsed(reservation, wasAccepted: wasAccepted))
                reply(.success([]))
            case .board:
                guard let board else {
                    return reply(.failure(isNobody))
                }
                reply(.success(board.encodedBytes))
            case .look(let reader, let id):
                let now = clock.now()
                let others = state.value.looks.note(reader, at: id, now: now)
                reply(.success(LookerNames(names: others).encodedBytes))
            case .presence(let report):
                step(.presence(report))
                guard let presence = state.value.coordinator?.presence else {
                    return reply(.failure(isNobody))
                }
                let absences = presence.absences(system.machine.state, at: clock.now())
                reply(.success(absences.encodedBytes))
            }
        }
    }

    // MARK: On the loop

    /// Whether an owner keeps a case that a colleague asks for.
    private func facts(of owner: PrincipalID, on id: CaseID) -> OwnerFacts {
        let (known, now) = (system.machine.state, clock.now())
        // An owner who has left the directory is not there.
        guard let presence = state.value.coordinator?.presence, known.agentFacts(owner) != nil
        else { return OwnerFacts(id: owner, isThere: false) }
        let isThere = presence.absence(of: owner, known, at: now) == nil
        return OwnerFacts(
            id: owner,
            isThere: isThere || presence.isTyping(owner, on: id, known, at: now)
        )
    }

    /// The board: who has how many cases, and which ones wait. Nil where this node does not coordinate.
    package var board: DispatchBoard? { state.value.coordinator?.board(system.machine.state) }

    private func tick() {
        let leadership = system.replica.leadership
        guard leadership.isReady, leadership.leader == node else {
            state.value.coordinator = nil
            return
        }
        let known = system.machine.state
        guard let cluster = known.cluster else { return }
        if leadership.term != state.value.term {
            state.value.coordinator = nil
            beginEpoch(Epoch(incarnation: cluster.incarnation, term: leadership.term))
            return
        }
        step(.tick(now: clock.now(), state: known, zone: zone(known.settings.zone)))
    }

    private func beginEpoch(_ epoch: Epoch) {
        guard !state.value.isBeginning else { return }
        state.value.isBeginning = true
        let command = StampedSystemCommand(at: .zero, command: .beginEpoch(epoch))
        system.propose(command) { [self] outcome in
            eventLoop.execute { [self] in
                state.value.isBeginning = false
                guard case .success(.accepted) = outcome, !state.value.isStopped else { return }
                state.value.term = epoch.term
                state.value.coordinator = Coordinator(
                    epoch: epoch,
                    shardCount: shards.count,
                    presence: presenceTimes
                )
                logger.info(
                    "coordinates",
                    metadata: [
                        "node": "\(node)", "incarnation": "\(epoch.incarnation)",
                        "term": "\(epoch.term)",
                    ]
                )
            }
        }
    }

    private func step(_ event: CoordinatorEvent) {
        guard var coordinator = state.value.coordinator else { return }
        state.value.coordinator = nil
        let effects = coordinator.step(event)
        state.value.coordinator = coordinator
        for effect in effects { perform(effect) }
    }

    private func perform(_ effect: CoordinatorEffect) {
        switch effect {
        case .stop:
            logger.notice("a later coordinator was here", metadata: ["node": "\(node)"])
            state.value.coordinator = nil
        case .tell(let shard, let command, let attemptID):
            let time = TimeAmount.milliseconds(PlannerLimits.tellMillisecondsMax)
            shards[Int(shard.rawValue)].propose(command, within: time) {
                [self] outcome in
                let answer = outcome.value.map { ShardAnswer($0) } ?? .failed
                eventLoop.execute { [self] in
                    count(answer, of: shard, command)
                    step(.shardAnswered(attemptID, answer))
                }
            }
        case .read(let shard, let place, let attemptID):
            read(shard, place) { [self] page in
                eventLoop.execute { [self] in step(.shardRead(attemptID, page)) }
            }
        case .propose(let command, let attemptID):
            let stamped = StampedSystemCommand(at: .zero, command: command)
            system.propose(stamped) { [self] outcome in
                let answer = outcome.value.map { ProposalAnswer($0) } ?? .failed
                eventLoop.execute { [self] in step(.proposalAnswered(attemptID, answer)) }
            }
        }
    }

    private func count(_ answer: ShardAnswer, of shard: ShardID, _ command: ShardCommand) {
        switch command {
        case .offer, .endReservations: return
        default: break
        }
        guard case .page(let count, _, let next) = answer else { return meters.sweepsFailed.add() }
        meters.sweepsTold.add()
        meters.sweptCases.add(UInt64(count))
        guard case .sweep = command else { return }
        if count > 0, let due = state.value.due[shard] {
            let late = max(0, clock.now().rawValue - due.rawValue)
            meters.sweepLateness.observe(nanoseconds: UInt64(late) * 1_000_000)
        }
        state.value.due[shard] = next
    }

    /// The zone's rules, read when the setting changes. A zone that has gone from the machine's database
    /// since it was set counts as UTC, and is reported.
    private func zone(_ name: String) -> ZoneRules {
        if state.value.zone.name != name {
            let rules = zones(name)
            if rules == nil {
                logger.error(
                    "the zone database has no such zone; UTC is used",
                    metadata: ["zone": "\(name)"]
                )
            }
            state.value.zone = (name, rules ?? .utc)
        }
        return state.value.zone.rules
    }
}

extension Result {
    /// The value, where the failure says nothing more than that there is none.
    fileprivate var value: Success? {
        if case .success(let value) = self { return value }
        return nil
    }
}

/// A shard as whoever coordinates reaches it.
package protocol CoordinatedShard: Sendable {
    var group: GroupID { get }
    /// This node leads it.
    var isLeader: Bool { get }

    /// Proposes a command wherever the leader is, within `time` or not at all.
    func propose(
        _ command: ShardCommand,
        within time: TimeAmount?,
        reply: @escaping @Sendable (Result<ShardResult, ReplicaFailure>) -> Void
    )
}

extension GroupRoute: CoordinatedShard
where Machine.Command == ShardCommand, Machine.Answer == ShardResult {}
