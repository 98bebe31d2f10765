import CaseModel
import Primitives
import TestTraits
import Testing

@testable import ClusterSimulator

/// Runs a short world in which cases are merged, as it is and with a planted fault.
@Suite(.long) struct MergeWorldTests {
    /// A test goes through these until it has met its occasion, which the first few have.
    private static let seeds: ClosedRange<UInt64> = 1...20

    private var options: WorldOptions {
        var options = WorldOptions(seed: 9)
        (options.nodes, options.shards, options.clients, options.busyTime) = (3, 2, 4, 2_500_000)
        options.keepNothing()
        options.network = NetworkOptions()
        (options.thinkTime, options.syncTime, options.applyTime) = (
            40_000, 100...3_000, 100...2_000
        )
        (options.slowMachineFactor, options.hasWatchers, options.proposalsMax) = (1, false, 4_096)
        (options.attemptTime, options.checksumEntries) = (100_000...400_000, 1_000)
        (options.checkpointEntries, options.checkpointTicks, options.assigneeLeaves) = (
            1_000, 50, false
        )
        (options.nightSeconds, options.reopenWindow) = (1, TimeSpan(milliseconds: 500))
        options.mergePercent = 100
        return options
    }

    @Test func mergesSurviveCrashesBetweenTheirSteps() throws {
        let wanted = [Encounter.merged, .mergeUndone, .commentPassedOn, .crashDuringMerge]
        var coverage = Coverage()
        for seed in Self.seeds where coverage.missing.contains(where: wanted.contains) {
            var options = options
            // The only crashes are those between the steps: the first random one would come too late.
            (options.seed, options.crashEvery) = (seed, 4 * options.busyTime)
            coverage.add(try World(options).run().coverage)
        }
        #expect(coverage.missing.filter(wanted.contains).isEmpty)
    }

    @Test(.release) func aReplyThatIsShownToTheTargetsCustomerIsFound() {
        expectFailure("reads words for") { command, target in
            var command = command
            if command.actor.role == .intake {
                command.actor = Actor(id: target.requester.identity, role: .requester)
            }
            return command
        }
    }

    @Test(.release) func aMergeWithoutItsFirstStepIsFound() {
        expectFailure("has no link to it") { command, _ in
            var command = command
            if command.action.name == .receiveMerge { command.action = .note("no link") }
            return command
        }
    }

    @Test(.release) func aMergeThatIgnoresChangesBetweenItsStepsIsFound() {
        expectFailure("does not know of its last comment", "form a cycle") { command, source in
            guard case .merge(let order) = command.action, order.version > 0 else { return command }
            var command = command
            command.action = .merge(MergeOrder(target: order.target, version: source.changeVersion))
            return command
        }
    }

    private func expectFailure(
        _ reasons: String...,
        of fault: @escaping @Sendable (CaseCommand, CaseRecord) -> CaseCommand
    ) {
        for seed in Self.seeds {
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
