import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

/// Tests the directory's audit chain.
@Suite(.short) struct AuditEventTests {
    private func changes(_ cluster: TestCluster) throws -> [AuditEventRecord] {
        try cluster.rows.filter { $0.key.kind == AuditEventRecord.recordKind }
            .sorted { $0.key.key < $1.key.key }
            .map { try AuditEventRecord(record: $0.value) }
    }

    @Test func eachChangeByAUserAddsAnAuditEntry() throws {
        var cluster = TestCluster.founded()
        let queue = WorkQueue(id: QueueID("billing"), team: TeamID("default"))
        var louder = queue
        louder.signature = "Billing"
        cluster.ask(.put(queue), key: "1")
        cluster.ask(.put(queue), key: "2")  // Changes nothing.
        cluster.ask(.put(louder), key: "3")
        cluster.ask(.setSettings([NamedValue("time-zone", "Europe/Stockholm")]), key: "4")
        cluster.ask(.remove(queue.id), key: "5")
        // Changes that the cluster makes itself are not audited.
        cluster.must(.put(TeamRecord(id: TeamID("a"))))
        let found = try changes(cluster)
        #expect(found.map(\.number) == [1, 2, 3, 4])
        #expect(found.map(\.subject) == [.queue, .queue, .settings, .queue])
        #expect(found.allSatisfy { $0.by == TestCluster.admin && $0.role == .admin })
        #expect(found[0].before == nil && found[3].after == nil)
        guard case .queue(let removed) = try found[3].content.before else {
            Issue.record("the removed queue is not there")
            return
        }
        #expect(removed == louder)
        let last = cluster.state.lastChange
        #expect(
            AuditEventRecord.firstBroken(in: found, count: last.number, head: last.hash) == nil
        )
        var forged = found
        forged[1].by = UserID("somebody")
        #expect(
            AuditEventRecord.firstBroken(in: forged, count: last.number, head: last.hash) == 3
        )
        #expect(
            AuditEventRecord.firstBroken(
                in: found.dropLast(),
                count: last.number,
                head: last.hash
            )
                == 4
        )
        #expect(try cluster.reloaded() == cluster.state)
    }

    /// The audit chain must hold no customer data, so that an erasure has nothing to remove there.
    @Test func aNewPasswordIsAuditedButNotKept() throws {
        var cluster = TestCluster.founded()
        var mailbox = MailboxRecord(email: "help@example.com", connectedAt: .zero)
        for password in ["sesame 1", "sesame 2"] {
            mailbox.secret = Array(password.utf8)
            cluster.ask(
                .putMailbox(mailbox, queue: QueueID("default")),
                key: String(password.suffix(1))
            )
        }
        let found = try changes(cluster)
        #expect(found.map(\.subject) == [.mailbox, .mailbox])
        #expect(found.allSatisfy { $0.encodedBytes.firstRange(of: Array("sesame".utf8)) == nil })
    }

    @Test func auditChainHoldsNoCustomerData() throws {
        var cluster = TestCluster.founded()
        cluster.ask(.putUser(.requester("kund", contacts: ["k@example.com"])), key: "1")
        let token = NewToken(
            id: "t",
            secretHash: TestCluster.hash("t"),
            user: UserID("kund")
        )
        cluster.ask(.issueToken(token), key: "2")
        let found = try changes(cluster)
        #expect(found.map(\.subject) == [.user, .token])
        #expect(found.allSatisfy { $0.name.isEmpty && $0.before == nil && $0.after == nil })
    }

    /// A removed user's name cannot be given to a new user, but the removed user can be restored.
    @Test func removedUserCanBeRestored() throws {
        var cluster = TestCluster.founded()
        let anna = UserRecord.agent("anna", teams: ["default"])
        cluster.must(.putUser(anna), .removeUser(anna.id))
        let stranger = cluster.ask(.putUser(anna), key: "1")
        guard case .refused(.invalid("user.name", _)) = stranger else {
            Issue.record("\(stranger)")
            return
        }
        let back = cluster.ask(.putUser(anna), key: "2", condition: .wasRemoved)
        guard case .accepted = back else {
            Issue.record("\(back)")
            return
        }
        #expect(cluster.state.user(anna.id) == anna)
        #expect(try cluster.reloaded() == cluster.state)
        let again = cluster.ask(.putUser(anna), key: "3", condition: .wasRemoved)
        #expect(again == .refused(.notFound(field: "name", id: "anna")))
    }

    @Test func settingsChangeOnlyWhileTheyHaveTheValuesThatWereRead() {
        var cluster = TestCluster.founded()
        let read = SystemCondition.settings(SettingValues(values: [NamedValue("company-name", "")]))
        cluster.ask(.setSettings([NamedValue("company-name", "First")]), key: "1", condition: read)
        let late = cluster.ask(
            .setSettings([NamedValue("company-name", "Second")]),
            key: "2",
            condition: read
        )
        #expect(late == .refused(.directoryChanged(current: cluster.state.directoryVersion)))
        #expect(cluster.state.settings.companyName == "First")
    }

    @Test func oldestAuditEntriesAreDropped() throws {
        var cluster = TestCluster.founded()
        cluster.state.meta.changes = UInt64(SystemLimits.changesKept)
        let key = SystemRecord.changeKey(1)
        cluster.rows[key] = []
        cluster.ask(.put(TeamRecord(id: TeamID("a"))), key: "1")
        #expect(cluster.rows[key] == nil)
    }
}
