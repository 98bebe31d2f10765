import CaseClient
import CaseLabels
import Hummingbird
import NIOCore
import WebPages

extension Area {
    /// The metrics of any period.
    static let reports = Area(loads: ["Dashboard", "Reports"], routes: DeskRoutes.addReports)
}

extension Session {
    /// True for those whom the cluster gives statistics.
    var seesReports: Bool { me.role == .supervisor || me.role == .reviewer || me.isAdmin }
}

extension DeskRoutes {
    /// The longest period that is compared with the one before, which doubles a report's cost.
    private static let comparedDaysMax = 92

    fileprivate func addReports(to router: DeskRouter) {
        staffPage(router, "reports") { session, request, _ in
            let options = CaseCallOptions(token: session.token)
            var form = Form(session.t, try FormValues(query: request))
            async let queues = client.directory.queues(options: options)
            async let people = client.directory.principals(options: options)
            let address = ReportAddress(
                &form,
                today: try await client.cases.today(options: options)
            )
            var results: ReportPage.Results?
            do {
                if form.isValid { results = try await self.results(address, options) }
            } catch let error as CaseClientError {
                guard error.code == .invalidArgument else { throw error }
                form.reject(error, fields: ["first_day": "from", "last_day": "to"])
            }
            let names = try await ReportNames(t: session.t, queues: queues, people: people)
            let page = ReportPage(
                session: session,
                address: address,
                form: form,
                names: names,
                results: results
            )
            return html(page.html, status: form.isValid ? .ok : .badRequest)
        }
        page(router, "reports/:file") { session, request, context in
            try await csv(context.parameters.require("file"), session, FormValues(query: request))
        }
    }

    private func results(
        _ address: ReportAddress,
        _ options: CaseCallOptions
    ) async throws -> ReportPage.Results {
        var request = address.request(for: address.days)
        request.by = address.by
        async let report = client.cases.report(request, options: options).attributed(
            to: request.agent
        )
        var previous: CaseReport?
        if address.days.length <= Self.comparedDaysMax,
            let days = ReportPeriod.previous(to: address.days, named: address.period),
            address.isKept(days)
        {
            var request = address.request(for: days)
            request.interval = .month
            previous = try await client.cases.report(request, options: options).attributed(
                to: request.agent
            )
        }
        return (try await report, previous)
    }

    private func csv(
        _ file: String,
        _ session: Session,
        _ query: FormValues
    ) async throws -> Response {
        let chart = ReportChart.allCases.first { "\($0.rawValue).csv" == file }
        guard chart != nil || ["summary.csv", "breakdown.csv", "hours.csv"].contains(file) else {
            return html(ErrorPage.noSuchPage(session.t), status: .notFound)
        }
        let options = CaseCallOptions(token: session.token)
        var form = Form(session.t, query)
        let address = ReportAddress(&form, today: try await client.cases.today(options: options))
        if let message = form.errors.values.min() { throw HTTPError(.badRequest, message: message) }
        var request = address.request(for: address.days)
        if file == "breakdown.csv" { request.by = address.by }
        let report = try await client.cases.report(request, options: options).attributed(
            to: request.agent
        )
        let text =
            if let chart {
                ReportCSV.table(
                    report.series,
                    keys: ReportCSV.Key.series(report.interval),
                    metrics: chart.metrics
                )
            } else if let by = request.by {
                ReportCSV.table(Metric.resolutionAverage.ranking(report.groups), keys: [.group(by)])
            } else if file == "hours.csv" {
                ReportCSV.table(BusiestHours(report))
            } else {
                ReportCSV.table([report.total], keys: [])
            }
        let name =
            "\(report.firstDay)-to-\(report.lastDay)-\(request.by.map { "by-\($0.label).csv" } ?? file)"
        return Response(
            status: .ok,
            headers: [
                .contentType: "text/csv; charset=utf-8",
                .contentDisposition: "attachment; filename=\"\(name)\"",
            ],
            // Excel reads a file as UTF-8 only if it begins with a byte order mark.
            body: ResponseBody(byteBuffer: ByteBuffer(string: "\u{FEFF}" + text))
        )
    }
}

extension CaseClient.Cases {
    /// Asks for the date in the cluster's time zone, on which the named periods depend.
    fileprivate func today(options: CaseCallOptions) async throws -> ReportDay {
        let report = try await report(.ofToday, options: options)
        guard let today = report.days?.upperBound else { throw HTTPError(.badGateway) }
        return today
    }
}
