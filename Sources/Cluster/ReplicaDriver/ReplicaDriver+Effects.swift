import Primitives
import RaftCore

/// Carries out the writes, sends and other effects that the Raft core requests. Their order is
/// documented on `Effects`.
extension ReplicaDriver {
    /// Performs the effects of all inputs since the last call. Call it after each batch of inputs.
    package mutating func flush() {
        proposeGathered()
        startRound()
        while let effects = raft.takeEffects() { perform(effects) }
        updateLeadership()
        // The effects above may have completed a batch of reads. Start the quorum check for the
        // next batch, if any.
        startRound()
        while let effects = raft.takeEffects() { perform(effects) }
    }

    mutating func proposeGathered() {
        guard !proposals.isEmpty else { return }
        let batch = proposals
        proposals = []
        proposalBytes = 0
        let before = raft.brief
        guard let refusal = raft.step(.propose(batch.map { $0.payload })) else {
            var index = before.lastIndex
            for proposal in batch {
                index = index.next
                let bytes = proposal.payload.count
                pending.append(
                    Pending(index: index, term: before.term, ticket: proposal.ticket, bytes: bytes)
                )
                pendingBytes += bytes
            }
            return
        }
        let failure = failure(for: refusal)
        for proposal in batch { ports.failed(proposal.ticket, failure) }
    }

    func failure(for refusal: Refusal) -> ReplicaFailure {
        switch refusal {
        case .notLeader(_, let hint): .notLeader(leader: hint)
        case .transferring(let target): .notLeader(leader: target)
        case .uncommittedTailFull, .tooManyReads:
            .overloaded(inFlight: pending.count - pendingStart, limit: limits.proposalsMax)
        case .unfitChange(let reason): .unfitChange(reason)
        default: .notLeader(leader: nil)
        }
    }

    private mutating func perform(_ effects: Effects) {
        if let snapshot = effects.snapshot { take(snapshot) }
        if !effects.entries.isEmpty { raft.storage.append(effects.entries) }
        if effects.needsReceipt || effects.snapshot != nil {
            write(effects)
        } else if let state = effects.hardState {
            unwritten = state
        }
        if !effects.messages.isEmpty { send(effects.messages) }
        if !effects.committed.isEmpty { deliver(effects.committed) }
        for state in effects.readStates { grant(state) }
        if effects.wantsSnapshot { makeCopyIfNone() }
        for request in effects.loads { load(request) }
    }

    private mutating func write(_ effects: Effects) {
        if effects.needsReceipt { writesUnderWay += 1 }
        let unwritten = takeUnwritten()
        ports.write(
            ReplicaWrite(
                group: group,
                hardState: effects.hardState ?? unwritten,
                entries: effects.entries,
                snapshot: effects.snapshot,
                needsReceipt: effects.needsReceipt
            )
        )
    }

    private mutating func send(_ messages: [Message]) {
        let messages = holdNotices(of: sayingCommit(throttlingCatchUp(messages)))
        guard !messages.isEmpty else { return }
        guard messages.contains(where: { $0.kind == .snapshot }) else {
            return ports.send(messages)
        }
        let others = messages.filter { $0.kind != .snapshot }
        if !others.isEmpty { ports.send(others) }
        for message in messages where message.kind == .snapshot { sendCopy(message) }
    }

    /// Stores the leader's commit index in each heartbeat's `index`, so that followers can tell how
    /// stale they are. The `commit` field is unsuitable, because it is capped at the follower's
    /// last acknowledged entry. Does nothing until the leader has committed an entry in its term,
    /// because its commit index may be outdated until then.
    ///
    /// Also adds the term of the entry at `commit`, by which a follower notices that its own entry
    /// there is not the one that it acknowledged, and the index after which the log is needed.
    private func sayingCommit(_ messages: [Message]) -> [Message] {
        guard messages.contains(where: { $0.kind == .heartbeat }), raft.hasCommittedInTerm else {
            return messages
        }
        let commit = raft.brief.commit
        return messages.map { message in
            guard message.kind == .heartbeat else { return message }
            var message = message
            message.index = commit
            message.rejectHint = retention.neededAfter
            message.logTerm = raft.storage.term(at: message.commit) ?? .zero
            return message
        }
    }

    private mutating func deliver(_ entries: [LogEntry]) {
        var delivered: [DeliveredEntry] = []
        delivered.reserveCapacity(entries.count)
        for entry in entries {
            var item = DeliveredEntry(entry: entry, ticket: takeTicket(for: entry))
            if entry.kind == .configurationChange {
                // Apply the membership change now that it is committed and durable. Attach the new
                // configuration to the entry, so that the store saves it too.
                item.entry.configuration = raft.applyConfigurationChange(entry).encodedBytes
                hasChangedMembership = true
            }
            delivered.append(item)
        }
        ports.apply(delivered)
    }

    /// Removes the pending proposal that `entry` commits, and returns the ticket that identifies
    /// its caller.
    ///
    /// Also fails the pending proposals whose entries a newer leader has overwritten. Those have a
    /// lower index than `entry`, or the same index and a different term.
    private mutating func takeTicket(for entry: LogEntry) -> Ticket? {
        while pendingStart < pending.count {
            let first = pending[pendingStart]
            guard first.index <= entry.index else { return nil }
            pendingStart += 1
            pendingBytes -= first.bytes
            defer { trimPending() }
            #if CASECLUSTER_FAULTS
            let isOwn = first.term == entry.term || DeliberateFault.answersOtherTerm.isOn
            #else
            let isOwn = first.term == entry.term
            #endif
            if first.index == entry.index, isOwn {
                inStore += 1
                return first.ticket
            }
            ports.failed(first.ticket, .outcomeUnknown)
        }
        return nil
    }

    /// Drops the taken proposals once they are the majority, which keeps the cost for each constant.
    /// Their tickets hold whole requests, so an idle replica must keep none.
    private mutating func trimPending() {
        guard pendingStart * 2 > pending.count else { return }
        pending.removeFirst(pendingStart)
        pendingStart = 0
    }

    private mutating func updateLeadership() {
        let status = raft.brief
        let leads = status.role == .leader
        let ready = leads && raft.hasAppliedInTerm
        let now = Leadership(
            term: status.term,
            leader: status.lead == .none ? nil : status.lead,
            isReady: leads && (ready || (leadership.isReady && leadership.term == status.term))
        )
        guard now != leadership else { return }
        let lost = leadership.leader == id && (now.leader != id || now.term != leadership.term)
        leadership = now
        if lost || now.leader == nil { failReads(.notLeader(leader: now.leader)) }
        // Also fail reads that are only waiting for the local store. That store may be stalled, and
        // another replica can serve the reads.
        if lost { failGrantedReads(.notLeader(leader: now.leader)) }
        // The next leader decides whether pending proposals commit. This replica might never find
        // out, so their outcome is reported as unknown.
        #if CASECLUSTER_FAULTS
        if DeliberateFault.answersOtherTerm.isOn { return ports.leadershipChanged(now) }
        #endif
        if lost { failPending(.outcomeUnknown) }
        if lost { forgetCopyUnlessSent() }
        ports.leadershipChanged(now)
    }

    mutating func failPending(_ failure: ReplicaFailure) {
        for item in pending[pendingStart...] { ports.failed(item.ticket, failure) }
        pending = []
        (pendingStart, pendingBytes) = (0, 0)
    }
}
