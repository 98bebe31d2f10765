import Primitives

/// Linearizable reads that need no log entry. See the Raft thesis, section 6.4.
extension RaftCore {
    mutating func readIndex(from reader: NodeID, context: [UInt8]) -> Refusal? {
        guard role == .leader else {
            guard role == .follower, lead != .none, reader == id else {
                return .notLeader(term: term, hint: lead == .none ? nil : lead)
            }
            send(Message(.readIndex, to: lead, context: context))
            return nil
        }
        guard reads.count < settings.readsPendingMax else {
            return .tooManyReads(limit: settings.readsPendingMax)
        }
        let read = ReadRounds.Read(from: reader, context: context, index: log.committed)
        // A new leader may not know yet which entries the previous leader committed. This is true
        // even for a single voter that has restarted. Postpone the read until this leader has
        // committed an entry in its own term.
        guard hasCommittedInTerm else {
            reads.postpone(read)
            return nil
        }
        grantWhenConfirmed(read)
        return nil
    }

    var hasCommittedInTerm: Bool { log.term(at: log.committed) == term }

    private mutating func grantWhenConfirmed(_ read: ReadRounds.Read) {
        assert(hasCommittedInTerm, "a read index is known only behind the leader's first entry")
        #if CASECLUSTER_FAULTS
        if DeliberateFault.readsBeforeRound.isOn { return grant(read) }
        #endif
        let leadsAlone = configuration.isSingleVoter && configuration.voters.contains(id)
        if leadsAlone || settings.readMode == .lease {
            grant(read)
            return
        }
        reads.add(read)
        // Send heartbeats to confirm leadership for the waiting reads. If such a heartbeat round is
        // already in flight, the reads wait for the next round.
        if reads.latestRound == nil, let round = reads.startRound() {
            broadcastHeartbeat(round: round)
        }
    }

    mutating func releasePostponedReads() {
        guard hasCommittedInTerm else { return }
        for var read in reads.takePostponed() {
            read.index = log.committed
            grantWhenConfirmed(read)
        }
    }

    mutating func confirmReads(_ message: Message) {
        let confirmed = reads.answer(
            from: message.from,
            context: message.context,
            quorum: configuration.voters,
            own: id
        )
        guard !confirmed.isEmpty else { return }
        for read in confirmed { grant(read) }
        if reads.latestRound == nil, let round = reads.startRound() {
            broadcastHeartbeat(round: round)
        }
    }

    private mutating func grant(_ read: ReadRounds.Read) {
        if read.from == id {
            readStates.append(ReadState(index: read.index, context: read.context))
        } else {
            send(
                Message(
                    .readIndexResponse,
                    to: read.from,
                    index: read.index,
                    context: read.context
                )
            )
        }
    }
}
