import Translations
import WebPages

/// A bar chart as SVG, with the same numbers in a table that unfolds below it.
///
/// The server draws it, so it needs no script. Colours come from the style sheet, because the content
/// security policy forbids inline styles.
struct Chart: Component {
    /// One number for each of the chart's `labels`.
    struct Series {
        let name: String
        let values: [UInt64]
    }

    /// The size of the drawing, and the room for the labels at its edges, in SVG units.
    private static let (width, height, top, bottom, right) = (600, 180, 8, 22, 34)

    let t: Language
    let title: String
    /// The heading of the labels' column in the table.
    let labelsTitle: String
    /// One for each group of bars: a short text for the axis, and a whole one for the table.
    let labels: [(short: String, whole: String)]
    /// One or two, because the style sheet has two colours.
    let series: [Series]

    var html: HTML {
        let legend = series.enumerated().map {
            #"<li class="series-\#($0)">\#($1.name)</li>"# as HTML
        }
        return """
            <section class="chart"><header><h2>\(title)</h2><ul class="legend">\(legend)</ul></header>
            <svg viewBox="0 0 \(Self.width) \(Self.height)" role="img" aria-label="\(title)">\(grid)\(bars)</svg>
            <details id="chart-table"><summary>\(t("Show as a table"))</summary>\(table)</details></section>
            """
    }

    private var table: Table {
        Table(
            label: title,
            columns: [.init(title: labelsTitle)]
                + series.map { .init(title: $0.name, isNumber: true) },
            rows: labels.enumerated().map { index, label in
                ["\(label.whole)"] + series.map { "\($0.values[index])" }
            }
        )
    }

    /// The distance between grid lines: the smallest of 1, 2, 5, 10, 20… with which four lines
    /// reach the highest bar.
    var step: UInt64 {
        let highest = series.flatMap(\.values).max() ?? 0
        let least = highest / 4 + (highest % 4 == 0 ? 0 : 1)
        var power: UInt64 = 1
        while least > power * 5 { power *= 10 }
        return [power, power * 2, power * 5].first { $0 >= least } ?? power
    }

    private func y(_ value: UInt64, step: UInt64) -> Int {
        let room = Double(Self.height - Self.top - Self.bottom)
        return Self.height - Self.bottom
            - Int((Double(value) / Double(step * 4) * room).rounded(.up))
    }

    private var grid: [HTML] {
        let step = step
        return (UInt64(0)...4).map { line in
            let y = y(step * line, step: step)
            return """
                <path d="M0 \(y)H\(Self.width - Self.right)"/>\
                <text x="\(Self.width)" y="\(y + 4)" text-anchor="end">\(step * line)</text>
                """
        }
    }

    private var bars: [HTML] {
        let (step, slot) = (step, (Self.width - Self.right) / max(1, labels.count))
        let width = min(20, slot * 3 / 4 / max(1, series.count))
        return labels.enumerated().map { index, label in
            let middle = index * slot + slot / 2
            let bars = series.enumerated().filter { $1.values[index] > 0 }.map {
                number,
                series -> HTML in
                let (value, x) = (
                    series.values[index], middle + (2 * number - self.series.count) * width / 2
                )
                let y = y(value, step: step)
                return """
                    <rect class="series-\(number)" x="\(x)" y="\(y)" width="\(width - 1)" height="\(Self.height - Self.bottom - y)" \
                    rx="2"><title>\(label.whole), \(series.name): \(value)</title></rect>
                    """
            }
            return """
                \(bars)<text x="\(middle)" y="\(Self.height - 4)" text-anchor="middle">\(label.short)</text>
                """
        }
    }
}
