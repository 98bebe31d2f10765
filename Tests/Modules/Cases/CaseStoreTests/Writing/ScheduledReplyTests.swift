import CaseModel
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Schedules replies in a real store, and follows each of them to its email or its draft.
@Suite(.short) struct ScheduledReplyTests {
    private static let text = "Your lamp has left the depot."
    private let fixture: ShardFixture
    private let due = noon + .days(10)
    private let bytes = Array("a delivery note".utf8)
    private var file: CaseAPI.Attachment {
        .init(
            fileName: "note.txt",
            size: UInt64(bytes.count),
            sha256: SHA256Digest(hashing: bytes)
        )
    }

    init() throws {
        fixture = try ShardFixture()
    }

    /// Schedules a reply with a file, a Cc and a Bcc, on a new case unless `id` names one.
    @discardableResult
    private func schedule(
        by actor: Actor = People.anna,
        on id: CaseID? = nil,
        resolves: Bool = false
    ) throws -> CaseID {
        let id = try id ?? fixture.succeed(People.kim, newCase()).id
        try fixture.apply(.putChunk(file: file.sha256, number: 0, bytes: bytes, upload: nil))
        var later = command(
            actor,
            .sendLater(text: Self.text, sendAt: due, resolves: resolves),
            on: id
        )
        (later.attachments, later.setsPending) = ([file], true)
        later.mail = MailContext(domain: "example.com", incarnation: 1)
        later.copies = CopyChoice(added: ["cc@example.net"], blind: ["bcc@example.net"])
        fixture.log.add(later)
        try fixture.applyPending()
        try #require(try fixture.record(id).awaitsSendTime)
        return id
    }

    private func sweep(
        at time: Timestamp,
        reads: [MailboxRead] = [],
        restoredAt: Timestamp = .zero
    ) throws {
        fixture.log.now = time
        try fixture.apply(
            .sweep(
                epoch: firstEpoch,
                asOf: time,
                limit: 99,
                heldThrough: restoredAt,
                reads: reads
            )
        )
    }

    private func entries(_ id: CaseID, forStaff: Bool = true) throws -> [HistoryEntry] {
        try fixture.read { try $0.entries(of: id, limit: 99, includeStaff: forStaff) }
    }

    private func sent(_ id: CaseID) throws -> [HistoryEntry] {
        try entries(id).filter { entry in
            if case .commentAdded(let message, _) = entry.event {
                message.text == Self.text
            } else {
                false
            }
        }
    }

    private func holdReason(_ id: CaseID) throws -> HoldReason? {
        try fixture.record(id).schedule?.holdReason
    }

    @Test func replyLeavesOnceAtItsTimeAsItsAuthorsOwn() throws {
        let id = try schedule()
        #expect(try fixture.record(id).assignee == People.anna.id)
        #expect(try fixture.record(id).redactedForRequester().schedule == nil)
        #expect(try entries(id, forStaff: false).allSatisfy { !"\($0.event)".contains("depot") })
        let record = try fixture.record(id)
        #expect(try !"\(fixture.read { try $0.texts(of: record) })".contains("note.txt"))
        // The archive run removes the uploads that no command has used.
        try sweep(at: due - TimeSpan(milliseconds: 1))
        try fixture.archive(before: fixture.log.now)
        #expect(try sent(id).isEmpty && fixture.record(id).firstResponseAt == nil)
        for _ in 0..<2 { try sweep(at: due) }
        let replies = try sent(id)
        let mail = try #require(replies.first?.event.outgoingMail?.mail)
        #expect(replies.map(\.by) == [People.anna.id] && mail.attachments == [file])
        #expect(mail.allCopies == ["cc@example.net", "bcc@example.net"])
        #expect(try fixture.read { try $0.deliveries(of: id) }.count == 3)
        #expect(try fixture.read { try $0.chunk(0, of: file.sha256) } == bytes)
        let after = try fixture.record(id)
        #expect(after.status == .pending && after.schedule == nil && after.firstResponseAt == due)
        #expect(try fixture.verifiedVersions(of: id) == Int(after.version))
    }

    @Test func aTeammatesReplyLeavesAtItsTimeAndTheAssigneeStays() throws {
        let id = try fixture.succeed(People.anna, newCase(assignToMe: true)).id
        try schedule(by: People.bo, on: id)
        try sweep(at: due)
        #expect(try sent(id).map(\.by) == [People.bo.id])
        #expect(try fixture.record(id).assignee == People.anna.id)
    }

    @Test func sendNowTakesTheTimersPlace() throws {
        let id = try schedule(resolves: true)
        var now = command(People.boss, .sendNow(entry: 0), on: id)
        now.mail = MailContext(domain: "example.com", incarnation: 1)
        fixture.log.add(now)
        try fixture.applyPending()
        #expect(try fixture.record(id).status == .resolved)
        try sweep(at: due)
        #expect(try sent(id).map(\.by) == [People.boss.id])
    }

    @Test func changesThatCouldMakeTheReplyWrongTurnItIntoADraft() throws {
        let hello = CaseAction.reply(CaseMessage(text: "Hello"))
        let other = CaseID.next(after: nil, at: noon - .days(1), in: shardUnderTest)
        let changes: [(Actor, CaseAction, HoldReason?)] = [
            (People.kim, hello, .newMessage), (People.mail, hello, .newMessage),
            (People.boss, hello, .otherReply),
            (People.boss, .reassign(People.facts(People.bo), reason: ""), .newAssignee),
            (People.anna, .transferToQueue(People.otherQueue, reason: ""), .newAssignee),
            (People.anna, .update(FieldUpdate(requesterEmail: "lee@example.org")), .newRecipient),
            (People.kim, .close(notes: ""), .caseEnded),
            (People.anna, .delete(reason: ""), .caseEnded),
            (People.anna, .merge(MergeOrder(target: other, version: 2)), .merged),
            (People.anna, .receiveMerge(MergeSource(id: other, version: 1)), .merged),
            (People.bo, .cancelSend(entry: 0, discard: false), .cancelled),
            (People.bo, .note("Fine."), nil), (People.anna, .park(reason: "", until: nil), nil),
            (People.mail, .automaticReply(CaseMessage(text: "On holiday")), nil),
        ]
        let ids = try changes.map { try fixture.succeed($0.0, $0.1, on: schedule()).id }
        try sweep(at: due)
        for (id, (_, action, reason)) in zip(ids, changes) {
            #expect(try holdReason(id) == reason, "\(action.name)")
            #expect(try sent(id).count == (reason == nil ? 1 : 0), "\(action.name)")
        }
    }

    @Test func removedAuthorsReplyComesBackBeforeTheAssignee() throws {
        let id = try fixture.succeed(People.anna, newCase(assignToMe: true)).id
        try fixture.succeed(People.anna, .resolve(note: "", message: "Done."), on: id)
        try schedule(by: People.boss, on: id)
        try fixture.apply(.assigneeGone(epoch: firstEpoch, user: People.boss.id, limit: 9))
        // The reopen window is over before the reply is due, but the case must not close.
        try sweep(at: due - .seconds(1))
        try sweep(at: due)
        #expect(try holdReason(id) == .authorRemoved && sent(id).isEmpty)
        #expect(try fixture.record(id).status == .open)
    }

    @Test func replyWaitsForUnreadEmailAndIsNeverSentBlindly() throws {
        let id = try schedule()
        let unread = [MailboxRead(queue: People.queue.id, at: due - .seconds(1))]
        try sweep(at: due + .days(2), reads: unread)
        #expect(try fixture.record(id).awaitsSendTime)
        try sweep(at: due + .days(3), reads: unread)
        #expect(try holdReason(id) == .mailboxUnread && sent(id).isEmpty)
    }

    @Test func replyWaitsForOtherQueuesMailboxesOnlyWhileTheyWork() throws {
        let id = try schedule()
        func reads(other: Timestamp) -> [MailboxRead] {
            [
                MailboxRead(queue: People.queue.id, at: due),
                MailboxRead(queue: People.otherQueue.id, at: other),
            ]
        }
        try sweep(at: due, reads: reads(other: due - .seconds(1)))
        #expect(try sent(id).isEmpty)
        try sweep(at: due, reads: reads(other: due - .days(1)))
        #expect(try sent(id).count == 1)
    }

    @Test func restoredClusterDoesNotRepeatAReplyThatWasDue() throws {
        let id = try schedule()
        try sweep(at: due + .days(1), restoredAt: due + .days(1))
        #expect(try holdReason(id) == .restored && sent(id).isEmpty)
    }

    @Test func badTimesAndASecondReplyAreRefused() throws {
        func refusedField(_ time: Timestamp, on id: CaseID) throws -> String? {
            let result = try fixture.act(
                People.anna,
                .sendLater(text: "x", sendAt: time, resolves: false),
                on: id
            )
            return if case .refused(.invalid(let field, _)) = result { field } else { nil }
        }
        let (id, last) = (
            try fixture.succeed(People.kim, newCase()).id, noon + .days(CaseLimits.scheduleDaysMax)
        )
        let fields = try [noon, last + .seconds(1), last, due].map { try refusedField($0, on: id) }
        #expect(fields == ["send_at", "send_at", nil, "scheduled_reply"])
    }

    @Test func redactionRemovesAWaitingReplyAndTheCopyOfASentOne() throws {
        let (waiting, done) = (try schedule(), try schedule())
        let entry = try #require(try fixture.record(waiting).schedule?.entry)
        try fixture.succeed(People.boss, .redact(entry: entry, attachment: 0), on: waiting)
        #expect(try fixture.record(waiting).schedule == nil)
        try sweep(at: due)
        let reply = try #require(try sent(done).first)
        try fixture.succeed(People.boss, .redact(entry: reply.number, attachment: 0), on: done)
        for id in [waiting, done] {
            let history = "\(try entries(id).map(\.event))"
            #expect(!history.contains("depot") && !history.contains("note.txt"))
            #expect(try fixture.verifiedVersions(of: id) != nil)
        }
        #expect(try fixture.read { try $0.chunk(0, of: file.sha256) } == nil)
    }

    @Test func erasureRemovesTheReplyAndItsTimer() throws {
        let id = try schedule()
        try fixture.succeed(People.boss, .erase(reason: ""), on: id)
        try sweep(at: due)
        #expect(
            try fixture.record(id).schedule == nil
                && !"\(entries(id).map(\.event))".contains("depot")
        )
        #expect(try fixture.read { try $0.chunk(0, of: file.sha256) } == nil)
    }
}
