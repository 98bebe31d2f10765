import CaseModel
import Foundation
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

/// Goal: a changed bit in a stored file is never read as good, is named, and can be repaired.
/// Method: flip the bit in the closed store's file.
@Suite(.short) struct DamagedFileTests {
    private static let invoice = Array("Please pay 1000 kronor".utf8)
    private static let email = Array("Subject: the original email".utf8)

    private let fixture: ShardFixture
    private let id: CaseID
    private let file = SHA256Digest(hashing: DamagedFileTests.invoice)
    private var chunk: FilePart { .chunk(file: file, number: 0) }
    private var original: FilePart {
        .original(caseID: id, digest: SHA256Digest(hashing: Self.email))
    }

    init() throws {
        let fixture = try ShardFixture()
        let digest = SHA256Digest(hashing: Self.invoice)
        try fixture.apply(.putChunk(file: digest, number: 0, bytes: Self.invoice))
        let invoice = CaseModel.Attachment(fileName: "invoice.txt", size: 22, sha256: digest)
        let mail = Interaction(channel: .email, attachments: [invoice], raw: Self.email)
        let new = NewCase(
            title: "Invoice",
            requester: Requester(identity: People.kim.id, email: "kim@example.net"),
            channel: .email,
            firstMessage: CaseMessage(text: "Here it is.", interaction: mail),
            queue: People.queue
        )
        self.fixture = fixture
        id = try fixture.succeed(People.mail, .create(new)).id
    }

    private func flipBit(in content: [UInt8]) throws {
        _ = try fixture.store.checkpoint()
        try fixture.store.close()
        let url = URL(fileURLWithPath: fixture.location.path)
        var bytes = try Data(contentsOf: url)
        let range: Range<Int> = try #require(bytes.range(of: Data(content)))
        bytes[range.lowerBound + 11] ^= 8
        try bytes.write(to: url)
        fixture.store = try fixture.directory.open()
    }

    private func content(of part: FilePart) throws -> FileContent {
        try fixture.read { try $0.content(of: part) }
    }

    @Test(arguments: [true, false]) func damageIsFoundNamedAndRepaired(isAttachment: Bool) throws {
        let part = isAttachment ? chunk : original
        let good = isAttachment ? Self.invoice : Self.email
        let before = try fixture.store.checksum(at: nil)
        #expect(try fixture.store.damagedFiles().isEmpty)
        try flipBit(in: good)
        #expect(try content(of: part) == .damaged)
        let after = try fixture.store.checksum(at: before.index)
        #expect(after.checksum != nil && after.checksum != before.checksum)
        let name = isAttachment ? "attachment 1 in entry 1" : "an original message"
        let expected = DamagedFile(part: part, name: "\(name) of case \(id)")
        #expect(try fixture.store.damagedFiles() == [expected])

        try fixture.apply(.repairFile(part, content: good))
        #expect(try content(of: part) == .intact(good))
        #expect(try fixture.store.damagedFiles().isEmpty)
        #expect(try fixture.store.checksum(at: before.index).checksum == nil)
    }

    @Test func aFileThatIsSentAgainReplacesTheDamagedOne() throws {
        try flipBit(in: Self.invoice)
        try fixture.apply(.putChunk(file: file, number: 0, bytes: Self.invoice))
        #expect(try content(of: chunk) == .intact(Self.invoice))
    }

    @Test func aLateRepairBringsNoErasedFileBack() throws {
        try fixture.succeed(People.boss, .erase(reason: "asked for"), on: id)
        for (part, good) in [(chunk, Self.invoice), (original, Self.email)] {
            try fixture.apply(.repairFile(part, content: good))
            #expect(try content(of: part) == .missing)
            #expect(fixture.store.erasedIndex == fixture.store.appliedIndex)
        }
    }
}
