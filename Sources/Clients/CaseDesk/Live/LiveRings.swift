import CaseClient
import WebPages

/// Tracks the rings of one browser's stream.
///
/// Each event holds all rings, so a browser that was disconnected keeps none that is over.
struct LiveRings {
    /// The most rings that a browser gets. It shows the first three that are not read.
    static let shownMax = 20

    private let client: CaseClient
    private let session: Session
    private let callers: CallerCases
    private var rings: [CaseID: Ring] = [:]
    /// The user's own live chats.
    private var chats: Set<CaseID> = []
    private var isRead = false
    /// The rings that the browser has, or nil before the first event.
    private var sent: [Ring]?

    init(_ client: CaseClient, _ session: Session, _ callers: CallerCases) {
        (self.client, self.session, self.callers) = (client, session, callers)
    }

    var holdsChat: Bool { !chats.isEmpty }

    /// Reads the cases that ring already, unless that is done.
    mutating func begin() async throws {
        guard !isRead, session.ownsCases else { return }
        let request = DeskRequest.with { $0.lists = Ring.queries(for: session) }
        do throws(CaseClientError) {
            let page = try await client.cases.desk(request, options: .init(token: session.token))
            for record in page.lists.flatMap(\.cases) { await note(record) }
            isRead = true
        } catch {
            // A list needs every shard. The changes of the others must go on, so try again later.
            guard error.code == .unavailable || error.code == .deadlineExceeded else { throw error }
        }
    }

    /// Takes a case's present state.
    mutating func note(_ record: Case) async {
        chats.remove(record.id)
        if record.isActiveChat, record.assignee == session.me.name { chats.insert(record.id) }
        rings[record.id] = session.ownsCases ? await Ring.of(record, session, callers) : nil
    }

    /// Ends the ring of a case that the user can no longer see.
    mutating func forget(_ caseID: CaseID) {
        rings[caseID] = nil
        chats.remove(caseID)
    }

    /// Returns the event for the browser, or nil if it has these rings already.
    mutating func event() -> ServerEvent? {
        let shown = Array(rings.values.sorted { $0.order < $1.order }.prefix(Self.shownMax))
        guard shown != sent, session.ownsCases else { return nil }
        sent = shown
        return ServerEvent("rings", "\(shown.map { $0.html(client, session.t) })")
    }
}

extension Ring {
    /// Rings with a tone come first, because they must be answered in time. Accepted chats come last.
    fileprivate var order: (Int, Int64, CaseID) {
        (sounds ? 0 : lineAtMs == nil ? 1 : 2, record.createdAtMs, record.id)
    }
}
