import CaseModel
import Foundation
import Primitives
import ReplicaStore
import TestTraits
import Testing

@testable import CaseStore

/// Tests the index's file: its loss, its rebuild, and the removal of erased words.
@Suite(.short) struct SearchIndexTests {
    private let fixture: IndexFixture
    private let secret = "xylophonist"

    init() throws { fixture = try IndexFixture() }

    @Test func aDeletedIndexIsRebuiltNewestFirstAndSearchesSayHowFar() throws {
        let old = try fixture.create(["sofa"])
        try fixture.shard.succeed(People.anna, .close(notes: "done"), on: old[0])
        fixture.shard.log.now = noon + .days(1)
        try fixture.shard.archive(before: noon + .seconds(3_600))
        let new = try fixture.create(
            Array(repeating: "hay", count: IndexWriter.casesMax) + ["sofa"]
        )
        try fixture.catchUp()
        try FileManager.default.removeItem(atPath: fixture.path)
        #expect(try fixture.page("sofa").rebuiltSince != nil)
        try fixture.step()
        #expect(try fixture.find("sofa") == new.suffix(1))
        #expect(try fixture.page("sofa").rebuiltSince == noon + .days(1))
        fixture.restart()
        try fixture.step()
        #expect(try fixture.find("sofa") == new.suffix(1) + old, "a rebuild continues")
        #expect(try fixture.page("sofa").rebuiltSince == nil)
    }

    @Test(arguments: [0, 4_096]) func aDamagedIndexIsRebuilt(from offset: Int) throws {
        let ids = try fixture.create(["sofa"])
        try fixture.catchUp()
        fixture.restart()
        var bytes = try Data(contentsOf: URL(filePath: fixture.path))
        bytes.replaceSubrange(offset..., with: Data(repeating: 0x5A, count: bytes.count - offset))
        try bytes.write(to: URL(filePath: fixture.path))
        #expect(throws: StoreError.self) { try fixture.step() }
        #expect(try fixture.page("sofa").rebuiltSince != nil)
        try fixture.catchUp()
        #expect(try fixture.page("sofa") == TextPage(records: [fixture.shard.record(ids[0])]))
    }

    /// If a file were mapped into memory, this would kill the process.
    @Test func anIndexThatIsTruncatedWhileOpenIsRebuilt() throws {
        var ids = try fixture.create(["sofa"])
        try fixture.catchUp()
        for ending in ["", "-wal", "-shm"] { _ = truncate(fixture.path + ending, 0) }
        #expect(try fixture.page("sofa").rebuiltSince != nil)
        ids += try fixture.create(["sofa"])
        try fixture.catchUp()
        #expect(try fixture.find("sofa") == ids.reversed())
    }

    @Test func anIndexOfAnotherHistoryIsNotUsed() throws {
        let other = try IndexFixture()
        other.shard.log.now = noon + .days(1)
        try other.create([secret])
        try other.catchUp()
        other.index.close()
        let ids = try fixture.create(["sofa"])
        try FileManager.default.copyItem(atPath: other.path, toPath: fixture.path)
        fixture.restart()
        try fixture.catchUp()
        #expect(try fixture.find("sofa") == ids)
        #expect(try !fixture.filesHold(secret))
    }

    @Test func erasedWordsLeaveTheFileEvenAcrossARestart() throws {
        let ids = try fixture.create([secret, "sofa"])
        try fixture.catchUp()
        #expect(try fixture.filesHold(secret))
        try fixture.erase(ids[0])
        #expect(try fixture.find(secret).isEmpty)
        try fixture.step()
        try fixture.step()
        #expect(fixture.index.reach.holdsErased, "the purge has begun")
        fixture.restart()
        try fixture.catchUp()
        #expect(try !fixture.filesHold(secret))
        #expect(try fixture.page("sofa") == TextPage(records: [fixture.shard.record(ids[1])]))
    }

    @Test func quotedTextIsFoundAndItsRepeatedLinesAreLeftOut() throws {
        let ids = try fixture.create(["sofa"])
        try fixture.shard.succeed(People.anna, .note("A green lamp"), on: ids[0])
        let mail = Interaction(channel: .email, fullText: "News?\n> A green lamp\n> > \(secret)")
        let reply = CaseMessage(text: "News?", interaction: mail)
        try fixture.shard.succeed(People.kim, .reply(reply), on: ids[0])
        try fixture.catchUp()
        #expect(try fixture.find(secret) == ids)
        let record = try fixture.shard.record(ids[0])
        #expect(try fixture.shard.read { try $0.texts(of: record) }.last?.text == secret)
    }

    @Test func redactedWordsLeaveTheFileAndTheOthersStay() throws {
        let ids = try fixture.create(["sofa"])
        try fixture.shard.succeed(People.anna, .note(secret), on: ids[0])
        try fixture.catchUp()
        let entry = try fixture.shard.record(ids[0]).entryCount
        try fixture.shard.succeed(People.boss, .redact(entry: entry, attachment: 0), on: ids[0])
        try fixture.catchUp()
        #expect(try !fixture.filesHold(secret))
        #expect(try fixture.find("sofa") == ids)
    }

    @Test func aLargeFileLosesErasedWordsInTheNextNight() throws {
        fixture.restart { $0.purgeBytesMax = 0 }
        let ids = try fixture.create([secret])
        try fixture.catchUp()
        try fixture.erase(ids[0])
        try fixture.catchUp()
        #expect(try fixture.filesHold(secret))
        try fixture.shard.archive(before: noon + .seconds(3_600))
        try fixture.catchUp()
        #expect(try !fixture.filesHold(secret))
    }

    /// The words are as frequent as a language's: the n-th has a share of 1/n.
    @Test func theIndexTakesAtMostTwoAndAHalfTimesTheTextAfterRewrites() throws {
        var random = SeededGenerator(seed: 1)
        func word() -> String {
            let rank = Int(pow(20_000, Double.random(in: 0..<1, using: &random)))
            let letters = String(rank * 7_919, radix: 26).utf8.map { $0 < 0x61 ? $0 + 0x41 : $0 }
            return String(decoding: letters, as: UTF8.self)
        }
        let texts = (0..<300).map { _ in (0..<150).map { _ in word() }.joined(separator: " ") }
        let ids = try fixture.create(texts)
        try fixture.catchUp()
        for id in ids { fixture.shard.log.add(command(People.anna, .note("zoo"), on: id)) }
        try fixture.shard.applyPending()
        try fixture.catchUp()
        fixture.now += 60_000
        try fixture.catchUp()
        #expect(try fixture.find("zoo") { $0.limit = 1_000 } == ids.reversed())
        #expect(Int(fixture.index.bytes) * 2 <= 5 * texts.joined().utf8.count)
    }

    @Test func aFullDiskDelaysTheIndexButNoErasure() throws {
        let ids = try fixture.create([secret, "sofa"])
        try fixture.catchUp()
        fixture.restart { $0.pagesMax = 13 }
        let long = try fixture.create([String(repeating: "upholstery ", count: 3_000)])
        #expect(throws: StoreError.diskFull) { try fixture.step() }
        #expect(try fixture.find("sofa") == [ids[1]])
        try fixture.erase(ids[0])
        for _ in 1...2 { #expect(throws: StoreError.diskFull) { try fixture.step() } }
        #expect(try !fixture.filesHold(secret))
        fixture.restart()
        try fixture.catchUp()
        #expect(try fixture.find("upholstery") == long)
    }
}
