import CaseClient
import ClusterPrimitives

/// Snapshots of cases taken right after they were resolved, keyed by ID.
struct ResolvedCases: Sendable {
    /// The default reopen window.
    static let window = TimeSpan.days(7)
    private static let workers = 64

    private(set) var records: [String: CaseDetails] = [:]

    /// The latest due time of these cases.
    var lastDue: Timestamp { Timestamp(rawValue: records.values.map(\.dueAt).max() ?? 0) }
    var firstDue: Timestamp { Timestamp(rawValue: records.values.map(\.dueAt).min() ?? 0) }

    /// Creates cases and resolves them.
    static func make(_ count: Int, _ agent: CaseClient) async throws -> ResolvedCases {
        try await withThrowingTaskGroup(of: [CaseDetails].self) { group in
            for worker in 0..<min(workers, count) {
                group.addTask {
                    var made: [CaseDetails] = []
                    for _ in stride(from: worker, to: count, by: workers) {
                        made.append(try await makeOne(agent))
                    }
                    return made
                }
            }
            var all = ResolvedCases()
            for try await made in group {
                for one in made { all.records[one.id] = one }
            }
            return all
        }
    }

    private static func makeOne(_ agent: CaseClient) async throws -> CaseDetails {
        var new = CaseDraft()
        new.message = "it squeaks"
        new.requester.name = "Kim"
        new.asOwner = true
        let id = try await agent.create(new).caseID
        _ = try await agent.execute(.proposeSolution(note: "oil", message: "Oil it"), on: id)
        return try await agent.get(id)
    }

    /// Fetches the current state of the cases.
    func now(_ client: CaseClient) async throws -> [CaseDetails] {
        var found: [CaseDetails] = []
        for id in records.keys.sorted() { found.append(try await client.get(id)) }
        return found
    }
}
