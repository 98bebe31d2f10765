import TestSupport
import TestTraits
import Testing

@testable import RaftCore

/// Goal: Raft's safety properties hold under all network and disk faults.
/// Method: generate random events from a seed. The checker inspects only disks and applied entries.
@Suite("Safety", .short)
struct SafetyTests {
    static let movesPerSeed = 4_000

    /// Each term has at most one leader, committed entries are durable on a quorum, and logs match.
    /// All replicas apply the same entries. Applying, voting and acknowledging happen only after a
    /// sync. Reads see all earlier applied entries. All replicas catch up after the faults end.
    @Test(arguments: Seeds.scaled(1...60))
    func holdsUnderFaults(seed: UInt64) throws {
        let voters: UInt64 = [1, 3, 5][Int(seed % 3)]
        var group = try SimulatedGroup(nodes: 5, voters: voters, seed: seed)
        for tick in 0..<Self.movesPerSeed {
            try group.move()
            if tick % 20 == 0 { group.judgeLogs() }
            guard group.faults.isEmpty else { break }
        }
        group.judgeLogs()
        #expect(group.faults.isEmpty, "SIM_SEED=\(seed)")
        guard group.faults.isEmpty else { return }
        let settled = group.heal(rounds: 400)
        #expect(settled, "SIM_SEED=\(seed): the group does not settle\n\(group.summary)")
        group.judgeLogs()
        #expect(group.faults.isEmpty, "SIM_SEED=\(seed) after healing")
    }

    /// Checks that the simulation makes progress, because an idle run would also pass the safety
    /// checks.
    @Test func simulationMakesProgress() throws {
        var applied = 0
        var reads = 0
        var changes = 0
        var snapshots = 0
        for seed in UInt64(1)...20 {
            var group = try SimulatedGroup(nodes: 5, voters: 3, seed: seed)
            for _ in 0..<Self.movesPerSeed { try group.move() }
            applied += group.history.count
            reads += group.readsAnswered
            changes += group.changesMade
            snapshots += group.snapshotsSent
        }
        #expect(applied > 600, "applied \(applied)")
        #expect(reads > 50, "reads \(reads)")
        #expect(changes > 20, "changes \(changes)")
        #expect(snapshots > 15, "snapshots \(snapshots)")
    }

    /// One seed replays a run exactly.
    @Test(arguments: [UInt64(3), 8])
    func seedReplays(seed: UInt64) throws {
        func run() throws -> [LogEntry] {
            var group = try SimulatedGroup(nodes: 3, voters: 3, seed: seed)
            for _ in 0..<Self.movesPerSeed { try group.move() }
            return group.history
        }
        let first = try run()
        #expect(try run() == first, "SIM_SEED=\(seed)")
    }
}
