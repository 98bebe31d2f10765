// Runs simulations with consecutive seeds until the time is up or a simulation fails.

import ArgumentParser
import ClusterSimulator
import Foundation
import Primitives

struct ClusterSimulation: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clustersim",
        abstract: "A simulated cluster under faults, from a seed."
    )

    @Option(help: "For how many seconds new worlds are begun.")
    var seconds = 20.0

    @Option(help: "The first world's seed; the next ones follow it. Drawn where none is given.")
    var seed: UInt64?

    @Option(help: "How many worlds at most.")
    var worlds = Int.max

    @Flag(help: "A line a world.")
    var verbose = false

    /// A slow machine needs more time for the worlds that meet the rarest paths.
    private static let overtimeFactor = 4

    @Flag(
        help: """
            Go on until every fault and rare path was met. Fail after \(overtimeFactor) times --seconds.
            """
    )
    var complete = false

    #if CASECLUSTER_FAULTS
    @Option(help: "A fault to put in; see DeliberateFault.")
    var fault: String?

    @Flag(help: "List the faults.")
    var listFaults = false
    #endif

    /// Handles the options for deliberate bugs. Returns true if there is nothing left to run.
    private func prepare() throws -> Bool {
        #if CASECLUSTER_FAULTS
        if listFaults {
            for fault in DeliberateFault.allCases { print(fault.rawValue) }
            return true
        }
        if let fault {
            guard let known = DeliberateFault(rawValue: fault) else {
                throw ValidationError("no such fault: \(fault)")
            }
            DeliberateFault.active = known
        }
        #endif
        return false
    }

    func run() throws {
        if try prepare() { return }
        let first = seed ?? UInt64.random(in: 1...1_000_000_000)
        var search = try Search.inherited() ?? Search(nextSeed: first)
        if search.worlds == 0 { print("first seed \(first)") }
        while search.worlds < worlds {
            let factor = complete && !search.coverage.missing.isEmpty ? Self.overtimeFactor : 1
            guard search.time < .seconds(seconds) * factor else { break }
            let next = search.nextSeed
            let world = World(WorldOptions(seed: next))
            let report: WorldReport
            do {
                report = try world.run()
            } catch {
                print("FAILED \(error)")
                print("again: Deploy/Scripts/simulate --seed \(error.seed) --worlds 1")
                throw ExitCode.failure
            }
            if verbose {
                print(
                    "seed \(next): \(report.steps) steps, \(report.answered) answered, "
                        + "\(report.cases) cases, trace \(String(report.traceHash, radix: 16)), "
                        + "\(search.time)"
                )
            }
            search.add(report)
            if search.worlds % Search.worldsPerProcess == 0 { try search.continueInNewProcess() }
        }
        let coverage = search.coverage
        summarise(coverage, search.steps, search.time)
        print(
            "every guarantee held in \(search.worlds) worlds: \(search.cases) cases, \(search.answered) operations"
        )
        guard complete, !coverage.missing.isEmpty else { return }
        for encounter in coverage.missing { print("never met: \(encounter.rawValue)") }
        throw ExitCode.failure
    }

    private func summarise(_ coverage: Coverage, _ steps: UInt64, _ time: Duration) {
        let seconds = Double(time.components.seconds) + Double(time.components.attoseconds) / 1e18
        print("\(steps) steps, \(Int(Double(steps) / max(seconds, 0.001))) a second")
        for encounter in Encounter.allCases {
            let count = String(coverage[encounter])
            print(
                String(repeating: " ", count: max(0, 10 - count.count)) + count,
                encounter.rawValue
            )
        }
    }
}

ClusterSimulation.main()
