import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog
import Synchronization

/// Runs one replica on its event loop. It collects inputs from any thread, timestamps commands and
/// runs the `ReplicaDriver`.
///
/// Inputs that arrive while the loop is busy are processed as a batch, with one thread hop, one
/// proposal to the core and one write.
package final class ReplicaHost<Machine: StateMachine>: Sendable {
    /// The result of a proposed command.
    package typealias Outcome = Result<Machine.Answer, ReplicaFailure>
    /// Receives the result of a command.
    package typealias CommandReply = @Sendable (Outcome) -> Void

    /// The maximum number of commands and reads that may wait for a leader to become ready.
    package static var waitingMax: Int { 4_096 }
    /// How long requests wait for a leader in a group with several voters. Most elections finish
    /// within these two seconds. After that, the caller tries another node.
    static var waitingTicksMax: Int { 80 }
    /// The maximum number of commands and reads queued for the event loop, which is a few
    /// milliseconds of work. Further requests are refused as overload on the caller's thread, so a
    /// busy loop cannot delay the refusal.
    static var inboxMax: Int { 16_384 }
    /// The maximum number of peer messages queued for the event loop. Further messages are dropped,
    /// and Raft resends them.
    static var messagesMax: Int { 4_096 }
    /// The delay before an unfinished checkpoint is retried (one second).
    static var checkpointRetryTicks: Int64 { 40 }

    /// How long a leader's disk may be full before it transfers leadership (one second). A
    /// checkpoint often frees space within that time.
    package static var fullTicksMin: Int { 40 }
    /// The interval between a leader's attempts to transfer leadership while its disk stays full
    /// (ten seconds). It keeps leadership from moving constantly if all nodes' disks are full.
    package static var fullTicks: Int { 400 }

    package let group: GroupID
    package let node: NodeID
    package let machine: Machine
    package let eventLoop: any EventLoop
    package let clock: SystemClock
    package let transferTargets: TransferTargets
    package let log: LogWriter
    package let checkpointLane: any Lane
    package let checkpointEntries: UInt64
    package let checkpointTicks: Int64
    package let ports: HostPorts<Machine>
    package let onCheckpoint: (@Sendable (LogPhaseEdge) -> Void)?
    package let meters: ReplicaMeters
    package let observer: (any ReplicaObserver)?
    package let inbox = Mutex(ReplicaInbox())
    package let state: NIOLoopBoundBox<ReplicaLoopCell?>
    let leadershipCell = Mutex(Leadership(term: .zero, leader: nil, isReady: false))
    package let onLeadership: @Sendable (Leadership) -> Void
    let leadershipListener = Callback<@Sendable (Leadership) -> Void>()
    package let onFailure: @Sendable (any Error) -> Void
    let checkpointIndexCell: Mutex<LogIndex>
    /// The time since which applied entries have been waiting for a checkpoint, or nil if none are
    /// waiting.
    let uncoveredSince: Mutex<Int64?>
    /// The monotonic time of the last message from the leader, in milliseconds.
    package let leaderContactAt = Mutex(Int64.min)
    /// Tracks how stale a local read of this store may be.
    package let age: Mutex<Staleness>
    /// The membership to use if the store has never recorded a membership change.
    let foundingConfiguration: Configuration
    /// The initial state, which `start` moves to the event loop.
    private let starting: Mutex<ReplicaLoopState?>

    /// The threads, services and settings that a replica host depends on.
    package struct Environment: Sendable {
        package var eventLoop: any EventLoop
        package var clock: SystemClock
        package var transferTargets: TransferTargets
        package var log: LogWriter
        package var storeLane: any Lane
        package var checkpointLane: any Lane
        /// The serial queue that creates outgoing snapshots and verifies incoming ones. It runs one
        /// job at a time for the whole node.
        package var snapshotLane: any Lane
        /// Limits the outgoing snapshot files of the whole node.
        package var snapshotSlots: SnapshotSlots
        package var peers: any PeerTransport
        package var checkpointEntries: Int
        /// The maximum time between checkpoints while there are newly applied entries.
        package var checkpointMilliseconds: Int
        /// Called when a checkpoint begins and when it ends.
        package var onCheckpoint: (@Sendable (LogPhaseEdge) -> Void)?
        package var meters: ReplicaMeters
        package var observer: (any ReplicaObserver)?
        package var onFailure: @Sendable (any Error) -> Void

        package init(
            eventLoop: any EventLoop,
            clock: SystemClock,
            transferTargets: TransferTargets = TransferTargets(),
            log: LogWriter,
            storeLane: any Lane,
            checkpointLane: any Lane,
            snapshotLane: any Lane,
            snapshotSlots: SnapshotSlots = SnapshotSlots(),
            peers: any PeerTransport = NoPeers(),
            checkpointEntries: Int,
            checkpointMilliseconds: Int,
            onCheckpoint: (@Sendable (LogPhaseEdge) -> Void)? = nil,
            meters: ReplicaMeters = ReplicaMeters(),
            observer: (any ReplicaObserver)? = nil,
            onFailure: @escaping @Sendable (any Error) -> Void
        ) {
            self.eventLoop = eventLoop
            self.clock = clock
            self.transferTargets = transferTargets
            self.log = log
            self.storeLane = storeLane
            self.checkpointLane = checkpointLane
            self.snapshotLane = snapshotLane
            self.snapshotSlots = snapshotSlots
            self.peers = peers
            self.checkpointEntries = checkpointEntries
            self.checkpointMilliseconds = checkpointMilliseconds
            self.onCheckpoint = onCheckpoint
            self.meters = meters
            self.observer = observer
            self.onFailure = onFailure
        }
    }

    /// Creates a replica. Call `start` to run it. `onLeadership` is called on the event loop
    /// whenever leadership changes.
    /// - Throws: An error if the log and the store are inconsistent. The node must not start.
    package init(
        settings: RaftConfiguration,
        limits: DriverLimits,
        recovered: (log: MemoryLog, hardState: HardState),
        machine: Machine,
        environment: Environment,
        onLeadership: @escaping @Sendable (Leadership) -> Void
    ) throws(RaftError) {
        group = settings.group
        node = settings.id
        self.machine = machine
        eventLoop = environment.eventLoop
        clock = environment.clock
        transferTargets = environment.transferTargets
        log = environment.log
        checkpointLane = environment.checkpointLane
        checkpointEntries = UInt64(environment.checkpointEntries)
        checkpointTicks = max(
            1,
            Int64(environment.checkpointMilliseconds) / ReplicaTicker.milliseconds
        )
        onCheckpoint = environment.onCheckpoint
        observer = environment.observer
        meters = environment.meters
        self.onLeadership = onLeadership
        onFailure = environment.onFailure
        let applied = machine.applied
        age = Mutex(Staleness(applied: applied.index))
        foundingConfiguration = recovered.log.configuration
        checkpointIndexCell = Mutex(recovered.log.base.index)
        uncoveredSince = Mutex(
            applied.index > recovered.log.base.index
                ? environment.clock.machine.monotonicMilliseconds() : nil
        )
        state = .makeEmptyBox(eventLoop: environment.eventLoop)
        ports = HostPorts<Machine>(
            group: settings.group,
            node: settings.id,
            machine: machine,
            inFlightMax: limits.proposalsMax,
            environment: environment
        )
        let driver = try ReplicaDriver(
            settings: settings,
            log: recovered.log,
            hardState: recovered.hardState,
            applied: applied.index,
            limits: limits,
            ports: ports
        )
        let initial = ReplicaLoopState(
            driver: driver,
            lastStamp: machine.time,
            // Count at least one entry, so that a checkpoint runs after every restart. It removes
            // any erased data that is still in SQLite's WAL.
            sinceCheckpoint: max(
                1,
                applied.index.rawValue - min(applied.index, recovered.log.memoryBase.index).rawValue
            ),
            lastCheckpointIndex: recovered.log.base.index,
            compactedIndex: recovered.log.base.index
        )
        starting = Mutex(initial)
    }

    /// Starts the replica. A group's only voter campaigns immediately. Any other replica waits for
    /// a message from the leader or for its election timeout.
    package func start() {
        ports.link.connect { [self] in submit($0) }
        eventLoop.execute { [self] in
            var initial = starting.withLock { initial in
                defer { initial = nil }
                return initial
            }
            let membership = initial?.driver.membership
            if let membership, membership.isSingleVoter, membership.voters.contains(node) {
                initial?.driver.campaign()
            }
            initial?.driver.holdBack(!clock.mayLead)
            state.value = initial.map { ReplicaLoopCell($0) }
            // Process the inputs that arrived before the start.
            drain()
        }
    }

    // MARK: Views, from any thread

    /// All serial queues (lanes) whose jobs may access the store's files.
    var storeLanes: [any Lane] { [checkpointLane, ports.snapshots.lane, ports.lane] }

    /// The machine's monotonic time, in milliseconds.
    var monotonic: Int64 { clock.machine.monotonicMilliseconds() }

    /// Sets the listener that is called on the event loop whenever leadership changes. It replaces
    /// any previous listener.
    func whenLeadershipChanges(_ listener: @escaping @Sendable (Leadership) -> Void) {
        leadershipListener.set(listener)
    }

    /// The most recently observed leadership state.
    package var leadership: Leadership { leadershipCell.withLock { $0 } }

    /// The index up to which a checkpoint has made the store durable.
    package var checkpointIndex: LogIndex { checkpointIndexCell.withLock { $0 } }

    /// How long applied entries have been waiting for a checkpoint.
    package var uncoveredMilliseconds: Int64 {
        uncoveredSince.withLock { $0 }.map { max(0, monotonic - $0) } ?? 0
    }

    /// The time since the last message from the group's leader. It is 0 on the leader, and nil if
    /// no such message has ever arrived.
    package var silentMilliseconds: Int64? {
        if leadership.isReady { return 0 }
        let contactAt = leaderContactAt.withLock { $0 }
        guard contactAt != .min else { return nil }
        return max(0, monotonic - contactAt)
    }

    /// Whether the replica started from data on disk, and has not been up to date since. Until
    /// then it may lack acknowledged writes. A new replica never counts: it had none to lose.
    package var isCatchingUpAfterStart: Bool {
        ageMilliseconds == nil && !foundingConfiguration.members.isEmpty
    }

    /// The maximum staleness of a local read, in milliseconds. More recent commits may be missing
    /// from the store, because the leader has not reported them or they are not applied yet. Nil if
    /// the store was never known to be up to date.
    package var ageMilliseconds: Int64? {
        let age = age.withLock { $0.milliseconds(at: monotonic) }
        // Add one tick to allow for entries committed while the leader's heartbeat was in transit.
        return age.map { $0 + ReplicaTicker.milliseconds }
    }
}
