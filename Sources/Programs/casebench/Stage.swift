import CaseClient

/// The directory entries that a run needs: a team, a queue, and agents and requesters with tokens.
/// Their names include the run's name, so that runs don't collide.
struct BenchDirectory: Sendable {
    /// An agent or requester, with their token.
    struct Actor: Sendable {
        let name: String
        let token: String

        /// Call options that authenticate as this actor.
        var call: CaseCallOptions { CaseCallOptions(token: token) }
    }

    let run: String
    let queue: String
    let clients: [CaseClient]
    let agents: [Actor]
    let requesters: [Actor]

    /// The number of concurrent directory changes. A few are enough, because the directory is a
    /// single Raft group and setup is not measured.
    private static let inFlight = 16

    /// Creates the run's directory entries. `clients` must use the admin's token.
    static func set(
        run: String,
        clients: [CaseClient],
        agents agentCount: Int,
        requesters requesterCount: Int
    ) async throws -> BenchDirectory {
        precondition(!clients.isEmpty && agentCount > 0)
        let client = clients[0]
        // Raise the rate limits, because a few users generate the load of many users.
        for rate in ["staff-rate", "requester-rate", "requester-budget"] {
            try await client.cluster.setSetting(rate, to: "1000000")
        }
        let team = "bench-\(run)"
        try await client.directory.put(Team.with { $0.name = team })
        try await client.directory.put(
            Queue.with {
                $0.name = team
                $0.team = team
            }
        )
        let agents = try await inParallel(agentCount, inFlight: inFlight) { index in
            let user = User.with {
                $0.name = "bench-\(run)-agent-\(index)"
                $0.role = .agent
                $0.teams = [team]
                $0.caseLimit = 1_000
            }
            return try await enter(user, client)
        }
        let requesters = try await inParallel(requesterCount, inFlight: inFlight) { index in
            let user = User.with {
                $0.name = "bench-\(run)-requester-\(index)"
                $0.role = .requester
                $0.emails = ["bench-\(run)-\(index)@example.com"]
            }
            return try await enter(user, client)
        }
        let stage = BenchDirectory(
            run: run,
            queue: team,
            clients: clients,
            agents: agents,
            requesters: requesters
        )
        try await stage.waitForTokens()
        return stage
    }

    /// Returns the client that a worker uses.
    func client(_ worker: Int) -> CaseClient { clients[worker % clients.count] }

    static func enter(_ user: User, _ client: CaseClient) async throws -> Actor {
        try await client.directory.put(user)
        let token = try await client.directory.issueToken(for: user.name, lifetime: "1d")
        return Actor(name: user.name, token: token.secret)
    }

    /// Waits until every node that this run uses knows the newest tokens. Directory changes reach
    /// the nodes at different times.
    private func waitForTokens() async throws {
        let ends = ContinuousClock.now + .seconds(10)
        for actor in [agents.last, requesters.last].compactMap({ $0 }) {
            for client in clients {
                while true {
                    do {
                        _ = try await client.cases.list(
                            ListRequest.with { $0.pageSize = 1 },
                            options: actor.call
                        )
                        break
                    } catch {
                        guard error.code == .unauthenticated, ContinuousClock.now < ends else {
                            throw error
                        }
                        try await Task.sleep(for: .milliseconds(50))
                    }
                }
            }
        }
    }
}

/// Runs `count` numbered jobs, at most `inFlight` at a time, and returns their results in order.
func inParallel<Result: Sendable>(
    _ count: Int,
    inFlight: Int,
    _ job: @escaping @Sendable (Int) async throws -> Result
) async throws -> [Result] {
    precondition(inFlight > 0)
    return try await withThrowingTaskGroup(of: (Int, Result).self) { group in
        var results = [Result?](repeating: nil, count: count)
        var next = 0
        while next < min(inFlight, count) {
            let index = next
            group.addTask { (index, try await job(index)) }
            next += 1
        }
        while let (index, result) = try await group.next() {
            results[index] = result
            if next < count {
                let index = next
                group.addTask { (index, try await job(index)) }
                next += 1
            }
        }
        let all = results.compactMap { $0 }
        precondition(all.count == count, "every job gives a result or throws")
        return all
    }
}
