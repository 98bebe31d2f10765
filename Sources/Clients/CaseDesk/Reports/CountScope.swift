import CaseClient
import CaseLabels
import Translations
import WebPages

/// The part of a report that one number covers, and the address of the cases behind that number.
struct CountScope {
    static let path = "\(ReportAddress.path)/cases"

    private(set) var report: ReportAddress
    /// The fields of `ReportCasesRequest` that narrow the report further.
    private(set) var part = ReportCasesRequest()
    /// False for a user who reads no cases, and so gets plain numbers.
    private var hasLinks = true

    /// The whole report. Links name its dates, so that after midnight they still open the same cases.
    init(_ report: ReportAddress, _ session: Session) {
        self.report = report.showing(days: report.days)
        hasLinks = session.opensReportCases
    }

    /// Reads a query, and rejects the fields of `form` that make no sense.
    init(_ form: inout Form, today: ReportDay) {
        report = ReportAddress(&form, today: today)
        part.withoutAgent = !form["no-agent"].isEmpty
        part.weekday = UInt32(form["weekday"]) ?? 0
        part.hour = UInt32(form["hour"])
        part.occurrence = UInt32(form["occurrence"]) ?? 0
    }

    /// A row of a breakdown.
    func row(_ name: String, in dimension: Dimension) -> CountScope {
        var scope = self
        if name.isEmpty {
            scope.part.withoutAgent = true
        } else {
            scope.report = report.filtering(dimension, name)
        }
        return scope
    }

    func days(_ days: ClosedRange<ReportDay>) -> CountScope {
        var scope = self
        scope.report = report.showing(days: days)
        return scope
    }

    /// An hour of the week. `weekday` is 0 for Monday.
    func hour(_ hour: Int, on weekday: Int) -> CountScope {
        var scope = self
        scope.part.weekday = UInt32(weekday + 1)
        scope.part.hour = UInt32(hour)
        return scope
    }

    /// The scope of each point of a report's series.
    func points(of report: CaseReport) -> [CountScope] {
        let series = report.series
        return series.indices.map { index -> CountScope in
            let point = series[index]
            guard let first = ReportDay(point.day), let end = report.days?.upperBound else {
                return self
            }
            let next: Metrics? = series.dropFirst(index + 1).first
            guard report.interval == .hour else {
                let last: ReportDay = next.flatMap { ReportDay($0.day) }.map { $0 - 1 } ?? end
                return days(first...max(first, last))
            }
            var scope = days(first...first)
            scope.part.hour = point.hour
            // The hour in which the clocks go back has two points.
            if next?.hour == point.hour { scope.part.occurrence = 1 }
            if index > 0, series[index - 1].hour == point.hour { scope.part.occurrence = 2 }
            return scope
        }
    }

    func request(_ count: ReportCount, size: UInt32 = 0, page: String = "") -> ReportCasesRequest {
        var request = part
        request.report = report.request(for: report.days)
        request.count = count
        request.pageSize = size
        request.pageToken = page
        return request
    }

    // MARK: Links

    func path(_ count: ReportCount, page: String = "") -> String {
        "\(Self.path)?\(query(count))\(page.isEmpty ? "" : "&page=\(page)")"
    }

    func csv(_ count: ReportCount) -> String { "\(Self.path).csv?\(query(count))" }

    /// The address of a list with `length` lines. Nil if it is empty, or not for this user.
    func link(_ count: ReportCount, length: UInt64) -> String? {
        hasLinks && length > 0 ? path(count) : nil
    }

    /// The address of the cases behind a metric of `row`.
    func link(_ metric: Metric, in row: Metrics) -> String? {
        link(metric.list, length: row[metric.list])
    }

    /// Renders a metric of `row`, as a link to its cases if there are any.
    func number(_ metric: Metric, in row: Metrics, _ t: Language) -> HTML {
        MetricTile.number(metric.text(in: row, t), link: link(metric, in: row))
    }

    private func query(_ count: ReportCount) -> String {
        var query = "count=\(count.label)&\(report.query)"
        if part.withoutAgent { query += "&no-agent=1" }
        if part.weekday > 0 { query += "&weekday=\(part.weekday)" }
        if let hour = part.hour { query += "&hour=\(hour)" }
        if part.occurrence > 0 { query += "&occurrence=\(part.occurrence)" }
        return query
    }
}
