import ReplicaStore
import Synchronization

/// The store of a shard or of the system group.
package protocol MachineStore: AnyObject, Sendable {
    var location: StoreLocation { get }
    func checkpoint() throws(StoreError) -> CheckpointOutcome
    func snapshot(to destination: StoreLocation) throws(StoreError) -> SnapshotInfo
    func reopened() throws(StoreError) -> Self
    func close() throws(StoreError)
}

/// Holds a state machine's store, which a snapshot may replace while other threads are using it.
package final class ReplaceableStore<Store: MachineStore>: Sendable {
    private let current: Mutex<Store>
    /// This lock is held while the store is being replaced.
    private let replacing = Mutex(())

    package init(_ store: Store) { current = Mutex(store) }

    /// The current store. Another thread may close it at any time to install a snapshot.
    package var now: Store { current.withLock { $0 } }

    /// Returns the store that replaced `store`, or nil if it was not replaced. Waits for any
    /// replacement in progress.
    package func successor(of store: Store) -> Store? {
        let now = replacing.withLock { _ in self.now }
        return now === store ? nil : now
    }

    /// Closes the store, calls `swap` to replace its file, and opens the new file. Passes the new
    /// store to `load` before other threads can see it.
    package func replace(_ swap: () throws -> Void, load: (Store) throws -> Void = { _ in }) throws
    {
        try replacing.withLock { _ in
            let old = now
            try old.close()
            try swap()
            let new = try old.reopened()
            try load(new)
            current.withLock { $0 = new }
        }
    }
}

/// A state machine that keeps its state in a store.
package protocol StoredMachine: StateMachine, MachineFile {
    associatedtype Store: MachineStore
    var stores: ReplaceableStore<Store> { get }
}

extension StoredMachine {
    package var file: (any MachineFile)? { self }

    /// The path of the store's file.
    package var storePath: String { stores.now.location.path }

    package func checkpoint() throws -> MachineCheckpoint {
        let store = stores.now
        do {
            let outcome = try store.checkpoint()
            return MachineCheckpoint(
                durable: outcome.isComplete ? outcome.durableIndex : nil,
                isUnfinished: !outcome.isComplete || outcome.leavesErased
            )
        } catch {
            // A snapshot replaced the store during the checkpoint. The new store is already
            // durable.
            if stores.successor(of: store) != nil { return MachineCheckpoint() }
            throw error
        }
    }

    package func copy(to destination: StoreLocation) throws -> SnapshotInfo {
        let store = stores.now
        do {
            return try store.snapshot(to: destination)
        } catch {
            // If the store was replaced during the copy, report `busy` so that the caller retries
            // with the new store.
            throw stores.successor(of: store) == nil ? error : .busy
        }
    }
}
