import CaseDirectory
import CaseRuntime
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaStore
import ShardRuntime
import Synchronization

/// Backs up the Raft groups that this node leads.
///
/// Nodes can write to the same backup without a lock. Each node uploads only committed entries and
/// uses its own object names. If two leaders upload the same entry, a restore skips the duplicate.
///
/// Invariant: a node's progress record (`BackupHead`) refers only to objects that are already
/// stored durably in the backup.
package final class Shipper: Sendable {
    package let plan: BackupPlan
    package let repository: Repository
    let node: NodeID
    let clock: SystemClock
    /// The backup's current progress. It is copied to `published` after it has been saved to the
    /// backup target.
    let progress: Mutex<BackupHead>
    private let published = Mutex<(head: BackupHead?, completeUntil: Timestamp?)>((nil, nil))
    /// Its lock prevents concurrent runs of `ship`.
    private let round = Mutex(HeadSchedule())
    /// The Raft groups whose expired backup objects must still be deleted. A group is added when a
    /// new full copy of its store has been uploaded.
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

    /// The backup progress of all nodes, as of the last successful call to `ship`. Nil until then.
    package var head: BackupHead? { published.withLock { $0.head } }

    /// The backup has every change before this time. Nil until it can be restored.
    package var completeUntil: Timestamp? { published.withLock { $0.completeUntil } }

    /// Runs one backup round. Reads all nodes' progress, uploads new log entries and the IDs
    /// of erased cases, then saves this node's progress. This is a blocking call.
    ///
    /// On an idle cluster most rounds only read. The round before the node stops, `isLast`, always writes.
    package func ship(_ replicas: [any BackupSource], members: [NodeID], isLast: Bool) throws {
        try round.withLock { schedule in
            // Check that the backup's manifest exists. If the backup volume is not mounted, writes
            // would silently go to the local disk.
            let manifest = try repository.manifest()
            guard manifest.begunAt == plan.begunAt else {
                throw BackupError("\(repository.location) holds another backup by now")
            }
            // Read this node's own record too. It is ahead if a virtual machine was reverted
            // together with its memory.
            let stored = try repository.head(of: manifest, nodes: head == nil ? nil : members)
            let known = progress.withLock { head in
                head.merge(stored)
                return head
            }
            let time = clock.now()
            let applied = replicas.map {
                ($0.group, ($0.storedMachine as any MachineFile).applied.index)
            }
            func publish(_ head: BackupHead) {
                let until = head.completeUntil(applied: applied, at: time)
                // The first change after a quiet time does not make that time incomplete.
                published.withLock { old in
                    old = (head, until.map { max($0, old.completeUntil ?? $0) })
                }
            }
            guard schedule.isDue(known, applied: applied.map(\.1), at: time) || isLast else {
                return publish(known)
            }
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
            publish(next)
            if leaders.count == replicas.count(where: \.leads) { schedule.writtenAt = time }
        }
    }

    /// Stops the backup permanently if it holds log entries that the cluster has lost, for example
    /// because a virtual machine was reverted to a snapshot. The cluster would reuse those entries'
    /// indexes, and a restore would then mix the old and the new entries.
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
                    // Either the backup is new, or it fell so far behind that the log no longer has
                    // the next entries. Continue from the latest index. A new full copy of the
                    // store will cover the gap.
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

    /// Returns the timestamp for the next backup object's name. It is later than that of every
    /// known log segment, so names sort in log order even if a former leader's clock was ahead.
    private func nextName() -> Timestamp {
        progress.withLock { head in
            head.segmentAt = max(clock.now(), head.segmentAt + TimeSpan(milliseconds: 1))
            return head.segmentAt
        }
    }

    /// Uploads the erased cases and redactions as a list. Restoring to an earlier time would bring
    /// these cases back, so the restore must erase them again. With the list, it need not search
    /// the later log entries for them.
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
                erased.profiles += try machine.read { reader throws(StoreError) in
                    try reader.erasedProfiles(in: start...(start + window))
                }
            }
            erased.redactions += try machine.read { reader throws(StoreError) in
                try reader.redactions(since: known == .zero ? end : known)
            }
            // A shard's time is zero until it applies its first command. Use the backup's start
            // time in that case.
            next[leader.group].erasuresBefore = end == .zero ? plan.begunAt : end
        }
        if erased != ErasedCases() {
            try repository.put(erased, as: "erased/\(nextName().rawValue)-\(node)")
        }
        progress.withLock { $0.merge(next) }
    }
}
