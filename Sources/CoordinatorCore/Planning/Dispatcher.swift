import CaseModel
import ClusterPrimitives

/// Gives waiting cases to agents, and keeps the book of who has how many.
///
/// Promises, while it runs: nobody gets a case by an offer, by taking one or by a transfer who has the maximum already;
/// cases are offered by priority, then escalated before new, then by how long they wait.
///
/// How: the book is made of what the shards say, and is in memory alone. Every way to an owner below the maximum first
/// takes a place here, and the shard carries nothing out on a place that is not kept any more. A new coordinator first
/// has every shard end its predecessor's places, then reads all cases that wait or are in hand, then follows the feeds. So
/// it knows of everything that could still come, without a replicated record of each place.
///
/// Rejected: places in the system group's log (two more commits for each assignment, and cursors that must fit them);
/// places that expire by time (an assignment that was late would be one too many).
struct Dispatcher: Sendable {
    /// What is known of one shard.
    private struct Shard: Sendable {
        /// Places up to this number are to be ended there; nil where none is. First of all the predecessor's.
        var ending: UInt64? = 0
        /// Up to where it was told to.
        var endingTold: UInt64 = 0
        var place: DispatchPlace?
        /// There may be more behind `place`.
        var hasNews = true
        /// It was read to its end once.
        var isKnown = false
        /// Reads begun, and the last of them that came to its end.
        var reads: UInt64 = 0
        var readThrough: UInt64 = 0
        var readAtTick: UInt64 = 0
    }

    /// A place that was given out.
    private struct Place: Sendable {
        var agent: PrincipalID
        var caseID: CaseID
        var sinceTick: UInt64
        /// The command is through: the read with this number shows what came of it.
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
    /// The people who are there.
    private(set) var presence: PresenceBook
    /// Agents who let a call or chat ring. They get nothing until this tick, or until the directory says that their switch is off.
    private var missed: [PrincipalID: UInt64] = [:]
    /// Who may own cases, as of a version of the directory: for the board alone.
    private var owners: (version: UInt64, entries: [DirectoryEntry]) = (0, [])
    private var shards: [Shard]
    private var unknownShards: Int
    private var cases = Table<CaseID, DispatchCase>()
    /// Cases in assigned and open, by owner.
    private var inHand = Table<TextKey, Set<CaseID>>()
    /// Who asked for one too many, until it is sure that they still have the others: the reads that will say so.
    private var doubts = Table<TextKey, Doubt>()
    /// Who declined a case, and when, while it waits or is in hand.
    private var declines = Table<CaseID, [TextKey: UInt64]>()
    private var waiting = Table<DispatchLane, [WaitingCase]>()
    private var places = Table<UInt64, Place>()
    private var lastPlace: UInt64 = 0
    /// When each agent last got a place, by its number: who waits longest for a case gets the next.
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

    /// Does what there is to do: ends places, reads on, gives cases out.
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

    // MARK: What shards say

    /// Cases there began to wait, or changed hands.
    mutating func changed(_ shard: ShardID, _ attempts: inout UInt64) -> [CoordinatorEffect] {
        let position = Int(shard.rawValue)
        guard position < shards.count else { return [] }
        shards[position].hasNews = true
        return work(&attempts)
    }

    /// A shard ended places, or could not be asked.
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

    /// A page of a shard; nil where nobody could answer.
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
                // An agent who lets a caller ring gets no other one, and is told so.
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

    /// Its feed is no longer kept from where it was read, or it was never read.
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

    // MARK: Who waits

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

    /// Whether somebody may get this case too; nil while that is not sure: ask again. A place that was given is given back
    /// with `used`; what is forgotten is found out.
    ///
    /// Asked again for the same case, as after a lost answer, it counts once.
    mutating func reserve(for agent: PrincipalID, _ caseID: CaseID) -> Room? {
        guard knowsAll, Int(caseID.shard.rawValue) < shards.count,
            let entry = state.principal(agent)
        else { return nil }
        let key = TextKey(agent.rawValue)
        let others = (inHand[key] ?? []).subtracting([caseID])
        guard others.union(placed(with: agent)).subtracting([caseID]).count < Int(entry.maximum)
        else {
            // A refusal is remembered. What is on its way to them may be refused, and what they have may be done.
            let isFull = others.count >= Int(entry.maximum) && areStillTheirs(others, key, caseID)
            return isFull ? .full(maximum: entry.maximum) : nil
        }
        doubts[key] = nil
        return .reserved(Reservation(epoch: epoch, number: take(caseID, for: agent)))
    }

    /// A command that had a place was carried out, or refused.
    mutating func used(
        _ number: UInt64,
        wasAccepted: Bool,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        if wasAccepted { noteThrough(number) } else { release(number) }
        return work(&attempts)
    }

    /// Whether somebody's cases were read since they asked.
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

    /// Cases that are on their way to somebody.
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

    /// Kept until the shard's feed was read: until then the book does not know the case as theirs.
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

    /// Gives each case, in order, to who fits it and has the fewest; one at a time, and none while a call or chat rings at them.
    private mutating func offers() -> [CoordinatorEffect] {
        guard knowsAll, !agents.isEmpty, waiting.count > 0 else { return [] }
        var free = agents.map { (agent: $0, load: load(of: $0.id)) }.filter {
            $0.load < $0.agent.maximum && !hasOffer($0.agent.id) && isThere($0.agent.id)
        }
        guard !free.isEmpty else { return [] }
        // Each lane with the first of its cases that somebody could have.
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
                // Another lane may have one that comes before it.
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

    /// The first case of a lane that somebody can have, and who.
    private func match(
        _ lane: DispatchLane,
        _ free: [(agent: DispatchAgent, load: Int)]
    ) -> (DispatchCase, Int)? {
        let fitting = free.indices.filter { lane.fits(free[$0].agent, state) }
        guard !fitting.isEmpty, let line = waiting[lane] else { return nil }
        let ripeBefore = lane.ripeBefore(now, state)
        let ripe = line.lazy.filter { [shards] in
            // A shard that does not answer keeps no places with agents whom others could have.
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

    /// Lately: if nobody else takes it for a while, it comes back.
    private func hasDeclined(_ agent: PrincipalID, _ id: CaseID) -> Bool {
        guard let tick = declines[id]?[TextKey(agent.rawValue)] else { return false }
        return tick + PlannerLimits.declineTicks > ticks
    }

    private func rank(_ one: (agent: DispatchAgent, load: Int)) -> (Int, UInt64, TextKey) {
        let key = TextKey(one.agent.id.rawValue)
        return (one.load, lastPlaceOf[key] ?? 0, key)
    }

    /// An offer was carried out, refused or lost.
    mutating func offered(
        _ number: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let place = places[number] else { return [] }
        switch answer {
        case .page(count: 1, _, _): noteThrough(number)
        case .page:
            // The case went elsewhere, and the feed says so; or it is not for them, and another agent is next; or the place
            // was taken back meanwhile.
            let shard = shards[Int(place.caseID.shard.rawValue)]
            if cases[place.caseID] != nil, number > shard.endingTold {
                noteDecline(place.caseID, place.agent)
            }
            noteThrough(number)
        case .ahead, .staleEpoch, .failed:
            // It may be carried out yet: until the shard says otherwise, the place is taken.
            end(number, of: place)
            endings.want(place.caseID.shard)
        }
        return work(&attempts)
    }

    /// Nobody knows what became of a place: its shard is to say so, after which it can't be used any more.
    private mutating func end(_ number: UInt64, of place: Place) {
        let shard = Int(place.caseID.shard.rawValue)
        shards[shard].ending = max(shards[shard].ending ?? 0, number)
    }

    // MARK: Presence

    /// A node says who works there.
    mutating func heard(_ report: PresenceReport, _ attempts: inout UInt64) -> [CoordinatorEffect] {
        presence.hear(report, at: now)
        return work(&attempts)
    }

    private func isThere(_ id: PrincipalID) -> Bool {
        presence.absence(of: id, state, at: now) == nil
    }

    // MARK: For people

    /// How many wait for whom, who has how many, and what can't be given to anybody; nil while the book is not complete.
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
            // New and escalated ones of a queue wait for the same people, but for AI agents.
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
    /// Where a case stands in a sorted line, or would stand.
    fileprivate func place(of waits: WaitingCase) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if self[middle] < waits { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
