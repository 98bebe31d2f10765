import CaseDirectory
import CaseModel
import Primitives

/// Assigns waiting cases to agents and tracks how many cases each agent has.
///
/// While the dispatcher runs, an agent at the case limit gets no further case by offer,
/// self-assignment or transfer. Cases are offered by priority, then escalated before new, then by
/// waiting time.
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
    private struct Shard: Sendable {
        /// The shard must cancel all reservations up to this number. Nil if there are none to
        /// cancel. The initial value, 0, cancels only the previous coordinator's reservations.
        var ending: UInt64? = 0
        /// The shard was last told to cancel all reservations up to this number.
        var endingTold: UInt64 = 0
        var place: DispatchPlace?
        /// True if the shard may have changes that the dispatcher has not read yet.
        var hasNews = true
        /// True once the shard has been read completely.
        var isKnown = false
        /// `reads` counts the reads started on this shard. `readThrough` is the sequence number of
        /// the last read that reached the end of the shard's change feed.
        var reads: UInt64 = 0
        var readThrough: UInt64 = 0
        var readAtTick: UInt64 = 0
    }

    /// A reservation of an agent's capacity for one case.
    private struct Place: Sendable {
        var agent: PrincipalID
        var caseID: CaseID
        var sinceTick: UInt64
        /// The dispatcher numbers its reads of each shard. This is the number of the first read
        /// that is sure to show whether the case was assigned. Nil until the assignment command has
        /// finished.
        var shownBy: UInt64?
    }

    private struct Doubt: Sendable {
        var caseID: CaseID
        var sinceTick: UInt64
        var reads: [ShardID: UInt64]
    }

    private let epoch: Epoch
    private var state = SystemState()
    private var agents: [DispatchAgent] = []
    private var directoryVersion: UInt64?
    /// Tracks which staff members are currently present.
    private(set) var presence: PresenceBook
    /// Agents who did not answer a call or chat. They are offered no cases until the stored tick,
    /// or until the directory has recorded them as unavailable.
    private var missed: [PrincipalID: UInt64] = [:]
    /// The principals who may own cases, cached for `board`. `version` is the directory version at
    /// which they were read.
    private var owners: (version: UInt64, entries: [DirectoryEntry]) = (0, [])
    private var shards: [Shard]
    private var unknownShards: Int
    private var cases = Table<CaseID, DispatchCase>()
    /// The cases with status `assigned` or `open`, by owner.
    private var inHand = Table<TextKey, Set<CaseID>>()
    /// For each agent who appears to be at their case limit, the shard reads that must confirm
    /// this. The dispatcher waits for those reads before it refuses the agent another case.
    private var doubts = Table<TextKey, Doubt>()
    /// For each tracked case, the agents who declined it and the tick at which they did.
    private var declines = Table<CaseID, [TextKey: UInt64]>()
    private var waiting = Table<DispatchLane, [WaitingCase]>()
    private var places = Table<UInt64, Place>()
    private var lastPlace: UInt64 = 0
    /// For each agent, the sequence number of the last reservation made to assign them a case.
    /// Among equally loaded agents, the one with the lowest number has waited longest and gets the
    /// next case.
    private var lastPlaceOf = Table<TextKey, UInt64>()
    private var endings = RetryQueue<ShardID>(limit: PlannerLimits.sweepsInFlightMax)
    private var reads = RetryQueue<ShardID>(limit: PlannerLimits.sweepsInFlightMax)
    private var ticks: UInt64 = 0
    private var now = Timestamp.zero

    init(epoch: Epoch, shardCount: Int, presence times: PresenceTimes) {
        self.epoch = epoch
        presence = PresenceBook(times)
        shards = [Shard](repeating: Shard(), count: shardCount)
        unknownShards = shardCount
    }

    private var knowsAll: Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.givesBeforeItKnows.isOn { return true }
        #endif
        return unknownShards == 0
    }

    // MARK: Time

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
        if directoryVersion != state.directoryVersion || missed.values.contains(ticks) {
            if directoryVersion != state.directoryVersion {
                presence.keep { state.principal($0)?.role.mayOwn == true }
            }
            directoryVersion = state.directoryVersion
            self.state = state
            missed = missed.filter {
                $0.value > ticks && state.presence(of: $0.key) == .available
            }
            agents = DispatchAgent.willing(state).filter { missed[$0.id] == nil }
        }
        for number in places.sortedKeys {
            guard let place = places[number], place.shownBy == nil,
                place.sinceTick + PlannerLimits.placeTicksMax <= ticks
            else { continue }
            end(number, of: place)
        }
        for position in shards.indices {
            let shard = ShardID(UInt16(position))
            if shards[position].ending != nil { endings.want(shard) }
            if shards[position].readAtTick + PlannerLimits.dispatchRecheckTicks <= ticks {
                shards[position].hasNews = true
            }
        }
        return work(&attempts)
    }

    /// Starts all pending work: cancelling reservations, reading from shards, and offering cases to
    /// agents.
    private mutating func work(_ attempts: inout UInt64) -> [CoordinatorEffect] {
        for position in shards.indices where shards[position].hasNews {
            if shards[position].place != nil { reads.want(ShardID(UInt16(position))) }
        }
        var effects: [CoordinatorEffect] = []
        for (shard, attempt) in endings.start(&attempts) {
            let number = shards[Int(shard.rawValue)].ending ?? 0
            shards[Int(shard.rawValue)].endingTold = number
            let command = ShardCommand.endReservations(epoch: epoch, through: number)
            effects.append(.tell(shard, command, attemptID(.ending, attempt)))
        }
        for (shard, attempt) in reads.start(&attempts) {
            let position = Int(shard.rawValue)
            shards[position].hasNews = false
            shards[position].reads += 1
            shards[position].readAtTick = ticks
            let place = shards[position].place ?? .start
            effects.append(.read(shard, place, attemptID(.read, attempt)))
        }
        return effects + offers()
    }

    private func attemptID(_ planner: AttemptID.Planner, _ attempt: UInt64) -> AttemptID {
        AttemptID(epoch: epoch, planner: planner, attempt: attempt)
    }

    // MARK: Shard reads

    /// Schedules a read of a shard whose cases started waiting or changed owner.
    mutating func changed(_ shard: ShardID, _ attempts: inout UInt64) -> [CoordinatorEffect] {
        let position = Int(shard.rawValue)
        guard position < shards.count else { return [] }
        shards[position].hasNews = true
        return work(&attempts)
    }

    /// Handles the outcome of an `endReservations` command.
    mutating func ended(
        _ attempt: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let shard = endings.key(of: attempt) else { return [] }
        guard case .page = answer else {
            _ = endings.fail(attempt)
            return work(&attempts)
        }
        _ = endings.finish(attempt)
        let position = Int(shard.rawValue)
        for number in places.sortedKeys where number <= shards[position].endingTold {
            if places[number]?.caseID.shard == shard { noteThrough(number) }
        }
        if shards[position].ending == shards[position].endingTold { shards[position].ending = nil }
        if shards[position].place == nil { shards[position].place = .start }
        return work(&attempts)
    }

    /// Handles a page read from a shard. `page` is nil if the read failed.
    mutating func read(
        _ attempt: UInt64,
        _ page: DispatchPage?,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let shard = reads.key(of: attempt) else { return [] }
        guard let page else {
            _ = reads.fail(attempt)
            return work(&attempts)
        }
        _ = reads.finish(attempt)
        let position = Int(shard.rawValue)
        if shards[position].place == .start { forget(shard) }
        var effects: [CoordinatorEffect] = []
        for item in page.cases {
            note(item)
            if let agent = item.missedBy, state.presence(of: agent) == .available {
                // An agent who misses a ringing call is offered no more cases. Their status is also
                // set to "away", so that this is visible.
                agents.removeAll { $0.id == agent }
                missed[agent] = ticks + PlannerLimits.timeoutTicks
                attempts += 1
                let command = SystemCommand.setPresence(agent, .away)
                effects.append(.propose(command, attemptID(.presence, attempts)))
            }
        }
        shards[position].place = page.next
        if page.isLast {
            if !shards[position].isKnown { unknownShards -= 1 }
            shards[position].isKnown = true
            shards[position].readThrough = shards[position].reads
            for number in places.sortedKeys {
                guard let place = places[number], place.caseID.shard == shard,
                    let shownBy = place.shownBy, shownBy <= shards[position].reads
                else { continue }
                release(number)
            }
        } else {
            shards[position].hasNews = true
        }
        return effects + work(&attempts)
    }

    /// Discards the cached cases of a shard before all of them are read again. This happens on the
    /// first read, and when the shard's change feed no longer reaches back to the last read.
    private mutating func forget(_ shard: ShardID) {
        if shards[Int(shard.rawValue)].isKnown { unknownShards += 1 }
        shards[Int(shard.rawValue)].isKnown = false
        for id in cases.sortedKeys where id.shard == shard { set(nil, id) }
    }

    private mutating func note(_ item: DispatchCase) {
        set(item.isInHand || item.waits ? item : nil, item.id)
    }

    private mutating func set(_ new: DispatchCase?, _ id: CaseID) {
        if let old = cases[id] {
            if old.isInHand, let owner = old.owner { leaves(id, owner) }
            if old.waits { leave(old) }
        }
        cases[id] = new
        guard let new else {
            declines[id] = nil
            return
        }
        if let agent = new.declinedBy { noteDecline(id, agent) }
        if new.isInHand, let owner = new.owner { comes(id, owner) }
        if new.waits, !isTaken(id) { join(new) }
    }

    private mutating func noteDecline(_ id: CaseID, _ agent: PrincipalID) {
        var known = declines[id] ?? [:]
        known[TextKey(agent.rawValue)] = ticks
        declines[id] = known
    }

    private mutating func comes(_ id: CaseID, _ owner: PrincipalID) {
        var theirs = inHand[TextKey(owner.rawValue)] ?? []
        theirs.insert(id)
        inHand[TextKey(owner.rawValue)] = theirs
    }

    private mutating func leaves(_ id: CaseID, _ owner: PrincipalID) {
        var theirs = inHand[TextKey(owner.rawValue)] ?? []
        theirs.remove(id)
        inHand[TextKey(owner.rawValue)] = theirs.isEmpty ? nil : theirs
    }

    // MARK: Waiting cases

    private mutating func join(_ item: DispatchCase) {
        let lane = DispatchLane(item)
        let waits = WaitingCase(item)
        var line = waiting[lane] ?? []
        waiting[lane] = nil
        let place = line.place(of: waits)
        if place == line.count || line[place] != waits { line.insert(waits, at: place) }
        waiting[lane] = line
    }

    private mutating func leave(_ item: DispatchCase) {
        let lane = DispatchLane(item)
        let waits = WaitingCase(item)
        guard var line = waiting[lane] else { return }
        waiting[lane] = nil
        let place = line.place(of: waits)
        if place < line.count, line[place] == waits { line.remove(at: place) }
        waiting[lane] = line.isEmpty ? nil : line
    }

    // MARK: Places

    /// Reserves the agent's capacity for a case, until the caller calls `used` or the reservation
    /// times out. Returns nil if the agent's case count is not known yet; the caller should retry.
    ///
    /// Repeated reservations for the same case, for example after a lost response, count once.
    mutating func reserve(for agent: PrincipalID, _ caseID: CaseID) -> Room? {
        guard knowsAll, Int(caseID.shard.rawValue) < shards.count,
            let entry = state.principal(agent)
        else { return nil }
        let key = TextKey(agent.rawValue)
        let others = (inHand[key] ?? []).subtracting([caseID])
        guard others.union(placed(with: agent)).subtracting([caseID]).count < Int(entry.maximum)
        else {
            // The count above may be too high: assignments in flight can fail, and the agent may
            // have finished cases meanwhile. Return `.full` only once the count is confirmed,
            // because that refusal is final. Until then return nil, so that the caller retries.
            let isFull = others.count >= Int(entry.maximum) && areStillTheirs(others, key, caseID)
            return isFull ? .full(maximum: entry.maximum) : nil
        }
        doubts[key] = nil
        return .reserved(Reservation(epoch: epoch, number: take(caseID, for: agent)))
    }

    /// Records whether the shard accepted the assignment that used reservation `number`.
    mutating func used(
        _ number: UInt64,
        wasAccepted: Bool,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        if wasAccepted { noteThrough(number) } else { release(number) }
        return work(&attempts)
    }

    /// Checks that the agent still owns `cases`, before a reservation is refused. The first call
    /// schedules new reads of their shards and returns false. A later call returns true once those
    /// reads have finished.
    private mutating func areStillTheirs(
        _ cases: Set<CaseID>,
        _ key: TextKey,
        _ asked: CaseID
    ) -> Bool {
        if let doubt = doubts[key], doubt.caseID == asked,
            doubt.sinceTick + PlannerLimits.timeoutTicks > ticks
        {
            let isSure = doubt.reads.allSatisfy {
                shards[Int($0.key.rawValue)].readThrough >= $0.value
            }
            if isSure { doubts[key] = nil }
            return isSure
        }
        var doubt = Doubt(caseID: asked, sinceTick: ticks, reads: [:])
        for id in cases {
            let position = Int(id.shard.rawValue)
            shards[position].hasNews = true
            doubt.reads[id.shard] = shards[position].reads + 1
        }
        doubts[key] = doubt
        return false
    }

    private func load(of agent: PrincipalID) -> Int {
        let theirs = inHand[TextKey(agent.rawValue)] ?? []
        guard places.count > 0 else { return theirs.count }
        return theirs.union(placed(with: agent)).count
    }

    /// Returns the cases for which the agent has reservations.
    private func placed(with agent: PrincipalID) -> [CaseID] {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsPlaces.isOn { return [] }
        #endif
        return places.sorted { $0.agent == agent }.map(\.caseID)
    }

    private func isTaken(_ id: CaseID) -> Bool {
        places.first { $0.caseID == id } != nil
    }

    private mutating func take(_ id: CaseID, for agent: PrincipalID) -> UInt64 {
        if let item = cases[id], item.waits { leave(item) }
        lastPlace += 1
        places[lastPlace] = Place(agent: agent, caseID: id, sinceTick: ticks)
        lastPlaceOf[TextKey(agent.rawValue)] = lastPlace
        return lastPlace
    }

    /// Records that the assignment that used reservation `number` has finished. The reservation is
    /// kept until the shard's change feed is read again. Releasing it sooner would leave the case
    /// out of the agent's load.
    private mutating func noteThrough(_ number: UInt64) {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.freesPlacesEarly.isOn { return release(number) }
        #endif
        guard let place = places[number], place.shownBy == nil else { return }
        let shard = Int(place.caseID.shard.rawValue)
        places[number]?.shownBy = shards[shard].reads + 1
        shards[shard].hasNews = true
    }

    private mutating func release(_ number: UInt64) {
        guard let id = places[number]?.caseID else { return }
        places[number] = nil
        if let item = cases[id], item.waits, !isTaken(id) { join(item) }
    }

    // MARK: Offers

    /// Offers each waiting case, in order, to the least loaded eligible agent. An agent gets one
    /// offer at a time, and none while a call or chat is ringing.
    private mutating func offers() -> [CoordinatorEffect] {
        guard knowsAll, !agents.isEmpty, waiting.count > 0 else { return [] }
        var free = agents.map { (agent: $0, load: load(of: $0.id)) }.filter {
            $0.load < $0.agent.maximum && !hasOffer($0.agent.id) && isThere($0.agent.id)
        }
        guard !free.isEmpty else { return [] }
        // For each lane (a group of waiting cases with the same eligible agents), track the first
        // case that might be assignable.
        var heads = waiting.sortedKeys.compactMap { lane in
            waiting[lane]?.first.map { (lane: lane, waits: $0) }
        }
        var effects: [CoordinatorEffect] = []
        while !free.isEmpty,
            let next = heads.indices.min(by: { heads[$0].waits < heads[$1].waits })
        {
            guard let (item, position) = match(heads[next].lane, free) else {
                heads.remove(at: next)
                continue
            }
            guard heads[next].waits.id == item.id else {
                // The cases at the front of this waiting list cannot be assigned. Skip them and
                // compare the lists again, because a case in another list may now be next.
                heads[next].waits = WaitingCase(item)
                continue
            }
            let agent = free.remove(at: position).agent
            let number = take(item.id, for: agent.id)
            if let first = waiting[heads[next].lane]?.first {
                heads[next].waits = first
            } else {
                heads.remove(at: next)
            }
            let time = state.queue(item.queue)?.offerTime ?? SystemLimits.offerTimeDefault
            effects.append(
                .tell(
                    item.id.shard,
                    .offer(
                        epoch: epoch,
                        item.id,
                        to: agent.facts,
                        reservation: number,
                        lasting: time
                    ),
                    attemptID(.offer, number)
                )
            )
        }
        return effects
    }

    private func hasOffer(_ agent: PrincipalID) -> Bool {
        let theirs = inHand[TextKey(agent.rawValue)] ?? []
        return theirs.contains { cases[$0]?.isRinging == true } || !placed(with: agent).isEmpty
    }

    /// Returns the first assignable case in the waiting list `lane`, and the chosen agent's index
    /// in `free`.
    private func match(
        _ lane: DispatchLane,
        _ free: [(agent: DispatchAgent, load: Int)]
    ) -> (DispatchCase, Int)? {
        let fitting = free.indices.filter { lane.fits(free[$0].agent, state) }
        guard !fitting.isEmpty, let line = waiting[lane] else { return nil }
        let ripeBefore = lane.ripeBefore(now, state)
        let ripe = line.lazy.filter { [shards] in
            // Skip cases on unresponsive shards. Offering such a case would reserve an agent who
            // could take another case instead.
            $0.queuedAt <= ripeBefore && shards[Int($0.id.shard.rawValue)].ending == nil
        }
        for waits in ripe.prefix(PlannerLimits.laneCasesMax) {
            guard let item = cases[waits.id] else { continue }
            let best = fitting.filter { !hasDeclined(free[$0].agent.id, item.id) }
                .min { rank(free[$0]) < rank(free[$1]) }
            if let best { return (item, best) }
        }
        return nil
    }

    /// Returns true if the agent declined the case recently. After `declineTicks`, the agent may be
    /// offered it again.
    private func hasDeclined(_ agent: PrincipalID, _ id: CaseID) -> Bool {
        guard let tick = declines[id]?[TextKey(agent.rawValue)] else { return false }
        return tick + PlannerLimits.declineTicks > ticks
    }

    private func rank(_ one: (agent: DispatchAgent, load: Int)) -> (Int, UInt64, TextKey) {
        let key = TextKey(one.agent.id.rawValue)
        return (one.load, lastPlaceOf[key] ?? 0, key)
    }

    /// Handles the shard's response to a command that offered a case to an agent.
    mutating func offered(
        _ number: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let place = places[number] else { return [] }
        switch answer {
        case .page(count: 1, _, _): noteThrough(number)
        case .page:
            // The shard refused the offer. If the case has changed or the agent is not eligible,
            // record a decline, so that another agent is tried. Do not record one if the offer's
            // reservation was cancelled.
            let shard = shards[Int(place.caseID.shard.rawValue)]
            if cases[place.caseID] != nil, number > shard.endingTold {
                noteDecline(place.caseID, place.agent)
            }
            noteThrough(number)
        case .ahead, .staleEpoch, .failed:
            // The outcome is unknown, so the shard may still assign the case. Keep the agent's
            // capacity reserved until the shard has cancelled the reservation.
            end(number, of: place)
            endings.want(place.caseID.shard)
        }
        return work(&attempts)
    }

    /// Schedules a command that makes the case's shard reject any later use of this reservation of
    /// an agent's capacity. This is needed when the assignment's outcome is unknown, because it
    /// could still arrive.
    private mutating func end(_ number: UInt64, of place: Place) {
        let shard = Int(place.caseID.shard.rawValue)
        shards[shard].ending = max(shards[shard].ending ?? 0, number)
    }

    // MARK: Presence

    /// Handles a node's presence report.
    mutating func heard(_ report: PresenceReport, _ attempts: inout UInt64) -> [CoordinatorEffect] {
        presence.hear(report, at: now)
        return work(&attempts)
    }

    private func isThere(_ id: PrincipalID) -> Bool {
        presence.absence(of: id, state, at: now) == nil
    }

    // MARK: For people

    /// Returns each agent's load, the number of waiting cases and the reasons why they can't be
    /// assigned. Nil until all shards have been read.
    mutating func board(_ state: SystemState) -> DispatchBoard? {
        guard knowsAll else { return nil }
        if owners.version != state.directoryVersion {
            owners = (state.directoryVersion, state.owners)
        }
        var board = DispatchBoard()
        for entry in owners.entries {
            board.agents.append(
                DispatchBoard.Agent(
                    id: entry.id,
                    presence: presence.state(of: entry.id, state, at: now),
                    inHand: UInt32(clamping: load(of: entry.id)),
                    maximum: entry.maximum
                )
            )
        }
        for lane in waiting.sortedKeys {
            guard let line = waiting[lane], let oldest = line.map(\.queuedAt).min() else {
                continue
            }
            let found = DispatchBoard.Lane(
                queue: QueueID(lane.queue.text),
                team: lane.team.text.isEmpty ? nil : TeamID(lane.team.text),
                waiting: UInt32(clamping: line.count),
                oldest: oldest,
                obstacle: lane.obstacle(
                    owners.entries,
                    state,
                    isAvailable: { presence.state(of: $0, state, at: now) == .available },
                    load: load,
                    hasOffer: hasOffer
                ) { agent in line.allSatisfy { hasDeclined(agent, $0.id) } }
            )
            // Show a queue's new and escalated cases as one group. They are tracked separately only
            // because AI agents may not take escalated cases.
            if let last = board.lanes.last, (last.queue, last.team) == (found.queue, found.team) {
                board.lanes[board.lanes.count - 1].waiting += found.waiting
                board.lanes[board.lanes.count - 1].oldest = min(last.oldest, oldest)
            } else {
                board.lanes.append(found)
            }
        }
        return board
    }
}

extension [WaitingCase] {
    /// Returns the case's index in the sorted array, or its insertion point.
    fileprivate func place(of waits: WaitingCase) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if self[middle] < waits { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
