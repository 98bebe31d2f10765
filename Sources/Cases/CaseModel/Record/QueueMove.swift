import Primitives

extension QueueMove {
    package init(of record: CaseRecord, by mover: UserID, at instant: Timestamp) {
        self.init(
            by: mover,
            at: instant,
            status: record.status,
            assignee: record.assignee,
            assigneeRole: record.assigneeRole,
            queue: QueueRef(id: record.queue, team: record.team),
            queuedAt: record.queuedAt,
            returnedFrom: record.returnedFrom,
            alsoFor: record.alsoFor,
            escalation: record.escalation,
            assignedFrom: record.assignedFrom,
            parkedReason: record.parkedReason,
            pendingReason: record.pendingReason,
            noReply: record.noReply,
            dueAt: record.nextTimerAt,
            wasHandedOn: record.wasHandedOn
        )
    }

    /// The deadline for undoing the case's move to another queue.
    package var standsAt: Timestamp { at + CaseLimits.undoTransferWindow }

    /// Changes the status that undoing the queue move would restore, from pending or parked to
    /// open. Called when a reply may have arrived since the move, so that the case does not wait
    /// for that reply again.
    mutating func endWait() {
        guard status == .pending || status == .parked else { return }
        status = .open
        parkedReason = nil
        pendingReason = nil
        noReply = nil
        dueAt = nil
    }
}

extension CaseRecord {
    /// Returns the case with `moved` cleared if the deadline for undoing its move to another queue
    /// has passed at `instant`.
    package func settled(at instant: Timestamp) -> CaseRecord {
        var record = self
        if let moved, moved.standsAt <= instant { record.moved = nil }
        return record
    }

    /// Restores the fields that were saved before the case moved to another queue. Separate events
    /// restore the assignee and the queue.
    mutating func undo(_ move: QueueMove) {
        wasHandedOn = move.wasHandedOn
        queuedAt = move.queuedAt
        // Stop if the case did not get its old status back. This happens if its former assignee was
        // removed from the directory. The case then waits for a new assignee, and the fields below do
        // not apply.
        guard status == move.status else { return }
        returnedFrom = move.returnedFrom
        alsoFor = move.alsoFor
        escalation = move.escalation
        assignedFrom = move.assignedFrom
        parkedReason = move.parkedReason
        pendingReason = move.pendingReason
        noReply = move.noReply
        nextTimerAt = move.dueAt
    }
}
