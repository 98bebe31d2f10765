import Foundation
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// A TCP connection, for the requests that need one: streams, unfinished bodies, PROXY headers.
/// Releasing it hangs up.
final class RawConnection: Sendable {
    private final class Reader: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer
        let bytes = Locked<[UInt8]>([])

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            bytes.withLock { $0 += unwrapInboundIn(data).readableBytesView }
        }
    }

    private let reader = Reader()
    private let channel: any Channel

    /// Connects to the port of `address`. A connection that `stalls` reads only once.
    init(to address: String, stalls: Bool = false) async throws {
        var bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelInitializer { [reader] in $0.pipeline.addHandler(reader) }
        if stalls {
            // Small segments keep the server's send buffer small.
            bootstrap = bootstrap.channelOption(.autoRead, value: false)
                .channelOption(.socketOption(.so_rcvbuf), value: 4_096)
                .channelOption(.tcpOption(.init(rawValue: TCP_MAXSEG)), value: 536)
        }
        let port = try require(Int(address.match(#":(\d+)$"#)))
        channel = try await bootstrap.connect(host: "127.0.0.1", port: port).get()
        if stalls { channel.read() }
    }

    deinit { channel.close(promise: nil) }

    /// Queues bytes. The server may respond and hang up before it has read them.
    func send(_ bytes: [UInt8]) { channel.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil) }

    /// Sends a request. `line` is its method and target.
    func send(_ line: String, headers: [String: String] = [:], body: [UInt8] = []) {
        var usual = ["Host": "127.0.0.1"]
        if headers["Transfer-Encoding"] == nil { usual["Content-Length"] = "\(body.count)" }
        let fields = usual.merging(headers) { $1 }.map { "\($0): \($1)\r\n" }.joined()
        send(Array("\(line) HTTP/1.1\r\n\(fields)\r\n".utf8) + body)
    }

    /// All that has arrived, with the headers and the sizes of chunks.
    var text: String { String(decoding: reader.bytes.value, as: UTF8.self) }

    /// The first response's status, once it has arrived.
    var status: Int? {
        let digits = reader.bytes.withLock { Array($0.dropFirst(9).prefix(3)) }
        return digits.count == 3 ? Int(String(decoding: digits, as: UTF8.self)) : nil
    }

    func awaitStatus(at: SourceLocation = #_sourceLocation) async throws -> Int {
        try await until("a response", sourceLocation: at) { status }
    }

    /// Waits until the server hangs up.
    func end(at: SourceLocation = #_sourceLocation) async throws {
        try await until("the connection closes", sourceLocation: at) { !channel.isActive }
    }
}

extension TestNode {
    /// Sends a request to the desk's port, and does not wait for the response.
    func connect(
        _ line: String,
        headers: [String: String] = [:],
        body: [UInt8] = [],
        stalls: Bool = false
    ) async throws -> RawConnection {
        let connection = try await RawConnection(to: address, stalls: stalls)
        connection.send(line, headers: headers, body: body)
        return connection
    }

    /// The lines of `/metrics`.
    func metrics() async throws -> [String] {
        let connection = try await RawConnection(to: require(node.operationsAddress))
        connection.send("GET /metrics")
        try await connection.end()
        return connection.text.split(whereSeparator: \.isNewline).map(String.init)
    }
}
