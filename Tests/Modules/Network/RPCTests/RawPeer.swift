import CNghttp2
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// A received HTTP/2 frame.
struct RawFrame: Sendable {
    let kind: UInt8
    let flags: UInt8
    let stream: UInt32
    let payload: [UInt8]
    /// The decoded fields of a HEADERS frame.
    var headers: [String: String] = [:]

    static let data: UInt8 = 0
    static let headers: UInt8 = 1
    static let reset: UInt8 = 3
    static let settings: UInt8 = 4
    static let ping: UInt8 = 6
    static let goAway: UInt8 = 7
    static let windowUpdate: UInt8 = 8

    var endsStream: Bool { flags & 1 != 0 }

    /// Reads a big-endian 32-bit number from the payload.
    func number(at offset: Int) -> UInt32 {
        payload[offset..<offset + 4].reduce(0) { $0 << 8 | UInt32($1) }
    }
}

/// An HTTP/2 peer that the test controls directly, so it can send frames that no library would.
///
/// `@unchecked Sendable`: the inflater is used only under the lock.
final class RawPeer: @unchecked Sendable {
    private struct State {
        var bytes: [UInt8] = []
        var prefaceBytesLeft: Int
        var frames: [RawFrame] = []
        var isClosed = false
    }

    static let preface = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)

    let channel: any Channel
    private let state: Locked<State>
    private var inflater: OpaquePointer?

    fileprivate init(channel: any Channel, isServer: Bool) throws {
        self.channel = channel
        state = Locked(State(prefaceBytesLeft: isServer ? Self.preface.count : 0))
        nghttp2_hd_inflate_new(&inflater)
        try channel.pipeline.syncOperations.addHandler(RawCollector(peer: self))
    }

    deinit { nghttp2_hd_inflate_del(inflater) }

    /// Connects as a client without sending anything.
    static func connect(to harness: Harness) async throws -> RawPeer {
        let bootstrap = ClientBootstrap(group: harness.group)
        return try await bootstrap.connect(host: "127.0.0.1", port: harness.server.port) {
            channel in
            channel.eventLoop.makeCompletedFuture { try RawPeer(channel: channel, isServer: false) }
        }
    }

    fileprivate func received(_ bytes: [UInt8]) {
        state.withLock { state in
            state.bytes += bytes
            let skipped = min(state.prefaceBytesLeft, state.bytes.count)
            state.bytes.removeFirst(skipped)
            state.prefaceBytesLeft -= skipped
            while state.bytes.count >= 9 {
                let length = state.bytes[0..<3].reduce(0) { $0 << 8 | Int($1) }
                guard state.bytes.count >= 9 + length else { break }
                var frame = RawFrame(
                    kind: state.bytes[3],
                    flags: state.bytes[4],
                    stream: state.bytes[5..<9].reduce(0) { $0 << 8 | UInt32($1) },
                    payload: Array(state.bytes[9..<9 + length])
                )
                if frame.kind == RawFrame.headers { frame.headers = inflate(frame.payload) }
                state.bytes.removeFirst(9 + length)
                state.frames.append(frame)
            }
        }
    }

    fileprivate func ended() { state.withLock { $0.isClosed = true } }

    private func inflate(_ block: [UInt8]) -> [String: String] {
        var fields: [String: String] = [:]
        var offset = 0
        while true {
            var field = nghttp2_nv()
            var flags: Int32 = 0
            let count = block.withUnsafeBufferPointer { block in
                nghttp2_hd_inflate_hd2(
                    inflater,
                    &field,
                    &flags,
                    block.baseAddress.map { $0 + offset },
                    block.count - offset,
                    1
                )
            }
            guard count >= 0 else { return fields }
            offset += count
            if flags & Int32(NGHTTP2_HD_INFLATE_EMIT.rawValue) != 0 {
                let name = UnsafeBufferPointer(start: field.name, count: field.namelen)
                let value = UnsafeBufferPointer(start: field.value, count: field.valuelen)
                fields[String(decoding: name, as: UTF8.self)] = String(
                    decoding: value,
                    as: UTF8.self
                )
            }
            if flags & Int32(NGHTTP2_HD_INFLATE_FINAL.rawValue) != 0 {
                nghttp2_hd_inflate_end_headers(inflater)
                return fields
            }
        }
    }

    /// Waits for the first matching frame and removes it. Returns nil if the connection closes
    /// first.
    func next(where fits: @escaping @Sendable (RawFrame) -> Bool) async -> RawFrame? {
        await state.wait { $0.isClosed || $0.frames.contains(where: fits) }
        return take(where: fits)
    }

    /// Removes and returns the first matching frame already received, without waiting.
    func take(where fits: (RawFrame) -> Bool) -> RawFrame? {
        state.withLock { state in
            state.frames.firstIndex(where: fits).map { state.frames.remove(at: $0) }
        }
    }

    func next(_ kind: UInt8, stream: UInt32? = nil) async -> RawFrame? {
        await next { $0.kind == kind && (stream == nil || $0.stream == stream) }
    }

    /// Waits until the other side has closed.
    func closed() async {
        _ = await next { _ in false }
    }

    // MARK: - Sending

    func send(_ bytes: [UInt8]) { channel.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil) }

    static func frame(
        _ kind: UInt8,
        flags: UInt8 = 0,
        stream: UInt32 = 0,
        _ payload: [UInt8] = []
    ) -> [UInt8] {
        Array(bytes(UInt32(payload.count)).dropFirst()) + [kind, flags] + Self.bytes(stream)
            + payload
    }

    static func bytes(_ number: UInt32) -> [UInt8] {
        withUnsafeBytes(of: number.bigEndian) { Array($0) }
    }

    /// A client's preface and SETTINGS.
    static func hello(_ settings: [UInt8] = []) -> [UInt8] {
        preface + frame(RawFrame.settings, settings)
    }

    /// One setting of a SETTINGS frame.
    static func setting(_ id: UInt16, _ value: UInt32) -> [UInt8] {
        [UInt8(id >> 8), UInt8(truncatingIfNeeded: id)] + bytes(value)
    }

    /// Encodes header fields as HPACK literals without indexing.
    static func block(_ fields: [(String, String)]) -> [UInt8] {
        fields.flatMap { name, value in
            [0] + text(name) + text(value)
        }
    }

    private static func text(_ text: String) -> [UInt8] {
        var length: [UInt8]
        let count = text.utf8.count
        if count < 127 {
            length = [UInt8(count)]
        } else {
            length = [127]
            var rest = count - 127
            while rest >= 128 {
                length.append(UInt8(rest & 127 | 128))
                rest >>= 7
            }
            length.append(UInt8(rest))
        }
        return length + Array(text.utf8)
    }

    /// Builds the HEADERS frame of a gRPC request.
    static func request(
        _ stream: UInt32,
        _ path: String,
        replacing: [String: String?] = [:],
        adding: [(String, String)] = []
    ) -> [UInt8] {
        var fields: [(String, String)] = []
        for (name, value) in [
            (":method", "POST"), (":scheme", "http"), (":path", path), (":authority", "test"),
            ("content-type", "application/grpc"), ("te", "trailers"),
        ] {
            if let value = replacing[name, default: value] { fields.append((name, value)) }
        }
        return headers(stream, fields + adding)
    }

    /// One HEADERS frame with a complete block.
    static func headers(
        _ stream: UInt32,
        _ fields: [(String, String)],
        endStream: Bool = false
    ) -> [UInt8] {
        frame(RawFrame.headers, flags: endStream ? 5 : 4, stream: stream, block(fields))
    }

    /// A complete unary request with the message `[1]`.
    static func call(_ stream: UInt32, _ path: String) -> [UInt8] {
        request(stream, path) + message(stream, [1])
    }

    /// Builds a DATA frame with one gRPC message.
    static func message(
        _ stream: UInt32,
        _ message: [UInt8],
        flag: UInt8 = 0,
        endStream: Bool = true
    ) -> [UInt8] {
        frame(
            RawFrame.data,
            flags: endStream ? 1 : 0,
            stream: stream,
            [flag] + bytes(UInt32(message.count)) + message
        )
    }

    /// Builds a RST_STREAM frame.
    static func reset(_ stream: UInt32, _ code: UInt32) -> [UInt8] {
        frame(RawFrame.reset, stream: stream, bytes(code))
    }
}

/// Forwards received bytes to a `RawPeer`. Confined to the channel's event loop.
private final class RawCollector: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let peer: RawPeer

    init(peer: RawPeer) { self.peer = peer }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        peer.received(Array(unwrapInboundIn(data).readableBytesView))
    }

    func channelInactive(context: ChannelHandlerContext) { peer.ended() }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}

/// A server that exposes each accepted connection as a `RawPeer`.
struct RawServer: Sendable {
    let channel: any Channel
    private let peers: Locked<[RawPeer]>
    private let taken = Locked(0)

    var port: Int { channel.localAddress?.port ?? 0 }
    /// The number of connections accepted so far.
    var accepted: Int { peers.value.count }

    static func listen(group: any EventLoopGroup) async throws -> RawServer {
        let peers = Locked<[RawPeer]>([])
        let channel = try await ServerBootstrap(group: group)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let peer = try RawPeer(channel: channel, isServer: true)
                    peers.withLock { $0.append(peer) }
                }
            }
            .bind(host: "127.0.0.1", port: 0)
            .get()
        return RawServer(channel: channel, peers: peers)
    }

    /// Waits for the next connection and sends the server's SETTINGS on it.
    func accept() async -> RawPeer {
        let place = taken.withLock { exchange(&$0, with: $0 + 1) }
        let peer = await peers.first { $0.dropFirst(place).first }
        peer.send(RawPeer.frame(RawFrame.settings) + RawPeer.frame(RawFrame.settings, flags: 1))
        return peer
    }
}
