import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import Synchronization

/// Counts a node's outgoing snapshots, from the request until the file is deleted. Each takes as
/// much disk space as its store. Thread-safe.
package final class SnapshotSlots: Sendable {
    private let used = Mutex(0)

    package init() {}

    /// Returns false if all slots are in use.
    fileprivate func take() -> Bool {
        used.withLock { used in
            guard used < PeerLimits.snapshotsMax else { return false }
            used += 1
            return true
        }
    }

    fileprivate func release() { used.withLock { $0 -= 1 } }
}

/// Manages one replica's outgoing and incoming snapshot files. Thread-safe.
///
/// Copying and verification run on the node's single snapshot thread, so that at most one long disk
/// job competes with the stores.
package final class SnapshotTraffic: Sendable {
    private struct State {
        /// The outgoing snapshot files, keyed by their last entry.
        var outgoing: [SnapshotID: StoreLocation] = [:]
        var copies: UInt64 = 0
        /// True while a snapshot is being received, verified or installed.
        var isReceiving = false
    }

    private let file: (any MachineFile)?
    package let lane: any Lane
    private let slots: SnapshotSlots
    private let onFailure: @Sendable (any Error) -> Void
    private let state = Mutex(State())

    /// If `file` is nil, snapshots are neither created nor accepted.
    package init(
        file: (any MachineFile)?,
        lane: any Lane,
        slots: SnapshotSlots,
        onFailure: @escaping @Sendable (any Error) -> Void
    ) {
        self.file = file
        self.lane = lane
        self.slots = slots
        self.onFailure = onFailure
    }

    // MARK: For others

    /// Creates a snapshot by copying the store. Replies with nil if no copy could be made or the node
    /// has too many, which by itself is not fatal.
    package func make(_ reply: @escaping @Sendable (SnapshotInfo?) -> Void) {
        guard let file, slots.take() else { return reply(nil) }
        let isTaken = lane.submit { [self] in
            let number = state.withLock { state in
                state.copies += 1
                return state.copies
            }
            var isKept = false
            defer { if !isKept { slots.release() } }
            do {
                let destination = try file.installer.outgoing(number)
                reply(try copy(file, to: destination, isKept: &isKept))
            } catch {
                onFailure(error)
                reply(nil)
            }
        }
        guard !isTaken else { return }
        slots.release()
        reply(nil)
    }

    private func copy(
        _ file: any MachineFile,
        to destination: StoreLocation,
        isKept: inout Bool
    ) throws -> SnapshotInfo? {
        do {
            let info = try file.copy(to: destination)
            let id = SnapshotID(index: info.index, term: info.term)
            isKept = state.withLock { state in
                guard state.outgoing[id] == nil else { return false }
                state.outgoing[id] = destination
                return true
            }
            if !isKept { try file.installer.removeOutgoing(destination) }
            return info
        } catch StoreError.diskFull, StoreError.busy, StoreError.readerTooOld {
            try file.installer.removeOutgoing(destination)
            return nil
        }
    }

    /// Returns the path of an outgoing snapshot.
    package func path(of id: SnapshotID) -> String? { state.withLock { $0.outgoing[id]?.path } }

    /// Deletes an outgoing snapshot.
    package func drop(_ id: SnapshotID) {
        guard let file, let destination = state.withLock({ $0.outgoing.removeValue(forKey: id) })
        else {
            return
        }
        perform { [slots] in
            defer { slots.release() }
            try file.installer.removeOutgoing(destination)
        }
    }

    /// Deletes all outgoing snapshots, including one that is being created.
    func dropAll() {
        perform { [self] in
            for id in state.withLock({ $0.outgoing.keys.sorted { $0.index < $1.index } }) {
                drop(id)
            }
        }
    }

    // MARK: From others

    /// Returns the path for an incoming snapshot, or nil if another one is already being received.
    package func begin() -> String? {
        guard let file else { return nil }
        let isFree = state.withLock { state in
            defer { state.isReceiving = true }
            return !state.isReceiving
        }
        guard isFree else { return nil }
        do {
            return try file.installer.begin()
        } catch {
            end()
            onFailure(error)
            return nil
        }
    }

    /// Verifies a received snapshot and makes it durable. If the file is unusable, deletes it and
    /// replies with false.
    func prepare(_ snapshot: Snapshot, _ reply: @escaping @Sendable (Bool) -> Void) {
        perform { [self] in
            guard let file else { return reply(false) }
            do {
                let expected = SnapshotInfo(snapshot)
                let prepared = try file.installer.prepare(expected, over: file.applied.index)
                // Nil means that the store already has all of the snapshot's entries. Reply with
                // success. The replica will tell the leader which entries it has.
                guard let found = prepared else { return reply(true) }
                guard Self.agrees(found, snapshot) else {
                    try file.installer.discard(expected)
                    throw StoreError.corrupt(detail: "a snapshot keeps another membership")
                }
                reply(true)
            } catch let error as StoreError where error.isOfTheFileAlone {
                try file.installer.abandon()
                end()
                reply(false)
            }
        }
    }

    /// Whether the membership stored in the snapshot file matches the one in the sender's message.
    /// Also true if the file stores none, which means that the group's membership has never
    /// changed.
    private static func agrees(_ found: SnapshotInfo, _ snapshot: Snapshot) -> Bool {
        do {
            let kept = try Configuration(stored: found.configuration)
            return kept == nil || kept == snapshot.configuration
        } catch {
            return false
        }
    }

    /// Deletes a received snapshot that was ready to install but is not needed.
    func discard(_ id: SnapshotID) {
        perform { [self] in
            try file?.installer.discard(SnapshotInfo(index: id.index, term: id.term))
            end()
        }
    }

    /// Deletes a partly received snapshot after its transfer was aborted.
    package func abandon() {
        perform { [self] in
            try file?.installer.abandon()
            end()
        }
    }

    /// Replaces the store with the prepared snapshot. Call it on the store's serial queue, after
    /// the log has durably recorded the snapshot.
    func install(_ id: SnapshotID) throws {
        guard let file else { preconditionFailure("nothing comes in without a file") }
        let installer = file.installer
        try file.replace {
            try installer.swap(SnapshotInfo(index: id.index, term: id.term))
        }
        end()
    }

    private func end() { state.withLock { $0.isReceiving = false } }

    private func perform(_ body: @escaping @Sendable () throws -> Void) {
        // If the queue refuses this job, the node is stopping. The next startup deletes any
        // leftover files.
        lane.submit { [self] in
            do {
                try body()
            } catch {
                onFailure(error)
            }
        }
    }
}

extension SnapshotInfo {
    package init(_ snapshot: Snapshot) {
        self.init(index: snapshot.id.index, term: snapshot.id.term)
    }
}

extension StoreError {
    /// Whether the error affects only this received file, so that another transfer may succeed.
    fileprivate var isOfTheFileAlone: Bool {
        switch self {
        case .foreignFile, .wrongShard, .otherFormat, .corrupt, .diskFull: true
        default: false
        }
    }
}
