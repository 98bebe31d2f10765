import Primitives
import RaftCore

/// Performs one replica's Raft effects on the log, store and network through `ReplicaPorts`.
///
/// Guarantees: entries passed to `apply` are committed and locally durable. Each ticket is
/// completed exactly once, by the store's result or by `failed`. A proposal that may have committed
/// is never reported as a definite failure.
///
/// The driver has no NIO dependency, threads or clock, so the server and the simulator run the same
/// code. It is not thread-safe. The server confines it to one event loop.
package struct ReplicaDriver {
    struct Pending {
        let index: LogIndex
        let term: Term
        let ticket: Ticket
        var bytes = 0
    }

    let ports: any ReplicaPorts
    let limits: DriverLimits
    let group: GroupID
    let id: NodeID
    var raft: RaftCore

    /// Uncommitted proposals of the current term, sorted by index.
    var pending: [Pending] = []
    var pendingStart = 0
    var pendingBytes = 0
    /// Proposals batched since the last `flush`.
    var proposals: [(payload: [UInt8], ticket: Ticket)] = []
    var proposalBytes = 0
    var reads = ReadQueue()
    var applied: LogIndex
    var inStore = 0
    var leadership = Leadership(term: .zero, leader: nil, isReady: false)
    var isStopped = false
    /// The number of transfers started by `handOver`. It makes each attempt pick a different
    /// target.
    var handOvers: UInt64 = 0
    var copies = SnapshotCopies()
    var retention = Retention()
    /// Ticks since the driver started.
    var ticks: UInt64 = 0
    /// A received snapshot that the log has not yet confirmed as durable.
    var installing: SnapshotID?
    /// True if the membership has changed since this replica started. New members must then start
    /// from a snapshot instead of replaying the log. See `forgetFirstEntry`.
    var hasChangedMembership = false
    /// The number of log writes that have not yet been confirmed as durable.
    var writesUnderWay = 0
    /// Ticks since the log last confirmed a write as durable. Counted only while writes are in
    /// flight.
    var ticksWithoutReceipt = 0
    /// Append messages that are being delayed because they carry only a new commit index. There is
    /// at most one per follower. See `holdNotices`.
    var notices: [Message] = []
    /// If true, each new commit index is sent to the followers immediately. The next tick resets
    /// this flag.
    var noticesAreAwaited = false
    /// The node that should normally lead. Nil if there is no preference, or while that node is
    /// known to be unhealthy.
    package var preferredLeader: NodeID?
    /// Keeps log entries that are not backed up yet. Compaction preserves up to `bytesMax` bytes of
    /// the entries after index `after`.
    package var unshipped: (after: LogIndex, bytesMax: Int)?
    var leaderPreference: PreferredLeader
    /// The commit index two ticks ago and one tick ago. The preferred leader must have reached the
    /// older index before leadership is transferred to it.
    var committedBefore: (LogIndex, LogIndex) = (.zero, .zero)
    /// The number of transfers to the preferred leader that this replica has started.
    package internal(set) var leaderReturns: UInt64 = 0
    /// A hard state that has not been written to the log yet, because only its commit index
    /// changed.
    var unwritten: HardState?

    /// Starts a replica from the contents of its log and store.
    /// - Parameters:
    ///   - settings: The Raft core's settings.
    ///   - log: The durable entries after the store's checkpoint, with the membership at `applied`.
    ///     A log that starts at entry 1 implies that the membership never changed. See
    ///     `MemoryLog.asRecovered`.
    ///   - hardState: The hard state stored in the log.
    ///   - applied: The store's applied index.
    ///   - limits: The driver's limits.
    ///   - ports: The interface to the log, store and network.
    /// - Throws: An error if the log and the store are inconsistent. The node must not start.
    package init(
        settings: RaftConfiguration,
        log: MemoryLog,
        hardState: HardState,
        applied: LogIndex,
        limits: DriverLimits,
        ports: any ReplicaPorts
    ) throws(RaftError) {
        raft = try RaftCore(
            configuration: settings,
            storage: log,
            hardState: hardState,
            applied: applied
        )
        group = settings.group
        id = settings.id
        self.applied = applied
        self.limits = limits
        self.ports = ports
        leaderPreference = PreferredLeader(
            fitTicks: limits.returnTicks
                + Self.returnTurn(of: settings.group) * limits.returnTicksApart,
            pauseMin: limits.returnPauseMin,
            pauseMax: limits.returnPauseMax,
            silentTicksMax: settings.electionTicks
        )
    }

    /// Assigns the group to one of 16 time slots, so that groups do not all return to their
    /// preferred leaders at once.
    ///
    /// Uses multiplicative hashing (Knuth, TAOCP 3, 6.4). The IDs of one node's groups are usually
    /// evenly spaced, so a plain modulo could put many of them into the same slot.
    static func returnTurn(of group: GroupID) -> Int {
        Int((group.rawValue &* 2_654_435_769) >> 28)
    }

    // MARK: Inputs

    /// Queues a payload to be proposed at the next `flush`.
    package mutating func propose(_ payload: [UInt8], ticket: Ticket) {
        if let failure = refusal(of: payload) { return ports.failed(ticket, failure) }
        proposals.append((payload, ticket))
        proposalBytes += payload.count
    }

    private func refusal(of payload: [UInt8]) -> ReplicaFailure? {
        guard !isStopped else { return .stopping }
        guard payload.count <= limits.payloadBytesMax else {
            return .tooLarge(bytes: payload.count, limit: limits.payloadBytesMax)
        }
        let inFlight = proposalsInFlight
        let bytes = proposalBytes + pendingBytes
        let fits = bytes == 0 || bytes + payload.count <= limits.proposalBytesMax
        guard inFlight < limits.proposalsMax, fits else {
            return .overloaded(inFlight: inFlight, limit: limits.proposalsMax)
        }
        return nil
    }

    var proposalsInFlight: Int {
        pending.count - pendingStart + proposals.count + inStore
    }

    /// Advances by one tick.
    /// - Parameter number: The node-wide tick counter, which aligns heartbeats across groups. If
    ///   nil, heartbeats are timed from the group's election.
    package mutating func tick(_ number: Int? = nil) {
        if let number { raft.tickNumber = number }
        ticks += 1
        raft.step(.tick)
        passTickOfCopies()
        if ticks.isMultiple(of: Retention.updateTicks) { updateNeeded() }
        reportHeld()
        giveBackIfFit()
        guard writesUnderWay > 0 else { return }
        ticksWithoutReceipt += 1
        // While the disk is stalled, keep trying to transfer leadership. Raft aborts an unfinished
        // transfer after one election timeout.
        if ticksWithoutReceipt.isMultiple(of: limits.stalledWriteTicks) { handOver() }
    }

    /// Campaigns immediately instead of waiting for the election timeout. With pre-vote, voters
    /// that have an active leader ignore the request, so a healthy leader is not deposed.
    package mutating func campaign() { raft.step(.campaign) }

    /// Sets whether this replica is prevented from campaigning. See `Event.holdBack`.
    package mutating func holdBack(_ isHeld: Bool) { raft.step(.holdBack(isHeld)) }

    /// Handles a message from a peer. Pass snapshot messages to `receiveSnapshot` instead.
    /// - Returns: The core's refusal, if any. After `.lostEntry` the caller must stop the node. The
    ///   others need no action.
    @discardableResult
    package mutating func receive(_ message: Message) -> Refusal? {
        assert(message.kind != .snapshot, "a snapshot comes with its file")
        guard !isStopped, !isBeyond(message) else { return nil }
        if message.term >= leadership.term {
            if message.kind == .heartbeat { retention.neededAfter = message.rejectHint }
            if message.kind == .append { retention.leaderCommit = message.commit }
        }
        return raft.step(.received(message))
    }

    /// True if `message` appends from the start of the log, but this replica does not know the
    /// group's members yet. The replica could not apply the membership changes in the log. It must
    /// wait for a snapshot, which lists the members.
    private func isBeyond(_ message: Message) -> Bool {
        message.kind == .append && message.index == .zero
            && raft.membership.members.isEmpty
    }

    /// Reports that recent messages to `node` were probably lost.
    package mutating func reportUnreachable(_ node: NodeID) { raft.step(.reportUnreachable(node)) }

    /// Reports that the log has made one `write` durable.
    package mutating func persisted(_ receipt: StorageReceipt) {
        writesUnderWay = max(0, writesUnderWay - 1)
        ticksWithoutReceipt = 0
        raft.step(.persisted(receipt))
        finishInstallation()
    }

    /// Reports that the store has applied all entries through `index`.
    /// - Parameters:
    ///   - index: The last applied index.
    ///   - tickets: How many of the newly applied entries had a local caller waiting for the
    ///     result.
    package mutating func applied(through index: LogIndex, tickets: Int) {
        precondition(index >= applied, "the store goes back")
        precondition(tickets <= inStore, "the store answers more than it was given")
        inStore -= tickets
        applied = index
        raft.step(.applied(index))
        if hasChangedMembership { forgetFirstEntry() }
        releaseReads()
    }

    /// Fails all pending requests and refuses new ones, because the node is stopping. Proposals
    /// that were already passed to the store still get their results.
    package mutating func stop() {
        isStopped = true
        for proposal in proposals { ports.failed(proposal.ticket, .stopping) }
        proposals = []
        proposalBytes = 0
        failPending(.stopping)
        failReads(.stopping)
        failGrantedReads(.stopping)
    }

    // MARK: Views

    package var status: RaftStatus { raft.status }

    /// The entries that are kept in memory.
    package var log: MemoryLog { raft.storage }
    /// The membership currently in effect on this replica.
    package var membership: Configuration { raft.membership }

    /// Whether this replica is the leader, even if it is not yet ready to serve.
    package var leads: Bool { raft.brief.role == .leader }

    /// The highest index that this replica knows to be committed.
    package var commitIndex: LogIndex { raft.brief.commit }

    /// Whether this leader is transferring leadership. It refuses proposals until the transfer
    /// succeeds or fails.
    package var isHandingOver: Bool { leads && raft.successor != nil }

    /// Whether delivery of committed entries is paused until the store reports progress.
    package var waitsForStore: Bool { raft.waitsForApply }

    /// Whether every entry is applied, nothing is held back, and the next `ticks` ticks may come
    /// together. See `RaftCore.isQuiet`.
    package func isQuiet(for ticks: Int) -> Bool {
        raft.brief.lastIndex == applied && writesUnderWay == 0 && notices.isEmpty
            && unwritten == nil && raft.isQuiet(for: ticks)
    }

    /// The last entry that the store has applied.
    package var appliedIndex: LogIndex { applied }

    /// This replica's view of the group's leadership.
    package var currentLeadership: Leadership { leadership }
}

extension RaftCore {
    /// Whether an entry of the current term has been applied. Only then may the leader assign
    /// timestamps and serve reads.
    var hasAppliedInTerm: Bool {
        let brief = brief
        return storage.term(at: brief.applied) == brief.term
    }

    /// Whether an entry of the current term is committed. The leader's commit index then covers
    /// everything that earlier leaders committed.
    var hasCommittedInTerm: Bool {
        let brief = brief
        return storage.term(at: brief.commit) == brief.term
    }
}
