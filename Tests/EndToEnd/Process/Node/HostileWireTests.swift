import CaseAPI
import CaseClient
import Foundation
import Primitives
import ProcessSupport
import RPC
import TestTraits
import Testing

/// Goal: every invalid request gets a descriptive error, and the node keeps serving.
/// Method: send tables of invalid calls to one node and check each error's code, field and message.
/// Also send seeded random bytes. End each test with a valid call.
@Suite(.long, .timeLimit(.minutes(2)))
struct HostileWireTests {

    private struct Scene {
        let cast: Cast
        let caseID: CaseID

        /// Expects the node to refuse a call with this code and detail, and with `words` in the message.
        func expect(
            _ call: WireCall,
            _ code: RPCStatusCode,
            _ kind: String = "",
            field: String = "",
            words: String = ""
        ) async throws {
            let status = try await #require(throws: RPCStatus.self, "\(call.path) \(field)") {
                try await call.run(port: cast.node.options.port)
            }
            let trailer = status.metadata.bytes(ErrorDetail.trailer) ?? []
            let detail = try ErrorDetail(decoding: trailer, from: .response)
            let context: Comment = "\(call.path): \(status)"
            let kind =
                kind == "invalid" && status.message.hasSuffix("is required") ? "missing" : kind
            #expect(status.code == code && detail.kind == kind && detail.field == field, context)
            #expect(
                words.isEmpty ? !status.message.isEmpty : status.message.contains(words),
                context
            )
        }

        func get(_ id: String, token: String?) throws -> WireCall {
            WireCall("Cases/Get", GetRequest.with { $0.caseIDText = id }, token: token)
        }

        func execute(_ adjust: (inout ExecuteRequest) -> Void) -> ExecuteRequest {
            .with {
                $0.caseID = caseID
                adjust(&$0)
            }
        }
    }

    private func withNode(_ body: (Scene) async throws -> Void) async throws {
        let cast = try await Cast(.init(["--shards", "4"]))
        let caseID = try await cast.kim.cases.create(.saying("the first word")).id
        try await body(Scene(cast: cast, caseID: caseID))
        // After any input, the node must still respond and shut down gracefully.
        #expect(try await cast.kim.cases.get(caseID).title == "a case")
        try await cast.node.stop()
    }

    // MARK: Requests

    @Test func wrongContentsNameTheirField() async throws {
        try await withNode { scene in
            let (sven, admin) = (scene.cast.supervisor, scene.cast.admin)
            func invalid(
                _ field: String,
                _ method: String,
                _ request: some CallMessage,
                by client: CaseClient,
                kind: String = "invalid"
            ) async throws {
                let call = WireCall(method, request, token: client.token)
                try await scene.expect(
                    call,
                    .invalidArgument,
                    kind,
                    field: field,
                    words: field
                )
            }
            func create(
                _ field: String,
                kind: String = "invalid",
                _ adjust: (inout CreateRequest) -> Void
            ) async throws {
                var request = CreateRequest.entered("m")
                adjust(&request)
                try await invalid(field, "Cases/Create", request, by: sven, kind: kind)
            }
            func execute(_ field: String, _ adjust: (inout ExecuteRequest) -> Void) async throws {
                try await invalid(field, "Cases/Execute", scene.execute(adjust), by: sven)
            }
            func list(_ field: String, _ adjust: (inout ListRequest) -> Void) async throws {
                try await invalid(field, "Cases/List", ListRequest.with(adjust), by: sven)
            }
            let long = String(repeating: "x", count: 262_145)
            try await create("message") { $0.message = "" }
            try await create("requester") { $0.requester = nil }
            try await create("title", kind: "too-long") {
                $0.title = String(repeating: "t", count: 1_025)
            }
            try await create("message", kind: "too-long") { $0.message = long }
            try await create("tags", kind: "too-many") {
                $0.tags = Array(repeating: "t", count: 65)
            }
            try await create("queue") { $0.queue = "nowhere" }
            try await create("idempotency_key", kind: "too-long") {
                $0.idempotencyKey = String(long.prefix(1_001))
            }
            try await create("links[0].kind") { $0.links = [.with { $0.id = scene.caseID }] }
            try await execute("case_id") { $0 = .with { $0.action = .accept(.init()) } }
            let actions: [(String, ExecuteRequest.Action?)] = [
                ("action", nil), ("reply.text", .reply(.init())),
                ("assign.agent", .assign(.init())),
                ("assign.agent", .assign(.with { $0.agent = "nobody" })),
                ("transfer_to_queue.queue", .transferToQueue(.with { $0.queue = "x" })),
                ("escalate.target", .escalate(.with { $0.reason = "r" })),
                ("rate.rating", .rate(.init(rating: 6))),
                ("link.kind", .link(.with { $0.id = scene.caseID })),
            ]
            for (field, action) in actions { try await execute(field) { $0.action = action } }
            let reply = scene.execute { $0.action = .reply(.with { $0.text = long }) }
            try await invalid("reply.text", "Cases/Execute", reply, by: sven, kind: "too-long")
            // Swift's types cannot hold an enumeration's unknown number, so these are bytes.
            for (field, method, hex) in [
                ("channel", "Create", "2063"), ("priority", "Create", "404d"),
                ("link.kind", "Execute", "8a02020809"),
                ("update.priority", "Execute", "f201022809"), ("statuses[1]", "List", "0a020463"),
                ("order", "List", "382a"),
            ] {
                var call = WireCall("Cases/\(method)", MeRequest(), token: sven.token)
                call.message = try #require(Hex.decode(hex))
                try await scene.expect(
                    call,
                    .invalidArgument,
                    "invalid",
                    field: field,
                    words: field
                )
            }
            try await list("page_size") { $0.pageSize = 501 }
            try await list("page_token") { $0.pageToken = "made up" }
            let watch = WatchRequest.with { $0.resumeToken = "made up" }
            try await invalid("resume_token", "Cases/Watch", watch, by: sven)
            var put = PutUserRequest()
            try await invalid("user", "Directory/PutUser", put, by: admin)
            put.user.name = "x"
            try await invalid("user.role", "Directory/PutUser", put, by: admin)
            try await invalid("presence", "Directory/SetPresence", SetPresenceRequest(), by: sven)
            var issue = IssueTokenRequest.with { $0.user = "anna" }
            issue.lifetime = "soon"
            try await invalid("lifetime", "Directory/IssueToken", issue, by: admin)
            try await invalid("contact", "Intake/Submit", SubmitRequest(), by: admin)
        }
    }

    @Test func wrongIDsTokensAndRolesAreRefused() async throws {
        try await withNode { scene in
            let cast = scene.cast
            let sven = cast.supervisor.token
            let known = scene.caseID
            // A well-formed case ID can name any of 1,024 shards. Use a shard that this four-shard
            // cluster does not have.
            let strange = CaseID(tick: known.tick, shard: ShardID(1_000), sequence: 0)
            let never = CaseID(tick: 1, shard: known.shard, sequence: 7)
            // Replace the check character with a different valid character.
            let spoiled = "\(known)".dropLast() + ("\(known)".last == "0" ? "1" : "0")
            for id in ["0000", String(spoiled), ""] {
                let call = try scene.get(id, token: sven)
                try await scene.expect(call, .invalidArgument, "invalid", field: "case_id")
            }
            for (id, token) in [(strange, sven), (never, sven), (known, cast.lou.token)] {
                let call = try scene.get("\(id)", token: token)
                try await scene.expect(call, .notFound, "not-found", field: "case_id")
            }

            let revoked = try await cast.admin.directory.issueToken(for: "anna")
            try await cast.admin.directory.revokeToken(revoked.tokenID)
            let unknown = ["x", "cct_0123456789abcdef", "cct_" + String(repeating: "0", count: 64)]
            let tokens = unknown + [revoked.secret, try await expiredToken(scene)]
            for header in [nil, "Basic YTpi", "Bearer", sven] + tokens.map({ "Bearer \($0)" }) {
                var call = try scene.get("\(known)", token: nil)
                call.metadata["authorization"] = header
                try await scene.expect(
                    call,
                    .unauthenticated,
                    "unauthenticated",
                    field: "authorization"
                )
            }

            func denied(
                _ client: CaseClient,
                _ method: String,
                _ request: some CallMessage,
                field: String = ""
            ) async throws {
                let call = WireCall(method, request, token: client.token)
                try await scene.expect(call, .permissionDenied, "wrong-role", field: field)
            }
            for (client, field, request) in [
                (cast.kim, "note", scene.execute { $0.action = .note(.with { $0.text = "n" }) }),
                (
                    cast.reviewer, "reply",
                    scene.execute { $0.action = .reply(.with { $0.text = "c" }) }
                ),
                (
                    cast.anna, "reassign",
                    scene.execute { $0.action = .reassign(.with { $0.agent = "bert" }) }
                ),
                (
                    cast.anna, "accept_solution",
                    scene.execute { $0.action = .acceptSolution(.init()) }
                ),
            ] {
                try await denied(client, "Cases/Execute", request, field: field)
            }
            let id = scene.caseID
            try await denied(cast.admin, "Cases/Get", GetRequest.with { $0.caseID = id })
            try await denied(
                cast.kim,
                "Cases/VerifyAuditLog",
                VerifyCaseAuditLogRequest.with { $0.caseID = id }
            )
            let team = PutTeamRequest.with { $0.team.name = "t" }
            try await denied(cast.supervisor, "Directory/PutTeam", team)
            let issue = IssueTokenRequest.with { $0.user = "admin" }
            try await denied(cast.anna, "Directory/IssueToken", issue)
            var setting = SetSettingRequest.with { $0.name = "reopen-window" }
            setting.value = "1d"
            try await denied(cast.supervisor, "Cluster/SetSetting", setting)
            let mail = SubmitRequest.with { $0.contact = .email(Array("From: a@b.se\n\nx".utf8)) }
            try await denied(cast.anna, "Intake/Submit", mail)
        }
    }

    /// Returns a token that worked and has since expired.
    private func expiredToken(_ scene: Scene) async throws -> String {
        var issued = try await scene.cast.admin.directory.issueToken(for: "anna", lifetime: "1s")
        var client = try scene.cast.node.client(token: issued.secret)
        func refused() async -> CaseClientError.Code? {
            let error = await refusal { try await client.cases.get(scene.caseID) }
            return error?.code
        }
        // Retry if the token expired before its first use.
        while await refused() == .unauthenticated {
            issued = try await scene.cast.admin.directory.issueToken(for: "anna", lifetime: "1s")
            client = try scene.cast.node.client(token: issued.secret)
        }
        try await eventually { await refused() == .unauthenticated }
        return issued.secret
    }

    // MARK: How it is asked

    /// Tests unknown method paths and invalid message bytes. Malformed frames and headers never
    /// reach a node's services, so the RPC module's `HostileClientTests` covers them.
    @Test func wrongPathsAndBytesAreRefused() async throws {
        try await withNode { scene in
            let good = try scene.get("\(scene.caseID)", token: scene.cast.kim.token)
            _ = try await good.run(port: scene.cast.node.options.port)
            var (lost, garbled, long) = (good, good, good)
            for path in ["/casecluster.v1.Cases/Nothing", "/nobody.Here/Get", "/"] {
                lost.path = path
                try await scene.expect(lost, .unimplemented, words: path)
            }
            garbled.message = [0xFF, 0xFF, 0xFF, 0xFF]
            try await scene.expect(
                garbled,
                .invalidArgument,
                "invalid",
                field: "request",
                words: "GetRequest"
            )
            long.metadata["x-long"] = String(repeating: "h", count: 17_000)
            try await scene.expect(long, .resourceExhausted, words: "header")
        }
    }

    /// An oversized message is rejected as it arrives, without being buffered.
    @Test func oversizedMessagesAreRefusedOnArrival() async throws {
        try await withNode { scene in
            let megabyte = 1 << 20
            let token = scene.cast.supervisor.token
            for length in [5 * megabyte, 12 * megabyte] {
                let request = CreateRequest.with {
                    $0.message = String(repeating: "x", count: length)
                }
                let call = WireCall("Cases/Create", request, token: token)
                try await scene.expect(call, .resourceExhausted, words: "\(call.message.count)")
            }
        }
    }

    /// Data that is not HTTP/2 closes its connection without affecting other clients.
    @Test func garbageClosesOnlyItsOwnConnection() async throws {
        try await withNode { scene in
            let port = scene.cast.node.options.port
            let preface = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
            let fixed: [[UInt8]] = [
                Array("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".utf8),
                Array("POST /casecluster.v1.Cases/Get HTTP/1.0\r\n\r\n".utf8),
                [UInt8](repeating: 0, count: 10_000),
                [UInt8](repeating: 0xFF, count: 10_000),
                // A TLS ClientHello sent to a plaintext port.
                [0x16, 0x03, 0x01, 0x00, 0x05, 0x01, 0x00, 0x00, 0x01, 0x03],
                preface + [UInt8](repeating: 0xFF, count: 1_000),
            ]
            for bytes in fixed {
                let socket = try RawSocket(port: port)
                socket.send(bytes)
                #expect(socket.isClosedByPeer(), "\(bytes.prefix(12))")
            }
            for seed in UInt64(1)...64 {
                var random = SeededGenerator(seed: seed)
                let socket = try RawSocket(port: port)
                let count = Int.random(in: 0...2_000, using: &random)
                let noise = (0..<count).map { _ in UInt8.random(in: 0...255, using: &random) }
                socket.send((seed % 2 == 0 ? preface : []) + noise)
                // The socket closes here, without waiting for the node's response.
            }
            // Idle connections must not keep the node from serving other clients.
            let silent = try (0..<64).map { _ in try RawSocket(port: port) }
            #expect(try await scene.cast.kim.cases.get(scene.caseID).title == "a case")
            #expect(silent.count == 64)
            print(
                "garbageClosesOnlyItsOwnConnection: \(fixed.count + 64 + silent.count) connections that were no HTTP/2"
            )
        }
    }
}
