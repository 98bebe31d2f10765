import TestSupport
import TestTraits
import Testing

@testable import ClusterSimulator

/// Runs short simulations. Deploy/Scripts/simulate runs long ones with new seeds.
@Suite(.short) struct WorldTests {
    private func run(_ seed: UInt64) throws -> WorldReport {
        var options = WorldOptions(seed: seed)
        options.busyTime = 4_000_000
        return try World(options).run()
    }

    /// A simulation depends only on its seed.
    @Test func sameSeedGivesTheSameTrace() throws {
        let first = try run(19)
        let second = try run(19)
        #expect(first.traceHash == second.traceHash)
        #expect(first.steps == second.steps)
        #expect(first.answered > 0 && first.cases > 0, "clients got answers")
    }

    @Test(arguments: [UInt64(5), 8])
    func fixedSeedsPass(seed: UInt64) throws { _ = try run(seed) }

    @Test func emptyNodesRejoin() throws {
        let options = WorldOptions(seed: 249)
        #expect(try options.admitsNodes && World(options).run().coverage[.lostNodeReplaced] > 0)
    }

    /// The world fails unless the node stops, and unless nothing is lost after its replacement.
    @Test(arguments: Seeds.scaled(UInt64(1)...4))
    func aNodeWhoseDiskWasRolledBackStops(seed: UInt64) throws {
        var options = WorldOptions(seed: seed)
        options.rollDiskBack()
        (options.nodes, options.shards, options.clients, options.thinkTime) = (3, 1, 2, 200_000)
        #expect(try World(options).run().coverage[.rollbackRefused] == 1)
    }

    /// Runs the full simulations for seeds that once failed:
    ///
    /// - 1_005_073_078 and 279_763_956: a snapshot conflicts with entries that a follower
    ///   acknowledged but that were never committed.
    /// - 579_711_757: an agent claims a case after being removed from the directory.
    /// - 280_584_184: a replica that may not campaign rejects candidates although its leader is
    ///   gone.
    /// - 413_037_726: leadership returns to a node whose clock is wrong.
    /// - 2_781_928_693: a group's voters need the votes of removed members.
    /// - 321_445_478: a node that has just started trusts a clock that is briefly far ahead.
    /// - 97: a node that is being replaced leads a shard but may no longer read the shard map.
    /// - 1_293: a node is assigned a shard while its disk is full.
    /// - 26: a stale read trusts heartbeats that have waited through a short pause.
    @Test(
        .long,
        arguments: [
            UInt64(1_005_073_078), 279_763_956, 579_711_757, 280_584_184, 413_037_726,
            2_781_928_693, 321_445_478, 97, 1_293, 26,
        ]
    )
    func regressionSeedsPass(seed: UInt64) throws { _ = try World(WorldOptions(seed: seed)).run() }

    /// These seeds exposed bugs in the simulator itself, and none in the product.
    @Test(
        .release,
        arguments: [
            UInt64(231_139_045), 243_951_926, 969_339_521, 1_026_989_721, 318_024_680, 978,
            902_092_033, 406_600_583, 424_704_527, 20_261_251, 20_261_308, 20_270_470,
        ]
    )
    func theSimulatorsOwnRegressionSeedsPass(seed: UInt64) throws {
        _ = try World(WorldOptions(seed: seed)).run()
    }
}
