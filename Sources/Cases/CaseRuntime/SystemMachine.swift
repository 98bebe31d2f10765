import CaseDirectory
import CaseStore
import Primitives
import RaftCore
import ReplicaStore
import ShardRuntime
import Synchronization

/// The system group's state machine. It keeps its state in memory and persists it in a separate
/// SQLite file.
package final class SystemMachine: StoredMachine {
    /// An immutable copy of the state after a batch of entries. It is a class so that readers can
    /// share it. Copying the struct would retain about twenty references, and every RPC reads the
    /// state several times.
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
    private let membersChangedAt = Mutex(LogIndex.zero)
    private let listeners: Mutex<[@Sendable (SystemState) -> Void]> = Mutex([])

    /// Loads all rows of the store. `files` is the file system that holds the store's files.
    package init(store: SystemStore, files: any StoreFiles = SystemFiles()) throws {
        self.files = files
        stores = ReplaceableStore(store)
        cell = Mutex(try Self.load(store))
    }

    private static func load(_ store: SystemStore) throws -> Version {
        let image = try store.loadAll(except: SystemRecordKey.kindsOnDisk)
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

    /// The newest cluster version that this node supports.
    package var versionKnown: ClusterVersion { store.versionKnown }

    /// The state as of the last applied command. Safe to read from any thread. It is lent and not
    /// copied, unless the caller keeps it: a copy retains about sixty references.
    package var state: SystemState {
        _read {
            let version = version
            yield version.state
        }
    }

    /// The state as of the last applied command, in a form that is cheap to keep.
    package var version: Version { cell.withLock { $0 } }

    /// Registers a listener that is called on the store's serial queue after each batch is applied.
    package func listen(_ listener: @escaping @Sendable (SystemState) -> Void) {
        listeners.withLock { $0.append(listener) }
    }

    package var applied: SnapshotID { version.applied }

    package var time: Timestamp { version.state.now }

    /// The last change among several members. A node that lost it in a power cut would take itself
    /// for the only one, and lead without comparing its clock.
    package var urgentIndex: LogIndex { membersChangedAt.withLock { $0 } }

    package func encode(_ command: StampedSystemCommand, at: Timestamp) -> [UInt8] {
        var command = command
        command.at = at
        return command.encodedBytes
    }

    package func apply(_ entries: [LogEntry]) throws -> [SystemResult?] {
        let version = version
        var (state, applied) = (version.state, version.applied)
        var answers: [SystemResult?] = []
        var batch: [(entry: LogEntry, mutations: [SystemMutation])] = []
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
        let members = state.members.map(\.member)
        if members.count > 1, members != version.state.members.map(\.member) {
            membersChangedAt.withLock { $0 = applied.index }
        }
        notifyListeners(state)
        return answers
    }

    /// Does nothing, because `apply` already commits each batch. Permission checks read this state,
    /// so changes must be visible immediately.
    package func commit() {}

    package var isCommitWanted: Bool { true }

    package func close() throws { try store.close() }
}

extension SystemMachine {
    package var installer: SnapshotInstaller {
        SnapshotInstaller(location: store.location, kind: .system, files: files)
    }

    package var membership: [UInt8] { store.state.configuration }

    /// Returns the changes in the directory's audit chain that are numbered below `number`, newest
    /// first. Reads the store, so call it on a reader thread.
    package func changes(below number: UInt64, limit: Int) throws -> [AuditEventRecord] {
        try store.records(
            ofKind: AuditEventRecord.recordKind,
            below: AuditEventRecord.recordKey(number),
            limit: limit
        ).map { try AuditEventRecord(record: $0.1) }
    }

    /// Returns up to `limit` earlier versions of an article that are numbered below `version`, newest
    /// first. Reads the store, so call it on a reader thread.
    package func versions(
        ofArticle name: String,
        below version: UInt64,
        limit: Int
    ) throws -> [ArticleRecord] {
        let key = ArticleRecord.key(of: name, version)
        return try store.records(ofKind: key.kind, below: key.key, limit: limit)
            .map { try ArticleRecord(version: $0.1) }.filter { $0.name == name }
    }

    package func replicaChecksum() throws(StoreError) -> SHA256Digest {
        try store.replicaChecksum()
    }

    package func replace(_ swap: () throws -> Void) throws {
        try stores.replace(swap) { store in
            let loaded = try Self.load(store)
            cell.withLock { $0 = loaded }
        }
        notifyListeners(state)
    }

    private func notifyListeners(_ state: SystemState) {
        for listener in listeners.withLock({ $0 }) { listener(state) }
    }
}

extension SystemMachine: SystemGroupMachine {
    package static func command(for report: MembershipReport) -> StampedSystemCommand {
        switch report {
        case .shard(let shard, let members, let index):
            let command = SystemCommand.reportShard(
                shard: shard,
                voters: members.voters.voters,
                learners: members.learners,
                configurationIndex: index
            )
            return StampedSystemCommand(at: .zero, command: command)
        case .removed(let node):
            return StampedSystemCommand(at: .zero, command: .removeMember(node))
        }
    }

    package static func decode(_ bytes: [UInt8]) throws(ProtoDecodingError) -> StampedSystemCommand
    {
        try StampedSystemCommand(decoding: bytes)
    }

    package static func encode(unstamped command: StampedSystemCommand) -> [UInt8] {
        var command = command
        command.at = .zero
        return command.encodedBytes
    }
}

extension SystemStore: MachineStore {}
extension ShardPlacement: ShardMapEntry {}

extension SystemState: ClusterMap {
    package var hasPendingMoves: Bool { !Placement.changes(self).isEmpty }

    package var nodesToRemove: [NodeID] {
        members.filter(\.isLeaving).map(\.member.id)
    }

    package func systemVoters(voting: [NodeID]) -> [NodeID] {
        Placement.systemVoters(self, voting: voting)
    }
}
