import Primitives

/// Why an election is held.
enum Campaign {
    case preElection
    case election
    case transfer

    /// The context of a vote request during a leadership transfer. Voters then consider the request
    /// even though they have an active leader.
    static let transferContext = Array("transfer".utf8)
}

/// Elections. See the Raft paper, sections 5.2 and 5.4.1, and the Raft thesis, sections 9.6
/// (pre-vote) and 4.2.3 (disruptive servers).
extension RaftCore {
    mutating func campaignIfAllowed(_ campaign: Campaign) {
        guard role != .leader, isPromotable, !isHeldBack || configuration.isSingleVoter else {
            return
        }
        // Do not campaign while a committed membership change is unapplied. The change might remove
        // this replica from the voters.
        guard !log.hasUnappliedChange(pageBytes: settings.committedBytesMax) else { return }
        self.campaign(campaign)
    }

    private mutating func campaign(_ campaign: Campaign) {
        let request: Message.Kind
        let requestTerm: Term
        if campaign == .preElection {
            becomePreCandidate()
            request = .preVote
            requestTerm = term.next
        } else {
            becomeCandidate()
            request = .vote
            requestTerm = term
        }
        let last = log.last
        for voter in configuration.voters.voters {
            guard voter != id else {
                // Like any other vote, the candidate's own vote counts only once it is durable.
                let answer: Message.Kind = request == .vote ? .voteResponse : .preVoteResponse
                sendAfterWrite(Message(answer, to: id, term: requestTerm))
                continue
            }
            send(
                Message(
                    request,
                    to: voter,
                    term: requestTerm,
                    logTerm: last.term,
                    index: last.index,
                    context: campaign == .transfer ? Campaign.transferContext : []
                )
            )
        }
    }

    /// Whether to ignore a vote request because this replica has recently heard from a leader.
    func protectsLeader(from message: Message) -> Bool {
        settings.checkQuorum && lead != .none && electionElapsed < settings.electionTicks
            && message.context != Campaign.transferContext
    }

    /// Responds to a vote or pre-vote request. Learners vote too, because a learner may have been
    /// promoted without knowing it yet. The group could be stuck without its vote.
    mutating func receiveVoteRequest(_ message: Message) {
        let answer: Message.Kind = message.kind == .vote ? .voteResponse : .preVoteResponse
        let mayVote =
            vote == message.from || (vote == .none && lead == .none)
            || (message.kind == .preVote && message.term > term)
        let candidate = SnapshotID(index: message.index, term: message.logTerm)
        #if CASECLUSTER_FAULTS
        if DeliberateFault.votesTwice.isOn && log.isUpToDate(candidate)
            || DeliberateFault.votesForShorterLog.isOn && mayVote
        {
            sendAfterWrite(Message(answer, to: message.from, term: message.term))
            if message.kind == .vote { vote = message.from }
            return
        }
        #endif
        guard mayVote, log.isUpToDate(candidate) else {
            sendAfterWrite(rejection(answer, to: message.from))
            return
        }
        // Respond with the request's term, not the local term. The local term may be older during a
        // pre-vote, and the candidate would then ignore the response.
        sendAfterWrite(
            addingCommit(Message(answer, to: message.from, term: message.term))
        )
        if message.kind == .vote {
            assert(vote == .none || vote == message.from, "one vote a term")
            electionElapsed = 0
            vote = message.from
        }
    }

    /// Builds a vote rejection that carries this replica's current term.
    func rejection(_ answer: Message.Kind, to candidate: NodeID) -> Message {
        addingCommit(Message(answer, to: candidate, term: term, reject: true))
    }

    /// Adds the commit index to a vote response. See `RaftConfiguration.sendsCommitToCandidates`.
    private func addingCommit(_ answer: Message) -> Message {
        guard settings.sendsCommitToCandidates, let logTerm = log.term(at: log.committed) else {
            return answer
        }
        var answer = answer
        answer.commit = log.committed
        answer.logTerm = logTerm
        return answer
    }

    /// Advances the commit index to the one in a vote response, if the local log has the same entry
    /// at that index. This is safe in any term, because logs that share an entry are identical up
    /// to that entry.
    mutating func learnCommit(from message: Message) {
        guard role != .leader, message.commit > log.committed,
            log.term(at: message.commit) == message.logTerm
        else { return }
        log.commit(to: message.commit)
        // Stop campaigning if a membership change is now committed, because the set of voters may
        // have changed. See `campaignIfAllowed`.
        guard role != .follower, log.hasUnappliedChange(pageBytes: settings.committedBytesMax)
        else { return }
        becomeFollower(term: term, lead: .none)
    }

    /// Counts a vote or pre-vote response.
    mutating func receiveVoteAnswer(_ message: Message) {
        let expected: Message.Kind = role == .preCandidate ? .preVoteResponse : .voteResponse
        // Ignore responses from the wrong phase, such as a pre-vote response that arrives during
        // the real election.
        guard message.kind == expected else { return }
        if votes[message.from] == nil { votes[message.from] = !message.reject }
        switch configuration.voters.voteResult({ votes[$0] }) {
        case .won:
            if role == .preCandidate {
                campaign(.election)
            } else if votes[id] == true {
                // Wait for this replica's vote for itself, which is counted only once it is
                // durable. Otherwise the replica could forget the election in a crash and lead the
                // same term twice.
                becomeLeader()
                broadcastAppend()
            }
        case .lost:
            // Use the local term, not the message's. A pre-vote response can carry a future term
            // that has not started.
            becomeFollower(term: term, lead: .none)
        case .pending:
            break
        }
    }

    /// Starts an election because the leader is transferring leadership to this replica. Pre-vote
    /// is skipped: it protects a leader from unwanted elections, and the leader requested this one.
    mutating func receiveTimeoutNow() {
        guard role == .follower else { return }
        campaignIfAllowed(.transfer)
    }
}
