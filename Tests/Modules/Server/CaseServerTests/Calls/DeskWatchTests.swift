import CaseAPI
import CaseModel
import Primitives
import RPC
import TestTraits
import Testing

@testable import CaseServer
@testable import CaseServices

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
