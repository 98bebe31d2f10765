import HTTP2Transport
import NIOCore
import NIOPosix
import Synchronization

/// An HTTP client for a node's operations port, used by `casenode health`.
package enum OperationsProbe {
    /// The request timeout in seconds. Even an unhealthy node responds within two seconds.
    package static let secondsMax: Int64 = 5
    /// The default size limit of a response in bytes. It fits a health report. Pass a higher limit
    /// to fetch the metrics page.
    package static let answerBytesMax = 64 << 10

    /// The node's HTTP response.
    package struct Answer: Equatable, Sendable {
        /// The HTTP status.
        package let status: Int
        /// The response body.
        package let text: String
    }

    /// The error thrown when the node does not respond.
    package struct Unreachable: Error, CustomStringConvertible {
        package let description: String
    }

    /// Sends `GET path` to a node on this machine. Truncates the response to `bytesMax` bytes.
    /// - Throws: `Unreachable` if no HTTP response arrives in time.
    package static func get(
        _ path: String,
        host: String,
        port: Int,
        bytesMax: Int = answerBytesMax
    ) async throws -> Answer {
        let collected = Collected(bytesMax: bytesMax)
        do {
            let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connectTimeout(.seconds(secondsMax))
                .channelInitializer { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try channel.pipeline.syncOperations.addHandler(Collector(into: collected))
                    }
                }
                .connect(host: host, port: port).get()
            let timer = channel.eventLoop.scheduleTask(in: .seconds(secondsMax)) {
                channel.close(promise: nil)
            }
            let request = "GET \(path) HTTP/1.1\r\nHost: \(host)\r\nConnection: close\r\n\r\n"
            try await channel.writeAndFlush(ByteBuffer(string: request))
            try await channel.closeFuture.get()
            timer.cancel()
        } catch {
            throw Unreachable(description: "\(TransportError(connecting: error))")
        }
        guard let answer = parse(collected.text) else {
            throw Unreachable(description: "\(host):\(port): no answer within \(secondsMax) s")
        }
        return answer
    }

    /// Parses an HTTP response that was read until the connection closed.
    static func parse(_ text: String) -> Answer? {
        guard let end = text.firstRange(of: "\r\n\r\n") else { return nil }
        let words = text.prefix { $0 != "\r\n" }.split(separator: " ")
        guard words.count >= 2, words[0].hasPrefix("HTTP/1."), let status = Int(words[1]) else {
            return nil
        }
        return Answer(status: status, text: String(text[end.upperBound...]))
    }

    private final class Collected: Sendable {
        private let bytes = Mutex<[UInt8]>([])
        private let bytesMax: Int

        init(bytesMax: Int) { self.bytesMax = bytesMax }

        var text: String { bytes.withLock { String(decoding: $0, as: UTF8.self) } }

        func add(_ buffer: ByteBuffer) {
            bytes.withLock { bytes in
                bytes.append(
                    contentsOf: buffer.readableBytesView.prefix(bytesMax - bytes.count)
                )
            }
        }
    }

    private final class Collector: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let collected: Collected

        init(into collected: Collected) { self.collected = collected }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            collected.add(unwrapInboundIn(data))
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) {
            context.close(promise: nil)
        }
    }
}
