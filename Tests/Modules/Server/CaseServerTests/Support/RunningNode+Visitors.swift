import CaseAPI
import Foundation
import NIOCore
import Primitives
import RPC

@testable import CaseServices

extension RunningNode {
    /// Adds a widget, and returns its signing key.
    @discardableResult
    func addWidget(_ name: String = "shop", queue: String = "") async throws -> String {
        try await call(DirectoryMethods.putWidget) {
            ($0.widget.name, $0.widget.queue) = (name, queue)
        }
        return try await call(DirectoryMethods.newSigningKey) { $0.widget = name }.key
    }

    /// Calls a method for a browser at `network`, as the node's web server does.
    @discardableResult
    func visit<Request, Response>(
        _ method: ProtocolMethod<Request, Response>,
        _ request: Request,
        token: String = "none",
        from network: String = "203.0.113.1"
    ) async throws -> Response {
        let call = RPCRequest(
            method.path,
            request.encodedBytes,
            metadata: ["authorization": "Bearer \(token)"],
            deadline: .now() + .seconds(20),
            sender: HostAddress(network)
        )
        let reply: RPCReply
        do { reply = try await node.localCalls.channel().unary(call) } catch {
            throw try Refused(error)
        }
        return try Response(decoding: reply.message, from: .response)
    }

    /// Begins a chat in the widget `shop`, with a new key.
    @discardableResult
    func begin(
        _ text: String = "My parcel is late",
        from network: String = "203.0.113.1",
        _ change: (inout StartRequest) -> Void = { _ in }
    ) async throws -> VisitorReceipt {
        var request = StartRequest.with {
            ($0.widget, $0.idempotencyKey, $0.text) = ("shop", UUID().uuidString, text)
        }
        change(&request)
        return try await visit(VisitorsMethods.start, request, from: network)
    }

    @discardableResult
    func send(
        _ text: String,
        key: String = "",
        files: [String] = [],
        token: String
    ) async throws -> VisitorReceipt {
        let line = SendMessageRequest.with {
            ($0.text, $0.idempotencyKey, $0.attachments) = (text, key, files)
        }
        return try await visit(VisitorsMethods.send, line, token: token)
    }
}

/// Signs a JWT as a site does.
func jwt(
    key: String,
    header: String = #"{"alg":"HS256","typ":"JWT"}"#,
    claims: String = #"{"sub":"u7","email":"ann@example.com","name":"Ann Lind","exp":4102444800}"#
) -> String {
    let signed = [header, claims].map { PageToken.encode(Array($0.utf8)) }.joined(separator: ".")
    let signature = SHA256Digest(authenticating: Array(signed.utf8), key: Array(key.utf8))
    return "\(signed).\(PageToken.encode(signature.bytes))"
}
