import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// A restored shard shuts out the customers whom its latest state has shut out.
@Suite(.short) struct RestoredAccessTests {
    private let toLee = CaseAction.update(FieldUpdate(requesterEmail: "lee@example.org"))

    /// Returns a shard with one case of Kim's, after `actions` of a supervisor.
    private func shard(after actions: [CaseAction]) throws -> (ShardFixture, CaseID) {
        let shard = try ShardFixture()
        let id = try shard.succeed(People.mail, newCase()).id
        for action in actions { try shard.succeed(People.boss, action, on: id) }
        return (shard, id)
    }

    private func limit(
        _ restored: ShardFixture,
        by latest: ShardFixture,
        keepsCustomers: Bool = false
    ) throws -> [CaseNumber] {
        let limited = try restored.store.limit(
            by: latest.read { try $0.customerAccess(ofCasesChangedSince: noon) },
            keepsCustomers: keepsCustomers,
            note: { $0 == .customer(later: "lee@example.org") ? "Lee" : "\($0)" },
            salt: { Array(repeating: 1, count: CaseLimits.saltBytes) }
        )
        try restored.reopen()
        return limited.withoutCustomer
    }

    @Test(arguments: [CaseStatus.new, .open, .resolved, .closed, .archived, .deleted])
    func aCaseThatGotAnotherCustomerOpensToNeither(status: CaseStatus) throws {
        let actions: [CaseAction] =
            switch status {
            case .open: [.sendLater(text: "Soon.", sendAt: noon + .days(1), resolves: false)]
            case .resolved: [.resolve(note: "", message: "Done.")]
            case .closed, .archived: [.close(notes: "Done.")]
            case .deleted: [.delete(reason: "twice")]
            default: []
            }
        let (restored, id) = try shard(after: actions)
        if status == .archived {
            restored.log.now = noon + .days(1)
            try restored.archive(before: restored.log.now)
        }
        let numbers = try limit(restored, by: shard(after: [toLee]).0)

        let record = try restored.record(id)
        #expect(numbers == [record.number] && record.status == status)
        #expect(record.requester == Requester(identity: record.requester.identity))
        #expect(record.requester.identity.isAnonymous && !record.reachesCustomer)
        #expect(!CaseMachine.maySee(People.kim, record) && !CaseMachine.maySee(People.lee, record))
        #expect(record.schedule?.holdReason == (status == .open ? .newRecipient : nil))
        let events = try restored.read { try $0.entries(of: id, limit: 100, includeStaff: true) }
            .map(\.event)
        #expect(events.contains(.noteAdded(text: "Lee", interaction: nil)))
        #expect(try restored.verifiedVersions(of: id) == Int(record.version))
    }

    @Test func addressesThatWereRemovedStayRemoved() throws {
        func mark(_ name: String, _ kind: SenderKind) -> CaseAction {
            .markSender(Sender(email: "\(name)@example.org", kind: kind))
        }
        let marks = [
            mark("kept", .participant), mark("gone", .participant), mark("own", .customer),
        ]
        let (restored, id) = try shard(after: marks)
        let later = [mark("gone", .other), mark("own", .other), mark("new", .participant)]
        #expect(try limit(restored, by: shard(after: marks + later).0) == [])
        let record = try restored.record(id)
        #expect(record.cc == ["kept@example.org"] && record.senders.map(\.email) == record.cc)
        #expect(CaseMachine.maySee(People.kim, record))
    }

    @Test func otherCasesStayAsTheyWere() throws {
        let toKim = CaseAction.update(FieldUpdate(requesterEmail: "kim@example.org"))
        let erasure = CaseAction.erase(reason: "asked for")
        let copy = CaseAction.markSender(Sender(email: "bo@example.org", kind: .participant))
        let close = CaseAction.close(notes: "Done.")
        let rows: [(then: [CaseAction], later: [CaseAction], keepsCustomers: Bool)] = [
            ([], [.note("Seen.")], false),
            ([], [toLee, toKim], false),
            ([toLee], [toLee, close], false),
            ([copy], [copy, toLee], true),
            // The erasure may be undone on purpose, or repeated already.
            ([], [close, erasure], false),
            ([erasure], [toLee], false),
        ]
        for row in rows {
            let (restored, id) = try shard(after: row.then)
            let (before, latest) = (try restored.record(id), try shard(after: row.later).0)
            #expect(try limit(restored, by: latest, keepsCustomers: row.keepsCustomers) == [])
            #expect(try restored.record(id) == before)
        }
    }
}
