import CaseClient

/// An inventory of a node: every case, and every raw message with its case ID.
struct Census: Equatable, Sendable {
    struct Raw: Hashable, Sendable {
        let caseID: CaseID
        let bytes: [UInt8]
    }

    private(set) var cases: Set<CaseID> = []
    private(set) var entries = 0
    /// The number of occurrences of each raw message.
    private(set) var raws: [Raw: Int] = [:]

    /// Reads everything that `client` may see.
    static func take(_ client: CaseClient) async throws -> Census {
        var census = Census()
        for try await found in client.cases.all(.everything) {
            try await census.add(found.id, client)
        }
        return census
    }

    private mutating func add(_ caseID: CaseID, _ client: CaseClient) async throws {
        precondition(cases.insert(caseID).inserted, "\(caseID) was listed twice")
        for try await entry in client.cases.entries(of: caseID) {
            entries += 1
            guard entry.hasOriginalEmail else { continue }
            let bytes = try await client.cases.originalEmail(caseID, entry: entry.number)
            raws[Raw(caseID: caseID, bytes: bytes), default: 0] += 1
        }
    }
}
