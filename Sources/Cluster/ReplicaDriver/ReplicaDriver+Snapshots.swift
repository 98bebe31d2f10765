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

    /// A copy is deleted after this many failed transfers, and the group waits for as many retry
    /// delays. Otherwise a receiver with a full disk would keep the node's other groups from sending.
    static let failuresMax = 5

    struct Copy {
        let id: SnapshotID
        /// The number of transfers in flight.
        var sends = 0
        var ticksUnused = 0
        var failures = 0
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
        retention.assumed[message.to] = id.index
        ports.sendSnapshot(message)
    }

    /// Reports whether the receiver accepted a snapshot sent with `sendSnapshot`.
    package mutating func snapshotSent(_ id: SnapshotID, to node: NodeID, arrived: Bool) {
        raft.step(.reportSnapshot(node, arrived: arrived))
        if !arrived { retention.assumed[node]? = .zero }
        if arrived { retention.snapshotGraceEnd = ticks + Retention.snapshotGraceTicks }
        copies.refusals.removeAll { $0.node == node }
        if !arrived { copies.refusals.append((node, limits.snapshotRetryTicks)) }
        guard let slot = copies.made.firstIndex(where: { $0.id == id }) else { return }
        copies.made[slot].sends -= 1
        copies.made[slot].ticksUnused = 0
        // Free the disk space, and let the node's other groups create their snapshots.
        if arrived, copies.refusals.isEmpty { copies.made[slot].isStale = true }
        if !arrived { copies.made[slot].failures += 1 }
        if copies.made[slot].failures >= SnapshotCopies.failuresMax {
            copies.made[slot].isStale = true
            copies.pauseTicks = SnapshotCopies.failuresMax * limits.snapshotRetryTicks
        }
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
        retention.assumed = [:]
        dropStaleCopies()
    }

    mutating func dropStaleCopies() {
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
}
