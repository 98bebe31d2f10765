import CaseDirectory
import CaseModel
import Primitives

/// Reports the dispatcher's view to people.
extension Dispatcher {
    /// Returns each agent's load, the number of waiting cases and the reasons why they can't be
    /// assigned. Nil until all shards have been read.
    mutating func status(_ state: SystemState) -> DispatchStatus? {
        guard knowsAll else { return nil }
        if assignees.version != state.directoryVersion {
            assignees = (state.directoryVersion, state.assignees)
        }
        var board = DispatchStatus()
        for entry in assignees.entries {
            board.agents.append(
                DispatchStatus.Agent(
                    id: entry.id,
                    presence: presence.state(of: entry.id, state, at: now),
                    activeCases: UInt32(clamping: load(of: entry.id)),
                    caseLimit: entry.effectiveCaseLimit
                )
            )
        }
        for lane in waiting.sortedKeys {
            guard let line = waiting[lane], let oldest = line.map(\.queuedAt).min() else {
                continue
            }
            let found = DispatchStatus.Lane(
                queue: QueueID(lane.queue.text),
                team: lane.team.text.isEmpty ? nil : TeamID(lane.team.text),
                waiting: UInt32(clamping: line.count),
                oldest: oldest,
                obstacle: lane.unassignedReason(
                    assignees.entries,
                    state,
                    isAvailable: { presence.state(of: $0, state, at: now) == .available },
                    load: load,
                    hasOffer: { mustAnswer($0, before: lane) || !reserved(with: $0).isEmpty },
                    mustAccept: mustAccept
                ) { agent in line.allSatisfy { hasDeclined(agent, $0.id) } },
                chats: lane.isChat ? UInt32(clamping: line.count) : 0
            )
            // Show a queue's waiting cases as one group. They are tracked separately only
            // because AI agents may not take escalated cases, and chats have capacity of their own.
            if let last = board.lanes.last, (last.queue, last.team) == (found.queue, found.team) {
                board.lanes[board.lanes.count - 1].waiting += found.waiting
                board.lanes[board.lanes.count - 1].chats += found.chats
                board.lanes[board.lanes.count - 1].oldest = min(last.oldest, oldest)
            } else {
                board.lanes.append(found)
            }
        }
        return board
    }
}

extension DispatchStatus {
    /// Returns whether a new chat in `queue` would ring at a person at once: the available agents
    /// have more capacity than the chats that wait already will take.
    package func hasCapacity(forChatIn queue: WorkQueue, _ state: SystemState) -> Bool {
        let lane = DispatchLane(chatIn: queue)
        let free = agents.filter { $0.presence == .available && $0.activeCases < $0.caseLimit }
        let fitting = Set(
            DispatchAgent.all(free.map(\.id), state).filter { lane.fits($0, state) }.map(\.id)
        )
        let capacity = free.filter { fitting.contains($0.id) }
            .reduce(0) { $0 + Int($1.caseLimit - $1.activeCases) }
        return capacity > lanes.filter { $0.team == queue.team }.reduce(0) { $0 + Int($1.chats) }
    }
}
