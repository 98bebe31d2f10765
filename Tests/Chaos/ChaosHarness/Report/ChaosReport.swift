/// The results of a chaos run.
package struct ChaosReport: Sendable {
    /// The options of the run.
    package let options: ChaosOptions
    package let plan: FaultPlan
    /// The violations found. Empty if all guarantees held.
    package let violations: [Violation]
    /// A summary of each workload's activity.
    package let workloads: [(name: String, summary: String)]
    let samples: [Journal.Sample]
    /// The times at which writes were acknowledged, in ascending order.
    let writes: [Int64]
    let made: [Journal.Made]
    let encounters: [Journal.Encounter: Int]
    /// The time at which fault injection began, in microseconds since the start of the run.
    let faultsBegan: Int64
    let faultsEnded: Int64
    let ended: Int64

    init(
        options: ChaosOptions,
        plan: FaultPlan,
        _ journal: Journal,
        workloads: [(String, String)]
    ) {
        self.options = options
        self.plan = plan
        violations = journal.violations
        self.workloads = workloads.map { (name: $0.0, summary: $0.1) }
        samples = journal.samples.sorted { $0.at < $1.at }
        writes = journal.writes
        made = journal.made
        encounters = journal.encounters
        faultsBegan = journal.faultsBegan ?? 0
        faultsEnded = journal.faultsEnded ?? journal.now
        ended = journal.now
    }

    /// The end of the chart's time axis. It excludes the final checks, which are not part of the
    /// load.
    var drawnUntil: Int64 { max(samples.last?.at ?? 0, faultsEnded) }

    /// The number of injected faults of each kind.
    package var met: [FaultKind: Int] {
        made.reduce(into: [:]) { $0[$1.fault.kind, default: 0] += 1 }
    }

    /// The number of calls that got a response, including refusals.
    package var answered: Int { samples.count { $0.ending == .done || $0.ending == .refused } }
}
