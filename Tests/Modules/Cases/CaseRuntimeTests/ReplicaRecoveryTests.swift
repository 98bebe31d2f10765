import CaseModel
import CaseRuntime
import CaseStore
import Foundation
import Primitives
import RaftCore
import ReplicaDriver
import ReplicaStore
import ReplicationLog
import TestSupport
import TestTraits
import Testing

@testable import ShardRuntime

/// Tests the state that a replica recovers after each possible interruption.
@Suite(.short, .timeLimit(.minutes(1))) struct ReplicaRecoveryTests {
    private let temporary: TemporaryDirectory
    private let id = NodeID(2)
    private let three = Configuration(voters: (1...3).map { NodeID(UInt64($0)) })

    init() throws { temporary = try TemporaryDirectory() }

    private var path: String { temporary.path }
    private var location: StoreLocation { GroupNode.location(path) }

    private func claim(_ number: UInt64) -> LogEntry {
        let command = ShardCommand.claim("k\(number)")
        let at = Timestamp(millisecondsSince1970: 1_772_366_400_000)
        let payload = StampedShardCommand(at: at, command: command).encodedBytes
        return LogEntry(term: Term(1), index: LogIndex(number), payload: payload)
    }

    private func openWriter() throws -> LogWriter {
        LogWriter(log: try GroupNode.openLog(path, id).log, onFailure: { _ in }, onFull: { _ in })
    }

    /// Changes the log directly, and makes the change durable.
    private func writeLog(_ change: (ReplicationLog) throws -> Void) throws {
        let (log, _) = try GroupNode.openLog(path, id)
        try change(log)
        _ = try log.mark()
        log.close()
    }

    private func machine(at location: StoreLocation) throws -> ShardMachine {
        let store = try ShardStore(at: location, shard: GroupNode.shard)
        return ShardMachine(store: store) { Issue.record($0) }
    }

    private func apply(_ entries: [LogEntry], to machine: ShardMachine) throws {
        _ = try machine.apply(entries)
        try machine.commit()
    }

    /// Opens and recovers the log and the store as a starting node does, then closes them.
    private func restart(
        founding: Configuration? = nil
    ) throws -> (applied: LogIndex, log: MemoryLog, sum: SHA256Digest) {
        let log = try openWriter()
        defer { log.close() }
        let recovery = ReplicaRecovery(node: id, log: log)
        try recovery.finishInstallation(
            of: GroupNode.group,
            at: location,
            .shard(GroupNode.shard)
        )
        let machine = try machine(at: location)
        let memory = try recovery.start(
            of: GroupNode.group,
            applied: machine.applied,
            membership: machine.membership,
            founding: founding ?? three
        ).log
        let sum = try machine.store.replicaChecksum()
        try machine.close()
        return (machine.applied.index, memory, sum)
    }

    /// Creates a log with entries 1 to `count`, and a store that has applied the first `applied` of
    /// them.
    private func prepare(entries count: UInt64, applied: UInt64) throws {
        let entries = (1...count).map { claim($0) }
        try writeLog {
            try $0.append([
                .configuration(GroupNode.group, three.encodedBytes),
                .entries(GroupNode.group, entries),
                .hardState(GroupNode.group, HardState(term: Term(1), commit: LogIndex(applied))),
            ])
        }
        let machine = try machine(at: location)
        try apply(Array(entries.prefix(Int(applied))), to: machine)
        try machine.close()
    }

    /// Creates a leader's snapshot of entries 1 to `count`. Also returns the checksum of its rows.
    private func leadersSnapshot(_ count: UInt64) throws -> (StoreLocation, Snapshot, SHA256Digest)
    {
        let directory = temporary.path + "/leader"
        try FileManager.default.createDirectory(
            atPath: directory,
            withIntermediateDirectories: true
        )
        let machine = try machine(at: GroupNode.location(directory))
        try apply((1...count).map { claim($0) }, to: machine)
        let copy = StoreLocation(directory: directory, name: "copy")
        let info = try machine.copy(to: copy)
        let sum = try machine.store.replicaChecksum()
        try machine.close()
        let id = SnapshotID(index: info.index, term: info.term)
        return (copy, Snapshot(id: id, configuration: three), sum)
    }

    /// The last step of a snapshot installation that completed before the crash.
    enum Step: Int, CaseIterable {
        case begun, written, prepared, named, closed, swapped
    }

    @Test(arguments: Step.allCases)
    func interruptedSnapshotInstallIsFinishedOrUndone(step: Step) throws {
        try prepare(entries: 12, applied: 7)
        let before = try restart()
        #expect(before.applied == LogIndex(7))
        let (copy, snapshot, sum) = try leadersSnapshot(40)
        try install(copy, snapshot, until: step)
        let after = try restart()
        if step.rawValue >= Step.named.rawValue {
            #expect(after.applied == LogIndex(40) && after.sum == sum)
            #expect(after.log.base == snapshot.id && after.log.entries.isEmpty)
            #expect(after.log.configuration == three)
        } else {
            #expect(after.applied == LogIndex(7) && after.sum == before.sum)
            #expect(after.log.last.index == LogIndex(12))
        }
        // No temporary files remain, and the next start finds the same state.
        let names = try SystemFiles().names(in: path)
        #expect(!names.contains { $0.contains("incoming") || $0.contains("snapshot-") })
        let again = try restart()
        #expect(again.applied == after.applied && again.sum == after.sum)
    }

    private func install(_ copy: StoreLocation, _ snapshot: Snapshot, until last: Step) throws {
        let installer = SnapshotInstaller(location: location, kind: .shard(GroupNode.shard))
        let info = SnapshotInfo(snapshot)
        let place = try installer.begin()
        if last == .begun { return }
        try FileManager.default.copyItem(atPath: copy.path, toPath: place)
        if last == .written { return }
        try installer.prepare(info, over: .zero)
        if last == .prepared { return }
        let log = try openWriter()
        let state = HardState(term: Term(1), commit: snapshot.id.index)
        log.submit(
            LogWriter.Job(
                write: ReplicaWrite(
                    group: GroupNode.group,
                    hardState: state,
                    entries: [],
                    snapshot: snapshot
                )
            )
        )
        log.close()
        if last == .named { return }
        let machine = try machine(at: location)
        try machine.close()
        if last == .closed { return }
        try installer.swap(info)
    }

    /// A large write reaches the log in parts. This test simulates a power failure after the
    /// entries were written but before the Raft hard state was.
    @Test func aTermBehindItsEntriesIsRaised() throws {
        try prepare(entries: 12, applied: 7)
        let entry = LogEntry(term: Term(5), index: LogIndex(13))
        try writeLog { try $0.append([.entries(GroupNode.group, [entry])]) }
        for _ in 0..<2 {
            let writer = try openWriter()
            let state = try ReplicaRecovery(node: id, log: writer).start(
                of: GroupNode.group,
                applied: SnapshotID(index: LogIndex(7), term: Term(1)),
                membership: [],
                founding: three
            ).hardState
            writer.close()
            #expect(state == HardState(term: Term(5), commit: LogIndex(7)))
        }
        let (after, recovered) = try GroupNode.openLog(path, id)
        #expect(recovered[GroupNode.group]?.hardState.term == Term(5), "and it is written down")
        after.close()
    }

    @Test func membershipComesFromStoreThenLogThenBootstrap() throws {
        // A new group uses the bootstrap configuration and keeps it on later starts.
        #expect(try restart(founding: three).log.configuration == three)
        #expect(try restart(founding: Configuration()).log.configuration == three)
        // A membership change applied to the store takes precedence over the bootstrap
        // configuration.
        let four = Configuration(voters: [2, 3, 4].map { NodeID($0) })
        let machine = try machine(at: location)
        let change = LogEntry(term: Term(1), index: LogIndex(1), kind: .configurationChange)
        var committed = change
        committed.configuration = four.encodedBytes
        _ = try machine.apply([committed])
        try machine.close()
        try writeLog { try $0.append([.entries(GroupNode.group, [change])]) }
        let memory = try restart().log
        #expect(memory.configuration == four)
        #expect(memory.base.index == LogIndex(1), "nobody begins with the log's first entry")
    }

    @Test func firstFormatLogImpliesASingleVoter() throws {
        try writeLog { try $0.append([.entries(GroupNode.group, [claim(1)])]) }
        #expect(try restart().log.configuration == Configuration(voters: [id]))
    }

    @Test func recoveryFailsIfTheLogIsLost() throws {
        try prepare(entries: 12, applied: 7)
        // Delete the log. Recovery must fail, because the store is now ahead of the log.
        try FileManager.default.removeItem(atPath: path + "/log")
        #expect(
            throws: RecoveryError.storeAheadOfLog(
                group: "\(GroupNode.group)",
                applied: 7,
                lastIndex: 0
            )
        ) { try restart() }
        // A missing log is not recreated if it is expected to exist.
        try FileManager.default.removeItem(atPath: path + "/log")
        let error = #expect(throws: LogError.self) {
            try ReplicationLog.open(
                directory: path + "/log",
                fileSystem: POSIXFileSystem(),
                configuration: .small(segmentBytes: 4 << 20),
                identity: LogIdentity(cluster: Array(1...16), node: id),
                opening: .existing
            )
        }
        #expect(error != nil)
    }

    @Test func recoveryFailsIfTheStoreIsLostAfterCompaction() throws {
        try prepare(entries: 12, applied: 7)
        try writeLog { try $0.append([.compact(GroupNode.group, through: LogIndex(5))]) }
        for name in try SystemFiles().names(in: path) where name.hasPrefix("shard-0") {
            try FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        #expect(
            throws: RecoveryError.logStartsAfterStore(
                group: "\(GroupNode.group)",
                applied: 0,
                firstIndex: 6
            )
        ) { try restart() }
    }
}
