import CaseClient
import Glibc
import Primitives
import ProcessSupport

/// Performs the steps of a named plan under reply load, and checks what each step guarantees.
struct NamedPlanRun: Workload {
    let plan: NamedPlan
    private let stage: BenchDirectory
    private let load: ReplyLoad
    /// The limit on a shard's silence, or nil if this run only reports it.
    private let silenceMax: Duration?
    private var cluster: ChaosCluster { stage.cluster }
    private var journal: Journal { stage.journal }

    /// The time after which a step counts as stuck. A step normally takes seconds.
    static let stepLimit = Duration.seconds(180)
    /// The maximum number of further kills for storage operations that no planned kill interrupted.
    static let extraKillsMax = 40
    static let pauseLasts = Duration.seconds(10)

    /// Starts the load.
    init(_ plan: NamedPlan, _ stage: BenchDirectory) async throws {
        self.plan = plan
        self.stage = stage
        silenceMax = stage.cluster.options.isForRelease ? plan.silenceMax : nil
        // Three attempts outlast a restart that keeps its limit, so they must be enough.
        let isStrict = silenceMax != nil && plan.steps.contains(.restart(slot: 0))
        let client = try stage.cluster.client(token: stage.tokens[People.agents[0]] ?? "") {
            $0.deadline = .seconds(isStrict ? 2 : 20)
            $0.attemptDeadline = .seconds(plan.nodes == 1 ? 20 : 1)
            if isStrict { $0.retry.attemptsMax = 3 }
        }
        load = try await ReplyLoad(client, workers: NamedPlan.writers, shards: NamedPlan.shards) {
            [journal = stage.journal] latency, error in
            journal.called(
                from: journal.now - Int64(latency / .microseconds(1)),
                error.map { $0.outcomeUnknown ? .unknown : .failed } ?? .done,
                isWrite: true
            )
        }
    }

    func run(_ stage: BenchDirectory) async throws {
        journal.faultsBegin()
        defer { journal.faultsEnd() }
        do {
            try await withTaskCancellationHandler(operation: performSteps, onCancel: load.cancel)
        } catch {
            load.cancel()
            throw error
        }
        // After a violation, a reply may never succeed.
        if plan.control != nil || !journal.violations.isEmpty { load.cancel() }
        await load.stop()
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        let problems = try await load.audit()
        await load.client.shutdown()
        return problems.map {
            Violation(check: "nothing lost", subject: "case \($0.caseID)", message: $0.problem)
        }
    }

    var summary: String {
        "\(load.total.acknowledged) replies acknowledged, \(load.total.retried) calls failed"
    }

    // MARK: Steps

    private func performSteps() async throws {
        var random = stage.random("steps")
        let rounds = cluster.options.isForRelease ? plan.roundsForRelease : plan.rounds
        var steps = Array(repeatElement(plan.steps, count: rounds).joined())
        // A kill can come too late for its storage operation, so repeat those that never hit.
        var missed = plan.steps.filter { if case .killDuring = $0 { true } else { false } }
        var (number, extraKills) = (0, 0)
        while !steps.isEmpty, !stage.isOver, journal.violations.isEmpty {
            let interrupted = try await measure(steps.removeFirst(), number, &random)
            missed.removeAll { interrupted.map(NamedPlan.Step.killDuring).contains($0) }
            number += 1
            guard steps.isEmpty, !missed.isEmpty else { continue }
            guard extraKills < Self.extraKillsMax else {
                return violated("the harness", "\(missed)", "no kill landed inside the operation")
            }
            steps = [missed[extraKills % missed.count]]
            extraKills += 1
        }
    }

    /// Performs one step, waits for the cluster to recover, and checks the limits.
    /// - Returns: the storage operations that a kill interrupted.
    private func measure(
        _ step: NamedPlan.Step,
        _ number: Int,
        _ random: inout SeededGenerator
    ) async throws -> [String] {
        let watchdog = Task {
            try await Task.sleep(for: Self.stepLimit)
            violated("service", "\(step)", "not every shard recovered in \(Self.stepLimit)")
            load.cancel()
        }
        defer { watchdog.cancel() }
        let (kind, slots) = try await aim(step, &random)
        let fault = PlannedFault(
            number: number,
            kind: kind,
            startsAt: journal.faultTime,
            lasts: 0,
            slots: slots.map(\.index),
            strength: 0
        )
        await load.advance(by: .random(in: plan.nodes == 1 ? 20...200 : 100...500, using: &random))
        guard !stage.isOver, journal.violations.isEmpty else { return [] }
        let before = load.total
        if before.inFlight < NamedPlan.inFlightMin {
            violated("the harness", fault.summary, "only \(before.inFlight) writes were in flight")
        }
        _ = load.takeLongestSilence()
        journal.began(fault)
        let interrupted = try await perform(step, on: slots[0], &random)
        if plan.losesUnsynced { journal.count(.unsyncedLost, slots.count) }
        if plan.control == nil, journal.violations.isEmpty { await load.waitForEveryWorker() }
        let silence = load.takeLongestSilence()
        journal.ended(fault, silence: silence)
        if let silenceMax, silence > silenceMax {
            let times = "\(silence.inMilliseconds), over \(silenceMax.inMilliseconds)"
            violated("recovery time", fault.summary, "a shard was silent for \(times)")
        }
        if kind == .restart, let error = load.total.firstErrors.first, !stage.isOver {
            violated("graceful restart", fault.summary, "a client saw an error: \(error)")
        }
        return interrupted
    }

    /// Returns a step's kind of fault and the nodes that it hits.
    private func aim(
        _ step: NamedPlan.Step,
        _ random: inout SeededGenerator
    ) async throws -> (FaultKind, [Slot]) {
        let slots = cluster.slots
        switch step {
        case .kill(.random), .killWhileStarting:
            return (.kill, [slots[.random(in: slots.indices, using: &random)]])
        case .kill(let target): return (.kill, [try await slot(of: target)])
        case .killDuring: return (plan.losesUnsynced ? .powerCut : .kill, slots)
        case .killAll: return (plan.losesUnsynced ? .powerCutAll : .killAll, slots)
        case .restart(let index): return (.restart, [slots[index]])
        case .pauseLeader: return (.pause, [try await slot(of: .leaderOfMost)])
        }
    }

    private func slot(of target: NamedPlan.Target) async throws -> Slot {
        let admin = try stage.client("admin")
        let status = try await stage.insist("the status") { try await admin.cluster.status() }
        let roles = NodeRoles(status, nodes: cluster.slots.map(\.nodeID))
        let id =
            switch target {
            case .leaderOfMost: roles.leaderOfMost
            case .leaderOfFewest: roles.leaderOfFewest
            case .coordinator, .random: roles.coordinator
            }
        return cluster.slots[Int(id) - 1]
    }

    private func perform(
        _ step: NamedPlan.Step,
        on slot: Slot,
        _ random: inout SeededGenerator
    ) async throws -> [String] {
        var interrupted: [String] = []
        switch step {
        case .kill, .killWhileStarting:
            await cluster.kill(slot)
            await load.waitForEveryWorker()
            guard step == .killWhileStarting else { break }
            try cluster.begin(slot, after: journal.faultTime)
            await load.advance(by: .random(in: 1...400, using: &random))
            await cluster.kill(slot)
            await load.waitForEveryWorker()
        case .killDuring(let operation):
            let phases = try PhaseFile(path: cluster.phaseFilePath)
            phases.spin(until: operation)
            await cluster.kill(slot)
            interrupted = phases.inProgress
        case .killAll: await cluster.killAll()
        case .restart:
            await cluster.stop(slot)
            await load.waitForEveryWorker()
        case .pauseLeader: try await pause(slot)
        }
        await cluster.bringUpAll()
        if case .restart = step { try await awaitReadiness(of: slot) }
        return interrupted
    }

    /// Waits as a rolling restart does before it stops the next node.
    private func awaitReadiness(of slot: Slot) async throws {
        let admin = try stage.client("admin", first: slot.index, alone: true)
        while !stage.isOver, journal.violations.isEmpty {
            await load.advance(by: 500)
            let node = try await stage.insist("the load") { try await admin.cluster.load() }
            if node.notReadyReasons.isEmpty { return }
        }
    }

    /// Pauses a node while the others take over. One read per case waits at the paused node, so
    /// that the node handles them before it learns of the new term.
    private func pause(_ slot: Slot) async throws {
        let process = slot.process
        let client = try stage.client(People.supervisor, first: slot.index, alone: true)
        let resumesAt = ContinuousClock.now + Self.pauseLasts
        process?.signal(SIGSTOP)
        await load.waitForEveryWorker()
        await cluster.pause(resumesAt - .seconds(1) - .now)
        try await withThrowingDiscardingTaskGroup { group in
            for worker in load.workers { group.addTask { try await read(worker, with: client) } }
            await cluster.pause(.seconds(1))
            process?.signal(SIGCONT)
        }
    }

    private func read(_ worker: ReplyLoad.Worker, with client: CaseClient) async throws {
        // A node that has just resumed rejects all callers until it hears from the coordinator.
        let found = try await stage.insist("case \(worker.caseID)", attemptsMax: 600) {
            try await client.cases.get(worker.caseID)
        }
        guard let acknowledged = worker.versions.last, found.version < acknowledged else { return }
        let message = "a read shows version \(found.version) after \(acknowledged) was acknowledged"
        violated("linearizable", "case \(worker.caseID)", message)
    }

    private func violated(_ check: String, _ subject: String, _ message: String) {
        journal.violated(Violation(check: check, subject: subject, message: message))
    }
}
