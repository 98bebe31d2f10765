import CaseClient
import NIOCore
import NIOPosix
import Synchronization

/// Simulates the event streams of open browsers and tracks which changes they have received.
///
/// Each change is a reply that begins with the marker `~<caller>.<number>.`. The marker can be
/// found in the stream without parsing the surrounding HTML.
final class SimulatedBrowsers: Sendable {
    /// How long to wait for a change to reach all browsers.
    static let timeout = TimeAmount.seconds(10)

    struct Change: Sendable {
        let caller: Int
        let arrivals: AsyncStream<Void>
    }

    private struct Expected {
        let number: Int
        let team: Int
        var missing: Int
        let arrived: AsyncStream<Void>.Continuation
    }

    private struct State {
        var browsers: [Int: Int] = [:]
        var channels: [any Channel] = []
        var expected: [Int: Expected] = [:]
        var strays: [String] = []
    }

    private let state = Mutex(State())
    private let group = MultiThreadedEventLoopGroup.singleton

    /// The changes that were wrongly sent to another team's browsers.
    var strays: [String] { state.withLock { $0.strays } }

    static func mark(_ caller: Int, _ number: Int) -> String { "~\(caller).\(number)." }

    /// Signs in as a browser does and opens the event stream.
    func open(_ desk: CaseEndpoint, token: String, team: Int) async throws {
        let isOpen = group.any().makePromise(of: Void.self)
        let connecting = ClientBootstrap(group: group)
            .channelInitializer { [self] channel in
                channel.eventLoop.makeCompletedFuture {
                    let browser = Browser(token: token, isOpen: isOpen) { [self] caller, number in
                        take(caller, number, team)
                    }
                    try channel.pipeline.syncOperations.addHandler(browser)
                }
            }
            .connect(host: desk.host, port: desk.port)
        connecting.whenFailure { isOpen.fail($0) }
        let channel = try await connecting.get()
        try await isOpen.futureResult.get()
        state.withLock { state in
            state.browsers[team, default: 0] += 1
            state.channels.append(channel)
        }
    }

    /// Registers an expected change. Call this before making the change.
    func expect(_ caller: Int, _ number: Int, on team: Int) -> Change {
        let (arrivals, arrived) = AsyncStream<Void>.makeStream()
        state.withLock { state in
            state.expected[caller] = Expected(
                number: number,
                team: team,
                missing: state.browsers[team] ?? 0,
                arrived: arrived
            )
        }
        group.any().scheduleTask(in: Self.timeout) { arrived.finish() }
        return Change(caller: caller, arrivals: arrivals)
    }

    /// Waits until all browsers have received the change or the timeout expires. Returns the number
    /// that have not received it.
    func missing(_ change: Change) async -> Int {
        for await _ in change.arrivals {}
        return state.withLock { $0.expected[change.caller]?.missing ?? 0 }
    }

    private func take(_ caller: Int, _ number: Int, _ team: Int) {
        state.withLock { state in
            guard let expected = state.expected[caller] else { return }
            guard expected.team == team else {
                return state.strays.append("a browser of team \(team) was told of caller \(caller)")
            }
            guard expected.number == number else { return }
            state.expected[caller]?.missing -= 1
            if expected.missing == 1 { expected.arrived.finish() }
        }
    }

    func close() {
        let channels = state.withLock { $0.channels }
        for channel in channels { channel.close(promise: nil) }
    }
}

/// A simulated browser connection to the web UI. It signs in, opens the event stream and scans it
/// for the benchmark's replies.
private final class Browser: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private enum Phase { case signingIn, opening, listening }

    /// The parser's position within a `~<caller>.<number>.` marker.
    private enum ParserState { case outside, caller, number }

    private let token: String
    private let isOpen: EventLoopPromise<Void>
    private let found: (_ caller: Int, _ number: Int) -> Void
    private var phase = Phase.signingIn
    private var answer = ""
    private var parserState = ParserState.outside
    private var caller = 0
    private var number = 0
    /// Each benchmark worker (caller) numbers its changes. This holds the last number seen per
    /// worker, so that a change delivered twice is counted once.
    private var received: [Int: Int] = [:]

    init(
        token: String,
        isOpen: EventLoopPromise<Void>,
        found: @escaping (_ caller: Int, _ number: Int) -> Void
    ) {
        self.token = token
        self.isOpen = isOpen
        self.found = found
    }

    func channelActive(context: ChannelHandlerContext) {
        let form = "token=\(token)"
        send(
            """
            POST /signin HTTP/1.1\r\nHost: desk\r\nSec-Fetch-Site: same-origin\r\n\
            Content-Type: application/x-www-form-urlencoded\r\nContent-Length: \(form.utf8.count)\r\n\r\n\(form)
            """,
            context
        )
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        guard phase != .listening else { return scan(bytes) }
        answer += String(buffer: bytes)
        switch phase {
        case .signingIn:
            guard answer.contains("\r\n\r\n") else { return }
            let cookie = answer.split(separator: "\r\n").first {
                $0.lowercased().hasPrefix("set-cookie: ")
            }
            guard let value = cookie?.dropFirst("set-cookie: ".count).split(separator: ";").first
            else { return fail(context, "the desk refused the sign-in: \(answer.prefix(60))") }
            (phase, answer) = (.opening, "")
            send(
                "GET /events?views=mine HTTP/1.1\r\nHost: desk\r\nCookie: \(value)\r\n\r\n",
                context
            )
        case .opening:
            // Wait for the first event ID. The stream delivers every change from that point on.
            guard answer.contains("\nid: ") else { return }
            (phase, answer) = (.listening, "")
            isOpen.succeed()
        case .listening: break
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        isOpen.fail(ChannelError.eof)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        isOpen.fail(error)
        context.close(promise: nil)
    }

    private func fail(_ context: ChannelHandlerContext, _ words: String) {
        BenchOptions.say(words)
        context.close(promise: nil)
    }

    private func send(_ text: String, _ context: ChannelHandlerContext) {
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: text)), promise: nil)
    }

    private func scan(_ bytes: ByteBuffer) {
        for byte in bytes.readableBytesView {
            switch (parserState, byte) {
            case (_, UInt8(ascii: "~")): (parserState, caller, number) = (.caller, 0, 0)
            case (.outside, _): break
            case (.caller, UInt8(ascii: "0")...UInt8(ascii: "9")):
                caller = caller * 10 + Int(byte - UInt8(ascii: "0"))
            case (.caller, UInt8(ascii: ".")): parserState = .number
            case (.number, UInt8(ascii: "0")...UInt8(ascii: "9")):
                number = number * 10 + Int(byte - UInt8(ascii: "0"))
            case (.number, UInt8(ascii: ".")):
                parserState = .outside
                guard received[caller] ?? 0 < number else { break }
                received[caller] = number
                found(caller, number)
            default: parserState = .outside
            }
        }
    }
}
