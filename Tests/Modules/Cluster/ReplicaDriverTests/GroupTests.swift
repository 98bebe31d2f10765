import ReplicaDriver
import TestSupport
import Testing

@Suite struct GroupTests {
    /// Goal: a group of drivers keeps Raft's guarantees through crashes, message loss, compactions,
    /// snapshots and membership changes. Each term has one leader. All replicas have the same entry
    /// and state at each index. Nothing is acknowledged before it is durable, reads see all
    /// acknowledged writes, and each request completes once.
    /// Method: run random steps, and check each step against a simple record of everything observed
    /// so far.
    @Test(arguments: Seeds.scaled(1...40))
    func everyScheduleKeepsRaftGuarantees(seed: UInt64) throws {
        let group = try SimulatedGroup(seed: seed)
        try group.run(steps: 6_000)
        try group.settle()
    }

    /// Checks that the random schedules reach the rare code paths. Otherwise they would prove
    /// nothing.
    @Test func schedulesCoverTheRarePaths() throws {
        var met = SimulatedGroup.Coverage()
        for seed in UInt64(101)...106 {
            let group = try SimulatedGroup(seed: seed)
            try group.run(steps: 6_000)
            try group.settle()
            met.crashes += group.coverage.crashes
            met.installations += group.coverage.installations
            met.truncations += group.coverage.truncations
            met.jointChanges += group.coverage.jointChanges
            met.transfers += group.coverage.transfers
            met.acknowledged += group.coverage.acknowledged
            met.unknown += group.coverage.unknown
            met.reads += group.coverage.reads
            met.remoteReads += group.coverage.remoteReads
        }
        #expect(met.crashes > 20 && met.installations > 5 && met.truncations > 0, "\(met)")
        #expect(met.jointChanges > 5 && met.transfers > 0 && met.acknowledged > 500, "\(met)")
        #expect(met.unknown > 0 && met.reads > 50 && met.remoteReads > 50, "\(met)")
    }
}
