import CaseAPI
import CaseModel
import NIOPosix
import Primitives
import RPC
import TestTraits
import Testing

@testable import CaseServer
@testable import CaseServices
@testable import RPCServer

/// Tests the per-caller limits on open watches.
@Suite(.short) struct WatchPlacesTests {
    @Test func aWatchOfOneCaseIsNotWokenByOtherShards() throws {
        let id = try CaseID(parsing: "05THSFAE0000G")
        let filter = WatchFilter(
            only: id,
            list: nil,
            gatherMilliseconds: 0,
            isDesk: false,
            wantsHints: true
        )
        #expect((0..<8).filter(filter.follows) == [Int(id.shard.rawValue)])
    }

    @Test func oldestWatchIsEvictedAtThePerCallerLimit() {
        var places = WatchSlots()
        let evas = (0..<WatchSlots.callerMax).map { _ in
            places.begin(UserID("eva"), isCustomer: false).id
        }
        #expect(places.begin(UserID("sam"), isCustomer: false).leaver == nil)
        #expect(places.begin(UserID("eva"), isCustomer: false).leaver == evas[0])
        places.end(evas[0])
        places.end(evas[1])
        #expect(places.begin(UserID("eva"), isCustomer: false).leaver == nil)
        for id in evas { places.end(id) }
        #expect(places.count == 3)
    }

    @Test func customerWatchesAreEvictedForStaff() {
        var places = WatchSlots()
        func fill(_ role: String, isCustomer: Bool) -> [UInt64] {
            var ids: [UInt64] = []
            while places.count < WatchSlots.nodeMax {
                let name = UserID("\(role) \(ids.count / WatchSlots.callerMax)")
                ids.append(places.begin(name, isCustomer: isCustomer).id)
            }
            return ids
        }
        let eva = places.begin(UserID("eva"), isCustomer: false).id
        let customers = fill("customer", isCustomer: true)
        #expect(places.begin(UserID("sam"), isCustomer: false).leaver == customers[0])
        places.end(customers[0])
        let ann = places.begin(UserID("ann"), isCustomer: true)
        #expect(ann.leaver == customers[1])
        for id in customers + [ann.id] { places.end(id) }
        _ = fill("agent", isCustomer: false)
        let late = places.begin(UserID("late"), isCustomer: true)
        #expect(late.leaver == late.id, "a customer takes nothing from staff")
        places.end(late.id)
        #expect(places.begin(UserID("kim"), isCustomer: false).leaver == eva)
    }

    @Test func theAddressWithTheMostWatchesGivesWayFirst() {
        var places = WatchSlots()
        let ids = (0..<WatchSlots.nodeMax).map {
            places.begin(UserID("\($0)"), isCustomer: true, network: $0 < 2 ? "few" : "many")
                .id
        }
        #expect(places.begin(UserID("ann"), isCustomer: true).leaver == ids[2])
    }
}

/// Tests watch streams as the agents' web UI uses them.
@Suite(.short, .timeLimit(.minutes(2))) struct DeskWatchTests {

    /// When changes are sent in a batch, they carry no resume tokens. One token for the whole batch
    /// follows in a heartbeat. Each change also includes the case's previous state.
    @Test func batchedChangesShareOneResumeToken() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        let stream = try node.watch(.with { $0.batchMs = 300 }, token: boss)
        var reader = stream.messages.makeAsyncIterator()
        let first = try #require(try await reader.next())
        #expect(try WatchEvent(decoding: first, from: .response).heartbeat)
        let one = try await node.create("one", token: boss).idText
        let take = ExecuteRequest.Action.assignToMe(.init())
        _ = try await node.execute(one, take, token: boss)
        _ = try await node.execute(one, .note(.with { $0.text = "mine" }), token: boss)
        var events: [WatchEvent] = []
        var token = ""
        while events.count < 3 || token.isEmpty, let bytes = try await reader.next() {
            let event = try WatchEvent(decoding: bytes, from: .response)
            if !event.heartbeat { events.append(event) }
            token = event.resumeToken
        }
        stream.cancel()
        #expect(events.allSatisfy { $0.resumeToken.isEmpty && $0.idText == one })
        #expect(events.map(\.version) == [1, 2, 3])
        #expect(events.map { $0.before != nil } == [true, true, false], "a note moves nothing")
        #expect(events[0].before == PreviousState(), "it was nowhere")
        #expect(events[1].before?.status == .new && events[1].assignee == "sanna")
        #expect(events[1].before?.queue == events[1].queue && !events[1].queue.isEmpty)

        let rest = try node.watch(.with { $0.resumeToken = token }, token: boss)
        var again = rest.messages.makeAsyncIterator()
        let two = try await node.create("two", token: boss).idText
        while let bytes = try await again.next() {
            let event = try WatchEvent(decoding: bytes, from: .response)
            guard !event.heartbeat else { continue }
            #expect(event.idText == two, "all before it was told under the token")
            break
        }
        rest.cancel()
        try await node.stop()
    }

    /// A client resumes from the last token that it received, so an older one would repeat events.
    @Test func heartbeatsBesideTheSendLoopNeverTakeTheTokenBack() async throws {
        let node = try await RunningNode.start { $0.shardCount = 1 }
        let boss = try await node.add("sanna", .supervisor)
        let changes = 40
        // A change is answered before the feed has it, and nothing wakes the streams below.
        let watch = try node.watch(.init(), token: boss)
        var reader = watch.messages.makeAsyncIterator()
        _ = try await reader.next()
        for _ in 0..<changes { _ = try await node.create("a case", token: boss) }
        var seen = 0
        while seen < changes, let bytes = try await reader.next() {
            if try !WatchEvent(decoding: bytes, from: .response).heartbeat { seen += 1 }
        }
        watch.cancel()
        let context = node.node.context
        for _ in 0..<10 {
            let sent = SentMessages()
            let core = WriterCore(limits: RPCLimits())
            core.attach(sent)
            let call = RPCContext(
                path: CasesMethods.watch.path,
                metadata: ["authorization": "Bearer \(boss)"],
                peer: RPCPeer(host: nil, isEncrypted: true),
                deadline: nil,
                eventLoop: MultiThreadedEventLoopGroup.singleton.next()
            )
            let stream = WatchStream(
                context: context,
                feeds: FeedWindows(shardCount: 1),
                elsewhere: RemoteFeeds(context: context),
                call: ServerStreamCall(context: call, message: [], writer: RPCWriter(core: core)),
                position: FeedPosition(incarnation: 0, positions: [0]),
                filter: WatchFilter(
                    only: nil,
                    list: nil,
                    gatherMilliseconds: 0,
                    isDesk: false,
                    wantsHints: false
                )
            )
            stream.begin {}
            for _ in 0..<5 * changes { stream.heartbeat() }
            var positions: [UInt64] = []
            var events = 0
            for await bytes in sent.messages.stream {
                let event = try WatchEvent(decoding: bytes, from: .response)
                let token = event.resumeToken
                positions += try FeedPosition(token: token, shardCount: 1, seal: context.seal)
                    .positions
                if !event.heartbeat { events += 1 }
                if events == changes { break }
            }
            stream.end()
            #expect(events == changes && positions == positions.sorted())
        }
        try await node.stop()
    }

    private struct SentMessages: WriterTarget {
        let messages = AsyncStream<[UInt8]>.makeStream()

        func write(_ message: [UInt8]) { messages.continuation.yield(message) }
        func finish(_ status: RPCStatus, _ metadata: RPCMetadata) { messages.continuation.finish() }
        func overflow(_ status: RPCStatus) { messages.continuation.finish() }
    }

    @Test func tooManyWatchesEndTheCallersOldestStream() async throws {
        let node = try await RunningNode.start()
        let boss = try await node.add("sanna", .supervisor)
        var streams: [RPCClientStream] = []
        for _ in 0...WatchSlots.callerMax {
            let stream = try node.watch(.init(), token: boss)
            var reader = stream.messages.makeAsyncIterator()
            _ = try await reader.next()
            streams.append(stream)
        }
        let status = await #expect(throws: RPCStatus.self) {
            for try await _ in streams[0].messages {}
        }
        let refused = try Refused(try #require(status))
        #expect(refused.code == .resourceExhausted && refused.detail.kind == "watch-replaced")
        let case1 = try await node.create("one", token: boss).idText
        var reader = streams[1].messages.makeAsyncIterator()
        while let bytes = try await reader.next() {
            let event = try WatchEvent(decoding: bytes, from: .response)
            if event.idText == case1 { break }
        }
        for stream in streams { stream.cancel() }
        try await node.stop()
    }
}
