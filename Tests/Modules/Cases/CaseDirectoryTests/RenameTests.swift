import CaseModel
import DirectorySupport
import Primitives
import TestTraits
import Testing

@testable import CaseDirectory

/// Tests that a put with a former name moves the whole row and its references, or nothing.
@Suite(.short) struct RenameTests {
    private var cluster = TestCluster.founded()

    private func trigger(_ name: String, sends reply: String = "") -> Trigger {
        Trigger(name: name, words: ["lamp"], addTags: ["t"], savedReply: reply)
    }

    private func changes() throws -> [AuditEventRecord] {
        try cluster.rows.filter { $0.key.kind == AuditEventRecord.recordKind }
            .sorted { $0.key.key < $1.key.key }
            .map { try AuditEventRecord(record: $0.value) }
    }

    @Test mutating func triggersFollowTheirSavedReplyAndTheLogHasOneEvent() throws {
        let (old, new) = (SavedReply(name: "A", text: "Hi"), SavedReply(name: "B", text: "Hi"))
        cluster.must(.put(old), .put(trigger("t", sends: "A")))
        let version = cluster.state.directoryVersion
        #expect(cluster.ask(.put(new, renaming: "A"), key: "1").refusal == nil)
        let state = try cluster.reloaded()
        #expect(state == cluster.state && state.directoryVersion > version)
        #expect(state.all(SavedReply.self) == [new])
        #expect(state.item(Trigger.self, named: "t")?.savedReply == "B")
        let log = try changes()
        let content = try #require(log.first).content
        #expect(log.map(\.name) == ["B"])
        #expect(content.before == old.record && content.after == new.record)
    }

    @Test mutating func aRefusedRenameChangesNothing() throws {
        let replies = ["A", "B"].map { SavedReply(name: $0, text: "Hi") }
        cluster.must(.put(replies[0]), .put(replies[1]), .put(trigger("t", sends: "A")))
        let before = cluster.state
        let refusals: [(SystemCommand, SystemRefusal)] = [
            (.put(replies[1], renaming: "A"), .exists(field: "saved_reply.name", id: "B")),
            (.put(replies[1], renaming: "X"), .notFound(field: "rename_from", id: "X")),
            (
                .put(SavedReply(name: "C", text: "Hi", queue: "none"), renaming: "A"),
                .unknown("queue", field: "saved_reply.queue")
            ),
            (
                .put(SavedReply(name: "C", addTags: ["t"]), renaming: "A"),
                .invalid(
                    field: "saved_reply.text",
                    reason: "is required, because trigger t sends it"
                )
            ),
        ]
        for (command, refusal) in refusals {
            #expect(cluster.apply(command).refusal == refusal)
            #expect(try cluster.reloaded() == before && cluster.state == before)
        }
    }

    @Test mutating func aRenamedTriggerKeepsOrChangesItsPosition() {
        cluster.must(.put(trigger("a")), .put(trigger("b")), .put(trigger("z"), renaming: "a"))
        #expect(cluster.state.triggers.map(\.name) == ["Spam filter", "z", "b"])
        var moved = trigger("y")
        moved.position = 3
        cluster.must(.put(moved, renaming: "z"))
        #expect(cluster.state.triggers.map(\.name) == ["Spam filter", "b", "y"])
        #expect(cluster.state.triggers.map(\.position) == [1, 2, 3])
    }

    @Test mutating func mailboxesFollowTheirProviderAndPreventItsRemoval() throws {
        let mailbox = MailboxRecord(email: "help@example.com", provider: "a", connectedAt: .zero)
        cluster.must(
            .put(EmailProviderRecord(EmailProvider(name: "a"))),
            .putMailbox(mailbox, queue: QueueID("default")),
            .put(EmailProviderRecord(EmailProvider(name: "b")), renaming: "a")
        )
        #expect(try cluster.reloaded().mailboxes.map(\.provider) == ["b"])
        #expect(
            cluster.apply(.remove(.provider, "b")).refusal
                == .inUse(field: "name", id: "b", by: "mailbox help@example.com")
        )
        cluster.must(.remove(.mailbox, mailbox.email), .remove(.provider, "b"))
    }

    @Test mutating func theLogOfARenamedBlockHasNoAddress() throws {
        cluster.must(.put(BlockedSender(name: "junk.example")))
        cluster.ask(
            .put(BlockedSender(name: "ann@junk.example"), renaming: "junk.example"),
            key: "1"
        )
        #expect(cluster.state.all(BlockedSender.self).map(\.name) == ["ann@junk.example"])
        let change = try #require(try changes().first)
        #expect(change.name == "junk.example" && change.after == nil)
    }

    /// The rules of users, mailboxes and views are in their own commands.
    @Test mutating func theGeneralCommandsLeaveOtherRowsAlone() {
        let before = cluster.state
        let commands: [SystemCommand] = [
            .put(UserRecord.agent("eva")), .remove(.user, "root"),
            .remove(.token, "t-root"), .putItem(.formerName(TestCluster.admin), renameFrom: ""),
        ]
        for command in commands { #expect(cluster.apply(command).refusal != nil, "\(command)") }
        #expect(cluster.state == before)
    }
}
