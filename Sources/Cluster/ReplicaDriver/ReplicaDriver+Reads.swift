import BinaryCoding
import Primitives
import RaftCore

/// A replica's pending linearizable reads. Reads are batched. For each batch, a quorum confirms
/// that this replica still leads (a "round"). The reads then wait until the store has applied the
/// read index.
struct ReadQueue {
    struct Round {
        let context: [UInt8]
        var reads: [Read]
    }

    struct Read {
        let ticket: Ticket
        /// True if the caller needs only the read index, because it will read another replica's
        /// store.
        let wantsIndex: Bool
    }

    /// Reads that arrived after the last leadership check was sent to the followers. They wait for
    /// the next check.
    var gathered: [Read] = []
    /// The batch of reads that is waiting for a quorum to confirm this replica's leadership.
    var round: Round?
    private var rounds: UInt64 = 0
    /// Reads waiting for the store to apply an index, sorted by that index.
    private var forStore: [(index: LogIndex, tickets: [Ticket])] = []
    private(set) var waitingForStore = 0

    /// Returns the ID for the next read index request. IDs are unique until the replica restarts.
    mutating func nextContext(of node: NodeID) -> [UInt8] {
        rounds += 1
        var writer = ByteWriter()
        writer.write(node.rawValue)
        writer.write(rounds)
        return writer.bytes
    }

    /// Queues reads until `index` is applied.
    mutating func wait(for index: LogIndex, _ tickets: [Ticket]) {
        waitingForStore += tickets.count
        if let last = forStore.last, last.index == index {
            forStore[forStore.count - 1].tickets += tickets
            return
        }
        var slot = forStore.endIndex
        while slot > 0, forStore[slot - 1].index > index { slot -= 1 }
        forStore.insert((index, tickets), at: slot)
    }

    /// Removes and returns the reads whose index has been applied.
    mutating func take(through applied: LogIndex) -> [Ticket] {
        guard let first = forStore.first, first.index <= applied else { return [] }
        let done = forStore.prefix { $0.index <= applied }
        forStore.removeFirst(done.count)
        let tickets = done.flatMap { $0.tickets }
        waitingForStore -= tickets.count
        return tickets
    }

    mutating func takeWaitingForStore() -> [Ticket] {
        defer {
            forStore = []
            waitingForStore = 0
        }
        return forStore.flatMap { $0.tickets }
    }

    /// Removes and returns all reads that are still waiting for a quorum to confirm the leader.
    mutating func takeUnanswered() -> [Ticket] {
        defer {
            gathered = []
            round = nil
        }
        return (gathered + (round?.reads ?? [])).map { $0.ticket }
    }
}

extension ReplicaDriver {
    /// Queues a linearizable read until a quorum next confirms the leader. Calls `ports.readable`
    /// when the store may be read.
    package mutating func read(ticket: Ticket) {
        gather(ReadQueue.Read(ticket: ticket, wantsIndex: false))
    }

    /// Requests the index that any replica must apply before it serves a linearizable read. Calls
    /// `ports.readIndexKnown` once a quorum has confirmed the leader.
    package mutating func readIndex(ticket: Ticket) {
        awaitNotices()
        gather(ReadQueue.Read(ticket: ticket, wantsIndex: true))
    }

    private mutating func gather(_ read: ReadQueue.Read) {
        guard !isStopped else { return ports.failed(read.ticket, .stopping) }
        let count = reads.gathered.count
        guard count < limits.readsMax else {
            return ports.failed(read.ticket, .overloaded(inFlight: count, limit: limits.readsMax))
        }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.readsJoinRunningRound.isOn, reads.round != nil {
            reads.round?.reads.append(read)
            return
        }
        #endif
        reads.gathered.append(read)
    }

    /// Calls the `readable` port once this replica's store has applied `index`, a read index
    /// obtained from the leader.
    package mutating func waitUntilApplied(_ index: LogIndex, ticket: Ticket) {
        guard !isStopped else { return ports.failed(ticket, .stopping) }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.readsBeforeApplied.isOn { return ports.readable([ticket]) }
        #endif
        guard index > applied else { return ports.readable([ticket]) }
        let count = reads.waitingForStore
        guard count < limits.readsMax else {
            return ports.failed(ticket, .overloaded(inFlight: count, limit: limits.readsMax))
        }
        reads.wait(for: index, [ticket])
        ports.storeAwaited(through: index)
    }

    /// Asks a quorum to confirm that this replica still leads, so that the queued reads can be
    /// served. Only one such check runs at a time. Reads that arrive meanwhile wait for the next
    /// one.
    ///
    /// On a follower, fails the queued reads. It does not forward the check to the leader, because
    /// a lost message would leave the check unfinished and block all later reads.
    mutating func startRound() {
        guard reads.round == nil, !reads.gathered.isEmpty else { return }
        let status = raft.brief
        guard status.role == .leader else {
            return failReads(.notLeader(leader: status.lead == .none ? nil : status.lead))
        }
        let starting = ReadQueue.Round(
            context: reads.nextContext(of: id),
            reads: reads.gathered
        )
        reads.gathered = []
        reads.round = starting
        if let refusal = raft.step(.readIndex(context: starting.context)) {
            reads.round = nil
            let failure = failure(for: refusal)
            for read in starting.reads { ports.failed(read.ticket, failure) }
        }
    }

    mutating func grant(_ state: ReadState) {
        guard let answered = reads.round, answered.context == state.context else { return }
        reads.round = nil
        let remote = answered.reads.filter { $0.wantsIndex }.map { $0.ticket }
        if !remote.isEmpty { ports.readIndexKnown(remote, state.index) }
        let own = answered.reads.filter { !$0.wantsIndex }.map { $0.ticket }.filter {
            guard case .read(_, let fromMemory?) = $0 else { return true }
            return !fromMemory(state.index)
        }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.readsBeforeApplied.isOn { return ports.readable(own) }
        #endif
        if !own.isEmpty {
            reads.wait(for: state.index, own)
            if state.index > applied { ports.storeAwaited(through: state.index) }
        }
        releaseReads()
    }

    mutating func releaseReads() {
        let tickets = reads.take(through: applied)
        if !tickets.isEmpty { ports.readable(tickets) }
    }

    mutating func failReads(_ failure: ReplicaFailure) {
        for ticket in reads.takeUnanswered() { ports.failed(ticket, failure) }
    }

    /// Fails the reads that already have a read index and are waiting for the store to apply it.
    mutating func failGrantedReads(_ failure: ReplicaFailure) {
        for ticket in reads.takeWaitingForStore() { ports.failed(ticket, failure) }
    }
}
