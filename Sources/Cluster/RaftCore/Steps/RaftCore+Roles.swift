import Primitives

/// Ticks and role transitions.
extension RaftCore {
    mutating func tick() {
        if role == .leader { tickLeader() } else { tickWaiting() }
    }

    /// Whether no heartbeat, election or transfer falls due before the last of the next `ticks`
    /// ticks. The driver may then pass those ticks together.
    package func isQuiet(for ticks: Int) -> Bool {
        guard role == .leader else {
            return lead != .none && electionElapsed + ticks <= settings.electionTicks
        }
        return transferee == .none
            && ticksSinceBeat % settings.heartbeatTicks + ticks <= settings.heartbeatTicks
    }

    /// The ticks since some tick in which heartbeats were due.
    private var ticksSinceBeat: Int { tickNumber > 0 ? tickNumber : heartbeatElapsed }

    private mutating func tickWaiting() {
        electionElapsed += 1
        guard isPromotable, electionElapsed >= electionTimeout else { return }
        electionElapsed = 0
        // A replica that is barred from campaigning must still forget the unresponsive leader, so
        // that it can vote for other candidates.
        if isHeldBack { forgetLeader() }
        campaignIfAllowed(settings.preVote ? .preElection : .election)
    }

    private mutating func tickLeader() {
        heartbeatElapsed += 1
        electionElapsed += 1
        if electionElapsed >= settings.electionTicks {
            electionElapsed = 0
            if settings.checkQuorum { checkQuorum() }
            // Abort a leadership transfer after one election timeout, and accept proposals again.
            if role == .leader, transferee != .none {
                transferee = .none
                leaveJointIfDue()
            }
        }
        guard role == .leader, ticksSinceBeat.isMultiple(of: settings.heartbeatTicks) else {
            return
        }
        heartbeatElapsed = 0
        beat()
        // Try again to leave joint consensus on each heartbeat. A leader that is being removed must
        // first transfer leadership, which can take several attempts. Skipped without
        // `strictChanges`, because etcd's Raft test scripts expect no such retries.
        if settings.strictChanges { leaveJointIfDue() }
    }

    /// Steps down unless a quorum has responded since the last check. Then marks all peers as
    /// inactive for the next check.
    private mutating func checkQuorum() {
        let active = configuration.voters.voteResult { progress[$0]?.recentActive ?? false }
        if active != .won { becomeFollower(term: term, lead: .none) }
        let own = id
        progress.updateAll { if $0 != own { $1.recentActive = false } }
    }

    mutating func becomeFollower(term: Term, lead: NodeID) {
        reset(term: term)
        self.lead = lead
        role = .follower
    }

    /// Becomes a pre-candidate. Term and vote do not change, so nothing has to be persisted.
    mutating func becomePreCandidate() {
        precondition(role != .leader, "a leader doesn't stand against itself")
        votes = [:]
        lead = .none
        role = .preCandidate
    }

    mutating func becomeCandidate() {
        precondition(role != .leader, "a leader doesn't stand against itself")
        reset(term: term.next)
        vote = id
        role = .candidate
    }

    mutating func becomeLeader() {
        precondition(role == .candidate, "only a candidate wins an election")
        precondition(vote == id, "a candidate has voted for itself")
        reset(term: term)
        lead = id
        role = .leader
        _ = progress.update(id) {
            $0.becomeReplicate()
            $0.recentActive = true
        }
        // Block membership changes until all existing entries are applied, because one of those
        // entries may be a change. Assuming so is cheaper than scanning the log for one. It also
        // ensures that the leader proposes no change before it has committed an entry in its own
        // term.
        pendingChangeIndex = log.lastIndex
        // Append an empty entry, because entries of earlier terms can be committed only together
        // with an entry of this term.
        let refusal = appendOwn([LogEntry(term: .zero, index: .zero)])
        precondition(refusal == nil, "an empty entry is never too large")
        settlingIndex = log.lastIndex
    }

    mutating func reset(term: Term) {
        assert(term >= self.term, "terms never fall")
        if self.term != term {
            self.term = term
            vote = .none
        }
        lead = .none
        electionElapsed = 0
        heartbeatElapsed = 0
        electionTimeout =
            settings.electionTicks + Int(random.next() % UInt64(settings.electionTicks))
        transferee = .none
        votes = [:]
        let lastIndex = log.lastIndex
        let own = id
        progress.updateAll { id, progress in
            progress.reset(next: lastIndex.next, match: id == own ? lastIndex : .zero)
        }
        pendingChangeIndex = .zero
        uncommittedBytes = 0
        reads = ReadRounds()
    }

    mutating func forgetLeader() {
        // Never forget the leader when reads use a lease. The follower could then vote for a new
        // leader while the old leader still serves reads under its lease.
        guard role == .follower, settings.readMode != .lease else { return }
        lead = .none
    }

    /// Whether this replica may campaign: it is a voter and has no snapshot waiting to be
    /// installed.
    var isPromotable: Bool {
        guard let own = progress[id] else { return false }
        return !own.isLearner && log.unstable.snapshot == nil
    }
}
