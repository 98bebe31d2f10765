import Primitives

/// The leader's side of log replication. See the Raft paper, sections 5.3 and 5.4.2, and the
/// thesis, section 10.2 (pipelining and parallel writes).
extension RaftCore {
    // MARK: Proposals

    mutating func propose(_ entries: [LogEntry]) -> Refusal? {
        guard !entries.isEmpty else { return .empty }
        switch role {
        case .candidate, .preCandidate:
            return .notLeader(term: term, hint: nil)
        case .follower:
            guard lead != .none else { return .notLeader(term: term, hint: nil) }
            guard settings.forwardsProposals else { return .notLeader(term: term, hint: lead) }
            send(Message(.proposal, to: lead, entries: entries))
            return nil
        case .leader:
            return proposeAsLeader(entries)
        }
    }

    /// Handles a forwarded proposal. It is never forwarded again, because it could loop between two
    /// replicas that each consider the other the leader.
    mutating func receiveProposal(_ message: Message) -> Refusal? {
        guard role == .leader else {
            return .notLeader(term: term, hint: lead == .none ? nil : lead)
        }
        return proposeAsLeader(message.entries)
    }

    private mutating func proposeAsLeader(_ proposed: [LogEntry]) -> Refusal? {
        guard progress[id] != nil else { return .removed }
        // Refuse proposals during a leadership transfer, or the target would keep falling behind.
        guard transferee == .none else { return .transferring(to: transferee) }
        var entries = proposed
        var unfit: Refusal?
        for offset in entries.indices where entries[offset].kind == .configurationChange {
            if let reason = whyUnfit(entries[offset]), !settings.acceptsUnfitChanges {
                unfit = .unfitChange(reason)
                entries[offset] = LogEntry(term: .zero, index: .zero)
            } else {
                pendingChangeIndex = LogIndex(log.lastIndex.rawValue + UInt64(offset) + 1)
            }
        }
        if let refusal = appendOwn(entries) { return refusal }
        broadcastAppend()
        return unfit
    }

    /// Appends to the leader's own log, unless that would exceed `uncommittedBytesMax`.
    mutating func appendOwn(_ proposed: [LogEntry]) -> Refusal? {
        let payloadBytes = proposed.payloadBytes
        let limit = settings.uncommittedBytesMax
        // Accept any size when nothing is pending. Otherwise a command larger than the limit could
        // never be proposed.
        if uncommittedBytes > 0, payloadBytes > 0,
            uncommittedBytes.addingReportingOverflow(payloadBytes).overflow
                || uncommittedBytes + payloadBytes > limit
        {
            return .uncommittedTailFull(bytes: uncommittedBytes, limit: limit)
        }
        uncommittedBytes += payloadBytes
        var index = log.lastIndex
        let entries = proposed.map { entry in
            index = index.next
            return LogEntry(term: term, index: index, kind: entry.kind, payload: entry.payload)
        }
        log.append(entries)
        // Like a follower, the leader acknowledges entries only once they are durable. Even a
        // single voter therefore never commits before its disk has synced.
        sendAfterWrite(Message(.appendResponse, to: id, index: index))
        return nil
    }

    // MARK: Sending

    mutating func broadcastAppend() {
        for peer in progress.ids where peer != id { sendAppend(to: peer, evenEmpty: true) }
    }

    /// Sends the peer its next entries, or a snapshot if they are compacted. With `evenEmpty`,
    /// sends an append even without entries, to convey the commit index. `loaded` holds evicted entries
    /// that the driver has read. Returns whether a message was sent.
    @discardableResult
    mutating func sendAppend(to peer: NodeID, evenEmpty: Bool, loaded: [LogEntry] = []) -> Bool {
        guard let member = progress[peer], !member.isPaused else { return false }
        guard let previousTerm = log.term(at: member.next.previous) else {
            return sendSnapshot(to: peer)
        }
        // When the in-flight window is full, send an append without entries. The follower's
        // response shows whether the in-flight messages were lost.
        var entries: [LogEntry] = []
        let evicted = log.storage.memoryBase.index
        if loaded.first?.index == member.next {
            entries = loaded
        } else if member.next <= evicted {
            // Keep one loaded append in flight. Each takes memory, and a returning node lacks
            // entries of all groups at once.
            if member.inflights.count == 0 {
                let bytesMax = Int(clamping: settings.messageBytesMax)
                loads.append(
                    EntryLoad(peer: peer, indexes: member.next...evicted, bytesMax: bytesMax)
                )
                return false
            }
        } else if member.state != .replicate || !member.inflights.isFull,
            member.next <= log.lastIndex
        {
            let next = log.entries(
                from: member.next,
                through: log.lastIndex,
                bytesMax: settings.messageBytesMax
            )
            guard let next else { return sendSnapshot(to: peer) }
            entries = next
        }
        guard evenEmpty || !entries.isEmpty else { return false }
        send(
            Message(
                .append,
                to: peer,
                logTerm: previousTerm,
                index: member.next.previous,
                commit: log.committed,
                entries: entries
            )
        )
        let commit = log.committed
        let bytes = entries.payloadBytes
        _ = progress.update(peer) {
            $0.sent(count: entries.count, bytes: bytes)
            $0.sent(commit: commit)
        }
        return true
    }

    /// Sends the newest snapshot, if one exists and the peer was recently active.
    private mutating func sendSnapshot(to peer: NodeID) -> Bool {
        guard let member = progress[peer], member.recentActive else { return false }
        // The peer cannot use a snapshot taken before it joined the group.
        guard let snapshot = log.unstable.snapshot ?? log.storage.snapshot,
            snapshot.id.index > .zero, snapshot.configuration.contains(peer)
        else {
            wantsSnapshot = true
            return false
        }
        _ = progress.update(peer) { $0.becomeSnapshot(snapshot.id.index) }
        send(Message(.snapshot, to: peer, snapshot: snapshot))
        return true
    }

    /// Sends heartbeats to all peers. They carry a round number, so that the responses can confirm
    /// leadership for that round's linearizable reads. Starts a new round if reads have arrived
    /// since the last one began.
    mutating func beat() {
        let round = reads.startRound()
        broadcastHeartbeat(round: round ?? reads.latestRound)
    }

    mutating func broadcastHeartbeat(round: ReadRounds.Round?) {
        let context = round?.context ?? []
        for peer in progress.ids where peer != id {
            guard let member = progress[peer] else { continue }
            // Cap the commit index at what the peer has acknowledged, because its later entries may
            // differ from the leader's.
            #if CASECLUSTER_FAULTS
            let isUnmatched = DeliberateFault.heartbeatCommitsUnmatched.isOn
            let commit = isUnmatched ? log.committed : min(member.match, log.committed)
            #else
            let commit = min(member.match, log.committed)
            #endif
            send(Message(.heartbeat, to: peer, commit: commit, context: context))
            _ = progress.update(peer) { $0.sent(commit: commit) }
        }
    }

    // MARK: Answers

    mutating func receiveAppendAnswer(_ message: Message) {
        guard progress.update(message.from, { $0.recentActive = true }) != nil else { return }
        if message.reject { takeRejection(message) } else { takeAcknowledgement(message) }
    }

    private mutating func takeRejection(_ message: Message) {
        var hint = message.rejectHint
        if message.logTerm > .zero {
            hint = log.conflictHint(at: hint, term: message.logTerm).index
        }
        let lowered = progress.update(message.from) { member in
            guard member.rejected(message.index, hint: hint) else { return false }
            if member.state == .replicate { member.becomeProbe() }
            return true
        }
        if lowered == true { sendAppend(to: message.from, evenEmpty: true) }
    }

    private mutating func takeAcknowledgement(_ message: Message) {
        // Ignore an acknowledgement past the end of the leader's log.
        guard message.index <= log.lastIndex else { return }
        let firstIndex = log.firstIndex
        let moved = progress.update(message.from) { member in
            let advanced = member.acknowledged(message.index)
            // While probing, also accept an acknowledgement that only repeats `match`. It proves
            // that the logs agree at that index, so probing can end.
            guard advanced || (member.match == message.index && member.state == .probe) else {
                return false
            }
            switch member.state {
            case .probe:
                member.becomeReplicate()
            case .snapshot where member.match.next >= firstIndex:
                // The follower has acknowledged an index from which the leader's log can continue.
                // Resume normal replication, even if the follower installed a different snapshot
                // than expected.
                member.becomeProbe()
                member.becomeReplicate()
            case .snapshot:
                break
            case .replicate:
                member.inflights.free(through: message.index)
            }
            return true
        }
        guard moved == true else { return }

        if advanceCommit() {
            releasePostponedReads()
            broadcastAppend()
        } else if message.from != id,
            progress[message.from]?.canAdvanceCommit(to: log.committed) == true
        {
            sendAppend(to: message.from, evenEmpty: true)
        }
        // The acknowledgement may have freed window capacity for several messages.
        if message.from != id {
            while sendAppend(to: message.from, evenEmpty: false) {}
        }
        if message.from == transferee, progress[message.from]?.match == log.lastIndex {
            send(Message(.timeoutNow, to: message.from))
        }
    }

    /// Commits up to the highest entry that a quorum has stored, if that entry is from the current
    /// term. An entry from an older term could still be overwritten, even if a quorum has it (Raft
    /// paper, section 5.4.2).
    mutating func advanceCommit() -> Bool {
        assert(role == .leader, "only the leader counts")
        let held = configuration.voters.committedIndex { progress[$0]?.match }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.commitsOldTermByCount.isOn, held > log.committed {
            return log.commit(to: held)
        }
        #endif
        guard held > log.committed, log.term(at: held) == term else { return false }
        return log.commit(to: held)
    }

    mutating func receiveHeartbeatAnswer(_ message: Message) {
        guard let member = progress[message.from] else { return }
        let isProbing = member.state == .probe
        let staysPaused = isProbing && member.flowPaused && repeatProbe(to: message.from, member)
        _ = progress.update(message.from) { member in
            member.recentActive = true
            member.flowPaused = staysPaused
        }
        if isProbing || member.match < log.lastIndex {
            sendAppend(to: message.from, evenEmpty: true)
        }
        confirmReads(message)
    }

    /// Repeats an unanswered probe without its entries. See `RaftConfiguration.repeatsProbesEmpty`.
    /// Returns whether it was sent. It is not if the peer needs a snapshot.
    private mutating func repeatProbe(to peer: NodeID, _ member: Progress) -> Bool {
        let previous = member.next.previous
        guard settings.repeatsProbesEmpty, let logTerm = log.term(at: previous) else {
            return false
        }
        send(Message(.append, to: peer, logTerm: logTerm, index: previous, commit: log.committed))
        return true
    }

    // MARK: Reports of the shell

    mutating func peerUnreachable(_ peer: NodeID) {
        guard role == .leader, peer != id else { return }
        // The pipelined appends are probably lost, so go back to probing.
        _ = progress.update(peer) { if $0.state == .replicate { $0.becomeProbe() } }
    }

    mutating func snapshotReported(_ peer: NodeID, arrived: Bool) {
        guard role == .leader else { return }
        _ = progress.update(peer) { member in
            guard member.state == .snapshot else { return }
            if !arrived { member.pendingSnapshot = .zero }
            member.becomeProbe()
            // Pause appends. If the snapshot arrived, they resume when the follower acknowledges
            // it. If it failed, they resume after the next heartbeat.
            member.flowPaused = true
        }
    }
}
