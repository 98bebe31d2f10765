import CaseLabels
import Translations
import WebPages

/// The busiest hours of the week as SVG: a row for each day, and a column for each hour.
struct HeatMap: Component {
    /// The number of shades for hours that have cases.
    private static let shades = 5
    private static let rowHeight = 24

    let t: Language
    let hours: BusiestHours
    /// The address of the numbers as CSV.
    let csv: String
    /// The address of the cases of each hour of the week, from Monday 00:00 on.
    let links: [String?]

    private var title: String { t("Busiest hours") }

    var html: HTML {
        let note = t("New cases in each hour of the week, on average.")
        guard let peak = hours.peak, let sentence = hours.sentence(t) else {
            return """
                <section class="chart" id="hours"><h2>\(title)</h2><p class="soft">\(note)</p>\
                <p class="no-data">\(t("No data for this period."))</p></section>
                """
        }
        let shades = (0...Self.shades).map { #"<i class="shade-\#($0)"></i>"# as HTML }
        return """
            <section class="chart heat" id="hours"><header><h2>\(title)</h2>\
            <div class="shades soft" aria-hidden="true">0\(shades)\(text(peak.average))</div></header>\
            <p class="soft">\(sentence) \(note)</p><div class="plot">\
            <svg height="\(7 * Self.rowHeight + 18)" role="img" aria-label="\(title): \(sentence)">\
            \((0..<7).map { row($0, peak) })\(ticks)</svg></div>\(Chart.footer(t, id: "hours", table, csv: csv))</section>
            """
    }

    private func text(_ average: Double?) -> String { MetricUnit.average.text(average, t) }

    private func row(_ day: Int, _ peak: (weekday: Int, hour: Int, average: Double)) -> HTML {
        let (y, name) = (day * Self.rowHeight, t.weekday(day))
        let cells = hours.averages[day].enumerated().compactMap { hour, average -> HTML? in
            guard let average else { return nil }
            let shade = Int((average / peak.average * Double(Self.shades)).rounded(.up))
            let mark = day == peak.weekday && hour == peak.hour ? " peak" : ""
            return """
                <rect class="shade-\(shade)\(mark)" x="\(Chart.percent(Double(hour) / 24))" y="\(y)" width="3.9%" \
                height="\(Self.rowHeight - 2)" rx="2"><title>\(name) \(BusiestHours.span(ofHour: hour)): \(text(average))</title></rect>
                """
        }
        return
            #"<text x="-8" y="\#(y + 15)" text-anchor="end">\#(String(name.prefix(3)))</text>\#(cells)"#
    }

    private var ticks: [HTML] {
        stride(from: 0, to: 24, by: 2).map { hour in
            """
            <text\(hour % 4 == 0 ? HTML.nothing : #" class="minor""#) x="\(Chart.percent(Double(hour) / 24))" \
            y="\(7 * Self.rowHeight + 14)">\(BusiestHours.clock(hour))</text>
            """
        }
    }

    private var table: Table {
        Table(
            label: title,
            columns: [.init(title: t("Hour"))]
                + (0..<7).map { .init(title: t.weekday($0), isNumber: true) },
            rows: (0..<24).map(cells)
        )
    }

    private func cells(_ hour: Int) -> [HTML] {
        let name: HTML = "\(BusiestHours.clock(hour))"
        let numbers = hours.averages.enumerated().map { day, averages -> HTML in
            MetricTile.number(text(averages[hour]), link: links[day * 24 + hour])
        }
        return [name] + numbers
    }
}
