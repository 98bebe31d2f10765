import ClusterPrimitives

extension QueueMove {
    package init(of record: CaseRecord, by mover: PrincipalID, at instant: Timestamp) {
        by = mover
        at = instant
        status = record.status
        owner = record.owner
        ownerRole = record.ownerRole
        queue = QueueFacts(id: record.queue, team: record.team)
        queuedAt = record.queuedAt
        returnedFrom = record.returnedFrom
        alsoFor = record.alsoFor
        escalation = record.escalation
        assignedFrom = record.assignedFrom
        parkedReason = record.parkedReason
        pendingReason = record.pendingReason
        silence = record.silence
        dueAt = record.dueAt
        wasHandedOn = record.wasHandedOn
    }

    /// The time after which the move can no longer be undone.
    package var standsAt: Timestamp { at + CaseLimits.takeBackTime }

    /// Records that the reply that the case was waiting for may have arrived after the case moved
    /// to another queue. If the move is undone, the case then becomes open instead of pending or
    /// parked.
    mutating func endWait() {
        guard status == .pending || status == .parked else { return }
        status = .open
        parkedReason = nil
        pendingReason = nil
        silence = nil
        dueAt = nil
    }
}

extension CaseRecord {
    /// Returns the case with its `moved` record cleared if the undo period has ended.
    package func settled(at instant: Timestamp) -> CaseRecord {
        var record = self
        if let moved, moved.standsAt <= instant { record.moved = nil }
        return record
    }

    /// Restores the fields saved before the move. Separate events restore the owner and the queue.
    mutating func undo(_ move: QueueMove) {
        wasHandedOn = move.wasHandedOn
        queuedAt = move.queuedAt
        // If the former owner is gone, the case does not regain its old status. It waits unassigned
        // in its former queue, so the remaining fields are not restored.
        guard status == move.status else { return }
        returnedFrom = move.returnedFrom
        alsoFor = move.alsoFor
        escalation = move.escalation
        assignedFrom = move.assignedFrom
        parkedReason = move.parkedReason
        pendingReason = move.pendingReason
        silence = move.silence
        dueAt = move.dueAt
    }
}
