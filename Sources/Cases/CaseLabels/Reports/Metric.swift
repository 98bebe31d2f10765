import CaseAPI
import Translations

/// A number of a report. The desk, `casectl stats` and their CSV files all derive it here.
///
/// The raw value names its column in CSV and its key in JSON.
package enum Metric: String, CaseIterable, Sendable {
    case created, resolved, closed, reopened
    case resolvedByAI = "resolved_by_ai"
    case firstContact = "first_contact_resolution_percent"
    case responseAverage = "first_response_average_seconds"
    case responseMedian = "first_response_median_seconds"
    case responseP90 = "first_response_p90_seconds"
    case resolutionAverage = "resolution_average_seconds"
    case resolutionMedian = "resolution_median_seconds"
    case resolutionP90 = "resolution_p90_seconds"
    case slaMet = "sla_met_percent"
    case csat = "csat_percent"
    case rating = "average_rating"
    case ratingCount = "rating_count"
    case unassigned, open, pending, backlog, replies
    case missedCalls = "missed_calls"
    case slaMissed = "sla_missed"
    case reviews
    case review = "average_review"
    case responseBusinessAverage = "first_response_business_average_seconds"
    case responseBusinessMedian = "first_response_business_median_seconds"
    case responseBusinessP90 = "first_response_business_p90_seconds"
    case resolutionBusinessAverage = "resolution_business_average_seconds"
    case resolutionBusinessMedian = "resolution_business_median_seconds"
    case resolutionBusinessP90 = "resolution_business_p90_seconds"

    package var unit: MetricUnit {
        switch self {
        case .firstContact, .slaMet, .csat: .percent
        case .responseAverage, .responseMedian, .responseP90: .seconds
        case .resolutionAverage, .resolutionMedian, .resolutionP90: .seconds
        case .responseBusinessAverage, .responseBusinessMedian, .responseBusinessP90: .seconds
        case .resolutionBusinessAverage, .resolutionBusinessMedian, .resolutionBusinessP90: .seconds
        case .rating, .review: .rating
        default: .count
        }
    }

    /// The same time within business hours. Nil unless this is a time around the clock.
    package var inBusinessHours: Metric? {
        switch self {
        case .responseAverage: .responseBusinessAverage
        case .responseMedian: .responseBusinessMedian
        case .responseP90: .responseBusinessP90
        case .resolutionAverage: .resolutionBusinessAverage
        case .resolutionMedian: .resolutionBusinessMedian
        case .resolutionP90: .resolutionBusinessP90
        default: nil
        }
    }

    /// The list behind the number: for a time or an average, the cases that were measured.
    package var list: ReportCount {
        switch self {
        case .created: .created
        case .resolved, .resolutionAverage, .resolutionMedian, .resolutionP90: .resolved
        case .resolutionBusinessAverage, .resolutionBusinessMedian, .resolutionBusinessP90:
            .resolved
        case .responseAverage, .responseMedian, .responseP90: .firstResponses
        case .responseBusinessAverage, .responseBusinessMedian, .responseBusinessP90:
            .firstResponses
        case .closed: .closed
        case .reopened: .reopened
        case .resolvedByAI: .resolvedByAI
        case .firstContact: .firstContact
        case .slaMet: .slaTargets
        case .slaMissed: .slaMissed
        case .csat, .rating, .ratingCount: .ratings
        case .unassigned: .unassigned
        case .open: .open
        case .pending: .pending
        case .backlog: .backlog
        case .replies: .replies
        case .missedCalls: .missedCalls
        case .reviews, .review: .reviews
        }
    }

    /// Returns nil for a time or a share of no cases, which is not the same as zero.
    package func value(in row: Metrics) -> Double? {
        func ratio(_ part: UInt64, _ whole: UInt64, times factor: Double = 100) -> Double? {
            whole == 0 ? nil : Double(part) * factor / Double(whole)
        }
        func seconds(_ times: Durations, _ which: KeyPath<Durations, UInt64>) -> Double? {
            times.count == 0 ? nil : Double(times[keyPath: which]) / 1_000
        }
        return switch self {
        // A new case has no agent yet, nor has a missed call, and a reply has no tag.
        case .created, .missedCalls: row.agent.isEmpty ? Double(row[list]) : nil
        case .replies: row.tag.isEmpty ? Double(row[list]) : nil
        case .resolved, .closed, .reopened, .resolvedByAI, .ratingCount, .slaMissed, .reviews,
            .unassigned, .open, .pending, .backlog:
            Double(row[list])
        case .firstContact: ratio(row.firstContactResolutions, row.resolved)
        case .responseAverage: seconds(row.firstResponseTime, \.averageMs)
        case .responseMedian: seconds(row.firstResponseTime, \.medianMs)
        case .responseP90: seconds(row.firstResponseTime, \.p90Ms)
        case .resolutionAverage: seconds(row.resolutionTime, \.averageMs)
        case .resolutionMedian: seconds(row.resolutionTime, \.medianMs)
        case .resolutionP90: seconds(row.resolutionTime, \.p90Ms)
        case .slaMet: ratio(row.slaMet, row.slaTargets)
        case .csat: ratio(row.satisfied, row.ratingCount)
        case .rating: ratio(row.ratingSum, row.ratingCount, times: 1)
        case .review: ratio(row.reviewRatingSum, row.reviews, times: 1)
        case .responseBusinessAverage: seconds(row.firstResponseBusinessTime, \.averageMs)
        case .responseBusinessMedian: seconds(row.firstResponseBusinessTime, \.medianMs)
        case .responseBusinessP90: seconds(row.firstResponseBusinessTime, \.p90Ms)
        case .resolutionBusinessAverage: seconds(row.resolutionBusinessTime, \.averageMs)
        case .resolutionBusinessMedian: seconds(row.resolutionBusinessTime, \.medianMs)
        case .resolutionBusinessP90: seconds(row.resolutionBusinessTime, \.p90Ms)
        }
    }

    package func text(in row: Metrics, _ t: Language) -> String { unit.text(value(in: row), t) }

    /// Sorts rows by this metric, highest first. Rows without a value come last, in their order.
    package func ranking(_ rows: [Metrics]) -> [Metrics] {
        rows.sorted { value(in: $0) ?? -1 > value(in: $1) ?? -1 }
    }

    package func title(_ t: Language) -> String {
        switch self {
        case .created, .resolved, .closed, .reopened, .resolvedByAI, .firstContact, .ratingCount,
            .unassigned, .open, .pending, .backlog, .replies, .missedCalls, .slaMissed, .reviews:
            list.title(t)
        case .responseAverage: t("Average first response")
        case .responseMedian: t("Median first response")
        case .responseP90: t("First response, 90th percentile")
        case .resolutionAverage: t("Average resolution time")
        case .resolutionMedian: t("Median resolution time")
        case .resolutionP90: t("Resolution time, 90th percentile")
        case .slaMet: t("SLA met")
        case .csat: t("CSAT")
        case .rating: t("Average rating")
        case .review: t("Average review")
        case .responseBusinessAverage, .responseBusinessMedian, .responseBusinessP90,
            .resolutionBusinessAverage, .resolutionBusinessMedian, .resolutionBusinessP90:
            t("\(aroundTheClock.title(t)) in business hours")
        }
    }

    private var aroundTheClock: Metric {
        Self.allCases.first { $0.inBusinessHours == self } ?? self
    }

    /// One line that says how the metric is measured. Nil if a related metric's line covers it.
    package func definition(_ t: Language) -> String? {
        switch self {
        case .created: t("New cases, without spam and merged cases.")
        case .resolved: t("Cases that staff resolved. Each counts once, at its last resolution.")
        case .reopened: t("Cases that needed another reply after they were resolved.")
        case .resolvedByAI:
            t("Cases that ended with the AI agent's answer. They don't count as resolved.")
        case .firstContact:
            t(
                "The share of resolved cases without a transfer, a second question or a second reply."
            )
        case .responseAverage:
            t("The time from a case's creation to the first reply by a person, around the clock.")
        case .responseMedian: t("Half of the first responses were at least this fast.")
        case .responseP90: t("Nine in ten first responses were at least this fast.")
        case .resolutionAverage:
            t("The time from a case's creation to its last resolution, around the clock.")
        case .slaMet:
            t(
                "The share of SLA targets that were met: first response, later replies and resolution."
            )
        case .csat: t("The share of satisfaction ratings that are 4 or 5 out of 5.")
        case .open: t("Assigned and open cases at the end of the period.")
        case .pending: t("Pending and parked cases at the end of the period.")
        case .backlog: t("Unassigned, open, pending and parked cases at the end of the period.")
        case .replies: t("Messages that people sent to customers, also each line of a chat.")
        case .missedCalls: t("Incoming phone calls that ended unanswered.")
        case .review: t("The average of the cases' latest reviews, counted for their assignees.")
        case .responseBusinessAverage, .resolutionBusinessAverage:
            t("The part of that time in which the case's queue was open.")
        default: nil
        }
    }
}

extension CaseReport {
    /// Names the agent and the tag of a request's filters in each row, so that a count that they
    /// don't have is left out.
    package func attributed(to request: ReportRequest) -> CaseReport {
        func named(_ row: Metrics) -> Metrics {
            var row = row
            if !request.agent.isEmpty { row.agent = request.agent }
            if !request.tag.isEmpty { row.tag = request.tag }
            return row
        }
        var report = self
        report.total = named(total)
        report.series = series.map(named)
        report.groups = groups.map(named)
        if !request.agent.isEmpty { report.busiestHours = [] }
        return report
    }
}
