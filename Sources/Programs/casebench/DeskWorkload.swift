import CaseClient
import Primitives

/// Simulates the agents' web UI in a help desk with many cases. Each agent requests one case list
/// and the sizes of all lists, while other clients watch and write.
///
/// Of every 100 cases, 10 are waiting, 1 is open, 10 are resolved and the rest are closed.
struct DeskWorkload: Workload {
    static let name = "desk"

    let stage: BenchDirectory
    let queues: [String]
    /// The open cases to which worker 0 adds replies.
    let open: [AssignedCase]
    let waiting: Int
    let seed: UInt64
    private let watches: [Task<Void, any Error>]

    private static let queueCount = 10
    /// The number of cases created concurrently.
    private static let creationsInFlight = 64
    /// The pause between replies. It gives about 40 replies per second, as in a busy help desk.
    static let writePause = Duration.milliseconds(25)
    /// The number of cases created between two progress messages.
    private static let batch = 20_000

    init(
        stage: BenchDirectory,
        caseCount: Int,
        watchers: Int,
        seed: UInt64,
        _ progress: (String) -> Void
    ) async throws {
        self.stage = stage
        self.seed = seed
        let queues = (0..<Self.queueCount).map { "\(stage.queue)-\($0)" }
        for queue in queues {
            try await stage.clients[0].directory.put(
                Queue.with {
                    $0.name = queue
                    $0.team = stage.queue
                }
            )
        }
        self.queues = queues
        var open: [AssignedCase] = []
        for start in stride(from: 0, to: caseCount, by: Self.batch) {
            let count = min(Self.batch, caseCount - start)
            let made = try await inParallel(count, inFlight: Self.creationsInFlight) { index in
                try await Self.make(start + index, in: queues, stage)
            }
            open += made.compactMap { $0 }
            progress("\(start + count) of \(caseCount) cases made")
        }
        self.open = open
        waiting = (0..<caseCount).count { Self.waits($0) }
        watches = (0..<watchers).map { index in
            let token = stage.agents[index % stage.agents.count].token
            let client = stage.client(index)
            return Task { for try await _ in try client.cases.watch(token: token) {} }
        }
    }

    private static func waits(_ index: Int) -> Bool { index % 10 == 0 }

    /// Creates one case. Returns the case if it stays open with an assignee, otherwise nil.
    private static func make(
        _ index: Int,
        in queues: [String],
        _ stage: BenchDirectory
    ) async throws -> AssignedCase? {
        // Switch to the next agent every 100 cases, so that each agent gets every kind of case.
        let assignee = stage.agents[(index / 100) % stage.agents.count]
        let client = stage.client(index)
        let title = "bench \(stage.run) case \(index)"
        let id = try await client.cases.create(
            CreateRequest.with {
                $0.title = title
                $0.message = "A case to find."
                $0.requester = .init(
                    name: "Bench \(index / 10)",
                    email: "bench-\(index / 10)@example.com"
                )
                $0.queue = queues[(index / 10) % queues.count]
                $0.assignToMe = !waits(index)
            },
            options: assignee.call
        ).id
        if waits(index) { return nil }
        if index % 100 == 1 { return AssignedCase(id: id, title: title, assignee: assignee) }
        let end: CaseOperation =
            index % 10 == 2
            ? .resolve(note: "Done.", message: "This should do.") : .close(notes: "Done.")
        try await client.cases.execute(end, on: id, options: assignee.call)
        return nil
    }

    func worker(_ index: Int) -> Worker {
        Worker(workload: self, index: index, random: SeededGenerator(seed: seed &+ UInt64(index)))
    }

    /// Collects the errors that the workers found. Each worker checks its responses as they arrive.
    func audit(_ workers: [Worker]) async throws -> Audit {
        for watch in watches { watch.cancel() }
        var audit = Audit()
        for finding in workers.flatMap(\.wrong) { audit.fail(finding) }
        return audit
    }

    /// Requests one list after another, as an agent would. Worker 0 writes replies instead.
    struct Worker: LoadWorker {
        let workload: DeskWorkload
        let index: Int
        var random: SeededGenerator
        var wrong: [String] = []

        mutating func step(_ meter: inout Meter) async {
            let client = workload.stage.client(index)
            do throws(CaseClientError) {
                if index == 0, let known = workload.open.randomElement(using: &random) {
                    try await client.cases.execute(
                        .reply("We are at it.", keepOpen: true),
                        on: known.id,
                        options: known.assignee.call
                    )
                    try? await Task.sleep(for: DeskWorkload.writePause)
                    return
                }
                try await refresh(client, &meter)
                meter.rounds += 1
            } catch {
                // Ignore the error: `meter` has counted it, and a failed read changes no data.
                return
            }
        }

        private mutating func refresh(
            _ client: CaseClient,
            _ meter: inout Meter
        ) async throws(CaseClientError) {
            let agents = workload.stage.agents
            let call = agents[Int.random(in: agents.indices, using: &random)].call
            let waiting = workload.queues.map { queue in
                ListRequest.with {
                    $0.queue = queue
                    $0.statuses = [.new, .escalated]
                    $0.order = .queue
                }
            }
            let mine = ListRequest.with {
                $0.assignee = "me"
                $0.statuses = [.assigned, .open, .parked, .pending]
                $0.order = .updated
            }
            let all = ListRequest.with {
                $0.statuses = [.new, .escalated]
                $0.order = .queue
            }
            let solved = ListRequest.with {
                $0.assignee = "me"
                $0.statuses = [.resolved, .closed]
                $0.order = .updated
            }
            let counts = try await meter.time { () async throws(CaseClientError) in
                try await client.cases.count([mine] + waiting, options: call)
            }
            let isRight = counts[1...].reduce(0, +) == workload.waiting
            if !isRight { note("\(counts) cases, and \(workload.waiting) wait") }
            let view = [mine, all, solved, waiting[0]].randomElement(using: &random) ?? mine
            let page = try await meter.time { () async throws(CaseClientError) in
                try await client.cases.list(view, options: call)
            }
            let isListed = page.cases.allSatisfy { view.statuses.contains($0.status) }
            if !isListed { note("a list has a case with another status") }
        }

        private mutating func note(_ finding: String) {
            if wrong.count < Audit.findingsMax { wrong.append(finding) }
        }
    }
}
