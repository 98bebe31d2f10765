import CaseModel
import GRDB
import Primitives
import RaftCore
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

/// Tests which log entries the store applies, which it skips, and which cause a fatal error.
@Suite(.short) struct ApplyTests {
    @Test func aCaseIsWrittenAndReadBack() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase(raw: [1, 2, 3]))
        #expect(made.id.shard == shardUnderTest)
        #expect(made.version == 1)
        fixture.log.now = noon + .seconds(1)
        try fixture.succeed(People.anna, .assignToMe, on: made.id)
        try fixture.succeed(People.anna, .note("Ask for the lamp's age."), on: made.id)
        try fixture.succeed(People.anna, .reply(CaseMessage(text: "How old is it?")), on: made.id)
        let record = try fixture.record(made.id)
        #expect(record.version == 4)
        #expect(record.assignee == People.anna.id)
        let (all, shown, raw) = try fixture.store.read { reader throws(StoreError) in
            (
                try reader.entries(of: made.id, limit: 100, includeStaff: true),
                try reader.entries(of: made.id, limit: 100, includeStaff: false),
                try reader.original(of: made.id, entry: 1, includeStaff: false).bytes
            )
        }
        #expect(all.map(\.number) == Array(1...UInt64(all.count)))
        #expect(UInt64(all.count) == record.entryCount)
        #expect(shown.count < all.count)
        #expect(raw == [1, 2, 3])
        #expect(all.first?.hasRaw == true)
    }

    /// The outbox sees only committed rows, and a transaction may stay open for a second.
    @Test func aNewEmailAsksForACommit() throws {
        let fixture = try ShardFixture()
        let id = try fixture.succeed(People.kim, newCase()).id
        fixture.log.add(command(People.anna, .assignToMe, on: id))
        _ = try fixture.store.extend(fixture.log.entries)
        #expect(!fixture.store.isCommitWanted)
        var reply = command(People.anna, .reply(CaseMessage(text: "It has left.")), on: id)
        reply.mail = MailContext(domain: "example.com", incarnation: 1)
        fixture.log.add(reply)
        _ = try fixture.store.extend(fixture.log.entries)
        #expect(fixture.store.isCommitWanted)
        try fixture.store.commit()
        #expect(!fixture.store.isCommitWanted && fixture.store.state.nextDeliveryAt == noon)
    }

    @Test func stateFollowsTheLog() throws {
        let fixture = try ShardFixture()
        fixture.log.add(payload: [], configuration: [9, 9])
        #expect(try fixture.applyPending().map(\.outcome) == [.noOperation])
        #expect(fixture.store.state.configuration == [9, 9])
        fixture.log.term = Term(4)
        fixture.log.now = noon + .seconds(5)
        let made = try fixture.succeed(People.kim, newCase())
        // A leader whose clock is behind does not move the shard's time back.
        fixture.log.now = noon
        let second = try fixture.succeed(People.kim, newCase())
        #expect(second.createdAt == noon + .seconds(5))
        #expect(second.id > made.id)
        let state = fixture.store.state
        #expect(state.appliedIndex == LogIndex(3))
        #expect(state.appliedTerm == Term(4))
        #expect(state.shardTime == noon + .seconds(5))
        #expect(state.lastCaseID == second.id)
        #expect(state.count(.new) == 2)
        try fixture.reopen()
        #expect(fixture.store.state == state)
    }

    @Test func anEntryIsAppliedOnce() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        try fixture.succeed(People.boss, .note("one"), on: made.id)
        let before = try fixture.store.replicaChecksum()
        let results = try fixture.store.apply(fixture.log.entries)
        #expect(results.map(\.outcome) == [.alreadyApplied, .alreadyApplied])
        #expect(try fixture.store.replicaChecksum() == before)
    }

    @Test func aGapStopsTheReplica() throws {
        let fixture = try ShardFixture()
        try fixture.succeed(People.kim, newCase())
        let entry = LogEntry(term: Term(1), index: LogIndex(3), payload: [])
        #expect(throws: StoreError.gap(expected: LogIndex(2), got: LogIndex(3))) {
            try fixture.store.apply([entry])
        }
        // A gap in the log indexes is fatal. The store then refuses all entries, even the correct
        // next one.
        let next = LogEntry(term: Term(1), index: LogIndex(2), payload: [])
        #expect(throws: StoreError.stopped) { try fixture.store.apply([next]) }
    }

    @Test func aNewerCommandStopsTheReplica() throws {
        let fixture = try ShardFixture()
        try fixture.succeed(People.kim, newCase())
        let known = StampedShardCommand(
            at: .zero,
            command: .closeQueue(People.queue.id, until: nil)
        )
        fixture.log.add(payload: known.encodedBytes + [15 << 3, 1])
        let error = #expect(throws: StoreError.self) { try fixture.applyPending() }
        #expect(
            error?.description.hasSuffix("StampedShardCommand: field 15 is unknown to this program")
                == true
        )
        #expect(fixture.store.appliedIndex == LogIndex(1))
    }

    @Test func anUndecodableCommandStopsTheReplicaAndUndoesItsBatch() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        let before = try fixture.store.replicaChecksum()
        fixture.log.add(command(People.boss, .note("lost with its batch"), on: made.id))
        fixture.log.add(payload: [8, 0xFF])
        #expect {
            try fixture.applyPending()
        } throws: { error in
            guard case .undecodableCommand(LogIndex(3), _) = error as? StoreError else {
                return false
            }
            return true
        }
        #expect(fixture.store.appliedIndex == LogIndex(1))
        #expect(try fixture.store.replicaChecksum() == before)
    }

    /// Goal: a transaction that spans several batches becomes visible atomically, and produces the
    /// same rows as separate transactions.
    @Test func anOpenTransactionIsSeenWhenItIsCommitted() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        for number in 0..<4 {
            fixture.log.add(
                command(People.boss, .note("\(number)"), on: made.id),
                key: "n\(number)"
            )
        }
        let entries = Array(fixture.log.entries.suffix(4))
        let before = fixture.store.state
        #expect(try fixture.store.extend(Array(entries.prefix(2))).count == 2)
        #expect(try fixture.store.extend([entries[2]]).count == 1)
        #expect(fixture.store.state == before)
        #expect(try fixture.record(made.id).version == 1)
        // An entry that skips log indexes rolls back the whole transaction.
        let gap = LogEntry(term: Term(1), index: LogIndex(99), payload: entries[3].payload)
        #expect(throws: StoreError.self) { try fixture.store.extend([gap]) }
        #expect(try fixture.record(made.id).version == 1)
    }

    /// A transaction buffers up to `rowsMax` changed cases in memory. Change slightly fewer and
    /// slightly more cases than that, and check that each stored case points to its newest audit
    /// entry.
    @Test(arguments: [-1, 8])
    func manyCasesAreChangedInOneTransaction(beyondWhatIsKept: Int) throws {
        let fixture = try ShardFixture()
        var cases: [CaseID] = []
        for _ in 0..<(UnwrittenCases.rowsMax + beyondWhatIsKept) {
            cases.append(try fixture.succeed(People.kim, newCase()).id)
        }
        for round in 0..<2 {
            for id in cases { fixture.log.add(command(People.boss, .note("\(round)"), on: id)) }
        }
        try fixture.applyPending()
        for id in cases {
            let version = try fixture.record(id).version
            #expect(version == 3)
            #expect(try fixture.verifiedVersions(of: id) != nil)
        }
    }

    /// Raises SQLite's page limit to simulate freed disk space.
    private func makeRoom(_ fixture: ShardFixture) throws {
        try fixture.store.file.onWriter { db throws(StoreError) in
            try translating { try db.execute(sql: "PRAGMA max_page_count = 10000") }
        }
    }

    /// Goal: a rollback also discards the rows buffered in memory, so later commands see only the
    /// state in the database file.
    @Test func rollbackDiscardsBufferedRows() throws {
        let fixture = try ShardFixture(pagesMax: 86)
        let made = try fixture.succeed(People.kim, newCase())
        let text = String(repeating: "x", count: 2_000)
        var error: StoreError?
        while error == nil {
            fixture.log.add(command(People.boss, .note(text), on: made.id))
            let entry = try #require(fixture.log.entries.last)
            do throws(StoreError) {
                _ = try fixture.store.extend([entry])
            } catch let thrown {
                error = thrown
            }
        }
        #expect(error == .diskFull)
        #expect(fixture.log.entries.count > 3, "several were in the transaction")
        #expect(fixture.store.appliedIndex == LogIndex(1))
        try makeRoom(fixture)
        try fixture.applyPending()
        #expect(try fixture.record(made.id).version == UInt64(fixture.log.entries.count))
        #expect(try fixture.verifiedVersions(of: made.id) != nil)
    }

    @Test func closingCommitsTheOpenTransaction() throws {
        let fixture = try ShardFixture()
        let made = try fixture.succeed(People.kim, newCase())
        fixture.log.add(command(People.boss, .note("x"), on: made.id), key: "x")
        let last = try #require(fixture.log.entries.last)
        _ = try fixture.store.extend([last])
        try fixture.store.commit()
        try fixture.store.commit()
        #expect(fixture.store.appliedIndex == last.index)
        fixture.log.add(command(People.boss, .note("y"), on: made.id), key: "y")
        let open = try #require(fixture.log.entries.last)
        _ = try fixture.store.extend([open])
        #expect(fixture.store.appliedIndex == last.index)
        try fixture.store.close()
        #expect(try fixture.store.reopened().appliedIndex == open.index)
    }

    @Test func aFullDiskIsAnErrorAndTheStateStays() throws {
        let fixture = try ShardFixture(pagesMax: 86)
        let made = try fixture.succeed(People.kim, newCase())
        let text = String(repeating: "x", count: 20_000)
        var error: StoreError?
        while error == nil {
            do throws(StoreError) {
                let next = fixture.store.appliedIndex.next
                let scope = fixture.log.scope(
                    command(People.boss, .note(text), on: made.id),
                    key: "\(next)"
                )
                let stamped = StampedShardCommand(
                    at: noon,
                    command: .onCase(command(People.boss, .note(text), on: made.id), scope)
                )
                _ = try fixture.store.apply([
                    LogEntry(term: Term(1), index: next, payload: stamped.encodedBytes)
                ])
            } catch let thrown {
                error = thrown
            }
        }
        #expect(error == .diskFull)
        let state = fixture.store.state
        #expect(try fixture.read { try $0.state() } == state)
        #expect(try fixture.record(made.id).version == state.appliedIndex.rawValue)
        // After disk space is freed, the log entry is applied. It must not see the changes that
        // were rolled back.
        try makeRoom(fixture)
        fixture.log.add(command(People.boss, .note(text), on: made.id), key: "again")
        let entry = try #require(fixture.log.entries.last)
        let results = try fixture.store.apply([
            LogEntry(
                term: Term(1),
                index: state.appliedIndex.next,
                payload: entry.payload
            )
        ])
        guard case .answered(.accepted(let receipt), _) = results.first?.outcome else {
            Issue.record("\(results)")
            return
        }
        #expect(receipt.version == state.appliedIndex.rawValue + 1)
        #expect(try fixture.verifiedVersions(of: made.id) != nil)
    }
}
