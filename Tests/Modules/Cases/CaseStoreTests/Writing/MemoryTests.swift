import CaseModel
import GRDB
import Primitives
import RaftCore
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseStore

extension ShardStore {
    func applyInMemory(_ entry: LogEntry) throws -> AppliedResult? {
        try entry.command.flatMap { try applyInMemory(entry, StampedShardCommand(decoding: $0)) }
    }

    /// Applies a batch either as a follower does, or as a leader: in memory where it can.
    func extend(
        _ batch: [LogEntry],
        inMemory count: inout Int,
        using random: inout SeededGenerator
    ) throws -> [AppliedResult] {
        guard Int.random(in: 0..<3, using: &random) > 0 else { return try extend(batch) }
        return try batch.flatMap { entry in
            guard let result = try applyInMemory(entry) else { return try extend([entry]) }
            count += 1
            return [result]
        }
    }
}

/// Tests commands that are answered before their rows are written.
@Suite(.short) struct MemoryTests {
    private func note(on id: CaseID, _ fixture: ShardFixture, key: String? = nil) throws -> LogEntry
    {
        let text = String(repeating: "x", count: 8_000)
        fixture.log.add(command(People.boss, .note(text), on: id), key: key)
        return try #require(fixture.log.entries.last)
    }

    @Test func aBusyCaseIsReadFromMemoryBeforeItsRowIsWritten() throws {
        let fixture = try ShardFixture()
        let id = try fixture.succeed(People.kim, newCase()).id
        let entry = try note(on: id, fixture)
        #expect(fixture.store.busyCase(id, through: entry.index) == nil, "the memory is behind")
        #expect(try fixture.store.applyInMemory(entry) != nil)
        #expect(fixture.store.busyCase(id, through: entry.index)?.version == 2)
        #expect(try fixture.record(id).version == 1 && fixture.store.appliedIndex < entry.index)
        try fixture.store.commit()
        #expect(try fixture.verifiedVersions(of: id) == 2)
    }

    @Test func aRetryFindsAKeyThatIsNotWrittenYet() throws {
        let fixture = try ShardFixture()
        let id = try fixture.succeed(People.kim, newCase()).id
        let first = try fixture.store.applyInMemory(note(on: id, fixture, key: "once"))
        guard case .answered(let result, _) = first?.outcome else { throw FixtureError.noAnswer }
        let retry = try note(on: id, fixture, key: "once")
        #expect(try fixture.store.applyInMemory(retry) == nil)
        #expect(
            try fixture.store.apply([retry]).first?.outcome == .answered(result, remembered: true)
        )
    }

    @Test func aFullDiskEmptiesTheMemoryAndTheLogRefillsIt() throws {
        let fixture = try ShardFixture(pagesMax: 86)
        let id = try fixture.succeed(People.kim, newCase()).id
        let answers = try (0..<40).map { _ in try fixture.store.applyInMemory(note(on: id, fixture))
        }
        #expect(throws: StoreError.diskFull) { try fixture.store.commit() }
        #expect(fixture.store.busyCase(id, through: .zero) == nil)
        #expect(try fixture.store.applyInMemory(note(on: id, fixture)) == nil)
        try fixture.store.file.onWriter { db throws(StoreError) in
            try translating { try db.execute(sql: "PRAGMA max_page_count = 10000") }
        }
        #expect(try Array(fixture.applyPending().dropLast()) == answers)
        #expect(try fixture.verifiedVersions(of: id) == 42)
    }

    @Test(arguments: Seeds.scaled(1...4))
    func commandsDuringCommitsLeaveTheRowsOfAFollower(seed: UInt64) throws {
        let directory = try TemporaryDirectory()
        let log = RandomLog(seed: seed, count: 300, retention: StoreRetention())
        let (leader, follower) = (try directory.open("leader"), try directory.open("follower"))
        var commit: WorkThread<Bool>?
        let results = try log.entries.flatMap { entry in
            if let result = try leader.applyInMemory(entry) { return [result] }
            _ = try commit?.join()
            defer { commit = WorkThread { try leader.commit() } }
            return try leader.extend([entry])
        }
        _ = try commit?.join()
        try leader.commit()
        #expect(try follower.apply(log.entries) == results, "SIM_SEED=\(seed)")
        #expect(try leader.replicaChecksum() == follower.replicaChecksum(), "SIM_SEED=\(seed)")
    }

    @Test func aFullFilterKnowsEveryKeyAndFewOthers() {
        var random = SeededGenerator(seed: 1)
        var keys = (0..<5_000).map { _ in random.next() }
        var filter = KeyFilter(keys)
        while !filter.isFull {
            keys.append(random.next())
            filter.insert(keys[keys.count - 1])
        }
        #expect(keys.count == 10_000 && keys.allSatisfy(filter.mayContain))
        #expect((0..<20_000).count { _ in filter.mayContain(random.next()) } < 20)
        #expect(KeyFilter(Array(repeating: 0, count: KeyFilter.keysMax + 1)).mayContain(keys[0]))
    }
}
