import CaseClient
import CaseServer
import Foundation
import Primitives
import ProcessSupport
import Testing

extension TestNode {
    /// Posts to a call of the HTTP API, such as `Cases/Get`. A nil caller sends no token.
    func send(
        _ call: String,
        _ body: [UInt8],
        as caller: CaseClient?,
        headers: [String: String] = [:]
    ) async throws -> TestResponse {
        var usual = ["Content-Type": "application/json"]
        usual["Authorization"] = caller.map { "Bearer \($0.token)" }
        return try await request(
            .post,
            "/casecluster.v1.\(call)",
            headers: usual.merging(headers) { $1 },
            body: body
        )
    }

    /// Makes a call of the HTTP API that must succeed, by default as the admin.
    @discardableResult
    func call(
        _ call: String,
        _ fields: JSON = [:],
        as caller: CaseClient? = nil,
        at: SourceLocation = #_sourceLocation
    ) async throws -> JSON {
        let response = try await send(call, fields.bytes, as: caller ?? admin)
        return try require(
            response.status == 200 ? response : nil,
            "\(call): \(response.text)",
            at: at
        ).json
    }

    /// Begins a chat in the widget "shop", unless `fields` say otherwise.
    func beginChat(
        _ text: String,
        _ fields: JSON = [:],
        at: SourceLocation = #_sourceLocation
    ) async throws -> (id: String, visitor: CaseClient) {
        let usual: JSON = ["widget": "shop", "idempotency_key": "\(UUID())", "text": .string(text)]
        let receipt = try await call(
            "Visitors/Start",
            usual.merging(fields),
            as: client("none"),
            at: at
        )
        // Tests count on the next case being the newer one, also in another shard.
        try await leaveTick(of: CaseID(receipt["id"].text), at: node.time)
        return (receipt["id"].text, client(receipt["token"].text))
    }

    /// Posts a form as a program does, without cookies or `Origin`.
    @discardableResult
    func post(
        _ target: String,
        _ fields: [String: String],
        headers: [String: String] = [:],
        from sender: String = "127.0.0.1"
    ) async throws -> TestResponse {
        let usual = ["Content-Type": "application/x-www-form-urlencoded"]
        let body = Session.encode(fields.sorted { $0.key < $1.key })
        return try await request(
            .post,
            target,
            headers: usual.merging(headers) { $1 },
            body: Array(body.utf8),
            from: sender
        )
    }
}

extension TestResponse {
    var json: JSON { get throws { try JSON(parsing: text) } }
}

extension JSON {
    var bytes: [UInt8] { Array(description.utf8) }

    func merging(_ other: JSON) -> JSON { .object(members.merging(other.members) { $1 }) }
}
