import ClusterPrimitives
import CoordinatorCore
import Logging
import NIOCore
import ReplicaDriver
import Synchronization

/// Looks at the other nodes, at their clocks most of all: time is their median. Before it has seen most of them this
/// node does not stand for election, and while its own is off it hands over what it leads. From what the others say of
/// themselves it finds to whom leadership may be given (`TransferTargets`).
///
/// Rejected: that a node whose clock is off does not stand either. What it stamps is the median all the same, and
/// where another node is away it may be the only one whose log is complete.
package final class ClockExchange: Sendable {
    /// Between two looks at each node, in milliseconds: a clock that was set wrong leads for a second or two.
    package static let milliseconds: Int64 = 1_000
    /// Between two looks until the first verdict, in milliseconds: the node can't lead before.
    static let firstMilliseconds: Int64 = 100

    private struct State {
        var task: RepeatedTask?
        var lookedAt: Int64?
        /// A majority of the clocks has been seen once.
        var hasCompared = false
        var isOff = false
        var offset = TimeSpan(milliseconds: 0)
        /// What the others said of themselves in the last round.
        var standings: [NodeID: Standing] = [:]
    }

    /// The part of a node's answer that says whom it hears, and whether it may lead.
    private struct Standing {
        var takesLeadership: Bool
        var hears: Set<NodeID>
    }

    /// One look at every node. The last answer judges: while one node's clock is read anew and another's was
    /// read before, a step of all clocks together would look like one of this node's alone.
    private final class Round: Sendable {
        private let waiting: Atomic<Int>

        init(of count: Int) { waiting = Atomic(count) }

        /// - Returns: whether this was the last one.
        func isOver() -> Bool { waiting.subtract(1, ordering: .relaxed).newValue == 0 }
    }

    private let node: NodeID
    private let peers: any PeerClient
    private let system: SystemMachine
    private let clock: SystemClock
    private let handOver: @Sendable () -> Void
    private let watch = ClockWatch()
    private let transferTargets: TransferTargets
    private let logger: Logger
    private let state = Mutex(State())

    /// `system` has the members, and `handOver` gives away whatever this node leads.
    package init(
        node: NodeID,
        peers: any PeerClient,
        system: SystemMachine,
        clock: SystemClock,
        transferTargets: TransferTargets,
        logger: Logger,
        handOver: @escaping @Sendable () -> Void
    ) {
        self.node = node
        self.peers = peers
        self.system = system
        self.clock = clock
        self.transferTargets = transferTargets
        self.logger = logger
        self.handOver = handOver
    }

    package func start(on eventLoop: any EventLoop) {
        let time = TimeAmount.milliseconds(Self.firstMilliseconds)
        let task = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: time) {
            [weak self] _ in
            self?.tick()
        }
        state.withLock { $0.task = task }
    }

    package func stop() {
        let task = state.withLock { state in
            defer { state.task = nil }
            return state.task
        }
        task?.cancel()
    }

    /// How far the members' median is ahead of this machine's clock, as of the last look.
    package var offset: TimeSpan { state.withLock { $0.offset } }

    /// All that take part: most of them vote in most groups.
    private var voters: [NodeID] {
        let members = system.state
        return members.nodesForReplicas.filter { members.hasTakenPart($0) }
    }

    private func tick() {
        guard voters.count > 1 else { return beAlone() }
        let now = clock.machine.monotonicMilliseconds()
        let isDue = state.withLock { state in
            let pause = state.hasCompared ? Self.milliseconds : Self.firstMilliseconds
            let isDue = state.lookedAt.map { now - $0 >= pause } ?? true
            if isDue { state.lookedAt = now }
            // Within the lock, as `follow` is: whoever has compared meanwhile must not be made to wait again.
            if !state.hasCompared { clock.awaitComparison() }
            return isDue
        }
        if isDue { look() }
    }

    /// A node alone has nobody to compare with.
    private func beAlone() {
        clock.followNobody()
        transferTargets.set([])
        state.withLock { state in
            state.hasCompared = false
            state.isOff = false
            state.offset = TimeSpan(milliseconds: 0)
        }
    }

    private func look() {
        let others = peers.peers
        let round = Round(of: others.count)
        for peer in others {
            peers.look(at: peer, within: .milliseconds(Self.milliseconds)) { [weak self] look in
                guard let self else { return }
                note(look, of: peer)
                if let look {
                    watch.take(
                        ClockReading(
                            node: peer,
                            peerWall: look.wall,
                            wall: clock.machine.wall(),
                            sentAt: look.sentAt,
                            receivedAt: look.receivedAt
                        )
                    )
                }
                if round.isOver() || !state.withLock({ $0.hasCompared }) { judge() }
            }
        }
    }

    private func note(_ look: PeerLook?, of peer: NodeID) {
        let standing = look.map {
            Standing(takesLeadership: $0.takesLeadership, hears: Set($0.hears))
        }
        state.withLock { $0.standings[peer] = standing }
    }

    /// Leadership given to a node that some others can't hear would cut those off.
    private func mayLead(_ node: NodeID) -> Bool {
        guard let standing = state.withLock({ $0.standings[node] }) else { return false }
        let heard = Set(peers.alive).subtracting([node])
        return standing.takesLeadership && heard.isSubset(of: standing.hears)
    }

    private func judge() {
        let voters = voters
        guard voters.count > 1 else { return }
        let (wall, monotonic) = (clock.machine.wall(), clock.machine.monotonicMilliseconds())
        let verdict = verdict(voters, wall, monotonic)
        let isOff = if case .off = verdict { true } else { false }
        switch verdict {
        // What was followed last holds on; with nothing to hold on to there is one guess.
        case .unsettled(let clocks):
            transferTargets.set([])
            guard !state.withLock({ $0.hasCompared }) else { return }
            let floor = clock.floor
            guard let guess = ClockJudge.guess(among: clocks, wall: wall, floor: floor) else {
                return
            }
            state.withLock { state in
                clock.follow(median: guess, wall: wall, monotonic: monotonic)
                (state.offset, state.hasCompared) = (guess, true)
            }
        case .sound(let median), .off(let median):
            let right = watch.agreeing(with: median, wall: wall, monotonic: monotonic)
            transferTargets.set(right.filter { mayLead($0) })
            let hasChanged = state.withLock { state in
                defer { state.isOff = isOff }
                clock.follow(median: median, wall: wall, monotonic: monotonic)
                (state.offset, state.hasCompared) = (median, true)
                return state.isOff != isOff
            }
            if hasChanged { report(isOff, median) }
        // Then no group has a quorum here; what was seen last holds on.
        case .unknown: transferTargets.set([])
        }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.ignoresWrongClock.isOn { return }
        #endif
        if isOff { handOver() }
    }

    /// By all members; where most of them are away, by the voters of a group that can go on without them.
    private func verdict(
        _ voters: [NodeID],
        _ wall: Timestamp,
        _ monotonic: Int64
    ) -> ClockVerdict {
        let groups = system.state.shardMap.lazy.map(\.voters)
            .filter { [node] in $0.contains(node) }
        let verdicts = ([voters] + groups).lazy.map { [self] in
            watch.verdict(own: node, voters: $0, wall: wall, monotonic: monotonic)
        }
        return ClockVerdict.best(of: verdicts)
    }

    private func report(_ isOff: Bool, _ median: TimeSpan) {
        if isOff {
            logger.error(
                "this node's clock is wrong: it leads nothing until it is right again",
                metadata: ["others-ahead-by": "\(median)"]
            )
        } else {
            logger.notice("this node's clock agrees with the others' again")
        }
    }
}
