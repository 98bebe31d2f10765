import CaseStore
import ClusterPrimitives
import CoordinatorCore
import Foundation
import RaftCore
import ShardRuntime
import Synchronization

/// Writes the groups that this node leads to a backup.
///
/// Nodes need no lock on the target. They write only committed entries, under names of their own,
/// and a restore skips entries that two leaders have both shipped.
///
/// Invariant: a head names only objects that are already durable in the target.
package final class Shipper: Sendable {
    package let plan: BackupPlan
    package let repository: Repository
    let node: NodeID
    let clock: SystemClock
    /// The progress so far. `published` follows once the target has it as this node's head.
    let progress: Mutex<BackupHead>
    private let published = Mutex<BackupHead?>(nil)
    /// Lets one round run at a time.
    private let round = Mutex(())
    /// The groups that have a new copy, and whose expired objects are not removed yet.
    let unexpired = Mutex<Set<GroupID>>([])

    package init(
        _ plan: BackupPlan,
        _ repository: Repository,
        node: NodeID,
        shardCount: Int,
        clock: SystemClock
    ) {
        (self.plan, self.repository, self.node, self.clock) = (plan, repository, node, clock)
        progress = Mutex(BackupHead(begunAt: plan.begunAt, shardCount: shardCount))
    }

    /// The progress of all nodes as of the last round. Nil before the first one.
    package var head: BackupHead? { published.withLock { $0 } }

    /// Tells replicas which entries the target still lacks. Followers keep them too, since they may
    /// lead before the next round.
    package static func keepUnshipped(
        in replicas: [any BackupSource],
        _ head: BackupHead?,
        at now: Timestamp
    ) {
        for replica in replicas {
            let progress = head?[replica.group] ?? GroupProgress()
            let share = BackupLimits.nodeBacklogBytes / replicas.count
            let isCurrent = now < progress.mark.time + BackupLimits.currentLagMax
            replica.keep(
                (progress.shipped, isCurrent ? max(share, BackupLimits.groupBacklogBytes) : share)
            )
        }
    }

    /// Runs one round: reads the peers' heads, ships new entries and erasures, and writes this
    /// node's head. Blocks its thread.
    package func ship(_ replicas: [any BackupSource], members: [NodeID]) throws {
        try round.withLock { _ in
            // An unmounted directory would accept the writes, and lose them with this machine.
            let manifest = try repository.manifest()
            guard manifest.begunAt == plan.begunAt else {
                throw BackupError("\(repository.location) holds another backup by now")
            }
            let others = try repository.head(
                of: manifest,
                nodes: head == nil ? nil : members.filter { $0 != node }
            )
            progress.withLock { $0.merge(others) }

            let time = clock.now()
            let leaders = replicas.confirmedLeaders().map {
                ($0, ($0.storedMachine as any MachineFile).applied.index)
            }
            try refuseFork(leaders)
            try shipErasures(leaders.map(\.0))
            try shipEntries(leaders)
            let next = progress.withLock { head in
                for (leader, index) in leaders
                where head[leader.group].isWhole && head[leader.group].copiedAt <= time {
                    head[leader.group].merge(
                        GroupProgress(mark: BackupMark(index: index, time: time))
                    )
                }
                return head
            }
            try repository.put(next, as: "heads/\(node)")
            published.withLock { $0 = next }
        }
    }

    /// Ends the backup for good if the cluster has gone back in time, as after a virtual machine was
    /// reverted to a snapshot. Its new entries would reuse indexes, and a restore would mix both histories.
    private func refuseFork(_ leaders: [(any BackupSource, LogIndex)]) throws {
        let head = progress.withLock { head in
            if leaders.contains(where: { $1 < head[$0.group].shipped }) { head.isForked = true }
            return head
        }
        guard head.isForked else { return }
        try repository.put(head, as: "heads/\(node)")
        throw BackupError(
            "\(repository.location) has changes that this cluster has lost: restore it, or start a backup in a new folder"
        )
    }

    private func shipEntries(_ leaders: [(any BackupSource, LogIndex)]) throws {
        var (segment, bytes) = (BackupSegment(), 0)
        for (leader, last) in leaders {
            var known = progress.withLock { $0[leader.group] }
            while known.shipped < last {
                let entries =
                    known.base == .zero
                    ? [] : try leader.entries(after: known.shipped, through: last)
                guard let end = entries.last?.index else {
                    // The backup is new, or was away for too long. Go on from here, with a new copy.
                    progress.withLock {
                        $0[leader.group].merge(GroupProgress(base: last, shipped: last))
                    }
                    break
                }
                segment.runs.append(
                    EntryRun(
                        group: leader.group.rawValue,
                        after: known.shipped,
                        base: known.base,
                        entries: entries.map {
                            EntryRun.Item(term: $0.term, command: $0.command ?? [])
                        }
                    )
                )
                known.shipped = end
                bytes += entries.reduce(0) { $0 + $1.payload.count }
                guard bytes >= BackupLimits.segmentBytes else { continue }
                try put(segment)
                (segment, bytes) = (BackupSegment(), 0)
            }
        }
        if !segment.runs.isEmpty { try put(segment) }
    }

    private func put(_ segment: BackupSegment) throws {
        let time = nextName()
        try repository.put(segment, as: "entries/\(Repository.day(time))/\(time.rawValue)-\(node)")
        progress.withLock { head in
            for run in segment.runs {
                head[GroupID(rawValue: run.group)].merge(GroupProgress(shipped: run.last))
            }
        }
    }

    /// Returns a time above that of every known segment, so that names keep the entries' order even
    /// if a former leader's clock was ahead.
    private func nextName() -> Timestamp {
        progress.withLock { head in
            head.segmentAt = max(clock.now(), head.segmentAt + TimeSpan(milliseconds: 1))
            return head.segmentAt
        }
    }

    /// Lists erased cases apart from the entries, so that a restore to an earlier time finds them
    /// without replaying everything since.
    private func shipErasures(_ leaders: [any BackupSource]) throws {
        var (erased, next) = (ErasedCases(), progress.withLock { $0 })
        for leader in leaders {
            guard let machine = leader.storedMachine as? ShardMachine,
                machine.applied.index > next[leader.group].shipped
            else { continue }
            let (known, end) = (next[leader.group].erasuresBefore, machine.time)
            let window = BackupLimits.erasureWindow
            for start in stride(
                from: (known == .zero ? end : known).rawValue,
                through: end.rawValue,
                by: Int(window.milliseconds)
            ).map(Timestamp.init(rawValue:)) {
                erased.ids += try machine.read { reader throws(StoreError) in
                    try reader.erasedCases(in: start...(start + window))
                }
            }
            // A shard that has applied no command has no time yet.
            next[leader.group].erasuresBefore = end == .zero ? plan.begunAt : end
        }
        if !erased.ids.isEmpty {
            try repository.put(erased, as: "erased/\(nextName().rawValue)-\(node)")
        }
        progress.withLock { $0.merge(next) }
    }
}
