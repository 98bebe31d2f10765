import CaseClient
import Foundation
import ProcessSupport
import TestTraits
import Testing

@Suite(.short) struct ReportTests {
    @Test func aSupervisorFindsLastWeeksSlowestQueueAndTheBusiestHour() async throws {
        try await withNode { node in
            try await workLastTuesday(node)
            let sam = try await node.signIn("sam")
            try await sam.click("Dashboard")
            try await sam.wait(for: "No first response · Unassigned", in: ".overdue")
            check(try sam.named("Overdue: 1", "a")["href"], is: "/desk/due")
            _ = try sam.named("SLA met: –", "a")

            try await sam.click("Reports")
            try await sam.click("Last week")
            check(try sam.find(".periods [aria-current]").text, is: "Last week")
            sam.see("Slowest to resolve: Billing", in: ".findings")
            sam.see("Last week", in: ".findings li:first-child")
            sam.see("UnassignedOpenPending or parked", in: "#breakdown thead")
            sam.see("The team is busiest on Tuesday, 10:00–11:00.", in: ".findings")
            sam.see("Billing5 hSlowest", in: "#breakdown tbody tr:first-child")

            let (download, stats) = (try await node.signIn("sam"), "stats --period last-week")
            for (section, options) in [
                "#breakdown": "--by queue", "#hours": "--busiest-hours", ".figures + p": "--total",
            ] {
                try await download.visit(require(sam.find("\(section) [download]")["href"]))
                let printed = try await node.runCtl("\(stats) --csv \(options)").output
                check(String(download.html.trimmingPrefix("\u{FEFF}")), is: printed)
            }
            let rows = try await node.ctl("\(stats) --by queue").items.map {
                $0.pick("queue", "created", "backlog", "sla_met_percent", "csat_percent")
            }
            check(rows, is: [["billing", 2, 1, 0, .null], ["default", 1, 0, .null, .null]])

            try await sam.click("Billing", in: "#breakdown")
            sam.see("Queue: Billing", in: ".scope")
            check(try sam.find(".figures dd:not(.soft)").text, is: "2")
            try await sam.press("Apply", ["Last day": "2020-01-01"])
            sam.see("The last day is before the first day.", in: "#field-to-error")
            try await node.ctl("stats --from 2026-02-30", refuses: "--from: Enter a date")
        }
    }

    @Test func anAgentGetsNoReports() async throws {
        try await withNode { node in
            try await node.add("eva")
            let eva = try await node.signIn("eva")
            eva.see(no: "Reports", in: "a")
            try await eva.visit("/reports", status: 403)
            try await eva.visit("/reports/summary.csv", status: 403)
        }
    }

    /// Three cases come on a Tuesday at 10:10. One is resolved at once, and one after five hours.
    private func workLastTuesday(_ node: TestNode) async throws {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        let tuesday = calendar.nextDate(
            after: node.now,
            matching: DateComponents(hour: 10, minute: 10, weekday: 3),
            matchingPolicy: .strict
        )
        node.advance(by: .seconds(try require(tuesday).timeIntervalSince(node.now)))
        try await node.ctl(
            "queue add billing --display-name Billing --service-level 'first-answer 1h'"
        )
        let sam = try await node.add("sam", .supervisor)
        var ids: [String] = []
        for queue in ["default", "billing", "billing"] {
            let create = "case create Help --requester-address ann@kund.example --queue \(queue)"
            ids += try await node.ctl(create, as: sam).texts("id")
        }
        try await node.ctl("case resolve \(ids[0]) Done.", as: sam)
        node.advance(by: .hours(5))
        try await node.ctl("case resolve \(ids[1]) Refunded.", as: sam)
        // A missed target counts on the day on which its timer fires.
        try await until("the third case is overdue") {
            try await node.ctl("case history \(ids[2])", as: sam).having("field", "service-level")
                .texts("to").contains("late")
        }
        node.advance(by: .days(7))
    }
}
