import CaseClient

/// Recounts the views in a user's sidebar that a case has entered or left. Users who would get the
/// same number share one read.
struct LiveCounts: Sendable {
    /// The reads whose results add up to a view's count.
    struct Recount: Sendable {
        let view: DeskView
        let reads: [(query: ListRequest, task: Task<UInt64, any Error>)]
    }

    private struct Key: Hashable {
        let query: ListRequest
        /// The user's name, or nil if all who ask this query may see all of its cases.
        let user: String?
    }

    private let client: CaseClient
    private let reads = SharedReads<Key, UInt64>(pause: .milliseconds(100))

    init(_ client: CaseClient) { self.client = client }

    /// Recounts the user's mentions. No other user gets the same number.
    func beginMentions(_ session: Session) -> Recount {
        let query = DeskView.mentions.filter(for: session.me.name).countQuery
        let key = Key(query: query, user: session.me.name)
        let read = reads.begin(key) { try await count(query, session) }
        return Recount(view: .mentions, reads: [(query, read)])
    }

    func begin(after events: [WatchEvent], _ session: Session) -> [Recount] {
        // Only a change of status, assignee, queue or alert moves a case between these views.
        let (moves, me) = (events.filter { $0.before != nil }, session.me)
        guard !moves.isEmpty else { return [] }
        // An event does not tell of mentions, so each move would recount them for everybody.
        var views = Set(Sidebar.counted(for: me)).subtracting([.mentions])
        for event in moves {
            let places = [
                (event.queue, event.team), (event.before?.queue ?? "", event.before?.team ?? ""),
            ]
            for (queue, team) in places where !queue.isEmpty && session.hasView(ofTeam: team) {
                views.insert(.queue(queue))
            }
        }
        return views.compactMap { view in
            let parts = Sidebar.parts(of: view, for: me)
            guard parts.contains(where: { moves.contains(where: $0.mayBeMoved) }) else {
                return nil
            }
            let reads = parts.map(\.countQuery).map { query in
                let seesAll = me.role == .supervisor || !query.queue.isEmpty || !query.team.isEmpty
                let key = Key(query: query, user: seesAll ? nil : me.name)
                return (query, self.reads.begin(key) { try await count(query, session) })
            }
            return Recount(view: view, reads: reads)
        }
    }

    func finish(_ recount: Recount, _ session: Session) async throws -> UInt64 {
        var sum: UInt64 = 0
        for (query, task) in recount.reads {
            do {
                sum += try await task.value
            } catch {
                // A shared read may have failed because another user's token expired. Retry with
                // this user's token.
                sum += try await count(query, session)
            }
        }
        return sum
    }

    private func count(_ query: ListRequest, _ session: Session) async throws -> UInt64 {
        try await client.cases.count([query], options: .init(token: session.token)).first ?? 0
    }
}
