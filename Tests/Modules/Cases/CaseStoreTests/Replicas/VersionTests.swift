import CaseModel
import GRDB
import Primitives
import ReplicaStore
import TestSupport
import Testing

@testable import CaseStore

/// Goal: a store switches to a new version's behaviour and database schema exactly at the log entry
/// that raises the cluster version. A program that does not support the new version stops at that
/// entry.
@Suite struct VersionTests {
    private func hasNewIndex(_ store: ShardStore) throws -> Bool {
        try store.read { reader throws(StoreError) in
            try translating { try reader.db.indexes(on: "cases") }
                .contains { $0.name == "cases_of_queue" }
        }
    }

    /// Resolves an urgent case after supervisors were alerted about it. Returns whether the
    /// customer's reply triggers a new alert.
    private func callsAgain(after answer: CaseAction, _ fixture: ShardFixture) throws -> Bool {
        let id = try fixture.succeed(People.anna, newCase(priority: .urgent, asOwner: true)).id
        try fixture.succeed(People.system, .callForHelp(.urgent), on: id)
        try fixture.succeed(People.anna, .proposeSolution(note: "n", message: "m"), on: id)
        try fixture.succeed(People.kim, answer, on: id)
        return try fixture.record(id).timers.contains { $0.kind == .urgent }
    }

    @Test func rulesAndSchemaChangeWhenTheVersionIsRaised() throws {
        let fixture = try ShardFixture()
        let thanks = CaseAction.comment(CaseMessage(text: "Thanks!"))
        try fixture.reopen()
        #expect(try callsAgain(after: thanks, fixture) && !hasNewIndex(fixture.store))
        try fixture.apply(.raiseVersion(2))
        try fixture.apply(.raiseVersion(1))
        try fixture.reopen()
        #expect(try !callsAgain(after: thanks, fixture) && hasNewIndex(fixture.store))
        #expect(try callsAgain(after: .rejectSolution(reason: ""), fixture))
    }

    @Test func olderBinaryAppliesEntriesUntilTheVersionIsRaised() throws {
        let (fixture, directory) = (try ShardFixture(), try TemporaryDirectory())
        let older = StoreConfiguration(versionKnown: 1)
        let old = try directory.open("shard", older)
        _ = try callsAgain(after: .comment(CaseMessage(text: "Thanks!")), fixture)
        _ = try old.apply(fixture.log.entries)
        #expect(try old.replicaChecksum() == fixture.store.replicaChecksum())
        try fixture.apply(.raiseVersion(2))
        let tooNew = StoreError.newerVersion(found: 2, known: 1)
        #expect(throws: tooNew) { try old.apply(fixture.log.entries) }
        #expect(throws: tooNew) {
            try ShardStore(at: fixture.location, shard: shardUnderTest, configuration: older)
        }
    }
}
