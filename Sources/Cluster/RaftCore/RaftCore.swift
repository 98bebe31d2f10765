import Primitives

/// The Raft algorithm for one replica of one group. It consumes events and produces effects. It
/// uses no I/O, clock or threads, and its only source of randomness is seeded.
///
/// Invariants, each asserted where it could break:
/// - The commit index never decreases, and never exceeds what a quorum has made durable.
/// - An entry of an older term is committed only through a later entry of the leader's term.
/// - A replica votes at most once per term, and sends no vote or acknowledgement before it is
///   durable.
/// - A candidate becomes leader only after its own vote is durable. Otherwise it could lead the
///   same term again after a crash, and create two different entries with the same term and index.
///
/// Source: Ongaro and Ousterhout's paper, Ongaro's thesis, and the behaviour specified by the test
/// scripts of etcd's raft library.
package struct RaftCore: Sendable {
    let settings: RaftConfiguration
    var random: SeededGenerator
    /// True if the replica started without a membership, to join its group. Its node may have held
    /// an earlier replica of the group, whose acknowledgements a late heartbeat can still name.
    let startedEmpty: Bool

    var log: RaftLog
    var term: Term
    var vote: NodeID
    var lead = NodeID.none
    var role = RaftRole.follower

    var configuration: Configuration
    var progress: ProgressTable
    /// The votes received in the current election. It is never iterated, so its order does not
    /// affect determinism.
    var votes: [NodeID: Bool] = [:]

    /// Whether this replica must not campaign. See `Event.holdBack`.
    var isHeldBack = false

    /// Ticks since the last election or the last message from the leader.
    var electionElapsed = 0
    var heartbeatElapsed = 0
    /// The node-wide tick counter, if the driver supplies one. It makes all leaders on the node
    /// send heartbeats in the same tick. If it stays 0, heartbeats are timed from the election.
    package var tickNumber = 0
    var electionTimeout: Int

    /// The target of the last automatic leadership transfer. The next attempt picks another voter.
    var lastAsked = NodeID.none
    var transferee = NodeID.none
    /// The leader accepts no new membership change until this index is applied.
    var pendingChangeIndex = LogIndex.zero
    /// The index of the first entry that this leader appended outside joint consensus. Once that
    /// entry is committed, a quorum durably knows that the last membership change is complete. See
    /// `RaftStatus.isMembershipSettled`.
    var settlingIndex = LogIndex.zero
    /// Membership changes up to this index have taken effect.
    var changesAppliedThrough = LogIndex.zero
    /// Membership changes given to the driver but not yet applied, oldest first.
    var changesApplying: [LogEntry] = []
    /// Payload bytes in the leader's log that are not applied yet.
    var uncommittedBytes: UInt64 = 0
    var reads = ReadRounds()

    // Output buffered for the next `takeEffects`.
    var messages: [Message] = []
    var messagesAfterWrite: [Message] = []
    var readStates: [ReadState] = []
    var wantsSnapshot = false
    var loads: [EntryLoad] = []
    var takenSoftState: SoftState
    var takenHardState: HardState
    /// The storage writes that have not been confirmed yet, oldest first.
    var writes: [StorageWrite] = []

    /// Starts a replica from its durable state.
    /// - Parameters:
    ///   - settings: The limits and timeouts.
    ///   - storage: The log, and the membership at `applied`.
    ///   - hardState: The last persisted hard state, or an empty one for a new replica.
    ///   - applied: The last index that the state machine has applied.
    /// - Throws: An error if the settings or the durable state are inconsistent. The node must not
    ///   start.
    package init(
        configuration settings: RaftConfiguration,
        storage: MemoryLog,
        hardState: HardState = HardState(),
        applied: LogIndex = .zero
    ) throws(RaftError) {
        try settings.check()
        guard storage.configuration.isValid else { throw .invalidConfiguration }
        guard hardState.commit <= storage.lastIndex else {
            throw .commitBeyondLog(commit: hardState.commit, lastIndex: storage.lastIndex)
        }
        guard applied <= storage.lastIndex else {
            throw .appliedBeyondLog(applied: applied, lastIndex: storage.lastIndex)
        }
        guard applied >= storage.memoryBase.index else {
            throw .appliedBehindLog(applied: applied, firstIndex: storage.firstIndex)
        }
        self.settings = settings
        startedEmpty = storage.configuration.members.isEmpty
        random = SeededGenerator(seed: settings.seed)
        log = RaftLog(storage: storage, applyingBytesMax: settings.committedBytesMax)
        // The stored commit index may lag, because it is written lazily. Every applied entry is
        // known to be committed.
        log.resume(committed: max(hardState.commit, applied), applied: applied)
        term = hardState.term
        vote = hardState.vote
        #if CASECLUSTER_FAULTS
        if DeliberateFault.forgetsVoteOnRestart.isOn { vote = .none }
        #endif
        configuration = storage.configuration
        progress = ProgressTable(
            inflightMessagesMax: settings.inflightMessagesMax,
            inflightBytesMax: settings.inflightBytesMax
        )
        electionTimeout = settings.electionTicks
        changesAppliedThrough = log.applied
        takenSoftState = SoftState(lead: .none, role: .follower)
        takenHardState = HardState(term: term, vote: vote, commit: log.committed)
        rebuildProgress()
        becomeFollower(term: term, lead: .none)
    }

    /// This replica's node.
    package var id: NodeID { settings.id }

    /// The in-memory log that the core reads. The driver appends entries to it, installs snapshots
    /// and compacts it. See `Effects`.
    package var storage: MemoryLog {
        get { log.storage }
        // Modify in place, because a setter would copy the whole in-memory log.
        _modify { yield &log.storage }
    }

    var softState: SoftState { SoftState(lead: lead, role: role) }

    var hardState: HardState { HardState(term: term, vote: vote, commit: log.committed) }

    /// Processes one event.
    ///
    /// No message from a peer can make this trap. It traps only if the driver violates the contract
    /// of `.applied` or of the storage.
    /// - Returns: The reason if the event was refused, otherwise nil.
    @discardableResult
    package mutating func step(_ event: Event) -> Refusal? {
        switch event {
        case .tick:
            tick()
        case .campaign:
            campaignIfAllowed(settings.preVote ? .preElection : .election)
        case .propose(let payloads):
            return propose(payloads.map { LogEntry(term: .zero, index: .zero, payload: $0) })
        case .proposeConfigurationChange(let change):
            return propose([LogEntry(change)])
        case .received(let message):
            return receive(message)
        case .persisted(let receipt):
            return persisted(receipt)
        case .applied(let index):
            applied(index)
        case .readIndex(let context):
            return readIndex(from: id, context: context)
        case .transferLeadership(let target):
            return transferLeadership(to: target)
        case .reportUnreachable(let peer):
            peerUnreachable(peer)
        case .reportSnapshot(let peer, let arrived):
            snapshotReported(peer, arrived: arrived)
        case .loaded(let entries, let peer):
            if role == .leader { sendAppend(to: peer, evenEmpty: false, loaded: entries) }
        case .forgetLeader:
            forgetLeader()
        case .holdBack(let isHeld):
            isHeldBack = isHeld
        }
        return nil
    }

    // MARK: Sending

    /// Queues a message that can be sent without waiting for a storage write.
    mutating func send(_ message: Message) {
        assert(message.to != id, "a replica speaks to itself through its log only")
        messages.append(stamped(message))
    }

    /// Queues a message that is held until all current state is durable. Used for votes and
    /// acknowledgements, including those addressed to this replica itself.
    mutating func sendAfterWrite(_ message: Message) {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.acknowledgesBeforeDurable.isOn, message.to != id {
            return messages.append(stamped(message))
        }
        #endif
        messagesAfterWrite.append(stamped(message))
    }

    private func stamped(_ message: Message) -> Message {
        var message = message
        if message.from == .none { message.from = id }
        if message.term == .zero, !message.kind.isTermless { message.term = term }
        return message
    }
}

extension LogEntry {
    /// Creates the entry that proposes a membership change.
    init(_ change: ConfigurationChange) {
        self.init(
            term: .zero,
            index: .zero,
            kind: .configurationChange,
            payload: change.encodedBytes
        )
    }
}
