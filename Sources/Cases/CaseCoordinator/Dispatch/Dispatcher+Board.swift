import CaseDirectory
import CaseModel
import Primitives

/// Reports the dispatcher's view to people.
extension Dispatcher {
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
