import CaseLabels
import Translations
import WebPages

/// A bar or line chart as SVG, with the same numbers in a table that unfolds below it.
///
/// The server draws it, so it needs no script. Horizontal positions are percentages, so the text
/// keeps its size at any width. Colours come from the style sheet, because the content security
/// policy forbids inline styles.
struct Chart: Component {
    /// One value for each of the chart's `labels`. Nil where nothing was measured.
    struct Series {
        let name: String
        let values: [Double?]
        /// The address of the cases behind each value, for the table. Empty if there are none.
        var links: [String?] = []
    }

    /// The plot's top and bottom, and the drawing's height, in pixels.
    private static let (top, bottom, height) = (8, 160, 182)
    /// The most labels below the plot. A narrow chart shows every second one.
    private static let labelsMax = 12
    /// A line with more points marks only those that have no neighbour.
    private static let dotsMax = 31

    let t: Language
    /// Unique on the page.
    let id: String
    let title: String
    var note = ""
    /// Follows the note, on a page that names its time zone nowhere else.
    var zoneNote = HTML.nothing
    /// The heading of the labels' column in the table.
    let labelsTitle: String
    /// One for each position: a short text for the axis, and a whole one for the table.
    let labels: [(short: String, whole: String)]
    /// At most three, because the style sheet has three colours.
    let series: [Series]
    var unit = MetricUnit.count
    var hasLines = false
    /// The address of the numbers as CSV.
    var csv: String?

    var html: HTML {
        let legend = series.enumerated().map {
            #"<li class="series-\#($0)">\#($1.name)</li>"# as HTML
        }
        let axis = ChartAxis(unit, highest: series.flatMap(\.values).map { $0 ?? 0 }.max() ?? 0)
        let drawing: HTML = """
            <svg height="\(Self.height)" role="img" aria-label="\(title)">\(grid(axis))\(ticks)\
            \(hasLines ? lines(axis) : bars(axis))</svg>
            """
        let isEmpty = series.allSatisfy { $0.values.allSatisfy { $0 == nil } }
        let empty: HTML = #"<p class="no-data">\#(t("No data for this period."))</p>"#
        return """
            <section class="chart\(hasLines ? " lines" : "")" id="\(id)"><header><h2>\(title)</h2>\
            \(series.count > 1 ? #"<ul class="legend">\#(legend)</ul>"# : HTML.nothing)</header>\
            <p class="soft">\(note)\(zoneNote)</p><div class="plot">\(isEmpty ? empty : drawing)</div>\
            \(Self.footer(t, id: id, table, csv: csv))</section>
            """
    }

    /// Renders a drawing's folded table, and the link to its CSV.
    static func footer(_ t: Language, id: String, _ table: Table, csv: String?) -> HTML {
        """
        <footer><details id="\(id)-table"><summary>\(t("Show as a table"))</summary>\(table)</details>\
        \(csv.map { download(t, $0, of: table.label) })</footer>
        """
    }

    static func download(_ t: Language, _ path: String, of title: String) -> HTML {
        """
        <a class="csv" href="\(path)" download aria-label="\(t("Download CSV")): \(title)">\(t("Download CSV"))</a>
        """
    }

    /// Formats a horizontal position, given as a part of the width from 0 to 1.
    static func percent(_ part: Double) -> String { "\((part * 10_000).rounded() / 100)%" }

    private var table: Table {
        Table(
            label: title,
            columns: [.init(title: labelsTitle)]
                + series.map { .init(title: $0.name, isNumber: true) },
            rows: labels.enumerated().map { index, label -> [HTML] in
                let name: HTML = "\(label.whole)"
                return [name] + series.map { cell($0, index) }
            }
        )
    }

    private func cell(_ series: Series, _ index: Int) -> HTML {
        let value = series.values[index]
        let link: String? = value == nil || series.links.isEmpty ? nil : series.links[index]
        return MetricTile.number(unit.text(value, t), link: link)
    }

    // MARK: Drawing

    private func x(_ position: Double) -> String { Self.percent(position / Double(labels.count)) }

    private func y(_ value: Double, _ axis: ChartAxis) -> Int {
        Self.bottom - Int((value / axis.top * Double(Self.bottom - Self.top)).rounded(.up))
    }

    private func grid(_ axis: ChartAxis) -> [HTML] {
        axis.marks.map { value in
            let y = y(value, axis)
            return """
                <line x2="100%" y1="\(y)" y2="\(y)"/>\
                <text x="-8" y="\(y + 4)" text-anchor="end">\(axis.label(value, t))</text>
                """
        }
    }

    private var ticks: [HTML] {
        let distance = max(1, (labels.count + Self.labelsMax - 1) / Self.labelsMax)
        let shown = Array(stride(from: 0, to: labels.count, by: distance))
        return shown.enumerated().map { number, index in
            let isMinor = shown.count > 7 && number % 2 == 1
            return """
                <text\(isMinor ? #" class="minor""# : HTML.nothing) x="\(x(Double(index) + 0.5))" y="\(Self.height - 4)" \
                text-anchor="middle">\(labels[index].short)</text>
                """
        }
    }

    private func tooltip(_ series: Series, _ index: Int) -> HTML {
        "<title>\(labels[index].whole), \(series.name): \(unit.text(series.values[index], t))</title>"
    }

    private func bars(_ axis: ChartAxis) -> [HTML] {
        // A bar of a short period would otherwise fill the chart.
        let width = min(0.76 / Double(series.count), Double(labels.count) / 16)
        return series.enumerated().flatMap { number, one in
            labels.indices.compactMap { index -> HTML? in
                guard let value = one.values[index], value > 0 else { return nil }
                let left = Double(index) + 0.5 + (Double(number) - Double(series.count) / 2) * width
                let y = y(value, axis)
                return """
                    <rect class="series-\(number)" x="\(x(left))" y="\(y)" width="\(x(width * 0.92))" \
                    height="\(Self.bottom - y)" rx="2">\(tooltip(one, index))</rect>
                    """
            }
        }
    }

    /// A line breaks where nothing was measured, because joining its ends would invent values.
    private func lines(_ axis: ChartAxis) -> [HTML] {
        series.enumerated().reversed().map { number, one in
            var (path, dots) = ("", [HTML]())
            for (index, value) in one.values.enumerated() {
                guard let value else { continue }
                let continues = index > 0 && one.values[index - 1] != nil
                let isAlone =
                    !continues && one.values.dropFirst(index + 1).first.flatMap { $0 } == nil
                let y = y(value, axis)
                path += "\(continues ? "L" : "M")\(2 * index + 1) \(y)"
                let look: HTML? = isAlone || labels.count <= Self.dotsMax ? nil : #" class="faint""#
                dots.append(
                    #"<circle\#(look) cx="\#(x(Double(index) + 0.5))" cy="\#(y)" r="3">\#(tooltip(one, index))</circle>"#
                )
            }
            return """
                <g class="series-\(number)"><svg viewBox="0 0 \(2 * labels.count) \(Self.height)" \
                preserveAspectRatio="none"><path d="\(path)"/></svg>\(dots)</g>
                """
        }
    }
}
