import CaseDirectory
import CaseModel
import Primitives

/// Assigns waiting cases to agents and tracks how many cases each agent has.
///
/// While the dispatcher runs, an agent at the case limit gets no further case by offer,
/// self-assignment or transfer. Live chats are offered first. Cases are then ordered by priority,
/// escalated before new, and by waiting time.
///
/// The case counts are read from the shards and kept only in memory. Every assignment that is
/// subject to the limit first needs a reservation from the dispatcher. Shards refuse commands whose
/// reservation was cancelled.
///
/// A new coordinator first tells every shard to cancel the previous coordinator's reservations. It
/// then reads all waiting, assigned and open cases, and follows the shards' change feeds. It
/// therefore knows of every assignment that can still happen, although reservations are not
/// replicated.
///
/// Two alternatives were rejected. Storing reservations in the system group's log needs two more
/// commits per assignment, and matching feed cursors. Expiring reservations by time alone would let
/// a late assignment exceed the limit.
struct Dispatcher: Sendable {
    /// The dispatcher's state for one shard.
    struct Shard: Sendable {
        /// The shard must cancel all reservations up to this number. Nil if there are none to
        /// cancel. The initial value, 0, cancels only the previous coordinator's reservations.
        var ending: UInt64? = 0
        /// The shard was last told to cancel all reservations up to this number.
        var endingSent: UInt64 = 0
        var cursor: DispatchCursor?
        /// True if the shard may have changes that the dispatcher has not read yet.
        var needsRead = true
        /// True once the shard has been read completely.
        var isKnown = false
        /// `reads` counts the reads started on this shard. `readThrough` is the sequence number of
        /// the last read that reached the end of the shard's change feed.
        var reads: UInt64 = 0
        var readThrough: UInt64 = 0
        var readAtTick: UInt64 = 0
        var idleAtTick: UInt64 = 0

        var recheckAtTick: UInt64 {
            let soon = max(readAtTick, idleAtTick) + PlannerLimits.dispatchRecheckTicks
            return min(soon, readAtTick + PlannerLimits.recheckTicks)
        }
    }

    /// A reservation of an agent's capacity for one case.
    struct Hold: Sendable {
        var agent: UserID
        var caseID: CaseID
        var sinceTick: UInt64
        /// The dispatcher numbers its reads of each shard. This is the number of the first read
        /// that is sure to show whether the case was assigned. Nil until the assignment command has
        /// finished.
        var shownBy: UInt64?
    }

    struct LimitCheck: Sendable {
        var caseID: CaseID
        var sinceTick: UInt64
        var reads: [ShardID: UInt64]
    }

    let epoch: Epoch
    var state = SystemState()
    var agents: [DispatchAgent] = []
    var directoryVersion: UInt64?
    /// Tracks which staff members are currently present.
    var presence: PresenceTracker
    /// The users who may be assigned cases, cached for the board. `version` is the directory
    /// version at which they were read.
    var assignees: (version: UInt64, entries: [UserRecord]) = (0, [])
    var shards: [Shard]
    var unknownShards: Int
    var cases = Table<CaseID, DispatchCase>()
    /// The cases with status `assigned` or `open`, by assignee.
    var activeCases = Table<TextKey, Set<CaseID>>()
    /// For each agent who appears to be at their case limit, the shard reads that must confirm
    /// this. The dispatcher waits for those reads before it refuses the agent another case.
    var limitChecks = Table<TextKey, LimitCheck>()
    /// For each tracked case, the agents who declined it and the tick at which they did.
    var declines = Table<CaseID, [TextKey: UInt64]>()
    var waiting = Table<DispatchLane, [WaitingCase]>()
    var holds = Table<UInt64, Hold>()
    var lastHold: UInt64 = 0
    /// For each agent, the sequence number of the last reservation made to assign them a case.
    /// Among equally loaded agents, the one with the lowest number has waited longest and gets the
    /// next case.
    var lastHoldOf = Table<TextKey, UInt64>()
    var endings = RetryQueue<ShardID>(limit: PlannerLimits.sweepsInFlightMax)
    var reads = RetryQueue<ShardID>(limit: PlannerLimits.sweepsInFlightMax)
    var ticks: UInt64 = 0
    var now = Timestamp.zero

    init(epoch: Epoch, shardCount: Int, presence times: PresenceTimes) {
        self.epoch = epoch
        presence = PresenceTracker(times)
        shards = [Shard](repeating: Shard(), count: shardCount)
        unknownShards = shardCount
    }

    var knowsAll: Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.givesBeforeItKnows.isOn { return true }
        #endif
        return unknownShards == 0
    }

    /// Whether nothing is in flight, and the passing of time alone can't lead to an offer.
    var isIdle: Bool {
        holds.count == 0 && endings.isEmpty && reads.isEmpty
            && (waiting.count == 0 || !agents.contains { isPresent($0.id) })
    }

    mutating func tick(
        now: Timestamp,
        _ state: SystemState,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        self.now = now
        presence.begin(at: now)
        ticks += 1
        endings.tick()
        reads.tick()
        if directoryVersion != state.directoryVersion {
            presence.keep { state.user($0)?.role.mayOwn == true }
            directoryVersion = state.directoryVersion
            self.state = state
            agents = DispatchAgent.willing(state)
        }
        expireChats()
        for number in holds.sortedKeys {
            guard let hold = holds[number], hold.shownBy == nil,
                hold.sinceTick + PlannerLimits.reservationTicksMax <= ticks
            else { continue }
            end(number, of: hold)
        }
        for position in shards.indices {
            let shard = ShardID(UInt16(position))
            if shards[position].ending != nil { endings.want(shard) }
            if shards[position].recheckAtTick <= ticks { shards[position].needsRead = true }
        }
        return work(&attempts)
    }

    /// Starts all pending work: cancelling reservations, reading from shards, and offering cases to
    /// agents.
    mutating func work(_ attempts: inout UInt64) -> [CoordinatorEffect] {
        for position in shards.indices where shards[position].needsRead {
            if shards[position].cursor != nil { reads.want(ShardID(UInt16(position))) }
        }
        var effects: [CoordinatorEffect] = []
        for (shard, attempt) in endings.start(&attempts) {
            let number = shards[Int(shard.rawValue)].ending ?? 0
            shards[Int(shard.rawValue)].endingSent = number
            let command = ShardCommand.endReservations(epoch: epoch, through: number)
            effects.append(.send(shard, command, attemptID(.ending, attempt)))
        }
        for (shard, attempt) in reads.start(&attempts) {
            let position = Int(shard.rawValue)
            shards[position].needsRead = false
            shards[position].reads += 1
            shards[position].readAtTick = ticks
            let cursor = shards[position].cursor ?? .start
            effects.append(.read(shard, cursor, attemptID(.read, attempt)))
        }
        return effects + offers()
    }

    func attemptID(_ planner: AttemptID.Planner, _ attempt: UInt64) -> AttemptID {
        AttemptID(epoch: epoch, planner: planner, attempt: attempt)
    }

    /// Handles a node's presence report.
    mutating func receive(_ report: PresenceReport, _ attempts: inout UInt64) -> [CoordinatorEffect]
    {
        presence.receive(report, state, at: now)
        return work(&attempts)
    }

    func isPresent(_ id: UserID) -> Bool {
        presence.absence(of: id, state, at: now) == nil
    }
}
