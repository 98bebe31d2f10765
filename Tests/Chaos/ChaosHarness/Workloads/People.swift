import CaseClient
import ProcessSupport

/// The users who take part in a run.
enum People {
    /// A user's name and role in the directory.
    struct Person: Sendable {
        let name: String
        let role: Role
    }

    static let requesters = ["kim", "lou"]
    static let agents = ["anna", "bert"]
    static let supervisor = "sven"
    static let robot = "robot"

    static let all: [Person] =
        requesters.map { Person(name: $0, role: .requester) }
        + agents.map { Person(name: $0, role: .agent) }
        + [Person(name: supervisor, role: .supervisor), Person(name: robot, role: .aiAgent)]

    /// Adds the users to the directory and shortens the cluster's timers.
    /// - Returns: the token secrets, keyed by user name.
    static func invite(_ cluster: ChaosCluster) async throws -> [String: String] {
        let admin = try cluster.client(token: cluster.adminToken) { $0.deadline = .seconds(20) }
        var tokens = ["admin": cluster.adminToken]
        for person in all {
            tokens[person.name] = try await admin.add(person.name, person.role) { user in
                if person.role == .agent { user.caseLimit = 1_000 }
            }
        }
        // Require a skill that no agent has, so that cases are assigned only by the workloads,
        // never automatically.
        try await admin.assignByHand()
        try await admin.cluster.setSetting(
            "reopen-window",
            to: "\(Timing.reopenWindowMilliseconds / 1_000)s"
        )
        // A few users stand for many. A caller that waits for its rate limit would also count as
        // a shard without service.
        for limit in ["requester-budget", "staff-rate"] {
            try await admin.cluster.setSetting(limit, to: "1000000")
        }
        // A named plan has no timers, and measures the cluster without the nightly job.
        if cluster.options.namedPlan == nil {
            try await admin.cluster.setSetting("archive-time", to: "every 5s")
        }
        await admin.shutdown()
        for name in agents {
            let client = try cluster.client(token: tokens[name] ?? "") {
                $0.deadline = .seconds(20)
            }
            try await client.directory.setPresence(.available)
            await client.shutdown()
        }
        return tokens
    }
}

/// Shortened values for periods that normally last days.
enum Timing {
    /// How long a customer can reopen a case after an agent has proposed a solution.
    static let reopenWindowMilliseconds: Int64 = 3_000
}
