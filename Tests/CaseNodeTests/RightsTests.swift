import CaseProtocol
import Foundation
import RPC
import SwiftProtobuf
import Testing

@testable import CaseNode
@testable import ShardRuntime

/// Tests what each role may read and do, on a real node.
@Suite(.timeLimit(.minutes(2))) struct RightsTests {
    private let temporary: TemporaryDirectory

    init() throws { temporary = try TemporaryDirectory() }

    private func start() async throws -> RunningNode {
        try await RunningNode.start(temporary.path + "/data")
    }

    private func refusal(_ operation: () async throws -> Void) async throws -> Refused? {
        do {
            try await operation()
            return nil
        } catch let refused as Refused { return refused }
    }

    /// A customer sees that a call took place, but not the agent's summary, the transcript or the
    /// recording's location.
    @Test func whatStaffKeepOfACallTheCallerDoesNotLearn() async throws {
        let node = try await start()
        let supervisor = try await node.add("sanna", .supervisor)
        let channel = try await node.add("phone", .intake)
        let requester = PBPutPrincipalRequest.with {
            $0.principal.name = "rolf"
            $0.principal.role = .requester
            $0.principal.phones = ["+46701234567"]
        }
        let admin = try node.adminToken()
        let _: PBDirectoryReceipt = try await node.call(
            "Directory/PutPrincipal",
            requester,
            token: admin
        )
        let issued: PBIssueTokenResponse = try await node.call(
            "Directory/IssueToken",
            PBIssueTokenRequest.with { $0.principal = "rolf" },
            token: admin
        )
        let mark = "INTERNAL-MARK"
        let call = """
            {"callID": "9f1", "direction": "inbound", "callerNumber": "+46701234567",
             "dialledNumber": "+46771223344", "agent": "erik-\(mark)",
             "startedAt": "2026-03-02T08:15:30Z", "endedAt": "2026-03-02T08:19:30Z",
             "durationSeconds": 240, "summary": "Angry. \(mark)", "transcript": "Agent: \(mark)",
             "recording": "https://recordings.example.com/\(mark).ogg"}
            """
        let submitted: PBSubmitResponse = try await node.call(
            "Intake/Submit",
            PBSubmitRequest.with { $0.call = Data(call.utf8) },
            token: channel
        )
        let id = submitted.caseID
        let whole: PBHistoryResponse = try await node.call(
            "Cases/History",
            PBHistoryRequest.with { $0.caseID = id },
            token: supervisor
        )
        for (token, isStaff) in [(issued.secret, false), (supervisor, true)] {
            let shown: PBCase = try await node.call(
                "Cases/Get",
                PBGetRequest.with { $0.caseID = id },
                token: token
            )
            let history: PBHistoryResponse = try await node.call(
                "Cases/History",
                PBHistoryRequest.with { $0.caseID = id },
                token: token
            )
            #expect(!history.entries.isEmpty)
            let text = try shown.jsonString() + history.jsonString()
            #expect(text.contains(mark) == isStaff, "\(text)")
            var records = 0
            for entry in whole.entries {
                let refused = try await refusal {
                    let _: PBGetRawResponse = try await node.call(
                        "Cases/GetRaw",
                        PBGetRawRequest.with {
                            $0.caseID = id
                            $0.number = entry.number
                        },
                        token: token
                    )
                }
                if refused == nil { records += 1 }
            }
            #expect(records == (isStaff ? 1 : 0))
        }
        try await node.stop()
    }

    @Test func tagsCantBeGuessedByFiltering() async throws {
        let node = try await start()
        let requester = try await node.add("rolf", .requester)
        _ = try await node.create("hello", token: requester)
        let refused = try await refusal {
            let _: PBListResponse = try await node.call(
                "Cases/List",
                PBListRequest.with { $0.tag = "vip" },
                token: requester
            )
        }
        #expect(refused?.code == .permissionDenied || refused?.detail.field == "tag")
        try await node.stop()
    }

    /// Goal: a channel's token, which is stored on a mail server, allows only submitting contacts.
    /// Method: call every other method in the protocol files. Each must refuse the token before
    /// reading the request.
    @Test func aChannelHandsInAndNothingElse() async throws {
        let node = try await start()
        let channel = try await node.add("mailbox", .intake)
        let methods = try Self.methods()
        #expect(methods.count > 25 && methods.contains("Cases/History"))
        for method in methods where method != "Intake/Submit" {
            let refused = try await refusal {
                let _: PBCase = try await node.call(method, PBGetRequest(), token: channel)
            }
            #expect(refused?.code == .permissionDenied, "\(method)")
        }
        try await node.stop()
    }

    /// Customers can't see agents' workloads, what they are viewing, or their canned replies.
    /// Ordinary agents can't see statistics.
    @Test func whatStaffHaveForEachOtherIsForStaff() async throws {
        let node = try await start()
        let requester = try await node.add("rolf", .requester)
        let agent = try await node.add("eva", .agent, teams: ["default"])
        let id = try await node.create("hello", token: requester).caseID
        let reply = PBPutReplyRequest.with {
            $0.reply.name = "hello"
            $0.reply.text = "Hello!"
        }
        let calls: [(method: String, request: any Message, isForAgents: Bool)] = [
            ("Cases/Look", PBGetRequest.with { $0.caseID = id }, true),
            ("Directory/ListReplies", PBListDirectoryRequest(), true),
            ("Directory/Board", PBBoardRequest(), true), ("Directory/PutReply", reply, false),
            ("Cases/Figures", PBFiguresRequest(), false),
        ]
        for (method, request, isForAgents) in calls {
            for (token, isAllowed) in [(requester, false), (agent, isForAgents)] {
                let refused = try await refusal {
                    _ = try await node.reply(method, request, token: token)
                }
                #expect((refused?.code != .permissionDenied) == isAllowed, "\(method)")
            }
        }
        try await node.stop()
    }

    private static func methods() throws -> [String] {
        let folder = URL(filePath: #filePath).deletingLastPathComponent()
            .deletingLastPathComponent().deletingLastPathComponent()
            .appending(path: "Protocol/casecluster/v1")
        return try ["cases", "cluster", "directory", "intake"].flatMap { name in
            let text = try String(
                contentsOf: folder.appending(path: name + ".proto"),
                encoding: .utf8
            )
            let service = name.prefix(1).uppercased() + name.dropFirst()
            return text.split(separator: "\n").compactMap { line in
                line.firstMatch(of: /^  rpc (\w+)\(/).map { "\(service)/\($0.1)" }
            }
        }
    }

    /// The watch must notice the revoked or expired token even though no case changes.
    @Test func aWatchEndsWithinASecondOfItsToken() async throws {
        let node = try await start()
        let admin = try node.adminToken()
        _ = try await node.add("olle", .supervisor)
        let clock = ContinuousClock()
        for isRevoked in [true, false] {
            let issued: PBIssueTokenResponse = try await node.call(
                "Directory/IssueToken",
                PBIssueTokenRequest.with {
                    $0.principal = "olle"
                    if !isRevoked { $0.lifetime = "2s" }
                },
                token: admin
            )
            let stream = try node.watch(PBWatchRequest(), token: issued.secret)
            var reader = stream.messages.makeAsyncIterator()
            _ = try await reader.next()
            if isRevoked {
                let _: PBDirectoryReceipt = try await node.call(
                    "Directory/RevokeToken",
                    PBNameRequest.with { $0.name = issued.tokenID },
                    token: admin
                )
            }
            let begin = clock.now
            var status: RPCStatus?
            do {
                while let bytes = try await reader.next() {
                    #expect(try PBWatchEvent(serializedBytes: bytes).heartbeat)
                }
            } catch let error as RPCStatus { status = error }
            #expect(status?.code == .unauthenticated)
            // The limit is the guaranteed time, doubled to allow for a busy machine.
            #expect(clock.now - begin < .seconds(isRevoked ? 2 : 4))
        }
        try await node.stop()
    }

    @Test func whoCallsTooOftenIsToldWhenToReturn() async throws {
        let node = try await start()
        let supervisor = try await node.add("sanna", .supervisor)
        let requester = try await node.add("rolf", .requester)
        let _: PBSetSettingResponse = try await node.call(
            "Cluster/SetSetting",
            PBSetSettingRequest.with {
                $0.name = "requester-rate"
                $0.value = "1"
            },
            token: try node.adminToken()
        )
        let id = try await node.create("hello", token: requester).caseID
        var refused: Refused?
        var calls = 1
        while refused == nil, calls < 1_000 {
            calls += 1
            refused = try await refusal {
                let _: PBCase = try await node.call(
                    "Cases/Get",
                    PBGetRequest.with { $0.caseID = id },
                    token: requester
                )
            }
        }
        #expect(calls >= 10 && refused?.code == .resourceExhausted)
        #expect(refused?.detail.kind == "too-many-calls")
        #expect((1...1_100).contains(refused?.detail.retryAfterMs ?? 0))
        let _: PBCase = try await node.call(
            "Cases/Get",
            PBGetRequest.with { $0.caseID = id },
            token: supervisor
        )
        try await node.stop()
    }
}
