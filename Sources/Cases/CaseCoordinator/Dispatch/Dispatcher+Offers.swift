import CaseDirectory
import CaseModel
import Primitives

/// Chooses the agent for each waiting case.
extension Dispatcher {
    /// Offers each waiting case, in order, to the least loaded eligible agent. An agent gets one
    /// offer at a time.
    mutating func offers() -> [CoordinatorEffect] {
        guard knowsAll, !agents.isEmpty, waiting.count > 0 else { return [] }
        var free = agents.map { (agent: $0, load: load(of: $0.id)) }.filter {
            $0.load < $0.agent.caseLimit && reserved(with: $0.agent.id).isEmpty
                && isPresent($0.agent.id)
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
            let time = state.queue(item.queue)?.acceptTimeout ?? SystemLimits.acceptTimeoutDefault
            effects.append(
                .send(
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

    /// Returns true if the agent must answer a ringing chat before getting a case of this lane.
    ///
    /// A widget's chat holds up only other such chats. They come before all other cases, so a
    /// stranger who keeps one ringing would otherwise stop every assignment.
    func mustAnswer(_ agent: UserID, before lane: DispatchLane) -> Bool {
        let theirs = activeCases[TextKey(agent.rawValue)] ?? []
        return theirs.contains { id in
            guard let item = cases[id], item.isRinging else { return false }
            return lane.isChat || item.ringsUntil == nil
        }
    }

    /// Returns true if the agent must accept one of their cases before they get another.
    func mustAccept(_ agent: UserID) -> Bool {
        let theirs = activeCases[TextKey(agent.rawValue)] ?? []
        let unaccepted = theirs.count { id in
            guard let item = cases[id] else { return false }
            return item.status == .assigned && !item.isRinging
        }
        return unaccepted >= PlannerLimits.unacceptedMax
    }

    /// Returns the first assignable case in the waiting list `lane`, and the chosen agent's index
    /// in `free`.
    private func match(
        _ lane: DispatchLane,
        _ free: [(agent: DispatchAgent, load: Int)]
    ) -> (DispatchCase, Int)? {
        guard !lane.isManual(state) else { return nil }
        let fitting = free.indices.filter {
            let (agent, load) = free[$0]
            return load < lane.maximum(of: agent) && lane.fits(agent, state)
                && !mustAnswer(agent.id, before: lane)
        }
        let ready = fitting.filter { !mustAccept(free[$0].agent.id) }
        guard !(lane.hasChats ? fitting : ready).isEmpty, let line = waiting[lane] else {
            return nil
        }
        let ripeBefore = lane.ripeBefore(now, state)
        let ripe = line.lazy.filter { [shards] in
            // Skip cases on unresponsive shards. Offering such a case would reserve an agent who
            // could take another case instead.
            $0.queuedAt <= ripeBefore && shards[Int($0.id.shard.rawValue)].ending == nil
        }
        for waits in ripe.prefix(PlannerLimits.laneCasesMax) {
            guard let item = cases[waits.id] else { continue }
            let rings = lane.isChat || item.isChat && item.queuedAt + CaseLimits.chatRingTime > now
            let best = (rings ? fitting : ready).filter { !hasDeclined(free[$0].agent.id, item.id) }
                .min { rank(free[$0]) < rank(free[$1]) }
            if let best { return (item, best) }
        }
        return nil
    }

    /// Returns true if the agent recently declined the case, or let its offer expire. After
    /// `declineTicks`, the agent may be offered it again.
    func hasDeclined(_ agent: UserID, _ id: CaseID) -> Bool {
        guard let tick = declines[id]?[TextKey(agent.rawValue)] else { return false }
        return tick + PlannerLimits.declineTicks > ticks
    }

    /// The lowest rank gets the case. A supervisor gets a chat only if no agent can take it.
    private func rank(_ one: (agent: DispatchAgent, load: Int)) -> (Int, Int, UInt64, TextKey) {
        let key = TextKey(one.agent.id.rawValue)
        return (one.agent.facts.role == .supervisor ? 1 : 0, one.load, lastHoldOf[key] ?? 0, key)
    }

    /// Handles the shard's response to a command that offered a case to an agent.
    mutating func offered(
        _ number: UInt64,
        _ answer: ShardAnswer,
        _ attempts: inout UInt64
    ) -> [CoordinatorEffect] {
        guard let hold = holds[number] else { return [] }
        switch answer {
        case .page(count: 1, _, _): finishAssignment(number)
        case .page:
            // The shard refused the offer. If the case has changed or the agent is not eligible,
            // record a decline, so that another agent is tried. Do not record one if the offer's
            // reservation was cancelled.
            let shard = shards[Int(hold.caseID.shard.rawValue)]
            if cases[hold.caseID] != nil, number > shard.endingSent {
                noteDecline(hold.caseID, hold.agent)
            }
            finishAssignment(number)
        case .ahead, .staleEpoch, .failed:
            // The outcome is unknown, so the shard may still assign the case. Keep the agent's
            // capacity reserved until the shard has cancelled the reservation.
            end(number, of: hold)
            endings.want(hold.caseID.shard)
        }
        return work(&attempts)
    }

    /// Schedules a command that makes the case's shard reject any later use of this reservation of
    /// an agent's capacity. This is needed when the assignment's outcome is unknown, because it
    /// could still arrive.
    mutating func end(_ number: UInt64, of hold: Hold) {
        let shard = Int(hold.caseID.shard.rawValue)
        shards[shard].ending = max(shards[shard].ending ?? 0, number)
    }
}
