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
            check(try sam.named("Overdue: 1", "a")["href"], is: "/dashboard/overdue")
            _ = try sam.named("SLA met: –", "a")
            try await sam.wait(for: "1", in: "#unassigned a.tally")
            check(try sam.named("In progress: 0", "a")["href"], is: "/desk/in-progress")

            try await sam.click("Reports")
            try await sam.click("Last week")
            check(try sam.find(".periods [aria-current]").text, is: "Last week")
            sam.see("UnassignedOpenPending or parked", in: "#breakdown thead")
            sam.see("The team is busiest on Tuesday, 10:00–11:00.", in: "#hours")
            sam.see("Billing5 hSlowest", in: "#breakdown tbody tr:first-child")

            let (download, stats) = (try await node.signIn("sam"), "stats --period last-week")
            for (section, options) in [
                "#breakdown": "--group-by queue", "#hours": "--busiest-hours",
                ".figures + p": "--total",
            ] {
                try await download.visit(require(sam.find("\(section) [download]")["href"]))
                let printed = try await node.runCtl("\(stats) --csv \(options)").output
                check(String(download.html.trimmingPrefix("\u{FEFF}")), is: printed)
            }
            let rows = try await node.ctl("\(stats) --group-by queue").items.map {
                $0.pick("queue", "created", "backlog", "sla_met_percent", "csat_percent")
            }
            check(rows, is: [["billing", 2, 1, 0, .null], ["default", 1, 0, .null, .null]])

            try await checkEveryCountAgainstItsList(on: sam, with: download)

            try await sam.click("Billing", in: "#breakdown")
            sam.see("Queue: Billing", in: ".scope")
            check(try sam.find(".figures dd:not(.soft)").text, is: "2")
            try await sam.press("Apply", ["Last day": "2020-01-01"])
            sam.see("The last day is before the first day.", in: "#field-to-error")
            try await node.ctl("stats --from 2026-02-30", refuses: "--from: Enter a date")
        }
    }

    @Test func overdueCasesAndThoseDueSoonHaveTheirOwnLists() async throws {
        try await withCentre { centre, node in
            try await node.set("time-zone", to: "Asia/Tokyo")
            for (queue, time) in ["late": "1m", "soon": "40m", "later": "5h"] {
                try await node.ctl("queue add \(queue) --sla-target 'first_response \(time)'")
            }
            var due = ""
            for queue in ["later", "soon", "late"] {
                let id = try await centre.create(["queue": .string(queue), "title": .string(queue)])
                due = try await centre.show(id)["response_due_at"].text
            }
            node.advance(by: .seconds(600))
            let sam = try await node.signIn("sam")
            try await sam.visit("/dashboard")
            check(try sam.named("1 due within an hour", "a")["href"], is: "/dashboard/due-soon")
            for (path, title) in [("due-soon", "soon"), ("overdue", "late")] {
                try await sam.visit("/dashboard/\(path)")
                sam.see([title], in: ".overdue b")
            }
            try await sam.visit(require(sam.find("[download]")["href"]))
            let hour = (try require(Int(due.dropFirst(11).prefix(2))) + 9) % 24
            check(sam.html, has: "\(hour):\(due.dropFirst(14).prefix(2)),late,")
            check(sam.html, lacks: "soon")
        }
    }

    @Test func anAgentGetsNoReports() async throws {
        try await withNode { node in
            try await node.add("eva")
            let eva = try await node.signIn("eva")
            eva.see(no: "Reports", in: "a")
            try await eva.visit("/reports", status: 403)
            for path in ["summary.csv", "cases?count=created", "cases.csv?count=created"] {
                try await eva.visit("/reports/\(path)", status: 403)
            }
        }
    }

    @Test func ratingsAndReviewsLeadToTheirCasesForThoseWhoMayReadThem() async throws {
        try await withNode { node in
            try await node.ctl("team add accounts")
            try await node.ctl("queue add billing --team accounts")
            let sam = try await node.add("sam", .supervisor)
            let (eva, ann) = try await (node.add("eva"), node.add("ann", .requester))
            try await node.add("rita", .reviewer)
            var ids: [String] = []
            for queue in ["default", "billing", "default"] {
                let create = "case create '=1+1 \(queue)' --requester ann --queue \(queue)"
                let id = try await node.ctl(create, as: sam)[0]["id"].text
                try await node.ctl("case resolve \(id) Done.", as: queue == "default" ? eva : sam)
                let survey = CaseOperation.rate(rating: 2, text: "Slow in \(queue).")
                try await ann.cases.execute(survey, on: require(CaseID(id)))
                ids.append(id)
            }
            try await node.ctl("case erase \(ids[2]) --yes", as: sam)
            let number = try await node.ctl("case show \(ids[0])", as: sam)[0]["number"]

            let desk = try await node.signIn("sam")
            try await desk.visit("/desk/all/\(ids[1])")
            desk.see(0, of: "#do-review")
            try await node.ctl("case review \(ids[1]) --rating 5", as: sam, refuses: "your own")
            try await desk.visit("/desk/all/\(ids[0])")
            try await desk.submit(["Remarks": "Well put."], in: "#do-review")
            try await desk.visit("/reports?by=agent")
            desk.see("Slow in billing.", in: "#ratings")
            desk.see("5.0 of 5", in: "#breakdown tr:has-text(eva)")
            let reviews = try await node.ctl("stats --cases reviews --agent eva", as: sam).items
            check(reviews.map { $0.pick("number", "comment") }, is: [[number, "Well put."]])
            check(
                try await node.ctl("stats --cases replies --agent eva", as: sam).items.count,
                is: 2
            )

            let rita = try await node.signIn("rita")
            try await rita.visit("/reports")
            check(rita.html, lacks: "Slow in billing.")
            try await rita.click("Show all ratings")
            rita.see("3 in total", in: "#total")
            for text in ["Slow in default.", "An erased case", "A case that you may not open"] {
                rita.see(text, in: "tbody")
            }
            check(rita.html, lacks: ids[1])
            try await rita.visit(require(rita.find("[download]")["href"]))
            check(rita.html, has: ",\"'=1+1 default\",resolved,")
            check(rita.html, lacks: "1+1 billing")
            check(rita.html, lacks: "Slow in billing.")
            try await node.ctl("stats --cases created", refuses: "supervisor")
            let admin = try await node.signIn("admin")
            try await admin.visit("/reports")
            check(admin.html, lacks: "/reports/cases")
        }
    }

    @Test func aLongListHasPagesAndOneFile() async throws {
        try await withCentre { centre, node in
            for _ in 0..<52 { try await centre.create() }
            let sam = try await node.signIn("sam")
            try await sam.visit("/reports/cases?count=created")
            var links = sam.all("tbody a").compactMap { $0["href"] }
            check(links.count, is: 50)
            try await sam.click("Older cases")
            links += sam.all("tbody a").compactMap { $0["href"] }
            check([links.count, Set(links).count], is: [52, 52])
            try await sam.visit(require(sam.find("[download]")["href"]))
            check(sam.html.split(separator: "\n").count, is: 53)
        }
    }

    /// Follows each link whose text is a count. In a single week, the hours' averages are counts too.
    private func checkEveryCountAgainstItsList(
        on report: Session,
        with other: Session
    ) async throws {
        var counts: [String: Int] = [:]
        for link in report.all("a[href^='/reports/cases?']") {
            guard let path = link["href"], let count = Int(link.text) else { continue }
            counts[path] = count
        }
        #expect(counts.count > 10)
        for (path, count) in counts {
            try await other.visit(path)
            other.see("\(count) in total", in: "#total")
            #expect(other.all("tbody a").count == count, "\(path)")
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
            "queue add billing --display-name Billing --sla-target 'first_response 1h'"
        )
        let sam = try await node.add("sam", .supervisor)
        var ids: [String] = []
        for queue in ["default", "billing", "billing"] {
            let create = "case create Help --requester-email ann@kund.example --queue \(queue)"
            ids += try await node.ctl(create, as: sam).texts("id")
        }
        try await node.ctl("case resolve \(ids[0]) Done.", as: sam)
        node.advance(by: .hours(5))
        try await node.ctl("case resolve \(ids[1]) Refunded.", as: sam)
        try await until("the third case is overdue") {
            try await node.ctl("case history \(ids[2])", as: sam).having("kind", "sla")
                .texts("new_value").contains("overdue")
        }
        node.advance(by: .days(7))
    }
}
