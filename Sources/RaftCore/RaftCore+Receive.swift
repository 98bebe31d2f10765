import ClusterPrimitives

/// Dispatches incoming messages, first by term and then by role.
extension RaftCore {
    mutating func receive(_ message: Message) -> Refusal? {
        guard message.to == id, message.isWellFormed else { return .malformed }
        // Messages to self never use the network. Only a request to transfer leadership to this
        // replica may have its ID in `from`.
        guard message.from != id || message.kind == .transferLeadership else { return .malformed }
        if message.kind.isResponse, progress[message.from] == nil {
            return .foreignPeer(message.from)
        }
        return accept(message)
    }

    /// Processes a validated message from a peer or from this replica itself.
    mutating func accept(_ message: Message) -> Refusal? {
        if !message.kind.isTermless {
            if message.term > term {
                guard takeHigherTerm(of: message) else { return nil }
            } else if message.term < term {
                answerLowerTerm(of: message)
                return nil
            }
        }
        switch message.kind {
        case .vote, .preVote:
            receiveVoteRequest(message)
        case .append, .heartbeat, .snapshot:
            return receiveFromLeader(message)
        case .voteResponse, .preVoteResponse:
            learnCommit(from: message)
            if role == .candidate || role == .preCandidate { receiveVoteAnswer(message) }
        case .appendResponse:
            if role == .leader { receiveAppendAnswer(message) }
        case .heartbeatResponse:
            if role == .leader { receiveHeartbeatAnswer(message) }
        case .timeoutNow:
            receiveTimeoutNow()
        case .proposal:
            return receiveProposal(message)
        case .transferLeadership:
            return transferLeadership(to: message.from)
        case .readIndex:
            return readIndex(from: message.from, context: message.context)
        case .readIndexResponse:
            if role == .follower {
                readStates.append(ReadState(index: message.index, context: message.context))
            }
        }
        return nil
    }

    /// - Returns: False if the message must be ignored.
    private mutating func takeHigherTerm(of message: Message) -> Bool {
        switch message.kind {
        case .vote where protectsLeader(from: message),
            .preVote where protectsLeader(from: message):
            return false
        case .preVote:
            break  // A pre-vote never changes the term.
        case .preVoteResponse where !message.reject:
            break  // The proposed term is adopted only once a quorum grants it.
        default:
            becomeFollower(
                term: message.term,
                lead: message.kind.isFromLeader ? message.from : .none
            )
        }
        return true
    }

    private mutating func answerLowerTerm(of message: Message) {
        switch message.kind {
        case .heartbeat, .append:
            // Inform the stale leader of the higher term, so that it steps down. Otherwise this
            // replica might never rejoin, because the leader's followers ignore its vote requests.
            if settings.checkQuorum || settings.preVote {
                sendAfterWrite(Message(.appendResponse, to: message.from))
            }
        case .preVote:
            // Reject explicitly. Ignoring the request could deadlock two replicas while pre-vote is
            // being rolled out.
            sendAfterWrite(rejection(.preVoteResponse, to: message.from))
        case .preVoteResponse, .voteResponse:
            // The vote is stale, but its commit index is still valid.
            learnCommit(from: message)
        default:
            break
        }
    }

    /// Handles a message from the current term's leader. If this replica is the leader itself, it
    /// refuses the message: two leaders in one term mean that a replica has lost a durable vote.
    private mutating func receiveFromLeader(_ message: Message) -> Refusal? {
        switch role {
        case .leader:
            return .malformed
        case .candidate, .preCandidate:
            becomeFollower(term: message.term, lead: message.from)
        case .follower:
            electionElapsed = 0
            lead = message.from
        }
        switch message.kind {
        case .append: receiveAppend(message)
        case .heartbeat: receiveHeartbeat(message)
        default: receiveSnapshot(message)
        }
        return nil
    }
}
