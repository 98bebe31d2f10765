import CaseModel
import Foundation
import GRDBSQLite
import Primitives
import RaftCore
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseStore

/// Tests that a checkpoint reports the right durable index, and that neither checkpoints nor
/// readers block other work.
@Suite(.short) struct CheckpointTests {
    private func size(_ path: String) throws -> Int {
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        return try #require(attributes[.size] as? Int)
    }

    @Test func aCompleteCheckpointNeedsNoWriteAheadLog() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        let outcome = try fixture.store.checkpoint()
        #expect(outcome.isComplete)
        #expect(outcome.durableIndex == LogIndex(1))
        #expect(outcome.walFrames == outcome.copiedFrames && outcome.walFrames > 0)
        // Copy only the database file, as if a power failure had destroyed the write-ahead log.
        let alone = fixture.directory.location("alone")
        try Data(contentsOf: URL(fileURLWithPath: fixture.location.path))
            .write(to: URL(fileURLWithPath: alone.path))
        let store = try ShardStore(at: alone, shard: shardUnderTest)
        #expect(store.appliedIndex == LogIndex(1))
        #expect(try store.replicaChecksum() == fixture.store.replicaChecksum())
        #expect(store.lastCaseID == made.id)
    }

    @Test func noCheckpointRunsAutomatically() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        let before = try size(fixture.location.path)
        for _ in 0..<2_000 { fixture.log.add(command(People.boss, .note("n"), on: made.id)) }
        try fixture.applyPending()
        #expect(try size(fixture.location.path) == before)
        let outcome = try fixture.store.checkpoint()
        #expect(outcome.isComplete && outcome.durableIndex == LogIndex(2_001))
        #expect(try size(fixture.location.path) > before)
    }

    @Test func aCheckpointEmptiesThePageCache() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        let note = String(repeating: "n", count: 10_000)
        for _ in 0..<200 { fixture.log.add(command(People.boss, .note(note), on: made.id)) }
        try fixture.applyPending()
        func cachedBytes() throws -> Int32 {
            try fixture.store.file.onWriter { db throws(StoreError) in
                var (bytes, highest): (Int32, Int32) = (0, 0)
                sqlite3_db_status(
                    db.sqliteConnection,
                    SQLITE_DBSTATUS_CACHE_USED,
                    &bytes,
                    &highest,
                    0
                )
                return bytes
            }
        }
        #expect(try cachedBytes() > 2_000_000)
        _ = try fixture.store.checkpoint()
        #expect(try cachedBytes() < 100_000)
    }

    @Test func openReaderDelaysCheckpointsButNotWrites() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        // Another thread applies entries and checkpoints while a read is open.
        let work: @Sendable () throws -> (Int, CheckpointOutcome) = {
            [store = fixture.store, first = fixture.log.entries[0]] in
            var log = LogMaker()
            log.add(payload: first.payload)
            log.add(command(People.boss, .note("n"), on: made.id), key: "other")
            return (try store.apply(log.entries).count, try store.checkpoint())
        }
        var done: Result<(Int, CheckpointOutcome), any Error>?
        try fixture.store.read { reader throws(StoreError) in
            let before = try reader.state().appliedIndex
            let thread = WorkThread(work)
            done = Result { try thread.join() }
            // The reader's snapshot is unchanged.
            #expect(try reader.state().appliedIndex == before)
            #expect(try reader.record(made.id)?.version == 1)
        }
        let (count, during) = try #require(try done?.get())
        #expect(count == 2)
        #expect(!during.isComplete)
        #expect(during.durableIndex == LogIndex(2))
        let outcome = try fixture.store.checkpoint()
        #expect(outcome.isComplete && outcome.durableIndex == LogIndex(2))
    }

    @Test func oversizedWriteAheadLogIsReset() throws {
        let directory = try TemporaryDirectory()
        var configuration = StoreConfiguration()
        configuration.walBytesMax = 100_000
        let store = try directory.open("shard", configuration)
        var largest = 0
        let log = RandomLog(seed: 3, count: 600)
        var rest = log.entries[...]
        while !rest.isEmpty {
            _ = try store.apply(Array(rest.prefix(10)))
            rest = rest.dropFirst(10)
            #expect(try store.checkpoint().isComplete)
            largest = max(largest, try size(directory.location().walPath))
        }
        #expect(largest < 1_000_000)
    }

    @Test func aReadThatLastsTooLongIsEnded() throws {
        let directory = try TemporaryDirectory()
        var configuration = StoreConfiguration()
        configuration.readerAgeMax = .nanoseconds(1)
        let store = try directory.open("shard", configuration)
        _ = try store.apply(RandomLog(seed: 4, count: 600).entries)
        #expect(throws: StoreError.readerTooOld) {
            try store.read { reader throws(StoreError) in
                var query = CaseQuery(scope: nil)
                query.limit = 1_000
                for _ in 0..<1_000 { _ = try reader.list(query) }
            }
        }
        // The connection is still usable, and the failed read has not stopped the store.
        #expect(try store.replicaChecksum() != .zero)
        let next = LogEntry(term: Term(99), index: LogIndex(601), payload: [])
        #expect(try store.apply([next]).count == 1)
    }

    /// Applying, reading and checkpointing concurrently gives the same result as applying alone.
    @Test func threadsDoNotDisturbEachOther() throws {
        let directory = try TemporaryDirectory()
        let store = try ShardStore(at: directory.location(), shard: shardUnderTest)
        let log = RandomLog(seed: 8, count: 800)
        let end = LogIndex(UInt64(log.entries.count))
        let checkpoints = WorkThread {
            var last = LogIndex.zero
            while last < end {
                let outcome = try store.checkpoint()
                guard outcome.durableIndex >= last else { throw FixtureError.noAnswer }
                last = outcome.durableIndex
            }
            return last
        }
        let reads = WorkThread {
            var last = LogIndex.zero
            while last < end {
                last = try store.read { reader throws(StoreError) in
                    let state = try reader.state()
                    let counted = state.counts.reduce(0, +)
                    let listed = try reader.list(CaseQuery(scope: People.boss)).records.count
                    return counted >= UInt64(listed) ? state.appliedIndex : LogIndex(.max)
                }
            }
            return last
        }
        var rest = log.entries[...]
        while !rest.isEmpty {
            _ = try store.apply(Array(rest.prefix(7)))
            rest = rest.dropFirst(7)
        }
        #expect(try checkpoints.join() == end)
        #expect(try reads.join() == end)
        let other = try ShardStore(at: directory.location("other"), shard: shardUnderTest)
        _ = try other.apply(log.entries)
        #expect(try store.replicaChecksum() == other.replicaChecksum())
    }
}
