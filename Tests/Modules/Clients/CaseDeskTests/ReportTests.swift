import CaseClient
import CaseLabels
import TestTraits
import Testing
import Translations
import WebPages

@testable import CaseDesk

@Suite(.short) struct ReportTests {
    private func address(_ query: [String: String]) throws -> (ReportAddress, Form) {
        var form = Form(.english, FormValues(query))
        let address = ReportAddress(&form, today: try #require(ReportDay("2028-03-01")))
        return (address, form)
    }

    @Test(arguments: [
        (ReportPeriod.today, "2028-03-01", "2028-03-01...2028-03-01", "2028-02-29...2028-02-29"),
        (.yesterday, "2027-01-01", "2026-12-31...2026-12-31", "2026-12-30...2026-12-30"),
        (.thisWeek, "2026-12-22", "2026-12-21...2026-12-22", "2026-12-14...2026-12-15"),
        (.lastWeek, "2026-12-27", "2026-12-14...2026-12-20", "2026-12-07...2026-12-13"),
        (.lastWeek, "2026-12-28", "2026-12-21...2026-12-27", "2026-12-14...2026-12-20"),
        (.last30Days, "2026-12-30", "2026-12-01...2026-12-30", "2026-11-01...2026-11-30"),
        (.thisMonth, "2026-12-22", "2026-12-01...2026-12-22", "2026-11-01...2026-11-22"),
        (.thisMonth, "2027-03-31", "2027-03-01...2027-03-31", "2027-02-01...2027-02-28"),
        (.lastMonth, "2028-03-31", "2028-02-01...2028-02-29", "2028-01-01...2028-01-31"),
        (.last12Months, "2026-03-31", "2025-04-01...2026-03-31", "2024-04-01...2025-03-31"),
    ])
    func namedPeriodsFollowTheCalendar(
        period: ReportPeriod,
        today: String,
        days: String,
        previous: String
    ) throws {
        let found = period.days(today: try #require(ReportDay(today)))
        #expect("\(found)" == days)
        #expect(ReportPeriod.previous(to: found, named: period)?.description == previous)
    }

    @Test(arguments: [
        ("2027-02-29", "", "from"), ("1 March", "", "from"), ("", "2028-01-01", "from"),
        ("2028-01-01", "2028-13-01", "to"), ("2028-02-02", "2028-02-01", "to"),
        ("2028-03-02", "2028-03-09", "from"), ("2018-01-26", "", "from"),
        ("0001-01-01", "", "from"),
    ])
    func badDatesAreRefusedAtTheirField(from: String, to: String, field: String) throws {
        #expect(Array(try address(["from": from, "to": to]).1.errors.keys) == [field])
    }

    @Test func aFilteredPeriodKeepsItsNameUnlessItsDatesChange() throws {
        var query = [
            "period": "yesterday", "from": "2028-02-29", "to": "2028-02-29", "tag": "a&b",
            "by": "tag",
        ]
        #expect(try address(query).0.path == "/reports?period=yesterday&by=queue&tag=a%26b")
        query["to"] = "2030-01-01"
        #expect(
            try address(query).0.path == "/reports?from=2028-02-29&to=2028-03-01&by=queue&tag=a%26b"
        )
    }

    @Test func timesAndSharesOfNoCasesAreNotZero() {
        for metric in Metric.allCases {
            #expect(metric.text(in: Metrics(), .english) == (metric.unit == .count ? "0" : "–"))
        }
    }

    @Test(arguments: [
        (MetricUnit.seconds, 59.4, "59 s"), (.seconds, 3_590, "1 h"),
        (.seconds, 7_140, "1 h 59 min"),
        (.seconds, 86_399, "1 d"), (.seconds, 100_000, "1 d 4 h"), (.percent, 99.9, "99%"),
        (.percent, 100, "100%"), (.percent, 0.1, "1%"), (.rating, 4.25, "4.3 of 5"),
    ])
    func roundingHidesNothingThatMatters(unit: MetricUnit, value: Double, text: String) {
        #expect(unit.text(value, .english) == text)
    }

    @Test func anAgentsReportHasNoCountOfCreatedCases() {
        let total = CaseReport().attributed(to: .with { $0.agent = "eva" }).total
        #expect([Metric.created, .resolved].map { $0.value(in: total) } == [nil, 0])
    }

    @Test func csvHasPlainNumbersAndNoFormulas() {
        let rows = ["=1+1", " @x", "a,\"b\"", "vip"].map { tag in
            Metrics.with { ($0.tag, $0.resolved, $0.firstContactResolutions) = (tag, 3, 1) }
        }
        let text = ReportCSV.table(
            rows,
            keys: [.group(.tag)],
            metrics: [.resolved, .firstContact, .csat]
        )
        #expect(
            text == #"""
                tag,resolved,first_contact_resolution_percent,csat_percent
                "'=1+1",3,33.33,
                "' @x",3,33.33,
                "a,""b""",3,33.33,
                vip,3,33.33,

                """#
        )
    }

    @Test func eachPointOfASeriesOpensItsOwnTime() throws {
        var form = Form(.english, FormValues(["from": "2026-10-20", "to": "2026-10-28"]))
        let scope = CountScope(&form, today: try #require(ReportDay("2026-12-01")))
        var report = CaseReport()
        (report.firstDay, report.lastDay) = ("2026-10-20", "2026-10-28")
        report.interval = .week
        report.series = ["2026-10-20", "2026-10-26"].map { day in Metrics.with { $0.day = day } }
        let weeks: [String] = scope.points(of: report).map { "\($0.report.days)" }
        #expect(weeks == ["2026-10-20...2026-10-25", "2026-10-26...2026-10-28"])
        report.interval = .hour
        report.series = [UInt32(1), 2, 2, 3].map { hour in
            Metrics.with { ($0.day, $0.hour) = ("2026-10-25", hour) }
        }
        let hours = scope.points(of: report)
        #expect(hours.map(\.part.occurrence) == [0, 1, 2, 0])
        #expect(hours[2].path(.created).hasSuffix("to=2026-10-25&by=queue&hour=2&occurrence=2"))
    }

    @Test func aWeekdayIsNotBusiestBecauseThePeriodHasItTwice() {
        var report = CaseReport()
        (report.firstDay, report.lastDay) = ("2026-12-14", "2026-12-21")
        report.busiestHours = Array(repeating: 0, count: 168)
        #expect(BusiestHours(report).sentence(.english) == nil)
        (report.busiestHours[9], report.busiestHours[24 + 14]) = (10, 6)
        #expect(
            BusiestHours(report).sentence(.english)
                == "The team is busiest on Tuesday, 14:00–15:00."
        )
    }

    @Test(arguments: [
        (MetricUnit.count, 0.0, "0 1"), (.count, 9, "0 2 4 6 8 10"),
        (.count, 401, "0 100 200 300 400 500"),
        (.seconds, 10_000, "0 h 1 h 2 h 3 h"), (.percent, 3, "0% 25% 50% 75% 100%"),
    ])
    func aChartsAxisReachesItsHighestValue(unit: MetricUnit, highest: Double, labels: String) {
        let axis = ChartAxis(unit, highest: highest)
        #expect(axis.marks.map { axis.label($0, .english) }.joined(separator: " ") == labels)
    }

    @Test func aLineBreaksWhereNothingWasMeasured() {
        let chart = Chart(
            t: .english,
            id: "",
            title: "",
            labelsTitle: "",
            labels: Array(repeating: ("", ""), count: 4),
            series: [.init(name: "", values: [0, 100, nil, 100])],
            unit: .percent,
            hasLines: true
        )
        #expect(chart.html.text.contains(#"d="M1 160L3 8M7 8""#))
    }
}
