import Glibc
import Primitives
import ReplicaDriver
import ReplicationLog
import Synchronization

/// The node's metrics that are updated as events occur. All other metrics are computed on request.
package final class NodeMeters: Sendable {
    /// The number of commands proposed by leaders on this node.
    package let proposed = Counter()
    /// The time from proposal to commit, measured on the leader.
    package let commit = Histogram()
    /// The time that a store takes to apply one batch of entries.
    package let apply = Histogram()
    /// Entries that stores have applied.
    package let applied = Counter()
    /// The durations of log writes and log syncs.
    package let logWrite = Histogram()
    package let logSync = Histogram()
    private let failures = Mutex<[String: UInt64]>([:])

    package let snapshotsInstalled = Counter()
    package let snapshotsArrived = Counter()
    package let snapshotsFailed = Counter()

    package let sweepsTold = Counter()
    package let sweepsFailed = Counter()
    package let sweptCases = Counter()
    /// The delay from when a shard's timer is due until the sweep that handles it completes.
    package let sweepLateness = Histogram()
    /// `mailboxFailures` counts failed mailbox reads. `mailboxRefusals` counts mails moved to the
    /// "Refused" folder.
    package let mailboxFailures = Counter()
    package let mailboxRefusals = Counter()
    package let mailsTaken = Counter()
    package let mailsRefused = Counter()
    package let mailsPostponed = Counter()
    package let relayFailures = Counter()
    package let leadershipChanges = Counter()
    /// How long tasks wait before an event loop runs them.
    package let loopDelay = Histogram()

    package init() {}

    /// The number of failed commands and reads, keyed by failure label.
    package var failed: [String: UInt64] { failures.withLock { $0 } }

    /// Counts a failed command or read.
    package func count(_ failure: ReplicaFailure) {
        failures.withLock { $0[failure.label, default: 0] += 1 }
    }

    /// Returns an observer that times log writes and syncs. It must be called only on the log's
    /// thread.
    package func logObserver() -> LogPhaseObserver {
        let began = Mutex<(write: UInt64, sync: UInt64)>((0, 0))
        return { [self] phase, edge in
            let now = Self.now()
            switch (phase, edge) {
            case (.write, .begin): began.withLock { $0.write = now }
            case (.sync, .begin): began.withLock { $0.sync = now }
            case (.write, .end): logWrite.observe(nanoseconds: now - began.withLock { $0.write })
            case (.sync, .end): logSync.observe(nanoseconds: now - began.withLock { $0.sync })
            default: break
            }
        }
    }

    /// The monotonic clock in nanoseconds.
    package static func now() -> UInt64 {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
    }
}

extension ReplicaFailure {
    /// All failure labels, so that metrics can report zero for failures that have not occurred.
    package static let labels = [
        "not-leader", "overloaded", "too-large", "disk-full", "unfit-change", "outcome-unknown",
        "stopping",
    ]

    /// The label that identifies this failure in metrics.
    package var label: String {
        switch self {
        case .notLeader: "not-leader"
        case .overloaded: "overloaded"
        case .tooLarge: "too-large"
        case .diskFull: "disk-full"
        case .unfitChange: "unfit-change"
        case .outcomeUnknown: "outcome-unknown"
        case .stopping: "stopping"
        }
    }
}
