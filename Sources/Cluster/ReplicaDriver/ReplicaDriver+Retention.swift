import Primitives
import RaftCore

/// Tracks which checkpointed entries the group's members still need.
struct Retention {
    /// The leader computes `neededAfter` once in this many ticks (one second in production).
    static let updateTicks: UInt64 = 40
    /// The approximate memory that an entry takes besides its payload.
    static let entryOverheadBytes = 64
    /// A snapshot's receiver keeps the larger cache until it makes no progress for this many ticks
    /// (one minute in production), or needs only entries that are also on disk.
    static let snapshotGraceTicks: UInt64 = 2_400

    /// Some member needs the entries after this index. Followers learn it from heartbeats and keep
    /// those entries too, because any of them may lead when the member returns.
    var neededAfter = LogIndex.zero
    /// The index that the leader assumes a member to have until it acknowledges a later one: the
    /// start of the log at the election, or the snapshot that the member was sent.
    var assumed: [NodeID: LogIndex] = [:]
    /// The durable log has given up the entries through this index, needed or not.
    var released = LogIndex.zero
    /// The tick at which the larger cache for a snapshot's receiver ends.
    var snapshotGraceEnd: UInt64 = 0
    /// The members for which entries are being read from the durable log.
    var loading: Set<NodeID> = []
    /// The commit index in the last append that this replica received.
    var leaderCommit = LogIndex.zero
}

/// Compacts the log, and serves lagging members from the part that is only on disk.
extension ReplicaDriver {
    /// The index after which some member needs the log. Call `compact` again when it changes.
    package var neededAfter: LogIndex { retention.neededAfter }

    /// Compacts the in-memory log after a checkpoint has made the store durable up to `index`.
    /// Keeps the entries that a member or the backup still needs.
    /// - Parameters:
    ///   - index: The checkpoint's index.
    ///   - releasing: True if the durable log must give up even needed entries. Those in memory stay.
    /// - Returns: The index up to which the durable log may be compacted.
    package mutating func compact(through index: LogIndex, releasing: Bool = false) -> LogIndex {
        #if CASECLUSTER_FAULTS
        let safe = DeliberateFault.compactsAheadOfCheckpoint.isOn ? applied : min(index, applied)
        #else
        let safe = min(index, applied)
        #endif
        if releasing { retention.released = max(retention.released, safe) }
        updateNeeded()
        var end = safe
        if let (shipped, bytesMax) = unshipped, shipped < safe {
            end = min(safe, max(shipped, self.index(before: safe, bytesMax: bytesMax)))
        }
        let before = raft.storage.base.index
        raft.storage.compact(through: min(end, retention.neededAfter))
        let isInGrace = ticks < retention.snapshotGraceEnd
        if isInGrace, before < min(raft.storage.base.index, retention.released) {
            retention.snapshotGraceEnd = ticks + Retention.snapshotGraceTicks
        }
        let hasCopy = copies.isBeingMade || !copies.made.isEmpty || isInGrace
        let bytesMax = hasCopy ? limits.cachedForSnapshotBytesMax : limits.cachedBytesMax
        // A part of the needed entries is not worth its memory, so all of them stay or none.
        if max(raft.storage.memoryBase.index, self.index(before: end, bytesMax: bytesMax))
            > raft.storage.base.index
        {
            raft.storage.evict(through: end)
            raft.storage.compact(through: min(retention.released, raft.storage.memoryBase.index))
        }
        let base = raft.storage.base.index
        for slot in copies.made.indices where copies.made[slot].id.index < base {
            copies.made[slot].isStale = true
        }
        dropStaleCopies()
        return max(retention.released, min(base, safe))
    }

    /// On the leader, finds the oldest entry that a member or a snapshot needs. A member that the log
    /// has already passed needs none, so a node that stays away stops costing space.
    mutating func updateNeeded() {
        guard leads else { return }
        let (status, base) = (raft.status, raft.storage.base.index)
        var needs = copies.made.map(\.id.index) + [copies.isBeingMade ? base : status.commit]
        var assumed: [NodeID: LogIndex] = [:]
        for member in status.progress where member.id != id {
            let index = retention.assumed[member.id] ?? base
            assumed[member.id] = index
            needs.append(max(member.progress.match, index))
        }
        retention.assumed = assumed
        retention.neededAfter = needs.filter { $0 >= base }.min() ?? base
    }

    /// Returns the index up to which the log must be compacted so that the entries in memory through
    /// `last` fit in `bytesMax`.
    private func index(before last: LogIndex, bytesMax: Int) -> LogIndex {
        let start = min(last, raft.storage.memoryBase.index)
        var bytes = 0
        for entry in raft.storage.entries.prefix(Int(last.rawValue - start.rawValue)).reversed() {
            bytes += entry.payload.count + Retention.entryOverheadBytes
            if bytes > bytesMax { return entry.index }
        }
        return raft.storage.base.index
    }

    // MARK: Catching up

    mutating func load(_ request: EntryLoad) {
        if retention.loading.insert(request.peer).inserted { ports.load(request) }
    }

    /// Reports the result of `load`. `entries` is empty if the durable log no longer has them.
    package mutating func loaded(_ entries: [LogEntry], for node: NodeID) {
        retention.loading.remove(node)
        if !entries.isEmpty { raft.step(.loaded(entries, for: node)) }
    }

    /// Drops the acknowledgements of a follower whose store is far behind its log, which pauses the
    /// leader until it asks again with a heartbeat. No commit waits for these acknowledgements.
    func throttlingCatchUp(_ messages: [Message]) -> [Message] {
        guard raft.waitsForApply, !leads,
            index(before: commitIndex, bytesMax: limits.unappliedBytesMax) > applied
        else { return messages }
        return messages.filter {
            $0.kind != .appendResponse || $0.reject || $0.index >= retention.leaderCommit
        }
    }
}
