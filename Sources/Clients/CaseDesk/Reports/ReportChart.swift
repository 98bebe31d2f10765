import CaseClient
import CaseLabels
import Foundation
import Translations

/// A chart of a report's series. The raw value names its section and its CSV file.
enum ReportChart: String, CaseIterable {
    case volume, backlog
    case firstResponse = "first-response"
    case resolution
    case firstResponseBusiness = "first-response-business"
    case resolutionBusiness = "resolution-business"
    case quality, satisfaction, reopened, replies
    case missedCalls = "missed-calls"
    case aiAgent = "resolved-by-ai"

    var metrics: [Metric] {
        switch self {
        case .volume: [.created, .resolved]
        case .backlog: [.backlog, .open, .pending]
        case .firstResponse: [.responseAverage, .responseMedian, .responseP90]
        case .resolution: [.resolutionAverage, .resolutionMedian, .resolutionP90]
        case .firstResponseBusiness: Self.firstResponse.metrics.compactMap(\.inBusinessHours)
        case .resolutionBusiness: Self.resolution.metrics.compactMap(\.inBusinessHours)
        case .replies: [.replies]
        case .missedCalls: [.missedCalls]
        case .quality: [.slaMet, .firstContact]
        case .satisfaction: [.csat]
        case .reopened: [.reopened]
        case .aiAgent: [.resolvedByAI]
        }
    }

    /// False for a chart that would repeat another, or is about something that the team doesn't use.
    func isShown(for total: Metrics) -> Bool {
        switch self {
        case .firstResponseBusiness: total.firstResponseBusinessTime != total.firstResponseTime
        case .resolutionBusiness: total.resolutionBusinessTime != total.resolutionTime
        case .replies, .missedCalls, .aiAgent: total[metrics[0].list] > 0
        default: true
        }
    }

    private func title(_ t: Language) -> String {
        switch self {
        case .volume: t("Created and resolved cases")
        case .backlog: t("Backlog trend")
        case .firstResponse: t("First response")
        case .resolution: t("Resolution time")
        case .quality: t("SLA met and first-contact resolution")
        case .firstResponseBusiness: t("\(t("First response")) in business hours")
        case .resolutionBusiness: t("\(t("Resolution time")) in business hours")
        case .satisfaction, .reopened, .replies, .missedCalls, .aiAgent: metrics[0].title(t)
        }
    }

    private func note(_ t: Language, _ interval: ReportInterval?) -> String {
        switch (self, interval) {
        case (.backlog, _):
            t("Cases that are not resolved: unassigned, open, and pending or parked.")
        case (.quality, _):
            t("The share of SLA targets met, and of cases resolved at the first contact.")
        case (.volume, .hour): t("Cases per hour")
        case (.volume, .week): t("Cases per week")
        case (.volume, .month): t("Cases per month")
        case (.volume, _): t("Cases per day")
        default: metrics[0].definition(t) ?? ""
        }
    }

    /// Draws the report's series. Hours after `now` stay empty.
    func chart(
        of report: CaseReport,
        in scope: CountScope,
        now: Date,
        _ t: Language,
        title: String? = nil,
        csv: String?
    ) -> Chart {
        let unit = metrics[0].unit
        let names =
            unit == .seconds
            ? [t("Average"), t("Median"), t("90th percentile")] : metrics.map { $0.title(t) }
        let past = report.pointsBegun(at: now)
        let scopes = scope.points(of: report)
        let series = zip(names, metrics).map { name, metric -> Chart.Series in
            let values: [Double?] = report.series.enumerated().map {
                $0 < past ? metric.value(in: $1) : nil
            }
            let links: [String?] = zip(scopes, report.series).map { $0.link(metric, in: $1) }
            return Chart.Series(name: name, values: values, links: links)
        }
        return Chart(
            t: t,
            id: rawValue,
            title: title ?? self.title(t),
            note: note(t, report.interval),
            labelsTitle: t.word(for: report.interval),
            labels: report.series.map { t.labels(of: $0, in: report) },
            series: series,
            unit: unit,
            hasLines: unit != .count || self == .backlog,
            csv: csv
        )
    }
}

extension CaseReport {
    fileprivate func pointsBegun(at now: Date) -> Int {
        guard interval == .hour, let zone = timeZone.isEmpty ? .gmt : TimeZone(identifier: timeZone)
        else {
            return series.count
        }
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = zone
        let today = Date.ISO8601FormatStyle(timeZone: zone).year().month().day().format(now)
        let hour = UInt32(calendar.component(.hour, from: now))
        return series.count { ($0.day, $0.hour) <= (today, hour) }
    }
}
