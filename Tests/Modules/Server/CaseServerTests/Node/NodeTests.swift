import CaseAPI
import DiskSimulator
import Foundation
import ProcessSupport
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer
@testable import ShardRuntime

@Suite(.short, .timeLimit(.minutes(2))) struct NodeTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    private var path: String { temporary.path + "/data" }

    @Test func aHistoryOfHiddenAndLargeEntriesIsReadToItsEnd() async throws {
        let node = try await RunningNode.start(in: temporary)
        try await node.set("requester-budget", to: "100")
        let supervisor = try await node.add("sanna", .supervisor)
        let requester = try await node.add("rolf", .requester)
        let id = try await node.create("hello", token: requester).idText
        let long = String(repeating: "x", count: 250 * 1_024)
        for number in 0..<16 {
            _ = try await node.execute(
                id,
                .addTag(.with { $0.tag = "tag-\(number)" }),
                token: supervisor
            )
            _ = try await node.execute(id, .reply(.with { $0.text = long }), token: requester)
        }
        for (token, size, comments) in [
            (requester, UInt32(1), 16), (requester, 500, 16), (supervisor, 3, 16),
            (supervisor, 500, 16),
        ] {
            var numbers: [UInt64] = []
            var found = 0
            var next = ""
            repeat {
                let page = try await node.call(CasesMethods.listEntries, token: token) {
                    $0.caseIDText = id
                    $0.pageToken = next
                    $0.pageSize = size
                }
                #expect(page.entries.count <= Int(size))
                try #require(!page.entries.isEmpty || page.nextPageToken.isEmpty)
                numbers += page.entries.map(\.number)
                found += page.entries.count { $0.kind == .reply }
                next = page.nextPageToken
            } while !next.isEmpty
            #expect(found == comments, "page size \(size)")
            #expect(numbers == numbers.sorted() && Set(numbers).count == numbers.count)
        }
        try await node.stop()
    }

    @Test func listsOfAllShardsComeInPages() async throws {
        let node = try await RunningNode.start(in: temporary)
        let supervisor = try await node.add("sanna", .supervisor)
        var ids: Set<String> = []
        for number in 0..<23 {
            ids.insert(try await node.create("case \(number)", token: supervisor).idText)
        }
        for order in [nil, ListOrder.oldest, .queue, .work] {
            var seen: [String] = []
            var token = ""
            repeat {
                let page = try await node.call(CasesMethods.list, token: supervisor) {
                    $0.order = order
                    $0.pageSize = 5
                    $0.pageToken = token
                }
                seen += page.cases.map(\.idText)
                token = page.nextPageToken
            } while !token.isEmpty
            #expect(Set(seen) == ids && seen.count == ids.count, "\(order)")
            if order == .oldest { #expect(seen == seen.sorted()) }
        }
        let ask = ListRequest.with {
            $0.order = .queue
            $0.statuses = [.open]
        }
        let error = await refusal { try await node.reply("Cases/List", ask, token: supervisor) }
        #expect(error?.code == .invalidArgument && error?.detail.field == "statuses")
        try await node.stop()
    }

    @Test func oversizedCommandIsRefusedAndTheNodeKeepsServing() async throws {
        let node = try await RunningNode.start(in: temporary) { $0.logSegmentBytes = 64 << 10 }
        let supervisor = try await node.add("sanna", .supervisor)
        let error = await refusal {
            try await node.create(String(repeating: "x", count: 5_000), token: supervisor)
        }
        #expect(error?.code == .invalidArgument && error?.detail.kind == "too-large")
        #expect(error?.detail.refused == false)
        _ = try await node.create("short", token: supervisor)
        try await node.stop()
    }

    @Test func fullDiskRefusesWritesServesReadsAndRecovers() async throws {
        let faults = FileFaults()
        let files = FaultyFileSystem(faults)
        let node = try await RunningNode.start(in: temporary, files: files) { configuration in
            configuration.logSegmentBytes = 128 << 10
            // Prevent checkpoints from freeing log space.
            configuration.checkpointEntries = 1_000_000
            configuration.checkpointMilliseconds = 86_400_000
        }
        let supervisor = try await node.add("sanna", .supervisor)
        let first = try await node.create("hello", token: supervisor)
        faults.set { $0.isFull = true }
        let text = String(repeating: "x", count: 2_000)
        var refused: Refused?
        for number in 0..<500 {
            do {
                _ = try await node.create(text, token: supervisor, key: "k-\(number)", seconds: 2)
            } catch let error as Refused where error.code == .deadlineExceeded {
                continue  // The command is still queued for the log, so its outcome is unknown.
            } catch let error as Refused {
                refused = error
                break
            }
        }
        #expect(refused?.code == .resourceExhausted && refused?.detail.kind == "disk-full")
        let found = try await node.get(first.idText, token: supervisor)
        #expect(found.idText == first.idText, "reads go on")
        faults.set { $0.isFull = false }
        var accepted: Receipt?
        let end = ContinuousClock.now + .seconds(30)
        while accepted == nil, ContinuousClock.now < end {
            do {
                accepted = try await node.create("again", token: supervisor, key: "again")
            } catch let error as Refused where error.detail.kind == "disk-full" {
                await Task.yield()
            }
        }
        #expect(accepted != nil)
        try await node.stop()
    }

    /// A watch on a list reports only the cases that enter or leave the list.
    @Test func aListCanBeWatched() async throws {
        let node = try await RunningNode.start(in: temporary)
        let boss = try await node.add("sanna", .supervisor)
        let request = WatchRequest.with { $0.list = .with { $0.statuses = [.new] } }
        let stream = try node.watch(request, token: boss)
        var reader = stream.messages.makeAsyncIterator()
        _ = try await reader.next()
        let one = try await node.create("one", token: boss).idText
        let close = ExecuteRequest.Action.close(.with { $0.notes = "done" })
        _ = try await node.execute(one, close, token: boss)
        let two = try await node.create("two", token: boss).idText
        var seen: [String] = []
        while seen.count < 3, let bytes = try await reader.next() {
            let event = try WatchEvent(decoding: bytes, from: .response)
            if !event.heartbeat { seen.append("\(event.idText) \(event.removed)") }
        }
        // Compare as a set. Shards report independently, so only the changes of one case are
        // ordered.
        #expect(Set(seen) == ["\(one) false", "\(one) true", "\(two) false"])
        stream.cancel()
        let mixed = WatchRequest.with { $0.list = .with { $0.tag = "vip" } }
        let refused = try node.watch(mixed, token: boss)
        await #expect(throws: RPCStatus.self) { for try await _ in refused.messages {} }
        try await node.stop()
    }

    @Test func aTokenThatWasRevokedEndsItsWatch() async throws {
        let node = try await RunningNode.start(in: temporary)
        let supervisor = try await node.add("sanna", .supervisor)
        let other = try await node.add("olle", .supervisor)
        let stream = try node.watch(WatchRequest(), token: other)
        var reader = stream.messages.makeAsyncIterator()
        _ = try await reader.next()
        try await node.call(DirectoryMethods.removeUser) { $0.name = "olle" }
        _ = try await node.create("one", token: supervisor)
        #expect(await stream.endAfterHeartbeats()?.code == .unauthenticated)
        try await node.stop()
    }

    /// A test that throws drops its node without stopping it.
    @Test func aDroppedNodeStopsBeforeItsDirectoryIsDeleted() async throws {
        let (tokenPath, port) = try await {
            // Any connection may get a port that the kernel chose, as soon as it is free again.
            let node = try await RunningNode.start { $0.listenPort = freePort() }.node
            return (node.adminTokenPath, try #require(RPCTarget(node.address)).port)
        }()
        try await eventually { !FileManager.default.fileExists(atPath: tokenPath) }
        try await RunningNode.start { $0.listenPort = port }.stop()
    }

    @Test func aPortThatIsTakenIsAnError() async throws {
        let node = try await RunningNode.start(in: temporary)
        let port = try #require(RPCTarget(node.node.address)).port
        let error = await #expect(throws: RPCStatus.self) {
            _ = try await RunningNode.start(in: temporary, name: "other") { $0.listenPort = port }
        }
        #expect(error?.message.contains("\(port)") == true)
        // The failed start created no files, so a retry on another port is a normal first start.
        #expect(!FileManager.default.fileExists(atPath: temporary.path + "/other"))
        let second = try await RunningNode.start(in: temporary, name: "other")
        try await second.stop()
        try await node.stop()
    }

    @Test func interruptedBootstrapIsResumed() async throws {
        let node = try await RunningNode.start(in: temporary)
        let token = try node.adminToken()
        try await node.stop()
        // Simulate a power failure after the bootstrap but before its marker file was written.
        try FileManager.default.removeItem(atPath: path + "/founded")
        let again = try await RunningNode.start(in: temporary)
        #expect(try again.adminToken() == token)
        #expect(FileManager.default.fileExists(atPath: path + "/founded"))
        _ = try await again.add("sanna", .supervisor)
        try await again.stop()
    }

    @Test func bootstrappedNodeDoesNotStartWithoutItsLog() async throws {
        let node = try await RunningNode.start(in: temporary)
        try await node.stop()
        try FileManager.default.removeItem(atPath: path + "/log")
        await #expect(throws: (any Error).self) { _ = try await RunningNode.start(in: temporary) }
        try FileManager.default.removeItem(atPath: path + "/founded")
        let error = await #expect(throws: RecoveryError.self) {
            _ = try await RunningNode.start(in: temporary)
        }
        guard case .storeAheadOfLog = error else {
            Issue.record("\(String(describing: error))")
            return
        }
    }

    /// A filter with an unknown name is an error, because an empty list would wrongly suggest that
    /// there is no work.
    @Test(arguments: ["queue", "team", "assignee", "requester"])
    func filterWithAnUnknownNameIsAnError(name: String) async throws {
        let node = try await RunningNode.start(in: temporary)
        let supervisor = try await node.add("sanna", .supervisor)
        func list(_ value: String) async throws {
            try await node.call(CasesMethods.list, token: supervisor) {
                switch name {
                case "queue": $0.queue = value
                case "team": $0.team = value
                case "assignee": $0.assignee = value
                default: $0.requester = value
                }
            }
        }
        let error = await refusal { try await list("nonesuch") }
        #expect(error?.detail.field == name)
        try await list(["assignee", "requester"].contains(name) ? "sanna" : "default")
        try await node.stop()
    }

    /// Goal: no case is left in a removed queue, even if cases are created during the removal.
    @Test func queueWithLiveCasesCannotBeRemoved() async throws {
        let node = try await RunningNode.start(in: temporary) { $0.shardCount = 4 }
        let supervisor = try await node.add("sanna", .supervisor)
        try await node.putQueue("billing")
        func create() async throws -> String {
            try await node.create("hello", token: supervisor) { $0.queue = "billing" }.idText
        }
        func remove() async throws {
            try await node.call(DirectoryMethods.removeQueue) { $0.name = "billing" }
        }
        let first = try await create()
        let error = await refusal { try await remove() }
        #expect(error?.detail.kind == "in-use" && error?.message.contains("a case") == true)
        // After the refused removal, the queue accepts cases again.
        let second = try await create()
        for id in [first, second] {
            _ = try await node.execute(id, .assignToMe(.init()), token: supervisor)
            _ = try await node.execute(id, .close(.with { $0.notes = "done" }), token: supervisor)
        }
        try await remove()
        let gone = await refusal { try await create() }
        #expect(gone?.detail.field == "queue")
        try await node.call(DirectoryMethods.restore) {
            $0.subject = "queue"
            $0.name = "billing"
        }
        _ = try await create()
        try await node.stop()
    }

}
