import CaseClient
import Hummingbird
import WebPages

/// The queues and counts in the sidebar.
struct Sidebar: Sendable {
    /// Up to this many teams, the unassigned cases are counted team by team. A page may ask for
    /// ten counts.
    private static let teamsMax = 8

    /// The queues of the user's teams. Each has its own view.
    var queues: [Queue] = []
    var counts: [DeskView: UInt64] = [:]
    /// True if some queue has an SLA.
    var hasSLA = false
    /// The user's own saved views, then the shared ones.
    var views: [SavedView] = []

    /// The views that show a count, apart from the queues.
    static func counted(for me: User) -> [DeskView] {
        [.mine, .unassigned, .mentions] + (me.role == .supervisor ? [.alerts] : [])
    }

    /// Returns the filters whose counts add up to a view's count. A team's count is the same for
    /// all its members, so their screens can share one read of it.
    static func parts(of view: DeskView, for me: User) -> [CaseFilter] {
        let whole = CaseFilter(query: view.filter(for: me.name).query)
        guard view == .unassigned, me.role != .supervisor, me.teams.count <= teamsMax else {
            return [whole]
        }
        return me.teams.map { team in CaseFilter(query: whole.query.with { $0.team = team }) }
    }

    /// Adds the sidebar's counts to the request for a page.
    static func ask(in request: inout DeskRequest, for me: User) {
        request.counts = counted(for: me).flatMap { parts(of: $0, for: me) }.map(\.countQuery)
        request.views = true
        request.perQueue = DeskView.queue("").filter(for: me.name).countQuery
    }

    init() {}

    /// Reads the response to a request that `ask` has prepared.
    init(_ page: DeskResponse, for me: User) {
        var numbers = page.counts[...]
        for view in Self.counted(for: me) {
            counts[view] = Self.parts(of: view, for: me).reduce(0) { sum, _ in
                sum + (numbers.popFirst() ?? 0)
            }
        }
        for line in page.unassigned { counts[.queue(line.queue)] = line.count }
        views = page.views.map(\.view)
        for counted in page.views { counts[DeskView(counted.view)] = counted.count }
        let all = page.queues?.queues ?? []
        queues = all.filter { counts[.queue($0.name)] != nil }
        hasSLA = page.hasTargets
    }
}

extension DeskRoutes {
    /// Adds a page that stands beside the sidebar. Its session has the sidebar's data.
    func staffPage(_ router: DeskRouter, _ path: RouterPath, _ body: @escaping Page) {
        page(router, path) { try await body(withSidebar($0), $1, $2) }
    }

    /// Adds a form whose response may be a page beside the sidebar.
    func staffForm(
        _ router: DeskRouter,
        _ path: RouterPath,
        _ body:
            @escaping @Sendable (
                Session, Request, BasicRequestContext, FormValues
            ) async throws -> Response
    ) {
        form(router, path) { try await body(withSidebar($0), $1, $2, $3) }
    }

    func withSidebar(_ session: Session) async throws -> Session {
        guard session.seesCases else { return session }
        var (filled, request) = (session, DeskRequest())
        Sidebar.ask(in: &request, for: session.me)
        do throws(CaseClientError) {
            let page = try await client.cases.desk(request, options: .init(token: session.token))
            filled.sidebar = Sidebar(page, for: session.me)
        } catch {
            // Counts need every shard. An admin must reach the settings while one is down.
            guard error.code == .unavailable || error.code == .deadlineExceeded else { throw error }
        }
        return filled
    }
}
