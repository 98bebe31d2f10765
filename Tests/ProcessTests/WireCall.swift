import CaseProtocol
import Foundation
import HTTP2Transport
import NIOCore
import NIOPosix
import SwiftProtobuf
import Synchronization

/// A call with raw headers and a raw body, for requests that no client library would send.
struct WireCall: Sendable {
    var path: String
    var token: String?
    /// Header overrides. A nil value removes the header.
    var head: [String: String?] = [:]
    /// The body, including the gRPC framing.
    var body: [UInt8]
    /// Whether END_STREAM is sent after the body.
    var hasEnd = true

    /// Creates a valid call with one message.
    init(_ path: String, _ message: some Message, token: String? = nil) throws {
        self.init(path, bytes: try message.serializedBytes(), token: token)
    }

    /// Creates a correctly framed call whose message is arbitrary bytes.
    init(_ path: String, bytes: [UInt8], token: String? = nil) {
        self.path = path
        self.token = token
        body = Self.frame(bytes)
    }

    /// Adds the gRPC length prefix to a message.
    static func frame(_ message: [UInt8], flag: UInt8 = 0, length: Int? = nil) -> [UInt8] {
        let length = UInt32(length ?? message.count)
        return [flag] + stride(from: 24, through: 0, by: -8).map { UInt8(length >> $0 & 0xFF) }
            + message
    }

    /// The server's response.
    struct Answer: Sendable, CustomStringConvertible {
        var fields: [String: String] = [:]
        var body: [UInt8] = []
        /// Describes how the stream ended if no trailers arrived.
        var end = ""

        var code: Int? { fields["grpc-status"].flatMap { Int($0) } }
        var message: String {
            let text = fields["grpc-message"] ?? ""
            return text.removingPercentEncoding ?? text
        }
        var detail: PBErrorDetail {
            get throws {
                var text = fields[WireError.trailer] ?? ""
                text += String(repeating: "=", count: (4 - text.utf8.count % 4) % 4)
                return try PBErrorDetail(serializedBytes: Data(base64Encoded: text) ?? Data())
            }
        }
        var description: String { "\(fields) \(body.count) bytes \(end)" }
    }

    /// Makes the call on a new connection.
    func run(port: Int) async throws -> Answer {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let promise = loop.makePromise(of: Answer.self)
        let call = self
        let connecting = HTTP2Bootstrap.connect(
            host: "127.0.0.1",
            port: port,
            tls: nil,
            serverName: nil,
            limits: HTTP2Limits(),
            connectTime: .seconds(5),
            eventLoop: loop,
            makeDelegate: { _ in WireExchange(call, promise) }
        )
        connecting.whenFailure { promise.fail($0) }
        return try await promise.futureResult.get()
    }

    fileprivate var headers: HTTP2Headers {
        var fields: [String: String?] = [
            ":method": "POST", ":scheme": "http", ":authority": "localhost", ":path": path,
            "content-type": "application/grpc", "te": "trailers",
        ]
        if let token { fields["authorization"] = "Bearer \(token)" }
        fields.merge(head) { $1 }
        var headers = HTTP2Headers()
        // Pseudo-headers must come first. Sorting achieves this, because ":" sorts before letters.
        for (name, value) in fields.sorted(by: { $0.key < $1.key }) {
            if let value { headers.append(name, value) }
        }
        return headers
    }
}

/// Sends one call and collects its response. Confined to its event loop.
private final class WireExchange: HTTP2ConnectionDelegate, HTTP2StreamDelegate {
    private let call: WireCall
    private let promise: EventLoopPromise<WireCall.Answer>
    private var answer = WireCall.Answer()
    private var isOver = false
    private weak var connection: HTTP2Handler?

    init(_ call: WireCall, _ promise: EventLoopPromise<WireCall.Answer>) {
        self.call = call
        self.promise = promise
    }

    private func finish(_ end: String = "") {
        guard !isOver else { return }
        isOver = true
        answer.end = end
        promise.succeed(answer)
        connection?.abort()
    }

    func connectionMade(_ connection: HTTP2Handler) { self.connection = connection }

    func connectionStarted(_ connection: HTTP2Handler, peer: PeerIdentity?) {
        do {
            let stream = try connection.openStream(
                .none,
                call.headers,
                endStream: false,
                delegate: self
            )
            if !call.body.isEmpty { try stream.write(call.body, startsMessage: true) }
            if call.hasEnd { stream.end() }
        } catch {
            finish("\(error)")
        }
    }

    func streamOpened(
        _ stream: HTTP2Stream,
        on connection: HTTP2Handler
    ) -> any HTTP2StreamDelegate { self }

    func capacityChanged(_ connection: HTTP2Handler) {}

    func connectionClosed(_ connection: HTTP2Handler, error: TransportError?) {
        finish("connection: \(error.map { "\($0)" } ?? "closed")")
    }

    func received(_ headers: HTTP2Headers, on stream: HTTP2Stream) {
        for field in headers.fields { answer.fields[field.name] = field.value }
        if headers.endsStream { finish() }
    }

    func received(_ bytes: UnsafeRawBufferPointer, on stream: HTTP2Stream) {
        answer.body += bytes
        stream.grantCredit(bytes.count)
        stream.releaseHeld(bytes.count)
    }

    func receivedEnd(on stream: HTTP2Stream) { finish() }
    func sent(_ bytes: Int, on stream: HTTP2Stream) {}
    func deadlineReached(on stream: HTTP2Stream) {}
    func closed(_ end: HTTP2StreamEnd, on stream: HTTP2Stream) { finish("stream: \(end.code)") }
}
