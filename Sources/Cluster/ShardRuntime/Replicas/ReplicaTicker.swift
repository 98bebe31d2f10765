import NIOCore
import Synchronization

/// Ticks all replicas of a node from a single timer.
///
/// The heartbeats of all groups are therefore sent together, in one frame per peer.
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

    private struct State {
        var replicas: [ReplicaLink] = []
        var task: RepeatedTask?
        var ticks = 0
    }

    private let state = Mutex(State())

    /// Begins to tick on `eventLoop`.
    package init(eventLoop: any EventLoop) {
        let task = eventLoop.scheduleRepeatedTask(
            initialDelay: .milliseconds(Self.milliseconds),
            delay: .milliseconds(Self.milliseconds)
        ) { [weak self] _ in
            self?.tick()
        }
        state.withLock { $0.task = task }
    }

    /// Starts delivering ticks to a replica.
    package func add<Machine: StateMachine>(_ replica: ReplicaHost<Machine>) {
        state.withLock { $0.replicas.append(replica.ports.link) }
    }

    /// Stops ticking and releases the replicas. Used when the node fails to start.
    package func abandon() {
        let replicas = state.withLock { $0.replicas }
        stop()
        for replica in replicas { replica.cut() }
    }

    /// Stops the timer. A tick that is already in progress may still be delivered.
    package func stop() {
        let task = state.withLock { state in
            state.replicas = []
            defer { state.task = nil }
            return state.task
        }
        task?.cancel()
    }

    private func tick() {
        let (replicas, number) = state.withLock { state in
            state.ticks += 1
            return (state.replicas, state.ticks)
        }
        for replica in replicas { replica.submit?(.tick(number)) }
        guard replicas.contains(where: \.isCut) else { return }
        state.withLock { $0.replicas.removeAll(where: \.isCut) }
    }
}
