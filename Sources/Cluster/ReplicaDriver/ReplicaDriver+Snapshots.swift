import Primitives
import RaftCore

/// Tracks the store snapshots that a leader creates for followers that need compacted entries.
struct SnapshotCopies {
    /// True while a requested snapshot is being created.
    var isBeingMade = false
    /// Ticks to wait before requesting another snapshot.
    var pauseTicks = 0
    /// Nodes whose snapshot transfer recently failed, with the ticks left until a retry.
    var refusals: [(node: NodeID, ticks: Int)] = []
    /// The existing snapshots, oldest first. The Raft core sends the newest one to followers.
    var made: [Copy] = []
    /// For each node that is sent a snapshot, the tick until which the leader keeps extra log
    /// entries for that node. The value is `.max` during the transfer.
    var receivers: [NodeID: UInt64] = [:]
    /// The match index of each lagging member, and the tick at which that member last made
    /// progress.
    var progress: [NodeID: (match: LogIndex, tick: UInt64)] = [:]

    struct Copy {
        let id: SnapshotID
        /// The number of transfers in flight.
        var sends = 0
        var ticksUnused = 0
        /// True if the core no longer needs this snapshot.
        var isStale = false
    }
}

/// Creates, sends, receives and installs snapshots.
extension ReplicaDriver {
    // MARK: Making and sending

    /// Starts creating a snapshot, unless one is being created or a retry delay is running.
    /// Skipping is safe: the Raft core asks again on every heartbeat response until it has a
    /// snapshot.
    mutating func makeCopyIfNone() {
        guard !copies.isBeingMade, copies.pauseTicks == 0, !isStopped else { return }
        copies.isBeingMade = true
        ports.makeSnapshot()
    }

    /// Reports the result of `makeSnapshot`.
    /// - Parameters:
    ///   - id: The snapshot's last entry, or nil if creation failed and should be retried later.
    ///   - configuration: The membership at that entry.
    package mutating func snapshotMade(_ id: SnapshotID?, configuration: Configuration) {
        copies.isBeingMade = false
        guard let id else {
            copies.pauseTicks = limits.snapshotRetryTicks
            return
        }
        let known = copies.made.firstIndex { $0.id == id }
        guard !isStopped, leads, id.index >= raft.storage.base.index else {
            if known == nil { ports.dropSnapshot(id) }
            return
        }
        if let known {
            copies.made[known].isStale = false
            copies.made[known].ticksUnused = 0
        } else {
            copies.made.append(SnapshotCopies.Copy(id: id))
        }
        for slot in copies.made.indices where copies.made[slot].id != id {
            copies.made[slot].isStale = true
        }
        dropStaleCopies()
        raft.storage.snapshot = Snapshot(id: id, configuration: configuration)
    }

    mutating func sendCopy(_ message: Message) {
        guard let id = message.snapshot?.id,
            let slot = copies.made.firstIndex(where: { $0.id == id }),
            !copies.refusals.contains(where: { $0.node == message.to })
        else {
            raft.step(.reportSnapshot(message.to, arrived: false))
            return
        }
        copies.made[slot].sends += 1
        copies.made[slot].ticksUnused = 0
        copies.receivers[message.to] = .max
        copies.progress[message.to]?.tick = ticks
        ports.sendSnapshot(message)
    }

    /// Records progress in a snapshot transfer, so that the leader keeps retaining entries for the
    /// member.
    package mutating func snapshotProgressed(to node: NodeID) {
        copies.progress[node]?.tick = ticks
    }

    /// Reports whether the receiver accepted a snapshot sent with `sendSnapshot`.
    package mutating func snapshotSent(_ id: SnapshotID, to node: NodeID, arrived: Bool) {
        raft.step(.reportSnapshot(node, arrived: arrived))
        copies.receivers[node] = arrived ? ticks + limits.progressTicksMax : nil
        copies.refusals.removeAll { $0.node == node }
        if !arrived { copies.refusals.append((node, limits.snapshotRetryTicks)) }
        guard let slot = copies.made.firstIndex(where: { $0.id == id }) else { return }
        copies.made[slot].sends -= 1
        copies.made[slot].ticksUnused = 0
        assert(copies.made[slot].sends >= 0, "each send is answered once")
        dropStaleCopies()
    }

    mutating func passTickOfCopies() {
        copies.pauseTicks = max(0, copies.pauseTicks - 1)
        for slot in copies.refusals.indices { copies.refusals[slot].ticks -= 1 }
        copies.refusals.removeAll { $0.ticks <= 0 }
        guard !copies.made.isEmpty else { return }
        for slot in copies.made.indices where copies.made[slot].sends == 0 {
            copies.made[slot].ticksUnused += 1
            if copies.made[slot].ticksUnused >= limits.snapshotUnusedTicks {
                copies.made[slot].isStale = true
            }
        }
        dropStaleCopies()
    }

    mutating func forgetCopyUnlessSent() {
        for slot in copies.made.indices { copies.made[slot].isStale = true }
        (copies.receivers, copies.progress) = ([:], [:])
        dropStaleCopies()
    }

    private mutating func dropStaleCopies() {
        for copy in copies.made where copy.isStale {
            // Keep the Raft core from starting new transfers of an outdated snapshot. Its file is
            // deleted once the running transfers have ended.
            if raft.storage.snapshot?.id == copy.id { raft.storage.snapshot = nil }
            if copy.sends == 0 { ports.dropSnapshot(copy.id) }
        }
        copies.made.removeAll { $0.isStale && $0.sends == 0 }
    }

    // MARK: Receiving

    /// Handles a `snapshot` message whose file has been fully received and is durable.
    /// - Returns: True if a later `write` will install the snapshot. If false, the file is not
    ///   needed.
    package mutating func receiveSnapshot(_ message: Message) -> Bool {
        guard !isStopped, let id = message.snapshot?.id, installing == nil else { return false }
        raft.step(.received(message))
        guard raft.snapshotUnderWay == id else { return false }
        installing = id
        return true
    }

    /// Resets the in-memory log to start after a received snapshot that the core has accepted.
    mutating func take(_ snapshot: Snapshot) {
        raft.storage.applySnapshot(snapshot)
        // Do not offer this snapshot to other replicas, because its file is about to become this
        // replica's live database.
        raft.storage.snapshot = nil
    }

    mutating func finishInstallation() {
        guard let id = installing, raft.snapshotUnderWay == nil else { return }
        installing = nil
        hasChangedMembership = false
        precondition(id.index >= applied, "a snapshot brings the store back")
        applied = id.index
        releaseReads()
    }

    // MARK: Compaction

    /// Compacts the in-memory log after a checkpoint has made the store durable up to `index`.
    /// Keeps the entries that followers may still need.
    /// - Returns: The index up to which the durable log may be compacted.
    package mutating func compact(through index: LogIndex) -> LogIndex {
        #if CASECLUSTER_FAULTS
        let safe = DeliberateFault.compactsAheadOfCheckpoint.isOn ? applied : min(index, applied)
        #else
        let safe = min(index, applied)
        #endif
        var end = indexToKeepBehind(safe)
        if let (shipped, bytesMax) = unshipped, shipped < end {
            end = min(
                end,
                max(shipped, self.index(before: safe, bytesMax: bytesMax, entriesMax: .max))
            )
        }
        raft.storage.compact(through: end)
        let base = raft.storage.base.index
        for slot in copies.made.indices where copies.made[slot].id.index < base {
            copies.made[slot].isStale = true
        }
        dropStaleCopies()
        return min(base, safe)
    }

    /// Returns the index up to which the log can be compacted. It stays behind `safe`, the
    /// checkpointed index, by a configured margin. The margin grows, up to a limit, while a lagging
    /// member is catching up.
    private mutating func indexToKeepBehind(_ safe: LogIndex) -> LogIndex {
        let status = raft.status
        guard status.configuration.members.count > 1 else { return safe }
        let retained = index(
            before: safe,
            bytesMax: limits.retainedBytes,
            entriesMax: limits.retainedEntries,
            largeWeight: DriverLimits.largeEntryWeight
        )
        var end = retained
        for member in status.progress where member.id != id && member.progress.recentActive {
            let progress = member.progress
            let needed = progress.state == .snapshot ? progress.pendingSnapshot : progress.match
            guard needed < end, isGettingOn(member.id, progress.match) else { continue }
            let bytesMax =
                copies.receivers[member.id].map { $0 >= ticks } ?? false
                ? limits.heldForSnapshotBytesMax : limits.heldBytesMax
            let held = index(before: safe, bytesMax: bytesMax, entriesMax: .max)
            end = min(end, max(needed, held))
        }
        return end
    }

    /// Whether a lagging member has made progress within `progressTicksMax`.
    private mutating func isGettingOn(_ node: NodeID, _ match: LogIndex) -> Bool {
        guard let known = copies.progress[node], match <= known.match else {
            copies.progress[node] = (match, ticks)
            return true
        }
        return ticks - known.tick <= limits.progressTicksMax
    }

    /// Returns the index up to which the log must be compacted so that the remaining entries
    /// through `last` fit in `bytesMax` and `entriesMax`.
    private func index(
        before last: LogIndex,
        bytesMax: Int,
        entriesMax: Int,
        largeWeight: Int = 1
    ) -> LogIndex {
        let base = raft.storage.base.index
        guard last > base else { return last }
        let kept = raft.storage.entries.prefix(Int(last.rawValue - base.rawValue))
        var bytes = 0
        var count = 0
        for entry in kept.reversed() {
            bytes +=
                entry.payload.count
                * (entry.payload.count > DriverLimits.largeEntryBytes ? largeWeight : 1)
            guard bytes <= bytesMax, count < entriesMax else { break }
            count += 1
        }
        return LogIndex(last.rawValue - UInt64(count))
    }
}
