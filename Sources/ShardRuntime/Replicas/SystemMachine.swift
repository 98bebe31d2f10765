import CaseStore
import ClusterPrimitives
import CoordinatorCore
import RaftCore
import Synchronization

/// The system group's state machine: a value in memory, its rows in an SQLite file of its own.
package final class SystemMachine: StoredMachine {
    /// The state after one batch. An object, since a copy of a state counts some twenty references, and every call
    /// looks at it several times.
    package final class Version: Sendable {
        package let state: SystemState
        package let applied: SnapshotID

        package init(state: SystemState, applied: SnapshotID) {
            self.state = state
            self.applied = applied
        }
    }

    private let files: any StoreFiles
    package let stores: ReplaceableStore<SystemStore>
    private let cell: Mutex<Version>
    private let listeners: Mutex<[@Sendable (SystemState) -> Void]> = Mutex([])

    /// Loads all rows; `files` is the file system that the store's stand in.
    package init(store: SystemStore, files: any StoreFiles = SystemFiles()) throws {
        self.files = files
        stores = ReplaceableStore(store)
        cell = Mutex(try Self.load(store))
    }

    private static func load(_ store: SystemStore) throws -> Version {
        let image = try store.loadAll()
        try StoreError.require(
            SystemState.clusterVersion(in: image.records),
            known: store.versionKnown
        )
        return Version(
            state: try SystemState(records: image.records),
            applied: SnapshotID(index: image.state.appliedIndex, term: image.state.appliedTerm)
        )
    }

    private var store: SystemStore { stores.now }

    /// The newest cluster version that this node follows.
    package var versionKnown: ClusterVersion { store.versionKnown }

    /// The state as of the last applied command. Any thread; a copy.
    package var state: SystemState { version.state }

    /// The state as of the last applied command, to be looked at without a copy: for what runs in every call.
    package var version: Version { cell.withLock { $0 } }

    /// Hears of every applied batch from now on, on the store's lane.
    package func listen(_ listener: @escaping @Sendable (SystemState) -> Void) {
        listeners.withLock { $0.append(listener) }
    }

    package var applied: SnapshotID { version.applied }

    package var time: Timestamp { version.state.now }

    package func encode(_ command: StampedSystemCommand, at: Timestamp) -> [UInt8] {
        var command = command
        command.at = at
        return command.encodedBytes
    }

    package func apply(_ entries: [Entry]) throws -> [SystemResult?] {
        let version = version
        var (state, applied) = (version.state, version.applied)
        var answers: [SystemResult?] = []
        var batch: [(entry: Entry, mutations: [SystemMutation])] = []
        for entry in entries {
            guard entry.index > applied.index else {
                answers.append(nil)
                continue
            }
            precondition(entry.index == applied.index.next, "the system group's log has a gap")
            var mutations: [SystemMutation] = []
            if let bytes = entry.command {
                let command = try StampedSystemCommand(decoding: bytes)
                let outcome = state.apply(command, index: entry.index, term: entry.term)
                try StoreError.require(
                    max(command.versionNeeded, state.clusterVersion),
                    known: versionKnown
                )
                mutations = outcome.mutations
                answers.append(outcome.result)
            } else {
                answers.append(nil)
            }
            batch.append((entry, mutations))
            applied = SnapshotID(index: entry.index, term: entry.term)
        }
        try store.apply(batch)
        let next = Version(state: state, applied: applied)
        cell.withLock { $0 = next }
        tellListeners(state)
        return answers
    }

    /// Each batch is a transaction: every node checks rights by its own replica of this group.
    package func commit() {}

    package var isCommitWanted: Bool { true }

    package func close() throws { try store.close() }
}

extension SystemMachine {
    package var installer: SnapshotInstaller {
        SnapshotInstaller(location: store.location, kind: .system, files: files)
    }

    package var membership: [UInt8] { store.state.configuration }

    /// The directory's chain of evidence below a number, the latest change first. Reads the store: for readers' threads.
    package func changes(below number: UInt64, limit: Int) throws -> [DirectoryChange] {
        try store.records(
            ofKind: DirectoryChange.recordKind,
            below: DirectoryChange.recordKey(number),
            limit: limit
        ).map { try DirectoryChange(record: $0.1) }
    }

    package func replicaChecksum() throws(StoreError) -> SHA256Digest {
        try store.replicaChecksum()
    }

    package func replace(_ swap: () throws -> Void) throws {
        try stores.replace(swap) { store in
            let loaded = try Self.load(store)
            cell.withLock { $0 = loaded }
        }
        tellListeners(state)
    }

    private func tellListeners(_ state: SystemState) {
        for listener in listeners.withLock({ $0 }) { listener(state) }
    }
}
