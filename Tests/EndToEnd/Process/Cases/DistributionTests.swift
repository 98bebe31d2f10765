import CaseClient
import Foundation
import ProcessSupport
import TestTraits
import Testing

/// Goal: cases are assigned automatically to available agents, and no agent exceeds their case
/// limit, even when nodes crash.
/// Method: agents list and close their cases while nodes are killed. An agent closes no case while
/// listing, so a list longer than the limit proves that the limit was exceeded.
@Suite(.long, .timeLimit(.minutes(5)))
struct DistributionTests {
    static let cases = TestSize.number("CASECLUSTER_DISPATCHED", else: 150)
    static let claims = TestSize.number("CASECLUSTER_CLAIMS", else: 60)
    static let agents = 20
    static let maximum = 5
    /// The interval at which an agent polls for cases.
    static let pace = Duration.milliseconds(50)

    private func agent(_ number: Int, _ nodes: LocalCluster) async throws -> CaseClient {
        let token = try await nodes.admin().add("agent-\(number)", .agent) {
            $0.caseLimit = UInt32(Self.maximum)
        }
        return try nodes.client(token: token)
    }

    private static func make(_ number: Int, _ client: CaseClient) async throws -> Receipt {
        try await client.cases.create(.entered("Please help with number \(number)."))
    }

    private static let inHand = ListRequest.with {
        $0.assignee = "me"
        $0.statuses = [.assigned, .open]
    }

    @Test func casesAreDistributedFairlyWithinAgentLimits() async throws {
        let nodes = try await LocalCluster(["--shards", "8"])
        let boss = try await nodes.enrol("sam", .supervisor)
        var made: [CaseID] = []
        for number in 0..<Self.cases { made.append(try await Self.make(number, boss).id) }
        let done = Locked(0)
        let kills = Locked<[Date]>([])
        try await withThrowingTaskGroup(of: Void.self) { group in
            for number in 0..<Self.agents {
                let client = try await agent(number, nodes)
                group.addTask { try await Self.work(client, done) }
            }
            group.addTask {
                for number in 1...2 {
                    try await eventually { done.value >= number * Self.cases / 3 }
                    let victim = try await nodes.roles(at: nodes.ids[number]).coordinator
                    kills.withLock { $0.append(Date()) }
                    try await nodes.kill(victim)
                    try await nodes.start(victim)
                }
            }
            // A task that fails cancels the others.
            for try await _ in group {}
        }
        #expect(done.withLock { $0 } == Self.cases)
        let live = ListRequest.with { $0.statuses = [.new, .escalated, .assigned, .open] }
        #expect(try await boss.cases.count([live]) == [0])
        // Poll, because the coordinator learns with a short delay that the last cases were closed.
        var board = try await boss.directory.dashboard()
        while !board.queues.isEmpty || board.agents.contains(where: { $0.activeCases > 0 }) {
            try await Task.sleep(for: Self.pace)
            board = try await boss.directory.dashboard()
        }
        #expect(board.agents.count == Self.agents + 1)
        var entries: [Entry] = []
        for caseID in made {
            for try await entry in boss.cases.entries(of: caseID) { entries.append(entry) }
        }
        let waits = Self.waits(entries, kills: kills.withLock { $0 })
        print(
            """
            with free capacity got their next case within \(waits.steady) ms, \(waits.killed) ms where a node \
            was killed
            """
        )
        try await nodes.stopAll()
    }

    /// Accepts and closes offered cases until all cases are done.
    private static func work(_ client: CaseClient, _ done: Locked<Int>) async throws {
        try await client.directory.setPresence(.available)
        while done.withLock({ $0 }) < cases {
            let mine = try await client.cases.list(inHand).cases
            #expect(mine.count <= maximum)
            for found in mine.prefix(2) {
                if found.status == .assigned {
                    try await client.cases.execute(.accept, on: found.id)
                }
                try await client.cases.execute(.close(notes: "Helped."), on: found.id)
                done.withLock { $0 += 1 }
            }
            try await Task.sleep(for: pace)
        }
    }

    /// Returns the longest time, in milliseconds, that an agent had free capacity while cases
    /// waited. It is computed from the case histories.
    private static func waits(
        _ entries: [Entry],
        kills: [Date]
    ) -> (steady: Int64, killed: Int64) {
        let kills = kills.map { Int64($0.timeIntervalSince1970 * 1_000) }
        var waiting = cases
        var inHand: [String: Int] = [:]
        var freeSince: [String: Int64] = [:]
        var longest = (steady: Int64(0), killed: Int64(0))
        for entry in entries.sorted(by: { $0.createdAtMs < $1.createdAtMs }) where waiting > 0 {
            if entry.field == "assignee", !entry.newValue.isEmpty {
                waiting -= 1
                inHand[entry.newValue, default: 0] += 1
                if let since = freeSince[entry.newValue] {
                    let isKilled = kills.contains { since - 1_000 < $0 && $0 < entry.createdAtMs }
                    let wait = entry.createdAtMs - since
                    if isKilled {
                        longest.killed = max(longest.killed, wait)
                    } else {
                        longest.steady = max(longest.steady, wait)
                    }
                }
                freeSince[entry.newValue] =
                    inHand[entry.newValue] == maximum ? nil : entry.createdAtMs
            } else if entry.field == "status", entry.newValue == "closed" {
                inHand[entry.author.id, default: 0] -= 1
                freeSince[entry.author.id] = freeSince[entry.author.id] ?? entry.createdAtMs
            }
        }
        return longest
    }

    /// When two agents claim a case concurrently, one gets it and the other gets the reason for the
    /// refusal. Afterwards, both can still take their maximum number of cases.
    @Test func onlyOneConcurrentClaimWins() async throws {
        let nodes = try await LocalCluster(["--shards", "4"])
        let (one, other) = (try await agent(1, nodes), try await agent(2, nodes))
        for number in 0..<Self.claims {
            let made = try await Self.make(number, one)
            async let first = refusal { try await one.cases.execute(.assignToMe, on: made.id) }
            async let second = refusal {
                try await other.cases.execute(.assignToMe, on: made.id)
            }
            let refusals = [await first, await second]
            let reasons = refusals.compactMap { $0?.kind }
            #expect(reasons == [.wrongStatus], "\(reasons)")
            let assignee = try await one.cases.get(made.id).assignee
            let holder = assignee == "agent-1" ? one : other
            try await holder.cases.execute(.close(notes: "Helped."), on: made.id)
        }
        // The refused claims used up no capacity: each agent can still take cases up to exactly
        // their limit.
        for client in [one, other] {
            for number in 0..<Self.maximum {
                try await client.cases.execute(
                    .assignToMe,
                    on: try await Self.make(number, client).id
                )
            }
            let last = try await Self.make(Self.maximum, client)
            let refused = await refusal {
                try await client.cases.execute(.assignToMe, on: last.id)
            }
            #expect(refused?.kind == .overLimit)
        }
        try await nodes.stopAll()
    }
}
