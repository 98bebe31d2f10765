import Primitives

/// Dispatches incoming messages, first by term and then by role.
extension RaftCore {
    mutating func receive(_ message: Message) -> Refusal? {
        guard message.to == id, message.isWellFormed else { return .malformed }
        // Reject a message that claims to come from this replica. The exception is a leadership
        // transfer request, in which `from` names the new leader instead of the sender.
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

    /// Handles a message with a higher term, usually by becoming a follower in that term.
    /// - Returns: False if the message must be ignored.
    private mutating func takeHigherTerm(of message: Message) -> Bool {
        switch message.kind {
        case .vote where protectsLeader(from: message),
            .preVote where protectsLeader(from: message):
            return false
        case .preVote:
            break  // A pre-vote never changes the term.
        case .preVoteResponse where !message.reject:
            // A granted pre-vote carries the term that this replica wants to campaign in. Keep the
            // current term until a quorum has granted the pre-vote.
            break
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
            // Send this replica's higher term to the stale leader, so that it steps down. Vote
            // requests cannot achieve that, because replicas with an active leader ignore them.
            // Without this response, the replica might never rejoin the group.
            if settings.checkQuorum || settings.preVote {
                sendAfterWrite(Message(.appendResponse, to: message.from))
            }
        case .preVote:
            // Reject the stale pre-vote instead of ignoring it, so that the sender learns the
            // current term. Otherwise elections could deadlock while pre-vote is being enabled in a
            // running cluster.
            sendAfterWrite(rejection(.preVoteResponse, to: message.from))
        case .preVoteResponse, .voteResponse:
            // Ignore a vote from an older term, but use the commit index that the response carries.
            learnCommit(from: message)
        default:
            break
        }
    }

    /// Handles a message from the current term's leader. Refuses it if this replica also leads in
    /// that term. Two leaders in one term are possible only if a replica lost its stored vote and
    /// voted twice.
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
        case .heartbeat: return receiveHeartbeat(message)
        default: receiveSnapshot(message)
        }
        return nil
    }
}
