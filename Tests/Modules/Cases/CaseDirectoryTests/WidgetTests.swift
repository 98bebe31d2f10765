import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

@Suite(.short) struct WidgetTests {
    private var cluster = TestCluster.founded()

    @Test mutating func aWidgetIsStoredInCanonicalFormAndKeepsItsKey() throws {
        var widget = WidgetRecord(Widget(name: "shop"), signingKey: [7])
        cluster.must(.put(widget))
        widget.definition.sites = [
            "Shop.Example.com/cart", "https://shop.example.com:443", "http://localhost:8080",
            "*.example.org",
        ]
        widget.signingKey = []
        cluster.must(.put(widget))
        let stored = try #require(try cluster.reloaded().widget("shop"))
        #expect(
            stored.definition.sites == [
                "http://localhost:8080", "https://*.example.org", "https://shop.example.com",
            ]
        )
        #expect(stored.queue == QueueID("default"))
        #expect(stored.signingKey == [7] && stored.withoutSecrets.signingKey.isEmpty)
    }

    /// Pages and the header `Content-Security-Policy` repeat these values.
    @Test(arguments: [
        ("name", "a/b"), ("name", "Shop"), ("name", ""), ("sites", "*"), ("sites", "*.com"),
        ("sites", "https:"), ("sites", ""), ("sites", "a.example; script-src *"),
        ("sites", "a.example b.example"), ("sites", "ftp://a.example"),
        ("sites", "a.example:99999"),
        ("sites", "eve@a.example"),
        ("privacy_link", "javascript:alert(1)"),
    ])
    mutating func aValueThatCouldChangeAPageIsRefused(field: String, value: String) {
        var widget = WidgetRecord(Widget(name: "shop"))
        switch field {
        case "name": widget.definition.name = value
        case "sites": widget.definition.sites = [value]
        default: widget.definition.privacyLink = value
        }
        guard case .refused(.invalid("widget.\(field)", _)) = cluster.apply(.put(widget))
        else {
            Issue.record("the value was not refused for its field")
            return
        }
    }

    @Test mutating func aWidgetsQueueCannotBeRemoved() {
        let queue = WorkQueue(id: QueueID("sales"), team: TeamID("default"))
        cluster.must(.put(queue), .put(WidgetRecord(Widget(name: "shop", queue: "sales"))))
        let refused = cluster.apply(.remove(queue.id))
        #expect(refused == .refused(.inUse(field: "name", id: "sales", by: "widget shop")))
        cluster.must(.remove(.widget, "shop"), .remove(queue.id))
    }
}
