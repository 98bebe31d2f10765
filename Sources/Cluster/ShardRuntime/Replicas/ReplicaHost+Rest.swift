import Primitives
import RaftCore
import ReplicaDriver
import Synchronization

/// A replica with nothing in flight *rests*: it runs once per heartbeat, and not at every tick and
/// message. Raft still gets every tick and message, in their order, so it counts the same timeouts.
extension ReplicaHost {
    /// A follower of an idle node wakes at the first heartbeat's tick after this silence of its
    /// leader, in milliseconds. The idle pauses thus delay an election by at most two of them.
    private static var idleSilenceMax: Int64 { 300 }

    /// Begins or ends the rest. It begins only at a heartbeat's tick, so that a busy replica does
    /// not stop the ticker between two commands.
    func updateRest(_ state: inout ReplicaLoopState, hasTicked: Bool) {
        guard state.isResting || hasTicked && ReplicaTicker.isBeat(state.tick) else { return }
        let isResting =
            state.waiting.isEmpty && state.ticksFull == 0 && !state.isResigning && !state.isStopped
            && state.driver.isQuiet(for: ReplicaTicker.beat(after: state.tick) - state.tick)
            && !(state.isIdle && silentMilliseconds ?? 0 > Self.idleSilenceMax)
        let position = SnapshotID(
            index: state.driver.appliedIndex,
            term: state.driver.currentLeadership.term
        )
        inbox.withLock { $0.restingAt = isResting ? position : nil }
        if state.isResting != isResting { ports.link.setResting(isResting) }
        state.isResting = isResting
    }

    /// Passes the ticks that a resting replica has skipped before `time`, in monotonic milliseconds.
    func catchUp(to time: Int64, _ state: inout ReplicaLoopState) {
        guard state.isResting else { return }
        let passed = Int((time - state.tickedAt) / ReplicaTicker.milliseconds)
        passTicks(
            through: min(state.tick + passed, ReplicaTicker.beat(after: state.tick) - 1),
            &state
        )
    }

    /// Drops as many skipped ticks as the tick `number` is late. A starved process gets few ticks
    /// while it is awake, and must not suspect its peers sooner because it rests.
    func dropStalledTicks(before number: Int, _ state: inout ReplicaLoopState) {
        guard state.isResting else { return }
        let passed = Int((monotonic - state.tickedAt) / ReplicaTicker.milliseconds)
        let late = max(0, passed - (number - state.tick))
        state.tick = min(state.tick + late, number - 1)
    }

    /// Leaves a message in the inbox until the next tick, if it tells a resting replica nothing
    /// new. The response to a heartbeat then shares a frame with this node's own heartbeats.
    /// - Returns: False if the message must be handled now.
    func postpone(_ message: Message) -> Bool {
        guard message.isPlainHeartbeat else { return false }
        let isHeartbeat = message.kind == .heartbeat
        let now = monotonic
        let isPostponed = inbox.withLock { inbox in
            guard let position = inbox.restingAt, message.term == position.term else {
                return false
            }
            // A second heartbeat does not wait, so that late ticks can't cost the leader its quorum.
            guard !isHeartbeat || message.index == position.index && inbox.inputs.isEmpty else {
                return false
            }
            inbox.inputs.append(.postponed(message, at: now))
            return true
        }
        if isPostponed, isHeartbeat { noteLeaderContact(at: now, committed: message.index) }
        return isPostponed
    }
}

extension Message {
    /// Whether this is a heartbeat or its response, and has no context, for which reads would wait.
    var isPlainHeartbeat: Bool {
        (kind == .heartbeat || kind == .heartbeatResponse) && context.isEmpty
    }
}
