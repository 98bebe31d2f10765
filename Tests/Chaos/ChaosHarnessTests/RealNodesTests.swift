import TestTraits
import Testing

@testable import ChaosHarness

/// A short run on three real nodes. It has no clock faults and no namespaces, which would need
/// libfaketime and root.
@Suite(.short, .timeLimit(.minutes(5))) struct RealNodesTests {
    @Test func guaranteesHoldThroughAPowerCutAPartitionAndALostDisk() async throws {
        var options = ChaosOptions(seed: 1, lasts: 8_000)
        options.faults = [.powerCut, .cutNode, .wipe]
        options.hosts = .loopback
        options.shards = 3
        let onceEach = Dictionary(uniqueKeysWithValues: options.faults.map { ($0, 1) })
        while ChaosRun(options).plan.counts != onceEach { options.seed += 1 }
        let report = try await ChaosRun(options).run { print("chaos: \($0)") }
        #expect(report.violations == [])
        #expect(report.met == onceEach && report.encounters[.replaced] == 1)
        #expect(!report.writes.isEmpty)
    }
}
