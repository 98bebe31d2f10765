import CaseModel
import CaseServices
import Primitives
import TestTraits
import Testing

@Suite(.short) struct ViewTests {
    private static let mark = "INTERNAL-MARK"
    private static let other = CaseID(tick: 9, shard: ShardID(1), sequence: 2)

    /// Returns a case with `mark` in every staff-only field.
    private func marked(_ status: CaseStatus = .parked) -> CaseRecord {
        let mark = Self.mark
        var record = CaseRecord(
            id: Fixture.caseID,
            requester: Requester(identity: Fixture.requester.id, name: "Rolf"),
            queue: QueueID("billing"),
            team: TeamID("first"),
            at: Timestamp(rawValue: 1_000)
        )
        record.status = status
        record.tags = [mark]
        record.fields = [NamedValue(mark, mark)]
        record.links = [
            CaseLinkRecord(kind: .relatedTo, other: Self.other),
            CaseLinkRecord(kind: .followUpOf, other: Fixture.caseID),
        ]
        record.escalation = Escalation(
            author: UserID(mark),
            reason: mark,
            target: .queue(QueueID(mark))
        )
        record.parkedReason = mark
        record.pendingReason = .external(party: mark, reason: mark)
        record.nextTimerAt = Timestamp(rawValue: 77)
        record.assignee = UserID("anna")
        return record
    }

    @Test(arguments: CaseStatus.allCases)
    func requesterViewOmitsStaffOnlyFields(status: CaseStatus) throws {
        let shown = Case(marked(status), forStaff: false)
        #expect(!(String(describing: shown)).contains(Self.mark))
        #expect(shown.tags.isEmpty && shown.fields.isEmpty)
        #expect(shown.links.map(\.idText) == [Fixture.caseID.description])
        #expect(
            shown.escalation == nil && shown.thirdPartyWait == nil && shown.parkedReason.isEmpty
        )
        #expect(shown.nextTimerAtMs == (status == .resolved ? 77 : 0))
        #expect(shown.assignee == "anna" && shown.status == status)
    }

    @Test func staffViewIncludesAllFields() {
        let mark = Self.mark
        let shown = Case(marked(), forStaff: true)
        #expect(shown.tags == [mark] && shown.fields.map(\.value) == [mark])
        #expect(shown.links.count == 2 && shown.nextTimerAtMs == 77)
        #expect(
            shown.escalation?.author.rawValue == mark
                && shown.escalation?.target == .queue(QueueID(mark))
        )
        #expect(shown.parkedReason == mark)
        #expect(shown.thirdPartyWait?.party == mark && shown.thirdPartyWait?.reason == mark)
    }

    private func entry(_ event: CaseEvent) -> Entry {
        Entry(
            event,
            EntryContext(
                number: 3,
                version: 2,
                at: Timestamp(rawValue: 50),
                actor: UserID("anna"),
                role: .agent,
                isInternal: event.redactedForRequester() == nil,
                hasRaw: true
            )
        )
    }

    @Test func anEntryCarriesItsContext() {
        let found = entry(.noteAdded(text: "n", interaction: nil))
        #expect(found.number == 3 && found.version == 2 && found.createdAtMs == 50)
        #expect(found.author.id == "anna" && found.role == .agent)
        #expect(found.internal && found.hasOriginalEmail)
    }

    @Test func everyEventBecomesAnEntry() {
        let anna = UserID("anna")
        let facts = QueueRef(id: QueueID("b"), team: TeamID("t"))
        let message = CaseMessage(text: "m")
        let interaction = Interaction(channel: .chat, externalKey: "k")
        let new = NewCase(
            title: "t",
            requester: Requester(identity: anna),
            channel: .api,
            firstMessage: message,
            queue: facts
        )
        let at = Timestamp(rawValue: 86_400_000)
        let table: [(CaseEvent, EntryKind, text: String, field: String, from: String, to: String)] =
            [
                (.created(new), .created, "m", "", "", ""),
                (.commentAdded(message, byThirdParty: false), .reply, "m", "", "", ""),
                (
                    .commentAdded(CaseMessage(text: "m", from: "x@y"), byThirdParty: true),
                    .reply, "m", "", "", ""
                ),
                (.noteAdded(text: "n", interaction: nil), .note, "n", "", "", ""),
                (.interactionAttached(interaction, text: "i"), .interaction, "i", "", "", ""),
                (
                    .statusChanged(from: .new, to: .open, action: .accept, reason: "r"),
                    .status,
                    "r", "status", "new", "open"
                ),
                (
                    .assigneeChanged(from: nil, to: anna, role: .agent), .assignment, "",
                    "assignee",
                    "", "anna"
                ),
                (
                    .queueChanged(from: QueueID("a"), to: facts), .assignment, "", "queue", "a",
                    "b"
                ),
                (
                    .escalated(Escalation(author: anna, reason: "r", target: .team(TeamID("t")))),
                    .status, "r", "escalation", "", "team:t"
                ),
                (
                    .parked(reason: "r", until: at), .status, "r", "parked", "",
                    "1970-01-02T00:00:00.000Z"
                ),
                (.parked(reason: "r", until: nil), .status, "r", "parked", "", ""),
                (.waiting(.requester), .status, "", "waiting", "", "requester"),
                (
                    .waiting(.external(party: "p", reason: "r")), .status, "r", "waiting", "",
                    "p"
                ),
                (
                    .assignedFrom(.escalated, until: nil), .assignment, "", "offer", "escalated",
                    ""
                ),
                (.sla(.answer, isLate: true), .sla, "", "response", "", "overdue"),
                (.supervisorAlerted(.urgent), .alert, "", "raised", "", "urgent"),
                (.alertDismissed, .alert, "", "dismissed", "", ""),
                (.declined(by: anna), .assignment, "", "declined_by", "", "anna"),
                (
                    .resolved(at: .zero, dueAt: at), .status, "", "resolved",
                    "1970-01-01T00:00:00.000Z", "1970-01-02T00:00:00.000Z"
                ),
                (.reopened, .status, "", "reopened", "", ""),
                (
                    .fieldChanged(name: "title", from: "a", to: "b"), .field, "", "title", "a",
                    "b"
                ),
                (.tagChanged(tag: "t", added: true), .field, "", "tag", "", "t"),
                (.tagChanged(tag: "t", added: false), .field, "", "tag", "t", ""),
                (
                    .linked(CaseLinkRecord(kind: .relatedTo, other: Self.other)), .field, "",
                    "related_to", "", Self.other.description
                ),
                (
                    .rated(SatisfactionRating(rating: 4, text: "s")), .rating, "s", "rating", "",
                    "4"
                ),
                (.erased(reason: "r"), .erased, "r", "", "", ""),
            ]
        for (event, kind, text, field, from, to) in table {
            let found = entry(event)
            #expect(found.kind == kind, "\(event)")
            #expect(found.text == text && found.field == field, "\(event)")
            #expect(found.oldValue == from && found.newValue == to, "\(event)")
        }
        #expect(entry(table[5].0).action == "accept")
    }

    @Test func aContactIsShownWithItsEntry() {
        let attachment = Attachment(
            fileName: "a.png",
            contentType: "image/png",
            size: 7,
            sha256: SHA256Digest(hashing: [1])
        )
        let interaction = Interaction(
            channel: .email,
            externalKey: "id@host",
            sentAt: Timestamp(rawValue: 86_400_000),
            info: [NamedValue("from", "x@y")],
            attachments: [attachment],
            raw: [1, 2, 3]
        )
        let found = entry(
            .commentAdded(CaseMessage(text: "m", interaction: interaction), byThirdParty: false)
        )
        #expect(found.interaction.map(\.name) == ["sent_at", "from"])
        #expect(found.channel == .email && found.messageID == "id@host")
        #expect(found.attachments.map(\.fileName) == ["a.png"])
        #expect(found.attachments[0].sha256 == attachment.sha256)
        #expect(found.attachments[0].size == 7)
    }

    @Test func aReceiptCarriesTheKeyThatWasUsed() {
        let receipt = CaseReceipt(
            id: Fixture.caseID,
            version: 4,
            status: .open,
            assignee: UserID("anna"),
            createdAt: Timestamp(rawValue: 9)
        )
        let found = Receipt(receipt, key: "k")
        #expect(found.idText == Fixture.caseID.description && found.version == 4)
        #expect(found.status == .open && found.assignee == "anna" && found.createdAtMs == 9)
        #expect(found.idempotencyKey == "k")
    }
}
