import GRDB
import Primitives
import ReplicaStore

extension SnapshotInfo {
    init(_ state: ShardState) {
        self.init(
            index: state.appliedIndex,
            term: state.appliedTerm,
            configuration: state.configuration
        )
    }

    init(_ state: SystemStoreState) {
        self.init(
            index: state.appliedIndex,
            term: state.appliedTerm,
            configuration: state.configuration
        )
    }
}

extension ShardStore {
    /// Copies a consistent snapshot of the shard to `destination`, which must not exist.
    ///
    /// `apply` can continue meanwhile, but the WAL can't be reset until the copy is done. The
    /// result is a single, closed, durable file without a WAL.
    /// - Throws: `.diskFull`, after which the caller must remove the partial copy, or an I/O error.
    package func snapshot(to destination: StoreLocation) throws(StoreError) -> SnapshotInfo {
        let shard = self.shard
        return try file.copy(to: destination) { db throws(StoreError) in
            guard let (found, state) = try StateTable(sql: SQLConnection(db)).load(), found == shard
            else {
                throw .corrupt(detail: "a copy holds something else than its shard")
            }
            #if CASECLUSTER_FAULTS
            if DeliberateFault.dropsKeysFromSnapshot.isOn {
                try translating { try db.execute(sql: "DELETE FROM keys") }
            }
            #endif
            return SnapshotInfo(state)
        }
    }
}

extension StoreKind {
    /// The store of the system group or of a shard.
    package init(_ group: GroupID) { self = group.shard.map(Self.shard) ?? .system }

    package static let system = StoreKind(format: SystemStore.format) { db throws(StoreError) in
        SnapshotInfo(try SystemStore.loadState(db))
    }

    package static func shard(_ shard: ShardID) -> StoreKind {
        StoreKind(format: ShardSchema.format) { db throws(StoreError) in
            guard let (found, state) = try StateTable(sql: SQLConnection(db)).load() else {
                throw .corrupt(detail: "a received snapshot is empty")
            }
            guard found == shard else { throw .wrongShard(expected: shard, found: found) }
            return SnapshotInfo(state)
        }
    }
}
