/// The definition of a metric: its name, meaning and unit. Both `/metrics` and `Deploy/Guide/metrics.md`
/// are generated from these definitions.
struct MetricFamily: Equatable, Sendable {
    enum Kind: String, Sendable {
        /// Grows until the process ends.
        case counter
        /// Goes up and down.
        case gauge
        /// A distribution of durations, exported as `_bucket`, `_sum` and `_count`.
        case histogram
    }

    let name: String
    let kind: Kind
    /// The label names in output order. Each label has only a few possible values, however many
    /// cases are stored.
    let labels: [String]
    /// The help text, which gives the meaning and the unit.
    let help: String

    init(_ name: String, _ kind: Kind, _ labels: [String] = [], _ help: String) {
        self.name = name
        self.kind = kind
        self.labels = labels
        self.help = help
    }

    /// A row of `Deploy/Guide/metrics.md`.
    var row: String {
        let labels = labels.isEmpty ? "" : labels.map { "`\($0)`" }.joined(separator: ", ")
        return "| `\(name)` | \(kind.rawValue) | \(labels) | \(help) |"
    }
}
