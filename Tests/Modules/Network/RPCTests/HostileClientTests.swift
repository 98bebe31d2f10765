import HTTP2Server
import HTTP2Transport
import NIOCore
import Primitives
import RPC
import RPCServer
import TestSupport
import TestTraits
import Testing

/// Tests the server against faulty and malicious clients. Each test ends with a valid call to check
/// that the server still works.
@Suite(.short, .timeLimit(.minutes(1)))
struct HostileClientTests {
    private func run(
        server adjust: (inout RPCServer.Configuration) -> Void = { _ in },
        _ body: (RawPeer, Harness) async throws -> Void
    ) async throws {
        try await Harness.run(server: adjust) { harness in
            let peer = try await RawPeer.connect(to: harness)
            try await body(peer, harness)
            peer.channel.close(promise: nil)
            let reply = try await harness.client.unary(Echo.unary, [4, 2])
            #expect(reply.message == [4, 2])
        }
    }

    /// Tests the responses to missing and invalid request headers.
    @Test(
        arguments: [
            (["content-type": "text/plain"], [], ":status", "415"),
            (["content-type": nil], [], ":status", "415"),
            (["content-type": "application/grpc+json"], [], ":status", "415"),
            (["content-type": "application/grpc+proto"], [], ":status", "200"),
            ([":method": "GET"], [], ":status", "405"),
            (["te": nil], [], "grpc-status", "3"),
            (["te": nil], [], "grpc-message", "te"),
            ([:], [("grpc-timeout", "1x")], "grpc-message", "grpc-timeout"),
            ([:], [("grpc-timeout", "1n")], "grpc-message", "deadline"),
            ([:], [("grpc-encoding", "gzip")], "grpc-message", "encoding"),
            ([:], [("grpc-timeout", "1x")], "grpc-status", "3"),
            ([:], [("grpc-timeout", "123456789S")], "grpc-status", "3"),
            ([:], [("grpc-encoding", "gzip")], "grpc-status", "12"),
            ([:], [("grpc-encoding", "gzip")], "grpc-accept-encoding", "identity"),
            ([:], [("grpc-timeout", "1n")], "grpc-status", "4"),
            ([:], [("token-bin", "a")], "grpc-status", "3"),
            ([":path": "/test.Echo/Nothing"], [], "grpc-status", "12"),
            ([:], [("long", String(repeating: "x", count: 16_000))], "grpc-status", "8"),
        ] as [([String: String?], [(String, String)], String, String)]
    )
    func invalidRequestHeaders(
        replacing: [String: String?],
        adding: [(String, String)],
        name: String,
        value: String
    ) async throws {
        try await run(server: { $0.http2.headerListBytesMax = 8_000 }) { peer, _ in
            peer.send(
                RawPeer.hello()
                    + RawPeer.request(1, Echo.unary, replacing: replacing, adding: adding)
                    + RawPeer.message(1, [1])
            )
            let head = await peer.next(RawFrame.headers, stream: 1)
            let found = try #require(head?.headers[name])
            #expect(name == "grpc-message" ? found.contains(value) : found == value, "\(found)")
        }
    }

    /// Tests an HPACK bomb: a small header block that decompresses to tens of megabytes. The server
    /// must enforce its header size limit without keeping the headers in memory.
    @Test func headerBomb() async throws {
        try await run { peer, _ in
            // Add one long field to the HPACK table (0x40), then refer to it many times with one
            // byte each (0xbe).
            let long = RawPeer.block([("bomb", String(repeating: "x", count: 3_900))]).dropFirst()
            let request = RawPeer.request(1, Echo.unary)
            let block =
                request.dropFirst(9) + [0x40] + long + [UInt8](repeating: 0xbe, count: 12_000)
            peer.send(RawPeer.hello())
            peer.send(RawPeer.frame(RawFrame.headers, flags: 4, stream: 1, Array(block)))
            peer.send(RawPeer.message(1, [1]))
            let head = await peer.next(RawFrame.headers, stream: 1)
            #expect(head?.headers["grpc-status"] == "8")
        }
    }

    /// Tests request bodies that are not exactly one valid gRPC message.
    @Test(
        arguments: [
            (RawPeer.message(1, [1], flag: 1), "13", "compressed"),
            (RawPeer.message(1, [1], flag: 7), "13", "flag"),
            (RawPeer.frame(RawFrame.data, flags: 1, stream: 1, []), "13", "message"),
            (RawPeer.frame(RawFrame.data, flags: 1, stream: 1, [0, 0, 0]), "13", "message"),
            (
                RawPeer.frame(RawFrame.data, flags: 1, stream: 1, [0, 0, 0, 0, 9, 1, 2]), "13",
                "message"
            ),
            (
                RawPeer.message(1, [1], endStream: false) + RawPeer.message(1, [2]), "13",
                "more than one"
            ),
            (RawPeer.frame(RawFrame.data, stream: 1, [0, 0, 0x41, 0, 0]), "8", "4259840"),
            (RawPeer.frame(RawFrame.data, stream: 1, [0, 255, 255, 255, 255]), "8", "4294967295"),
        ] as [([UInt8], String, String)]
    )
    func bodies(body: [UInt8], status: String, words: String) async throws {
        try await run { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.request(1, Echo.unary) + body)
            let head = await peer.next(RawFrame.headers, stream: 1)
            #expect(head?.headers["grpc-status"] == status)
            #expect(head?.headers["grpc-message"]?.contains(words) == true)
            #expect(head?.endsStream == true)
        }
    }

    /// The server closes connections that do not speak HTTP/2.
    @Test(arguments: [
        Array("GET / HTTP/1.1\r\nHost: test\r\n\r\n".utf8),
        [UInt8](repeating: 0, count: 100),
        Array("PRI * HTTP/2.0\r\n\r\nXX\r\n\r\n".utf8),
    ])
    func otherProtocols(bytes: [UInt8]) async throws {
        try await run { peer, _ in
            peer.send(bytes)
            await peer.closed()
        }
    }

    /// Randomly corrupted or truncated frames after a valid preface do not crash the server or
    /// affect other clients.
    @Test(arguments: UInt64(1)...48)
    func corruptFramesDoNotCrashTheServer(seed: UInt64) async throws {
        try await run { peer, _ in
            var random = SeededGenerator(seed: seed)
            var bytes = RawPeer.hello()
            for stream in 0..<UInt32(20) {
                bytes += RawPeer.request(stream * 2 + 1, Echo.unary)
                bytes += RawPeer.message(stream * 2 + 1, [1, 2, 3])
            }
            for _ in 0..<Int.random(in: 1...30, using: &random) {
                let index = Int.random(in: 24..<bytes.count, using: &random)
                bytes[index] = UInt8.random(in: 0...255, using: &random)
            }
            bytes.removeLast(Int.random(in: 0...100, using: &random))
            peer.send(bytes)
            // Either a PING acknowledgement or a closed connection shows that the server has
            // processed the input.
            peer.send(RawPeer.frame(RawFrame.ping, Array("12345678".utf8)))
            let closing = peer.channel.eventLoop.scheduleTask(in: .milliseconds(300)) {
                peer.channel.close(promise: nil)
            }
            let answer = await peer.next { $0.kind == RawFrame.ping && $0.flags == 1 }
            closing.cancel()
            if let answer {
                #expect(answer.payload == Array("12345678".utf8), "SEED=\(seed)")
            }
        }
    }

    /// In a rapid reset attack, the client opens streams and resets them immediately.
    /// `abandonedHandlersMax` must limit how many handlers these streams leave running.
    @Test func rapidReset() async throws {
        try await run(server: { $0.http2.abandonedHandlersMax = 50 }) { peer, harness in
            var bytes = RawPeer.hello()
            for index in 0..<UInt32(5_000) {
                let stream = index * 2 + 1
                bytes += RawPeer.call(stream, Echo.hold)
                bytes += RawPeer.reset(stream, 8)
            }
            peer.send(bytes)
            let end = await peer.next(RawFrame.goAway)
            #expect(end != nil)
            await peer.closed()
            #expect(harness.echo.heldCount <= 50)
            #expect(harness.echo.heldCount > 0)
        }
    }

    /// A variant of rapid reset: the client provokes the *server* into resetting streams whose
    /// handlers keep running.
    @Test func provokedResets() async throws {
        try await run(server: {
            $0.http2.sentResetsBurst = 40
            $0.http2.concurrentStreamsMax = 50
        }) { peer, harness in
            var bytes = RawPeer.hello()
            for index in 0..<UInt32(400) {
                let stream = index * 2 + 1
                bytes += RawPeer.call(stream, Echo.hold)
                // A window above the protocol's limit is a stream error, so the server must reset
                // the stream.
                bytes += RawPeer.frame(
                    RawFrame.windowUpdate,
                    stream: stream,
                    RawPeer.bytes(UInt32(Int32.max))
                )
            }
            peer.send(bytes)
            let end = await peer.next(RawFrame.goAway)
            #expect(end?.number(at: 4) == HTTP2ErrorCode.enhanceYourCalm.rawValue)
            await peer.closed()
            #expect(harness.echo.heldCount <= 50)
        }
    }

    /// The connection must stay open when all of a client's calls time out and are retried.
    /// This client opens more streams than are allowed, and then resets them. The server must not
    /// take that for an attack.
    @Test func callTimeoutsDoNotCloseTheConnection() async throws {
        try await run(server: { $0.http2.concurrentStreamsMax = 100 }) { peer, harness in
            peer.send(RawPeer.hello())
            var stream: UInt32 = 1
            for round in 1...3 {
                let streams = stride(from: stream, to: stream + 1_000, by: 2)
                stream += 1_000
                for stream in streams {
                    peer.send(RawPeer.call(stream, Echo.hold))
                    // Imitate standard gRPC clients, which send a WINDOW_UPDATE before the response
                    // arrives.
                    peer.send(
                        RawPeer.frame(RawFrame.windowUpdate, stream: stream, RawPeer.bytes(1))
                    )
                }
                await harness.echo.waitHeld(100 * round)
                peer.send(streams.prefix(100).flatMap { RawPeer.reset($0, 8) })
                await harness.echo.waitCancelled(100 * round)
            }
            peer.send(RawPeer.request(stream, Echo.unary) + RawPeer.message(stream, [9]))
            let answer = await peer.next(RawFrame.data, stream: stream)
            #expect(answer?.payload.last == 9)
        }
    }

    /// When a client resets a stream, its handler may keep running. Such handlers count toward
    /// `abandonedHandlersMax` until they finish.
    @Test func resetStreamsStillCount() async throws {
        try await run(server: { $0.http2.abandonedHandlersMax = 3 }) { peer, harness in
            var bytes = RawPeer.hello()
            for stream in [UInt32(1), 3, 5] {
                bytes += RawPeer.call(stream, Echo.hold)
            }
            peer.send(bytes)
            await harness.echo.waitHeld(3)
            peer.send([UInt32(1), 3, 5].flatMap { RawPeer.reset($0, 8) })
            await harness.echo.waitCancelled(3)
            peer.send(RawPeer.request(7, Echo.unary) + RawPeer.message(7, [7]))
            let refused = await peer.next(RawFrame.reset, stream: 7)
            #expect(refused?.number(at: 0) == HTTP2ErrorCode.refusedStream.rawValue)
            harness.echo.releaseHeld()
            var stream: UInt32 = 7
            let answer = await call(Echo.unary, peer, &stream)
            #expect(answer?.payload == [0, 0, 0, 0, 1, 9])
        }
    }

    /// A streaming handler ends when the client resets its stream, so it no longer counts toward
    /// `abandonedHandlersMax`.
    @Test func resettingAStreamingCallFreesItsSlot() async throws {
        try await run(server: { $0.http2.abandonedHandlersMax = 3 }) { peer, _ in
            peer.send(RawPeer.hello())
            var stream: UInt32 = 1
            for _ in 0..<10 {
                #expect(await call(Echo.chat, peer, &stream)?.payload == [0, 0, 0, 0, 1, 9])
                peer.send(RawPeer.reset(stream, 8))
            }
        }
    }

    /// Retries a call until the server accepts it. The server may refuse it at first, if it has not
    /// yet noticed that earlier handlers have finished.
    private func call(_ path: String, _ peer: RawPeer, _ stream: inout UInt32) async -> RawFrame? {
        while true {
            stream += 2
            peer.send(
                RawPeer.request(stream, path)
                    + RawPeer.message(stream, [9], endStream: path == Echo.unary)
            )
            let answer = await peer.next { [stream] in
                $0.stream == stream && [RawFrame.data, RawFrame.reset].contains($0.kind)
            }
            if answer?.kind != RawFrame.reset { return answer }
        }
    }

    /// The server closes a connection that floods it with frames that carry no data.
    @Test(arguments: [
        RawPeer.frame(RawFrame.ping, [UInt8](repeating: 0, count: 8)),
        RawPeer.frame(RawFrame.settings),
        RawPeer.frame(RawFrame.data, stream: 1),
        RawPeer.frame(RawFrame.data, flags: 8, stream: 1, [3, 0, 0, 0]),
        RawPeer.frame(RawFrame.windowUpdate, RawPeer.bytes(1)),
        RawPeer.frame(0xFA, [1, 2, 3]),
    ])
    func emptyFrameFloodClosesTheConnection(frame: [UInt8]) async throws {
        try await run { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.request(1, Echo.unary))
            for _ in 0..<20 { peer.send((0..<100).flatMap { _ in frame }) }
            let end = await peer.next(RawFrame.goAway)
            #expect(end?.number(at: 4) == HTTP2ErrorCode.enhanceYourCalm.rawValue)
            await peer.closed()
        }
    }

    /// A frame on a closed stream gets a STREAM_CLOSED error.
    @Test func framesOnAClosedStream() async throws {
        try await run { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.call(1, Echo.unary))
            _ = await peer.next { $0.stream == 1 && $0.endsStream }
            peer.send(RawPeer.message(1, [2]))
            let answer = await peer.next { [RawFrame.reset, RawFrame.goAway].contains($0.kind) }
            let code = answer?.number(at: answer?.kind == RawFrame.goAway ? 4 : 0)
            #expect(code == 5, "STREAM_CLOSED")
        }
    }

    /// The server authenticates the caller before reading the body, so it can refuse a call that
    /// sends only headers.
    @Test func callIsRefusedBeforeItsBodyIsRead() async throws {
        try await run { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.request(1, Echo.gated))
            let head = await peer.next(RawFrame.headers, stream: 1)
            #expect(head?.headers["grpc-status"] == "16")
            let size = RawPeer.frame(RawFrame.data, stream: 3, [0, 0, 0, 0, 101])
            peer.send(RawPeer.request(3, Echo.gated, adding: [("who", "anna")]) + size)
            let large = await peer.next(RawFrame.headers, stream: 3)
            #expect(large?.headers["grpc-status"] == "8")
        }
    }

    /// At the connection limit, new connections evict connections that have sent nothing. An
    /// authenticated connection stays open.
    @Test func newConnectionsEvictSilentOnes() async throws {
        let table = ConnectionTable(descriptorsMax: 8)
        try await run(server: { $0.connections = table }) { known, harness in
            known.send(RawPeer.hello())
            known.send(
                RawPeer.request(1, Echo.gated, adding: [("who", "anna")])
                    + RawPeer.message(1, [1])
            )
            _ = await known.next(RawFrame.data, stream: 1)
            var silent: [RawPeer] = []
            for _ in 0..<12 {
                let peer = try await RawPeer.connect(to: harness)
                peer.send(RawPeer.hello())
                _ = await peer.next(RawFrame.settings)
                silent.append(peer)
            }
            // The server closes the oldest idle connections until it is within its connection
            // limit.
            for peer in silent.prefix(13 - table.connectionsMax) { await peer.closed() }
            known.send(
                RawPeer.request(3, Echo.gated, adding: [("who", "anna")])
                    + RawPeer.message(3, [3])
            )
            let answer = await known.next(RawFrame.data, stream: 3)
            #expect(answer?.payload.last == 3)
            for peer in silent { peer.channel.close(promise: nil) }
        }
    }

    @Test func connectionsWithoutAHandshakeDoNotEvictOneWithACertificate() async throws {
        let table = ConnectionTable(descriptorsMax: 8)
        var router = RPCRouter()
        router.unary(Echo.unary) { $0.complete($0.message) }
        try await Harness.run(.mutualTLS, router: router, server: { $0.connections = table }) {
            harness in
            _ = try await harness.client.unary(Echo.unary, [7])
            let closed = Locked(0)
            var silent: [RawPeer] = []
            for _ in 0..<12 {
                let peer = try await RawPeer.connect(to: harness)
                peer.channel.closeFuture.whenComplete { _ in closed.withLock { $0 += 1 } }
                silent.append(peer)
            }
            // Every eviction has hit a silent connection.
            await closed.wait { $0 == 13 - table.connectionsMax }
            for peer in silent { peer.channel.close(promise: nil) }
        }
    }

    @Test func unauthenticatedConnectionTimesOut() async throws {
        let idleTimeouts = ConnectionTable.IdleTimeouts(anonymous: .milliseconds(50), known: nil)
        let table = ConnectionTable(descriptorsMax: 8, idleTimeouts: idleTimeouts)
        try await run(server: { $0.connections = table }) { peer, _ in
            peer.send(RawPeer.hello())
            await peer.closed()
        }
    }

    /// Incomplete messages without a token cannot use more than half of the node's memory budget,
    /// and small calls still succeed.
    @Test func unfinishedMessagesShareOneBudget() async throws {
        try await run(server: { $0.http2.memory = MemoryBudget(bytesMax: 2 << 20) }) { _, harness in
            let piece = [UInt8](repeating: 1, count: 16_000)
            var peers: [RawPeer] = []
            var refused = 0
            for _ in 0..<6 {
                let peer = try await RawPeer.connect(to: harness)
                peers.append(peer)
                peer.send(RawPeer.hello())
                _ = await peer.next(RawFrame.settings)
                // Acknowledge the server's SETTINGS, so that its announced flow-control window
                // takes effect.
                peer.send(RawPeer.frame(RawFrame.settings, flags: 1))
                peer.send(RawPeer.request(1, Echo.unary))
                peer.send(RawPeer.frame(RawFrame.data, stream: 1, [0, 0, 0x3F, 0, 0]))
                for _ in 0..<15 { peer.send(RawPeer.frame(RawFrame.data, stream: 1, piece)) }
                // Ping twice to be sure that all responses have arrived. The first PING
                // acknowledgement can overtake responses to earlier frames, but the second cannot.
                for _ in 0..<2 {
                    peer.send(RawPeer.frame(RawFrame.ping, [UInt8](repeating: 1, count: 8)))
                    _ = await peer.next { $0.kind == RawFrame.ping && $0.flags == 1 }
                }
                let head = peer.take { $0.kind == RawFrame.headers }
                if head?.headers["grpc-status"] == "8" { refused += 1 }
            }
            #expect((1...3).contains(refused), "\(refused)")
            let small = try await harness.client.unary(Echo.unary, [7])
            #expect(small.message == [7])
            for peer in peers { peer.channel.close(promise: nil) }
        }
    }

    /// The server replenishes the connection's flow-control window even for data that no handler
    /// reads. Otherwise such data would block all other streams.
    @Test(arguments: ["/test.Echo/Nothing", Echo.stuck, Echo.unary])
    func unreadStreamsReturnFlowControlCredit(path: String) async throws {
        try await run(server: { $0.http2.connectionWindowBytes = 100_000 }) { peer, _ in
            peer.send(RawPeer.hello())
            var window = 65_535
            let piece = [UInt8](repeating: 1, count: 10_000)
            for index in 0..<UInt32(40) {
                let stream = index * 2 + 1
                peer.send(RawPeer.request(stream, path))
                while window < piece.count {
                    let update = await peer.next(RawFrame.windowUpdate, stream: 0)
                    guard let update else {
                        Issue.record("the connection ended")
                        return
                    }
                    window += Int(update.number(at: 0))
                }
                peer.send(RawPeer.frame(RawFrame.data, stream: stream, piece))
                window -= piece.count
                if path == Echo.unary { peer.send(RawPeer.reset(stream, 8)) }
            }
        }
    }

    /// The server grants no flow-control credit for messages that the handler has not read, so the
    /// sender stops when the stream's window is full.
    @Test func unreadMessagesGrantNoFlowControlCredit() async throws {
        try await run(server: { $0.http2.streamWindowBytes = 65_535 }) { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.request(1, Echo.stuck))
            let message = [UInt8](repeating: 1, count: 1_000)
            for _ in 0..<(65_535 / 1_005) {
                peer.send(RawPeer.message(1, message, endStream: false))
            }
            peer.send(RawPeer.frame(RawFrame.ping, [UInt8](repeating: 1, count: 8)))
            _ = await peer.next { $0.kind == RawFrame.ping && $0.flags == 1 }
            let update = peer.take { $0.kind == RawFrame.windowUpdate && $0.stream == 1 }
            #expect(update == nil)
            let other = peer.take { $0.kind == RawFrame.windowUpdate && $0.stream == 0 }
            #expect(other != nil, "the connection's credit comes back at once")
        }
    }

    /// A request times out if its headers arrive but its message does not.
    @Test func slowRequest() async throws {
        try await run(server: { $0.rpc.requestTime = .milliseconds(50) }) { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.request(1, Echo.unary))
            let head = await peer.next(RawFrame.headers, stream: 1)
            #expect(head?.headers["grpc-status"] == "4")
        }
    }

    /// The server closes a connection that sends nothing.
    @Test func silentConnectionIsClosed() async throws {
        try await run(
            server: {
                $0.http2.handshakeTime = .milliseconds(50)
                $0.http2.tickInterval = .milliseconds(10)
            }
        ) { peer, _ in
            await peer.closed()
        }
    }

    /// If the reader grants no flow-control credit, the writer waits and the stream is eventually
    /// reset.
    @Test func stalledReader() async throws {
        try await run(
            server: {
                $0.http2.writeStallTime = .milliseconds(100)
                $0.http2.tickInterval = .milliseconds(10)
            }
        ) { peer, _ in
            peer.send(RawPeer.hello() + RawPeer.request(1, Echo.flood) + RawPeer.message(1, []))
            let reset = await peer.next(RawFrame.reset, stream: 1)
            #expect(reset?.number(at: 0) == HTTP2ErrorCode.cancel.rawValue)
        }
    }

    /// If a writer ignores backpressure, the call ends with a gRPC status, even when no
    /// flow-control credit is left.
    @Test func ignoringBackpressureEndsTheCall() async throws {
        try await run { peer, _ in
            peer.send(
                RawPeer.hello(RawPeer.setting(4, 0))
                    + RawPeer.request(1, Echo.overrun)
                    + RawPeer.message(1, [1], endStream: false)
            )
            let end = await peer.next { $0.stream == 1 && $0.endsStream }
            #expect(end?.headers["grpc-status"] == "8")
        }
    }

    /// If a handler ignores backpressure while a message is only partly sent, the server resets the
    /// stream. It can't send a gRPC status in the middle of a message.
    @Test func ignoringBackpressureMidMessageResetsTheStream() async throws {
        try await run { peer, _ in
            peer.send(
                RawPeer.hello() + RawPeer.request(1, Echo.overrun)
                    + RawPeer.message(1, [0], endStream: false)
            )
            var received = 0
            while received < 65_535, let frame = await peer.next(RawFrame.data, stream: 1) {
                received += frame.payload.count
            }
            peer.send(RawPeer.message(1, [1], endStream: false))
            let reset = await peer.next(RawFrame.reset, stream: 1)
            #expect(reset?.number(at: 0) == HTTP2ErrorCode.enhanceYourCalm.rawValue)
        }
    }

    /// The server enforces the deadline itself, even if the client sends nothing more.
    @Test func deadlineOnTheServer() async throws {
        try await run { peer, harness in
            peer.send(
                RawPeer.hello()
                    // Use a handler that starts as soon as the headers arrive, because the deadline
                    // may pass before the message arrives.
                    + RawPeer.request(1, Echo.stuck, adding: [("grpc-timeout", "50m")])
                    + RawPeer.message(1, [1])
            )
            let head = await peer.next(RawFrame.headers, stream: 1)
            #expect(head?.headers["grpc-status"] == "4")
            await harness.echo.waitCancelled(1)
        }
    }

    /// Draining sends two GOAWAY frames. Calls that arrive between them are still served.
    @Test func drain() async throws {
        // The server sends its final GOAWAY when its PING is acknowledged or `drainNoticeTime`
        // expires. Make that time long, so that the test exercises the acknowledgement.
        try await Harness.run(server: { $0.http2.drainNoticeTime = .seconds(60) }) { harness in
            let peer = try await RawPeer.connect(to: harness)
            peer.send(RawPeer.hello() + RawPeer.call(1, Echo.hold))
            await harness.echo.waitHeld(1)
            async let drained: Void = harness.server.drain(within: .seconds(20))
            let notice = await peer.next(RawFrame.goAway)
            #expect(notice?.number(at: 0) == UInt32(Int32.max))
            let ping = await peer.next { $0.kind == RawFrame.ping && $0.flags == 0 }
            peer.send(RawPeer.request(3, Echo.unary) + RawPeer.message(3, [3]))
            peer.send(RawPeer.frame(RawFrame.ping, flags: 1, ping?.payload ?? []))
            let final = await peer.next(RawFrame.goAway)
            #expect(final?.number(at: 0) == 3)
            #expect(final?.number(at: 4) == 0)
            let between = await peer.next(RawFrame.data, stream: 3)
            #expect(between?.payload.last == 3)
            harness.echo.releaseHeld()
            let held = await peer.next(RawFrame.data, stream: 1)
            #expect(held?.payload.last == 1)
            await peer.closed()
            await drained
            #expect(harness.server.connections == 0)
        }
    }
}
