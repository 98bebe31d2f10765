import CaseModel
import ClusterPrimitives

/// What happened that the coordinator has to know.
package enum CoordinatorEvent: Sendable {
    /// A timer of at most `PlannerLimits.tickMillisecondsMax` went off. `now` is the time that
    /// would be stamped on what is proposed now; `state` is the system group's, as applied here;
    /// `zone` is its zone's rules.
    case tick(now: Timestamp, state: SystemState, zone: ZoneRules)
    /// A shard answered, or could not be reached.
    case shardAnswered(AttemptID, ShardAnswer)
    /// The system group answered, or the proposal was lost.
    case proposalAnswered(AttemptID, ProposalAnswer)
    /// A shard's first due time moved earlier, or the shard has a new leader, which announces its
    /// first due time.
    case dueAt(ShardID, Timestamp)
    /// Cases of a shard began to wait, changed hands or left them.
    case shardChanged(ShardID)
    /// What a shard's cases are; nil where nobody could read them.
    case shardRead(AttemptID, DispatchPage?)
    /// A node says who works there.
    case presence(PresenceReport)
    /// A command that had a place with somebody was carried out, or refused.
    case reservationUsed(Reservation, wasAccepted: Bool)
}

/// The coordinator's duties under one epoch: sweeps, nights, notices of owners who left, where
/// replicas belong, and who gets which case.
///
/// A value: the leader of the system group makes one when its `beginEpoch` was applied, and drops
/// it when it leads no more or `.stop` comes out. Every effect is answered once, or never (then it
/// is tried again).
package struct Coordinator: Sendable {
    /// Under which it commands.
    package let epoch: Epoch
    private var sweeps: SweepPlanner
    private var nights: NightPlanner
    private var notices: NoticePlanner
    private var placement: PlacementPlanner
    private var dispatcher: Dispatcher
    private var attempts: UInt64 = 0
    private var isStopped = false

    /// A coordinator that knows nothing yet and asks every shard.
    package init(
        epoch: Epoch,
        shardCount: Int,
        presence times: PresenceTimes = PresenceTimes()
    ) {
        self.epoch = epoch
        sweeps = SweepPlanner(epoch: epoch, shardCount: shardCount)
        nights = NightPlanner(epoch: epoch)
        notices = NoticePlanner(epoch: epoch)
        placement = PlacementPlanner(epoch: epoch)
        dispatcher = Dispatcher(epoch: epoch, shardCount: shardCount, presence: times)
    }

    /// Advances by one event. Total; says nothing any more after `.stop`.
    package mutating func step(_ event: CoordinatorEvent) -> [CoordinatorEffect] {
        guard !isStopped else { return [] }
        switch event {
        case .tick(let now, let state, let zone):
            guard state.epoch <= epoch else { return stop() }
            return tick(now: now, state, zone)
        case .shardAnswered(let attemptID, _) where attemptID.epoch != epoch,
            .proposalAnswered(let attemptID, _) where attemptID.epoch != epoch:
            // To a predecessor on this node. That one was fenced off, or not; this one is not meant.
            return []
        case .shardAnswered(_, .staleEpoch), .proposalAnswered(_, .staleEpoch):
            return stop()
        case .shardAnswered(let attemptID, let answer):
            switch attemptID.planner {
            case .sweep: return sweeps.answered(attemptID.attempt, answer, &attempts)
            case .night: return nights.answered(attemptID.attempt, answer, &attempts)
            case .notice: return notices.answered(attemptID.attempt, answer, &attempts)
            case .ending: return dispatcher.ended(attemptID.attempt, answer, &attempts)
            case .offer: return dispatcher.offered(attemptID.attempt, answer, &attempts)
            case .nightRecord, .noticeRecord, .placement, .presence, .read: return []
            }
        case .proposalAnswered(let attemptID, let answer):
            switch attemptID.planner {
            case .nightRecord: nights.recorded(attemptID.attempt, answer)
            case .noticeRecord: notices.recorded(attemptID.attempt, answer)
            case .placement: placement.recorded(attemptID.attempt, answer)
            case .sweep, .night, .notice, .ending, .offer, .presence, .read: break
            }
            return []
        case .dueAt(let shard, let time):
            return sweeps.announced(shard, dueAt: time, &attempts)
        case .shardChanged(let shard): return dispatcher.changed(shard, &attempts)
        case .shardRead(let attemptID, let page):
            guard attemptID.epoch == epoch else { return [] }
            return dispatcher.read(attemptID.attempt, page, &attempts)
        case .presence(let report): return dispatcher.heard(report, &attempts)
        case .reservationUsed(let reservation, let wasAccepted):
            guard reservation.epoch == epoch else { return [] }
            return dispatcher.used(reservation.number, wasAccepted: wasAccepted, &attempts)
        }
    }

    /// Asks for a place with somebody for one more case; nil while that can't be said. `.reservationUsed` gives it back.
    package mutating func reserve(for agent: PrincipalID, _ caseID: CaseID) -> Room? {
        isStopped ? nil : dispatcher.reserve(for: agent, caseID)
    }

    /// The people who are there.
    package var presence: PresenceBook { dispatcher.presence }

    /// Who has how many cases, and what waits; nil while not all shards were read.
    package mutating func board(_ state: SystemState) -> DispatchBoard? { dispatcher.board(state) }

    private mutating func tick(
        now: Timestamp,
        _ state: SystemState,
        _ zone: ZoneRules
    ) -> [CoordinatorEffect] {
        guard state.cluster != nil else { return [] }
        let view = NightPlanner.View(
            schedule: state.settings.night,
            zone: zone,
            behind: state.nightsBehind,
            nextNumber: state.nextNightNumber,
            running: state.runningNight,
            shardCount: state.shardCount
        )
        return sweeps.tick(now: now, &attempts)
            + nights.tick(now: now, view, &attempts)
            + notices.tick(state.pendingNotices, shardCount: state.shardCount, &attempts)
            + placement.tick(state, &attempts)
            + dispatcher.tick(now: now, state, &attempts)
    }

    private mutating func stop() -> [CoordinatorEffect] {
        isStopped = true
        return [.stop]
    }
}
