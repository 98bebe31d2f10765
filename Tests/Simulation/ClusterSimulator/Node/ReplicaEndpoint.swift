import CaseStore
import NIOCore
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ShardRuntime

/// The simulator's interface for inspecting and controlling a replica of any group. Do not use it
/// from the replica's own event loop.
protocol ReplicaEndpoint: AnyObject, ReplicaReceiver {
    var group: GroupID { get }
    var isRunning: Bool { get }
    /// The current Raft status.
    var view: RaftStatus { get }
    var appliedIndex: LogIndex { get }
    var leadership: Leadership { get }
    /// The number of times the replica transferred leadership back to the preferred leader.
    var leaderReturns: UInt64 { get }
    /// Whether the replica is giving up leadership because its disk has been full for too long.
    var givesWay: Bool { get }
    /// Makes the store apply all deferred entries.
    func bringUp()
    func tick(_ number: Int)
    func change(_ change: ConfigurationChange, _ reply: @escaping (ReplicaFailure?) -> Void)
    func transfer(to node: NodeID)
    /// Transfers leadership to the most up-to-date voter.
    func handOver()
    /// Gives up leadership. Until the process exits, the replica also avoids becoming leader again.
    func resign()
    func checksum() throws(StoreError) -> SHA256Digest
    /// Releases pending callbacks, because they retain the replica.
    func end()
}

extension ReplicaHost: ReplicaEndpoint {
    var isRunning: Bool { state.value != nil }

    private var now: ReplicaLoopState {
        guard let cell = state.value else { preconditionFailure("\(group) does not run") }
        return cell.state
    }

    var view: RaftStatus { now.driver.status }
    var appliedIndex: LogIndex { machine.applied.index }
    var leaderReturns: UInt64 { now.driver.leaderReturns }
    var givesWay: Bool { now.driver.leads && now.ticksFull % Self.fullTicks == Self.fullTicksMin }

    func change(_ change: ConfigurationChange, _ reply: @escaping (ReplicaFailure?) -> Void) {
        let reply = OneThread(reply)
        changeMembership(change) { result in
            if case .failure(let failure) = result {
                reply.value(failure)
            } else {
                reply.value(nil)
            }
        }
    }

    func bringUp() { ports.bringStoreUp(olderThan: 0) }

    func transfer(to node: NodeID) { transferLeadership(to: node) { _ in } }

    func checksum() throws(StoreError) -> SHA256Digest {
        guard let file = machine.file else { preconditionFailure("each has a file") }
        return try file.replicaChecksum()
    }

    func end() {
        ports.link.cut()
        inbox.withLock { $0.inputs = [] }
        state.value = nil
    }
}

extension GroupRoute {
    /// Calls `propose` with a non-Sendable callback that runs on the simulator's thread.
    func ask(
        _ command: Machine.Command,
        within time: TimeAmount? = nil,
        _ reply: @escaping (Outcome) -> Void
    ) {
        let reply = OneThread(reply)
        propose(command, within: time) { reply.value($0) }
    }
}
