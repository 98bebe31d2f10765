import CaseClient
import Primitives

/// The help desk that `casebench search` fills: its teams, queues and staff. Their names are
/// the same in every run, so that a run can use the cases of an earlier one.
struct Centre: Sendable {
    static let teamCount = 5
    static let agentsPerTeam = 20
    /// The number of the last queue. A queue belongs to the team `number % teamCount`.
    static let rareQueue = 19
    /// The number of cases between two progress messages. An interrupted run repeats one batch.
    private static let batch = 10_000
    private static let inFlight = 256

    let clients: [CaseClient]
    let agents: [BenchDirectory.Actor]
    let supervisor: BenchDirectory.Actor
    let reviewer: BenchDirectory.Actor

    var client: CaseClient { clients[0] }

    static func team(_ number: Int) -> String { "bench-search-team-\(number)" }
    static func queue(_ number: Int) -> String { "bench-search-queue-\(number)" }

    /// Creates the directory's entries, or finds them. `clients` must use the admin's token.
    init(_ clients: [CaseClient]) async throws {
        self.clients = clients
        let client = clients[0]
        try await client.cluster.setSetting("staff-rate", to: "1000000")
        let teams = (0..<Self.teamCount).map(Self.team)
        for name in teams { try await client.directory.put(Team.with { $0.name = name }) }
        for number in 0...Self.rareQueue {
            try await client.directory.put(
                Queue.with {
                    ($0.name, $0.team) = (Self.queue(number), teams[number % teams.count])
                    if number % 2 == 0 { $0[.slaTargets] = "first_response 8h, resolution 80h" }
                    // No timer may change the cases while they are measured.
                    $0.unassignAfter = "90d"
                }
            )
        }
        @Sendable func enter(
            _ name: String,
            _ role: Role,
            _ teams: [String]
        ) async throws
            -> BenchDirectory.Actor
        {
            let user = User.with {
                ($0.name, $0.role, $0.teams) = ("bench-search-\(name)", role, teams)
                if role == .agent { $0.caseLimit = 1_000 }
            }
            return try await BenchDirectory.enter(user, client)
        }
        // Each run issues new tokens, and a user may have only a few.
        for token in try await client.directory.tokens()
        where token.user.hasPrefix("bench-search-") {
            try await client.directory.revokeToken(token.id)
        }
        agents = try await inParallel(teams.count * Self.agentsPerTeam, inFlight: 16) {
            try await enter("agent-\($0)", .agent, [teams[$0 % teams.count]])
        }
        supervisor = try await enter("supervisor", .supervisor, teams)
        reviewer = try await enter("reviewer", .reviewer, Array(teams.suffix(2)))
    }

    /// Adds cases until the node has `count`. The oldest 95 % are closed and archived.
    func fill(_ count: Int, _ progress: (String) -> Void) async throws {
        let (present, archived) = (try await stored(), count - count / 20)
        guard present < count else { return progress("the node has \(present) cases already") }
        if present <= archived {
            try await client.cluster.setSetting("archive-time", to: "every 5s")
            try await add(0..<archived, present: present, isOld: true, progress)
            while case let closed = try await stored(.closed), closed > 0 {
                progress("\(closed) cases wait for the archive")
                try await Task.sleep(for: .seconds(2))
            }
            try await client.cluster.setSetting("archive-time", to: "02:00")
        }
        try await add(archived..<count, present: present, isOld: false, progress)
    }

    /// Counts the node's cases of one status, or all of them.
    func stored(_ status: CaseStatus? = nil) async throws -> Int {
        try await client.cluster.status().groups.reduce(0) { sum, group in
            let counts = zip(CaseStatus.allCases, group.casesByStatus)
            return counts.reduce(sum) { $0 + (status == nil || status == $1.0 ? Int($1.1) : 0) }
        }
    }

    private func add(
        _ numbers: Range<Int>,
        present: Int,
        isOld: Bool,
        _ progress: (String) -> Void
    ) async throws {
        for start in stride(from: numbers.lowerBound, to: numbers.upperBound, by: Self.batch) {
            let count = min(Self.batch, numbers.upperBound - start)
            guard start + count >= present else { continue }
            let begun = ContinuousClock.now
            _ = try await inParallel(count, inFlight: Self.inFlight) {
                try await add(start + $0, isOld: isOld)
            }
            let rate = Int(Double(count) * (Duration.seconds(1) / (.now - begun)))
            progress("\(start + count) cases made, \(rate) a second")
        }
    }

    /// Every command has a key of its own, so that a repeated batch adds nothing.
    private func add(_ number: Int, isOld: Bool) async throws {
        let made = SyntheticCase(number)
        let status = isOld ? .closed : made.recentStatus
        let (client, assignee) = (clients[number % clients.count], agents[made.agent])
        func options(_ step: String, _ actor: BenchDirectory.Actor) -> CaseCallOptions {
            var options = actor.call
            options.idempotencyKey = "bench-search-\(number)-\(step)"
            // A node that also archives and indexes may keep so many callers waiting.
            options.deadline = .seconds(120)
            return options
        }
        var request = made.request
        request.assignToMe = status != .new
        let id = try await client.cases.create(request, options: options("create", assignee)).id
        guard status != .new else { return }
        // A caller who gave no address can't be written to.
        let isReachable = request.requester?.email.isEmpty == false
        if !made.reply.isEmpty {
            let reply: CaseOperation =
                isReachable ? .reply(made.reply, keepOpen: true) : .note(made.reply)
            try await client.cases.execute(reply, on: id, options: options("reply", assignee))
        }
        let text = made.closeNotes
        let end: CaseOperation =
            switch status {
            case .escalated: .escalate(to: .supervisor, reason: text)
            case .parked: .park(reason: text)
            case .pending where isReachable: .requestInfo(text)
            case .resolved where isReachable: .resolve(note: "Done.", message: text)
            case .closed: .close(notes: text)
            case .deleted: .delete(reason: text)
            default: .note(text)
            }
        let actor = status == .deleted ? supervisor : assignee
        try await client.cases.execute(end, on: id, options: options("end", actor))
    }
}
