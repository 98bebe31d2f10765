import CaseDirectory
import CaseModel
import Primitives

/// An input to the coordinator.
package enum CoordinatorEvent: Sendable {
    /// The periodic timer fired; its interval is at most `PlannerLimits.tickMillisecondsMax`. `now`
    /// is the timestamp that a proposal would get, `state` is the locally applied system state, and
    /// `zone` is the cluster's time zone.
    case tick(now: Timestamp, state: SystemState, zone: ZoneRules)
    /// This many ticks were left out since the last one, because the coordinator was idle.
    case skipped(ticks: UInt64)
    /// A shard responded or could not be reached.
    case shardAnswered(AttemptID, ShardAnswer)
    /// A proposal to the system group was answered or was lost.
    case proposalAnswered(AttemptID, ProposalAnswer)
    /// A shard announced when its next timer is due. It does so when that time moves earlier, and
    /// when it has a new leader.
    case dueAt(ShardID, Timestamp)
    /// Cases in a shard started waiting, changed assignee or stopped being worked on.
    case shardChanged(ShardID)
    /// The local replica of a shard is up to date, and has applied nothing lately. No announcement
    /// can have been lost, so the shard need not be polled.
    case shardIsIdle(ShardID)
    /// A read of a shard's cases finished. The page is nil if the read failed.
    case shardRead(AttemptID, DispatchPage?)
    /// A node reported the activity of its users.
    case presence(PresenceReport)
    /// A shard accepted or refused the assignment of a case to an agent. The `Reservation` held
    /// room for that case within the agent's case limit.
    case reservationUsed(Reservation, wasAccepted: Bool)
}

/// The coordinator's state machine for one epoch. It fires case timers, runs the nightly archiving
/// job, notifies shards of removed agents, places replicas and assigns cases.
///
/// The system group's leader creates a coordinator after its `beginEpoch` command is applied. It
/// discards the coordinator on losing leadership or on `.stop`. Each effect gets at most one
/// response; effects without a response are retried.
package struct Coordinator: Sendable {
    /// This coordinator's epoch. Its commands carry the epoch, so that they are refused once a
    /// newer coordinator has taken over.
    package let epoch: Epoch
    private var sweeps: SweepPlanner
    private var nights: ArchiveRunPlanner
    private var notices: AgentRemovalPlanner
    private var placement: PlacementPlanner
    private var dispatcher: Dispatcher
    private var attempts: UInt64 = 0
    private var isStopped = false
    /// True while case timers are suspended after the cluster was restored from a backup.
    private var isOnHold = false

    /// Creates a coordinator with no knowledge of the shards. It starts by querying all of them.
    package init(
        epoch: Epoch,
        shardCount: Int,
        presence times: PresenceTimes = PresenceTimes()
    ) {
        self.epoch = epoch
        sweeps = SweepPlanner(epoch: epoch, shardCount: shardCount)
        nights = ArchiveRunPlanner(epoch: epoch)
        notices = AgentRemovalPlanner(epoch: epoch)
        placement = PlacementPlanner(epoch: epoch)
        dispatcher = Dispatcher(epoch: epoch, shardCount: shardCount, presence: times)
    }

    /// Handles one event and returns the effects to perform. Never fails. Returns no more effects
    /// after `.stop`.
    package mutating func step(_ event: CoordinatorEvent) -> [CoordinatorEffect] {
        guard !isStopped else { return [] }
        switch event {
        case .tick(let now, let state, let zone):
            guard state.epoch <= epoch else { return stop() }
            return tick(now: now, state, zone)
        case .skipped(let count):
            sweeps.skip(ticks: count)
            dispatcher.ticks += count
            return []
        case .shardAnswered(let attemptID, _) where attemptID.epoch != epoch,
            .proposalAnswered(let attemptID, _) where attemptID.epoch != epoch:
            // Ignore responses meant for an earlier coordinator on this node. In particular, their
            // `.staleEpoch` must not stop this coordinator.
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
            case .nightRecord, .noticeRecord, .placement, .read: return []
            }
        case .proposalAnswered(let attemptID, let answer):
            switch attemptID.planner {
            case .nightRecord: nights.recorded(attemptID.attempt, answer)
            case .noticeRecord: notices.recorded(attemptID.attempt, answer)
            case .placement: placement.recorded(attemptID.attempt, answer)
            case .sweep, .night, .notice, .ending, .offer, .read: break
            }
            return []
        case .dueAt(let shard, let time):
            return isOnHold ? [] : sweeps.announced(shard, dueAt: time, &attempts)
        case .shardChanged(let shard): return dispatcher.changed(shard, &attempts)
        case .shardIsIdle(let shard):
            dispatcher.shards[Int(shard.rawValue)].idleAtTick = dispatcher.ticks
            return []
        case .shardRead(let attemptID, let page):
            guard attemptID.epoch == epoch else { return [] }
            if let page, let shard = dispatcher.reads.key(of: attemptID.attempt) {
                sweeps.read(shard, dueAt: page.dueAt)
            }
            return dispatcher.read(attemptID.attempt, page, &attempts)
        case .presence(let report): return dispatcher.receive(report, &attempts)
        case .reservationUsed(let reservation, let wasAccepted):
            guard reservation.epoch == epoch else { return [] }
            return dispatcher.used(reservation.number, wasAccepted: wasAccepted, &attempts)
        }
    }

    /// Reserves an agent's capacity for one more case. Returns nil if the coordinator does not know
    /// yet how many cases the agent has. The `.reservationUsed` event releases the reservation.
    package mutating func reserve(for agent: UserID, _ caseID: CaseID) -> Capacity? {
        isStopped ? nil : dispatcher.reserve(for: agent, caseID)
    }

    /// Whether the next tick may wait for `PlannerLimits.idleTicks` intervals. It is true only until
    /// the next event, or change of the system state.
    package var isIdle: Bool {
        (isOnHold || sweeps.isIdle && nights.isIdle) && notices.isIdle && placement.isIdle
            && dispatcher.isIdle
    }

    /// Tracks which staff members are currently present.
    package var presence: PresenceTracker { dispatcher.presence }

    /// Returns the agents' loads and the waiting cases, or nil until all shards have been read.
    package mutating func dispatchStatus(_ state: SystemState) -> DispatchStatus? {
        dispatcher.status(state)
    }

    private mutating func tick(
        now: Timestamp,
        _ state: SystemState,
        _ zone: ZoneRules
    ) -> [CoordinatorEffect] {
        guard state.cluster != nil else { return [] }
        let view = ArchiveRunPlanner.View(
            schedule: state.settings.archiveTime,
            zone: zone,
            behind: state.nightsBehind,
            nextNumber: state.nextNightNumber,
            running: state.activeArchiveRun,
            erasureCutoff: state.recentOpening(at: now) == nil ? state.erasureCutoff : nil,
            shardCount: state.shardCount
        )
        isOnHold = state.isOnHold
        let timers =
            isOnHold
            ? [] : sweeps.tick(now: now, &attempts) + nights.tick(now: now, view, &attempts)
        return timers
            + notices.tick(state.pendingNotices, shardCount: state.shardCount, &attempts)
            + placement.tick(state, &attempts)
            + dispatcher.tick(now: now, state, &attempts)
    }

    private mutating func stop() -> [CoordinatorEffect] {
        isStopped = true
        return [.stop]
    }
}
