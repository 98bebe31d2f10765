import CaseClient
import Foundation
import Primitives
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct CaseListTests {
    private static let views = [
        "mine", "unassigned", "all", "due", "alerts", "trash", "resolved", "assignee.eva",
        "queue.phones",
        "all;sort=newest", "all;tag=vip;sort=oldest",
        "all;priority=urgent;sort=updated", "all;channel=email", "queue.support;status=pending",
        "all;queue=support;assignee=eva",
    ]
    private static let changes: [CaseOperation] = [
        .assignToMe, .assignToMe, .reply("Which?"), .reply("Soon.", keepOpen: true), .park(),
        .escalate(to: .supervisor), .addTag("vip"), .update(.with { $0.priority = .urgent }),
        .transfer(toQueue: "phones"), .resolve(message: "Done."), .close(notes: "Gone."),
        .delete(),
    ]

    /// The rank of each row in each view, and the sidebar's counts.
    private struct Lists: Equatable {
        var ranks: [String: [String: String]] = [:]
        var counts: [String: String] = [:]

        init(readBy session: Session) async throws {
            for view in views {
                try await session.visit("/desk/\(view)")
                ranks[view] = [:]
                for row in session.all("#cases li[id]") {
                    ranks[view]?[row["id"] ?? ""] = row["data-rank"]
                }
                if view == "all" { readCounts(in: session.html) }
            }
        }

        func applying(_ events: String) -> Lists {
            var lists = self
            for event in events.matches(of: /event: case\ndata: (.*)\ndata: <li id="(case-\w+)"/) {
                let pairs = event.1.split(separator: " ").map {
                    $0.split(separator: ":").map(String.init)
                }
                for view in views {
                    lists.ranks[view]?[String(event.2)] =
                        pairs.first { $0.first == view }?.dropFirst().first
                }
            }
            lists.readCounts(in: events)
            return lists
        }

        private mutating func readCounts(in text: String) {
            for count in text.matches(of: /id="count-([^"]+)">(\d+)/) {
                counts[String(count.1)] = String(count.2)
            }
        }
    }

    @Test(arguments: Seeds.scaled(1...2))
    func theStreamPlacesEachCaseAsTheClusterListsIt(seed: UInt64) async throws {
        try await withOffice { office, node in
            var chance = SeededGenerator(seed: seed)
            try await node.ctl(
                "queue add phones --team support --sla-target 'first_response 1h' --alert-when-overdue --supervisor sam"
            )
            let sam = try await node.signIn("sam")
            let (stream, before) = try await (sam.follow(Self.views), Lists(readBy: sam))
            var cases = office.cases
            for number in 0..<8 {
                let priority = ["low", "normal", "high", "urgent"][number % 4]
                let queue = number % 3 == 1 ? "phones" : "support"
                cases += try await node.ctl(
                    "case create Hum --requester-email kim@kund.example --queue \(queue) --priority \(priority)",
                    as: office.sam
                ).texts("id")
            }
            for _ in 0..<50 {
                let change = try require(Self.changes.randomElement(using: &chance))
                let id = try require(cases.randomElement(using: &chance))
                let caller = Bool.random(using: &chance) ? office.eva : office.sam
                do throws(CaseClientError) {
                    try await caller.cases.execute(change, on: CaseID(checking: id))
                } catch {
                    // Some of the random changes are not allowed, or change nothing.
                    check(error.refused || error.code == .invalidArgument, "\(error)")
                }
            }
            let last = try await office.mail("The last")
            try await until("the last case's event") { stream.text.contains("case-\(last)") }
            // A timer raises alerts, so a change may still follow the last command.
            var (fresh, live) = (before, before)
            defer { check(live, is: fresh) }
            try await until("the events lead to the fresh pages") { () -> Bool in
                (fresh, live) = (try await Lists(readBy: sam), before.applying(stream.text))
                return live == fresh
            }
            check(live.ranks.values.count { !$0.isEmpty } >= 10, "too many views are empty")
            // Pages sort their rows by the desk's ranks, and the cluster cuts them by its own order.
            for (view, order) in [
                ("all", "work"), ("all;sort=newest", "newest"), ("all;sort=updated", "updated"),
                ("due", "due"),
            ] {
                let ids = try await node.ctl("case list --order \(order)", as: office.sam).texts(
                    "id"
                )
                try await sam.visit("/desk/\(view)")
                check(
                    sam.all("#cases li[id]").compactMap { $0["id"] },
                    is: ids.map { "case-\($0)" }
                )
            }
        }
    }

    @Test func anOpenCaseKeepsItsListsOrderAndFilter() async throws {
        try await withOffice { office, node in
            var ids: [String] = []
            for title in ["Plain", "Answered", "Asked", "Burning"] {
                ids.append(try await office.open(title))
            }
            try await node.ctl("case reply \(ids[1]) --text Soon. --keep-open", as: office.eva)
            try await node.ctl("case reply \(ids[2]) --text Which?", as: office.eva)
            try await node.ctl("case update \(ids[3]) --priority urgent", as: office.eva)
            let eva = try await node.signIn("eva")
            eva.see("Urgent first", in: "#cases summary")
            try await eva.click("Oldest first")
            try await eva.press("Apply", ["Status": "open"])
            try await eva.click("Plain", in: "#cases")
            eva.see(["Plain", "Answered", "Burning"], in: "#cases li b")
            check(eva.address, is: "/desk/mine;status=open;sort=oldest/\(ids[0])")
        }
    }
}
