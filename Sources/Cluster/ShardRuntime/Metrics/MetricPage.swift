/// The things that a metric has one sample for, such as groups or peers, with their labels. A label
/// must have few values, however many cases are stored.
package struct Series<Element> {
    fileprivate let labels: [String]
    fileprivate let rows: [(element: Element, labels: [String])]

    /// Creates a sample for each element. `values` returns its label values, in `labels`' order.
    package init(
        _ elements: some Sequence<Element>,
        by labels: String...,
        values: (Element) -> [String]
    ) {
        self.labels = labels
        rows = elements.map { element in
            let values = values(element)
            precondition(values.count == labels.count, "one value for each of \(labels)")
            return (element, zip(labels, values).map { "\($0)=\"\(Self.escaped($1))\"" })
        }
    }

    /// One sample without labels, or none if `element` is nil.
    package init(_ element: Element?) { self.init(element.map { [$0] } ?? []) { _ in [] } }

    private static func escaped(_ text: String) -> String {
        text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
            .replacing("\n", with: "\\n")
    }
}

/// Builds the `/metrics` page in the Prometheus text format, version 0.0.4. A metric appears with
/// its help text, which gives the meaning and the unit, even if it has no samples.
package struct MetricPage {
    package typealias Value = any Numeric

    package struct Family: Sendable {
        package let name: String
        /// `counter`, `gauge` or `histogram`.
        package let type: String
        package let labels: [String]
        package let help: String
        fileprivate var samples = ""

        fileprivate mutating func add(_ suffix: String, _ labels: [String], _ value: Value) {
            let labels = labels.isEmpty ? "" : "{\(labels.joined(separator: ","))}"
            samples += "\(name)\(suffix)\(labels) \(value)\n"
        }
    }

    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    package private(set) var families: [Family] = []

    package init() {}

    package var text: String {
        families.map { "# HELP \($0.name) \($0.help)\n# TYPE \($0.name) \($0.type)\n\($0.samples)" }
            .joined()
    }

    package mutating func gauge(_ name: String, _ help: String, _ value: Value) {
        gauge(name, help, Series(value)) { $0 }
    }

    /// Adds a sample for each element for which `value` does not return nil.
    package mutating func gauge<Element>(
        _ name: String,
        _ help: String,
        _ series: Series<Element>,
        value: (Element) -> Value?
    ) {
        add(Family(name: name, type: "gauge", labels: series.labels, help: help), series, value)
    }

    package mutating func counter(_ name: String, _ help: String, _ value: Value) {
        counter(name, help, Series(value)) { $0 }
    }

    package mutating func counter<Element>(
        _ name: String,
        _ help: String,
        _ series: Series<Element>,
        value: (Element) -> Value?
    ) {
        add(Family(name: name, type: "counter", labels: series.labels, help: help), series, value)
    }

    package mutating func histogram<Element>(
        _ name: String,
        _ help: String,
        _ series: Series<Element>,
        counts: (Element) -> Histogram.Counts
    ) {
        var family = Family(name: name, type: "histogram", labels: series.labels, help: help)
        let bounds = Histogram.boundsNanoseconds.map { "\(Double($0) / 1e9)" } + ["+Inf"]
        for (element, labels) in series.rows {
            let counts = counts(element)
            var sum: UInt64 = 0
            for (bound, count) in zip(bounds, counts.buckets) {
                sum += count
                family.add("_bucket", labels + ["le=\"\(bound)\""], sum)
            }
            family.add("_sum", labels, Double(counts.nanoseconds) / 1e9)
            family.add("_count", labels, sum)
        }
        families.append(family)
    }

    private mutating func add<Element>(
        _ family: consuming Family,
        _ series: Series<Element>,
        _ value: (Element) -> Value?
    ) {
        for row in series.rows {
            if let value = value(row.element) { family.add("", row.labels, value) }
        }
        families.append(family)
    }
}
