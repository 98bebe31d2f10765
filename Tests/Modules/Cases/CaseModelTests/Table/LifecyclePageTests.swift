import Foundation
import TestSupport
import TestTraits
import Testing

@Suite(.short) struct LifecyclePageTests {
    @Test func guideShowsTheCurrentTransitionTable() throws {
        let path = "Deploy/Guide/lifecycle.md"
        let page = try LifecyclePage.markdown()
        if ProcessInfo.processInfo.environment["CASECLUSTER_REWRITE"] == "1" {
            try page.write(toFile: Checkout.path(path), atomically: true, encoding: .utf8)
        }
        let isCurrent = try Checkout.text(path) == page
        #expect(
            isCurrent,
            """
            \(path) is out of date. Rewrite it with:
            CASECLUSTER_REWRITE=1 Deploy/Scripts/check CaseModel --filter LifecyclePageTests
            """
        )
    }
}
