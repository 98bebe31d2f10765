import CaseModel
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

/// Goal: a redaction removes a message, a file or words from every row, and the chain still verifies.
@Suite(.short) struct RedactionTests {
    private let fixture: ShardFixture
    private let id: CaseID
    private let files = [1, 2].map {
        CaseModel.Attachment(fileName: "\($0).png", size: 1, sha256: .init(hashing: [$0]))
    }

    /// Creates Kim's case from an email with two files.
    init() throws {
        fixture = try ShardFixture()
        for (byte, file) in zip(UInt8(1)..., files) {
            try fixture.apply(.putChunk(file: file.sha256, number: 0, bytes: [byte]))
        }
        let mail = Interaction(
            channel: .email,
            info: [NamedValue("forwarded-subject", "hunter2")],
            attachments: files,
            raw: [7],
            html: "<b>hunter2</b>",
            fullText: "hunter2 and more"
        )
        let new = NewCase(
            title: "About hunter2",
            requester: Requester(identity: People.kim.id, email: "kim@example.net"),
            channel: .email,
            firstMessage: CaseMessage(text: "It is hunter2.", interaction: mail),
            queue: People.queue
        )
        id = try fixture.succeed(People.mail, .create(new)).id
    }

    @discardableResult
    private func redact(_ entry: UInt64, _ attachment: UInt32 = 0) throws -> CaseRefusal? {
        let action = CaseAction.redact(entry: entry, attachment: attachment)
        guard case .refused(let refusal) = try fixture.act(People.boss, action, on: id) else {
            let version = try fixture.record(id).version
            #expect(try fixture.verifiedVersions(of: id) == Int(version))
            return nil
        }
        return refusal
    }

    private func everything() throws -> String {
        let entries = try [true, false].map { isStaff in
            try fixture.read { try $0.entries(of: id, limit: 100, includeStaff: isStaff) }
        }
        let bytes =
            try entries.joined().flatMap(\.event.encodedBytes) + fixture.record(id).encodedBytes
        return String(decoding: bytes, as: UTF8.self)
    }

    private func storedFiles() throws -> [Bool] {
        try files.map { file in try fixture.read { try $0.chunk(0, of: file.sha256) } != nil }
    }

    @Test(arguments: [false, true])
    func aMessageGoesWithItsTitlePreviewAndFiles(isRenamed: Bool) throws {
        if isRenamed { try fixture.succeed(People.anna, .update(.init(title: "Lamp")), on: id) }
        try fixture.succeed(People.anna, .note("stays"), on: id)
        #expect(try everything().contains("hunter2"))
        #expect(try redact(1) == nil)
        #expect(try !everything().contains("hunter2") && everything().contains("stays"))
        let record = try fixture.record(id)
        #expect(record.title == (isRenamed ? "Lamp" : "Case \(record.number)"))
        #expect(try storedFiles() == [false, false])
        #expect(fixture.store.state.erasedIndex == fixture.store.state.appliedIndex)
        #expect(try redact(1) == .alreadyDone(action: .redact))
    }

    @Test func anAttachmentGoesWithTheRawEmailAndTheOtherKeepsItsPosition() throws {
        #expect(try redact(1, 1) == nil)
        #expect(try storedFiles() == [false, true])
        let entry = try fixture.read { try $0.entries(of: id, limit: 1, includeStaff: true) }[0]
        #expect(entry.event.interaction?.attachments.map(\.fileName) == ["", "2.png"])
        #expect(try !entry.hasRaw && everything().contains("It is hunter2."))
        #expect(try redact(1, 1) == .alreadyDone(action: .redact))
        #expect(try redact(1, 3) == .invalid(field: "attachment", reason: "is not in this message"))
        #expect(try redact(1) == nil)
    }

    @Test(arguments: [2, 3, UInt64.max])
    func onlyAMessageCanBeRedacted(entry: UInt64) throws {
        try fixture.succeed(People.anna, .addTag("vip"), on: id)
        #expect(try redact(entry) == .invalid(field: "entry", reason: "is no message of this case"))
    }

    @Test func anUnsentReplyIsCancelledAndItsCaseCanClose() throws {
        try fixture.succeed(People.anna, .assignToMe, on: id)
        var solving = command(People.anna, .resolve(note: "", message: "Oops"), on: id)
        solving.mail = MailContext(domain: "example.com", incarnation: 1)
        try fixture.apply(.onCase(solving, fixture.log.scope(solving, key: "solve")))
        let unsent = try #require(try fixture.read { try $0.deliveries(of: id) }.first)
        #expect(try fixture.record(id).nextTimerAt == nil)
        #expect(try redact(unsent.entry) == nil)
        #expect(try fixture.read { try $0.deliveries(of: id) }.isEmpty)
        #expect(try fixture.record(id).nextTimerAt != nil && !everything().contains("Oops"))
    }

    private func places(of words: String...) throws -> CaseAction {
        let finder = try #require(WordFinder(words))
        let entries = try fixture.read { try $0.entries(of: id, limit: 100, includeStaff: true) }
        let found = entries.map {
            EntryPlaces(
                entry: $0.number,
                writtenAt: $0.at,
                texts: finder.places(in: $0.event).texts
            )
        }
        let places = WordPlaces(entries: found.filter { !$0.texts.isEmpty })
        return .redact(entry: 0, attachment: 0, words: places)
    }

    @Test func wordsLeaveEveryTextAndTheRestStays() throws {
        let fields = [NamedValue("login", "kim/hunter2")]
        let actions: [CaseAction] = [
            .assignToMe, .note("Try HUNTER2"), .update(.init(title: "Was hunter2", fields: fields)),
            .park(reason: "hunter2 expired", until: nil), .resume,
            .reply(CaseMessage(text: "Drop   hunter2, please")),
            .waitOnThirdParty(party: "hunter2 Ltd", reason: "Reset hunter2"),
        ]
        for action in actions { try fixture.succeed(People.anna, action, on: id) }
        let redaction = try places(of: "hunter2")
        try fixture.succeed(People.boss, redaction, on: id)
        #expect(try !everything().lowercased().contains("hunter2"))
        let record = try fixture.record(id)
        #expect(record.title == "Was XXXXXXX" && record.fields.map(\.value) == ["kim/XXXXXXX"])
        #expect(record.lastMessage?.text == "Drop XXXXXXX, please")
        #expect(try everything().contains("<b>XXXXXXX</b>") && storedFiles() == [true, true])
        #expect(
            try fixture.read { try $0.original(of: id, entry: 1, includeStaff: true) } == .missing
        )
        #expect(try fixture.verifiedVersions(of: id) == Int(record.version))
        #expect(fixture.store.state.erasedIndex == fixture.store.state.appliedIndex)
        let again = try fixture.act(People.boss, redaction, on: id)
        #expect(again == .refused(.alreadyDone(action: .redact)))

        let listed = try fixture.read { try $0.redactions(since: .zero) }
        #expect(
            listed.map { CaseAction.redact(entry: 0, attachment: 0, words: $0.words) } == [
                redaction
            ]
        )
    }

    @Test func aCutPreviewLosesTheBeginningOfTheWords() throws {
        let start = String(repeating: "a", count: LastMessageRecord.textBytesMax - 5) + " "
        try fixture.succeed(People.kim, .reply(CaseMessage(text: start + "hunter2")), on: id)
        try fixture.succeed(People.boss, places(of: "hunter2"), on: id)
        #expect(try fixture.record(id).lastMessage?.text == start + "XXXX")
    }

    @Test func noRequestsDigestIsLeftToGuessTheWordsFrom() throws {
        func cleared() throws -> Int? {
            let select = "SELECT count(*) FROM keys WHERE request_hash = x''"
            return try fixture.read { try $0.sql.first(select) { Int($0.integer(0)) } }
        }
        for text in ["Before", "It is okapi", "After"] {
            fixture.log.now = fixture.log.now + .seconds(1)
            try fixture.succeed(People.anna, .note(text), on: id)
        }
        #expect(try cleared() == 0)
        try fixture.succeed(People.boss, places(of: "okapi"), on: id)
        #expect(try cleared() == 1)
    }

    @Test func aRewrittenRowFitsOnlyTheDigestOfItsRedaction() throws {
        try redact(1)
        let verdict = try fixture.read { reader in
            var rows: [ChangeRow] = try reader.sql.all(
                "SELECT head, names, salt, public, staff FROM changes ORDER BY position"
            ) {
                var row = ChangeRow()
                (row.head, row.names, row.salt) = ($0.bytes(0), $0.bytes(1), $0.bytes(2))
                (row.publicContents, row.staffContents) = ($0.bytes(3), $0.bytes(4))
                return row
            }
            rows[0].publicContents = []
            let rewritten = try reader.rewrittenRows(of: id)
            return AuditChain.verify(rows.map(\.head), rewritten: rewritten) {
                rows[Int($0.version) - 1]
            }
        }
        #expect(verdict == .broken(version: 1, error: .changedContent))
    }
}
