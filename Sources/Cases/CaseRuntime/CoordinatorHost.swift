import CaseCoordinator
import CaseDirectory
import CaseModel
import Logging
import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ShardRuntime
import Synchronization

/// Tells the coordinator how far the mailboxes have been read. A customer's reply that waits there
/// would cancel a closing or a reminder.
package protocol MailboxProgress: Sendable {
    /// One item for each mailbox.
    var reads: [MailboxRead] { get }
    /// Reads the working mailboxes at once, because a timer may be waiting for that.
    func readNow()
}

/// Runs the coordinator while this node leads the system group. `Coordinator` itself does no I/O,
/// so this class sends it ticks, proposes its commands and gives it the results. Confined to the
/// system replica's event loop.
///
/// A new leader first waits until its `beginEpoch` command is applied, which makes the previous
/// coordinator's epoch invalid. Only then does it send anything to the shards.
package final class CoordinatorHost: ShardListener, CoordinatorEndpoint {
    private struct LoopState {
        var coordinator: Coordinator?
        var term = Term.zero
        var isBeginning = false
        var isStopped = false
        var zone: (name: String, rules: ZoneRules) = ("", .utc)
        /// The next due time that each shard has reported. It is used only for metrics.
        var due: [ShardID: Timestamp] = [:]
        var viewers = CaseViewers()
        /// The ticks since the last search for idle shards.
        var ticks: UInt64 = 0
        /// The time of the last tick, if the coordinator has been idle since.
        var idleSince: NIODeadline?
        /// Each shard's `currentIndex` at the last search for idle shards.
        var indexes: [LogIndex?] = []
    }

    /// Reads one page of a shard's cases. Replies with nil if the page is currently unavailable.
    package typealias Reading =
        @Sendable (
            _ shard: ShardID,
            _ cursor: DispatchCursor,
            _ reply: @escaping @Sendable (DispatchPage?) -> Void
        ) -> Void

    private let node: NodeID
    private let shards: [any CoordinatedShard]
    private let system: GroupRoute<SystemMachine>
    private let clock: SystemClock
    private enum SweepOutcome: String, CaseIterable { case done, failed }

    private let logger: Logger
    private let peers: any PeerClient
    private let sweeps = LabeledCounter<SweepOutcome>(
        "casecluster_sweeps_total",
        "Sweeps that the coordinator on this node told shards: done, or failed (told again later).",
        by: "outcome"
    )
    private let sweptCases = Counter(
        "casecluster_swept_cases_total",
        "Cases that those sweeps closed or archived."
    )
    private let sweepLateness = Histogram(
        "casecluster_sweep_lateness_seconds",
        "Seconds from when a shard fell due to the end of the sweep, by the coordinator on this node."
    )
    private let zones: @Sendable (String) -> ZoneRules?
    private let read: Reading
    private let presenceTimes: PresenceTimes
    private let eventLoop: any EventLoop
    private let timer: AlignedTimer
    private let state: NIOLoopBoundBox<LoopState>

    /// The mailboxes that closings and reminders wait for.
    package let mailboxes = Mutex<(any MailboxProgress)?>(nil)
    /// Gets the cluster's time at each tick, so that no other job must watch the clock.
    package let onTick = Callback<@Sendable (Timestamp) -> Void>()

    /// - Parameters:
    ///   - node: This node's ID.
    ///   - shards: All shards, indexed by shard number.
    ///   - system: The system group, whose leader is the coordinator.
    ///   - clock: The node's clock.
    ///   - peers: The client for calling other nodes.
    ///   - metrics: Receives the meters of sweeps.
    ///   - logger: Logs coordinator changes.
    ///   - zones: Looks up a time zone's rules by name. Returns nil for an unknown zone.
    ///   - read: Reads a shard's cases, regardless of which node leads it.
    ///   - presenceTimes: How long an agent counts as present.
    package init(
        node: NodeID,
        shards: [any CoordinatedShard],
        system: GroupRoute<SystemMachine>,
        clock: SystemClock,
        peers: any PeerClient,
        metrics: MetricRegistry,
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
        metrics.register(sweeps, sweptCases, sweepLateness)
        self.logger = logger
        self.zones = zones
        self.read = read
        self.presenceTimes = presenceTimes
        eventLoop = system.replica.eventLoop
        timer = AlignedTimer(on: eventLoop, node: node)
        state = .makeBoxSendingValue(LoopState(), eventLoop: system.replica.eventLoop)
    }

    /// Starts the periodic tick, which runs only while this node leads the system group.
    package func start() {
        let interval = PlannerLimits.tickMillisecondsMax
        system.whenLeadershipChanges { [timer] in timer.fire(within: interval) }
        system.machine.listen { [timer] _ in timer.fire(within: interval) }
        timer.start { [weak self] in
            guard let self else { return nil }
            tick()
            guard system.replica.leadership.leader == node else { return nil }
            guard state.value.coordinator?.isIdle == true else { return interval }
            state.value.idleSince = eventLoop.now
            return PlannerLimits.idleTicks * interval
        }
    }

    /// Stops the coordinator. It performs no further effects.
    package func stop() {
        timer.stop()
        eventLoop.execute { [self] in
            state.value.isStopped = true
            state.value.coordinator = nil
        }
    }

    /// Passes a shard's changes to the coordinator. Called on the store's thread.
    package func notifyCoordinator(_ shard: ShardID, _ change: ShardChange) {
        receive(shard, change)
        // A coordinator on another node normally learns of the change from its own replica of this
        // shard. Notify it directly if it has no such replica. Also do so if the change affects
        // case assignment, because that replica lags and a free agent should not have to wait.
        let group = shards[Int(shard.rawValue)]
        guard group.isLeader, let leader = system.leader, leader != node,
            let placement = system.machine.state.placement(of: shard),
            change.needsDispatch || !system.machine.state.belongs(leader, to: placement)
        else { return }
        let time = TimeAmount.milliseconds(PlannerLimits.sendMillisecondsMax)
        peers.announce(change, of: group.group, to: leader, within: time)
    }

    /// Handles a shard's change notification from this node or a peer.
    package func receive(_ shard: ShardID, _ change: ShardChange) {
        eventLoop.execute { [self] in
            if let due = change.due {
                state.value.due[shard] = min(state.value.due[shard] ?? due, due)
                step(.dueAt(shard, due))
            }
            if change.needsDispatch { step(.shardChanged(shard)) }
        }
    }

    /// Sends a query to the coordinator, on this node or another. Fails if there is currently no
    /// coordinator.
    package func ask(
        _ question: CoordinatorQuestion,
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        let leader = system.leader
        guard leader != node else { return answer(question, reply) }
        guard let leader else { return reply(.failure(.notLeader(leader: leader))) }
        let time = TimeAmount.milliseconds(PlannerLimits.sendMillisecondsMax)
        peers.read(question.encodedBytes, group: .system, at: leader, within: time, reply: reply)
    }

    /// Handles a query as the coordinator. Fails if this node is not the coordinator or is not
    /// ready yet.
    package func answer(
        _ question: CoordinatorQuestion,
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) {
        eventLoop.execute { [self] in
            wake()
            let isNobody = ReplicaFailure.notLeader(leader: nil)
            switch question {
            case .capacity(let agent, let id, let assignee):
                guard let capacity = state.value.coordinator?.reserve(for: agent, id) else {
                    return reply(.failure(isNobody))
                }
                let answer = AssignmentContext(
                    capacity: capacity,
                    assignee: assignee.map { facts(of: $0, on: id) }
                )
                reply(.success(answer.encodedBytes))
            case .used(let reservation, let wasAccepted):
                step(.reservationUsed(reservation, wasAccepted: wasAccepted))
                reply(.success([]))
            case .status:
                guard let dispatchStatus else {
                    return reply(.failure(isNobody))
                }
                reply(.success(dispatchStatus.encodedBytes))
            case .view(let reader, let id):
                let now = clock.now()
                let others = state.value.viewers.note(reader, at: id, now: now)
                reply(.success(ViewerNames(names: others).encodedBytes))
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

    package func answer(
        encoded question: [UInt8],
        _ reply: @escaping @Sendable (Result<[UInt8], ReplicaFailure>) -> Void
    ) throws(ProtoDecodingError) {
        answer(try CoordinatorQuestion(decoding: question), reply)
    }

    /// Returns the coordinator's knowledge of who is present. Nil on any other node.
    package func presenceBook() async -> PresenceTracker? {
        await withCheckedContinuation { waiter in
            eventLoop.execute { [self] in
                waiter.resume(returning: state.value.coordinator?.presence)
            }
        }
    }

    // MARK: On the loop

    /// Returns the assignee's presence, which determines whether a colleague may take over the case.
    private func facts(of assignee: UserID, on id: CaseID) -> AssigneeInfo {
        let (known, now) = (system.machine.state, clock.now())
        // An assignee who was removed from the directory counts as absent.
        guard let presence = state.value.coordinator?.presence, known.agentInfo(assignee) != nil
        else { return AssigneeInfo(id: assignee, isThere: false) }
        let isThere = presence.absence(of: assignee, known, at: now) == nil
        return AssigneeInfo(
            id: assignee,
            isThere: isThere || presence.isTyping(assignee, on: id, known, at: now)
        )
    }

    /// The number of cases per agent and the waiting cases. Nil unless this node is the
    /// coordinator.
    package var dispatchStatus: DispatchStatus? {
        state.value.coordinator?.dispatchStatus(system.machine.state)
    }

    /// The tick intervals for which the coordinator has been idle. A stall does not count.
    private var idleTicks: Int64? {
        state.value.idleSince.map {
            let milliseconds = (eventLoop.now - $0).nanoseconds / 1_000_000
            let interval = PlannerLimits.tickMillisecondsMax
            // The last tick ran a little after its deadline.
            return min((milliseconds + interval / 10) / interval, PlannerLimits.idleTicks)
        }
    }

    /// Gives an idle coordinator the present time, because it is about to decide something.
    private func wake() {
        guard let idleTicks else { return }
        if idleTicks > 0 { tick() } else { state.value.idleSince = nil }
        timer.fire(within: PlannerLimits.tickMillisecondsMax)
    }

    private func tick() {
        let skipped = UInt64(max(0, (idleTicks ?? 0) - 1))
        state.value.idleSince = nil
        let leadership = system.replica.leadership
        guard leadership.isReady, leadership.leader == node else {
            state.value.coordinator = nil
            return
        }
        onTick.value?(clock.now())
        let known = system.machine.state
        guard let cluster = known.cluster else { return }
        if leadership.term != state.value.term {
            state.value.coordinator = nil
            beginEpoch(Epoch(incarnation: cluster.incarnation, term: leadership.term))
            return
        }
        if skipped > 0 { step(.skipped(ticks: skipped)) }
        step(.tick(now: clock.now(), state: known, zone: zone(known.settings.timeZone)))
        state.value.ticks += skipped + 1
        if state.value.ticks >= PlannerLimits.dispatchRecheckTicks / 2 { findIdleShards() }
    }

    private func findIdleShards() {
        state.value.ticks = 0
        let indexes = shards.map(\.currentIndex)
        for (shard, before) in exchange(&state.value.indexes, with: indexes).enumerated()
        where before != nil && before == indexes[shard] {
            step(.shardIsIdle(ShardID(UInt16(shard))))
        }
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
                    "became coordinator",
                    metadata: [
                        "node": "\(node)", "incarnation": "\(epoch.incarnation)",
                        "term": "\(epoch.term)",
                    ]
                )
                // Timers may have fallen due during the election.
                tick()
            }
        }
    }

    private func step(_ event: CoordinatorEvent) {
        wake()
        for effect in state.value.coordinator?.step(event) ?? [] { perform(effect) }
    }

    private func perform(_ effect: CoordinatorEffect) {
        switch effect {
        case .stop:
            logger.notice(
                "stepped down as coordinator: a newer epoch exists",
                metadata: ["node": "\(node)"]
            )
            state.value.coordinator = nil
        case .send(let shard, var command, let attemptID):
            if case .sweep(let epoch, let asOf, let limit, _, _) = command {
                command = sweep(epoch, asOf: asOf, limit: limit)
            }
            let time = TimeAmount.milliseconds(PlannerLimits.sendMillisecondsMax)
            shards[Int(shard.rawValue)].propose(command, within: time) {
                [self, command] outcome in
                let answer = outcome.value.map { ShardAnswer($0) } ?? .failed
                eventLoop.execute { [self] in
                    count(answer, of: shard, command)
                    step(.shardAnswered(attemptID, answer))
                }
            }
        case .read(let shard, let cursor, let attemptID):
            read(shard, cursor) { [self] page in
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

    /// Completes the command that fires due timers. Customer replies may be missing while email has
    /// not been fetched yet, or after a restore. The command then skips the timers that such a
    /// reply could have cancelled.
    private func sweep(_ epoch: Epoch, asOf: Timestamp, limit: UInt32) -> ShardCommand {
        .sweep(
            epoch: epoch,
            asOf: asOf,
            limit: limit,
            heldThrough: system.machine.state.recentOpening(at: asOf) ?? .zero,
            reads: mailboxes.withLock { $0 }?.reads ?? []
        )
    }

    private func count(_ answer: ShardAnswer, of shard: ShardID, _ command: ShardCommand) {
        switch command {
        case .offer, .endReservations: return
        default: break
        }
        guard case .page(let count, _, let next) = answer else { return sweeps.add(.failed) }
        sweeps.add(.done)
        sweptCases.add(UInt64(count))
        guard case .sweep(_, let asOf, _, _, _) = command else { return }
        // A shard asks to be swept again this soon if a timer waits for a working mailbox.
        if let next, next < asOf + .seconds(1) { mailboxes.withLock { $0 }?.readNow() }
        if count > 0, let due = state.value.due[shard] {
            let late = max(0, clock.now().rawValue - due.rawValue)
            sweepLateness.observe(nanoseconds: UInt64(late) * 1_000_000)
        }
        state.value.due[shard] = next
    }

    /// Returns the time zone's rules, which are cached until the setting changes. If the zone is no
    /// longer in the system database, logs an error and uses UTC.
    private func zone(_ name: String) -> ZoneRules {
        if state.value.zone.name != name {
            let rules = zones(name)
            if rules == nil {
                logger.error(
                    "unknown time zone; using UTC",
                    metadata: ["zone": "\(name)"]
                )
            }
            state.value.zone = (name, rules ?? .utc)
        }
        return state.value.zone.rules
    }
}

extension Result {
    /// The success value, or nil on failure.
    fileprivate var value: Success? {
        if case .success(let value) = self { return value }
        return nil
    }
}

/// The coordinator's interface to a shard.
package protocol CoordinatedShard: Sendable {
    var group: GroupID { get }
    /// Whether this node leads the shard.
    var isLeader: Bool { get }
    var currentIndex: LogIndex? { get }

    /// Proposes a command to the shard's leader, on any node. The command is not proposed after
    /// `time` has elapsed.
    func propose(
        _ command: ShardCommand,
        within time: TimeAmount?,
        reply: @escaping @Sendable (Result<ShardResult, ReplicaFailure>) -> Void
    )
}

extension GroupRoute {
    private static var currentAgeMillisecondsMax: Int64 { 2_000 }

    /// The local replica's applied index. Nil if there is none, or if it lags, so that its listeners
    /// may not have heard of a change.
    package var currentIndex: LogIndex? {
        guard readsHere, let local, local.ageMilliseconds ?? .max < Self.currentAgeMillisecondsMax
        else { return nil }
        return local.machine.applied.index
    }
}

extension GroupRoute: CoordinatedShard
where Machine.Command == ShardCommand, Machine.Answer == ShardResult {}
