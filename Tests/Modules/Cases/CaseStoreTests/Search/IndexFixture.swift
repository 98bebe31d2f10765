import CaseModel
import Foundation
import Primitives
import ReplicaStore
import Testing

@testable import CaseStore

/// A store with its search index, which takes steps only when a test says so.
final class IndexFixture {
    let shard: ShardFixture
    private(set) var index: SearchIndex
    /// The indexer's clock, in milliseconds.
    var now: Int64 = 1

    init(retention: StoreRetention = StoreRetention()) throws {
        shard = try ShardFixture(retention: retention)
        index = SearchIndex(beside: shard.store) {}
    }

    var path: String { shard.directory.location("shard" + SearchIndex.nameSuffix).path }

    func restart(_ change: (inout SearchIndex.Limits) -> Void = { _ in }) {
        var limits = SearchIndex.Limits()
        change(&limits)
        index.close()
        index = SearchIndex(beside: shard.store, limits: limits) {}
    }

    /// Creates a case for each text in one batch, and returns their ids.
    @discardableResult
    func create(_ texts: [String], queue: QueueRef = People.queue) throws -> [CaseID] {
        for text in texts { shard.log.add(command(People.kim, newCase(text: text, queue: queue))) }
        return try shard.applyPending().map {
            guard case .answered(.accepted(let receipt), _) = $0.outcome else {
                throw FixtureError.refused
            }
            return receipt.id
        }
    }

    func step() throws { try index.step(shard.store, now: now) }

    /// Takes all steps that are due.
    func catchUp() throws {
        while index.dueAt(shard.store.state) ?? .max <= now { try step() }
    }

    func page(
        _ typed: String,
        as actor: Actor = People.boss,
        _ change: (inout TextQuery) -> Void = { _ in }
    ) throws -> TextPage {
        var query = TextQuery(
            filter: CaseQuery(scope: actor),
            terms: SearchTerm.terms(in: typed, endsInPrefix: true)
        )
        change(&query)
        return try shard.store.read(with: index) { reader throws(StoreError) in
            try reader.search(query)
        }
    }

    func find(
        _ typed: String,
        as actor: Actor = People.boss,
        _ change: (inout TextQuery) -> Void = { _ in }
    ) throws -> [CaseID] { try page(typed, as: actor, change).records.map(\.id) }

    /// Returns whether any file of the index has these bytes.
    func filesHold(_ word: String) throws -> Bool {
        try FileManager.default.contentsOfDirectory(atPath: shard.directory.path)
            .filter { $0.contains(SearchIndex.nameSuffix) }
            .contains {
                try Data(contentsOf: URL(filePath: "\(shard.directory.path)/\($0)"))
                    .range(of: Data(word.utf8)) != nil
            }
    }

    func erase(_ id: CaseID) throws {
        try shard.succeed(People.boss, .erase(reason: "asked"), on: id)
    }
}
