import NIOCore
import Primitives
import Synchronization

/// Ticks all replicas of a node from a single timer.
///
/// The heartbeats of all groups are therefore sent together. While all replicas rest, they share
/// one frame per peer, and the timer skips the ticks between two heartbeats. Once they have
/// rested for a while, it also pauses after each heartbeat. To Raft, that is a slower clock.
package final class ReplicaTicker: Sendable {
    /// The length of a tick.
    ///
    /// With `electionTicks` at 16, the election timeout is 400 to 800 ms. A group thus has a new
    /// leader after about half a second, or within 1.6 s after one split vote. Ticks are short
    /// because followers that time out in the same tick tend to split the vote. For two followers,
    /// that chance is 1 in 16.
    package static let milliseconds: Int64 = 25
    /// Ticks between heartbeats: 100 ms, so that three in a row may be lost or late.
    package static let heartbeatTicks = 4
    /// The minimum election timeout (400 ms). The actual timeout is random, and less than twice the
    /// minimum.
    ///
    /// The minimum is ten times the delay that a slow disk or busy CPU usually adds to a heartbeat.
    /// If a follower still times out too early, pre-vote keeps it from deposing the leader.
    package static let electionTicks = 16
    /// After startup, the preferred leader campaigns at this interval (100 ms). The first attempt
    /// usually reaches the peers. If not, three more fit in before any other replica's election
    /// timeout.
    static let firstStandTicks = 4
    /// The node is idle once all its replicas have rested for this many heartbeats (ten seconds).
    static let idleBeats = 100
    /// An idle node's ticks stand still this long after each heartbeat, in milliseconds. Its
    /// heartbeats are then half of the election timeout apart for a follower that is not idle.
    static let idlePause: Int64 = 100

    private struct State {
        var replicas: [ReplicaLink] = []
        /// The replicas' event loops, each once.
        var loops: [any EventLoop] = []
        var ticks = 0
        /// The monotonic time of the last tick and its pause, if all replicas were resting then.
        var asleepSince: Int64?
        /// The heartbeats in a row at which all replicas were resting, up to `idleBeats`.
        var restedBeats = 0

        var pause: Int64 { restedBeats == idleBeats ? idlePause : 0 }
    }

    /// Holds back the heartbeats, and returns the function that sends them. It may be unset.
    package let holdHeartbeats = Callback<@Sendable () -> @Sendable () -> Void>()
    private let timer: AlignedTimer
    private let state = Mutex(State())

    /// Begins to tick on `eventLoop`.
    package init(eventLoop: any EventLoop, node: NodeID) {
        timer = AlignedTimer(on: eventLoop, node: node)
        timer.start { [weak self] in self?.tick() }
    }

    /// Whether leaders send heartbeats in this tick.
    static func isBeat(_ tick: Int) -> Bool { tick.isMultiple(of: heartbeatTicks) }

    /// The next tick in which leaders send heartbeats.
    static func beat(after tick: Int) -> Int { (tick / heartbeatTicks + 1) * heartbeatTicks }

    /// Starts delivering ticks to a replica.
    package func add<Machine: StateMachine>(_ replica: ReplicaHost<Machine>) {
        replica.ports.link.whenWoken { [timer] in timer.fire(within: Self.milliseconds) }
        state.withLock { state in
            state.replicas.append(replica.ports.link)
            if !state.loops.contains(where: { $0 === replica.eventLoop }) {
                state.loops.append(replica.eventLoop)
            }
        }
        timer.fire(within: Self.milliseconds)
    }

    /// Stops ticking and releases the replicas. Used when the node fails to start.
    package func abandon() {
        let replicas = state.withLock { $0.replicas }
        stop()
        for replica in replicas { replica.cut() }
    }

    /// Stops the timer. A tick that is already in progress may still be delivered.
    package func stop() {
        timer.stop()
        state.withLock { $0.replicas = [] }
    }

    /// - Returns: The milliseconds between ticks from now on.
    private func tick() -> Int64 {
        let now = SystemClock.monotonicMilliseconds()
        let (replicas, loops, number, allRest, pause) = state.withLock { state in
            let allRest = state.replicas.allSatisfy(\.isResting)
            if !allRest { state.replicas.removeAll(where: \.isCut) }
            let beat = Self.beat(after: state.ticks)
            if let since = state.asleepSince {
                let passed = Int((now - since + Self.milliseconds / 2) / Self.milliseconds)
                state.ticks = allRest ? beat : min(beat, state.ticks + max(1, passed))
            } else {
                state.ticks += 1
            }
            state.restedBeats = allRest ? min(state.restedBeats + 1, Self.idleBeats) : 0
            state.asleepSince = allRest ? now + state.pause : nil
            return (state.replicas, state.loops, state.ticks, allRest, state.pause)
        }
        let release = allRest ? holdHeartbeats.value?() : nil
        for replica in replicas { replica.tick(number, pause: pause) }
        if let release {
            // Each loop would otherwise send its own frames, and each frame wakes a peer.
            let waiting = Countdown(loops.count + 1)
            let finish: @Sendable () -> Void = { if waiting.isLast() { release() } }
            for loop in loops { loop.execute(finish) }
            finish()
        }
        return allRest ? Int64(Self.heartbeatTicks) * Self.milliseconds + pause : Self.milliseconds
    }
}
