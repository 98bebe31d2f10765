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

    /// When it can't be taken back any more.
    package var standsAt: Timestamp { at + CaseLimits.takeBackTime }

    /// Notes that what the case waited for may have come since: taken back, it is before its owner.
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
    /// The same case once nobody can take it back any more.
    package func settled(at instant: Timestamp) -> CaseRecord {
        var record = self
        if let moved, moved.standsAt <= instant { record.moved = nil }
        return record
    }

    /// Puts back what belonged to it before it was moved. Owner and queue come by events of their own.
    mutating func undo(_ move: QueueMove) {
        wasHandedOn = move.wasHandedOn
        queuedAt = move.queuedAt
        // Its owner has left meanwhile: it waits where they had it.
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
