import CaseDesk
import Foundation
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import TestSupport
import Testing

struct TestResponse: Sendable {
    let status: Int
    let headers: HTTPFields
    let body: [UInt8]

    var text: String { String(decoding: body, as: UTF8.self) }

    /// Returns a header's value.
    subscript(name: String) -> String? { HTTPField.Name(name).flatMap { headers[$0] } }
}

private struct Collector: ResponseBodyWriter, Sendable {
    let bytes = Locked<[UInt8]>([])

    func write(_ buffer: ByteBuffer) { bytes.withLock { $0 += buffer.readableBytesView } }
    func finish(_ trailingHeaders: HTTPFields?) {}
}

extension TestNode {
    /// Hands a request to the router. `target` is a path with its query, and `sender` an IP address.
    /// `Host` and `Content-Length` are added unless given. Redirects are not followed.
    func request(
        _ method: HTTPRequest.Method,
        _ target: String,
        headers: [String: String] = [:],
        body: [UInt8] = [],
        from sender: String = "127.0.0.1"
    ) async throws -> TestResponse {
        let response = try await respond(method, target, headers, body, sender)
        try #require(
            response.headers[.contentType]?.hasPrefix("text/event-stream") != true,
            "a stream needs `connect`"
        )
        let written = Collector()
        try await response.body.write(written)
        return TestResponse(
            status: response.status.code,
            headers: response.headers,
            body: written.bytes.value
        )
    }

    private func respond(
        _ method: HTTPRequest.Method,
        _ target: String,
        _ headers: [String: String],
        _ body: [UInt8],
        _ sender: String
    ) async throws -> Response {
        let host = headers["Host"] ?? address.components(separatedBy: "//")[1]
        var head = HTTPRequest(method: method, scheme: "http", authority: host, path: target)
        if method != .get { head.headerFields[.contentLength] = "\(body.count)" }
        for (name, value) in headers where name != "Host" {
            head.headerFields[try #require(HTTPField.Name(name))] = value
        }
        return await desk.server.respond(
            to: Request(head: head, body: .init(buffer: ByteBuffer(bytes: body))),
            from: try SocketAddress(ipAddress: sender, port: 0)
        )
    }
}
