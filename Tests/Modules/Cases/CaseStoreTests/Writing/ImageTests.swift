import CaseModel
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

@Suite(.short) struct ImageTests {
    private let fixture: ShardFixture
    private let digest = SHA256Digest(hashing: [1, 2])

    init() throws {
        fixture = try ShardFixture()
        try fixture.apply(.putChunk(file: digest, number: 0, bytes: [1, 2]))
    }

    private func count(_ command: ShardCommand, afterHours hours: Int64 = 0) throws -> UInt32? {
        fixture.log.now = fixture.log.now + .seconds(hours * 3_600)
        guard case .swept(let count, _, _) = try fixture.apply(command) else { return nil }
        return count
    }

    private func isStored() throws -> Bool {
        try fixture.store.read { reader throws(StoreError) in
            try reader.chunk(0, of: digest) == [1, 2]
        }
    }

    private func attachToACase() throws -> CaseID? {
        var creation = command(People.kim, newCase())
        creation.attachments = [CaseModel.Attachment(fileName: "a.png", size: 2, sha256: digest)]
        let scope = fixture.log.scope(creation, key: "a")
        guard case .accepted(let receipt) = try fixture.apply(.onCase(creation, scope)) else {
            return nil
        }
        return receipt.id
    }

    @Test func anImageIsRemovedADayAfterItsRelease() throws {
        #expect(try count(.addImage(digest, size: 2)) == 1)
        #expect(try count(.keepImages([digest])) == 1)
        #expect(try count(.releaseImages([digest]), afterHours: 100) == 0)
        #expect(try count(.releaseImages([digest]), afterHours: 23) == 0)
        #expect(try isStored())
        #expect(try count(.releaseImages([digest]), afterHours: 1) == 1)
        #expect(try !isStored())
        #expect(try count(.keepImages([digest])) == 0)
        #expect(try count(.addImage(digest, size: 2)) == 0)
    }

    @Test(arguments: [true, false])
    func aLateReleaseSparesAnImageThatWasSavedOrUploadedMeanwhile(isSaved: Bool) throws {
        #expect(try count(.addImage(digest, size: 2)) == 1)
        let again: ShardCommand = isSaved ? .keepImages([digest]) : .addImage(digest, size: 2)
        #expect(try count(again, afterHours: 100) == 1)
        #expect(try count(.releaseImages([digest])) == 0)
        #expect(try isStored())
    }

    @Test func anAttachmentIsNoImageUntilItsBytesAreAdded() throws {
        let id = try #require(try attachToACase())
        #expect(try count(.keepImages([digest])) == 0)
        let size = try fixture.store.read { reader throws(StoreError) in
            try reader.size(ofImage: digest)
        }
        #expect(size == nil)
        #expect(try count(.addImage(digest, size: 2)) == 1)
        try fixture.succeed(People.boss, .erase(reason: "asked for"), on: id)
        #expect(try isStored())
    }

    @Test func aCaseKeepsTheFileOfARemovedImage() throws {
        #expect(try count(.addImage(digest, size: 2)) == 1)
        _ = try #require(try attachToACase())
        #expect(try count(.releaseImages([digest]), afterHours: 24) == 1)
        #expect(try isStored())
    }
}
