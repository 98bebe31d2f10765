import ClusterPrimitives
import CoordinatorCore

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

    /// The earliest and the latest time that all groups reach. Nil before the first copies are complete.
    package var restorable: ClosedRange<Timestamp>? {
        guard let first = groups.map(\.oldestCopyAt).max(),
            let last = groups.map(\.mark.time).min(), first < last
        else { return nil }
        return first...last
    }

    /// The period that covers each group's last gap. Nil if no gap is among the restorable times.
    package var gap: (from: Timestamp, until: Timestamp)? {
        let gaps = groups.filter { $0.gapUntil > $0.oldestCopyAt }
        guard let from = gaps.map(\.gapFrom).min(), let until = gaps.map(\.gapUntil).max() else {
            return nil
        }
        return (from, until)
    }

    /// Counts the groups that were copied since `time`. The last one counts only when a restore can
    /// use all these copies.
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

extension GroupProgress {
    /// True if the shipped entries continue a copy without a gap.
    var isWhole: Bool { base > .zero && copied >= base }

    func needsCopy(_ plan: BackupPlan, at now: Timestamp) -> Bool {
        // A copy is useless until shipping has begun, because the entries after it could be lost.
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
    var last: LogIndex { LogIndex(after.rawValue + UInt64(entries.count)) }
}

extension BackupManifest {
    /// The system group, then the shards.
    var groups: [GroupID] { (0...shardCount).map(GroupID.init) }
}
