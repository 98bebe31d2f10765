import CaseAPI
import CaseModel

/// The number of cases with each `AssistanceMark`, summed over all shards.
struct AssistanceCounts {
    /// The thresholds that a report compares, in thousandths, besides the present one.
    private static let thresholds = Set(stride(from: UInt32(50), through: 500, by: 50))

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
                ($0.id, $0.title) = (id, title(id))
                ($0.answered, $0.resolved) = (self[.answered, id], self[.resolved, id])
                ($0.handedOver, $0.inserted) = (self[.handedOver, id], self[.inserted, id])
            }
        }.sorted { ($1.answered + $1.inserted, $0.id) < ($0.answered + $0.inserted, $1.id) }
    }

    /// Fills in the numbers of a report that has its `scoring` and threshold.
    func fill(_ report: inout AssistantReport) {
        (report.handled, report.answered) = (self[.handled], self[.answered])
        (report.resolved, report.handedOver) = (self[.resolved], self[.handedOver])
        report.ended = self[.ended]
        // Each shard's counts come from one snapshot, so the parts never exceed the whole.
        report.working = report.handled - report.resolved - report.handedOver - report.ended
        report.handOvers = counts.filter { $0.key.reason != nil }
            .sorted { ($1.value, $0.key.name) < ($0.value, $1.key.name) }
            .map { mark, count in .with { ($0.reason, $0.count) = (mark.reason, count) } }
        let choices = counts.compactMap { mark, count in mark.choice.map { ($0, count) } }
            .filter { choice, _ in choice.scoring == report.scoring }
        report.choices = choices.reduce(0) { $0 + $1.1 }
        let thresholds = Self.thresholds.union([report.thresholdThousandths]).sorted()
        report.thresholds = thresholds.map { threshold in
            var effect = ThresholdEffect.with { $0.thresholdThousandths = threshold }
            for (choice, count) in choices {
                guard let lead = choice.leadThousandths, lead >= threshold else { continue }
                effect.answered += count
                if choice.pick == .best { effect.right += count }
                if choice.pick == .another { effect.another += count }
            }
            return effect
        }
    }
}
