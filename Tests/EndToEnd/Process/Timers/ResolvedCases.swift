import CaseClient
import Primitives
import ProcessSupport

@testable import casebench

/// Snapshots of cases taken right after they were resolved, keyed by ID.
struct ResolvedCases: Sendable {
    /// How long a customer can reopen a resolved case by default.
    static let window = TimeSpan.days(7)
    private static let workers = 64

    private(set) var records: [CaseID: Case] = [:]

    /// The latest due time of these cases.
    var lastDue: Timestamp { Timestamp(rawValue: records.values.map(\.nextTimerAtMs).max() ?? 0) }
    var firstDue: Timestamp { Timestamp(rawValue: records.values.map(\.nextTimerAtMs).min() ?? 0) }

    /// Creates cases and resolves them.
    static func make(_ count: Int, _ agent: CaseClient) async throws -> ResolvedCases {
        let made = try await inParallel(count, inFlight: workers) { _ in
            let id = try await agent.cases.create(.entered("it squeaks", assignToMe: true)).id
            try await agent.cases.execute(.resolve(note: "oil", message: "Oil it"), on: id)
            return (id, try await agent.cases.get(id))
        }
        return ResolvedCases(records: Dictionary(uniqueKeysWithValues: made))
    }

    /// Fetches the current state of the cases.
    func now(_ client: CaseClient) async throws -> [Case] {
        var found: [Case] = []
        for id in records.keys.sorted() { found.append(try await client.cases.get(id)) }
        return found
    }
}
