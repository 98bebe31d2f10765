import CaseDirectory
import CaseModel
import Primitives

/// Reserves agents' capacity, so that no assignment exceeds an agent's case limit.
extension Dispatcher {
    /// Reserves the agent's capacity for a case, until the caller calls `used` or the reservation
    /// times out. Returns nil if the agent's case count is not known yet; the caller should retry.
    ///
    /// Repeated reservations for the same case, for example after a lost response, count once.
    mutating func reserve(for agent: UserID, _ caseID: CaseID) -> Capacity? {
        guard knowsAll, Int(caseID.shard.rawValue) < shards.count,
            let entry = state.user(agent)
        else { return nil }
        let key = TextKey(agent.rawValue)
        let others = (activeCases[key] ?? []).subtracting([caseID])
        guard
            others.union(reserved(with: agent)).subtracting([caseID]).count
                < Int(entry.effectiveCaseLimit)
        else {
            // The count above may be too high: assignments in flight can fail, and the agent may
            // have finished cases meanwhile. Return `.full` only once the count is confirmed,
            // because that refusal is final. Until then return nil, so that the caller retries.
            let isFull =
                others.count >= Int(entry.effectiveCaseLimit)
                && confirmOwnership(others, key, caseID)
            return isFull ? .full(maximum: entry.effectiveCaseLimit) : nil
        }
        limitChecks[key] = nil
        return .reserved(Reservation(epoch: epoch, number: take(caseID, for: agent)))
    }

    /// Records whether the shard accepted the assignment that used reservation `number`.
    mutating func used(
        _ number: UInt64,
        wasAccepted: Bool,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        if wasAccepted { finishAssignment(number) } else { release(number) }
        return work(&attempts)
    }

    /// Checks that the agent still owns `cases`, before a reservation is refused. The first call
    /// schedules new reads of their shards and returns false. A later call returns true once those
    /// reads have finished.
    private mutating func confirmOwnership(
        _ cases: Set<CaseID>,
        _ key: TextKey,
        _ asked: CaseID
    ) -> Bool {
        if let check = limitChecks[key], check.caseID == asked,
            check.sinceTick + PlannerLimits.timeoutTicks > ticks
        {
            let isSure = check.reads.allSatisfy {
                shards[Int($0.key.rawValue)].readThrough >= $0.value
            }
            if isSure { limitChecks[key] = nil }
            return isSure
        }
        var check = LimitCheck(caseID: asked, sinceTick: ticks, reads: [:])
        for id in cases {
            let position = Int(id.shard.rawValue)
            shards[position].needsRead = true
            check.reads[id.shard] = shards[position].reads + 1
        }
        limitChecks[key] = check
        return false
    }

    func load(of agent: UserID) -> Int {
        let theirs = activeCases[TextKey(agent.rawValue)] ?? []
        guard holds.count > 0 else { return theirs.count }
        return theirs.union(reserved(with: agent)).count
    }

    /// Returns the cases for which the agent has reservations.
    func reserved(with agent: UserID) -> [CaseID] {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsReservations.isOn { return [] }
        #endif
        return holds.sorted { $0.agent == agent }.map(\.caseID)
    }

    func isReserved(_ id: CaseID) -> Bool {
        holds.first { $0.caseID == id } != nil
    }

    mutating func take(_ id: CaseID, for agent: UserID) -> UInt64 {
        if let item = cases[id], item.waits { dequeue(item) }
        lastHold += 1
        holds[lastHold] = Hold(agent: agent, caseID: id, sinceTick: ticks)
        lastHoldOf[TextKey(agent.rawValue)] = lastHold
        return lastHold
    }

    /// Records that the assignment that used reservation `number` has finished. The reservation is
    /// kept until the shard's change feed is read again. Releasing it sooner would leave the case
    /// out of the agent's load.
    mutating func finishAssignment(_ number: UInt64) {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.freesReservationsEarly.isOn { return release(number) }
        #endif
        guard let hold = holds[number], hold.shownBy == nil else { return }
        let shard = Int(hold.caseID.shard.rawValue)
        holds[number]?.shownBy = shards[shard].reads + 1
        shards[shard].needsRead = true
    }

    mutating func release(_ number: UInt64) {
        guard let id = holds[number]?.caseID else { return }
        holds[number] = nil
        if let item = cases[id], item.waits, !isReserved(id) { enqueue(item) }
    }
}
