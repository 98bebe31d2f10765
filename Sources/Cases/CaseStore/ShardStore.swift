import CaseModel
import GRDB
import Primitives
import RaftCore
import ReplicaStore
import Synchronization

/// One shard's state: an SQLite file to which a replicated log is applied.
///
/// A batch and its applied index are written in one transaction. The same log produces the same
/// rows on every replica, and no entry is applied twice. After a crash the file may be behind the
/// log, but never ahead; it catches up by replaying the log after `appliedIndex`.
///
/// Call `apply` from one thread at a time. All other methods are safe on any thread. They block on
/// file I/O, so never call them on an event loop, except `applyInMemory` and `busyCase`.
package final class ShardStore: Sendable {
    package let shard: ShardID
    let file: DatabaseFile
    private let published: Mutex<ShardState>
    private let writer: WriterBox
    private let retention: StoreRetention
    /// True if the open transaction has an email that is due before all others.
    private let hasNewMail = Atomic(false)
    /// True if the open transaction has moved files to the bucket.
    private let hasShrunk = Atomic(false)
    private let shrunk = Mutex(LogIndex.zero)

    /// Opens or creates the shard's file.
    /// - Throws: `.foreignFile`, `.wrongShard` or `.otherFormat`, leaving the file unchanged, or an
    ///   I/O error.
    package convenience init(
        at location: StoreLocation,
        shard: ShardID,
        configuration: StoreConfiguration = StoreConfiguration()
    ) throws(StoreError) {
        try self.init(
            at: location,
            shard: shard,
            configuration: configuration,
            retention: StoreRetention()
        )
    }

    init(
        at location: StoreLocation,
        shard: ShardID,
        configuration: StoreConfiguration,
        retention: StoreRetention
    ) throws(StoreError) {
        self.shard = shard
        self.retention = retention
        file = try DatabaseFile(
            location,
            format: ShardSchema.format,
            configuration: configuration
        )
        let state = try Self.loadState(file, shard: shard)
        try StoreError.require(state.version, known: configuration.versionKnown)
        published = Mutex(state)
        writer = WriterBox()
        try file.onWriter { db throws(StoreError) in
            let open = try ShardWriter(
                db,
                shard: shard,
                state: state,
                retention: retention,
                configuration: configuration
            )
            writer.replace(with: open)
            published.withLock { $0 = open.memory.state }
        }
    }

    private static func loadState(
        _ file: DatabaseFile,
        shard: ShardID
    ) throws(StoreError) -> ShardState {
        try file.write { db throws(StoreError) in
            let table = StateTable(sql: SQLConnection(db))
            guard let (found, state) = try table.load() else {
                try table.save(ShardState(), shard: shard)
                return ShardState()
            }
            guard found == shard else { throw .wrongShard(expected: shard, found: found) }
            return state
        }
    }

    package var location: StoreLocation { file.location }

    /// Opens a new store at the same location with the same settings. This store must already be
    /// closed.
    package func reopened() throws(StoreError) -> ShardStore {
        try ShardStore(
            at: location,
            shard: shard,
            configuration: file.configuration,
            retention: retention
        )
    }

    /// The shard's metadata as of the last committed batch.
    package var state: ShardState { published.withLock { $0 } }
    /// The index of the last log entry applied to the tables.
    package var appliedIndex: LogIndex { published.withLock { $0.appliedIndex } }
    /// The term of the last applied entry.
    package var appliedTerm: Term { published.withLock { $0.appliedTerm } }
    /// The shard's replicated time. A leader never gives a command an earlier timestamp.
    package var shardTime: Timestamp { published.withLock { $0.shardTime } }
    /// See `ShardState.erasedIndex`.
    package var erasedIndex: LogIndex { published.withLock { $0.erasedIndex } }
    /// The last committed entry that moved files to the bucket. The disk gets their space back at the
    /// next checkpoint.
    package var shrunkIndex: LogIndex { shrunk.withLock { $0 } }
    /// The most recently assigned case id.
    package var lastCaseID: CaseID? { published.withLock { $0.lastCaseID } }

    /// Applies a batch in one transaction.
    ///
    /// - Parameter batch: committed and locally durable entries, in order. Entries at or below
    ///   `appliedIndex` are skipped; the rest must follow without a gap.
    /// - Returns: one result per entry, in order. A refusal is a result, not an error.
    /// - Throws: `.diskFull` if the disk is full; nothing changed, so free space and retry. After
    ///   any other error, stop the replica.
    package func apply(_ batch: [LogEntry]) throws(StoreError) -> [AppliedResult] {
        let results = try extend(batch)
        try commit()
        return results
    }

    /// Applies a batch in a transaction that stays open until `commit`, so that pages changed by
    /// several batches are written once. Readers and `state` see the changes only after the commit.
    /// The results are already final, because replaying the log after a crash reproduces them.
    ///
    /// - Parameter batch: the entries that follow those in the open transaction; see `apply`.
    /// - Returns: one result per entry, in order.
    /// - Throws: the same errors as `apply`. The whole transaction is rolled back, and the caller
    ///   must apply all its batches again.
    package func extend(_ batch: [LogEntry]) throws(StoreError) -> [AppliedResult] {
        guard !batch.isEmpty else { return [] }
        return try file.extend {
            writer.undo()
        } _: { _ throws(StoreError) in
            try writer.use { open throws(StoreError) in
                let before = open.memory.state.nextDeliveryAt
                defer { noteMail(in: open, before: before) }
                do throws(StoreError) {
                    let results = try open.apply(batch)
                    hasShrunk.store(open.memory.shrunkIndex > shrunkIndex, ordering: .relaxed)
                    return results
                } catch {
                    // Undo before the lock is released, or `busyCase` could see half an entry.
                    open.undo()
                    throw error
                }
            }
        }
    }

    /// Applies the next entry as `extend` does, but without the file, and never waits. It may run
    /// during a `commit`; its rows then belong to the next one, and are rolled back if this one fails.
    ///
    /// - Parameters:
    ///   - entry: a committed and locally durable entry.
    ///   - stamped: the command that the entry's payload encodes.
    /// - Returns: nil if the entry must go through `extend`. Nothing has changed then.
    /// - Throws: errors after which the replica must stop.
    package func applyInMemory(
        _ entry: LogEntry,
        _ stamped: StampedShardCommand
    ) throws(StoreError) -> AppliedResult? {
        try writer.useIfFree { open throws(StoreError) in
            let before = open.memory.state.nextDeliveryAt
            defer { noteMail(in: open, before: before) }
            return try open.applyInMemory(entry, stamped)
        }
    }

    private func noteMail(in writer: ShardWriter, before: Timestamp?) {
        guard let next = writer.memory.state.nextDeliveryAt, next < before ?? .distantFuture
        else { return }
        hasNewMail.store(true, ordering: .relaxed)
    }

    /// Returns a recently changed case from memory, and never waits.
    /// Nil unless the memory has the case, and all entries through `index`. Only the file knows whose
    /// emails are unsent, so a caller that `needsOutbox` also gets nil while the shard has any.
    package func busyCase(
        _ id: CaseID,
        through index: LogIndex,
        needsOutbox: Bool = false
    ) -> CaseRecord? {
        #if CASECLUSTER_FAULTS
        if DeliberateFault.readIgnoresMemory.isOn {
            return try? read { reader throws(StoreError) in try reader.record(id) }
        }
        #endif
        return writer.useIfFree { open in
            guard open.memory.state.appliedIndex >= index,
                !needsOutbox || open.memory.state.nextDeliveryAt == nil
            else { return nil }
            return open.busyCase(id)?.record
        }
    }

    /// Writes and commits the entries applied by `extend` and `applyInMemory`, if any.
    /// - Returns: true if data was erased. Feed items read earlier may then contain erased customer
    ///   names.
    /// - Throws: the same errors as `extend`.
    @discardableResult
    package func commit() throws(StoreError) -> Bool {
        let memory = try file.commit {
            writer.undo()
        } _: { db throws(StoreError) -> ShardWriter.Memory? in
            let changes = try writer.use { open throws(StoreError) in
                hasNewMail.store(false, ordering: .relaxed)
                hasShrunk.store(false, ordering: .relaxed)
                return try open.seal()
            }
            guard let changes else { return nil }
            if !db.isInsideTransaction { try translating { try db.beginTransaction(.immediate) } }
            for write in changes.writes { try write(changes.tables) }
            return changes.memory
        }
        guard let memory else { return false }
        try writer.use { $0.written = memory }
        // Remove leftovers of the erased data before publishing the new state. Otherwise a
        // checkpoint could report the erasure as complete while the file still holds the data.
        if memory.state.erasedIndex > state.erasedIndex {
            try file.rewrite(bytesMax: StoreLimits.rewriteBytesMax)
        }
        published.withLock { $0 = memory.state }
        // Release SQLite's page cache after writing files or large emails. The writer never reads
        // their pages again, so they would waste memory in every shard.
        if memory.hasFiles { try file.releaseCache() }
        if memory.hasErased || memory.shrunkIndex > shrunkIndex {
            file.wantsEmptyLog.withLock { $0 = true }
        }
        shrunk.withLock { $0 = memory.shrunkIndex }
        return memory.hasErased
    }

    /// True if the caller should commit its open transaction: a checkpoint is waiting for the write
    /// lock, the outbox can't see a new email yet, or a move has rewritten many pages.
    package var isCommitWanted: Bool {
        file.wantsTurn.load(ordering: .relaxed) || hasNewMail.load(ordering: .relaxed)
            || hasShrunk.load(ordering: .relaxed)
    }

    /// Runs reads on one snapshot of the file. `body` must not block. An open snapshot prevents
    /// reuse of the WAL, so the read is interrupted after the configured timeout.
    package func read<Value>(
        with index: SearchIndex? = nil,
        _ body: (ShardReader) throws(StoreError) -> Value
    ) throws(StoreError) -> Value {
        try file.read { db throws(StoreError) in try body(ShardReader(db: db, index: index)) }
    }

    /// Makes the applied entries durable in the database file, so that the replicated log can be
    /// compacted. Does not block `apply`.
    /// - Throws: errors after which the node must stop. A failed sync is never retried.
    package func checkpoint() throws(StoreError) -> CheckpointOutcome {
        // Read `appliedIndex` before the checkpoint starts, because entries applied during the
        // checkpoint may not become durable.
        try file.checkpoint(durableIndex: appliedIndex)
    }

    /// Adds to the statistics without a log entry, so that a benchmark can have a past. Other
    /// replicas don't get them. No transaction may be open.
    package func addStatistics(_ rows: [StatisticsKey: CaseStatistics]) throws(StoreError) {
        try file.write { _ throws(StoreError) in
            try writer.use { open throws(StoreError) in
                open.memory.statistics = rows
                try open.writeStatistics()
            }
        }
    }

    /// Runs `body` on the writer, as an entry of its own that no log has. So only a restore may use
    /// it, whose log begins after it. No transaction may be open.
    func amend<Value>(_ body: (ShardWriter) throws(StoreError) -> Value) throws(StoreError) -> Value
    {
        let entry = LogEntry(term: appliedTerm, index: appliedIndex.next, payload: [])
        let value = try file.extend {
            writer.undo()
        } _: { _ throws(StoreError) in
            try writer.use { open throws(StoreError) in
                _ = try open.apply([entry])
                return try body(open)
            }
        }
        try commit()
        return value
    }

    /// SHA-256 over all rows, to compare replicas at the same applied index. Reads everything.
    package func replicaChecksum() throws(StoreError) -> SHA256Digest {
        try file.read(ageMax: file.configuration.snapshotAgeMax) { db throws(StoreError) in
            try ReplicaChecksum.compute(db, tables: ShardSchema.tables)
        }
    }

    /// Closes a store that was restored from a backup. First lowers its archive run number and
    /// directory version to the system group's values, if they are higher.
    ///
    /// The system group may have been restored to an earlier point. A shard with higher numbers
    /// would ignore that group's next archive run and queue changes as outdated.
    ///
    /// Also drops the reservations of objects. The former cluster may have moved files into them
    /// later, so they must never be deleted as unfinished uploads.
    package func close(lastNight: UInt64, directoryVersion: UInt64) throws(StoreError) {
        try file.write { db throws(StoreError) in
            try translating {
                try db.execute(
                    sql:
                        "UPDATE meta SET night = min(night, ?); UPDATE service SET version = min(version, ?)",
                    arguments: [lastNight, directoryVersion]
                )
                try db.execute(sql: "DELETE FROM garbage WHERE due > 0")
            }
        }
        try close()
    }

    /// Closes the file. Reads and writes fail from now on.
    package func close() throws(StoreError) {
        do {
            try commit()
        } catch {
            // Ignore the failed commit. The rolled-back entries are replayed from the Raft log when
            // the file is next opened.
        }
        try file.onWriter { _ throws(StoreError) in writer.replace(with: nil) }
        try file.close()
    }
}

/// Holds the `ShardWriter`, whose prepared statements work only on the database's write connection.
///
/// `@unchecked Sendable` is safe: `lock` guards `writer`.
private final class WriterBox: @unchecked Sendable {
    private let lock = Mutex(())
    private var writer: ShardWriter?

    func replace(with writer: ShardWriter?) { lock.withLock { _ in self.writer = writer } }

    func use<Value>(_ body: (ShardWriter) throws(StoreError) -> Value) throws(StoreError) -> Value {
        var value: Value?
        try lock.withLock { _ throws(StoreError) in value = try writer.map(body) }
        guard let value else { throw .stopped }
        return value
    }

    /// Returns nil if the store is closed, or another thread is using the writer.
    func useIfFree<Value: Sendable, Failure>(
        _ body: (ShardWriter) throws(Failure) -> Value?
    ) throws(Failure) -> Value? {
        try lock.withLockIfAvailable { _ throws(Failure) in try writer.flatMap(body) } ?? nil
    }

    func undo() { lock.withLock { _ in writer?.undo() } }
}
