import CaseModel
import Foundation
import Primitives
import ReplicaStore
import TestSupport
import TestTraits
import Testing

@testable import CaseStore
@testable import NaiveShard

/// Uses random logs to compare the store with `NaiveShard`, and replicas with each other.
@Suite(.short) struct ReplicaTests {
    /// The limits are small, so that a log of a few hundred entries reaches all of them.
    private static let retention = StoreRetention(
        keyLifetime: .days(1),
        keySlack: .seconds(60),
        keyPageMax: 3,
        feedLifetime: .days(2),
        feedRowsMax: 40,
        feedPageMax: 7
    )

    private func open(
        _ directory: TemporaryDirectory,
        _ name: String
    ) throws -> ShardStore {
        try directory.open(name, retention: Self.retention)
    }

    @Test(arguments: Seeds.scaled(1...24))
    func resultsAndRowsMatchANaiveModel(seed: UInt64) throws {
        let directory = try TemporaryDirectory()
        let log = RandomLog(
            seed: seed,
            count: 400,
            retention: Self.retention,
            hasChats: seed.isMultiple(of: 4),
            hasMerges: seed % 4 == 2
        )
        if seed % 4 == 2 {
            #expect(log.naive.cases.contains { $0.merge != nil }, "SIM_SEED=\(seed)")
        }
        if seed.isMultiple(of: 4) {
            let chats = log.naive.cases.compactMap(\.chat)
            #expect(chats.contains { $0.seenThrough + $0.emailedThrough > 0 }, "SIM_SEED=\(seed)")
        }
        let store = try open(directory, "one")
        var random = SeededGenerator(seed: seed ^ 0xABCD)
        var (rest, inMemory) = (log.entries[...], 0)
        while !rest.isEmpty {
            let batch = Array(rest.prefix(Int.random(in: 1...50, using: &random)))
            rest = rest.dropFirst(batch.count)
            // Some transactions hold several batches.
            let results = try store.extend(batch, inMemory: &inMemory, using: &random)
            if rest.isEmpty || Bool.random(using: &random) { try store.commit() }
            for (entry, result) in zip(batch, results) {
                let expected = log.answers[Int(entry.index.rawValue) - 1]
                let answer: ShardResult? =
                    if case .answered(let answer, _) = result.outcome { answer } else { nil }
                #expect(answer == expected, "SIM_SEED=\(seed) index=\(entry.index)")
            }
        }
        #expect(inMemory > 0, "SIM_SEED=\(seed)")
        try compare(store, log.naive, seed: seed)
    }

    private func compare(_ store: ShardStore, _ naive: NaiveShard, seed: UInt64) throws {
        #expect(store.shardTime == naive.now, "SIM_SEED=\(seed)")
        #expect(store.lastCaseID == naive.lastID, "SIM_SEED=\(seed)")
        let nextDelivery = naive.deliveries.map(\.nextAt).min()
        #expect(store.state.nextDeliveryAt == nextDelivery, "SIM_SEED=\(seed)")
        for status in CaseStatus.allCases {
            let expected = naive.cases.count { $0.status == status }
            #expect(store.state.count(status) == UInt64(expected), "SIM_SEED=\(seed) \(status)")
        }
        try store.read { reader throws(StoreError) in
            for record in naive.cases {
                let found = try reader.record(record.id)
                #expect(found == record, "SIM_SEED=\(seed) \(record.id)")
                let entries = try reader.entries(of: record.id, limit: 1_000, includeStaff: true)
                let raws = try entries.map { entry throws(StoreError) in
                    try reader.original(of: record.id, entry: entry.number, includeStaff: true)
                        .bytes ?? []
                }
                let events = naive.events[record.id] ?? []
                #expect(raws == events.map(\.raw), "SIM_SEED=\(seed) \(record.id)")
                #expect(
                    entries.map(\.event) == events.map(\.withoutRaw),
                    "SIM_SEED=\(seed) \(record.id)"
                )
                guard case .intact = try reader.verify(record.id) else {
                    Issue.record("SIM_SEED=\(seed) the chain of \(record.id) is broken")
                    continue
                }
            }
            for claim in naive.claims {
                let found = try reader.claim(key: claim.key, channel: claim.channel)
                #expect(found?.caseID == claim.caseID, "SIM_SEED=\(seed)")
                #expect(found?.contentHash == claim.contentHash, "SIM_SEED=\(seed)")
            }
            for key in naive.keys {
                let found = try reader.keyResult(key.scope, byIntake: key.isContact)
                #expect(found == .remembered(key.result), "SIM_SEED=\(seed)")
            }
            for record in naive.cases {
                let found = try reader.deliveries(of: record.id)
                let expected = naive.deliveries.filter { $0.caseID == record.id }.map(
                    OutboxRow.init
                )
                #expect(found == expected, "SIM_SEED=\(seed) \(record.id)")
            }
            let nextDueAt = try reader.nextDueAt()
            #expect(nextDueAt == naive.timers.map(\.at).min(), "SIM_SEED=\(seed)")
        }
    }

    /// Replicas that apply the same log end with the same rows, despite different batches,
    /// restarts, checkpoints, repeated entries and snapshots.
    @Test(arguments: Seeds.scaled(100...112))
    func replicasAgreeRegardlessOfBatchingAndRestarts(seed: UInt64) throws {
        let directory = try TemporaryDirectory()
        let log = RandomLog(
            seed: seed,
            count: 300,
            retention: Self.retention,
            hasMerges: seed % 4 == 2
        )
        let first = try open(directory, "first")
        _ = try first.apply(log.entries)
        let expected = try first.replicaChecksum()
        var random = SeededGenerator(seed: seed)
        var store = try open(directory, "second")
        var copies = 0
        while store.appliedIndex.rawValue < UInt64(log.entries.count) {
            // Include some entries that were already applied.
            let start = max(
                0,
                Int(store.appliedIndex.rawValue) - Int.random(in: 0...5, using: &random)
            )
            let count = Int.random(in: 1...40, using: &random)
            _ = try store.apply(Array(log.entries[start...].prefix(count)))
            switch Int.random(in: 0..<6, using: &random) {
            case 0:
                try store.close()
                store = try open(directory, "second")
            case 1:
                let outcome = try store.checkpoint()
                #expect(outcome.isComplete && outcome.durableIndex == store.appliedIndex)
            case 2:
                copies += 1
                let info = try store.snapshot(to: directory.location("copy\(copies)"))
                #expect(info.index == store.appliedIndex)
                try store.close()
                store = try open(directory, "copy\(copies)")
                #expect(store.appliedIndex == info.index)
                // Replace the store file "second" with the snapshot, because later iterations
                // reopen the store by that name.
                let name = "second"
                for suffix in ["", "-wal", "-shm"] {
                    try SystemFiles().remove(directory.location(name).path + suffix)
                }
                try store.close()
                try SystemFiles().rename(
                    directory.location("copy\(copies)").path,
                    to: directory.location(name).path
                )
                store = try open(directory, name)
            default: break
            }
        }
        #expect(try store.replicaChecksum() == expected, "SIM_SEED=\(seed)")
        #expect(store.state == first.state, "SIM_SEED=\(seed)")
    }

    /// A crash may truncate SQLite's write-ahead log at any point. The reopened store must contain
    /// only whole batches of entries, and then catch up from the Raft log.
    @Test(arguments: Seeds.scaled(200...215))
    func crashRecoversToABatchBoundary(seed: UInt64) throws {
        let directory = try TemporaryDirectory()
        let log = RandomLog(seed: seed, count: 200, retention: Self.retention)
        let store = try open(directory, "running")
        var random = SeededGenerator(seed: seed)
        var checksums = [LogIndex.zero: try store.replicaChecksum()]
        var rest = log.entries[...]
        var checkpointed = LogIndex.zero
        // True if nothing was written since the last checkpoint. The write-ahead log is then fully
        // synced, so the simulated crash must not truncate it.
        var isSynced = false
        let crashAfter = Int.random(in: 3...12, using: &random)
        for _ in 0..<crashAfter where !rest.isEmpty {
            let batch = Array(rest.prefix(Int.random(in: 1...20, using: &random)))
            rest = rest.dropFirst(batch.count)
            _ = try store.apply(batch)
            isSynced = false
            checksums[store.appliedIndex] = try store.replicaChecksum()
            if Bool.random(using: &random), Bool.random(using: &random) {
                checkpointed = try store.checkpoint().durableIndex
                isSynced = true
            }
        }
        let crashed = directory.location("crashed")
        let running = directory.location("running")
        let file = try Data(contentsOf: URL(fileURLWithPath: running.path))
        let wal = try Data(contentsOf: URL(fileURLWithPath: running.path + "-wal"))
        let isWhole = isSynced || Bool.random(using: &random)
        let kept = isWhole ? wal.count : Int.random(in: 0...wal.count, using: &random)
        try file.write(to: URL(fileURLWithPath: crashed.path))
        try wal.prefix(kept).write(to: URL(fileURLWithPath: crashed.path + "-wal"))
        let recovered = try open(directory, "crashed")
        let index = recovered.appliedIndex
        #expect(index >= checkpointed, "SIM_SEED=\(seed) a checkpoint was durable")
        #expect(kept < wal.count || index == store.appliedIndex, "SIM_SEED=\(seed)")
        let checksum = try recovered.replicaChecksum()
        #expect(checksum == checksums[index], "SIM_SEED=\(seed) index=\(index)")
        _ = try recovered.apply(log.entries)
        _ = try store.apply(log.entries)
        let (left, right) = (try recovered.replicaChecksum(), try store.replicaChecksum())
        #expect(left == right, "SIM_SEED=\(seed)")
    }
}
