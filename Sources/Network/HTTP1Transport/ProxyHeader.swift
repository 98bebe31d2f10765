import HTTP2Server
import HTTP2Transport
import NIOCore
import Primitives

/// Takes the header of the PROXY protocol (versions 1 and 2) off the start of a connection. A
/// balancer that passes TLS through has no other way to name the browser's address.
///
/// The header is optional, since neither TLS nor HTTP begins like it. It is only recorded here:
/// `HTTP1Connection.senderAddress` believes it if the peer is a trusted proxy.
final class ProxyHeader: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    enum Reading: Equatable {
        case absent
        /// The source is nil in a balancer's own health check.
        case header(bytes: Int, source: HostAddress?)
        /// The protocol demands that the whole header is sent at once.
        case incomplete
    }

    private static let textBytesMax = 107
    private static let binarySignature = Array("\r\n\r\n\0\r\nQUIT\n".utf8)

    private let connections: ConnectionTable
    private var isFirstRead = true

    init(_ connections: ConnectionTable) { self.connections = connections }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard isFirstRead else { return context.fireChannelRead(data) }
        isFirstRead = false
        var buffer = unwrapInboundIn(data)
        switch buffer.withUnsafeReadableBytes(Self.read) {
        case .absent: break
        case .incomplete: return context.close(promise: nil)
        case .header(let bytes, let source):
            buffer.moveReaderIndex(forwardBy: bytes)
            connections.setProxySource(context.channel, source?.description)
        }
        if buffer.readableBytes > 0 { context.fireChannelRead(wrapInboundOut(buffer)) }
    }

    static func read(_ bytes: UnsafeRawBufferPointer) -> Reading {
        if bytes.starts(with: "PROXY ".utf8) {
            guard let end = bytes.prefix(textBytesMax).firstIndex(of: UInt8(ascii: "\n")) else {
                return .incomplete
            }
            let source = bytes[..<end].split(separator: UInt8(ascii: " ")).dropFirst(2).first
            return .header(
                bytes: end + 1,
                source: source.flatMap { HostAddress(String(decoding: $0, as: UTF8.self)) }
            )
        }
        guard bytes.starts(with: binarySignature) else { return .absent }
        guard bytes.count >= 16 else { return .incomplete }
        let end = 16 + (Int(bytes[14]) << 8 | Int(bytes[15]))
        guard bytes.count >= end else { return .incomplete }
        // Byte 12 is 0x21 for a relayed connection, and byte 13 names TCP over IPv4 or IPv6.
        let size = bytes[12] == 0x21 ? [0x11: 4, 0x21: 16][bytes[13]] ?? 0 : 0
        return .header(
            bytes: end,
            source: 16 + size <= end ? HostAddress(bytes: bytes[16..<16 + size]) : nil
        )
    }
}
