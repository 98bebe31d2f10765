import CaseModel
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

@Suite(.short) struct FileTests {
    private let fixture: ShardFixture
    private let file = CaseModel.Attachment(
        fileName: "a.png",
        size: 2,
        sha256: SHA256Digest(hashing: [1, 2])
    )

    init() throws {
        fixture = try ShardFixture()
        try upload()
    }

    private func upload() throws {
        try fixture.apply(.putChunk(file: file.sha256, number: 0, bytes: [1, 2]))
    }

    private func isStored() throws -> Bool {
        try fixture.store.read { reader throws(StoreError) in
            try reader.chunk(0, of: file.sha256) == [1, 2]
        }
    }

    private func create(key: String) throws -> CaseID? {
        var creation = command(People.kim, newCase())
        creation.attachments = [file]
        guard
            case .accepted(let receipt) = try fixture.apply(
                .onCase(creation, fixture.log.scope(creation, key: key))
            )
        else { return nil }
        return receipt.id
    }

    private func night(_ number: UInt64) throws {
        fixture.log.now = fixture.log.now + .days(1)
        try fixture.apply(.beginNight(epoch: firstEpoch, night: number, boundary: fixture.log.now))
    }

    @Test func aFileLastsUntilItsLastCaseIsErased() throws {
        let cases = try ["a", "b"].map { try #require(try create(key: $0)) }
        try night(1)
        try upload()
        for id in cases {
            #expect(try isStored())
            try fixture.succeed(People.boss, .erase(reason: "asked for"), on: id)
        }
        #expect(try !isStored())
    }

    @Test func anAbandonedUploadExpiresAndItsCommandCanBeRepeated() throws {
        try night(1)
        #expect(try !isStored())
        #expect(try create(key: "a") == nil)
        try upload()
        #expect(try create(key: "a") != nil)
    }
}
