import CaseModel
import Testing

@testable import ClusterSimulator

/// Runs a short world in which cases are merged, as it is and with a planted fault.
@Suite struct MergeWorldTests {
    private var options: WorldOptions {
        var options = WorldOptions(seed: 9)
        (options.nodes, options.shards, options.clients, options.busyTime) = (3, 2, 6, 4_000_000)
        options.keepNothing()
        options.network = NetworkOptions()
        (options.thinkTime, options.syncTime, options.applyTime) = (
            40_000, 100...3_000, 100...2_000
        )
        (options.slowMachineFactor, options.hasWatchers, options.proposalsMax) = (1, false, 4_096)
        options.attemptTime = 100_000...400_000
        return options
    }

    @Test func mergesSurviveCrashesBetweenTheirSteps() throws {
        var options = options
        (options.crashEvery, options.busyTime) = (20_000_000, 8_000_000)
        let coverage = try World(options).run().coverage
        for encounter in [Encounter.merged, .mergeUndone, .commentPassedOn, .crashDuringMerge] {
            #expect(coverage[encounter] > 0, "\(encounter.rawValue)")
        }
    }

    @Test func aCommentThatIsShownToTheTargetsCustomerIsFound() {
        expectFailure("reads words for") { command, target in
            var command = command
            if command.actor.role == .intake {
                command.actor = Actor(id: target.requester.principal, role: .requester)
            }
            return command
        }
    }

    @Test func aMergeWithoutItsFirstStepIsFound() {
        expectFailure("has no link to it") { command, _ in
            var command = command
            if command.action.name == .receiveMerge { command.action = .note("no link") }
            return command
        }
    }

    @Test func aMergeThatIgnoresChangesBetweenItsStepsIsFound() {
        expectFailure("does not know of its last comment", "form a cycle") { command, source in
            guard case .merge(let order) = command.action, order.version > 0 else { return command }
            var command = command
            command.action = .merge(MergeOrder(target: order.target, version: source.changeVersion))
            return command
        }
    }

    /// A fault needs its occasion, so this tries several seeds.
    private func expectFailure(
        _ reasons: String...,
        of fault: @escaping @Sendable (CaseCommand, CaseRecord) -> CaseCommand
    ) {
        let seedsMax: UInt64 = 20
        for seed in 1...seedsMax {
            var options = options
            (options.seed, options.plantedFault) = (seed, fault)
            do {
                _ = try World(options).run()
            } catch {
                #expect(reasons.contains { error.reason.contains($0) }, "\(error)")
                return
            }
        }
        Issue.record("no world found the fault")
    }
}
