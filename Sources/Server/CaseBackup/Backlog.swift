import Primitives
import RaftCore
import Synchronization

/// Divides `BackupLimits.nodeBacklogBytes` among a node's groups. A group may use all that the others
/// leave, so one large file tears no gap. Each keeps the right to an equal share.
package final class Backlog: Sendable {
    /// The bytes that each group's log held for the backup when it was last measured.
    private let measured = Mutex<[GroupID: Int]>([:])

    package init() {}

    /// Tells the replicas to keep the log entries that are not backed up yet. This includes
    /// followers, because a follower may become leader and then has to upload these entries.
    package func keepUnshipped(in replicas: [any BackupSource], _ head: BackupHead?) {
        let used = measured.withLock { bytes in replicas.map { bytes[$0.group] ?? 0 } }
        let free = BackupLimits.nodeBacklogBytes - used.reduce(0, +)
        for (replica, own) in zip(replicas, used) {
            let (group, shipped) = (replica.group, head?[replica.group].shipped ?? .zero)
            replica.keep((shipped, max(own + free, BackupLimits.nodeBacklogBytes / replicas.count)))
            replica.inspectLog { [self] log in
                let waiting = log.entries.suffix(
                    Int(clamping: max(log.lastIndex, shipped).rawValue - shipped.rawValue)
                )
                let bytes = waiting.reduce(0) { $0 + $1.payload.count }
                measured.withLock { $0[group] = bytes }
            }
        }
    }
}
