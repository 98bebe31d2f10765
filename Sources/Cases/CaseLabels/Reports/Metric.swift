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
    case surveys, unassigned, open, pending, backlog

    package var unit: MetricUnit {
        switch self {
        case .firstContact, .slaMet, .csat: .percent
        case .responseAverage, .responseMedian, .responseP90: .seconds
        case .resolutionAverage, .resolutionMedian, .resolutionP90: .seconds
        case .rating: .rating
        default: .count
        }
    }

    /// Returns nil for a time or a share of no cases, which is not the same as zero.
    package func value(in row: Statistics) -> Double? {
        func ratio(_ part: UInt64, _ whole: UInt64, times factor: Double = 100) -> Double? {
            whole == 0 ? nil : Double(part) * factor / Double(whole)
        }
        func seconds(_ times: Durations, _ which: KeyPath<Durations, UInt64>) -> Double? {
            times.count == 0 ? nil : Double(times[keyPath: which]) / 1_000
        }
        return switch self {
        // A new case has no agent yet.
        case .created: row.agent.isEmpty ? Double(row.created) : nil
        case .resolved: Double(row.resolved)
        case .closed: Double(row.closed)
        case .reopened: Double(row.reopened)
        case .resolvedByAI: Double(row.resolvedByAI)
        case .firstContact: ratio(row.solvedAtOnce, row.resolved)
        case .responseAverage: seconds(row.firstAnswer, \.averageMs)
        case .responseMedian: seconds(row.firstAnswer, \.medianMs)
        case .responseP90: seconds(row.firstAnswer, \.p90Ms)
        case .resolutionAverage: seconds(row.solution, \.averageMs)
        case .resolutionMedian: seconds(row.solution, \.medianMs)
        case .resolutionP90: seconds(row.solution, \.p90Ms)
        case .slaMet: ratio(row.inTime, row.promised)
        case .csat: ratio(row.satisfied, row.surveys)
        case .rating: ratio(row.ratings, row.surveys, times: 1)
        case .surveys: Double(row.surveys)
        case .unassigned: Double(row.waiting)
        case .open: Double(row.open)
        case .pending: Double(row.pending)
        case .backlog: Double(row.waiting + row.open + row.pending)
        }
    }

    package func text(in row: Statistics, _ t: Language) -> String { unit.text(value(in: row), t) }

    /// Sorts rows by this metric, highest first. Rows without a value come last, in their order.
    package func ranking(_ rows: [Statistics]) -> [Statistics] {
        rows.sorted { value(in: $0) ?? -1 > value(in: $1) ?? -1 }
    }

    package func title(_ t: Language) -> String {
        switch self {
        case .created: t("Created", context: "cases")
        case .resolved: t("Resolved", context: "cases")
        case .closed: t("Closed", context: "cases")
        case .reopened: t("Reopened", context: "cases")
        case .resolvedByAI: t("Resolved by the AI agent")
        case .firstContact: t("First-contact resolution")
        case .responseAverage: t("Average first response")
        case .responseMedian: t("Median first response")
        case .responseP90: t("First response, 90th percentile")
        case .resolutionAverage: t("Average resolution time")
        case .resolutionMedian: t("Median resolution time")
        case .resolutionP90: t("Resolution time, 90th percentile")
        case .slaMet: t("SLA met")
        case .csat: t("CSAT")
        case .rating: t("Average rating")
        case .surveys: t("Satisfaction ratings")
        case .unassigned: t("Unassigned")
        case .open: t("Open", context: "cases")
        case .pending: t("Pending", context: "cases")
        case .backlog: t("Backlog")
        }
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
        case .closed, .resolutionMedian, .resolutionP90, .rating, .surveys, .unassigned: nil
        }
    }
}

extension CaseReport {
    /// Names the agent of a filter in each row, so that a count that agents don't have is left out.
    package func attributed(to agent: String) -> CaseReport {
        guard !agent.isEmpty else { return self }
        var report = self
        report.total.agent = agent
        for index in series.indices { report.series[index].agent = agent }
        for index in groups.indices { report.groups[index].agent = agent }
        report.busiestHours = []
        return report
    }
}
