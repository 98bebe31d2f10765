import CaseClient

extension CaseClient {
    /// Adds a user and returns its token. Staff join the default team, AI agents the default queue.
    package func add(
        _ name: String,
        _ role: Role,
        _ adjust: (inout User) -> Void = { _ in }
    ) async throws -> String {
        var user = User()
        user.name = name
        user.role = role
        switch role {
        case .requester: user.emails = ["\(name)@example.com"]
        case .aiAgent: user.queues = ["default"]
        case .agent, .supervisor, .reviewer: user.teams = ["default"]
        default: break
        }
        adjust(&user)
        try await directory.put(user)
        return try await directory.issueToken(for: name).secret
    }

    /// Stops the coordinator from automatically offering the default queue's cases to agents.
    package func assignByHand() async throws {
        var queue = Queue()
        queue.name = "default"
        queue.team = "default"
        // Require a skill that no agent has, so that no case is offered automatically.
        queue.skills = ["by-hand"]
        try await directory.put(queue)
    }
}

extension CreateRequest {
    /// Returns a draft with the fields that an authenticated requester must provide.
    package static func saying(_ message: String, title: String = "a case") -> CreateRequest {
        .with {
            $0.title = title
            $0.message = message
        }
    }

    /// A case that staff enter for a customer.
    package static func entered(_ message: String, assignToMe: Bool = false) -> CreateRequest {
        var draft = saying(message, title: message)
        draft.requester = .init(name: "Anna")
        draft.assignToMe = assignToMe
        return draft
    }
}

extension ListRequest {
    /// A filter that matches cases of every status and uses the maximum page size.
    package static let everything = ListRequest.with {
        $0.statuses = CaseStatus.allCases
        $0.pageSize = 500
    }
}

extension StatusResponse {
    /// Whether exactly these three or five nodes are members, and each votes in the system group and
    /// in its share of the shards.
    package func isSettled(on ids: [UInt64]) -> Bool {
        let shards = groups.dropFirst()
        let shares = ids.map { id in shards.count { $0.voters.contains(id) } }
        return nodes.map(\.nodeID) == ids.sorted() && groups.first?.voters == ids.sorted()
            && groups.allSatisfy { $0.learners.isEmpty && $0.voters.allSatisfy(ids.contains) }
            && shards.allSatisfy { $0.voters.count == 3 }
            && (shares.max() ?? 0) - (shares.min() ?? 0) <= 1
    }

    /// Two nodes that have no shard in common.
    package var nodesApart: [UInt64]? {
        let ids = nodes.map(\.nodeID)
        let pairs = ids.flatMap { first in ids.filter { $0 > first }.map { [first, $0] } }
        return pairs.first { pair in
            !groups.dropFirst().contains { pair.allSatisfy($0.voters.contains) }
        }
    }
}

/// The nodes that a test picks by what they do.
package struct NodeRoles: Sendable {
    package let leaderOfMost: UInt64
    package let leaderOfFewest: UInt64
    package let coordinator: UInt64

    package init(_ status: StatusResponse, nodes: [UInt64]) {
        let coordinator = max(1, status.coordinator)
        // Break ties so that the coordinator is not chosen as `leaderOfFewest`.
        func rank(_ id: UInt64) -> (Int, Int) {
            (status.groups.count { $0.leader == id }, id == coordinator ? 1 : 0)
        }
        let ranked = nodes.sorted { rank($0) < rank($1) }
        (leaderOfMost, leaderOfFewest) = (ranked[ranked.count - 1], ranked[0])
        self.coordinator = coordinator
    }
}
