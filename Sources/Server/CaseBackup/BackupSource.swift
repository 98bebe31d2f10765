import Dispatch
import Primitives
import RaftCore
import ShardRuntime
import Synchronization

/// The interface through which the backup reads from a running replica.
package protocol BackupSource: Sendable {
    var group: GroupID { get }
    var storedMachine: any StoredMachine { get }
    var leads: Bool { get }
    func read(reply: @escaping @Sendable (ReplicaFailure?) -> Void)
    func inspectLog(_ body: @escaping @Sendable (MemoryLog) -> Void)
    var log: LogWriter { get }
    func keep(_ unshipped: (after: LogIndex, bytesMax: Int)?)
}

extension ReplicaHost: BackupSource where Machine: StoredMachine {
    package var storedMachine: any StoredMachine { machine }
    package var leads: Bool { leadership.isReady && leadership.leader == node }
}

extension [any BackupSource] {
    /// Returns the replicas that a quorum confirms as leaders. Their stores then hold every entry
    /// that was acknowledged before this call.
    func confirmedLeaders() -> Self {
        let confirmed = Mutex<Self>([])
        let pending = DispatchGroup()
        for replica in self where replica.leads {
            pending.enter()
            replica.read { failure in
                if failure == nil { confirmed.withLock { $0.append(replica) } }
                pending.leave()
            }
        }
        // Wait with a timeout, so that a Raft group without a quorum does not block the backup of
        // the other groups.
        _ = pending.wait(timeout: .now() + BackupLimits.replicaSecondsMax)
        return confirmed.withLock { $0 }
    }
}

extension BackupSource {
    /// Returns the entries after `index` through `last`, limited to `BackupLimits.segmentBytes`.
    /// Returns an empty array if the log no longer has them.
    func entries(after index: LogIndex, through last: LogIndex) throws -> [LogEntry] {
        let page = Mutex<[LogEntry]?>(nil)
        let done = DispatchSemaphore(value: 0)
        let reply: @Sendable ([LogEntry]?) -> Void = { entries in
            page.withLock { $0 = entries }
            done.signal()
        }
        inspectLog { [self] memory in
            let (bytesMax, end) = (BackupLimits.segmentBytes, min(last, memory.memoryBase.index))
            // A restart leaves the applied entries of a large log on disk.
            if index >= memory.base.index, index < end {
                return log.read(group, index.next...end, bytesMax: bytesMax, reply: reply)
            }
            reply(memory.entries(from: index.next, through: last, bytesMax: UInt64(bytesMax)))
        }
        guard done.wait(timeout: .now() + BackupLimits.replicaSecondsMax) == .success else {
            throw BackupError("\(group) is too busy to be read")
        }
        return page.withLock { $0 } ?? []
    }
}
