import Primitives

/// Handles completion events from storage and from the state machine.
extension RaftCore {
    /// Handles storage's confirmation (receipt) of a write. Sends the messages that waited for this
    /// write or an earlier one, because writes become durable in order.
    ///
    /// A receipt identifies a write only by term and last entry, so it can match two writes, such
    /// as a term change and a later vote. It then confirms only the older write. Otherwise the vote
    /// could be sent before it is durable.
    mutating func persisted(_ receipt: StorageReceipt) -> Refusal? {
        let slot = writes.firstIndex { $0.last == receipt.last && $0.term == receipt.term }
        guard receipt.group == settings.group, let slot else { return .unknownReceipt }
        let done = writes[...slot]
        writes.removeFirst(done.count)
        for write in done {
            release(write.held)
            if write.attestsEntries { entriesPersisted(write.last, inTerm: write.term) }
            if let index = write.snapshot { snapshotPersisted(index) }
        }
        return nil
    }

    /// Marks entries as durable, unless the term has changed since they were written. After a term
    /// change, a pending write of the new leader's entries might still overwrite them.
    mutating func entriesPersisted(_ last: SnapshotID, inTerm written: Term) {
        guard written == term else { return }
        log.confirm(last)
    }

    /// Marks a snapshot as installed. No term check is needed, because a snapshot contains only
    /// committed state.
    mutating func snapshotPersisted(_ index: LogIndex) {
        log.confirm(snapshot: index)
        applied(index)
    }

    /// Records that the state machine has applied all entries through `index`. Pending membership
    /// changes among them take effect now.
    mutating func applied(_ index: LogIndex) {
        for change in changesApplying.prefix(while: { $0.index <= index }) {
            applyConfigurationChange(change)
        }
        let payloadBytes = log.apply(through: max(index, log.applied))
        leaveJointIfDue()
        uncommittedBytes -= min(uncommittedBytes, payloadBytes)
    }
}
