import CaseClient
import CaseLabels
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// The team's present load.
    static let dashboard = Area(loads: ["Dashboard"], routes: DeskRoutes.addDashboard)
}

extension DeskRoutes {
    fileprivate func addDashboard(to router: DeskRouter) {
        staffPage(router, "dashboard") { session, _, _ in
            guard session.me.role != .requester else {
                return .redirect(to: Self.home(of: session.me))
            }
            return html(try await dashboard(session).html)
        }
        for list in DueList.allCases {
            staffPage(router, RouterPath(list.path)) { session, request, _ in
                let token = try FormValues(query: request)["page"]
                return html(try await dashboard(session, dueAfter: token).page(of: list))
            }
            page(router, RouterPath("\(list.path).csv")) { session, _, _ in
                try await file(of: list, session)
            }
        }
        form(router, "relieve/:agent") { session, _, context, form in
            let agent = try context.parameters.require("agent").removingPercentEncoding ?? ""
            var hasLeftSome = false
            do throws(CaseClientError) {
                var token = ""
                repeat {
                    let page = try await client.cases.reassignAll(
                        of: agent,
                        to: form["agent"],
                        reason: form["reason"],
                        pageToken: token,
                        options: CaseCallOptions(token: session.token)
                    )
                    hasLeftSome = hasLeftSome || page.results.contains { $0.outcome != .done }
                    token = page.nextPageToken
                } while !token.isEmpty
            } catch {
                guard Self.isForms(error), session.me.role == .supervisor else { throw error }
                let rejection = DeskPage.RejectedForm(
                    error: error,
                    action: CaseList.reassignAction,
                    form: form
                )
                return try await list(.assignee(agent), after: rejection, session)
            }
            // The agent's list shows the cases that were not moved, above the same form.
            return .redirect(to: hasLeftSome ? DeskView.assignee(agent).path : "/dashboard")
        }
    }

    private static func dueCases(_ session: Session, after token: String) -> ListRequest {
        DeskView(.due).filter(for: session.me.name).query.with {
            ($0.pageSize, $0.pageToken) = (UInt32(DashboardPage.overdueMax), token)
        }
    }

    private func file(of list: DueList, _ session: Session) async throws -> Response {
        let (options, now) = (CaseCallOptions(token: session.token), session.now)
        let zone = try await client.cases.report(.ofToday, options: options).timeZone
        let first = Self.dueCases(session, after: "")
        return try await Self.casesFile(named: "\(list.rawValue).csv") { [client] token in
            let request = first.with { $0.pageToken = token }
            let page = try await client.cases.list(request, options: options)
            let part = list.part(of: page, now: now)
            let lines = part.cases.map { CountedCase($0, at: $0.slaTargetMs ?? 0, zone: zone) }
            return (lines, part.next)
        }
    }

    private func dashboard(
        _ session: Session,
        dueAfter token: String = ""
    ) async throws -> DashboardPage {
        let options = CaseCallOptions(token: session.token)
        let due = Self.dueCases(session, after: token)
        async let board = client.directory.dashboard(options: options)
        async let people = client.directory.users(options: options)
        async let queues = client.directory.queues(options: options)
        async let teams = client.directory.teams(options: options)
        async let cases =
            session.seesCases ? client.cases.list(due, options: options) : ListResponse()
        let today = ReportRequest.with { ($0.days, $0.interval, $0.groupBy) = (1, .hour, .agent) }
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
