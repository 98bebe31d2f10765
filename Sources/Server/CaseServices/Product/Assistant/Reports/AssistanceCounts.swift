import CaseAPI
import CaseModel

/// The number of cases with each `AssistanceMark`, summed over all shards.
struct AssistanceCounts {
    private var counts: [AssistanceMark: UInt64] = [:]

    init(_ rows: some Sequence<CountAssisted.Row>) {
        for row in rows {
            guard let kind = AssistanceMark.Kind(rawValue: row.kind) else { continue }
            counts[AssistanceMark(kind, row.name), default: 0] += row.count
        }
    }

    private subscript(kind: AssistanceMark.Kind, name: String = "") -> UInt64 {
        counts[AssistanceMark(kind, name)] ?? 0
    }

    /// Returns the counts of each article that was used, the most used first.
    func articles(title: (String) -> String) -> [ArticleCounts] {
        let used = counts.keys.filter { [.answered, .inserted].contains($0.kind) }
        return Set(used.map(\.name)).subtracting([""]).map { id in
            ArticleCounts.with {
                ($0.slug, $0.title) = (id, title(id))
                ($0.answered, $0.resolved) = (self[.answered, id], self[.resolved, id])
                ($0.handedOver, $0.inserted) = (self[.handedOver, id], self[.inserted, id])
            }
        }.sorted { ($1.answered + $1.inserted, $0.slug) < ($0.answered + $0.inserted, $1.slug) }
    }

    /// Fills in the numbers of a report.
    func fill(_ report: inout AssistantReport) {
        (report.handled, report.answered) = (self[.handled], self[.answered])
        (report.resolved, report.handedOver) = (self[.resolved], self[.handedOver])
        (report.ended, report.acknowledged) = (self[.ended], self[.acknowledged])
        report.working = self[.working]
        report.handOvers = counts.filter { $0.key.reason != nil }
            .sorted { ($1.value, $0.key.name) < ($0.value, $1.key.name) }
            .map { mark, count in .with { ($0.reason, $0.count) = (mark.reason, count) } }
    }
}
