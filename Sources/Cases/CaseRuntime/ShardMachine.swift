import CaseModel
import CaseStore
import Primitives
import RaftCore
import ReplicaStore
import ShardRuntime
import Synchronization

/// A shard's state machine, backed by its SQLite file.
package final class ShardMachine: StoredMachine {
    package let shard: ShardID
    package let stores: ReplaceableStore<ShardStore>
    /// The full-text index beside the store. The simulator's replicas have none.
    package let index: SearchIndex?
    private let listeners: Mutex<[any ShardListener]> = Mutex([])
    private let isClosed = Atomic(false)
    private let files: any StoreFiles
    private let onDamage: @Sendable (StoreError) -> Void

    /// - Parameters:
    ///   - store: The shard's store.
    ///   - index: The store's search index.
    ///   - files: The file system that holds the store.
    ///   - onDamage: Called on the reader's thread if the file is unreadable or corrupt. The whole
    ///     file is then suspect and must not be used to serve requests.
    package init(
        store: ShardStore,
        index: SearchIndex? = nil,
        files: any StoreFiles = SystemFiles(),
        onDamage: @escaping @Sendable (StoreError) -> Void
    ) {
        stores = ReplaceableStore(store)
        self.index = index
        self.files = files
        shard = store.shard
        self.onDamage = onDamage
    }

    /// The current store. It may be closed at any moment if a snapshot replaces it. See `read`.
    package var store: ShardStore { stores.now }

    /// Adds a listener that is notified of changes after each transaction. It is called on the
    /// store's serial queue.
    package func listen(_ listener: any ShardListener) {
        listeners.withLock { $0.append(listener) }
    }

    package var applied: SnapshotID {
        let state = store.state
        return SnapshotID(index: state.appliedIndex, term: state.appliedTerm)
    }

    package var time: Timestamp { store.shardTime }

    package var erasedIndex: LogIndex { store.erasedIndex }

    /// A move's small entry rewrites many pages, which would otherwise pile up in SQLite's WAL.
    package var urgentIndex: LogIndex { store.shrunkIndex }

    /// Runs `body` on a consistent view of the store. Retries once if the file was replaced during
    /// the read.
    package func read<Value>(
        _ body: (ShardReader) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try onStore { store throws(StoreError) in try store.read(with: index, body) }
    }

    package func replicaChecksum() throws(StoreError) -> SHA256Digest {
        try onStore { store throws(StoreError) in try store.replicaChecksum() }
    }

    private func onStore<Value>(
        _ body: (ShardStore) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        let store = self.store
        do {
            return try body(store)
        } catch {
            // If a snapshot has replaced the store, retry once on the new store. If the retry fails
            // too, do not call `onDamage`, because the store may just have been replaced again.
            if let now = stores.successor(of: store) { return try body(now) }
            if error.isDamage, !isClosed.load(ordering: .acquiring) { onDamage(error) }
            throw error
        }
    }

    package func encode(_ command: ShardCommand, at: Timestamp) -> [UInt8] {
        StampedShardCommand(at: at, command: command).encodedBytes
    }

    package func apply(_ entries: [LogEntry]) throws -> [ShardResult?] {
        answers(try store.extend(entries))
    }

    package func applyInMemory(_ proposals: [Proposal<ShardCommand>]) throws -> [ShardResult?] {
        answers(try resultsInMemory(proposals))
    }

    /// Applies proposals until one needs the file.
    package func resultsInMemory(
        _ proposals: [Proposal<ShardCommand>]
    ) throws(StoreError) -> [AppliedResult] {
        let store = store
        var results: [AppliedResult] = []
        results.reserveCapacity(proposals.count)
        for proposal in proposals {
            let stamped = StampedShardCommand(at: proposal.at, command: proposal.command)
            guard let result = try store.applyInMemory(proposal.entry, stamped) else { break }
            results.append(result)
        }
        return results
    }

    /// Notifies listeners of applied changes that concern the coordinator.
    /// - Returns: One result per entry.
    package func answers(_ results: [AppliedResult]) -> [ShardResult?] {
        var answers: [ShardResult?] = []
        answers.reserveCapacity(results.count)
        var change = ShardChange()
        for result in results {
            if let at = result.dueAt { change.due = min(change.due ?? at, at) }
            if result.changes.contains(where: \.movesCase) { change.needsDispatch = true }
            if case .answered(let answer, _) = result.outcome {
                answers.append(answer)
            } else {
                answers.append(nil)
            }
        }
        if change != ShardChange() { notify(change) }
        return answers
    }

    /// Notifies listeners of a change whose transaction is not committed yet. To see the change,
    /// they must use a linearizable read, which waits for the commit.
    private func notify(_ change: ShardChange) {
        for listener in listeners.withLock({ $0 }) { listener.notifyCoordinator(shard, change) }
    }

    package func commit() throws {
        let before = store.state
        let hasErased = try store.commit()
        let after = store.state
        guard
            after.feedPosition > before.feedPosition || hasErased
                || before.nextDeliveryAt == nil && after.nextDeliveryAt != nil
        else { return }
        for listener in listeners.withLock({ $0 }) {
            if hasErased { listener.feedRewritten(shard) }
            listener.shardChanged(shard)
        }
    }

    package var isCommitWanted: Bool {
        store.isCommitWanted || listeners.withLock { $0 }.contains { $0.isWatching }
    }

    package func close() throws {
        isClosed.store(true, ordering: .releasing)
        index?.close()
        try store.close()
    }
}

extension ShardMachine {
    package var installer: SnapshotInstaller {
        SnapshotInstaller(location: store.location, kind: .shard(shard), files: files)
    }

    package var membership: [UInt8] { store.state.configuration }

    package func replace(_ swap: () throws -> Void) throws {
        try stores.replace(swap)
        index?.discard()
        // Report the snapshot's earliest case timer to the coordinator. Timers are normally
        // reported when commands are applied, but installing the snapshot skipped those commands.
        let due = try store.read { reader throws(StoreError) in try reader.nextDueAt() }
        notify(ShardChange(due: due, needsDispatch: true))
        for listener in listeners.withLock({ $0 }) {
            listener.shardChanged(shard)
            listener.snapshotInstalled(shard)
        }
    }
}

/// Receives a shard's change notifications, on the store's serial queue or the replica's event loop.
/// Its methods must not block.
package protocol ShardListener: Sendable {
    /// Whether a client is watching the feeds and needs every change without delay.
    var isWatching: Bool { get }
    /// Called when the shard's feed has new items, or its outbox is no longer empty.
    func shardChanged(_ shard: ShardID)
    /// Called when erasing a case has removed a person's name from existing items of the change
    /// feed. Cached copies of those items are now outdated.
    func feedRewritten(_ shard: ShardID)
    /// Called when a copy of another replica's store has replaced this one.
    func snapshotInstalled(_ shard: ShardID)
    /// Called when an applied change concerns the coordinator. The transaction is not committed
    /// yet, so read linearizably to see it.
    func notifyCoordinator(_ shard: ShardID, _ change: ShardChange)
}

extension ShardListener {
    package var isWatching: Bool { false }
    package func shardChanged(_ shard: ShardID) {}
    package func feedRewritten(_ shard: ShardID) {}
    package func snapshotInstalled(_ shard: ShardID) {}
    package func notifyCoordinator(_ shard: ShardID, _ change: ShardChange) {}
}

extension ShardMachine: RoutedMachine {
    package static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> ShardCommand {
        try StampedShardCommand(decoding: bytes).command
    }

    package static func encode(unstamped command: ShardCommand) -> [UInt8] {
        StampedShardCommand(at: .zero, command: command).encodedBytes
    }
}

extension ShardStore: MachineStore {}

extension ShardFactory where Machine.Command == ShardCommand {
    package func storeKind(of shard: ShardID) -> StoreKind { .shard(shard) }
}

extension GroupRoute where Machine == ShardMachine {
    /// The group's shard.
    package var shard: ShardID {
        guard let shard = group.shard else { preconditionFailure("\(group) is no shard's") }
        return shard
    }
}
