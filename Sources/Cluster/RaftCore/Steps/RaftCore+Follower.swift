import Primitives

/// The follower's side of log replication. See the Raft paper, section 5.3.
extension RaftCore {
    mutating func receiveAppend(_ message: Message) {
        let previous = SnapshotID(index: message.index, term: message.logTerm)
        guard previous.index >= log.committed else {
            // The append overlaps committed entries, which may be compacted. Respond with the
            // commit index instead of comparing entries.
            sendAfterWrite(Message(.appendResponse, to: message.from, index: log.committed))
            return
        }
        if let agreed = log.append(message.entries, after: previous) {
            log.commit(to: min(message.commit, agreed))
            sendAfterWrite(Message(.appendResponse, to: message.from, index: agreed))
            return
        }
        let hint = log.conflictHint(
            at: min(message.index, log.lastIndex),
            term: message.logTerm
        )
        sendAfterWrite(
            Message(
                .appendResponse,
                to: message.from,
                logTerm: hint.term,
                index: message.index,
                reject: true,
                rejectHint: hint.index
            )
        )
    }

    /// Commits what the heartbeat names. The leader names only a committed entry that this follower
    /// has acknowledged, so a log without that entry has lost synced data.
    mutating func receiveHeartbeat(_ message: Message) -> Refusal? {
        // A log that was rolled back may hold a deposed leader's entry at the same index.
        let isOther =
            message.logTerm > .zero
            && log.term(at: message.commit).map { $0 != message.logTerm } == true
        if message.commit <= log.lastIndex, !isOther {
            log.commit(to: message.commit)
        } else if reportsLostEntries {
            return .lostEntry(message.commit)
        }
        send(Message(.heartbeatResponse, to: message.from, context: message.context))
        return nil
    }

    private var reportsLostEntries: Bool {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.ignoresLostEntries.isOn { return false }
        #endif
        return !startedEmpty
    }

    mutating func receiveSnapshot(_ message: Message) {
        if let snapshot = message.snapshot, restore(snapshot) {
            sendAfterWrite(Message(.appendResponse, to: message.from, index: log.lastIndex))
        } else {
            sendAfterWrite(Message(.appendResponse, to: message.from, index: log.committed))
        }
    }

    /// Resets the log and membership from a snapshot. Returns false if the snapshot is unusable or
    /// not needed.
    private mutating func restore(_ snapshot: Snapshot) -> Bool {
        guard snapshot.id.index > log.committed, role == .follower else { return false }
        // Reject a snapshot whose configuration does not include this replica.
        guard snapshot.configuration.contains(id) else { return false }
        if log.contains(snapshot.id) {
            // The log already has the snapshot's entries, so only advance the commit index.
            log.commit(to: snapshot.id.index)
            return false
        }
        log.restore(snapshot)
        configuration = snapshot.configuration
        changesApplying = []
        changesAppliedThrough = snapshot.id.index
        rebuildProgress()
        return true
    }
}
