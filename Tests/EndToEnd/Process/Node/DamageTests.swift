import CaseClient
import Foundation
import Primitives
import ProcessSupport
import TestTraits
import Testing

/// Goal: a node recovers from a torn write without losing acknowledged data. If durable data is
/// damaged, it refuses to start and reports the file and offset.
/// Method: kill a node under load, copy its directory, damage each copy in one place and start it.
/// The log's own tests cover every offset, while these tests cover the whole process.
@Suite(.long, .timeLimit(.minutes(3)))
struct DamageTests {
    /// The number of positions at which the test truncates the log's last writes.
    static let tailCuts = 24
    /// The number of positions damaged in the durable part of the log.
    static let damagedOffsets = 12
    static let damagedCode: Int32 = 65
    static let unusableCode: Int32 = 78
    static let arguments = ["--shards", "2", "--log-segment-bytes", "262144"]

    /// A node's directory and the writes that the node acknowledged.
    private struct Scene {
        let options: NodeProcess.Options
        let load: ReplyLoad
        var agent: CaseClient { load.client }
        let caseID: CaseID

        /// Copies a data directory for the test to damage. The returned options keep the port, so
        /// that existing clients can connect.
        func copy(of path: String) throws -> NodeProcess.Options {
            var options = options
            options.dataDirectory = options.directory.path + "/copy"
            try copyDirectory(path, options.dataDirectory)
            return options
        }
    }

    /// Starts a node and writes replies. Also creates a separate case, to which a test can add a
    /// reply later. The node is left running.
    private func prepare(
        _ arguments: [String] = arguments,
        replies: Int
    ) async throws -> (Scene, NodeProcess) {
        let options = try NodeProcess.Options(arguments)
        let node = try await NodeProcess.start(options)
        let agent = try await node.enrol("load", .agent)
        let caseID = try await agent.cases.create(.entered("one more", assignToMe: true)).id
        let load = try await ReplyLoad(agent, workers: 4)
        await load.advance(by: replies)
        await load.stop()
        return (Scene(options: options, load: load, caseID: caseID), node)
    }

    // MARK: Torn writes

    /// A node must recover from a log write that a crash left incomplete.
    ///
    /// The test kills a node and saves its files. It restarts the node, adds one reply and kills
    /// it again. It then appends only part of the new log bytes to the saved log, which looks like
    /// an interrupted, unacknowledged write. The saved `log.meta` does not mark these bytes as
    /// durable.
    @Test(arguments: [UInt64(1)])
    func tornWriteLosesNoAcknowledgedData(seed: UInt64) async throws {
        let (scene, first) = try await prepare(replies: 60)
        await first.kill()
        let before = scene.options.directory.path + "/before"
        try copyDirectory(scene.options.dataDirectory, before)
        let key = CaseCallOptions(idempotencyKey: "one-more")
        let second = try await NodeProcess.start(scene.options)
        try await scene.agent.cases.execute(.reply("one more"), on: scene.caseID, options: key)
        await second.kill()

        let name = try LogOnDisk(dataDirectory: before).lastSegment()
        let short = try LogOnDisk(dataDirectory: before).bytes(name)
        let long = try LogOnDisk(dataDirectory: scene.options.dataDirectory).bytes(name)
        let start = LogOnDisk.end(of: short)
        let tail = Array(long[start..<LogOnDisk.end(of: long)])
        try #require(short[..<start] == long[..<start])
        let batches = LogOnDisk.batchEnds(tail)
        try #require(batches.count > 2 && batches.last == tail.count)

        var random = SeededGenerator(seed: seed)
        let fixed = [0, 1, tail.count - 1, tail.count]
        let drawn = (fixed.count..<Self.tailCuts).map { _ in
            Int.random(in: 0..<tail.count, using: &random)
        }
        var kept = 0
        for (number, cut) in (fixed + drawn).enumerated() {
            let context = "\(name) cut \(cut) bytes into \(tail.count), SEED=\(seed)"
            var segment = short
            segment.replaceSubrange(start..<start + cut, with: tail[..<cut])
            if number % 4 == 3, let end = batches.first(where: { $0 > cut }) {
                // Pages reach the disk in any order, so a crash can leave a hole in the middle of
                // this batch. No later batch can be on disk, because it is written only after this
                // one is durable.
                let rest = cut + Int.random(in: 8...64, using: &random)
                if rest < end {
                    segment.replaceSubrange(start + rest..<start + end, with: tail[rest..<end])
                }
            }
            let options = try scene.copy(of: before)
            try LogOnDisk(dataDirectory: options.dataDirectory).write(segment, to: name)
            let node = try await NodeProcess.start(options)
            try await scene.load.expectIntact(context)
            let isThere = try await replies(scene) == 1
            kept += isThere ? 1 : 0
            if cut == 0 { #expect(!isThere, "\(context): a reply out of nothing") }
            if cut == tail.count { #expect(isThere, "\(context): nothing was cut") }
            // A client that got no response retries, and the reply is stored exactly once.
            try await scene.agent.cases.execute(
                .reply("one more"),
                on: scene.caseID,
                options: key
            )
            #expect(try await replies(scene) == 1, "\(context)")
            await #expect(throws: Never.self, "\(context)") { try await node.stop() }
        }
        print(
            "cut writes: \(Self.tailCuts) starts over \(tail.count) bytes in \(batches.count) batches, kept \(kept) times"
        )
    }

    private func replies(_ scene: Scene) async throws -> Int {
        try await scene.agent.cases.listEntries(scene.caseID).entries.filter { $0.kind == .reply }
            .count
    }

    // MARK: Damage to durable data

    @Test(arguments: [UInt64(1)])
    func corruptionOfDurableLogIsReportedAndUntouched(seed: UInt64) async throws {
        let (scene, node) = try await prepare(replies: 60)
        try await node.stop()
        let whole = LogOnDisk(dataDirectory: scene.options.dataDirectory)
        let mark = try whole.mark()
        let name = LogOnDisk.segmentName(mark.generation)
        let bytes = try whole.bytes(name)
        // A clean shutdown marks the whole log as durable, so `mark` must be at the end of the log.
        try #require(mark.offset > 8_192 && mark.offset == LogOnDisk.end(of: bytes))
        var random = SeededGenerator(seed: seed)
        for number in 0..<Self.damagedOffsets {
            let position =
                number == 0 ? mark.offset - 1 : Int.random(in: 0..<mark.offset, using: &random)
            var damaged = bytes
            let how: String
            switch number % 3 {
            case 0:
                how = "a bit flipped at \(position)"
                damaged[position] ^= 1 << UInt8.random(in: 0...7, using: &random)
            case 1:
                how = "zeros from \(position)"
                damaged.replaceSubrange(
                    position...,
                    with: Array(
                        repeating: 0,
                        count: bytes.count - position
                    )
                )
            default:
                how = "cut at \(position)"
                damaged.removeSubrange(position...)
            }
            let options = try scene.copy(of: scene.options.dataDirectory)
            try LogOnDisk(dataDirectory: options.dataDirectory).write(damaged, to: name)
            let before = try FileTree(options.dataDirectory)
            let context = "\(how) of \(mark.offset), SEED=\(seed)"
            try await options.expectRefusal(Self.damagedCode, saying: [name, "offset"], context)
            let after = try FileTree(options.dataDirectory)
            #expect(before.changes(to: after) == [], "\(context)")
        }
        // Control: an undamaged copy starts and has all data.
        let again = try await NodeProcess.start(try scene.copy(of: scene.options.dataDirectory))
        try await scene.load.expectIntact()
        try await again.stop()
        print("damage: \(Self.damagedOffsets) offsets below \(mark), all refused by name")
    }

    // MARK: Files that are gone, or of another time

    @Test func missingDataIsDetectedAtStartup() async throws {
        // Checkpoint frequently, so that the stores hold data that is no longer in the log.
        let (scene, node) = try await prepare(
            Self.arguments + ["--checkpoint-entries", "16"],
            replies: 150
        )
        await node.kill()
        let middle = scene.options.directory.path + "/middle"
        try copyDirectory(scene.options.dataDirectory, middle)
        let later = try await NodeProcess.start(scene.options)
        // This shard's log must be compacted, so that its store cannot be rebuilt from the log.
        let store = "shard-000\(scene.caseID.shard.rawValue).sqlite"
        let storeFile = URL(filePath: "\(scene.options.dataDirectory)/store/\(store)")
        for number in 0..<40 {
            try await scene.agent.cases.execute(.reply("later \(number)"), on: scene.caseID)
            // A checkpoint runs in the background. The replies after it sync the compaction.
            guard number == 19 else { continue }
            try await eventually { try Data(contentsOf: storeFile).contains("later 0".utf8) }
        }
        try await later.stop()

        func expect(
            _ name: String,
            _ status: Int32,
            _ words: [String],
            _ damage: (String) throws -> Void
        ) async throws {
            let options = try scene.copy(of: scene.options.dataDirectory)
            try damage(options.dataDirectory)
            // Start the node twice and expect a refusal each time. This checks that the first
            // attempt leaves no files that make the damaged directory look like a new node's.
            for attempt in 1...2 {
                try await options.expectRefusal(status, saying: words, "\(name), start \(attempt)")
            }
        }
        let files = FileManager.default
        try await expect("a shard's store", Self.damagedCode, ["the store has lost"]) { path in
            for ending in ["", "-wal", "-shm"] {
                let file = path + "/store/" + store + ending
                if files.fileExists(atPath: file) { try files.removeItem(atPath: file) }
            }
        }
        try await expect("all stores", Self.damagedCode, ["the store has lost"]) {
            try files.removeItem(atPath: $0 + "/store")
        }
        try await expect("the log", Self.damagedCode, ["missing", "/log"]) {
            try files.removeItem(atPath: $0 + "/log")
        }
        try await expect("log and stores", Self.damagedCode, ["missing", "/log"]) {
            try files.removeItem(atPath: $0 + "/log")
            try files.removeItem(atPath: $0 + "/store")
        }
        try await expect("log.meta", Self.damagedCode, ["log.meta"]) {
            try files.removeItem(atPath: $0 + "/log/log.meta")
        }
        try await expect("the identity", Self.unusableCode, ["holds unrelated files"]) {
            try files.removeItem(atPath: $0 + "/identity")
        }
        try await expect("an older log", Self.damagedCode, ["the log has lost"]) {
            try copyDirectory(middle + "/log", $0 + "/log")
        }
        func rewriteStore(_ path: String, _ change: (Data) -> Data) throws {
            let file = path + "/store/" + store
            for ending in ["-wal", "-shm"] where files.fileExists(atPath: file + ending) {
                try files.removeItem(atPath: file + ending)
            }
            try change(try Data(contentsOf: URL(filePath: file))).write(to: URL(filePath: file))
        }
        try await expect("a file that is no store", Self.unusableCode, [store]) {
            try rewriteStore($0) { Data(repeating: 0x5A, count: $0.count) }
        }
        try await expect("a store cut to nothing", Self.damagedCode, ["the store has lost"]) {
            try rewriteStore($0) { _ in Data() }
        }
        try await expect("half a store", Self.damagedCode, ["corrupt"]) {
            try rewriteStore($0) { $0.prefix($0.count / 2 / 4_096 * 4_096) }
        }
        // Control: an undamaged copy starts and has all data.
        let again = try await NodeProcess.start(try scene.copy(of: scene.options.dataDirectory))
        try await scene.load.expectIntact()
        #expect(try await replies(scene) == 40)
        try await again.stop()
    }

    /// A missing store is rebuilt if the log still holds all entries.
    @Test func missingStoreIsRebuiltFromACompleteLog() async throws {
        let (scene, node) = try await prepare(replies: 40)
        await node.kill()
        let options = try scene.copy(of: scene.options.dataDirectory)
        try FileManager.default.removeItem(atPath: options.dataDirectory + "/store")
        let again = try await NodeProcess.start(options)
        try await scene.load.expectIntact()
        try await again.stop()
    }
}
