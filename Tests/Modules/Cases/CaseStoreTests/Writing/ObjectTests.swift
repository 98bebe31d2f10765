import CaseModel
import Foundation
import Primitives
import TestTraits
import Testing

@testable import CaseStore

/// Goal: an object may be deleted only if nothing needs it, and none is ever forgotten.
@Suite(.short) struct ObjectTests {
    private static let scan = [UInt8](repeating: 7, count: 100_000)
    private static let file = SHA256Digest(hashing: scan)
    private let chunk = FilePart.chunk(file: file, number: 0)
    private let fixture: ShardFixture
    private let id: CaseID

    /// Creates a case whose entry 2 is an email with the scan.
    init() throws {
        fixture = try ShardFixture()
        id = try fixture.succeed(People.kim, newCase()).id
        try put()
        let scan = CaseModel.Attachment(fileName: "scan", size: 100_000, sha256: Self.file)
        let mail = Interaction(channel: .email, attachments: [scan], raw: [1, 2])
        let message = CaseMessage(text: "Mine too.", interaction: mail, from: "ben@example.net")
        var reply = command(People.mail, .reply(message), on: id)
        reply.attachments = [scan]
        try fixture.apply(.onCase(reply, fixture.log.scope(reply, key: "mail")))
    }

    private func put() throws {
        try fixture.apply(.putChunk(file: Self.file, number: 0, bytes: Self.scan))
    }

    private func object(_ name: UInt8, of part: FilePart? = nil) throws -> StoredObject {
        try fixture.apply(.reserveObjects([[name]]))
        guard let part, case .original(_, let digest) = part else {
            return StoredObject(part: chunk, name: [name], digest: Self.file, size: 100_000)
        }
        return StoredObject(part: part, name: [name], digest: digest, size: 2)
    }

    private func move(_ objects: StoredObject...) throws {
        try fixture.apply(.moveFiles(objects, lost: []))
    }
    private func garbage() throws -> [UInt8] {
        try fixture.read { try $0.garbage(limit: 9) }.flatMap(\.self)
    }
    private func content() throws -> FileContent { try fixture.read { try $0.content(of: chunk) } }
    private func erase(_ id: CaseID) throws {
        try fixture.succeed(People.boss, .erase(reason: "asked"), on: id)
    }

    @Test func aMoveShrinksTheFile() throws {
        func size() throws -> Int {
            _ = try fixture.store.checkpoint()
            return try Data(contentsOf: URL(fileURLWithPath: fixture.location.path)).count
        }
        let (first, before) = (try object(1), try size())
        try move(first)
        #expect(try content() == .moved(first))
        #expect(try before - size() > 90_000)
    }

    @Test func aCaseThatIsSplitOffKeepsTheObjectsUntilItsOwnErasure() throws {
        let original = FilePart.original(caseID: id, digest: SHA256Digest(hashing: [1, 2]))
        try move(object(1), object(2, of: original))
        #expect(try fixture.read { try $0.movableParts(limit: 9) }.isEmpty)
        let made = try fixture.succeed(
            People.anna,
            .split(entry: 2, defaultQueue: People.queue),
            on: id
        ).id
        try erase(id)
        let shared = try fixture.read { try $0.original(of: made, entry: 1, includeStaff: true) }
        #expect(shared.object?.name == [2])
        #expect(try fixture.verifiedVersions(of: made) == 1)
        #expect(try garbage() == [])
        try erase(made)
        #expect(try garbage() == [1, 2])
        try fixture.apply(.forgetObjects([[1]]))
        #expect(try garbage() == [2])
    }

    @Test func anUploadThatIsLateOrSecondBecomesGarbage() throws {
        let expired = try object(1)
        fixture.log.now = fixture.log.now + StoreLimits.reservationLifetime
        let (first, second, third) = (try object(2), try object(3), try object(4))
        try fixture.apply(.forgetObjects([]))
        #expect(try garbage() == [1])
        try move(expired)
        #expect(try content() == .intact(Self.scan))
        try move(first, second, first)
        #expect(try content() == .moved(first))
        #expect(try garbage() == [1, 3])
        try erase(id)
        try move(third)
        #expect(try garbage() == [1, 2, 3, 4])
    }

    @Test func aRepeatedUploadDoesNotHoldItsFileBack() throws {
        try put()
        let unattached = SHA256Digest(hashing: [3])
        try fixture.apply(.putChunk(file: unattached, number: 0, bytes: [3]))
        let parts = try fixture.read { try $0.movableParts(limit: 9) }.map(\.part)
        #expect(parts.contains(chunk) && !parts.contains(.chunk(file: unattached, number: 0)))
        let moved = try object(1)
        try move(moved)
        #expect(try content() == .moved(moved))
        try erase(id)
        #expect(try garbage() == [1])
    }

    @Test func anImageKeepsItsBytesInTheShard() throws {
        try move(object(1))
        try put()
        try fixture.apply(.addImage(Self.file, size: 100_000))
        try fixture.apply(.moveFiles([object(2)], lost: [[1]]))
        try erase(id)
        #expect(try content() == .intact(Self.scan))
        #expect(try fixture.read { try $0.movableParts(limit: 9) }.isEmpty)
    }

    @Test func aRestoreForgetsReservations() throws {
        _ = try object(1)
        try fixture.store.close(lastNight: 0, directoryVersion: 0)
        fixture.store = try fixture.directory.open()
        #expect(try fixture.read { try $0.firstReservationEnd() } == nil)
    }
}
