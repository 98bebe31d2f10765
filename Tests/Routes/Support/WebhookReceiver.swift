import Foundation
import HTTPTypes
import Hummingbird
import Primitives
import TestSupport
import Testing

/// Receives a webhook's events, and refuses those without the signature of Standard Webhooks.
final class WebhookReceiver: Sendable {
    struct State {
        var secret = ""
        var answer: @Sendable (JSON) -> Int = { _ in 200 }
        var location = "/"
        var requests = 0
        var events: [JSON] = []
        /// The headers of the latest request.
        var headers = HTTPFields()
    }

    let state = Locked(State())
    private let server: TestServer

    init() async throws {
        server = try await TestServer { [state] request, body in
            let headers = ["id", "timestamp", "signature"].map { name in
                HTTPField.Name("webhook-\(name)").flatMap { request.headers[$0] } ?? ""
            }
            let event = try JSON(parsing: body)
            return state.withLock { state in
                let key =
                    Data(base64Encoded: String(state.secret.trimmingPrefix("whsec_"))) ?? Data()
                let digest = SHA256Digest(
                    authenticating: Array("\(headers[0]).\(headers[1]).\(body)".utf8),
                    key: Array(key)
                )
                let isSigned = headers[2].contains("v1,\(Data(digest.bytes).base64EncodedString())")
                let status = isSigned ? state.answer(event) : 401
                state.requests += 1
                state.headers = request.headers
                if status == 200 { state.events.append(event) }
                return Response(status: .init(code: status), headers: [.location: state.location])
            }
        }
    }

    /// Adds a webhook for this receiver, with casectl's `options`.
    convenience init(_ node: TestNode, _ name: String, _ options: String = "") async throws {
        try await self.init()
        try await node.set("private-webhooks", to: "on")
        try await node.ctl("webhook add \(name) --url \(url) \(options)")
        let secret = try await node.call("Webhooks/Secret", ["name": .string(name)])["secret"].text
        state.withLock { $0.secret = secret }
    }

    var url: String { server.url + "/hidden-path" }
    /// The events that got the status 200.
    var events: [JSON] { state.value.events }

    func answer(_ status: @escaping @Sendable (JSON) -> Int) {
        state.withLock { $0.answer = status }
    }

    /// Waits for an event of a case or a customer, and returns all that have arrived.
    @discardableResult
    func through(
        _ type: String,
        _ id: String,
        at: SourceLocation = #_sourceLocation
    ) async throws -> [JSON] {
        try await until("\(type) arrives", sourceLocation: at) {
            events.contains { Self.matches($0, type, id) }
        }
        return events
    }

    /// Waits for an event, and returns the `data` of the latest one that matches.
    @discardableResult
    func data(
        of type: String,
        _ id: String,
        at: SourceLocation = #_sourceLocation
    ) async throws -> JSON {
        let all = try await through(type, id, at: at)
        return all.last { Self.matches($0, type, id) }?["data"] ?? .null
    }

    private static func matches(_ event: JSON, _ type: String, _ id: String) -> Bool {
        let data = event["data"]
        let subject = type.hasPrefix("case.") ? data["case_id"] : data["customer"]["id"]
        return event["type"].text == type && subject.text == id
    }
}
