import CaseAPI
import RPC
import TestTraits
import Testing

@testable import CaseClient

/// Tests the feed over a real connection. It must have no gaps or duplicates, and must end on
/// errors that a retry can't fix.
@Suite(.short) struct WatchTests {
    static func event(_ number: Int, heartbeat: Bool = false) throws -> [UInt8] {
        WatchEvent.with {
            $0.resumeToken = "token-\(number)"
            $0.version = UInt64(number)
            $0.heartbeat = heartbeat
        }.encodedBytes
    }

    /// Returns the case versions of the first `count` events.
    static func versions(_ watch: CaseWatch, count: Int) async throws -> [UInt64] {
        var versions: [UInt64] = []
        for try await event in watch {
            versions.append(event.version)
            if versions.count == count { break }
        }
        return versions
    }

    /// The client reconnects with the last resume token, so that an agent misses no update.
    @Test func reconnectsFromTheLastToken() async throws {
        let script: [ScriptedServer.Answer] = [
            .stream([try Self.event(1), try Self.event(2)], RPCStatus(.unavailable)),
            .stream([try Self.event(3), try Self.event(4, heartbeat: true)], .ok),
            .stream([try Self.event(5)], nil),
        ]
        try await withScript(script) { client, server in
            let watch = try client.cases.watch(.with { $0.fromStart = true })
            #expect(try await Self.versions(watch, count: 4) == [1, 2, 3, 5])
            let requests = try server.requests(WatchRequest.self)
            #expect(requests.map(\.resumeToken) == ["", "token-2", "token-4"])
            #expect(requests.map(\.fromStart) == [true, false, false])
            #expect(server.received.allSatisfy { $0.authorization == "Bearer test-token" })
        }
    }

    /// The watch ends with an error if retrying can't help. For example, if the feed no longer has
    /// the resume position, the caller must reload its state.
    @Test(arguments: [RPCStatusCode.outOfRange, .unauthenticated, .invalidArgument])
    func endsOnANonRetryableError(code: RPCStatusCode) async throws {
        let script: [ScriptedServer.Answer] = [
            .stream([try Self.event(1)], .ok),
            try .failure(code, .with { $0.kind = "final" }),
        ]
        try await withScript(script) { client, server in
            let watch = try client.cases.watch()
            let error = await failure { try await Self.versions(watch, count: 2) }
            #expect(error?.code.rawValue == code.rawValue)
            #expect(error?.kindName == "final")
            #expect(server.received.count == 2)
        }
    }

    /// A stream is reopened when it reaches its maximum lifetime, however long it has been idle.
    @Test func anIdleStreamIsRenewed() async throws {
        let script: [ScriptedServer.Answer] = [
            .stream([try Self.event(1)], nil), .stream([try Self.event(2)], nil),
        ]
        try await withScript(script) { client, _ in
            var watch = try client.cases.watch(timeout: .milliseconds(50))
            watch.streamLife = .milliseconds(400)
            #expect(try await Self.versions(watch, count: 2) == [1, 2])
        }
    }

    @Test func failsAfterTheReconnectTimeout() async throws {
        let gone = try await ScriptedServer.with([]) { $0.endpoint }
        try await withClient(testConfiguration([gone])) { client in
            let watch = try client.cases.watch(timeout: .milliseconds(100))
            let error = await failure { try await Self.versions(watch, count: 1) }
            #expect(error?.code == .unavailable)
        }
    }

    @Test func movesToAnotherNode() async throws {
        try await ScriptedServer.with([.stream([try Self.event(9)], nil)]) { good in
            try await ScriptedServer.with([try .failure(.unavailable)]) { bad in
                let configuration = testConfiguration([bad.endpoint, good.endpoint])
                try await withClient(configuration) { client in
                    let versions = try await Self.versions(try client.cases.watch(), count: 1)
                    #expect(versions == [9])
                }
            }
        }
    }

    @Test func cancellationEndsTheWatch() async throws {
        try await withScript([.stream([], nil)]) { client, _ in
            let watch = try client.cases.watch()
            let task = Task { try await Self.versions(watch, count: 1) }
            task.cancel()
            #expect(try await task.value == [])
        }
    }

    @Test func heartbeatsOnDemand() async throws {
        let script: [ScriptedServer.Answer] = [.stream([try Self.event(1, heartbeat: true)], nil)]
        try await withScript(script) { client, _ in
            let watch = try client.cases.watch(includesHeartbeats: true)
            #expect(try await Self.versions(watch, count: 1) == [1])
        }
    }

    @Test func startAndTokenExcludeEachOther() async throws {
        try await withClient(testConfiguration([CaseEndpoint(host: "127.0.0.1")])) { client in
            let error = #expect(throws: CaseClientError.self) {
                _ = try client.cases.watch(
                    .with {
                        $0.fromStart = true
                        $0.resumeToken = "t"
                    }
                )
            }
            #expect(error?.field == "from_start")
        }
    }
}

/// Tests lists that span several pages.
@Suite(.short) struct PagingTests {
    @Test func casesWalkAllPages() async throws {
        let pages = (0..<3).map { page in
            ListResponse.with {
                $0.cases = (0..<2).map { row in .with { $0.version = UInt64(page * 2 + row) } }
                $0.nextPageToken = page < 2 ? "page-\(page + 1)" : ""
            }
        }
        try await withScript(try pages.map { try .reply($0) }) { client, server in
            var versions: [UInt64] = []
            for try await record in client.cases.all() { versions.append(record.version) }
            #expect(versions == [0, 1, 2, 3, 4, 5])
            let tokens = try server.requests(ListRequest.self).map(\.pageToken)
            #expect(tokens == ["", "page-1", "page-2"])
        }
    }

    /// A server that repeats its page token must not send the client into an endless loop.
    @Test func repeatedPageTokenEndsPagination() async throws {
        let page = ListResponse.with {
            $0.cases = [Case()]
            $0.nextPageToken = "same"
        }
        try await withScript([try .reply(page)]) { client, _ in
            var count = 0
            for try await _ in client.cases.all() { count += 1 }
            #expect(count == 2)
        }
    }

    @Test func entriesFollowThePageTokens() async throws {
        let script = try [(1, true), (2, false)].map { number, more in
            try ScriptedServer.Answer.reply(
                ListEntriesResponse.with {
                    $0.entries = [.with { $0.number = UInt64(number) }]
                    $0.nextPageToken = more ? "next" : ""
                }
            )
        }
        try await withScript(script) { client, server in
            var numbers: [UInt64] = []
            for try await entry in client.cases.entries(of: RetryTests.caseID) {
                numbers.append(entry.number)
            }
            #expect(numbers == [1, 2])
            let tokens = try server.requests(ListEntriesRequest.self).map(\.pageToken)
            #expect(tokens == ["", "next"])
        }
    }

    @Test func directoryListsFetchAllPages() async throws {
        let script = try [("a", true), ("b", false)].map { name, more in
            try ScriptedServer.Answer.reply(
                ListTeamsResponse.with {
                    $0.teams = [.with { $0.name = name }]
                    $0.nextPageToken = more ? "next" : ""
                }
            )
        }
        try await withScript(script) { client, _ in
            let names = try await client.directory.teams().map(\.name)
            #expect(names == ["a", "b"])
        }
    }
}
