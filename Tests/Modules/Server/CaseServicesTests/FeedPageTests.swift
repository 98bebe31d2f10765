import CaseAPI
import CaseStore
import TestTraits
import Testing

@testable import CaseServices

/// Tests how a replica's feed page is turned into events or an error for a watcher.
@Suite(.short) struct FeedPageTests {
    /// Goal: a watcher that resumes on a replica that is behind its resume token waits instead of
    /// getting an error.
    @Test func aReplicaThatLagsIsWaitedFor() throws {
        #expect(try FeedPage.ahead(last: 3).deliverable().isEmpty)
        #expect(try FeedPage.items([]).deliverable().isEmpty)
    }

    @Test func expiredFeedPositionThrows() {
        #expect(throws: WireError.self) { _ = try FeedPage.tooOld(last: 9).deliverable() }
    }
}
