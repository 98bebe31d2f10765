import CaseAPI
import Foundation
import Primitives
import RPC
import TestSupport
import TestTraits
import Testing

@testable import CaseServer

/// Tests what each role may read and do, on a real node.
@Suite(.short, .timeLimit(.minutes(2))) struct RightsTests {

    /// A customer sees that a call took place, but not the agent's summary, the transcript or the
    /// recording's location.
    @Test func customerCannotSeeInternalCallDetails() async throws {
        let node = try await RunningNode.start()
        let supervisor = try await node.add("sanna", .supervisor)
        let channel = try await node.add("phone", .intake)
        let rolf = try await node.add("rolf", .requester) { $0.phones = ["+46701234567"] }
        let mark = "INTERNAL-MARK"
        let call = """
            {"callID": "9f1", "direction": "inbound", "callerNumber": "+46701234567",
             "dialledNumber": "+46771223344", "agent": "erik-\(mark)",
             "startedAt": "2026-03-02T08:15:30Z", "endedAt": "2026-03-02T08:19:30Z",
             "durationSeconds": 240, "summary": "Angry. \(mark)", "transcript": "Agent: \(mark)",
             "recording": "https://recordings.example.com/\(mark).ogg"}
            """
        let submitted = try await node.call(IntakeMethods.submit, token: channel) {
            $0.contact = .call(Array(call.utf8))
        }
        let id = submitted.idText
        let whole = try await node.call(CasesMethods.listEntries, token: supervisor) {
            $0.caseIDText = id
        }
        for (token, isStaff) in [(rolf, false), (supervisor, true)] {
            let shown = try await node.get(id, token: token)
            let history = try await node.call(CasesMethods.listEntries, token: token) {
                $0.caseIDText = id
            }
            #expect(!history.entries.isEmpty)
            let text = String(describing: shown) + String(describing: history)
            #expect(text.contains(mark) == isStaff, "\(text)")
            var records = 0
            for entry in whole.entries {
                let refused = await refusal {
                    try await node.call(CasesMethods.getOriginalEmail, token: token) {
                        $0.caseIDText = id
                        $0.entry = entry.number
                    }
                }
                if refused == nil { records += 1 }
            }
            #expect(records == (isStaff ? 1 : 0))
        }
        try await node.stop()
    }

    @Test func anUploadIsOnlyItsSendersAndTheDeskIsStaffOnly() async throws {
        let node = try await RunningNode.start { $0.shardCount = 1 }
        let (rolf, eve) = try await (node.add("rolf", .requester), node.add("eve", .requester))
        let file = try await node.call(CasesMethods.uploadAttachment, token: rolf) {
            ($0.createKey, $0.fileName, $0.content) = ("k", "a.txt", [1])
        }.token
        let stolen = await refusal {
            try await node.create("mine", token: eve) { $0.attachments = [file] }
        }
        #expect(stolen?.detail.field == "attachments")
        let id = try await node.create("hello", token: rolf, key: "k") { $0.attachments = [file] }
            .idText
        for (token, code) in [(rolf, nil), (eve, RPCStatusCode.notFound)] {
            let read = await refusal {
                try await node.call(CasesMethods.getAttachment, token: token) {
                    ($0.caseIDText, $0.entry, $0.attachment) = (id, 1, 1)
                }
            }
            #expect(read?.code == code)
        }
        #expect(
            await refusal { try await node.call(CasesMethods.desk, token: rolf) }?.code
                == .permissionDenied
        )
        #expect(
            await refusal { try await node.call(MailboxesMethods.list, token: rolf) }?.code
                == .permissionDenied
        )
        try await node.stop()
    }

    @Test func tagsCantBeGuessedByFiltering() async throws {
        let node = try await RunningNode.start()
        let requester = try await node.add("rolf", .requester)
        _ = try await node.create("hello", token: requester)
        let refused = await refusal {
            try await node.call(CasesMethods.list, token: requester) { $0.tag = "vip" }
        }
        #expect(refused?.code == .permissionDenied || refused?.detail.field == "tag")
        try await node.stop()
    }

    /// Goal: an intake channel's token can only submit incoming emails, chats and calls. This
    /// matters because the token is stored on a mail server.
    /// Method: call every other method in the protocol files. Each must refuse the token before
    /// reading the request.
    @Test func intakeTokenCanOnlySubmitContacts() async throws {
        let node = try await RunningNode.start()
        let channel = try await node.add("mailbox", .intake)
        let methods = try Self.methods()
        #expect(methods.count > 25 && methods.contains("Cases/ListEntries"))
        for method in methods where method != "Intake/Submit" {
            let refused = await refusal {
                let _: Case = try await node.call(method, GetRequest(), token: channel)
            }
            #expect(refused?.code == .permissionDenied, "\(method)")
        }
        try await node.stop()
    }

    /// Customers can't see agents' workloads, what they are viewing, or their canned replies.
    /// Ordinary agents can't see statistics.
    @Test func staffOnlyDataIsHiddenFromCustomers() async throws {
        let node = try await RunningNode.start()
        let requester = try await node.add("rolf", .requester)
        let agent = try await node.add("eva", .agent, teams: ["default"])
        let id = try await node.create("hello", token: requester).idText
        let reply = PutSavedReplyRequest.with {
            $0.savedReply.name = "hello"
            $0.savedReply.text = "Hello!"
        }
        let calls: [(method: String, request: any CallMessage, isForAgents: Bool)] = [
            ("Cases/View", GetRequest.with { $0.caseIDText = id }, true),
            ("Directory/ListSavedReplies", ListDirectoryRequest(), true),
            ("Directory/GetDashboard", GetDashboardRequest(), true),
            ("Directory/PutSavedReply", reply, false),
            ("Cases/Report", ReportRequest(), false),
            ("Cases/ReportCases", ReportCasesRequest(), false),
        ]
        for (method, request, isForAgents) in calls {
            for (token, isAllowed) in [(requester, false), (agent, isForAgents)] {
                let refused = await refusal { try await node.reply(method, request, token: token) }
                #expect((refused?.code != .permissionDenied) == isAllowed, "\(method)")
            }
        }
        try await node.stop()
    }

    private static func methods() throws -> [String] {
        try ["cases", "cluster", "directory", "intake"].flatMap { name in
            let text = try Checkout.text("Protocol/casecluster/v1/\(name).proto")
            let service = name.prefix(1).uppercased() + name.dropFirst()
            return text.split(separator: "\n").compactMap { line in
                line.firstMatch(of: /^  rpc (\w+)\(/).map { "\(service)/\($0.1)" }
            }
        }
    }

    /// A watch stream ends when its token is revoked or expires, even if there are no changes to
    /// send.
    @Test func watchEndsWithinASecondOfTokenExpiryOrRevocation() async throws {
        let node = try await RunningNode.start()
        _ = try await node.add("olle", .supervisor)
        let clock = ContinuousClock()
        for isRevoked in [true, false] {
            let issued = try await node.call(DirectoryMethods.issueToken) {
                $0.user = "olle"
                if !isRevoked { $0.lifetime = "2s" }
            }
            let stream = try node.watch(WatchRequest(), token: issued.secret)
            var reader = stream.messages.makeAsyncIterator()
            _ = try await reader.next()
            if isRevoked {
                try await node.call(DirectoryMethods.revokeToken) { $0.name = issued.tokenID }
            }
            let begin = clock.now
            #expect(await stream.endAfterHeartbeats()?.code == .unauthenticated)
            // Allow twice the time within which the watch is guaranteed to end, because the machine
            // may be busy.
            #expect(clock.now - begin < .seconds(isRevoked ? 2 : 4))
        }
        try await node.stop()
    }

    @Test func rateLimitedCallerGetsARetryDelay() async throws {
        let node = try await RunningNode.start()
        let supervisor = try await node.add("sanna", .supervisor)
        let requester = try await node.add("rolf", .requester)
        try await node.set("requester-rate", to: "1")
        let id = try await node.create("hello", token: requester).idText
        var refused: Refused?
        var calls = 1
        while refused == nil, calls < 1_000 {
            calls += 1
            refused = await refusal { try await node.get(id, token: requester) }
        }
        #expect(calls >= 10 && refused?.code == .resourceExhausted)
        #expect(refused?.detail.kind == "rate-limited")
        #expect((1...1_100).contains(refused?.detail.retryAfterMs ?? 0))
        _ = try await node.get(id, token: supervisor)
        try await node.stop()
    }
}
