import CaseClient
import Testing
import Translations

@testable import CaseDesk

/// `test_lists.py` compares `CaseFilter.matches` with a real cluster.
@Suite struct ViewTests {
    @Test(arguments: [
        "mine", "waiting", "solved", "all-solved", "due", "help", "bin", "queue.support",
        "owner.eva", "find.ann%20berg", "customer.mailto%3Aann", "all;tag=a%3Bb%3Dc;sort=oldest",
    ])
    func anAddressNamesItsView(address: String) {
        #expect(DeskView(address)?.address == address)
    }

    @Test func choicesCannotWidenAViewToOtherCases() {
        let address = "mine;assignee=sam;status=deleted;priority=odd;sort=urgent;colour=red;tag"
        #expect(DeskView(address) == .mine)
        #expect(DeskView("nothing;tag=vip") == nil)
    }

    @Test func aCountIsReadAgainOnlyIfItMayHaveChanged() {
        let taken = WatchEvent.with {
            ($0.status, $0.owner, $0.queue) = (.open, "eva", "support")
            $0.before = .with { ($0.status, $0.queue) = (.new, "support") }
        }
        var answered = taken
        answered.before = nil
        func moved(by event: WatchEvent) -> [String] {
            ["mine", "waiting", "queue.support", "queue.support;tag=vip", "queue.billing;tag=vip"]
                .filter { DeskView($0)?.filter(for: "eva").mayBeMoved(by: event) == true }
        }
        #expect(moved(by: taken) == ["mine", "waiting", "queue.support;tag=vip"])
        #expect(moved(by: answered) == ["queue.support;tag=vip"])
    }

    @Test func ranksSortAsTheirNumbers() {
        let ranks = [Int64.min, -36, -1, 0, 35, 36, .max].map { Case.rank($0) }
        #expect(ranks == ranks.sorted() && Set(ranks).count == ranks.count)
    }

    @Test(arguments: [(0, 1), (4, 1), (5, 2), (9, 5), (21, 10), (401, 200)] as [(UInt64, UInt64)])
    func aChartsGridReachesItsHighestBar(highest: UInt64, step: UInt64) {
        let series = [Chart.Series(name: "", values: [highest])]
        let chart = Chart(
            t: .english,
            title: "",
            labelsTitle: "",
            labels: [("", "")],
            series: series
        )
        #expect(chart.step == step)
    }
}
