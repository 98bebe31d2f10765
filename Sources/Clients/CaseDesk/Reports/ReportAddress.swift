import CaseClient
import CaseLabels
import Translations
import WebPages

/// The choices of a report. They are all in its URL, so a link shows the same report to a colleague.
struct ReportAddress {
    static let path = "/reports"
    /// The breakdowns, each of which is also a filter.
    static let dimensions: [Dimension] = [.queue, .agent, .channel, .tag]

    /// Nil if the user chose dates that are no named period.
    private(set) var period: ReportPeriod?
    private(set) var days: ClosedRange<ReportDay>
    private(set) var by: Dimension
    private(set) var filters: [Dimension: String] = [:]
    private(set) var today: ReportDay

    /// The report on today.
    init(today: ReportDay) {
        self.today = today
        period = .today
        days = today...today
        by = .queue
    }

    /// Reads a query, and rejects the fields of `form` that make no sense.
    init(_ form: inout Form, today: ReportDay) {
        let t = form.t
        self.today = today
        period = form["period"].isEmpty ? .standard : ReportPeriod(rawValue: form["period"])
        if period == nil {
            form.reject("", t("There is no such period. Choose one from the list."))
        }
        days = (period ?? .standard).days(today: today)
        if !form["from"].isEmpty || !form["to"].isEmpty {
            do throws(PeriodError) {
                let chosen = try ClosedRange(from: form["from"], to: form["to"], today: today, t)
                // The form sends a named period's dates back, which must not freeze it.
                if chosen != days || form["period"].isEmpty { (period, days) = (nil, chosen) }
            } catch {
                period = nil
                form.reject(error.field, error.message)
            }
        }
        by = Self.dimensions.first { $0.label == form["by"] } ?? .queue
        for dimension in Self.dimensions where !form[dimension.label].isEmpty {
            self = filtering(dimension, form[dimension.label])
        }
        if let channel = filters[.channel], CaseChannel(label: channel) == nil {
            form.reject("channel", t("Choose a channel from the list."))
        }
    }

    /// The cluster can't break one tag down by the others.
    func offers(_ dimension: Dimension) -> Bool {
        dimension != .tag || filters[.tag] == nil
    }

    /// The same report on dates that don't follow the calendar.
    func showing(days: ClosedRange<ReportDay>) -> ReportAddress {
        var address = self
        (address.period, address.days) = (nil, days)
        return address
    }

    func showing(_ period: ReportPeriod) -> ReportAddress {
        var address = self
        (address.period, address.days) = (period, period.days(today: today))
        return address
    }

    func grouping(by dimension: Dimension) -> ReportAddress {
        var address = self
        address.by = offers(dimension) ? dimension : .queue
        return address
    }

    func filtering(_ dimension: Dimension, _ value: String) -> ReportAddress {
        var address = self
        address.filters[dimension] = value
        return address.grouping(by: by)
    }

    /// The report on one row of the breakdown, broken down by the next dimension.
    func narrowed(to name: String) -> ReportAddress {
        let address = filtering(by, name)
        return address.grouping(by: Self.dimensions.first { address.filters[$0] == nil } ?? by)
    }

    var unfiltered: ReportAddress {
        var address = self
        address.filters = [:]
        return address
    }

    func request(for days: ClosedRange<ReportDay>) -> ReportRequest {
        .with {
            ($0.firstDay, $0.lastDay) = ("\(days.lowerBound)", "\(days.upperBound)")
            ($0.queue, $0.agent) = (filters[.queue] ?? "", filters[.agent] ?? "")
            $0.tag = filters[.tag] ?? ""
            $0.channel = filters[.channel].flatMap { CaseChannel(label: $0) }
        }
    }

    // MARK: Links

    var path: String { "\(Self.path)?\(query)" }

    /// The link to a table's CSV. It names the dates, so that after midnight it still gives the
    /// numbers that are on the screen.
    func csv(_ table: String) -> String { "\(Self.path)/\(table).csv?\(showing(days: days).query)" }

    var query: String {
        let when =
            period.map { "period=\($0.rawValue)" }
            ?? "from=\(days.lowerBound)&to=\(days.upperBound)"
        return Self.dimensions.reduce("\(when)&by=\(by.label)") { query, dimension in
            filters[dimension].map { "\(query)&\(dimension.label)=\(DeskView.encoded($0))" }
                ?? query
        }
    }
}
