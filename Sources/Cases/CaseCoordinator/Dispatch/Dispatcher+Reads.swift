import CaseDirectory
import CaseModel
import Primitives

/// Keeps the dispatcher's copy of the waiting and active cases up to date.
extension Dispatcher {
    /// Schedules a read of a shard whose cases started waiting or changed assignee.
    mutating func changed(_ shard: ShardID, _ attempts: inout UInt64) -> [CoordinatorEffect] {
        let position = Int(shard.rawValue)
        guard position < shards.count else { return [] }
        shards[position].needsRead = true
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
        for number in holds.sortedKeys where number <= shards[position].endingSent {
            if holds[number]?.caseID.shard == shard { finishAssignment(number) }
        }
        if shards[position].ending == shards[position].endingSent { shards[position].ending = nil }
        if shards[position].cursor == nil { shards[position].cursor = .start }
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
        if shards[position].cursor == .start { forget(shard) }
        for item in page.cases { note(item) }
        shards[position].cursor = page.next
        if page.isLast {
            if !shards[position].isKnown { unknownShards -= 1 }
            shards[position].isKnown = true
            shards[position].readThrough = shards[position].reads
            for number in holds.sortedKeys {
                guard let hold = holds[number], hold.caseID.shard == shard,
                    let shownBy = hold.shownBy, shownBy <= shards[position].reads
                else { continue }
                release(number)
            }
        } else {
            shards[position].needsRead = true
        }
        return work(&attempts)
    }

    /// Discards the cached cases of a shard before all of them are read again. This happens on the
    /// first read, and when the shard's change feed no longer reaches back to the last read.
    private mutating func forget(_ shard: ShardID) {
        if shards[Int(shard.rawValue)].isKnown { unknownShards += 1 }
        shards[Int(shard.rawValue)].isKnown = false
        for id in cases.sortedKeys where id.shard == shard { set(nil, id) }
    }

    private mutating func note(_ item: DispatchCase) {
        var item = item
        if item.ringsUntil ?? now <= now { item.ringsUntil = nil }
        set(item.isActive || item.waits ? item : nil, item.id)
    }

    /// Moves the chats whose time to ring is over to their place among the other cases.
    mutating func expireChats() {
        for lane in waiting.sortedKeys where lane.isChat {
            for waits in waiting[lane] ?? [] {
                guard var item = cases[waits.id], item.ringsUntil ?? now <= now else { continue }
                dequeue(item)
                item.ringsUntil = nil
                cases[item.id] = item
                enqueue(item)
            }
        }
    }

    mutating func set(_ new: DispatchCase?, _ id: CaseID) {
        if let old = cases[id] {
            if old.isActive, let assignee = old.assignee { removeLoad(id, assignee) }
            if old.waits { dequeue(old) }
        }
        cases[id] = new
        guard let new else {
            declines[id] = nil
            return
        }
        if let agent = new.declinedBy { noteDecline(id, agent) }
        if new.isActive, let assignee = new.assignee { addLoad(id, assignee) }
        if new.waits, !isReserved(id) { enqueue(new) }
    }

    mutating func noteDecline(_ id: CaseID, _ agent: UserID) {
        var known = declines[id] ?? [:]
        known[TextKey(agent.rawValue)] = ticks
        declines[id] = known
    }

    private mutating func addLoad(_ id: CaseID, _ assignee: UserID) {
        var theirs = activeCases[TextKey(assignee.rawValue)] ?? []
        theirs.insert(id)
        activeCases[TextKey(assignee.rawValue)] = theirs
    }

    private mutating func removeLoad(_ id: CaseID, _ assignee: UserID) {
        var theirs = activeCases[TextKey(assignee.rawValue)] ?? []
        theirs.remove(id)
        activeCases[TextKey(assignee.rawValue)] = theirs.isEmpty ? nil : theirs
    }

    mutating func enqueue(_ item: DispatchCase) {
        let lane = DispatchLane(item)
        let waits = WaitingCase(item)
        var line = waiting[lane] ?? []
        waiting[lane] = nil
        let slot = line.slot(of: waits)
        if slot == line.count || line[slot] != waits { line.insert(waits, at: slot) }
        waiting[lane] = line
    }

    mutating func dequeue(_ item: DispatchCase) {
        let lane = DispatchLane(item)
        let waits = WaitingCase(item)
        guard var line = waiting[lane] else { return }
        waiting[lane] = nil
        let slot = line.slot(of: waits)
        if slot < line.count, line[slot] == waits { line.remove(at: slot) }
        waiting[lane] = line.isEmpty ? nil : line
    }
}

extension [WaitingCase] {
    /// Returns the case's index in the sorted array, or its insertion point.
    fileprivate func slot(of waits: WaitingCase) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if self[middle] < waits { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
