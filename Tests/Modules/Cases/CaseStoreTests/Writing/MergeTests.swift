import CaseModel
import Primitives
import TestSupport
import TestTraits
import Testing

@testable import CaseStore

/// Goal: merges and undos keep their invariants, wherever they are interrupted or interleaved.
/// Method: `CaseMerger` runs step by step against a real store.
@Suite(.short) struct MergeTests {
    private let fixture: ShardFixture
    private static let undo = CaseAction.undoMerge(defaultQueue: People.queue)

    init() throws {
        fixture = try ShardFixture()
    }

    private func create(
        _ customer: Actor = People.kim,
        in queue: QueueRef = People.queue
    ) throws -> CaseID {
        fixture.log.now = fixture.log.now + .seconds(1)
        return try fixture.succeed(People.mail, newCase(by: customer, queue: queue)).id
    }

    private func into(_ target: CaseID) -> CaseAction { .merge(MergeOrder(target: target)) }

    private func begin(_ action: CaseAction, on id: CaseID, key: String) throws -> CaseMerger {
        let command = command(People.anna, action, on: id)
        return try #require(CaseMerger(command, fixture.log.scope(command, key: key)))
    }

    /// Performs one step. Returns the outcome if there is none left.
    @discardableResult
    private func advance(_ merger: inout CaseMerger) throws -> CaseMerger.Outcome? {
        switch merger.next {
        case .read(let id): merger.read(try fixture.read { try $0.record(id) })
        case .propose(let command, let scope):
            let request = ShardRequest.onCase(command, scope)
            let outcome = request.outcome(of: try fixture.apply(request.command))
            merger.applied(try #require(outcome))
        case .done(let outcome): return outcome
        }
        return nil
    }

    @discardableResult
    private func run(_ action: CaseAction, on id: CaseID, key: String) throws -> CaseMerger.Outcome
    {
        var merger = try begin(action, on: id, key: key)
        while true { if let outcome = try advance(&merger) { return outcome } }
    }

    private func statistics() throws -> CaseStatistics {
        let query = StatisticsQuery(bounds: [0, 10_000_000], parts: [])
        let found = try fixture.read { try $0.statistics(query) }
        return try #require(found?[StatisticsGroup(period: 0)])
    }

    @Test(arguments: 0...5)
    func retryFinishesAnInterruptedMergeAndItsUndo(steps: Int) throws {
        let (source, target) = (try create(), try create())
        for (action, key) in [(into(target), "merge"), (Self.undo, "undo")] {
            var first = try begin(action, on: source, key: key)
            for _ in 0..<steps { try advance(&first) }
            let receipt = try run(action, on: source, key: key).get()
            #expect(receipt.status == (key == "merge" ? .closed : .new))
            #expect(
                try fixture.record(target).mergeSources.map(\.id)
                    == (key == "merge" ? [source] : [])
            )
            #expect(try statistics().created == (key == "merge" ? 1 : 2))
        }
        // The merge's key answers as before, and merges nothing again.
        #expect(try run(into(target), on: source, key: "merge").get().status == .closed)
        let (opened, sum) = (try fixture.record(source), try statistics())
        #expect(opened.status == .new && opened.closedAt == nil && opened.waitsSince != nil)
        #expect(try fixture.record(target).version == 3)
        #expect(sum.closed == 0 && sum.resolved == 0 && sum.backlog.unassigned == 2)
    }

    @Test(arguments: 2...3, UInt64(1)...8)
    func concurrentMergesFormNoCycle(count: Int, seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        for round in 0..<6 {
            let ids = try (0..<count).map { _ in try create() }
            func begin(_ index: Int) throws -> CaseMerger {
                try self.begin(
                    into(ids[(index + 1) % count]),
                    on: ids[index],
                    key: "\(round) \(index)"
                )
            }
            var running = try ids.indices.map { (index: $0, merger: try begin($0)) }
            while let turn = running.indices.randomElement(using: &random) {
                // A crash loses the merger, and the caller retries.
                if Int.random(in: 0..<12, using: &random) == 0 {
                    running[turn].merger = try begin(running[turn].index)
                }
                if try advance(&running[turn].merger) != nil { running.remove(at: turn) }
            }
            let records = try ids.map(fixture.record)
            #expect(records.contains { $0.status.isLive }, "SIM_SEED=\(seed): all are closed")
            #expect(records.contains { $0.mergedInto != nil }, "SIM_SEED=\(seed): none is merged")
            for record in records {
                guard let target = record.mergedInto else { continue }
                #expect(try fixture.record(target).mergeSources.contains { $0.id == record.id })
            }
        }
    }

    @Test(arguments: [CaseAction.close(notes: "done"), .delete(reason: ""), .erase(reason: "")])
    func targetThatEndsInBetweenLeavesTheSourceAlone(ending: CaseAction) throws {
        let (source, target) = (try create(), try create())
        var first = try begin(into(target), on: source, key: "k")
        while try fixture.record(target).mergeSources.isEmpty { try advance(&first) }
        try fixture.succeed(People.boss, ending, on: target)
        let outcome = try run(into(target), on: source, key: "k")
        guard case .failure(.invalid("into", _)) = outcome else { throw FixtureError.noAnswer }
        try fixture.act(People.boss, .restore, on: target)
        #expect(try run(into(target), on: source, key: "k") == outcome)
        #expect(try fixture.record(source).version == 1)
    }

    @Test func mergeNeedsRightsOnBothCases() throws {
        let (own, foreign) = (try create(), try create(in: People.otherQueue))
        let refusal = CaseMerger.Outcome.failure(.wrongTeam(team: People.otherTeam))
        #expect(try run(into(foreign), on: own, key: "a") == refusal)
        #expect(try run(into(own), on: foreign, key: "b") == refusal)
        #expect(try [own, foreign].map { try fixture.record($0).version } == [1, 1])
    }

    @Test func targetOpensOnlyForACustomerWhoStillWaits() throws {
        let (answered, other, target) = (try create(), try create(People.lee), try create())
        fixture.log.now = fixture.log.now + .seconds(1)
        try fixture.succeed(
            People.anna,
            .resolve(note: "", message: "A new fuse."),
            on: target
        )
        try run(into(target), on: answered, key: "a")
        #expect(try fixture.record(target).status == .resolved)
        try run(into(target), on: other, key: "b")
        let record = try fixture.record(target)
        #expect(try record.status == .open && record.waitsSince == fixture.record(other).createdAt)
        #expect(record.redactedForRequester().mergeSources.isEmpty)
        let rating = try fixture.act(People.lee, .rate(SatisfactionRating(rating: 1)), on: other)
        #expect(rating == .refused(.wrongStatus(action: .rate, status: .closed)))
    }

    @Test func undoOfAnArchivedCaseCreatesOneFollowUp() throws {
        let (source, target) = (try create(), try create())
        try run(into(target), on: source, key: "merge")
        fixture.log.now = fixture.log.now + .days(1)
        try fixture.archive(before: fixture.log.now)
        try fixture.succeed(People.boss, .erase(reason: ""), on: target)
        let receipt = try run(Self.undo, on: source, key: "undo").get()
        #expect(try run(Self.undo, on: source, key: "undo") == .success(receipt))
        let (old, new) = (try fixture.record(source), try fixture.record(receipt.id))
        #expect(old.status == .archived && old.mergedInto == nil)
        #expect(old.links == [CaseLinkRecord(kind: .followedUpBy, other: new.id)])
        #expect(new.status == .new && new.requester == old.requester && new.title == old.title)
        #expect(try fixture.verifiedVersions(of: source) != nil)
    }
}
