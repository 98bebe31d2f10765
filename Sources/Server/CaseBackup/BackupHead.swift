import CaseDirectory
import Primitives
import RaftCore

extension BackupHead {
    init(begunAt: Timestamp, shardCount: Int) {
        self.init(
            begunAt: begunAt,
            groups: Array(repeating: GroupProgress(), count: shardCount + 1)
        )
    }

    subscript(group: GroupID) -> GroupProgress {
        get { groups[Int(group.rawValue)] }
        set { groups[Int(group.rawValue)] = newValue }
    }

    /// The range of times to which every Raft group can be restored. Nil until each group's first
    /// snapshot has been backed up.
    package var restorable: ClosedRange<Timestamp>? {
        guard let first = groups.map(\.oldestCopyAt).max(),
            let last = groups.map(\.mark.time).min(), first < last
        else { return nil }
        return first...last
    }

    /// The time before which the backup has every change, given what this node's replicas had applied
    /// at `time`. Without a change it passes the restorable times, but only until the next heads are due,
    /// because a node that hangs may have changes of other groups.
    func completeUntil(applied: [(GroupID, LogIndex)], at time: Timestamp) -> Timestamp? {
        guard let end = restorable?.upperBound else { return nil }
        guard applied.allSatisfy({ $1 <= self[$0].mark.index }) else { return end }
        return min(max(time, end), end + BackupLimits.idleInterval)
    }

    /// A gap is a period whose log entries were lost before they were backed up. This range spans
    /// the latest gap of every Raft group. Nil if there are no gaps in the retained backup.
    package var gap: (from: Timestamp, until: Timestamp)? {
        let gaps = groups.filter { $0.gapUntil > $0.oldestCopyAt }
        guard let from = gaps.map(\.gapFrom).min(), let until = gaps.map(\.gapUntil).max() else {
            return nil
        }
        return (from, until)
    }

    /// Counts the Raft groups that have had a snapshot backed up since `time`. Until a restore can
    /// use all the snapshots, returns at most the number of groups minus one, so that the backup
    /// does not look complete.
    package func groupsCopied(since time: Timestamp) -> Int {
        let count = groups.count { $0.copiedAt >= time }
        let isUsable = groups.allSatisfy { $0.copiedAt < restorable?.upperBound ?? .zero }
        return isUsable ? count : min(count, groups.count - 1)
    }

    mutating func merge(_ other: BackupHead) {
        guard other.begunAt == begunAt else { return }
        segmentAt = max(segmentAt, other.segmentAt)
        isForked = isForked || other.isForked
        for (position, progress) in zip(groups.indices, other.groups) {
            groups[position].merge(progress)
        }
    }
}

/// Decides in which rounds a node writes its head. A restore ends at the oldest mark of all groups,
/// so a change in any group, seen in a replica or in another node's head, needs new marks from all nodes.
/// While nothing changes, the interval doubles.
struct HeadSchedule {
    /// The start of the last round that has stored a new mark for each group that the node leads.
    var writtenAt = Timestamp.zero
    private var changedAt = Timestamp.zero
    private var seen: (head: BackupHead?, applied: [LogIndex]) = (nil, [])

    mutating func isDue(_ head: BackupHead, applied: [LogIndex], at now: Timestamp) -> Bool {
        var head = head
        for group in head.groups.indices { head.groups[group].mark.time = .zero }
        if seen != (head, applied) { (seen, changedAt) = ((head, applied), now) }
        return head.isForked || now < writtenAt || writtenAt < changedAt + BackupLimits.settleTime
            || writtenAt + min(writtenAt - changedAt, BackupLimits.idleInterval) <= now
    }
}

/// The highest log index that a backup may name. Anyone who can write to an unencrypted backup can
/// forge its numbers, and sums of them must not overflow.
private let indexMax = LogIndex(1 << 62)

extension GroupProgress {
    package var brokenInvariant: String? {
        max(copied, shipped) > indexMax ? "an index is too high" : nil
    }

    /// True if the backup has a snapshot of the group, and no log entries are missing between that
    /// snapshot and the uploaded log.
    var isWhole: Bool { base > .zero && copied >= base }

    func needsCopy(_ plan: BackupPlan, at now: Timestamp) -> Bool {
        // Take no snapshot until log uploads have started. Otherwise the log entries that follow
        // the snapshot could be missing from the backup.
        guard base > .zero else { return false }
        let interval = min(
            BackupLimits.copyInterval,
            TimeSpan(milliseconds: plan.keep.milliseconds / 2)
        )
        return !isWhole || copiedAt < plan.requestedAt || copiedAt + interval <= now
            || shipped.rawValue > copied.rawValue + BackupLimits.copyEntriesMax
    }

    mutating func merge(_ other: GroupProgress) {
        base = max(base, other.base)
        gapFrom = max(gapFrom, other.gapFrom)
        gapUntil = max(gapUntil, other.gapUntil)
        shipped = max(shipped, other.shipped)
        if (other.mark.index, other.mark.time) > (mark.index, mark.time) { mark = other.mark }
        copied = max(copied, other.copied)
        copiedAt = max(copiedAt, other.copiedAt)
        oldestCopyAt = max(oldestCopyAt, other.oldestCopyAt)
        erasuresBefore = max(erasuresBefore, other.erasuresBefore)
    }
}

extension EntryRun {
    package var brokenInvariant: String? { after > indexMax ? "its index is too high" : nil }

    var last: LogIndex { LogIndex(after.rawValue + UInt64(entries.count)) }
}

extension BackupManifest {
    package var brokenInvariant: String? {
        shardCount > ShardID.countMax ? "has too many shards" : nil
    }

    /// The IDs of all Raft groups: first the system group, then the shards.
    var groups: [GroupID] { (0...shardCount).map(GroupID.init) }
}
