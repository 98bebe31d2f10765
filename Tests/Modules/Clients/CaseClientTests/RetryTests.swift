import CaseAPI
import CaseClient
import Primitives
import ProcessSupport
import RPC
import TestTraits
import Testing

/// Tests retries over a real connection: which calls are retried, and with which idempotency key.
@Suite(.short) struct RetryTests {
    static let caseID = CaseID(tick: 7, shard: ShardID(3), sequence: 1)

    static func receipt() -> Receipt {
        .with {
            $0.id = caseID
            $0.version = 2
        }
    }

    /// All attempts use the same idempotency key, so a lost response can't cause a command to run
    /// twice.
    @Test func allAttemptsCarryOneKey() async throws {
        let script = [
            try ScriptedServer.Answer.failure(.unavailable),
            try .failure(.deadlineExceeded),
            try .reply(Self.receipt()),
        ]
        try await withScript(script) { client, server in
            let receipt = try await client.cases.execute(.reply("hello"), on: Self.caseID)
            #expect(receipt.version == 2)
            let keys = try server.requests(ExecuteRequest.self).map(\.idempotencyKey)
            #expect(keys.count == 3)
            #expect(Set(keys).count == 1)
            #expect(keys.first?.count == 32)
            #expect(server.received.allSatisfy { $0.authorization == "Bearer test-token" })
        }
    }

    @Test func aTokenWhoseSecretWasLostIsReplaced() async throws {
        let script = [
            try ScriptedServer.Answer.failure(.unavailable),
            try .reply(IssueTokenResponse.with { $0.tokenID = "lost" }),
            try .reply(DirectoryReceipt()),
            try .reply(IssueTokenResponse.with { $0.secret = "second" }),
        ]
        try await withScript(script) { client, server in
            #expect(try await client.directory.issueToken(for: "eva").secret == "second")
            let revoked = try NameRequest(decoding: server.received[2].message, from: .response)
            #expect(server.received[2].path.hasSuffix("RevokeToken") && revoked.name == "lost")
        }
    }

    @Test func twoCommandsCarryTwoKeys() async throws {
        try await withScript([try .reply(Self.receipt())]) { client, server in
            try await client.cases.execute(.accept, on: Self.caseID)
            try await client.cases.execute(.accept, on: Self.caseID)
            let keys = try server.requests(ExecuteRequest.self).map(\.idempotencyKey)
            #expect(Set(keys).count == 2)
        }
    }

    @Test func theCallersKeyIsUsed() async throws {
        try await withScript([try .reply(Self.receipt())]) { client, server in
            let options = CaseCallOptions(idempotencyKey: "mine", token: "theirs")
            try await client.cases.create(.with { $0.message = "m" }, options: options)
            let request = try CreateRequest(decoding: server.received[0].message, from: .response)
            #expect(request.idempotencyKey == "mine")
            #expect(server.received[0].authorization == "Bearer theirs")
        }
    }

    /// A call is not retried if a business rule refused it or the request is invalid.
    @Test(arguments: [
        RPCStatusCode.invalidArgument, .notFound, .alreadyExists, .permissionDenied,
        .failedPrecondition, .aborted, .outOfRange, .unimplemented, .internalError,
        .unauthenticated,
    ])
    func refusalsAndInvalidRequestsAreNotRetried(code: RPCStatusCode) async throws {
        let detail = ErrorDetail.with {
            $0.kind = "some-kind"
            $0.refused = true
            $0.currentVersion = 9
        }
        try await withScript([try .failure(code, detail)]) { client, server in
            let error = await failure { try await client.cases.execute(.resume, on: Self.caseID) }
            #expect(error?.code.rawValue == code.rawValue)
            #expect(error?.kindName == "some-kind")
            #expect(error?.currentVersion == 9)
            #expect(error?.refused == true)
            #expect(error?.outcomeUnknown == false)
            #expect(error?.attempts == 1)
            #expect(error?.idempotencyKey?.count == 32)
            #expect(server.received.count == 1)
        }
    }

    /// A refusal is final even if its status code is UNAVAILABLE.
    @Test func refusedIsFinalWhateverTheCode() async throws {
        let detail = ErrorDetail.with { $0.refused = true }
        try await withScript([try .failure(.unavailable, detail)]) { client, server in
            await #expect(throws: CaseClientError.self) {
                try await client.cases.get(Self.caseID)
            }
            #expect(server.received.count == 1)
        }
    }

    @Test func attemptsAreBounded() async throws {
        try await withScript([try .failure(.unavailable)], attemptsMax: 3) { client, server in
            let error = await failure { try await client.cases.execute(.resume, on: Self.caseID) }
            #expect(error?.attempts == 3)
            #expect(error?.outcomeUnknown == true, "silence may hide a commit")
            #expect(server.received.count == 3)
        }
    }

    /// If the connection is refused, the command was definitely not executed.
    @Test func refusedConnectionHasAKnownOutcome() async throws {
        let nobody = CaseEndpoint(host: "127.0.0.1", port: freePort())
        try await withClient(testConfiguration([nobody], attemptsMax: 2)) { client in
            let error = await failure { try await client.cases.execute(.resume, on: Self.caseID) }
            #expect(error?.code == .unavailable && error?.outcomeUnknown == false)
            #expect(error?.message.contains("refused") == true, "\(error?.message ?? "")")
        }
    }

    /// If the server reports that it did not execute the command, `outcomeUnknown` is false.
    @Test func serverReportedFailureHasAKnownOutcome() async throws {
        let detail = ErrorDetail.with { $0.kind = "starting" }
        try await withScript([try .failure(.unavailable, detail)], attemptsMax: 2) { client, _ in
            let error = await failure { try await client.cases.execute(.resume, on: Self.caseID) }
            #expect(error?.outcomeUnknown == false)
        }
    }

    /// A node that accepts calls but never responds must not use up the whole deadline.
    @Test func failsOverFromAnUnresponsiveNode() async throws {
        try await ScriptedServer.with([.silence]) { silent in
            try await ScriptedServer.with([try .reply(Self.receipt())]) { good in
                var configuration = testConfiguration([silent.endpoint, good.endpoint])
                configuration.attemptDeadline = .seconds(2)
                try await withClient(configuration) { client in
                    let receipt = try await client.cases.execute(.resume, on: Self.caseID)
                    #expect(receipt.version == 2)
                    try await client.cases.execute(.resume, on: Self.caseID)
                }
                #expect(silent.received.count == 1, "the good node is asked first from then on")
                #expect(good.received.count == 2)
            }
        }
    }

    @Test func aRateLimitedCallWaitsForTheSameNode() async throws {
        let detail = ErrorDetail.with { ($0.kind, $0.retryAfterMs) = ("rate-limited", 1) }
        let script = [
            try ScriptedServer.Answer.failure(.resourceExhausted, detail),
            try .reply(Self.receipt()),
        ]
        try await ScriptedServer.with(script) { first in
            try await ScriptedServer.with([try .reply(Self.receipt())]) { second in
                try await withClient(testConfiguration([first.endpoint, second.endpoint])) {
                    _ = try await $0.cases.execute(.resume, on: Self.caseID)
                }
                #expect(first.received.count == 2 && second.received.isEmpty)
            }
        }
    }

    /// A read that is cut off starts again from nothing, so a long one would never end.
    @Test func aReportOutlastsTheTimeoutsOfOrdinaryCalls() async throws {
        try await ScriptedServer.with([.message([])]) { server in
            var configuration = testConfiguration([server.endpoint], attemptsMax: 1)
            configuration.deadline = .nanoseconds(1)
            configuration.attemptDeadline = .nanoseconds(1)
            try await withClient(configuration) { client in
                let error = await failure { try await client.cases.get(Self.caseID) }
                #expect(error?.code == .deadlineExceeded)
                _ = try await client.cases.report()
                _ = try await client.cases.reportCases(ReportCasesRequest())
                _ = try await client.assistantReports.assistantReport()
                _ = try await client.directory.verifyAuditLog()
                _ = try await client.cluster.checksums()
            }
        }
    }

    @Test func theDeadlineHoldsOverAllAttempts() async throws {
        try await ScriptedServer.with([.silence]) { server in
            var configuration = testConfiguration([server.endpoint], attemptsMax: 100)
            configuration.deadline = .milliseconds(400)
            configuration.attemptDeadline = .milliseconds(100)
            try await withClient(configuration) { client in
                let begun = ContinuousClock.now
                let error = await failure {
                    try await client.cases.execute(.resume, on: Self.caseID)
                }
                #expect(error?.code == .deadlineExceeded)
                #expect(error?.outcomeUnknown == true)
                #expect(ContinuousClock.now - begun < .seconds(5))
            }
        }
    }

    /// The client follows a leader hint immediately but only once, so two nodes that point at each
    /// other can't cause a loop.
    @Test func aLeaderHintIsFollowedForOneHop() async throws {
        try await ScriptedServer.with([try .reply(Self.receipt())]) { leader in
            let detail = ErrorDetail.with {
                $0.kind = "not-leader"
                $0.leader = leader.endpoint.description
            }
            try await withScript([try .failure(.unavailable, detail)]) { client, follower in
                let receipt = try await client.cases.execute(.resume, on: Self.caseID)
                #expect(receipt.version == 2)
                #expect(follower.received.count == 1)
                #expect(leader.received.count == 1)
                let keys = try (follower.received + leader.received).map {
                    try ExecuteRequest(decoding: $0.message, from: .response).idempotencyKey
                }
                #expect(Set(keys).count == 1)
            }
        }
    }

    /// With `followsLeaders` off, the client contacts only its configured endpoints.
    @Test func leaderHintsAreIgnoredWhenFollowingIsOff() async throws {
        try await ScriptedServer.with([try .reply(Self.receipt())]) { leader in
            let detail = ErrorDetail.with {
                $0.kind = "not-leader"
                $0.leader = leader.endpoint.description
            }
            let script = [
                try ScriptedServer.Answer.failure(.unavailable, detail),
                try .reply(Self.receipt()),
            ]
            try await ScriptedServer.with(script) { follower in
                var configuration = testConfiguration([follower.endpoint])
                configuration.followsLeaders = false
                try await withClient(configuration) { client in
                    try await client.cases.execute(.resume, on: Self.caseID)
                }
                #expect(follower.received.count == 2)
                #expect(leader.received.isEmpty)
            }
        }
    }

    /// A leader hint must not make the client send its token in plain text to a remote address.
    @Test func aHintOutsideLoopbackIsNotFollowedInPlainText() async throws {
        let detail = ErrorDetail.with {
            $0.kind = "not-leader"
            $0.leader = "192.0.2.1:7400"
        }
        let script = [
            try ScriptedServer.Answer.failure(.unavailable, detail), try .reply(Self.receipt()),
        ]
        try await withScript(script) { client, server in
            try await client.cases.execute(.resume, on: Self.caseID)
            #expect(server.received.count == 2)
        }
    }

    /// The client retries after an overload only if the server says how long to wait.
    @Test(arguments: [UInt32(0), 1])
    func overload(retryAfterMs: UInt32) async throws {
        let detail = ErrorDetail.with {
            $0.kind = "overloaded"
            $0.retryAfterMs = retryAfterMs
        }
        let script = [
            try ScriptedServer.Answer.failure(.resourceExhausted, detail),
            try .reply(Self.receipt()),
        ]
        try await withScript(script) { client, server in
            if retryAfterMs > 0 {
                try await client.cases.execute(.resume, on: Self.caseID)
            } else {
                await #expect(throws: CaseClientError.self) {
                    try await client.cases.execute(.resume, on: Self.caseID)
                }
            }
            #expect(server.received.count == (retryAfterMs > 0 ? 2 : 1))
        }
    }

    @Test func unreachableServerIsUnavailable() async throws {
        let gone = try await ScriptedServer.with([]) { $0.endpoint }
        try await withClient(testConfiguration([gone], attemptsMax: 2)) { client in
            let error = await failure { try await client.cases.get(Self.caseID) }
            #expect(error?.code == .unavailable)
            #expect(error?.outcomeUnknown == false, "a read has no outcome")
        }
    }

    @Test func aCancelledTaskEndsTheCall() async throws {
        try await withScript([.silence]) { client, _ in
            let task = Task { try await client.cases.execute(.resume, on: Self.caseID) }
            task.cancel()
            let error = await failure { try await task.value }
            #expect(error?.code == .cancelled)
        }
    }

    /// The client rejects a mistyped case ID without sending a request.
    @Test func mistypedIDIsRejectedWithoutARequest() async throws {
        try await withScript([try .reply(Self.receipt())]) { client, server in
            let error = await failure {
                try await client.cases.get(CaseID(checking: "0000000000001"))
            }
            #expect(error?.field == "case_id")
            #expect(error?.attempts == 0)
            try await client.cases.execute(
                .resume,
                on: CaseID(checking: Self.caseID.description.lowercased())
            )
            let request = try ExecuteRequest(
                decoding: server.received[0].message,
                from: .response
            )
            #expect(request.caseIDText == Self.caseID.description)
        }
    }
}
