import CaseModel
import GRDB
import NextVersion
import Primitives
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseStore

/// Goal: a store changes to a new version's schema exactly at the log entry that raises the cluster
/// version. A program that does not support the new version stops at that entry.
@Suite(.short) struct VersionTests {
    private let directory: TemporaryDirectory
    private var next = StoreConfiguration()
    private var log = LogMaker()

    init() throws {
        directory = try TemporaryDirectory()
        next.addNextVersion()
        log.add(command(People.kim, newCase()))
    }

    private func isMigrated(_ store: ShardStore) throws -> Bool {
        try store.read { reader throws(StoreError) in
            try translating { try reader.db.indexes(on: "cases") }
                .contains { $0.name == "cases_of_next_version" }
        }
    }

    @Test(arguments: [false, true])
    mutating func theSchemaChangesOnceAtTheEntryThatRaisesTheVersion(byCase: Bool) throws {
        let store = try directory.open("shard", next)
        _ = try store.apply(log.entries)
        #expect(try store.state.version == .first && !isMigrated(store))
        var creation = command(People.kim, newCase())
        creation.clusterVersion = .next
        if byCase { log.add(creation) } else { log.add(.raiseVersion(.next)) }
        _ = try store.apply(log.entries)
        #expect(try store.state.version == .next && isMigrated(store))
        try store.close()

        log.add(.raiseVersion(.next))
        log.add(.raiseVersion(.first))
        let replicas = try ["shard", "in-one-batch"].map { try directory.open($0, next) }
        for replica in replicas { _ = try replica.apply(log.entries) }
        #expect(replicas.map(\.state.version) == [.next, .next])
        #expect(try replicas[0].replicaChecksum() == replicas[1].replicaChecksum())
    }

    @Test mutating func anOlderProgramAppliesEntriesUntilTheVersionIsRaised() throws {
        let (old, new) = try (directory.open("old"), directory.open("new", next))
        for store in [old, new] { _ = try store.apply(log.entries) }
        #expect(try old.replicaChecksum() == new.replicaChecksum())
        log.add(.raiseVersion(.next))
        _ = try new.apply(log.entries)
        try new.close()
        let tooNew = StoreError.newerVersion(found: .next, known: .newest)
        #expect(throws: tooNew) { try old.apply(log.entries) }
        #expect(throws: tooNew) { try directory.open("new") }
    }
}
