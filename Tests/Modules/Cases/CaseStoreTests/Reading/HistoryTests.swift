import CaseModel
import Foundation
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

/// Tests which history entries each role can read, and what remains after an erasure.
@Suite(.short) struct HistoryTests {
    private let fixture: ShardFixture

    init() throws { fixture = try ShardFixture() }

    private let secret = "zq-secret"

    /// Creates a case in which every staff-only text contains the string `secret`.
    private func confidential() throws -> CaseID {
        let anna = People.anna
        let id = try fixture.succeed(People.kim, newCase(raw: Array("kim's mail".utf8))).id
        let steps: [(Actor, CaseAction)] = [
            (anna, .assignToMe), (anna, .note(secret)), (anna, .addTag(secret)),
            (anna, .update(FieldUpdate(fields: [NamedValue("own", secret)]))),
            (anna, .park(reason: secret, until: nil)), (anna, .resume),
            (anna, .waitOnThirdParty(party: secret, reason: secret)), (anna, .resume),
            (
                anna,
                .attachInteraction(
                    Interaction(channel: .phone, externalKey: secret, raw: Array(secret.utf8)),
                    text: secret
                )
            ),
            (anna, .escalate(reason: secret, target: .supervisor, summary: secret)),
            (People.boss, .assign(AgentInfo(id: People.boss.id, role: .supervisor, teams: []))),
            (People.boss, .decline(reason: secret)), (People.boss, .assignToMe),
            (People.mail, .reply(CaseMessage(text: secret, from: "mailto:other@example.org"))),
            (People.boss, .transferToAgent(People.facts(anna), reason: secret)), (anna, .accept),
            (People.robot, .draft(secret)),
            (anna, .resolve(note: secret, message: "A new lamp.")),
            (People.boss, .reopen(reason: secret)), (People.boss, .close(notes: secret)),
        ]
        for (actor, action) in steps { try fixture.succeed(actor, action, on: id) }
        return id
    }

    private func requesterReads(_ id: CaseID) throws -> String {
        try fixture.store.read { reader throws(StoreError) in
            let entries = try reader.entries(of: id, limit: 1_000, includeStaff: false)
            var query = CaseQuery(scope: People.kim)
            query.limit = 10
            let listed = try reader.list(query).records
            let raws = try (1...100 as ClosedRange<UInt64>).map { number throws(StoreError) in
                try reader.original(of: id, entry: number, includeStaff: false).bytes ?? []
            }
            let text = raws.map { String(decoding: $0, as: UTF8.self) }.joined()
            return "\(entries) \(listed) \(text)"
        }
    }

    @Test func requesterCannotReadStaffOnlyEntries() throws {
        let id = try confidential()
        let live = try requesterReads(id)
        #expect(!live.contains(secret))
        #expect(live.contains("A new lamp.") && live.contains("kim's mail"))
        let staff = try fixture.read { try $0.entries(of: id, limit: 1_000, includeStaff: true) }
        #expect("\(staff)".contains(secret))
        fixture.log.now = noon + .seconds(60)
        try fixture.archive(before: fixture.log.now)
        #expect(try fixture.record(id).status == .archived)
        let archived = try requesterReads(id)
        #expect(!archived.contains(secret))
        #expect(archived.contains("A new lamp.") && archived.contains("kim's mail"))
    }

    @Test func requesterFeedHidesNotes() throws {
        let id = try fixture.succeed(People.kim, newCase()).id
        try fixture.succeed(People.anna, .note(secret), on: id)
        try fixture.succeed(People.anna, .assignToMe, on: id)
        let items = try fixture.feedItems()
        #expect(items.map { $0.view(for: People.kim) } == [.changed, .hidden, .changed])
        #expect(items.map { $0.view(for: People.lee) } == [.hidden, .hidden, .hidden])
        #expect(items.map { $0.view(for: People.quality) } == [.changed, .changed, .changed])
    }

    /// Erasure removes the content from the file, including its free pages. The audit chain stays
    /// valid.
    @Test(arguments: [false, true])
    func anErasureLeavesNoContent(isLong: Bool) throws {
        let text = isLong ? String(repeating: "\(secret) ", count: 3_000) : secret
        let other = try fixture.succeed(
            People.lee,
            newCase("kept", by: People.lee, text: "kept text")
        )
        let new = newCase(secret, text: text, tags: [secret], raw: Array(text.utf8))
        let id = try fixture.succeed(People.kim, new).id
        try fixture.succeed(People.anna, .note(text), on: id)
        let mail = Interaction(channel: .email, externalKey: "m2", raw: Array(text.utf8))
        try fixture.succeed(
            People.kim,
            .reply(CaseMessage(text: text, interaction: mail)),
            on: id
        )
        // Make the case's row larger than a database page.
        let value = String(text.prefix(CaseLimits.fieldValueBytesMax))
        let fields = (0..<3).map { NamedValue("own \($0)", value) }
        try fixture.succeed(People.boss, .update(FieldUpdate(fields: fields)), on: id)
        // Add a note and erase the case in one transaction. The note must be erased too, although
        // it is still buffered in memory.
        fixture.log.add(command(People.boss, .note(text), on: id))
        fixture.log.add(command(People.boss, .erase(reason: "asked to"), on: id))
        try fixture.applyPending()
        let record = try fixture.record(id)
        #expect(record.status == .deleted)
        #expect(!"\(record)".contains(secret))
        let (entries, verdict, audit) = try fixture.store.read { reader throws(StoreError) in
            (
                try reader.entries(of: id, limit: 100, includeStaff: true),
                try reader.verify(id), try reader.audit(of: id)
            )
        }
        #expect(!"\(entries)".contains(secret))
        #expect(entries.allSatisfy { $0.version == record.version })
        #expect(audit.count == 6)
        guard case .intact(record.auditHead, 1) = verdict else {
            Issue.record("\(String(describing: verdict))")
            return
        }
        // A checkpoint copies the write-ahead log into the file and truncates the log.
        #expect(try fixture.store.checkpoint().isComplete)
        let bytes = try Data(contentsOf: URL(fileURLWithPath: fixture.location.path))
        let wal = try Data(contentsOf: URL(fileURLWithPath: fixture.location.walPath))
        #expect(wal.isEmpty)
        try fixture.store.close()
        #expect(bytes.range(of: Data(secret.utf8)) == nil)
        #expect(bytes.range(of: Data("kept text".utf8)) != nil)
        fixture.store = try ShardStore(at: fixture.location, shard: shardUnderTest)
        #expect(try fixture.record(other.id).title == "kept")
    }

    /// Ten seconds after a case is erased, its customer's name must be nowhere in the database
    /// file. Until then, the change feed keeps the name in order to notify the customer.
    @Test(arguments: [false, true])
    func customerNameIsGoneTenSecondsAfterErasure(isArchived: Bool) throws {
        let name = "mailto:q.zweifel@clinic.example"
        var zweifel = People.kim
        (zweifel.id, zweifel.aliases) = (UserID(name), [])
        let id = try fixture.succeed(zweifel, newCase(by: zweifel)).id
        try fixture.succeed(zweifel, .reply(CaseMessage(text: "It hurts.")), on: id)
        try fixture.succeed(zweifel, .close(notes: ""), on: id)
        if isArchived {
            fixture.log.now = noon + .seconds(60)
            let boundary = fixture.log.now
            try fixture.archive(before: boundary)
        }
        try fixture.succeed(People.boss, .erase(reason: "asked for"), on: id)
        func feed() throws -> FeedPage {
            try fixture.read { try $0.feed(after: 0, limit: 100) }
        }
        guard case .items(let items) = try feed() else { throw FixtureError.noAnswer }
        #expect(items.last?.view(for: zweifel) == .gone)
        fixture.log.now = fixture.log.now + CaseLimits.erasureNoticeTime
        let sweep = ShardCommand.sweep(epoch: firstEpoch, asOf: fixture.log.now, limit: 10)
        #expect(try fixture.apply(sweep) == .swept(count: 1, more: false, nextDueAt: nil))
        #expect(try !"\(feed())".contains(name))
        #expect(fixture.store.state.erasedIndex == fixture.store.appliedIndex)
        #expect(try fixture.verifiedVersions(of: id) == 1)
        #expect(try fixture.store.checkpoint().isComplete)
        for path in [fixture.location.path, fixture.location.walPath] {
            let bytes = try Data(contentsOf: URL(fileURLWithPath: path))
            #expect(bytes.range(of: Data(name.utf8)) == nil, "\(path)")
        }
    }

    @Test(arguments: [
        "staff = CAST(replace(staff, 'was', 'is ') AS BLOB)", "staff = x''", "public = staff",
        "salt = x'', staff = x''", "names = x'1a0178'",
    ])
    func aChangedRowIsNoticed(change: String) throws {
        let id = try fixture.succeed(People.kim, newCase()).id
        try fixture.succeed(People.anna, .note("as it was"), on: id)
        try fixture.store.file.write { db throws(StoreError) in
            try PreparedStatement(db, "UPDATE changes SET \(change) WHERE position = 2").run()
        }
        let verdict = try fixture.read { try $0.verify(id) }
        #expect(verdict == .broken(version: 2, error: .changedContent))
    }

    @Test func aChangedRawMessageIsNoticed() throws {
        let id = try fixture.succeed(People.kim, newCase()).id
        try fixture.succeed(
            People.anna,
            .attachInteraction(Interaction(channel: .phone, raw: [1]), text: ""),
            on: id
        )
        try fixture.store.file.write { db throws(StoreError) in
            try PreparedStatement(db, "UPDATE raw SET message = x'02'").run()
        }
        let verdict = try fixture.read { try $0.verify(id) }
        #expect(verdict == .broken(version: 2, error: .changedContent))
    }

    @Test func pagesOfAHistoryAddUp() throws {
        let id = try fixture.succeed(People.kim, newCase()).id
        for number in 0..<20 {
            let action: CaseAction =
                number % 3 == 0
                ? .note("n\(number)") : .reply(CaseMessage(text: "c\(number)"))
            try fixture.succeed(People.boss, action, on: id)
        }
        for includeStaff in [true, false] {
            let (whole, pieces) = try fixture.store.read { reader throws(StoreError) in
                let whole = try reader.entries(of: id, limit: 1_000, includeStaff: includeStaff)
                var pieces: [HistoryEntry] = []
                while true {
                    let page = try reader.entries(
                        of: id,
                        after: pieces.last?.number ?? 0,
                        limit: 4,
                        includeStaff: includeStaff
                    )
                    guard !page.isEmpty else { return (whole, pieces) }
                    pieces += page
                }
            }
            #expect(pieces == whole)
        }
    }

    @Test func historyPageRespectsTheByteLimit() throws {
        let id = try fixture.succeed(People.kim, newCase()).id
        let text = String(repeating: "t", count: CaseLimits.textBytesMax)
        for _ in 0..<40 { try fixture.succeed(People.boss, .note(text), on: id) }
        let page = try fixture.read { try $0.entries(of: id, limit: 1_000, includeStaff: true) }
        let bytes = page.reduce(0) { $0 + $1.event.encodedBytes.count }
        #expect(bytes <= StoreLimits.readPageBytesMax)
        #expect(page.count > 25)
    }
}
