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
    /// True for those of them who read cases, and so get the lists behind the numbers.
    var opensReportCases: Bool { me.role == .supervisor || me.role == .reviewer }
}

extension DeskRoutes {
    /// The longest period that is compared with the one before, which doubles a report's cost.
    private static let comparedDaysMax = 92
    /// The number of lines that are read at a time for a CSV file.
    private static let filePageSize: UInt32 = 500

    fileprivate func addReports(to router: DeskRouter) {
        staffPage(router, "reports") { session, request, _ in
            let options = CaseCallOptions(token: session.token)
            var form = Form(session.t, try FormValues(query: request))
            async let queues = client.directory.queues(options: options)
            async let people = client.directory.users(options: options)
            let address = ReportAddress(
                &form,
                today: try await client.cases.today(options: options)
            )
            var results: ReportPage.Results?
            do {
                if form.isValid { results = try await self.results(address, session) }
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
        staffPage(router, "reports/cases") { session, request, _ in
            try await countedCases(session, FormValues(query: request))
        }
        page(router, "reports/cases.csv") { session, request, _ in
            try await countedFile(session, FormValues(query: request))
        }
        page(router, "reports/:file") { session, request, context in
            try await csv(context.parameters.require("file"), session, FormValues(query: request))
        }
    }

    private func results(
        _ address: ReportAddress,
        _ session: Session
    ) async throws -> ReportPage.Results {
        let options = CaseCallOptions(token: session.token)
        var request = address.request(for: address.days)
        request.groupBy = address.by
        async let current = client.cases.report(request, options: options).attributed(to: request)
        var previous: CaseReport?
        if address.days.length <= Self.comparedDaysMax,
            let days = ReportPeriod.previous(to: address.days, named: address.period)
        {
            var request = address.request(for: days)
            request.interval = .month
            previous = try await client.cases.report(request, options: options)
                .attributed(to: request)
        }
        let report = try await current
        guard report.total.ratingCount > 0, session.opensReportCases else {
            return (report, previous, [])
        }
        let latest = CountScope(address, session).request(.ratings)
        let ratings = try await client.cases.reportCases(latest, options: options)
        return (report, previous, ratings.cases)
    }

    /// Reads the address of a list.
    private func selection(
        _ session: Session,
        _ query: FormValues
    ) async throws -> (scope: CountScope, count: ReportCount, page: String) {
        var form = Form(session.t, query)
        let today = try await client.cases.today(options: CaseCallOptions(token: session.token))
        let scope = CountScope(&form, today: today)
        if let message = form.errors.values.min() { throw HTTPError(.badRequest, message: message) }
        guard let count = ReportCount(label: form["count"]) else { throw HTTPError(.notFound) }
        return (scope, count, form["page"])
    }

    private func countedCases(_ session: Session, _ query: FormValues) async throws -> Response {
        let options = CaseCallOptions(token: session.token)
        async let queues = client.directory.queues(options: options)
        async let people = client.directory.users(options: options)
        let (scope, count, token) = try await selection(session, query)
        let request = scope.request(count, page: token)
        let found = try await client.cases.reportCases(request, options: options)
        let names = try await ReportNames(t: session.t, queues: queues, people: people)
        let page = CountedCasesPage(
            session: session,
            scope: scope,
            count: count,
            names: names,
            found: found,
            isFirst: token.isEmpty
        )
        return html(page.html)
    }

    private func countedFile(_ session: Session, _ query: FormValues) async throws -> Response {
        let (scope, count, _) = try await selection(session, query)
        let (days, options) = (scope.report.days, CaseCallOptions(token: session.token))
        let first = scope.request(count, size: Self.filePageSize)
        let name = "\(days.lowerBound)-to-\(days.upperBound)-\(count.label).csv"
        return try await Self.casesFile(named: name) { [client] token in
            var request = first
            request.pageToken = token
            let page = try await client.cases.reportCases(request, options: options)
            return (page.cases, page.nextPageToken)
        }
    }

    /// Sends a list of any length as CSV, a page at a time. `read` takes a page's token, and returns
    /// its lines and the next token. A later page's failure breaks the download off.
    static func casesFile(
        named name: String,
        _ read: @escaping @Sendable (String) async throws -> ([CountedCase], String)
    ) async throws -> Response {
        let (first, second) = try await read("")
        let start = byteOrderMark + ReportCSV.casesHeader + ReportCSV.lines(first)
        let body = ResponseBody { writer in
            try await writer.write(ByteBuffer(string: start))
            var token = second
            while !token.isEmpty {
                let (lines, next) = try await read(token)
                if !lines.isEmpty {
                    try await writer.write(ByteBuffer(string: ReportCSV.lines(lines)))
                }
                token = next
            }
            try await writer.finish(nil)
        }
        return csvFile(named: name, body)
    }

    /// Excel reads a file as UTF-8 only if it begins with this mark.
    private static let byteOrderMark = "\u{FEFF}"

    private static func csvFile(named name: String, _ body: ResponseBody) -> Response {
        Response(
            status: .ok,
            headers: [
                .contentType: "text/csv; charset=utf-8",
                .contentDisposition: "attachment; filename=\"\(name)\"",
            ],
            body: body
        )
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
        if file == "breakdown.csv" { request.groupBy = address.by }
        let report = try await client.cases.report(request, options: options).attributed(
            to: request
        )
        let text =
            if let chart {
                ReportCSV.table(
                    report.series,
                    keys: ReportCSV.Key.series(report.interval),
                    metrics: chart.metrics
                )
            } else if let by = request.groupBy {
                ReportCSV.table(Metric.resolutionAverage.ranking(report.groups), keys: [.group(by)])
            } else if file == "hours.csv" {
                ReportCSV.table(BusiestHours(report))
            } else {
                ReportCSV.table([report.total], keys: [])
            }
        let name =
            "\(report.firstDay)-to-\(report.lastDay)-\(request.groupBy.map { "by-\($0.label).csv" } ?? file)"
        let bytes = ByteBuffer(string: Self.byteOrderMark + text)
        return Self.csvFile(named: name, ResponseBody(byteBuffer: bytes))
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
