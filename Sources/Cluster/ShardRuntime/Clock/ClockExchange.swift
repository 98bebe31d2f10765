import Logging
import NIOCore
import Primitives
import ReplicaDriver
import Synchronization

/// Polls the other nodes' clocks and uses the median as the cluster time. The responses also
/// determine which nodes may receive leadership (`TransferTargets`), and whether this node's disk
/// was rolled back (`RollbackWatch`).
///
/// This node starts no election until it has sampled a majority of the clocks.
///
/// A node with a wrong clock hands leadership to another node when it can. It is not barred from
/// elections, because it may be the only running node with a complete log. It can lead safely,
/// because its timestamps come from the median.
package final class ClockExchange: Sendable {
    /// The interval between polls of the peers' clocks. It is short enough that a leader with a
    /// wrong clock steps down within a second or two.
    package static let milliseconds: Int64 = 1_000
    /// The polling interval until the first clock comparison succeeds. It is short, because the
    /// node cannot lead until then.
    static let firstMilliseconds: Int64 = 100

    private struct State {
        var timer: AlignedTimer?
        /// True once a majority of the clocks has been sampled.
        var hasCompared = false
        var isOff = false
        var offset = TimeSpan(milliseconds: 0)
        /// The status that each peer reported in the last poll.
        var statuses: [NodeID: PeerStatus] = [:]
    }

    /// A peer's report of whether it accepts leadership and which nodes it can reach.
    private struct PeerStatus {
        var takesLeadership: Bool
        var hears: Set<NodeID>
    }

    private let node: NodeID
    private let peers: any PeerClient
    private let system: any SystemGroupMachine
    private let clock: SystemClock
    private let handOver: @Sendable () -> Void
    private let watch = ClockWatch()
    private let transferTargets: TransferTargets
    private let rollbackWatch: RollbackWatch
    private let logger: Logger
    private let state = Mutex(State())

    /// `system` provides the cluster members. `handOver` transfers leadership of all groups that
    /// this node leads.
    package init(
        node: NodeID,
        peers: any PeerClient,
        system: any SystemGroupMachine,
        clock: SystemClock,
        transferTargets: TransferTargets,
        rollbackWatch: RollbackWatch,
        logger: Logger,
        handOver: @escaping @Sendable () -> Void
    ) {
        self.node = node
        self.peers = peers
        self.system = system
        self.clock = clock
        self.transferTargets = transferTargets
        self.rollbackWatch = rollbackWatch
        self.logger = logger
        self.handOver = handOver
    }

    package func start(on eventLoop: any EventLoop) {
        let timer = AlignedTimer(on: eventLoop, node: node)
        state.withLock { $0.timer = timer }
        // A single node must compare clocks as soon as it has a peer.
        system.listen { [weak self] _ in
            guard self?.state.withLock({ $0.hasCompared }) == false else { return }
            timer.fire(within: Self.firstMilliseconds)
        }
        timer.start { [weak self] in self?.tick() }
    }

    package func stop() { state.withLock { $0.timer.take() }?.stop() }

    /// How far the members' median time was ahead of the local clock at the last poll.
    package var offset: TimeSpan { state.withLock { $0.offset } }

    /// The nodes whose clocks are compared: all members that have started at least once. Each Raft
    /// group has its own voters, so this list only approximates them.
    private var voters: [NodeID] {
        let members = system.state
        return members.nodesForReplicas.filter { members.hasTakenPart($0) }
    }

    /// - Returns: The milliseconds between polls from now on.
    private func tick() -> Int64 {
        guard voters.count > 1 else {
            beAlone()
            return Self.milliseconds
        }
        let hasCompared = state.withLock { state in
            // Call `awaitComparison` while holding the lock. Otherwise a clock comparison could
            // succeed just before the call, which would then mark the clock as unchecked again.
            if !state.hasCompared { clock.awaitComparison() }
            return state.hasCompared
        }
        poll()
        return hasCompared ? Self.milliseconds : Self.firstMilliseconds
    }

    /// Switches to the local clock, because a single node has no other clock to compare with.
    private func beAlone() {
        clock.followNobody()
        transferTargets.set([])
        state.withLock { state in
            state.hasCompared = false
            state.isOff = false
            state.offset = TimeSpan(milliseconds: 0)
        }
    }

    private func poll() {
        let others = peers.peers
        // The comparison waits for the last response, so that old and new readings are not mixed.
        // Otherwise, if all clocks jumped together, the local clock would appear to be wrong.
        let round = Countdown(others.count)
        for peer in others {
            peers.probe(at: peer, within: .milliseconds(Self.milliseconds)) { [weak self] probe in
                guard let self else { return }
                // Check this first, because a compared clock lets the node campaign and be ready.
                if let probe, !rollbackWatch.accept(probe.logPositions, from: peer) { return }
                note(probe, of: peer)
                if let probe {
                    watch.take(
                        ClockReading(
                            node: peer,
                            peerWall: probe.wall,
                            wall: clock.machine.wall(),
                            sentAt: probe.sentAt,
                            receivedAt: probe.receivedAt
                        )
                    )
                }
                if round.isLast() || !state.withLock({ $0.hasCompared }) { evaluate() }
            }
        }
    }

    private func note(_ probe: PeerProbe?, of peer: NodeID) {
        let status = probe.map {
            PeerStatus(takesLeadership: $0.takesLeadership, hears: Set($0.hears))
        }
        state.withLock { $0.statuses[peer] = status }
    }

    /// Returns whether leadership may be transferred to `node`. The node must accept leadership and
    /// reach every peer that this node reaches, so that no follower loses contact with its leader.
    private func mayLead(_ node: NodeID) -> Bool {
        guard let status = state.withLock({ $0.statuses[node] }) else { return false }
        let reachable = Set(peers.alive).subtracting([node])
        return status.takesLeadership && reachable.isSubset(of: status.hears)
            && system.state.drainedNode != node
    }

    private func evaluate() {
        let voters = voters
        guard voters.count > 1 else { return }
        let (wall, monotonic) = (clock.machine.wall(), clock.machine.monotonicMilliseconds())
        let verdict = verdict(voters, wall, monotonic)
        let isOff = if case .off = verdict { true } else { false }
        switch verdict {
        // No majority of the clocks agrees on the time. Keep using the result of the last
        // comparison. If there is none, guess the time, and again if a log disproves the guess.
        case .unsettled(let clocks):
            transferTargets.set([])
            guard !state.withLock({ $0.hasCompared }) || clock.hasGuessedWrong else { return }
            let floor = clock.floor
            guard let guess = ClockSkewCheck.guess(among: clocks, wall: wall, floor: floor) else {
                return
            }
            state.withLock { state in
                clock.follow(median: guess, wall: wall, monotonic: monotonic, isGuess: true)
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
        // Too few peers responded to check the clock, so leave it as it is. Without those peers,
        // none of this node's Raft groups has a quorum anyway.
        case .unknown: transferTargets.set([])
        }
        #if CASECLUSTER_FAULTS
        if DeliberateFault.ignoresWrongClock.isOn { return }
        #endif
        // Transfer leadership away if this node's clock is wrong or an admin has drained the node.
        // A drained node may still win elections, so that draining never leaves a group without a
        // leader.
        if isOff || system.state.drainedNode == node { handOver() }
    }

    /// Compares the local clock with the clocks of all members. If most members are unreachable,
    /// compares it only with the voters of a Raft group that still has a quorum.
    private func verdict(
        _ voters: [NodeID],
        _ wall: Timestamp,
        _ monotonic: Int64
    ) -> ClockSkewResult {
        let groups = system.state.shardMap.map(\.voters)
            .filter { [node] in $0.contains(node) }
        let verdicts = ([voters] + groups).lazy.map { [self] in
            watch.verdict(own: node, voters: $0, wall: wall, monotonic: monotonic)
        }
        return ClockSkewResult.best(of: verdicts)
    }

    private func report(_ isOff: Bool, _ median: TimeSpan) {
        if isOff {
            logger.error(
                "clock skew is too large: this node gives up leadership until its clock is corrected",
                metadata: ["others-ahead-by": "\(median)"]
            )
        } else {
            logger.notice("clock skew is back within limits")
        }
    }
}
