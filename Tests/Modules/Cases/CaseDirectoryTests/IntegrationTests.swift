import CaseAPI
import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct IntegrationTests {
    private var cluster = TestCluster.founded(shards: 2)
    private var positions: [UInt64]? { cluster.state.webhook("crm")?.progress.positions }

    init() {
        var webhook = WebhookRecord(
            name: "crm",
            url: "https://crm.example",
            user: "eva",
            secret: [7]
        )
        webhook.progress = .init(incarnation: 1, positions: [5, 5])
        cluster.must(.putUser(.agent("eva")), .put(webhook))
    }

    @Test mutating func positionsFallOnlyAfterARestore() throws {
        cluster.must(.advanceWebhook("crm", .init(incarnation: 1, positions: [9, 2])))
        cluster.must(.put(WebhookRecord(name: "crm", url: "https://new.example")))
        #expect(positions == [9, 5] && cluster.state.webhook("crm")?.secret == [7])
        cluster.must(
            .beginIncarnation(2),
            .advanceWebhook("crm", .init(incarnation: 2, positions: [7, 8]))
        )
        #expect(positions == [7, 5])
        #expect(try cluster.reloaded() == cluster.state)
    }

    @Test mutating func aLateReportDoesNotUndoASkip() {
        let failure = WebhookDelivery(eventID: "evt_1_1_6", attempt: 4, error: "no")
        let report = SystemCommand.advanceWebhook(
            "crm",
            .init(incarnation: 1, positions: [5, 5], failing: [failure])
        )
        cluster.must(report)
        #expect(cluster.state.webhookProblems.map(\.subject) == ["crm"])
        cluster.apply(.skipEvent("evt_1_0_6", webhook: "crm"))
        cluster.must(.skipEvent("evt_1_1_6", webhook: "crm"), report)
        #expect(positions == [5, 6] && cluster.state.webhookProblems.isEmpty)
    }

    @Test mutating func aSetAsideEventIsStoredOnceAndLeavesForGood() throws {
        let refused = WebhookDelivery(eventID: "evt_1_1_6", attempt: 3, error: "no")
        var report = WebhookProgress(incarnation: 1, positions: [5, 6])
        report.setAside = [refused]
        cluster.must(.advanceWebhook("crm", report), .advanceWebhook("crm", report))
        #expect(cluster.state.webhook("crm")?.progress.setAside == [refused])
        #expect(cluster.state.webhookProblems.map(\.kind) == [.webhookSetAside])
        #expect(try cluster.reloaded() == cluster.state)
        cluster.must(.skipEvent("evt_1_1_6", webhook: "crm"), .advanceWebhook("crm", report))
        #expect(positions == [5, 6] && cluster.state.webhookProblems.isEmpty)
    }

    @Test mutating func aRestoreDropsTheSetAsideEventsThatItHasLost() {
        var report = WebhookProgress(incarnation: 1, positions: [6, 6])
        report.setAside = ["evt_1_0_6", "evt_1_1_6"].map { WebhookDelivery(eventID: $0) }
        cluster.must(
            .advanceWebhook("crm", report),
            .beginIncarnation(2),
            .advanceWebhook("crm", .init(incarnation: 2, positions: [5, 6]))
        )
        #expect(cluster.state.webhook("crm")?.progress.setAside.map(\.eventID) == ["evt_1_1_6"])
    }

    @Test mutating func aWebhooksUserCannotBeRemoved() {
        cluster.apply(.removeUser(UserID("eva")))
        #expect(cluster.state.user(UserID("eva")) != nil)
        cluster.must(.remove(.webhook, "crm"), .removeUser(UserID("eva")))
    }

    @Test func aCustomerCannotRedirectTheCRMLink() {
        for template in [
            "javascript:{name}", "https://{company}.example/", "https://a.example{name}",
            "https://a.example/{age}", "https://a.example/{", "https://{name}@a.example/",
        ] {
            #expect(CRMLink(template) == nil, "\(template)")
        }
        let link = CRMLink("https://a.example/{name}?x")
        #expect(
            link?.url(of: .with { $0.name = "../Å&{name}" })
                == "https://a.example/..%2F%C3%85%26%7Bname%7D?x"
        )
        #expect(link?.url(of: .with { $0.name = ".." }) == nil && link?.url(of: Customer()) == nil)
    }
}
