import CaseClient
import Foundation
import Hummingbird

extension Area {
    /// The team's present load.
    static let dashboard = Area(loads: ["Dashboard"], routes: DeskRoutes.addDashboard)
}

extension DeskRoutes {
    fileprivate func addDashboard(to router: DeskRouter) {
        staffPage(router, "board") { session, _, _ in
            guard session.me.role != .requester else {
                return .redirect(to: Self.home(of: session.me))
            }
            return html(try await dashboard(session).html)
        }
        form(router, "relieve/:agent") { session, _, context, form in
            let agent = try context.parameters.require("agent").removingPercentEncoding ?? ""
            do throws(CaseClientError) {
                try await client.cases.relieve(
                    agent,
                    to: form["agent"].isEmpty ? nil : form["agent"],
                    reason: form["reason"],
                    options: CaseCallOptions(token: session.token)
                ) { _ in }
            } catch {
                guard Self.isForms(error), session.me.role == .supervisor else { throw error }
                let rejection = DeskPage.RejectedForm(
                    error: error,
                    action: CaseList.reassignAction,
                    form: form
                )
                return try await list(.owner(agent), after: rejection, session)
            }
            return .redirect(to: "/board")
        }
    }

    private func dashboard(_ session: Session) async throws -> DashboardPage {
        let options = CaseCallOptions(token: session.token)
        let due = DeskView(.due).filter(for: session.me.name).query.with {
            $0.pageSize = UInt32(DashboardPage.overdueMax)
        }
        async let board = client.directory.board(options: options)
        async let people = client.directory.principals(options: options)
        async let queues = client.directory.queues(options: options)
        async let teams = client.directory.teams(options: options)
        async let cases = session.seesCases ? client.cases.list(due, options: options).cases : []
        let today = ReportRequest.with { ($0.days, $0.interval, $0.by) = (1, .hour, .agent) }
        async let report = session.seesReports ? client.cases.report(today, options: options) : nil
        return try await DashboardPage(
            session: session,
            board: board,
            people: people,
            queues: queues,
            teams: teams,
            due: cases,
            today: report
        )
    }
}
