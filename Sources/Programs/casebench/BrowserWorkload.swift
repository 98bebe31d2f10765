import CaseClient

/// Changes cases while simulated browsers have the agents' web UI open. A change is complete when
/// every affected browser has received it. It must not reach any other browser.
struct BrowserWorkload: Workload {
    static let name = "browsers"

    let stage: BenchDirectory
    private let screens: SimulatedBrowsers
    private let cases: [AssignedCase]
    private let teams: Int

    /// The number of browsers that sign in concurrently.
    private static let signInsInFlight = 64
    /// The pause between one benchmark caller's changes. With N callers, there are N changes per
    /// second.
    fileprivate static let pause = Duration.seconds(1)

    init(
        stage: BenchDirectory,
        desk: CaseEndpoint,
        browsers: Int,
        teams: Int,
        callers: Int
    ) async throws {
        self.stage = stage
        self.teams = teams
        let names = (0..<teams).map { "\(stage.queue)-\($0)" }
        for name in names {
            try await stage.clients[0].directory.put(Team.with { $0.name = name })
            try await stage.clients[0].directory.put(
                Queue.with {
                    $0.name = name
                    $0.team = name
                }
            )
        }
        _ = try await inParallel(stage.agents.count, inFlight: 16) { index in
            try await stage.clients[0].directory.put(
                User.with {
                    $0.name = stage.agents[index].name
                    $0.role = .agent
                    $0.teams = [names[index % teams]]
                    $0.caseLimit = 1_000
                }
            )
        }
        cases = try await inParallel(callers, inFlight: 16) { index in
            let assignee = stage.agents[index % stage.agents.count]
            let title = "bench \(stage.run) case \(index)"
            let receipt = try await stage.client(index).cases.create(
                CreateRequest.with {
                    $0.title = title
                    $0.message = "A case to watch."
                    $0.requester = .init(
                        name: "Bench \(index)",
                        email: "bench-\(index)@example.com"
                    )
                    $0.queue = names[index % stage.agents.count % teams]
                    $0.assignToMe = true
                },
                options: assignee.call
            )
            return AssignedCase(id: receipt.id, title: title, assignee: assignee)
        }
        let screens = SimulatedBrowsers()
        self.screens = screens
        _ = try await inParallel(browsers, inFlight: Self.signInsInFlight) { index in
            let agent = index % stage.agents.count
            try await screens.open(desk, token: stage.agents[agent].token, team: agent % teams)
        }
    }

    func worker(_ index: Int) -> Worker {
        let agent = index % stage.agents.count
        return Worker(
            screens: screens,
            client: stage.client(index),
            known: cases[index],
            index: index,
            team: agent % teams
        )
    }

    func audit(_ workers: [Worker]) async throws -> Audit {
        var audit = Audit()
        for finding in workers.flatMap(\.wrong) + screens.strays { audit.fail(finding) }
        screens.close()
        return audit
    }

    /// A worker that adds a reply to its own case once a second. It first waits for its previous
    /// reply to reach the browsers.
    struct Worker: LoadWorker {
        let screens: SimulatedBrowsers
        let client: CaseClient
        let known: AssignedCase
        let index: Int
        let team: Int
        var count = 0
        var wrong: [String] = []

        mutating func step(_ meter: inout Meter) async {
            let begun = ContinuousClock.now
            count += 1
            let change = screens.expect(index, count, on: team)
            do throws(CaseClientError) {
                let missing = try await meter.time { () async throws(CaseClientError) in
                    try await client.cases.execute(
                        .reply(
                            "\(SimulatedBrowsers.mark(index, count)) We are at it.",
                            keepOpen: true
                        ),
                        on: known.id,
                        options: known.assignee.call
                    )
                    return await screens.missing(change)
                }
                if missing > 0, wrong.count < Audit.findingsMax {
                    wrong.append("\(missing) browsers did not hear of a change of \(known.id)")
                }
                meter.rounds += 1
            } catch {
                // Ignore the error, because `meter` has already counted it.
            }
            do {
                try await Task.sleep(until: begun + BrowserWorkload.pause)
            } catch {
                return  // The run was cancelled.
            }
        }
    }
}
