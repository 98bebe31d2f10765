import CaseClient
import Primitives
import ProcessSupport

/// One chaos run: starts a cluster, applies load and faults, then checks the results.
package struct ChaosRun: Sendable {
    package let options: ChaosOptions
    /// The faults to inject. The plan is fixed before the run starts.
    package let plan: FaultPlan

    /// The duration of the fault-free load before the first fault and after the last, in
    /// milliseconds. It serves as a baseline.
    static let quietMilliseconds = 3_000
    /// The interval between progress lines.
    static let progressInterval = Duration.seconds(5)
    /// The interval for polling whether the run should stop early.
    static let pollInterval = Duration.milliseconds(200)

    /// Generates the fault plan from the seed.
    package init(_ options: ChaosOptions) {
        self.options = options
        let whole = FaultPlan(
            FaultPlan.Settings(
                seed: options.seed,
                lasts: options.lasts,
                nodes: options.nodes,
                kinds: options.faults
            )
        )
        plan = options.piece.map { whole.piece($0) } ?? whole
    }

    /// Executes the run.
    /// - Parameter progress: receives a progress line periodically.
    /// - Returns: the report of the run.
    /// - Throws: if the run could not be executed on this machine, or the task was cancelled. The
    ///   cluster is torn down first.
    package func run(
        progress: @escaping @Sendable (String) -> Void
    ) async throws -> ChaosReport {
        let journal = Journal()
        let cluster = try ChaosCluster(options, plan: plan, journal: journal)
        do {
            let report = try await run(cluster, journal, progress)
            try await cluster.tearDown()
            return report
        } catch {
            // Use a new task so that cancellation does not interrupt the teardown.
            try await Task { try await cluster.tearDown() }.value
            throw error
        }
    }

    private func run(
        _ cluster: ChaosCluster,
        _ journal: Journal,
        _ progress: @escaping @Sendable (String) -> Void
    ) async throws -> ChaosReport {
        try await cluster.found()
        let faults = options.namedPlan?.summary ?? "\(plan.faults.count) faults planned"
        let nodes = options.nodes == 1 ? "1 node" : "\(options.nodes) nodes"
        progress("\(nodes) on \(cluster.site.summary); \(faults)")
        let tokens = try await People.invite(cluster)
        let stage = BenchDirectory(cluster, journal, seed: options.seed, tokens: tokens)
        var workloads = options.workloads.map { ($0.rawValue, $0.make(options)) }
        if let named = options.namedPlan {
            workloads.append(("replies", try await NamedPlanRun(named, stage)))
        }
        for (_, workload) in workloads { try await workload.prepare(stage) }
        await withTaskGroup(of: Void.self) { group in
            for (name, workload) in workloads {
                group.addTask {
                    do {
                        try await workload.run(stage)
                    } catch {
                        journal.violated(.harness(name, error))
                    }
                }
            }
            let reporting = Task { await report(journal, progress) }
            // A named plan makes its own faults, and ends after the last one.
            if options.namedPlan == nil {
                await cluster.pause(.milliseconds(Self.quietMilliseconds))
                journal.faultsBegin()
                await makeFaults(cluster, journal)
                journal.faultsEnd()
                await cluster.pause(.milliseconds(Self.quietMilliseconds))
                stage.end()
            }
            await group.waitForAll()
            reporting.cancel()
        }
        try Task.checkCancellation()
        progress("all faults removed; checking the results")
        await cluster.heal()
        do {
            let term = options.namedPlan == nil ? try await systemTerm(stage) : nil
            let night = try await lastArchiveRun(stage)?.number ?? 0
            for (name, workload) in workloads {
                let found = try await workload.check(stage)
                for violation in found { journal.violated(violation) }
                progress("\(name): \(workload.summary); \(found.count) violations")
            }
            if term != nil { try await awaitArchiveRun(after: night, stage) }
            for violation in try await FinalChecks(stage).violations() {
                journal.violated(violation)
            }
            await stage.shutdown()
            await cluster.stopAll()
            if let term { try checkFencing(cluster, FencingCheck(term: term)) }
        } catch {
            journal.violated(
                Violation(check: "service", subject: "the healed cluster", message: "\(error)")
            )
        }
        await stage.shutdown()
        // Interrupted checks decide nothing.
        try Task.checkCancellation()
        return ChaosReport(
            options: options,
            plan: plan,
            journal,
            workloads: workloads.map { ($0, $1.summary) }
        )
    }

    /// The highest term of the system group that any node knows.
    private func systemTerm(_ stage: BenchDirectory) async throws -> Term {
        var highest: UInt64 = 0
        for slot in stage.cluster.slots {
            let admin = try stage.client("admin", first: slot.index, alone: true)
            let status = try await stage.insist("the state of node \(slot.nodeID)") {
                () async throws(CaseClientError) in try await admin.cluster.status()
            }
            highest = max(highest, status.groups.first { $0.group == 0 }?.term ?? 0)
        }
        return Term(highest)
    }

    private func lastArchiveRun(_ stage: BenchDirectory) async throws -> ArchiveRun? {
        let admin = try stage.client("admin")
        return try await stage.insist("the archive runs") {
            try await admin.cluster.listArchiveRuns(pageSize: 1).runs.first
        }
    }

    /// Waits for a whole later run of the nightly job, which carries the coordinator's epoch to every
    /// shard.
    private func awaitArchiveRun(after number: UInt64, _ stage: BenchDirectory) async throws {
        let end = ContinuousClock.now + FinalChecks.levelLimit
        while ContinuousClock.now < end {
            if let last = try await lastArchiveRun(stage), last.number > number, last.finished {
                return
            }
            try await Task.sleep(for: Self.pollInterval)
        }
        throw ChaosError.noService("the nightly job")
    }

    private func checkFencing(_ cluster: ChaosCluster, _ check: FencingCheck) throws {
        for slot in cluster.slots {
            let epochs = try FencingCheck.epochs(
                dataDirectory: cluster.dataDirectory(slot),
                shards: options.shards
            )
            for violation in check.violations(node: slot.nodeID, epochs: epochs) {
                cluster.journal.violated(violation)
            }
        }
    }

    /// Injects all planned faults. Returns at the first violation if `stopsAtViolation` is set.
    private func makeFaults(_ cluster: ChaosCluster, _ journal: Journal) async {
        let performer = FaultPerformer(cluster, journal)
        await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                await performer.perform(plan)
                return true
            }
            // Wait for the plan's full duration, because it may end with a period without faults.
            group.addTask {
                await cluster.pause(.milliseconds(plan.settings.lasts))
                return true
            }
            if options.stopsAtViolation {
                group.addTask {
                    while !Task.isCancelled, journal.violations.isEmpty {
                        await cluster.pause(Self.pollInterval)
                    }
                    return false
                }
            }
            var waited = 0
            for await isDone in group {
                waited += 1
                if !isDone || waited == 2 { break }
            }
            group.cancelAll()
        }
    }

    private func report(
        _ journal: Journal,
        _ progress: @escaping @Sendable (String) -> Void
    ) async {
        var last = 0
        while !Task.isCancelled {
            do { try await Task.sleep(for: Self.progressInterval) } catch { return }
            let count = journal.sampleCount
            let running = journal.running.map(\.summary).joined(separator: "; ")
            progress(
                "\(journal.now / 1_000_000) s: \(count) calls, "
                    + "\((count - last) / Int(Self.progressInterval.components.seconds))/s, "
                    + "\(journal.violations.count) violations"
                    + (running.isEmpty ? "" : "; now \(running)")
            )
            last = count
        }
    }
}
