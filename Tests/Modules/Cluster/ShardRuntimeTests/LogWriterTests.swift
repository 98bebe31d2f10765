import DiskSimulator
import Primitives
import RaftCore
import ReplicaDriver
import ReplicationLog
import Synchronization
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

@Suite(.short) struct LogWriterTests {
    private static let group = GroupID(shard: ShardID(0))
    private static let identity = LogIdentity(cluster: Array(1...16), node: NodeID(1))

    private let temporary: TemporaryDirectory
    private let faults = FileFaults()

    init() throws { temporary = try TemporaryDirectory() }

    private func open() throws -> (log: ReplicationLog, recovered: RecoveredLog) {
        var configuration = LogConfiguration.small(segmentBytes: 64 << 10)
        configuration.retainedBytesMax = 15 * configuration.segmentBytes
        return try ReplicationLog.open(
            directory: temporary.path + "/log",
            fileSystem: FaultyFileSystem(faults),
            configuration: configuration,
            identity: Self.identity
        )
    }

    /// Runs `body` with a log writer and a `Watch` that records the writer's failures and disk-full
    /// events.
    private func withWriter(_ body: (LogWriter, Watch) async throws -> Void) async throws {
        let watch = Watch()
        let writer = LogWriter(
            log: try open().log,
            onFailure: { _ in watch.state.withLock { $0.failures += 1 } },
            onFull: { isFull in watch.state.withLock { $0.full.append(isFull) } }
        )
        try await body(writer, watch)
        writer.close()
    }

    /// The node grows its log, and a peer remembers that. Its next run finds the log as it was
    /// before, and has caught up to the remembered position when the peer first answers.
    @Test func aPeerExposesALogThatWasShorterAtTheStart() async throws {
        try await withWriter { writer, watch in
            let (node, peer) = (NodeID(1), NodeID(2))
            let count: @Sendable (any Error) -> Void = { _ in
                watch.state.withLock { $0.failures += 1 }
            }
            let firstRun = RollbackWatch(log: writer, onFailure: count)
            let rolledBack = RollbackWatch(log: writer, onFailure: count)
            let witness = RollbackWatch(log: writer, onFailure: count)
            #expect(firstRun.accept(witness.positions(for: node), from: peer))
            writer.submit(LogWriter.Job(founding: Configuration(voters: [node]), of: .system))
            try writer.forget(.system)
            #expect(witness.accept(firstRun.positions(for: peer), from: node))
            #expect(firstRun.accept(witness.positions(for: node), from: peer))

            let restarted = RollbackWatch(log: writer, onFailure: count)
            #expect(restarted.accept(witness.positions(for: node), from: peer))
            #expect(witness.accept(rolledBack.positions(for: peer), from: node))
            #expect(watch.state.withLock { $0.failures } == 0)
            #expect(!rolledBack.accept(witness.positions(for: node), from: peer))
            #expect(watch.state.withLock { $0.failures } == 1)
        }
    }

    private final class Watch: Sendable {
        struct State {
            var failures = 0
            var full: [Bool] = []
            var receipts: [StorageReceipt] = []
        }

        let state = Mutex(State())
        var receipts: [StorageReceipt] { state.withLock { $0.receipts } }
    }

    private func job(
        _ index: UInt64,
        group: GroupID = group,
        bytes: Int = 16,
        _ watch: Watch
    ) -> LogWriter.Job {
        let entry = LogEntry(
            term: Term(1),
            index: LogIndex(index),
            payload: Array(repeating: UInt8(truncatingIfNeeded: index), count: bytes)
        )
        return LogWriter.Job(
            write: ReplicaWrite(
                group: group,
                hardState: HardState(term: Term(1), vote: NodeID(1), commit: .zero),
                entries: [entry]
            ),
            reply: { receipt in watch.state.withLock { $0.receipts.append(receipt) } }
        )
    }

    /// Waits until the writer has processed all previously submitted jobs.
    private func settle(_ writer: LogWriter) async {
        _ = await awaitCallback(writer.segmentBytes)
    }

    private func segments(_ writer: LogWriter) async -> UInt64 {
        await awaitCallback(writer.segmentBytes) / (64 << 10)
    }

    @Test func everyWriteIsAcknowledgedOnceAndRecovered() async throws {
        let groups = (0..<8).map { GroupID(shard: ShardID($0)) }
        try await withWriter { writer, watch in
            for index in UInt64(1)...20 {
                for group in groups { writer.submit(job(index, group: group, watch)) }
                await settle(writer)
                #expect(watch.receipts.count == groups.count * Int(index))
            }
            for group in groups {
                let own = watch.receipts.filter { $0.group == group }
                #expect(own.map(\.last.index.rawValue) == Array(1...20))
                #expect(own.allSatisfy { $0.term == Term(1) })
            }
        }
        let (log, recovered) = try open()
        for group in groups { #expect(recovered[group]?.last.index == LogIndex(20)) }
        #expect(recovered.report.tornTail == nil)
        log.close()
    }

    @Test func writeWithoutAReceiptIsSyncedLazily() async throws {
        try await withWriter { writer, watch in
            writer.submit(job(1, watch))
            await settle(writer)
            let before = faults.syncs
            let commit = HardState(term: Term(1), vote: NodeID(1), commit: LogIndex(1))
            writer.submit(
                LogWriter.Job(
                    write: ReplicaWrite(
                        group: Self.group,
                        hardState: commit,
                        entries: [],
                        needsReceipt: false
                    )
                )
            )
            await settle(writer)
            #expect(faults.syncs == before)
            writer.tick()
            await settle(writer)
            let marked = faults.syncs
            #expect(marked > before)
            writer.tick()
            await settle(writer)
            #expect(faults.syncs == marked, "an idle log is marked once")
        }
        let (log, recovered) = try open()
        #expect(recovered[Self.group]?.hardState.commit == LogIndex(1))
        log.close()
    }

    /// One batch holds both a write for a Raft group and the removal of that group. The other
    /// groups' writes must still be acknowledged.
    @Test func groupRemovedWithAPendingWriteGetsNoReceipt() async throws {
        let other = GroupID(shard: ShardID(1))
        try await withWriter { writer, watch in
            let disk = StalledSyncs()
            faults.set { $0.stall = disk }
            writer.submit(job(1, group: other, watch))
            writer.submit(job(1, watch))
            writer.submit(LogWriter.Job(remove: Self.group))
            writer.submit(job(2, group: other, watch))
            disk.end()
            await settle(writer)
            faults.set { $0.stall = nil }
            #expect(watch.receipts.last?.last.index == LogIndex(2))
            #expect(watch.receipts.last?.group == other)
            #expect(watch.state.withLock { $0.failures } == 0)
        }
    }

    /// Goal: an idle group cannot keep an old log segment in use forever. If its entries cannot be
    /// moved out of the segment, its replica is asked to compact them.
    @Test func groupPinningAnOldSegmentIsReported() async throws {
        let quiet = GroupID(shard: ShardID(1))
        try await withWriter { writer, watch in
            for index in UInt64(1)...40 {
                writer.submit(job(index, group: quiet, bytes: 1_000, watch))
            }
            var index: UInt64 = 0
            while !writer.isHeld(by: quiet), index < 5_000 {
                index += 1
                writer.submit(job(index, bytes: 2_000, watch))
                writer.submit(LogWriter.Job(compact: (Self.group, LogIndex(index))))
                await settle(writer)
            }
            #expect(writer.isHeld(by: quiet) && !writer.isHeld(by: Self.group))
            let before = await segments(writer)
            writer.submit(LogWriter.Job(compact: (quiet, LogIndex(40))))
            await settle(writer)
            writer.tick()
            writer.tick()
            await settle(writer)
            #expect(!writer.isHeld(by: quiet))
            let after = await segments(writer)
            #expect(after <= 3 && before > 3, "\(before), \(after)")
        }
    }

    @Test func failedSyncIsReportedOnceAndStopsReceipts() async throws {
        try await withWriter { writer, watch in
            writer.submit(job(1, watch))
            await settle(writer)
            faults.set { $0.failsSync = true }
            writer.submit(job(2, watch))
            await settle(writer)
            faults.set { $0.failsSync = false }
            writer.submit(job(3, watch))
            writer.tick()
            await settle(writer)
            #expect(watch.receipts.map(\.last.index.rawValue) == [1])
            #expect(watch.state.withLock { $0.failures } == 1)
            #expect(!writer.isFull)
        }
    }

    /// Fills a few segments, then simulates a full disk and writes until a write fails. Returns the
    /// index of that write.
    private func fill(_ writer: LogWriter, _ watch: Watch) async -> UInt64 {
        var index: UInt64 = 0
        while index < 150 {
            index += 1
            writer.submit(job(index, bytes: 2_000, watch))
            await settle(writer)
        }
        faults.set { $0.isFull = true }
        while !writer.isFull, index < 1_000 {
            index += 1
            writer.submit(job(index, bytes: 2_000, watch))
            await settle(writer)
        }
        #expect(writer.isFull)
        #expect(watch.receipts.count == Int(index) - 1)
        return index
    }

    @Test func writesResumeWhenDiskSpaceIsFreed() async throws {
        try await withWriter { writer, watch in
            let last = await fill(writer, watch)
            writer.tick()
            await settle(writer)
            #expect(writer.isFull && watch.receipts.count == Int(last) - 1)
            faults.set { $0.isFull = false }
            writer.tick()
            await settle(writer)
            #expect(!writer.isFull)
            #expect(watch.receipts.map(\.last.index.rawValue) == Array(1...last))
            #expect(watch.state.withLock { $0.full } == [true, false])
            #expect(watch.state.withLock { $0.failures } == 0)
        }
    }

    @Test func compactionBypassesBlockedWritesAndFreesSpace() async throws {
        try await withWriter { writer, watch in
            let last = await fill(writer, watch)
            writer.submit(LogWriter.Job(compact: (Self.group, LogIndex(last - 1))))
            await settle(writer)
            writer.tick()
            await settle(writer)
            #expect(!writer.isFull, "retired segments are used again")
            #expect(watch.receipts.last?.last.index == LogIndex(last))
        }
        faults.set { $0.isFull = false }
        let (log, recovered) = try open()
        #expect(recovered[Self.group]?.base.index ?? .zero > .zero)
        log.close()
    }

    @Test func writesAreIgnoredAfterClose() async throws {
        let watch = Watch()
        let writer = LogWriter(
            log: try open().log,
            onFailure: { _ in watch.state.withLock { $0.failures += 1 } },
            onFull: { _ in }
        )
        writer.submit(job(1, watch))
        writer.close()
        #expect(watch.receipts.count == 1, "what was given before is written")
        writer.submit(job(2, watch))
        writer.tick()
        await settle(writer)
        #expect(watch.receipts.count == 1 && watch.state.withLock { $0.failures } == 0)
        let (log, recovered) = try open()
        #expect(recovered[Self.group]?.last.index == LogIndex(1))
        log.close()
    }
}
