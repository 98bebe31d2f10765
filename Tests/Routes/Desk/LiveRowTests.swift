import CaseClient
import Foundation
import TestTraits
import Testing

@testable import CaseDesk

@Suite(.short) struct LiveRowTests {
    /// The stream has begun no read, as when the cache still had the case at that moment.
    @Test func aChangeReachesTheDeskAlthoughTheCacheHasDroppedItsCase() async throws {
        try await withOffice { office, node in
            // The first case is urgent, so its alert may change it at any moment.
            let record = try await office.sam.cases.get(CaseID(checking: office.cases[1]))
            let token = try await node.admin.directory.issueToken(for: "sam").secret
            let me = User.with { ($0.name, $0.role) = ("sam", .supervisor) }
            let event = WatchEvent.with {
                ($0.idText, $0.version) = (record.idText, record.version)
            }
            let row = try await LiveRows(office.sam).row(
                of: event,
                nil,
                in: [],
                .init(token: token, me: me, t: .english, now: Date())
            )
            check(row != nil, "the row is sent")
        }
    }
}
