import CaseAPI
import CaseClient
import TestTraits
import Testing

/// Tests stale reads: the requests that the client sends, and how it handles the age in the
/// response.
@Suite(.short) struct StaleReadTests {
    static let record = Case.with {
        $0.id = RetryTests.caseID
        $0.version = 4
    }

    @Test func staleReadsReturnTheirAge() async throws {
        let script = [
            try ScriptedServer.Answer.reply(Self.record, age: "250"),
            try .reply(ListResponse(), age: "250"), try .reply(ListEntriesResponse(), age: "250"),
        ]
        try await withScript(script) { client, server in
            let found = try await client.cases.getStale(
                RetryTests.caseID,
                ageMax: .milliseconds(250)
            )
            #expect(found.age == .milliseconds(250) && found.value.version == 4)
            let list = try await client.cases.listStale()
            #expect(list.age == .milliseconds(250))
            let history = try await client.cases.listEntriesStale(RetryTests.caseID)
            #expect(history.age == .milliseconds(250))
            #expect(server.received.map(\.stale) == ["1", "1", "1"])
        }
    }

    /// If a stale read returns data that is too old or has an invalid age, the client repeats it as
    /// a linearizable read.
    @Test(arguments: ["251", "-1", "soon"]) func tooStaleReadIsRepeatedAsLinearizable(
        age: String
    ) async throws {
        var newer = Self.record
        newer.version = 5
        let script = [try ScriptedServer.Answer.reply(Self.record, age: age), try .reply(newer)]
        try await withScript(script) { client, server in
            let found = try await client.cases.getStale(
                RetryTests.caseID,
                ageMax: .milliseconds(250)
            )
            #expect(found.age == .zero && found.value.version == 5)
            #expect(server.received.map(\.stale) == ["1", nil])
        }
    }

    @Test func responseWithoutAnAgeCountsAsFresh() async throws {
        try await withScript([try .reply(Self.record)]) { client, server in
            let found = try await client.cases.getStale(RetryTests.caseID, ageMax: .zero)
            #expect(found.age == .zero)
            _ = try await client.cases.get(RetryTests.caseID)
            #expect(server.received.map(\.stale) == ["1", nil])
        }
    }

    @Test func retriesKeepTheStaleFlag() async throws {
        let script = [
            try ScriptedServer.Answer.failure(.unavailable), try .reply(Self.record, age: "9"),
        ]
        try await withScript(script) { client, server in
            let found = try await client.cases.getStale(RetryTests.caseID)
            #expect(found.age == .milliseconds(9))
            #expect(server.received.map(\.stale) == ["1", "1"])
        }
    }
}
