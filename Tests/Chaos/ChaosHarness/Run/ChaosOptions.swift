/// The options of a chaos run.
package struct ChaosOptions: Sendable {
    /// The random seed for the fault plan, the workloads and the network links.
    package var seed: UInt64
    /// The duration of fault injection, in milliseconds.
    package var lasts: Int
    /// Restricts the run to faults that start in this window, in milliseconds from the start of the
    /// plan. Nil runs the whole plan.
    package var piece: Range<Int>?
    /// The number of nodes: 3 or 5.
    package var nodes = 3
    /// The number of shards: few enough that each gets much traffic, but enough that every node
    /// leads some.
    package var shards = 8
    /// The kinds of faults to inject.
    package var faults: [FaultKind] = FaultKind.allCases
    /// The network environment that the nodes run in.
    package var hosts = ChaosHosts.best
    package var workloads: [WorkloadKind] = WorkloadKind.allCases
    /// The number of cases that the workload `create` must make, with more workers. 0 sets no goal.
    package var cases = 0
    /// The name of a deliberate bug to enable in the nodes. Requires a build that includes the
    /// deliberate bugs.
    package var deliberate: String?
    /// Whether the run stops at the first violation.
    package var stopsAtViolation = false
    /// The fixed plan to run instead of random faults and `workloads`.
    package private(set) var namedPlan: NamedPlan?
    /// Whether a named plan runs as many rounds as a release needs, and enforces its time limit.
    package var isForRelease = false

    package init(seed: UInt64, lasts: Int) {
        self.seed = seed
        self.lasts = lasts
    }

    package init(_ plan: NamedPlan, seed: UInt64) {
        self.init(seed: seed, lasts: 0)
        namedPlan = plan
        (nodes, shards, faults, workloads) = (plan.nodes, NamedPlan.shards, [], [])
    }

    /// The run's name in reports.
    package var title: String { namedPlan.map { "plan \($0.name)" } ?? "seed \(seed)" }

    /// The arguments of `casechaos` that repeat the run.
    package var arguments: String {
        if let namedPlan {
            return "--plan \(namedPlan.name) --seed \(seed)" + (isForRelease ? " --release" : "")
        }
        guard piece == nil else { return "--known" }
        var words = "--seed \(seed) --minutes \(Double(lasts) / 60_000)"
        if nodes != 3 { words += " --nodes \(nodes)" }
        if faults != FaultKind.allCases {
            words += " --faults " + (faults.isEmpty ? "none" : Self.list(faults))
        }
        if workloads != WorkloadKind.allCases { words += " --workload " + Self.list(workloads) }
        if cases > 0 { words += " --cases \(cases)" }
        return words
    }

    private static func list(_ names: [some RawRepresentable<String>]) -> String {
        names.map(\.rawValue).joined(separator: ",")
    }
}

/// The network environment that the nodes run in.
package enum ChaosHosts: String, CaseIterable, Sendable {
    /// Uses network namespaces if this process may create them, otherwise loopback addresses.
    case best
    /// Nodes run in network namespaces and clients use TLS.
    case namespaces
    /// Each node has its own loopback address, and only peers use TLS.
    case loopback
}

/// The kinds of client workloads.
package enum WorkloadKind: String, CaseIterable, Codable, Sendable {
    /// Clients read a case and update it with compare-and-set on its version.
    case register
    /// Clients append replies to a case and read its whole history.
    case append
    /// Clients create cases and resend some of the requests much later.
    case create
    /// Clients of all roles perform all kinds of actions.
    case lifecycle
    /// Clients resolve cases, which the coordinator then closes and archives.
    case timers
    /// Clients subscribe to the feed, disconnect and resume.
    case feed
}
