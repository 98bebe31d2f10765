import BinaryCoding
import CaseStore
import NIOCore
import NIOPosix
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog
import Synchronization
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

/// A state machine that returns each entry's index as its result, and can simulate failures.
private final class EchoMachine: StateMachine {
    enum Fault {
        case none
        case diskFull
        case diskFullAtCommit
        /// The disk stalls for longer than SQLite's busy timeout.
        case busy
        case broken
    }

    private struct State {
        var applied = SnapshotID.zero
        /// The last applied entry, including the entries in the open transaction.
        var reached = SnapshotID.zero
        var commits = 0
        var time = Timestamp.zero
        var fault = Fault.none
        var checkpoints = 0
        /// The number of upcoming checkpoints that stay unfinished, as if readers blocked them.
        var unfinishedCheckpoints = 0
    }

    private let state = Mutex(State())

    var applied: SnapshotID { state.withLock { $0.applied } }
    var time: Timestamp { state.withLock { $0.time } }
    var commits: Int { state.withLock { $0.commits } }
    var isCommitWanted: Bool { false }
    var checkpoints: Int { state.withLock { $0.checkpoints } }

    func set(_ fault: Fault) { state.withLock { $0.fault = fault } }

    func disturbCheckpoints(_ count: Int) { state.withLock { $0.unfinishedCheckpoints = count } }

    func encode(_ command: [UInt8], at: Timestamp) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(at.rawValue)
        writer.write(command)
        return writer.bytes
    }

    var file: (any MachineFile)? { nil }

    func apply(_ entries: [LogEntry]) throws -> [LogIndex?] {
        try state.withLock { state in
            switch state.fault {
            case .none, .diskFullAtCommit: break
            case .diskFull:
                state.reached = state.applied
                throw StoreError.diskFull
            case .busy:
                state.reached = state.applied
                throw StoreError.busy
            case .broken: throw StoreError.corrupt(detail: "as told")
            }
            return try entries.map { entry in
                precondition(entry.index == state.reached.index.next, "entries leave a gap")
                state.reached = SnapshotID(index: entry.index, term: entry.term)
                guard !entry.payload.isEmpty else { return nil }
                var reader = ByteReader(entry.payload)
                state.time = max(state.time, Timestamp(rawValue: try reader.signed()))
                return entry.index
            }
        }
    }

    func commit() throws {
        try state.withLock { state in
            if case .diskFullAtCommit = state.fault {
                state.reached = state.applied
                throw StoreError.diskFull
            }
            state.applied = state.reached
            state.commits += 1
        }
    }

    func checkpoint() throws -> MachineCheckpoint {
        state.withLock { state in
            state.checkpoints += 1
            let isUnfinished = state.unfinishedCheckpoints > 0
            if isUnfinished { state.unfinishedCheckpoints -= 1 }
            return MachineCheckpoint(
                durable: isUnfinished ? nil : state.applied.index,
                isUnfinished: isUnfinished
            )
        }
    }
}

@Suite(.short, .timeLimit(.minutes(1))) struct ReplicaHostTests {
    private typealias Host = ReplicaHost<EchoMachine>

    /// The only replica of a single-member group, running on real threads.
    private final class Rig: Sendable {
        let machine = EchoMachine()
        let lane = SerialThread(name: "store")
        let checkpoints = SerialThread(name: "checkpoint")
        let snapshots = SerialThread(name: "snapshot")
        let log: LogWriter
        let host: Host
        private let failed = Locked(0)
        /// Tracks whether a full disk has been reported.
        let isFull = Locked(false)

        /// The number of fatal errors that the host reported.
        var failures: Int { failed.value }

        /// `group` selects the commit behaviour: the system group commits immediately, and a shard
        /// defers commits.
        init(
            _ path: String,
            group: GroupID = .system,
            checkpointEntries: Int = 1_000_000
        ) throws {
            let (log, _) = try GroupNode.openLog(path, NodeID(1), .init(segmentBytes: 1 << 20))
            self.log = LogWriter(
                log: log,
                onFailure: { _ in },
                onFull: { [isFull] now in isFull.withLock { $0 = now } }
            )
            var settings = RaftConfiguration(id: NodeID(1), group: group, seed: 1)
            settings.asyncStorageWrites = false
            let failed = failed
            host = try Host(
                settings: settings,
                limits: DriverLimits(),
                recovered: (
                    MemoryLog(configuration: Configuration(voters: [NodeID(1)])), HardState()
                ),
                machine: machine,
                environment: Host.Environment(
                    eventLoop: NIOSingletons.posixEventLoopGroup.next(),
                    clock: SystemClock(floor: .zero),
                    log: self.log,
                    storeLane: lane,
                    checkpointLane: checkpoints,
                    snapshotLane: snapshots,
                    checkpointEntries: checkpointEntries,
                    checkpointMilliseconds: 86_400_000,
                    onFailure: { _ in failed.withLock { $0 += 1 } }
                ),
                onLeadership: { _ in }
            )
        }

        func propose(_ bytes: [UInt8] = [1]) async -> Host.Outcome {
            await awaitCallback { host.propose(bytes, reply: $0) }
        }

        func read() async -> ReplicaFailure? {
            await awaitCallback(host.read)
        }

        func close() {
            host.stop()
            lane.close()
            checkpoints.close()
            snapshots.close()
            log.close()
        }
    }

    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    /// Starts a replica and returns once it is the leader and has applied one proposal, at index 2.
    private func started() async throws -> Rig {
        let rig = try Rig(temporary.path)
        rig.host.start()
        #expect(await rig.propose() == .success(LogIndex(2)))
        return rig
    }

    @Test func requestsWaitUntilTheHostStarts() async throws {
        let rig = try Rig(temporary.path)
        async let outcome = rig.propose()
        async let reading = rig.read()
        rig.host.start()
        #expect(await outcome == .success(LogIndex(2)))
        #expect(await reading == nil)
        #expect(rig.host.leadership.isReady && rig.host.leadership.leader == NodeID(1))
        rig.close()
    }

    @Test func theInboxIsBoundedAndEverythingIsAnsweredOnce() async throws {
        let rig = try Rig(temporary.path)
        let answers = Mutex((results: 0, overloads: 0, others: 0))
        let count = Host.inboxMax + 10
        for _ in 0..<count {
            rig.host.propose([1]) { outcome in
                answers.withLock { answers in
                    switch outcome {
                    case .success: answers.results += 1
                    case .failure(.overloaded): answers.overloads += 1
                    default: answers.others += 1
                    }
                }
            }
        }
        // The ten proposals beyond `inboxMax` have already failed, although the replica has not
        // started. This proves that they were refused on the caller's thread.
        #expect(answers.withLock { $0.overloads } == 10)
        rig.host.start()
        while case .failure = await rig.propose() {}
        #expect(answers.withLock { $0.results } == Host.waitingMax)
        #expect(answers.withLock { $0.overloads } == count - Host.waitingMax)
        #expect(answers.withLock { $0.others } == 0)
        rig.close()
    }

    @Test func fullStoreIsRetriedWhileProposalsAreRefused() async throws {
        let rig = try await started()
        rig.machine.set(.diskFull)
        let first = Locked<Host.Outcome?>(nil)
        rig.host.propose([1]) { outcome in first.withLock { $0 = outcome } }
        // Keep proposing until a proposal is refused with `diskFull`. Proposals are still accepted
        // until the store has reported the full disk.
        let refusals = Mutex(0)
        while refusals.withLock({ $0 }) == 0 {
            rig.host.propose([2]) { outcome in
                if case .failure(.diskFull) = outcome { refusals.withLock { $0 += 1 } }
            }
            _ = await awaitCallback(rig.host.status)
        }
        rig.machine.set(.none)
        while case .failure(.diskFull) = await rig.propose() {}
        // Results arrive in log order, so the first proposal has completed by now.
        #expect(first.withLock { $0 } == .success(LogIndex(3)))
        #expect(rig.failures == 0)
        rig.close()
    }

    /// Goal: a stalled disk delays pending commands but does not stop the node.
    @Test func aBusyStoreIsTriedAgain() async throws {
        let rig = try await started()
        rig.machine.set(.busy)
        async let waiting = rig.propose()
        await rig.isFull.wait { $0 }
        #expect(await rig.propose() == .failure(.diskFull))
        rig.machine.set(.none)
        #expect(await waiting == .success(LogIndex(3)))
        #expect(rig.failures == 0)
        rig.close()
    }

    /// Goal: when a replica that ran out of disk space is removed, the node no longer reports a
    /// full disk, so it can lead other groups again.
    @Test func retiringAReplicaClearsItsDiskFullState() async throws {
        let rig = try await started()
        rig.machine.set(.diskFull)
        async let waiting = rig.propose()
        await rig.isFull.wait { $0 }
        await withCheckedContinuation { continuation in
            rig.host.retire { continuation.resume() }
        }
        #expect(!rig.isFull.value)
        #expect(await waiting == .failure(.outcomeUnknown))
        rig.close()
    }

    /// Goal: the store's write-ahead log is emptied even on an idle shard. Otherwise erased text
    /// would remain in it.
    @Test func aCheckpointThatCouldNotFinishIsTriedAgain() async throws {
        let rig = try Rig(temporary.path, checkpointEntries: 4)
        rig.machine.disturbCheckpoints(3)
        rig.host.start()
        while rig.machine.checkpoints == 0 { _ = await rig.propose() }
        // Propose nothing more. Ticks alone must trigger the retries.
        var tick = 0
        while rig.machine.checkpoints < 4, tick < 1_000 {
            tick += 1
            rig.host.tick(tick)
            _ = await awaitCallback(rig.host.status)
        }
        #expect(rig.machine.checkpoints == 4 && tick >= 2 * Int(Host.checkpointRetryTicks))
        rig.close()
    }

    /// Results are returned before the transaction commits. A read forces the commit.
    @Test func aLeadersTransactionStaysOpenUntilSomebodyReads() async throws {
        let rig = try Rig(temporary.path, group: GroupID(shard: ShardID(0)))
        rig.host.start()
        #expect(await rig.read() == nil)
        let before = rig.machine.commits
        for index in UInt64(2)...5 {
            #expect(await rig.propose() == .success(LogIndex(index)))
        }
        #expect(rig.machine.commits == before && rig.machine.applied.index == LogIndex(1))
        #expect(await rig.read() == nil)
        #expect(rig.machine.commits == before + 1 && rig.machine.applied.index == LogIndex(5))
        // Without a reader, the transaction commits after some ticks.
        var ticks = 0
        #expect(await rig.propose() == .success(LogIndex(6)))
        while rig.machine.applied.index < LogIndex(6) {
            ticks += 1
            rig.host.tick(ticks)
            _ = await awaitCallback(rig.host.status)
        }
        rig.close()
    }

    /// Goal: if a commit fails on a full disk, the entries are rolled back and applied again later.
    /// Each caller still gets only one result.
    @Test func entriesAreReappliedAfterADiskFullRollback() async throws {
        let rig = try Rig(temporary.path, group: GroupID(shard: ShardID(0)))
        rig.host.start()
        #expect(await rig.read() == nil)
        rig.machine.set(.diskFullAtCommit)
        let answers = Mutex(0)
        for _ in 0..<3 {
            await withCheckedContinuation { continuation in
                rig.host.propose([1]) { outcome in
                    if case .success = outcome { answers.withLock { $0 += 1 } }
                    continuation.resume()
                }
            }
        }
        #expect(answers.withLock { $0 } == 3 && rig.machine.applied.index == LogIndex(1))
        async let read = rig.read()
        while rig.machine.applied.index == LogIndex(1), await rig.propose() != .failure(.diskFull) {
        }
        rig.machine.set(.none)
        #expect(await read == nil)
        #expect(rig.machine.applied.index >= LogIndex(4) && answers.withLock { $0 } == 3)
        while case .failure(.diskFull) = await rig.propose() {}
        #expect(rig.failures == 0)
        rig.close()
    }

    @Test func brokenStoreIsReportedOnceWithUnknownOutcome() async throws {
        let rig = try await started()
        rig.machine.set(.broken)
        #expect(await rig.propose() == .failure(.outcomeUnknown))
        rig.machine.set(.none)
        #expect(await rig.propose() == .failure(.outcomeUnknown))
        #expect(rig.failures == 1)
        rig.close()
    }

    @Test func requestsAreRefusedAfterStop() async throws {
        let rig = try await started()
        rig.host.stop()
        #expect(await rig.propose() == .failure(.stopping))
        #expect(await rig.read() == .stopping)
        rig.close()
    }

    @Test func closedApplyThreadYieldsAnUnknownOutcome() async throws {
        let rig = try await started()
        rig.lane.close()
        #expect(await rig.propose() == .failure(.outcomeUnknown))
        rig.close()
    }

    @Test func entryAndByteLimitsTriggerCheckpoints() async throws {
        let rig = try Rig(temporary.path, checkpointEntries: 10)
        rig.host.start()
        for _ in 0..<30 { _ = await rig.propose() }
        while rig.host.checkpointIndex < LogIndex(10) { _ = await rig.propose() }
        #expect(rig.machine.checkpoints > 0)
        let before = rig.machine.checkpoints
        rig.close()
        let second = try TemporaryDirectory()
        let other = try Rig(second.path)
        other.host.start()
        let large = [UInt8](repeating: 1, count: 30_000)
        var sent = 0
        while other.host.checkpointIndex == .zero, sent < 4 * LogRetention.checkpointBytes {
            _ = await other.propose(large)
            sent += large.count
        }
        #expect(other.host.checkpointIndex > .zero && before > 0)
        other.close()
    }
}
