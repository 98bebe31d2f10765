import CaseModel
import CaseStore
import ClusterPrimitives
import RaftCore
import Synchronization

/// A shard's state machine: its SQLite file.
package final class ShardMachine: StoredMachine {
    package let shard: ShardID
    package let stores: ReplaceableStore<ShardStore>
    private let listeners: Mutex<[any ShardListener]> = Mutex([])
    private let isClosed = Atomic(false)
    /// The open transaction changed something that listeners hear of when it is committed.
    private let hasChanges = Atomic(false)
    private let files: any StoreFiles
    private let onDamage: @Sendable (StoreError) -> Void

    /// - Parameters:
    ///   - store: its file.
    ///   - files: the file system that it stands in.
    ///   - onDamage: called by whoever reads, when the file could not be read or contradicts itself: what else
    ///     stands in it is in doubt, and nothing may be answered from it.
    package init(
        store: ShardStore,
        files: any StoreFiles = SystemFiles(),
        onDamage: @escaping @Sendable (StoreError) -> Void
    ) {
        stores = ReplaceableStore(store)
        self.files = files
        shard = store.shard
        self.onDamage = onDamage
    }

    /// The store as of now. It may be closed a moment later, when a snapshot takes its place: see `read`.
    package var store: ShardStore { stores.now }

    /// Who hears of changes, on the store's lane, after the transaction.
    package func listen(_ listener: any ShardListener) {
        listeners.withLock { $0.append(listener) }
    }

    package var applied: SnapshotID {
        let state = store.state
        return SnapshotID(index: state.appliedIndex, term: state.appliedTerm)
    }

    package var time: Timestamp { store.state.shardTime }

    package var erasedIndex: LogIndex { store.state.erasedIndex }

    /// Reads on one snapshot of the file; once more where the file was replaced meanwhile.
    package func read<Value>(
        _ body: (ShardReader) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try onStore { store throws(StoreError) in try store.read(body) }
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
            // Closed under its feet: once more, and what fails then is not told from another replacement.
            if let now = stores.successor(of: store) { return try body(now) }
            if error.isDamage, !isClosed.load(ordering: .acquiring) { onDamage(error) }
            throw error
        }
    }

    package func encode(_ command: ShardCommand, at: Timestamp) -> [UInt8] {
        StampedShardCommand(at: at, command: command).encodedBytes
    }

    package func apply(_ entries: [Entry]) throws -> [ShardResult?] {
        answers(try store.extend(entries))
    }

    /// Tells whom it concerns what was applied.
    /// - Returns: an answer for each entry.
    package func answers(_ results: [AppliedResult]) -> [ShardResult?] {
        var answers: [ShardResult?] = []
        answers.reserveCapacity(results.count)
        var news = ShardNews()
        for result in results {
            if !result.changes.isEmpty { hasChanges.store(true, ordering: .relaxed) }
            if let at = result.dueAt { news.due = min(news.due ?? at, at) }
            if result.changes.contains(where: \.movesCase) { news.movesCases = true }
            if case .answered(let answer, _) = result.outcome {
                answers.append(answer)
            } else {
                answers.append(nil)
            }
        }
        if news != ShardNews() { tell(news) }
        return answers
    }

    /// Before the transaction's end: whoever reads linearizably sees what was applied.
    private func tell(_ news: ShardNews) {
        for listener in listeners.withLock({ $0 }) { listener.coordinatorNews(shard, news) }
    }

    package func commit() throws {
        let hasChanges = hasChanges.exchange(false, ordering: .relaxed)
        let hasErased = try store.commit()
        guard hasChanges || hasErased else { return }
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
        // What it brought fell due by commands that were not applied here.
        let due = try store.read { reader throws(StoreError) in try reader.nextDueAt() }
        tell(ShardNews(due: due, movesCases: true))
        for listener in listeners.withLock({ $0 }) { listener.shardChanged(shard) }
    }
}

/// Hears of a shard's changes on its store's lane; must not block.
package protocol ShardListener: Sendable {
    /// Somebody watches the feeds, and wants to hear of everything at once.
    var isWatching: Bool { get }
    /// The feed grew.
    func shardChanged(_ shard: ShardID)
    /// Items of the feed that were read before name no longer who was erased.
    func feedRewritten(_ shard: ShardID)
    /// Something was applied that the coordinator has to know of. Not committed yet: ask linearizably.
    func coordinatorNews(_ shard: ShardID, _ news: ShardNews)
}

extension ShardListener {
    package var isWatching: Bool { false }
    package func shardChanged(_ shard: ShardID) {}
    package func feedRewritten(_ shard: ShardID) {}
    package func coordinatorNews(_ shard: ShardID, _ news: ShardNews) {}
}

/// What the coordinator has to know of a shard's changes.
package struct ShardNews: Hashable, Sendable {
    /// The earliest due time that was set: it may have to wake earlier.
    package var due: Timestamp?
    /// Cases began, or changed in what decides who gets them.
    var movesCases = false
}
