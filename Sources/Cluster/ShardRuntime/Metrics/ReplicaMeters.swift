import Primitives
import ReplicationLog
import Synchronization

/// The meters that all replicas of a node share, and those of their log.
package final class ReplicaMeters: Sendable {
    package enum SnapshotOutcome: String, CaseIterable, Sendable { case arrived, failed }

    package let leadershipChanges = Counter(
        "casecluster_leadership_changes_total",
        "How often a group's leader changed, as this node's replicas saw it."
    )
    package let entriesLoaded = Counter(
        "casecluster_entries_loaded_total",
        "Log entries that were read from disk for lagging followers."
    )
    package let snapshotsInstalled = Counter(
        "casecluster_snapshots_installed_total",
        "Snapshots of leaders that took the place of a store of this node."
    )
    package let snapshotsSent = LabeledCounter<SnapshotOutcome>(
        "casecluster_snapshots_sent_total",
        "Snapshots that were sent to other nodes: arrived, or failed.",
        by: "outcome"
    )
    package let proposed = Counter(
        "casecluster_commands_proposed_total",
        "Commands that were proposed by groups that this node led."
    )
    package let failed = LabeledCounter<ReplicaFailure.Reason>(
        "casecluster_requests_failed_total",
        "Commands and reads that replicas of this node ended without a result. A refusal by rule is a result.",
        by: "reason"
    )
    package let commit = Histogram(
        "casecluster_command_commit_seconds",
        "Seconds from a command's proposal on this leader to its commit."
    )
    package let apply = Histogram(
        "casecluster_store_apply_seconds",
        "Seconds that a transaction took that applied what had gathered for a group."
    )
    package let applied = Counter(
        "casecluster_entries_applied_total",
        "Log entries that this node's stores have applied."
    )
    package let appliedInMemory = Counter(
        "casecluster_entries_applied_in_memory_total",
        "Commands that this node answered from memory, before their rows were written."
    )
    package let logSync = Histogram(
        "casecluster_log_sync_seconds",
        "Seconds that a sync (fdatasync) of the replication log took."
    )
    package let logWrite = Histogram(
        "casecluster_log_write_seconds",
        "Seconds that the write before it took."
    )

    package init(_ metrics: MetricRegistry = MetricRegistry()) {
        metrics.register(leadershipChanges, entriesLoaded, snapshotsInstalled, snapshotsSent)
        metrics.register(
            proposed,
            failed,
            commit,
            apply,
            applied,
            appliedInMemory,
            logSync,
            logWrite
        )
    }

    /// Returns an observer that times log writes and syncs. It must be called only on the log's
    /// thread.
    package func logObserver() -> LogPhaseObserver {
        let began = Mutex<(write: UInt64, sync: UInt64)>((0, 0))
        return { [self] phase, edge in
            let now = SystemClock.monotonicNanoseconds()
            switch (phase, edge) {
            case (.write, .begin): began.withLock { $0.write = now }
            case (.sync, .begin): began.withLock { $0.sync = now }
            case (.write, .end): logWrite.observe(nanoseconds: now - began.withLock { $0.write })
            case (.sync, .end): logSync.observe(nanoseconds: now - began.withLock { $0.sync })
            default: break
            }
        }
    }
}

extension ReplicaFailure {
    /// The label that identifies a failure in metrics.
    package enum Reason: String, CaseIterable, Sendable {
        case notLeader = "not-leader"
        case overloaded
        case tooLarge = "too-large"
        case diskFull = "disk-full"
        case unfitChange = "invalid-change"
        case outcomeUnknown = "outcome-unknown"
        case stopping
    }

    var reason: Reason {
        switch self {
        case .notLeader: .notLeader
        case .overloaded: .overloaded
        case .tooLarge: .tooLarge
        case .diskFull: .diskFull
        case .unfitChange: .unfitChange
        case .outcomeUnknown: .outcomeUnknown
        case .stopping: .stopping
        }
    }
}
