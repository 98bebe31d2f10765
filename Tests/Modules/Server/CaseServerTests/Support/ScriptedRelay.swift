import HTTP2Transport
import NIOCore
import NIOPosix
import TestSupport

/// An SMTP server with scripted responses. It simulates failures that a healthy relay does not
/// produce.
struct ScriptedRelay: Sendable {
    /// Returns the response to a command such as `RCPT TO:<anna@kund.example>`, or to the `.` that
    /// ends an email. Nil selects the default response.
    typealias Script = @Sendable (String) -> String?

    private struct Heard {
        var commands: [String] = []
        var mails: [String] = []
        var recipients: [String] = []
    }

    private let heard: Locked<Heard>
    private let channel: any Channel

    /// Starts the relay. If `tls` is set, connections begin with a TLS handshake, as with
    /// `smtps://`.
    static func start(
        tls: TLSContext? = nil,
        _ script: @escaping Script = { _ in nil }
    ) async throws -> ScriptedRelay {
        let heard = Locked(Heard())
        let channel = try await ServerBootstrap(group: NIOSingletons.posixEventLoopGroup)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    if let tls {
                        try channel.pipeline.syncOperations.addHandler(TLSHandler(context: tls))
                    }
                    let recipient = Locked("")
                    let handler = ByteToMessageHandler(Lines())
                    try channel.pipeline.syncOperations.addHandler(handler)
                    try channel.pipeline.syncOperations.addHandler(
                        Conversation(script: script) { line, isMail in
                            if !isMail, line.hasPrefix("RCPT") {
                                let address = line.dropFirst("RCPT TO:<".count).prefix { $0 != ">" }
                                recipient.withLock { $0 = String(address) }
                            }
                            heard.withLock {
                                if isMail {
                                    $0.mails.append(line)
                                    $0.recipients.append(recipient.value)
                                } else {
                                    $0.commands.append(line)
                                }
                            }
                        }
                    )
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        return ScriptedRelay(heard: heard, channel: channel)
    }

    var address: String { "127.0.0.1:\(channel.localAddress?.port ?? 0)" }
    var commands: [String] { heard.withLock { $0.commands } }
    /// All emails received, whether accepted or refused, with LF line endings.
    var mails: [String] { heard.withLock { $0.mails } }
    /// The recipient of each of `mails`. The order of `commands` does not tell, because
    /// connections overlap.
    var recipients: [String] { heard.withLock { $0.recipients } }

    func stop() async throws { try await channel.close() }

}

private struct Lines: ByteToMessageDecoder {
    typealias InboundOut = String

    mutating func decode(context: ChannelHandlerContext, buffer: inout ByteBuffer) -> DecodingState
    {
        guard let end = buffer.readableBytesView.firstIndex(of: UInt8(ascii: "\n")),
            let line = buffer.readString(length: end - buffer.readerIndex + 1)
        else { return .needMoreData }
        context.fireChannelRead(wrapInboundOut(String(line.filter { !$0.isNewline })))
        return .continue
    }
}

private final class Conversation: ChannelInboundHandler {
    typealias InboundIn = String
    typealias OutboundOut = ByteBuffer

    private let script: ScriptedRelay.Script
    private let hear: (String, _ isMail: Bool) -> Void
    private var mail: [String]?

    init(script: @escaping ScriptedRelay.Script, hear: @escaping (String, Bool) -> Void) {
        self.script = script
        self.hear = hear
    }

    func channelActive(context: ChannelHandlerContext) { say("220 relay", context) }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let line = unwrapInboundIn(data)
        if let lines = mail, line != "." {
            mail = lines + [line]
            return
        }
        if let lines = mail {
            hear(lines.joined(separator: "\n"), true)
            mail = nil
        } else {
            hear(line, false)
        }
        let usual = ["DATA": "354 go on", "QUIT": "221 bye"][line] ?? "250 fine"
        let answer = script(line) ?? usual
        if line == "DATA", answer.hasPrefix("354") { mail = [] }
        say(answer, context)
        if line == "QUIT" { context.close(promise: nil) }
    }

    private func say(_ answer: String, _ context: ChannelHandlerContext) {
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: answer + "\r\n")), promise: nil)
    }
}
