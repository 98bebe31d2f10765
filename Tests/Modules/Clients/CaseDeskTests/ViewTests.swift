import CaseClient
import Foundation
import TestTraits
import Testing
import Translations

@testable import CaseDesk

/// `CaseListTests` compares `CaseFilter.matches` with a real cluster.
@Suite(.short) struct ViewTests {
    @Test(arguments: [
        "mine", "unassigned", "resolved", "all-resolved", "due", "alerts", "trash", "queue.support",
        "view.Hot%20%2F%20now", "shared.A%2EB", "assignee.eva", "search.ann%20berg",
        "customer.mailto%3Aann", "all;tag=a%3Bb%3Dc;sort=oldest",
    ])
    func anAddressNamesItsView(address: String) {
        #expect(DeskView(address)?.address == address)
    }

    @Test func aRowSaysWhyTheCustomerWaitsAndSinceWhen() {
        var record = Case.with {
            ($0.status, $0.stage) = (.open, .toFollowUp)
            ($0.requester.name, $0.updatedAtMs) = ("Ann", 86_400_000)
            $0.lastMessage = .with {
                ($0.from, $0.createdAtMs) = ("eva", 1_000)
                $0.text = "Done <i>. See our terms"
            }
        }
        func row() -> String {
            CaseRow(record: record, t: .english, isForAssignee: true, now: Date()).html().text
        }
        #expect(row().contains(">eva: Done &lt;i&gt;. See our terms</p>"))
        #expect(!row().contains("unread") && row().contains("replied {} ago"))
        record.stage = .toAnswer
        #expect(!row().contains("Not delivered"), "only an AI agent has written")
        record.firstResponseAtMs = 1_000
        #expect(row().contains("Not delivered") && row().contains("unread"))
        record.isRejected = true
        #expect(row().contains("Solution rejected by Ann") && row().contains("unread"))
        record.lastMessage?.fromCustomer = true
        #expect(row().contains(#"datetime="1970-01-01T00:00:01Z" data-past="waiting {}""#))
    }

    @Test func choicesCannotWidenAViewToOtherCases() {
        let address = "mine;assignee=sam;status=deleted;priority=odd;sort=urgent;colour=red;tag"
        #expect(DeskView(address) == .mine)
        #expect(DeskView("nothing;tag=vip") == nil)
    }

    @Test func aCountIsReadAgainOnlyIfItMayHaveChanged() {
        let taken = WatchEvent.with {
            ($0.status, $0.assignee, $0.queue) = (.open, "eva", "support")
            $0.before = .with { ($0.status, $0.queue) = (.new, "support") }
        }
        var answered = taken
        answered.before = nil
        func moved(by event: WatchEvent) -> [String] {
            [
                "mine", "unassigned", "queue.support", "queue.support;tag=vip",
                "queue.billing;tag=vip",
            ]
            .filter { DeskView($0)?.filter(for: "eva").mayBeMoved(by: event) == true }
        }
        #expect(moved(by: taken) == ["mine", "unassigned", "queue.support;tag=vip"])
        #expect(moved(by: answered) == ["queue.support;tag=vip"])
    }

    @Test func ranksSortAsTheirNumbers() {
        let ranks = [Int64.min, -36, -1, 0, 35, 36, .max].map { Case.rank($0) }
        #expect(ranks == ranks.sorted() && Set(ranks).count == ranks.count)
    }
}
