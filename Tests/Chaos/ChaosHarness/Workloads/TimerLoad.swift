import CaseClient
import ProcessSupport

/// Tests the timers of resolved cases. The coordinator must close each case when the period for
/// reopening it ends, and archive it the following night. Some solutions are rejected and proposed
/// again, which restarts that period.
final class TimerLoad: Workload {
    /// The pause before a worker creates its next case.
    static let pace = Duration.milliseconds(400)
    static let workers = 2
    /// The interval for polling a resolved case until it is closed.
    static let pollInterval = Duration.milliseconds(250)
    /// How long the coordinator may take to close and archive all cases after the faults are
    /// removed. It covers the period in which a case can be reopened, two runs of the archive job,
    /// and a margin for slow machines.
    static let finishLimit = Duration.seconds(45)

    private let cases = Locked<[String: TimerHistory]>([:])

    func run(_ stage: BenchDirectory) async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for number in 0..<Self.workers { group.addTask { try await self.work(stage, number) } }
            group.addTask { try await self.poll(stage) }
        }
    }

    private func work(_ stage: BenchDirectory, _ worker: Int) async throws {
        var random = stage.random("timers \(worker)")
        let requester = try stage.client(People.requesters[worker % 2], first: worker)
        let agent = try stage.client(People.agents[worker % 2], first: worker)
        while !stage.isOver {
            let isRejected = Bool.random(using: &random)
            await one(stage, requester, agent, isRejected: isRejected)
            await stage.cluster.pause(Self.pace)
        }
    }

    /// Creates a case and resolves it. Abandons the case if a step is not confirmed.
    private func one(
        _ stage: BenchDirectory,
        _ requester: CaseClient,
        _ agent: CaseClient,
        isRejected: Bool
    ) async {
        let made = await stage.write {
            try await requester.cases.create(
                .saying("it hangs", title: "for the timer")
            )
        }
        guard case .done(let receipt) = made else { return }
        let id = receipt.idText
        func act(_ client: CaseClient, _ action: CaseOperation) async -> Receipt? {
            let outcome = await stage.write {
                try await client.cases.execute(action, on: CaseID(checking: id))
            }
            if case .done(let receipt) = outcome { return receipt } else { return nil }
        }
        let solution = CaseOperation.resolve(
            note: BenchDirectory.staffMark,
            message: "restarted it"
        )
        guard await act(agent, .assignToMe) != nil else { return }
        if isRejected {
            guard await act(agent, solution) != nil,
                await act(requester, .rejectSolution(reason: "no")) != nil
            else { return }
        }
        let began = stage.journal.now
        guard let resolved = await act(agent, solution) else { return }
        cases.withLock {
            $0[id] = TimerHistory(
                resolvedAt: resolved.createdAtMs,
                resolveBegan: began,
                window: Timing.reopenWindowMilliseconds
            )
        }
    }

    /// Polls resolved cases and records, by the harness's own clock, when each is first seen
    /// closed.
    private func poll(_ stage: BenchDirectory) async throws {
        let client = try stage.client(People.supervisor)
        while !stage.isOver {
            let newest = cases.withLock { cases in
                cases.filter { $0.value.seenClosed == nil }
                    .max { $0.value.resolveBegan < $1.value.resolveBegan }?.key
            }
            if let id = newest {
                let found = await stage.read { try await client.cases.get(CaseID(checking: id)) }
                if let found, found.status == .closed || found.status == .archived {
                    let now = stage.journal.now
                    cases.withLock { $0[id]?.seenClosed = now }
                }
            }
            await stage.cluster.pause(Self.pollInterval)
        }
    }

    func check(_ stage: BenchDirectory) async throws -> [Violation] {
        let clock = ContinuousClock()
        let end = clock.now + Self.finishLimit
        var violations: [Violation] = []
        let faults = stage.journal.made
        let writes = stage.journal.writes
        for (id, var history) in cases.withLock({ $0 }).sorted(by: { $0.key < $1.key }) {
            history.lag = TimerHistory.undetectableLag(
                at: history.resolveBegan,
                faults: faults,
                writes: writes
            )
            var entries: [Entry] = []
            repeat {
                entries = try await stage.history(of: id)
                if entries.contains(where: { $0.action == "archive" }) { break }
                await stage.cluster.pause(ChaosCluster.pollInterval)
            } while clock.now < end
            let moves = entries.filter { !$0.action.isEmpty }.map {
                TimerHistory.Move(
                    action: $0.action,
                    at: $0.createdAtMs,
                    isSystem: $0.role == .system
                )
            }
            stage.journal.count(.closedByTimer, moves.count { $0.action == "close_by_timer" })
            stage.journal.count(.archived, moves.count { $0.action == "archive" })
            violations += history.violations(of: id, moves: moves)
        }
        return violations
    }

    var summary: String { "\(cases.withLock { $0.count }) cases resolved and left" }
}
