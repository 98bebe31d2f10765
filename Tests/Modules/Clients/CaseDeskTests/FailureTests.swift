import CaseClient
import Foundation
import TestTraits
import Testing
import Translations
import WebPages

@testable import CaseDesk

/// Tests what staff and customers see while a part of the system fails.
@Suite(.short) struct FailureTests {
    @Test(arguments: [("", "/my"), ("2FC0G45S0600J", "/my/2FC0G45S0600J")])
    func aCustomersErrorPageLeadsBackToTheirCases(onlyCase: String, path: String) {
        let ann = User.with { ($0.name, $0.role, $0.onlyCase) = ("ann", .requester, onlyCase) }
        let error = CaseClientError(code: .unavailable, kind: "bucket-unavailable", message: "")
        let page = ErrorPage.html(error, in: CustomerFrame(t: .english, reader: ann)).text
        #expect(page.contains(#"href="\#(path)">Go back"#))
    }

    @Test func problemsWithTheSameHeadlineShareARow() {
        let eva = User.with { ($0.name, $0.role) = ("eva", .agent) }
        let problems = [
            Problem(kind: .backup, reason: "it is late"), Problem(kind: .nodeDown, node: 2),
            Problem(kind: .backup, reason: "the drill failed"), Problem(kind: .nodeDown, node: 3),
        ]
        let session = Session(token: "", me: eva, t: .english, now: Date())
        let banner = ProblemBanner.html(problems, session).text
        #expect(banner.ranges(of: "<li>").count == 3)
        #expect(banner.contains("it is late; the drill failed"))
    }
}
